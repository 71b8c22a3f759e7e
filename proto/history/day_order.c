/*
 * Orders events that have no time of day among the other events of their day. Such an event is
 * stored at noon, but noon decides nothing: the event starts at the beginning of its day, and moves
 * only by the rules below. doc/spec/devices.md states them.
 */
#include <stdlib.h>
#include <string.h>

#include "proto/calendar/civil.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/event/law.h"
#include "proto/history/passes.h"

#define MINUTE_MS INT64_C(60000)
/* An event moves past at most this many events of its device, which bounds the time of a fold. */
#define WINDOW 64
/* An event that is dated within this time of its recording was recorded as it happened. */
#define LIVE_MS 1000
/* An event without a time starts this long after midnight, so that others can precede it. */
#define UNTIMED_MS 1000
/* trac dates some events this close to an event without a time, to precede or follow it. */
#define NEAR_NOON_MS 2000

/* An event of one device, and the time at which it is placed. */
struct slot {
	struct life_input *input;
	enum movement movement;
	int64_t ms;
};

/* A hostile date is left alone, so that the arithmetic on days cannot overflow. */
static bool has_plausible_time(const Trac__Event *e)
{
	return e->time_ms >= EVENT_TIME_MIN_MS && e->time_ms < INT64_MAX / 2;
}

static int64_t day_start(const Trac__Event *e)
{
	return e->time_ms - (e->time_ms + event_zone(e) * MINUTE_MS) % DAY_MS;
}

bool event_has_only_day(const Trac__Event *e)
{
	return e->time_ms % MINUTE_MS == 0 && has_plausible_time(e)
	       && e->time_ms == day_start(e) + DAY_MS / 2;
}

static bool is_near_noon(const Trac__Event *e)
{
	return has_plausible_time(e)
	       && llabs(e->time_ms - day_start(e) - DAY_MS / 2) <= NEAR_NOON_MS;
}

/* Returns true if the stored time of an event is not the time at which it happened. A tool that has
 * measured a duration may have finished at noon. A shipment that is confirmed afterwards takes its
 * time from the arrival. */
static bool is_untimed(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT || event_disk_recipient(e))
		return event_has_only_day(e) || (is_near_noon(e) && e->recorded_ms != e->time_ms);
	return event_has_only_day(e)
	       && !(e->body_case == TRAC__EVENT__BODY_DATA_ERASED
		    && e->data_erased->duration_seconds);
}

/* The log hides the time of a hand-over to a household (cli/core/recording/household.h). */
static bool has_hidden_time(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE && has_plausible_time(e)
	       && e->made_available->recipient_type == TRAC__RECIPIENT_TYPE__FINAL_USER;
}

static bool is_movable(const Trac__Event *e)
{
	return is_untimed(e) || has_hidden_time(e);
}

/* An edit is dated just after the event that it follows. So are a hand-over and a return whose
 * times the log hides. */
static bool follows_untimed(const Trac__Event *e)
{
	return (event_is_edit(e) || has_hidden_time(e)
		|| e->body_case == TRAC__EVENT__BODY_RETURNED)
	       && is_near_noon(e) && !is_untimed(e);
}

/* Returns the time at which an event is placed before any rule has moved it. */
static int64_t first_place(const Trac__Event *e)
{
	return is_untimed(e) || follows_untimed(e) ? day_start(e) + UNTIMED_MS : e->time_ms;
}

int64_t day_order_presume(const Trac__Event *e)
{
	const enum movement movement = is_untimed(e) ? kind_movement(kind_by_tag(e->body_case))
						     : MOVEMENT_NONE;
	if (movement == MOVEMENT_ARRIVAL)
		return day_start(e) - e->time_ms;
	if (movement == MOVEMENT_DEPARTURE)
		return day_start(e) + DAY_MS - 1 - e->time_ms;
	return first_place(e) - e->time_ms;
}

