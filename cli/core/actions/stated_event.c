/*
 * Fills an event from a statement. The event gets what the word of the action means, and the facts
 * of the device's history. It never gets the usual answer to a question, because the user has not
 * seen that answer.
 */
#include <stdio.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/fields/body.h"
#include "cli/core/output/text.h"
#include "proto/event/check.h"
#include "proto/event/reflect.h"
#include "proto/wire/unpack.h"

static int add_absent(struct fields *event, const char *name, const char *value, struct fault *f)
{
	if (!value || !*value || fields_value(event, name))
		return 0;
	return fields_add(event, name, value, f);
}

static int add_all_absent(struct fields *event, const struct fields *from, struct fault *f)
{
	for (unsigned i = 0; i < from->count; i++) {
		if (add_absent(event, from->at[i].name, from->at[i].value, f) < 0)
			return -1;
	}
	return 0;
}

/* --- facts of the history --- */

/* form_known_answer() also proposes a date and a repair, which are only guesses. */
static int add_facts(struct form *form, struct fault *f)
{
	const bool has_donor = fields_value(&form->event, "donor")
			       || fields_value(&form->event, "donor_type");
	struct form_step step;
	for (unsigned i = 0; form_step_of(form->kind->name, i, &step); i++) {
		const bool is_donor = text_starts_with(step.field, "donor");
		if (!strcmp(step.field, "date") || !strcmp(step.field, "operation")
		    || (is_donor && has_donor) || text_starts_with(step.field, "medium."))
			continue;
		if (add_absent(&form->event, step.field, form_known_answer(form, &step), f) < 0)
			return -1;
	}
	if (form->kind->tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
		return add_absent(&form->event, "shipment", form->known.place.shipment, f);
	return add_absent(&form->event, "lot", form->known.place.lot, f);
}

/* Signs the stated answer to the question about the event's own disk. */
static int answer_disk(struct form *form, enum disk_ask ask, struct fault *f)
{
	const char *word = fields_value(&form->event, STATED_DISK);
	const char *serial = ask == DISK_ASK_IN ? NULL
						: fields_value(&form->event, "medium.serial");
	const char *typed = word ? word : serial;
	char answer[FORM_LINE_MAX + 1];
	snprintf(answer, sizeof answer, "%s", typed ? typed : "");
	const struct form_disk *listed = form_disk_called(&form->known, answer);
	const bool is_word = form_is_disk_word(form, ask, answer);
	const bool is_unlisted = word ? ask != DISK_ASK_IN : form_looks_like_disk_word(answer);
	if (is_unlisted && !is_word && !listed)
		return form_refuse_unlisted_disk(form, answer, f);
	/* A serial number stays as it was typed, and is checked with the whole event. */
	if (!word && serial && !is_word)
		return listed ? form_cite_disk(form, listed, f) : 0;
	if (!typed
	    && (ask != DISK_ASK_OUT || form_names_disk(&form->event)
		|| fields_value(&form->event, "medium")))
		return 0;
	fields_drop(&form->event, word ? STATED_DISK : "medium.serial");
	return form_answer_disk(form, ask, answer, f);
}

/* Completes the disk of an event. A type that nobody has stated is "other". */
static int add_disk(struct form *form, struct fault *f)
{
	const enum disk_ask ask = form_disk_ask(form, STATED_DISK);
	const struct form_storage *storage = &form->known.storage;
	if (form->finds_disk)
		return form_list_found_disk(form, f);
	if (ask == DISK_ASK_OUT && form->changes_disk && !form_names_disk(&form->event)
	    && action_check_old_disk(form, f) < 0)
		return -1;
	if (ask && answer_disk(form, ask, f) < 0)
		return -1;
	const struct form_disk *disk = fields_value(&form->event, "medium") ? NULL
									    : form_disk_meant(form);
	const char *type = disk ? word_of(&trac__medium_type__descriptor, disk->type, false) : NULL;
	const bool has_choice = ask && ask != DISK_ASK_IN
				&& (storage->disks > 1
				    || (storage->disks && !storage->disk->is_unnamed));
	if (!type && has_choice && !fields_value(&form->event, "medium.serial")
	    && !fields_value(&form->event, "medium"))
		type = "other";
	if (add_absent(&form->event, "medium.type", type, f) < 0)
		return -1;
	return form_needs_disk_description(form) ? form_describe_changed_disk(form, f) : 0;
}

/* The stated fields have priority over those of the request for equipment. */
static int add_request(struct form *form, const struct fields *answers, struct fault *f)
{
	static const char *const names[] = { "mode", "public", ANSWER_PERSON };
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		if (add_absent(&form->event, names[i], fields_value(answers, names[i]), f) < 0)
			return -1;
	}
	return add_all_absent(&form->event, &form->given, f);
}

