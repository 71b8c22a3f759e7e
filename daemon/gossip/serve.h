/* Checks the requests of peers for entries and proofs, and passes the valid ones to the host. */
#ifndef TRAC_GOSSIP_SERVE_H
#define TRAC_GOSSIP_SERVE_H

#include "daemon/gossip/connection.h"

/* Handles a Want. Returns true if the request is served. A connection in the state DRAINING is
 * served only the member log. */
bool serve_entries(struct context *ctx, struct connection *c, const struct gossip *want);
/* Handles a Prove. */
void serve_proof(struct context *ctx, struct connection *c, const struct gossip *prove);

#endif