bool order_is_certain(const struct life_input *a, const struct life_input *b)
{
	const bool are_comparable = is_untimed(a->event) == is_untimed(b->event)
				    && !a->has_unsure_order && !b->has_unsure_order;
	return a == b || are_comparable || event_day(a->event) != event_day(b->event);
}

/* Events that a wrong clock has moved to the same time keep the order of their dates. */
static bool loses_tie(const struct life_input *i)
{
	return !i->early_ms && first_place(i->event) != i->event->time_ms;
}

static const struct life_input *first_version(const struct life_input *i)
{
	return i->original ? i->original : i;
}

/* The events of one action may share both times. A copy then stands where its original stood. */
int day_order_compare_ties(const struct life_input *a, const struct life_input *b)
{
	int c = loses_tie(a) - loses_tie(b);
	if (c == 0 && (a->original || b->original) && a->event->time_ms == b->event->time_ms
	    && a->event->recorded_ms == b->event->recorded_ms && !strcmp(a->author, b->author))
		c = order_compare_positions(first_version(a), first_version(b));
	return c ? c : order_compare_dates(a, b);
}

static int compare_slots(const void *left, const void *right)
{
	const struct slot *a = left, *b = right;
	return a->ms != b->ms ? (a->ms > b->ms) - (a->ms < b->ms)
			      : day_order_compare_ties(a->input, b->input);
}

static bool has_same_author(const struct slot *a, const struct slot *b)
{
	return strcmp(a->input->author, b->input->author) == 0;
}

static bool is_logged_before(const struct slot *a, const struct slot *b)
{
	return has_same_author(a, b)
	       && order_compare_positions(first_version(a->input), first_version(b->input)) < 0;
}

static bool is_kind(const struct slot *s, Trac__Event__BodyCase tag)
{
	return s->input->event->body_case == tag;
}

/* On the night when the clocks go forward, the next day seems to start an hour early. */
static bool starts_later_day(const struct slot *s, const struct slot *earlier)
{
	const Trac__Event *e = s->input->event;
	return first_place(e) != e->time_ms && event_day(e) > event_day(earlier->input->event);
}

/* Returns the end of the slots after `at` that are on its day. */
static size_t window_end(const struct slot *slot, size_t count, size_t at)
{
	const int64_t end_ms = day_start(slot[at].input->event) + DAY_MS;
	size_t end = at + 1;
	while (end < count && end - at < WINDOW && slot[end].ms < end_ms
	       && !starts_later_day(&slot[end], &slot[at]))
		end++;
	return end;
}

/* Returns the arrival or departure before that slot, if it has the same author, or NULL. Another
 * member's shipment may be dated after the arrival that answers it. */
static const struct slot *find_own_movement(const struct slot *slot, size_t at)
{
	bool is_shipped = false;
	for (size_t i = at; i-- > 0;) {
		const struct slot *s = &slot[i];
		if (s->movement != MOVEMENT_ARRIVAL && s->movement != MOVEMENT_DEPARTURE)
			continue;
		if (has_same_author(s, &slot[at]))
			return !is_shipped || s->movement == MOVEMENT_ARRIVAL ? s : NULL;
		if (is_shipped || !is_kind(s, TRAC__EVENT__BODY_TRANSFER_SENT))
			return NULL;
		is_shipped = true;
	}
	return NULL;
}

/* Returns true if the author had the device just before that slot. */
static bool is_held(const struct slot *slot, size_t at)
{
	const struct slot *last = find_own_movement(slot, at);
	if (last && is_kind(last, TRAC__EVENT__BODY_INTAKE_REFUSED))
		return !last->input->event->intake_refused->sent_back;
	return last && last->movement == MOVEMENT_ARRIVAL;
}

/* A device that is lent, or is with a partner, is handed over or lost without coming back. */
static bool continues_hand_over(const struct slot *slot, size_t at)
{
	const struct slot *last = find_own_movement(slot, at);
	if (!last || !is_kind(last, TRAC__EVENT__BODY_MADE_AVAILABLE))
		return false;
	if (is_kind(&slot[at], TRAC__EVENT__BODY_LOST))
		return true;
	return is_kind(&slot[at], TRAC__EVENT__BODY_MADE_AVAILABLE)
	       && hand_over_continues(last->input->event->made_available,
				      slot[at].input->event->made_available);
}

