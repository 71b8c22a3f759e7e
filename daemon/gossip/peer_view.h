/*
 * What each peer knows of each log, according to the messages that were exchanged with it. The view
 * needs 25 bytes for each connection and log.
 */
#ifndef TRAC_GOSSIP_PEER_VIEW_H
#define TRAC_GOSSIP_PEER_VIEW_H

#include "daemon/gossip/connection.h"

struct peer_log {
	uint64_t seen, held, cosigners; /* as in struct gossip_log_state */
};

/* Creates the state that outlives the connections: the part of the own log that each member has
 * reported to hold. */
struct peer_views *peer_view_create(struct context *ctx);
void peer_view_attach(struct connection *c);
void peer_view_detach(struct connection *c);

/* Records that the peer is asked for its summary. Returns false if it still owes an answer. */
bool peer_view_begin_inquiry(struct connection *c);
/* Forgets everything about a peer, before its summary is recorded item by item. */
void peer_view_begin_summary(struct peer_views *v, struct connection *c);
void peer_view_record_summary(struct peer_views *v, struct connection *c, uint32_t row,
			      const struct log_size *theirs);
/* Records that the peer's digest equals this node's, so that both nodes have the same summary. */
void peer_view_record_equal(struct peer_views *v, struct connection *c);
/* Records a checkpoint that the peer has sent, with the number of entries that it holds. */
void peer_view_record_received(struct peer_views *v, struct connection *c, uint32_t row,
			       struct peer_log checkpoint);
/* Records that this node has sent its checkpoint of a log. */
void peer_view_record_sent(struct peer_views *v, struct connection *c, uint32_t row);
/* Records that the peer has evidence of a fork with at least this level. */
void peer_view_record_fork(struct peer_views *v, struct connection *c, uint32_t row,
			   uint64_t level);
/* Forgets the evidence of all peers about a log whose fork has ended. */
void peer_view_forget_fork(struct peer_views *v, uint32_t row);
/* Records the time at which the peer's reports stopped being current. */
void peer_view_record_end(struct peer_views *v, const struct connection *c, int64_t at_ms);

struct peer_log peer_view_get(const struct connection *c, uint32_t row);
/* Returns when the peer last reported on all its logs, or NEVER. */
int64_t peer_view_compared_ms(const struct connection *c);
/* Returns true if the peer wants the checkpoints of a log: all logs, or those of its summary. */
bool peer_view_follows(const struct connection *c, uint32_t row);
/* Returns true if the peer has the advertised checkpoint, but not all of its cosignatures. */
bool peer_view_lacks_cosignatures(const struct connection *c, uint32_t row,
				  const struct log_size *ours);
/* Returns true if the peer is known to have no evidence of this level. */
bool peer_view_lacks_evidence(const struct connection *c, uint32_t row, uint64_t level);
struct gossip_copies peer_view_copies(const struct peer_views *v, uint32_t member);

#endif
