/* Computes the keyed hashes by which recipients and removals are found. */
#include <string.h>

#include "daemon/privatedb/internal.h"
#include "proto/event/keys.h"
#include "proto/event/words.h"
#include "proto/redaction/name.h"
#include "proto/redaction/recipient.h"
#include "store/private/recipients.h"
#include "store/private/removals.h"

/*
 * The keyed hashes by which the encrypted rows of recipients are found: one for each identifier,
 * and one for each word of a text that may contain a name.
 */

/* Longer numbers may be a person's code or telephone number. */
#define COMMON_DIGITS_MAX 5
/* name_each_word() visits most words twice. Remembering this many keys avoids the repetition. */
#define RECENT_MAX 64

/* Two SipHash keys, which one HMAC derives from the hash key. */
struct secrets {
	uint8_t device[HASH_SHORT_KEY_SIZE], word[HASH_SHORT_KEY_SIZE];
};
static_assert(sizeof(struct secrets) == HMAC_SIZE, "one HMAC fills both keys");

static void derive_secrets(const struct privatedb *self, struct secrets *out)
{
	static const uint8_t zeros[16];
	keys_hash(self->keys, 'k', zeros, (uint8_t *)out);
}

static int32_t key_of(const uint8_t secret[HASH_SHORT_KEY_SIZE], const char *text)
{
	return (int32_t)hash_short(secret, text, strlen(text));
}

static int32_t single_key(const struct privatedb *self, bool is_word, const char *text)
{
	struct secrets s;
	derive_secrets(self, &s);
	const int32_t key = key_of(is_word ? s.word : s.device, text);
	secret_wipe(&s, sizeof s);
	return key;
}

int32_t search_key_of_device(const struct privatedb *self, const char *value)
{
	return single_key(self, false, value);
}

int32_t search_key_of_word(const struct privatedb *self, const char *word)
{
	return single_key(self, true, word);
}

/* --- indexing a row --- */

/* Whether a word is too frequent to identify a person. A search reads both kinds of keys, so this
 * rule and its lists may change without a new index. */
static bool is_common(const char *word)
{
	static const char *const media[] = { "application", "csv",   "image", "jpeg", "json",
					     "pdf",         "plain", "png",   "text", "xml" };
	const size_t size = strlen(word);
	if (size == 1 || (size <= COMMON_DIGITS_MAX && strspn(word, "0123456789") == size))
		return true;
	for (size_t i = 0; i < sizeof media / sizeof *media; i++) {
		if (*word == *media[i] && !strcmp(word, media[i]))
			return true;
	}
	return data_has_word(&data_roles, word, size) || data_has_word(&data_products, word, size);
}

struct indexing {
	struct secrets secrets;
	struct private_db *db;
	int64_t row;
	const char *name; /* of the recipient, or NULL */
	bool is_in_name;
	unsigned count;
	int32_t recent[RECENT_MAX];
	int rc;
	struct fault *fault;
};

static void index_device(void *ctx, const struct ident *id)
{
	struct indexing *x = ctx;
	if (x->rc == 0)
		x->rc = recipient_add_key(x->db, x->row, key_of(x->secrets.device, id->value),
					  x->fault);
}

static void index_word(void *ctx, const char *word)
{
	struct indexing *x = ctx;
	const int32_t key = key_of(x->secrets.word, word);
	for (unsigned i = 0; i < x->count; i++) {
		if (x->recent[i] == key)
			return;
	}
	if (x->count < RECENT_MAX)
		x->recent[x->count++] = key;
	if (x->rc == 0 && !x->is_in_name && is_common(word))
		x->rc = recipient_add_common_key(x->db, x->row, key, x->fault);
	else if (x->rc == 0)
		x->rc = recipient_add_word_key(x->db, x->row, key, x->fault);
}

static const char *index_text(void *ctx, const char *text)
{
	struct indexing *x = ctx;
	x->is_in_name = text == x->name;
	name_each_word(text, index_word, x);
	return NULL;
}

int search_keys_add(const struct privatedb *self, struct private_db *db, int64_t row, Trac__Event e,
		    struct fault *f)
{
	struct indexing x = { .db = db, .row = row, .name = recipient_name(&e), .fault = f };
	derive_secrets(self, &x.secrets);
	event_idents(&e, index_device, &x);
	erases_texts(&e, 0, index_text, &x);
	secret_wipe(&x.secrets, sizeof x.secrets);
	return x.rc;
}

/* The digests of the removals that only tracd can recognise (store/private/removals.h). */

struct removal_key removal_key(const struct privatedb *self)
{
	static const uint8_t zeros[16];
	struct removal_key key;
	keys_hash(self->keys, 'x', zeros, key.bytes);
	return key;
}

uint64_t removal_digest(const struct removal_key *key, enum removal_use use, const void *data,
			size_t size)
{
	uint8_t inner[sizeof(uint64_t) + 1] = { (uint8_t)use };
	put_u64(inner + 1, hash_short(key->bytes, data, size));
	return hash_short(key->bytes + HASH_SHORT_KEY_SIZE, inner, sizeof inner);
}

struct sum {
	const struct removal_key *key;
	uint64_t value;
};

static void add_word(void *sum, const char *word)
{
	struct sum *s = sum;
	s->value += removal_digest(s->key, REMOVAL_OF_WORD, word, strlen(word));
}

uint64_t removal_digest_of_name(const struct removal_key *key, const char *name)
{
	struct sum s = { key, 0 };
	name_each_whole_word(name, add_word, &s);
	return s.value;
}

int removal_note(struct privatedb *self, uint64_t digest, struct fault *f)
{
	struct private_db *db = privatedb_write(self, f);
	return db ? removals_record(db, (int64_t)digest, f) : -1;
}
