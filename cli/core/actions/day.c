/* Reads and checks the day of an action. */
#include <stdio.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/day.h"
#include "cli/core/provenance/provenance.h"
#include "proto/calendar/civil.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/history/history.h"

static int zone_at(const struct form *s, int64_t ms)
{
	return commune_zone(s->commune, ms, clock_zone(ms));
}

const char *action_today(const struct form *s, char out[TIME_TEXT])
{
	const int64_t now_ms = clock_now_ms();
	return date_text(now_ms, zone_at(s, now_ms), false, out);
}

static bool is_arrival(const struct kind *k)
{
	return k->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED
	       || state_step(k)->custody == CUSTODY_TAKE;
}

static bool is_departure(const struct kind *k)
{
	return kind_movement(k) == MOVEMENT_DEPARTURE;
}

/* True if an event of the kind `k` cannot precede the recorded one. */
static bool must_follow(const struct kind *k, const struct kind *recorded)
{
	if (is_arrival(k))
		return is_departure(recorded);
	if (k->tag == TRAC__EVENT__BODY_UNLOCKED && recorded->tag == TRAC__EVENT__BODY_LOCKED)
		return true;
	if (k->tag == TRAC__EVENT__BODY_RESERVED && recorded->tag == k->tag)
		return true;
	return is_arrival(recorded)
	       || (is_departure(k) && state_step(recorded)->next > STATE_ANNOUNCED);
}

/* Refuses the day if the event cannot precede one that is recorded from `end_ms` on. */
static int check_later(const struct form *s, const struct kind *k, int64_t end_ms, struct fault *f)
{
	const struct life *l = form_life(s);
	char day[TIME_TEXT];
	for (unsigned i = 0; l && i < l->line_count; i++) {
		const Trac__Event *e = l->line[i].input->event;
		const struct kind *recorded = kind_by_tag(e->body_case);
		if (recorded && line_counts(&l->line[i]) && e->time_ms >= end_ms
		    && must_follow(k, recorded))
			return fault_set(
				f, FAULT_INPUT,
				_("%s: the event \"%s\" is already recorded on %s, and your new "
				  "event cannot come before it. Choose that date or a later one. "
				  "If the recorded event has the wrong date, undo it and record it "
				  "again."),
				s->typed, s->french ? recorded->label_fr : recorded->label,
				date_text(e->time_ms, event_zone(e), s->french, day));
	}
	return 0;
}

int day_apply(struct form *s, const struct action_type *k, const char *typed, struct fault *f)
{
	const struct kind *kind = action_kind(k);
	char day[TIME_TEXT], today[TIME_TEXT];
	struct civil noon;
	if (!typed || !*typed)
		return 0;
	if (day_read(typed, day, f) < 0)
		return -1;
	const int order = strcmp(day, action_today(s, today));
	if (order > 0 || civil_parse(day, 0, &noon) < 0)
		return fault_set(f, FAULT_INPUT,
				 _("%s is in the future. Choose today or an earlier day."),
				 day_format(day, today));
	s->is_today = order == 0;
	if (s->is_today)
		return 0;
	noon.zone_minutes = zone_at(s, civil_to_ms(&noon));
	if (check_later(s, kind, civil_to_ms(&noon) + DAY_MS / 2, f) < 0)
		return -1;
	return fields_set(&s->given, "date", day, f);
}

bool day_precedes_move(const struct form *s, const char *typed)
{
	const struct life *l = form_life(s);
	char day[TIME_TEXT], moved_on[TIME_TEXT];
	if (!typed || !l || day_read(typed, day, &(struct fault){ 0 }) < 0)
		return false;
	for (unsigned i = 0; i < l->line_count; i++) {
		const Trac__Event *e = l->line[i].input->event;
		const struct kind *k = kind_by_tag(e->body_case);
		if (!k || !line_counts(&l->line[i]))
			continue;
		if ((is_arrival(k) || is_departure(k) || k->tag == TRAC__EVENT__BODY_STOCKED)
		    && strcmp(day, date_text(e->time_ms, event_zone(e), false, moved_on)) < 0)
			return true;
	}
	return false;
}
