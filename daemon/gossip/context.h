/* The state that all parts share: this node's identity, the members and the time. */
#ifndef TRAC_GOSSIP_CONTEXT_H
#define TRAC_GOSSIP_CONTEXT_H

#include "daemon/gossip/gossip.h"
#include "proto/base/rng.h"

#define NEVER INT64_MAX      /* a time */
#define NO_MEMBER UINT32_MAX /* an index in the registry */
#define AUTHORITY_INDEX 0

struct context {
	char member[MEMBER_NAME_MAX + 1], network[NETWORK_MAX + 1];
	struct log_id own_log;
	bool is_authority, is_standalone;
	const struct registry *registry;
	unsigned hub_count; /* hubs that are not revoked, at the last GOSSIP_ON_MEMBERS */

	bool is_started;
	int64_t now_ms;
	struct rng rng;
	struct gossip_counters counters;
	struct arena *memory; /* the states of all parts */

	/* The three lowest parts, which all other parts use. */
	struct output *output;
	struct log_table *logs;
	struct connection_table *connections;
};

/* Sets everything except the memory and the three parts. */
void context_init(struct context *ctx, const struct gossip_config *config,
		  const struct registry *registry);
void context_count_hubs(struct context *ctx);

/* Returns this node's entry in the registry, or NULL before its admission. */
const struct member *context_self(const struct context *ctx);
uint32_t context_index_of(const struct context *ctx, const struct member *m);

/* Returns the hub that follows another in this node's ranking, as an index in the registry.
 * NO_MEMBER precedes the first hub and follows the last. Each node has its own ranking, whose order
 * stays the same when hubs are admitted or revoked. */
uint32_t context_next_hub(const struct context *ctx, uint32_t hub);

static inline bool has_role(const struct member *m, unsigned role)
{
	return m && m->role == role;
}

/* A server is a hub or the authority. It stores all logs, answers queries and relays messages. */
static inline bool is_server(const struct member *m)
{
	return (has_role(m, TRAC__ROLE__HUB) || has_role(m, TRAC__ROLE__AUTHORITY))
	       && member_may_link(m);
}

static inline int64_t earlier(int64_t a_ms, int64_t b_ms)
{
	return a_ms < b_ms ? a_ms : b_ms;
}

static inline int64_t later(int64_t a_ms, int64_t b_ms)
{
	return a_ms > b_ms ? a_ms : b_ms;
}

#endif
