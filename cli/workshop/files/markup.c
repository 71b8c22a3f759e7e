/* Converts the tables of HTML and SpreadsheetML to CSV, tag by tag. */
#include "cli/workshop/files/markup.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/workshop/files/grid.h"
#include "cli/workshop/files/workbook.h"

/* The rest of a longer tag is skipped. */
#define TAG_SIZE 1024
/* A sheet of Excel has no more columns. */
#define COLUMNS_MAX 16384

struct tag {
	char text[TAG_SIZE]; /* between the angle brackets */
	const char *name;    /* in text, without a slash or a prefix */
	size_t name_size;
	bool opens, closes;
};

struct reading {
	struct grid grid;
	struct buffer cell;
	unsigned column;
	unsigned rows_spanned, columns_spanned; /* besides the cell's own */
	bool in_cell, in_note, is_date, is_struck;
};

bool markup_has_table(struct span text)
{
	const char *at = (const char *)text.data;
	const char *end = at + (text.size < MARKUP_HEAD_BYTES ? text.size : MARKUP_HEAD_BYTES);
	at += end - at >= 3 && !memcmp(at, "\xef\xbb\xbf", 3) ? 3 : 0;
	while (at < end && isspace((unsigned char)*at))
		at++;
	if (at == end || *at != '<')
		return false;
	for (; end - at > 7; at++) {
		if ((*at == '<' || *at == ':') && !strncasecmp(at + 1, "table", 5)
		    && (at[6] == '>' || isspace((unsigned char)at[6])))
			return true;
	}
	return false;
}

/* --- tags and text --- */

/* Reads to the end of a tag or comment, whose first bracket has been read. */
static bool read_tag(FILE *in, struct tag *t)
{
	size_t size = 0;
	int c, last = 0, before = 0, quote = 0;
	for (; (c = getc(in)) != EOF; before = last, last = c) {
		const bool is_comment = size >= 3 && !memcmp(t->text, "!--", 3);
		if (c == '>' && (is_comment ? last == '-' && before == '-' : !quote))
			break;
		if (c == quote)
			quote = 0;
		else if (!quote && last == '=' && (c == '"' || c == '\''))
			quote = c;
		if (size < TAG_SIZE - 1)
			t->text[size++] = (char)c;
	}
	t->text[size] = '\0';
	t->opens = t->text[0] != '/';
	t->closes = !t->opens || last == '/';
	t->name = t->text + !t->opens;
	const size_t prefix = strcspn(t->name, ": \t\r\n/");
	t->name += t->name[prefix] == ':' ? prefix + 1 : 0;
	t->name_size = strcspn(t->name, " \t\r\n/");
	return c != EOF;
}

/* Reads the next tag, and appends the text before it to `text`, which may be NULL. */
static bool next_tag(FILE *in, struct buffer *text, struct tag *t)
{
	int c;
	while ((c = getc(in)) != EOF && c != '<') {
		if (text && c)
			write_u8(text, (uint8_t)c);
	}
	return c != EOF && read_tag(in, t);
}

static bool is(const struct tag *t, const char *name)
{
	return t->name_size == strlen(name) && !strncasecmp(t->name, name, t->name_size);
}

/* Returns the rest of the tag from the value of an attribute on; "" if the tag lacks it. */
static const char *attribute(const struct tag *t, const char *name)
{
	const size_t size = strlen(name);
	for (const char *at = t->name + t->name_size; *at; at++) {
		if (strchr(": \t\r\n", *at) && !strncasecmp(at + 1, name, size)
		    && at[size + 1] == '=')
			return at + size + 2 + strspn(at + size + 2, "\"'");
	}
	return "";
}

static unsigned number_of(const struct tag *t, const char *name, unsigned most)
{
	const unsigned long n = strtoul(attribute(t, name), NULL, 10);
	return n < most ? (unsigned)n : most;
}

/* Returns the character of the reference at `at`, such as "&#233;", and sets its length. */
static unsigned parse_reference(const char *at, size_t *size)
{
	static const struct {
		const char *name;
		unsigned code;
	} named[] = {
		{ "&amp;", '&' },     { "&lt;", '<' },      { "&gt;", '>' },
		{ "&quot;", '"' },    { "&apos;", '\'' },   { "&nbsp;", ' ' },
		{ "&deg;", 0xb0 },    { "&agrave;", 0xe0 }, { "&acirc;", 0xe2 },
		{ "&ccedil;", 0xe7 }, { "&egrave;", 0xe8 }, { "&eacute;", 0xe9 },
		{ "&ecirc;", 0xea },  { "&icirc;", 0xee },  { "&ocirc;", 0xf4 },
		{ "&ucirc;", 0xfb },  { "&Eacute;", 0xc9 }, { "&rsquo;", '\'' },
		{ "&euro;", 0x20ac },
	};
	char *end;
	for (size_t i = 0; i < sizeof named / sizeof *named; i++) {
		*size = strlen(named[i].name);
		if (!strncmp(at, named[i].name, *size))
			return named[i].code;
	}
	if (at[1] != '#')
		return 0;
	const bool is_hex = at[2] == 'x' || at[2] == 'X';
	const unsigned long code = strtoul(at + 2 + is_hex, &end, is_hex ? 16 : 10);
	*size = (size_t)(end + 1 - at);
	if (*end != ';' || code > 0xffff || (code >= 0xd800 && code < 0xe000))
		return 0;
	return code == 0xa0 ? ' ' : (unsigned)code;
}

