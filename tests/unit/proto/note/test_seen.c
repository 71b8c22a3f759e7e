/* Tests of the note of a hub about a log: it reads back, and no changed byte passes. */
#include "proto/note/seen.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define HUB "fne.example/lille"

static struct signer *make(const char *name, uint8_t seed)
{
	uint8_t bytes[KEY_SEED_SIZE];
	struct fault f;
	memset(bytes, seed, sizeof bytes);
	struct signer *s = signer_create(name, KEY_ED25519, bytes, &f);
	assert_non_null(s);
	return s;
}

static void sign_sample(const struct signer *s, struct buffer *note)
{
	struct seen e = { .head = { .origin = "fne.example/beta", .size = 42 },
			  .nonce = 0x0123456789abcdef, .made_s = 1790000000 };
	struct fault f;
	memset(e.head.root.b, 7, HASH_SIZE);
	buffer_init(note, SEEN_BYTES_MAX);
	assert_int_equal(seen_sign(&e, s, note, &f), 0);
}

static void reads_back(void **state)
{
	struct signer *s = make(HUB, 1);
	struct checkpoint c;
	struct buffer note;
	struct seen e;
	struct fault f;
	(void)state;
	sign_sample(s, &note);
	const struct span all = { note.data, note.used };
	assert_int_equal(seen_claim(all, &e, &f), 0);
	assert_string_equal(e.head.origin, "fne.example/beta");
	assert_int_equal(e.head.size, 42);
	assert_int_equal(e.head.root.b[31], 7);
	assert_string_equal(e.by, HUB);
	assert_true(e.nonce == 0x0123456789abcdef);
	assert_int_equal(e.made_s, 1790000000);
	assert_int_equal(seen_check(all, signer_verifier(s), &f), 0);
	/* the hub has not signed a head of its own log */
	assert_int_equal(checkpoint_open(&c, all, signer_verifier(s), &f), -1);
	buffer_clear(&note);
	signer_destroy(s);
}

static void refuses_other_keys_and_changed_bytes(void **state)
{
	struct signer *s = make(HUB, 1), *thief = make(HUB, 2);
	struct signer *other = make("fne.example/lyon", 1);
	struct buffer note;
	struct fault f;
	(void)state;
	sign_sample(s, &note);
	const struct span all = { note.data, note.used };
	assert_int_equal(seen_check(all, signer_verifier(thief), &f), -1);
	assert_int_equal(seen_check(all, signer_verifier(other), &f), -1);
	for (size_t i = 0; i < note.used; i++) {
		note.data[i] ^= 1;
		assert_int_equal(seen_check(all, signer_verifier(s), &f), -1);
		note.data[i] ^= 1;
		const struct span cut = { note.data, i };
		assert_int_equal(seen_check(cut, signer_verifier(s), &f), -1);
	}
	assert_int_equal(seen_check(all, signer_verifier(s), &f), 0);
	buffer_clear(&note);
	signer_destroy(s);
	signer_destroy(thief);
	signer_destroy(other);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(reads_back),
		cmocka_unit_test(refuses_other_keys_and_changed_bytes),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
