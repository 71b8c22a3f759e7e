/* Performs the effects of a core on the logs and links of its node. */
#include "tests/sim/world.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/fork/frame.h"

void node_result(struct node *n, enum gossip_event_type type, uint32_t link, unsigned log,
		   const struct fault *f)
{
	if (!n->up)
		return;   /* the node died during an effect */
	n->pending = ram_grow(n->pending, n->pending_count, &n->pending_room, sizeof *n->pending);
	n->pending[n->pending_count] = (struct pending){ .type = type, .link = link, .log = log };
	if (f)
		n->pending[n->pending_count].fault = *f;
	n->pending_count++;
}

/* --- checkpoints --- */

const struct verifier *node_verifier(const struct node *n, unsigned log)
{
	const struct member *m;

	log = world_main(n->world, log);
	if (log == MEMBERS_LOG)
		return registry_verifier(n->registry);
	if (log == n->own)
		return signer_verifier(n->signer);
	m = registry_by_log(n->registry, &n->world->log_id[log]);
	return m ? &m->key : NULL;
}

int node_open_head(struct node *n, unsigned log, struct checkpoint *c, struct span bytes,
		     struct fault *f)
{
	const unsigned main = world_main(n->world, log);
	const struct log_id *id = &n->world->log_id[main];
	struct head h;

	/* A node knows its own key before the member log lists it. */
	if (main == n->own && !registry_key(n->registry, id, 0))
		return checkpoint_open(c, bytes, signer_verifier(n->signer), f);
	if (registry_open(n->registry, id, bytes, &h, f))
		return -1;
	*c = h.c;
	return 0;
}

/* --- effects --- */

static void do_sign(struct node *n, const struct gossip_effect *x)
{
	struct ram_log *l = &n->log[n->own];
	struct checkpoint c = { .size = l->count };
	struct buffer note;
	struct fault f = { .code = FAULT_NONE };

	(void)x;
	if (n->in_aside)
		world_fail(n->world, n, "signs in quarantine");
	if (l->head[RAM_SEEN].size > l->head[RAM_PROVED].size)
		world_fail(n->world, n, "signs %" PRIu64 " while it knows a head of its own of %"
			    PRIu64,
			   c.size, l->head[RAM_SEEN].size);
	snprintf(c.origin, sizeof c.origin, "%s", signer_verifier(n->signer)->name);
	frontier_root(&l->frontier, &c.root);
	if (!aside_sign(n, &c))
		return;
	check_signed(n, n->own, &c);
	buffer_init(&note, CHECKPOINT_BYTES_MAX);
	if (checkpoint_sign(&c, n->signer, &note, &f))
		world_fail(n->world, n, "cannot sign: %.100s", f.text);
	for (int kind = RAM_PROVED; kind < RAM_HEADS; kind++)
		ram_head_set(l, kind, &c, (struct span){ note.data, note.used });
	buffer_clear(&note);
	world_say(n->world, n, "signs %" PRIu64, c.size);
	node_result(n, GOSSIP_ON_LOG, 0, n->own, NULL);
}

static void do_send_head(struct node *n, const struct gossip_effect *x)
{
	const unsigned log = world_log(n->world, &x->log);
	const struct ram_log *l = &n->log[log];
	const struct ram_head *h = &l->head[RAM_SEEN];
	struct gossip g = { .type = GOSSIP_HEAD };

	if (!h->note) {
		world_fail(n->world, n, "is to send a head that it has not");
		return;
	}
	g.head.log = x->log;
	g.head.held = log == n->own ? l->head[RAM_PROVED].size :
		l->count < h->size ? l->count : h->size;
	g.head.checkpoint = (struct span){ h->note, h->note_size };
	net_send(n, x->connection, &g);
}

static void do_serve(struct node *n, const struct gossip_effect *x)
{
	const unsigned most = n->world->frame_entries;
	struct gossip g = { .type = GOSSIP_FRAME };
	struct tree_reader reader;
	uint64_t end = x->end;
	const struct ram_log *l;
	struct proof proof;
	unsigned log;

	if (!fork_serves(n, x, &log))
		return;
	l = &n->log[log];
	reader = ram_reader(l);
	if (most && end - x->start > most)
		end = x->start + most;
	if (x->start >= x->end || x->end > x->tree_size || x->tree_size > l->count
	    || (log == n->own && x->tree_size > l->head[RAM_PROVED].size)
	    || tree_range(&reader, x->start, end, x->tree_size, &proof)) {
		world_fail(n->world, n, "is to serve [%" PRIu64 ", %" PRIu64 ") of %" PRIu64
			" of %s",
			   x->start, x->end, x->tree_size, world_log_name(n->world, log));
		return;
	}
	g.frame.log = x->log;
	g.frame.start = x->start;
	g.frame.tree_size = x->tree_size;
	g.frame.count = (uint32_t)(end - x->start);
	g.frame.entry = l->entry + x->start;
	g.frame.proof_count = proof.count;
	g.frame.proof = proof.hash[0].b;
	net_send(n, x->connection, &g);
}

