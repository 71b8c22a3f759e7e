/* Turns an action into an entry of the activity, and such an entry into a sentence. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/day.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/device_type.h"
#include "cli/core/wording/edit_field.h"
#include "proto/input/value.h"

/* --- entries --- */

/* Returns true if the pending events of all devices have this value. */
static bool is_same_of_all(const struct selection *a, const char *field, const char *value)
{
	for (unsigned i = 1; i < a->count; i++) {
		const char *other = fields_value(&a->device[i].event, field);
		if (a->device[i].event.count && (!other || strcmp(other, value) != 0))
			return false;
	}
	return true;
}

/* Adds the answers that the events of all devices share. */
static void add_common_answers(const struct selection *a, const struct action_type *k,
			       struct fields *out)
{
	const struct fields *event = &a->device->event;
	struct fields same = { 0 };
	struct fault ignored; /* The sentence is then shorter. */
	for (unsigned i = 0; i < event->count && k->id != ACTION_NOT_COMING; i++) {
		const struct field *one = &event->at[i];
		if (!strcmp(one->name, "results") || is_same_of_all(a, one->name, one->value))
			fields_add(&same, one->name, one->value, &ignored);
	}
	activity_select_answers(action_kind(k), &same, out, &ignored);
	fields_clear(&same);
}

static void add_preparation(const struct fields *answers, struct fields *out)
{
	const char *grade = fields_value(answers, ANSWER_GRADE);
	const char *system = fields_value(answers, ANSWER_SYSTEM);
	const char *version = fields_value(answers, ANSWER_SYSTEM_VERSION);
	char text[FORM_LINE_MAX + 1];
	struct fault ignored; /* The sentence is then shorter. */
	if (grade && *grade)
		fields_add(out, ANSWER_GRADE, grade, &ignored);
	if (!system || !system[strspn(system, " ")])
		return;
	snprintf(text, sizeof text, version && *version ? "%s %s" : "%s", system, version);
	if (!strchr(text, '\t'))
		fields_add(out, ANSWER_SYSTEM, text, &ignored);
}

/* Adds the answers that are not to questions of the event. */
static void add_other_answers(const struct selection *a, const struct action *q, struct fields *out)
{
	static const char *const names[] = { ANSWER_RESERVED_FOR, ANSWER_REPLACES, ANSWER_WARRANTY,
					     ANSWER_SHELF,        ANSWER_DAY,      ANSWER_DUE,
					     ANSWER_EXTRAS };
	const char *disks = fields_value(&q->fields, ANSWER_DISK_COUNT);
	bool has_computer = false;
	char today[TIME_TEXT];
	struct fault ignored; /* The sentence is then shorter. */
	action_today(a->device, today);
	for (const struct form *s = a->device; s < a->device + a->count; s++)
		has_computer |= disk_count_applies(selection_device_type(s, &s->event));
	if (q->type->id == ACTION_RECEIVED && has_computer && disks && isdigit(*disks))
		fields_add(out, ANSWER_DISK_COUNT, disks, &ignored);
	if (q->type->id == ACTION_DISK_CHANGED && *a->device->destination)
		fields_add(out, ANSWER_OLD_DESTINATION, a->device->destination, &ignored);
	const char *disk = fields_value(&a->device->event, "medium.serial");
	const struct life *l = form_life(a->device);
	disk = disk ? disk : fields_value(&q->fields, "medium.serial");
	if (a->count == 1 && l && l->disk_count > 1 && disk && *disk)
		fields_add(out, "medium.serial", disk, &ignored);
	if (q->type->id == ACTION_READY)
		add_preparation(&q->fields, out);
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		const char *value = fields_value(&q->fields, names[i]);
		if (value && *value && !strchr(value, '\t')
		    && (strcmp(names[i], ANSWER_DAY) != 0 || strcmp(value, today) != 0)
		    && (strcmp(names[i], ANSWER_WARRANTY) != 0 || q->type->hands_over))
			fields_add(out, names[i], value, &ignored);
	}
}

static bool has_answer(const struct fields *answers, const char *name, const char *value)
{
	const char *answer = fields_value(answers, name);
	return answer && !strcmp(answer, value);
}

