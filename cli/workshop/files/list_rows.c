/* From the rows of a list to the fields of events; rows that are none are passed over. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/files/header.h"
#include "proto/ident/ident.h"

const char *list_text(const struct list *l, unsigned column)
{
	return l->place[column] < l->csv.cells ? l->csv.cell[l->place[column]] : "";
}

static bool is_blank(const char *text)
{
	return !text[strspn(text, " ")];
}

static bool is_ascii(const char *text)
{
	while (*text && (unsigned char)*text < 0x80)
		text++;
	return !*text;
}

static bool row_is_empty(const struct list *l)
{
	for (unsigned i = 0; i < l->csv.cells; i++) {
		if (!is_blank(l->csv.cell[i]))
			return false;
	}
	return true;
}

/* True if the list has serial numbers and dates of arrival, and this row has no such date. */
static bool lacks_arrival(const struct list *l)
{
	const struct column *date = list_column(l, "arrived_on");
	date = date ? date : list_column(l, "date");
	return date && !list_fixed(l, "date") && list_column(l, "serial")
	       && is_blank(list_text(l, (unsigned)(date - l->column)));
}

/* True for an unticked box, and for what formulas make of empty cells. */
static bool is_preset(const char *text)
{
	return !text[strspn(text, "0,. ")] || cell_is_error(text)
	       || cell_answer("is_reset", text) == ANSWER_NO
	       || !strcmp(cell_word("status", text), "stock");
}

/* A row that was prepared for a later device has only its number, and cells that are preset. */
static bool row_is_prepared(const struct list *l)
{
	unsigned numbers = 0, tags = 0;
	for (unsigned i = 0; i < l->columns; i++) {
		const struct column *c = &l->column[i];
		if ((c->holds == HOLDS_SERIAL || !strcmp(c->is.field, "imei"))
		    && !is_blank(list_text(l, i)))
			return false;
	}
	for (unsigned i = 0; i < l->columns; i++) {
		const struct column *c = &l->column[i];
		const char *text = list_text(l, i);
		if (c->holds == HOLDS_IDENTIFIER)
			tags += !is_blank(text);
		else if (is_preset(text))
			continue;
		else if (c->passed && strlen(text) <= 5 && !text[strspn(text, "0123456789")])
			numbers++;
		else
			return false;
	}
	return l->csv.cells <= l->width && numbers <= 1
	       && (!tags || (tags == 1 && lacks_arrival(l)));
}

/* "Total", "TOTAL : 12" */
static bool is_total(const char *text)
{
	static const char *const words[] = {
		"total", "totaux", "sous-total", "total general", "somme", "nombre", "nombre total",
		"subtotal", "grand total", "sum", "count",
	};
	char first[32];
	snprintf(first, sizeof first, "%.*s", (int)strcspn(text, ":=0123456789"), text);
	for (unsigned i = 0; !is_blank(first) && i < sizeof words / sizeof *words; i++) {
		if (title_equal(first, words[i]))
			return true;
	}
	return false;
}

/* A row that says "total" and nothing of a device: its other cells are numbers. */
static bool row_is_total(const struct list *l)
{
	bool says_total = false;
	for (unsigned i = 0; i < l->csv.cells; i++) {
		const char *text = l->csv.cell[i];
		if (is_total(text))
			says_total = true;
		else if (text[strspn(text, "0123456789., ")] || strlen(text) > 12)
			return false;
	}
	return says_total;
}

/* The titles again, as on each page of a printed list, or below them in a second language. */
static bool row_is_titles(const struct list *l)
{
	const bool is_first = l->rows + l->empty + l->totals + l->titles == 0 && !l->map->subject;
	struct meaning is;
	unsigned known = 0;
	for (unsigned i = 0; i < l->columns; i++) {
		const char *text = list_text(l, i);
		if (is_blank(text))
			continue;
		if (!title_equal(text, l->column[i].title) && !(is_first && title_find(text, &is)))
			return false;
		known++;
	}
	return known > 1;
}

