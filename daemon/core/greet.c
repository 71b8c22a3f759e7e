/* Greetings: who is at the other end of a link, and may it link? */
#include <inttypes.h>
#include <string.h>

#include "daemon/core/heard.h"
#include "daemon/core/state.h"

void greet_send(struct core *c, struct link *l)
{
	const struct log_row *theirs = core_peer_row(c, l);
	struct gossip *g = core_send(c, l, GOSSIP_GREETING);
	if (!g)
		return;
	logs_refresh(&c->logs);
	g->greeting.version = GOSSIP_VERSION;
	memcpy(g->greeting.network, c->network, sizeof g->greeting.network);
	memcpy(g->greeting.member, c->member, sizeof g->greeting.member);
	g->greeting.scope = c->scope;
	memcpy(g->greeting.digest, c->logs.digest.b, sizeof g->greeting.digest);
	g->greeting.your_size = theirs ? theirs->seen : 0;
	g->greeting.members_size = c->logs.row[ROW_MEMBERS].held;
	g->greeting.instance = c->instance;
	g->greeting.twin = core_twin(c, l);
	l->told_twin = g->greeting.twin;
	l->summary_sent = false;
}

void greet_again(struct core *c, struct link *l)
{
	greet_send(c, l);
	if (c->logs.own_scope)
		sync_tell(c, l);
}

/* --- checks --- */

/* The revoked node recognises this text (greet_is_revoked): keep it the same as in heard.c. */
static int refuse_revoked(const struct core *c, const char *name, struct fault *f)
{
	return fault_set(f, FAULT_REFUSED, "\"%s\" has been revoked by the authority of %s. Ask "
			 "the authority for the reason", name, c->network);
}

bool greet_is_revoked(const struct core *c, const struct gossip *bye)
{
	struct fault f, heard;
	refuse_revoked(c, c->member, &f);
	heard_fault(&heard, bye->bye.code, bye->bye.text);
	return heard.code == f.code && strcmp(heard.text, f.text) == 0;
}

bool core_knows_nobody(const struct core *c)
{
	const unsigned count = registry_count(c->registry);
	return count == 0 || (count == 1 && c->authority && c->quarantine);
}

bool core_is_open(const struct core *c)
{
	return c->open;
}

static int check_key(const struct core *c, const struct link *l, struct fault *f)
{
	const struct member *m = core_member(c, l);
	if (m && !member_may_link(m))
		return refuse_revoked(c, m->name, f);
	if (!m && l->inbound && !c->open && !core_knows_nobody(c))
		return fault_set(f, FAULT_REFUSED, "the link key of the connecting node is not in "
				 "the member log of %s. Ask the authority to admit that node",
				 c->network);
	return 0;
}

static int check_name(const struct core *c, const struct link *l, const char *name,
		      struct fault *f)
{
	const struct member *m = core_member(c, l);
	if (!member_name_is_valid(name))
		return fault_set(f, FAULT_PROTOCOL, "a node introduced itself with an invalid "
				 "member name. Check the settings of that node");
	if (strcmp(name, c->member) == 0)
		return fault_set(f, FAULT_REFUSED, "both ends of the connection are named \"%s\": "
				 "a node connects to itself, or runs twice. Correct the setting "
				 "peers, or stop one copy", name);
	if (m && strcmp(m->name, name) != 0)
		return fault_set(f, FAULT_PROTOCOL, "a node introduced itself as \"%s\" but uses "
				 "the link key of \"%s\". Check the settings of that node",
				 name, m->name);
	if (!m && registry_by_name(c->registry, name))
		return fault_set(f, FAULT_PROTOCOL, "a node introduced itself as \"%s\" without "
				 "that member's link key. Check the key files of that node", name);
	return 0;
}

static int check_greeting(const struct core *c, const struct link *l, const struct gossip *g,
			  struct fault *f)
{
	if (g->greeting.version != GOSSIP_VERSION)
		return fault_set(f, FAULT_PROTOCOL, "the two nodes use different protocol "
				 "versions, %u and %d. Update the older node",
				 g->greeting.version,
				 GOSSIP_VERSION);
	if (strcmp(g->greeting.network, c->network) != 0)
		return fault_set(f, FAULT_PROTOCOL, "the two nodes belong to different networks, "
				 "\"%s\" and \"%s\". Check their settings",
				 g->greeting.network, c->network);
	if (g->greeting.scope != c->scope)
		return fault_set(f, FAULT_PROTOCOL, "the peer asks for a replication mode (scope "
						    "%u) that this version of tracd does not "
						    "support. This version only replicates all "
						    "logs (scope %u). Compare the two nodes' "
						    "versions, and update the older one",
						    g->greeting.scope,
				 c->scope);
	if (check_name(c, l, g->greeting.member, f))
		return -1;
	return check_key(c, l, f);
}

