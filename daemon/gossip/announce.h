/*
 * Sends checkpoints and evidence of forks to the peers that lack them.
 *
 * A new checkpoint goes to a few random peers at once, so that it crosses the network in few hops.
 * The checkpoint is *owed* to the other peers, which receive it a moment later, when one message
 * may replace several.
 */
#ifndef TRAC_GOSSIP_ANNOUNCE_H
#define TRAC_GOSSIP_ANNOUNCE_H

#include "daemon/gossip/peer_view.h"

struct announcer *announce_create(struct context *ctx, struct peer_views *views);
void announce_attach(struct connection *c);
void announce_detach(struct connection *c);

/* Resets the budget of checkpoints that one step may send. */
void announce_begin_step(struct announcer *a);

/* Announces a log whose proved checkpoint has grown, or has gained cosignatures. */
void announce_log(struct announcer *a, uint32_t row, const struct gossip_log_state *before);
/* Sends new evidence of a fork to all peers. */
void announce_evidence(struct announcer *a);

/* Sends the checkpoints and the evidence that the peer lacks according to its summary, which the
 * view has recorded. */
void announce_after_summary(struct announcer *a, struct connection *c);
/* Cancels the owed announcement of a log if the view shows that the peer no longer needs it. */
void announce_cancel_if_known(const struct announcer *a, struct connection *c, uint32_t row);
void announce_cancel_all(struct connection *c);

/* Sends the owed announcements that are due. */
void announce_tick(struct announcer *a);
int64_t announce_due_ms(const struct announcer *a);

#endif
