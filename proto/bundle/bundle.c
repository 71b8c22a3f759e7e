/*
 * Opens a bundle: first the member log, which is verified with the authority's key and folded into
 * a registry, then each log, which is verified with the key of its member.
 */
#include "proto/bundle/bundle.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/members/final.h"
#include "proto/tree/nearby.h"
#include "proto/wire/unpack.h"

/* Every bundle that tracd writes begins with the protobuf tag of its field "version". */
#define VERSION_TAG 0x08
/* a query has at most two identifiers with their types */
#define QUERY_MAX (4 * TEXT_MAX)

static struct span span_from(const ProtobufCBinaryData *b)
{
	return (struct span){ b->data, b->len };
}

static int check_entry(const Trac__ProvedLog *log, size_t i, struct fault *f)
{
	const Trac__ProvedEntry *e = log->entry[i];
	if (!e->has_index || !e->has_bytes)
		return fault_set(f, FAULT_INPUT, "the proof bundle is damaged: an entry of log "
						 "\"%s\" has no index or no content", log->origin);
	if (e->bytes.len == 0 || e->bytes.len > ENTRY_SIZE_MAX)
		return fault_set(f, FAULT_INPUT, "the proof bundle is damaged: in log \"%s\", "
						 "entry %" PRIu64 " has %zu bytes instead of 1 to "
						 "%d",
				 log->origin, e->index,
				 e->bytes.len, ENTRY_SIZE_MAX);
	if (i > 0 && e->index <= log->entry[i - 1]->index)
		return fault_set(f, FAULT_INPUT, "the proof bundle is damaged: in log \"%s\", "
						 "entry %" PRIu64 " comes after entry %" PRIu64,
						 log->origin,
				 e->index, log->entry[i - 1]->index);
	return 0;
}

static int check_log(const Trac__ProvedLog *log, struct fault *f)
{
	if (!log->origin || log->origin[0] == '\0' || strlen(log->origin) > ORIGIN_MAX)
		return fault_set(f, FAULT_INPUT, "the proof bundle is damaged: the name of a log "
						 "is missing or longer than %d bytes", ORIGIN_MAX);
	for (size_t i = 0; i < log->n_entry; i++) {
		if (check_entry(log, i, f))
			return -1;
	}
	return 0;
}

static int check_known(const Trac__KnownHead *known, struct fault *f)
{
	if (!known->origin || known->origin[0] == '\0' || strlen(known->origin) > ORIGIN_MAX)
		return fault_set(f, FAULT_INPUT, "the proof bundle is damaged: the log name in a "
						 "checkpoint is missing or longer than %d bytes",
						 ORIGIN_MAX);
	if (!known->has_size || !known->has_held || known->held > known->size)
		return fault_set(f, FAULT_INPUT, "the proof bundle is damaged: it states that its "
						 "sender holds a part of log \"%s\" with "
						 "%" PRIu64 " entries, but that the whole log has "
						 "only %" PRIu64 " entries",
						 known->origin,
				 known->held, known->size);
	return 0;
}

/* Checks that the message has the form of a bundle. No proof is checked. */
static int check_form(const Trac__Bundle *b, struct fault *f)
{
	size_t entries = 0;
	if (b->version != BUNDLE_VERSION)
		return fault_set(f, FAULT_INPUT, "the proof bundle has format version %u, but this "
						 "program reads version %d. Update the program",
				 b->version, BUNDLE_VERSION);
	if (!b->network || !b->members)
		return fault_set(f, FAULT_INPUT, "the file is damaged or is not a proof bundle: it "
						 "has no network name or no member log");
	if (b->query && strlen(b->query) > QUERY_MAX)
		return fault_set(f, FAULT_INPUT, "the proof bundle is damaged: the search text "
						 "recorded in it is longer than %d bytes",
						 QUERY_MAX);
	if (b->n_known > LOGS_MAX || b->n_log > LOGS_MAX)
		return fault_set(f, FAULT_INPUT, "the proof bundle is damaged: it has %zu logs and "
						 "%zu checkpoints, and the limit is %d",
				 b->n_log, b->n_known, LOGS_MAX);
	if (check_log(b->members, f))
		return -1;
	for (size_t i = 0; i < b->n_log; i++) {
		if (check_log(b->log[i], f))
			return -1;
		entries += b->log[i]->n_entry;
	}
	if (entries > LOOKUP_WIDE_EVENTS_MAX)
		return fault_set(f, FAULT_INPUT, "the proof bundle has %zu entries, and the limit "
						 "is %d. Request fewer devices",
						 entries, LOOKUP_WIDE_EVENTS_MAX);
	for (size_t i = 0; i < b->n_known; i++) {
		if (check_known(b->known[i], f))
			return -1;
	}
	return 0;
}

