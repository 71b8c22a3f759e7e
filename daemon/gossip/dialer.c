/* The usual hubs and their substitutes. */
#include "daemon/gossip/dialer.h"

#include <assert.h>

#include "daemon/gossip/connection.h"
#include "daemon/gossip/output.h"

/* A handshake takes up to 25 s on the slowest lines, and a hub that restarts is back sooner. */
#define UNREACHABLE_MS 30000
#define STEADY_MS 120000

struct target {
	uint32_t member; /* index in the registry, or NO_MEMBER */
	bool is_connected;
	int64_t since_ms; /* when it was chosen, or when is_connected last changed */
};

struct dial_pair {
	struct target usual, substitute;
};

struct dialer {
	struct context *ctx;
	unsigned count;
	struct dial_pair pair[DIALS_MAX];
	int64_t due_ms;
	int64_t serverless_since_ms;
	bool needs_update;
};

struct dialer *dialer_create(struct context *ctx, unsigned hubs_to_dial)
{
	assert(hubs_to_dial <= DIALS_MAX);
	struct dialer *d = arena_calloc(ctx->memory, sizeof *d);
	d->ctx = ctx;
	d->count = hubs_to_dial;
	for (unsigned i = 0; i < d->count; i++)
		d->pair[i].usual.member = d->pair[i].substitute.member = NO_MEMBER;
	return d;
}

void dialer_invalidate(struct dialer *d)
{
	d->due_ms = 0;
}

void dialer_request_update(struct dialer *d)
{
	d->needs_update = true;
}

/* --- candidates --- */

static bool is_connected(const struct context *ctx, uint32_t member)
{
	for (const struct connection *c = connection_first(ctx); c && member != NO_MEMBER;
	     c = c->next) {
		if (connection_is_ready(c)
		    && connection_member(ctx, c) == registry_member(ctx->registry, member))
			return true;
	}
	return false;
}

static bool has_address(const struct context *ctx, uint32_t member)
{
	return registry_member(ctx->registry, member)->address_count > 0;
}

/* Like context_next_hub(), but skips hubs without an address, and ends with the authority. */
static uint32_t next_candidate(const struct context *ctx, uint32_t member)
{
	if (member == AUTHORITY_INDEX || registry_count(ctx->registry) == 0)
		return NO_MEMBER;
	do
		member = context_next_hub(ctx, member);
	while (member != NO_MEMBER && !has_address(ctx, member));
	if (member == NO_MEMBER && !ctx->is_authority && has_address(ctx, AUTHORITY_INDEX))
		return AUTHORITY_INDEX;
	return member;
}

static bool is_in_use(const struct dialer *d, uint32_t member)
{
	for (unsigned i = 0; i < d->count; i++) {
		if (d->pair[i].usual.member == member || d->pair[i].substitute.member == member)
			return true;
	}
	return is_connected(d->ctx, member);
}

/* Returns the next unused candidate after the given one, wrapping around once, or NO_MEMBER. */
static uint32_t find_substitute(const struct dialer *d, uint32_t member)
{
	for (unsigned ends = 0; ends < 2;) {
		member = next_candidate(d->ctx, member);
		if (member == NO_MEMBER)
			ends++;
		else if (!is_in_use(d, member))
			return member;
	}
	return NO_MEMBER;
}

/* --- choosing --- */

static void set_target(struct dialer *d, struct target *t, uint32_t member)
{
	if (t->member == member)
		return;
	*t = (struct target){ .member = member, .since_ms = d->ctx->now_ms };
	d->needs_update = true;
}

static void observe(const struct dialer *d, struct target *t)
{
	if (is_connected(d->ctx, t->member) == t->is_connected)
		return;
	t->is_connected = !t->is_connected;
	t->since_ms = d->ctx->now_ms;
}

/* The authority is a usual hub only in a network with fewer than two hubs. */
static void choose_usual_hubs(struct dialer *d)
{
	uint32_t member = NO_MEMBER;
	for (unsigned i = 0; i < d->count; i++) {
		if (i == 0 || member != NO_MEMBER)
			member = next_candidate(d->ctx, member);
		if (i > 0 && member == AUTHORITY_INDEX && d->ctx->hub_count >= 2)
			member = NO_MEMBER;
		set_target(d, &d->pair[i].usual, member);
	}
}

/* Returns when to choose again. */
static int64_t choose_substitute(struct dialer *d, struct dial_pair *p)
{
	const int64_t now_ms = d->ctx->now_ms;
	const bool has_substitute = p->substitute.member != NO_MEMBER;
	if (p->usual.is_connected) {
		if (has_substitute && now_ms < p->usual.since_ms + STEADY_MS)
			return p->usual.since_ms + STEADY_MS;
		set_target(d, &p->substitute, NO_MEMBER);
		return NEVER;
	}
	if (now_ms < p->usual.since_ms + UNREACHABLE_MS)
		return p->usual.since_ms + UNREACHABLE_MS;
	if (p->substitute.is_connected)
		return NEVER;
	if (has_substitute && now_ms < p->substitute.since_ms + UNREACHABLE_MS)
		return p->substitute.since_ms + UNREACHABLE_MS;
	set_target(d, &p->substitute, find_substitute(d, p->substitute.member));
	return now_ms + UNREACHABLE_MS;
}

static bool has_server(const struct context *ctx)
{
	for (const struct connection *c = connection_first(ctx); c; c = c->next) {
		if (connection_is_ready(c) && is_server(connection_member(ctx, c)))
			return true;
	}
	return false;
}

static void choose(struct dialer *d)
{
	if (has_server(d->ctx))
		d->serverless_since_ms = 0;
	else if (d->serverless_since_ms == 0)
		d->serverless_since_ms = d->ctx->now_ms;
	choose_usual_hubs(d);
	d->due_ms = NEVER;
	for (unsigned i = 0; i < d->count && d->pair[i].usual.member != NO_MEMBER; i++) {
		observe(d, &d->pair[i].usual);
		observe(d, &d->pair[i].substitute);
		d->due_ms = earlier(d->due_ms, choose_substitute(d, &d->pair[i]));
	}
}

int64_t dialer_run(struct dialer *d)
{
	if (d->ctx->now_ms >= d->due_ms)
		choose(d);
	if (d->needs_update) {
		output_add(d->ctx, (struct gossip_effect){ .type = GOSSIP_DO_UPDATE_DIALS });
		d->needs_update = false;
	}
	return d->due_ms;
}

unsigned dialer_list(const struct dialer *d, const struct member **out, unsigned max)
{
	unsigned count = 0;
	for (unsigned i = 0; i < 2 * d->count && count < max; i++) {
		const struct target *t = i < d->count ? &d->pair[i].usual
						      : &d->pair[i - d->count].substitute;
		if (t->member != NO_MEMBER)
			out[count++] = registry_member(d->ctx->registry, t->member);
	}
	return count;
}

int64_t dialer_serverless_since_ms(const struct dialer *d)
{
	return d->serverless_since_ms;
}
