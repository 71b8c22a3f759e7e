/* Selects the events that move to a corrected serial number. */
#include "cli/core/corrections/move.h"

#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/recording/recording.h"
#include "proto/device/device.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"

static bool is_own(const struct move *m, const struct life_line *line)
{
	return line_stands(line) && !strcmp(line->input->author, m->member);
}

static bool has_id(const struct life_line *line, const char *text)
{
	char id[2 * EVENT_ID_SIZE + 1];
	if (line->input->event->id.len != EVENT_ID_SIZE)
		return false;
	hex_write(id, line->input->event->id.data, EVENT_ID_SIZE);
	return !strcmp(id, text);
}

bool move_is_arrival(const struct life_line *line, const char *member)
{
	const Trac__Event *e = line->input->event;
	return (e->body_case == TRAC__EVENT__BODY_RECEIVED
		|| e->body_case == TRAC__EVENT__BODY_COLLECTED
		|| e->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
	       && !event_reports_missing(e) && line_stands(line)
	       && !strcmp(line->input->author, member);
}

/* A reception completes the collection before it, so both belong to one stay. */
static bool begins_stay(const struct life_line *line, const struct life_line *previous)
{
	return previous
	       && !(line->input->event->body_case == TRAC__EVENT__BODY_RECEIVED
		    && previous->input->event->body_case == TRAC__EVENT__BODY_COLLECTED);
}

struct move move_begin(const struct life *l, const char *member, const struct fields *answers)
{
	const char *named = fields_value(answers, MOVE_ARRIVAL);
	struct move m = { l, member, answers, .first = l->line, .end = l->line + l->line_count };
	const struct life_line *previous = NULL;
	bool is_found = false;
	for (const struct life_line *line = l->line; line < m.end; line++) {
		if (!move_is_arrival(line, member))
			continue;
		if (begins_stay(line, previous) && is_found) {
			m.end = line;
		} else if (begins_stay(line, previous)) {
			m.first = m.arrival = line;
			m.is_ambiguous = !strcmp(line[-1].holder, member)
					 && !state_has_left(line[-1].state);
		}
		m.arrival = m.arrival ? m.arrival : line;
		is_found |= named && has_id(line, named);
		previous = line;
	}
	return m;
}

bool move_cites_report(const Trac__Event *e)
{
	return event_cited_report(e)
	       && (e->body_case == TRAC__EVENT__BODY_IDENTIFIED
		   || e->body_case == TRAC__EVENT__BODY_DATA_ERASED
		   || e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED);
}

/* The ids of one action differ only in their middle, and in their last two bits. A program may
 * number its own ids from 1. */
static bool has_related_id(const Trac__Event *a, const Trac__Event *b)
{
	enum { TAIL = EVENT_ID_SIZE - COPY_ID_TAIL, LAST = EVENT_ID_SIZE - 1 };
	const uint8_t *left = a->id.data, *right = b->id.data;
	return a->id.len == EVENT_ID_SIZE && b->id.len == EVENT_ID_SIZE
	       && !memcmp(left, right, COPY_ID_HEAD) && get_u32(left + TAIL) > UINT8_MAX
	       && get_u32(left + TAIL) == get_u32(right + TAIL)
	       && (left[LAST] ^ right[LAST]) < ACTION_EVENTS_MAX;
}

bool move_is_companion(const struct life_line *line, const struct life_line *other)
{
	const Trac__Event *a = line->input->event, *b = other->input->event;
	if (line == other || !line_stands(other)
	    || strcmp(line->input->author, other->input->author) != 0)
		return false;
	if (event_implies(a, b))
		return true;
	if (move_cites_report(a) && move_cites_report(b))
		return !memcmp(event_cited_report(a)->data, event_cited_report(b)->data, HASH_SIZE);
	/* A description and a grade are true without the event that they came with. */
	return a->body_case != TRAC__EVENT__BODY_IDENTIFIED
	       && a->body_case != TRAC__EVENT__BODY_GRADED && a->body_case != b->body_case
	       && b->body_case != TRAC__EVENT__BODY_CORRECTED && has_related_id(a, b);
}

/* An edit or a label has caused such a link. Others say something about the old number itself. */
static bool is_link_of_stay(const Trac__IdentityLinked *link)
{
	return link->direction == TRAC__LINK_DIRECTION__LINK
	       && (link->n_evidence == 1 || link->a->kind != link->b->kind);
}

static bool has_new_number(const struct move *m, const Trac__Event *e)
{
	char id[2 * EVENT_ID_SIZE + 1] = "";
	if (e->id.len == EVENT_ID_SIZE)
		hex_write(id, e->id.data, EVENT_ID_SIZE);
	return json_object_get(m->reports, id);
}

enum move_choice move_choice_of(const struct move *m, const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (m->only)
		return line == m->only || move_is_companion(m->only, line) ? MOVE_BY_DEFAULT
									   : MOVE_NEVER;
	if (!is_own(m, line) || e->body_case == TRAC__EVENT__BODY_CORRECTED
	    || !kind_by_tag(e->body_case))
		return MOVE_NEVER;
	if (e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
		return e->n_device && !e->donation_announced->n_announced ? MOVE_ON_REQUEST
									  : MOVE_NEVER;
	if (e->body_case == TRAC__EVENT__BODY_IDENTITY_LINKED
	    && !is_link_of_stay(e->identity_linked))
		return MOVE_NEVER;
	if (line < m->first || line >= m->end || event_reports_missing(e)
	    || (move_cites_report(e) && !has_new_number(m, e)))
		return MOVE_ON_REQUEST;
	return m->is_ambiguous && !move_is_arrival(line, m->member) ? MOVE_ON_REQUEST
								    : MOVE_BY_DEFAULT;
}

bool move_is_excepted(const struct move *m, const struct life_line *line)
{
	for (unsigned i = 0; i < m->answers->count; i++) {
		const struct field *answer = &m->answers->at[i];
		if (!strcmp(answer->name, MOVE_EXCEPT) && has_id(line, answer->value))
			return true;
	}
	return false;
}

bool move_includes(const struct move *m, const struct life_line *line)
{
	const enum move_choice choice = move_choice_of(m, line);
	return choice != MOVE_NEVER && (choice == MOVE_BY_DEFAULT) != move_is_excepted(m, line);
}

static bool is_left(const struct move *m, const struct life_line *line)
{
	return line_stands(line) && line->input->event->body_case != TRAC__EVENT__BODY_CORRECTED
	       && !move_includes(m, line);
}

struct move_counts move_count(const struct move *m)
{
	struct move_counts n = { 0 };
	for (unsigned i = 0; i < m->life->line_count; i++) {
		const struct life_line *line = &m->life->line[i];
		n.moved += move_includes(m, line);
		n.left += is_left(m, line);
		n.foreign += is_left(m, line) && !is_own(m, line) && line_counts(line)
			     && (!m->arrival || line->cycle == m->arrival->cycle)
			     && line->input->event->body_case
					!= TRAC__EVENT__BODY_DONATION_ANNOUNCED;
	}
	return n;
}

bool move_number_is_real(const struct move *m)
{
	const struct life *l = m->life;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const Trac__Event *e = line->input->event;
		if (line_stands(line)
		    && (move_cites_report(e)
			|| e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED))
			return true;
	}
	return l->cycle_count > 1 || m->is_ambiguous;
}

struct search {
	struct ident wanted;
	bool is_found;
};

static void compare(void *search, const struct ident *id)
{
	struct search *s = search;
	s->is_found |= ident_same(id, &s->wanted);
}

bool move_leaves_identifier(const struct move *m, const Trac__Identifier *identifier)
{
	struct search s = { .is_found = false };
	ident_normalise(identifier, &s.wanted);
	for (unsigned i = 0; !s.is_found && i < m->life->line_count; i++) {
		if (is_left(m, &m->life->line[i]))
			event_idents(m->life->line[i].input->event, compare, &s);
	}
	return s.is_found;
}
