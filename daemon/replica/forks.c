/*
 * Creates evidence when valid data contradicts a stored log, and verifies the evidence and the
 * proofs of peers. proto/fork/fork.h decides what the data shows; this file acts on those
 * decisions.
 */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "daemon/replica/internal.h"
#include "proto/members/final.h"

/* A view of the intake's log, with the evidence to which it points. */
struct view {
	struct fork_view log;
	struct fork_evidence known;
};

static void read_view(const struct intake *in, struct view *out)
{
	access_view(in->r, &in->log.id, &in->log.copy, &out->log, &out->known);
}

/* Sets the peer that first showed the fork. Logs the fork if it is new. */
static void name_reporter(const struct intake *in, const struct fork_evidence *e,
			  struct fork_row *row)
{
	struct gossip_connection c;
	struct fork_row earlier;
	if (in->log.copy.storage->read_evidence(&in->log.copy, &earlier) > 0
	    && earlier.bytes.size > 0) {
		memcpy(row->from, earlier.from, sizeof row->from);
		return;
	}
	if (gossip_find_connection(in->r->gossip, in->effect->connection, &c) && c.member)
		snprintf(row->from, sizeof row->from, "%s", c.member->name);
	access_log_line(in->r, true,
			"fork: %s has been signed in two histories, of %" PRIu64 " and of %" PRIu64
			" entries (reported by %s). Run trac evidence to export the proof",
			e->small.head.origin, e->small.head.size, e->large.head.size,
			row->from[0] ? row->from : "a peer");
}

/* Returns true if no branch may be fetched into the log. The own log has ended. A stored entry of
 * the member log cannot be undone, so that log is fetched only while it lacks common entries. */
static bool takes_no_branch(const struct intake *in, const struct fork_evidence *e)
{
	const uint64_t size = log_copy_size(&in->log.copy);
	return access_is_own(in->r, &in->log.id)
	       || (access_is_member_log(in->r, &in->log.id) && size > 0 && size >= e->common);
}

/* Returns false if the evidence is not against the author, or cannot be encoded. */
static bool store_evidence(struct intake *in, const struct fork_evidence *e)
{
	const struct replica *r = in->r;
	struct buffer bytes;
	struct fault f;
	if (!succession_blames_author(r, &in->log, e))
		return false;
	buffer_init(&bytes, EVIDENCE_BYTES_MAX);
	const bool is_encoded = evidence_write(e, &bytes, &f) == 0;
	if (is_encoded) {
		struct fork_row row = { r->host->wall_ms(r->context),
					"",
					{ bytes.data, bytes.used } };
		struct view view;
		name_reporter(in, e, &row);
		log_copy_store_evidence(&in->log.copy, &row);
		if (takes_no_branch(in, e))
			log_copy_freeze(&in->log.copy);
		log_copy_follow_branch(&in->log.copy);
		read_view(in, &view);
		if (!fork_is_parted(&view.log, &in->conflict_size, &in->other_size))
			in->conflict_size = 0;
		access_note(r, &in->log, REPLICA_EVIDENCE, bytes.used);
	} else {
		access_log_line(r, false, "cannot write the evidence of a fork: %s", f.text);
	}
	buffer_clear(&bytes);
	return is_encoded;
}

static enum outcome apply(struct intake *in, enum fork_word decision, const struct fork_evidence *e)
{
	switch (decision) {
	case FORK_NOTHING:
		break;
	case FORK_OWN:
		return OUTCOME_CONFLICT;
	case FORK_TURN:
	case FORK_TURN_AGAIN:
		log_copy_switch_branch(&in->log.copy, decision == FORK_TURN_AGAIN);
		log_copy_follow_branch(&in->log.copy);
		access_note(in->r, &in->log, REPLICA_TARGET, 0);
		break;
	case FORK_FOUND:
		return store_evidence(in, e) ? OUTCOME_CONFLICT : OUTCOME_STALE;
	case FORK_SHARED:
		store_evidence(in, e);
		return OUTCOME_ACCEPTED;
	case FORK_SAME:
	case FORK_OTHER:
		return OUTCOME_ACCEPTED;
	case FORK_UNPROVED:
		return OUTCOME_INVALID;
	}
	return OUTCOME_STALE;
}