/* The first attempt has changed the history, so a retry takes these facts from its event. */
static int add_recorded_facts(struct form *form, const Trac__Event *recorded, struct fault *f)
{
	static const char *const facts[] = { "medium.",  "origin",     "donor",    "device_type",
					     "shipment", "need",       "public",   "person",
					     "mode",     "prescriber", "priority", "charter" };
	struct fields body = { 0 };
	const char *serial = fields_value(&form->event, "medium.serial");
	const bool has_word = serial
			      && (form_is_disk_word(form, DISK_ASK_OUT, serial)
				  || form_looks_like_disk_word(serial));
	const bool names_fitted = form_may_fit_disk(form->kind)
				  && fields_value(&form->event, STATED_DISK);
	const bool has_size = form_needs_disk_description(form);
	int rc = body_fields(recorded, &body, f);
	fields_drop(&form->event, STATED_DISK);
	if (has_word)
		fields_drop(&form->event, "medium.serial");
	for (unsigned i = body.count; i-- > 0;) {
		bool is_fact = names_fitted
			       && (!strcmp(body.at[i].name, "part")
				   || text_starts_with(body.at[i].name, "installed."));
		for (size_t n = 0; n < sizeof facts / sizeof *facts; n++)
			is_fact |= text_starts_with(body.at[i].name, facts[n]);
		if (!is_fact || (!has_size && strstr(body.at[i].name, "capacity")))
			fields_drop_at(&body, i);
	}
	if (rc == 0)
		rc = add_all_absent(&form->event, &body, f);
	fields_clear(&body);
	return rc < 0 ? -1 : add_absent(&form->event, "lot", recorded->lot, f);
}

/* --- tests --- */

static int append_functions(const char *list, struct buffer *out, struct fault *f)
{
	char word[FIELD_NAME_SIZE];
	if (!strcmp(list, "0") || word_is(list, "none") || word_is(list, "aucun"))
		return 0;
	if (!list[strspn(list, ", \t")])
		return fault_set(f, FAULT_INPUT,
				 "%1s is empty. Name the functions that do not work, or write "
				 "failed=0 if everything works",
				 STATED_FAILED);
	if (!list[strspn(list, "0123456789+ ")])
		return fault_set(f, FAULT_INPUT,
				 "%1s is not a count. Name the functions that do not work, such as "
				 "failed=keyboard,battery",
				 STATED_FAILED);
	while (synonym_next(&list, word)) {
		const char *function = synonym_value(&trac__function__descriptor, word);
		write_format(out, "%s%s", out->used ? "," : "", function ? function : word);
	}
	return 0;
}

/* Without a grid for the type, a passed test states only what is true of any device that works. */
static int set_results(struct form *form, const char *failed, bool is_strict, struct fault *f)
{
	char functions[FORM_LINE_MAX + 1];
	if (is_strict && form_lacks_type(form, form->kind))
		return fault_set(f, FAULT_INPUT,
				 "a test depends on the type of device, which is unknown. First "
				 "record it with: trac record described %s type=TYPE",
				 form->typed);
	if (*failed || is_strict || form_grid_at(form->known.status.type, 0))
		return form_set_test(form, failed, functions, f);
	return fields_say(&form->event, f, "grid", GRID_GENERAL, "grid_version", "1",
			  "functions_expected", "1", "results", "power:success", NULL);
}

/* Makes the results from the outcome and the failed functions. The verdicts are by function, and
 * would ignore a failure that names none, so the results are then left missing. */
