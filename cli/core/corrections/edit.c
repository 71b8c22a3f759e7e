/* Edits a device or one event, given fields as a user types them. */
#include <string.h>

#include "cli/core/corrections/internal.h"
#include "cli/core/fields/body.h"
#include "cli/core/forms/forms.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/disk_question.h"
#include "cli/core/wording/example.h"
#include "proto/event/check.h"
#include "proto/event/fact.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/event/reflect.h"
#include "proto/ident/fold.h"
#include "proto/input/value.h"
#include "proto/wire/unpack.h"

/* The most references that an error lists. */
#define REFERENCES_LISTED 5
/* This field confirms that a new name is that of another donor. */
#define EDIT_OTHER_DONOR "other_donor"

static void report_private_texts(void)
{
	observer_notice(
		_("This edit copies earlier events, so texts that may be names stay private.\n"));
}

/* --- a device --- */

/* Returns the answer of the edit form that a typed name stands for, or NULL. */
static const char *answer_name(const char *typed)
{
	static const char *const kinds[] = { "identified", "received" };
	char name[FIELD_NAME_SIZE];
	struct fault ignored;
	if (word_is(typed, edit_name(EDIT_DISKS)) || word_is(typed, "disques"))
		return edit_name(EDIT_DISKS);
	for (size_t k = 0; strlen(typed) < sizeof name && k < sizeof kinds / sizeof *kinds; k++) {
		if (field_typed(kind_by_name(kinds[k]), typed, name, &ignored) < 0)
			continue;
		const char *stored = !strcmp(name, "maker") ? "brand" : value_own_field(name);
		for (enum edit_field field = 0; field < EDIT_FIELDS; field++) {
			if (!strcmp(stored ? stored : name, edit_name(field))
			    || fold_is_same(typed, edit_label(field)))
				return edit_name(field);
		}
	}
	return strcmp(typed, EDIT_MAINBOARD) ? NULL : EDIT_MAINBOARD;
}

static bool has_field(const struct kind *k, const char *typed)
{
	char name[FIELD_NAME_SIZE];
	struct fault ignored;
	if (!k || strlen(typed) >= sizeof name || field_typed(k, typed, name, &ignored) < 0)
		return false;
	name[strcspn(name, ".")] = '\0';
	return !strcmp(name, "date")
	       || protobuf_c_message_descriptor_get_field_by_name(
		       kind_body_type(k), value_own_field(name) ? value_own_field(name) : name);
}

/* Refuses a field that only events have, and lists the last of them. */
static int refuse_event_field(const struct form *s, const char *name, struct fault *f)
{
	const struct life *l = form_life(s);
	struct buffer list = { .max = FAULT_TEXT_MAX };
	char reference[REFERENCE_MAX];
	unsigned count = 0;
	for (unsigned i = l->line_count; i-- > 0 && count < REFERENCES_LISTED;) {
		const struct life_input *at = l->line[i].input;
		const struct kind *k = kind_by_tag(at->event->body_case);
		if (line_stands(&l->line[i]) && !strcmp(at->author, s->member)
		    && !event_is_edit(at->event) && k && k->tag != TRAC__EVENT__BODY_CORRECTED
		    && has_field(k, name))
			write_format(&list, "%s%s (%s)", count++ ? ", " : "",
				     member_reference(at->author, at->epoch, at->index, reference),
				     s->french ? k->label_fr : k->label);
	}
	if (count)
		fault_set(
			f, FAULT_INPUT,
			"\"%s\" is a field of an event. Give its reference instead of the device: %s",
			quote_text(name).text, text_end(&list));
	else
		fault_set(
			f, FAULT_INPUT,
			"\"%s\" is not a field of a device, nor of an event that this workshop has "
			"recorded for it. To list the fields, run trac edit --help",
			quote_text(name).text);
	buffer_clear(&list);
	return -1;
}

static int add_answer(const struct form *s, struct fields *answers, const struct field *change,
		      struct fault *f)
{
	const char *name = answer_name(change->name), *value = change->value;
	bool is_wanted = true;
	if (!name)
		return refuse_event_field(s, change->name, f);
	const char *earlier = fields_value(answers, name);
	if (!value || !*value || (earlier && strcmp(earlier, value) != 0))
		return fault_set(f, FAULT_INPUT, "%1s needs exactly one value", change->name);
	if (!strcmp(name, EDIT_MAINBOARD) && value_yes(name, value, &is_wanted, f) < 0)
		return -1;
	return is_wanted ? fields_set(answers, name, value, f) : 0;
}