/* Work follows the arrival and the work that were recorded before it. An arrival of a device that
 * is still here follows its departure. Wipes keep their order, and an inventory may be old. */
static int64_t follow(const struct slot *slot, size_t count, size_t at)
{
	const struct slot *s = &slot[at];
	const bool is_return = s->movement == MOVEMENT_ARRIVAL && is_held(slot, at);
	const bool is_inventory = is_kind(s, TRAC__EVENT__BODY_IDENTIFIED);
	int64_t ms = s->ms;
	if (!is_return && s->movement != MOVEMENT_WORK)
		return ms;
	for (size_t i = at + 1, end = window_end(slot, count, at); i < end; i++) {
		const enum movement other = slot[i].movement;
		if (is_kind(s, TRAC__EVENT__BODY_DATA_ERASED)
		    && is_kind(&slot[i], TRAC__EVENT__BODY_DATA_ERASED))
			break;
		const bool precedes = is_return ? other == MOVEMENT_DEPARTURE
						: other == MOVEMENT_ARRIVAL
							  || (other == MOVEMENT_WORK
							      && !is_inventory);
		if (precedes && is_logged_before(&slot[i], s))
			ms = slot[i].ms + 1;
	}
	return ms;
}

/* A hand-over or a return with a hidden time is dated a millisecond after the latest event that its
 * author knew of. It follows all those events, and leaves space for others that follow them. */
static int64_t follow_known_events(const struct slot *slot, size_t count, size_t at)
{
	const Trac__Event *e = slot[at].input->event;
	bool is_hidden = follows_untimed(e);
	int64_t ms = first_place(e);
	if (is_untimed(e)
	    || !(has_hidden_time(e) || is_kind(&slot[at], TRAC__EVENT__BODY_RETURNED)))
		return ms;
	for (size_t i = at < WINDOW ? 0 : at - WINDOW, end = window_end(slot, count, at); i < end;
	     i++) {
		const int64_t stored_ms = slot[i].input->event->time_ms;
		if (!is_logged_before(&slot[i], &slot[at]) || stored_ms >= e->time_ms)
			continue;
		is_hidden |= stored_ms + 1 == e->time_ms;
		ms = slot[i].ms > ms ? slot[i].ms : ms;
	}
	return is_hidden ? ms + 3 : first_place(e);
}

/* An arrival moves back over its author's work. */
static int64_t place_arrival(const struct slot *slot, size_t at)
{
	const struct slot *s = &slot[at];
	const size_t first = at < WINDOW ? 0 : at - WINDOW;
	int64_t ms = day_start(s->input->event);
	for (size_t i = first; i < at; i++) {
		const bool is_own_work = slot[i].movement == MOVEMENT_WORK
					 && has_same_author(&slot[i], s);
		if ((!is_own_work || (i == first && first)) && slot[i].ms > ms
		    && slot[i].ms <= s->ms)
			ms = slot[i].ms < first_place(s->input->event) ? slot[i].ms : s->ms;
	}
	return ms;
}

/* Returns true if the log shows that `other` happened after a hand-over whose time is hidden. The
 * hand-over was dated just after the earlier events that its author knew of. */
static bool is_known_later(const struct slot *hand_over, const struct slot *other)
{
	const Trac__Event *e = other->input->event;
	return !is_untimed(hand_over->input->event) && !is_untimed(e)
	       && (is_logged_before(other, hand_over) || e->time_ms + LIVE_MS > e->recorded_ms);
}

/* A departure moves over its author's work, and over the arrival that it needs. One with a hidden
 * time moves no further than that, because later events about its disks alone are not seen here. */
