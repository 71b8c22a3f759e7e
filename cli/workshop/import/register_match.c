/*
 * Compares the rows of a register with the log.
 *
 * The id of a step is derived from its content, so an unchanged step is found by its id. The last
 * bytes of the id are a checksum of the others and of the step's kind. That mark distinguishes the
 * events of a register, which a row may correct, from all others, which it never changes.
 */
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/workshop/import/register.h"
#include "proto/event/commune.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"

#define MARK_AT 12
/* The mark of the corrections that a register has made. */
#define ROW_CORRECTION ROW_STEPS

static void set_mark(uint8_t id[EVENT_ID_SIZE], unsigned kind)
{
	struct hash h;
	id[COPY_ID_HEAD] &= 0x7f; /* The id must not look like that of a copy. */
	id[MARK_AT] = (uint8_t)kind;
	hash_bytes(id, MARK_AT + 1, &h);
	memcpy(id + MARK_AT, h.b, EVENT_ID_SIZE - MARK_AT);
}

static const uint8_t *id_of(const struct life_line *line)
{
	static const uint8_t none[EVENT_ID_SIZE];
	const ProtobufCBinaryData *id = &line->input->event->id;
	return id->len == EVENT_ID_SIZE ? id->data : none;
}

static bool has_mark(const struct life_line *line, unsigned kind)
{
	uint8_t marked[EVENT_ID_SIZE];
	memcpy(marked, id_of(line), EVENT_ID_SIZE);
	set_mark(marked, kind);
	return !memcmp(marked, id_of(line), EVENT_ID_SIZE);
}

/* Returns true for that step of a register, and for a copy that an edit has made of it. */
static bool is_of_register(const struct life *l, const struct life_line *line, unsigned kind)
{
	for (const struct life_line *at = l->line; at < l->line + l->line_count; at++) {
		if ((at == line || event_id_is_copy(id_of(line), id_of(at))) && has_mark(at, kind))
			return true;
	}
	return false;
}

bool register_recorded_arrival(const struct life *l, const struct life_line *line)
{
	return is_of_register(l, line, ROW_ARRIVAL);
}

int row_plans_identify(struct register_import *r, struct row_plan *p, unsigned count,
		       struct fault *f)
{
	struct made_id made[BATCH_EVENTS] = { 0 };
	uint8_t id[BATCH_EVENTS][EVENT_ID_SIZE] = { 0 };
	for (unsigned k = 0; k < count * ROW_STEPS; k++) {
		const struct fields *event = &p[k / ROW_STEPS].step[k % ROW_STEPS].event;
		if (event->count && row_id_add(r->batch->id_name, NULL, event, &made[k], f) < 0)
			return -1;
	}
	if (made_ids_ask(&r->batch->client, made, count * ROW_STEPS, id, f) < 0)
		return -1;
	for (unsigned k = 0; k < count * ROW_STEPS; k++) {
		set_mark(id[k], k % ROW_STEPS);
		memcpy(p[k / ROW_STEPS].step[k % ROW_STEPS].id, id[k], EVENT_ID_SIZE);
	}
	return 0;
}

/* --- the stay of a row in the history of its device --- */

/* The last events of this workshop from one arrival to the next, by step. */
struct logged_stay {
	const struct life_line *own[ROW_STEPS];   /* those of a register */
	const struct life_line *other[ROW_STEPS]; /* all others */
	int64_t from, until;                      /* its first day, and that of its exit or 0 */
	bool has_other;
};

static int64_t day_of(const struct life_line *line)
{
	struct civil c;
	civil_from_ms(line->input->event->time_ms, event_zone(line->input->event), &c);
	return civil_to_ms(
		&(struct civil){ .year = c.year, .month = c.month, .day = c.day, .hour = 12 });
}

/* Returns ROW_STEPS for an event that no row gives. */
static unsigned step_of(const Trac__Event *e)
{
	switch ((int)e->body_case) {
	case TRAC__EVENT__BODY_RECEIVED:
	case TRAC__EVENT__BODY_TRANSFER_RECEIVED:
		return event_reports_missing(e) ? ROW_STEPS : ROW_ARRIVAL;
	case TRAC__EVENT__BODY_IDENTIFIED:
		return ROW_DESCRIPTION;
	case TRAC__EVENT__BODY_DATA_ERASED:
		return ROW_WIPE;
	case TRAC__EVENT__BODY_REFURBISHED_DECLARED:
		return ROW_DECLARATION;
	default:
		return kind_movement(kind_by_tag(e->body_case)) == MOVEMENT_DEPARTURE ? ROW_EXIT
										      : ROW_STEPS;
	}
}

