/* Decides whether the node may sign, why not, and whom it awaits. The two entry points
 * are at the end. */
#include "daemon/gossip/signing.h"

#include "daemon/gossip/log_table.h"
#include "daemon/gossip/peer_view.h"

/* Before its first signature, a node waits this long for all configured peers. One of them may know
 * more of its log than the first to report. */
#define CONFIGURED_WAIT_MS 5000
/* If only peer workshops with a limited scope have connected, it waits this long for a server. */
#define SERVER_WAIT_MS 15000
/* A quarantine without configured peers lasts this long after the first report. */
#define MEMBERS_WAIT_MS 10000
/* A quarantine waits this long for two hubs, because the configured peers may have been off for
 * days. A handshake takes up to 25 s on the slowest lines. */
#define TWO_HUBS_WAIT_MS 30000
/* After consent, a quarantine waits at most this long for a peer's longer member log. */
#define MEMBER_LOG_WAIT_MS 30000

/* --- building the decision --- */

static void forbid(struct gossip_decision *d, enum gossip_obstacle reason)
{
	d->verdict = GOSSIP_SIGN_NO;
	d->reason = reason;
	d->until_ms = NEVER;
}

/* Of several delays, the longest gives the reason. */
static void delay(struct gossip_decision *d, enum gossip_obstacle reason, int64_t until_ms)
{
	if (until_ms <= d->until_ms)
		return;
	d->verdict = GOSSIP_SIGN_LATER;
	d->reason = reason;
	d->until_ms = until_ms;
}

static void await(struct gossip_decision *d, const struct member *m)
{
	for (unsigned i = 0; i < d->awaited_count; i++) {
		if (d->awaited[i] == m)
			return;
	}
	if (m && d->awaited_count < GOSSIP_AWAITED_MAX)
		d->awaited[d->awaited_count++] = m;
}

static const struct gossip_log_state *stored(const struct signing_inputs *in, uint32_t row)
{
	return log_table_state(in->ctx->logs, row);
}

static const struct member *member_of(const struct signing_inputs *in, const uint8_t *key)
{
	return registry_by_link_key(in->ctx->registry, key);
}

/* --- the state ACTIVE --- */

/* Peers ignore the checkpoints of a log that the member log does not list, or has closed. */
static bool is_admitted(const struct signing_inputs *in)
{
	const struct member *self = context_self(in->ctx);
	return self && member_may_link(self)
	       && memcmp(&self->log, &in->ctx->own_log, sizeof self->log) == 0;
}

static bool has_configured_claim(const struct signing_inputs *in)
{
	const struct claims_facts *facts = claims_facts(in->claims);
	for (unsigned i = 0; i < facts->peer_count; i++) {
		if (facts->peer[i].claim.size > stored(in, ROW_OWN)->seen)
			return true;
	}
	return false;
}

/* Returns true if a connected node would receive a new checkpoint. A workshop with a limited scope
 * counts only if it is configured, because a quarantine waits for no other workshop. */
static bool has_receiver(const struct signing_inputs *in)
{
	for (const struct connection *c = connection_first(in->ctx); c; c = c->next) {
		if (connection_is_ready(c)
		    && (claims_tracks_own_log(in->ctx, c)
			|| (log_scope_is_peer_workshop(in->scope, c->key)
			    && peer_view_follows(c, ROW_OWN))))
			return true;
	}
	return false;
}

static void delay_first_signature(const struct signing_inputs *in, struct gossip_decision *d)
{
	const struct claims_facts *facts = claims_facts(in->claims);
	if (facts->first_receiver_ms == NEVER) {
		delay(d, GOSSIP_MISSING_REPORTS,
		      connection_first_hello_ms(in->ctx) + SERVER_WAIT_MS);
		return;
	}
	for (unsigned i = 0; i < facts->peer_count; i++) {
		if (!facts->peer[i].has_reported)
			delay(d, GOSSIP_MISSING_REPORTS,
			      facts->first_receiver_ms + CONFIGURED_WAIT_MS);
	}
}

