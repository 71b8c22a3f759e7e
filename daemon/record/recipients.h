/*
 * Who received a device. This part of an event (proto/event/recipient.h) enters no log. The private
 * database has each such event as it was typed, encrypted with a key of this home, and committed
 * before the log has the event. Nothing of it enters the store, whose copies travel.
 */
#ifndef TRAC_RECORD_RECIPIENTS_H
#define TRAC_RECORD_RECIPIENTS_H

#include "daemon/node.h"
#include "store/derived/index.h"
#include "store/private/recipients.h"

/* Since when households stay out of the log, in ms since 1970; 0: they do not yet. */
int64_t recipients_since(const struct node *n);
/* The month of an event, as rows have it. */
unsigned recipients_month(const Trac__Event *e);
/* Finds an own event, in whichever of the own logs it is; not its copy, until it is emptied. */
bool recipients_logged(struct node *n, struct txn *t, const uint8_t id[EVENT_ID_SIZE],
		       struct position *at);

/* --- reading --- */

/* Both append candidates to a list: the rows that may concern a normalised identifier, and those
 * that may contain all words of a name. Decrypt a row to be sure. */
int recipients_of_device(struct node *n, const char *value, struct recipient_list *out,
			 struct fault *f);
int recipients_of_name(struct node *n, const char *name, struct recipient_list *out,
		       struct fault *f);

/* Decrypts the row of an event, for unpack_free(). NULL with FAULT_ABSENT: there is no such row, or
 * another key has encrypted it. */
Trac__Recipient *recipients_open(struct node *n, const uint8_t id[EVENT_ID_SIZE], struct fault *f);
/* The event of a row as it was typed, for unpack_free(). */
Trac__Event *recipients_event(const Trac__Recipient *row, struct fault *f);
/* Both steps in one. Returns 1, 0 if there is no row, or -1. is_leaving may be NULL. */
int recipients_read(struct node *n, const uint8_t id[EVENT_ID_SIZE], Trac__Event **typed,
		    bool *is_leaving, struct fault *f);

/* For struct figures_rules. A result borrows from e, and is wrong if `fault` is set afterwards. */
struct recipients_reader {
	struct node *node;
	struct fault fault;
};
Trac__Event *recipients_whole(void *reader, const Trac__Event *e);

/* --- writing; private_data_commit() must follow --- */

/* Stores an event that is to be recorded, and takes out of e what stays here (hand_overs_stay()).
 * Returns 1: e has changed; what it has got is valid until the next call. */
int recipients_keep(struct node *n, struct txn *t, Trac__Event *e, struct fault *f);
/* The same for an event of the log that still contains its household. */
int recipients_move(struct node *n, Trac__Event *e, struct fault *f);
/* Stores an event in place of its row. */
int recipients_replace(struct node *n, const Trac__Event *typed, bool is_leaving, struct fault *f);
/* Removes the name from an event's row, if there is one. The rest is no longer shown, and is
 * deleted once its month has been reported. */
int recipients_hide(struct node *n, const uint8_t id[EVENT_ID_SIZE], struct fault *f);
/* The same, with a record by which a restore repeats it. */
int recipients_let_go(struct node *n, const uint8_t id[EVENT_ID_SIZE], struct fault *f);
/* Replaces each text in which the name occurs with its alias, in all rows. */
int recipients_erase(struct node *n, const char *name, struct fault *f);
int recipients_forget(struct node *n, const uint8_t id[EVENT_ID_SIZE], struct fault *f);

/* For struct migration: stores an encrypted row of an older version. */
int recipients_import(void *node, struct private_db *db, struct span sealed, struct fault *f);
/* Computes the search keys of all rows, if a repair has dropped them. */
int recipients_reindex(struct node *n, struct private_db *db, struct fault *f);

#endif