static void note_line(const struct row_plan *p, const struct life_line *line, struct logged_stay *s)
{
	const unsigned kind = step_of(line->input->event);
	const unsigned end = kind == ROW_WIPE ? ROW_DECLARATION : kind + (kind < ROW_STEPS);
	const bool is_first = !s->from;
	s->from = s->from ? s->from : day_of(line);
	s->until = kind == ROW_EXIT ? day_of(line) : s->until;
	for (unsigned k = kind; k < end; k++) {
		if (is_of_register(p->life, line, k)) {
			s->own[k] = line;
			return;
		}
	}
	s->has_other = true;
	for (unsigned k = kind; k < end; k++)
		s->other[k] = line;
	if (line->input->event->body_case != TRAC__EVENT__BODY_RETURNED)
		return;
	if (is_first)
		s->other[ROW_ARRIVAL] = line;
	/* After a return, people reuse the cells of a row for the next wipe and exit. */
	s->until = 0;
	for (unsigned k = ROW_WIPE; k < ROW_STEPS; k++) {
		if (!p->step[k].day || p->step[k].day >= day_of(line))
			s->own[k] = s->other[k] = NULL;
	}
}

/* A return begins a stay if it has a row of its own: this row, or the next one. */
static bool begins_stay(const struct row_plan *p, const struct life_line *line,
			const struct logged_stay *s)
{
	if (line->input->event->body_case != TRAC__EVENT__BODY_RETURNED)
		return step_of(line->input->event) == ROW_ARRIVAL;
	return (p->step->day >= s->until && p->step->day > s->from)
	       || (p->later && p->step[ROW_EXIT].day <= day_of(line));
}

/* Reads the stay that begins at line p->end, and advances p->end past it. */
static struct logged_stay read_stay(const char *member, struct row_plan *p)
{
	struct logged_stay s = { 0 };
	for (; p->end < p->life->line_count; p->end++) {
		const struct life_line *line = &p->life->line[p->end];
		const Trac__Event *e = line->input->event;
		if (!line_stands(line) || strcmp(line->input->author, member) != 0
		    || !kind_by_tag(e->body_case) || e->body_case == TRAC__EVENT__BODY_CORRECTED)
			continue;
		if (s.until && begins_stay(p, line, &s))
			break;
		note_line(p, line, &s);
	}
	return s;
}

/* Finds the stay whose period overlaps that of the row. */
static struct logged_stay find_stay(const char *member, struct row_plan *p)
{
	const int64_t from = p->step[ROW_ARRIVAL].day, until = p->step[ROW_EXIT].day;
	const unsigned start = p->end;
	while (p->life && p->end < p->life->line_count) {
		p->begin = p->end;
		const struct logged_stay s = read_stay(member, p);
		if (s.from == from || (until && s.until == until)
		    || ((!s.until || from < s.until) && (!until || s.from < until)))
			return s;
	}
	p->begin = p->end = start;
	return (struct logged_stay){ 0 };
}

/* --- steps --- */

enum step_state { STEP_UNKNOWN, STEP_RECORDED, STEP_EDITED, STEP_UNDONE };

static const struct life_line *find_correction(const struct view *v, const struct life_line *target)
{
	const struct life_line *found = NULL;
	for (unsigned k = 0; !found && k < v->lives.count; k++)
		found = lines_find_correction(v->lives.life[k].line, v->lives.life[k].line_count,
					      target);
	return found;
}

/* Returns true if an edit has moved the event with this id to another serial number. */
static bool is_moved(const struct view *v, const uint8_t id[EVENT_ID_SIZE])
{
	const struct life_line *first = known_event(&v->lives, id), *line = first;
	for (unsigned k = 0; k < v->count && line && !line_stands(line); k++) {
		const struct life_line *correction = find_correction(v, line);
		const Trac__Corrected *c = correction ? correction->input->event->corrected : NULL;
		if (!c || c->replacement.len != EVENT_ID_SIZE
		    || has_mark(correction, ROW_CORRECTION))
			return false;
		line = known_event(&v->lives, c->replacement.data);
	}
	const char *from = first ? event_device(first->input->event) : NULL;
	const char *to = line ? event_device(line->input->event) : NULL;
	return from && (!to || strcmp(from, to) != 0);
}

