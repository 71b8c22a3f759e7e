/* Writes a report as a workbook, with one sheet for each table. An unknown number is left empty. */
#include "cli/workshop/documents/book.h"

#include "cli/workshop/report/report.h"

/* A label, a unit, then a number and its status for each column, and the end of the list. */
#define COLUMNS (2 + 2 * REPORT_COLUMNS_MAX + 1)

struct sheet {
	struct book_column column[COLUMNS];
	char status_title[REPORT_COLUMNS_MAX][2 * REPORT_LABEL_SIZE];
};

static const char *unit_label(enum unit unit)
{
	static const char *const label[UNIT_COUNT_OF_UNITS] = {
		[UNIT_EUROS] = "€",   [UNIT_HOURS] = "h",   [UNIT_KG] = "kg",
		[UNIT_SCORE] = "/ 5", [UNIT_PERCENT] = "%",
	};
	return unit == UNIT_DAYS ? _("days") : label[unit] ? label[unit] : "";
}

static const char *status_label(const struct report_cell *cell)
{
	if (cell->status == FIGURE_AT_LEAST)
		return report_cell_is_minimum(cell) ? _("at least") : cell->text;
	return cell->status == FIGURE_EXACT ? "" : cell->more;
}

static void add_table(struct book *b, const struct report_table *t, struct sheet *s)
{
	s->column[0] = (struct book_column){ t->heading, 36, BOOK_TEXT };
	s->column[1] = (struct book_column){ _("Unit"), 8, BOOK_TEXT };
	for (unsigned i = 0; i < t->columns + t->hidden_columns; i++) {
		snprintf(s->status_title[i], sizeof s->status_title[i], _("%s: status"),
			 t->column[i].title);
		s->column[2 + 2 * i] = (struct book_column){ t->column[i].title, 18, BOOK_NUMBER };
		s->column[3 + 2 * i] = (struct book_column){ s->status_title[i], 22, BOOK_TEXT };
	}
	book_table(b, t->title, s->column);
	for (const struct report_row *row = t->row; row < t->row + t->rows; row++) {
		const char *cell[COLUMNS] = { row->label, unit_label(row->unit) };
		for (unsigned i = 0; i < t->columns + t->hidden_columns; i++) {
			cell[2 + 2 * i] = row->cell[i].plain;
			cell[3 + 2 * i] = status_label(&row->cell[i]);
		}
		book_row(b, cell);
	}
}

static void add_sentences(struct book *b, const char *title, const struct buffer *sentences)
{
	for (const char *at = NULL; (at = report_next_sentence(sentences, at));)
		book_row(b, (const char *[]){ title, at });
}

int report_book(const struct report *r, struct buffer *out, struct fault *f)
{
	const struct book_column about[] = { { _("Activity report"), 30, BOOK_TEXT },
					     { r->subject, 110, BOOK_TEXT },
					     { NULL, 0, BOOK_TEXT } };
	struct sheet sheet[REPORT_TABLES] = { 0 };
	struct book *b = book_create(_("Activity report"), r->made_ms);
	if (!b)
		return fault_words(f, FAULT_IO, book_refusal);
	for (unsigned i = 0; i < REPORT_TABLES; i++) {
		if (r->table[i].rows)
			add_table(b, &r->table[i], &sheet[i]);
	}
	book_table(b, _("Scope and method"), about);
	book_row(b, (const char *[]){ _("Period"), r->period });
	if (r->confidential)
		book_row(b, (const char *[]){ _("Readers"), r->confidential });
	add_sentences(b, _("Missing data"), &r->gaps);
	add_sentences(b, _("How the numbers are counted"), &r->method);
	for (const struct report_table *t = r->table; t < r->table + REPORT_TABLES; t++) {
		if (t->rows && t->note)
			book_row(b, (const char *[]){ t->title, t->note });
	}
	const int rc = book_finish(b, out, f);
	book_destroy(b);
	return rc;
}
