/*
 * Reads the rows of a CSV text in UTF-8 (RFC 4180): lines ended by LF or CRLF, quotes
 * doubled inside quotes. A line break inside quotes becomes a space. What the first row
 * means is for others: see cli/workshop/files/list.h.
 *
 * A row that cannot be read is refused alone: reading may go on with the line after its
 * first one, so that a missing quote costs one row and not the list. The caller says in
 * which line, by row_line.
 */
#ifndef TRAC_OUTPUT_CSV_H
#define TRAC_OUTPUT_CSV_H

#include <stdint.h>
#include <stdio.h>

#include "proto/base/bytes.h"
#include "proto/base/csv_write.h"
#include "proto/base/fault.h"

/* The widest export that workshops use, of DeviceHub, has 231 columns. */
#define CSV_COLUMNS_MAX 512
/* An event has at most 65,535 bytes, so a longer row is refused. */
#define CSV_ROW_MAX 65535

struct csv {
	FILE *in;                            /* borrowed; can seek */
	char separator;
	uint64_t bytes;                      /* bytes read */
	uint64_t row_at;                     /* where the current row begins */
	unsigned line;                       /* of the last character read */
	unsigned row_line;                   /* where the current row begins */
	char *text;                          /* owned; cells of the row, each ended by a NUL */
	unsigned used;
	unsigned cells;
	char *cell[CSV_COLUMNS_MAX];         /* valid until the next row; may be changed */
};

/* Begins at the start of the file, behind a byte order mark. -1: it cannot seek. */
int csv_open(struct csv *c, FILE *in, char separator, struct fault *f);
/* Reads from the start again, also with another separator. */
int csv_again(struct csv *c, char separator, struct fault *f);
void csv_close(struct csv *c);
/* Returns 1 with the next row in cell[]; 0 at the end; -1 when it is refused: with FAULT_INPUT the
 * next call goes on behind it. An empty line is a row with one empty cell. Empty cells beyond
 * CSV_COLUMNS_MAX are dropped. */
int csv_next(struct csv *c, struct fault *f);
/* Goes back to a row, by its row_at and row_line: the next call reads it again. */
int csv_back(struct csv *c, uint64_t row_at, unsigned row_line, struct fault *f);
/* Gives up a row of several lines: the next one begins in its second line. -1: FAULT_IO. */
int csv_divide(struct csv *c, struct fault *f);

/* Writes a cell to a file, as csv_write() formats it. */
void csv_cell(FILE *out, const char *text);

#endif
