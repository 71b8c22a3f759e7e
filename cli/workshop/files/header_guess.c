/* Finds the titles of a table by its shape, if none of them is known. */
#include <stdlib.h>
#include <string.h>

#include "cli/workshop/files/header.h"

#define DIGITS "0123456789"
#define LETTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
/* The most rows of text above a single column of identifiers. */
#define HEADLINES_MAX 3

/* The first rows of a text, as one separator divides them. */
struct shape {
	char separator;
	unsigned rows;        /* that are not empty */
	unsigned wide;        /* those that have several filled cells */
	unsigned filled;      /* the filled cells of these rows */
	unsigned widest;      /* the most filled cells of a row */
	unsigned identifiers; /* the rows that have only an identifier */
	unsigned headlines;   /* the rows above the first of them */
};

static unsigned count_filled(const struct csv *c)
{
	unsigned filled = 0;
	for (unsigned i = 0; i < c->cells; i++)
		filled += c->cell[i][strspn(c->cell[i], " ")] != '\0';
	return filled;
}

/* Returns true for one word with digits that is neither a short number nor a date. */
static bool is_identifier(const char *cell)
{
	cell += strspn(cell, " ");
	const size_t size = strspn(cell, DIGITS LETTERS "-");
	return size > strlen("2026") && size <= 32 && !cell[size + strspn(cell + size, " ")]
	       && strpbrk(cell, DIGITS) && (strpbrk(cell, LETTERS) || !strchr(cell, '-'));
}

static bool has_identifier(const struct csv *c)
{
	for (unsigned i = 0; i < c->cells; i++) {
		if (is_identifier(c->cell[i]))
			return true;
	}
	return false;
}

static int measure(struct csv *c, struct shape *s, struct fault *f)
{
	int got = csv_again(c, s->separator, f) < 0 ? -1 : 1;
	for (unsigned i = 0; got > 0 && i < HEADER_ROWS; i++) {
		got = csv_next(c, f);
		const unsigned filled = got > 0 ? count_filled(c) : 0;
		s->rows += filled > 0;
		s->wide += filled > 1;
		s->filled += filled > 1 ? filled : 0;
		s->widest = filled > s->widest ? filled : s->widest;
		s->identifiers += filled == 1 && has_identifier(c);
		s->headlines += filled > 0 && !s->identifiers;
	}
	return got < 0 && f->code != FAULT_INPUT ? -1 : 0;
}

/* Returns true for a number, a date or a serial number. A title may have a year or a digit. */
static bool is_value(const char *cell)
{
	if (*cell && !cell[strspn(cell, DIGITS)])
		return true;
	for (size_t size; *cell; cell += size + strspn(cell + size, " ")) {
		unsigned digits = 0;
		size = strcspn(cell, " ");
		for (size_t i = 0; i < size; i++)
			digits += strchr(DIGITS, cell[i]) != NULL;
		if (size > strlen("2026") && digits > 1)
			return true;
	}
	return false;
}

/* Replaces `out` with the current row. If that is a device, the columns get numbers as titles. */
static void take_first_row(struct csv *c, bool is_device, struct header *out)
{
	header_clear(out);
	header_take(out, c);
	out->is_guessed = true;
	out->is_missing = is_device;
	out->line -= is_device;
	for (unsigned i = 0; is_device && i < out->cells; i++) {
		char title[32];
		snprintf(title, sizeof title, "Col. %u", i + 1);
		free(out->title[i]);
		out->title[i] = strdup(title);
	}
}

static int take_table(struct csv *c, const struct shape *s, struct header *out, struct fault *f)
{
	bool is_device = false;
	/* A headline above the table fills few cells. */
	int got = csv_again(c, s->separator, f) < 0 ? -1 : csv_next(c, f);
	while (got > 0 && 2 * count_filled(c) <= s->widest)
		got = csv_next(c, f);
	if (got <= 0)
		return got;
	for (unsigned i = 0; i < c->cells; i++)
		is_device |= is_value(c->cell[i]);
	take_first_row(c, is_device, out);
	return 0;
}

/* Only its cells distinguish a single column from a text, so most of them must be identifiers. */
static bool is_single_column(const struct shape *s)
{
	return s->identifiers > 1 && s->headlines <= HEADLINES_MAX
	       && 4 * s->identifiers >= 3 * (s->rows - s->headlines);
}

/* The last headline is the title. */
static int take_column(struct csv *c, const struct shape *s, struct header *out, struct fault *f)
{
	int got = csv_again(c, s->separator, f) < 0 ? -1 : 1;
	for (unsigned seen = 0; got > 0 && (!seen || seen < s->headlines);) {
		got = csv_next(c, f);
		seen += got > 0 && count_filled(c);
	}
	if (got <= 0)
		return got;
	take_first_row(c, !s->headlines, out);
	return 0;
}

int header_guess(struct csv *c, char separator, struct header *out, struct fault *f)
{
	const char given[] = { separator, '\0' };
	struct shape table = { 0 }, column = { 0 };
	for (const char *s = separator ? given : HEADER_SEPARATORS; *s; s++) {
		struct shape one = { .separator = *s };
		if (measure(c, &one, f) < 0)
			return -1;
		if (one.filled > table.filled)
			table = one;
		if (one.identifiers > column.identifiers)
			column = one;
	}
	f->code = FAULT_NONE;
	if (table.wide > 1 && 2 * table.wide > table.rows)
		return take_table(c, &table, out, f);
	return is_single_column(&column) ? take_column(c, &column, out, f) : 0;
}
