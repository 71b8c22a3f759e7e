/* The reports of peers about this node, and the alerts that they cause. */
#include "daemon/gossip/claims.h"

#include <inttypes.h>

#include "daemon/gossip/keepalive.h"
#include "daemon/gossip/log_table.h"
#include "daemon/gossip/output.h"

/* The time to prove a claim. The checkpoint follows the hello message, but the line may be slow. */
#define PROOF_MS 10000
/* A member may delay signatures this many times, since an honest member's connection can break.
 * Its claims are then ignored for a time that doubles with each further claim. */
#define FREE_CLAIMS 3
#define IGNORE_MIN_MS 60000
#define IGNORE_MAX_MS 3600000

struct claims_peer {
	struct claim claim;
	uint64_t verifying_size;
};

struct claimant {
	unsigned count;
	int64_t ignored_until_ms;
};

struct claims {
	struct context *ctx;
	struct claims_facts facts;
	struct claimant *claimant; /* by the row of the member's log */
	bool has_claim_alert, has_instance_alert;
};

struct claims *claims_create(struct context *ctx)
{
	struct claims *cl = arena_calloc(ctx->memory, sizeof *cl);
	cl->ctx = ctx;
	cl->facts.first_report_ms = cl->facts.first_receiver_ms = NEVER;
	cl->facts.enough_reports_ms = NEVER;
	LOG_TABLE_ADD_COLUMN(ctx->logs, cl->claimant);
	return cl;
}

void claims_attach(struct connection *c)
{
	c->claims = arena_calloc(c->memory, sizeof *c->claims);
}

const struct claims_facts *claims_facts(const struct claims *cl)
{
	return &cl->facts;
}

const struct claim *claims_of(const struct connection *c)
{
	return &c->claims->claim;
}

bool claims_tracks_own_log(const struct context *ctx, const struct connection *c)
{
	if (connection_is_bootstrap(c))
		return false;
	/* Even a limited scope includes the checkpoints of all servers. */
	const uint32_t self = log_table_row(ctx->logs, ROW_OWN)->author;
	return !connection_has_limited_scope(c)
	       || (self != NO_MEMBER
		   && registry_member(ctx->registry, self)->role != TRAC__ROLE__WORKSHOP);
}

/* --- configured peers --- */

/* Returns the index of the configured peer with this key, or -1. */
static int find_key(const struct claims_facts *facts, const uint8_t key[LINK_KEY_SIZE])
{
	for (unsigned i = 0; i < facts->peer_count; i++) {
		if (memcmp(facts->peer[i].key, key, LINK_KEY_SIZE) == 0)
			return (int)i;
	}
	return -1;
}

static struct configured_peer *find_configured(struct claims *cl, const struct connection *c)
{
	const int i = find_key(&cl->facts, c->key);
	return i < 0 ? NULL : &cl->facts.peer[i];
}

bool claims_is_configured(const struct claims *cl, const uint8_t key[LINK_KEY_SIZE])
{
	return find_key(&cl->facts, key) >= 0;
}

/* A peer that becomes configured while it is connected sends no second hello message. */
static void adopt_reports(const struct context *ctx, struct configured_peer *p)
{
	for (const struct connection *c = connection_first(ctx); c; c = c->next) {
		if (!connection_is_ready(c) || !connection_has_key(c, p->key))
			continue;
		if (!p->has_reported || p->claim.size < claims_of(c)->size)
			p->claim = *claims_of(c);
		if (p->members_size < c->hello.members_size)
			p->members_size = c->hello.members_size;
		p->has_reported = true;
		p->is_uncertain = c->hello.is_uncertain;
		p->claimed_ms = ctx->now_ms;
	}
}

void claims_configure(struct claims *cl, struct gossip_keys peers)
{
	const struct claims_facts old = cl->facts;
	cl->facts.peer_count = 0;
	for (unsigned i = 0; i < peers.count && cl->facts.peer_count < DIALS_MAX; i++) {
		const uint8_t *key = peers.key[i];
		const struct member *m = registry_by_link_key(cl->ctx->registry, key);
		if (claims_is_configured(cl, key)
		    || (m && (m == context_self(cl->ctx) || !member_may_link(m))))
			continue;
		const int known = find_key(&old, key);
		struct configured_peer *p = &cl->facts.peer[cl->facts.peer_count++];
		*p = known < 0 ? (struct configured_peer){ 0 } : old.peer[known];
		memcpy(p->key, key, LINK_KEY_SIZE);
		if (known < 0)
			adopt_reports(cl->ctx, p);
	}
}

