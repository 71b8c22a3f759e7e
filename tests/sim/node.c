/* Events in the life of nodes: start, crash, recording, admission and revocation. */
#include "tests/sim/world.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/members/member.h"
#include "proto/members/request.h"

#define JOURNAL_MS 200

/* --- steps --- */

static void step(struct node *n, const struct gossip_event *ev)
{
	struct world *w = n->world;

	w->steps++;
	world_mix(w, (uint64_t)w->now << 20 ^ (uint64_t)n->id << 5 ^ ev->type);
	gossip_step(n->core, ev, &n->effects);
	for (unsigned i = 0; n->up && i < n->effects.count; i++) {
		const struct gossip_effect *x = &n->effects.item[i];

		if (n->crash_in > 0 && --n->crash_in == 0) {
			node_stop(w, n->id);
			return;
		}
		world_mix(w, (uint64_t)x->type << 40 ^ (uint64_t)x->connection << 8
			  ^ get_u64(x->log.b) ^ x->start << 16 ^ x->end);
		host_execute(n, x);
	}
	if (n->up)
		check_node(n);
}

void node_queue(struct node *n, const struct gossip_event *ev)
{
	if (!n->up)
		return;   /* the node died during an effect */
	n->pending = ram_grow(n->pending, n->pending_count, &n->pending_room, sizeof *n->pending);
	n->pending[n->pending_count].event = *ev;
	if (ev->type == GOSSIP_ON_INVALID)
		n->pending[n->pending_count].fault = *ev->error;
	n->pending_count++;
}

/* Like tracd, a node commits when it has handled all events. */
static void run_queue(struct node *n)
{
	while (n->up && (n->pending_count > 0 || n->change_count > 0) && !n->world->failure[0]) {
		if (n->pending_count == 0) {
			node_commit(n);
			continue;
		}
		struct pending p = n->pending[0];

		memmove(n->pending, n->pending + 1, --n->pending_count * sizeof *n->pending);
		p.event.now_ms = n->world->now;
		if (p.event.type == GOSSIP_ON_INVALID)
			p.event.error = &p.fault;
		step(n, &p.event);
	}
}

void node_step(struct node *n, const struct gossip_event *ev)
{
	node_queue(n, ev);
	run_queue(n);
}

void node_note_change(struct node *n, unsigned log)
{
	for (unsigned i = 0; i < n->change_count; i++) {
		if (n->changed[i] == log)
			return;
	}
	n->changed = ram_grow(n->changed, n->change_count, &n->change_room, sizeof *n->changed);
	n->changed[n->change_count++] = log;
}

void node_commit(struct node *n)
{
	const struct replica r = host_replica(n);

	if (!n->up)
		return;
	if (n->has_journal)
		node_note_change(n, n->own);
	n->has_journal = false;
	const bool has_grown = n->log[MEMBERS_LOG].count > registry_size(n->registry)
			       && node_members(n);
	for (unsigned i = 0; i < n->change_count; i++)
		replica_report_log(&r, &n->world->log_id[n->changed[i]]);
	n->change_count = 0;
	if (!has_grown)
		return;
	world_say(n->world, n, "knows %u members", registry_count(n->registry));
	node_queue(n, &(struct gossip_event){ .type = GOSSIP_ON_MEMBERS });
	replica_discard_replaced(&r);
}

void node_commit_journal(struct node *n)
{
	if (n->has_journal)
		node_commit(n);
}

void node_report_log(struct node *n, unsigned log)
{
	const struct replica r = host_replica(n);

	if (n->up)
		replica_report_log(&r, &n->world->log_id[log]);
	run_queue(n);
}

void node_perform(struct node *n, const struct gossip_effect *x)
{
	host_execute(n, x);
	node_step(n, &(struct gossip_event){ .type = GOSSIP_ON_TICK });
}

void node_set(const struct node *n, struct gossip_event ev)
{
	struct gossip_effects none = { 0 };

	ev.now_ms = n->world->now;
	gossip_step(n->core, &ev, &none);
}

struct gossip_status node_status(const struct node *n)
{
	struct gossip_status s;

	gossip_read_status(n->core, &s);
	return s;
}

/* --- members --- */

