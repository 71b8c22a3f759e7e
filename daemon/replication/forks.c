/*
 * Forked logs: makes evidence when data contradicts the held entries, verifies and stores the
 * evidence of others, sends it, and answers questions about our trees.
 */
#include <stdio.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "store/log/branch.h"

_Static_assert((int)FORK_PROVED == HEAD_PROVED && (int)FORK_TARGET == HEAD_TARGET
		       && (int)FORK_SEEN == HEAD_SEEN,
	       "the heads of a view are those of the store");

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

static void read_held(struct replication *self, struct txn *t, uint32_t log, struct held_view *h)
{
	struct fork_row row;
	struct fault f;
	read_heads(t, log, h);
	h->view.own = log == self->own->number;
	h->view.branch = branch_is(t, log);
	if (fork_get(t, log, &row) && evidence_parse(&h->known, row.bytes, &f) == 0)
		h->view.known = &h->known;
}

/* 0: no head. */
static uint64_t mark_of(const struct checkpoint *c)
{
	return c->size > 0 ? root_mark(c->root.b) : 0;
}

void forks_state(struct replication *self, const struct known_log *l, struct gossip_event *ev)
{
	struct held_view h;
	read_held(self, l->txn, l->number, &h);
	ev->state.target_mark = mark_of(&h.view.head[FORK_TARGET].head);
	ev->state.seen_mark = mark_of(&h.view.head[FORK_SEEN].head);
	ev->state.fork_level = fork_level(l->txn, l->number);
	fork_is_parted(&h.view, &ev->state.conflict_size, &ev->state.other_size);
}

/* --- storing evidence --- */

/* Changes the target to the other branch. */
static void turn(struct replication *self, struct txn *t, const struct log_id *id, uint32_t log,
		 bool again)
{
	fork_turn(t, log, again);
	branch_follow(t, log);
	ledger_note_change(self->ledger, id, log, 0, 0, 0);
}

static void peer_name(struct replication *self, uint32_t link, char name[MEMBER_NAME_MAX + 1])
{
	struct gossip_connection l;
	name[0] = '\0';
	for (unsigned i = 0; gossip_read_connection(self->gossip, i, &l); i++) {
		if (l.id == link && l.member)
			snprintf(name, MEMBER_NAME_MAX + 1, "%s", l.member->name);
	}
}

/* Stores evidence. false: it does not accuse the author, or cannot be written. */
static bool keep(struct replication *self, struct txn *t, uint32_t log,
		 const struct gossip_effect *fx, const struct fork_evidence *e)
{
	struct fork_row row = { .found_ms = clock_wall_ms() }, before;
	const bool first = !fork_get(t, log, &before);
	struct buffer bytes;
	struct fault f;
	bool is = false;
	if (!ledger_fork_blames_author(self->ledger, t, log, e))
		return false;
	buffer_init(&bytes, EVIDENCE_BYTES_MAX);
	if (evidence_write(e, &bytes, &f) < 0) {
		log_line(LOG_NOTE, "cannot write the evidence of a fork: %s", f.text);
		goto out;
	}
	row.bytes = (struct span){ bytes.data, bytes.used };
	if (first)
		peer_name(self, fx->connection, row.from);
	else
		snprintf(row.from, sizeof row.from, "%s", before.from);
	if (first)
		log_line(LOG_ALERT,
			 "fork: %s has been signed in two histories, of %llu and of "
			 "%llu entries (reported by %s). Run trac evidence to export the proof",
			 e->small.head.origin, (unsigned long long)e->small.head.size,
			 (unsigned long long)e->large.head.size, row.from[0] ? row.from : "a peer");
	fork_put(t, log, &row);
	if (log == self->own->number) /* this node's log has ended: do not fetch it */
		head_freeze(t, log);
	branch_follow(t, log);
	ledger_note_change(self->ledger, &fx->log, log, 0, 0, bytes.used);
	ledger_recount(self->ledger);
	is = true;
out:
	buffer_clear(&bytes);
	return is;
}

