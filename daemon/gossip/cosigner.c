/* Cosignatures: verifying, storing and signing them. */
#include "daemon/gossip/cosigner.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "daemon/gossip/forks.h"
#include "daemon/host/clock.h"
#include "daemon/host/log.h"
#include "daemon/record/writer.h"
#include "proto/note/secret.h"
#include "store/files/keyfile.h"
#include "store/log/branch.h"

int cosigner_open(struct node *n, struct fault *f)
{
	char path[sizeof n->settings.home + 32];
	uint8_t seed[KEY_SEED_SIZE];
	snprintf(path, sizeof path, "%s/keys/cosign.key", n->settings.home);
	if (n->settings.role != TRAC__ROLE__HUB || (access(path, F_OK) < 0 && errno == ENOENT))
		return 0;
	if (keyfile_read(path, seed, f) < 0)
		return -1;
	n->cosigner = signer_create(n->origin, KEY_COSIGNATURE, seed, f);
	secret_wipe(seed, sizeof seed);
	return n->cosigner ? 0 : -1;
}

/* Finds a stored head with the same size and text. */
static bool known_note(struct txn *t, uint32_t log, const struct head *h, struct note *out)
{
	const struct span text = h->note.text;
	struct checkpoint there;
	struct span bytes;
	struct fault f;
	for (int kind = HEAD_KINDS; kind-- > 0;) {
		if (!head_get(t, log, (enum head_kind)kind, &there, &bytes) ||
		    there.size != h->c.size)
			continue;
		if (note_parse(out, bytes, &f) == 0 && out->text.size == text.size &&
		    !memcmp(out->text.data, text.data, text.size))
			return true;
	}
	return false;
}

/* Stores a head with a cosignature of this hub that its store does not know. */
static void remember(struct node *n, struct txn *t, const struct head *h, const struct verifier *v)
{
	const struct checkpoint *c = &h->c;
	struct cosigned last;
	struct buffer own;
	struct fault f;
	int64_t time_s;
	if (!n->cosigner || note_cosigned(&h->note, signer_verifier(n->cosigner), &time_s, &f) <= 0)
		return;
	if (cosigned_get(t, c->origin, &last, &f) < 0)
		return;   /* reported when that log is to be cosigned */
	switch (cosign_recall(&last, c)) {
	case COSIGN_SAME:
	case COSIGN_SMALLER:
		return;
	case COSIGN_FORKED:
		node_tell_text(n, "this hub's key has cosigned two conflicting versions of one "
				  "log. Either another machine uses the key, or an old copy of "
				  "this hub was started. Ask the authority to revoke this hub");
		return;
	case COSIGN_NEW:
		break;
	}
	buffer_init(&own, NOTE_BYTES_MAX);
	if (cosign_sign(&own, &h->note, v, n->cosigner, time_s, &f) == 0) {
		cosigned_put(t, c, time_s, (struct span){ own.data, own.used });
		log_line(LOG_NOTE, "recovered this hub's cosignature of %s at %llu entries, which "
			 "was missing from the database",
			 c->origin, (unsigned long long)c->size);
	}
	buffer_clear(&own);
}

int cosigner_merge(struct node *n, struct txn *t, uint32_t log, const struct head *h,
		   const struct verifier *v, struct buffer *kept, struct fault *f)
{
	struct vouches ignored;
	struct note there;
	bool known;
	if (cosign_read(&ignored, &h->note, n->registry, f))
		return -1;
	known = known_note(t, log, h, &there);
	cosign_merge(kept, known ? &there : NULL, &h->note, v, n->registry);
	if (kept->failed)
		return fault_set(f, FAULT_FULL, "not enough memory for a checkpoint of %s",
				 h->c.origin);
	remember(n, t, h, v);
	return 0;
}

/* Returns the number of hubs that cosigned that head. */
static unsigned count_lines(const struct node *n, struct txn *t, uint32_t log,
			    enum head_kind kind, struct checkpoint *c, struct span *bytes)
{
	struct note note;
	struct fault f;
	if (!head_get(t, log, kind, c, bytes) || note_parse(&note, *bytes, &f) < 0)
		return 0;
	return (unsigned)__builtin_popcountll(cosign_marks(&note, n->registry));
}

