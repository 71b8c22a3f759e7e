/*
 * The Want messages that await their frames: at most WANTS_MAX on each connection.
 *
 * A want is repeated on a connection only if the peer has *withheld* the frame, that is, has
 * answered a later ping without it. A connection on which nothing moves is merely *stalled*. A want
 * keeps its slot until the frame arrives or is withheld, even if the frame is no longer *needed*.
 */
#ifndef TRAC_GOSSIP_WANTS_H
#define TRAC_GOSSIP_WANTS_H

#include "daemon/gossip/connection.h"

/* The time without progress after which a request has failed. */
#define WANTS_TIMEOUT_MS 5000

struct want {
	uint32_t row;
	uint64_t start, end, tree_size;
	int64_t sent_ms;
	bool is_needed;
};

struct wants *wants_create(struct context *ctx);
void wants_attach(const struct context *ctx, struct connection *c);

/* Requests entries of a log's target checkpoint. Returns false if no slot is free. */
bool wants_send(struct wants *w, struct connection *c, uint32_t row, uint64_t start, uint64_t end);
/* Marks all wants of a log as no longer needed. */
void wants_cancel_log(struct wants *w, uint32_t row);

/* Each of these removes one want and copies it to `out`, or returns false if there is none. */
bool wants_remove_answered(struct wants *w, struct connection *c, const struct gossip *frame,
			   struct want *out);
bool wants_remove_refused(struct wants *w, struct connection *c, uint32_t row, uint64_t tree_size,
			  struct want *out);
bool wants_remove_withheld(struct wants *w, struct connection *c, struct want *out);
bool wants_remove_any(struct wants *w, struct connection *c, struct want *out);

/* Returns true if a frame without a want may answer a want that was abandoned as withheld. Each
 * abandoned want excuses one frame. */
bool wants_excuse_frame(struct connection *c);
/* Counts that the peer has withheld needed frames. */
void wants_count_failure(struct wants *w, struct connection *c);
/* Pings the peer if frames are overdue. Returns true if the connection has begun or ceased to be
 * stalled. */
bool wants_check_progress(struct wants *w, struct connection *c);
/* Returns when a want may be withheld, or progress must be checked. */
int64_t wants_due_ms(const struct connection *c);

/* Returns the want in a slot from 0 to WANTS_MAX - 1, or NULL if the slot is free. */
const struct want *wants_at(const struct connection *c, unsigned slot);
unsigned wants_count(const struct connection *c);
unsigned wants_count_needed(const struct wants *w, uint32_t row);
/* Returns the number of failures since the last frame, and the time of that frame. */
unsigned wants_failures(const struct connection *c);
int64_t wants_progress_ms(const struct connection *c);
bool wants_is_stalled(const struct connection *c);

#endif