/* Rows of devices have digits, and titles hardly ever: a million rows are passed by that. */
static unsigned words_alone(const struct list *l)
{
	unsigned words = 0;
	for (unsigned i = 0; i < l->csv.cells; i++) {
		if (strpbrk(l->csv.cell[i], "0123456789"))
			return 0;
		words += !is_blank(l->csv.cell[i]);
	}
	return words;
}

/* Whether a further table begins here: most cells are titles, and one of them names devices. Its
 * columns are taken. */
static int begin_table(struct list *l, struct fault *f)
{
	struct header h = { .known = 0 };
	struct meaning is;
	unsigned known = 0;
	bool names = false;
	const unsigned words = words_alone(l);
	if (words > 1)
		header_take(&h, &l->csv);
	int rc = 0;
	for (unsigned i = 0; i < h.cells; i++) {
		if (!*h.title[i] || !header_title(&h, l->map, i, &is))
			continue;
		const enum holds holds = cell_holds(is.field);
		known++;
		names |= holds == HOLDS_SERIAL || holds == HOLDS_IDENTIFIER;
	}
	const bool begins = names && known > 1 && 2 * known > words;
	if (begins)
		rc = list_take_titles(l, &h, f);
	header_clear(&h);
	return rc < 0 ? -1 : begins;
}

/* Whether the row is the headline of a further table: "ÉCRANS", and titles below. If it is, the
 * titles are taken, too. */
static int skip_headline(struct list *l, struct fault *f)
{
	const uint64_t at = l->csv.row_at;
	const unsigned line = l->csv.row_line;
	struct fault ignored;
	int rc;
	if (l->width < 3 || words_alone(l) != 1)
		return 0;
	do
		rc = csv_next(&l->csv, &ignored);
	while (rc > 0 && row_is_empty(l));
	if (rc > 0 && (rc = row_is_titles(l) ? 1 : begin_table(l, f)) != 0)
		return rc;
	rc = csv_back(&l->csv, at, line, f);
	return rc < 0 || csv_next(&l->csv, f) < 0 ? -1 : 0;
}

static int refuse_width(const struct list *l, struct fault *f)
{
	return fault_set(f, FAULT_INPUT, "the row has %u cells, but the header has %u columns "
					 "(separator '%c')",
			 l->csv.cells, l->width, l->separator);
}

/* Whether a row with fewer cells than titles lacks a cell in the middle, and not at its end. */
static bool is_shifted(const struct list *l)
{
	for (unsigned i = 0; i < l->columns; i++) {
		const struct column *c = &l->column[i];
		const char *text = list_text(l, i);
		/* Some programs end each line with a separator. Excel never writes the first rows
		 * shorter than the titles. */
		if (l->place[i] == l->width - 1 && !*c->title && !l->has_full_row
		    && !*l->csv.cell[l->csv.cells - 1])
			return true;
		if (!c->passed && c->holds == HOLDS_SERIAL && !strpbrk(text, "0123456789")
		    && strpbrk(text, "aeiouyAEIOUY")
		    && !ident_of(TRAC__IDENTIFIER_KIND__SERIAL, text, "").junk)
			return true;
	}
	return false;
}

static int check_width(struct list *l, struct fault *f)
{
	l->has_full_row |= l->csv.cells >= l->width;
	for (unsigned i = l->width; i < l->csv.cells; i++) {
		if (!is_blank(l->csv.cell[i]))
			return refuse_width(l, f);
	}
	/* Excel leaves out empty cells at the end of a row, so these may be missing when nothing is
	 * recorded of them; any other may stand in the wrong column */
	for (unsigned i = 0; !l->source.workbook && i < l->columns; i++) {
		if (l->place[i] != NOWHERE && l->place[i] >= l->csv.cells && !l->column[i].passed
		    && !l->column[i].may_be_empty)
			return refuse_width(l, f);
	}
	if (!l->source.workbook && l->csv.cells < l->width && is_shifted(l))
		return fault_set(f, FAULT_INPUT, "the row has fewer cells than the header, and its "
						 "values seem to be in the wrong columns. If the "
						 "header names a column that the rows do not have, "
						 "remove that title, and import the list again");
	return 0;
}

