/*
 * The key of this home for hashes that others must not be able to guess: of ids that trac makes
 * from what an event says, and of beneficiaries' commitments.
 *
 * It lies in keys/hash.key. The first start makes it from the signing key of that day, so sealed
 * keys from before bring it back. It stays when the signing key changes: with another one, lists
 * imported again would be recorded twice.
 */
#ifndef TRAC_RECORD_HASH_KEY_H
#define TRAC_RECORD_HASH_KEY_H

#include "daemon/node.h"
#include "proto/event/erases.h"
#include "proto/note/secret.h"

int hash_key_open(struct node *n, struct fault *f);
void hash_key_close(struct node *n);

/* A hash of 16 bytes, as a key or an id. One use never gives a hash of another: 'a' aliases, 'c'
 * commitments, 'f' files, 'i' ids, 'l' links, 'm' and 's' statements (hand_overs.h),
 * 'r' recipients, 'k' their search keys, 'h' their sums (own_counters.h), 'x' removals,
 * 'b' receipts of beneficiary tokens. */
void hash_key_use(const struct node *n, char use, const uint8_t in[16], uint8_t out[HMAC_SIZE]);

/* Replaces an id that is a plain hash by one that only this home can compute. Its first 6 bytes,
 * the time of the event, stay. */
void hash_key_id(const struct node *n, uint8_t id[EVENT_ID_SIZE]);

/* Writes what stands for a name that is erased. It is the same however the name is written, so that
 * events which belong together still do, but other numbers are another name. */
void hash_key_alias(const struct node *n, const char *name, struct alias *out);

/* Writes the second half of a commitment, by which this home recognises its own. */
#define COMMITMENT_HALF 16
void hash_key_mark(const struct node *n, const uint8_t half[COMMITMENT_HALF],
		   uint8_t mark[COMMITMENT_HALF]);
/* Writes what stands for a kept file with this SHA-256 where others can read it. */
#define HASH_KEY_MARK 16
void hash_key_file(const struct node *n, const uint8_t sha256[HASH_SIZE],
		   uint8_t mark[HASH_KEY_MARK]);
/* Refuses an event with the commitment of somebody else: it may be the hash of a name. */
int hash_key_check(const struct node *n, const Trac__Event *e, struct fault *f);

#endif
