/*
 * Connects the effects of the core to the store: verifies and stores heads and frames of peers,
 * signs this node's log, and serves entries.
 */
#include <stdio.h>
#include <string.h>

#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "proto/fork/frame.h"
#include "proto/note/gap.h"
#include "store/log/branch.h"
#include "store/log/checked.h"

/* Handles a valid head that contradicts the held entries. The sender is not at fault. */
static enum intake_result judge_other(struct replication *self, struct txn *t, uint32_t log,
				      const struct gossip_effect *fx)
{
	/* A replaced key may have signed anything: its heads neither accuse nor delay. */
	if (log == ledger_member_log(self->ledger)
	    && ledger_find_log_key(self->ledger, &fx->log, fx->checkpoint->c.size)
		       != registry_verifier(self->registry))
		return INTAKE_EARLY;
	former_name_contradicted(self, t, log);
	return forks_head(self, t, log, fx);
}

/* Stores a verified head. kept: the note to store, signed by v. */
static enum intake_result take_head(struct replication *self, struct txn *t, uint32_t log,
				    const struct gossip_effect *fx, const struct verifier *v,
				    struct span kept, struct fault *f)
{
	const struct head *h = fx->checkpoint;

	/* the branches of a forked log are fixed by the evidence */
	if (fork_level(t, log) && !ledger_fork_is_ended_by(self->ledger, t, log, h, v, kept))
		return INTAKE_STALE;
	if (h->c.size > log_size(t, log)) {
		if (ledger_head_is_superseded(self->ledger, t, log, h))
			return INTAKE_EARLY;
		ledger_prefer_later_key(self->ledger, t, log, h, kept);
	}
	if (head_take(t, log, &h->c, kept, f) < 0)
		return txn_failed(t) ? INTAKE_FAILED : judge_other(self, t, log, fx);
	head_lines(t, log, &h->c, kept);
	ledger_update_cosigned_head(self->ledger, t, log);
	ledger_note_change(self->ledger, &fx->log, log, 0, 0, kept.size);
	return INTAKE_TAKEN;
}

enum intake_result intake_head(struct replication *self, const struct gossip_effect *fx,
			       struct fault *f)
{
	enum intake_result r;
	struct known_log l;
	struct verifier v;
	struct buffer kept;
	int rc;
	if (!ledger_find_log_key(self->ledger, &fx->log, fx->checkpoint->c.size))
		return INTAKE_STALE;
	rc = ledger_verify_head(self->ledger, &fx->log, fx->checkpoint, &v, f);
	if (rc <= 0)
		return rc == 0 ? INTAKE_EARLY : INTAKE_REJECTED;
	rc = ledger_write_log(self->ledger, &fx->log, &l, f);
	if (rc <= 0)
		return rc == 0 ? INTAKE_STALE : INTAKE_FAILED;
	buffer_init(&kept, NOTE_BYTES_MAX);
	/* before all other writes, because it may refuse the head */
	if (cosigner_merge(self, l.txn, l.number, fx->checkpoint, &v, &kept, f) < 0)
		r = f->code == FAULT_FULL ? INTAKE_FAILED : INTAKE_REJECTED;
	else
		r = take_head(self, l.txn, l.number, fx, &v, (struct span){ kept.data, kept.used },
			      f);
	buffer_clear(&kept);
	return r;
}

/* Verifies the frame against the target checkpoint and the held entries. */
static enum intake_result prove_frame(struct replication *self, struct txn *t, uint32_t log,
				      const struct gossip_effect *fx, struct frame_hashes *hashes,
				      struct fault *f)
{
	struct frame_receiver receiver;
	struct checkpoint target;
	if (!head_get(t, log, HEAD_TARGET, &target, NULL) || !log_frontier(t, log, &receiver.held))
		return INTAKE_STALE;
	receiver.target = target;
	branch_main(target.origin, receiver.target.origin);
	receiver.is_forked = fork_level(t, log) || branch_is(t, log);
	switch (frame_verify(fx->message, &receiver, self->registry, hashes, f)) {
	case FRAME_VALID:
		return INTAKE_TAKEN;
	case FRAME_STALE:
		return INTAKE_STALE;
	case FRAME_DIVERGES:
		former_name_contradicted(self, t, log);
		return forks_frame(self, t, log, fx, &hashes->range);
	case FRAME_FORGED:
		break;
	}
	return INTAKE_REJECTED;
}