static void describe_device_edit(const struct edit *e, struct correction_result *r)
{
	snprintf(r->subject, sizeof r->subject, "%s", safe(e->act->device->typed));
	snprintf(r->current, sizeof r->current, "%s", edit_new_number(e));
	for (enum edit_field field = 0; field < EDIT_FIELDS; field++) {
		struct buffer from = { .max = FORM_LINE_MAX }, to = from;
		if (!e->changed[field])
			continue;
		if (*e->present.of[field])
			edit_write_value(field, e->present.of[field], e->act->context.french,
					 &from);
		edit_write_value(field, e->wanted.of[field], e->act->context.french, &to);
		result_add_change(r, field == EDIT_BRAND ? "maker" : edit_name(field),
				  edit_label(field), text_end(&from), text_end(&to));
		buffer_clear(&from);
		buffer_clear(&to);
	}
}

/* Says what becomes of the old number. */
static void describe_old_number(const struct edit *e, struct correction_result *r)
{
	const char *old = e->present.of[e->number];
	const struct move m = edit_move(e, e->act->device);
	const struct move_counts count = move_count(&m);
	if (!edit_replaces_number(e) || fields_value(e->answers, EDIT_MAINBOARD))
		return;
	if (!edit_moves_events(e))
		result_add_effect(
			r, old, "number_linked",
			N_("this number still finds the device, because another workshop may have used it"));
	else if (!count.left)
		result_add_effect(r, old, "number_free",
				  N_("this number is free again: replace any label that shows it"));
	else if (m.is_ambiguous)
		result_add_effect(
			r, old, "number_kept",
			N_("two devices had this number, so only the arrival has moved. To move "
			   "another event, edit the number in that event"));
	else if (count.foreign)
		result_add_effect(
			r, old, "number_kept",
			N_("the events of other workshops keep this number. Ask each of them "
			   "in turn to make the same edit, and to confirm the merge"));
	else
		result_add_effect(
			r, old, "number_kept",
			N_("the events of lists, of tools and of earlier visits keep this number"));
}

/* A person may have assigned a report to the wrong number, which only that person can tell. */
static void list_kept_reports(const struct edit *e, struct correction_result *r)
{
	const struct move m = edit_move(e, e->act->device);
	char reference[REFERENCE_MAX];
	for (const struct life_line *line = m.first; edit_moves_events(e) && line < m.end; line++) {
		const struct life_input *at = line->input;
		if (move_choice_of(&m, line) != MOVE_ON_REQUEST || !move_cites_report(at->event))
			continue;
		result_add_effect(
			r, e->present.of[e->number], "report_kept",
			N_("an event that cites a report keeps this number. If it is about "
			   "the corrected device, edit the number in that event"));
		member_reference(at->author, at->epoch, at->index, reference);
		json_object_set_new(json_array_get(r->effects, json_array_size(r->effects) - 1),
				    "reference", json_string(reference));
	}
}

static int record_device_edit(struct edit *e, const struct correction_request *q,
			      struct fields *answers, struct correction_result *r, struct fault *f)
{
	struct action request = { FROM_FORM, action_get(ACTION_EDITED), .worker = q->worker };
	char id[2 * EVENT_ID_SIZE + 1];
	if (e->joins && !q->merges)
		return fault_set(
			f, FAULT_INPUT,
			"another device has the serial number %s. If both are the same device, "
			"use trac edit with --merge",
			quote_text(r->current).text);
	if (e->joins && fields_add(answers, ANSWER_CONFIRMED, edit_new_number(e), f) < 0)
		return -1;
	request.fields = *answers;
	e->consent = q->consent;
	e->no_names = q->no_names;
	random_event_id(clock_now_ms(), request.id);
	hex_write(id, request.id, EVENT_ID_SIZE);
	if (q->is_dry_run
		    ? edit_check(e, answers, f) < 0 || edit_try(e, f) < 0
		    : edit_record(e, &request, f) < 0
			      || result_list_events(r, q->by.home, ACTIONS_WITH_ID, id, f) < 0)
		return -1;
	r->contradictions = e->consent.confirmed;
	if (q->no_names && !e->no_names)
		report_private_texts();
	describe_old_number(e, r);
	list_kept_reports(e, r);
	for (size_t i = 0; i < json_array_size(e->effects); i++) {
		json_t *effect = json_array_get(e->effects, i);
		/* The effect on the old number already says that its events have moved. */
		if (strcmp(json_string_value(json_object_get(effect, "code")), "void") != 0)
			json_array_append(r->effects, effect);
	}
	return 0;
}

