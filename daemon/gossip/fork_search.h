/*
 * Finds the common prefix of a forked log's two branches, and limits the evidence from peers.
 *
 * The node bisects with Prove messages to a peer that holds the other branch. The last proof is
 * added to the evidence, which then shows which entries are beyond doubt.
 */
#ifndef TRAC_GOSSIP_FORK_SEARCH_H
#define TRAC_GOSSIP_FORK_SEARCH_H

#include "daemon/gossip/connection.h"

struct fork_search *fork_search_create(struct context *ctx);

/* Call it after log_table_update(). */
void fork_search_handle_change(struct fork_search *s, uint32_t row,
			       const struct gossip_log_state *before);
/* Returns true if evidence of this level improves on the stored evidence, and the log's limit on
 * evidence is not reached. */
bool fork_search_accepts_evidence(const struct fork_search *s, uint32_t row, uint64_t level);

/* These handle GOSSIP_ON_FORK and GOSSIP_ON_COMPARED. */
void fork_search_begin(struct fork_search *s, uint32_t row, const struct gossip_event *event);
void fork_search_continue(struct fork_search *s, uint32_t row, const struct gossip_event *event);
/* Handles the Proof that answers a Prove. */
void fork_search_receive_proof(struct fork_search *s, const struct connection *c,
			       const struct gossip *proof);
/* Asks this peer about every fork whose common prefix is still unknown. */
void fork_search_retry(struct fork_search *s, const struct connection *c);
/* Asks the host to compare the branches of each forked log whose two branches are now stored. */
void fork_search_run(struct fork_search *s);

#endif
