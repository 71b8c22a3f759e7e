/*
 * Finds lists whose amounts are in doubt. A column price_cents with 12,50 in one row and 15 in
 * another was filled in by a person who thinks of euros, but 15 means cents there: a computer sold
 * for 0,15 EUR would stand in the log for good.
 */
#ifndef TRAC_IMPORT_AMOUNTS_H
#define TRAC_IMPORT_AMOUNTS_H

#include "cli/core/fields/fields.h"

#define AMOUNT_COLUMNS 5               /* all fields in cents that events have */

struct amounts {
	unsigned last_line;
	unsigned count;
	struct amount_column {
		char name[32];
		struct amount_seen {
			char text[24];         /* "": none yet */
			unsigned line;
			unsigned place;        /* as given to amounts_note() */
		} whole, decimal;              /* the first of each kind */
	} column[AMOUNT_COLUMNS];
};

/*
 * Notes the amounts of one row of a list. place is where its event waits, to be handed back.
 * Returns 0, or -1 when some rows have euros with decimals and others whole numbers: *first is the
 * whole number in doubt, this one or the earliest, from which on nothing is to be recorded. A line
 * that is not above the last one begins a new list.
 */
int amounts_note(struct amounts *a, const struct fields *l, unsigned line, unsigned place,
		 struct amount_seen *first, struct fault *f);

#endif
