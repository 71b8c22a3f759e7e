/*
 * Decides whether the clock of this machine is plausible. An event that is recorded without a date
 * gets the time of the clock, which can never be corrected. Pure: all facts are arguments.
 */
#ifndef TRAC_RECORD_CLOCK_RULE_H
#define TRAC_RECORD_CLOCK_RULE_H

#include <stdbool.h>
#include <stdint.h>

#include "proto/event/event.h"

/* 2026-11-23: a machine that runs this version cannot be earlier. Updated with each release. It is
 * a constant to keep builds reproducible. */
#define CLOCK_RELEASED_MS INT64_C(1795392000000)

/* All times in ms since 1970; 0: unknown. */
struct clock_facts {
	int64_t now_ms;   /* what the clock shows */
	int64_t last_ms;  /* when the last event of this node was recorded */
	int64_t hub_ms;   /* latest time in a cosignature of a hub */
	bool linked;      /* linked to a hub, which cosigns at once */
	bool compared;    /* ahead_ms is valid */
	int64_t ahead_ms; /* how far ours is ahead; negative: behind */
};

/* Returns 0 if the clock is plausible. Otherwise -1 and the reason. */
int clock_check(const struct clock_facts *c, struct fault *f);

/* Returns the least difference by which our clock is ahead of a hub's, which showed hub_ms at a
 * moment between from_ms and to_ms of ours. Negative: behind. */
int64_t clock_ahead(int64_t from_ms, int64_t to_ms, int64_t hub_ms);

/* True if the event has the time of the clock and not a date that a person gave. */
bool clock_dated(const Trac__Event *e);

#endif
