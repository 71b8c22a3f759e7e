/* This is the state of the subsystem, and what its files share. No other directory includes it. */
#ifndef TRAC_RECORD_INTERNAL_H
#define TRAC_RECORD_INTERNAL_H

#include "daemon/record/record.h"
#include "proto/event/event.h"
#include "proto/history/history.h"
#include "proto/wire/control.pb-c.h"

struct cosigned_times {
	unsigned count;
	struct {
		uint8_t key[4]; /* This is the key id in the hub's signature lines. */
		int64_t ms;
	} hub[COSIGNERS_MAX];
};

struct deliveries {
	struct job job;
	unsigned count, capacity;
	int64_t *next; /* the first unread entry of each log, from log 1 on */
};

struct record {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct privatedb *privatedb;
	const struct settings *settings;
	struct store *store;
	struct registry *registry;
	const struct own_log *own;

	struct recorder *recorder;
	struct clock_watch *clock;
	struct cosigned_times cosigned;
	struct deliveries deliveries;
};

/* The same for a part that ends early, without a refusal, once it has that many recipients.
 * A part never ends inside an action. */
struct recorder_part {
	unsigned first, count, recipients;
	uint64_t checked_size; /* that of the request, or the size after the previous part */
};

/* --- recorder.c --- */

void recorder_create(struct record *self);
void recorder_destroy(struct record *self);
/* Appends the waiting events to the ledger, and answers their requests. */
void recorder_flush(struct record *self);
void recorder_add_part(struct record *self, const Trac__AppendRequest *a, struct recorder_part part,
		       recorder_done *done, void *ctx);
/* These describe the events that wait for the next commit. A retry has no bytes. */
unsigned recorder_count(const struct record *self);
struct span recorder_event(const struct record *self, unsigned i);
bool recorder_has_announcement(const struct record *self);

/* --- retry.c --- */

/*
 * Returns 0 if `sent` repeats the entry with the same id, whose position in this node's log is
 * `index`. Otherwise fails with event_id_reused (proto/event/id.h). `given` is a set of Given bits
 * (control.proto). The texts of `sent` may be modified.
 */
int retry_check(struct record *self, Trac__Event *sent, unsigned given, struct span entry,
		uint64_t index, struct fault *f);

/* --- prepare.c --- */

/* Adds stored events to a history. */
void add_found_events(struct record *self, struct txn *t, const struct found *found,
		      struct history *h);
/* Returns true if the event can change which hand-overs were delivery errors. */
bool may_change_delivery(const Trac__Event *e);
/* Returns true if the event could pass an agreement on, or could inherit one. */
bool agreement_is_announced(const Trac__Event *e);
bool agreement_is_awaited(const Trac__Event *e);
/*
 * After a restore, a stored reference such as "alpha/12" can name another event, and a correction
 * that cites it would cancel that one. FAULT_INPUT: the event is a correction that has identifiers,
 * and none of them belongs to the device of its target. Call it after prepare_event(), so that
 * identifiers have the codes that the log has.
 */
int corrections_check(struct record *self, struct txn *t, const Trac__Event *e, struct fault *f);
/*
 * Changes an event that nobody has recorded yet, so that it says only what may leave the workshop,
 * and writes the rest to the private database. Call it after privatedb_begin_event().
 * changed: whether it did; the event is packed anew then.
 * What it puts into the event is valid until the next call. The same event may come again, after a
 * commit that failed: it gets the same codes, and its new row of recipients replaces
 * the earlier one. no_names: as record_add() has it.
 * Returns 1 if a recipient was taken out, otherwise 0, or -1.
 */
int prepare_event(struct record *self, struct txn *reader, Trac__Event *e, bool no_names,
		  bool *changed, struct fault *f);

/* --- deliveries.c --- */

void deliveries_start(struct record *self);
void deliveries_stop(struct record *self);
/* Has the new entries of other members read. Call it after each commit. */
void deliveries_schedule(struct record *self);

/* --- clock_watch.c --- */

void clock_watch_create(struct record *self, struct txn *t);
void clock_watch_destroy(struct record *self);
void clock_watch_note_event(struct record *self, int64_t recorded_ms);
/* Notes the last event of that log, which must belong to this node. */
void clock_watch_read_log(struct record *self, struct txn *t, uint32_t log);
/* Fails if no event may take its date from the clock now. */
int clock_watch_check(struct record *self, struct fault *f);

#endif
