/* Verifies and stores the checkpoints and entries of peers. */
#include "daemon/replica/internal.h"
#include "proto/fork/frame.h"

/* A replaced key may have signed anything, so its checkpoints prove nothing. In a member's log,
 * that holds once a later key has signed the stored history. A node with another history then finds
 * the fork by the checkpoint of that later key. */
static bool is_superseded(const struct intake *in, uint64_t size)
{
	const struct replica *r = in->r;
	const struct verifier *key = replica_find_key(r, &in->log.id, size);
	struct checkpoint stored;
	struct span note;
	if (access_is_member_log(r, &in->log.id))
		return key != registry_verifier(r->registry);
	return log_copy_read(&in->log.copy, HEAD_PROVED, &stored, &note) && stored.size > size
	       && key != replica_find_key(r, &in->log.id, stored.size);
}

/* Handles a valid checkpoint that contradicts the stored log. */
static enum outcome handle_conflict(struct intake *in)
{
	const struct replica *r = in->r;
	const struct head *checkpoint = in->effect->checkpoint;
	if (is_superseded(in, checkpoint->c.size))
		return OUTCOME_UNKNOWN_KEY;
	r->host->contradicted(r->context, &in->log);
	return forks_handle_checkpoint(in, checkpoint);
}

static enum outcome store_checkpoint(struct intake *in, const struct verifier *key,
				     struct span note)
{
	const struct head *checkpoint = in->effect->checkpoint;
	const struct log_copy *log = &in->log.copy;
	/* The evidence fixes the branches of a forked log. */
	if (log_copy_fork_level(log)
	    && !succession_ends_fork(in->r, &in->log, checkpoint, key, note))
		return forks_fetch_final(in, checkpoint, note);
	if (checkpoint->c.size > log_copy_size(log)
	    && !succession_prefer_later(in->r, &in->log, checkpoint, note))
		return OUTCOME_UNKNOWN_KEY;
	if (log_copy_accept(log, &checkpoint->c, note, &in->error) < 0)
		return log->storage->has_failed(log) ? OUTCOME_FAILED : handle_conflict(in);
	log_copy_update_signatures(log, &checkpoint->c, note);
	access_note(in->r, &in->log, REPLICA_CHECKPOINT, note.size);
	return OUTCOME_ACCEPTED;
}

enum outcome intake_checkpoint(struct intake *in)
{
	const struct head *checkpoint = in->effect->checkpoint;
	struct verifier key;
	struct buffer note;
	if (!replica_find_key(in->r, &in->effect->log, checkpoint->c.size))
		return OUTCOME_STALE;
	enum outcome outcome = access_verify(in->r, &in->effect->log, checkpoint, &key, &in->error);
	if (outcome != OUTCOME_ACCEPTED
	    || (outcome = access_begin_intake(in, REPLICA_WRITE)) != OUTCOME_ACCEPTED)
		return outcome;
	buffer_init(&note, NOTE_BYTES_MAX);
	/* This precedes all other writes, because it may reject the checkpoint. */
	if (sign_merge_cosignatures(in->r, &in->log.copy, checkpoint, &key, &note, &in->error) < 0)
		outcome = in->error.code == FAULT_FULL ? OUTCOME_FAILED : OUTCOME_INVALID;
	else
		outcome = store_checkpoint(in, &key, (struct span){ note.data, note.used });
	buffer_clear(&note);
	return outcome;
}

static void store_entries(struct intake *in, const struct hash *leaf)
{
	const struct gossip *m = in->effect->message;
	const struct log_copy *log = &in->log.copy;
	struct replica_change change = { .kind = REPLICA_ENTRIES,
					 .start = m->frame.start,
					 .count = m->frame.count,
					 .more_follows = m->frame.start + m->frame.count
							 < m->frame.tree_size };
	if (log->storage->append(log, m->frame.entry, leaf, m->frame.count) == 0)
		log_copy_advance(log);
	/* The new entries may show which branch of a fork this is. */
	log_copy_follow_branch(log);
	for (uint32_t i = 0; i < m->frame.count; i++)
		change.bytes += m->frame.entry[i].size;
	in->r->host->changed(in->r->context, &in->log, &change);
}

enum outcome intake_entries(struct intake *in)
{
	const enum outcome opened = access_begin_intake(in, REPLICA_APPEND);
	const struct log_copy *log = &in->log.copy;
	struct frame_receiver receiver;
	struct frame_hashes hashes;
	struct span note;
	if (opened != OUTCOME_ACCEPTED)
		return opened;
	if (!log_copy_read(log, HEAD_TARGET, &receiver.target, &note)
	    || !log->storage->read_frontier(log, &receiver.held))
		return OUTCOME_STALE;
	receiver.is_forked = branch_main(in->log.origin, receiver.target.origin)
			     || log_copy_fork_level(log);
	switch (frame_verify(in->effect->message, &receiver, in->r->registry, &hashes,
			     &in->error)) {
	case FRAME_VALID:
		store_entries(in, hashes.leaf);
		return OUTCOME_ACCEPTED;
	case FRAME_STALE:
		return OUTCOME_STALE;
	case FRAME_DIVERGES:
		in->r->host->contradicted(in->r->context, &in->log);
		return forks_handle_frame(in, &hashes.range);
	case FRAME_FORGED:
		break;
	}
	return OUTCOME_INVALID;
}