static int add_test(struct form *form, bool is_strict, struct fault *f)
{
	struct fields *event = &form->event;
	struct buffer failed = { .max = FORM_LINE_MAX };
	const char *result = fields_value(event, "result");
	const int outcome = result ? word_value(&trac__outcome__descriptor, result) : 0;
	const bool is_listed = fields_value(event, STATED_FAILED);
	const bool has_passed = outcome == TRAC__OUTCOME__SUCCESS;
	bool is_unclear = outcome < 0;
	int rc = 0;
	if (form->kind->tag != TRAC__EVENT__BODY_TESTED || fields_value(event, "results"))
		return 0;
	for (const struct field *one = event->at; rc == 0 && one < event->at + event->count;
	     one++) {
		if (!strcmp(one->name, STATED_FAILED))
			rc = append_functions(one->value, &failed, f);
		is_unclear |= !strcmp(one->name, "result") && one->value != result;
	}
	is_unclear |= failed.failed || (outcome && is_listed && has_passed == (failed.used > 0));
	if (rc == 0 && is_unclear)
		rc = fault_set(f, FAULT_INPUT,
			       "the outcome of the test is not clear. Write either passed, or "
			       "failed= with the functions that do not work");
	fields_drop(event, "result");
	fields_drop(event, STATED_FAILED);
	if (rc == 0 && (is_listed || has_passed))
		rc = set_results(form, text_end(&failed), is_strict, f);
	buffer_clear(&failed);
	return rc;
}

/* --- the meaning of the action's word --- */

static bool names_organisation(const struct fields *event)
{
	const char *public = fields_value(event, "public");
	const char *name = fields_value(event, ANSWER_PERSON);
	char first[FIELD_NAME_SIZE];
	if (public && word_value(&trac__public__descriptor, public) == TRAC__PUBLIC__ASSOCIATION)
		return true;
	if (!name || !*name)
		return false;
	snprintf(first, sizeof first, "%.*s", (int)strcspn(name, " -"), name);
	const char *type = synonym_value(&trac__donor_type__descriptor, first);
	return (type
		&& word_value(&trac__donor_type__descriptor, type) != TRAC__DONOR_TYPE__INDIVIDUAL)
	       || word_value(&trac__prescriber_type__descriptor, first) > 0
	       || !name[strspn(name, "0123456789 ")];
}

/* Returns the field that the word of an action states, if any. The kind data_erased implies no
 * success: a program that omits the result may have lost it. */
static struct field find_meaning(const struct kind *k, const struct action_type *action)
{
	if (k->tag == TRAC__EVENT__BODY_RECEIVED)
		return (struct field){ "origin", "external" };
	if (k->tag == TRAC__EVENT__BODY_REPAIRED || (action && form_is_wipe(k)))
		return (struct field){ "result", "success" };
	if (k->tag == TRAC__EVENT__BODY_MADE_AVAILABLE)
		return (struct field){ "recipient_type", "final_user" };
	return (struct field){ "", "" };
}

bool action_implies(const struct kind *k, const struct action_type *type, const char *field)
{
	return !strcmp(field, find_meaning(k, type).name) || k->tag == TRAC__EVENT__BODY_TESTED
	       || (type && type->field && !strcmp(field, type->field));
}

static int add_meaning(struct form *form, const struct action *s, struct fault *f)
{
	const struct field meaning = find_meaning(form->kind, s->type);
	if (is_hand_back(&form->event) || names_organisation(&form->event))
		return 0;
	return add_absent(&form->event, meaning.name, meaning.value, f);
}

/* --- the event --- */

/* Without a hub, a device can arrive before the news of its shipment. */
static bool is_cut_off(const struct selection *a)
{
	struct fault ignored; /* Recording reports that tracd does not answer. */
	Trac__Reply *r = client_ask_plain(a->context.home, TRAC__REQUEST__BODY_STATUS,
					  TRAC__REPLY__BODY_STATUS, &ignored);
	const bool is = r && r->status->links == 0 && r->status->members_size > 1;
	unpack_free(r);
	return is;
}

/* Work that followed an arrival may have been typed before it, and may have estimated it. */
static void cite_shipment(struct form *form)
{
	const struct life *l = form_life(form);
	const struct life_line *sent = l ? life_unanswered_shipment(l, form->member) : NULL;
	if (sent && sent->input->event->id.len == EVENT_ID_SIZE)
		hex_write(form->known.place.shipment, sent->input->event->id.data, EVENT_ID_SIZE);
}

