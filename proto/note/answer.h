/*
 * The signature of a hub under an answer to another node (Answer of gossip.proto), by the key of
 * its log. It binds the answer to the question, to who asked and to the number that it chose, so
 * that no answer can be used again, and a false one proves who gave it:
 *
 *	"tracd answer v1\n", network, hub, asker, nonce, SHA-256 of the question,
	 SHA-256 of the answer
 *
 * Strings have their length as u32 before them; all numbers are big-endian.
 */
#ifndef TRAC_NOTE_ANSWER_H
#define TRAC_NOTE_ANSWER_H

#include "proto/base/limits.h"
#include "proto/note/keys.h"

#define ANSWER_SIGNATURE_SIZE 64

struct answered {
	const char *network, *hub, *asker;   /* member names; borrowed, as are the spans */
	uint64_t nonce;
	struct span question, answer;
};

int answer_sign(const struct signer *s, const struct answered *a,
		uint8_t signature[ANSWER_SIGNATURE_SIZE], struct fault *f);
/* Returns 0 if that key signed it, else FAULT_UNPROVED. */
int answer_check(const struct verifier *v, const struct answered *a,
		 const uint8_t signature[ANSWER_SIGNATURE_SIZE], struct fault *f);

#endif
