/*
 * The words of every enumeration in English and French, compiled in from conf/data/words.tsv as
 * data_words. The rows are sorted by enumeration, then by value.
 */
#include "proto/event/kind.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "proto/base/known_good.h"
#include "proto/event/reflect.h"
#include "proto/ident/data.h"

enum {
	CELL_ENUMERATION, CELL_VALUE, CELL_ENGLISH, CELL_FRENCH, CELL_LABEL, CELL_LABEL_FRENCH,
};

/* Index of the enumeration's first row, which is that of value 1. If it has no row, the index is
 * that of another enumeration. It is remembered by the address of the name, which is constant. */
static unsigned first_row(const char *enumeration)
{
	const struct span no_text = { (const uint8_t *)"", 0 };
	unsigned low = 0, high = data_words.count;
	int known;
	if (known_answer(enumeration, no_text, &known))
		return (unsigned)known;
	while (low < high) {
		unsigned middle = (low + high) / 2;
		if (strcmp(data_row(&data_words, middle).cell[CELL_ENUMERATION], enumeration) < 0)
			low = middle + 1;
		else
			high = middle;
	}
	now_known_answer(enumeration, no_text, (int)low);
	return low;
}

static bool is_of(unsigned row, const char *enumeration)
{
	return row < data_words.count
	       && !strcmp(data_row(&data_words, row).cell[CELL_ENUMERATION], enumeration);
}

/* Index of the row of a word, or -1. */
static int word_row(const ProtobufCEnumDescriptor *e, int value)
{
	if (value < 1 || (unsigned)value > data_words.count)
		return -1;
	const unsigned at = first_row(e->short_name) + (unsigned)value - 1;
	return is_of(at, e->short_name) ? (int)at : -1;
}

/* NULL: the enumeration has no such value. */
static const char *word_cell(const ProtobufCEnumDescriptor *e, int value, int cell)
{
	const int at = word_row(e, value);
	return at < 0 ? NULL : data_row(&data_words, (unsigned)at).cell[cell];
}

const char *word_of(const ProtobufCEnumDescriptor *e, int value, bool fr)
{
	return word_cell(e, value, fr ? CELL_FRENCH : CELL_ENGLISH);
}

const char *word_label(const ProtobufCEnumDescriptor *e, int value, bool fr)
{
	return word_cell(e, value, fr ? CELL_LABEL_FRENCH : CELL_LABEL);
}

/* The value for a label without what it has in brackets: "approfondi" of "approfondi (purge)". */
static int value_by_short(const ProtobufCEnumDescriptor *e, const char *word)
{
	char bare[64];
	unsigned at = first_row(e->short_name);
	for (int v = 1; is_of(at, e->short_name); v++, at++) {
		const struct data_row row = data_row(&data_words, at);
		for (int cell = CELL_LABEL; cell <= CELL_LABEL_FRENCH; cell++) {
			const char *open = strstr(row.cell[cell], " (");
			if (!open)
				continue;
			snprintf(bare, sizeof bare, "%.*s", (int)(open - row.cell[cell]),
				 row.cell[cell]);
			if (word_is(word, bare))
				return v;
		}
	}
	return -1;
}

/* Whether the field, "donor_type", is called as its enumeration, "DonorType". */
static bool is_called(const char *field, const char *enumeration)
{
	for (; *field && *enumeration; field++) {
		if (*field != '_' && *field != tolower((unsigned char)*enumeration++))
			return false;
	}
	return !*field && !*enumeration;
}

/* The value for what people write instead of its word: "Mairie" is a local authority. */
static int value_by_custom(const ProtobufCEnumDescriptor *e, const char *word)
{
	for (unsigned i = 0; i < data_cells.count; i++) {
		const struct data_row row = data_row(&data_cells, i);
		if (is_called(row.cell[0], e->short_name) && word_is(word, row.cell[1]))
			return word_value(e, row.cell[2]);
	}
	return -1;
}

static int find_value(const ProtobufCEnumDescriptor *e, const char *word)
{
	unsigned at = first_row(e->short_name);
	for (int v = 1; is_of(at, e->short_name); v++, at++) {
		const struct data_row row = data_row(&data_words, at);
		for (int cell = CELL_ENGLISH; cell <= CELL_LABEL_FRENCH; cell++) {
			if (word_is(word, row.cell[cell]))
				return v;
		}
	}
	const int v = value_by_short(e, word);
	return v > 0 ? v : value_by_custom(e, word);
}

/* An import asks for the same few words in every row. */
int word_value(const ProtobufCEnumDescriptor *e, const char *word)
{
	const struct span text = { (const uint8_t *)word, strlen(word) };
	int value;
	if (!known_answer(e, text, &value)) {
		value = find_value(e, word);
		now_known_answer(e, text, value);
	}
	return value;
}

/* The list of the enumeration whose first row this is. */
static struct choices choices_of(unsigned at, int cell)
{
	const char *enumeration = data_row(&data_words, at).cell[CELL_ENUMERATION];
	struct choices c = { .text = "" };
	size_t used = 0;
	for (; is_of(at, enumeration); at++) {
		const char *word = data_row(&data_words, at).cell[cell];
		/* leave room for this word and a later ", ..." */
		if (used + strlen(word) + 2 * sizeof ", ..." > sizeof c.text) {
			snprintf(c.text + used, sizeof c.text - used, ", ...");
			break;
		}
		used += (size_t)snprintf(c.text + used, sizeof c.text - used, "%s%s",
					 used ? ", " : "", word);
	}
	return c;
}

struct choices word_choices(const ProtobufCEnumDescriptor *e)
{
	const int at = word_row(e, 1);
	return at < 0 ? (struct choices){ .text = "" } : choices_of((unsigned)at, CELL_ENGLISH);
}

bool choices_french(const char *english, struct choices *out)
{
	const size_t first = strcspn(english, ",");
	for (unsigned i = 0; i < data_words.count; i++) {
		const struct data_row row = data_row(&data_words, i);
		const char *word = row.cell[CELL_ENGLISH];
		if (strcmp(row.cell[CELL_VALUE], "1") || strlen(word) != first
		    || strncmp(word, english, first))
			continue;
		if (!strcmp(choices_of(i, CELL_ENGLISH).text, english)) {
			*out = choices_of(i, CELL_LABEL_FRENCH);
			return true;
		}
	}
	return false;
}
