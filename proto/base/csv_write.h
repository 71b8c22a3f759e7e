/* Writes the cells of a CSV file. */
#ifndef TRAC_BASE_CSV_WRITE_H
#define TRAC_BASE_CSV_WRITE_H

#include "proto/base/bytes.h"

/* Writes a cell, always in quotes. Text that a spreadsheet would take for a formula gets an
 * apostrophe in front. */
void csv_write(struct buffer *out, const char *text);

#endif
