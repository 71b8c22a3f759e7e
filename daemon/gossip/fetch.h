/*
 * Fetches the missing entries of each log's target checkpoint.
 *
 * A log is fetched from one connection at a time, its *source*, so that its frames arrive in order.
 * The member log comes first. The other logs share the slots of a connection in turns. Events only
 * mark the plan as outdated; fetch_plan() sends the requests at the end of the step.
 */
#ifndef TRAC_GOSSIP_FETCH_H
#define TRAC_GOSSIP_FETCH_H

#include "daemon/gossip/log_scope.h"
#include "daemon/gossip/own_log.h"
#include "daemon/gossip/wants.h"

struct fetcher *fetch_create(struct context *ctx, struct wants *wants,
			     const struct log_scope *scope, const struct own_log_machine *own);

/* --- changes of logs --- */

void fetch_invalidate_plan(struct fetcher *f);
/* Call it after log_table_update(). */
void fetch_handle_change(struct fetcher *f, uint32_t row, const struct gossip_log_state *before);
/* Cancels the wants of a log, and restarts at its first missing entry. */
void fetch_restart(struct fetcher *f, uint32_t row);
/* The same after a frame that did not fit: later, and preferably from another connection. */
void fetch_restart_elsewhere(struct fetcher *f, uint32_t row, uint32_t connection);

/* --- messages and connections --- */

/* Records that a peer has advertised a log, so that a source may exist now. */
void fetch_note_offer(struct fetcher *f, uint32_t row);
/* Prefers this peer if it holds the wanted entries of a fork's second branch. */
void fetch_note_branch(struct fetcher *f, const struct connection *c, uint32_t row, uint64_t held);
/* Returns -1 if the frame was not requested, and the connection must be closed. */
int fetch_receive_frame(struct fetcher *f, struct connection *c, const struct gossip *frame,
			struct fault *error);
/* Handles a Proof that a peer has sent instead of a frame, because the peer has another tree. */
void fetch_receive_refusal(struct fetcher *f, struct connection *c, const struct gossip *proof);
/* Abandons the wants whose frames were withheld, and detects a stall. */
void fetch_check_connection(struct fetcher *f, struct connection *c);
/* Call it when a connection ends. */
void fetch_release(struct fetcher *f, struct connection *c);

/* --- planning --- */

void fetch_tick(struct fetcher *f);
/* Sends wants if the plan is outdated. Returns when a tick is needed. */
int64_t fetch_plan(struct fetcher *f);

#endif
