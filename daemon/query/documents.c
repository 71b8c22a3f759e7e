/* Signs receipts, proofs for donors (proto/note/attest.h), and publications
 * (proto/publication/publication.h). */
#include <stdio.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/query/internal.h"
#include "proto/event/event.h"
#include "proto/event/id.h"
#include "proto/note/attest.h"
#include "proto/note/note.h"
#include "proto/note/receipt.h"
#include "proto/publication/publication.h"
#include "proto/wire/unpack.h"

/* Writes the time at which it is signed. */
static int sign_begin(const struct queries *self, char made[21], struct fault *f)
{
	char now[30];
	if (!ledger_is_admitted(self->ledger))
		return fault_set(f, FAULT_REFUSED,
				 "this node is not admitted to its network, or "
				 "was revoked, so nobody could verify its signature");
	if (runtime_check_clock(self->runtime, f) < 0)
		return -1;
	civil_format(clock_wall_ms(), 0, now);
	snprintf(made, 21, "%.19sZ", now); /* replaces +00:00 */
	return 0;
}

/* Signs the text and answers with the note, in that body of the reply, which is a ProofReply. */
static void answer_signed(const struct queries *self, const struct buffer *text,
			  Trac__Reply__BodyCase body, struct buffer *b)
{
	Trac__ProofReply proof = TRAC__PROOF_REPLY__INIT;
	struct buffer note;
	struct fault f;
	buffer_init(&note, NOTE_BYTES_MAX);
	const int rc = note_sign(&note, (struct span){ text->data, text->used },
				 keys_signer(self->keys), &f);
	if (rc < 0) {
		reply_refusal(&f, b);
	} else {
		proof.has_note = true;
		proof.note = (ProtobufCBinaryData){ note.used, note.data };
		reply_body(body, &proof, b);
	}
	buffer_clear(&note);
}

static int take_hash(const char *name, bool is_there, const ProtobufCBinaryData *b,
		     struct hash *out, struct fault *f)
{
	if (!is_there || b->len != HASH_SIZE)
		return fault_set(f, FAULT_INPUT,
				 "the field %s has %zu bytes, but must be a "
				 "SHA-256 hash of %d bytes",
				 name, is_there ? b->len : 0, HASH_SIZE);
	memcpy(out->b, b->data, HASH_SIZE);
	return 0;
}

static int attest_make(const struct queries *self, const Trac__ProofRequest *q, struct attest *a,
		       struct fault *f)
{
	const char *donor = q->donor ? q->donor : "";
	*a = (struct attest){ .year = q->has_year ? q->year : 0 };
	if (sign_begin(self, a->made, f) < 0)
		return -1;
	const int rc = take_hash("document_sha256", q->has_document_sha256, &q->document_sha256,
				 &a->document, f);
	if (rc < 0)
		return -1;
	const int result = take_hash("bundle_sha256", q->has_bundle_sha256, &q->bundle_sha256,
				     &a->bundle, f);
	if (result < 0)
		return -1;
	if (strlen(donor) > TEXT_MAX)
		return fault_set(f, FAULT_INPUT,
				 "the donor's name has %zu bytes: at most %d are "
				 "accepted",
				 strlen(donor), TEXT_MAX);
	snprintf(a->origin, sizeof a->origin, "%s", self->own->origin);
	snprintf(a->donor, sizeof a->donor, "%s", donor);
	return 0;
}

void query_answer_sign_proof(struct queries *self, const Trac__Request *request, struct buffer *b)
{
	struct buffer text;
	struct attest a;
	struct fault f;
	buffer_init(&text, NOTE_BYTES_MAX);
	if (attest_make(self, request->sign_proof, &a, &f) < 0 || attest_write(&a, &text, &f) < 0)
		reply_refusal(&f, b);
	else
		answer_signed(self, &text, TRAC__REPLY__BODY_SIGN_PROOF, b);
	buffer_clear(&text);
}

static int add_file(struct publication *p, const Trac__PublishedFile *from, struct fault *f)
{
	struct published_file *to = &p->file[p->count];
	if (p->count == PUBLICATION_FILES_MAX)
		return fault_set(f, FAULT_INPUT,
				 "a publication of indicators can have at most %d "
				 "files",
				 PUBLICATION_FILES_MAX);
	if (!from->name || strlen(from->name) > PUBLICATION_NAME_MAX || !from->has_sha256
	    || from->sha256.len != HASH_SIZE)
		return fault_set(f, FAULT_INPUT,
				 "each file in a publication of indicators needs a "
				 "name of at most %d bytes and a SHA-256 hash",
				 PUBLICATION_NAME_MAX);
	snprintf(to->name, sizeof to->name, "%s", from->name);
	memcpy(to->hash.b, from->sha256.data, HASH_SIZE);
	p->count++;
	return 0;
}