/* Verifies the member log. It is complete, so its root is computed from the entries and no paths
 * are needed. `signer` receives the key that has signed the checkpoint. */
static int prove_members(const struct registry *r, const Trac__ProvedLog *log,
			 struct verifier *signer, struct fault *f)
{
	struct frontier frontier;
	struct head head;
	struct hash h;
	if (strcmp(log->origin, registry_verifier(r)->name))
		return fault_set(f, FAULT_UNPROVED, "the proof bundle comes from another network: "
						    "its member log is \"%s\", not \"%s\"",
						    log->origin,
				 registry_verifier(r)->name);
	if (!log->has_checkpoint)
		return fault_set(f, FAULT_UNPROVED, "nothing in the proof bundle can be verified: "
						    "its member log \"%s\" has no checkpoint",
						    log->origin);
	if (head_parse(&head, span_from(&log->checkpoint), f)
	    || registry_check_head(r, registry_log(r), &head, signer, f)) {
		f->code = FAULT_UNPROVED;
		return fault_prefix(f, "cannot verify the list of members in the proof bundle");
	}
	if (head.c.size != log->n_entry)
		return fault_set(f, FAULT_UNPROVED, "the member log \"%s\" in the proof bundle is "
						    "incomplete: it has %zu entries, but its "
						    "checkpoint covers %" PRIu64,
				 log->origin, log->n_entry, head.c.size);
	frontier_init(&frontier);
	for (size_t i = 0; i < log->n_entry; i++) {
		const Trac__ProvedEntry *e = log->entry[i];

		if (e->index != i || e->n_proof > 0 || e->pending)
			return fault_set(f, FAULT_UNPROVED,
				"the member log \"%s\" in the proof bundle is malformed: entry "
				"%" PRIu64 " is at position %zu. Its entries must be in order and "
				"signed, and must not carry individual proofs",
					 log->origin, e->index, i);
		hash_leaf(e->bytes.data, e->bytes.len, &h);
		frontier_append(&frontier, &h, NULL, NULL);
	}
	frontier_root(&frontier, &h);
	if (!hash_equal(&h, &head.c.root))
		return fault_set(f, FAULT_UNPROVED, "the entries of the member log \"%s\" are not "
				 "those that the authority signed. Do not trust the sender of this "
				 "bundle",
				 log->origin);
	return 0;
}

static int check_last_key(const struct registry *r, const Trac__ProvedLog *log, struct fault *f)
{
	struct checkpoint c;
	if (checkpoint_open(&c, span_from(&log->checkpoint), registry_verifier(r), f))
		return fault_prefix(f, "cannot verify the list of members in the proof bundle");
	return 0;
}

static int fold_members(struct registry *r, const Trac__ProvedLog *log, bool trusts_node,
			struct fault *f)
{
	struct verifier signer;
	if (prove_members(r, log, &signer, f))
		return -1;
	for (size_t i = 0; i < log->n_entry; i++) {
		const struct span statement = span_from(&log->entry[i]->bytes);
		if ((trusts_node ? registry_replay : registry_apply)(r, i, statement, f))
			return fault_prefix(f, "log \"%s\", entry %zu", log->origin, i);
	}
	/* a key that was taken from a succession line must also be in the log */
	if (memcmp(signer.key, registry_verifier(r)->key, KEY_SIZE) != 0)
		return check_last_key(r, log, f);
	return 0;
}

int bundle_proof(struct proof *p, const ProtobufCBinaryData *hash, size_t count)
{
	if (count > PROOF_HASHES_MAX)
		return -1;
	p->count = (unsigned)count;
	for (unsigned i = 0; i < p->count; i++) {
		if (hash[i].len != HASH_SIZE)
			return -1;
		memcpy(p->hash[i].b, hash[i].data, HASH_SIZE);
	}
	return 0;
}

/* One log of the bundle while it is verified. */
struct proving {
	const Trac__ProvedLog *log;     /* borrowed */
	const struct member *author;    /* borrowed */
	const struct closed_log *closed;   /* NULL: the author's current log */
	bool is_signed;
	struct head head;               /* when is_signed */
	bool has_end;                   /* The signed tree begins with the log's final version. */
	struct path_cache path;
};

