/* Reads an Excel workbook (ECMA-376, SpreadsheetML): its sheets, and the cells of one. */
#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/workshop/files/grid.h"
#include "cli/workshop/files/workbook.h"
#include "proto/base/array.h"
#include "proto/base/character.h"
#include "proto/event/event.h"

/* --- sheets: their names are in one part, their places in another --- */

/* Keeps the id of the relation in `part`, until relation_start() finds the part. */
static int sheet_start(void *ctx, const char *name, const char **attribute, struct fault *f)
{
	struct source *s = ctx;
	if (strcmp(name, "sheet"))
		return 0;
	const char *id = part_attribute(attribute, "id"),
		   *state = part_attribute(attribute, "state");
	return sheet_add(s, part_attribute(attribute, "name"), id ? id : "",
			 state && strcmp(state, "visible"), f);
}

/* Where the parts of a workbook are. Excel puts them into xl/, but other programs need not. */
#define PART_NAME_SIZE 256
struct layout {
	char directory[PART_NAME_SIZE], book[PART_NAME_SIZE], relations[2 * PART_NAME_SIZE];
};

/* The target of a relationship is absolute, or relative to the directory. */
static void resolve_target(const char *directory, const char *target, char part[PART_NAME_SIZE])
{
	if (*target == '/' || !strncmp(target, "../", 3))
		snprintf(part, PART_NAME_SIZE, "%s", strchr(target, '/') + 1);
	else
		snprintf(part, PART_NAME_SIZE, "%.100s%.150s", directory,
			 target + (strncmp(target, "./", 2) ? 0 : 2));
}

struct sheet_search {
	struct source *source;
	struct layout layout;
};

static int relation_start(void *ctx, const char *name, const char **attribute, struct fault *f)
{
	const struct sheet_search *search = ctx;
	struct source *s = search->source;
	const char *id = part_attribute(attribute, "Id"), *to = part_attribute(attribute, "Target");
	(void)f;
	if (strcmp(name, "Relationship") || !id || !to)
		return 0;
	for (unsigned i = 0; i < s->sheets; i++) {
		char *part = s->sheet[i].part;
		if (!strcmp(part, id))
			resolve_target(search->layout.directory, to, part);
	}
	return 0;
}

/* A part that the workbook refers to by the type of a relationship. */
struct related {
	const char *type;               /* the last segment of the type's URI */
	const char *directory;
	char part[PART_NAME_SIZE];
};

static int related_start(void *ctx, const char *name, const char **attribute, struct fault *f)
{
	struct related *r = ctx;
	const char *type = part_attribute(attribute, "Type"),
		   *to = part_attribute(attribute, "Target");
	const char *segment = type ? strrchr(type, '/') : NULL;
	(void)f;
	if (!strcmp(name, "Relationship") && to && segment && !strcmp(segment + 1, r->type))
		resolve_target(r->directory, to, r->part);
	return 0;
}

static void layout_find(struct package *p, struct layout *out)
{
	struct related r = { "officeDocument", "", "xl/workbook.xml" };
	const struct xml_reader relations = { related_start, NULL, NULL, &r };
	struct fault ignored;           /* without relationships, the part has its usual name */
	if (!package_has(p, r.part))
		package_read(p, "_rels/.rels", &relations, &ignored);
	const char *slash = strrchr(r.part, '/'), *name = slash ? slash + 1 : r.part;
	memcpy(out->book, r.part, sizeof out->book);
	snprintf(out->directory, sizeof out->directory, "%.*s", (int)(name - r.part), r.part);
	snprintf(out->relations, sizeof out->relations, "%.200s_rels/%.200s.rels",
		 out->directory, name);
}

bool xlsx_is_workbook(struct package *p)
{
	struct layout l;
	layout_find(p, &l);
	/* Word and PowerPoint use the same kind of package. */
	return package_has(p, l.book) && strcmp(l.directory, "word/") && strcmp(l.directory, "ppt/");
}

