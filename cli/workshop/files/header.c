/* Finds the row with the titles: not always the first one. */
#include "cli/workshop/files/header.h"

#include "cli/core/output/messages.h"
#include "cli/core/output/text.h"

#include <stdlib.h>
#include <string.h>

/* A list with the column `kind` comes from a program that knows the fields. */
static bool is_typed(const struct header *h)
{
	for (unsigned i = 0; i < h->cells; i++) {
		if (h->title[i] && !strcmp(h->title[i], "kind"))
			return false;
	}
	return true;
}

/* In Win32_ComputerSystemProduct, as PowerShell and wmic export it, "Name" is the model. */
static bool is_product_name(const struct header *h, const char *title)
{
	for (unsigned i = 0; !strcmp(title, "Name") && i < h->cells; i++) {
		if (h->title[i] && !strcmp(h->title[i], "IdentifyingNumber"))
			return true;
	}
	return false;
}

/* Returns the field that the mapping gives to a column, or NULL. "Date #2" names the second column
 * with the title "Date", and overrides a line about all of them. */
static const char *find_mapped(const struct header *h, const struct map *map, unsigned i)
{
	const char *field = NULL;
	char numbered[TEXT_MAX + 16];
	unsigned number = 1;
	for (unsigned k = 0; map->column.count && k < i; k++)
		number += title_equal(h->title[k], h->title[i]);
	snprintf(numbered, sizeof numbered, "%.*s #%u", TEXT_MAX, h->title[i], number);
	for (unsigned k = 0; k < map->column.count; k++) {
		const struct field *line = &map->column.at[k];
		if (strstr(line->name, " #") && title_equal(line->name, numbered))
			return line->value;
		if (!field && title_equal(line->name, h->title[i]))
			field = line->value;
	}
	return field;
}

bool header_title(const struct header *h, const struct map *map, unsigned i, struct meaning *out)
{
	const char *title = h->title[i], *field = find_mapped(h, map, i);
	if (field) {
		*out = (struct meaning){ .how = HOW_PLAIN, .is_mapped = true };
		if (!map->subject && !strcmp(field, MAP_NOTE))
			out->how = HOW_NOTE;
		else if (strcmp(field, "-") != 0)
			snprintf(out->field, sizeof out->field, "%s", field);
		out->how = !map->subject && list_is_part_field(field) ? HOW_PART : out->how;
		return true;
	}
	if (map->subject)
		return map->subject->find_title(title, out);
	if (is_typed(h))
		return title_find_typed(is_product_name(h, title) ? "model" : title, out);
	const bool known = title_find(title, out);
	out->exact |= title_is_identifier(title);
	return known;
}

void header_clear(struct header *h)
{
	for (unsigned i = 0; i < h->cells; i++)
		free(h->title[i]);
	*h = (struct header){ .known = 0 };
}

/* Copies the titles of a row, without blanks around them; where it has none, those of the row
 * above, if it is given. */
static void take_titles(struct header *h, const struct csv *c, const struct header *above)
{
	*h = (struct header){ .separator = c->separator, .line = c->row_line,
			      .first = above ? above->line : c->row_line };
	const unsigned cells = above && above->cells > c->cells ? above->cells : c->cells;
	for (; h->cells < cells; h->cells++) {
		const char *text = h->cells < c->cells ? c->cell[h->cells] : "";
		text += strspn(text, " ");
		if (!*text && above && h->cells < above->cells)
			text = above->title[h->cells];
		size_t size = strlen(text);
		while (size && text[size - 1] == ' ')
			size--;
		h->title[h->cells] = strndup(text, size);
	}
}

void header_take(struct header *out, const struct csv *c)
{
	take_titles(out, c, NULL);
}

/* A title counts twice when it is the name of a field, so that of two header rows in two
 * languages the exact one is taken. */
static void count_titles(struct header *h, const struct map *map)
{
	struct meaning is;
	for (unsigned i = 0; i < h->cells; i++) {
		if (*h->title[i] && header_title(h, map, i, &is))
			h->known += 4 + is.exact;
	}
}

static void take_better(struct header *best, struct header *other)
{
	/* Each row of a single column may end with a separator, which the title does not show. */
	const bool is_divided = other->known && other->known == best->known && best->cells == 1
				&& other->cells > 1 && other->first == best->first
				&& other->line == best->line;
	if (other->known > best->known || is_divided) {
		struct header before = *best;
		*best = *other;
		*other = before;
	}
}

