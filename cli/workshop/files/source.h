/*
 * A list as people have it, opened as CSV text in UTF-8: a CSV file in UTF-8, UTF-16 or
 * Windows-1252, one sheet of an Excel (.xlsx) or OpenDocument (.ods) workbook, or a table in HTML
 * or XML. What is converted lies in a temporary file without a name.
 */
#ifndef TRAC_FILES_SOURCE_H
#define TRAC_FILES_SOURCE_H

#include <stdint.h>
#include <stdio.h>

#include "cli/workshop/files/plain.h"

/* The largest list, as a file or as the text of a sheet: 1,048,576 rows, the most that a
 * spreadsheet has, of 256 bytes. */
#define SOURCE_BYTES_MAX (256 * 1024 * 1024)
#define SHEETS_MAX 32
#define SHEET_NAME_MAX 128      /* 31 characters in Excel */

/* Numbers of rows, in their order. */
struct row_set {
	unsigned count, room;
	unsigned *row; /* owned */
};

struct sheet {
	char name[SHEET_NAME_MAX];
	char part[256];          /* the file within the workbook; "": the one for all sheets */
	bool hidden;
	/* known once it was read */
	bool lacks_identifier;   /* It is left out, because no column identifies devices. */
	struct row_set hidden_rows;   /* rows with text that a filter hides */
	struct row_set struck_rows;   /* rows of which all text is struck out */
	struct row_set partly_struck_rows;
};

struct source {
	FILE *in;                /* CSV in UTF-8; can seek; NULL: a workbook, and no sheet chosen */
	uint64_t size;
	char encoding[ENCODING_SIZE]; /* from which the file was converted, or "" */
	FILE *workbook;          /* the workbook as it was given; NULL: CSV */
	bool is_markup;          /* the workbook is HTML or XML text in UTF-8 */
	unsigned sheets;
	struct sheet sheet[SHEETS_MAX];
};

/* path "-": standard input. Of a workbook source_sheet() reads a sheet. source_close() is due also
 * after a failure. */
int source_open(struct source *s, const char *path, const char *encoding, struct fault *f);
/* Reads that sheet, from 0. Line N of the text is row N of the sheet. */
int source_sheet(struct source *s, unsigned number, struct fault *f);
bool row_set_has(const struct row_set *s, unsigned row);
void source_close(struct source *s);

#endif