int xlsx_sheets(struct package *p, struct source *s, struct fault *f)
{
	struct sheet_search search = { .source = s };
	const struct xml_reader sheets = { sheet_start, NULL, NULL, s };
	const struct xml_reader relations = { relation_start, NULL, NULL, &search };
	layout_find(p, &search.layout);
	if (package_read(p, search.layout.book, &sheets, f) < 0)
		return -1;
	return package_read(p, search.layout.relations, &relations, f);
}

/* Reads the part of that type, if there is one. Without a relationship it has its usual name. */
static int read_related(struct package *p, const char *type, const struct xml_reader *reader,
			struct fault *f)
{
	struct layout l;
	struct related r = { .type = type, .directory = l.directory };
	const struct xml_reader relations = { related_start, NULL, NULL, &r };
	layout_find(p, &l);
	snprintf(r.part, sizeof r.part, "%.200s%s.xml", l.directory, type);
	if (package_read(p, l.relations, &relations, f) < 0)
		return -1;
	return package_has(p, r.part) ? package_read(p, r.part, reader, f) : 0;
}

/* --- numbers: only the style of a cell says that one is a date, or has zeros in front --- */

/* Excel accepts 65,490 styles; lists have a few dozen. Further ones are plain numbers. */
#define STYLES_MAX 4096
#define FORMATS_MAX 512
#define NUMBER_CELL 64

/* How a number is shown: as 4E+12, as a date, or with that many digits at least. */
enum { SHOWN_POWER = -2, SHOWN_DATE = -1, SHOWN_PLAIN = 0 };

struct styles {
	bool from_1904;                  /* dates count from 1904, as on old Macintoshes */
	bool in_cells, in_fonts;
	unsigned fonts;
	/* whether text is struck out, by the number of the font and of the style */
	bool font_struck[STYLES_MAX], struck[STYLES_MAX];
	unsigned formats, count;
	struct { unsigned id; int shown; } format[FORMATS_MAX];
	int shown[STYLES_MAX];           /* by the number of the style */
};

#define DAY_SECONDS 86400.0
/* 1970-01-01 in days of Excel, which believes in a 29 February 1900 */
#define EPOCH_1900 25569
#define EPOCH_1904 24107
/* A spreadsheet keeps 15 digits of a number. */
#define DIGITS_KEPT 15

/* Built-in formats: ECMA-376 part 1, 18.8.30. */
static bool is_power_format(unsigned id)
{
	return id == 11 || id == 48;
}

static bool is_date_format(unsigned id)
{
	return (id >= 14 && id <= 17) || id == 22 || (id >= 27 && id <= 36)
	       || (id >= 50 && id <= 58);
}

/* Judges the code of a format, such as dd/mm/yyyy or 000000. What stands in quotes or brackets
 * is text. LibreOffice calls the plain format "General" or "Standard". */
static int shown_as(const char *code)
{
	const int digits = (int)strspn(code, "0");
	if (!code[digits])
		return digits;
	if (!strcmp(code, "General") || !strcmp(code, "Standard"))
		return SHOWN_PLAIN;
	for (; *code; code++) {
		const char *end = *code == '"' ? strchr(code + 1, '"')
			: *code == '[' ? strchr(code, ']') : NULL;
		if (end)
			code = end;
		else if (*code == '\\' && code[1])
			code++;
		else if (strchr("yYdD", *code))
			return SHOWN_DATE;
		else if (!strncmp(code, "E+", 2))
			return SHOWN_POWER;
	}
	return SHOWN_PLAIN;
}

static int format_shown(const struct styles *s, unsigned id)
{
	for (unsigned i = 0; i < s->formats; i++) {
		if (s->format[i].id == id)
			return s->format[i].shown;
	}
	return is_date_format(id) ? SHOWN_DATE : is_power_format(id) ? SHOWN_POWER : SHOWN_PLAIN;
}

