/*
 * The node's secret keys, from the directory keys/.
 *
 * It owns three signers and the hash key (store/files/hash_key.h).
 *
 * Invariants:
 * - The hash key never changes. With another one, a list that is imported again would be recorded
 *   twice.
 * - A signer is replaced after a key rotation and in a new epoch. Never keep a pointer to one.
 *
 * Threads: any thread may compute hashes. Only the event loop may call the other functions.
 */
#ifndef TRAC_KEYS_KEYS_H
#define TRAC_KEYS_KEYS_H

#include "proto/event/event.h"
#include "proto/note/hmac.h"
#include "proto/note/keys.h"
#include "proto/redaction/erases.h"
#include "proto/tree/tree.h"
#include "store/files/hash_key.h"
#include "store/home/settings.h"

struct keys;

/* Borrows the settings. Creates keys/hash.key if it is missing. */
struct keys *keys_open(const struct settings *settings, struct fault *f);
void keys_close(struct keys *self);
/* Checks that all key files are valid, and changes nothing. */
int keys_check(const struct settings *settings, struct fault *f);
/* Reads a file of keys/. The caller must wipe the result. */
int keys_read(const struct keys *self, const char *name, uint8_t secret[KEY_SEED_SIZE],
	      struct fault *f);

/* --- signers --- */

/* This one signs the node's log, its relayed messages and its documents. */
const struct signer *keys_signer(const struct keys *self);
/* This one signs the member log. It is NULL except at the authority and at a standalone
 * workshop. */
const struct signer *keys_member_signer(const struct keys *self);
/* This one cosigns the logs of others. It is NULL except at a hub that has keys/cosign.key. */
const struct signer *keys_cosigner(const struct keys *self);
/* Reads keys/sign.key again, to sign the log with that origin. If `member_log` is not NULL, an
 * authority also replaces its other signer. After a failure, nothing has changed. */
int keys_reload(struct keys *self, const char *origin, const char *member_log, struct fault *f);
/* New keys are waiting for the authority's approval, so the present one must sign no checkpoint. */
void keys_set_rotating(struct keys *self, bool is_rotating);
bool keys_are_rotating(const struct keys *self);

/* --- keyed hashes --- */

#define COMMITMENT_HALF 16
#define HASH_KEY_MARK 16

const struct hmac_key *keys_hash_key(const struct keys *self);
/* Hashes 16 bytes for one of the purposes that hash_key_compute() lists. */
void keys_hash(const struct keys *self, char use, const uint8_t in[16], uint8_t out[HMAC_SIZE]);
/* Appends an encrypted row, for hash_key_decrypt(). Only the event loop may call it. */
int keys_encrypt(const struct keys *self, char use, struct span plain, struct buffer *out,
		 struct fault *f);
/* Replaces an id that is a plain hash with a keyed one. Its first 6 bytes, the time, remain. */
void keys_hide_id(const struct keys *self, uint8_t id[EVENT_ID_SIZE]);
/* Computes the alias of a private text. Case, accents and punctuation do not affect it. */
void keys_make_alias(const struct keys *self, const char *name, struct alias *out);
/* Computes the second half of a commitment, by which this node recognises its own. */
void keys_mark_commitment(const struct keys *self, const uint8_t half[COMMITMENT_HALF],
			  uint8_t mark[COMMITMENT_HALF]);
/* Refuses an event whose commitment this node did not make. */
int keys_check_commitment(const struct keys *self, const Trac__Event *e, struct fault *f);
/* Computes what stands for an attachment where others can read it. */
void keys_mark_file(const struct keys *self, const uint8_t sha256[HASH_SIZE],
		    uint8_t mark[HASH_KEY_MARK]);

#endif