static void take_head(struct node *n, const struct gossip_effect *x, const struct checkpoint *c,
		      struct span note)
{
	const unsigned log = world_log(n->world, &x->log);
	struct ram_log *l = &n->log[log];
	const uint64_t seen = l->head[RAM_SEEN].size;

	if (log != n->own)
		check_shown(n, log, c);
	if (fork_level(l)) {
		node_result(n, GOSSIP_ON_UNUSED, x->connection, log, NULL);
		return;
	}
	if (ram_head_take(l, c, note)) {
		world_say(n->world, n, "%s has forked", world_log_name(n->world, log));
		fork_of_head(n, x, log, c);
		return;
	}
	if (l->head[RAM_SEEN].size > seen)
		world_say(n->world, n, "head of %s grew %" PRIu64 " -> %" PRIu64 ", wants %" PRIu64,
			  world_log_name(n->world, log), seen, c->size,
			  c->size > l->count ? c->size - l->count : 0);
	cosign_taken(n, log, c, note);
	node_result(n, GOSSIP_ON_LOG, 0, log, NULL);
}

static void do_take_head(struct node *n, const struct gossip_effect *x)
{
	const unsigned log = world_log(n->world, &x->log);
	struct checkpoint c;
	struct buffer kept;
	struct fault f;

	buffer_init(&kept, NOTE_BYTES_MAX);
	if (node_open_head(n, log, &c, x->message->head.checkpoint, &f) ||
	    (!n->world->fake && cosign_kept(n, log, &c, x->message->head.checkpoint, &kept, &f)))
		node_result(n, GOSSIP_ON_INVALID, x->connection, log, &f);
	else if (n->world->fake)
		take_head(n, x, &c, x->message->head.checkpoint);
	else
		take_head(n, x, &c, (struct span){ kept.data, kept.used });
	buffer_clear(&kept);
}

static void store_frame(struct node *n, unsigned log, const struct gossip *g)
{
	struct ram_log *l = &n->log[log];

	for (uint32_t i = 0; i < g->frame.count; i++)
		ram_append(l, g->frame.entry[i]);
	world_say(n->world, n, "%s [%" PRIu64 ", %" PRIu64 ") is proved, holds %" PRIu64 " of %"
		 PRIu64,
		  world_log_name(n->world, log), g->frame.start, l->count, l->count,
		  l->head[RAM_SEEN].size);
	ram_head_advance(l);
	node_result(n, GOSSIP_ON_LOG, 0, log, NULL);
	fork_follow(n, log);
	if (log == MEMBERS_LOG && node_members(n)) {
		world_say(n->world, n, "knows %u members", registry_count(n->registry));
		node_result(n, GOSSIP_ON_MEMBERS, 0, log, NULL);
	}
}

static void do_take_frame(struct node *n, const struct gossip_effect *x)
{
	const unsigned log = world_log(n->world, &x->log);
	const struct ram_log *l = &n->log[log];
	struct frame_receiver receiver = {
		.target = { .size = l->head[RAM_TARGET].size, .root = l->head[RAM_TARGET].root },
		.held = l->frontier,
		.is_forked = fork_level(l) || world_main(n->world, log) != log,
	};
	struct frame_hashes hashes;
	struct fault f;

	memcpy(receiver.target.origin, node_verifier(n, log)->name, sizeof receiver.target.origin);
	switch (frame_verify(x->message, &receiver, n->registry, &hashes, &f)) {
	case FRAME_VALID:
		store_frame(n, log, x->message);
		return;
	case FRAME_STALE:
		world_say(n->world, n, "a frame of %s does not fit", world_log_name(n->world, log));
		node_result(n, GOSSIP_ON_UNUSED, x->connection, log, NULL);
		return;
	case FRAME_DIVERGES:
		world_say(n->world, n, "a frame of %s does not fit", world_log_name(n->world, log));
		fork_of_frame(n, x, log, &hashes.range);
		return;
	case FRAME_FORGED:
		node_result(n, GOSSIP_ON_INVALID, x->connection, log, &f);
		return;
	}
}

