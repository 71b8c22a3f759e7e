/* Tests that the shortcuts of texts_load() never hide a text. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "store/private/texts.h"

/* More rows than one call of texts_load() reads. */
enum { ROWS = 10000, LOOKUPS = 600 };

static const char *key_of(unsigned number)
{
	static char key[2 * EVENT_ID_SIZE + 1];
	snprintf(key, sizeof key, "%032x", number);
	return key;
}

static void add_row(struct private_db *db, unsigned number)
{
	struct fault f;
	assert_int_equal(texts_add(db, key_of(number), "received.0.model.0=T480 de Jo", &f), 0);
}

static void a_long_lived_reader_finds_old_and_new_texts(void **state)
{
	struct fault f;
	struct texts t = { .db = private_open_memory(&f) };
	unsigned count = 0, loads_with_keys = 0;
	(void)state;
	assert_non_null(t.db);
	while (count < ROWS)
		add_row(t.db, count++);
	for (unsigned load = 0; load < 10; load++) {
		add_row(t.db, count++);
		texts_load(&t, LOOKUPS);
		loads_with_keys += t.knows_keys;
		for (unsigned i = load; i < count; i += 97)
			assert_non_null(texts_find(&t, key_of(i)));
		assert_non_null(texts_find(&t, key_of(count - 1)));
		assert_null(texts_find(&t, key_of(count)));
		texts_release(&t);
		add_row(t.db, count++);
		assert_non_null(texts_find(&t, key_of(count - 1)));
	}
	assert_in_range(loads_with_keys, 1, 9);
	texts_clear(&t);
	private_close(t.db);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_long_lived_reader_finds_old_and_new_texts),
	};
	return cmocka_run_group_tests_name("texts", tests, NULL, NULL);
}
