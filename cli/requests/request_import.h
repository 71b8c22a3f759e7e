/* Records the rows of a list of requests or hand-overs (request_sheet.h). */
#ifndef TRAC_REQUESTS_REQUEST_IMPORT_H
#define TRAC_REQUESTS_REQUEST_IMPORT_H

#include "cli/actions/request.h"
#include "cli/requests/request_sheet.h"

struct request_import {
	/* Set by the caller, who zeroes the rest. */
	struct act_by by;
	const char *who;
	const struct fields *defaults; /* for the rows that lack these fields */
	bool is_dry_run;

	struct request_sheet sheet;
	unsigned recorded, repeated;
	unsigned undated; /* devices that the partner has not passed on yet */
	json_t *refused;  /* owned; [{"line", "reason"}], with translated reasons */
};

/* A row that is refused does not stop the others. Call request_import_clear() also after a
 * failure. */
int request_import_run(struct request_import *im, const char *path, struct fault *f);
/* Appends the result, a sentence on each line, without the refused rows. */
void request_import_describe(const struct request_import *im, struct buffer *out);
void request_import_clear(struct request_import *im);

#endif
