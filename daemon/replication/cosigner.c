/*
 * Cosignatures. A hub with keys/cosign.key cosigns the largest proved head of each log of others.
 * Every node stores and forwards the cosignatures of hubs that count. A cosignature is stored in
 * the same transaction as the head that it covers, before it is sent (store/log/cosigned.h).
 */
#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "proto/note/secret.h"
#include "store/files/keyfile.h"
#include "store/log/branch.h"

/* Finds a stored head with the same size and text. */
static bool known_note(struct txn *t, uint32_t log, const struct head *h, struct note *out)
{
	const struct span text = h->note.text;
	struct checkpoint there;
	struct span bytes;
	struct fault f;
	for (int kind = HEAD_KINDS; kind-- > 0;) {
		if (!head_get(t, log, (enum head_kind)kind, &there, &bytes)
		    || there.size != h->c.size)
			continue;
		if (note_parse(out, bytes, &f) == 0 && out->text.size == text.size
		    && !memcmp(out->text.data, text.data, text.size))
			return true;
	}
	return false;
}

/* Stores a head with a cosignature of this hub that its store does not know. */
static void remember(struct replication *self, struct txn *t, const struct head *h,
		     const struct verifier *v)
{
	const struct checkpoint *c = &h->c;
	struct cosigned last;
	struct buffer own;
	struct fault f;
	int64_t time_s;
	if (!keys_cosigner(self->keys)
	    || note_cosigned(&h->note, signer_verifier(keys_cosigner(self->keys)), &time_s, &f)
		       <= 0)
		return;
	if (cosigned_get(t, c->origin, &last, &f) < 0)
		return; /* reported when that log is to be cosigned */
	switch (cosign_recall(&last, c)) {
	case COSIGN_SAME:
	case COSIGN_SMALLER:
		return;
	case COSIGN_FORKED:
		alert_incident_text(self->runtime,
				    "this hub's key has cosigned two conflicting versions of one "
				    "log. Either another machine uses the key, or an old copy of "
				    "this hub was started. Ask the authority to revoke this hub");
		return;
	case COSIGN_NEW:
		break;
	}
	buffer_init(&own, NOTE_BYTES_MAX);
	if (cosign_sign(&own, &h->note, v, keys_cosigner(self->keys), time_s, &f) == 0) {
		cosigned_put(t, c, time_s, (struct span){ own.data, own.used });
		log_line(LOG_NOTE,
			 "recovered this hub's cosignature of %s at %llu entries, which "
			 "was missing from the database",
			 c->origin, (unsigned long long)c->size);
	}
	buffer_clear(&own);
}

int cosigner_merge(struct replication *self, struct txn *t, uint32_t log, const struct head *h,
		   const struct verifier *v, struct buffer *kept, struct fault *f)
{
	struct vouches ignored;
	struct note there;
	bool known;
	if (cosign_read(&ignored, &h->note, self->registry, f))
		return -1;
	known = known_note(t, log, h, &there);
	cosign_merge(kept, known ? &there : NULL, &h->note, v, self->registry);
	if (kept->failed)
		return fault_set(f, FAULT_FULL, "not enough memory for a checkpoint of %s",
				 h->c.origin);
	remember(self, t, h, v);
	return 0;
}

/* By the lines on that head, the earliest first: two hubs held it when the last but one signed. */
static void take_copies(const struct replication *self, struct txn *t, enum head_kind kind,
			struct gossip_copies *one, struct gossip_copies *two)
{
	struct checkpoint c;
	struct span bytes;
	struct vouches v;
	struct note note;
	struct fault f;
	if (!head_get(t, self->own->number, kind, &c, &bytes) || note_parse(&note, bytes, &f)
	    || cosign_read(&v, &note, self->registry, &f))
		return;
	if (v.count > 0 && c.size > one->held)
		*one = (struct gossip_copies){ c.size, 1000 * v.vouch[v.count - 1].time_s };
	if (v.count > 1 && c.size > two->held)
		*two = (struct gossip_copies){ c.size, 1000 * v.vouch[v.count - 2].time_s };
}

void replication_find_copies(const struct replication *self, struct txn *t,
			     struct gossip_copies *one, struct gossip_copies *two)
{
	*one = *two = (struct gossip_copies){ .held = 0 };
	take_copies(self, t, HEAD_PROVED, one, two);
	take_copies(self, t, HEAD_VOUCHED, one, two);
}

unsigned replication_count_undersigned(struct replication *self)
{
	const int64_t start_ms = clock_mono_ms();
	struct fault f;
	struct txn *t;

	/* Anyone who may read the metrics triggers this: spend at most 1 % of the time. */
	if (start_ms < self->few.due_ms && self->few.policy == self->settings->witness_policy)
		return self->few.logs;
	t = txn_begin(self->store, false, &f);
	self->few.logs = 0;
	for (uint32_t log = 1; t && log <= log_last(t); log++)
		self->few.logs += ledger_lacks_cosignatures(self->ledger, t, log);
	txn_abort(t);
	self->few.policy = self->settings->witness_policy;
	self->few.due_ms = start_ms + 100 * (clock_mono_ms() - start_ms);
	return self->few.logs;
}

