/* Makes and records the events of an edit of devices. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/corrections/internal.h"
#include "cli/core/output/clock.h"
#include "proto/calendar/commune.h"
#include "proto/event/check.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"

/* The events of one device, for action_event_id(). */
enum { ID_IDENTIFIED, ID_LINK };

/* --- the date of a correction --- */

/* Returns a time just after the corrected event, but before the departure if that is possible. */
static int64_t find_time(const struct life *l, const struct life_input *corrected)
{
	const struct life_input *left = state_has_left(l->state) ? life_since(l) : NULL;
	const int64_t now_ms = clock_now_ms(), end_ms = left ? order_placed_ms(left) : now_ms;
	const int64_t after_ms = order_placed_ms(corrected) + 1;
	/* An earlier edit follows the departure if the date of the arrival was corrected since. */
	if (left && end_ms <= after_ms && event_is_edit(corrected->event))
		return after_ms;
	/* An event of today without a time of day may be placed in the future. */
	if (after_ms > now_ms && event_has_only_day(corrected->event))
		return corrected->event->time_ms;
	return left && end_ms <= after_ms ? end_ms - 1 : after_ms;
}

/* --- the events --- */

struct sending {
	struct batch batch;
	const uint8_t *act;
	struct copies copies;
};

static int add_event(struct sending *to, const struct fields *event,
		     const struct placement *placement, struct fault *f)
{
	return batch_add_action(
		&to->batch,
		&(struct action){ FROM_EVENT, .fields = *event, .placement = placement }, f);
}

static int set_known(struct fields *l, const char *name, const char *value, struct fault *f)
{
	return value && *value ? fields_set(l, name, value, f) : 0;
}

static int add_id(struct fields *l, const char *name, const struct form *s,
		  const uint8_t act[EVENT_ID_SIZE], unsigned number, struct fault *f)
{
	uint8_t id[EVENT_ID_SIZE];
	char text[2 * EVENT_ID_SIZE + 1];
	action_event_id(s, act, number, id);
	hex_write(text, id, sizeof id);
	return fields_add(l, name, text, f);
}

static const char *typed_number(const struct edit *e, const struct ident *number)
{
	return e->changed[e->number] ? e->wanted.of[e->number] : number->value;
}

static int add_identifiers(const struct edit *e, struct form *s, struct fault *f)
{
	if (identity_change(e, s) == IDENTITY_KEPT)
		return fields_copy(&s->event, &s->known.ident, f) < 0
			       ? -1
			       : set_known(&s->event, "imei", e->wanted.of[EDIT_IMEI], f);
	const struct ident number = identity_new(e, s);
	if (fields_add(&s->event, edit_name(e->number), typed_number(e, &number), f) < 0)
		return -1;
	return set_known(&s->event, "maker", number.scope, f);
}

/* Makes s->event. The last identification with a brand or a model replaces both, and gives the
 * device its name in lists. */
static int make_identified(const struct edit *e, struct form *s, const struct edit_values *present,
			   const uint8_t action[EVENT_ID_SIZE], struct fault *f)
{
	const struct life *l = form_life(s);
	const struct life_input *corrected = edit_find_corrected(l, s->member);
	const bool is_renamed = identity_change(e, s) == IDENTITY_LINKED
				|| edit_is_changed(e, s, present, EDIT_BRAND)
				|| edit_is_changed(e, s, present, EDIT_MODEL);
	struct edit_values merged = { 0 };
	if (e->other.count && e->other.device->known.candidates)
		edit_read_names(form_life(e->other.device), &merged);
	fields_clear(&s->event);
	if (fields_add(&s->event, "kind", "identified", f) < 0 || add_identifiers(e, s, f) < 0
	    || fields_add(&s->event, "edit", "yes", f) < 0
	    || add_id(&s->event, "id", s, action, ID_IDENTIFIED, f) < 0)
		return -1;
	for (enum edit_field field = EDIT_BRAND; field <= EDIT_AGREEMENT; field++) {
		const bool is_repeated = field == EDIT_TYPE || (is_renamed && field <= EDIT_MODEL);
		const char *kept = *present->of[field] ? present->of[field] : merged.of[field];
		const char *value = edit_is_changed(e, s, present, field) ? e->wanted.of[field]
				    : is_repeated                         ? kept
									  : NULL;
		if (set_known(&s->event, edit_name(field), value, f) < 0)
			return -1;
	}
	return form_add_date(&s->event, find_time(l, corrected), event_zone(corrected->event), f);
}

