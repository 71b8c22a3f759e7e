/* The digests of the removals that only tracd can recognise (store/private/removals.h). */
#ifndef TRAC_RECORD_REMOVAL_DIGEST_H
#define TRAC_RECORD_REMOVAL_DIGEST_H

#include "daemon/node.h"
#include "proto/note/secret.h"

struct removal_key {
	uint8_t bytes[HMAC_SIZE];
};

/* The values enter stored digests. */
enum removal_use {
	REMOVAL_OF_WORD = 'w', /* a folded word; the digest of a name is the sum of its words */
	REMOVAL_OF_RECIPIENT = 'r', /* the id of an event whose recipient was forgotten */
	REMOVAL_OF_TEXT = 't',      /* the alias that replaced a text in a standalone log */
	REMOVAL_RECORD = 'n',       /* the number of a record in the log, which gives its name */
	REMOVAL_MASK = 'm',         /* the id of a removal, which hides its digest in the log */
};

struct removal_key removal_key(const struct node *n);
uint64_t removal_digest(const struct removal_key *key, enum removal_use use, const void *data,
			size_t size);
uint64_t removal_digest_of_name(const struct removal_key *key, const char *name);

/* Records a removal in the private database. private_data_commit() must follow. */
int removal_note(struct node *n, uint64_t digest, struct fault *f);

#endif
