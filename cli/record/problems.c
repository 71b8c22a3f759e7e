/* Lists the missing and invalid fields of a typed event. */
#include "cli/record/problems.h"

#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/recording/recording.h"
#include "cli/core/wording/example.h"
#include "cli/record/explain.h"
#include "proto/base/near.h"
#include "proto/event/check.h"
#include "proto/input/input.h"

/* --- examples --- */

static const char *find_example(const struct form *form, const char *field, char room[EXAMPLE_ROOM])
{
	const struct member *member = form_member_at(form, 0);
	const ProtobufCFieldDescriptor *d = form_field(form->kind, field);
	struct form_step step;
	if (member && form_asks_member(form, field))
		return member->name;
	for (unsigned i = 0; form_step_of(form->kind->name, i, &step); i++) {
		if (!strcmp(step.field, field) && form_usual_answer(form, &step))
			return form_usual_answer(form, &step);
	}
	if (d && d->type == PROTOBUF_C_TYPE_ENUM)
		return word_of(d->descriptor, 1, false);
	if (!strcmp(field, "price"))
		return "40";
	if (example_value(form->kind, field, room))
		return room;
	return strcmp(field, "commune") ? NULL : "31555";
}

static void set_example(struct problem *p, const char *field, const char *value)
{
	snprintf(p->example_field, sizeof p->example_field, "%s", field);
	snprintf(p->example, sizeof p->example, "%s", value ? value : "");
}

static void suggest_value(const struct kind *k, struct problem *p, const char *field,
			  const char *typed)
{
	const ProtobufCFieldDescriptor *d = form_field(k, field);
	struct near meant = near_to(typed);
	if (!d || d->type != PROTOBUF_C_TYPE_ENUM)
		return;
	const ProtobufCEnumDescriptor *words = d->descriptor;
	for (unsigned i = 0; i < 2 * words->n_values; i++) {
		const char *word = word_of(words, words->values[i / 2].value, i % 2);
		if (word)
			near_try(&meant, word);
	}
	snprintf(p->suggestion, sizeof p->suggestion, "%s", meant.best ? meant.best : "");
}

/* --- invalid fields --- */

static struct problem *add_problem(struct problems *all, const char *field, const struct fault *why)
{
	struct problem *p = &all->at[all->count++];
	*p = (struct problem){ .why = *why };
	snprintf(p->field, sizeof p->field, "%s", field);
	return p;
}

static int check_alone(const struct kind *k, const char *name, const char *value, struct fault *f)
{
	struct field kind = { "kind", (char *)k->name };
	return form_check_value(&(struct fields){ .count = 1, .at = &kind }, name, value, f);
}

/* Proposes the field and the value that were probably meant. */
static void repair(const struct form *form, struct problem *p, const char *value)
{
	char field[FIELD_NAME_SIZE], meant[FIELD_NAME_SIZE], room[EXAMPLE_ROOM];
	const char *listing[2];
	struct fault why;
	snprintf(field, sizeof field, "%s", p->field);
	if (fault_is(&p->why, draft_mistyped_field) && field_near(form->kind, p->field, meant))
		field_typed(form->kind, meant, field, &why);
	else if (fault_is(&p->why, draft_unknown_field)
		 && statement_find_listing(form->kind, value, listing) == 1)
		snprintf(field, sizeof field, "%s", *listing);
	if (check_alone(form->kind, field, value, &why) == 0) {
		set_example(p, field, value);
		p->has_typed_value = true;
		return;
	}
	p->is_unknown = fault_is(&why, draft_unknown_field) || fault_is(&why, draft_mistyped_field);
	suggest_value(form->kind, p, field, value);
	set_example(p, field, *p->suggestion ? p->suggestion : find_example(form, field, room));
}

/* Replaces each field that is invalid by itself with its example, or removes it. */
static void find_invalid(const struct form *form, struct fields *event, struct problems *out)
{
	struct fault why;
	for (unsigned i = 0, left = event->count; left-- > 0 && out->count < PROBLEMS_MAX - 1;) {
		const struct field *field = &event->at[i];
		if (!strcmp(field->name, "kind")
		    || check_alone(form->kind, field->name, field->value, &why) == 0) {
			i++;
			continue;
		}
		struct problem *p = add_problem(out, field->name, &why);
		repair(form, p, field->value);
		fields_drop_at(event, i);
		if (*p->example)
			fields_add(event, p->example_field, p->example, &why);
	}
}

/* --- missing fields --- */

