/*
 * Signs the own log, and cosigns the logs of others. A cosignature is stored in the same
 * transaction as the checkpoint that it covers, before it is sent, so that a hub never cosigns two
 * histories.
 */
#include <inttypes.h>
#include <string.h>

#include "daemon/replica/internal.h"

/* --- the own log --- */

/* The member log may have grown in the same commit. A checkpoint that nobody would accept must not
 * be stored as published. */
static int check_own_key(const struct replica *r, uint64_t size, struct fault *f)
{
	const struct verifier *listed = registry_key(r->registry, &r->own_log, size);
	if (!listed || memcmp(listed->key, signer_verifier(r->signer)->key, KEY_SIZE) == 0)
		return 0;
	return fault_set(f, FAULT_REFUSED,
			 "cannot sign this node's log (%llu entries): keys/sign.key is not the key "
			 "that the member log currently lists for this node",
			 (unsigned long long)size);
}

static int describe_own_log(const struct replica_log *own, struct checkpoint *out, struct fault *f)
{
	struct frontier frontier;
	if (own->copy.storage->has_failed(&own->copy))
		return fault_set(
			f, FAULT_FULL,
			"cannot sign because a write to the database failed. tracd will retry");
	if (!own->copy.storage->read_frontier(&own->copy, &frontier) || frontier.size == 0)
		return fault_set(f, FAULT_BUG, "cannot sign: this node's log is empty");
	memcpy(out->origin, own->origin, sizeof out->origin);
	out->size = frontier.size;
	frontier_root(&frontier, &out->root);
	return 0;
}

int replica_sign(const struct replica *r, struct fault *f)
{
	struct checkpoint c = { 0 };
	struct replica_log own;
	struct buffer note;
	/* The entries are durable, and the high-water mark precedes the signature. No copy of the
	 * database can thus have a signature that the mark does not cover. */
	if (access_open(r, &r->own_log, REPLICA_SIGN, &own, f) <= 0
	    || describe_own_log(&own, &c, f) < 0 || check_own_key(r, c.size, f) < 0
	    || r->host->prepare_signature(r->context, &own, &c, f) < 0)
		return -1;
	buffer_init(&note, CHECKPOINT_BYTES_MAX);
	int rc = checkpoint_sign_contact(&c, r->contact, r->signer, &note, f);
	if (rc == 0)
		rc = log_copy_accept(&own.copy, &c, (struct span){ note.data, note.used }, f);
	if (rc == 0)
		access_note(r, &own, REPLICA_CHECKPOINT, note.used);
	buffer_clear(&note);
	return rc;
}

/* --- cosignatures on the checkpoints of peers --- */

/* Finds a stored checkpoint with the same text. */
static bool find_stored(const struct log_copy *log, const struct head *checkpoint, struct note *out)
{
	const struct span text = checkpoint->note.text;
	struct checkpoint stored;
	struct span bytes;
	struct fault ignored;
	for (unsigned kind = HEAD_KINDS; kind-- > 0;) {
		if (log->storage->read_checkpoint(log, kind, &stored, &bytes)
		    && stored.size == checkpoint->c.size && note_parse(out, bytes, &ignored) == 0
		    && out->text.size == text.size
		    && memcmp(out->text.data, text.data, text.size) == 0)
			return true;
	}
	return false;
}

/* Stores a cosignature of this hub that its database lacks, because the database is an old copy. */
static void recover_cosignature(const struct replica *r, const struct log_copy *log,
				const struct head *checkpoint, const struct verifier *key)
{
	const struct checkpoint *c = &checkpoint->c;
	struct cosigned last;
	struct span last_note;
	struct buffer note;
	struct fault f;
	int64_t time_s;
	/* A damaged record is reported when the log is to be cosigned. */
	if (!r->cosigner
	    || note_cosigned(&checkpoint->note, signer_verifier(r->cosigner), &time_s, &f) <= 0
	    || log->storage->read_cosigned(log, c->origin, &last, &last_note, &f) < 0)
		return;
	const enum cosign_word relation = cosign_recall(&last, c);
	if (relation == COSIGN_FORKED) {
		fault_set(
			&f, FAULT_REFUSED,
			"this hub's key has cosigned two conflicting versions of one log. Either "
			"another machine uses the key, or an old copy of this hub was started. Ask "
			"the authority to revoke this hub");
		r->host->raise_alert(r->context, TOPIC_PAST, &f);
	}
	if (relation != COSIGN_NEW)
		return;
	buffer_init(&note, NOTE_BYTES_MAX);
	if (cosign_sign(&note, &checkpoint->note, key, r->cosigner, time_s, &f) == 0) {
		log->storage->write_cosigned(log, c, time_s, (struct span){ note.data, note.used });
		access_log_line(r, false,
				"recovered this hub's cosignature of %s at %" PRIu64
				" entries, which was "
				"missing from the database",
				c->origin, c->size);
	}
	buffer_clear(&note);
}