/*
 * Checks whether the signed tree continues to the size and root at which the member log closed this
 * log. The author may have signed another history, or a shorter one. Then no entry of it leads to
 * that end.
 */
static int prove_end(const struct registry *r, struct proving *p, struct fault *f)
{
	const Trac__ProvedLog *log = p->log;
	const struct closed_log *c = registry_final_of(r, log->origin);
	struct proof proof;
	p->has_end = c && p->is_signed &&
		bundle_proof(&proof, log->end_proof, log->n_end_proof) == 0 &&
		consistency_verify(c->size, p->head.c.size, &c->root, &p->head.c.root, &proof) == 0;
	if (log->n_end_proof > 0 && !p->has_end)
		return fault_set(f, FAULT_UNPROVED, "the log \"%s\" was closed, and the authority "
						    "recorded its final version. This proof bundle "
						    "contains a copy of that log, but fails to "
						    "prove that the copy matches the final "
						    "version. Do not trust the sender",
				 log->origin);
	return 0;
}

static int prove_entry(struct proving *p, const Trac__ProvedEntry *e,
		       struct proved_entry *out, struct fault *f)
{
	struct proof proof;
	struct hash leaf;
	out->author = p->author;
	out->closed = p->closed;
	out->branch = p->log->branch;
	out->index = e->index;
	out->bytes = span_from(&e->bytes);
	out->counts = p->closed || member_entry_valid(p->author, e->index);
	if (e->pending) {
		/* what is pending claims nothing, and must not look as if */
		if (e->n_proof > 0 || p->log->branch || (p->is_signed && e->index < p->head.c.size))
			return fault_set(f, FAULT_UNPROVED,
				"the proof bundle contradicts itself about log \"%s\": entry "
				"%" PRIu64 " is marked as not yet signed, but the bundle also "
				"presents that entry as signed",
					 p->log->origin, e->index);
		/* a void entry can never be signed, so it is not pending */
		out->proof = out->counts ? LINE_PENDING : LINE_REVOKED;
		return 0;
	}
	if (!p->is_signed)
		return fault_set(f, FAULT_UNPROVED, "log \"%s\": entry %" PRIu64 " cannot be "
						    "verified without a signed checkpoint. Ask for "
						    "a new proof bundle",
				 p->log->origin, e->index);
	hash_leaf(e->bytes.data, e->bytes.len, &leaf);
	if (bundle_proof(&proof, e->proof, e->n_proof) ||
	    inclusion_verify_cached(e->index, p->head.c.size, &leaf, &proof, &p->head.c.root,
				    &p->path))
		return fault_set(f, FAULT_UNPROVED, "log \"%s\": entry %" PRIu64 " is not in the "
				 "log that its author signed. Do not trust the sender",
				 p->log->origin, e->index);
	out->tree_size = p->head.c.size;
	if (p->closed)
		out->proof = p->has_end && e->index < p->closed->size ? LINE_PROVED : LINE_ORPHAN;
	else
		out->proof = out->counts ? LINE_PROVED : LINE_REVOKED;
	return 0;
}

static bool is_checkpoint_verified(const struct member_log *kept, const Trac__ProvedLog *log)
{
	return span_equal(span_from(&log->checkpoint),
			  (struct span){ kept->checkpoint.data, kept->checkpoint.used });
}

/* Verifies the cosignatures on a checkpoint of that log. */
static int read_vouches(struct proved_log *to, const struct head *head, const struct registry *r,
			struct fault *f)
{
	struct log_id id;
	log_id_of(to->origin, &id);
	if (cosign_has_damaged_line(&head->note, registry_key(r, &id, head->c.size), r))
		return fault_set(f, FAULT_UNPROVED, "log \"%s\": a cosignature is damaged. Ask for "
						    "the file again", to->origin);
	if (cosign_read(&to->vouches, &head->note, r, f) == 0)
		return 0;
	f->code = FAULT_UNPROVED;
	return fault_prefix(f, "log \"%s\"", to->origin);
}

