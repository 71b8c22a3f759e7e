/* The identity of a store: the number of its format, its id and its salt. */
#ifndef TRAC_DB_IDENTITY_H
#define TRAC_DB_IDENTITY_H

#include "store/db/db.h"

struct identity {
	uint8_t uuid[STORE_UUID_SIZE];
	uint8_t salt[STORE_SALT_SIZE];
};

/* Reads the identity, or creates it in an empty store when t may write. path is for messages.
 * FAULT_INPUT for an unknown format, for rows without a format,
 * and for a missing id or salt. A reading t only needs TABLE_META. */
int identity_open(struct txn *t, bool write, const char *path, struct identity *out,
		  struct fault *f);

/* Raises the number of the format before the first entry is emptied: an older version would take it
 * for damage. */
void identity_has_gaps(struct txn *t);
bool identity_may_have_gaps(struct txn *t);

/* Notes the last record of the journal that the store has, and raises the format. */
void identity_note_journal(struct txn *t, uint64_t sequence);
bool identity_read_journal(struct txn *t, uint64_t *sequence);
void identity_forget_journal(struct txn *t);
/* Notes the last record whose entries and private rows are both saved. Unlike the other mark, this
 * one outlives the journal, so that an earlier copy of the journal is recognised. */
void identity_note_saved(struct txn *t, uint64_t sequence);
bool identity_read_saved(struct txn *t, uint64_t *sequence);
void identity_forget_saved(struct txn *t);

/* Writes id and salt to an empty store that replaces another one. */
void identity_write(struct txn *t, const struct identity *of);

#endif
