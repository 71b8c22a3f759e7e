/* Computes keyed digests of removed data. */
#include "daemon/record/removal_digest.h"

#include <string.h>

#include "daemon/record/hash_key.h"
#include "daemon/record/private_data.h"
#include "proto/event/name.h"
#include "store/private/removals.h"

struct removal_key removal_key(const struct node *n)
{
	static const uint8_t zeros[16];
	struct removal_key key;
	hash_key_use(n, 'x', zeros, key.bytes);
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

int removal_note(struct node *n, uint64_t digest, struct fault *f)
{
	struct private_db *db = private_data_write(n, f);
	return db ? removals_record(db, (int64_t)digest, f) : -1;
}