/* --- both branches --- */

static struct log_copy find_second_branch(const struct replica_log *log)
{
	char origin[ORIGIN_MAX + 1];
	struct log_copy branch = log->copy;
	branch_origin(log->origin, origin);
	branch.number = branch.storage->find(&branch, origin, false);
	return branch;
}

void forks_compare_branches(const struct replica *r, const struct gossip_effect *effect)
{
	struct intake in = { .r = r, .effect = effect };
	struct fork_evidence e;
	struct fork_view second;
	struct view first;
	if (access_begin_intake(&in, REPLICA_WRITE) != OUTCOME_ACCEPTED)
		return;
	const struct log_copy branch = find_second_branch(&in.log);
	read_view(&in, &first);
	access_view(r, &in.log.id, &branch, &second, NULL);
	if (branch.number && fork_compare_branches(&first.log, &second, &e))
		store_evidence(&in, &e);
}

static bool is_final(const struct intake *in, const struct checkpoint *c)
{
	char origin[ORIGIN_MAX + 1];
	branch_main(in->log.origin, origin);
	const struct closed_log *final = registry_final_of(in->r->registry, origin);
	return final && final->size == c->size && hash_equal(&final->root, &c->root);
}

/* The author may have signed more of the chosen branch than the evidence shows. It is not known
 * which copy that branch continues, so both try; the first frame stops the wrong one. The
 * first copy may be empty, if it was the own log of a restored node when the evidence came. */
enum outcome forks_fetch_final(struct intake *in, const struct head *checkpoint, struct span note)
{
	const struct checkpoint *final = &checkpoint->c;
	const struct log_copy copy[2] = { in->log.copy, find_second_branch(&in->log) };
	bool has_begun = false;
	if (!is_final(in, final) || access_is_own(in->r, &in->log.id))
		return OUTCOME_STALE;
	for (unsigned i = 0; i < 2; i++) {
		struct fork_view view;
		access_view(in->r, &in->log.id, &copy[i], &view, NULL);
		if (fork_has(&view, final->size, root_mark(final->root.b)))
			return OUTCOME_STALE;
	}
	for (unsigned i = 0; i < 2; i++) {
		const uint64_t size = log_copy_size(&copy[i]);
		if ((size == 0 && i > 0) || size >= final->size
		    || size != log_copy_read_size(&copy[i], HEAD_TARGET))
			continue;
		log_copy_set_target(&copy[i], final, note);
		has_begun = true;
	}
	if (!has_begun)
		return OUTCOME_STALE;
	access_note(in->r, &in->log, REPLICA_TARGET, note.size);
	return OUTCOME_ACCEPTED;
}

/* --- contradictions --- */

enum outcome forks_handle_checkpoint(struct intake *in, const struct head *checkpoint)
{
	const struct evidence_branch theirs = { checkpoint->c, checkpoint->bytes };
	struct fork_evidence e;
	struct view view;
	read_view(in, &view);
	const bool is_in_unproved_part = theirs.head.size > view.log.head[FORK_PROVED].head.size
					 && theirs.head.size <= view.log.held;
	if (is_in_unproved_part && succession_holds_replaced(in->r, &in->log, checkpoint))
		return OUTCOME_STALE;
	return apply(in, fork_judge_head(&view.log, &theirs, &e), &e);
}

enum outcome forks_handle_frame(struct intake *in, const struct range_taken *range)
{
	struct fork_evidence e;
	struct head target;
	struct fault ignored;
	struct view view;
	read_view(in, &view);
	if (head_parse(&target, view.log.head[FORK_TARGET].note, &ignored) == 0
	    && succession_holds_replaced(in->r, &in->log, &target))
		return OUTCOME_STALE;
	if ((view.log.known || view.log.branch) && is_final(in, &view.log.head[FORK_TARGET].head)) {
		log_copy_freeze(&in->log.copy);
		access_note(in->r, &in->log, REPLICA_TARGET, 0);
		return OUTCOME_STALE;
	}
	return apply(in, fork_judge_frame(&view.log, range, &e), &e);
}