struct activity_commit action_prepare_commit(const struct action *q, char id[2 * EVENT_ID_SIZE + 1])
{
	const struct selection *a = q->selection;
	const char *person = fields_value(&a->device->event, ANSWER_PERSON);
	/* tracd keeps the answers of a hand-over to a named recipient or to a household. */
	const bool is_kept = q->type->tag == TRAC__EVENT__BODY_MADE_AVAILABLE
			     && (person
				 || has_answer(&a->device->event, "recipient_type", "final_user"));
	hex_write(id, q->id, EVENT_ID_SIZE);
	struct activity_commit c = {
		.entry = { q->type->id, id, .worker = q->worker ? q->worker : "",
			   .devices = selection_count(a) },
		.is_hand_over = is_kept && (!person || is_same_of_all(a, ANSWER_PERSON, person)),
	};
	if (!is_kept)
		add_common_answers(a, q->type, &c.entry.answers);
	add_other_answers(a, q, &c.entry.answers);
	return c;
}

/* --- the subject of a sentence --- */

/* An edit of an event that is about no device has a reference such as "lac/233" as its subject. */
static bool is_reference(const char *number)
{
	const char *slash = strrchr(number, '/');
	return islower((unsigned char)*number) && slash && slash[1]
	       && !slash[1 + strspn(slash + 1, "0123456789")];
}

static void write_type(const struct activity_devices *d, unsigned type, struct buffer *out)
{
	const unsigned count = d->of_type[type];
	const char *word = type == ACTIVITY_LOOSE_DISK
				   ? "disk"
				   : word_of(&trac__device_type__descriptor, (int)type, false);
	const char *name = word ? device_type_plural(word, count) : NULL;
	if (d->number && !name && is_reference(d->number))
		write_format(out, _("event %s"), d->number);
	else if (d->number)
		write_format(out, "%s%s%s", name ? name : "", name ? " " : "", d->number);
	else
		write_format(out, "%u %s", count,
			     name ? name
				  : dngettext("trac", "other device", "other devices", count));
}

static void write_subject(const struct activity_devices *d, const struct action_type *k,
			  struct buffer *out)
{
	unsigned written = 0;
	for (unsigned type = 0; type < ACTIVITY_DEVICE_TYPES; type++) {
		if (!d->of_type[type])
			continue;
		if (written)
			write_format(out, "%s",
				     written + d->of_type[type] < d->total ? ", " : _(" and "));
		write_type(d, type, out);
		written += d->of_type[type];
	}
	if (k->id == ACTION_DISK_RECEIVED) /* The disks are named already. */
		k = action_get(ACTION_RECEIVED);
	const char *label = lang_plural(k->one, k->many, d->total);
	write_format(out, ", %c%s", tolower((unsigned char)*label), label + 1);
}

void action_describe_subject(const struct selection *a, const struct action_type *action,
			     struct buffer *out)
{
	const struct activity_devices d = selection_count(a);
	write_subject(&d, action, out);
}

/* --- answers --- */

bool action_describes_field(const char *field)
{
	static const char *const quiet[] = {
		"origin",      "mode",      "recipient_type", "department", "level",
		"tool",        "asset_tag", "maker",          "scope",      "donor",
		"device_type", "need",      "agreement",
	};
	for (size_t i = 0; i < sizeof quiet / sizeof *quiet; i++) {
		if (!strcmp(quiet[i], field))
			return false;
	}
	return strncmp(field, "medium.", 7) != 0;
}

/* Returns false unless the answer is one of those that add_other_answers() adds beside an event. */
static bool write_other_answer(const struct action_type *k, const char *field, const char *value,
			       struct buffer *out)
{
	char day[TIME_TEXT];
	if (!strcmp(field, ANSWER_DAY))
		write_format(out, _(", on %s"), day_format(value, day));
	else if (!strcmp(field, ANSWER_DUE))
		write_format(out, _(", due back on %s"), day_format(value, day));
	else if (!strcmp(field, ANSWER_DISK_COUNT))
		write_format(out, ", %s", edit_disks_label(value));
	else if (!strcmp(field, ANSWER_SHELF))
		write_format(out, _(", shelf %s"), value);
	else if (!strcmp(field, ANSWER_RESERVED_FOR))
		write_format(out, *value ? _(" for %s") : "%s", value);
	else if (!strcmp(field, ANSWER_REPLACES))
		write_format(out, _(", as a replacement for device %s"), value);
	else if (!strcmp(field, ANSWER_EXTRAS))
		write_format(out, _(", with %s"), value);
	else if (k->id == ACTION_READY && !strcmp(field, ANSWER_GRADE))
		write_format(out, _(", grade %c"), toupper((unsigned char)*value));
	else if (k->id == ACTION_READY && !strcmp(field, ANSWER_SYSTEM))
		write_format(out, ", %s", value);
	else
		return false;
	return true;
}

