/*
 * Chooses the servers that this node dials besides its configured peers.
 *
 * The node always dials its *usual hubs*, which are the first in its ranking. With fewer than two
 * hubs, the authority is one of them. While a usual hub is unreachable, the node also tries
 * *substitutes* in turn. The last substitute is the authority, whose member log names any new hubs.
 * A substitute is dropped only when the usual hub has been connected for a while, so that an
 * unsteady line causes no switching.
 */
#ifndef TRAC_GOSSIP_DIALER_H
#define TRAC_GOSSIP_DIALER_H

#include "daemon/gossip/context.h"

struct dialer *dialer_create(struct context *ctx, unsigned hubs_to_dial);

/* Call it when a handshake is complete, a connection has ended, or the registry has grown. */
void dialer_invalidate(struct dialer *d);
/* Causes GOSSIP_DO_UPDATE_DIALS even if the same servers are chosen, because the accepted keys have
 * changed. */
void dialer_request_update(struct dialer *d);
/* Chooses the servers again if necessary, and reports changes to the host. Returns the time of the
 * next call. */
int64_t dialer_run(struct dialer *d);

/* Implements gossip_list_dials(). */
unsigned dialer_list(const struct dialer *d, const struct member **out, unsigned max);
/* Returns since when no server has been connected, or 0 if one is. */
int64_t dialer_serverless_since_ms(const struct dialer *d);

#endif
