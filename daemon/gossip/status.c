/* The queries of status.h. Nothing is changed here. */
#include "daemon/gossip/status.h"

#include "daemon/gossip/cosign_timer.h"
#include "daemon/gossip/dialer.h"
#include "daemon/gossip/fetch.h"
#include "daemon/gossip/handshake.h"
#include "daemon/gossip/keepalive.h"
#include "daemon/gossip/log_table.h"
#include "daemon/gossip/node.h"
#include "daemon/gossip/peer_view.h"
#include "daemon/gossip/router.h"
#include "daemon/gossip/signing.h"

/* For this time, a peer counts as lacking what its summary lacked. */
#define SUMMARY_VALID_MS 2000

/* --- the node --- */

static void count_connections(const struct context *ctx, struct gossip_status *out)
{
	for (const struct connection *c = connection_first(ctx); c; c = c->next) {
		const struct connection *first = connection_first(ctx);
		while (first != c
		       && !(connection_is_ready(first) && connection_has_key(first, c->key)))
			first = first->next;
		out->peers += first == c && connection_is_ready(c);
		if (c->traffic.own_sent > out->own_sent)
			out->own_sent = c->traffic.own_sent;
	}
}

static uint64_t count_missing(const struct gossip_node *n)
{
	uint64_t sum = 0;
	for (uint32_t row = 0; row < log_table_count(n->ctx.logs); row++) {
		const struct gossip_log_state *log = log_table_state(n->ctx.logs, row);
		if (row != ROW_OWN && log->seen > log->held
		    && log_scope_wants_entries(n->scope, row))
			sum += log->seen - log->held;
	}
	return sum;
}

static bool is_more_recent(const struct gossip_copies *a, const struct gossip_copies *b)
{
	return b->reported_ms != 0 && (a->reported_ms == 0 || a->reported_ms > b->reported_ms);
}

static bool is_better(const struct gossip_copies *a, const struct gossip_copies *b)
{
	return a->held != b->held ? a->held > b->held : is_more_recent(a, b);
}

static void keep_best_two(struct gossip_copies best[2], const struct gossip_copies *candidate)
{
	if (is_better(candidate, &best[0])) {
		best[1] = best[0];
		best[0] = *candidate;
	} else if (is_better(candidate, &best[1])) {
		best[1] = *candidate;
	}
}

static void count_copies(const struct gossip_node *n, struct gossip_status *out)
{
	const struct context *ctx = &n->ctx;
	const uint64_t signed_size = gossip_signed_size(n);
	struct gossip_copies members[2] = { 0 }, hubs[2] = { 0 };
	bool is_connected[MEMBERS_MAX] = { false };
	for (const struct connection *c = connection_first(ctx); c; c = c->next) {
		const struct member *m = connection_member(ctx, c);
		if (m && connection_is_ready(c))
			is_connected[context_index_of(ctx, m)] = true;
	}
	for (uint32_t i = 0; i < registry_count(ctx->registry); i++) {
		struct gossip_copies copies = peer_view_copies(n->views, i);
		if (copies.held > signed_size)
			copies.held = signed_size;
		if (is_connected[i])
			copies.reported_ms = 0;
		keep_best_two(members, &copies);
		/* The authority does not count as a hub, because it may be offline for days. */
		if (has_role(registry_member(ctx->registry, i), TRAC__ROLE__HUB))
			keep_best_two(hubs, &copies);
	}
	out->at_one_member = members[0];
	out->at_two_hubs = hubs[1];
	if (is_more_recent(&hubs[1], &hubs[0]))
		out->at_two_hubs.reported_ms = hubs[0].reported_ms;
}

