/* Tests of sealed secrets: the right passphrase returns all of them, or the file is refused. */
/* cost: light short */
#include "store/files/sealed.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/short.h"

#define WORDS "four words for one test"

/* Size of the last message with its authentication tag. */
#define LAST_BYTES 21

[[gnu::nonstring]] static const uint8_t salt[SEALED_SALT_SIZE] = "one for the test";
static const char *const secret[] = { "keys/sign.key", "" };
#define SECRETS (sizeof secret / sizeof *secret)

static char *sealed;
static size_t sealed_size;

/* Seals the secrets in memory. Once: to make a key from a passphrase takes long on purpose. */
static int seal(void **state)
{
	FILE *file = open_memstream(&sealed, &sealed_size);
	struct fault f;
	(void)state;
	struct sealed *s = sealed_begin(file, WORDS, salt, &f);

	assert_non_null(s);
	for (size_t i = 0; i < SECRETS; i++) {
		const struct span one = { (const uint8_t *)secret[i], strlen(secret[i]) };
		assert_int_equal(sealed_add(s, one, &f), 0);
	}
	assert_int_equal(sealed_end(s, &f), 0);
	sealed_free(s);
	fclose(file);
	return 0;
}

static int forget(void **state)
{
	(void)state;
	free(sealed);
	return 0;
}

/* Returns the number of secrets read; *last is the result of the read after them. */
static size_t unseal(FILE *file, const char *passphrase, int *last, struct fault *f)
{
	uint8_t out[SEALED_BYTES_MAX];
	struct sealed *s = sealed_open(file, passphrase, f);
	size_t size, count = 0;

	assert_non_null(s);
	while ((*last = sealed_next(s, out, &size, f)) > 0) {
		assert_true(count < SECRETS);
		assert_int_equal(size, strlen(secret[count]));
		assert_memory_equal(out, secret[count], size);
		count++;
	}
	sealed_free(s);
	return count;
}

static void test_all_come_back(void **state)
{
	FILE *file = fmemopen(sealed, sealed_size, "r");
	struct fault f;
	int last;

	(void)state;
	assert_int_equal(unseal(file, WORDS, &last, &f), SECRETS);
	assert_int_equal(last, 0);
	fclose(file);
}

static void test_another_passphrase(void **state)
{
	FILE *file = fmemopen(sealed, sealed_size, "r");
	struct fault f;
	int last;

	(void)state;
	assert_int_equal(unseal(file, "five words for one test", &last, &f), 0);
	assert_int_equal(last, -1);
	assert_int_equal(f.code, FAULT_UNPROVED);
	assert_non_null(strstr(f.text, "passphrase is wrong"));
	fclose(file);
}

/* A file without its last message is refused, although all other messages are valid. */
static void test_cut_short(void **state)
{
	FILE *file = fmemopen(sealed, sealed_size - LAST_BYTES, "r");
	struct fault f;
	int last;

	(void)state;
	assert_int_equal(unseal(file, WORDS, &last, &f), SECRETS);
	assert_int_equal(last, -1);
	assert_non_null(strstr(f.text, "truncated"));
	fclose(file);
}

static void test_no_such_file(void **state)
{
	char photo[] = "a photo, or a file of a later version: long enough to hold the words, the "
		       "salt and the header with which one begins";
	FILE *file = fmemopen(photo, sizeof photo, "r");
	struct fault f;

	(void)state;
	assert_null(sealed_open(file, WORDS, &f));
	assert_int_equal(f.code, FAULT_INPUT);
	fclose(file);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_all_come_back),
		cmocka_unit_test(test_another_passphrase),
		cmocka_unit_test(test_cut_short),
		cmocka_unit_test(test_no_such_file),
	};

	/* Each case derives a key from the passphrase, which is slow on purpose. */
	if (is_short_run)
		cmocka_set_test_filter("test_all_come_back");
	return cmocka_run_group_tests(tests, seal, forget);
}