void action_describe_answer(const struct action_type *k, const char *field, const char *value,
			    bool french, struct buffer *out)
{
	const ProtobufCFieldDescriptor *d = form_field(action_kind(k), field);
	/* The name of a reset already states its technique and its success. */
	if (k->id == ACTION_RESET
	    && (!strcmp(field, "technique")
		|| (!strcmp(field, "result") && !strcmp(value, "success"))))
		return;
	if (k->id == ACTION_DISK_CHANGED && !strcmp(field, "component"))
		return;
	if (k->id != ACTION_EDITED && write_other_answer(k, field, value, out))
		return;
	if (k->id == ACTION_EDITED) {
		edit_write_answer(field, value, french, out);
	} else if (!strcmp(field, "medium.serial")) {
		write_format(out, _(", disk %s"), value);
	} else if (!strcmp(field, "weight_grams")) {
		write_format(out, ", ");
		form_append_value(d, value, french, out);
		write_format(out, "%s", _(" in all"));
	} else if (!strcmp(field, "part") && form_may_fit_disk(action_kind(k))) {
		write_format(out, "%s",
			     strcmp(value, "new") != 0 ? _(", with a used part")
						       : _(", with a new part"));
	} else if (!strcmp(field, ANSWER_OLD_DESTINATION) && k->id == ACTION_DISK_CHANGED) {
		write_format(out, "%s", _(", old disk: "));
		form_append_value(form_answer_field(action_kind(k), field), value, french, out);
	} else if (k->id == ACTION_SENT && !strcmp(field, "nature")) {
		write_format(out, "%s",
			     word_value(&trac__transfer_nature__descriptor, value)
					     == TRAC__TRANSFER_NATURE__OWNERSHIP
				     ? _(", as its property")
				     : _(", in its custody"));
	} else if (!strcmp(field, "recipient_type") && !strcmp(value, "intermediary")) {
		write_format(out, "%s", _(", as an intermediary"));
	} else if (!strcmp(field, FIELD_ENCRYPTED)) {
		write_format(out, "%s",
			     strcmp(value, "yes") != 0 ? _(", storage not encrypted")
						       : _(", storage encrypted"));
	} else if (!strcmp(field, "results")) {
		form_append_results(value, french, out);
	} else if (!strcmp(field, "warranty_months")) {
		write_format(out,
			     strcmp(value, "0") != 0 ? _(", warranty of %s months")
						     : _(", without warranty"),
			     value);
	} else if (d && action_describes_field(field) && *value) {
		write_format(out, ", ");
		if (!strcmp(field, "verification") || !strcmp(field, "waste_code"))
			write_format(out, "%s%s", field_label(field, french), _(": "));
		form_append_value(d, value, french, out);
	}
}

/* A price is that of each device, whereas a weight is that of all. */
static void write_total(const char *price, unsigned count, bool french, struct buffer *out)
{
	char total[NUMBER_TEXT];
	struct fault ignored;
	uint64_t cents;
	if (count > 1 && value_number("price_cents", price, &cents, &ignored) == 0)
		write_format(out, _(" each, %s in all"), euros_text(cents * count, french, total));
}

/* `person` is NULL if the action names nobody. */
static void write_answers(const struct action_type *k, const struct fields *answers,
			  const char *person, unsigned count, bool french, struct buffer *out)
{
	if (person && french && k->is_gift && text_begins_with(person, "aeiouyh"))
		write_format(out, " d'%s", person);
	else if (person)
		write_format(out, k->is_gift ? _(" from %s") : _(" to %s"), person);
	for (unsigned i = 0; i < answers->count; i++) {
		const struct field *one = &answers->at[i];
		/* The form offers a public body as one of the publics. */
		if (!strcmp(one->name, "public")
		    && has_answer(answers, "recipient_type", "public_body"))
			write_format(out, ", %s", _("school, town hall"));
		else
			action_describe_answer(k, one->name, one->value, french, out);
		if (!strcmp(one->name, "price_cents"))
			write_total(one->value, count, french, out);
	}
	if (k->id == ACTION_RECYCLED && !fields_value(answers, "weight_grams"))
		write_format(out, "%s", _(", not weighed"));
}

/* --- whole sentences --- */

