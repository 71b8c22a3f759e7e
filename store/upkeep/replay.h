/*
 * Compares a journal (store/home/journal.h) with a store. tracd uses this rule at its start, and a
 * backup uses it to include the events that tracd could not commit.
 *
 * The store has two marks (store/db/identity.h): the last record whose entries it holds, and the
 * last one whose private rows are saved too. A record at or below a mark is not repeated, even if
 * its entries were moved or its rows were erased since. A restored store has no marks, so its
 * entries are compared with those of the record.
 */
#ifndef TRAC_UPKEEP_REPLAY_H
#define TRAC_UPKEEP_REPLAY_H

#include "store/db/db.h"
#include "store/home/journal.h"

/* Returns true if `sequence` is the mark or precedes it. Sequences begin at a random number, so
 * those of an unrelated journal do neither. */
bool replay_is_covered(uint64_t mark, uint64_t sequence);

enum replay_need { REPLAY_NOTHING, REPLAY_ROWS, REPLAY_ALL };
/* Returns the parts of a record that the databases may lack. */
enum replay_need replay_find_need(struct txn *t, const struct journal_record *r);

/* Returns a closed journal with the id and the secret of that store. */
struct journal replay_journal_of(const struct store *s);

/* Loads the journal of a data directory into `file`, which the caller clears. FAULT_ABSENT: the
 * store expects a journal, but it is missing or truncated; `file` has what is left of it. */
int replay_load(struct store *s, const char *home, struct buffer *file, struct fault *f);

/* Fails as replay_load() does, and also if events were lost with a damaged record, or if the owner
 * of the store cannot write the journal. */
int replay_check(struct store *s, const char *home, struct fault *f);

/* What a backup takes from the journal. */
struct replay_copy {
	struct journal journal;
	struct buffer file;
	struct buffer rows; /* The rows that the private database may lack. */
	struct fault lack;  /* The reason why events may be missing, or 0. */
};

/* Reads the journal. Call it before either database is copied, because tracd may still move records
 * into them. A damaged or unreadable journal is no failure, and only sets `lack`. */
void replay_copy_read(struct replay_copy *c, struct store *s, const char *home);
/* Appends the entries that a copy of the store lacks. This is a store_addition. */
int replay_copy_add(void *replay_copy, struct txn *t, struct fault *f);
void replay_copy_clear(struct replay_copy *c);

#endif