/* Acts on a decision and returns the result for the sender. e: the evidence, if any. */
static enum intake_result settle(struct replication *self, struct txn *t, uint32_t log,
				 const struct gossip_effect *fx, enum fork_word word,
				 const struct fork_evidence *e)
{
	switch (word) {
	case FORK_NOTHING:
		break;
	case FORK_OWN:
		return INTAKE_PARTED;
	case FORK_TURN:
	case FORK_TURN_AGAIN:
		turn(self, t, &fx->log, log, word == FORK_TURN_AGAIN);
		break;
	case FORK_FOUND:
		return keep(self, t, log, fx, e) ? INTAKE_FORKED : INTAKE_STALE;
	case FORK_SHARED:
		keep(self, t, log, fx, e);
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

enum intake_result forks_head(struct replication *self, struct txn *t, uint32_t log,
			      const struct gossip_effect *fx)
{
	const struct checkpoint *c = &fx->checkpoint->c;
	const struct evidence_branch theirs = { *c, fx->checkpoint->bytes };
	struct fork_evidence e;
	struct held_view h;
	read_held(self, t, log, &h);
	if (c->size <= h.view.held && c->size > h.view.head[FORK_PROVED].head.size
	    && ledger_holds_replaced_entries(self->ledger, t, log, fx->checkpoint))
		return INTAKE_STALE;
	return settle(self, t, log, fx, fork_judge_head(&h.view, &theirs, &e), &e);
}

enum intake_result forks_frame(struct replication *self, struct txn *t, uint32_t log,
			       const struct gossip_effect *fx, const struct range_taken *r)
{
	struct fork_evidence e;
	struct head target;
	struct fault f;
	struct held_view h;
	read_held(self, t, log, &h);
	if (head_parse(&target, h.view.head[FORK_TARGET].note, &f) == 0
	    && ledger_holds_replaced_entries(self->ledger, t, log, &target))
		return INTAKE_STALE;
	return settle(self, t, log, fx, fork_judge_frame(&h.view, r, &e), &e);
}

bool forks_parted(struct replication *self, const struct log_id *log, uint64_t *from, uint64_t *to)
{
	struct known_log l;
	struct held_view h;
	struct fault f;
	if (ledger_write_log(self->ledger, log, &l, &f) <= 0)
		return false;
	read_held(self, l.txn, l.number, &h);
	return fork_is_parted(&h.view, from, to);
}

/* --- evidence and proofs of peers --- */

/* True if the note is signed with a key that the member log held here does not have. */
static bool is_early(const struct replication *self, const struct log_id *log, struct span note)
{
	const struct verifier *v;
	struct fault f;
	struct head h;
	if (head_parse(&h, note, &f) < 0)
		return false;
	v = ledger_find_log_key(self->ledger, log, h.c.size);
	return v && head_is_of_other_key(&h, v);
}

static enum intake_result prove_evidence(const struct replication *self, const struct log_id *log,
					 const struct fork_evidence *e, struct fault *f)
{
	const struct verifier *own = signer_verifier(keys_signer(self->keys));
	struct log_id id;
	log_id_of(e->small.head.origin, &id);
	if (memcmp(&id, log, sizeof id)) {
		fault_set(f, FAULT_UNPROVED,
			  "a peer sent an inconsistent message: it contains "
			  "evidence that the log \"%.80s\" is forked (has two "
			  "conflicting versions), but its header names another "
			  "log. Update tracd on that "
			  "peer",
			  e->small.head.origin);
		return INTAKE_REJECTED;
	}
	if ((registry_key(self->registry, log, 0) ? evidence_check_in(e, self->registry, f)
						  : evidence_check(e, own, f))
	    == 0)
		return INTAKE_TAKEN;
	return evidence_is_settled(e, self->registry) || is_early(self, log, e->small.note)
			       || is_early(self, log, e->large.note)
		       ? INTAKE_EARLY
		       : INTAKE_REJECTED;
}

enum intake_result forks_take_evidence(struct replication *self, const struct gossip_effect *fx,
				       struct fault *f)
{
	struct fork_evidence e;
	enum intake_result r;
	struct known_log l;
	struct held_view h;
	int rc;
	if (!ledger_find_log_key(self->ledger, &fx->log, 0))
		return INTAKE_STALE;
	if (evidence_parse(&e, fx->message->evidence.bytes, f) < 0)
		return INTAKE_REJECTED;
	r = prove_evidence(self, &fx->log, &e, f);
	if (r != INTAKE_TAKEN)
		return r;
	rc = ledger_write_log(self->ledger, &fx->log, &l, f);
	if (rc <= 0)
		return rc == 0 ? INTAKE_STALE : INTAKE_FAILED;
	read_held(self, l.txn, l.number, &h);
	if (!fork_adds(&h.view, &e)
	    || !ledger_fork_blames_author(self->ledger, l.txn, l.number, &e))
		return INTAKE_STALE;
	return keep(self, l.txn, l.number, fx, &e) ? INTAKE_TAKEN : INTAKE_FAILED;
}

/* Handles the proof of a peer that has another tree of the requested size. */
static enum intake_result take_refutation(struct replication *self, struct txn *t, uint32_t log,
					  const struct gossip_effect *fx, struct fault *f)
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
	rc = ledger_verify_head(self->ledger, &fx->log, &head, &v, f);
	if (rc <= 0)
		return rc == 0 ? INTAKE_EARLY : INTAKE_REJECTED;
	theirs.head = head.c;
	fork_proof_read(fx->message, &p);
	read_held(self, t, log, &h);
	return settle(self, t, log, fx, fork_judge_refutation(&h.view, &theirs, &p, &e, f), &e);
}

/* Handles an answer to the question how the other branch begins. */
static enum intake_result take_answer(struct replication *self, struct txn *t, uint32_t log,
				      const struct gossip_effect *fx, bool *same)
{
	struct fork_evidence e;
	enum fork_word word;
	struct fork_proof p;
	struct held_view h;
	fork_proof_read(fx->message, &p);
	read_held(self, t, log, &h);
	word = fork_judge_answer(&h.view, &p, fx->is_final, &e);
	*same = word != FORK_OTHER;
	return settle(self, t, log, fx, word, &e);
}

enum intake_result forks_take_proof(struct replication *self, const struct gossip_effect *fx,
				    bool *same, struct fault *f)
{
	struct known_log l;
	const int rc = ledger_write_log(self->ledger, &fx->log, &l, f);
	if (rc <= 0)
		return rc == 0 ? INTAKE_STALE : INTAKE_FAILED;
	if (fx->message->proof.checkpoint.size > 0)
		return take_refutation(self, l.txn, l.number, fx, f);
	return take_answer(self, l.txn, l.number, fx, same);
}

/* --- answering peers --- */

void forks_send(struct replication *self, const struct gossip_effect *fx)
{
	struct gossip g = { .type = GOSSIP_EVIDENCE };
	struct fork_row row;
	struct known_log l;
	if (!ledger_read_log(self->ledger, &fx->log, &l))
		return;
	if (l.number && fork_get(l.txn, l.number, &row)) {
		g.evidence.log = fx->log;
		g.evidence.bytes = row.bytes;
		replication_send(self, fx->connection, &g);
	}
	ledger_close_log(&l);
}

/* head: this replaces a frame, and includes our signed head. */
static void send_proof(struct replication *self, const struct gossip_effect *fx,
		       const struct fork_view *v, uint64_t from, uint64_t to, bool head)
{
	struct gossip g = { .type = GOSSIP_PROOF };
	struct fork_proof p;
	if (fork_proof_make(&v->tree, from, to, &p) < 0)
		return;
	g.proof.log = fx->log;
	if (head)
		g.proof.checkpoint = v->head[FORK_PROVED].note;
	fork_proof_write(&p, &g);
	replication_send(self, fx->connection, &g);
}

void forks_prove(struct replication *self, const struct gossip_effect *fx)
{
	struct known_log l;
	struct held_view h;
	if (!ledger_read_log(self->ledger, &fx->log, &l))
		return;
	if (l.number) {
		read_heads(l.txn, l.number, &h);
		if (fork_has(&h.view, fx->tree_size, 0))
			send_proof(self, fx, &h.view, fx->start, fx->tree_size, false);
	}
	ledger_close_log(&l);
}

/* True if that log has the requested tree. refutes: it has another one, with a signed head. */
static bool serves(struct txn *t, uint32_t log, const struct gossip_effect *fx, struct held_view *h,
		   bool *refutes)
{
	*refutes = false;
	if (!log)
		return false;
	read_heads(t, log, h);
	*refutes = fork_can_refute(&h->view, fx->tree_size);
	return fork_has(&h->view, fx->tree_size, fx->mark);
}

uint32_t forks_serves(struct replication *self, struct txn *t, uint32_t log,
		      const struct gossip_effect *fx)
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
		send_proof(self, fx, refutes ? &ours.view : &other.view, fx->tree_size,
			   (refutes ? &ours : &other)->view.head[FORK_PROVED].head.size, true);
	return 0;
}
