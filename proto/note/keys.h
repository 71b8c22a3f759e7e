/*
 * Named Ed25519 keys after C2SP signed-note v1.0.0: verifier keys ("vkey") and signers. Signatures
 * of libsodium are used only here.
 */
#ifndef TRAC_NOTE_KEYS_H
#define TRAC_NOTE_KEYS_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/base/limits.h"

#define KEY_SIZE 32
#define KEY_SEED_SIZE 32
#define SIGNATURE_SIZE 64
#define VKEY_TEXT_MAX (ORIGIN_MAX + 1 + 8 + 1 + 44 + 1)

enum key_type {
	KEY_ED25519 = 0x01,
	KEY_COSIGNATURE = 0x04,   /* Ed25519, cosignature/v1 */
};

struct verifier {
	char name[ORIGIN_MAX + 1];
	enum key_type type;
	uint8_t key[KEY_SIZE];
	uint8_t id[4];            /* SHA-256(name || '\n' || type || key)[0..4) */
};

/* Keeps the secret key in memory of sodium_malloc(). Use signer_create() and signer_destroy(). */
struct signer;

/* True for a valid key name: not empty, no Unicode space, '+' or control character. */
bool key_name_is_valid(const char *name, size_t size);

/* Refuses an invalid name and one longer than ORIGIN_MAX bytes. */
int verifier_init(struct verifier *v, const char *name, enum key_type type,
		  const uint8_t key[KEY_SIZE], struct fault *f);
/* Parses name+hexid+base64(type || key). Refused when the id does not match the key. */
int verifier_parse(struct verifier *v, const char *vkey, struct fault *f);
void verifier_format(const struct verifier *v, char out[VKEY_TEXT_MAX]);
/* Returns 0 if the Ed25519 signature of the message is valid, else -1. */
int verifier_check(const struct verifier *v, struct span message,
		   const uint8_t signature[SIGNATURE_SIZE]);

struct signer *signer_create(const char *name, enum key_type type,
			     const uint8_t seed[KEY_SEED_SIZE], struct fault *f);
void signer_destroy(struct signer *s);   /* wipes the key; NULL is allowed */
const struct verifier *signer_verifier(const struct signer *s);
void signer_sign(const struct signer *s, struct span message,
		 uint8_t signature[SIGNATURE_SIZE]);

#endif