void query_answer_sign_publication(struct queries *self, const Trac__Request *request,
				   struct buffer *b)
{
	const Trac__PublicationRequest *q = request->sign_publication;
	struct publication p = { .threshold = q->has_threshold ? q->threshold : 0 };
	struct buffer text;
	struct fault f;
	int rc = sign_begin(self, p.made, &f);
	snprintf(p.origin, sizeof p.origin, "%s", self->own->origin);
	snprintf(p.from, sizeof p.from, "%s", q->from ? q->from : "");
	snprintf(p.to, sizeof p.to, "%s", q->to ? q->to : "");
	for (size_t i = 0; rc == 0 && i < q->n_file; i++)
		rc = add_file(&p, q->file[i], &f);
	buffer_init(&text, NOTE_BYTES_MAX);
	if (rc < 0 || publication_write(&p, &text, &f) < 0)
		reply_refusal(&f, b);
	else
		answer_signed(self, &text, TRAC__REPLY__BODY_SIGN_PUBLICATION, b);
	buffer_clear(&text);
}

/* --- receipts --- */

/* An edit keeps both ends of an id, so this also recognises the copies of a cited event. */
static bool is_among(const ProtobufCBinaryData *line, const ProtobufCBinaryData *ids)
{
	for (size_t at = 0; line->len >= EVENT_ID_SIZE && at + EVENT_ID_SIZE <= ids->len;
	     at += EVENT_ID_SIZE) {
		if (!memcmp(ids->data + at, line->data, EVENT_ID_SIZE)
		    || event_id_is_copy(ids->data + at, line->data))
			return true;
	}
	return false;
}

static bool cites_any(const Trac__ReceiptIssued *r, const ProtobufCBinaryData *ids)
{
	size_t i = 0;
	while (i < r->n_receipt_line && !is_among(&r->receipt_line[i], ids))
		i++;
	return i < r->n_receipt_line;
}

/* Receipts have no index. Most entries lack the two bytes of their tag, and are not decoded. */
static void scan_receipts(struct queries *self, struct txn *t, unsigned epoch,
			  const Trac__ReceiptRequest *q, struct values *out)
{
	const unsigned key = TRAC__EVENT__BODY_RECEIPT_ISSUED << 3
			     | PROTOBUF_C_WIRE_TYPE_LENGTH_PREFIXED;
	const uint8_t tag[] = { (uint8_t)(key | 0x80), (uint8_t)(key >> 7) };
	const char *member = self->settings->member;
	struct position at = { .log = query_find_log(self, t, member, epoch) };
	char reference[REFERENCE_MAX];
	struct span entry;
	at.index = at.log == self->own->number ? q->from_index : 0;
	for (; at.log && log_entry(t, at.log, at.index, &entry); at.index++) {
		Trac__Event *e = memmem(entry.data, entry.size, tag, sizeof tag) ? event_at(t, at)
										 : NULL;
		if (e && e->body_case == TRAC__EVENT__BODY_RECEIPT_ISSUED
		    && cites_any(e->receipt_issued, &q->cited))
			values_add(out, member_reference(member, epoch, at.index, reference));
		unpack_free(e);
	}
}

static int list_receipts(struct queries *self, const Trac__ReceiptRequest *q, struct values *out,
			 struct fault *f)
{
	const struct member *me = registry_by_name(self->registry, self->settings->member);
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	for (unsigned epoch = 1; me && epoch <= me->epoch; epoch++)
		scan_receipts(self, t, epoch, q, out);
	txn_abort(t);
	return 0;
}

static int sign_receipt(const struct queries *self, const Trac__ReceiptRequest *q,
			struct receipt_note *r, struct buffer *note, struct fault *f)
{
	struct buffer text = { .max = NOTE_BYTES_MAX };
	if (take_hash("document_sha256", true, &q->document_sha256, &r->document, f) < 0)
		return -1;
	snprintf(r->origin, sizeof r->origin, "%s", self->own->origin);
	receipt_note_write(r, &text);
	const int rc = note_sign(note, (struct span){ text.data, text.used },
				 keys_signer(self->keys), f);
	buffer_clear(&text);
	return rc;
}

void query_answer_receipt(struct queries *self, const Trac__Request *request, struct buffer *b)
{
	const Trac__ReceiptRequest *q = request->receipt;
	Trac__ReceiptReply reply = TRAC__RECEIPT_REPLY__INIT;
	struct buffer note = { .max = NOTE_BYTES_MAX };
	struct values found = { 0 };
	struct receipt_note text;
	uint8_t secret[HMAC_SIZE];
	char code[RECEIPT_CODE_SIZE];
	struct fault f;
	if (q->nonce.len == HASH_KEY_INPUT_SIZE) {
		hash_key_compute(keys_hash_key(self->keys), 'g', q->nonce.data, secret);
		receipt_format_code(secret, code);
		reply.code = code;
	}
	/* A node that cannot sign refuses every step, so that no receipt is recorded in vain. */
	if (sign_begin(self, text.made, &f) < 0
	    || (q->has_cited && list_receipts(self, q, &found, &f) < 0)
	    || (q->has_document_sha256 && sign_receipt(self, q, &text, &note, &f) < 0)) {
		reply_refusal(&f, b);
	} else {
		reply.has_note = note.used > 0;
		reply.note = (ProtobufCBinaryData){ note.used, note.data };
		reply.n_reference = found.count;
		reply.reference = found.value;
		reply_body(TRAC__REPLY__BODY_RECEIPT, &reply, b);
	}
	values_clear(&found);
	buffer_clear(&note);
}