/* Which key signed that log, and who vouches for it. */
static int prove_vouches(struct opened_bundle *b, const struct proving *p, struct fault *f)
{
	struct proved_log *to = &b->log[b->log_count++];
	struct log_id id;
	to->origin = p->log->origin;
	to->branch = p->log->branch;
	to->author = p->author;
	to->first = b->count;
	to->has_end = p->has_end;
	if (!p->is_signed)
		return 0;
	if (b->shared && !p->author && is_checkpoint_verified(b->shared, p->log))
		to->vouches = b->shared->vouches;
	else if (read_vouches(to, &p->head, b->registry, f))
		return -1;
	log_id_of(to->origin, &id);
	to->key = registry_key(b->registry, &id, p->head.c.size);
	to->size = to->vouched_size = p->head.c.size;
	to->root = p->head.c.root;
	to->text = p->head.note.text;
	return 0;
}

static int vouched_bad(const Trac__ProvedLog *log, struct fault *f)
{
	return fault_set(f, FAULT_UNPROVED, "log \"%s\": the proof bundle claims that hubs "
					    "cosigned entries of this log, but the claim fails "
					    "verification. Do not trust the sender", log->origin);
}

/* Verifies a smaller checkpoint with more cosignatures. The main checkpoint must continue it. */
static int prove_older(struct opened_bundle *b, const struct proving *p, struct fault *f)
{
	struct proved_log *to = &b->log[b->log_count - 1];
	const Trac__ProvedLog *log = p->log;
	struct proof proof;
	struct head head;
	struct log_id id;
	if (!log->has_vouched)
		return log->n_vouched_proof > 0 ? vouched_bad(log, f) : 0;
	log_id_of(log->origin, &id);
	if (registry_open(b->registry, &id, span_from(&log->vouched), &head, f)) {
		f->code = FAULT_UNPROVED;
		return fault_prefix(f, "log \"%s\"", log->origin);
	}
	if (read_vouches(to, &head, b->registry, f))
		return -1;
	to->vouched_size = head.c.size;
	for (size_t i = 0; i < log->n_entry; i++) {
		if (!log->entry[i]->pending && log->entry[i]->index >= head.c.size)
			return vouched_bad(log, f);
	}
	if (!p->is_signed || head.c.size == 0 || head.c.size >= to->size ||
	    bundle_proof(&proof, log->vouched_proof, log->n_vouched_proof) ||
	    consistency_verify(head.c.size, to->size, &head.c.root, &to->root, &proof))
		return vouched_bad(log, f);
	return 0;
}

static int prove_log(struct opened_bundle *b, const Trac__ProvedLog *log, struct fault *f)
{
	struct proving p = { .log = log, .is_signed = log->has_checkpoint };
	struct log_id id;
	log_id_of(log->origin, &id);
	p.author = registry_author(b->registry, &id, &p.closed);
	if (!p.author || strcmp(p.closed ? p.closed->origin : p.author->origin, log->origin))
		return fault_set(f, FAULT_UNPROVED, "log \"%s\" cannot be verified: its author is "
				 "not a member of \"%s\"", log->origin,
				 registry_network(b->registry));
	if (p.is_signed &&
	    registry_open(b->registry, &id, span_from(&log->checkpoint), &p.head, f))
		return fault_prefix(f, "log \"%s\"", log->origin);
	if (prove_end(b->registry, &p, f) || prove_vouches(b, &p, f) || prove_older(b, &p, f))
		return -1;
	for (size_t i = 0; i < log->n_entry; i++) {
		if (prove_entry(&p, log->entry[i], &b->entry[b->count], f))
			return -1;
		b->count++;
		b->log[b->log_count - 1].count++;
	}
	return 0;
}

/* Refuses a second log with the same origin, unless it is marked as the other branch. Otherwise a
 * bundle could show two histories of one log. seen has one flag for each member and closed log,
 * then the same again for branches. */
static int check_once(const struct opened_bundle *b, bool *seen, const Trac__ProvedLog *log,
		      struct fault *f)
{
	const size_t logs = registry_count(b->registry) + registry_closed_count(b->registry);
	const struct closed_log *closed;
	const struct member *author;
	struct log_id id;
	bool *at;
	log_id_of(log->origin, &id);
	author = registry_author(b->registry, &id, &closed);
	if (!author)
		return 0;       /* prove_log() reports it */
	at = closed ? &seen[registry_count(b->registry) +
			    (size_t)(closed - registry_closed(b->registry, 0))] :
		&seen[author - registry_member(b->registry, 0)];
	if (log->branch)
		at += logs;
	if (*at)
		return fault_set(f, FAULT_INPUT, "the proof bundle is damaged: it contains log "
						 "\"%s\" twice",
				 log->origin);
	*at = true;
	return 0;
}