/* Replaces references and collapses white space in place, as a browser does. Returns the size. */
static size_t decode(char *text)
{
	size_t used = 0, size;
	for (const char *at = text; *at; at += size) {
		const unsigned code = *at == '&' ? parse_reference(at, &size) : 0;
		size = code ? size : 1;
		if (code > ' ')
			used += grid_put_character(text + used, code);
		else if (!code && (unsigned char)*at > ' ')
			text[used++] = *at;
		else if (used && text[used - 1] != ' ')
			text[used++] = ' ';
	}
	used -= used && text[used - 1] == ' ';
	text[used] = '\0';
	return used;
}

/* --- cells and rows. HTML may omit their end tags. --- */

static int end_cell(struct reading *r, struct fault *f)
{
	if (!r->in_cell)
		return 0;
	r->in_cell = false;
	write_u8(&r->cell, 0);
	if (r->cell.failed)
		return fault_set(f, FAULT_INPUT,
				 "row %u: a cell exceeds the limit of 32,767 characters",
				 r->grid.number);
	char *text = (char *)r->cell.data;
	size_t size = decode(text);
	/* SpreadsheetML writes a date as 2026-03-12T00:00:00.000. */
	if (r->is_date && size >= 19) {
		size = strncmp(text + 11, "00:00:00", 8) ? 19 : 10;
		text[10] = ' ';
	}
	const unsigned filled = r->grid.filled;
	const int rc = grid_cell(&r->grid, r->column, text, size, f);
	r->grid.struck += r->is_struck ? r->grid.filled - filled : 0;
	if (r->rows_spanned)
		grid_merge(&r->grid, r->column, text, size, r->grid.number + r->rows_spanned,
			   r->columns_spanned + 1);
	r->column += r->column < COLUMNS_MAX ? r->columns_spanned + 1 : 0;
	return rc;
}

static void begin_cell(struct reading *r, const struct tag *t)
{
	const unsigned index = number_of(t, "Index", COLUMNS_MAX);
	const unsigned columns = number_of(t, "colspan", COLUMNS_MAX);
	const unsigned rows = number_of(t, "rowspan", GRID_ROWS_MAX);
	if (index > r->column)
		r->column = index - 1;
	while (grid_is_covered(&r->grid, r->column))
		r->column++;
	r->columns_spanned = columns ? columns - 1 : number_of(t, "MergeAcross", COLUMNS_MAX);
	r->rows_spanned = rows ? rows - 1 : number_of(t, "MergeDown", GRID_ROWS_MAX);
	r->in_cell = true;
	r->in_note = r->is_date = r->is_struck = false;
	buffer_reset(&r->cell);
}

static int end_row(struct reading *r, struct fault *f)
{
	const int rc = end_cell(r, f);
	r->column = 0;
	return rc < 0 ? -1 : grid_row(&r->grid, 1, f);
}

static int take_tag(struct reading *r, const struct tag *t, struct fault *f)
{
	if (is(t, "tr") || is(t, "row") || is(t, "table")) {
		const int rc = end_row(r, f);
		const unsigned index = number_of(t, "Index", GRID_ROWS_MAX);
		if (t->opens && !is(t, "table"))
			r->grid.number = index > r->grid.number ? index : r->grid.number + 1;
		r->grid.is_hidden = is(t, "row") && *attribute(t, "Hidden") == '1';
		return rc;
	}
	if (is(t, "td") || is(t, "th") || is(t, "cell")) {
		if (end_cell(r, f) < 0)
			return -1;
		if (t->opens)
			begin_cell(r, t);
	} else if (is(t, "comment") || is(t, "script") || is(t, "style")) {
		r->in_note = !t->closes;
	} else if (r->in_cell && (is(t, "br") || is(t, "p") || is(t, "div"))) {
		write_u8(&r->cell, ' ');
	}
	r->is_date |= is(t, "data") && !strncmp(attribute(t, "Type"), "DateTime", 8);
	r->is_struck |= is(t, "s") || is(t, "del") || is(t, "strike")
			|| strstr(t->text, "line-through");
	return 0;
}

static int restart(FILE *in, struct fault *f)
{
	if (fseek(in, 0, SEEK_SET) == 0)
		return 0;
	return fault_set(f, FAULT_IO, "cannot read the file: %s", strerror(errno));
}

int markup_sheets(FILE *in, struct source *s, struct fault *f)
{
	char name[SHEET_NAME_MAX];
	struct tag t = { .name_size = 0 };
	if (restart(in, f) < 0)
		return -1;
	while (next_tag(in, NULL, &t)) {
		if (!t.opens || !is(&t, "worksheet"))
			continue;
		const char *value = attribute(&t, "Name");
		snprintf(name, sizeof name, "%.*s", (int)strcspn(value, "\""), value);
		decode(name);
		if (sheet_add(s, name, "", false, f) < 0)
			return -1;
	}
	return s->sheets ? 0 : sheet_add(s, "", "", false, f);
}

int markup_text(FILE *in, unsigned number, struct sheet *sheet, FILE *out, struct fault *f)
{
	struct reading r = { .column = 0 };
	struct tag t = { .name_size = 0 };
	unsigned begun = 0; /* worksheets so far; HTML has none */
	int rc = restart(in, f);
	grid_open(&r.grid, sheet, out);
	buffer_init(&r.cell, CELL_BYTES_MAX + 1);
	while (rc == 0 && next_tag(in, r.in_cell && !r.in_note ? &r.cell : NULL, &t)) {
		begun += t.opens && is(&t, "worksheet");
		if (!begun || begun == number + 1)
			rc = take_tag(&r, &t, f);
	}
	if (rc == 0)
		rc = end_row(&r, f);
	buffer_clear(&r.cell);
	grid_close(&r.grid);
	return rc;
}
