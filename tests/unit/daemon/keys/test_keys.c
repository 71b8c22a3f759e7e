/* Tests of the node's secret keys. */
#include "daemon/keys/keys.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "tests/unit/standalone.h"

static struct fault fault;

static void hashes_survive_a_new_signing_key(void **state)
{
	(void)state;
	const struct verifier old = *signer_verifier(keys_signer(workshop.keys));
	struct alias before, after, other;
	keys_make_alias(workshop.keys, "Marie Martin", &before);
	workshop_write_key("sign.key", 9);
	struct keys *k = keys_open(runtime_settings(workshop.runtime), &fault);
	assert_memory_not_equal(old.key, signer_verifier(keys_signer(k))->key, KEY_SIZE);
	keys_make_alias(k, "MARIE  martin", &after);
	keys_make_alias(k, "Marie Martins", &other);
	assert_string_equal(before.text, after.text);
	assert_string_not_equal(before.text, other.text);
	keys_close(k);
}

static void purposes_have_different_hashes(void **state)
{
	(void)state;
	const uint8_t input[16] = { 1 };
	uint8_t a[HMAC_SIZE], b[HMAC_SIZE];
	keys_hash(workshop.keys, 'a', input, a);
	keys_hash(workshop.keys, 'b', input, b);
	assert_memory_not_equal(a, b, sizeof a);
}

static void a_failed_reload_keeps_the_signers(void **state)
{
	(void)state;
	const struct signer *before = keys_signer(workshop.keys);
	unlink(workshop_path("keys/sign.key"));
	assert_int_equal(keys_reload(workshop.keys, "alpha.standalone/alpha", NULL, &fault), -1);
	assert_ptr_equal(keys_signer(workshop.keys), before);
}

static void the_check_finds_a_missing_link_key(void **state)
{
	(void)state;
	const struct settings *s = runtime_settings(workshop.runtime);
	assert_int_equal(keys_check(s, &fault), 0);
	unlink(workshop_path("keys/link.key"));
	assert_int_equal(keys_check(s, &fault), -1);
	assert_non_null(strstr(fault.text, "link.key"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		WORKSHOP_TEST(hashes_survive_a_new_signing_key),
		WORKSHOP_TEST(purposes_have_different_hashes),
		WORKSHOP_TEST(a_failed_reload_keeps_the_signers),
		WORKSHOP_TEST(the_check_finds_a_missing_link_key),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