/* By the lines on that head, the earliest first: two hubs held it when the last but one signed. */
static void take_copies(const struct node *n, struct txn *t, enum head_kind kind,
			struct core_copies *one, struct core_copies *two)
{
	struct checkpoint c;
	struct span bytes;
	struct vouches v;
	struct note note;
	struct fault f;
	if (!head_get(t, n->own, kind, &c, &bytes) || note_parse(&note, bytes, &f) ||
	    cosign_read(&v, &note, n->registry, &f))
		return;
	if (v.count > 0 && c.size > one->held)
		*one = (struct core_copies){ c.size, 1000 * v.vouch[v.count - 1].time_s };
	if (v.count > 1 && c.size > two->held)
		*two = (struct core_copies){ c.size, 1000 * v.vouch[v.count - 2].time_s };
}

void cosigner_copies(const struct node *n, struct txn *t, struct core_copies *one,
		     struct core_copies *two)
{
	*one = *two = (struct core_copies){ .held = 0 };
	take_copies(n, t, HEAD_PROVED, one, two);
	take_copies(n, t, HEAD_VOUCHED, one, two);
}

static unsigned hubs_wanted(const struct node *n)
{
	return n->settings.witness_policy > 0 ? (unsigned)n->settings.witness_policy : 1;
}

void cosigner_vouched(struct node *n, struct txn *t, uint32_t log)
{
	struct checkpoint proved, older;
	struct span ignored;
	unsigned lines;
	lines = count_lines(n, t, log, HEAD_PROVED, &proved, &ignored);
	if (lines > 0 && (lines >= hubs_wanted(n) ||
			  lines >= count_lines(n, t, log, HEAD_VOUCHED, &older, &ignored)))
		head_vouch(t, log);
	if (log == n->own && lines >= 2 && proved.size > head_copied(t, log))
		head_set_copied(t, log, proved.size);
}

bool cosigner_older(const struct node *n, struct txn *t, uint32_t log, struct checkpoint *c,
		    struct span *note)
{
	struct checkpoint proved;
	struct span ignored;
	const unsigned lines = count_lines(n, t, log, HEAD_PROVED, &proved, &ignored);
	return lines < hubs_wanted(n) && count_lines(n, t, log, HEAD_VOUCHED, c, note) > lines &&
	       c->size > 0 && c->size < proved.size;
}

static bool wants(const struct node *n, struct txn *t, uint32_t log)
{
	const unsigned need = n->settings.witness_policy;
	struct checkpoint proved, older;
	struct span ignored;
	return need > 0 && !branch_is(t, log) && head_get(t, log, HEAD_PROVED, &proved, &ignored) &&
	       proved.size > 0 && count_lines(n, t, log, HEAD_PROVED, &proved, &ignored) < need &&
	       count_lines(n, t, log, HEAD_VOUCHED, &older, &ignored) < need;
}

unsigned cosigner_few(struct node *n)
{
	const int64_t start_ms = clock_mono_ms();
	struct fault f;
	struct txn *t;

	/* Anyone who may read the metrics triggers this: spend at most 1 % of the time. */
	if (start_ms < n->few_due_ms)
		return n->few_hubs;
	t = txn_begin(n->store, false, &f);
	n->few_hubs = 0;
	for (uint32_t log = 1; t && log <= log_last(t); log++)
		n->few_hubs += wants(n, t, log);
	txn_abort(t);
	n->few_due_ms = start_ms + 100 * (clock_mono_ms() - start_ms);
	return n->few_hubs;
}

void cosigner_state(const struct node *n, const struct known_log *l, uint64_t *vouched,
		    uint64_t *cosigned)
{
	struct cosigned last = { .known = false };
	struct span bytes;
	struct note note;
	struct fault f;
	*vouched = 0;
	if (l->number && head_get(l->txn, l->number, HEAD_SEEN, NULL, &bytes) &&
	    note_parse(&note, bytes, &f) == 0)
		*vouched = cosign_marks(&note, n->registry);
	if (n->cosigner)
		cosigned_get(l->txn, l->origin, &last, &f);
	*cosigned = last.size;
}