/* Finds what became of an event with this content, and advances the step's id to an unused one. */
static enum step_state find_state(const struct view *v, struct row_step *s, unsigned kind,
				  const struct life_line *own)
{
	enum step_state state = STEP_UNKNOWN;
	const struct life_line *line;
	while ((line = known_event(&v->lives, s->id))) {
		const struct life_line *correction = line_stands(line) ? NULL
								       : find_correction(v, line);
		struct hash next;
		if (state == STEP_RECORDED || line_stands(line)
		    || (own && event_id_is_copy(id_of(own), s->id)))
			state = STEP_RECORDED;
		else if (own || (correction && has_mark(correction, ROW_CORRECTION))
			 || is_moved(v, s->id))
			state = STEP_UNKNOWN;
		else
			state = view_is_replaced(v, line->input) ? STEP_EDITED : STEP_UNDONE;
		hash_bytes(s->id, EVENT_ID_SIZE, &next);
		memcpy(s->id + COPY_ID_HEAD, next.b, MARK_AT - COPY_ID_HEAD);
		set_mark(s->id, kind);
	}
	return state;
}

static bool is_loan(const struct life_line *line)
{
	const Trac__Event *e = line ? line->input->event : NULL;
	return e && e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
	       && (e->made_available->mode == TRAC__MODE__LOAN
		   || e->made_available->mode == TRAC__MODE__RENTAL);
}

/* An empty cell withdraws a step, but a list without the column says nothing about it. */
static bool has_column(const struct list *l, unsigned kind)
{
	if (kind == ROW_EXIT)
		return list_column(l, "status") || list_column(l, "left_on")
		       || list_column(l, "sold_on");
	if (kind == ROW_DECLARATION)
		return list_column(l, "refurbished_on");
	return list_column(l, "wiped_on")
	       || (kind == ROW_DESCRIPTION && list_column(l, "wipe_result"));
}

/* The log decides the order within a day, so the steps after a new one are recorded again. */
static bool follows_new_step(const struct row_plan *p, const struct row_step *s)
{
	for (const struct row_step *before = p->step; before < s; before++) {
		if (before->is_new && before->day == s->day)
			return true;
	}
	return false;
}

static void match_step(struct register_import *r, struct row_plan *p, unsigned kind,
		       const struct logged_stay *stay, const struct view *v)
{
	struct row_step *s = &p->step[kind];
	const struct life_line *own = stay->own[kind], *other = stay->other[kind];
	if (!s->event.count) {
		s->old = has_column(&r->listing->list, kind) ? own : NULL;
		return;
	}
	const enum step_state state = find_state(v, s, kind, own);
	const char *result = fields_value(&s->event, "result");
	const bool is_fresh = r->listing->import->again || (p->step->is_new && !p->step->old);
	/* A later failure always counts, and a borrower may buy or lose the device. */
	if (other && day_of(other) < s->day
	    && (result ? strcmp(result, "success") != 0 : is_loan(other) && p->fate != COUNT_LENT))
		other = NULL;
	if (is_loan(own) && (other || day_of(own) < s->day) && p->fate != COUNT_LENT)
		own = NULL;
	if (state == STEP_RECORDED && !(own && follows_new_step(p, s))) {
		r->count[COUNT_UNCHANGED]++;
	} else if (other && !own) {
		r->count[COUNT_KEPT]++;
	} else if (state == STEP_EDITED || (state == STEP_UNDONE && !is_fresh)) {
		p->is_undone = kind == ROW_ARRIVAL;
		r->count[state == STEP_EDITED ? COUNT_KEPT : COUNT_UNDONE]++;
	} else {
		s->is_new = true;
		s->old = own;
	}
}

/* Returns the only device with that identifier whose events are not all withdrawn, or NULL. */
static const struct life *find_only(const struct lives *all, const char *key)
{
	const struct life *found = NULL;
	for (const struct life *l = all->life; *key && l < all->life + all->count; l++) {
		if (!life_is_meant(l, key) || life_is_void(l))
			continue;
		if (found)
			return NULL;
		found = l;
	}
	return found;
}

/* A row may have corrected the maker or the number of its device. */
static const struct life *find_life(const struct register_row *row, const struct view *v)
{
	const struct life *l = life_of_fields(&v->lives, &row->cells, row->key);
	if (!l || life_is_void(l))
		l = find_only(&v->lives, row->key);
	return l ? l : find_only(&v->lives, row->former);
}

/* Returns true if the row gives its device another number or maker than its arrival has. */
static bool is_renamed(const struct row_plan *p, const struct life_line *arrival)
{
	const Trac__Event *e = arrival->input->event;
	for (size_t k = 0; k < e->n_device; k++) {
		const Trac__Identifier *x = e->device[k];
		if ((x->kind == TRAC__IDENTIFIER_KIND__SERIAL
		     || x->kind == TRAC__IDENTIFIER_KIND__IMEI)
		    && !row_has_identifier(&p->row->cells, x->kind, x->value,
					   x->maker ? x->maker : ""))
			return true;
	}
	return false;
}

