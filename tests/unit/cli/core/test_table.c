/* Tables of text, as they stand in a file and on terminals of several widths. */
#include "cli/core/output/table.h"
#include "cli/terminal/wrap.h"

#include <pty.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#define PRINTED_MAX 4096

static void fill(struct text_table *t)
{
	table_start(t);
	table_column(t, "LOT", COLUMN_LEFT);
	table_column(t, "DEVICES", COLUMN_RIGHT);
	table_column(t, "WHAT IS MISSING", COLUMN_WRAP);
	table_column(t, "DAY", COLUMN_LEFT);
	table_line(t);
	table_cell(t, "mairie-%d", 7);
	table_cell(t, "%d", 12);
	table_cell(t, "%s", "the serial of a disk and the name of whoever erased it");
	table_cell(t, "%s", "today");
	table_line(t);
	table_cell(t, "%s", "\xc3\xa9" "cole");
	table_cell(t, "%d", 3);
	table_line(t);
	table_cell(t, "%s", "\xe6\x97\xa5\xe6\x9c\xac");   /* two letters of two columns each */
	table_cell(t, "%d", 4);
}

/* Prints the table to a terminal of so many columns and reads what stands there; 0: to a file. */
static void printed(unsigned columns, char out[PRINTED_MAX])
{
	struct winsize size = { .ws_row = 24, .ws_col = (unsigned short)columns };
	struct fault f = { 0 };
	struct text_table t;
	int near, far;
	size_t used;

	fill(&t);
	assert_int_equal(openpty(&near, &far, NULL, NULL, &size), 0);
	FILE *to = columns ? fdopen(far, "w") : tmpfile();
	assert_non_null(to);
	assert_int_equal(table_print(&t, to, &f), 0);
	fputs("end", to);
	fflush(to);
	if (columns) {
		for (used = 0; used < 3 || memcmp(out + used - 3, "end", 3);) {
			ssize_t got = read(near, out + used, PRINTED_MAX - 1 - used);
			assert_true(got > 0);
			used += (size_t)got;
		}
	} else {
		rewind(to);
		used = fread(out, 1, PRINTED_MAX - 1, to);
	}
	out[used - 3] = '\0';
	for (char *end; (end = strstr(out, "\r\n"));)   /* the terminal's own ends of lines */
		memmove(end, end + 1, strlen(end));
	fclose(to);
	close(near);
}

static void a_file_holds_whole_lines(void **state)
{
	char out[PRINTED_MAX];

	(void)state;
	printed(0, out);
	assert_string_equal(out,
		"LOT      DEVICES WHAT IS MISSING                                        DAY\n"
		"mairie-7      12 the serial of a disk and the name of whoever erased it today\n"
		"\xc3\xa9" "cole          3\n"
		"\xe6\x97\xa5\xe6\x9c\xac           4\n");
}

static void a_terminal_breaks_the_wide_column(void **state)
{
	char out[PRINTED_MAX];

	(void)state;
	printed(60, out);
	assert_string_equal(out,
		"LOT      DEVICES WHAT IS MISSING                      DAY\n"
		"mairie-7      12 the serial of a disk and the name of today\n"
		"                 whoever erased it\n"
		"\xc3\xa9" "cole          3\n"
		"\xe6\x97\xa5\xe6\x9c\xac           4\n");
}

static void nothing_is_printed_without_a_row(void **state)
{
	struct fault f = { 0 };
	struct text_table t;
	char out[PRINTED_MAX];

	(void)state;
	FILE *to = fmemopen(out, sizeof out, "w");
	assert_non_null(to);
	table_start(&t);
	table_column(&t, "LOT", COLUMN_LEFT);
	assert_int_equal(table_print(&t, to, &f), 0);
	assert_int_equal(ftell(to), 0);
	fclose(to);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_file_holds_whole_lines),
		cmocka_unit_test(a_terminal_breaks_the_wide_column),
		cmocka_unit_test(nothing_is_printed_without_a_row),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