void gossip_read_status(const struct gossip_node *n, struct gossip_status *out)
{
	const struct context *ctx = &n->ctx;
	const struct claims_facts *claims = claims_facts(n->claims);
	const uint64_t known = own_log_facts(n->own)->known_size;
	const uint64_t seen = log_table_state(ctx->logs, ROW_OWN)->seen;
	const struct member *hub;
	const bool dials_somebody = claims->peer_count > 0 || dialer_list(n->dialer, &hub, 1) > 0;
	*out = (struct gossip_status){
		.counters = ctx->counters,
		.connections = connection_count(ctx),
		.has_met_peer = connection_first_hello_ms(ctx) != NEVER,
		.serverless_since_ms = dials_somebody ? dialer_serverless_since_ms(n->dialer) : 0,
		.missing = count_missing(n),
		.is_quarantined = own_log_is_quarantined(n->own),
		.is_forked = own_log_is_forked(n->own),
		.is_member_log_forked = log_table_state(ctx->logs, ROW_MEMBERS)->fork_level > 0,
		.configured = claims->peer_count,
		.own_known = known > seen ? known : seen,
	};
	for (unsigned i = 0; i < claims->peer_count; i++)
		out->reported += claims->peer[i].has_reported;
	count_connections(ctx, out);
	count_copies(n, out);
}

bool gossip_is_revoked(const struct gossip_node *n)
{
	return handshake_is_revoked(n->handshake);
}

/* --- signing --- */

void gossip_decide_signing(const struct gossip_node *n, struct gossip_decision *out)
{
	const struct signing_inputs in = { &n->ctx, own_log_facts(n->own), n->claims, n->scope };
	signing_decide(&in, out);
}

void gossip_decide_statement(const struct gossip_node *n, struct gossip_decision *out)
{
	const struct signing_inputs in = { &n->ctx, own_log_facts(n->own), n->claims, n->scope };
	signing_decide_statement(&in, out);
}

bool gossip_has_consent(const struct gossip_node *n)
{
	const struct own_log_facts *own = own_log_facts(n->own);
	return own->has_consent && (own_log_is_quarantined(n->own) || own->doubts_member_log);
}

bool gossip_has_confirmed(const struct gossip_node *n, unsigned member)
{
	return claims_has_confirmed(n->claims, member);
}

bool gossip_is_uncertain(const struct gossip_node *n)
{
	return own_log_is_uncertain(n->own);
}

bool gossip_may_cosign(const struct gossip_node *n, int64_t now_ms)
{
	return cosign_timer_is_ready(n->cosigning, now_ms);
}

/* --- connections --- */

static bool describe(const struct context *ctx, const struct connection *c,
		     struct gossip_connection *out)
{
	if (!c)
		return false;
	*out = (struct gossip_connection){
		.id = c->id,
		.is_inbound = c->is_inbound,
		.is_ready = connection_is_ready(c),
		.is_doubtful = keepalive_is_challenged(c),
		.member = connection_member(ctx, c),
		.opened_ms = c->opened_ms,
		.alive_ms = keepalive_alive_ms(c),
		.claimed_size = claims_of(c)->size,
		.members_size = c->hello.members_size,
		.follows_own_log = peer_view_follows(c, ROW_OWN),
		.traffic = c->traffic,
	};
	return true;
}

bool gossip_read_connection(const struct gossip_node *n, unsigned index,
			    struct gossip_connection *out)
{
	return describe(&n->ctx, connection_at(&n->ctx, index), out);
}

bool gossip_find_connection(const struct gossip_node *n, uint32_t id, struct gossip_connection *out)
{
	return describe(&n->ctx, connection_find(&n->ctx, id), out);
}

/* The summary of a limited scope also lists the logs of servers, of which it may want only the
 * checkpoints, and the logs that this node has listed for its own limited scope. */
static bool peer_wants_entries(const struct gossip_node *n, const struct connection *c,
			       uint32_t row)
{
	const uint32_t author = log_table_row(n->ctx.logs, row)->author;
	if (!peer_view_follows(c, row))
		return false;
	if (!connection_has_limited_scope(c) || author == NO_MEMBER || peer_view_get(c, row).held)
		return true;
	return has_role(registry_member(n->ctx.registry, author), TRAC__ROLE__WORKSHOP)
	       && (row == ROW_OWN || !log_scope_is_limited(n->scope));
}