static int styles_start(void *ctx, const char *name, const char **attribute, struct fault *f)
{
	struct styles *s = ctx;
	const char *code = part_attribute(attribute, "formatCode");
	(void)f;
	s->in_cells |= !strcmp(name, "cellXfs");
	s->in_fonts |= !strcmp(name, "fonts");
	s->fonts += s->in_fonts && !strcmp(name, "font");
	if (s->in_fonts && !strcmp(name, "strike") && s->fonts && s->fonts <= STYLES_MAX)
		s->font_struck[s->fonts - 1] = part_boolean(attribute, "val", true);
	if (!strcmp(name, "numFmt") && code && s->formats < FORMATS_MAX) {
		s->format[s->formats].id = part_number(attribute, "numFmtId", 0);
		s->format[s->formats++].shown = shown_as(code);
	}
	if (s->in_cells && !strcmp(name, "xf") && s->count < STYLES_MAX) {
		const unsigned font = part_number(attribute, "fontId", 0);
		s->struck[s->count] = font < STYLES_MAX && s->font_struck[font];
		s->shown[s->count++] = format_shown(s, part_number(attribute, "numFmtId", 0));
	}
	return 0;
}

static int styles_end(void *ctx, const char *name, struct fault *f)
{
	struct styles *s = ctx;
	(void)f;
	if (!strcmp(name, "cellXfs"))
		s->in_cells = false;
	if (!strcmp(name, "fonts"))
		s->in_fonts = false;
	return 0;
}

static int workbook_start(void *ctx, const char *name, const char **attribute, struct fault *f)
{
	struct styles *s = ctx;
	(void)f;
	/* Excel writes a second element of this name among its extensions. */
	if (!strcmp(name, "workbookPr"))
		s->from_1904 |= part_boolean(attribute, "date1904", false);
	return 0;
}

static int styles_read(struct package *p, struct styles *s, struct fault *f)
{
	const struct xml_reader styles = { styles_start, styles_end, NULL, s };
	const struct xml_reader workbook = { workbook_start, NULL, NULL, s };
	struct layout l;
	layout_find(p, &l);
	if (package_read(p, l.book, &workbook, f) < 0)
		return -1;
	return read_related(p, "styles", &styles, f);
}

static void write_date(double days, bool from_1904, char out[NUMBER_CELL])
{
	const int epoch = from_1904 ? EPOCH_1904 : EPOCH_1900;
	const int64_t ms = 1000 * llround((days - epoch) * DAY_SECONDS);
	struct civil c;
	civil_from_ms(ms, 0, &c);
	if (c.hour || c.minute || c.second)
		snprintf(out, NUMBER_CELL, "%04d-%02d-%02d %02d:%02d:%02d", c.year, c.month, c.day,
			 c.hour, c.minute, c.second);
	else
		snprintf(out, NUMBER_CELL, "%04d-%02d-%02d", c.year, c.month, c.day);
}

/* Writes 4E+12 of 4000000000000. false: the number has digits that this leaves out. */
static bool write_power(double n, char out[NUMBER_CELL])
{
	snprintf(out, NUMBER_CELL, "%.0E", n);
	for (int decimals = 1; decimals < 6 && strtod(out, NULL) != n; decimals++)
		snprintf(out, NUMBER_CELL, "%.*E", decimals, n);
	return strtod(out, NULL) == n;
}

/* Writes the number of a cell: 2026-03-12, 0012, 1234567890123. An exponent is left, so that it can
 * be refused, of a number with more digits than a spreadsheet keeps, 1.23456789012346E+17, and
 * where it shows or stores 4E+12: it does so by itself when somebody types the serial 4E12. */
static void styles_number(const struct styles *s, unsigned style, const char *number,
			  char out[NUMBER_CELL])
{
	const int shown = style < s->count ? s->shown[style] : SHOWN_PLAIN;
	char *end;
	const double n = strtod(number, &end);
	if (*end || end == number || !isfinite(n))
		snprintf(out, NUMBER_CELL, "%.*s", NUMBER_CELL - 1, number);
	else if (shown == SHOWN_DATE && n >= 1 && n < 2958466)      /* until 9999-12-31 */
		write_date(n, s->from_1904, out);
	else if ((shown == SHOWN_POWER || (n >= 1e11 && strpbrk(number, "eE")))
		 && write_power(n, out))
		return;
	else if (fabs(n) >= 1e15)
		snprintf(out, NUMBER_CELL, "%.*E", DIGITS_KEPT - 1, n);
	else if (n == floor(n))
		snprintf(out, NUMBER_CELL, "%0*.0f", shown > 0 && shown < 30 ? shown : 1, n);
	else
		snprintf(out, NUMBER_CELL, "%.*g", DIGITS_KEPT, n);
}

