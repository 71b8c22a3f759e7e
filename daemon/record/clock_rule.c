/* Decides how far the clock of this machine can be trusted. */
#include "daemon/record/clock_rule.h"

#include <stdlib.h>

#include "proto/calendar/civil.h"

#define MINUTE_MS INT64_C(60000)
/* Two clocks agree within this time. A clock set to local time instead of UTC, as by another
 * operating system, is off by an hour. A clock that nobody sets drifts by some minutes a year. */
#define AGREE_MS (30 * MINUTE_MS)
/* A workshop may close for the summer. A longer pause may as well be a wrong year. */
#define CLOSURE_MS (120 * DAY_MS)

int64_t clock_ahead(int64_t from_ms, int64_t to_ms, int64_t other_ms)
{
	if (other_ms < from_ms)
		return from_ms - other_ms;
	return other_ms > to_ms ? to_ms - other_ms : 0;
}

bool clock_dated(const Trac__Event *e)
{
	return llabs(e->time_ms - e->recorded_ms) < AGREE_MS;
}

const struct clock_witness *clock_nearest(const struct clock_witness *witness, unsigned count)
{
	const struct clock_witness *nearest = NULL;
	for (unsigned i = 0; i < count; i++) {
		if (!nearest || llabs(witness[i].ahead_ms) < llabs(nearest->ahead_ms))
			nearest = &witness[i];
	}
	return nearest;
}

static int compare_witnesses(const void *left, const void *right)
{
	const struct clock_witness *a = left, *b = right;
	return (a->ahead_ms > b->ahead_ms) - (a->ahead_ms < b->ahead_ms);
}

struct clock_witness clock_median(struct clock_witness *witness, unsigned count)
{
	qsort(witness, count, sizeof *witness, compare_witnesses);
	return *clock_nearest(&witness[(count - 1) / 2], 2 - count % 2);
}

/* --- the node's own history --- */

static bool is_continuous(const struct clock_facts *c)
{
	return llabs(c->now_ms - c->history.accepted_ms) <= AGREE_MS;
}

static bool has_basis(const struct clock_facts *c, enum clock_basis least)
{
	return c->history.basis >= least && is_continuous(c);
}

enum misfit { FITS, BEFORE_RELEASE, BEFORE_LAST_EVENT, JUMPED };

/* Checks whether that time can be the present. A time that only undoes the last jump can, because
 * the jump may have been the error. Events count only up to the time before that jump. */
static enum misfit find_misfit(const struct clock_facts *c, int64_t ms)
{
	const struct clock_history *h = &c->history;
	const int64_t passed_ms = h->accepted_ms - h->jump_ms;
	if (ms < CLOCK_RELEASED_MS)
		return BEFORE_RELEASE;
	if (!h->accepted_ms)
		return FITS;
	if (ms < passed_ms - AGREE_MS && ms < c->last_event_ms - AGREE_MS)
		return BEFORE_LAST_EVENT;
	return ms < passed_ms - DAY_MS || ms > h->accepted_ms + CLOSURE_MS ? JUMPED : FITS;
}

static enum clock_trust evaluate_alone(const struct clock_facts *c, struct fault *f)
{
	const enum misfit misfit = find_misfit(c, c->now_ms);
	const bool is_denied = c->history.denied_ms && c->now_ms >= c->history.denied_ms - AGREE_MS;
	char now[30], then[30];
	if (misfit == FITS && !is_denied
	    && (!c->awaits_witness || c->count > 0 || has_basis(c, CLOCK_VERIFIED)))
		return CLOCK_TRUSTED;
	civil_format(c->now_ms, 0, now);
	if (misfit == BEFORE_RELEASE) {
		civil_format(CLOCK_RELEASED_MS, 0, then);
		fault_set(f, FAULT_INPUT,
			  "clock: this machine shows %s, which must be wrong, because this program "
			  "was not released until %s. Set the clock",
			  now, then);
		return CLOCK_WRONG;
	}
	if (misfit == BEFORE_LAST_EVENT) {
		civil_format(c->last_event_ms, 0, then);
		fault_set(f, FAULT_INPUT,
			  "clock: this machine shows %s, but the last event here "
			  "was recorded on %s. Set the clock. If it is correct, confirm it with "
			  "trac recover --clock",
			  now, then);
		return CLOCK_WRONG;
	}
	if (c->awaits_witness && c->count == 0) {
		fault_set(f, FAULT_BUSY,
			  "clock: this machine has not compared its time with other nodes yet. Try "
			  "again in a few seconds");
		return CLOCK_UNCHECKED;
	}
	civil_format(c->history.accepted_ms, 0, then);
	fault_set(f, FAULT_INPUT,
		  "clock: this machine shows %s, but the last time that was accepted here is %s. "
		  "Reports, certificates and deletions by age are suspended. Set the clock. If it "
		  "is correct, confirm it with trac recover --clock",
		  now, then);
	return CLOCK_DOUBTFUL;
}

/* --- the clocks of other nodes --- */

static unsigned count_agreeing(const struct clock_facts *c, int64_t ahead_ms)
{
	unsigned count = 0;
	for (unsigned i = 0; i < c->count; i++)
		count += llabs(c->witness[i].ahead_ms - ahead_ms) <= AGREE_MS;
	return count;
}

/* Finds the witness that contradicts this machine and has the most votes; the nearest if several
 * have as many. Returns its votes, or 0. */