static void delay_for_proofs(const struct signing_inputs *in, struct gossip_decision *d)
{
	delay(d, GOSSIP_UNPROVED_CLAIM, claims_facts(in->claims)->proof_deadline_ms);
	delay(d, GOSSIP_TOO_SOON, in->own->retry_ms);
}

static void decide_when_active(const struct signing_inputs *in, struct gossip_decision *d)
{
	const struct gossip_log_state *own = stored(in, ROW_OWN);
	delay_for_proofs(in, d);
	if (!in->ctx->is_standalone && !has_receiver(in)) {
		const bool lacks_only_connection = d->verdict == GOSSIP_SIGN_NOW
						   && connection_count(in->ctx) == 0
						   && in->ctx->is_started
						   && own->held > own->proved;
		forbid(d, GOSSIP_NO_RECEIVER);
		if (lacks_only_connection)
			d->verdict = GOSSIP_SIGN_OFFLINE_ONLY;
	} else if (in->own->has_signed) {
		delay(d, GOSSIP_TOO_SOON, in->own->next_signature_ms);
	} else if (!in->ctx->is_standalone) {
		delay_first_signature(in, d);
	}
}

/* --- the state RESTORING --- */

/* Returns true if every entry that is known to have been signed is stored. */
static bool is_restored(const struct signing_inputs *in)
{
	const struct gossip_log_state *own = stored(in, ROW_OWN),
				      *members = stored(in, ROW_MEMBERS);
	if (in->own->state != OWN_LOG_RESTORING || own->held > own->proved
	    || own->seen > own->proved || own->proved < in->own->known_size)
		return false;
	return !in->ctx->is_authority
	       || (members->seen <= members->proved
		   && members->proved >= in->own->known_members_size);
}

/* Returns true if the peer claims no more than is stored here, and has shown the same history. */
static bool is_settled(const struct signing_inputs *in, const struct claim *claim)
{
	return claim->size <= stored(in, ROW_OWN)->proved && claim->proved >= claim->size;
}

/* A server that was restored too may lack the same entries. Servers do not wait for each other in
 * this way, because both would wait for ever. */
static bool is_discounted(const struct signing_inputs *in, bool is_uncertain)
{
	return is_uncertain && !in->ctx->is_authority && !is_server(context_self(in->ctx));
}

/* A peer with a longer member log may know a later epoch, and then reports the size of that log. */
static bool holds_member_log(const struct signing_inputs *in, uint64_t members_size)
{
	return members_size <= stored(in, ROW_MEMBERS)->proved;
}

static bool has_connection_reported(const struct signing_inputs *in, const struct connection *c)
{
	return c->state == CONNECTION_ESTABLISHED && claims_tracks_own_log(in->ctx, c)
	       && is_settled(in, claims_of(c)) && holds_member_log(in, c->hello.members_size)
	       && !is_discounted(in, c->hello.is_uncertain);
}

static bool has_configured_reported(const struct signing_inputs *in,
				    const struct configured_peer *p)
{
	return p->has_reported && is_settled(in, &p->claim)
	       && holds_member_log(in, p->members_size);
}

/* Counts the connected members of a role that have reported, up to two. */
static unsigned count_reports(const struct signing_inputs *in, unsigned role)
{
	const struct member *first = NULL;
	for (const struct connection *c = connection_first(in->ctx); c; c = c->next) {
		const struct member *m = connection_member(in->ctx, c);
		if (!has_role(m, role) || m == first || !has_connection_reported(in, c))
			continue;
		if (first)
			return 2;
		first = m;
	}
	return first != NULL;
}

/* No hub can replace a configured peer for the authority, which must also recover the member
 * log. */