/* --- the cells of a sheet --- */

/* Texts that stand in several cells are kept in memory: as much as a million serials with a
 * few words each. */
#define SHARED_BYTES_MAX (64 * 1024 * 1024)
/* Eight different ones in each row of a full sheet; the place of each takes 8 bytes. */
#define SHARED_MAX (8 * GRID_ROWS_MAX)

struct shared {
	struct buffer text;             /* all texts, each ended by a NUL */
	unsigned count, room;
	struct start { uint32_t at; bool is_struck; } *start;   /* owned */
	bool in_item, in_text, in_phonetic;
};

/* Cells that are merged; a sheet says so behind all its rows. */
struct merge {
	unsigned row, column, last, columns;
};

/* More are left as they are: each row but the first seems empty there. */
#define MERGES_MAX 100000

struct reading {
	struct grid grid;
	struct merge *merge;            /* owned */
	unsigned merges, merge_room;
	bool is_second;                 /* the sheet is read again, with what is merged */
	struct shared shared;
	struct styles styles;
	struct buffer cell;             /* the text of the current cell */
	unsigned row, column;
	enum cell_type { TYPE_TEXT, TYPE_NUMBER, TYPE_SHARED, TYPE_BOOLEAN } type;
	unsigned style;
	bool in_value, in_phonetic, is_struck;
};

/* --- texts --- */

/* "_x000D_": the code of a character that XML does not have, in four digits; 0: none of it. */
static unsigned escaped(const char *at, size_t size)
{
	char digits[5] = "";
	if (size < 7 || at[0] != '_' || at[1] != 'x' || at[6] != '_')
		return 0;
	memcpy(digits, at + 2, 4);
	if (strspn(digits, "0123456789abcdefABCDEF") < 4)
		return 0;
	const unsigned code = (unsigned)strtoul(digits, NULL, 16);
	return code >= 0xd800 && code < 0xe000 ? 0 : code ? code : ' ';
}

/* Turns Excel's escapes in a text into what its cell shows. Returns the new size. */
static size_t unescape(char *text, size_t size)
{
	size_t used = 0;
	for (size_t i = 0; i < size;) {
		const unsigned code = escaped(text + i, size - i);
		if (code) {
			used += character_put(text + used, code < ' ' || code == 0x7f ? ' ' : code);
			i += 7;
		} else {
			text[used++] = text[i++];
		}
	}
	return used;
}

/* --- shared texts --- */

static int refuse_shared(struct fault *f)
{
	return fault_set(f, FAULT_INPUT, "the text in the workbook exceeds the limit of 64 MB. "
					 "Split the list");
}

static int shared_start(void *ctx, const char *name, const char **attribute, struct fault *f)
{
	struct shared *s = ctx;
	if (!strcmp(name, "si")) {
		if (s->count == SHARED_MAX)
			return fault_set(f, FAULT_INPUT,
				"the workbook has more than 8 million different texts. Split the "
				"list");
		ARRAY_MORE(s->start, s->count, s->room);
		s->start[s->count++] = (struct start){ .at = (uint32_t)s->text.used };
		s->in_item = true;
	}
	if (s->in_item && !strcmp(name, "strike"))
		s->start[s->count - 1].is_struck |= part_boolean(attribute, "val", true);
	s->in_phonetic |= !strcmp(name, "rPh");
	s->in_text = s->in_item && !s->in_phonetic && !strcmp(name, "t");
	return 0;
}