bool node_members(struct node *n)
{
	const struct ram_log *l = &n->log[MEMBERS_LOG];
	const uint64_t before = registry_size(n->registry);
	struct fault f;

	for (uint64_t i = before; i < l->count; i++) {
		if (registry_apply(n->registry, i, l->entry[i], &f)) {
			world_fail(n->world, n, "the member log is refused: %.100s", f.text);
			return false;
		}
	}
	node_follow(n);
	return l->count > before;
}

/* A scoped node has some of the others as partners. */
void node_follow(struct node *n)
{
	for (unsigned i = 0; n->own_soon && n->core && i < registry_count(n->registry); i++) {
		if ((i + n->id) % 4 == 0)
			node_set(n, (struct gossip_event){ GOSSIP_SET_PARTNER, .member = i });
	}
}

bool node_admits(const struct node *n, unsigned id)
{
	const struct member *m = registry_by_link_key(n->registry, n->world->node[id].link_key);

	if (gossip_accepts_any_key(n->core))
		return true;
	return m && member_may_link(m);
}

/* The authority appends a statement and signs the member log. */
static void state(struct world *w, struct buffer *b)
{
	struct node *n = &w->node[AUTHORITY];
	struct ram_log *l = &n->log[MEMBERS_LOG];
	struct buffer note;
	struct checkpoint c = { .origin = NETWORK "/members" };
	struct fault f;

	ram_append(l, (struct span){ b->data, b->used });
	buffer_clear(b);
	c.size = l->count;
	frontier_root(&l->frontier, &c.root);
	check_signed(n, MEMBERS_LOG, &c);
	buffer_init(&note, CHECKPOINT_BYTES_MAX);
	if (checkpoint_sign(&c, n->members_signer, &note, &f))
		world_fail(w, n, "%.100s", f.text);
	for (int kind = HEAD_PROVED; kind <= HEAD_SEEN; kind++)
		ram_head_set(l, kind, &c, (struct span){ note.data, note.used });
	buffer_clear(&note);
	if (!n->up)
		return;
	node_members(n);
	node_report_log(n, MEMBERS_LOG);
	node_step(n, &(struct gossip_event){ .type = GOSSIP_ON_MEMBERS });
}

void node_admit(struct world *w, unsigned id)
{
	struct node *n = &w->node[id];
	struct member m = { .role = n->role };
	struct buffer b;
	struct fault f;
	int rc;

	snprintf(m.name, sizeof m.name, "%s", n->name);
	snprintf(m.commune, sizeof m.commune, "67482");
	snprintf(m.structure, sizeof m.structure, "%014u", id + 1);
	snprintf(m.title, sizeof m.title, "Atelier %u", id);
	if (n->role != TRAC__ROLE__WORKSHOP) {
		snprintf(m.address[0], sizeof m.address[0], "tcp://%s.example:7465", n->name);
		m.address_count = 1;
	}
	memcpy(m.link_key, n->link_key, LINK_KEY_SIZE);
	node_cosign_key(n, &m);
	buffer_init(&b, ENTRY_SIZE_MAX);
	rc = member_complete(&m, NETWORK, signer_verifier(n->signer)->key, &f);
	if (rc == 0)
		rc = id == AUTHORITY ? found_write_private(&b, NETWORK, &m, w->now, &f) :
			admit_write(&b, &m, w->now, &f);
	if (rc) {
		world_fail(w, n, "cannot be admitted: %.100s", f.text);
		return;
	}
	world_say(w, &w->node[AUTHORITY], "admits %s", n->name);
	state(w, &b);
}

void node_revoke(struct world *w, unsigned id)
{
	struct buffer b;
	struct fault f;

	buffer_init(&b, ENTRY_SIZE_MAX);
	if (revoke_write(&b, w->node[id].name, w->truth[id + 1].count,
			 TRAC__REVOKE_REASON__MISBEHAVED, w->now, &f)) {
		world_fail(w, NULL, "%.100s", f.text);
		return;
	}
	world_say(w, &w->node[AUTHORITY], "revokes %s", w->node[id].name);
	state(w, &b);
}

/* --- start and stop --- */