bool gossip_count_behind(const struct gossip_node *n, uint32_t connection, int64_t now_ms,
			 uint64_t *out)
{
	const struct connection *c = connection_find(&n->ctx, connection);
	*out = 0;
	if (!c || c->state != CONNECTION_ESTABLISHED || peer_view_compared_ms(c) == NEVER)
		return false;
	for (uint32_t row = 0; row < log_table_count(n->ctx.logs); row++) {
		const struct log_row *log = log_table_row(n->ctx.logs, row);
		const uint64_t held = peer_view_get(c, row).held;
		/* The sizes of a forked log may be those of different branches. */
		if (held >= log->state.held || log->is_second_branch || log->state.fork_level
		    || !log_scope_wants_entries(n->scope, row) || !peer_wants_entries(n, c, row))
			continue;
		/* A peer in quarantine reports nothing about its own log. */
		if (held == 0 && row == connection_member_row(&n->ctx, c))
			return false;
		*out += log->state.held - held;
	}
	return *out == 0 || now_ms - peer_view_compared_ms(c) < SUMMARY_VALID_MS;
}

bool gossip_may_connect(const struct gossip_node *n, const struct member *m)
{
	if (member_may_link(m))
		return true;
	for (const struct connection *c = connection_first(&n->ctx); c; c = c->next) {
		if (c->state == CONNECTION_DRAINING && connection_member(&n->ctx, c) == m)
			return true;
	}
	return false;
}

bool gossip_accepts_any_key(const struct gossip_node *n)
{
	return handshake_accepts_any_key(n->handshake);
}

unsigned gossip_list_dials(const struct gossip_node *n, const struct member **out, unsigned max)
{
	return dialer_list(n->dialer, out, max);
}

unsigned gossip_list_servers(const struct gossip_node *n, uint32_t *out, unsigned max)
{
	return connection_list_servers(&n->ctx, out, max);
}

unsigned gossip_list_routes(const struct gossip_node *n, const char *member, uint32_t *out,
			    unsigned max)
{
	return router_list_routes(&n->ctx, member, out, max);
}

/* --- logs --- */

uint64_t gossip_signed_size(const struct gossip_node *n)
{
	return log_table_state(n->ctx.logs, ROW_OWN)->proved;
}

uint64_t gossip_seen_size(const struct gossip_node *n, const struct log_id *log)
{
	const uint32_t row = log_table_find(n->ctx.logs, log);
	return row == NO_ROW ? 0 : log_table_state(n->ctx.logs, row)->seen;
}

bool gossip_wants_log(const struct gossip_node *n, const struct log_id *log)
{
	const uint32_t row = log_table_find(n->ctx.logs, log);
	return row == NO_ROW || log_scope_wants_entries(n->scope, row);
}

bool gossip_is_partner(const struct gossip_node *n, unsigned member)
{
	return log_scope_is_partner(n->scope, member);
}

bool gossip_peer_may_hold(const struct gossip_node *n, const struct member *m,
			  const struct log_id *log)
{
	for (const struct connection *c = connection_first(&n->ctx); c; c = c->next) {
		if (connection_has_limited_scope(c) && connection_member(&n->ctx, c) == m)
			return peer_view_follows(c, log_table_find(n->ctx.logs, log));
	}
	return true;
}

const struct log_id *gossip_next_incomplete(const struct gossip_node *n, uint32_t *cursor)
{
	while (*cursor < log_table_count(n->ctx.logs)) {
		const uint32_t row = (*cursor)++;
		const struct log_row *log = log_table_row(n->ctx.logs, row);
		if (log->state.seen > log->state.held && !log->is_second_branch
		    && log_scope_wants_entries(n->scope, row))
			return &log->id;
	}
	return NULL;
}