static int shared_end(void *ctx, const char *name, struct fault *f)
{
	struct shared *s = ctx;
	s->in_text = false;
	if (!strcmp(name, "rPh"))
		s->in_phonetic = false;
	if (strcmp(name, "si"))
		return 0;
	s->in_item = false;
	const size_t at = s->count ? s->start[s->count - 1].at : 0;
	if (!s->text.failed && s->text.used > at)
		s->text.used = at + unescape((char *)s->text.data + at, s->text.used - at);
	write_u8(&s->text, 0);
	return s->text.failed ? refuse_shared(f) : 0;
}

static int shared_text(void *ctx, const char *text, size_t size, struct fault *f)
{
	struct shared *s = ctx;
	if (s->in_text)
		write_bytes(&s->text, text, size);
	return s->text.failed ? refuse_shared(f) : 0;
}

static int read_shared(struct package *p, struct shared *s, struct fault *f)
{
	const struct xml_reader r = { shared_start, shared_end, shared_text, s };
	buffer_init(&s->text, SHARED_BYTES_MAX);
	return read_related(p, "sharedStrings", &r, f);
}

/* --- cells --- */

/* Reads the column of a reference such as "AB12", from 0. -1: none. */
static int column_of(const char *reference)
{
	int column = 0;
	for (; *reference >= 'A' && *reference <= 'Z' && column < 20000; reference++)
		column = column * 26 + *reference - 'A' + 1;
	return column - 1;
}

