/* This is the state of the subsystem, and what its files share. No other directory includes it. */
#ifndef TRAC_PRIVATEDB_INTERNAL_H
#define TRAC_PRIVATEDB_INTERNAL_H

#include "daemon/privatedb/privatedb.h"
#include "proto/event/event.h"
#include "proto/note/secret.h"
#include "proto/redaction/erases.h"
#include "store/index/index.h"
#include "store/private/db.h"
#include "store/private/journal_rows.h"

/* The size of the largest encrypted row. */
#define SEALED_MAX (HASH_KEY_INPUT_SIZE + ENTRY_SIZE_MAX)

/* The new action that is being prepared. */
struct staging {
	const uint8_t *id; /* That of its current event, or NULL between actions. */
	size_t start;      /* The offset of its first staged row. */
	enum { STAGING_UNCHANGED, STAGING_TRANSACTION, STAGING_SAVEPOINT } has_begun;
};

struct privatedb {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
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
	/* The cached answer of privatedb_may_have_cancelled_step(). */
	enum { CANCELLED_UNKNOWN, CANCELLED_NONE, CANCELLED_SOME } cancelled_steps;
	struct fault unsaved; /* This is why privatedb_save_rows() has last failed. */
	bool must_redo; /* The database may lack other changes of the journal than recipients. */
	struct staging event;
};

/* --- privatedb.c --- */

/* Returns false if that key has no text. It rarely needs a query, as only tracd adds texts. */
bool connection_may_have_text(struct privatedb *self, const char *key);
/* Notes that no recipient of a committed event is lost. Call it before deleting one on purpose. */
void connection_confirm_recipients(struct privatedb *self);
/* Keeps the changes of the event if `rc` is not negative, and otherwise rolls them back. */
int connection_end_event(struct privatedb *self, int rc, struct fault *f);

/* --- unsaved.c --- */

/* These three stage a row for the new event. They do nothing between events. */
void unsaved_stage(struct privatedb *self, uint16_t tag, struct span bytes);
int unsaved_stage_secret(struct privatedb *self, uint16_t tag, const struct buffer *plain,
			 struct fault *f);
int unsaved_stage_text(struct privatedb *self, const char *key, const char *text, struct fault *f);
/* Returns the encrypted recipient of a staged or journaled event, or an empty span. */
struct span unsaved_find_recipient(const struct privatedb *self, const uint8_t id[EVENT_ID_SIZE]);
/* Appends the recipients of the journal to a list of saved ones. They have no search keys yet, so
 * each is a candidate, unless `id` selects one. */
void unsaved_list_recipients(const struct privatedb *self, const uint8_t *id,
			     struct recipient_list *out);
/* Applies the rows that a backup has taken from the journal. */
int unsaved_apply_restored(struct privatedb *self, struct private_db *db, struct fault *f);

/* --- private_data.c --- */

int private_data_store(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
		       const Trac__PrivateData *data, struct fault *f);
int placements_follow_correction(struct privatedb *self, const Trac__Event *correction,
				 struct fault *f);
/* Deletes the name of a hand-over's recipient from the reservations of its device. If it
 * names nobody, deletes all their names. */
int reservations_forget(struct private_db *db, const Trac__Event *typed, struct fault *f);
/* Gives the name back if the undone event is a hand-over. An unreadable row is skipped. */
int reservations_undo(struct privatedb *self, const uint8_t target[EVENT_ID_SIZE], struct fault *f);

/* --- recipients.c --- */

/* Notes that households stay out of the log from now on. */
int recipients_note_private(struct privatedb *self, struct fault *f);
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
int requests_follow(struct privatedb *self, struct private_db *db, const Trac__Event *typed,
		    struct fault *f);
bool requests_are_concerned(const Trac__Event *typed);
/* Applies a new correction to requests and reservations. */
int requests_follow_correction(struct privatedb *self, const Trac__Event *correction,
			       struct fault *f);
/* Applies an event that corrects, undoes or returns the target, as the tag says. */
int requests_apply_link(struct privatedb *self, uint16_t tag, const uint8_t target[EVENT_ID_SIZE],
			const uint8_t event[EVENT_ID_SIZE], struct fault *f);
/* Deletes the texts about the household of a request or of a hand-over. */
int requests_forget_household(struct private_db *db, const Trac__Event *typed, struct fault *f);
/* The same, if the hand-over's request has a misspelling of that name. */
int requests_forget_spelling(struct private_db *db, const Trac__Event *typed, const char *name,
			     struct fault *f);
/* Removes the request from a hand-over that is about to be counted, unless it is the one that has
 * met this request. It sets the fault only if it fails. */
void requests_drop_unmet(struct privatedb *self, Trac__Event *typed, struct fault *f);

#endif