static int prove_logs(struct opened_bundle *b, struct fault *f)
{
	const Trac__Bundle *m = b->message;
	bool *seen = calloc(registry_count(b->registry) + registry_closed_count(b->registry),
			    2 * sizeof *seen);
	struct proving members = { .log = m->members, .is_signed = true };
	size_t entries = 0;
	int rc = -1;
	for (size_t i = 0; i < m->n_log; i++)
		entries += m->log[i]->n_entry;
	b->entry = calloc(entries + 1, sizeof *b->entry);
	b->log = calloc(m->n_log + 1, sizeof *b->log);
	if (head_parse(&members.head, span_from(&m->members->checkpoint), f) ||
	    prove_vouches(b, &members, f))
		goto out;
	for (size_t i = 0; i < m->n_log; i++) {
		if (check_once(b, seen, m->log[i], f) || prove_log(b, m->log[i], f))
			goto out;
	}
	rc = 0;
out:
	free(seen);
	return rc;
}

static int open_members(struct opened_bundle *b, const uint8_t authority_key[KEY_SIZE],
			bool trusts_node, struct fault *f)
{
	if (!network_name_is_valid(b->message->network))
		return fault_set(f, FAULT_INPUT, "the proof bundle is damaged: its network name is "
						 "not valid");
	b->registry = b->folded = registry_create(b->message->network, authority_key);
	if (!b->folded)
		return fault_words(f, FAULT_INPUT, registry_refusal);
	if (fold_members(b->folded, b->message->members, trusts_node, f))
		return -1;
	if (registry_count(b->registry) == 0)
		return fault_set(f, FAULT_UNPROVED, "nothing in the proof bundle can be verified: "
						    "its member log is empty");
	return 0;
}

static int open_logs(struct opened_bundle *b, struct fault *f)
{
	return prove_logs(b, f) || bundle_forks(b, f) ? -1 : 0;
}

/* Reads the message and checks its form. */
static int open_form(struct opened_bundle *b, struct span bytes, int flags, struct fault *f)
{
	memset(b, 0, sizeof *b);
	if (bytes.size == 0 || bytes.size > BUNDLE_WIDE_BYTES_MAX)
		return fault_set(f, FAULT_INPUT, "the file is truncated or is not a proof bundle: "
						 "it has %zu bytes, and a bundle has 1 to %d",
				 bytes.size, BUNDLE_WIDE_BYTES_MAX);
	b->message = unpack(&trac__bundle__descriptor, bytes, flags, f);
	/* Only for a file that begins like a bundle can an unknown field mean a newer version. */
	if (!b->message && bytes.data[0] == VERSION_TAG)
		return fault_prefix(f, "cannot read the proof file");
	if (!b->message || !b->message->has_version)
		return fault_set(f, FAULT_INPUT, "this is not a proof file. Use the .bundle file "
						 "that trac show --proof or trac certificate wrote");
	return check_form(b->message, f);
}

static int open_all(struct opened_bundle *b, struct span bytes, int flags,
		    const uint8_t authority_key[KEY_SIZE], struct fault *f)
{
	if (open_form(b, bytes, flags, f) == 0 && open_members(b, authority_key, false, f) == 0
	    && open_logs(b, f) == 0)
		return 0;
	bundle_clear(b);
	return -1;
}

int bundle_open(struct opened_bundle *b, struct span bytes,
		const uint8_t authority_key[KEY_SIZE], struct fault *f)
{
	return open_all(b, bytes, UNPACK_STRICT, authority_key, f);
}

int bundle_open_in_place(struct opened_bundle *b, struct span bytes,
			 const uint8_t authority_key[KEY_SIZE], struct fault *f)
{
	return open_all(b, bytes, UNPACK_BORROW_BYTES, authority_key, f);
}

/* Returns true if `kept` can take the place of the bundle's member log. */
static bool is_same_log(const struct member_log *kept, const Trac__Bundle *m,
			const uint8_t authority_key[KEY_SIZE])
{
	struct head head;
	struct fault ignored; /* open_members() reports it. */
	if (!kept || head_parse(&head, span_from(&m->members->checkpoint), &ignored) < 0
	    || !hash_equal(&head.c.root, &kept->root))
		return false;
	if (!kept->registry)
		return m->members->n_entry == 0;
	return memcmp(kept->authority_key, authority_key, KEY_SIZE) == 0
	       && head.c.size == registry_size(kept->registry)
	       && !strcmp(m->network, registry_network(kept->registry))
	       && !strcmp(m->members->origin, registry_verifier(kept->registry)->name);
}

