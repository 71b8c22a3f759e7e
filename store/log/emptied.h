/*
 * Entries that were emptied because they held a name (proto/redaction/erases.h). A gap stands for
 * them in the table of entries; their hash stays in the tree, so that all proofs hold.
 *
 * LMDB leaves the old bytes in the file until it is copied. TABLE_META therefore has a row for each
 * entry that was emptied since: 'x' log, index -> 1, or 0 if this store never had its bytes.
 */
#ifndef TRAC_LOG_EMPTIED_H
#define TRAC_LOG_EMPTIED_H

#include "proto/note/gap.h"
#include "store/log/log.h"

#define EMPTIED_ROW 'x'
#define EMPTIED_KEY_SIZE 9
#define CLEAN_ROW 'e'                  /* of log 0, in TABLE_META, as progress.h has them; of log 1:
					* 1, once pages were cleaned, too (store/db/clean.h) */

/* Empties an entry. Nothing else ever changes one. The caller has checked that a copy says the
 * same: store/redaction/emptying.c does. -1: the transaction has failed. */
int entry_empty(struct txn *t, uint32_t log, const Trac__Gap *gap);

/* An entry was appended that somebody else has emptied. */
void emptied_came(struct txn *t, uint32_t log, uint64_t index);

/* The hash that an entry has in its tree. */
void emptied_leaf(struct txn *t, uint32_t log, uint64_t index, struct span entry,
		  struct hash *leaf);

/* The entry that says the same as one that was emptied: its copy, or the copy of that. Any other
 * entry stands for itself. */
uint64_t emptied_copy(struct txn *t, uint32_t log, uint64_t index);

/* The entry in whose place a copy stands, since that was emptied. Any other entry has its own. */
uint64_t emptied_place(struct txn *t, uint32_t log, uint64_t index);
/* Whether an entry in [from, end) was emptied. */
bool emptied_among(struct txn *t, uint32_t log, uint64_t from, uint64_t end);

/* The first entry that was emptied since emptied_forget(), from this position on. false: there is
 * none. bytes: whether the file may still have what it said. */
struct emptied {
	uint32_t log;
	uint64_t index;
	bool bytes;
};
bool emptied_next(struct txn *t, uint32_t log, uint64_t index, struct emptied *out);
void emptied_forget(struct txn *t, const struct emptied *e);
/* Whether a release that did not clean pages may have copied the file last, or emptied_soil() was
 * called since. */
bool emptied_is_soiled(struct txn *t);
/* Notes that the file may still have a name from entries that were cut off. */
void emptied_soil(struct txn *t);
/* The file was copied at this time: it has none of their bytes any more. */
void emptied_clean(struct txn *t, int64_t now_ms);
/* When that was last; 0: never. Copies of the file from before may have them. */
int64_t emptied_clean_ms(struct txn *t);

#endif