/* A quote that is never closed may swallow the next rows into a cell of remarks. */
static int check_swallowed(struct list *l, struct fault *f)
{
	for (unsigned i = 0; l->csv.line > l->csv.row_line && i < l->csv.cells; i++) {
		unsigned marks = 0;
		for (const char *at = l->csv.cell[i]; *at; at++)
			marks += *at == l->separator;
		if (l->width <= 2 || marks + 1 < l->width)
			continue;
		if (csv_divide(&l->csv, f) < 0)
			return -1;
		return fault_set(f, FAULT_INPUT, "the cell in column %u seems to contain a whole "
						 "row. Check for a missing closing quote", i + 1);
	}
	return 0;
}

static bool is_empty(const struct list *l, unsigned column)
{
	return l->place[column] != NOWHERE && !l->column[column].passed
	       && is_blank(list_text(l, column));
}

/* Whether each row has the field. A list with the names of fields comes from a program, which
 * merges no cells. */
static bool is_needed(const struct column *c)
{
	return !strcmp(c->is.field, "kind") || !strcmp(c->is.field, "date")
	       || (!c->is.exact && !strcmp(c->is.field, "maker"));
}

static bool lacks_needed(const struct list *l)
{
	for (unsigned i = 0; i < l->columns; i++) {
		if (is_empty(l, i) && is_needed(&l->column[i]) && !l->column[i].may_be_empty)
			return true;
	}
	return false;
}

/* The first row of merged cells has their value, and the others are empty. */
static int check_merged(const struct list *l, struct fault *f)
{
	char empty[300] = "";
	if (!lacks_needed(l))
		return 0;
	for (unsigned i = 0; i < l->columns; i++) {
		const size_t used = strlen(empty);
		if (is_empty(l, i))
			snprintf(empty + used, sizeof empty - used, "%s%.60s", used ? ", " : "",
				 l->column[i].title);
	}
	return fault_set(f, FAULT_INPUT, "this row has no value in these columns: %s. If the cells "
					 "are merged, only their first row has the value; copy the "
					 "value into each row", empty);
}

/* Keeps the first values of a column, to show how it was understood. */
static void keep_sample(struct column *c, const char *value)
{
	if (c->samples < SAMPLES && *value)
		c->sample[c->samples++] = quote_text(value);
}

/* Notes that a row has a serial in this column, and another one in that which is recorded. */
static void see_other(const struct list *l, struct column *c, const char *text)
{
	char both[TEXT_MAX + 1];
	for (unsigned i = 0; c->passed == PASSED_TWICE && !c->other_line && i < l->columns; i++) {
		const char *first = list_text(l, i);
		if (l->column[i].passed || strcmp(l->column[i].is.field, "serial")
		    || strcmp(c->is.field, "serial") || title_equal(first, text))
			continue;
		snprintf(both, sizeof both, "%.60s %.60s", first, text);
		if (!strchr(text, ' ') && ident_is_several(both))
			c->other_line = l->csv.row_line;
	}
}

/* Replaces a ditto mark by the cell above, except in a column of identifiers. */
static const char *resolve_ditto(struct column *c, const char *text)
{
	const bool is_identifier = c->holds == HOLDS_SERIAL || c->holds == HOLDS_IDENTIFIER;
	const size_t size = strlen(text);
	if (is_identifier)
		return text;
	if (size && cell_is_ditto(text))
		return c->last;
	memcpy(c->last, size < sizeof c->last ? text : "", size < sizeof c->last ? size + 1 : 1);
	return text;
}

