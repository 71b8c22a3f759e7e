/* Finds how a device arrived: its donor, its lot and its agreement. */
#include "proto/device/device.h"

#include <string.h>

#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/history/history.h"

#define SIREN_DIGITS 9

/* --- The donation --- */

static bool is_announcement(const struct life_line *line)
{
	return line->input->event->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED;
}

static bool belongs_to_cycle(const struct life *l, const struct life_line *line, unsigned cycle)
{
	return life_line_cycle(l, (unsigned)(line - l->line)) == cycle && line_counts(line);
}

/* Updates an origin with what a later event states. A type alone does not replace a named donor. */
static void apply_event(struct device_origin *o, const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (event_donor(e) || (event_donor_type(e) && !o->donor)) {
		o->donor_line = line;
		o->donor = event_donor(e);
		o->donor_type = event_donor_type(e) ? event_donor_type(e) : o->donor_type;
	}
	if (e->lot && *e->lot)
		o->lot = e->lot;
}

struct device_origin life_origin(const struct life *l, unsigned cycle)
{
	struct device_origin arrived = { 0 }, announced = { 0 };
	bool has_several_donors = false;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (!belongs_to_cycle(l, line, cycle))
			continue;
		if (line_is_from_donor(line) && !event_reports_missing(line->input->event))
			apply_event(&arrived, line);
		if (!is_announcement(line))
			continue;
		const char *donor = event_donor(line->input->event);
		has_several_donors |= donor && announced.donor
				      && !is_same_donor(donor, announced.donor);
		apply_event(&announced, line);
		arrived.announcement = line;
	}
	if (cycle < l->cycle_count && l->cycle[cycle].collected_at >= 0)
		arrived.arrival = &l->line[l->cycle[cycle].collected_at];
	const bool is_ambiguous = has_several_donors && arrived.arrival;
	if (!is_ambiguous && !arrived.donor && (announced.donor || !arrived.donor_line)) {
		arrived.donor_line = announced.donor_line;
		arrived.donor = announced.donor;
		arrived.donor_type = announced.donor_type;
	}
	if (!is_ambiguous && !arrived.lot)
		arrived.lot = announced.lot;
	return arrived;
}

const struct life_input *cycle_lot(const struct life *l, unsigned cycle)
{
	for (unsigned i = l->line_count; i-- > 0;) {
		const struct life_input *at = l->line[i].input;
		if (at->event->lot && *at->event->lot && belongs_to_cycle(l, &l->line[i], cycle))
			return at;
	}
	return NULL;
}

/* The agreement of a cost applies to that cost only. That of an announcement is copied into the
 * arrival (daemon/record/prepare.c). */
const char *line_agreement(const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (e->body_case == TRAC__EVENT__BODY_COST_RECORDED || is_announcement(line))
		return NULL;
	return line_counts(line) ? e->agreement : NULL;
}

/* Returns the agreement under which a member announced a donation that it has received, or NULL. */
static const char *find_announced_agreement(const struct life *l, unsigned cycle,
					    const char *member)
{
	const struct life_line *arrival = life_origin(l, cycle).arrival;
	const char *agreement = NULL;
	if (!arrival || strcmp(arrival->input->author, member) != 0)
		return NULL;
	const char *donor = event_donor(arrival->input->event);
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const Trac__Event *e = line->input->event;
		if (is_announcement(line) && e->agreement && belongs_to_cycle(l, line, cycle)
		    && strcmp(line->input->author, member) == 0
		    && (!donor || !event_donor(e) || !strncmp(donor, event_donor(e), SIREN_DIGITS)))
			agreement = e->agreement;
	}
	return agreement;
}

const char *cycle_agreement(const struct life *l, unsigned cycle, const char *member)
{
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const char *agreement = line->cycle == cycle ? line_agreement(line) : NULL;
		if (agreement && strcmp(line->input->author, member) == 0)
			return agreement;
	}
	/* An announcement that was recorded after the arrival could not be copied into it. */
	return find_announced_agreement(l, cycle, member);
}

/* --- The arrival at a workshop --- */

const struct life_input *life_arrival(const struct life *l, const char *member)
{
	const uint64_t kinds = EVENT_KIND(COLLECTED) | EVENT_KIND(RECEIVED)
			       | EVENT_KIND(TRANSFER_RECEIVED) | EVENT_KIND(RETURNED);
	const struct life_line *line = life_find_last_by(l, ANY_CYCLE, kinds, member);
	return line ? line->input : NULL;
}

