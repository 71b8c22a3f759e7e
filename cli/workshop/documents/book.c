/* Workbooks; the only user of libxlsxwriter, which writes to files only. */
#include "cli/workshop/documents/book.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include <xlsxwriter.h>

/* The format that shows a date as the reader's machine writes dates. */
#define SHORT_DATE 14

struct book {
	int fd;             /* a file in memory, so that a killed process leaves none */
	char path[64];      /* of fd */
	lxw_workbook *file; /* NULL: closed */
	lxw_worksheet *tab; /* NULL: none yet */
	lxw_format *title, *text, *date;
	const struct book_column *column;   /* borrowed */
	lxw_row_t row;
	bool failed;
};

const char book_refusal[] = FAULT_WORDS("cannot create the workbook. Check the free space in /tmp");

struct book *book_create(const char *title, int64_t made_ms)
{
	struct book *b = calloc(1, sizeof *b);
	b->fd = memfd_create("trac-book", MFD_CLOEXEC);
	snprintf(b->path, sizeof b->path, "/proc/self/fd/%d", b->fd);
	b->file = b->fd >= 0 ? workbook_new(b->path) : NULL;
	if (!b->file) {
		book_destroy(b);
		return NULL;
	}
	lxw_doc_properties about = { .title = (char *)title, .created = (time_t)(made_ms / 1000) };
	workbook_set_properties(b->file, &about);
	b->title = workbook_add_format(b->file);
	b->text = workbook_add_format(b->file);
	b->date = workbook_add_format(b->file);
	format_set_bold(b->title);
	format_set_num_format_index(b->date, SHORT_DATE);
	format_set_align(b->date, LXW_ALIGN_LEFT);
	format_set_align(b->date, LXW_ALIGN_VERTICAL_TOP);
	format_set_text_wrap(b->text);
	format_set_align(b->text, LXW_ALIGN_VERTICAL_TOP);
	return b;
}

void book_destroy(struct book *b)
{
	if (!b)
		return;
	if (b->file)
		workbook_close(b->file);
	if (b->fd >= 0)
		close(b->fd);
	free(b);
}

static void put(struct book *b, unsigned column, const char *text, lxw_format *format)
{
	if (worksheet_write_string(b->tab, b->row, (lxw_col_t)column, text, format) != LXW_NO_ERROR)
		b->failed = true;
}

static void put_date(struct book *b, unsigned column, const char *date)
{
	lxw_datetime day = { 0 };
	if (!*date)
		return;
	if (sscanf(date, "%d-%d-%d", &day.year, &day.month, &day.day) != 3)
		put(b, column, date, b->text);
	else if (worksheet_write_datetime(b->tab, b->row, (lxw_col_t)column, &day, b->date)
		 != LXW_NO_ERROR)
		b->failed = true;
}

static void put_number(struct book *b, unsigned column, const char *text)
{
	char *end;
	const double number = strtod(text, &end);
	if (!*text || *end)
		put(b, column, text, b->text);
	else if (worksheet_write_number(b->tab, b->row, (lxw_col_t)column, number, b->text)
		 != LXW_NO_ERROR)
		b->failed = true;
}

/* Lists can be filtered by each column; two columns are a name and what is said of it. */
static void table_end(struct book *b)
{
	lxw_col_t columns = 0;
	while (b->tab && b->column[columns].title)
		columns++;
	if (columns > 2 && b->row > 1)
		worksheet_autofilter(b->tab, 0, 0, b->row - 1, (lxw_col_t)(columns - 1));
}

void book_table(struct book *b, const char *name, const struct book_column *column)
{
	table_end(b);
	b->tab = b->failed ? NULL : workbook_add_worksheet(b->file, name);
	b->row = 0;
	b->column = column;
	if (!b->tab) {
		b->failed = true;
		return;
	}
	for (unsigned i = 0; column[i].title; i++) {
		worksheet_set_column(b->tab, (lxw_col_t)i, (lxw_col_t)i, column[i].width, NULL);
		put(b, i, column[i].title, b->title);
	}
	worksheet_freeze_panes(b->tab, 1, 0);
	b->row++;
}

static void put_cells(struct book *b, const char *const *cell, unsigned cells)
{
	for (unsigned i = 0; i < cells; i++) {
		if (b->column[i].holds == BOOK_DATE)
			put_date(b, i, cell[i]);
		else if (b->column[i].holds == BOOK_NUMBER)
			put_number(b, i, cell[i]);
		else
			put(b, i, cell[i], b->text);
	}
}

void book_row(struct book *b, const char *const *cell)
{
	unsigned cells = 0;
	if (b->failed)
		return;
	while (b->column[cells].title)
		cells++;
	put_cells(b, cell, cells);
	b->row++;
}

void book_numbers(struct book *b, const char *const *cell, unsigned cells, const int64_t *number,
		  unsigned count, const char *(*instead)(int64_t number))
{
	if (b->failed)
		return;
	put_cells(b, cell, cells);
	for (unsigned i = 0; i < count; i++) {
		const lxw_col_t column = (lxw_col_t)(cells + i);
		if (number[i] < 0)
			put(b, column, instead(number[i]), b->text);
		else if (worksheet_write_number(b->tab, b->row, column, (double)number[i], b->text)
			 != LXW_NO_ERROR)
			b->failed = true;
	}
	b->row++;
}

void book_figure(struct book *b, const char *name, uint64_t number)
{
	if (b->failed)
		return;
	put(b, 0, name, b->text);
	if (worksheet_write_number(b->tab, b->row++, 1, (double)number, b->text) != LXW_NO_ERROR)
		b->failed = true;
}

void book_date(struct book *b, const char *name, const char *date)
{
	if (b->failed)
		return;
	put(b, 0, name, b->text);
	put_date(b, 1, date);
	b->row++;
}

static int read_back(const char *path, struct buffer *out)
{
	uint8_t part[4096];
	size_t n;
	FILE *in = fopen(path, "rb");
	if (!in)
		return -1;
	while ((n = fread(part, 1, sizeof part, in)) > 0)
		write_bytes(out, part, n);
	bool bad = ferror(in) || !out->used;
	fclose(in);
	return bad ? -1 : 0;
}

int book_finish(struct book *b, struct buffer *out, struct fault *f)
{
	table_end(b);
	bool closed = workbook_close(b->file) == LXW_NO_ERROR;
	b->file = NULL;
	if (b->failed || !closed || read_back(b->path, out) < 0)
		return fault_set(f, FAULT_IO, "cannot create the workbook. Check that /tmp is not "
					      "full");
	return out->failed ? fault_set(f, FAULT_LIMIT, "the workbook is larger than %zu bytes",
				       out->max) : 0;
}