enum intake_result intake_frame(struct replication *self, const struct gossip_effect *fx,
				struct fault *f)
{
	const struct gossip *g = fx->message;
	const bool more_follows = g->frame.start + g->frame.count < g->frame.tree_size;
	struct frame_hashes hashes;
	enum intake_result r;
	struct known_log l;
	size_t bytes = 0;
	int rc;
	ledger_keep_counting(self->ledger, more_follows);
	if (!ledger_reserve_index(self->ledger)) {
		fault_set(f, FAULT_FULL,
			  "cannot write the index, so nothing is accepted from "
			  "peers. Free some space on the disk of %s",
			  self->settings->home);
		return INTAKE_FAILED;
	}
	rc = ledger_write_log(self->ledger, &g->frame.log, &l, f);
	if (rc <= 0)
		return rc == 0 ? INTAKE_STALE : INTAKE_FAILED;
	r = prove_frame(self, l.txn, l.number, fx, &hashes, f);
	if (r != INTAKE_TAKEN)
		return r;
	if (log_append_hashed(l.txn, l.number, g->frame.entry, hashes.leaf, g->frame.count, NULL)
	    == 0) {
		head_advance(l.txn, l.number);
		ledger_update_cosigned_head(self->ledger, l.txn, l.number);
	}
	/* the held entries may show which branch of a forked log this is */
	branch_follow(l.txn, l.number);
	for (uint32_t i = 0; i < g->frame.count; i++)
		bytes += g->frame.entry[i].size;
	ledger_note_change(self->ledger, &g->frame.log, l.number, g->frame.start, g->frame.count,
			   bytes);
	ledger_expect_frames(self->ledger, more_follows);
	return INTAKE_TAKEN;
}

static uint64_t proved_size(struct txn *t, uint32_t log)
{
	struct log_state s;
	log_state(t, log, &s);
	return s.head[HEAD_PROVED];
}

/* True if the signing key is the one that the member log has for this size. The member log may have
 * grown in the same commit, and a head that nobody accepts must not be stored as published. */
static bool may_sign(const struct replication *self, uint64_t size, struct fault *f)
{
	const struct verifier *v = registry_key(self->registry, &self->own->id, size);
	if (!v || !memcmp(v->key, signer_verifier(keys_signer(self->keys))->key, KEY_SIZE))
		return true;
	fault_set(f, FAULT_REFUSED,
		  "cannot sign this node's log (%llu entries): keys/sign.key is "
		  "not the key that the member log currently lists for this "
		  "node",
		  (unsigned long long)size);
	return false;
}

int replication_sign(struct replication *self, struct fault *f)
{
	struct checkpoint c = { 0 };
	struct frontier at;
	struct buffer note;
	struct txn *t;
	int rc = -1;
	t = ledger_commit_entries(self->ledger, f) < 0 ? NULL : ledger_write(self->ledger, f);
	if (!t)
		return -1;
	buffer_init(&note, CHECKPOINT_BYTES_MAX);
	snprintf(c.origin, sizeof c.origin, "%s", self->own->origin);
	if (txn_failed(t)) {
		fault_set(f, FAULT_FULL,
			  "cannot sign because a write to the database failed. "
			  "tracd will retry");
		goto out;
	}
	if (!log_frontier(t, self->own->number, &at) || at.size == 0) {
		fault_set(f, FAULT_BUG, "cannot sign: this node's log is empty");
		goto out;
	}
	c.size = at.size;
	frontier_root(&at, &c.root);
	if (!may_sign(self, c.size, f))
		goto out;
	/* With a damaged entry below its head, the log could never be sent to anyone. */
	if (checked_log(t, self->own->number, proved_size(t, self->own->number), f) < 0)
		goto out;
	/* The entries are already durable, so the high-water mark can be written first. Then no
	 * copy of the store has a signature that is unknown to the high-water mark. */
	if (watermark_before_signing(self->ledger, &c, f) < 0
	    || checkpoint_sign_contact(&c, self->settings->contact, keys_signer(self->keys), &note,
				       f)
		       < 0)
		goto out;
	rc = head_take(t, self->own->number, &c, (struct span){ note.data, note.used }, f);
	if (rc == 0)
		ledger_note_change(self->ledger, &self->own->id, self->own->number, 0, 0,
				   note.used);
out:
	buffer_clear(&note);
	return rc;
}