void list_leave_out(const struct list *l, struct column *c, const char *text)
{
	if (c->unread++)
		return;
	c->unread_line = l->csv.row_line;
	c->unread_text = quote_text(text);
}

static bool is_serial_or_imei(const struct column *c)
{
	return !c->passed && (!strcmp(c->is.field, "serial") || !strcmp(c->is.field, "imei"));
}

/* True if another column than `except` has a usable serial number or IMEI. */
static bool has_other_identifier(const struct list *l, const struct column *except)
{
	for (unsigned i = 0; i < l->columns; i++) {
		const struct column *c = &l->column[i];
		char copy[TEXT_MAX + 1];
		snprintf(copy, sizeof copy, "%s", list_text(l, i));
		if (c != except && is_serial_or_imei(c) && cell_identifies(c, cell_text(c, copy)))
			return true;
	}
	return false;
}

/* `value` is NULL if the cell was refused. Two serial numbers in one cell are two devices. */
static bool is_unusable(const struct column *c, const char *text, const char *value)
{
	const int kind = word_value(&trac__identifier_kind__descriptor, c->is.field);
	if (kind == TRAC__IDENTIFIER_KIND__MAC || kind == TRAC__IDENTIFIER_KIND__UUID)
		return !value || ident_form_refusal((Trac__IdentifierKind)kind, text)
		       || ident_of((Trac__IdentifierKind)kind, text, "").junk;
	return is_serial_or_imei(c) && !cell_identifies(c, text)
	       && (c->holds != HOLDS_SERIAL || (!value && !ident_is_several(text)));
}

/* An unusable identifier is left out if the row has a usable serial number or IMEI. */
static const char *leave_out_identifier(const struct list *l, struct column *c, const char *text,
					const char *value)
{
	if (!*text || c->passed || cell_is_unknown(text) || !is_unusable(c, text, value)
	    || !has_other_identifier(l, c))
		return value;
	list_leave_out(l, c, text);
	return "";
}

/* An optional cell that cannot be read is left out, and counted for its column. */
static const char *leave_out_unread(const struct list *l, struct column *c, const char *text,
				    const char *value)
{
	if (c->holds == HOLDS_SERIAL || c->holds == HOLDS_IDENTIFIER)
		return leave_out_identifier(l, c, text, value);
	if (c->passed == PASSED_LOCK && *text && cell_answer("is_locked", text) == ANSWER_UNCLEAR)
		list_leave_out(l, c, text);
	if (!c->optional_in || c->passed || (value && cell_is_accepted(c, value)))
		return value;
	list_leave_out(l, c, text);
	return "";
}

static int take_cell(struct list *l, unsigned i, struct fields *out, struct fault *f)
{
	struct column *c = &l->column[i];
	char room[CELL_VALUE_SIZE], none[] = "";
	char *cell = l->place[i] < l->csv.cells ? l->csv.cell[l->place[i]] : none;
	const char *text = resolve_ditto(c, cell_text(c, cell));
	if (!l->is_read && l->place[i] != NOWHERE) {
		c->rows++;
		cell_see(c, text, l->csv.row_line);
		see_other(l, c, text);
		if (*l->source.encoding && !*l->accented.text && !is_ascii(text))
			l->accented = quote_text(text);
	}
	const bool failed = cell_is_error(text);
	const char *value = c->passed || failed ? text : cell_value(c, text, room, f);
	if (!failed)
		value = leave_out_unread(l, c, text, value);
	/* the first reading does not know the order of day and month yet */
	if (value && (!l->is_read || c->holds == HOLDS_DATE) && !failed)
		keep_sample(c, *value && strcmp(c->is.field, "status") != 0
			       && strcmp(c->is.field, "wipe_result") != 0 ? value : text);
	if (!value || c->passed)
		return value ? 0 : -1;
	return *value && out ? fields_add(out, c->is.field, value, f) : 0;
}

