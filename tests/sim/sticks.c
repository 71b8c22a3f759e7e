/* A stick that is carried from node to node. */
#include "tests/sim/sticks.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct stick_file *file_of(struct stick *s, const struct node *n)
{
	return &s->file[n->own];
}

static bool is_kept(const struct node *n)
{
	struct gossip_status c;

	gossip_read_status(n->core, &c);
	return n->doubt || c.is_quarantined;
}

static const struct verifier *node_verifier(const struct node *n, unsigned log)
{
	const struct replica r = host_replica(n);

	return replica_find_key(&r, &n->world->log_id[log], n->log[log].head[HEAD_SEEN].size);
}

/* --- taking in --- */

/* Frames prove against the head that is being fetched, which may come from a link. */
static void take_entries(struct node *n, unsigned log, const struct ram_log *from)
{
	const struct ram_log *l = &n->log[log];
	const struct ram_head *target = &l->head[HEAD_TARGET];
	const struct tree_reader reader = ram_reader(from);
	struct gossip g = { .type = GOSSIP_FRAME };
	const struct gossip_effect x = { .type = GOSSIP_DO_STORE_ENTRIES,
					 .log = n->world->log_id[log],
					 .message = &g };
	uint64_t start = UINT64_MAX;
	struct proof proof;

	while (n->up && l->count != start && l->count < target->size &&
	       target->size <= from->count) {
		start = l->count;
		const uint64_t left = target->size - start, end = start + (left < 7 ? left : 7);

		if (tree_range(&reader, start, end, target->size, &proof))
			return;
		g.frame.log = x.log;
		g.frame.start = start;
		g.frame.tree_size = target->size;
		g.frame.count = (uint32_t)(end - start);
		g.frame.entry = from->entry + start;
		g.frame.proof_count = proof.count;
		g.frame.proof = proof.hash[0].b;
		node_perform(n, &x);
	}
}

static void take_log(struct node *n, unsigned log, const struct ram_log *from)
{
	const struct ram_head *h = &from->head[HEAD_PROVED];
	struct head checkpoint;
	struct fault f;
	const struct gossip_effect x = { .type = GOSSIP_DO_STORE_CHECKPOINT,
					 .log = n->world->log_id[log],
					 .checkpoint = &checkpoint };

	if (!n->up || !h->note || !gossip_wants_log(n->core, &x.log) || !node_verifier(n, log) ||
	    n->log[log].fork_level)
		return;
	if (head_parse(&checkpoint, (struct span){ h->note, h->note_size }, &f))
		abort();
	if (log == n->own)
		node_set(n, (struct gossip_event){ GOSSIP_SET_VERIFYING, .size = h->size });
	node_perform(n, &x);
	/* entries of the own log come back over links only */
	if (log != n->own)
		take_entries(n, log, from);
}

/* The member log comes first, because it has the keys of the others. */
static void take_files(struct node *n, const struct stick *s)
{
	const struct stick_file *own = &s->file[n->own];

	if (own->used && own->asks)
		take_log(n, n->own, &own->log[n->own]);
	for (unsigned log = 0; log < s->logs; log++) {
		for (unsigned i = 0; i < STICK_FILES; i++) {
			if (s->file[i].used && i != n->own)
				take_log(n, log, &s->file[i].log[log]);
		}
	}
}

/* --- signing --- */

static unsigned words_of(const struct node *n, const struct stick *s, struct seen *out)
{
	const char *origin = signer_verifier(n->signer)->name;
	unsigned count = 0;

	for (unsigned i = 0; i < STICK_FILES; i++) {
		const struct stick_file *f = &s->file[i];

		for (unsigned k = 0; f->used && k < f->answers; k++) {
			if (strcmp(f->answer[k].head.origin, origin) == 0)
				out[count++] = f->answer[k];
		}
	}
	return count;
}

static bool may_sign_offline(const struct node *n)
{
	struct gossip_decision d;

	gossip_decide_signing(n->core, &d);
	return d.verdict == GOSSIP_SIGN_OFFLINE_ONLY;
}

