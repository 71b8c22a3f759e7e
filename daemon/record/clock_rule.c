/* Decides whether the clock of this machine is plausible. */
#include "daemon/record/clock_rule.h"

#include <stdlib.h>

#define MINUTE_MS INT64_C(60000)
#define HOUR_MS (60 * MINUTE_MS)
#define DAY_MS (24 * HOUR_MS)
/* Tolerance. A clock set to local time instead of UTC, as by another operating system, is off by an
 * hour. A clock that nobody sets drifts by some minutes a year. */
#define OFF_MS (30 * MINUTE_MS)
/* Tolerance for a forwarded cosignature: it may come from a single hub with a wrong clock. */
#define HEARD_OFF_MS DAY_MS
/* No network is silent for so long, so our clock is wrong, for example by a mistyped year. */
#define SILENCE_MS (180 * DAY_MS)

int64_t clock_ahead(int64_t from_ms, int64_t to_ms, int64_t hub_ms)
{
	/* hub_ms is rounded down to seconds */
	if (hub_ms + 999 < from_ms)
		return from_ms - hub_ms - 999;
	return hub_ms > to_ms ? to_ms - hub_ms : 0;
}

bool clock_dated(const Trac__Event *e)
{
	return llabs(e->time_ms - e->recorded_ms) < OFF_MS;
}

/* Only this machine says so, and its clock may have been wrong then. */
static int refuse_last(const struct clock_facts *c, struct fault *f)
{
	char now[30], last[30];
	civil_format(c->now_ms, 0, now);
	civil_format(c->last_ms, 0, last);
	return fault_set(f, FAULT_INPUT,
			 "clock: this machine shows %s, but the last event here "
			 "was recorded on %s. Set the clock. If it is correct, confirm it with "
			 "trac recover --clock",
			 now, last);
}

/* If the clock is behind, the user must set it: event_check() refuses the right date, because it
 * seems to be in the future. */
static int judge_refuse(const struct clock_facts *c, const char *format, int64_t than_ms,
			struct fault *f)
{
	char now[30], than[30];
	civil_format(c->now_ms, 0, now);
	civil_format(than_ms, 0, than);
	return fault_set(f, FAULT_INPUT, format, now, than,
			 than_ms > c->now_ms
				 ? "Set the clock, then record again"
				 : "Set the clock, or give the date of each event (date=)");
}

int clock_check(const struct clock_facts *c, struct fault *f)
{
	if (c->compared)
		return llabs(c->ahead_ms) <= OFF_MS
			       ? 0
			       : judge_refuse(
					 c,
					 "clock: this machine shows %s, but the time at the hubs is "
					 "%s. %s",
					 c->now_ms - c->ahead_ms, f);
	if (c->now_ms < CLOCK_RELEASED_MS)
		return judge_refuse(c,
				    "clock: this machine shows %s, which must be wrong, because "
				    "this program was not released until %s. "
				    "%s",
				    CLOCK_RELEASED_MS, f);
	if (c->hub_ms - c->now_ms > HEARD_OFF_MS)
		return judge_refuse(c,
				    "clock: this machine shows %s, but a hub has already signed "
				    "a checkpoint with the later date %s. %s",
				    c->hub_ms, f);
	if (c->last_ms - c->now_ms > OFF_MS)
		return refuse_last(c, f);
	if (c->linked && c->hub_ms > 0 && c->now_ms - c->hub_ms > SILENCE_MS)
		return judge_refuse(c,
				    "clock: this machine shows %s, but the latest signature "
				    "received from a hub is months older (%s). This machine's "
				    "clock may be ahead. %s",
				    c->hub_ms, f);
	return 0;
}
