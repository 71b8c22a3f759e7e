/* Stores and verifies the check value of the hash key. */
#include "store/private/key_check.h"

#include <stdlib.h>

#include "store/private/facts.h"
#include "store/private/sql.h"

static int64_t check_value(const struct hmac_key *key)
{
	static const uint8_t zeros[HASH_KEY_INPUT_SIZE];
	uint8_t hash[HMAC_SIZE];
	hash_key_compute(key, 'v', zeros, hash);
	return (int64_t)get_u64(hash);
}

/* Returns 1 if the database has encrypted rows and the key opens none, 0 otherwise, or -1. Older
 * versions accepted any key, so the rows may have several. */
static int is_contradicted(struct private_db *db, const struct hmac_key *key, struct fault *f)
{
	struct sql_rows r;
	bool has_rows = false, has_opened = false;
	sql_select(&r, db,
		   "SELECT 'r', sealed FROM recipients UNION ALL "
		   "SELECT 'h', sealed FROM counter_forgotten",
		   NULL);
	while (!has_opened && sql_next(&r)) {
		const char use = *sql_column_text(&r, 0);
		const struct span sealed = sql_column_blob(&r, 1);
		uint8_t *plain = malloc(sealed.size + 1);
		has_rows |= true;
		has_opened = hash_key_decrypt(key, use, sealed, plain);
		free(plain);
	}
	return sql_finish(&r, f) < 0 ? -1 : has_rows && !has_opened;
}

int key_check_verify(struct private_db *db, const struct hmac_key *key, struct fault *f)
{
	int64_t stored;
	const int has_value = fact_get_number(db, FACT_HASH_KEY, &stored, f);
	if (has_value < 0)
		return -1;
	const int is_wrong = has_value ? stored != check_value(key) : is_contradicted(db, key, f);
	if (is_wrong <= 0)
		return is_wrong < 0 ? -1 : has_value;
	return fault_set(
		f, FAULT_UNPROVED,
		"%s is not the key of the private database, so names and recipients "
		"cannot be used. Stop tracd, replace that file with your copy of this "
		"node's hash.key, and start tracd. If you have no copy, stop tracd and run "
		"trac store repair --lost-hash-key",
		HASH_KEY_PATH);
}

int key_check_store(struct private_db *db, const struct hmac_key *key, struct fault *f)
{
	return fact_note_number(db, FACT_HASH_KEY, check_value(key), f);
}

typedef int key_action(struct private_db *db, const struct hmac_key *key, struct fault *f);

static int run_in_home(const char *home, key_action *action, struct fault *f)
{
	struct hmac_key *key = hash_key_open(home, false, f);
	struct private_db *db = key ? private_open(home, PRIVATE_READ, f) : NULL;
	const int rc = db ? action(db, key, f) : -1;
	private_close(db);
	hmac_key_free(key);
	return rc < 0 ? -1 : 0;
}

int key_check_verify_home(const char *home, struct fault *f)
{
	return run_in_home(home, key_check_verify, f);
}

int key_check_accept_home(const char *home, struct fault *f)
{
	return run_in_home(home, key_check_store, f);
}