/* `maker` selects among devices with one serial number, and `arrival` among the arrivals of one.
 * Both may be NULL. */
static int edit_device(const struct correction_request *q, const char *device, const char *maker,
		       const Trac__Event *arrival, struct correction_result *r, struct fault *f)
{
	struct action_context context = q->by;
	struct fields answers = { 0 };
	struct edit e = { 0 };
	struct selection a;
	char id[2 * EVENT_ID_SIZE + 1];
	context.maker = maker;
	int rc = action_select(&a, &context, (char *const *)&device, 1, f);
	if (rc == 0 && (a.device->known.candidates != 1 || !form_life(a.device)))
		rc = fault_set(f, FAULT_INPUT, MESSAGE_NOT_ONE_DEVICE, quote_text(device).text,
			       quote_text(device).text);
	for (unsigned i = 0; rc == 0 && i < q->changes->count; i++)
		rc = add_answer(a.device, &answers, &q->changes->at[i], f);
	if (rc == 0 && arrival) {
		hex_write(id, arrival->id.data, EVENT_ID_SIZE);
		rc = fields_add(&answers, MOVE_ARRIVAL, id, f);
	}
	if (rc == 0)
		rc = edit_open(&e, &a, &answers, f);
	if (rc == 0 && *e.wanted.of[EDIT_DUE] && !edit_loan(a.device))
		rc = fault_set(f, FAULT_INPUT, "%s is not lent, so it has no due date",
			       quote_text(device).text);
	if (rc == 0)
		describe_device_edit(&e, r);
	if (rc == 0 && json_array_size(r->changes))
		rc = record_device_edit(&e, q, &answers, r, f);
	edit_close(&e);
	selection_clear(&a);
	fields_clear(&answers);
	return rc;
}

/* --- one event --- */

/* A request has a form of its own. A wipe must say what the report that it cites says. */
bool correction_can_edit(const Trac__Event *e)
{
	const struct kind *k = kind_by_tag(e->body_case);
	return k && e->id.len == EVENT_ID_SIZE && k->tag != TRAC__EVENT__BODY_CORRECTED
	       && k->tag != TRAC__EVENT__BODY_IDENTITY_LINKED
	       && k->tag != TRAC__EVENT__BODY_NEED_REQUESTED
	       && k->tag != TRAC__EVENT__BODY_RECEIPT_ISSUED
	       && !(form_is_wipe(k) && event_cited_report(e));
}

/* Calls disk_question_answer() for that entry of the device, if the question is open. */
static const struct life_line *find_answer(const struct target *t, unsigned disk,
					   struct fields *out)
{
	if (!disk_question_is_open(t->life, t->line))
		return NULL;
	return disk_question_answer(t->life, t->line, &t->life->disk[disk], out);
}

static void list_disks(const struct target *t, bool french, json_t *out)
{
	char word[DISK_WORD_SIZE];
	for (unsigned i = 0; t->life && i < disk_question_choices(t->life); i++) {
		const struct disk_entry *d = &t->life->disk[i];
		struct buffer label = { .max = FORM_LINE_MAX };
		struct fields answer = { 0 };
		if (!find_answer(t, i, &answer))
			continue;
		disk_question_describe(t->life, t->line, d, word, &label);
		if (d->serial)
			write_format(&label, ", %s", safe(d->serial));
		if (d->type && d->type != TRAC__MEDIUM_TYPE__MEDIUM_OTHER)
			write_format(&label, ", %s",
				     word_label(&trac__medium_type__descriptor, d->type, french));
		if (d->by && d->by != t->line)
			write_format(&label, ", %s", data_state_label(d->data, french));
		json_array_append_new(out, json_pack("[s, o]", word, json_text(text_end(&label))));
		buffer_clear(&label);
		fields_clear(&answer);
	}
}

static bool states_disk(const struct target *t, const struct field *change)
{
	bool is_answer = !strcmp(change->name, "medium.original")
			 || !strcmp(change->name, "medium.entry")
			 || !strcmp(change->name, "medium.entry_position");
	for (unsigned i = 0; !is_answer && t->life && i < disk_question_choices(t->life); i++) {
		struct fields answer = { 0 };
		const bool is_own = find_answer(t, i, &answer) == t->line;
		const char *value = is_own ? fields_value(&answer, change->name) : NULL;
		is_answer = value && !strcmp(value, change->value);
		fields_clear(&answer);
	}
	return is_answer;
}