static bool have_two_hubs_reported(const struct signing_inputs *in)
{
	return !in->ctx->is_authority && count_reports(in, TRAC__ROLE__HUB) == 2;
}

/* One of exactly two hubs cannot get the reports of two others. A workshop may give the second,
 * because every workshop receives the checkpoints of all hubs. */
static bool have_hub_and_workshop_reported(const struct signing_inputs *in)
{
	return has_role(context_self(in->ctx), TRAC__ROLE__HUB) && in->ctx->hub_count == 2
	       && count_reports(in, TRAC__ROLE__HUB) > 0
	       && count_reports(in, TRAC__ROLE__WORKSHOP) > 0;
}

/* Returns true if there are two other hubs, or if the missing part of the member log may list
 * them. */
static bool may_two_hubs_report(const struct signing_inputs *in)
{
	const struct member *self = context_self(in->ctx);
	if (!self || registry_size(in->ctx->registry) < stored(in, ROW_MEMBERS)->seen)
		return true;
	return in->ctx->hub_count >= 2u + has_role(self, TRAC__ROLE__HUB);
}

/* Hubs exchange all logs, so the reports of two replace those of absent servers. They never replace
 * a peer workshop, which alone has what was signed while the servers were off. */
static bool is_outstanding(const struct signing_inputs *in, const struct configured_peer *p,
			   bool has_two_hubs)
{
	const bool is_needed = !has_two_hubs || log_scope_is_peer_workshop(in->scope, p->key)
			       || connection_count_key(in->ctx, p->key, NULL) > 0;
	return is_needed && !has_configured_reported(in, p);
}

/* A workshop cannot rely on workshops alone, which lack what it sent while they were cut off. */
static bool is_reliable(const struct signing_inputs *in, const uint8_t *key)
{
	return !has_role(context_self(in->ctx), TRAC__ROLE__WORKSHOP)
	       || !has_role(member_of(in, key), TRAC__ROLE__WORKSHOP);
}

/* Returns true if no configured peer is outstanding, and some reliable node is among the
 * reports. */
static bool are_reports_complete(const struct signing_inputs *in, bool has_two_hubs)
{
	const struct claims_facts *facts = claims_facts(in->claims);
	bool has_reliable = false;
	for (unsigned i = 0; i < facts->peer_count; i++) {
		const struct configured_peer *p = &facts->peer[i];
		if (is_outstanding(in, p, has_two_hubs))
			return false;
		has_reliable |= is_reliable(in, p->key) && !is_discounted(in, p->is_uncertain);
	}
	for (const struct connection *c = connection_first(in->ctx); c && !has_reliable;
	     c = c->next)
		has_reliable = has_connection_reported(in, c) && is_reliable(in, c->key);
	return has_reliable;
}

/* Consent needs one report, except at an authority that has nobody to ask. */
static bool is_consent_enough(const struct signing_inputs *in)
{
	const struct claims_facts *facts = claims_facts(in->claims);
	const bool is_alone = in->ctx->is_authority && facts->peer_count == 0
			      && registry_count(in->ctx->registry) == 1;
	return in->own->has_consent && (facts->first_report_ms != NEVER || is_alone);
}

/* The missing statements may close this node's log, and entries signed there would never count. The
 * wait is limited, because consent must also overcome a peer that never sends them. */
static void delay_for_member_log(const struct signing_inputs *in, struct gossip_decision *d)
{
	for (const struct connection *c = connection_first(in->ctx); c; c = c->next) {
		if (c->state == CONNECTION_ESTABLISHED
		    && !holds_member_log(in, c->hello.members_size))
			delay(d, GOSSIP_MISSING_REPORTS,
			      claims_facts(in->claims)->first_report_ms + MEMBER_LOG_WAIT_MS);
	}
}