/* Takes the maker from the first word of the model. */
static int take_maker(const struct list *l, struct fields *out, struct fault *f)
{
	const char *model = l->maker_in->last;
	char first[32];
	model += strspn(model, " ");
	snprintf(first, sizeof first, "%.*s", (int)strcspn(model, " "), model);
	const char *maker = cell_word("maker", first);
	return maker == first ? 0 : fields_add(out, "maker", maker, f);
}

/* Whose number of an inventory it is. */
static int take_owner(const struct list *l, struct fields *out, struct fault *f)
{
	char room[CELL_VALUE_SIZE];
	const char *donor = fields_value(out, "donor");
	if (!l->donor_owns || !fields_value(out, "asset_tag") || !donor
	    || !*donor_read_number(donor, room))
		return 0;
	return fields_add(out, "scope", room, f);
}

static void note_filled_columns(struct list *l)
{
	uint64_t filled[CSV_COLUMNS_MAX / 64] = { 0 };
	for (unsigned i = 0; i < l->columns; i++)
		filled[i / 64] |= (uint64_t)!is_blank(list_text(l, i)) << i % 64;
	for (unsigned i = 0; i < l->columns; i++) {
		for (unsigned k = 0; filled[i / 64] >> i % 64 & 1 && 64 * k < l->columns; k++)
			l->column[i].filled_with[k] |= filled[k];
	}
}

/* Takes all cells, also of a row that is refused: a person may mend the rest. */
static int take_row(struct list *l, struct fields *out, struct fault *f)
{
	struct fault why = { .code = FAULT_NONE };
	if (!l->is_read)
		note_filled_columns(l);
	if (check_width(l, f) < 0 || check_swallowed(l, f) < 0)
		return -1;
	int rc = l->parts.is_screen ? 0 : check_merged(l, f);
	for (unsigned i = 0; i < l->columns; i++) {
		if (take_cell(l, i, out, rc < 0 ? &why : f) < 0)
			rc = -1;
	}
	if (out && l->maker_in && take_maker(l, out, &why) < 0)
		return fault_take(f, why.code, why.text, why.parts);
	for (unsigned i = 0; out && !l->omits_fixed && i < l->fixed.count; i++) {
		/* One answer for all rows never overrides what a row states about a wipe. */
		const struct column *own = list_column(l, l->fixed.at[i].name);
		if (own
		    && (!strcmp(own->is.field, "result")
			|| (own->may_be_empty && own->holds == HOLDS_DATE)))
			continue;
		if (fields_add(out, l->fixed.at[i].name, l->fixed.at[i].value, &why) < 0)
			return fault_take(f, why.code, why.text, why.parts);
	}
	if (out && take_owner(l, out, &why) < 0)
		return fault_take(f, why.code, why.text, why.parts);
	if (list_finish_part(l, out, f) < 0)
		return -1;
	if (rc == 0 && !l->reads_struck && list_is_struck(l))
		return fault_set(f, FAULT_INPUT, "the row is struck through in the workbook. "
						 "Accept the row to record the device anyway, or "
						 "dismiss the row");
	return rc < 0 ? -1 : 1;
}

/* Returns 1 if the row precedes the devices of a further sheet, 0 if not, or -1. */
static int skip_sheet_head(struct list *l, struct fault *f)
{
	const struct tab *t = list_tab(l, l->line);
	const unsigned row = list_row_number(l, l->line);
	if (!t || t == l->tab || row > t->titles->line)
		return 0;
	return row == t->titles->line && list_take_titles(l, t->titles, f) < 0
		? -1 : 1;
}

/* A ditto mark in the next row stands for the cell of the row that is left out. */
static bool skip_hidden(struct list *l)
{
	if (!l->skips_hidden || !list_is_hidden(l))
		return false;
	for (unsigned i = 0; i < l->columns; i++)
		resolve_ditto(&l->column[i], list_text(l, i));
	return true;
}