/* A report does not tell which entry of the census its disk is, so a person may add that. */
static bool only_states_disk(const struct target *t, const struct fields *changes)
{
	const Trac__Event *e = t->line->input->event;
	if (!event_medium(e) || e->id.len != EVENT_ID_SIZE)
		return false;
	if (!changes || !changes->count)
		return t->life && disk_question_is_open(t->life, t->line);
	for (unsigned i = 0; i < changes->count; i++) {
		if (!states_disk(t, &changes->at[i]))
			return false;
	}
	return true;
}

/* A new number in an arrival is that of the whole device (edit_named()). */
static bool can_move(const struct target *t)
{
	const Trac__Event *e = t->line->input->event;
	return t->life && device_key(t->life) && e->n_device
	       && !move_is_arrival(t->line, t->batch.member)
	       && (correction_can_edit(e) || event_cited_report(e));
}

/* Sets *whole as copies_read_whole() does. Without changes, the event is only read. */
static int open_event(const struct target *t, const struct correction_request *q,
		      Trac__Event **whole, struct correction_result *r, struct fault *f)
{
	const Trac__Event *e = t->line->input->event;
	target_describe(t, q->by.french, r);
	snprintf(r->current, sizeof r->current, "%s", t->reference);
	if (!line_stands(t->line))
		return target_refuse_undone(t, f);
	if (e->body_case == TRAC__EVENT__BODY_NEED_REQUESTED)
		return fault_set(f, FAULT_INPUT,
				 "%s is a request. Correct it with trac requests edit",
				 t->reference);
	if (!correction_can_edit(e) && !only_states_disk(t, q->changes)
	    && (q->changes || !can_move(t)))
		return fault_set(
			f, FAULT_INPUT,
			"%s cannot be edited, because it is a correction, a merge, a receipt, or a wipe "
			"with a report. Undo it, and record what is right",
			t->reference);
	return copies_read_whole(q->by.home, e, whole, f);
}

/* Appends all values of a field as people read them. */
static void write_values(const struct kind *k, const struct fields *l, const char *name,
			 bool french, struct buffer *out)
{
	char word[FIELD_NAME_SIZE];
	for (const struct field *one = l->at; one < l->at + l->count; one++) {
		if (strcmp(one->name, name) != 0)
			continue;
		write_format(out, "%s", out->used ? "," : "");
		if (strstr(name, "_cents"))
			number_words(name, strtoull(one->value, NULL, 10), french, out);
		else
			write_format(out, "%s",
				     french ? value_french(k, name, one->value, word) : one->value);
	}
}

static int list_changes(const Trac__Event *old, const Trac__Event *new, bool french,
			struct correction_result *r, struct fault *f)
{
	const struct kind *k = kind_by_tag(old->body_case);
	struct fields before = { 0 }, after = { 0 }, names = { 0 };
	int rc = amend_read_fields(old, &before, f) < 0 ? -1 : amend_read_fields(new, &after, f);
	for (unsigned i = 0; rc == 0 && i < before.count + after.count; i++)
		rc = fields_set(&names,
				i < before.count ? before.at[i].name
						 : after.at[i - before.count].name,
				"", f);
	for (unsigned i = 0; rc == 0 && i < names.count; i++) {
		const char *name = names.at[i].name;
		struct buffer from = { .max = ENTRY_SIZE_MAX }, to = from;
		write_values(k, &before, name, french, &from);
		write_values(k, &after, name, french, &to);
		const char *was = text_end(&from), *is = text_end(&to);
		if (strcmp(was, is) != 0)
			result_add_change(r, name, field_label(name, french), was, is);
		buffer_clear(&from);
		buffer_clear(&to);
	}
	fields_clear(&before);
	fields_clear(&after);
	fields_clear(&names);
	return rc;
}

Trac__Event *copies_preview(struct batch *b, const Trac__Event *e, const struct fields *changes,
			    bool french, json_t *differences, struct fault *f)
{
	Trac__Event *edited = amend_event(e, changes, &b->people, false, f);
	if (!edited)
		return edited;
	const int rc = list_changes(e, edited, french,
				    &(struct correction_result){ .changes = differences }, f);
	if (rc == 0)
		return edited;
	unpack_free(edited);
	return NULL;
}

static int add_copies(const struct target *t, struct amendment a, struct copies *copies,
		      struct fault *f)
{
	const Trac__DeviceType type = a.type;
	if (!a.move || !t->life)
		return copies_add(copies, t->line->input->event, &a, f);
	for (const struct life_line *line = t->life->line;
	     line < t->life->line + t->life->line_count; line++) {
		const Trac__Event *e = line->input->event;
		a.type = line != t->line && move_cites_report(e) ? type : 0;
		if (move_includes(a.move, line) && copies_add(copies, e, &a, f) < 0)
			return -1;
	}
	return 0;
}

