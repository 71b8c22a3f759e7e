/* The list of trac workshops, which the coordinator's page shares. */
#ifndef TRAC_RENDER_WORKSHOPS_H
#define TRAC_RENDER_WORKSHOPS_H

#include "cli/terminal/rows.h"

/* Each text is as the user typed it, or NULL. */
struct workshops_request {
	const char *home;
	const char *region; /* a name, a code or "all"; default: this hub's region */
	const char *from, *to;
	struct rows *missing; /* a second text table, for what each workshop lacks; may be NULL */
};

/* Adds a row for each workshop. Frees the rows if it fails. */
int workshops_list(const struct workshops_request *q, struct rows *rows, struct fault *f);

#endif
