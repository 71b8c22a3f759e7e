/*
 * Records events of clients in groups. All requests that are waiting when the loop becomes idle
 * share one transaction, and each is answered when that is durable. If the log already has an event
 * with the same id, the answer is the position of that event, or a refusal (retry.h).
 */
#ifndef TRAC_RECORD_RECORDER_H
#define TRAC_RECORD_RECORDER_H

#include "daemon/node.h"
#include "proto/wire/control.pb-c.h"

/* The result of one request. */
struct recorded {
	unsigned count;              /* events accepted, from the start of the request */
	const uint64_t *index;       /* their positions; borrowed for the call */
	unsigned repeated;           /* how many of them the log already had */
	const struct fault *refusal; /* why the next event was refused; NULL: none was */
};

typedef void recorder_done(void *ctx, const struct recorded *r);

int recorder_create(struct node *n, struct fault *f);
void recorder_destroy(struct node *n);

/* Queues at most COMMIT_EVENTS_MAX events of a request, which are copied. done is called once,
 * after the commit. It is not called if the request is cancelled or tracd stops; the connection
 * ends then, and trac repeats the request to the next tracd. */
void recorder_add(struct node *n, const Trac__AppendRequest *a, unsigned first, unsigned count,
		  recorder_done *done, void *ctx);
/* The same for a part that ends early, without a refusal, once it has that many recipients. */
struct recorder_part {
	unsigned first, count, recipients;
};
void recorder_add_part(struct node *n, const Trac__AppendRequest *a, struct recorder_part part,
		       recorder_done *done, void *ctx);
/* Answers a request as recorder_add() would, but at once, and stores nothing. No other request may
 * be waiting. */
void recorder_try(struct node *n, const Trac__AppendRequest *a, recorder_done *done, void *ctx);
/* Whether a request waits for the next commit. */
bool recorder_is_waiting(const struct node *n);
/* These describe the events that wait for the next commit. A retry has no bytes. */
unsigned recorder_count(const struct node *n);
struct span recorder_event(const struct node *n, unsigned i);
bool recorder_has_announcement(const struct node *n);
/* Cancels the answer, because the client is gone. Its events are recorded nevertheless. */
void recorder_cancel(struct node *n, void *ctx);

/* Appends the field "salt" to an event that this node makes itself, whose packed fields have this
 * size. -1: they leave no room, or there are no random bytes. */
int recorder_salt(size_t size, struct buffer *b, struct fault *f);

/* Records what the node itself has to say, such as the word of a hub. e gets times, commune and
 * salt here, and an id unless it has one. */
int recorder_say(struct node *n, Trac__Event *e, struct fault *f);
/* The same, but only packs it, for recorder_own(). */
int recorder_pack(struct node *n, Trac__Event *e, struct buffer *b, struct fault *f);

/* Records events that this node makes itself, salted, in a commit of their own. */
int recorder_own(struct node *n, const struct span *entry, unsigned count, struct fault *f);

/* The steps of a commit, called by daemon/record/writer.c. The first appends the waiting events to
 * the open transaction. The second answers the requests after the commit; failure: why it failed,
 * or NULL. The third empties the batch. */
int recorder_append(struct node *n, struct fault *f);
void recorder_answer(struct node *n, const struct fault *failure);
void recorder_reset(struct node *n);
/* Until the reset: the keys (event_keys_write()) of the event that was appended to that log at
 * that index; false: it was not. Borrowed. */
bool recorder_keys(const struct node *n, uint32_t log, uint64_t index, struct span *keys);

#endif
