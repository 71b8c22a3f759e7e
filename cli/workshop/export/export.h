/*
 * Exports verified devices and events for other software: JSON lines, tables that a template
 * defines, EPCIS, and the event feed. No export contains a personal field, even as a code. Devices
 * are looked up in batches, so a period of any size can be exported.
 */
#ifndef TRAC_CLI_EXPORT_H
#define TRAC_CLI_EXPORT_H

#include <jansson.h>
#include <stdio.h>

#include "cli/core/indicators/indicators.h"
#include "cli/core/provenance/provenance.h"

/* A device belongs to a member or a month if one of its events does. */
struct export_choice {
	const char *home;
	bool events;                           /* a row for each event instead of each device */
	bool reuse;                            /* quarterly sums instead of devices */
	const char *donor, *lot, *member;      /* as typed; NULL: any */
	char from[MONTH_SIZE], to[MONTH_SIZE]; /* "": no limit */
	FILE *out;                             /* the file that receives the rows, or NULL */
	bool shows_progress;
	bool is_quiet; /* The observer receives only the notices about missing data. */
};

struct export_format {
	const char *name; /* "json", "epcis", "csv", "xlsx", or the name or path of a template */
	bool is_workbook; /* A table is written as a workbook instead of CSV. */
	bool french;      /* selects the default templates */
};

/* Writes an export to choice->out. Fails with FAULT_ABSENT if no device matches. */
int export_write(const struct export_choice *choice, const struct export_format *format,
		 struct fault *f);

/* One device, or one of its events. All members are borrowed. */
struct export_row {
	const struct view *view;
	const struct life *life;       /* NULL: an event about no device, such as an announcement */
	const struct life_line *line;  /* NULL: the row is a device */
	const struct reuse_row *reuse; /* the sums of a quarter, in place of the other members */
	json_t **json;                 /* a cache for the body of `line`; may be NULL */
	bool is_for_donor;             /* "data" then also covers the disks that were removed. */
};
typedef int export_take(void *ctx, const struct export_row *row, struct fault *f);
/* Like export_write(), but passes each row to take(), with its personal fields. */
int export_each(const struct export_choice *choice, export_take *take, void *ctx, struct fault *f);

/* Removes the codes of staff, households and requests from the result of view_event_json(). Call
 * recipient_hide() on the event first. */
void personal_leave_out_codes(json_t *event);

/* --- the event feed --- */

/* How often a waiting client asks for new events. */
#define FEED_POLL_MS 200

/*
 * Reads and verifies at most `most` events that the node has stored after the cursor. Returns
 * {"events": [...], "cursor": ..., "more": bool, "restarted": [member]}, or NULL with a fault. The
 * page is empty only if there is nothing more. FAULT_USAGE: the cursor is invalid.
 */
json_t *feed_read(struct client *c, const char *after, unsigned most, struct fault *f);
/* Returns one of the inputs of v as the feed has it. Removes the private fields from that event. */
json_t *feed_event_json(const struct view *v, const struct life_input *input);
/* Whether a page has neither an event nor a restart. */
bool feed_is_empty(const json_t *page);

/* Writes all events after the cursor as JSON lines, and then a line with the next cursor. With
 * `waits`, it first waits for an event. */
int feed_write(const char *home, const char *after, bool waits, FILE *out, struct fault *f);

#endif