/* The evidence marks the new number as the right one (life_corrected_serial()). */
static int send_link(const struct edit *e, const struct form *s, struct sending *to,
		     struct fault *f)
{
	const struct life *l = form_life(s);
	const struct ident serial = identity_new(e, s);
	const bool has_new_board = edit_replaces_number(e)
				   && fields_value(e->answers, EDIT_MAINBOARD);
	struct fields link = { 0 };
	const bool is_complete =
		identity_add_link(&link, &l->ident[life_ident(l)], &serial, true, f) == 0
		&& add_id(&link, "evidence", s, to->act, ID_IDENTIFIED, f) == 0
		&& add_id(&link, "id", s, to->act, ID_LINK, f) == 0
		&& (!has_new_board || fields_add(&link, "mainboard", "yes", f) == 0);
	const int rc = is_complete ? add_event(to, &link, NULL, f) : -1;
	fields_clear(&link);
	return rc;
}

/* Returns the event of this workshop that can state the year for this device alone, or NULL. */
static const Trac__Event *find_replaceable(const struct form *s, const struct life_input *stated)
{
	const struct life *l = form_life(s);
	const Trac__Event *e = stated->event;
	const bool is_of_several = e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED
				   && (!e->n_device || e->donation_announced->n_announced);
	if (!is_of_several && !strcmp(stated->author, s->member))
		return e;
	const struct life_line *own = life_find_last_by(l, l->cycle_count - 1,
							EVENT_KIND(RECEIVED) | EVENT_NO_ARRIVAL,
							s->member);
	return own && own->input->event->body_case == TRAC__EVENT__BODY_RECEIVED ? own->input->event
										 : NULL;
}

/* Sets *out to the event whose year of service must be replaced, or to NULL. */
static int find_listed_year(const struct form *s, const Trac__Event **out, struct fault *f)
{
	const struct life_input *stated =
		edit_find_origin(&s->known.life->view, form_life(s)).service_at;
	if (!stated || stated->event->body_case == TRAC__EVENT__BODY_IDENTIFIED)
		return 0;
	*out = find_replaceable(s, stated);
	if (*out)
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "another workshop recorded the year of service of %s from the donor's "
			 "list. Ask that workshop to correct it",
			 quote_text(s->typed).text);
}

static bool names_agreement(const struct form *s, const struct life_line *line, const char *name)
{
	return line->cycle + 1 == form_life(s)->cycle_count && line_agreement(line)
	       && !strcmp(line_agreement(line), name) && !strcmp(line->input->author, s->member);
}

static const Trac__Event *find_announcement(const struct life *l)
{
	const struct life_line *last =
		l ? life_find_last(l, ANY_CYCLE, EVENT_KIND(DONATION_ANNOUNCED)) : NULL;
	return last ? last->input->event : NULL;
}

/* A line of a history, and the position at which its first version was logged. */
struct logged {
	const struct life_line *line;
	unsigned epoch;
	uint64_t index;
};

static struct logged logged_at(const struct life_line *line, const struct life_input *at)
{
	return (struct logged){ line, at->epoch,
				at->event->has_erases ? at->event->erases : at->index };
}

static int compare_logged(const void *left, const void *right)
{
	const struct logged *a = left, *b = right;
	return a->epoch != b->epoch ? (a->epoch > b->epoch) - (a->epoch < b->epoch)
				    : (a->index > b->index) - (a->index < b->index);
}

