/*
 * Finds the events of a row in the history of its device.
 *
 * The last bytes of a step's id are a checksum of the others and of the step's kind. That mark
 * distinguishes the events of a register, which a row may correct, from all others, which it never
 * changes.
 */
#include <string.h>

#include "cli/workshop/lists/register.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"

#define MARK_AT 12

void step_mark(uint8_t id[EVENT_ID_SIZE], unsigned kind)
{
	struct hash h;
	id[COPY_ID_HEAD] &= 0x7f; /* The id must not look like that of a copy. */
	/* Version 1.3.0 gave the number after ROW_EXIT to its corrections. */
	id[MARK_AT] = (uint8_t)(kind == ROW_CORRECTION ? ROW_EXIT + 1 : kind + (kind > ROW_EXIT));
	hash_bytes(id, MARK_AT + 1, &h);
	memcpy(id + MARK_AT, h.b, EVENT_ID_SIZE - MARK_AT);
}

const uint8_t *line_id(const struct life_line *line)
{
	static const uint8_t none[EVENT_ID_SIZE];
	const ProtobufCBinaryData *id = &line->input->event->id;
	return id->len == EVENT_ID_SIZE ? id->data : none;
}

uint32_t id_family(const uint8_t *id)
{
	return get_u32(id + EVENT_ID_SIZE - sizeof(uint32_t)) | 1;
}

bool line_has_mark(const struct life_line *line, unsigned kind)
{
	uint8_t marked[EVENT_ID_SIZE];
	memcpy(marked, line_id(line), EVENT_ID_SIZE);
	step_mark(marked, kind);
	return !memcmp(marked, line_id(line), EVENT_ID_SIZE);
}

/* After an edit of the number, the first version belongs to another device. */
const struct life_line *line_find_marked(const struct lives *all, const struct life_line *line,
					 unsigned kind)
{
	const struct life_line *at = line;
	if (line_has_mark(line, kind))
		return line;
	if (!event_id_is_of_copy(line_id(line)))
		return NULL;
	for (unsigned of = 0, n = 0; (at = lives_next(all, &of, &n));) {
		if (event_id_is_copy(line_id(line), line_id(at)) && line_has_mark(at, kind))
			return at;
	}
	return NULL;
}

/* Returns ROW_STEPS for an event that no row gives. */
static unsigned step_of(const Trac__Event *e)
{
	switch ((int)e->body_case) {
	case TRAC__EVENT__BODY_RECEIVED:
	case TRAC__EVENT__BODY_TRANSFER_RECEIVED:
		return event_reports_missing(e) ? ROW_STEPS : ROW_ARRIVAL;
	case TRAC__EVENT__BODY_IDENTIFIED:
		return event_is_edit(e) ? ROW_STEPS : ROW_DESCRIPTION;
	case TRAC__EVENT__BODY_DATA_ERASED:
		return ROW_WIPE;
	case TRAC__EVENT__BODY_RETURNED:
		return ROW_RETURN;
	case TRAC__EVENT__BODY_REFURBISHED_DECLARED:
		return ROW_DECLARATION;
	default:
		return kind_movement(kind_by_tag(e->body_case)) == MOVEMENT_DEPARTURE ? ROW_EXIT
										      : ROW_STEPS;
	}
}

int64_t row_plan_until(const struct row_plan *p)
{
	return p->step[p->step[ROW_RETURN].day ? ROW_SECOND_EXIT : ROW_EXIT].day;
}

/* After a return that the row lacks, people reuse its cells for the next wipe and exit. */
static void forget_before_return(const struct row_plan *p, const struct life_line *line,
				 struct logged_stay *s)
{
	for (unsigned k = ROW_WIPE; k < ROW_STEPS; k++) {
		const int64_t day = p->step[k].day;
		/* The work of that very day may have preceded the exit. */
		const struct life_line *work = s->own[k] ? s->own[k] : s->other[k];
		const bool is_same = k < ROW_EXIT && work && line_day(work) == day;
		if (!day || (day >= line_day(line) && !is_same))
			s->own[k] = s->other[k] = NULL;
	}
}

