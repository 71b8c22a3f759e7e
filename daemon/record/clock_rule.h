/*
 * Decides how far the clock of this machine can be trusted (doc/spec/protocol.md). Pure: all facts
 * are arguments.
 */
#ifndef TRAC_RECORD_CLOCK_RULE_H
#define TRAC_RECORD_CLOCK_RULE_H

#include <stdint.h>

#include "proto/event/event.h"
#include "store/home/clock_history.h"

/* 2026-11-28: a machine that runs this version cannot be earlier. Updated with each release. It is
 * a constant to keep builds reproducible. */
#define CLOCK_RELEASED_MS INT64_C(1795824000000)
/* People notice a difference of this size in what they record. */
#define CLOCK_NOTICED_MS INT64_C(300000)

/* The clock of another node. */
struct clock_witness {
	const char *name;
	int64_t ahead_ms; /* This machine is so far ahead of it. */
	bool is_workshop; /* It represents all workshops that are connected to this server. */
};

struct clock_facts {
	int64_t now_ms;
	int64_t last_event_ms; /* It is 0 if this node has recorded nothing. */
	struct clock_history history;
	bool awaits_witness; /* Another node may report its time within seconds. */
	unsigned count;
	const struct clock_witness *witness;
};

enum clock_trust {
	CLOCK_TRUSTED,
	CLOCK_UNCHECKED, /* Irreversible work waits for a witness. */
	CLOCK_DOUBTFUL,  /* Irreversible work is refused. */
	CLOCK_WRONG,     /* Events that take their date from the clock are refused too. */
};

struct clock_verdict {
	enum clock_trust trust;
	struct fault why;             /* With CLOCK_TRUSTED, it is a warning or has no code. */
	struct clock_history history; /* It replaces the history of the facts. */
};

void clock_evaluate(const struct clock_facts *c, struct clock_verdict *out);
/* Returns the witness whose time is nearest to ours, or NULL. */
const struct clock_witness *clock_nearest(const struct clock_witness *witness, unsigned count);
/* Returns the median of at least one witness. Of two candidates, the one nearer to us wins. */
struct clock_witness clock_median(struct clock_witness *witness, unsigned count);

/* Returns the least difference by which our clock is ahead of another, which showed other_ms at a
 * moment between from_ms and to_ms of ours. A slow answer therefore never looks like an error. */
int64_t clock_ahead(int64_t from_ms, int64_t to_ms, int64_t other_ms);

/* True if the event has the time of the clock and not a date that a person gave. */
bool clock_dated(const Trac__Event *e);

#endif