/* The order of the log places the events of one day, so copies under another number must keep it.
 * The caller frees the result. */
static struct logged *sort_as_logged(const struct life *l)
{
	struct logged *all = calloc(l->line_count, sizeof *all);
	for (unsigned i = 0; i < l->line_count; i++) {
		const ProtobufCBinaryData *id = &l->line[i].input->event->id;
		all[i] = logged_at(&l->line[i], l->line[i].input);
		for (unsigned k = 0; id->len == EVENT_ID_SIZE && k < l->line_count; k++) {
			const struct life_input *other = l->line[k].input;
			const struct logged at = logged_at(&l->line[i], other);
			if (other->event->id.len == EVENT_ID_SIZE
			    && event_id_is_copy(id->data, other->event->id.data)
			    && !strcmp(other->author, at.line->input->author)
			    && compare_logged(&at, &all[i]) < 0)
				all[i] = at;
		}
	}
	qsort(all, l->line_count, sizeof *all, compare_logged);
	return all;
}

static int send_copies(const struct edit *e, const struct form *s,
		       const struct edit_values *present, struct sending *to, struct fault *f)
{
	const struct life *l = form_life(s);
	const struct ident number = identity_new(e, s);
	const struct move m = edit_move(e, s);
	const bool moves = identity_change(e, s) == IDENTITY_MOVED;
	const bool has_new_agreement = edit_is_changed(e, s, present, EDIT_AGREEMENT);
	const bool has_new_sensitivity = edit_is_changed(e, s, present, EDIT_SENSITIVITY);
	const Trac__Sensitivity sensitivity =
		edit_sensitivity_named(e->wanted.of[EDIT_SENSITIVITY]);
	const struct amendment same = {
		.move = moves ? &m : NULL,
		.number = &number,
		.typed = typed_number(e, &number),
		.old_imei = e->changed[EDIT_IMEI] ? present->of[EDIT_IMEI] : NULL,
		.due = edit_is_changed(e, s, present, EDIT_DUE) ? e->wanted.of[EDIT_DUE] : NULL,
		.wrong_announcement = find_announcement(l),
		.right_announcement = e->changed[e->number]
					      ? find_announcement(form_life(e->other.device))
					      : NULL,
	};
	const int disks = edit_disk_count(e);
	const struct life_input *counted = edit_is_changed(e, s, present, EDIT_DISKS)
						   ? disk_count_find(s).own
						   : NULL;
	const Trac__Event *listed = NULL;
	int rc = edit_is_changed(e, s, present, EDIT_YEAR) ? find_listed_year(s, &listed, f) : 0;
	action_event_id(s, to->act, ID_IDENTIFIED, to->copies.edit);
	to->copies.count = 0;
	struct logged *order = sort_as_logged(l);
	for (unsigned i = 0; rc == 0 && i < l->line_count; i++) {
		const struct life_line *line = order[i].line;
		struct amendment a = same;
		if (moves && !move_includes(&m, line))
			continue;
		if (listed && line->input->event == listed)
			a.in_service_on = e->wanted.of[EDIT_YEAR];
		if (has_new_agreement && names_agreement(s, line, present->of[EDIT_AGREEMENT]))
			a.agreement = e->wanted.of[EDIT_AGREEMENT];
		if (has_new_sensitivity && edit_needs_sensitivity(s, line, sensitivity))
			a.sensitivity = sensitivity;
		if (line->input == counted)
			a.disks = &disks;
		struct fields changes = { 0 };
		a.changes = &changes;
		rc = edit_find_event_changes(e, s, present, line, &changes, f);
		if (rc == 0
		    && (a.move || a.in_service_on || a.agreement || a.sensitivity || a.disks
			|| changes.count))
			rc = copies_add(&to->copies, line->input->event, &a, f);
		fields_clear(&changes);
	}
	free(order);
	return rc;
}

