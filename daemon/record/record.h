/*
 * Recording: turns the events of clients, and of tracd itself, into entries of this node's log.
 *
 * It owns the batch that waits for the next flush, and the check of this machine's clock. It
 * validates each event, has its private part removed, and adds a salt.
 *
 * Invariants:
 * - A request is answered only after its events are durable.
 * - An id is recorded once. A retry gets the position of the first event, and another event with
 *   the same id is refused.
 * - No client waits for another. An event is refused if an entry that its client has not seen
 *   concerns it, and the client then checks it again.
 * - While the clock is known to be wrong, no event takes its date from it.
 *
 * Threads: only the event loop may call these functions.
 */
#ifndef TRAC_RECORD_RECORD_H
#define TRAC_RECORD_RECORD_H

#include "daemon/keys/keys.h"
#include "daemon/ledger/ledger.h"
#include "daemon/privatedb/privatedb.h"
#include "daemon/replication/replication.h"
#include "daemon/runtime/runtime.h"

struct record;

struct record_dependencies {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct privatedb *privatedb;
};

struct record *record_create(const struct record_dependencies *d, struct fault *f);
void record_destroy(struct record *self);

/* --- handlers of requests (daemon/server/requests.c). Each writes one packed Reply. --- */

typedef void record_handler(struct record *self, const Trac__Request *q, struct buffer *b);
/* Returns the ids of events that are derived from their content, and which of them are recorded. */
record_handler record_answer_ids;

/* --- events of clients --- */

struct recorded {
	unsigned count;        /* So many events were accepted, from the start of the request. */
	const uint64_t *index; /* These are their positions, borrowed for the call. */
	unsigned repeated;     /* The log already had so many of them. */
	uint64_t log_size;     /* It includes them, but no event of a later request. */
	const struct fault *refusal; /* This is why the next event was refused, or NULL. */
};
typedef void recorder_done(void *ctx, const struct recorded *r);
/* Writes the packed Reply to an AppendRequest. */
void record_write_reply(const struct recorded *r, struct buffer *b);

/* Queues at most COMMIT_EVENTS_MAX events, which are copied. done() is called once they are
 * durable, unless the request is cancelled or tracd stops. */
void record_add(struct record *self, const Trac__AppendRequest *a, unsigned first, unsigned count,
		recorder_done *done, void *ctx);
/* Answers as record_add() would, but at once, and stores nothing. No other request may be
 * waiting. */
void record_dry_run(struct record *self, const Trac__AppendRequest *a, recorder_done *done,
		    void *ctx);
/* Cancels the answer to a client that has left. Its events are still recorded. */
void record_cancel(struct record *self, void *ctx);
/* Returns true if this node has recorded the event, and writes its position. */
bool record_find_event(struct record *self, struct txn *t, const uint8_t id[EVENT_ID_SIZE],
		       uint64_t *index);

/* A batch of this size may be recorded in parts, so that other clients are answered in between. A
 * smaller one may be a single action, and is committed as a whole. */
#define PACED_EVENTS_MIN 1000
/* Records the batch of an AppendRequest in parts, and makes the call pending. If the call is
 * cancelled, the parts that have not begun are not recorded. */
void record_start_paced(struct record *self, struct call *c);

/* --- events of tracd itself --- */

/* Adds the times, the commune, a salt and, if it has none, an id. Then it commits the event. */
int record_own_event(struct record *self, Trac__Event *e, struct fault *f);
/* The same without the commit. */
int record_pack_own_event(struct record *self, const Trac__Event *draft, struct buffer *b,
			  struct fault *f);
/* Records packed events in a commit of their own. */
int record_own_entries(struct record *self, const struct span *entry, unsigned count,
		       struct fault *f);
/* Appends the field "salt" to a packed event of that size. */
int record_add_salt(size_t size, struct buffer *b, struct fault *f);

/* --- the clock --- */

/* Raises or clears the alert about a wrong clock, and asks the servers for their time if due. */
void record_check_clock(struct record *self);
/* Returns true if a request should wait briefly, because the servers are being asked for their time
 * and the answer depends on it. Call it again until it returns false. The request either signs a
 * dated document, or records events. */
bool record_awaits_clock(struct record *self, bool signs, int64_t waited_ms);
/* The administrator states that the clock is right. This overrides all evidence until it jumps. */
void record_confirm_clock(struct record *self);
/* Returns when that hub last cosigned a stored log, or 0. */
int64_t record_last_cosigned_ms(const struct record *self, const struct member *hub);
void record_fill_clock_status(const struct record *self, Trac__StatusReply *s);

#endif
