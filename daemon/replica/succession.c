/*
 * The member log after the guardians have replaced its key. The new key then signs a single
 * history, and the checkpoints of the previous key are evidence against nobody. Otherwise a thief
 * of that key could freeze the member log for ever, since it has no epochs.
 */
#include <string.h>

#include "daemon/replica/internal.h"

static void log_resolution(const struct replica *r)
{
	access_log_line(
		r, true,
		"the fork of the member log is resolved: the guardians have replaced the key "
		"that signed two histories, and this node follows the log again");
}

static bool has_replaced_key(const struct replica *r)
{
	return registry_past_key(r->registry, registry_log(r->registry), 0) != NULL;
}

static bool read_parsed(const struct log_copy *log, enum head_kind kind, struct head *out)
{
	struct span note;
	struct fault ignored;
	return log_copy_read(log, kind, &out->c, &note) && head_parse(out, note, &ignored) == 0;
}

/* Returns true if the note proves a key that the registry does not have yet. */
static bool has_later_key(const struct replica *r, struct span note)
{
	struct head checkpoint;
	struct fault ignored;
	return head_parse(&checkpoint, note, &ignored) == 0
	       && registry_is_succeeded(r->registry, &checkpoint);
}

bool succession_blames_author(const struct replica *r, const struct replica_log *log,
			      const struct fork_evidence *e)
{
	struct head seen;
	if (!access_is_member_log(r, &log->id))
		return true;
	if (evidence_is_settled(e, r->registry) || has_later_key(r, e->small.note)
	    || has_later_key(r, e->large.note))
		return false;
	return !read_parsed(&log->copy, HEAD_SEEN, &seen)
	       || !registry_is_succeeded(r->registry, &seen);
}

bool succession_holds_replaced(const struct replica *r, const struct replica_log *log,
			       const struct head *checkpoint)
{
	struct fault f;
	if (!access_is_member_log(r, &log->id))
		return false;
	const bool has_unproved = log_copy_size(&log->copy)
				  > log_copy_read_size(&log->copy, HEAD_PROVED);
	if (!registry_is_succeeded(r->registry, checkpoint)
	    && !(has_unproved && has_replaced_key(r)))
		return false;
	fault_set(&f, FAULT_REFUSED,
		  "this node's copy of the member log contains invalid changes: they were signed "
		  "with the authority's former key, and the new key does not confirm them. "
		  "Recreate this node from its keys with trac restore");
	r->host->raise_alert(r->context, TOPIC_DAMAGE, &f);
	return true;
}

bool succession_ends_fork(const struct replica *r, const struct replica_log *log,
			  const struct head *checkpoint, const struct verifier *key,
			  struct span note)
{
	const struct verifier *current = registry_verifier(r->registry);
	struct fork_evidence e;
	struct fault ignored;
	if (!access_is_member_log(r, &log->id) || checkpoint->c.size <= log_copy_size(&log->copy)
	    || memcmp(key->key, current->key, KEY_SIZE) == 0
	    || registry_key(r->registry, &log->id, checkpoint->c.size) != current)
		return false;
	/* Evidence against the new key itself remains valid. */
	if (!log_copy_read_evidence(&log->copy, &e)
	    || evidence_check_in(&e, r->registry, &ignored) < 0)
		return false;
	log->copy.storage->write_evidence(&log->copy, 0, NULL);
	log_copy_set_target(&log->copy, &checkpoint->c, note);
	log_resolution(r);
	return true;
}

/* Compares the keys of a checkpoint with those of the stored ones that await their entries. */
struct key_order {
	bool is_earlier, is_later;
};

static struct key_order compare_keys(const struct replica *r, const struct log_copy *log,
				     const struct head *checkpoint)
{
	struct key_order order = { false, false };
	struct head stored;
	for (enum head_kind kind = HEAD_TARGET; kind <= HEAD_SEEN; kind++) {
		if (!read_parsed(log, kind, &stored))
			continue;
		order.is_earlier |= registry_supersedes(r->registry, &stored, checkpoint);
		order.is_later |= registry_supersedes(r->registry, checkpoint, &stored);
	}
	return order;
}

bool succession_prefer_later(const struct replica *r, const struct replica_log *log,
			     const struct head *checkpoint, struct span note)
{
	if (!access_is_member_log(r, &log->id))
		return true;
	const struct key_order order = compare_keys(r, &log->copy, checkpoint);
	if (order.is_later && !order.is_earlier)
		log_copy_set_target(&log->copy, &checkpoint->c, note);
	return !order.is_earlier;
}

int replica_store_member_checkpoint(const struct replica *r, const struct log_copy *members,
				    const struct head *checkpoint, struct fault *f)
{
	if (compare_keys(r, members, checkpoint).is_later)
		log_copy_set_target(members, &checkpoint->c, checkpoint->bytes);
	return log_copy_accept(members, &checkpoint->c, checkpoint->bytes, f);
}

static bool is_still_valid(const struct replica *r, const struct log_copy *log, enum head_kind kind)
{
	struct head checkpoint;
	struct span note;
	struct fault ignored;
	if (!log_copy_read(log, kind, &checkpoint.c, &note))
		return true;
	const int rc = registry_open(r->registry, registry_log(r->registry), note, &checkpoint,
				     &ignored);
	return rc == 0;
}

void replica_discard_replaced(const struct replica *r)
{
	const struct log_id *id = registry_log(r->registry);
	struct replica_log log;
	struct fork_evidence e;
	struct fault ignored;
	if (!has_replaced_key(r) || !access_read(r, id, &log))
		return;
	const bool is_resolved = log_copy_read_evidence(&log.copy, &e)
				 && evidence_is_settled(&e, r->registry);
	const bool is_target_valid = is_still_valid(r, &log.copy, HEAD_TARGET);
	const bool is_seen_valid = is_still_valid(r, &log.copy, HEAD_SEEN);
	access_close(r, &log);
	if ((!is_resolved && is_target_valid && is_seen_valid)
	    || access_open(r, id, REPLICA_WRITE, &log, &ignored) <= 0)
		return;
	if (is_resolved)
		log.copy.storage->write_evidence(&log.copy, 0, NULL);
	if (!is_target_valid)
		log_copy_replace(&log.copy, HEAD_TARGET, is_seen_valid ? HEAD_SEEN : HEAD_PROVED);
	if (!is_seen_valid)
		log_copy_replace(&log.copy, HEAD_SEEN, HEAD_TARGET);
	access_note(r, &log, REPLICA_TARGET, 0);
	if (is_resolved)
		log_resolution(r);
}
