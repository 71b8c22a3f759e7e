/*
 * Sends Summary messages. Each hello message begins an *exchange*, in which each side sends its
 * summary at most once: first the side that finds a different digest, and then the other in reply.
 */
#ifndef TRAC_GOSSIP_SUMMARY_H
#define TRAC_GOSSIP_SUMMARY_H

#include "daemon/gossip/log_scope.h"

void summary_attach(struct connection *c);

void summary_begin_exchange(struct connection *c);
/* Returns true if summaries for this peer list only some logs, so that digests cannot be
 * compared. */
bool summary_is_partial(const struct log_scope *scope, const struct connection *c);

/* Sends the summary now, or at summary_due_ms() if the rate limit is reached. */
void summary_send(struct context *ctx, const struct log_scope *scope, struct connection *c);
/* Sends the summary unless it has been sent in this exchange. */
void summary_reply(struct context *ctx, const struct log_scope *scope, struct connection *c);
int64_t summary_due_ms(const struct connection *c);

/* Records that the peer has mentioned a log or a key that the local member log lacks. */
void summary_note_unknown(struct connection *c);
/* Call it when the member log has grown. Sends a summary if summary_note_unknown() has marked the
 * peer, so that the peer repeats the ignored messages. */
void summary_retry_unknown(struct context *ctx, const struct log_scope *scope,
			   struct connection *c);

#endif
