/* The functions that only the files of this module share. */
#ifndef TRAC_ACTIVITY_INTERNAL_H
#define TRAC_ACTIVITY_INTERNAL_H

#include "cli/core/activity/activity.h"

/* tracd is asked about at most this many events at once. */
#define ASKED_MAX 500

/* --- format.c --- */

struct range {
	char log[REFERENCE_MAX]; /* the start of its references, such as "lac/" */
	uint64_t first, last;
};
/* Reads the first range of "lac/12-14,lac/20", and advances the text. Returns false at its end. */
bool range_next(const char **references, struct range *out);

bool ids_contain(struct span ids, const uint8_t id[EVENT_ID_SIZE]);

/* Returns a terminated copy that lives as long as the list. */
const char *list_keep(struct activity *list, const void *data, size_t size);
/* Call fields_clear() on the answers also after a failure. */
int entry_parse(struct activity *list, const struct action_row *row, struct activity_entry *out,
		struct fault *f);
/* Appends the texts for the columns of the same names. */
void entry_format(const struct activity_entry *e, struct buffer *subject, struct buffer *answers);

/* --- commit.c --- */

/* Asks tracd about the events of a pending entry, appends the references of the recorded ones, and
 * updates the row if the database can be written. */
int commit_recover(const char *home, const struct activity_entry *e, struct buffer *references,
		   struct fault *f);

#endif