/* Looks at the first rows as that separator divides them. */
static int header_look(struct csv *c, char separator, const struct map *map, struct header *best,
		       struct fault *f)
{
	struct header above = { .known = 0 };
	int rc = csv_again(c, separator, f);
	for (unsigned i = 0; rc == 0 && i < HEADER_ROWS; i++) {
		struct header one = { .known = 0 }, both = { .known = 0 };
		const int got = csv_next(c, f);
		if (got == 0)
			break;
		if (got < 0 && f->code == FAULT_INPUT)
			continue;
		rc = got < 0 ? -1 : 0;
		if (rc == 0)
			take_titles(&one, c, NULL);
		if (rc == 0 && above.cells)
			take_titles(&both, c, &above);
		header_clear(&above);
		if (rc == 0)
			take_titles(&above, c, NULL);
		count_titles(&one, map);
		count_titles(&both, map);
		take_better(best, &one);
		take_better(best, &both);
		header_clear(&one);
		header_clear(&both);
	}
	header_clear(&above);
	return rc;
}

static const char separators[] = HEADER_SEPARATORS;

int header_find(struct csv *c, char separator, const struct map *map, struct header *out,
		struct fault *f)
{
	const char given[] = { separator, '\0' };
	*out = (struct header){ .known = 0 };
	for (const char *s = separator ? given : separators; *s; s++) {
		if (header_look(c, *s, map, out, f) < 0)
			return -1;
	}
	/* A row that one of the separators could not divide is no error of the list. */
	f->code = FAULT_NONE;
	return 0;
}

/* --- why there is none --- */

/* What the first rows look like, as one separator divides them. */
struct sight {
	unsigned wide;           /* rows of several cells */
	unsigned talk;           /* rows of one cell, with several words */
	unsigned line;           /* of the first wide row, if it may be one of titles; else 0 */
	char titles[160];        /* what that row says */
	struct fault bad;        /* the first row that cannot be divided so */
};

static void take_sight(struct csv *c, struct sight *s)
{
	unsigned filled = 0;
	bool has_digit = false;
	char titles[sizeof s->titles] = "";
	for (unsigned i = 0; i < c->cells; i++) {
		const char *cell = c->cell[i] + strspn(c->cell[i], " ");
		const size_t used = strlen(titles);
		has_digit |= strpbrk(cell, "0123456789") != NULL;
		if (*cell && used < sizeof titles / 2)
			snprintf(titles + used, sizeof titles - used, "%s\"%s\"", used ? ", " : "",
				 quote_text(cell).text);
		filled += *cell != '\0';
	}
	s->talk += filled == 1 && strchr(c->cell[0] + strspn(c->cell[0], " "), ' ');
	if (filled > 1 && !s->wide++ && !has_digit) {
		s->line = c->row_line;
		memcpy(s->titles, titles, sizeof titles);
	}
}

int header_refuse(struct csv *c, char separator, struct fault *f)
{
	const char given[] = { separator, '\0' };
	struct sight best = { .wide = 0 };
	for (const char *s = separator ? given : separators; *s; s++) {
		struct sight one = { .wide = 0 };
		int got = csv_again(c, *s, f) < 0 ? 0 : 1;
		for (unsigned i = 0; got && i < HEADER_ROWS; i++) {
			got = csv_next(c, f);
			if (got > 0)
				take_sight(c, &one);
			else if (got < 0 && c->cells == CSV_COLUMNS_MAX)
				return fault_prefix(f, "line %u", c->row_line);
			else if (got < 0 && !one.bad.code) {
				one.bad = *f;
				fault_prefix(&one.bad, "line %u", c->row_line);
			}
		}
		if (s == given || *s == *separators || one.wide > best.wide
		    || (best.bad.code && !one.bad.code && one.wide == best.wide))
			best = one;
	}
	/* Most lines of a table have several cells. The rules of CSV explain no other text. */
	if (best.talk > 2 * best.wide)
		return fault_set(f, FAULT_INPUT, MESSAGE_NOT_A_LIST);
	if (best.line)
		return fault_set(f, FAULT_INPUT, MESSAGE_NO_KNOWN_COLUMN, best.line, best.titles);
	if (best.bad.code)
		return fault_take(f, best.bad.code, best.bad.text, best.bad.parts);
	if (best.talk > best.wide)
		return fault_set(f, FAULT_INPUT, MESSAGE_NOT_A_LIST);
	return fault_set(f, FAULT_INPUT, "there is no header row with known column titles, such as "
					 "\"N° de série\" or \"serial\", \"Marque\" or \"maker\", "
					 "\"Date de collecte\" or \"date\"");
}