/* --- reports --- */

/* Counts the claim of a member that is not configured. Returns true if it may delay signatures. */
static bool admit_claim(struct claims *cl, const struct connection *c)
{
	const int64_t now_ms = cl->ctx->now_ms;
	const uint32_t row = connection_member_row(cl->ctx, c);
	/* The proof of a distrusted member would be ignored. */
	if (row == NO_ROW || connection_distrusted_until(cl->ctx, c) > now_ms)
		return false;
	struct claimant *m = &cl->claimant[row];
	if (m->ignored_until_ms > now_ms)
		return false;
	if (++m->count >= FREE_CLAIMS)
		m->ignored_until_ms = now_ms
				      + rate_limit_backoff_ms(IGNORE_MIN_MS, m->count - FREE_CLAIMS,
							      IGNORE_MAX_MS);
	return true;
}

void claims_receive(struct claims *cl, struct connection *c, uint64_t size, bool is_quarantined)
{
	/* Unsigned entries do not refute a claim, because peers know only signed ones. */
	const uint64_t signed_size = log_table_state(cl->ctx->logs, ROW_OWN)->proved;
	const bool is_new = size > signed_size && c->claims->claim.size <= signed_size;
	struct configured_peer *p = find_configured(cl, c);
	c->claims->claim.size = size;
	if (p) {
		if (size > signed_size && p->claim.size != size)
			p->claimed_ms = cl->ctx->now_ms;
		p->claim.size = size;
	} else if (is_new && !is_quarantined && admit_claim(cl, c)) {
		cl->facts.proof_deadline_ms = cl->ctx->now_ms + PROOF_MS;
	}
}

/* Other workshops are not believed, because any of them could then silence this node for ever. */
bool claims_reports_earlier_instance(const struct claims *cl, const struct connection *c)
{
	return c->hello.second_instance == TWIN_BEFORE && connection_is_ready(c)
	       && (claims_is_configured(cl, c->key) || is_server(connection_member(cl->ctx, c)));
}

static void raise_instance_alert(struct claims *cl, const struct connection *c)
{
	const char *name = connection_name(cl->ctx, c);
	struct fault f;
	if (claims_reports_earlier_instance(cl, c))
		fault_set(
			&f, FAULT_REFUSED,
			"publishing is paused: the peer %s sees this node connected twice. If this node has "
			"just restarted, its old connection will end within %d s. Otherwise, a second node "
			"is using this node's name and keys: stop it, or run trac member rotate if it was stolen",
			name, KEEPALIVE_CHALLENGE_MS / 1000);
	else
		fault_set(
			&f, FAULT_REFUSED,
			"this node is connected twice: %s has a second connection with this node's "
			"name and key. Another node uses the same keys: stop it, or run trac member "
			"rotate if it was stolen",
			name);
	output_raise_alert(cl->ctx, c->id, TOPIC_TWIN, &f);
	cl->has_instance_alert = true;
}

void claims_count_report(struct claims *cl, const struct connection *c)
{
	const struct context *ctx = cl->ctx;
	const struct member *m = connection_member(ctx, c);
	/* A new member's copy may be empty, which is a report too. */
	if (m)
		cl->facts.members_size[context_index_of(ctx, m)] = c->hello.members_size > 0
									   ? c->hello.members_size
									   : 1;
	if (m || claims_is_configured(cl, c->key))
		cl->facts.first_report_ms = earlier(cl->facts.first_report_ms, ctx->now_ms);
	if (claims_tracks_own_log(ctx, c))
		cl->facts.first_receiver_ms = earlier(cl->facts.first_receiver_ms, ctx->now_ms);
}

void claims_set_confirmed(struct claims *cl, unsigned member)
{
	cl->facts.members_size[member] = registry_size(cl->ctx->registry);
}

bool claims_has_confirmed(const struct claims *cl, unsigned member)
{
	const uint64_t reported = cl->facts.members_size[member];
	return reported > 0 && reported <= log_table_state(cl->ctx->logs, ROW_MEMBERS)->proved;
}