static unsigned find_rival(const struct clock_facts *c, const struct clock_witness **rival)
{
	unsigned most = 0;
	for (const struct clock_witness *w = c->witness; w < c->witness + c->count; w++) {
		const unsigned votes = count_agreeing(c, w->ahead_ms);
		if (llabs(w->ahead_ms) <= AGREE_MS || votes < most
		    || (votes == most && *rival && llabs(w->ahead_ms) >= llabs((*rival)->ahead_ms)))
			continue;
		most = votes;
		*rival = w;
	}
	return most;
}

static enum clock_trust contradict(const struct clock_facts *c, const struct clock_witness *w,
				   enum clock_trust trust, struct fault *f)
{
	char now[30], other[30];
	civil_format(c->now_ms, 0, now);
	civil_format(c->now_ms - w->ahead_ms, 0, other);
	if (trust == CLOCK_WRONG)
		fault_set(f, FAULT_INPUT,
			  "clock: this machine shows %s, but the node %s shows %s. Set the clock. "
			  "If it is correct, confirm it with trac recover --clock",
			  now, w->name, other);
	else
		fault_set(f, FAULT_INPUT,
			  "clock: this machine shows %s, but the node %s shows %s. Reports, "
			  "certificates and deletions by age are suspended. Set the clock. If it "
			  "is correct, confirm it with trac recover --clock",
			  now, w->name, other);
	return trust;
}

/* The votes are even, so the node's history decides. */
static enum clock_trust break_tie(const struct clock_facts *c, const struct clock_witness *rival,
				  struct fault *f)
{
	const int64_t other_ms = c->now_ms - rival->ahead_ms;
	/* A history that nobody has ever checked is no evidence against the other clock. */
	const bool is_other_plausible = c->history.basis == CLOCK_ASSUMED
						? other_ms >= CLOCK_RELEASED_MS
						: find_misfit(c, other_ms) == FITS;
	if (find_misfit(c, c->now_ms) != FITS && find_misfit(c, other_ms) == FITS)
		return contradict(c, rival, CLOCK_WRONG, f);
	if (has_basis(c, CLOCK_VERIFIED) || llabs(rival->ahead_ms) <= DAY_MS)
		return CLOCK_TRUSTED;
	return is_other_plausible ? contradict(c, rival, CLOCK_DOUBTFUL, f) : evaluate_alone(c, f);
}

static void warn(const struct clock_facts *c, struct fault *f)
{
	const struct clock_witness *w = clock_nearest(c->witness, c->count);
	const bool is_supported = w && llabs(w->ahead_ms) < CLOCK_NOTICED_MS;
	char now[30], other[30];
	for (unsigned i = 0; is_supported && i < c->count; i++) {
		if (!c->witness[i].is_workshop
		    && llabs(c->witness[i].ahead_ms) > llabs(w->ahead_ms))
			w = &c->witness[i];
	}
	if (!w || llabs(w->ahead_ms) < CLOCK_NOTICED_MS)
		return;
	civil_format(c->now_ms, 0, now);
	civil_format(c->now_ms - w->ahead_ms, 0, other);
	if (is_supported)
		fault_set(f, FAULT_INPUT,
			  "clock: this machine shows %s, which another node confirms, but the node "
			  "%s shows %s. Ask its administrator to set its clock",
			  now, w->name, other);
	else
		fault_set(f, FAULT_INPUT,
			  "clock: this machine shows %s, but the node %s shows %s. Set the clock "
			  "that is wrong",
			  now, w->name, other);
}

/* --- the verdict --- */

static struct clock_history accept_time(const struct clock_facts *c, bool is_verified)
{
	const struct clock_history *old = &c->history;
	struct clock_history h = { .accepted_ms = c->now_ms, .basis = old->basis };
	if (has_basis(c, CLOCK_CONFIRMED))
		return h;
	if (is_verified) {
		h.basis = CLOCK_VERIFIED;
	} else if (is_continuous(c)) {
		h.jump_ms = old->jump_ms;
	} else if (old->accepted_ms) {
		h.basis = old->basis == CLOCK_ASSUMED ? CLOCK_ASSUMED : CLOCK_PLAUSIBLE;
		h.jump_ms = c->now_ms > old->accepted_ms ? c->now_ms - old->accepted_ms : 0;
	}
	return h;
}

void clock_evaluate(const struct clock_facts *c, struct clock_verdict *out)
{
	const struct clock_witness *rival = NULL;
	const unsigned against = find_rival(c, &rival), votes = 1 + count_agreeing(c, 0);
	/* Machines with empty batteries may agree on a date before the release. */
	const bool is_verified = votes > 1 && votes > against && c->now_ms >= CLOCK_RELEASED_MS;
	out->why.code = FAULT_NONE;
	if (is_verified || has_basis(c, CLOCK_CONFIRMED))
		out->trust = CLOCK_TRUSTED;
	else if (!rival || c->now_ms < CLOCK_RELEASED_MS)
		out->trust = evaluate_alone(c, &out->why);
	else if (against > votes)
		out->trust = contradict(c, rival, CLOCK_WRONG, &out->why);
	else
		out->trust = break_tie(c, rival, &out->why);

	out->history = out->trust == CLOCK_TRUSTED ? accept_time(c, is_verified) : c->history;
	if (out->trust == CLOCK_TRUSTED)
		warn(c, &out->why);
	else if (rival && rival->ahead_ms > DAY_MS)
		out->history.denied_ms = c->now_ms;
}
