/*
 * What the counters lack. The log of a workshop does not state where a device went or for whom; the
 * workshop reports that in monthly sums (stated.h). Until then the hand-over is unattributed. A
 * workshop at which nobody records is silent, and its later months are unknown. Pure.
 */
#ifndef TRAC_FIGURE_BACKLOG_H
#define TRAC_FIGURE_BACKLOG_H

#include <stdbool.h>
#include <stdint.h>

#include "proto/base/bytes.h"
#include "proto/base/limits.h"

struct contribution;

/* A workshop is silent when no person has recorded an event there for this long. */
#define BACKLOG_SILENT_MS (INT64_C(31) * 24 * 3600 * 1000)

struct backlog_counts {
	uint64_t kept;         /* hand-overs whose details are not in a log */
	uint64_t yearly;       /* those of them that a yearly report covers */
	uint64_t unattributed; /* those of them that no monthly report covers */
	uint64_t withdrawn;    /* in a report, but returned or corrected since */
	bool hides_prices;     /* the mode and the price are not in the log either */
	bool is_silent;
};

/* One month of a workshop. A silent item applies to all later months too. An item with a
 * destination only limits how many of the withdrawn hand-overs can have gone there. */
struct backlog_item {
	uint16_t month;
	char department[4], destination[4], structure[MEMBER_NAME_MAX + 1];
	struct backlog_counts counts;
};

/* All zeros is an empty backlog. */
struct backlog {
	unsigned count, room;
	struct backlog_item *item; /* owned */
	bool lacks_destinations;
	bool failed; /* no memory */
};

void backlog_clear(struct backlog *b);
/* Adds a cell of COUNT_COVERAGE. Cells must come in the order of month, département and detail. */
void backlog_add_cell(struct backlog *b, const struct contribution *cell);
/* Adds a workshop if it is silent at now_ms. last_ms: its last event by a person; 0: none. */
void backlog_add_workshop(struct backlog *b, const char *structure, const char *department,
			  int64_t last_ms, int64_t now_ms);
/* Removes the months that are fully reported. This makes backlog_select() fast, and its counts
 * `kept` and `yearly` meaningless. */
void backlog_drop_reported(struct backlog *b);

/* Selects a part of the backlog. Months are year * 12 + month - 1 and included. A place is "FR",
 * "R76", "31", or "" for an unknown one. 0 and NULL select all. */
struct backlog_scope {
	unsigned from, to;
	const char *place, *structure; /* of the workshop */
	const char *destination;
};
struct backlog_counts backlog_select(const struct backlog *b, const struct backlog_scope *scope);
/* Whether a place, written as above, contains a département. */
bool place_contains(const char *place, const char *department);

/* Writes a summary of the months from 2000 to `last`, without the names of workshops. */
void backlog_write(const struct backlog *b, unsigned last, struct buffer *out);
/* Reads a summary. Sets in->failed if it is malformed or memory is short. Clear b in any case. */
void backlog_read(struct reader *in, struct backlog *b);

#endif
