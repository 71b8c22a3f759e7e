/* Single values in the private database. */
#ifndef TRAC_PRIVATE_FACTS_H
#define TRAC_PRIVATE_FACTS_H

#include "proto/base/bytes.h"
#include "store/private/db.h"

/* Present once tracd has imported the files of an older version; 1 if nothing of them is lost. */
#define FACT_MIGRATED "migrated"
/* 1 after a repair, until tracd has computed the search keys of the recipients again. */
#define FACT_RECIPIENTS_UNINDEXED "recipients-unindexed"
/* The time, in ms since 1970, since when households stay out of the log. */
#define FACT_HOUSEHOLDS_SINCE "households-since"
/* The tables of the published households (enum published_table), as households_write() formats
 * them. */
#define FACT_HOUSEHOLDS_PUBLISHED "households-published"
#define FACT_HOUSEHOLDS_LATE "households-late"
#define FACT_HOUSEHOLDS_YEARS "households-years"
/* Identifies the month and the hubs for which the due totals of households were last sent. */
#define FACT_TOTALS_ROUND "totals-round"
/* The address of the public pages that tracd has learned from the listings of the hubs. */
#define FACT_PUBLIC_URL "public-url"
/* The same, among the hubs that serve the pages of receipts. */
#define FACT_GIFT_URL "gift-url"
/* Not 0 from a deletion until its old pages have left the files (wal.h). */
#define FACT_PURGE_DUE "purge-due"
/* The time, in ms since 1970, since which redacted text may be in the file of a large store. */
#define FACT_STORE_PURGE_SINCE "store-purge-since"
/* A position in this node's log (store/upkeep/lost_recipients.h). */
#define FACT_RECIPIENTS_UNTIL "recipients-until"
/* In a backup: rows that were still in the journal (journal_rows.h). */
#define FACT_JOURNAL_ROWS "journal-rows"
/* The last edit or undo, by its position among the actions, that private data have followed. */
#define FACT_FOLLOWED_UP "followed-up"
/* The check value of the key that encrypts this database's rows (key_check.h). */
#define FACT_HASH_KEY "hash-key"

/* All three return 1, 0 if the fact is absent, or -1. An absent number is 0. */
int fact_get_number(struct private_db *db, const char *name, int64_t *out, struct fault *f);
int fact_get_text(struct private_db *db, const char *name, struct buffer *out, struct fault *f);
/* Writes "" if the fact is absent, unreadable or too long. */
int fact_get_string(struct private_db *db, const char *name, char *out, size_t size,
		    struct fault *f);

int fact_set_number(struct private_db *db, const char *name, int64_t value, struct fault *f);
int fact_set_text(struct private_db *db, const char *name, struct span value, struct fault *f);
/* For bookkeeping, like sql_note(). */
int fact_note_number(struct private_db *db, const char *name, int64_t value, struct fault *f);
int fact_delete(struct private_db *db, const char *name, struct fault *f);

#endif