/* Lists find a placement by the number that they show, so it moves to the new one. */
static void change_placement(const struct edit *e, const struct form *s, bool has_new_due,
			     struct placement *p)
{
	const bool is_placed = *p->shelf || *p->due || *p->reserved_for;
	if (has_new_due)
		snprintf(p->due, sizeof p->due, "%.*s", (int)sizeof p->due - 1,
			 e->wanted.of[EDIT_DUE]);
	if ((e->changed[EDIT_SERIAL] || edit_moves_events(e)) && (is_placed || has_new_due))
		snprintf(p->device, sizeof p->device, "%s", identity_new(e, s).value);
	else if (!has_new_due)
		p->device[0] = '\0';
}

/* Adds the inventory that the arrival would have had. s->event is the event of the edit. */
static int send_disk_count(const struct edit *e, const struct form *s, struct sending *to,
			   struct fault *f)
{
	const Trac__Event *arrival = disk_count_find(s).arrival->event;
	char day[TIME_TEXT];
	struct fields event = { 0 };
	int rc = disk_count_make_event(&s->event, fields_value(&s->event, "device_type"),
				       edit_disk_count(e), &event, f);
	fields_drop(&event, "date");
	if (rc == 0 && event_has_only_day(arrival))
		rc = fields_add(&event, "date",
				date_text(arrival->time_ms, event_zone(arrival), false, day), f);
	else if (rc == 0)
		rc = form_add_date(&event, arrival->time_ms + 1, event_zone(arrival), f);
	if (rc == 0)
		rc = add_event(to, &event, NULL, f);
	fields_clear(&event);
	return rc;
}

static int send_device(const struct edit *e, struct form *s, struct sending *to, struct fault *f)
{
	struct edit_values present;
	struct placement placement = { 0 };
	if (edit_read_present(e->act, s, &present, &placement, f) < 0)
		return -1;
	if (!edit_has_change(e, s, &present))
		return 0;
	if (make_identified(e, s, &present, to->act, f) < 0)
		return -1;
	change_placement(e, s, edit_is_changed(e, s, &present, EDIT_DUE), &placement);
	if (!edit_is_untyped(e, &present) && add_event(to, &s->event, &placement, f) < 0)
		return -1;
	if (identity_change(e, s) == IDENTITY_LINKED && send_link(e, s, to, f) < 0)
		return -1;
	if (edit_is_changed(e, s, &present, EDIT_DISKS) && !disk_count_find(s).own
	    && send_disk_count(e, s, to, f) < 0)
		return -1;
	return send_copies(e, s, &present, to, f);
}

static int drop_unchanged(struct edit *e, struct fault *f)
{
	struct edit_values present;
	struct placement placed;
	for (unsigned i = e->act->count; i-- > 0;) {
		if (edit_read_present(e->act, &e->act->device[i], &present, &placed, f) < 0)
			return -1;
		if (!edit_has_change(e, &e->act->device[i], &present))
			action_deselect(e->act, i);
	}
	return 0;
}

/* Notes and photos move only if no event of this workshop stays, except an announcement. */
static bool moves_notes(const struct edit *e)
{
	const struct move m = edit_move(e, e->act->device);
	for (unsigned i = 0; i < m.life->line_count; i++) {
		const struct life_line *line = &m.life->line[i];
		if (move_choice_of(&m, line) != MOVE_NEVER && !move_includes(&m, line)
		    && line->input->event->body_case != TRAC__EVENT__BODY_DONATION_ANNOUNCED)
			return false;
	}
	return edit_moves_events(e);
}

static int add_change(struct fields *out, const char *name, const char *before, const char *after,
		      struct fault *f)
{
	char text[2 * TEXT_MAX + sizeof EDIT_BECOMES];
	snprintf(text, sizeof text, "%s%s%s", before, *before ? EDIT_BECOMES : "", after);
	return fields_add(out, name, text, f);
}

