/*
 * The table of a partner, as a workshop writes it without a programmer: CSV or a workbook of two
 * lines, his titles and below them our paths (path.h). A third line, if there, translates values:
 * reuse=Réemploi|weee=DEEE. Titles, separator and line ends are those of the file, byte by byte.
 */
#ifndef TRAC_EXPORT_TEMPLATE_H
#define TRAC_EXPORT_TEMPLATE_H

#include "cli/core/output/csv.h"
#include "cli/workshop/documents/book.h"
#include "cli/workshop/export/path.h"

struct template_column {
	char *title, *words;           /* owned; words: "": as they are */
	struct path path;
};

struct template {
	unsigned columns;
	struct template_column column[CSV_COLUMNS_MAX];
	struct buffer titles;          /* the first line as it stands, with its end */
	char separator;
	bool is_french;                /* as Excel saves it there: a byte order mark, and ';' */
	const char *line_end;
	FILE *out;
	struct book *book;             /* NULL: CSV */
	bool begun;                    /* the titles of CSV are written */
	struct book_column shown[CSV_COLUMNS_MAX + 1];
	struct buffer cell[CSV_COLUMNS_MAX], word;
};

/* name: a path, or the name of a template in HOME/export or of those that come with trac, without
 * ".csv". Rows go to out, as CSV or as a workbook. template_close() is due also after a failure. */
int template_open(struct template *t, const char *home, const char *name, bool workbook,
		  FILE *out, struct fault *f);
/* An export_take(); ctx is the template. */
int template_row(void *ctx, const struct export_row *row, struct fault *f);
/* Writes what is left to write: the workbook, or titles without a row. */
int template_finish(struct template *t, struct fault *f);
void template_close(struct template *t);

#endif
