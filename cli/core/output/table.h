/* A text table that fits the terminal: columns are as wide as their cells, and those that may wrap
 * get narrower. Errors are sticky: after a failure further calls do nothing, and table_print()
 * reports it. */
#ifndef TRAC_OUTPUT_TABLE_H
#define TRAC_OUTPUT_TABLE_H

#include <stdio.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

enum column_flags { COLUMN_LEFT = 0, COLUMN_RIGHT = 1, COLUMN_WRAP = 2 };

#define TABLE_COLUMNS_MAX 12
#define TABLE_CELL_MAX 2048

struct text_table {
	struct buffer text;          /* the cells row by row, each with its NUL */
	unsigned columns, filled;    /* filled: cells set in the last row */
	struct table_column {
		const char *title;   /* borrowed */
		int flags;
		size_t width, word;  /* of its widest cell, of its widest word */
	} column[TABLE_COLUMNS_MAX];
};

void table_start(struct text_table *t);
void table_column(struct text_table *t, const char *title, int flags);
void table_line(struct text_table *t);
/* Sets the next cell of the line. Text from others must have passed through safe(). */
void table_cell(struct text_table *t, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Sets cell to those of the first line, then to those behind at, which it returned before. NULL:
 * there are no more. */
const char *table_next(struct text_table *t, const char *at, const char *cell[TABLE_COLUMNS_MAX]);

#endif