/* Adds the answers with which the history describes the edit. */
static int add_answers(const struct edit *e, struct fields *out, struct fault *f)
{
	int rc = 0;
	for (enum edit_field field = 0; rc == 0 && field < EDIT_FIELDS; field++) {
		if (e->changed[field] && field == EDIT_DONOR) /* The donor may be a person. */
			rc = fields_add(out, EDIT_EVENT_FIELD, edit_name(field), f);
		else if (e->changed[field])
			rc = add_change(out, edit_name(field), e->present.of[field],
					e->wanted.of[field], f);
	}
	if (rc == 0 && e->act->count == 1 && identity_change(e, e->act->device) == IDENTITY_MOVED)
		rc = fields_add(out, EDIT_EVENTS_MOVED, "yes", f);
	if (rc == 0 && moves_notes(e))
		rc = add_change(out, e->joins ? EDIT_NOTES_MERGED : EDIT_NOTES_MOVED,
				e->present.of[e->number], identity_new(e, e->act->device).value, f);
	return rc;
}

static int send_devices(struct edit *e, struct sending *to, struct fault *f)
{
	const struct selection *a = e->act;
	for (struct form *s = a->device; s < a->device + a->count; s++) {
		batch_depend_on(&to->batch, device_key(form_life(s)),
				s->known.life ? &s->known.life->view : &a->all.view);
		if (send_device(e, s, to, f) < 0)
			return -1;
		e->no_names &= !to->copies.count;
	}
	to->batch.options.no_names = e->no_names;
	return batch_send(&to->batch, f);
}

/* These decide which device a hand-over is of, and whether it can count in I03. */
static bool keeps_totals(const struct edit *e)
{
	return !e->changed[EDIT_IMEI] && !e->changed[EDIT_SERIAL] && !e->changed[EDIT_BRAND]
	       && !e->changed[EDIT_TYPE] && !e->changed[EDIT_SENSITIVITY]
	       && !e->changed[EDIT_DISKS];
}

/* Without a commit, this is a dry run. */
static int send_edit(struct edit *e, const uint8_t id[EVENT_ID_SIZE],
		     struct activity_commit *commit, struct fault *f)
{
	const char *home = e->act->context.home;
	if (commit && follow_ups_finish(home, f) < 0)
		return -1;
	struct sending *to = malloc(sizeof *to);
	int rc = batch_open(&to->batch, home, f);
	consent_set_options(&to->batch, &e->consent, !commit);
	to->batch.options.keeps_totals = keeps_totals(e);
	/* Both records of a device that is merged may have its arrival. */
	if (e->joins)
		to->batch.options.confirmed |= WARNING_BIT(WARNING_ALREADY_HERE)
					       | WARNING_BIT(WARNING_REPEATED);
	to->act = id;
	to->copies = (struct copies){ .batch = &to->batch };
	if (commit)
		activity_commit_begin(commit, &to->batch);
	if (rc == 0 && commit)
		rc = add_answers(e, &commit->entry.answers, f);
	if (rc == 0)
		rc = send_devices(e, to, f);
	if (commit)
		activity_commit_end(commit);
	if (rc == 0 && commit)
		rc = follow_ups_finish(home, f);
	json_array_clear(e->effects);
	const uint64_t contradictions = consent_list_effects(&to->batch, &e->consent, e->effects);
	if (rc == 0)
		e->consent.confirmed = contradictions;
	batch_close(&to->batch);
	free(to);
	return rc;
}

int edit_try(struct edit *e, struct fault *f)
{
	return send_edit(e, action_now().id, NULL, f);
}

int edit_record(struct edit *e, const struct action *q, struct fault *f)
{
	struct action plain = *q;
	char id[2 * EVENT_ID_SIZE + 1];
	if (edit_check(e, &q->fields, f) < 0 || drop_unchanged(e, f) < 0)
		return -1;
	plain.fields = (struct fields){ 0 };
	plain.selection = e->act;
	fields_clear(&e->act->device->event); /* A dry run has left its event there. */
	struct activity_commit commit = action_prepare_commit(&plain, id);
	return send_edit(e, q->id, &commit, f);
}