static void do_dials(struct node *n)
{
	const struct member *m[DIALS_MAX];
	const unsigned count = gossip_list_dials(n->core, m, DIALS_MAX);

	for (unsigned i = 0; i < count; i++) {
		const unsigned log = world_log(n->world, &m[i]->log);

		net_dial(n->world, n->id, log - 1, 0);
	}
	net_undial(n->world, n->id);
}

static void ring(struct world *w, struct sim_event *e)
{
	struct node *n = &w->node[e->a];
	const struct gossip_event ev = { .type = GOSSIP_ON_TICK, .now_ms = w->now };

	if (n->up && n->wake == e->c)
		node_step(n, &ev);
}

static void perform_one(struct node *n, const struct gossip_effect *x)
{
	struct world *w = n->world;

	switch (x->type) {
	case GOSSIP_DO_SEND:
		net_send(n, x->connection, x->message);
		return;
	case GOSSIP_DO_SEND_CHECKPOINT:
		do_send_head(n, x);
		return;
	case GOSSIP_DO_SEND_ENTRIES:
		do_serve(n, x);
		return;
	case GOSSIP_DO_STORE_CHECKPOINT:
		do_take_head(n, x);
		return;
	case GOSSIP_DO_STORE_ENTRIES:
		do_take_frame(n, x);
		return;
	case GOSSIP_DO_SIGN:
		do_sign(n, x);
		return;
	case GOSSIP_DO_HOLD:
	case GOSSIP_DO_RESUME:
		if (x->type == GOSSIP_DO_HOLD ? aside_begin(n) : aside_end(n))
			node_result(n, GOSSIP_ON_LOG, 0, n->own, NULL);
		return;
	case GOSSIP_DO_COSIGN:
		cosign_perform(n, x);
		return;
	case GOSSIP_DO_SEND_EVIDENCE:
		do_send_evidence(n, x);
		return;
	case GOSSIP_DO_STORE_EVIDENCE:
		do_take_evidence(n, x);
		return;
	case GOSSIP_DO_SEND_PROOF:
		do_prove(n, x);
		return;
	case GOSSIP_DO_CHECK_PROOF:
		do_take_proof(n, x);
		return;
	case GOSSIP_DO_UPDATE_DIALS:
		do_dials(n);
		return;
	case GOSSIP_DO_CLOSE:
		world_say(w, n, "drops %s: %s", w->node[net_other(w, x->connection)].name, x->error->text);
		net_drop(n, x->connection, x->error);
		return;
	case GOSSIP_DO_DELIVER_RELAYED:
		world_say(w, n, "takes a letter of %s", x->message->letter.from);
		return;
	case GOSSIP_DO_STORE_SCOPE:
		n->own_scope = x->is_limited;
		world_say(w, n, "keeps %s", n->own_scope ? "only what concerns it" : "all");
		return;
	case GOSSIP_DO_DELIVER_QUERY:
		world_say(w, n, "takes %s", gossip_name(x->message->type));
		return;
	case GOSSIP_DO_RAISE_ALERT:
		world_say(w, n, "tells: %s", x->error->text);
		return;
	case GOSSIP_DO_CLEAR_ALERT:
		world_say(w, n, "takes back alert %u", (unsigned)(x->topic & UINT8_MAX));
		return;
	case GOSSIP_DO_WAKE:
		world_at(w, x->at_ms, ring, n->id, 0, ++n->wake, (struct span){ NULL, 0 });
		return;
	}
}

void perform(struct node *n)
{
	for (unsigned i = 0; i < n->effects.count; i++) {
		const struct gossip_effect *x = &n->effects.item[i];

		if (n->crash_in > 0 && --n->crash_in == 0) {
			node_stop(n->world, n->id);
			return;
		}
		world_mix(n->world, (uint64_t)x->type << 40 ^ (uint64_t)x->connection << 8
			  ^ get_u64(x->log.b) ^ x->start << 16 ^ x->end);
		perform_one(n, x);
		if (!n->up)
			return;
	}
}

void node_perform(struct node *n, const struct gossip_effect *x)
{
	const struct gossip_event ev = { .type = GOSSIP_ON_TICK, .now_ms = n->world->now };

	perform_one(n, x);
	node_step(n, &ev);
}