/* Records the copies and their corrections as one action, and writes the id of that. */
static int send_copy(struct target *t, const struct amendment *a, struct activity_entry entry,
		     char id[2 * EVENT_ID_SIZE + 1], struct fault *f)
{
	struct copies copies = { .batch = &t->batch };
	struct activity_commit commit = { .entry = entry };
	const bool is_real = !t->batch.options.is_dry_run;
	random_event_id(clock_now_ms(), copies.edit);
	hex_write(id, copies.edit, EVENT_ID_SIZE);
	commit.entry.id = id;
	if (is_real)
		activity_commit_begin(&commit, &t->batch);
	if (t->life && device_key(t->life))
		batch_depend_on(&t->batch, device_key(t->life), &t->query.view);
	const int rc = add_copies(t, *a, &copies, f) < 0 ? -1 : batch_send(&t->batch, f);
	activity_commit_end(&commit);
	return rc == 0 && is_real ? follow_ups_finish(t->batch.client.home, f) : rc;
}

/* Names the copy of the event that the user has chosen. */
static void name_copy(const struct target *t, char out[REFERENCE_MAX])
{
	const struct batch *b = &t->batch;
	const struct acknowledgement *one;
	for (unsigned i = 0; (one = batch_acknowledgement(b, i)); i++) {
		if (event_id_is_copy(one->id, t->line->input->event->id.data))
			member_reference(b->member, b->epoch, one->index, out);
	}
}

/* The history names an event by its device, or else by its disk, or else by its reference. */
static struct activity_devices name_subject(const struct target *t, const struct amendment *a)
{
	const char *device = t->life ? device_key(t->life) : NULL;
	const Trac__Medium *disk = event_medium(t->line->input->event);
	struct activity_devices subject = { 1, .number = device ? device : t->reference };
	const bool is_disk = !device && disk && disk->serial;
	subject.of_type[is_disk ? ACTIVITY_LOOSE_DISK : 0] = 1;
	const char *corrected = a->changes ? fields_value(a->changes, "medium.serial") : NULL;
	if (is_disk)
		subject.number = corrected && *corrected ? corrected : disk->serial;
	return subject;
}

/* Returns true if no total of households depends on the changed fields of an event. */
static bool keeps_totals(json_t *changes)
{
	static const char *const unread[] = {
		"person",    "warranty_months", "charter_signed", "operator",     "lot",
		"agreement", "donor",           "donor_type",     "acquired",     "origin_commune",
		"brand",     "model",           "year",           "weight_grams",
	};
	unsigned count = 0;
	for (size_t i = 0; i < json_array_size(changes); i++) {
		const char *name =
			json_string_value(json_object_get(json_array_get(changes, i), "field"));
		for (size_t k = 0; k < sizeof unread / sizeof *unread; k++)
			count += !strcmp(name, unread[k]);
	}
	return count == json_array_size(changes);
}

static int record_event_edit(struct target *t, const struct correction_request *q,
			     const struct amendment *a, struct correction_result *r,
			     struct fault *f)
{
	char id[2 * EVENT_ID_SIZE + 1];
	struct activity_entry entry = { ACTION_EDITED, .worker = q->worker,
					.devices = name_subject(t, a) };
	char move[2 * TEXT_MAX + sizeof EDIT_BECOMES];
	if (a->move) {
		snprintf(move, sizeof move, "%s" EDIT_BECOMES "%s", entry.devices.number, a->typed);
		fields_add(&entry.answers, EDIT_MOVED, move, f);
	}
	for (size_t i = 0; !a->move && i < json_array_size(r->changes); i++)
		fields_add(&entry.answers, EDIT_EVENT_FIELD,
			   json_string_value(
				   json_object_get(json_array_get(r->changes, i), "field")),
			   f);
	consent_set_options(&t->batch, &q->consent, q->is_dry_run);
	t->batch.options.keeps_totals = !a->move && keeps_totals(r->changes);
	if (send_copy(t, a, entry, id, f) < 0)
		return -1;
	json_array_extend(r->warnings, t->batch.result.warnings);
	r->contradictions = consent_list_effects(&t->batch, &q->consent, r->effects);
	if (q->is_dry_run)
		return 0;
	if (q->no_names)
		report_private_texts();
	name_copy(t, r->current);
	return result_list_events(r, q->by.home, ACTIONS_WITH_ID, id, f);
}

