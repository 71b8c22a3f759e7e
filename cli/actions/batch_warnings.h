/* Finds the warnings of the events in a batch, and reports them. */
#ifndef TRAC_ACTIONS_BATCH_WARNINGS_H
#define TRAC_ACTIONS_BATCH_WARNINGS_H

#include <jansson.h>
#include <stdio.h>

#include "cli/actions/batch.h"

/* The JSON of a command lists at most this many warnings. */
#define BATCH_WARNINGS_MAX 50000
#define WARNINGS_JSON \
	"\"warnings\": [{\"index\": N, \"line\": N or null, \"device\", \"code\", \"detail\"}]"

/* Sets b->warning[] for the waiting events. Each is judged by what precedes it in time, among the
 * recorded events and those that were added before it. */
int batch_find_warnings(struct batch *b, struct fault *f);
/* Prints the warnings of the waiting event at that position, and adds them to b->warnings. */
void batch_report_warnings(struct batch *b, unsigned position);
/* Sets the fault with which a strict batch refuses that event, and returns -1. */
int batch_refuse_warned(const struct batch *b, unsigned position, struct fault *f);

#endif
