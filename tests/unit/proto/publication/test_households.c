/* Tests of the file in which a hub keeps what it has told of households. */
#include "proto/publication/publication.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#define MONTH (2026 * 12)

static const struct household_row row[] = {
	{ MONTH, MONTH, "31", 40, { 22, 20, 11 } },
	{ MONTH, MONTH + 1, "", 9, { 0, 0, 0 } },
	{ MONTH + 1, MONTH + 2, "R76", 4000000000, { 12, 12, 5 } },
};

static void write(struct buffer *out)
{
	struct households h = { .until = MONTH + 2 };
	for (unsigned i = 0; i < sizeof row / sizeof *row; i++)
		households_add(&h, &row[i]);
	buffer_init(out, HOUSEHOLDS_BYTES_MAX);
	households_write(&h, out);
	households_clear(&h);
}

static void it_is_read_as_it_was_written(void **state)
{
	struct households h;
	struct buffer b;
	(void)state;
	write(&b);
	const struct span text = { b.data, b.used };
	for (unsigned last = 0; last < 3; last++) {
		assert_int_equal(households_read(text, MONTH + last, &h), 0);
		assert_int_equal(h.until, MONTH + last);
		assert_int_equal(h.count, last + 1);
		for (unsigned i = 0; i < h.count; i++) {
			assert_string_equal(h.row[i].place, row[i].place);
			assert_int_equal(h.row[i].month, row[i].month);
			assert_int_equal(h.row[i].given, row[i].given);
			assert_memory_equal(h.row[i].of, row[i].of, sizeof row[i].of);
		}
		households_clear(&h);
	}
	buffer_clear(&b);
}

static void a_damaged_one_is_refused(void **state)
{
	static const char *const damaged[] = {
		"", "tracd households v1\n", "tracd households v2\n24312\n", "tracd households v1\n99999\n",
		"tracd households v1\n24312\n24312 24312 31 40 22 20 11",
		"tracd households v1\n24312\n24312 24312 31 40 22 20\n",
		"tracd households v1\n24312\n24312 24312 31 40 22 20 11 3\n",
		"tracd households v1\n24312\n24312 24313 31 40 22 20 11\n",
		"tracd households v1\n24312\n24312 24312 3131 40 22 20 11\n",
		"tracd households v1\n24312\n24312 24312 31 -4 22 20 11\n",
		"tracd households v1\n24312\n24312 24312 31 5000000000 22 20 11\n",
	};
	struct households h;
	(void)state;
	for (unsigned i = 0; i < sizeof damaged / sizeof *damaged; i++) {
		const struct span text = { (const uint8_t *)damaged[i], strlen(damaged[i]) };
		assert_int_equal(households_read(text, UINT16_MAX, &h), -1);
		assert_int_equal(h.count, 0);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(it_is_read_as_it_was_written),
		cmocka_unit_test(a_damaged_one_is_refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