static int edit_event(struct target *t, const struct correction_request *q,
		      struct correction_result *r, struct fault *f)
{
	Trac__Event *whole = NULL, *tried = NULL;
	struct fields changes = { 0 };
	char name[FIELD_NAME_SIZE];
	int rc = open_event(t, q, &whole, r, f);
	const Trac__Event *e = whole ? whole : t->line->input->event;
	for (unsigned i = 0; rc == 0 && i < q->changes->count; i++) {
		const struct field *typed = &q->changes->at[i];
		if (strlen(typed->name) >= sizeof name)
			rc = fault_set(f, FAULT_USAGE, "unknown field \"%s\": the name is too long",
				       quote_text(typed->name).text);
		else
			rc = field_typed(kind_by_tag(e->body_case), typed->name, name, f) < 0
				     ? -1
				     : fields_add(&changes, name, typed->value, f);
	}
	if (rc == 0) {
		tried = copies_preview(&t->batch, e, &changes, q->by.french, r->changes, f);
		rc = tried ? 0 : -1;
	}
	if (rc == 0 && json_array_size(r->changes))
		rc = record_event_edit(t, q, &(struct amendment){ .changes = &changes }, r, f);
	unpack_free(tried);
	unpack_free(whole);
	fields_clear(&changes);
	return rc;
}

/* Replaces the word of a disk with the changes that state it, and selects the event to edit. */
static int resolve_disk(struct target *t, struct fields *changes, struct fault *f)
{
	char word[DISK_WORD_SIZE];
	const char *typed = fields_value(changes, STATED_DISK);
	const bool is_alone = changes->count == 1;
	for (unsigned i = 0; t->life && i < disk_question_choices(t->life); i++) {
		const struct disk_entry *d = &t->life->disk[i];
		struct buffer name = { .max = FORM_LINE_MAX };
		disk_question_describe(t->life, t->line, d, word, &name);
		buffer_clear(&name);
		if (!word_is(typed, word) && !(d->serial && form_disk_same(typed, d->serial)))
			continue;
		const struct life_line *edited = find_answer(t, i, changes);
		if (!edited)
			break;
		if (edited != t->line && !is_alone)
			return fault_set(
				f, FAULT_INPUT,
				"this disk is stated by an edit of another event. State the "
				"disk alone, and then make the other changes");
		t->line = edited;
		bundle_reference(view_entry(&t->query.view, edited), t->reference);
		fields_drop(changes, STATED_DISK);
		return 0;
	}
	return fault_set(f, FAULT_INPUT,
			 "\"%s\" answers no open question about the disk of event %s. To see the "
			 "possible answers, run trac show for its device",
			 quote_text(typed).text, t->reference);
}

static int edit_disk(struct target *t, struct correction_request q, struct correction_result *r,
		     struct fault *f)
{
	struct fields changes = { 0 };
	int rc = fields_copy(&changes, q.changes, f) < 0 ? -1 : resolve_disk(t, &changes, f);
	q.changes = &changes;
	if (rc == 0)
		rc = edit_event(t, &q, r, f);
	fields_clear(&changes);
	return rc;
}

int correction_read_event(const struct correction_request *q, struct correction_result *out,
			  struct fields *fields, struct fault *f)
{
	Trac__Event *whole = NULL;
	struct target t;
	result_begin(out);
	const bool is_open = target_open(&t, q->by.home, f) == 0 && target_find(&t, q, f) > 0
			     && open_event(&t, q, &whole, out, f) == 0;
	const Trac__Event *logged = is_open ? t.line->input->event : NULL;
	const bool is_read =
		is_open && fields_add(fields, "kind", kind_by_tag(logged->body_case)->name, f) == 0
		&& amend_read_fields(whole ? whole : logged, fields, f) == 0;
	if (is_read) {
		list_disks(&t, q->by.french, out->disks);
		out->is_fixed = !correction_can_edit(logged);
		out->can_move = can_move(&t);
	}
	unpack_free(whole);
	target_close(&t);
	return is_read ? 0 : -1;
}

/* --- an event that was recorded for the wrong device --- */

const char correction_move_refusal[] = FAULT_WORDS(
	"one event can move only to a device that is already recorded. To "
	"correct the number of the whole device, run: trac edit %s %1s=%s");

