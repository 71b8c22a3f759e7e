/* Divides a row that has a quantity with as many serial numbers, or a screen beside its device. */
#include <stdlib.h>
#include <string.h>

#include "cli/workshop/files/cell.h"
#include "proto/base/array.h"
#include "proto/ident/ident.h"

#define SEPARATORS " ,;/\t\r\n"

static const char *const of_screen[][2] = { { "screen_serial", "serial" },
					    { "screen_maker", "maker" },
					    { "screen_model", "model" } };

bool list_is_part_field(const char *field)
{
	for (size_t i = 0; i < sizeof of_screen / sizeof *of_screen; i++) {
		if (!strcmp(field, of_screen[i][0]))
			return true;
	}
	return !strcmp(field, "quantity");
}

/* Returns the place of a filled cell in the current row, or NOWHERE. */
static unsigned find_cell(const struct list *l, const char *field, enum passed passed)
{
	for (unsigned i = 0; l->map->divides_rows && i < l->columns; i++) {
		if (l->column[i].passed != passed || strcmp(l->column[i].is.field, field) != 0
		    || l->place[i] >= l->csv.cells)
			continue;
		const char *text = l->parts.cell[l->place[i]];
		if (text[strspn(text, " ")] && !cell_is_unknown(text))
			return l->place[i];
	}
	return NOWHERE;
}

static unsigned count_words(const char *text)
{
	unsigned count = 0;
	for (; *(text += strspn(text, SEPARATORS)); text += strcspn(text, SEPARATORS))
		count++;
	return count;
}

static unsigned long read_quantity(const struct list *l)
{
	const unsigned at = find_cell(l, "quantity", PASSED_PART);
	return at == NOWHERE || list_column(l, "kind") ? 1 : strtoul(l->parts.cell[at], NULL, 10);
}

/* A screen came and went with its computer. The other cells describe only that computer. */
static bool is_shared(const struct column *c)
{
	static const char *const fields[] = {
		"kind",
		"date",
		"donor",
		"donor_name",
		"donor_number",
		"donor_type",
		"lot",
		"agreement",
		"arrived_on",
		"retired_on",
		"origin_commune",
		"status",
		"left_on",
		"given_on",
		"sold_on",
		"lent_on",
		"returned_on",
		"recycled_on",
		"recipient",
		"public",
		"department",
		"recipient_type",
	};
	for (size_t i = 0; i < sizeof fields / sizeof *fields; i++) {
		if (!strcmp(c->is.field, fields[i]))
			return true;
	}
	return false;
}

static void select_screen(struct list *l)
{
	static char empty[1];
	for (unsigned i = 0; i < l->columns; i++) {
		const struct column *c = &l->column[i];
		if (l->place[i] >= l->csv.cells || is_shared(c))
			continue;
		const bool is_serial = !c->passed && c->holds == HOLDS_SERIAL;
		l->csv.cell[l->place[i]] =
			is_serial ? l->parts.cell[find_cell(l, "screen_serial", PASSED_PART)]
				  : empty;
	}
}

static void select_part(struct list *l)
{
	struct list_parts *p = &l->parts;
	p->is_screen = p->next++ == p->serials;
	if (p->is_screen)
		select_screen(l);
	else if (p->serials > 1)
		l->csv.cell[find_cell(l, "serial", PASSED_NOT)] =
			strtok_r(p->next == 1 ? p->serial : NULL, SEPARATORS, &p->serial);
}

void list_begin_parts(struct list *l)
{
	struct list_parts *p = &l->parts;
	memcpy(p->cell, l->csv.cell, l->csv.cells * sizeof *p->cell);
	const unsigned at = find_cell(l, "serial", PASSED_NOT);
	const unsigned long quantity = read_quantity(l);
	p->serial = at == NOWHERE ? NULL : p->cell[at];
	const bool is_divided = quantity > 1 && p->serial && count_words(p->serial) == quantity
				&& ident_is_several(p->serial);
	p->next = 0;
	p->serials = is_divided ? (unsigned)quantity : 1;
	p->has_screen = find_cell(l, "screen_serial", PASSED_PART) != NOWHERE;
	select_part(l);
}

bool list_next_part(struct list *l)
{
	struct list_parts *p = &l->parts;
	if (p->next >= p->serials + p->has_screen)
		return false;
	select_part(l);
	(void)ARRAY_MORE(p->lines.row, p->added, p->lines.room);
	p->lines.row[p->added++] = ++l->line;
	p->lines.count = p->added > p->lines.count ? p->added : p->lines.count;
	return true;
}

int list_finish_part(const struct list *l, struct fields *out, struct fault *f)
{
	if (read_quantity(l) != l->parts.serials)
		return fault_set(
			f, FAULT_INPUT,
			"the row has the quantity \"%s\", but not as many serial numbers. Write "
			"each serial number in its cell, or one row for each device",
			quote_text(l->parts.cell[find_cell(l, "quantity", PASSED_PART)]).text);
	if (!l->parts.is_screen || !out)
		return 0;
	for (size_t i = 0; i < sizeof of_screen / sizeof *of_screen; i++) {
		const unsigned at = find_cell(l, of_screen[i][0], PASSED_PART);
		if (i == 0 && fields_value(out, "serial"))
			continue;
		fields_drop(out, of_screen[i][1]);
		if (at != NOWHERE && fields_add(out, of_screen[i][1], l->parts.cell[at], f) < 0)
			return -1;
	}
	return fields_set(out, "device_type", "screen", f);
}

unsigned list_text_line(const struct list *l, unsigned line)
{
	unsigned low = 0, high = l->parts.lines.count;
	while (low < high) {
		const unsigned middle = (low + high) / 2;
		if (l->parts.lines.row[middle] <= line)
			low = middle + 1;
		else
			high = middle;
	}
	return line - low;
}