/* A heading such as « Don Mairie de Muret du 03/02/2026 » is no device. */
static bool skip_heading(struct list *l)
{
	const char *text = "";
	unsigned filled = 0;
	for (unsigned i = 0; i < l->csv.cells && filled < 2; i++) {
		filled += !is_blank(l->csv.cell[i]);
		text = is_blank(text) ? l->csv.cell[i] : text;
	}
	if (filled != 1 || l->width < 3 || l->map->subject || !strchr(text, ' ')
	    || !title_has_word(text, " don dons donation collecte livraison enlevement "))
		return false;
	if (!l->rows && !*l->above)
		snprintf(l->above, sizeof l->above, "%s", text);
	if (l->rows && !l->heading)
		l->heading = l->line;
	return true;
}

/* Returns 1 at the next row of a device, 0 at the end, or -1. */
static int find_row(struct list *l, struct fault *f)
{
	if (list_next_part(l)) {
		l->rows++;
		return 1;
	}
	for (;;) {
		const int rc = csv_next(&l->csv, f);
		l->line = l->csv.row_line + l->parts.added;
		if (rc == 0) {
			l->is_read = true;
			l->parts.lines.count = l->parts.added;
		}
		if (rc == 0 || (rc < 0 && f->code != FAULT_INPUT))
			return rc;
		const int is_skipped = skip_sheet_head(l, f);
		if (is_skipped < 0)
			return -1;
		if (is_skipped)
			continue;
		if (rc > 0 && (row_is_empty(l) || row_is_prepared(l))) {
			l->empty++;
			continue;
		}
		if (rc > 0 && row_is_total(l)) {
			l->totals++;
			continue;
		}
		int titles = 0;
		if (rc > 0)
			titles = row_is_titles(l) || skip_heading(l) ? 1 : begin_table(l, f);
		titles = rc > 0 && !titles ? skip_headline(l, f) : titles;
		if (titles < 0)
			return -1;
		l->titles += titles > 0;
		if (!titles && !skip_hidden(l)) {
			l->rows++;
			if (rc > 0)
				list_begin_parts(l);
			return rc;
		}
	}
}

int list_next(struct list *l, struct fields *out, struct fault *f)
{
	const int rc = find_row(l, f);
	return rc > 0 ? take_row(l, out, f) : rc;
}

int list_skip(struct list *l, struct fault *f)
{
	const int rc = find_row(l, f);
	for (unsigned i = 0; rc > 0 && i < l->columns; i++) {
		if (l->place[i] < l->csv.cells)
			l->csv.cell[l->place[i]] = cell_text(&l->column[i],
							     l->csv.cell[l->place[i]]);
	}
	return rc;
}

/* Keeps what stands above the titles, to tell it. */
static void take_above(struct list *l)
{
	for (unsigned i = 0; !l->above[0] && l->line < l->first && i < l->csv.cells; i++) {
		if (strncmp(l->csv.cell[i], "sep=", 4))
			snprintf(l->above, sizeof l->above, "%s", l->csv.cell[i]);
	}
}

int list_again(struct list *l, struct fault *f)
{
	l->rows = l->empty = l->totals = l->titles = l->line = l->table = 0;
	l->width = l->first_width;
	l->has_full_row = l->parts.has_screen = l->parts.is_screen = false;
	l->parts.added = l->parts.serials = 0;
	for (unsigned i = 0; i < CSV_COLUMNS_MAX; i++)
		l->place[i] = i < l->width ? i : NOWHERE;
	for (unsigned i = 0; i < l->columns; i++) {
		l->column[i].unread = 0;
		l->column[i].last[0] = '\0';
		if (l->column[i].holds == HOLDS_DATE)
			l->column[i].samples = 0;
	}
	if (csv_again(&l->csv, l->separator, f) < 0)
		return -1;
	while (l->line < l->header_line) {
		const int rc = csv_next(&l->csv, f);
		if (rc == 0 || (rc < 0 && f->code != FAULT_INPUT))
			return rc;
		l->line = l->csv.row_line;
		if (rc > 0)
			take_above(l);
	}
	return 0;
}
