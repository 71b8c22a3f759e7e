/* Signs proofs for donors (proto/note/attest.h), and publications
 * (proto/publication/publication.h). */
#include <stdio.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/query/internal.h"
#include "proto/event/event.h"
#include "proto/note/attest.h"
#include "proto/note/note.h"
#include "proto/publication/publication.h"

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
	if (note_sign(&note, (struct span){ text->data, text->used }, keys_signer(self->keys), &f)
	    < 0) {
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
	if (sign_begin(self, a->made, f) < 0
	    || take_hash("document_sha256", q->has_document_sha256, &q->document_sha256,
			 &a->document, f)
		       < 0
	    || take_hash("bundle_sha256", q->has_bundle_sha256, &q->bundle_sha256, &a->bundle, f)
		       < 0)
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

void answer_sign_proof(struct queries *self, const Trac__Request *request, struct buffer *b)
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

void answer_sign_publication(struct queries *self, const Trac__Request *request, struct buffer *b)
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