static int64_t place_departure(const struct slot *slot, size_t count, size_t at)
{
	const struct slot *s = &slot[at];
	const bool has_only_day = is_untimed(s->input->event);
	const size_t end = window_end(slot, count, at);
	bool needs_arrival = !is_held(slot, at) && !continues_hand_over(slot, at);
	int64_t ms = s->ms;
	for (size_t i = at + 1; i < end; i++) {
		const struct slot *other = &slot[i];
		bool passes = other->movement == MOVEMENT_WORK;
		if (other->movement == MOVEMENT_DEPARTURE && is_movable(other->input->event)) {
			needs_arrival |= is_logged_before(other, s);
			continue;
		}
		if (other->movement == MOVEMENT_ARRIVAL) {
			passes = needs_arrival
				 && (!is_kind(other, TRAC__EVENT__BODY_RETURNED)
				     || is_logged_before(other, s));
			needs_arrival = false;
		}
		/* Passing the work would also take the departure past its own return. */
		if (other->ms == s->ms && is_kind(other, TRAC__EVENT__BODY_RETURNED)
		    && is_logged_before(s, other))
			return s->ms;
		if (!passes || !has_same_author(other, s) || is_known_later(s, other))
			return other->ms > s->ms && (has_only_day || ms >= other->ms)
				       ? other->ms - 1
				       : ms;
		ms = other->ms + 1;
	}
	if (!has_only_day || end - at >= WINDOW)
		return ms;
	const int64_t end_ms = day_start(s->input->event) + DAY_MS;
	return (end < count && slot[end].ms < end_ms ? slot[end].ms : end_ms) - 1;
}

/* Returns true if `other` is the addressee's event after a shipment, or the device's return. */
static bool answers_departure(const struct slot *departure, const struct slot *other)
{
	if (!has_same_author(departure, other))
		return is_kind(departure, TRAC__EVENT__BODY_TRANSFER_SENT);
	return is_kind(other, TRAC__EVENT__BODY_RETURNED) && is_logged_before(departure, other);
}

/* A departure without a time follows the work that its author recorded before it. The events that
 * answer it move with it, or that work would seem to be a stranger's, or to follow the return. */
static void delay_departure(struct slot *slot, size_t count, size_t at)
{
	const size_t end = window_end(slot, count, at);
	size_t last_work = at;
	bool is_received = false;
	for (size_t i = at + 1; i < end; i++) {
		if (is_movable(slot[i].input->event))
			is_received |= answers_departure(&slot[at], &slot[i]);
		else if (slot[i].movement != MOVEMENT_WORK
			 || !is_logged_before(&slot[i], &slot[at]))
			break;
		else if (is_received)
			last_work = i;
	}
	for (size_t i = at; i < last_work; i++) {
		if (is_movable(slot[i].input->event) && !is_logged_before(&slot[i], &slot[at]))
			slot[i].ms = slot[last_work].ms + 2 * (int64_t)(i - at + 1);
	}
	qsort(slot + at, end - at, sizeof *slot, compare_slots);
}

/* A wipe or an inventory can stay in its place while follow() delays the work that preceded it. */
static bool stays_before_earlier_work(const struct slot *slot, size_t count, size_t at)
{
	if (slot[at].movement != MOVEMENT_WORK || !is_untimed(slot[at].input->event))
		return false;
	for (size_t i = at + 1, end = window_end(slot, count, at); i < end; i++) {
		if (slot[i].movement == MOVEMENT_WORK && slot[i].ms > slot[at].ms
		    && is_untimed(slot[i].input->event) && is_logged_before(&slot[i], &slot[at]))
			return true;
	}
	return false;
}

