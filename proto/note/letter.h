/*
 * The signature of a letter (gossip.h) by the key of the sender's log. The signed text begins with
 * "tracd letter v1", so it cannot be mistaken for a checkpoint or a proof of reuse:
 *
 *	"tracd letter v1\n", network, kind, from, to, sha256, nonce, offset, total,
 *	code, body
 *
 * Strings and the body have their length as u32 before them; numbers are u32 or u64; all are
 * big-endian. A letter is valid in one network only, because the text names it.
 */
#ifndef TRAC_NOTE_LETTER_H
#define TRAC_NOTE_LETTER_H

#include "proto/note/keys.h"
#include "proto/wire/gossip.h"

/* Fills g->letter.signature. */
int letter_sign(const struct signer *s, const char *network, struct gossip *g, struct fault *f);
/* Returns 0 if the letter is signed by this key, else FAULT_UNPROVED. */
int letter_check(const struct verifier *v, const char *network, const struct gossip *g,
		 struct fault *f);

#endif
