/* Hubs that cosign in the simulation, with a record of everything they ever signed. */
#include "tests/sim/world.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A cosignature that was made. It is stored outside the nodes, so that restoring a backup does
 * not delete it. */
struct sim_vouch {
	unsigned log;
	uint64_t size;
	struct hash root;
	int64_t time_s;
};

void node_cosigns(struct world *w, unsigned id)
{
	struct node *n = &w->node[id];
	uint8_t seed[KEY_SEED_SIZE] = { 2 };
	struct fault f;

	put_u32(seed + 4, id);
	n->cosigner = signer_create(signer_verifier(n->signer)->name, KEY_COSIGNATURE, seed, &f);
	if (!n->cosigner)
		world_fail(w, n, "%.100s", f.text);
}

void node_cosign_key(const struct node *n, struct member *m)
{
	if (!n->cosigner)
		return;
	m->cosigns = true;
	memcpy(m->cosign_key, signer_verifier(n->cosigner)->key, KEY_SIZE);
}

/* --- invariants --- */

/* All cosignatures of a hub must belong to one history: its current entries match everything it
 * ever signed, and the size never decreases. */
static void check_cosigned(struct node *n, unsigned log, const struct checkpoint *c,
			   int64_t time_s)
{
	const struct tree_reader tree = ram_reader(&n->log[log]);

	for (uint64_t i = 0; i < n->vouch_count; i++) {
		const struct sim_vouch *v = &n->vouch[i];
		struct hash root;

		if (v->log != log)
			continue;
		if (v->size > c->size)
			world_fail(n->world, n, "cosigns %s at %" PRIu64 " after %" PRIu64,
				   world_log_name(n->world, log), c->size, v->size);
		else if (tree_root(&tree, v->size, &root) || !hash_equal(&root, &v->root))
			world_fail(n->world, n, "gives %s a second cosignature", world_log_name(n->world, log));
		else if (v->size == c->size && v->time_s != time_s)
			world_fail(n->world, n, "cosigns %s twice at %" PRIu64,
				   world_log_name(n->world, log), c->size);
	}
	n->vouch = ram_grow(n->vouch, n->vouch_count, &n->vouch_room, sizeof *n->vouch);
	n->vouch[n->vouch_count++] = (struct sim_vouch){ log, c->size, c->root, time_s };
}

/* --- heads --- */

static struct span note_of(const struct ram_head *h)
{
	return (struct span){ h->note, h->note_size };
}

void cosign_record(struct node *n, unsigned log)
{
	const struct cosigned *last = &n->log[log].cosigned;
	const struct checkpoint c = { .size = last->size, .root = last->root };

	if (log == n->own)
		world_fail(n->world, n, "cosigns its own log");
	world_say(n->world, n, "cosigns %s at %" PRIu64, world_log_name(n->world, log), c.size);
	check_cosigned(n, log, &c, last->time_s);
	n->fence.cosigned = cosign_sum(n);
}

uint64_t cosign_sum(const struct node *n)
{
	uint64_t sum = 0;

	for (unsigned log = 0; log < world_logs(n->world); log++)
		sum += n->log[log].cosigned.size;
	return sum;
}

void cosign_clear(struct node *n)
{
	signer_destroy(n->cosigner);
	free(n->vouch);
}

/* --- the end --- */

static bool check_head(const struct node *n, unsigned log, char *why, size_t room)
{
	const struct ram_head *h = &n->log[log].head[HEAD_SEEN];
	const struct world *w = n->world;
	unsigned could = 0;
	struct vouches v;
	struct note note;
	struct fault f = { .text = "no head" };

	for (unsigned i = 0; i < w->count; i++)
		could += w->node[i].cosigner && w->node[i].up && log != w->node[i].own;
	if (!h->note || note_parse(&note, note_of(h), &f) ||
	    cosign_read(&v, &note, n->registry, &f)) {
		snprintf(why, room, "%s, head of %s: %.200s", n->name, world_log_name(w, log), f.text);
		return false;
	}
	if (v.count >= could)
		return true;
	snprintf(why, room, "%s knows %u of %u hubs that vouch for %s at %" PRIu64, n->name, v.count,
		 could, world_log_name(w, log), h->size);
	return false;
}

bool check_vouched(struct world *w, unsigned log, char *why, size_t room)
{
	for (unsigned i = 0; i < w->count; i++) {
		if (w->node[i].up && !check_head(&w->node[i], log, why, room))
			return false;
	}
	return true;
}
