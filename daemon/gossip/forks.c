/*
 * Only data that contradicts the held entries becomes evidence. All stored heads were verified with
 * the key of their log when they arrived.
 */
#include "daemon/gossip/forks.h"

#include <stdio.h>
#include <string.h>

#include "daemon/host/clock.h"
#include "daemon/host/log.h"
#include "daemon/process/transport.h"
#include "daemon/record/derive.h"
#include "daemon/record/writer.h"
#include "store/log/branch.h"

_Static_assert((int)FORK_PROVED == HEAD_PROVED && (int)FORK_TARGET == HEAD_TARGET &&
	       (int)FORK_SEEN == HEAD_SEEN, "the heads of a view are those of the store");

/* What is held of a log, for proto/fork/fork.h. Borrowed until the transaction writes. */
struct held_view {
	struct fork_view view;
	struct fork_evidence known;
	struct log_tree tree;
};

static void read_heads(struct txn *t, uint32_t log, struct held_view *h)
{
	h->view = (struct fork_view){ .held = log_size(t, log) };
	log_tree(&h->tree, &h->view.tree, t, log);
	for (int kind = 0; kind < FORK_HEADS; kind++)
		head_get(t, log, (enum head_kind)kind, &h->view.head[kind].head,
			 &h->view.head[kind].note);
}

static void read_held(struct node *n, struct txn *t, uint32_t log, struct held_view *h)
{
	struct fork_row row;
	struct fault f;
	read_heads(t, log, h);
	h->view.own = log == n->own;
	h->view.branch = branch_is(t, log);
	if (fork_get(t, log, &row) && evidence_parse(&h->known, row.bytes, &f) == 0)
		h->view.known = &h->known;
}

/* 0: no head. */
static uint64_t mark_of(const struct checkpoint *c)
{
	return c->size > 0 ? root_mark(c->root.b) : 0;
}

void forks_state(struct node *n, const struct known_log *l, struct core_event *ev)
{
	struct held_view h;
	read_held(n, l->txn, l->number, &h);
	ev->state.target_mark = mark_of(&h.view.head[FORK_TARGET].head);
	ev->state.seen_mark = mark_of(&h.view.head[FORK_SEEN].head);
	ev->state.forked = fork_level(l->txn, l->number);
	fork_is_parted(&h.view, &ev->state.split_from, &ev->state.split_to);
}

/* --- storing evidence --- */

/* Changes the target to the other branch. */
static void turn(struct node *n, struct txn *t, const struct log_id *id, uint32_t log, bool again)
{
	fork_turn(t, log, again);
	branch_follow(t, log);
	writer_changed(n, id, log, 0, 0, 0);
}

static void peer_name(struct node *n, uint32_t link, char name[MEMBER_NAME_MAX + 1])
{
	struct core_link l;
	name[0] = '\0';
	for (unsigned i = 0; core_link(n->core, i, &l); i++) {
		if (l.link == link && l.member)
			snprintf(name, MEMBER_NAME_MAX + 1, "%s", l.member->name);
	}
}

/* Stores evidence. false: it does not accuse the author, or cannot be written. */
static bool keep(struct node *n, struct txn *t, uint32_t log, const struct core_effect *fx,
		 const struct fork_evidence *e)
{
	struct fork_row row = { .found_ms = clock_wall_ms() }, before;
	const bool first = !fork_get(t, log, &before);
	struct buffer bytes;
	struct fault f;
	bool is = false;
	if (!forks_blames_author(n, t, log, e))
		return false;
	buffer_init(&bytes, EVIDENCE_BYTES_MAX);
	if (evidence_write(e, &bytes, &f) < 0) {
		log_line(LOG_NOTE, "cannot write the evidence of a fork: %s", f.text);
		goto out;
	}
	row.bytes = (struct span){ bytes.data, bytes.used };
	if (first)
		peer_name(n, fx->link, row.from);
	else
		snprintf(row.from, sizeof row.from, "%s", before.from);
	if (first)
		log_line(LOG_ALERT, "fork: %s has been signed in two histories, of %llu and of "
			 "%llu entries (reported by %s). Run trac evidence to export the proof",
			 e->small.head.origin,
			 (unsigned long long)e->small.head.size,
			 (unsigned long long)e->large.head.size, row.from[0] ? row.from : "a peer");
	fork_put(t, log, &row);
	if (log == n->own)   /* the own log has ended: do not fetch it */
		head_freeze(t, log);
	branch_follow(t, log);
	writer_changed(n, &fx->log, log, 0, 0, bytes.used);
	derive_figures(n);
	is = true;
out:
	buffer_clear(&bytes);
	return is;
}