/* Notes the line as a step that a register has recorded, if it is one. */
static bool note_own(const struct row_plan *p, const struct life_line *line, unsigned kind,
		     struct logged_stay *s)
{
	const unsigned last = kind == ROW_WIPE   ? ROW_DECLARATION - 1
			      : kind == ROW_EXIT ? ROW_SECOND_EXIT
						 : kind;
	for (unsigned k = kind; k <= last; k++) {
		if (line_find_marked(p->lives, line, k)
		    || p->earlier.of[k][OWN_FAMILY] == id_family(line_id(line))) {
			s->own[k] = line;
			return true;
		}
	}
	return false;
}

static void note_line(const struct row_plan *p, const struct life_line *line, struct logged_stay *s)
{
	const Trac__Event__BodyCase tag = line->input->event->body_case;
	unsigned kind = step_of(line->input->event);
	/* A row states these in place of a wipe. One that was typed does not replace its wipe. */
	if ((tag == TRAC__EVENT__BODY_MEDIUM_DESTROYED || tag == TRAC__EVENT__BODY_MEDIUM_REMOVED)
	    && note_own(p, line, ROW_WIPE, s))
		return;
	const bool is_first = !s->from;
	s->from = s->from ? s->from : line_day(line);
	s->until = kind == ROW_EXIT ? line_day(line) : kind == ROW_RETURN ? 0 : s->until;
	s->back = kind == ROW_EXIT ? NULL : kind == ROW_RETURN && s->left ? line : s->back;
	s->edit = event_is_edit(line->input->event) ? line : s->edit;
	s->left = kind == ROW_EXIT ? line : s->left;
	const bool is_own = kind < ROW_STEPS && note_own(p, line, kind, s);
	const bool is_next = p->step[ROW_EXIT].day >= line_day(line) && s->left
			     && p->step[ROW_EXIT].day > line_day(s->left);
	if (kind == ROW_RETURN && !p->step[ROW_RETURN].day && (!is_own || is_next))
		forget_before_return(p, line, s);
	/* The row was used again for this exit. */
	for (unsigned k = ROW_RETURN; line == s->own[ROW_EXIT] && k < ROW_STEPS; k++)
		s->own[k] = s->other[k] = NULL;
	if (is_own)
		return;
	s->has_other = true;
	if (kind == ROW_EXIT && p->step[ROW_RETURN].day
	    && (s->own[ROW_RETURN] || s->other[ROW_RETURN]))
		kind = ROW_SECOND_EXIT;
	for (unsigned k = kind;
	     k < (kind == ROW_WIPE ? ROW_DECLARATION : kind + (kind < ROW_STEPS)); k++)
		s->other[k] = line;
	if (kind == ROW_RETURN && is_first)
		s->other[ROW_ARRIVAL] = line;
}

/* A return begins a stay if it has a row of its own: this row, or the next one. */
static bool begins_stay(const struct row_plan *p, const struct life_line *line,
			const struct logged_stay *s)
{
	if (line->input->event->body_case != TRAC__EVENT__BODY_RETURNED)
		return step_of(line->input->event) == ROW_ARRIVAL;
	return (p->step->day >= s->until && p->step->day > s->from
		&& !line_find_marked(p->lives, line, ROW_RETURN))
	       || (p->later && !p->step[ROW_RETURN].day && p->step[ROW_EXIT].day <= line_day(line));
}

static bool is_of_member(const struct life_line *line, const char *member)
{
	const Trac__Event *e = line->input->event;
	return line_stands(line) && !strcmp(line->input->author, member)
	       && kind_by_tag(e->body_case) && e->body_case != TRAC__EVENT__BODY_CORRECTED;
}

unsigned line_step(const struct life_line *line, const char *member)
{
	return is_of_member(line, member) ? step_of(line->input->event) : ROW_STEPS;
}

