/*
 * Recognises values that identify nothing. Every identifier of a bulk import passes here, so the
 * sorted table is searched by bisection, and what is good is remembered.
 */
#include "proto/ident/junk.h"

#include <string.h>

#include "proto/base/known_good.h"
#include "proto/ident/data.h"
#include "proto/ident/fold.h"

/* Cells of conf/data/junk.tsv. */
enum { KIND, HOW, VALUE };

/* Like strcmp(), but inline, because the first character mostly decides. */
static int text_compare(const char *a, const char *b)
{
	/* most compilers merge equal strings, so neighbouring rows often share them */
	if (a == b)
		return 0;
	while (*a == *b && *a != '\0') {
		a++;
		b++;
	}
	return (unsigned char)*a - (unsigned char)*b;
}

/* Index of the first row, starting with from, that is not below the given cells. */
static unsigned row_find(unsigned from, const char *kind, const char *how, const char *value)
{
	unsigned low = from, high = data_junk.count;
	while (low < high) {
		unsigned middle = low + (high - low) / 2;
		const struct data_row r = data_row(&data_junk, middle);
		int c = text_compare(r.cell[KIND], kind);
		if (c == 0)
			c = text_compare(r.cell[HOW], how);
		if (c == 0)
			c = text_compare(r.cell[VALUE], value);
		if (c < 0)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

static bool row_is(unsigned row, const char *kind, const char *how)
{
	return row < data_junk.count && text_compare(data_row(&data_junk, row).cell[HOW], how) == 0
	       && text_compare(data_row(&data_junk, row).cell[KIND], kind) == 0;
}

static bool is_start(const char *value, const char *start)
{
	while (*start != '\0' && *value == *start) {
		value++;
		start++;
	}
	return *start == '\0';
}

static bool holds_one_of(const char *value, unsigned first, unsigned end)
{
	bool begins[256] = { false };
	for (unsigned row = first; row < end; row++)
		begins[(unsigned char)data_row(&data_junk, row).cell[VALUE][0]] = true;
	for (; *value != '\0'; value++) {
		/* most good values stop here */
		if (!begins[(unsigned char)*value])
			continue;
		for (unsigned row = first; row < end; row++) {
			if (is_start(value, data_row(&data_junk, row).cell[VALUE]))
				return true;
		}
	}
	return false;
}

static bool is_ascii(const char *value)
{
	while (*value > 0)
		value++;
	return *value == '\0';
}

/* The rows of a kind are adjacent and ordered: begins, holds, is. */
static bool is_in_table(const char *kind, const char *value)
{
	char plain[TEXT_MAX + 1];
	if (!is_ascii(value)) {
		fold_capitals(value, plain);            /* "néant" */
		value = plain;
	}
	unsigned row = row_find(0, kind, "", "");
	if (row == data_junk.count || text_compare(data_row(&data_junk, row).cell[KIND], kind) != 0)
		return false;
	kind = data_row(&data_junk, row).cell[KIND];
	for (; row_is(row, kind, "begins"); row++) {
		if (is_start(value, data_row(&data_junk, row).cell[VALUE]))
			return true;
	}
	unsigned first = row;
	while (row_is(row, kind, "holds"))
		row++;
	if (row > first && holds_one_of(value, first, row))
		return true;
	row = row_find(row, kind, "is", value);
	return row_is(row, kind, "is")
	       && text_compare(data_row(&data_junk, row).cell[VALUE], value) == 0;
}

static bool is_listed(const char *kind, const char *value)
{
	const struct span text = { (const uint8_t *)value, strlen(value) };
	if (is_known_good(kind, text))
		return false;
	const bool listed = is_in_table(kind, value);
	if (!listed)
		now_known_good(kind, text);
	return listed;
}

/* True if all characters are equal, or there are none. */
static bool is_one_character(const char *value, size_t size)
{
	for (size_t i = 1; i < size; i++) {
		if (value[i] != value[0])
			return false;
	}
	return true;
}

/* True for digits such as "0110100". */
static bool is_binary(const char *value, size_t size)
{
	for (size_t i = 0; i < size; i++) {
		if (value[i] != '0' && value[i] != '1')
			return false;
	}
	return true;
}

/* True for "12345", "123456", ... "1234567890". */
static bool is_counting(const char *value, size_t size)
{
	return size >= 5 && size <= 10 && memcmp(value, "1234567890", size) == 0;
}

/* True for a version such as "1.0.0", which tools put into the wrong field. */
static bool is_version(const char *value, size_t size)
{
	return size == 5 && value[1] == '.' && value[3] == '.'
	       && strspn(value, "0123456789.") == 5;
}

bool serial_is_junk(const char *value)
{
	size_t size = strlen(value);
	/* zeros in any grouping: 0000_0000_0000_0000. */
	if (strspn(value, "0_.") == size)
		return true;
	if (size < 4 || is_one_character(value, size) || is_counting(value, size))
		return true;
	if (is_binary(value, size) || is_version(value, size))
		return true;
	return is_listed("serial", value);
}

bool uuid_is_junk(const char *value)
{
	return is_one_character(value, strlen(value)) || is_listed("uuid", value);
}

bool mac_is_junk(const char *value)
{
	return is_one_character(value, strlen(value)) || is_listed("mac", value);
}

bool label_is_junk(const char *value)
{
	return value[0] == '\0' || is_listed("label", value);
}

bool maker_is_junk(const char *value)
{
	return is_listed("maker", value);
}