static const char *person_of(const struct activity_entry *e, const char *home,
			     char out[DONOR_NAME_SIZE])
{
	const char *name = activity_person(e, home, out);
	return name || !*e->person ? name : _("somebody");
}

void action_describe_again(const struct activity_entry *e, const char *home, bool french,
			   struct buffer *out)
{
	const struct action_type *k = action_get(e->action);
	const char *type = fields_value(&e->answers, "device_type");
	write_format(out, "%s", lang_plural(k->one, k->many, 1));
	char name[DONOR_NAME_SIZE];
	write_answers(k, &e->answers, person_of(e, home, name), 1, french, out);
	if (type && *type && k->id != ACTION_EDITED)
		write_format(out, ", %s", device_type_name(type));
}

void action_describe_pending(struct selection *a, const struct fields *event, struct buffer *out)
{
	const struct action_type *k = action_of_event(event);
	const struct fields own = a->device->event;
	struct fields answers = { 0 };
	a->device->event = *event; /* It is only borrowed. */
	add_common_answers(a, k, &answers);
	action_describe_subject(a, k, out);
	write_answers(k, &answers, NULL, a->count, a->context.french, out);
	a->device->event = own;
	fields_clear(&answers);
}

void action_describe_request(const struct action *q, struct buffer *out)
{
	const struct selection *a = q->selection;
	const struct action_type *k = q->type;
	const char *person = fields_value(k->hands_over ? &a->device->event : &q->fields,
					  ANSWER_PERSON);
	struct fields answers = { 0 };
	if (person && (!*person || (k->hands_over && !is_same_of_all(a, ANSWER_PERSON, person))))
		person = NULL;
	add_common_answers(a, k, &answers);
	/* The entry omits the model, because the next device that repeats it may have another. */
	const char *model = fields_value(&a->device->event, "model");
	if (k->id == ACTION_RECEIVED && model)
		fields_add(&answers, "model", model, &(struct fault){ 0 });
	add_other_answers(a, q, &answers);
	action_describe_subject(a, k, out);
	write_u8(out, '\t');
	write_answers(k, &answers, person, a->count, a->context.french, out);
	fields_clear(&answers);
}

static void describe_batch(const struct activity_entry *e, bool french, struct buffer *out)
{
	const uint64_t count = activity_count_events(e);
	const bool is_answer = e->action == ACTION_ANSWERED;
	char number[NUMBER_TEXT];
	if (e->action == ACTION_REPORTED) {
		write_format(out, _("Added to the report: %s"), e->subject);
		return;
	}
	if (e->action == ACTION_RECORDED)
		write_format(out, "%s", e->subject);
	else if (*e->subject)
		write_format(out,
			     is_answer ? _("Answer to a question about the import of %s")
				       : _("Import of %s"),
			     e->subject);
	else
		write_format(out, "%s", is_answer ? _("Answer about an import") : _("Import"));
	write_format(out, dngettext("trac", ", %s record", ", %s records", count),
		     number_text(count, french, number));
}

/* An undo is described by the action that it concerns. */
static void describe_other(const struct activity *list, const struct activity_entry *e, bool french,
			   struct buffer *out)
{
	struct activity origin = { .home = list->home,
				   .with_recipients = list->with_recipients,
				   .is_offline = list->is_offline };
	if (e->action == ACTION_UNDO)
		activity_find_origin(&origin, e);
	const struct activity_entry *first = origin.count ? origin.at : e;
	if (first != e && first->action != ACTION_UNDO)
		action_describe(list, first, french, out);
	else
		write_format(out, "%s", *first->summary ? first->summary : first->subject);
	activity_clear(&origin);
}

void action_describe(const struct activity *list, const struct activity_entry *e, bool french,
		     struct buffer *out)
{
	const struct action_type *k = action_get(e->action);
	if (activity_is_batch(e->action)) {
		describe_batch(e, french, out);
	} else if (!k) {
		describe_other(list, e, french, out);
	} else {
		const unsigned undone = activity_count_undone(list, e);
		write_subject(&e->devices, k, out);
		char name[DONOR_NAME_SIZE];
		write_answers(k, &e->answers, person_of(e, list->home, name), e->devices.total,
			      french, out);
		if (e->is_corrected)
			write_format(out, "%s", _(" (corrected since)"));
		if (undone)
			write_format(out,
				     dngettext("trac", " (undone for %u device)",
					       " (undone for %u devices)", undone),
				     undone);
	}
}
