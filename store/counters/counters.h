/*
 * The counters of the indicators, and the one function that evaluates them.
 *
 * There are three levels, which change in the same transaction. Each device has a row with its
 * contributions. TABLE_COUNTERS has their sums, the cells, of which a hub has several for each
 * device. A summary replaces all cells of one month, département and workshop, so a question that
 * needs no other dimension costs the same for any number of devices.
 *
 * Threads: the module has no state besides its arguments.
 */
#ifndef TRAC_STORE_COUNTERS_H
#define TRAC_STORE_COUNTERS_H

#include "proto/publication/publication.h"
#include "store/db/schema.h"
#include "store/log/entries.h"

/* --- evaluating --- */

/* The data from which an answer is computed. */
struct counters_source {
	struct txn *counters, *logs; /* the same transaction, except for a snapshot */
	const struct registry *registry;
	int64_t now_ms;
	const char *self;                    /* a member that is never silent, or NULL */
	const struct tally *changes;         /* what its households add, sorted; or NULL */
	const struct horizon_text *snapshot; /* or NULL */
};

/* Answers a question. The result borrows it, and needs evaluation_clear() also after a failure. */
int counters_evaluate(const struct counters_source *s, const struct indicator_query *q,
		      struct evaluation *out, struct fault *f);
/* When a person last recorded an event at that member, by its clock; 0: never. The entries that
 * tracd writes by itself, such as monthly reports, do not count. at: only the entries of that
 * snapshot; NULL: all. */
int64_t coverage_last_recorded(struct txn *t, const struct member *m,
			       const struct horizon_text *at);
/* Adds a member's cells of COUNT_COVERAGE to a backlog, except for the details from `end` on. */
void coverage_read_member(struct txn *t, const char *member, enum coverage end,
			  struct backlog *out);

/* --- lists of contributions --- */

/* The key of a cell begins with its counter, month, département, type and detail. Its texts follow,
 * separated by zeros, and without the empty ones at the end. Its value is the sum of the numbers
 * and, unless it is 0, that of the amounts. */
#define CELL_FIXED 9
#define CELL_KEY_MAX \
	(CELL_FIXED + MEMBER_NAME_MAX + 2 + PARTY_MAX + 1 + 4 + 4 + AGREEMENT_KEY_MAX + 1)

/* A change of the sums of one cell. */
struct cell_change {
	uint8_t size;
	uint8_t key[CELL_KEY_MAX];
	int sign;
	struct position at;
	uint64_t number, amount;
};

/* A growing list of changes. */
struct tally {
	unsigned count, room;
	struct cell_change *change; /* owned */
};

void tally_clear(struct tally *a);
/* Adds a contribution of the event at that position. */
void tally_add(struct tally *a, const struct contribution *c, struct position at, int sign);
/* Adds the changes of a list written by tally_write(). false: it is damaged. */
bool tally_read(struct tally *a, struct span row, int sign);
void tally_sort(struct tally *a);
/* Writes the positive ones of the sorted changes to an empty buffer, with a guard (guard.h). */
void tally_write(const struct tally *a, struct buffer *out);
/* Reads a contribution; c->at is NULL. false: it is damaged. */
bool change_read(const struct cell_change *from, struct contribution *out);

/* --- updating --- */

/* The summaries that a transaction has changed. Begin with zeros. */
struct summaries {
	unsigned count, room;
	struct summary *row;
	struct hashtable by_key;
	bool failed;
};

/* Applies sorted changes to the cells, and notes them for summaries_write(). */
void tally_apply(const struct tally *a, struct txn *t, struct summaries *summaries);
/* Writes and frees the summaries. Call it before the transaction ends, also after a failure. */
void summaries_write(struct summaries *s, struct txn *t);
/* Stores the result of tally_write() for a device, or removes its row if the list is empty. */
void counters_put_device(struct txn *t, struct span key, struct span list);
/* Stores the time that coverage_last_recorded() finds in the first `size` entries of a log. Call it
 * when a log is counted to its end. The row only saves time: it is ignored for any other size. */
void coverage_note_log(struct txn *t, uint32_t log, uint64_t size);
/* Notes that all entries were counted, which ends a recount. */
void counters_mark_complete(struct txn *t);
/* Returns the first inconsistency of the levels as FAULT_WORDS(), or NULL. Only a recount can show
 * whether the contributions themselves are right. */
const char *counters_check(struct txn *t);

/*
 * --- blocks, for a copy in another database ---
 *
 * A block has the devices whose first event is among 256 entries of a log. A copy compares the
 * hashes of all blocks. It therefore needs no list of changes, which a crash, a restore or an
 * upgrade could leave incomplete.
 */

struct device_block {
	uint32_t log;
	uint64_t number;
	uint64_t hash;
};

/* Visits the blocks that have a device, in order. */
int blocks_visit(struct txn *t, const struct store *s,
		 void (*visit)(void *ctx, const struct device_block *b), void *ctx);
/* Visits the contributions of a block, each with the first event of its device and its own. */
int block_read(struct txn *t, const struct device_block *b,
	       void (*tell)(void *ctx, struct position device, struct position at,
			    const struct contribution *c),
	       void *ctx);

enum counting_state { COUNTING_AGAIN, COUNTING_NEW_ENTRIES, COUNTING_DONE };
/* `mark` changes whenever entries arrive or are counted. */
enum counting_state counters_state(struct txn *t, uint64_t *mark);

#endif
