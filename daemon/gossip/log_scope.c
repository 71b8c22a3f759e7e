/* The rules for a limited scope. */
#include "daemon/gossip/log_scope.h"

#include "daemon/gossip/log_table.h"

/* A limited scope depends on hubs for its queries, so it needs more than one. */
#define HUBS_NEEDED 2
/* A new workshop waits this long for those hubs before it fetches logs that it may not need. */
#define WAIT_FOR_HUBS_MS 30000
/* Each workshop stores the logs of its first hubs, so that their events survive the loss of all
 * hubs. Hubs record little; a log is no longer copied when it reaches about 35 MB. */
#define COPIED_HUBS 2
#define COPIED_ENTRIES_MAX 100000

struct log_scope {
	struct context *ctx;
	bool is_limited, wants_limited;
	bool is_offline_allowed; /* until the next log_scope_switch() */
	uint32_t copied_hub[COPIED_HUBS];
	bool is_partner[MEMBERS_MAX], is_peer_workshop[MEMBERS_MAX];
};

struct log_scope *log_scope_create(struct context *ctx, const struct gossip_config *config)
{
	struct log_scope *s = arena_calloc(ctx->memory, sizeof *s);
	s->ctx = ctx;
	s->is_limited = config->has_limited_scope;
	s->wants_limited = config->has_limited_scope || config->wants_limited_scope;
	return s;
}

bool log_scope_add_partner(struct log_scope *s, uint32_t member)
{
	const bool is_new = !s->is_partner[member];
	s->is_partner[member] = true;
	return is_new;
}

bool log_scope_update_members(struct log_scope *s, const struct claims *claims)
{
	uint32_t hub = NO_MEMBER;
	for (unsigned i = 0; i < COPIED_HUBS; i++) {
		if (i == 0 || hub != NO_MEMBER)
			hub = context_next_hub(s->ctx, hub);
		s->copied_hub[i] = hub;
	}

	const struct claims_facts *configured = claims_facts(claims);
	bool is_peer[MEMBERS_MAX] = { false };
	for (unsigned i = 0; i < configured->peer_count; i++) {
		const struct member *m = registry_by_link_key(s->ctx->registry,
							      configured->peer[i].key);
		if (has_role(m, TRAC__ROLE__WORKSHOP) && member_may_link(m))
			is_peer[context_index_of(s->ctx, m)] = true;
	}
	const bool has_changed = memcmp(s->is_peer_workshop, is_peer, sizeof is_peer) != 0;
	memcpy(s->is_peer_workshop, is_peer, sizeof is_peer);
	return has_changed;
}

/* --- switching --- */

void log_scope_request(struct log_scope *s, bool is_limited)
{
	s->wants_limited = is_limited;
}

void log_scope_allow_offline(struct log_scope *s)
{
	s->is_offline_allowed = true;
}

/* The authority answers queries too, but does not count, because it may be off for days. */
static bool has_enough_hubs(const struct log_scope *s)
{
	const struct context *ctx = s->ctx;
	if (s->is_offline_allowed && connection_count(ctx) == 0)
		return ctx->hub_count >= HUBS_NEEDED;
	uint32_t server[LINKS_MAX];
	unsigned hubs = 0;
	for (unsigned i = connection_list_servers(ctx, server, LINKS_MAX); i-- > 0;)
		hubs += has_role(connection_member(ctx, connection_find(ctx, server[i])),
				 TRAC__ROLE__HUB);
	return hubs >= HUBS_NEEDED;
}

bool log_scope_switch(struct log_scope *s)
{
	const bool is_due = s->wants_limited != s->is_limited
			    && (s->is_limited || has_enough_hubs(s));
	s->is_offline_allowed = false;
	if (is_due)
		s->is_limited = s->wants_limited;
	return is_due;
}

/* --- queries --- */

bool log_scope_is_limited(const struct log_scope *s)
{
	return s->is_limited;
}

bool log_scope_is_partner(const struct log_scope *s, uint32_t member)
{
	return s->is_partner[member];
}

bool log_scope_is_peer_workshop(const struct log_scope *s, const uint8_t key[LINK_KEY_SIZE])
{
	const struct member *m = registry_by_link_key(s->ctx->registry, key);
	return m && s->is_peer_workshop[context_index_of(s->ctx, m)];
}

/* Returns true if a limited scope includes the log. */
static bool concerns_this_node(const struct log_scope *s, uint32_t row)
{
	const struct log_row *log = log_table_row(s->ctx->logs, row);
	if (row == ROW_MEMBERS || row == ROW_OWN)
		return true;
	if (log->author == NO_MEMBER)
		return false;
	for (unsigned i = 0; i < COPIED_HUBS; i++) {
		if (log->author == s->copied_hub[i] && log->state.seen <= COPIED_ENTRIES_MAX)
			return true;
	}
	const bool is_earlier_epoch = log->author == log_table_row(s->ctx->logs, ROW_OWN)->author;
	return is_earlier_epoch || s->is_partner[log->author] || s->is_peer_workshop[log->author];
}

bool log_scope_wants_entries(const struct log_scope *s, uint32_t row)
{
	return !s->is_limited || concerns_this_node(s, row);
}

bool log_scope_wants_checkpoints(const struct log_scope *s, uint32_t row)
{
	const uint32_t author = log_table_row(s->ctx->logs, row)->author;
	return log_scope_wants_entries(s, row)
	       || (author != NO_MEMBER
		   && registry_member(s->ctx->registry, author)->role != TRAC__ROLE__WORKSHOP);
}

int64_t log_scope_postponed_until(const struct log_scope *s, uint32_t row)
{
	const int64_t first_hello_ms = connection_first_hello_ms(s->ctx);
	if (s->is_limited || !s->wants_limited || s->ctx->hub_count < HUBS_NEEDED
	    || first_hello_ms == NEVER || concerns_this_node(s, row))
		return 0;
	return first_hello_ms + WAIT_FOR_HUBS_MS;
}
