/*
 * trac export: many devices, or their events, for the systems of others.
 *
 *	export.c        the verb: which devices these are, and where the answer goes
 *	export_period.c finds the devices of a range of months
 *	path.c          what a column asks for, KIND.FIELD, and its value for a device or event
 *	template.c      the table of a partner: his titles, our paths; its rows, CSV or a workbook
 *	reuse.c         what éco-organismes ask for each quarter
 *	epcis.c         events as GS1 has them
 */
#ifndef TRAC_EXPORT_EXPORT_H
#define TRAC_EXPORT_EXPORT_H

#include "cli/core/indicators/indicators.h"
#include "cli/core/provenance/provenance.h"
#include "cli/terminal/verb.h"

struct export_choice {
	bool events, reuse;                 /* else devices; reuse: sums of them */
	const struct arguments *given;      /* --donor, --lot */
	char from[MONTH_SIZE], to[MONTH_SIZE];   /* "": no bound */
	const char *member;                 /* NULL: any */
	FILE *out;                          /* where the rows are written; NULL: not to a file */
};

/* One device, or one of its events. Borrowed. */
struct export_row {
	const struct view *view;
	const struct life *life;            /* NULL: an event about none, such as an announcement */
	const struct life_line *line;       /* NULL: a device */
	const struct reuse_row *reuse;      /* alone: sums of a quarter (reuse.h) */
	json_t **json;                      /* where path.c keeps the body of line; may be NULL */
};
typedef int export_take(void *ctx, const struct export_row *row, struct fault *f);

/* Calls take for each device or event of the choice. A device is of a member or month if one of its
 * events is. FAULT_ABSENT: there is none. */
int export_each(struct context *c, const struct export_choice *choice, bool progress,
		export_take *take, void *ctx, struct fault *f);

/* Whether the event counts: signed, not corrected, not repeated. */
bool export_counts(const struct view *v, const struct life_line *line);

/* Takes out of an event, as view_event_json() makes it, what speaks of people. Of a device that a
 * household has only day, département and mode are left. */
void personal_leave_out(json_t *event);
/* Removes only the codes of staff, households and requests, for use after recipient_hide(). */
void personal_leave_out_codes(json_t *event);
/* Whether the device went to a household by this event. */
bool household_has(const Trac__Event *e);
/* Whether a field speaks of people, so that no column may ask for it. */
bool personal_field(const char *field);

#endif
