/* Tests of the CSV reader: accepted rows, and rows that are refused alone. */
#include "cli/core/output/csv.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

struct opened {
	FILE *in;
	struct csv csv;
	struct fault fault;
};

static struct opened open_bytes(const char *bytes, size_t size, char separator)
{
	void *text = (void *)(uintptr_t)bytes;
	struct opened o = { .in = size ? fmemopen(text, size, "r") : tmpfile() };
	assert_non_null(o.in);
	assert_int_equal(csv_open(&o.csv, o.in, separator, &o.fault), 0);
	return o;
}

#define OPEN(text, separator) open_bytes(text, sizeof text - 1, separator)

static void done(struct opened *o)
{
	csv_close(&o->csv);
	fclose(o->in);
}

/* Expects a row with these cells, the last one followed by NULL. */
static void row(struct opened *o, unsigned line, ...)
{
	va_list cells;
	const char *cell;
	unsigned i = 0;
	assert_int_equal(csv_next(&o->csv, &o->fault), 1);
	assert_int_equal(o->csv.row_line, line);
	va_start(cells, line);
	for (; (cell = va_arg(cells, const char *)); i++) {
		assert_true(i < o->csv.cells);
		assert_string_equal(o->csv.cell[i], cell);
	}
	va_end(cells);
	assert_int_equal(o->csv.cells, i);
}

static void refused(struct opened *o, unsigned line, const char *words)
{
	assert_int_equal(csv_next(&o->csv, &o->fault), -1);
	assert_int_equal(o->fault.code, FAULT_INPUT);
	assert_int_equal(o->csv.row_line, line);
	if (!strstr(o->fault.text, words))
		fail_msg("\"%s\" is not in \"%s\"", words, o->fault.text);
}

static void ends(struct opened *o)
{
	assert_int_equal(csv_next(&o->csv, &o->fault), 0);
	done(o);
}

static void test_plain(void **state)
{
	(void)state;
	struct opened o = OPEN("kind,date, serial \nstocked,2026-03-02,AB1\n\n,,\n", ',');
	row(&o, 1, "kind", "date", " serial ", NULL);
	row(&o, 2, "stocked", "2026-03-02", "AB1", NULL);
	row(&o, 3, "", NULL);
	row(&o, 4, "", "", "", NULL);
	ends(&o);
	o = open_bytes("", 0, ',');
	ends(&o);
}

static void test_spreadsheet(void **state)
{
	/* byte order mark, semicolons, CRLF, no newline at the end */
	(void)state;
	struct opened o = OPEN("\xef\xbb\xbfkind;price\r\ngraded;\"12,50\"\r\ngraded;é;", ';');
	row(&o, 1, "kind", "price", NULL);
	row(&o, 2, "graded", "12,50", NULL);
	row(&o, 3, "graded", "é", "", NULL);
	assert_int_equal(csv_again(&o.csv, ',', &o.fault), 0);
	row(&o, 1, "kind;price", NULL);
	done(&o);
}

static void test_quotes(void **state)
{
	(void)state;
	static const char text[] = "a,b\n\"x \"\"y\"\", z\",\"\"\n\"p\",q\n\"r\r\ns\",t";
	struct opened o = OPEN(text, ',');
	row(&o, 1, "a", "b", NULL);
	row(&o, 2, "x \"y\", z", "", NULL);
	row(&o, 3, "p", "q", NULL);
	row(&o, 4, "r s", "t", NULL);
	assert_int_equal(o.csv.line, 5);
	assert_int_equal(o.csv.bytes, sizeof text - 1);
	ends(&o);
}

/* A row that is refused costs no other one. */
static void test_refused(void **state)
{
	(void)state;
	struct opened o = OPEN("1,x\"y\n\"1\"x,2\n1,\x1b[2J\n1,D\xe9ll\n1,\0\n\"1,2\n3,4\n", ',');
	refused(&o, 1, "column 2: a cell that contains a quote");
	refused(&o, 2, "after a closing quote");
	refused(&o, 3, "column 2: the cell is not valid UTF-8");
	refused(&o, 4, "column 2: the cell is not valid UTF-8");
	refused(&o, 5, "NUL");
	refused(&o, 6, "ends before a closing quote");
	row(&o, 7, "3", "4", NULL);
	ends(&o);
	o = OPEN("a,b\r1,2\r", ',');
	refused(&o, 1, "carriage return");
	ends(&o);
}

static void test_limits(void **state)
{
	(void)state;
	size_t size = CSV_ROW_MAX + 100;
	char *text = malloc(size);
	memset(text, 'x', size);
	memcpy(text, "a,b\n1,2\n", 8);
	memcpy(text + size - 5, "\n3,4\n", 5);
	struct opened o = open_bytes(text, size, ',');
	row(&o, 1, "a", "b", NULL);
	row(&o, 2, "1", "2", NULL);
	refused(&o, 3, "column 1: the row is longer");
	row(&o, 4, "3", "4", NULL);
	ends(&o);
	/* only empty cells may be too many */
	memset(text, ',', size);
	memcpy(text + 600, "\n", 1);
	memcpy(text + 1200, "x\n", 2);
	o = open_bytes(text, 1202, ',');
	assert_int_equal(csv_next(&o.csv, &o.fault), 1);
	assert_int_equal(o.csv.cells, CSV_COLUMNS_MAX);
	refused(&o, 2, "512 columns");
	ends(&o);
	free(text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_plain), cmocka_unit_test(test_spreadsheet),
		cmocka_unit_test(test_quotes), cmocka_unit_test(test_refused),
		cmocka_unit_test(test_limits),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
