/* Compares an event with the other events of its device's stay at this workshop, whichever was
 * typed first. */
#include <stdio.h>
#include <string.h>

#include "cli/core/recording/internal.h"
#include "proto/event/keys.h"
#include "proto/event/wipe.h"

static const struct kind *kind_of(const struct life_line *line)
{
	return kind_by_tag(line->input->event->body_case);
}

static bool is_by(const struct life_line *line, const char *member)
{
	return !strcmp(line->input->author, member);
}

static bool is_departure(const struct life_line *line)
{
	return line_stands(line) && kind_movement(kind_of(line)) == MOVEMENT_DEPARTURE;
}

static bool is_movement(const struct life_line *line)
{
	return line_is_arrival(line) || is_departure(line);
}

const struct life_line *stay_next_arrival(const struct life *l, const struct life_line *line)
{
	for (const struct life_line *next = line + 1; next < l->line + l->line_count; next++) {
		if (is_movement(next))
			return line_is_arrival(next) && is_by(next, line->input->author) ? next
											 : nullptr;
	}
	return nullptr;
}

bool stay_arrives_twice(const struct life *l, const struct life_line *line)
{
	const struct life_line *next = line_is_arrival(line) ? stay_next_arrival(l, line) : nullptr;
	const Trac__Event *first = line->input->event;
	if (!next)
		return false;
	const Trac__Event *second = next->input->event;
	/* A reception completes a collection. */
	if (first->body_case == TRAC__EVENT__BODY_COLLECTED)
		return second->body_case == first->body_case;
	/* A return lacks its departure, and a user may give up a device that is in repair. */
	if (second->body_case == TRAC__EVENT__BODY_RETURNED)
		return first->body_case == second->body_case
		       && first->returned->reason == second->returned->reason;
	return true;
}

bool stay_has_ended(const struct life *l, const char *member)
{
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (is_departure(line) && is_by(line, member))
			return true;
	}
	return false;
}

bool line_is_of_spare(const struct life *l, const struct life_line *line)
{
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++) {
		if (d->by == line && d->place > DISK_DISPLACED)
			return true;
	}
	return false;
}

/* --- confirmations --- */

/* Returns true if the rules have let this event pass only because somebody confirmed that the
 * device is here. `opening` is the arrival or the workshop's departure that precedes it, or
 * NULL. */
static bool confirms_presence(const struct life *l, const struct life_line *line,
			      const struct life_line *opening)
{
	const Trac__Event *e = line->input->event;
	if (!line_stands(line) || event_counts_despite_fork(e) || !kind_needs_device(kind_of(line)))
		return false;
	if (line->notes & NOTE_NOT_KEEPER)
		return true;
	if (!opening) {
		const struct life_line *arrival = stay_next_arrival(l, line);
		return !event_cited_report(e)
		       && !(arrival && arrival->input->index < line->input->index);
	}
	return is_departure(opening) && line->input->index > opening->input->index
	       && !line_is_of_spare(l, line)
	       && (e->body_case == TRAC__EVENT__BODY_DATA_ERASED
		   || e->body_case == TRAC__EVENT__BODY_REFURBISHED_DECLARED);
}

bool stay_is_confirmed(const struct life *l, const struct life_line *own, const char *member)
{
	const struct life_line *end = l->line + l->line_count, *first = own ? own : end;
	while (first > l->line && !line_is_arrival(first - 1)
	       && !(is_departure(first - 1) && is_by(first - 1, member)))
		first--;
	const struct life_line *opening = first > l->line ? first - 1 : nullptr;
	for (const struct life_line *line = first; line < end; line++) {
		if (line == own || (!is_by(line, member) && !line_is_arrival(line)))
			continue;
		if (line_is_arrival(line))
			return false;
		if (confirms_presence(l, line, opening))
			return true;
		if (is_departure(line))
			return false;
	}
	return false;
}

bool stay_is_assumed(const struct life *l, const char *member, const struct kind *k)
{
	return l && kind_movement(k) != MOVEMENT_ARRIVAL
	       && (life_awaited_shipment(l, member) || stay_is_confirmed(l, nullptr, member));
}

bool stay_has_declaration(const struct life *l, const char *member)
{
	const uint64_t kinds = EVENT_KIND(REFURBISHED_DECLARED) | EVENT_KIND(TESTED)
			       | EVENT_KIND(AUDITED) | EVENT_KIND(RETURNED);
	const struct life_line *last = life_find_last(l, l->cycle_count - 1, kinds);
	return last && is_by(last, member)
	       && last->input->event->body_case == TRAC__EVENT__BODY_REFURBISHED_DECLARED;
}

struct device_status status_as_arrived(struct device_status s, const char *member)
{
	snprintf(s.holder, sizeof s.holder, "%s", member);
	s.sender[0] = '\0';
	s.has_arrived = true;
	s.state = state_has_left(s.state) || s.state < STATE_RECEIVED ? STATE_RECEIVED : s.state;
	return s;
}
