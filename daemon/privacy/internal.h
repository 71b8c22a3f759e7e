/* This is the state of the subsystem, and what its files share. No other directory includes it. */
#ifndef TRAC_PRIVACY_INTERNAL_H
#define TRAC_PRIVACY_INTERNAL_H

#include "daemon/privacy/privacy.h"

struct privacy {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct privatedb *privatedb;
	struct record *record;
	const struct settings *settings;
	struct store *store;
	struct registry *registry;
	const struct own_log *own;

	struct commitments *commitments;
	struct copies *copies;
	struct eraser *eraser; /* These two are NULL until trac erase needs them. */
	struct erased *erased;
	int64_t clear_again_ms; /* The store is not compacted before this time. */
	int64_t linked_text;    /* serial_links.c has examined the texts up to this row. */
	struct {
		uint64_t next_number; /* The next event with removals gets it. */
		int64_t stored;       /* This counts the removals in the private database. */
		bool has_run, is_settled;
		bool waits; /* The log of this node has not come back yet. */
		struct job retry;
	} replay;
};

struct renamed_link;

struct renamed {
	unsigned count, room;
	struct renamed_link *at; /* owned; free() */
};
#define TOKEN_SIZE 16
#define COMMITMENT_SIZE 32

/* An event and its commitment. */
struct tied {
	uint8_t event[EVENT_ID_SIZE];
	uint8_t commitment[COMMITMENT_SIZE];
};

/* --- eraser.c --- */

void eraser_destroy(struct privacy *self);
/* Redacts the texts of a standalone log whose alias passes the test. */
typedef bool removed_test(void *ctx, const char *alias);
int eraser_repeat(struct privacy *self, removed_test *is_removed, void *ctx, struct fault *f);

/* --- copies.c --- */

void copies_create(struct privacy *self);
void copies_destroy(struct privacy *self);
/* Copies were recorded. */
void copies_soon(struct privacy *self);
/* With the setting move_hand_overs: records copies of own events without their households
 * (proto/redaction/recipient.h), a run at a time. */
void copies_move_households(struct privacy *self);

/* --- renamed.c --- */

/* Notes that this identifier is about the same as lost. scope: its maker, or who gave the label.
 * Both are known to the hub by what lost says. */
void renamed_add(struct privacy *self, struct txn *t, const char *value, const char *scope,
		 const struct ident *lost, struct renamed *r);
/* Records what was noted. No transaction may be open. */
int renamed_record(struct privacy *self, const struct renamed *r, struct fault *f);
/* Looks whether new events say what was erased. */
void renamed_link_new(struct privacy *self);

/* --- serial_links.c --- */

/* Examines the next typed texts, and starts again after the last one. */
void serial_links_continue(struct privacy *self);

/* --- purge.c --- */

/* True during the night at that offset from UTC, or if a night has ended since `since_ms`. */
bool purge_is_due(int64_t since_ms, int64_t now_ms, int zone_minutes);
/* Does the next step. No transaction may be open. */
void purge_continue(struct privacy *self);

/* --- replay.c --- */

/* Call it regularly, and after a removal. It is cheap if nothing has changed. No transaction may be
 * open. */
void replay_reconcile(struct privacy *self);

/* --- commitments.c --- */

int commitments_create(struct privacy *self, struct fault *f);
void commitments_destroy(struct privacy *self);
/* Creates a token without keys. */
int commitments_draw(struct privacy *self, uint8_t token[TOKEN_SIZE], struct fault *f);
/* Makes the commitment of a token of this node for one event. The key is on disk when this returns
 * 0. The same event gives the same commitment again. */
int commitments_make(struct privacy *self, const uint8_t token[TOKEN_SIZE], struct tied *t,
		     struct fault *f);
/* Lists the events of a token, at most room. Returns their number, or -1. */
int commitments_list(const struct privacy *self, const uint8_t token[TOKEN_SIZE], struct tied *out,
		     unsigned room, struct fault *f);
/* Destroys the keys of a token. Returns their number, or -1. */
int commitments_forget(struct privacy *self, const uint8_t token[TOKEN_SIZE], struct fault *f);

#endif
