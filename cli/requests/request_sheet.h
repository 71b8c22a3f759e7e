/* Reads a prescriber's list of requests, or a partner's list of hand-overs, from a spreadsheet. */
#ifndef TRAC_REQUESTS_REQUEST_SHEET_H
#define TRAC_REQUESTS_REQUEST_SHEET_H

#include "cli/output/csv.h"
#include "cli/output/fields.h"

#define REQUEST_ROWS_MAX 5000

struct request_row {
	unsigned line;
	struct fields fields; /* as request_read() takes them, and "serial"; none is empty */
	const char *problem;  /* N_(); NULL: the row was read */
};

struct request_sheet {
	bool has_devices; /* it has serial numbers, so its rows are hand-overs */
	bool has_dates;
	struct fields ignored; /* the names are the titles of the columns that were not read */
	unsigned count, room;
	struct request_row *row; /* owned */
};

/* Reads CSV text, whose titles are in one of the first rows. `out` must be zeroed. Returns 1, 0 if
 * there are no such titles, or -1. Call request_sheet_clear() also after a failure. */
int request_sheet_parse(FILE *in, struct request_sheet *out, struct fault *f);
/* The same for a CSV file, or for the first visible sheet of a workbook that has such titles. */
int request_sheet_read(const char *path, struct request_sheet *out, struct fault *f);
void request_sheet_clear(struct request_sheet *s);

#endif
