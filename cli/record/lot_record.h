/* Records one event for each device of a lot: trac record KIND --lot LOT. */
#ifndef TRAC_RECORD_LOT_RECORD_H
#define TRAC_RECORD_LOT_RECORD_H

#include "cli/terminal/verb.h"

/*
 * Reads --lot, --except, --dry-run and the FIELD=VALUE operands from a. All events
 * are checked before the first is recorded. Their ids are derived from their
 * content and the date, so repeating the command on the same day completes an
 * interrupted one and records nothing twice.
 */
int lot_record(struct context *c, const char *kind, const struct arguments *a,
	       struct fault *f);

#endif
