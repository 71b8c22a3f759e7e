/*
 * The set of logs that this node stores. Servers store all logs. A workshop with a *limited scope*
 * stores only those that concern it, and queries hubs for the rest (doc/spec/protocol.md, "Scope").
 */
#ifndef TRAC_GOSSIP_LOG_SCOPE_H
#define TRAC_GOSSIP_LOG_SCOPE_H

#include "daemon/gossip/claims.h"

struct log_scope *log_scope_create(struct context *ctx, const struct gossip_config *config);

/* These two return true if the set of logs has changed. Call the second when the registry or the
 * configured peers have changed. */
bool log_scope_add_partner(struct log_scope *s, uint32_t member);
bool log_scope_update_members(struct log_scope *s, const struct claims *claims);

/* These handle GOSSIP_SET_SCOPE and GOSSIP_SET_OFFLINE. */
void log_scope_request(struct log_scope *s, bool is_limited);
void log_scope_allow_offline(struct log_scope *s);
/* Switches to the requested scope if its conditions hold. Returns true if the scope has changed. */
bool log_scope_switch(struct log_scope *s);

bool log_scope_is_limited(const struct log_scope *s);
bool log_scope_is_partner(const struct log_scope *s, uint32_t member);
/* Returns true if the key is that of a configured workshop that is not revoked. */
bool log_scope_is_peer_workshop(const struct log_scope *s, const uint8_t key[LINK_KEY_SIZE]);
bool log_scope_wants_entries(const struct log_scope *s, uint32_t row);
bool log_scope_wants_checkpoints(const struct log_scope *s, uint32_t row);
/* Returns the time before which a log is not fetched, because the scope may soon exclude it. */
int64_t log_scope_postponed_until(const struct log_scope *s, uint32_t row);

#endif
