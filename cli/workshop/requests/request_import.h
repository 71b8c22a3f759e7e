/* Records the rows of a list of requests or hand-overs (request_list.h). */
#ifndef TRAC_REQUESTS_REQUEST_IMPORT_H
#define TRAC_REQUESTS_REQUEST_IMPORT_H

#include <jansson.h>

#include "cli/core/actions/request.h"
#include "cli/terminal/verb.h"
#include "cli/workshop/requests/request_list.h"

/* What became of a row that is not refused. */
enum row_result {
	ROW_REPEATED,
	ROW_RECORDED,
	ROW_UPDATED,
	ROW_CLOSED,  /* It differs from its request, which is closed. */
	ROW_UNDATED, /* The partner has not passed the device on yet. */
	ROW_RESULTS,
};

struct request_import {
	/* The caller sets these members, and zeroes the rest. */
	struct context *context; /* Questions are asked unless it is quiet, or prints JSON. */
	struct act_by by;
	const char *who;
	struct map map; /* owned; its fixed fields are for the rows that lack them */
	const char *sheet;
	enum date_order dates;
	bool is_dry_run;

	struct request_list *list; /* owned; NULL only without memory */
	struct fields defaults;    /* owned; the fixed fields of the map */
	bool has_ambiguous_dates;
	unsigned count[ROW_RESULTS];
	json_t *refused; /* owned; [{"line", "reason"}], with translated reasons */
};

/* A row that is refused does not stop the others. Call request_import_clear() also after a
 * failure. */
int request_import_run(struct request_import *im, const char *path, struct fault *f);
/* Appends the result, a sentence on each line, without the refused rows. */
void request_import_describe(const struct request_import *im, struct buffer *out);
void request_import_clear(struct request_import *im);

#endif