int sign_merge_cosignatures(const struct replica *r, const struct log_copy *log,
			    const struct head *checkpoint, const struct verifier *key,
			    struct buffer *out, struct fault *f)
{
	struct vouches verified;
	struct note stored;
	if (cosign_read(&verified, &checkpoint->note, r->registry, f) != 0)
		return -1;
	const bool is_stored = find_stored(log, checkpoint, &stored);
	cosign_merge(out, is_stored ? &stored : NULL, &checkpoint->note, key, r->registry);
	if (buffer_check(out, FAULT_WORDS("the signed text"), f) < 0)
		return -1;
	recover_cosignature(r, log, checkpoint, key);
	return 0;
}

/* --- cosigning --- */

/* Stores the cosignature, and adds it to the stored checkpoints with the same text. */
static int store_cosignature(const struct replica *r, const struct log_copy *log,
			     const struct evidence_branch *proved, int64_t time_s, struct fault *f)
{
	struct log_id id;
	struct buffer own, merged;
	struct note stored, cosigned;
	int rc = -1;
	log_id_of(proved->head.origin, &id);
	const struct verifier *key = replica_find_key(r, &id, proved->head.size);
	buffer_init(&own, NOTE_BYTES_MAX);
	buffer_init(&merged, NOTE_BYTES_MAX);
	if (note_parse(&stored, proved->note, f)
	    || cosign_sign(&own, &stored, key, r->cosigner, time_s, f)
	    || note_parse(&cosigned, (struct span){ own.data, own.used }, f))
		goto out;
	cosign_merge(&merged, &stored, &cosigned, key, r->registry);
	if (merged.failed) {
		buffer_check(&merged, FAULT_WORDS("the signed text"), f);
		goto out;
	}
	log->storage->write_cosigned(log, &proved->head, time_s,
				     (struct span){ own.data, own.used });
	log_copy_update_signatures(log, &proved->head, (struct span){ merged.data, merged.used });
	rc = 0;
out:
	buffer_clear(&own);
	buffer_clear(&merged);
	return rc;
}

/* The last cosigned checkpoint contradicts the stored log. The two are evidence of a fork, unless
 * the log was witnessed under another key, outside the network. */
static int refuse_to_cosign(const struct replica *r, const struct replica_log *log,
			    const struct cosigned *last, struct span last_note, struct fault *f)
{
	const struct gossip_effect local = { GOSSIP_DO_COSIGN, .log = log->id };
	struct intake in = { .r = r, .effect = &local, .log = *log };
	struct head checkpoint;
	struct verifier key;
	if (head_parse(&checkpoint, last_note, f) == 0
	    && access_verify(r, &log->id, &checkpoint, &key, f) == OUTCOME_ACCEPTED)
		forks_handle_checkpoint(&in, &checkpoint);
	return fault_set(f, FAULT_REFUSED,
			 "this hub has stopped cosigning the log %s, because its current copy "
			 "conflicts with the version that it cosigned earlier (%llu entries)",
			 log->origin, (unsigned long long)last->size);
}

/* Returns 1 if it has stored a cosignature, 0 if there is nothing to cosign, or -1. */
static int cosign_proved(const struct replica *r, const struct replica_log *log, struct fault *f)
{
	const struct tree_reader tree = log_copy_tree(&log->copy);
	struct evidence_branch proved;
	struct cosigned last;
	struct span last_note;
	if (!log_copy_read(&log->copy, HEAD_PROVED, &proved.head, &proved.note)
	    || !replica_find_key(r, &log->id, proved.head.size))
		return 0;
	if (log->copy.storage->read_cosigned(&log->copy, log->origin, &last, &last_note, f) < 0)
		return fault_prefix(f, "cosigning");
	enum cosign_word relation = cosign_judge(&last, &proved.head, &tree);
	/* The member log has discarded that history. The cosigned size still never decreases. */
	if (relation == COSIGN_FORKED && last.known
	    && replica_is_void_checkpoint(r->registry, last_note, &(uint64_t){ 0 }))
		relation = proved.head.size > last.size ? COSIGN_NEW : COSIGN_SMALLER;
	if (relation == COSIGN_SMALLER)
		return 0;
	if (relation == COSIGN_FORKED)
		return refuse_to_cosign(r, log, &last, last_note, f);
	/* One checkpoint always gets the same cosignature, with the time of the first. */
	const int64_t time_s = relation == COSIGN_SAME ? last.time_s
						       : r->host->wall_ms(r->context) / 1000;
	return store_cosignature(r, &log->copy, &proved, time_s, f) < 0 ? -1 : 1;
}

int sign_cosign(const struct replica *r, const struct log_id *id, struct fault *f)
{
	struct replica_log log = { 0 };
	const int opened = access_open(r, id, REPLICA_WRITE, &log, f);
	if (opened < 0 && !log.copy.txn)
		return -1;
	/* The commit reports why a transaction has failed, and the state machine repeats the
	 * effect. */
	if (opened <= 0 || log.copy.storage->has_failed(&log.copy))
		return 0;
	const int stored = cosign_proved(r, &log, f);
	if (stored >= 0)
		access_note(r, &log, stored ? REPLICA_COSIGNATURE : REPLICA_TARGET,
			    CHECKPOINT_BYTES_MAX);
	return stored < 0 ? -1 : 0;
}