static void decide_when_restored(const struct signing_inputs *in, struct gossip_decision *d)
{
	const struct claims_facts *facts = claims_facts(in->claims);
	d->verdict = GOSSIP_SIGN_AFTER_RESUME;
	if (in->ctx->is_standalone)
		return;
	if (is_consent_enough(in)) {
		if (!in->ctx->is_authority)
			delay_for_member_log(in, d);
		return;
	}
	const bool has_two_hubs = have_two_hubs_reported(in);
	const bool is_complete = are_reports_complete(in, has_two_hubs);
	const bool is_enough = is_complete
			       || (have_hub_and_workshop_reported(in)
				   && are_reports_complete(in, true));
	if (facts->first_report_ms == NEVER || !is_enough) {
		forbid(d, GOSSIP_MISSING_REPORTS);
		return;
	}
	if (has_two_hubs)
		return;
	if (!is_complete || (!in->ctx->is_authority && may_two_hubs_report(in)))
		delay(d, GOSSIP_MISSING_REPORTS,
		      earlier(facts->enough_reports_ms, in->ctx->now_ms) + TWO_HUBS_WAIT_MS);
	else if (facts->peer_count == 0)
		delay(d, GOSSIP_MISSING_REPORTS, facts->first_report_ms + MEMBERS_WAIT_MS);
	delay_for_proofs(in, d);
}

/* --- whom the node awaits --- */

static void await_claimants(const struct signing_inputs *in, struct gossip_decision *d)
{
	const struct claims_facts *facts = claims_facts(in->claims);
	const uint64_t signed_size = stored(in, ROW_OWN)->proved;
	for (unsigned i = 0; i < facts->peer_count; i++) {
		if (facts->peer[i].claim.size > signed_size)
			await(d, member_of(in, facts->peer[i].key));
	}
	for (const struct connection *c = connection_first(in->ctx); c; c = c->next) {
		if (connection_is_ready(c) && claims_of(c)->size > signed_size)
			await(d, connection_member(in->ctx, c));
	}
}

static bool has_member_reported(const struct signing_inputs *in, const struct member *m)
{
	for (const struct connection *c = connection_first(in->ctx); c; c = c->next) {
		if (connection_member(in->ctx, c) == m && has_connection_reported(in, c))
			return true;
	}
	return false;
}

static void await_servers(const struct signing_inputs *in, struct gossip_decision *d)
{
	const struct member *self = context_self(in->ctx);
	for (unsigned i = 0; i < registry_count(in->ctx->registry); i++) {
		const struct member *m = registry_member(in->ctx->registry, i);
		if (is_server(m) && m != self && !has_member_reported(in, m))
			await(d, m);
	}
}

static void await_reports(const struct signing_inputs *in, struct gossip_decision *d)
{
	const struct claims_facts *facts = claims_facts(in->claims);
	const bool is_restoring = in->own->state == OWN_LOG_RESTORING;
	const bool has_two_hubs = is_restoring && have_two_hubs_reported(in);
	bool is_any_outstanding = false;
	for (unsigned i = 0; i < facts->peer_count; i++) {
		const struct configured_peer *p = &facts->peer[i];
		if (is_restoring ? !is_outstanding(in, p, has_two_hubs) : p->has_reported)
			continue;
		is_any_outstanding = true;
		await(d, member_of(in, p->key));
	}
	if (!is_any_outstanding)
		await_servers(in, d);
}