static void place_all(struct slot *slot, size_t count)
{
	qsort(slot, count, sizeof *slot, compare_slots);
	for (size_t i = 0; i < count; i++)
		slot[i].ms = follow_known_events(slot, count, i);
	qsort(slot, count, sizeof *slot, compare_slots);
	for (size_t i = 0; i < count; i++) {
		if (is_untimed(slot[i].input->event))
			slot[i].ms = follow(slot, count, i);
	}
	qsort(slot, count, sizeof *slot, compare_slots);
	for (size_t i = 0; i < count; i++)
		slot[i].input->has_unsure_order = stays_before_earlier_work(slot, count, i);
	for (size_t i = 0; i < count; i++) {
		if (slot[i].movement == MOVEMENT_DEPARTURE && is_untimed(slot[i].input->event))
			delay_departure(slot, count, i);
	}
	for (size_t i = 0; i < count; i++) {
		if (slot[i].movement == MOVEMENT_WORK || !is_movable(slot[i].input->event))
			continue;
		if (slot[i].movement == MOVEMENT_ARRIVAL)
			slot[i].ms = place_arrival(slot, i);
		else if (slot[i].movement == MOVEMENT_DEPARTURE)
			slot[i].ms = place_departure(slot, count, i);
	}
}

/* An edit logs a copy of an old event, so the position of a copy says nothing about its time. */
static const struct life_input *find_original(const struct entry *all,
					      const struct group_member *member, size_t count,
					      size_t at)
{
	const struct life_input *first = all[member[at].entry].input;
	const ProtobufCBinaryData *id = &first->event->id;
	if (id->len != EVENT_ID_SIZE || !event_id_is_of_copy(id->data))
		return NULL;
	for (size_t i = at < WINDOW ? 0 : at - WINDOW; i < count && i < at + WINDOW; i++) {
		const struct entry *other = &all[member[i].entry];
		if (entry_is_version_of(other, id) && !strcmp(other->input->author, first->author)
		    && order_compare_positions(other->input, first) < 0)
			first = other->input;
	}
	return first;
}

/* An edit follows the arrivals and inventories without a time, because it corrects one of them. */
static int64_t place_edit(const struct slot *slot, size_t count, const Trac__Event *edit)
{
	int64_t ms = first_place(edit);
	for (const struct slot *s = slot; s < slot + count; s++) {
		const Trac__Event *e = s->input->event;
		if ((s->movement == MOVEMENT_ARRIVAL || is_kind(s, TRAC__EVENT__BODY_IDENTIFIED))
		    && is_untimed(e) && day_start(e) == day_start(edit) && s->ms > ms)
			ms = s->ms;
	}
	return ms;
}

static bool move_to(struct life_input *input, int64_t ms)
{
	const int64_t old_shift_ms = input->shift_ms;
	input->shift_ms = ms - input->event->time_ms;
	return input->shift_ms != old_shift_ms;
}

int day_order_settle(const struct entry *all, const struct group_member *member, size_t count)
{
	size_t i = 0, used = 0;
	bool has_moved = false;
	for (size_t k = 0; k < count; k++) {
		struct life_input *input = all[member[k].entry].input;
		const struct life_input *original = find_original(all, member, count, k);
		has_moved |= input->original != original;
		input->original = original;
	}
	while (i < count && !is_movable(all[member[i].entry].input->event)
	       && !follows_untimed(all[member[i].entry].input->event))
		i++;
	if (i == count)
		return has_moved;
	struct slot *slot = calloc(count, sizeof *slot);
	for (i = 0; i < count; i++) {
		const struct entry *e = &all[member[i].entry];
		const enum movement movement = kind_movement(e->kind);
		if (!e->counted)
			has_moved |= move_to(e->input, first_place(e->input->event));
		if (e->counted && movement != MOVEMENT_NONE && has_plausible_time(e->input->event))
			slot[used++] = (struct slot){ e->input, movement,
						      first_place(e->input->event) };
	}
	place_all(slot, used);
	for (i = 0; i < used; i++)
		has_moved |= move_to(slot[i].input, slot[i].ms);
	for (i = 0; i < count; i++) {
		struct life_input *input = all[member[i].entry].input;
		if (event_is_edit(input->event) && is_near_noon(input->event))
			has_moved |= move_to(input, place_edit(slot, used, input->event));
	}
	free(slot);
	return has_moved;
}
