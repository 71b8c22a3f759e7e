/* Keeps the key for hashes, and applies it. */
#include "daemon/record/hash_key.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "proto/event/words.h"
#include "proto/note/hmac.h"
#include "proto/tree/tree.h"
#include "store/files/keyfile.h"

static int make_key(const struct node *n, const char *path, uint8_t key[32], struct fault *f)
{
	static const char use[] = "tracd key for hashes v1";
	char sign[sizeof n->settings.home + 32];
	uint8_t seed[32];
	snprintf(sign, sizeof sign, "%s/keys/sign.key", n->settings.home);
	if (keyfile_read(sign, seed, f) < 0)
		return -1;
	secret_hmac(seed, use, sizeof use - 1, key);
	secret_wipe(seed, sizeof seed);
	return keyfile_create(path, key, f);
}

int hash_key_open(struct node *n, struct fault *f)
{
	char path[sizeof n->settings.home + 32];
	uint8_t key[32];
	int rc;
	snprintf(path, sizeof path, "%s/keys/hash.key", n->settings.home);
	rc = access(path, F_OK) == 0 ? keyfile_read(path, key, f) : make_key(n, path, key, f);
	if (rc == 0)
		n->hash_key = hmac_key_create(key);
	secret_wipe(key, sizeof key);
	if (rc == 0 && !n->hash_key)
		return fault_set(f, FAULT_FULL, "not enough memory for keys");
	return rc;
}

void hash_key_close(struct node *n)
{
	hmac_key_free(n->hash_key);
	n->hash_key = NULL;
}

void hash_key_use(const struct node *n, char use, const uint8_t in[16], uint8_t out[HMAC_SIZE])
{
	uint8_t text[17] = { (uint8_t)use };
	memcpy(text + 1, in, 16);
	hmac_compute(n->hash_key, text, sizeof text, out);
}

void hash_key_id(const struct node *n, uint8_t id[EVENT_ID_SIZE])
{
	uint8_t out[HMAC_SIZE];
	hash_key_use(n, 'i', id, out);
	memcpy(id + 6, out, EVENT_ID_SIZE - 6);
}

void hash_key_alias(const struct node *n, const char *name, struct alias *out)
{
	char text[TEXT_MAX + 1];
	uint8_t made[HMAC_SIZE];
	struct words w;
	struct hash h;
	size_t used = 0;
	words_split(name, &w);
	for (unsigned i = 0; i < w.count; i++) {
		const char *word = w.low + w.word[i].start;
		const unsigned char before = used > 0 ? (unsigned char)text[used - 1] : 0;

		/* lots 1-12 and 11-2 differ, M12 and M-12 do not */
		if (isdigit(before) && isdigit((unsigned char)*word))
			text[used++] = '-';
		memcpy(text + used, word, w.word[i].size);
		used += w.word[i].size;
	}
	/* in words all letters of other alphabets are the same */
	if (strchr(w.low, '~'))
		hash_bytes(name, strlen(name), &h);
	else
		hash_bytes(text, used, &h);
	hash_key_use(n, 'a', h.b, made);
	alias_write(made, out);
}

void hash_key_mark(const struct node *n, const uint8_t half[COMMITMENT_HALF],
		   uint8_t mark[COMMITMENT_HALF])
{
	uint8_t out[HMAC_SIZE];
	hash_key_use(n, 'c', half, out);
	memcpy(mark, out, COMMITMENT_HALF);
}

void hash_key_file(const struct node *n, const uint8_t sha256[HASH_SIZE],
		   uint8_t mark[HASH_KEY_MARK])
{
	uint8_t out[HMAC_SIZE];
	hash_key_use(n, 'f', sha256, out);
	memcpy(mark, out, HASH_KEY_MARK);
}

static const ProtobufCBinaryData *commitment_of(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE && e->made_available->has_commitment)
		return &e->made_available->commitment;
	if (e->body_case == TRAC__EVENT__BODY_TRAINING_GIVEN && e->training_given->has_commitment)
		return &e->training_given->commitment;
	return NULL;
}

int hash_key_check(const struct node *n, const Trac__Event *e, struct fault *f)
{
	const ProtobufCBinaryData *own = commitment_of(e);
	uint8_t mark[COMMITMENT_HALF];
	if (!own)
		return 0;
	if (own->len == 2 * COMMITMENT_HALF) {
		hash_key_mark(n, own->data, mark);
		if (!memcmp(mark, own->data + COMMITMENT_HALF, sizeof mark))
			return 0;
	}
	return fault_set(f, FAULT_INPUT, "the field %1s could reveal a person's name, because this "
					 "node did not generate its value. Replace the field with "
					 "beneficiary=new for a new person, or with "
					 "beneficiary=TOKEN for a person who already has a token",
			 "commitment");
}
