/* Edits a device or one event, given fields as a user types them. */
#include <string.h>

#include "cli/core/corrections/internal.h"
#include "cli/core/output/body.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/example.h"
#include "proto/event/check.h"
#include "proto/event/value.h"
#include "proto/ident/fold.h"
#include "proto/wire/unpack.h"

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

bool correction_is_device_field(const char *name)
{
	return answer_name(name) != NULL;
}

static int add_answer(struct fields *answers, const struct field *change, struct fault *f)
{
	const char *name = answer_name(change->name), *value = change->value;
	bool is_wanted = true;
	if (!name)
		return fault_set(
			f, FAULT_INPUT,
			"\"%s\" is not a field of a device. To correct one event, give its "
			"reference, which trac show --detail prints",
			quote_text(change->name).text);
	if (!*value
	    || (fields_value(answers, name) && strcmp(fields_value(answers, name), value) != 0))
		return fault_set(f, FAULT_INPUT, "%1s needs exactly one value", change->name);
	if (!strcmp(name, EDIT_MAINBOARD) && value_yes(name, value, &is_wanted, f) < 0)
		return -1;
	return is_wanted ? fields_set(answers, name, value, f) : 0;
}

static void describe_device_edit(const struct edit *e, struct correction_result *r)
{
	const char *device = e->act->device->typed;
	snprintf(r->subject, sizeof r->subject, "%s", safe(device));
	snprintf(r->current, sizeof r->current, "%s",
		 e->changed[EDIT_SERIAL] ? e->wanted.of[EDIT_SERIAL] : device);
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
	if (edit_outdates_certificate(e))
		result_add_effect(r, r->current, "certificate",
				  N_("a signed certificate has the old number: create a new one"));
	const struct move m = edit_move(e, e->act->device);
	if (edit_moves_events(e) && move_count(&m).left)
		result_add_effect(
			r, e->present.of[EDIT_SERIAL], "number_kept",
			N_("the events of lists, tools and other stays keep this number"));
	else if (edit_moves_events(e))
		result_add_effect(r, e->present.of[EDIT_SERIAL], "number_free",
				  N_("this number is free again: replace any label that shows it"));
}

static int record_device_edit(struct edit *e, const struct correction_request *q,
			      struct fields *answers, struct correction_result *r, struct fault *f)
{
	struct action_request said = { .action = action_get(ACTION_EDITED),
				       .answers = answers,
				       .worker = q->worker };
	struct snapshot before = { .count = 1, .device = { e->act->device->typed } };
	char id[2 * EVENT_ID_SIZE + 1];
	if (e->joins && !q->merges)
		return fault_set(
			f, FAULT_INPUT,
			"another device has the serial number %s. If both are the same device, "
			"use trac edit with --merge",
			quote_text(r->current).text);
	if (e->joins && fields_add(answers, ANSWER_CONFIRMED, e->wanted.of[EDIT_SERIAL], f) < 0)
		return -1;
	if (q->is_dry_run)
		return edit_check(e, answers, f);
	e->is_strict = q->is_strict;
	e->no_names = q->no_names;
	random_event_id(clock_now_ms(), said.id);
	hex_write(id, said.id, EVENT_ID_SIZE);
	if (snapshot_take(&before, q->by.home, q->by.member, f) < 0 || edit_record(e, &said, f) < 0
	    || result_list_events(r, q->by.home, ACTIONS_WITH_ID, id, f) < 0)
		return -1;
	if (q->no_names && !e->no_names)
		report_private_texts();
	before.device[0] = r->current;
	return result_add_effects(r, &before, &q->by, f);
}