static int move_to(struct target *t, const struct correction_request *q, const struct form *other,
		   struct correction_result *r, struct fault *f)
{
	const struct life *l = form_life(other);
	const char *name = q->changes->at->name, *old = device_key(t->life);
	if (life_is_meant(t->life, other->typed))
		return 0;
	if (other->known.candidates != 1 || !l || life_ident(l) < 0)
		return fault_set(f, FAULT_INPUT, correction_move_refusal, old, name,
				 quote_text(other->typed).text);
	const struct ident *number = life_imei(l) ? life_imei(l)
						  : life_serial(l, other->query, NULL);
	if (!number)
		number = &l->ident[life_ident(l)];
	const struct move m = { t->life, t->batch.member, &(const struct fields){ 0 },
				.only = t->line };
	result_add_change(r, answer_name(name), field_label("device", q->by.french), old,
			  other->typed);
	const struct amendment a = { &m, number, .typed = number->value,
				     .type = l->type ? l->type : t->life->type };
	return record_event_edit(t, q, &a, r, f);
}

static int move_event(struct target *t, const struct correction_request *q,
		      struct correction_result *r, struct fault *f)
{
	const Trac__Event *e = t->line->input->event;
	struct selection other = { 0 };
	target_describe(t, q->by.french, r);
	snprintf(r->current, sizeof r->current, "%s", t->reference);
	if (q->changes->count > 1 || !e->n_device || e->body_case == TRAC__EVENT__BODY_CORRECTED)
		return fault_set(
			f, FAULT_INPUT,
			"only an event about one device can move, and with no other change. "
			"Give the number alone, or undo the event and record it again");
	int rc = action_select(&other, &q->by, &q->changes->at->value, 1, f);
	if (rc == 0)
		rc = move_to(t, q, other.device, r, f);
	selection_clear(&other);
	return rc;
}

/* --- choosing among these --- */

/* Returns the new value of a field of the device, or NULL. */
static const char *find_change(const struct fields *changes, enum edit_field field)
{
	for (unsigned i = 0; i < changes->count; i++) {
		if (answer_name(changes->at[i].name) == edit_name(field))
			return changes->at[i].value;
	}
	return NULL;
}

static const char *maker_of(const struct life *l)
{
	const struct ident *name = &l->ident[life_ident(l)];
	return name->kind == TRAC__IDENTIFIER_KIND__SERIAL ? name->scope : NULL;
}

/* A wrong number in an arrival is also in the events that follow it, and a wrong maker in all. */
static int edit_named(struct target *t, const struct correction_request *q,
		      struct correction_result *r, struct fault *f)
{
	const bool has_number = find_change(q->changes, EDIT_SERIAL)
				|| find_change(q->changes, EDIT_IMEI);
	if (fields_value(q->changes, STATED_DISK) && event_medium(t->line->input->event))
		return edit_disk(t, *q, r, f);
	if (!t->life || !device_key(t->life) || !line_stands(t->line)
	    || !(has_number || find_change(q->changes, EDIT_BRAND)))
		return edit_event(t, q, r, f);
	const Trac__Event *e = t->line->input->event;
	const bool is_arrival = move_is_arrival(t->line, t->batch.member);
	if (has_number && !is_arrival)
		return move_event(t, q, r, f);
	if (!is_arrival && e->body_case == TRAC__EVENT__BODY_IDENTIFIED
	    && fields_value(q->changes, "brand"))
		return edit_event(t, q, r, f);
	return edit_device(q, device_key(t->life), maker_of(t->life), is_arrival ? e : NULL, r, f);
}

/* Selects the last hand-over of a device, if the first change is to a field that only it has. */
static bool select_hand_over(struct target *t, const struct correction_request *q)
{
	const char *name = q->changes->at->name;
	char stored[FIELD_NAME_SIZE];
	const struct kind *k = kind_by_tag(TRAC__EVENT__BODY_MADE_AVAILABLE);
	t->life = life_meant(&t->query.view.lives, q->target);
	t->line = t->life ? life_hand_over(t->life, t->life->cycle_count - 1) : NULL;
	if (!t->line || strcmp(t->line->input->author, t->batch.member) != 0 || !has_field(k, name))
		return false;
	bundle_reference(view_entry(&t->query.view, t->line), t->reference);
	return field_typed(k, name, stored, &(struct fault){ 0 }) == 0
	       && strcmp(stored, "date") != 0;
}

