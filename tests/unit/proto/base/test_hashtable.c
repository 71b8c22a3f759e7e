/* Growing arrays, and items found by their hash. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <cmocka.h>

#include "proto/base/array.h"
#include "proto/base/hashtable.h"

#define MANY 5000u

static void an_array_grows(void **state)
{
	uint32_t *number = NULL;
	unsigned room = 0;

	(void)state;
	for (unsigned count = 0; count < MANY; count++) {
		ARRAY_MORE(number, count, room);
		assert_true(count < room);
		number[count] = count;
	}
	for (unsigned i = 0; i < MANY; i++)
		assert_int_equal(number[i], i);
	free(number);
}

/* Three items for each key, the newest first; and what is cut is gone. */
static void items_are_found_by_hash(void **state)
{
	struct hashtable h = { 0 };
	uint32_t i;

	(void)state;
	assert_int_equal(hashtable_find(&h, hash_number(1)), HASHTABLE_END);
	for (unsigned n = 0; n < 3 * MANY; n++)
		hashtable_add(&h, hash_number(n % MANY));
	for (unsigned key = 0; key < MANY; key++) {
		i = hashtable_find(&h, hash_number(key));
		assert_int_equal(i, 2 * MANY + key);
		i = hashtable_next(&h, i);
		assert_int_equal(i, MANY + key);
		assert_int_equal(hashtable_next(&h, i), key);
		assert_int_equal(hashtable_next(&h, key), HASHTABLE_END);
	}
	assert_int_equal(hashtable_find(&h, hash_number(MANY)), HASHTABLE_END);
	hashtable_cut(&h, MANY + 10);
	assert_int_equal(hashtable_find(&h, hash_number(9)), MANY + 9);
	assert_int_equal(hashtable_find(&h, hash_number(10)), 10);
	hashtable_cut(&h, 0);
	assert_int_equal(hashtable_find(&h, hash_number(9)), HASHTABLE_END);
	hashtable_add(&h, hash_number(9));
	assert_int_equal(hashtable_find(&h, hash_number(9)), 0);
	hashtable_clear(&h);
}

static void hashes_tell_apart(void **state)
{
	(void)state;
	assert_true(hash_text("5CG1234") == hash_text("5CG1234"));
	assert_true(hash_text("5CG1234") != hash_text("5CG1243"));
	assert_true(hash_text("") != hash_text("a"));
	assert_true(hash_number(0) != hash_number(1));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_array_grows),
		cmocka_unit_test(items_are_found_by_hash),
		cmocka_unit_test(hashes_tell_apart),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
