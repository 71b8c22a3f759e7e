/* Finds the titles of a table by its shape, if none of them is known. */
#include <stdlib.h>
#include <string.h>

#include "cli/workshop/files/header.h"

#define DIGITS "0123456789"

/* The first rows of a text, as one separator divides them. */
struct shape {
	char separator;
	unsigned rows;   /* that are not empty */
	unsigned wide;   /* those that have several filled cells */
	unsigned filled; /* the filled cells of these rows */
	unsigned widest; /* the most filled cells of a row */
};

static unsigned count_filled(const struct csv *c)
{
	unsigned filled = 0;
	for (unsigned i = 0; i < c->cells; i++)
		filled += c->cell[i][strspn(c->cell[i], " ")] != '\0';
	return filled;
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

/* If the row is already that of a device, the columns get numbers as titles. */
static void number_untitled_columns(struct header *h)
{
	for (unsigned i = 0; i < h->cells; i++)
		h->is_missing |= is_value(h->title[i]);
	if (!h->is_missing)
		return;
	h->line--;
	for (unsigned i = 0; i < h->cells; i++) {
		char title[32];
		snprintf(title, sizeof title, "Col. %u", i + 1);
		free(h->title[i]);
		h->title[i] = strdup(title);
	}
}

int header_guess(struct csv *c, char separator, struct header *out, struct fault *f)
{
	const char given[] = { separator, '\0' };
	struct shape best = { 0 };
	for (const char *s = separator ? given : HEADER_SEPARATORS; *s; s++) {
		struct shape one = { .separator = *s };
		if (measure(c, &one, f) < 0)
			return -1;
		if (one.filled > best.filled)
			best = one;
	}
	f->code = FAULT_NONE;
	if (best.wide < 2 || 2 * best.wide <= best.rows)
		return 0;
	/* A headline above the table fills few cells. */
	int got = csv_again(c, best.separator, f) < 0 ? -1 : csv_next(c, f);
	while (got > 0 && 2 * count_filled(c) <= best.widest)
		got = csv_next(c, f);
	if (got <= 0)
		return got;
	header_clear(out);
	if (header_take(out, c, f) < 0)
		return -1;
	out->is_guessed = true;
	number_untitled_columns(out);
	return 0;
}
