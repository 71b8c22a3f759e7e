/* trac record -: records one action for each line of standard input. */
#ifndef TRAC_RECORD_STREAM_H
#define TRAC_RECORD_STREAM_H

#include "cli/core/actions/actions.h"
#include "cli/core/review/review.h"
#include "cli/terminal/verb.h"

struct stream {
	struct context *context;
	struct batch *batch;
	uint8_t id[EVENT_ID_SIZE]; /* that of line 0, from which the others are derived */
	unsigned from;             /* the first line to record */
	unsigned line;             /* the current line */
	json_t *refused;           /* [{"line", "detail"}], for the lines that a rule has refused */

	struct stream_row *row; /* the lines that are read, and not sent yet */
	struct waiting pending; /* the items that waited in review when the stream began */
	unsigned count;
	size_t tokens_printed;
};

/* Records the lines until the input ends, a line is invalid, or a signal arrives. A line that a
 * rule refuses goes to the review list. */
int stream_record(struct stream *s, int fd, struct fault *f);
/* The listener of the batch calls it. */
bool stream_refuse(struct stream *s, const struct fault *why);
/* Prints the tokens of the beneficiaries from *printed on. Only a retry shows one again. */
void record_print_tokens(const struct context *c, const struct batch *b, size_t *printed);
/* Ends the process with the signal that has ended the stream, if any. */
void stream_raise_signal(void);

#endif
