/*
 * Counts the arrivals of a device at each member, and its departures.
 *
 * Both are derived from the changes of the holder, so they alternate. A member's arrivals minus its
 * departures are therefore the devices that it has, whatever was recorded or forgotten.
 */
#include <string.h>

#include "proto/counting/internal.h"

/* The stay of a device at one member. */
struct visit {
	const char *member; /* "" between two stays */
	struct contribution arrival;
};

static void arrive(const struct counting *w, struct visit *v, const struct life_line *line,
		   const char *member, const char *from)
{
	/* Another member's work can end a shipment, and leave the device with its sender. */
	const struct life_line *own = line;
	while (own > w->life->line && strcmp(own->input->author, member) != 0)
		own--;
	v->member = member;
	v->arrival = counting_make(w, COUNT_ARRIVED, own->input);
	v->arrival.month = counting_month(line->input->event);
	counting_party(v->arrival.party, NULL, from);
	counting_tell(w, &v->arrival);
}

/* A departure has the place and the agreement of its arrival, and never an earlier month. No
 * selection of cells can then have a negative stock. */
static void depart(const struct counting *w, struct visit *v, const struct life_input *at,
		   const char *to)
{
	struct contribution c = v->arrival;
	const uint16_t month = counting_month(at->event);
	c.counter = COUNT_DEPARTED;
	c.month = month > c.month ? month : c.month;
	c.at = at;
	counting_party(c.party, NULL, to);
	counting_tell(w, &c);
	v->member = "";
}

static bool is_collection(const struct life *l, const struct life_line *line)
{
	const struct cycle *c = &l->cycle[line->cycle];
	return c->collected && line == &l->line[c->collected_at];
}

/* Work that precedes the collection in the same month is no separate stay. */
static bool awaits_collection(const struct counting *w, const struct life_line *line)
{
	const struct cycle *c = &w->life->cycle[line->cycle];
	if (!c->collected || line >= &w->life->line[c->collected_at])
		return false;
	return counting_month(line->input->event)
	       == counting_month(counting_at(w, c->collected_at)->event);
}

static const char *source_of(const struct life *l, const struct life_line *line,
			     bool follows_other_member)
{
	const Trac__Event *e = line->input->event;
	if (is_collection(l, line))
		return PARTY_DONOR;
	if (follows_other_member || line->is_reception || event_is_from_workshop(e)
	    || e->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
		return PARTY_WORKSHOP;
	return e->body_case == TRAC__EVENT__BODY_RETURNED ? PARTY_RETURN : PARTY_OTHER;
}

static bool is_cancelled(const struct life *l, const struct life_line *line)
{
	for (const struct hand_over *h = l->hand_over; h < l->hand_over + l->hand_over_count; h++) {
		if (&l->line[h->line] == line)
			return h->status == HAND_OVER_ERROR;
	}
	return false;
}

static const char *destination_of(const struct life *l, const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (line->state == STATE_IN_TRANSFER || *line->holder)
		return PARTY_WORKSHOP;
	if (line->state == STATE_WEEE)
		return PARTY_WASTE;
	if (line->state == STATE_DISMANTLED)
		return PARTY_PARTS;
	if (line->state == STATE_REFUSED)
		return PARTY_DONOR;
	if (line->state == STATE_LOST)
		return PARTY_LOST;
	if (e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
		return PARTY_OTHER;
	if (line->handed_back)
		return PARTY_OWNER;
	if (is_cancelled(l, line))
		return PARTY_CANCELLED;
	return e->made_available->recipient_type == TRAC__RECIPIENT_TYPE__FINAL_USER
		       ? PARTY_USER
		       : PARTY_ORGANISATION;
}

/* `before` is the state of the device until this line. */
static void follow_line(const struct counting *w, struct visit *v, const struct life_line *line,
			enum life_state before)
{
	const struct life_input *at = line->input;
	const bool has_stayed = line_is_here(line) && strcmp(line->holder, v->member) == 0;
	if (has_stayed && !is_collection(w->life, line))
		return;
	/* A device whose first event is a departure was at the workshop, although unrecorded. */
	if (!*v->member && before <= STATE_ANNOUNCED && state_has_left(line->state)
	    && !line_is_here(line))
		arrive(w, v, line, at->author, PARTY_OTHER);
	const bool was_here = *v->member;
	if (was_here)
		depart(w, v, at, has_stayed ? PARTY_OTHER : destination_of(w->life, line));
	if (line_is_here(line))
		arrive(w, v, line, line->holder, source_of(w->life, line, was_here));
}

void count_movements(const struct counting *w)
{
	const struct life *l = w->life;
	struct visit v = { .member = "" };
	enum life_state before = STATE_UNKNOWN;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (l->cycle_count && line_counts(line) && !awaits_collection(w, line))
			follow_line(w, &v, line, before);
		before = line->state;
	}
	const struct life_input *failure = life_failure_before_arrival(l);
	if (failure)
		arrive(w, &v, life_line_of(l, failure), failure->author, PARTY_OTHER);
}
