/* Reads the key files, and computes keyed hashes. */
#include "daemon/keys/keys.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "daemon/common/random.h"
#include "proto/event/words.h"
#include "proto/members/standalone.h"
#include "proto/note/hmac.h"
#include "proto/note/secret.h"
#include "proto/redaction/erases.h"
#include "proto/tree/tree.h"
#include "store/files/keyfile.h"
#include "store/files/recovery.h"

struct keys {
	const struct settings *settings;
	struct signer *signer, *member_signer, *cosigner;
	struct hmac_key *hash_key;
	bool is_rotating;
};

static void key_path(const struct keys *self, const char *name, char path[PATH_MAX])
{
	snprintf(path, PATH_MAX, "%.*s/keys/%s", PATH_MAX - 64, self->settings->home, name);
}

int keys_read(const struct keys *self, const char *name, uint8_t secret[KEY_SEED_SIZE],
	      struct fault *f)
{
	char path[PATH_MAX];
	key_path(self, name, path);
	return keyfile_read(path, secret, f);
}

static struct signer *read_signer(const struct keys *self, const char *file, const char *name,
				  enum key_type type, struct fault *f)
{
	uint8_t seed[KEY_SEED_SIZE];
	struct signer *s = keys_read(self, file, seed, f) < 0 ? NULL
							      : signer_create(name, type, seed, f);
	secret_wipe(seed, sizeof seed);
	return s;
}

static int open_signers(struct keys *self, struct fault *f)
{
	const struct settings *s = self->settings;
	char origin[ORIGIN_MAX + 1], path[PATH_MAX];
	snprintf(origin, sizeof origin, "%s/%s", s->network, s->member);
	self->signer = read_signer(self, "sign.key", origin, KEY_ED25519, f);
	if (!self->signer)
		return -1;
	if (s->role == TRAC__ROLE__AUTHORITY || is_standalone(s->network)) {
		self->member_signer = read_signer(self, "sign.key", s->authority.name, KEY_ED25519,
						  f);
		if (!self->member_signer)
			return -1;
	}
	/* The hubs of the first version have no such key. */
	key_path(self, "cosign.key", path);
	if (s->role != TRAC__ROLE__HUB || (access(path, F_OK) < 0 && errno == ENOENT))
		return 0;
	self->cosigner = read_signer(self, "cosign.key", origin, KEY_COSIGNATURE, f);
	return self->cosigner ? 0 : -1;
}

static void close_signers(struct keys *self)
{
	signer_destroy(self->signer);
	signer_destroy(self->member_signer);
	signer_destroy(self->cosigner);
}

struct keys *keys_open(const struct settings *settings, struct fault *f)
{
	struct keys *self = calloc(1, sizeof *self);
	self->settings = settings;
	if (open_signers(self, f) == 0)
		self->hash_key = hash_key_open(settings->home, true, f);
	if (!self->hash_key) {
		keys_close(self);
		return NULL;
	}
	/* On a full disk, the same code is derived again when it is needed. */
	recovery_create(settings->home, &(struct fault){ 0 });
	return self;
}

void keys_close(struct keys *self)
{
	if (!self)
		return;
	close_signers(self);
	hmac_key_free(self->hash_key);
	free(self);
}

int keys_check(const struct settings *settings, struct fault *f)
{
	struct keys keys = { .settings = settings };
	uint8_t secret[KEY_SEED_SIZE];
	const int rc = open_signers(&keys, f) < 0 ? -1 : keys_read(&keys, "link.key", secret, f);
	secret_wipe(secret, sizeof secret);
	close_signers(&keys);
	return rc;
}

const struct signer *keys_signer(const struct keys *self)
{
	return self->signer;
}

const struct signer *keys_member_signer(const struct keys *self)
{
	return self->member_signer;
}

const struct signer *keys_cosigner(const struct keys *self)
{
	return self->cosigner;
}

int keys_reload(struct keys *self, const char *origin, const char *member_log, struct fault *f)
{
	struct signer *own = read_signer(self, "sign.key", origin, KEY_ED25519, f);
	if (!own)
		return -1;
	if (member_log && self->member_signer) {
		struct signer *members = read_signer(self, "sign.key", member_log, KEY_ED25519, f);
		if (!members) {
			signer_destroy(own);
			return -1;
		}
		signer_destroy(self->member_signer);
		self->member_signer = members;
	}
	signer_destroy(self->signer);
	self->signer = own;
	return 0;
}

void keys_set_rotating(struct keys *self, bool is_rotating)
{
	self->is_rotating = is_rotating;
}

bool keys_are_rotating(const struct keys *self)
{
	return self->is_rotating;
}

/* --- keyed hashes --- */

void keys_hash(const struct keys *self, char use, const uint8_t in[16], uint8_t out[HMAC_SIZE])
{
	hash_key_compute(self->hash_key, use, in, out);
}

int keys_encrypt(const struct keys *self, char use, struct span plain, struct buffer *out,
		 struct fault *f)
{
	uint8_t *sealed = buffer_grow(out, plain.size + HASH_KEY_OVERHEAD);
	if (!sealed)
		return buffer_check(out, FAULT_WORDS("the text"), f);
	random_salt(sealed, HASH_KEY_INPUT_SIZE);
	hash_key_encrypt(self->hash_key, use, plain, sealed);
	return 0;
}

const struct hmac_key *keys_hash_key(const struct keys *self)
{
	return self->hash_key;
}

void keys_hide_id(const struct keys *self, uint8_t id[EVENT_ID_SIZE])
{
	uint8_t out[HMAC_SIZE];
	keys_hash(self, 'i', id, out);
	memcpy(id + 6, out, EVENT_ID_SIZE - 6);
}

void keys_make_alias(const struct keys *self, const char *name, struct alias *out)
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
	keys_hash(self, 'a', h.b, made);
	alias_write(made, out);
}

void keys_mark_commitment(const struct keys *self, const uint8_t half[COMMITMENT_HALF],
			  uint8_t mark[COMMITMENT_HALF])
{
	uint8_t out[HMAC_SIZE];
	keys_hash(self, 'c', half, out);
	memcpy(mark, out, COMMITMENT_HALF);
}

void keys_mark_file(const struct keys *self, const uint8_t sha256[HASH_SIZE],
		    uint8_t mark[HASH_KEY_MARK])
{
	uint8_t out[HMAC_SIZE];
	keys_hash(self, 'f', sha256, out);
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

int keys_check_commitment(const struct keys *self, const Trac__Event *e, struct fault *f)
{
	const ProtobufCBinaryData *own = commitment_of(e);
	uint8_t mark[COMMITMENT_HALF];
	if (!own)
		return 0;
	if (own->len == 2 * COMMITMENT_HALF) {
		keys_mark_commitment(self, own->data, mark);
		if (!memcmp(mark, own->data + COMMITMENT_HALF, sizeof mark))
			return 0;
	}
	return fault_set(f, FAULT_INPUT,
			 "the field %1s could reveal a person's name, because this "
			 "node did not generate its value. Replace the field with "
			 "beneficiary=new for a new person, or with "
			 "beneficiary=TOKEN for a person who already has a token",
			 "commitment");
}