static int edit_device(const struct correction_request *q, const char *device,
		       struct correction_result *r, struct fault *f)
{
	struct fields answers = { 0 };
	struct edit e = { 0 };
	struct selection a;
	int rc = action_select(&a, &q->by, (char *const *)&device, 1, f);
	if (rc == 0 && a.device->known.candidates != 1)
		rc = fault_set(f, FAULT_INPUT, MESSAGE_NOT_ONE_DEVICE, quote_text(device).text,
			       quote_text(device).text);
	for (unsigned i = 0; rc == 0 && i < q->changes->count; i++)
		rc = add_answer(&answers, &q->changes->at[i], f);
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
	action_clear(&a);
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

/* Sets *whole as copies_read_whole() does. */
static int open_event(const struct target *t, const struct correction_request *q,
		      Trac__Event **whole, struct correction_result *r, struct fault *f)
{
	const Trac__Event *e = t->line->input->event;
	target_describe(t, q->by.french, r);
	snprintf(r->current, sizeof r->current, "%s", t->reference);
	if (!line_stands(t->line))
		return fault_set(
			f, FAULT_INPUT,
			"%s is already undone. To restore it, undo its correction: see trac show --detail %s",
			t->reference, t->reference);
	if (e->body_case == TRAC__EVENT__BODY_NEED_REQUESTED)
		return fault_set(f, FAULT_INPUT,
				 "%s is a request. Correct it with trac requests edit",
				 t->reference);
	if (!correction_can_edit(e))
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

/* Records the copy and its correction as one action, and writes the id of that. */
static int send_copy(struct target *t, const struct fields *changes, struct activity_entry entry,
		     char id[2 * EVENT_ID_SIZE + 1], struct fault *f)
{
	struct copies copies = { .batch = &t->batch, .corrected.max = ACTIVITY_BYTES_MAX };
	struct activity_commit commit = { .entry = entry };
	random_event_id(clock_now_ms(), copies.edit);
	hex_write(id, copies.edit, EVENT_ID_SIZE);
	commit.entry.id = id;
	t->batch.options.is_atomic = true;
	activity_commit_begin(&commit, &t->batch);
	int rc = copies_add(&copies, t->line->input->event,
			    &(struct amendment){ .changes = changes },
			    f) < 0
			 ? -1
			 : batch_send(&t->batch, f);
	activity_commit_end(&commit);
	if (rc == 0)
		rc = copies_correct_placements(t->batch.client.home, &copies.corrected, f);
	buffer_clear(&copies.corrected);
	return rc;
}

static int record_event_edit(struct target *t, const struct correction_request *q,
			     const struct fields *changes, struct correction_result *r,
			     struct fault *f)
{
	char *device = t->life ? device_key(t->life) : NULL;
	struct snapshot before = { .count = device != NULL, .device = { device } };
	char id[2 * EVENT_ID_SIZE + 1];
	struct activity_entry entry = { ACTION_EDITED, .worker = q->worker,
					.devices = { 1, { 1 }, device ? device : t->reference } };
	if (snapshot_take(&before, q->by.home, q->by.member, f) < 0)
		return -1;
	for (size_t i = 0; i < json_array_size(r->changes); i++)
		fields_add(&entry.answers, EDIT_EVENT_FIELD,
			   json_string_value(
				   json_object_get(json_array_get(r->changes, i), "field")),
			   f);
	t->batch.options.is_strict = q->is_strict;
	if (send_copy(t, changes, entry, id, f) < 0
	    || result_list_events(r, q->by.home, ACTIONS_WITH_ID, id, f) < 0)
		return -1;
	if (q->no_names)
		report_private_texts();
	member_reference(t->batch.member, t->batch.epoch, t->batch.result.run->first, r->current);
	json_array_extend(r->warnings, t->batch.result.warnings);
	return result_add_effects(r, &before, &q->by, f);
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
		tried = amend_event(e, &changes, &t->batch.people, false, f);
		rc = tried ? list_changes(e, tried, q->by.french, r, f) : -1;
	}
	if (rc == 0 && json_array_size(r->changes) && !q->is_dry_run)
		rc = record_event_edit(t, q, &changes, r, f);
	unpack_free(tried);
	unpack_free(whole);
	fields_clear(&changes);
	return rc;
}

int correction_read_event(const struct correction_request *q, struct correction_result *out,
			  struct fields *fields, struct fault *f)
{
	Trac__Event *whole = NULL;
	struct target t;
	result_begin(out);
	const bool is_read =
		target_open(&t, q->by.home, f) == 0 && target_find(&t, q, f) > 0
		&& open_event(&t, q, &whole, out, f) == 0
		&& fields_add(fields, "kind", kind_by_tag(t.line->input->event->body_case)->name, f)
			   == 0
		&& amend_read_fields(whole ? whole : t.line->input->event, fields, f) == 0;
	unpack_free(whole);
	target_close(&t);
	return is_read ? 0 : -1;
}

/* --- choosing between the two --- */

/* A wrong number or maker in an arrival is also in the events that follow it. */
static bool renames_device(const struct target *t, const struct fields *changes)
{
	const Trac__Event *e = t->line->input->event;
	if (!t->life || !device_key(t->life) || !line_stands(t->line)
	    || kind_movement(kind_by_tag(e->body_case)) != MOVEMENT_ARRIVAL
	    || t->line < life_stay_start(t->life, t->batch.member))
		return false;
	for (unsigned i = 0; i < changes->count; i++) {
		const char *name = answer_name(changes->at[i].name);
		if (name && (name == edit_name(EDIT_SERIAL) || name == edit_name(EDIT_BRAND)))
			return true;
	}
	return false;
}

/* Selects the last hand-over of a device, if the first change is to a field that only it has. */
static bool select_hand_over(struct target *t, const struct correction_request *q)
{
	const struct kind *k = kind_by_tag(TRAC__EVENT__BODY_MADE_AVAILABLE);
	const char *typed = q->changes->at->name;
	char name[FIELD_NAME_SIZE];
	struct fault ignored;
	t->life = life_meant(&t->query.view.lives, q->target);
	t->line = t->life ? life_hand_over(t->life, t->life->cycle_count - 1) : NULL;
	if (!t->line || strcmp(t->line->input->author, t->batch.member) != 0
	    || strlen(typed) >= sizeof name || field_typed(k, typed, name, &ignored) < 0)
		return false;
	bundle_reference(view_entry(&t->query.view, t->line), t->reference);
	return protobuf_c_message_descriptor_get_field_by_name(
		kind_body_type(k), value_own_field(name) ? value_own_field(name) : name);
}

int correction_edit(const struct correction_request *q, struct correction_result *out,
		    struct fault *f)
{
	struct target t;
	result_begin(out);
	if (!q->changes->count)
		return fault_set(f, FAULT_INPUT, "no value is different yet. Change a field");
	int rc = target_open(&t, q->by.home, f) < 0 ? -1 : target_find(&t, q, f);
	if (rc > 0 && renames_device(&t, q->changes))
		rc = edit_device(q, device_key(t.life), out, f);
	else if (rc > 0 || (rc == 0 && select_hand_over(&t, q)))
		rc = edit_event(&t, q, out, f);
	else if (rc == 0)
		rc = edit_device(q, q->target, out, f);
	target_close(&t);
	return rc;
}