void replication_find_cosigners(const struct replication *self, const struct known_log *l,
				uint64_t *vouched, uint64_t *cosigned)
{
	struct cosigned last = { .known = false };
	struct span bytes;
	struct note note;
	struct fault f;
	*vouched = 0;
	if (l->number && head_get(l->txn, l->number, HEAD_SEEN, NULL, &bytes)
	    && note_parse(&note, bytes, &f) == 0)
		*vouched = cosign_marks(&note, self->registry);
	if (keys_cosigner(self->keys))
		cosigned_get(l->txn, l->origin, &last, &f);
	*cosigned = last.size;
}

int replication_check_cosigner(const struct replication *self, struct fault *f)
{
	const struct member *me = registry_by_name(self->registry, self->settings->member);
	if (me && me->cosigns
	    && !memcmp(me->cosign_key, signer_verifier(keys_cosigner(self->keys))->key, KEY_SIZE))
		return 0;
	return fault_set(f, FAULT_CONFIG,
			 "nothing is cosigned: keys/cosign.key is not the key "
			 "that the member log lists for this hub. Restore the correct file");
}

/* Stores the cosignature and adds it to the stored heads of that size. */
static int keep(struct replication *self, struct txn *t, uint32_t log, const struct checkpoint *c,
		const struct verifier *v, int64_t time_s, struct span bytes, struct fault *f)
{
	struct buffer own, kept;
	struct note head, signed_head;
	int rc = -1;
	buffer_init(&own, NOTE_BYTES_MAX);
	buffer_init(&kept, NOTE_BYTES_MAX);
	if (note_parse(&head, bytes, f)
	    || cosign_sign(&own, &head, v, keys_cosigner(self->keys), time_s, f)
	    || note_parse(&signed_head, (struct span){ own.data, own.used }, f))
		goto out;
	cosign_merge(&kept, &head, &signed_head, v, self->registry);
	if (kept.failed) {
		fault_set(f, FAULT_FULL, "not enough memory for a cosignature");
		goto out;
	}
	cosigned_put(t, c, time_s, (struct span){ own.data, own.used });
	ledger_count_cosignature(self->ledger);
	head_lines(t, log, c, (struct span){ kept.data, kept.used });
	ledger_update_cosigned_head(self->ledger, t, log);
	rc = 0;
out:
	buffer_clear(&own);
	buffer_clear(&kept);
	return rc;
}

/* The last cosigned head and the held history were both signed by the author and contradict each
 * other, so they are evidence. They are not if the log was witnessed under another key, outside the
 * network. */
static void accuse(struct replication *self, struct txn *t, uint32_t log, const struct log_id *id,
		   const char *origin)
{
	struct cosigned_row row;
	struct hash key;
	struct verifier v;
	struct fault f;
	struct head h;
	hash_bytes(origin, strlen(origin), &key);
	if (cosigned_find(t, &key, &row, &f) > 0 && head_parse(&h, row.note, &f) == 0
	    && ledger_verify_head(self->ledger, id, &h, &v, &f) > 0)
		forks_head(self, t, log,
			   &(struct gossip_effect){ .type = GOSSIP_DO_STORE_CHECKPOINT,
						    .log = *id,
						    .checkpoint = &h });
}

static int sign(struct replication *self, struct txn *t, uint32_t log, const struct log_id *id,
		struct fault *f)
{
	const struct verifier *v;
	struct tree_reader tree;
	struct cosigned last;
	struct checkpoint c;
	struct log_tree lt;
	struct span note;
	if (!head_get(t, log, HEAD_PROVED, &c, &note))
		return 0;
	v = ledger_find_log_key(self->ledger, id, c.size);
	if (!v)
		return 0;
	if (cosigned_get(t, c.origin, &last, f) < 0)
		return fault_prefix(f, "cosigning");
	log_tree(&lt, &tree, t, log);
	switch (cosign_judge(&last, &c, &tree)) {
	case COSIGN_SMALLER:
		return 0;
	case COSIGN_FORKED:
		accuse(self, t, log, id, c.origin);
		return fault_set(f, FAULT_REFUSED,
				 "this hub has stopped cosigning the log %s, "
				 "because its current copy conflicts with the "
				 "version that it cosigned earlier (%llu "
				 "entries)",
				 c.origin, (unsigned long long)last.size);
	case COSIGN_SAME:
		return keep(self, t, log, &c, v, last.time_s, note, f);
	case COSIGN_NEW:
		break;
	}
	return keep(self, t, log, &c, v, clock_wall_ms() / 1000, note, f);
}

int cosigner_sign(struct replication *self, const struct log_id *id, struct fault *f)
{
	struct known_log l;
	int rc;
	if (!keys_cosigner(self->keys))
		return 0;
	if (replication_check_cosigner(self, f) < 0)
		return -1;
	if (runtime_check_clock(self->runtime, f) < 0 && f->code != FAULT_BUSY)
		return 0; /* A cosignature is dated. The core repeats the request. */
	rc = ledger_write_log(self->ledger, id, &l, f);
	if (rc < 0 && !l.txn)
		return -1;
	if (rc <= 0 || txn_failed(l.txn))
		return 0; /* the commit reports the reason; the core repeats the request */
	if (sign(self, l.txn, l.number, id, f) < 0)
		return -1;
	ledger_note_change(self->ledger, id, l.number, 0, 0, CHECKPOINT_BYTES_MAX);
	return 0;
}