static struct gossip_node *make_core(struct node *n)
{
	const enum fence_word word = node_fence(n);
	uint8_t key[DIALS_ROOM][LINK_KEY_SIZE];
	const struct gossip_config config = {
		.member = n->name,
		.network = NETWORK,
		.peers = { key, n->dial_count },
		.hubs_to_dial = n->dial_members,
		.seed = rng_next(&n->world->rng),
		.starts_in_quarantine = n->doubt || (word != FENCE_FRESH && word != FENCE_GOOD) ||
			cosign_sum(n) < n->fence.cosigned,
		/* the entries that the fence proves are here, perhaps in quarantine */
		.own_watermark = word == FENCE_GOOD ? 0 : n->fence.size,
		.is_authority = n->id == AUTHORITY,
		.is_cosigner = n->cosigner != NULL,
		.has_limited_scope = n->own_scope,
		.wants_limited_scope = n->own_soon && !n->own_scope,
	};

	for (unsigned i = 0; i < n->dial_count; i++)
		memcpy(key[i], n->world->node[n->dial[i]].link_key, LINK_KEY_SIZE);
	n->in_aside = config.starts_in_quarantine;

	return gossip_create(&config, n->registry);
}

void node_start(struct world *w, unsigned id)
{
	struct node *n = &w->node[id];

	if (n->up)
		return;
	n->registry = registry_create(NETWORK,
				      signer_verifier(w->node[AUTHORITY].members_signer)->key);
	node_members(n);
	n->core = make_core(n);
	node_follow(n);
	n->up = true;
	world_say(w, n, n->born ? "starts again" : "starts");
	n->born = true;
	for (unsigned log = 0; log <= w->count; log++) {
		if (n->log[log].count > 0 || n->log[log].head[HEAD_SEEN].note
		    || n->log[log].fork_level)
			node_report_log(n, log);
	}
	node_step(n, &(struct gossip_event){ .type = GOSSIP_ON_START });
	net_dial_all(w, id);
}

void node_stop(struct world *w, unsigned id)
{
	struct node *n = &w->node[id];

	if (!n->up)
		return;
	world_say(w, n, "dies");
	n->up = false;
	n->crash_in = 0;
	n->pending_count = n->change_count = 0;
	n->has_journal = false;
	n->wake++;
	gossip_destroy(n->core);
	n->core = NULL;
	registry_destroy(n->registry);
	n->registry = NULL;
	net_down(w, id);
}

void node_dials(struct world *w, unsigned id, unsigned to)
{
	struct node *n = &w->node[id];

	(void)w;
	if (n->dial_count < DIALS_ROOM)
		n->dial[n->dial_count++] = to;
}

static void append_entries(struct world *w, unsigned id, unsigned count)
{
	struct node *n = &w->node[id];
	struct ram_log *l = n->in_aside ? &n->aside : &n->log[n->own];

	if (!n->up)
		return;
	for (unsigned i = 0; i < count; i++) {
		char text[120];
		const int size = snprintf(text, sizeof text, "%s recorded %" PRIu64 " %016" PRIx64,
					  n->name, l->count, rng_next(&w->rng));

		ram_append(l, (struct span){ (uint8_t *)text, (size_t)size });
		ram_append(&w->said[id], (struct span){ (uint8_t *)text, (size_t)size });
	}
	n->recorded += count;
	world_say(w, n, "records %u, holds %" PRIu64 "%s", count, l->count,
		  n->in_aside ? " aside" : "");
}

void node_record(struct world *w, unsigned id, unsigned count)
{
	append_entries(w, id, count);
	w->node[id].has_journal = false;
	node_report_log(&w->node[id], w->node[id].own);
}

static void commit_journal(struct world *w, struct sim_event *e)
{
	node_commit_journal(&w->node[e->a]);
	run_queue(&w->node[e->a]);
}

void node_journal(struct world *w, unsigned id, unsigned count)
{
	append_entries(w, id, count);
	w->node[id].has_journal = w->node[id].up;
	world_at(w, w->now + JOURNAL_MS, commit_journal, id, 0, 0, (struct span){ NULL, 0 });
}

void node_consent(struct world *w, unsigned id)
{
	const struct gossip_event ev = { .type = GOSSIP_ON_CONSENT, .now_ms = w->now };

	world_say(w, &w->node[id], "has the operator's consent");
	node_step(&w->node[id], &ev);
}