bool line_is_arrival(const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	const bool is_refused = e->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED
				&& e->transfer_received->refused;
	return line_counts(line) && kind_movement(kind_by_tag(e->body_case)) == MOVEMENT_ARRIVAL
	       && !event_reports_missing(e) && !is_refused;
}

const struct life_input *life_estimated_arrival(const struct life *l, const char *member)
{
	for (const struct life_line *line = l->line + l->line_count; line-- > l->line;) {
		const Trac__Event *e = line->input->event;
		if (!line_counts(line))
			continue;
		if (e->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED && e->estimated
		    && !strcmp(line->input->author, member))
			return line->input;
		if (e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT
		    && shipment_names(line->input, member))
			break;
	}
	return nullptr;
}

const struct life_line *life_unanswered_shipment(const struct life *l, const char *member)
{
	const bool is_here = life_is_here(l) && !strcmp(l->holder, member);
	bool is_answered = false;
	for (const struct life_line *line = l->line + l->line_count; line-- > l->line;) {
		const Trac__Event *e = line->input->event;
		const enum movement movement = kind_movement(kind_by_tag(e->body_case));
		if (!line_counts(line))
			continue;
		if (e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT
		    && shipment_names(line->input, member))
			return is_answered && !is_here ? nullptr : line;
		if (strcmp(line->input->author, member) != 0)
			continue;
		if (movement == MOVEMENT_DEPARTURE || movement == MOVEMENT_ARRIVAL)
			is_answered = movement == MOVEMENT_ARRIVAL && !e->estimated
				      && e->body_case != TRAC__EVENT__BODY_RETURNED
				      && !event_reports_missing(e);
	}
	return nullptr;
}

static const struct step *step_of(const struct life_line *line)
{
	return state_step(kind_by_tag(line->input->event->body_case));
}

static bool is_bench_work(const struct life_line *line)
{
	const enum life_state next = step_of(line)->next;
	return next >= STATE_IDENTIFIED && next <= STATE_STOCKED
	       && !event_is_edit(line->input->event);
}

const struct life_input *life_work_before_arrival(const struct life *l)
{
	const char *arrived = ""; /* avoids a search for each event of the same member */
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const char *author = line->input->author;
		if (!line_counts(line) || !is_bench_work(line) || strcmp(author, arrived) == 0)
			continue;
		if (!life_arrival(l, author))
			return line->input;
		arrived = author;
	}
	return NULL;
}

static bool is_today_by(const struct life_input *at, const char *member, int64_t now_ms,
			int zone_minutes)
{
	struct civil then, now;
	civil_from_ms(at->event->time_ms, zone_minutes, &then);
	civil_from_ms(now_ms, zone_minutes, &now);
	return then.year == now.year && then.month == now.month && then.day == now.day
	       && strcmp(at->author, member) == 0;
}

int64_t life_worked_ms(const struct life *l, const char *member, int64_t now_ms, int zone_minutes)
{
	int64_t began_ms = 0;
	for (unsigned i = l->line_count; i-- > 0;) {
		const struct life_line *line = &l->line[i];
		const struct step *step = step_of(line);
		const bool is_neutral = step->next == STATE_UNKNOWN
					&& step->custody == CUSTODY_NONE;
		if (!line_counts(line) || is_neutral)
			continue;
		/* The last event before today's work shows whether the device was at a workshop. */
		if (!is_bench_work(line) || !is_today_by(line->input, member, now_ms, zone_minutes))
			return line->state < STATE_RECEIVED || state_has_left(line->state)
				       ? began_ms
				       : 0;
		began_ms = line->input->event->time_ms;
	}
	return began_ms;
}

int64_t part_worked_ms(const struct part_life *p, const char *member, int64_t now_ms,
		       int zone_minutes)
{
	const struct life_input *first = p->stay_count == 1 ? p->stay->from : NULL;
	if (!first || first->event->body_case == TRAC__EVENT__BODY_MEDIUM_RECEIVED)
		return 0;
	return is_today_by(first, member, now_ms, zone_minutes) ? first->event->time_ms : 0;
}
