/* What the files of the counters share. */
#ifndef TRAC_COUNTERS_INTERNAL_H
#define TRAC_COUNTERS_INTERNAL_H

#include "store/counters/counters.h"

#define CELL_VALUE_MAX 16

/* A walk over the cells of one counter, from a month on, as tally_apply() would leave them. */
struct cell_walk {
	struct walk stored;
	const struct tally *changes;
	unsigned next; /* the first unread change */
	bool has_stored;
	struct span key, value; /* of the first unread cell */
	uint8_t first[3], room[CELL_VALUE_MAX];
};

/* The changes must be sorted, or NULL. */
void cell_walk_begin(struct cell_walk *w, struct txn *t, const struct tally *changes,
		     uint8_t counter, uint16_t from_month);
/* The value is valid until the next call. */
bool cell_walk_next(struct cell_walk *w, struct span *key, struct span *value);
void cell_walk_end(struct cell_walk *w);
/* Reads the sums of a cell. false: it is damaged. */
bool cell_read(struct span key, struct span value, struct contribution *out);

/* Adds the selected cells to a sum, from the summaries if they suffice. */
int figures_sum(struct txn *t, const struct figures_query *q, const struct tally *changes,
		struct figure_sum *sum);
/* Adds the selected cells of the counters whose bits are set. `ranges` may be NULL. */
void cells_sum(struct txn *t, const struct figures_query *q, const struct tally *changes,
	       unsigned counters, struct figure_sum *sum, struct ranges *ranges);

/* Adds a change of a cell to its summary, with the `presence` of cell_terms(). Without a
 * transaction, summaries begin empty. */
void summaries_add(struct summaries *s, struct txn *t, const struct contribution *change,
		   int presence);
/* Adds the selected summaries to a sum, and to its ranges. `open` receives the cells of
 * COUNT_COVERAGE of each month and département in which the totals of a selected workshop may not
 * match its hand-overs. Both may be NULL. */
void summaries_sum(struct txn *t, const struct figures_query *q, struct figure_sum *sum,
		   struct ranges *ranges, struct backlog *open);
/* Returns true if the store has exactly these summaries. It frees them. */
bool summaries_match(struct summaries *s, struct txn *t);

/* The size of a log, and the time of its last event by a person. */
struct last_event {
	uint64_t size;
	int64_t last_ms; /* as coverage_note_log() has stored it for this size, or 0 */
};

/* The same for all logs, read in one pass. Begin with zeros. */
struct last_events {
	unsigned count, room;
	struct last_event *end;
	struct hashtable by_origin;
};

void last_events_read(struct txn *t, struct last_events *out);
/* Returns zeros for an unknown log. */
struct last_event last_events_find(const struct last_events *ends, const char *origin);
void last_events_clear(struct last_events *ends);
/* Returns when the last entry of a member's log was written, by anyone, or 0. `at` may be NULL. */
int64_t last_entry_ms(struct txn *t, const struct member *m, const struct horizon_text *at);

#endif