void intake_send_head(struct replication *self, uint32_t link, const struct log_id *log)
{
	struct gossip g = { .type = GOSSIP_HEAD };
	struct known_log l;
	struct checkpoint c;
	if (!ledger_read_log(self->ledger, log, &l))
		return;
	if (l.number && head_get(l.txn, l.number, HEAD_SEEN, &c, &g.head.checkpoint)) {
		struct log_state s;
		uint64_t held;

		/* In quarantine, the tail may contradict a head that peers have returned. */
		log_state(l.txn, l.number, &s);
		held = l.number == self->own->number ? s.head[HEAD_PROVED] : s.held;
		g.head.log = *log;
		g.head.held = held < c.size ? held : c.size;
		replication_send(self, link, &g);
	}
	ledger_close_log(&l);
}

/* Whether the other side takes an entry that was emptied. Older versions take its frame for a lie,
 * so they get the log up to there. */
static bool knows_gaps(const struct replication *self, uint32_t link)
{
	struct gossip_connection l;
	for (unsigned i = 0; gossip_read_connection(self->gossip, i, &l); i++) {
		if (l.id == link)
			return l.level >= LEVEL_GAPS;
	}
	return false;
}

/* Reads the entries of a frame, as many as fit and are undamaged. Returns their number. */
static uint32_t read_entries(struct replication *self, struct txn *t, uint32_t log,
			     const struct gossip_effect *fx, bool gaps,
			     struct span entry[FRAME_ENTRIES_MAX])
{
	uint32_t count = 0;
	size_t bytes = 0;
	struct fault f;
	while (count < FRAME_ENTRIES_MAX && fx->start + count < fx->end) {
		/* a peer would take a damaged entry for a lie */
		if (!checked_entry(t, log, fx->start + count, &entry[count], &f)) {
			alert_raise(self->runtime, TOPIC_DAMAGE, &f);
			break;
		}
		bytes += entry[count].size;
		if (!gaps && gap_is_like(entry[count]))
			break;
		if (count > 0 && bytes > FRAME_BYTES_MAX)
			break;
		count++;
	}
	return count;
}

bool replication_make_frame(struct replication *self, const struct known_log *l, uint32_t log,
			    const struct gossip_effect *fx, bool gaps, struct made_frame *out)
{
	struct gossip *g = &out->message;
	struct tree_reader reader;
	struct log_tree tree;
	struct fault f;
	*g = (struct gossip){ .type = GOSSIP_FRAME };
	g->frame.log = fx->log;
	g->frame.start = fx->start;
	g->frame.tree_size = fx->tree_size;
	g->frame.count = read_entries(self, l->txn, log, fx, gaps, out->entry);
	g->frame.entry = out->entry;
	if (g->frame.count == 0)
		return false;
	log_tree(&tree, &reader, l->txn, log);
	if (tree_range(&reader, fx->start, fx->start + g->frame.count, fx->tree_size, &out->proof)
	    < 0) {
		fault_set(&f, FAULT_UNPROVED,
			  "the hashes of the log %s are damaged in the "
			  "database: stop tracd, then run 'trac store repair'",
			  l->origin);
		alert_raise(self->runtime, TOPIC_DAMAGE, &f);
		return false;
	}
	g->frame.proof_count = out->proof.count;
	g->frame.proof = (const uint8_t *)out->proof.hash;
	return true;
}

void intake_serve(struct replication *self, const struct gossip_effect *fx)
{
	struct made_frame frame;
	struct known_log l;
	uint32_t log;
	if (!ledger_read_log(self->ledger, &fx->log, &l))
		return;
	log = forks_serves(self, l.txn, l.number, fx);
	if (log
	    && replication_make_frame(self, &l, log, fx, knows_gaps(self, fx->connection), &frame))
		replication_send(self, fx->connection, &frame.message);
	ledger_close_log(&l);
}