/* Acts on a decision and returns the result for the sender. e: the evidence, if any. */
static enum intake_result settle(struct node *n, struct txn *t, uint32_t log,
				 const struct core_effect *fx, enum fork_word word,
				 const struct fork_evidence *e)
{
	switch (word) {
	case FORK_NOTHING:
		break;
	case FORK_OWN:
		return INTAKE_PARTED;
	case FORK_TURN:
	case FORK_TURN_AGAIN:
		turn(n, t, &fx->log, log, word == FORK_TURN_AGAIN);
		break;
	case FORK_FOUND:
		return keep(n, t, log, fx, e) ? INTAKE_FORKED : INTAKE_STALE;
	case FORK_SHARED:
		keep(n, t, log, fx, e);
		return INTAKE_TAKEN;
	case FORK_SAME:
	case FORK_OTHER:
		return INTAKE_TAKEN;
	case FORK_UNPROVED:
		return INTAKE_REJECTED;
	}
	return INTAKE_STALE;
}

/* --- finding forks --- */

enum intake_result forks_head(struct node *n, struct txn *t, uint32_t log,
			      const struct core_effect *fx)
{
	const struct checkpoint *c = &fx->head->c;
	const struct evidence_branch theirs = { *c, fx->head->bytes };
	struct fork_evidence e;
	struct held_view h;
	read_held(n, t, log, &h);
	if (c->size <= h.view.held && c->size > h.view.head[FORK_PROVED].head.size &&
	    forks_has_replaced_key(n, t, log, fx->head))
		return INTAKE_STALE;
	return settle(n, t, log, fx, fork_judge_head(&h.view, &theirs, &e), &e);
}

enum intake_result forks_frame(struct node *n, struct txn *t, uint32_t log,
			       const struct core_effect *fx, const struct range_taken *r)
{
	struct fork_evidence e;
	struct head target;
	struct fault f;
	struct held_view h;
	read_held(n, t, log, &h);
	if (head_parse(&target, h.view.head[FORK_TARGET].note, &f) == 0 &&
	    forks_has_replaced_key(n, t, log, &target))
		return INTAKE_STALE;
	return settle(n, t, log, fx, fork_judge_frame(&h.view, r, &e), &e);
}

bool forks_parted(struct node *n, const struct log_id *log, uint64_t *from, uint64_t *to)
{
	struct known_log l;
	struct held_view h;
	struct fault f;
	if (known_log_write(n, log, &l, &f) <= 0)
		return false;
	read_held(n, l.txn, l.number, &h);
	return fork_is_parted(&h.view, from, to);
}

/* --- evidence and proofs of peers --- */

/* True if the note is signed with a key that the member log held here does not have. */
static bool is_early(const struct node *n, const struct log_id *log, struct span note)
{
	const struct verifier *v;
	struct fault f;
	struct head h;
	if (head_parse(&h, note, &f) < 0)
		return false;
	v = known_log_key(n, log, h.c.size);
	return v && head_is_of_other_key(&h, v);
}

static enum intake_result prove_evidence(const struct node *n, const struct log_id *log,
					 const struct fork_evidence *e, struct fault *f)
{
	const struct verifier *own = signer_verifier(n->signer);
	struct log_id id;
	log_id_of(e->small.head.origin, &id);
	if (memcmp(&id, log, sizeof id)) {
		fault_set(f, FAULT_UNPROVED, "a peer sent an inconsistent message: it contains "
					     "evidence that the log \"%.80s\" is forked (has two "
					     "conflicting versions), but its header names another "
					     "log. Update tracd on that "
					     "peer", e->small.head.origin);
		return INTAKE_REJECTED;
	}
	if ((registry_key(n->registry, log, 0) ? evidence_check_in(e, n->registry, f) :
	     evidence_check(e, own, f)) == 0)
		return INTAKE_TAKEN;
	return evidence_is_settled(e, n->registry) || is_early(n, log, e->small.note) ||
	       is_early(n, log, e->large.note) ? INTAKE_EARLY : INTAKE_REJECTED;
}

enum intake_result forks_take_evidence(struct node *n, const struct core_effect *fx,
				       struct fault *f)
{
	struct fork_evidence e;
	enum intake_result r;
	struct known_log l;
	struct held_view h;
	int rc;
	if (!known_log_key(n, &fx->log, 0))
		return INTAKE_STALE;
	if (evidence_parse(&e, fx->message->evidence.bytes, f) < 0)
		return INTAKE_REJECTED;
	r = prove_evidence(n, &fx->log, &e, f);
	if (r != INTAKE_TAKEN)
		return r;
	rc = known_log_write(n, &fx->log, &l, f);
	if (rc <= 0)
		return rc == 0 ? INTAKE_STALE : INTAKE_FAILED;
	read_held(n, l.txn, l.number, &h);
	if (!fork_adds(&h.view, &e) || !forks_blames_author(n, l.txn, l.number, &e))
		return INTAKE_STALE;
	return keep(n, l.txn, l.number, fx, &e) ? INTAKE_TAKEN : INTAKE_FAILED;
}

