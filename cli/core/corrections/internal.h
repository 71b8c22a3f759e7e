/* The functions that only the files of this module share. */
#ifndef TRAC_CORRECTIONS_INTERNAL_H
#define TRAC_CORRECTIONS_INTERNAL_H

#include "cli/core/corrections/copy.h"
#include "cli/core/corrections/corrections.h"

/* --- amend.c --- */

/* Appends the fields that can be changed: the date, the lot, the agreement, the operator and those
 * of the body. */
int amend_read_fields(const Trac__Event *e, struct fields *out, struct fault *f);
/* Returns a validated copy with the changes, which unpack_free() frees, or NULL. An empty value
 * removes a field. Names of people become codes only with `stores_names`. */
Trac__Event *amend_event(const Trac__Event *e, const struct fields *changes, struct people *book,
			 bool stores_names, struct fault *f);

/* --- result.c --- */

void result_begin(struct correction_result *r);
void result_add_change(struct correction_result *r, const char *field, const char *label,
		       const char *from, const char *to);
void result_add_effect(struct correction_result *r, const char *device, const char *code,
		       const char *detail);
/* Lists the events of the newest action that matches. */
int result_list_events(struct correction_result *r, const char *home, enum action_filter filter,
		       const char *value, struct fault *f);

/* The facts that matter to the user, for some devices. */
struct snapshot {
	unsigned count;
	char *device[LOOKUP_LIST_MAX]; /* borrowed */
	uint8_t facts[LOOKUP_LIST_MAX];
};
/* Reads the facts of s->device. */
int snapshot_take(struct snapshot *s, const char *home, const char *member, struct fault *f);
/* Reads them again, and adds the differences to the result. */
int result_add_effects(struct correction_result *r, const struct snapshot *before,
		       const struct action_context *by, struct fault *f);

/* --- target.c --- */

/* An event of this workshop. */
struct target {
	struct batch batch;
	char reference[REFERENCE_MAX];
	struct query query;
	const struct life_line *line;
	const struct life *life; /* NULL if the event is about no device */
};
/* Call target_close() also after a failure. */
int target_open(struct target *t, const char *home, struct fault *f);
void target_close(struct target *t);
/* Looks up what the user has named. Returns 1 for an event, 0 for a device or a disk, or -1. */
int target_find(struct target *t, const struct correction_request *q, struct fault *f);
/* Reads the event that t->reference names. */
int target_read(struct target *t, struct fault *f);
/* Sets the subject of the result to that event. */
void target_describe(const struct target *t, bool french, struct correction_result *r);

/* Returns the identifier that finds only this device, or NULL. */
char *device_key(const struct life *l);

#endif
