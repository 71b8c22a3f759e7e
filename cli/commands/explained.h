/* The devices that a figure counted (explain.c). */
#ifndef TRAC_COMMANDS_EXPLAINED_H
#define TRAC_COMMANDS_EXPLAINED_H

#include "cli/core/indicators/indicators.h"
#include "cli/terminal/verb.h"

/* One device, or one event about none. */
struct listed {
	char *reference;               /* owned, with the next two behind it */
	const char *structure, *device;   /* "": unknown */
	int64_t time_ms;
	int zone, type;                /* type 0: unknown */
	uint64_t value;                /* in the unit of the numerator */
};

struct explained {
	const char *member;            /* Only this member is counted, unless it is NULL. */
	struct shown figure;
	unsigned most;                 /* rows kept */
	unsigned count, room;
	struct listed *row;            /* owned; newest first */
	uint64_t found, sum;           /* all rows, and the sum of their values */
};

/* Adds the devices, at most e->most of them; e->figure stays as it is. explained_clear() is due
 * also after a failure. */
int explained_list(struct context *c, Trac__IndicatorRequest *asked, struct explained *e,
		   struct fault *f);
void explained_clear(struct explained *e);

#endif