int cosigner_check(const struct node *n, struct fault *f)
{
	const struct member *self = registry_by_name(n->registry, n->settings.member);
	if (self && self->cosigns &&
	    !memcmp(self->cosign_key, signer_verifier(n->cosigner)->key, KEY_SIZE))
		return 0;
	return fault_set(f, FAULT_CONFIG, "nothing is cosigned: keys/cosign.key is not the key "
			 "that the member log lists for this hub. Restore the correct file");
}

/* Stores the cosignature and adds it to the stored heads of that size. */
static int keep(struct node *n, struct txn *t, uint32_t log, const struct checkpoint *c,
		const struct verifier *v, int64_t time_s, struct span bytes, struct fault *f)
{
	struct buffer own, kept;
	struct note head, signed_head;
	int rc = -1;
	buffer_init(&own, NOTE_BYTES_MAX);
	buffer_init(&kept, NOTE_BYTES_MAX);
	if (note_parse(&head, bytes, f) || cosign_sign(&own, &head, v, n->cosigner, time_s, f) ||
	    note_parse(&signed_head, (struct span){ own.data, own.used }, f))
		goto out;
	cosign_merge(&kept, &head, &signed_head, v, n->registry);
	if (kept.failed) {
		fault_set(f, FAULT_FULL, "not enough memory for a cosignature");
		goto out;
	}
	cosigned_put(t, c, time_s, (struct span){ own.data, own.used });
	n->cosigned++;
	head_lines(t, log, c, (struct span){ kept.data, kept.used });
	cosigner_vouched(n, t, log);
	rc = 0;
out:
	buffer_clear(&own);
	buffer_clear(&kept);
	return rc;
}

/* The last cosigned head and the held history were both signed by the author and contradict each
 * other, so they are evidence. They are not if the log was witnessed under another key, outside the
 * network. */
static void accuse(struct node *n, struct txn *t, uint32_t log, const struct log_id *id,
		   const char *origin)
{
	struct cosigned_row row;
	struct hash key;
	struct verifier v;
	struct fault f;
	struct head h;
	hash_bytes(origin, strlen(origin), &key);
	if (cosigned_find(t, &key, &row, &f) > 0 && head_parse(&h, row.note, &f) == 0 &&
	    known_log_check(n, id, &h, &v, &f) > 0)
		forks_head(n, t, log,
			   &(struct core_effect){ .type = FX_TAKE_HEAD, .log = *id, .head = &h });
}

static int sign(struct node *n, struct txn *t, uint32_t log, const struct log_id *id,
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
	v = known_log_key(n, id, c.size);
	if (!v)
		return 0;
	if (cosigned_get(t, c.origin, &last, f) < 0)
		return fault_prefix(f, "cosigning");
	log_tree(&lt, &tree, t, log);
	switch (cosign_judge(&last, &c, &tree)) {
	case COSIGN_SMALLER:
		return 0;
	case COSIGN_FORKED:
		accuse(n, t, log, id, c.origin);
		return fault_set(f, FAULT_REFUSED, "this hub has stopped cosigning the log %s, "
						   "because its current copy conflicts with the "
						   "version that it cosigned earlier (%llu "
						   "entries)",
				 c.origin, (unsigned long long)last.size);
	case COSIGN_SAME:
		return keep(n, t, log, &c, v, last.time_s, note, f);
	case COSIGN_NEW:
		break;
	}
	return keep(n, t, log, &c, v, clock_wall_ms() / 1000, note, f);
}

int cosigner_sign(struct node *n, const struct log_id *id, struct fault *f)
{
	struct known_log l;
	int rc;
	if (!n->cosigner)
		return 0;
	if (cosigner_check(n, f) < 0)
		return -1;
	rc = known_log_write(n, id, &l, f);
	if (rc < 0 && !l.txn)
		return -1;
	if (rc <= 0 || txn_failed(l.txn))
		return 0;   /* the commit reports the reason; the core repeats the request */
	if (sign(n, l.txn, l.number, id, f) < 0)
		return -1;
	writer_changed(n, id, l.number, 0, 0, CHECKPOINT_BYTES_MAX);
	return 0;
}
