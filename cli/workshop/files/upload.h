/* Validates a file that a bench has sent, and removes the personal data from it. No I/O. */
#ifndef TRAC_FILES_UPLOAD_H
#define TRAC_FILES_UPLOAD_H

#include "cli/workshop/files/report.h"

#define UPLOAD_BYTES_MAX REPORT_JSON_MAX

struct upload {
	struct buffer body; /* owned; a PDF as it came, or text in UTF-8 after report_cut() */
	enum report_format format;
	unsigned parts;           /* the number of reports in it */
	unsigned wipes, failures; /* failures: runs that did not succeed */
	bool is_truncated;        /* it looks as if its end were missing */
	char device[FOUND_TEXT];  /* identifier of its first machine or disk; may be "" */
};

/* Accepts the reports of tools, also those that cannot be parsed, and PDF certificates. Rejects
 * anything else with FAULT_INPUT, in particular lists of events. The caller clears out->body, also
 * after a failure. */
int upload_parse(struct span bytes, struct upload *out, struct fault *f);

/* The number of runs in a report that did not succeed. */
unsigned upload_count_failures(const struct report *r);

#endif
