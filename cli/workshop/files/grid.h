/* Writes the cells of a sheet as CSV, so that workbooks are read as other lists are. Line N of the
 * text is row N of the sheet. Cells that were merged over rows have their value in each row. */
#ifndef TRAC_FILES_GRID_H
#define TRAC_FILES_GRID_H

#include <stdio.h>

#include "cli/workshop/files/source.h"
#include "proto/base/bytes.h"
#include "proto/base/fault.h"

/* 32,767 characters, the most that a cell of Excel holds, of up to 4 bytes. */
#define CELL_BYTES_MAX (32767 * 4)
#define GRID_ROWS_MAX 1048576
/* The text lies on the disk, not in memory. */
#define GRID_BYTES_MAX SOURCE_BYTES_MAX

/* Columns in which cells are merged: more than a list has. */
#define GRID_MERGED_MAX 128

struct merged {
	unsigned last;         /* the last row of it, from 1; 0: none */
	char *text;            /* owned */
};

struct grid {
	FILE *out;             /* borrowed */
	struct sheet *sheet;   /* borrowed; told which rows are hidden or struck out */
	bool is_hidden;        /* The current row is hidden; set by the reader. */
	/* filled cells of the current row, and those that its reader found struck out */
	unsigned filled, struck;
	unsigned rows;         /* written so far */
	unsigned number;       /* of the current row in the sheet, from 1; set by the reader */
	uint64_t bytes;
	unsigned columns;      /* of the current row */
	unsigned next;         /* the column behind the last cell */
	struct buffer row;     /* the current row as CSV */
	unsigned merged_end;   /* no column from here on has been merged */
	struct merged merged[GRID_MERGED_MAX];
};

void grid_open(struct grid *g, struct sheet *sheet, FILE *out);
void grid_close(struct grid *g);
/* Adds a cell to the current row; column counts from 0 and rises. An empty text adds nothing. */
int grid_cell(struct grid *g, unsigned column, const char *text, size_t size, struct fault *f);
/* Says that the cell, which was just added, goes on to row `last` and over so many columns: what
 * other cells have there is hidden, and is not taken. */
void grid_merge(struct grid *g, unsigned column, const char *text, size_t size, unsigned last,
		unsigned columns);
/* True if a merged cell covers that column of the current row. */
bool grid_is_covered(const struct grid *g, unsigned column);
/* Ends the current row, and `times` equal ones. */
int grid_row(struct grid *g, unsigned times, struct fault *f);

#endif