void greet_bound(struct core *c)
{
	struct link *first = NULL;
	unsigned count = 0;
	struct fault f;
	for (unsigned i = 0; i < c->links.count; i++) {
		struct link *l = c->links.item[i];

		if (l->gone || !l->judge_ms)
			continue;
		count++;
		if (!first || l->judge_ms < first->judge_ms)
			first = l;
	}
	if (!first || (count <= STRANGERS_MAX && first->judge_ms > c->now_ms))
		return;
	fault_set(&f, FAULT_UNAVAILABLE, "this node has not received the member log yet. Connect "
		  "again later");
	core_drop(c, first, &f);
}

void greet_recheck(struct core *c, struct link *l)
{
	struct fault f;
	if (l->gone)
		return;
	if (!check_key(c, l, &f)) {
		if (!c->open || !l->inbound || core_member(c, l) || core_dial(c, l->key))
			l->judge_ms = 0;
		else if (!l->judge_ms)
			l->judge_ms = c->now_ms + STRANGER_MS;
		return;
	}
	if (l->greeted && core_member(c, l) && l->leave_ms == 0)
		l->leave_ms = c->now_ms + FAREWELL_MS;
	if (c->now_ms >= l->leave_ms)
		core_drop(c, l, &f);
}

void greet_farewell(struct core *c, struct link *l, uint64_t size)
{
	if (size < c->logs.row[ROW_MEMBERS].held)
		return;
	l->leave_ms = c->now_ms;
	greet_recheck(c, l);
}

void greet_twins(struct core *c, const uint8_t key[LINK_KEY_SIZE])
{
	for (unsigned i = 0; i < c->links.count; i++) {
		struct link *l = c->links.item[i];

		if (!l->gone && l->greeted && memcmp(l->key, key, LINK_KEY_SIZE) == 0 &&
		    core_twin(c, l) != l->told_twin)
			greet_send(c, l);
	}
}

/* After a power cut, the earlier link of a node looks alive for long: it is asked whether it is. */
static void doubt_earlier(struct core *c, const struct link *l)
{
	for (unsigned i = 0; i < c->links.count; i++) {
		struct link *o = c->links.item[i];

		if (o == l || o->gone || !o->greeted || o->prove_ms || o->instance == l->instance ||
		    memcmp(o->key, l->key, LINK_KEY_SIZE) != 0)
			continue;
		timers_ping(c, o);
		o->prove_ms = c->now_ms + TWIN_MS;
	}
}

void greet_take(struct core *c, struct link *l, const struct gossip *g)
{
	const bool first = !l->greeted;
	struct fault f;
	if (check_greeting(c, l, g, &f)) {
		core_fault(c, l, &f);
		core_drop(c, l, &f);
		return;
	}
	l->greeted = true;
	c->revoked = false;
	memcpy(l->name, g->greeting.member, sizeof l->name);
	claims_greeted(c, l, g);
	l->summary_sent = false;
	if (first) {
		doubt_earlier(c, l);
		c->dials_ms = 0;
	}
	if (c->first_greeting_ms == NEVER_MS)
		c->first_greeting_ms = c->now_ms;
	if (c->first_hearer_ms == NEVER_MS && scope_hears_us(c, l))
		c->first_hearer_ms = c->now_ms;
	if ((first && l->inbound) || core_twin(c, l) != l->told_twin)
		greet_send(c, l);
	greet_twins(c, l->key);
	scope_look(c);
	if (l->gone || (l->scoped && !c->logs.own_scope))
		return;   /* the summary of a scoped peer says what it wants, and is answered */
	logs_refresh(&c->logs);
	if (!scope_is_narrow(c, l) && memcmp(g->greeting.digest, c->logs.digest.b,
					     sizeof g->greeting.digest) == 0)
		sync_equal(c, l);
	else
		sync_tell(c, l);
}