/* Gives the bundle the entries of that log, and verifies what was not verified before. */
static int borrow_members(struct opened_bundle *b, struct member_log *kept,
			  const uint8_t authority_key[KEY_SIZE], bool trusts_node, struct fault *f)
{
	Trac__ProvedLog *log = b->message->members;
	b->shared = member_log_share(kept);
	b->registry = kept->registry;
	log->entry = kept->message->entry;
	log->n_entry = kept->message->n_entry;
	if (kept->registry && is_checkpoint_verified(kept, log))
		return 0;
	if (kept->registry)
		return check_last_key(kept->registry, log, f);
	if (check_log(log, f) || open_members(b, authority_key, trusts_node, f))
		return -1;
	memcpy(kept->authority_key, authority_key, KEY_SIZE);
	kept->registry = b->folded;
	b->folded = NULL;
	return 0;
}

static int open_kept_members(struct opened_bundle *b, const uint8_t authority_key[KEY_SIZE],
			     bool trusts_node, struct member_log **kept, struct fault *f)
{
	if (!is_same_log(*kept, b->message, authority_key)) {
		struct buffer packed = { .max = BUNDLE_WIDE_BYTES_MAX };
		pack(b->message->members, &packed);
		member_log_release(*kept);
		*kept = member_log_read(&packed, f);
	}
	if (!*kept) {
		f->code = FAULT_UNPROVED;
		return fault_prefix(f, "cannot verify the list of members in the proof bundle");
	}
	if (borrow_members(b, *kept, authority_key, trusts_node, f) == 0)
		return 0;
	member_log_release(*kept);
	*kept = NULL;
	return -1;
}

int bundle_open_own(struct opened_bundle *b, struct span bytes,
		    const uint8_t authority_key[KEY_SIZE], bool trusts_node,
		    struct member_log **kept, struct fault *f)
{
	if (open_form(b, bytes, UNPACK_BORROW_BYTES, f)
	    || open_kept_members(b, authority_key, trusts_node, kept, f) || open_logs(b, f)) {
		bundle_clear(b);
		return -1;
	}
	buffer_reset(&b->shared->checkpoint);
	write_bytes(&b->shared->checkpoint, b->message->members->checkpoint.data,
		    b->message->members->checkpoint.len);
	b->shared->vouches = b->log[0].vouches;
	return 0;
}

int bundle_open_among(struct opened_bundle *b, struct span bytes, const struct registry *members,
		      struct fault *f)
{
	int rc = open_form(b, bytes, UNPACK_STRICT, f);
	b->registry = members;
	if (rc == 0 && strcmp(b->message->network, registry_network(members)))
		rc = fault_set(f, FAULT_UNPROVED, "the proof bundle does not come from the network "
						  "\"%s\"",
			       registry_network(members));
	if (rc == 0 && open_logs(b, f) == 0)
		return 0;
	bundle_clear(b);
	return -1;
}

unsigned bundle_count_unsigned(const struct opened_bundle *b)
{
	unsigned count = 0;
	for (unsigned i = 0; i < b->count; i++)
		count += b->entry[i].tree_size == 0;
	return count;
}

unsigned bundle_epoch(const struct proved_entry *e)
{
	return e->closed ? e->closed->epoch : e->author->epoch;
}

const char *bundle_reference(const struct proved_entry *e, char out[REFERENCE_MAX])
{
	char name[REFERENCE_MAX];
	const unsigned epoch = bundle_epoch(e);
	if (!e->branch)
		return member_reference(e->author->name, epoch, e->index, out);
	/* the other branch is stored as "name/branch" (store/log/branch.h) */
	if (epoch > 1)
		snprintf(name, sizeof name, "%s/%u/branch", e->author->name, epoch);
	else
		snprintf(name, sizeof name, "%s/branch", e->author->name);
	return member_reference(name, 1, e->index, out);
}

void bundle_clear(struct opened_bundle *b)
{
	free(b->entry);
	free(b->log);
	free(b->fork);
	registry_destroy(b->folded);
	member_log_release(b->shared);
	unpack_free(b->message);
	memset(b, 0, sizeof *b);
}