static bool overlaps(const struct row_plan *first, const struct row_plan *second)
{
	const int64_t until = first->step[ROW_EXIT].day;
	return !until || until > second->step->day || first->step->day == second->step->day;
}

/* Returns the row because of which this one is refused, or NULL. Of two rows for the same time, the
 * first is recorded, unless the second denies its wipe. */
static const struct row_plan *find_conflict(const struct row_plan *p,
					    const struct row_plan *earlier)
{
	if (earlier && overlaps(earlier, p))
		return earlier;
	const char *result = p->later ? fields_value(&p->later->step[ROW_WIPE].event, "result")
				      : NULL;
	return result && strcmp(result, "success") != 0 && overlaps(p, p->later) ? p->later : NULL;
}

int row_plan_match(struct register_import *r, struct row_plan *p, const struct row_plan *earlier,
		   const struct view *v, struct fault *f)
{
	const struct row_plan *conflict = find_conflict(p, earlier);
	if (conflict)
		return fault_set(f, FAULT_INPUT,
				 "line %u has the same device at the same time. Check both serial "
				 "numbers, or delete one row",
				 conflict->row->line);
	p->life = find_life(p->row, v);
	p->end = earlier && earlier->life == p->life ? earlier->end : 0;
	const struct logged_stay stay = find_stay(r->batch->member, p);
	const struct life_line *arrival = stay.own[ROW_ARRIVAL] ? stay.own[ROW_ARRIVAL]
								: stay.other[ROW_ARRIVAL];
	const struct life_line *saved = known_event(&v->lives, p->row->arrival);
	if (r->is_repeated && !stay.from && !earlier && !p->later && saved && line_stands(saved))
		return fault_set(
			f, FAULT_INPUT,
			"the last import recorded this device with other dates. If it came back, "
			"keep a row for each stay. Otherwise, first import a row with the earlier arrival "
			"and the later exit");
	if (!stay.from && (is_moved(v, p->step->id) || is_moved(v, p->row->arrival)))
		return fault_set(
			f, FAULT_INPUT,
			"the number %s was corrected after an earlier import. Write the new number "
			"in the row. If the row is another device, record its arrival first",
			p->row->key);
	if (arrival && stay.has_other && is_renamed(p, arrival))
		return fault_set(f, FAULT_INPUT,
				 "the device %s is recorded with another number or maker. Correct "
				 "the row, or edit the device first",
				 event_device(arrival->input->event));
	/* To withdraw a loan that has ended would hide the borrower's data. */
	if (is_loan(stay.own[ROW_EXIT]) && p->fate == COUNT_STOCK
	    && has_column(&r->listing->list, ROW_EXIT))
		return fault_set(
			f, FAULT_INPUT,
			"the device is recorded as lent. Record its return first, or undo the loan");
	for (unsigned k = 0; k < ROW_STEPS && !p->is_undone; k++)
		match_step(r, p, k, &stay, v);
	if (p->step->is_new || arrival)
		memcpy(p->row->arrival, p->step->is_new ? p->step->id : id_of(arrival),
		       EVENT_ID_SIZE);
	return 0;
}

static int record_step(struct batch *b, const struct row_step *s, unsigned line, struct fault *f)
{
	struct defaults d = { .commune = b->commune, .now_ms = clock_now_ms() };
	memcpy(d.id, s->id, EVENT_ID_SIZE);
	if (s->is_new && batch_add(b, &s->event, &d, line, f) < 0)
		return -1;
	if (!s->old)
		return 0;
	random_event_id(d.now_ms, d.id);
	set_mark(d.id, ROW_CORRECTION);
	return batch_cite(b, s->old->input, f) < 0
		       ? -1
		       : correction_add(b, d.id, id_of(s->old), s->is_new ? s->id : NULL, f);
}

int row_plan_record(struct register_import *r, const struct row_plan *p, struct fault *f)
{
	/* One request holds a whole row, so that no replacement counts without its correction. */
	int rc = r->batch->count + 2 * ROW_STEPS >= BATCH_EVENTS ? batch_send(r->batch, f) : 0;
	for (unsigned k = 0; rc == 0 && k < ROW_STEPS; k++)
		rc = record_step(r->batch, &p->step[k], p->row->line, f);
	return rc;
}
