/* This is the state of the subsystem, and what its files share. No other directory includes it. */
#ifndef TRAC_PRIVATEDB_INTERNAL_H
#define TRAC_PRIVATEDB_INTERNAL_H

#include "daemon/privatedb/privatedb.h"
#include "proto/event/erases.h"
#include "proto/event/event.h"
#include "proto/note/secret.h"
#include "store/derived/index.h"
#include "store/private/db.h"
#include "store/private/recipients.h"

struct privatedb {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	const struct settings *settings;
	struct store *store;
	struct registry *registry;
	const struct own_log *own;

	struct connection *connection;
	struct texts *texts;
	char uncoded_lot[TEXT_MAX + 1]; /* This lot was last found to have no code. */
	struct hash kept;               /* The last extracted event borrows it. */
	struct buffer staged; /* These are the rows of the events that wait for the journal. */
	int64_t since_ms;     /* This caches FACT_HOUSEHOLDS_SINCE, or is 0. */
	struct fault unsaved; /* This is why recipients_save() has last failed. */
};

/* --- privatedb.c --- */

/* Returns false if that key has no text. It rarely needs a query, as only tracd adds texts. */
bool connection_may_have_text(struct privatedb *self, const char *key);
/* Notes that no recipient of a committed event is lost. Call it before deleting one on purpose. */
void connection_confirm_recipients(struct privatedb *self);

/* --- recipients.c --- */

/* For struct migration: stores an encrypted row of an older version. */
int recipients_import(void *privatedb, struct private_db *db, struct span sealed, struct fault *f);
/* Computes the search keys of all rows, if a repair has dropped them. */
int recipients_reindex(struct privatedb *self, struct private_db *db, struct fault *f);

/* --- digests.c --- */

/* The key of a normalised identifier, and that of a folded word. */
int32_t search_key_of_device(const struct privatedb *self, const char *value);
int32_t search_key_of_word(const struct privatedb *self, const char *word);
/* Adds all keys of an event to the row that recipient_put() has just stored for it. */
int search_keys_add(const struct privatedb *self, struct private_db *db, int64_t row, Trac__Event e,
		    struct fault *f);

/* --- requests.c --- */

/* Adds the step of a new event, as it was typed, if it opens a request or names a known one. */
int requests_follow(struct private_db *db, const Trac__Event *typed, struct fault *f);
bool requests_are_concerned(const Trac__Event *typed);
/* Applies a new correction. */
int requests_follow_correction(struct privatedb *self, const Trac__Event *correction,
			       struct fault *f);
/* Deletes the texts about the household of a request or of a hand-over. */
int requests_forget_household(struct private_db *db, const Trac__Event *typed, struct fault *f);
/* Deletes the name of a hand-over's recipient from the reservations of its device. If it
 * names nobody, deletes all their names. */
int reservations_forget(struct private_db *db, const Trac__Event *typed, struct fault *f);
/* Gives the name back if the correction undoes a hand-over. */
int reservations_undo(struct privatedb *self, const Trac__Corrected *correction, struct fault *f);

#endif