/* Writes the name by which the user gives the field that the fault asks for. */
static bool find_missing_name(const struct form *form, const struct fault *why,
			      char out[FIELD_NAME_SIZE])
{
	char path[2 * FIELD_NAME_SIZE], room[EXAMPLE_ROOM];
	const size_t size = strlen(form->kind->name);
	if (!event_missing_field(why, path, sizeof path))
		return false;
	const char *name = strncmp(path, form->kind->name, size) || path[size] != '.'
				   ? path
				   : path + size + 1;
	const ProtobufCFieldDescriptor *d = form_field(form->kind, name);
	const struct field_rule *part = NULL;
	if (d && d->type == PROTOBUF_C_TYPE_MESSAGE && !example_value(form->kind, name, room))
		part = message_rules(d->descriptor);
	while (part && part->name && !part->required)
		part++;
	const char *inner = part ? part->name : NULL;
	snprintf(out, FIELD_NAME_SIZE, "%.31s%s%.31s", name, inner ? "." : "", inner ? inner : "");
	return true;
}

static struct problem *add_missing(struct problems *all, const char *field, const struct fault *why)
{
	struct problem *p = add_problem(all, field, why);
	p->is_missing = true;
	all->missing++;
	return p;
}

/* Adds the example of a missing field to the event. Returns false if there is none. */
static bool supply(const struct form *form, struct problem *p, struct fields *event)
{
	char room[EXAMPLE_ROOM];
	struct fault ignored;
	const char *field = strcmp(p->field, PROBLEM_DEVICE) ? p->field : "serial";
	field = strcmp(field, "price_cents") ? field : "price";
	set_example(p, field, find_example(form, field, room));
	return *p->example && fields_add(event, p->example_field, p->example, &ignored) == 0;
}

/* One answer makes the four fields of a test. */
static void supply_test(const struct form *device, struct fields *event, struct problems *out)
{
	char functions[FORM_LINE_MAX + 1];
	struct form form = *device; /* The copy borrows everything but its event. */
	struct fault why;
	if (form.kind->tag != TRAC__EVENT__BODY_TESTED || fields_value(event, "results")
	    || fields_value(event, "grid"))
		return;
	form.event = *event;
	form_set_test(&form, "power", functions, &why);
	*event = form.event;
	fault_set(&why, FAULT_INPUT,
		  "list the functions that do not work, such as "
		  "keyboard,battery, or write 0 if everything works");
	set_example(add_missing(out, STATED_FAILED, &why), STATED_FAILED, "0");
}

static int validate(const struct batch *b, const struct fields *event, struct fault *f)
{
	return fields_check_typed(event, NULL, f) < 0 ? -1 : action_check_event(b, event, f);
}

static void find_missing(const struct form *form, const struct batch *b, struct fields *event,
			 struct problems *out)
{
	char field[FIELD_NAME_SIZE];
	struct fault why;
	supply_test(form, event, out);
	while (out->count < PROBLEMS_MAX) {
		out->is_example_valid = validate(b, event, &why) == 0;
		if (out->is_example_valid)
			return;
		if (!find_missing_name(form, &why, field)) {
			add_problem(out, "", &why);
			return;
		}
		if (!supply(form, add_missing(out, field, &why), event))
			return;
	}
}

/* The refusal of an event lists the fields of the log, which are not those that users type. */
static void list_typed_fields(const struct action *s, struct problem *p)
{
	struct buffer list = { .max = FAULT_TEXT_MAX };
	explain_list_fields(s->kind, s->type, lang_is_french(), &list);
	fault_set(&p->why, FAULT_INPUT, "\"%s\" has no field \"%s\". Its fields are %s", s->word,
		  quote_text(p->field).text, text_end(&list));
	buffer_clear(&list);
}

void problems_find(const struct action *a, const struct form *form, const struct batch *b,
		   struct problems *out)
{
	struct fields event = { 0 };
	struct fault why;
	out->count = out->missing = 0;
	out->is_example_valid = false;
	int rc = fields_copy(&event, &form->event, &why);
	/* These two fields are checked when their file or their token is read. */
	fields_drop(&event, "attachment");
	fields_drop(&event, "beneficiary");
	if (rc < 0 || given_id_validate(&event, &why) < 0) {
		add_problem(out, "", &why);
	} else {
		const char *question = action_find_disk_question(form, &why);
		if (question)
			set_example(add_missing(out, question, &why), question, question);
		out->is_example_valid = validate(b, &event, &why) == 0;
		if (!out->is_example_valid) {
			find_invalid(form, &event, out);
			find_missing(form, b, &event, out);
		}
	}
	for (struct problem *p = out->at; p < out->at + out->count; p++) {
		if (fault_is(&p->why, draft_unknown_field))
			list_typed_fields(a, p);
	}
	fields_clear(&event);
}