/* "B4:C6" */
static void take_merge(struct reading *r, const char *range)
{
	static const char letters[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
	const char *end = range ? strchr(range, ':') : NULL;
	if (!end || r->is_second || r->merges == MERGES_MAX)
		return;
	const unsigned long first = strtoul(range + strspn(range, letters), NULL, 10);
	const unsigned long last = strtoul(end + 1 + strspn(end + 1, letters), NULL, 10);
	const int column = column_of(range), wide = column_of(end + 1) - column + 1;
	if (column >= 0 && wide > 0 && last >= first && last <= GRID_ROWS_MAX) {
		ARRAY_MORE(r->merge, r->merges, r->merge_room);
		r->merge[r->merges++] = (struct merge){ (unsigned)first, (unsigned)column,
							(unsigned)last, (unsigned)wide };
	}
}

static int by_place(const void *a, const void *b)
{
	const struct merge *x = a, *y = b;
	if (x->row != y->row)
		return x->row < y->row ? -1 : 1;
	return x->column < y->column ? -1 : x->column > y->column;
}

/* Like !strcmp(), but inline: each tag of a sheet is compared with several short names. */
static inline bool is(const char *name, const char *wanted)
{
	for (; *wanted && *name == *wanted; wanted++)
		name++;
	return *name == *wanted;
}

static enum cell_type type_of(const char *type)
{
	if (!type || is(type, "n"))
		return TYPE_NUMBER;
	return is(type, "s") ? TYPE_SHARED : is(type, "b") ? TYPE_BOOLEAN : TYPE_TEXT;
}

static int cell_start(void *ctx, const char *name, const char **attribute, struct fault *f)
{
	struct reading *r = ctx;
	(void)f;
	if (is(name, "mergeCell"))
		take_merge(r, part_attribute(attribute, "ref"));
	if (is(name, "row")) {
		r->row = r->grid.number = part_number(attribute, "r", r->row + 1);
		r->column = 0;
		r->grid.is_hidden = part_boolean(attribute, "hidden", false);
	} else if (is(name, "c")) {
		const char *at = part_attribute(attribute, "r"),
			   *type = part_attribute(attribute, "t");
		const int column = at ? column_of(at) : -1;
		if (column >= (int)r->column)
			r->column = (unsigned)column;
		r->style = part_number(attribute, "s", 0);
		r->type = type_of(type);
		r->is_struck = r->style < r->styles.count && r->styles.struck[r->style];
		buffer_reset(&r->cell);
	} else if (is(name, "strike")) {
		r->is_struck |= part_boolean(attribute, "val", true);
	} else if (is(name, "is") || is(name, "v")) {
		/* Some programs write both a value and a text. */
		buffer_reset(&r->cell);
	}
	r->in_phonetic |= is(name, "rPh");
	r->in_value = !r->in_phonetic && (is(name, "v") || is(name, "t"));
	return 0;
}

static int cell_text(void *ctx, const char *text, size_t size, struct fault *f)
{
	struct reading *r = ctx;
	if (r->in_value)
		write_bytes(&r->cell, text, size);
	if (!r->cell.failed)
		return 0;
	return fault_set(f, FAULT_INPUT, "row %u: a cell exceeds the limit of 32,767 characters",
					 r->row);
}

/* Takes the cell that ended into the grid, as a person sees it. */
static int take_cell(struct reading *r, struct fault *f)
{
	char number[NUMBER_CELL];
	if (!r->cell.failed && r->cell.used && memchr(r->cell.data, '_', r->cell.used))
		r->cell.used = unescape((char *)r->cell.data, r->cell.used);
	write_u8(&r->cell, 0);
	const char *text = r->cell.failed ? "" : (const char *)r->cell.data;
	const struct shared *s = &r->shared;
	if (r->type == TYPE_SHARED) {
		const unsigned long i = strtoul(text, NULL, 10);
		r->is_struck |= *text && i < s->count && s->start[i].is_struck;
		text = *text && i < s->count ? (const char *)s->text.data + s->start[i].at : "";
	} else if (r->type == TYPE_BOOLEAN) {
		text = !*text ? "" : *text == '1' || !strcmp(text, "true") ? "yes" : "no";
	} else if (r->type == TYPE_NUMBER && *text) {
		styles_number(&r->styles, r->style, text, number);
		text = number;
	}
	const struct merge here = { r->row, r->column, 0, 0 };
	const struct merge *m = r->is_second
		? bsearch(&here, r->merge, r->merges, sizeof here, by_place) : NULL;
	const unsigned filled = r->grid.filled;
	const int rc = grid_cell(&r->grid, r->column++, text, strlen(text), f);
	if (r->is_struck)
		r->grid.struck += r->grid.filled - filled;
	if (m)
		grid_merge(&r->grid, here.column, text, strlen(text), m->last, m->columns);
	return rc;
}

static int cell_end(void *ctx, const char *name, struct fault *f)
{
	struct reading *r = ctx;
	r->in_value = false;
	if (is(name, "rPh"))
		r->in_phonetic = false;
	if (is(name, "c"))
		return take_cell(r, f);
	if (!is(name, "row"))
		return 0;
	return grid_row(&r->grid, 1, f);
}

static int read_cells(struct package *p, struct sheet *sheet, struct reading *r, FILE *out,
		      struct fault *f)
{
	const struct xml_reader reader = { cell_start, cell_end, cell_text, r };
	grid_open(&r->grid, sheet, out);
	int rc = package_read(p, sheet->part, &reader, f);
	if (rc < 0 || !r->merges)
		return rc;
	qsort(r->merge, r->merges, sizeof *r->merge, by_place);
	r->is_second = true;
	r->row = 0;
	grid_close(&r->grid);
	grid_open(&r->grid, sheet, out);
	if (fflush(out) != 0 || ftruncate(fileno(out), 0) < 0)
		return fault_set(f, FAULT_IO, "cannot write a temporary file: %s", strerror(errno));
	rewind(out);
	return package_read(p, sheet->part, &reader, f);
}

int xlsx_text(struct package *p, struct sheet *sheet, FILE *out, struct fault *f)
{
	struct reading *r = calloc(1, sizeof *r);
	buffer_init(&r->cell, CELL_BYTES_MAX + 1);
	int rc = read_shared(p, &r->shared, f);
	if (rc == 0)
		rc = styles_read(p, &r->styles, f);
	if (rc == 0)
		rc = read_cells(p, sheet, r, out, f);
	free(r->merge);
	free(r->shared.start);
	buffer_clear(&r->shared.text);
	buffer_clear(&r->cell);
	grid_close(&r->grid);
	free(r);
	return rc;
}
