/* This node's identity, and its ranking of the hubs. */
#include "daemon/gossip/context.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

static bool is_active_hub(const struct member *m)
{
	return m->role == TRAC__ROLE__HUB && member_may_link(m);
}

void context_init(struct context *ctx, const struct gossip_config *config,
		  const struct registry *registry)
{
	assert(strlen(config->member) <= MEMBER_NAME_MAX && strlen(config->network) <= NETWORK_MAX);
	*ctx = (struct context){ .is_authority = config->is_authority,
				 .is_standalone = config->is_standalone,
				 .registry = registry };
	snprintf(ctx->member, sizeof ctx->member, "%s", config->member);
	snprintf(ctx->network, sizeof ctx->network, "%s", config->network);
	rng_seed(&ctx->rng, config->seed);
	context_count_hubs(ctx);

	/* The registry has the log of the current epoch. A new member begins in the first. */
	char origin[ORIGIN_MAX + 1];
	snprintf(origin, sizeof origin, "%s/%s", registry_network(registry), ctx->member);
	const struct member *self = context_self(ctx);
	log_id_of(self ? self->origin : origin, &ctx->own_log);
}

void context_count_hubs(struct context *ctx)
{
	ctx->hub_count = 0;
	for (unsigned i = 0; i < registry_count(ctx->registry); i++)
		ctx->hub_count += is_active_hub(registry_member(ctx->registry, i));
}

const struct member *context_self(const struct context *ctx)
{
	return registry_by_name(ctx->registry, ctx->member);
}

uint32_t context_index_of(const struct context *ctx, const struct member *m)
{
	return (uint32_t)(m - registry_member(ctx->registry, 0));
}

/* This is rendezvous hashing: the hub with the highest score ranks first. */
static uint64_t score_hub(const struct context *ctx, const struct member *hub)
{
	return rng_mix(get_u64(ctx->own_log.b) ^ get_u64(hub->log.b));
}

uint32_t context_next_hub(const struct context *ctx, uint32_t hub)
{
	const uint64_t limit = hub == NO_MEMBER
				       ? UINT64_MAX
				       : score_hub(ctx, registry_member(ctx->registry, hub));
	uint32_t next = NO_MEMBER;
	uint64_t best = 0;
	for (uint32_t i = 0; i < registry_count(ctx->registry); i++) {
		const struct member *m = registry_member(ctx->registry, i);
		if (!is_active_hub(m) || memcmp(&m->log, &ctx->own_log, sizeof m->log) == 0)
			continue;
		const uint64_t score = score_hub(ctx, m);
		if (score >= best && score < limit) {
			next = i;
			best = score;
		}
	}
	return next;
}