/* Handles the proof of a peer that has another tree of the requested size. */
static enum intake_result take_refutation(struct node *n, struct txn *t, uint32_t log,
					  const struct core_effect *fx, struct fault *f)
{
	struct evidence_branch theirs = { .note = fx->message->proof.checkpoint };
	struct fork_evidence e;
	struct fork_proof p;
	struct verifier v;
	struct head head;
	struct held_view h;
	int rc;
	if (head_parse(&head, theirs.note, f) < 0)
		return INTAKE_REJECTED;
	rc = known_log_check(n, &fx->log, &head, &v, f);
	if (rc <= 0)
		return rc == 0 ? INTAKE_EARLY : INTAKE_REJECTED;
	theirs.head = head.c;
	fork_proof_read(fx->message, &p);
	read_held(n, t, log, &h);
	return settle(n, t, log, fx, fork_judge_refutation(&h.view, &theirs, &p, &e, f), &e);
}

/* Handles an answer to the question how the other branch begins. */
static enum intake_result take_answer(struct node *n, struct txn *t, uint32_t log,
				      const struct core_effect *fx, bool *same)
{
	struct fork_evidence e;
	enum fork_word word;
	struct fork_proof p;
	struct held_view h;
	fork_proof_read(fx->message, &p);
	read_held(n, t, log, &h);
	word = fork_judge_answer(&h.view, &p, fx->keep, &e);
	*same = word != FORK_OTHER;
	return settle(n, t, log, fx, word, &e);
}

enum intake_result forks_take_proof(struct node *n, const struct core_effect *fx, bool *same,
				    struct fault *f)
{
	struct known_log l;
	const int rc = known_log_write(n, &fx->log, &l, f);
	if (rc <= 0)
		return rc == 0 ? INTAKE_STALE : INTAKE_FAILED;
	if (fx->message->proof.checkpoint.size > 0)
		return take_refutation(n, l.txn, l.number, fx, f);
	return take_answer(n, l.txn, l.number, fx, same);
}

/* --- answering peers --- */

void forks_send(struct node *n, const struct core_effect *fx)
{
	struct gossip g = { .type = GOSSIP_EVIDENCE };
	struct fork_row row;
	struct known_log l;
	if (!known_log_open(n, &fx->log, &l))
		return;
	if (l.number && fork_get(l.txn, l.number, &row)) {
		g.evidence.log = fx->log;
		g.evidence.bytes = row.bytes;
		transport_send(n, fx->link, &g);
	}
	known_log_close(&l);
}

/* head: this replaces a frame, and includes our signed head. */
static void send_proof(struct node *n, const struct core_effect *fx, const struct fork_view *v,
		       uint64_t from, uint64_t to, bool head)
{
	struct gossip g = { .type = GOSSIP_PROOF };
	struct fork_proof p;
	if (fork_proof_make(&v->tree, from, to, &p) < 0)
		return;
	g.proof.log = fx->log;
	if (head)
		g.proof.checkpoint = v->head[FORK_PROVED].note;
	fork_proof_write(&p, &g);
	transport_send(n, fx->link, &g);
}

void forks_prove(struct node *n, const struct core_effect *fx)
{
	struct known_log l;
	struct held_view h;
	if (!known_log_open(n, &fx->log, &l))
		return;
	if (l.number) {
		read_heads(l.txn, l.number, &h);
		if (fork_has(&h.view, fx->tree_size, 0))
			send_proof(n, fx, &h.view, fx->start, fx->tree_size, false);
	}
	known_log_close(&l);
}

/* True if that log has the requested tree. refutes: it has another one, with a signed head. */
static bool serves(struct txn *t, uint32_t log, const struct core_effect *fx, struct held_view *h,
		   bool *refutes)
{
	*refutes = false;
	if (!log)
		return false;
	read_heads(t, log, h);
	*refutes = fork_can_refute(&h->view, fx->tree_size);
	return fork_has(&h->view, fx->tree_size, fx->mark);
}

uint32_t forks_serves(struct node *n, struct txn *t, uint32_t log, const struct core_effect *fx)
{
	const uint32_t main = branch_is(t, log) ? branch_beside(t, log) : log;
	const uint32_t branch = branch_find(t, main);
	struct held_view ours, other;
	bool refutes, other_refutes;
	if (serves(t, main, fx, &ours, &refutes))
		return main;
	if (serves(t, branch, fx, &other, &other_refutes))
		return branch;
	if (refutes || other_refutes)
		send_proof(n, fx, refutes ? &ours.view : &other.view, fx->tree_size,
			   (refutes ? &ours : &other)->view.head[FORK_PROVED].head.size, true);
	return 0;
}
