/*
 * What a node remembers about its clock from one run to the next, in the file last-clock. tracd
 * evaluates the clock (daemon/record/clock_rule.h) and writes the file; trac only reads it.
 */
#ifndef TRAC_HOME_CLOCK_HISTORY_H
#define TRAC_HOME_CLOCK_HISTORY_H

#include <stdint.h>

#include "proto/base/fault.h"

/* The reason why the clock was last accepted. The file stores these numbers. */
enum clock_basis {
	CLOCK_ASSUMED,   /* The clock was never compared with anything. */
	CLOCK_PLAUSIBLE, /* The clock has jumped since the last comparison, as after a shutdown. */
	CLOCK_VERIFIED,  /* Other nodes agreed, and the clock has not jumped since. */
	CLOCK_CONFIRMED, /* The administrator confirmed the clock, and it has not jumped since. */
};

/* Times are in ms since 1970, and 0 if they are unknown. */
struct clock_history {
	int64_t accepted_ms; /* The last accepted time, plus the time that tracd has run since. */
	int64_t jump_ms;     /* The last forward jump, unless it was verified or confirmed. */
	int64_t denied_ms;   /* Other nodes found the clock far ahead when it showed this time. */
	enum clock_basis basis;
};

/* Returns false, and zeroes the history, if the file is absent or damaged. */
bool clock_history_read(const char *home, struct clock_history *out);
/* Does not flush the file. Returns false if it could not be written. */
bool clock_history_write(const char *home, const struct clock_history *h);

/* trac must call this before it deletes anything by age. It fails unless tracd has accepted a time
 * within a day of now_ms. */
int clock_history_check(const char *home, int64_t now_ms, struct fault *f);

#endif