static int choose_kind(struct selection *a, struct form *form, const struct planning *q,
		       const struct fields *stated, struct fault *f)
{
	const struct kind *kind = action_kind(q->type);
	buffer_reset(&a->notes);
	if (kind->tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
		cite_shipment(form);
	if (!action_choose(a, form, q->type))
		return fault_set(f, FAULT_INPUT,
				 form->known.is_loose
					 ? _("\"%s\" does not apply to %s, which is a loose disk")
					 : _("\"%s\" does not apply to %s, which is a device"),
				 q->action->word, form->typed);
	if (form->known.is_loose || q->type->id == ACTION_NOT_COMING)
		return 0;
	/* A device from a workshop that recorded no shipment is recorded as received. */
	if (kind->tag != TRAC__EVENT__BODY_TRANSFER_RECEIVED || fields_value(stated, "shipment"))
		form->kind = kind;
	if (form->kind == kind || form_is_elsewhere(form))
		return 0;
	const Trac__Event *recorded = selection_find_event(form, q->id);
	if (recorded && recorded->body_case == kind->tag)
		form->kind = kind;
	if (recorded || is_cut_off(a))
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "no shipment of %s is known here. If it came from another workshop, run: "
			 "trac record received %s origin=network date=DATE",
			 form->typed, form->typed);
}

static int add_identifiers(const struct selection *a, const struct form *form,
			   const struct action *s, struct fields *event, struct fault *f)
{
	if (!a->lot && !s->devices.count)
		return 0;
	if (!a->lot)
		return add_all_absent(event, &form->known.ident, f) < 0
			       ? -1
			       : form_keep_typed_number(form, event, f);
	for (unsigned i = 0; i < form->known.ident.count; i++) {
		const struct field *one = &form->known.ident.at[i];
		if (!fields_value(&s->fields, one->name)
		    && fields_add(event, one->name, one->value, f) < 0)
			return -1;
	}
	return add_absent(event, "lot", a->lot, f);
}

static int add_history(struct form *form, const struct planning *q, struct fault *f)
{
	const Trac__Event *recorded = selection_find_event(form, q->id);
	if (recorded && recorded->body_case == form->kind->tag) {
		if (add_recorded_facts(form, recorded, f) < 0)
			return -1;
	} else if (add_facts(form, f) < 0 || add_disk(form, f) < 0) {
		return -1;
	}
	return add_request(form, q->answers, f) < 0 ? -1 : form_scope_tag(form, f);
}

/* A removal takes old_disk= for its own disk. Without a history, only a number can name that. */
static int rename_old_disk(struct form *form, struct fault *f)
{
	const char *old = fields_value(&form->event, ANSWER_OLD_DISK);
	if (!old || form->kind->tag != TRAC__EVENT__BODY_MEDIUM_REMOVED)
		return 0;
	if (!form->is_open
	    && (form_looks_like_disk_word(old) || form_is_disk_word(form, DISK_ASK_OUT, old)))
		return form_refuse_unlisted_disk(form, old, f);
	if (fields_add(&form->event, "medium.serial", old, f) < 0)
		return -1;
	fields_drop(&form->event, ANSWER_OLD_DISK);
	return 0;
}

int stated_fill(struct selection *a, struct form *form, const struct planning *q,
		const struct fields *stated, struct fault *f)
{
	const bool is_literal = action_is_literal(q->action);
	const bool uses_history = form->is_open && !is_literal;
	const bool is_strict = q->batch->options.strictness == REFUSES_NOTICES;
	form->kind = q->action->kind;
	fields_clear(&form->event);
	if (uses_history && q->type && choose_kind(a, form, q, stated, f) < 0)
		return -1;
	if (fields_copy(&form->event, stated, f) < 0
	    || fields_set(&form->event, "kind", form->kind->name, f) < 0
	    || add_identifiers(a, form, q->action, &form->event, f) < 0)
		return -1;
	const char *need = fields_value(&form->event, "need");
	if (need && !*need) /* The device serves no request. */
		fields_drop(&form->event, "need");
	if (is_literal)
		return q->action->type ? add_request(form, q->answers, f) : 0;
	if (rename_old_disk(form, f) < 0)
		return -1;
	if ((uses_history && add_history(form, q, f) < 0) || add_test(form, is_strict, f) < 0)
		return -1;
	return is_strict ? 0 : add_meaning(form, q->action, f);
}
