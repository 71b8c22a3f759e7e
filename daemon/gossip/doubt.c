/* Ends the two doubts of a restored server: about the member log, and about the members' logs. */
#include "daemon/gossip/dialer.h"
#include "daemon/gossip/handshake.h"
#include "daemon/gossip/log_table.h"
#include "daemon/gossip/node.h"
#include "daemon/gossip/status.h"

/* A member that was admitted after the backup is not awaited. If it runs, it connects within this
 * time of the first member. */
#define UNKNOWN_MEMBERS_WAIT_MS 10000

#define ANY_ROLE 0

static bool is_unconfirmed(const struct gossip_node *n, unsigned member, unsigned role)
{
	const struct member *m = registry_member(n->ctx.registry, member);
	return m != context_self(&n->ctx) && member_may_link(m)
	       && (role == ANY_ROLE || m->role == role) && !claims_has_confirmed(n->claims, member);
}

/* Returns true if the member log is complete, and all other members of a role have confirmed it. */
static bool is_confirmed(const struct gossip_node *n, unsigned role)
{
	const struct gossip_log_state *members = log_table_state(n->ctx.logs, ROW_MEMBERS);
	for (unsigned i = 0; i < registry_count(n->ctx.registry); i++) {
		if (is_unconfirmed(n, i, role))
			return false;
	}
	return context_self(&n->ctx) && members->seen <= members->proved;
}

/* In a large network, a server connects to few of the others. They all exchange all logs. */
static bool have_two_servers_confirmed(const struct gossip_node *n)
{
	unsigned count = 0;
	for (unsigned i = 0; i < registry_count(n->ctx.registry); i++) {
		const struct member *m = registry_member(n->ctx.registry, i);
		count += is_server(m) && member_may_link(m) && claims_has_confirmed(n->claims, i);
	}
	return count >= 2;
}

static int64_t end_member_doubt(struct gossip_node *n)
{
	const int64_t first_ms = claims_facts(n->claims)->first_report_ms;
	if (!own_log_facts(n->own)->doubts_member_log || own_log_is_quarantined(n->own)
	    || first_ms == NEVER || !is_confirmed(n, ANY_ROLE))
		return NEVER;
	if (n->ctx.now_ms < first_ms + UNKNOWN_MEMBERS_WAIT_MS)
		return first_ms + UNKNOWN_MEMBERS_WAIT_MS;
	own_log_trust_member_log(n->own);
	dialer_request_update(n->dialer);
	return NEVER;
}

/* Returns the role of the members that may hold the entries which this server has lost. */
static unsigned find_awaited_role(const struct gossip_node *n)
{
	const bool is_hub = has_role(context_self(&n->ctx), TRAC__ROLE__HUB);
	if (own_log_is_quarantined(n->own) || n->ctx.hub_count == 0)
		return ANY_ROLE;
	return is_hub && n->ctx.hub_count == 1 ? TRAC__ROLE__AUTHORITY : TRAC__ROLE__HUB;
}

bool gossip_awaits_entries_of(const struct gossip_node *n, unsigned member)
{
	return own_log_is_uncertain(n->own) && is_unconfirmed(n, member, find_awaited_role(n))
	       && !have_two_servers_confirmed(n);
}

static int64_t end_uncertainty(struct gossip_node *n)
{
	if (!own_log_is_uncertain(n->own))
		return NEVER;
	const bool has_reports = is_confirmed(n, find_awaited_role(n))
				 || have_two_servers_confirmed(n);
	return own_log_update_certainty(n->own, has_reports);
}

static void announce_certainty(struct gossip_node *n)
{
	if (n->was_uncertain == own_log_is_uncertain(n->own))
		return;
	n->was_uncertain = !n->was_uncertain;
	for (struct connection *c = connection_first(&n->ctx); c; c = c->next) {
		if (connection_is_ready(c) && !is_server(connection_member(&n->ctx, c)))
			handshake_resync(n->handshake, c);
	}
}

int64_t doubt_run(struct gossip_node *n)
{
	const int64_t next_ms = earlier(end_member_doubt(n), end_uncertainty(n));
	announce_certainty(n);
	return next_ms;
}