/* Among several devices with one number, a new maker can only be meant for one that lacks it. */
static int edit_by_number(const struct target *t, const struct correction_request *q,
			  struct correction_result *r, struct fault *f)
{
	const struct lives *all = &t->query.view.lives;
	const char *brand = find_change(q->changes, EDIT_BRAND);
	const struct ident wanted = ident_of(TRAC__IDENTIFIER_KIND__SERIAL, q->target,
					     brand ? brand : "");
	struct buffer list = { .max = FAULT_TEXT_MAX };
	char reference[REFERENCE_MAX];
	const struct life *meant = NULL;
	unsigned count = 0, own = 0;
	for (const struct life *l = all->life; l < all->life + all->count; l++) {
		const struct life_input *at = life_arrival(l, t->batch.member);
		if (!life_is_meant(l, q->target) || life_is_void(l))
			continue;
		count++;
		if (!at || !maker_of(l) || (brand && life_serial(l, wanted.value, wanted.scope)))
			continue;
		meant = l;
		write_format(&list, "%s%s (%s)", own++ ? ", " : "",
			     member_reference(at->author, at->epoch, at->index, reference),
			     maker_of(l));
	}
	const int rc =
		count < 2 || !own ? edit_device(q, q->target, NULL, NULL, r, f)
		: own == 1
			? edit_device(q, q->target, maker_of(meant), NULL, r, f)
			: fault_set(f, FAULT_INPUT,
				    "several devices have the number %s. Give the reference of the "
				    "arrival instead: %s",
				    quote_text(q->target).text, text_end(&list));
	buffer_clear(&list);
	return rc;
}

static int try_edit(const struct correction_request *q, struct correction_result *out,
		    struct fault *f)
{
	struct target t;
	int rc = target_open(&t, q->by.home, f) < 0 ? -1 : target_find(&t, q, f);
	if (rc > 0)
		rc = edit_named(&t, q, out, f);
	else if (rc == 0)
		rc = select_hand_over(&t, q) ? edit_event(&t, q, out, f)
					     : edit_by_number(&t, q, out, f);
	target_close(&t);
	return rc;
}

/* An edit that another writer has overtaken is planned again. */
static int edit_target(const struct correction_request *q, struct correction_result *out,
		       struct fault *f)
{
	int rc = try_edit(q, out, f);
	for (unsigned n = 1; rc < 0 && f->about.causes & CAUSE_OVERTAKEN && n < ATTEMPTS_MAX; n++) {
		correction_clear(out);
		result_begin(out);
		rc = try_edit(q, out, f);
	}
	return rc;
}

/* A name that nobody has yet may be a corrected spelling, which must not empty a receipt. */
static int check_new_donor(struct correction_request q, struct fault *f)
{
	const char *name = find_change(q.changes, EDIT_DONOR);
	struct correction_result tried;
	struct donor known;
	if (!name || donor_find(q.by.home, name, &known, f) < 0 || *known.number || *known.code)
		return 0;
	q.is_dry_run = q.consent.is_asked = true;
	result_begin(&tried);
	int rc = edit_target(&q, &tried, f);
	for (size_t i = 0; rc == 0 && i < json_array_size(tried.effects); i++) {
		const json_t *document = json_object_get(json_array_get(tried.effects, i),
							 "document");
		const char *receipt = json_string_value(json_object_get(document, "reference"));
		if (receipt)
			rc = fault_set(
				f, FAULT_INPUT,
				"the receipt %s would lose this device. If it is from another "
				"donor, add %s=yes. If only the name is misspelt, correct it on "
				"the donor's page, or with trac people --add NAME --code CODE",
				receipt, EDIT_OTHER_DONOR);
	}
	correction_clear(&tried);
	return rc;
}

int correction_edit(const struct correction_request *q, struct correction_result *out,
		    struct fault *f)
{
	const char *other = fields_value(q->changes, EDIT_OTHER_DONOR);
	struct correction_request plain = *q;
	struct fields changes = { 0 };
	bool is_confirmed = q->shows_effects;
	result_begin(out);
	plain.changes = &changes;
	int rc = other && value_yes(EDIT_OTHER_DONOR, other, &is_confirmed, f) < 0
			 ? -1
			 : fields_copy(&changes, q->changes, f);
	if (rc == 0)
		rc = warnings_read_codes(fields_value(&changes, FIELD_CONFIRM),
					 &plain.consent.confirmed, f);
	fields_drop(&changes, EDIT_OTHER_DONOR);
	fields_drop(&changes, FIELD_CONFIRM);
	if (rc == 0 && !q->is_dry_run)
		rc = follow_ups_finish(q->by.home, f);
	if (rc == 0 && !changes.count)
		rc = fault_set(f, FAULT_INPUT, "no value is different yet. Change a field");
	if (rc == 0 && !is_confirmed)
		rc = check_new_donor(plain, f);
	if (rc == 0)
		rc = edit_target(&plain, out, f);
	fields_clear(&changes);
	return rc;
}
