/*
 * What hand-overs to households count for, stated in sums. The log of a workshop does not say for
 * whom a device was (proto/event/recipient.h), so others count the device, but not the household.
 * The workshop knows both. It compares what the device counts for with the household and without:
 * the difference, summed for a month, is what hubs add (HandOvers of event.proto).
 *
 * Rows tell workshop, destination and public, each month. Once a year other rows tell type of
 * device, donor and origin, each alone, because together they would single out devices. A row
 * without a name takes back what these add, so each total and each group by one of them is exact.
 */
#ifndef TRAC_FIGURE_STATED_H
#define TRAC_FIGURE_STATED_H

#include "proto/figure/figure.h"

/* The numbers of a row. Final, as they stand in logs: others may only be added at the end. */
#define STATED_COUNT 31
extern const enum measure stated_measure[STATED_COUNT];
/* Others see the first ones as well, in the events of the devices. */
#define STATED_SEEN 15
/* This one is negative: it takes back the hand-overs that the sums cover (backlog.h). */
#define STATED_KEPT 30

/* Whether a figure counts what only a workshop sees, and those who read its sums. */
bool stated_only(const struct figure *g);

struct stated_row {
	/* the names of its group, compared byte by byte: zeroed before they are filled */
	char department[4], destination[4], origin[4], prescriber[PARTY_MAX + 1];
	uint8_t public, device_type, donor_type;
	int64_t number[STATED_COUNT];
};

struct stated {
	bool whole_year;
	unsigned count, room;
	struct stated_row *row;        /* owned */
	bool failed;                   /* no memory */
};

void stated_clear(struct stated *s);
/* Adds what an event counts for with the household (sign 1) or without (-1). */
void stated_add(struct stated *s, const struct contribution *c, int sign);
/* Appends the event that has the rows. to gives its month and the rest. */
void stated_write(struct stated *s, const Trac__HandOvers *to, struct buffer *out);

/* Passes a contribution of a hand-over to the sink as stated sums, which depend on no event. The
 * sign is that of stated_add(). */
void stated_convert(const struct contribution *c, int sign, const struct contribution_sink *to);

/* Prescribers are compared by these codes, which fit into a party. */
void prescriber_code(const char *party, char out[PARTY_MAX + 1]);

#endif