static void list_awaited(const struct signing_inputs *in, struct gossip_decision *d)
{
	const struct claims_facts *facts = claims_facts(in->claims);
	switch (d->reason) {
	case GOSSIP_LOG_FORKED:
	case GOSSIP_KEYS_SUSPENDED:
	case GOSSIP_NOT_ADMITTED:
		if (!in->ctx->is_authority && registry_count(in->ctx->registry) > 0)
			await(d, registry_member(in->ctx->registry, AUTHORITY_INDEX));
		break;
	case GOSSIP_SECOND_INSTANCE:
		for (const struct connection *c = connection_first(in->ctx); c; c = c->next) {
			if (claims_reports_earlier_instance(in->claims, c))
				await(d, connection_member(in->ctx, c));
		}
		break;
	case GOSSIP_LOG_INCOMPLETE:
	case GOSSIP_UNPROVED_CLAIM:
		await_claimants(in, d);
		break;
	case GOSSIP_MISSING_REPORTS:
		await_reports(in, d);
		break;
	case GOSSIP_NO_RECEIVER:
		for (unsigned i = 0; i < facts->peer_count; i++)
			await(d, member_of(in, facts->peer[i].key));
		await_servers(in, d);
		break;
	case GOSSIP_NO_OBSTACLE:
	case GOSSIP_VERIFYING:
	case GOSSIP_TOO_SOON:
		break;
	}
}

/* --- the decision --- */

/* Returns the first obstacle that only an event can remove. */
static enum gossip_obstacle find_obstacle(const struct signing_inputs *in)
{
	const enum own_log_state state = in->own->state;
	if (state == OWN_LOG_FORKED || state == OWN_LOG_FORKED_MOVING)
		return GOSSIP_LOG_FORKED;
	if (in->own->is_suspended)
		return GOSSIP_KEYS_SUSPENDED;
	if (in->own->verifying > 0)
		return GOSSIP_VERIFYING;
	if (state != OWN_LOG_ACTIVE && !is_restored(in))
		return GOSSIP_LOG_INCOMPLETE;
	if (state == OWN_LOG_ACTIVE && !is_admitted(in))
		return GOSSIP_NOT_ADMITTED;
	for (const struct connection *c = connection_first(in->ctx); c; c = c->next) {
		if (claims_reports_earlier_instance(in->claims, c))
			return GOSSIP_SECOND_INSTANCE;
	}
	if (state == OWN_LOG_ACTIVE && has_configured_claim(in))
		return GOSSIP_UNPROVED_CLAIM;
	return GOSSIP_NO_OBSTACLE;
}

/* Unlike the end of a quarantine, this depends neither on the keys nor on a second instance. */
static bool is_log_complete(const struct signing_inputs *in)
{
	struct gossip_decision d = { .until_ms = in->ctx->now_ms };
	if (in->own->verifying > 0 || !is_restored(in))
		return false;
	decide_when_restored(in, &d);
	return d.verdict != GOSSIP_SIGN_NO;
}

void signing_decide(const struct signing_inputs *in, struct gossip_decision *out)
{
	const enum gossip_obstacle obstacle = find_obstacle(in);
	*out = (struct gossip_decision){ .verdict = GOSSIP_SIGN_NOW, .until_ms = in->ctx->now_ms };
	if (obstacle != GOSSIP_NO_OBSTACLE)
		forbid(out, obstacle);
	else if (in->own->state == OWN_LOG_ACTIVE)
		decide_when_active(in, out);
	else
		decide_when_restored(in, out);
	out->is_log_complete = is_log_complete(in);
	list_awaited(in, out);
}

/* Any member may be the only one that received the authority's last statements. */
void signing_decide_statement(const struct signing_inputs *in, struct gossip_decision *out)
{
	const struct gossip_log_state *members = stored(in, ROW_MEMBERS);
	*out = (struct gossip_decision){ .verdict = GOSSIP_SIGN_NOW, .until_ms = in->ctx->now_ms };
	if (!in->own->doubts_member_log || in->own->has_consent)
		return;
	for (unsigned i = AUTHORITY_INDEX + 1; i < registry_count(in->ctx->registry); i++) {
		const struct member *m = registry_member(in->ctx->registry, i);
		if (member_may_link(m) && !claims_has_confirmed(in->claims, i))
			await(out, m);
	}
	if (out->awaited_count > 0)
		forbid(out, GOSSIP_MISSING_REPORTS);
	else if (members->seen > members->proved)
		forbid(out, GOSSIP_LOG_INCOMPLETE);
}