/* Like usb_sign(). Returns the number to leave on the stick. */
static uint64_t sign(struct node *n, struct stick *s, const struct stick_visit *v)
{
	const struct ram_head *h = &n->log[n->own].head[HEAD_PROVED];
	const struct gossip_effect x = { .type = GOSSIP_DO_SIGN, .log = n->world->log_id[n->own] };
	struct stick_file *own = file_of(s, n);
	struct seen word[STICK_FILES * STICK_FILES];
	struct apart a = {
		.settled = may_sign_offline(n) && !is_kept(n), .fence = node_fence(n),
		.head = { .size = h->size, .root = h->root }, .stick = own->number,
		.now_s = v->now_s, .word = word, .count = words_of(n, s, word),
	};

	if (a.count > 0 && n->log[n->own].count > h->size)
		own->number = 0;
	if (v->confirm && !is_kept(n) && (!a.stick || a.stick != n->number))
		a.stick = n->number = rng_next(&n->world->rng) | 1;
	a.number = n->number;
	if (apart_judge(&a) != APART_YES)
		return a.stick == a.number ? a.number : 0;
	n->number = rng_next(&n->world->rng) | 1;
	node_perform(n, &x);
	return n->number;
}

/* --- giving --- */

static void clear_file(struct stick_file *f, unsigned logs)
{
	for (unsigned log = 0; f->log && log < logs; log++)
		ram_clear(&f->log[log]);
	free(f->log);
	*f = (struct stick_file){ .used = false };
}

/* Hubs are never copied in these worlds, so they may answer at any time. */
static void answer(const struct node *n, const struct stick *s, struct stick_file *own,
		   uint64_t now_s)
{
	for (unsigned i = 1; i < STICK_FILES; i++) {
		const struct stick_file *f = &s->file[i];
		struct seen *e = &own->answer[own->answers];

		if (!f->used || !f->asks || i == n->own || !node_verifier(n, i) ||
		    n->log[i].fork_level)
			continue;
		*e = (struct seen){ .nonce = f->number, .made_s = now_s };
		snprintf(e->head.origin, sizeof e->head.origin, "%s", node_verifier(n, i)->name);
		e->head.size = n->log[i].head[HEAD_SEEN].size;
		e->head.root = n->log[i].head[HEAD_SEEN].root;
		own->answers++;
	}
}

static void leave(const struct node *n, struct stick *s, uint64_t number, uint64_t now_s)
{
	struct stick_file *own = file_of(s, n);

	clear_file(own, s->logs);
	own->used = true;
	own->number = number;
	own->asks = number != 0;
	own->log = calloc(s->logs, sizeof *own->log);
	for (unsigned log = 0; log < s->logs; log++) {
		if (n->log[log].fork_level || !n->log[log].head[HEAD_PROVED].note)
			continue;
		ram_copy(&own->log[log], &n->log[log]);
		ram_cut(&own->log[log], n->log[log].head[HEAD_PROVED].size);
	}
	if (n->role == TRAC__ROLE__HUB)
		answer(n, s, own, now_s);
}

bool stick_visit(struct node *n, struct stick *s, const struct stick_visit *v)
{
	uint64_t number;

	s->logs = n->world->count + 1;
	if (n->up)
		take_files(n, s);
	if (!n->up || v->pull == PULL_EARLY)
		return false;
	number = n->role == TRAC__ROLE__WORKSHOP ? sign(n, s, v) : 0;
	if (!n->up || v->pull == PULL_LATE || is_kept(n))
		return false;
	leave(n, s, number, v->now_s);
	world_say(n->world, n, "leaves %" PRIu64 " of its log on the stick, number %" PRIx64,
		  n->log[n->own].head[HEAD_PROVED].size, number);
	return !number && n->log[n->own].count > n->log[n->own].head[HEAD_PROVED].size;
}

void stick_clear(struct stick *s)
{
	for (unsigned i = 0; i < STICK_FILES; i++)
		clear_file(&s->file[i], s->logs);
}

void stick_copy(struct stick *to, const struct stick *from)
{
	stick_clear(to);
	to->logs = from->logs;
	for (unsigned i = 0; i < STICK_FILES; i++) {
		struct stick_file *f = &to->file[i];

		if (!from->file[i].used)
			continue;
		*f = from->file[i];
		f->log = calloc(to->logs, sizeof *f->log);
		for (unsigned log = 0; log < to->logs; log++)
			ram_copy(&f->log[log], &from->file[i].log[log]);
	}
}