struct logged_stay stay_read(const char *member, struct row_plan *p, unsigned end)
{
	struct logged_stay s = { 0 };
	for (; p->end < end; p->end++) {
		const struct life_line *line = &p->life->line[p->end];
		if (!is_of_member(line, member))
			continue;
		if (s.until && begins_stay(p, line, &s))
			break;
		note_line(p, line, &s);
	}
	/* The row has dropped a loan, and kept the exit after it. */
	if (!s.own[ROW_EXIT] && s.own[ROW_SECOND_EXIT] && !p->step[ROW_RETURN].day) {
		s.own[ROW_EXIT] = s.own[ROW_SECOND_EXIT];
		s.own[ROW_SECOND_EXIT] = NULL;
	}
	return s;
}

struct logged_stay stay_find(const char *member, struct row_plan *p)
{
	const int64_t from = p->step[ROW_ARRIVAL].day, until = row_plan_until(p);
	const unsigned start = p->end;
	while (p->life && p->end < p->life->line_count) {
		p->begin = p->end;
		const struct logged_stay s = stay_read(member, p, p->life->line_count);
		if (s.from == from || (until && s.until == until)
		    || ((!s.until || from < s.until) && (!until || s.from < until)))
			return s;
	}
	p->begin = p->end = start;
	return (struct logged_stay){ 0 };
}

struct logged_stay stay_find_saved(const char *member, struct row_plan *p)
{
	for (p->end = 0; p->life && p->end < p->life->line_count;) {
		p->begin = p->end;
		const struct logged_stay s = stay_read(member, p, p->life->line_count);
		const struct life_line *arrival = s.own[ROW_ARRIVAL] ? s.own[ROW_ARRIVAL]
								     : s.other[ROW_ARRIVAL];
		if (arrival && id_family(line_id(arrival)) == p->row->last_arrival)
			return s;
	}
	p->begin = p->end = 0;
	return (struct logged_stay){ 0 };
}

/* --- estimates --- */

static bool is_own(const struct logged_stay *s, const struct life_line *line)
{
	for (unsigned k = 0; k < ROW_STEPS; k++) {
		if (s->own[k] == line)
			return true;
	}
	return false;
}

/* Work follows the last return. An exit also follows the work that the row does not date. */
static int64_t find_earliest(const char *member, const struct row_plan *p, unsigned kind,
			     const struct logged_stay *s)
{
	const unsigned exit = kind < ROW_EXIT ? ROW_EXIT : kind;
	const struct life_line *left = s->own[exit] ? s->own[exit] : s->other[exit];
	int64_t day = s->own[kind] ? 0 : p->comeback.day;
	for (unsigned i = p->begin; i < p->end; i++) {
		const struct life_line *line = &p->life->line[i];
		const Trac__Event *e = line->input->event;
		const enum movement movement = kind_movement(kind_by_tag(e->body_case));
		if (line == s->own[kind] || line == left)
			break;
		const bool precedes = step_of(e) == ROW_RETURN
				      || (kind >= ROW_EXIT && movement != MOVEMENT_NONE
					  && movement != MOVEMENT_OUTSIDE && !event_is_edit(e));
		if (precedes && is_of_member(line, member) && !is_own(s, line)
		    && line_day(line) > day)
			day = line_day(line);
	}
	return day;
}

int stay_delay_estimates(const char *member, struct row_plan *p, const struct logged_stay *stay,
			 struct fault *f)
{
	for (unsigned k = ROW_WIPE; k < ROW_STEPS; k++) {
		struct row_step *s = &p->step[k];
		if (!s->event.count || k == ROW_RETURN)
			continue;
		int64_t day = find_earliest(member, p, k, stay);
		if (s->stated.from && day > s->stated.until)
			day = s->stated.until;
		/* A step stays before the later ones that the row dates. */
		for (const struct row_step *next = &p->step[k < ROW_EXIT ? ROW_EXIT : k + 1];
		     next < p->step + ROW_STEPS; next++) {
			if (next->event.count && next->stated.from && day > next->stated.until)
				day = next->stated.until;
		}
		if (day > s->day && row_step_set_day(s, day, f) < 0)
			return -1;
		if (k == ROW_EXIT && s[1].event.count && s[1].day < s->day
		    && row_step_set_day(s + 1, s->day, f) < 0)
			return -1;
	}
	return 0;
}
