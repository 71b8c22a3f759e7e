/* Writes workbooks (.xlsx) with libxlsxwriter: tables of text and figures, whose titles stay in
 * view and filter them. Errors are sticky: after a failure further calls do nothing, and
 * book_finish() reports it. */
#ifndef TRAC_DOCUMENTS_BOOK_H
#define TRAC_DOCUMENTS_BOOK_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

/* 5,000 devices take 400 kB. */
#define BOOK_BYTES_MAX (32 * 1024 * 1024)

struct book;

/* made_ms is set in the properties of the file. NULL: no room for temporary files. */
struct book *book_create(const char *title, int64_t made_ms);
/* The reason for a result of NULL. */
extern const char book_refusal[];
void book_destroy(struct book *b);   /* b may be NULL */

/* What a cell is shown as. One that is no date or number stays text. */
enum book_cell {
	BOOK_TEXT,
	BOOK_DATE,           /* YYYY-MM-DD; "": none */
	BOOK_NUMBER,         /* with a decimal point */
};
/* A column with title NULL ends the list. */
struct book_column {
	const char *title;
	unsigned width;      /* in characters */
	enum book_cell holds;
};
/* Begins a table on a tab of its own, whose name has at most 31 characters and none of []:*?/\.
 * column must stay valid until the next table or the end. */
void book_table(struct book *b, const char *name, const struct book_column *column);
/* Adds a row, one cell for each column. */
void book_row(struct book *b, const char *const *cell);
/* Adds a row of such cells, then count numbers; instead() gives the text for a negative one. */
void book_numbers(struct book *b, const char *const *cell, unsigned cells, const int64_t *number,
		  unsigned count, const char *(*instead)(int64_t number));
/* Adds a row of a name and a number, or a date YYYY-MM-DD. */
void book_figure(struct book *b, const char *name, uint64_t number);
void book_date(struct book *b, const char *name, const char *date);

/* Appends the file to out. */
int book_finish(struct book *b, struct buffer *out, struct fault *f);

#endif
