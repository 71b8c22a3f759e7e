/* The signature of a hub under an answer. */
#include "proto/note/answer.h"

#include "proto/tree/tree.h"

#define SIGNED_MAX 1024        /* three names, two hashes and a number */

static void write_hash(struct buffer *b, struct span of)
{
	struct hash h;
	hash_bytes(of.data, of.size, &h);
	write_bytes(b, h.b, sizeof h.b);
}

/* The caller clears b. */
static int write_answered(const struct answered *a, struct buffer *b, struct fault *f)
{
	static const char domain[] = "tracd answer v1\n";
	buffer_init(b, SIGNED_MAX);
	write_bytes(b, domain, sizeof domain - 1);
	write_text(b, a->network);
	write_text(b, a->hub);
	write_text(b, a->asker);
	write_u64(b, a->nonce);
	write_hash(b, a->question);
	write_hash(b, a->answer);
	return buffer_check(b, FAULT_WORDS("the signed text"), f);
}

int answer_sign(const struct signer *s, const struct answered *a,
		uint8_t signature[ANSWER_SIGNATURE_SIZE], struct fault *f)
{
	struct buffer b;
	const int rc = write_answered(a, &b, f);
	if (rc == 0)
		signer_sign(s, (struct span){ b.data, b.used }, signature);
	buffer_clear(&b);
	return rc;
}

int answer_check(const struct verifier *v, const struct answered *a,
		 const uint8_t signature[ANSWER_SIGNATURE_SIZE], struct fault *f)
{
	struct buffer b;
	int rc = write_answered(a, &b, f);
	if (rc == 0 && verifier_check(v, (struct span){ b.data, b.used }, signature) < 0)
		rc = fault_set(f, FAULT_UNPROVED, "the answer is not signed by the key of hub "
			       "\"%s\"",
			       a->hub);
	buffer_clear(&b);
	return rc;
}