void claims_receive_hello(struct claims *cl, struct connection *c, uint64_t size,
			  bool is_quarantined)
{
	struct context *ctx = cl->ctx;
	struct configured_peer *p = find_configured(cl, c);
	if (c->hello.second_instance != TWIN_NONE && !connection_is_bootstrap(c))
		raise_instance_alert(cl, c);
	if (p) {
		p->has_reported = true;
		p->is_uncertain = c->hello.is_uncertain;
		p->members_size = c->hello.members_size;
	}
	claims_count_report(cl, c);

	/* A peer that does not know the current epoch reports the size of the closed log. */
	const struct member *self = context_self(ctx);
	const bool knows_epoch = !self || c->hello.members_size >= self->epoch_known;
	claims_receive(cl, c, knows_epoch ? size : 0, is_quarantined);
}

/* --- proofs --- */

void claims_expect_proof(struct connection *c, uint64_t size)
{
	c->claims->verifying_size = size;
}

void claims_accept_proofs(struct claims *cl)
{
	for (struct connection *c = connection_first(cl->ctx); c; c = c->next) {
		struct claim *claim = &c->claims->claim;
		struct configured_peer *p = find_configured(cl, c);
		if (claim->proved < c->claims->verifying_size)
			claim->proved = c->claims->verifying_size;
		if (p && p->claim.proved < claim->proved)
			p->claim.proved = claim->proved;
		c->claims->verifying_size = 0;
	}
}

void claims_refute(struct claims *cl, struct connection *c)
{
	struct configured_peer *p = find_configured(cl, c);
	c->claims->claim.size = c->claims->verifying_size = 0;
	if (!p)
		return;
	p->claim.size = 0;
	p->has_reported = false;
}

void claims_forget_proofs(struct claims *cl)
{
	cl->facts.enough_reports_ms = NEVER;
	for (struct connection *c = connection_first(cl->ctx); c; c = c->next)
		c->claims->claim.proved = c->claims->verifying_size = 0;
	for (unsigned i = 0; i < cl->facts.peer_count; i++)
		cl->facts.peer[i].claim.proved = 0;
}

void claims_dismiss(struct claims *cl, uint64_t above)
{
	cl->facts.proof_deadline_ms = 0;
	for (unsigned i = 0; i < cl->facts.peer_count; i++) {
		if (cl->facts.peer[i].claim.size > above)
			cl->facts.peer[i].claim.size = 0;
	}
}

void claims_mark_enough(struct claims *cl, bool is_enough)
{
	int64_t *since_ms = &cl->facts.enough_reports_ms;
	*since_ms = is_enough ? earlier(*since_ms, cl->ctx->now_ms) : NEVER;
}

/* --- alerts --- */

static void raise_claim_alert(struct claims *cl, const struct configured_peer *p)
{
	const struct member *m = registry_by_link_key(cl->ctx->registry, p->key);
	struct fault f;
	fault_set(&f, FAULT_UNAVAILABLE,
		  "nothing is published: %s says that this node's log has %" PRIu64
		  " entries, but has not "
		  "sent them. This node has a record of signing only %" PRIu64
		  ". If this node has lost "
		  "entries, run trac recover. If that peer is wrong, remove it from tracd.conf",
		  m ? m->name : FAULT_WORDS("a peer listed in tracd.conf"), p->claim.size,
		  log_table_state(cl->ctx->logs, ROW_OWN)->proved);
	output_raise_alert(cl->ctx, 0, TOPIC_CLAIM, &f);
	cl->has_claim_alert = true;
}

static bool is_second_instance_reported(const struct claims *cl)
{
	for (const struct connection *c = connection_first(cl->ctx); c; c = c->next) {
		if (connection_is_ready(c) && c->hello.second_instance != TWIN_NONE)
			return true;
	}
	return false;
}

int64_t claims_update_alerts(struct claims *cl, bool is_quarantined)
{
	const uint64_t seen = log_table_state(cl->ctx->logs, ROW_OWN)->seen;
	int64_t next_ms = NEVER;
	bool has_claim = false;
	for (unsigned i = 0; i < cl->facts.peer_count && !is_quarantined; i++) {
		const struct configured_peer *p = &cl->facts.peer[i];
		if (p->claim.size <= seen)
			continue;
		has_claim = true;
		if (p->claimed_ms + PROOF_MS <= cl->ctx->now_ms)
			raise_claim_alert(cl, p);
		else
			next_ms = earlier(next_ms, p->claimed_ms + PROOF_MS);
	}
	if (cl->has_instance_alert && !is_second_instance_reported(cl)) {
		cl->has_instance_alert = false;
		output_clear_alert(cl->ctx, TOPIC_TWIN);
	}
	if (cl->has_claim_alert && !has_claim) {
		cl->has_claim_alert = false;
		output_clear_alert(cl->ctx, TOPIC_CLAIM);
	}
	return next_ms;
}