/* --- evidence of peers --- */

static bool has_unknown_key(const struct intake *in, const struct evidence_branch *branch)
{
	const struct verifier *key = replica_find_key(in->r, &in->effect->log, branch->head.size);
	struct head checkpoint;
	struct fault ignored;
	return key && head_parse(&checkpoint, branch->note, &ignored) == 0
	       && head_is_of_other_key(&checkpoint, key);
}

static enum outcome verify_evidence(struct intake *in, struct fork_evidence *e)
{
	const struct replica *r = in->r;
	struct log_id id;
	if (!replica_find_key(r, &in->effect->log, 0))
		return OUTCOME_STALE;
	if (evidence_parse(e, in->effect->message->evidence.bytes, &in->error) < 0)
		return OUTCOME_INVALID;
	log_id_of(e->small.head.origin, &id);
	if (memcmp(&id, &in->effect->log, sizeof id) != 0) {
		fault_set(
			&in->error, FAULT_UNPROVED,
			"a peer sent an inconsistent message: it contains evidence that the log "
			"\"%.80s\" is forked (has two conflicting versions), but its header names "
			"another log. Update tracd on that peer",
			e->small.head.origin);
		return OUTCOME_INVALID;
	}
	const int rc = registry_key(r->registry, &id, 0)
			       ? evidence_check_in(e, r->registry, &in->error)
			       : evidence_check(e, signer_verifier(r->signer), &in->error);
	if (rc == 0)
		return OUTCOME_ACCEPTED;
	const bool is_of_other_key = evidence_is_settled(e, r->registry)
				     || has_unknown_key(in, &e->small)
				     || has_unknown_key(in, &e->large);
	return is_of_other_key ? OUTCOME_UNKNOWN_KEY : OUTCOME_INVALID;
}

enum outcome forks_receive_evidence(struct intake *in)
{
	struct fork_evidence e;
	struct view view;
	enum outcome outcome = verify_evidence(in, &e);
	if (outcome != OUTCOME_ACCEPTED
	    || (outcome = access_begin_intake(in, REPLICA_WRITE)) != OUTCOME_ACCEPTED)
		return outcome;
	read_view(in, &view);
	if (!fork_adds(&view.log, &e) || !succession_blames_author(in->r, &in->log, &e))
		return OUTCOME_STALE;
	return store_evidence(in, &e) ? OUTCOME_ACCEPTED : OUTCOME_FAILED;
}

/* --- proofs of peers --- */

/* Handles the proof of a peer that has another tree of the requested size. */
static enum outcome check_refusal(struct intake *in, const struct view *view,
				  const struct fork_proof *proof)
{
	struct fork_evidence e;
	struct head checkpoint;
	struct verifier key;
	if (head_parse(&checkpoint, in->effect->message->proof.checkpoint, &in->error) < 0)
		return OUTCOME_INVALID;
	const enum outcome verified = access_verify(in->r, &in->log.id, &checkpoint, &key,
						    &in->error);
	if (verified != OUTCOME_ACCEPTED)
		return verified;
	const struct evidence_branch theirs = { checkpoint.c, checkpoint.bytes };
	return apply(in, fork_judge_refutation(&view->log, &theirs, proof, &e, &in->error), &e);
}

enum outcome forks_receive_proof(struct intake *in)
{
	const enum outcome opened = access_begin_intake(in, REPLICA_WRITE);
	struct fork_evidence e;
	struct fork_proof proof;
	struct view view;
	if (opened != OUTCOME_ACCEPTED)
		return opened;
	fork_proof_read(in->effect->message, &proof);
	read_view(in, &view);
	if (in->effect->message->proof.checkpoint.size > 0)
		return check_refusal(in, &view, &proof);
	const enum fork_word decision = fork_judge_answer(&view.log, &proof, in->effect->is_final,
							  &e);
	in->is_common = decision != FORK_OTHER;
	return apply(in, decision, &e);
}
