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

/* --- consent.c --- */

void consent_set_options(struct batch *b, const struct consent *c, bool is_dry_run);
/* Appends the effects of a batch that was sent, and returns its contradictions. */
uint64_t consent_list_effects(const struct batch *b, const struct consent *c, json_t *effects);

/* --- follow_up.c --- */

/* Lets the private data follow the recorded corrections. Call it before and after each one. */
int follow_ups_finish(const char *home, struct fault *f);
/* Lists the corrections that they have not followed yet. Returns 1 if there is one, 0, or -1. */
int follow_ups_find_last(struct activity *list, struct fault *f);

/* --- device.c --- */

/* Returns 0 for an unknown word. */
Trac__Sensitivity edit_sensitivity_named(const char *word);
struct origin edit_find_origin(const struct view *v, const struct life *l);
void edit_read_names(const struct life *l, struct edit_values *out);
int edit_read_present(const struct selection *a, const struct form *s, struct edit_values *out,
		      struct placement *placed, struct fault *f);
/* Returns the last arrival, description or upgrade at the workshop, or else the first event while
 * the workshop held the device, or else the device's first event. */
const struct life_input *edit_find_corrected(const struct life *l, const char *member);
bool edit_is_changed(const struct edit *e, const struct form *s, const struct edit_values *present,
		     enum edit_field field);
bool edit_has_change(const struct edit *e, const struct form *s, const struct edit_values *present);
/* Returns true if the event must be replaced by one that states this sensitivity. */
bool edit_needs_sensitivity(const struct form *s, const struct life_line *line,
			    Trac__Sensitivity wanted);
/* Appends the changes of the donor, the lot and the type that concern this event. */
int edit_find_event_changes(const struct edit *e, const struct form *s,
			    const struct edit_values *present, const struct life_line *line,
			    struct fields *out, struct fault *f);
/* An "identified" event needs the type. Without a type, only the fields that copies can correct are
 * edited. */
bool edit_is_untyped(const struct edit *e, const struct edit_values *present);

/* --- identity.c --- */

enum identity_change { IDENTITY_KEPT, IDENTITY_MOVED, IDENTITY_LINKED };
enum identity_change identity_change(const struct edit *e, const struct form *s);
/* Returns the identifier that the device has after a change of its number or maker. */
struct ident identity_new(const struct edit *e, const struct form *s);
/* Looks up the new number or maker of a single device, and sets e->other and e->joins. */
int identity_look_up(struct edit *e, struct fault *f);
/* Refuses a move that is empty, or that would separate the device from its shipment. */
int identity_check(const struct edit *e, struct fault *f);

/* --- withdraw.c --- */

/* Does the work of correction_withdraw(), except for the last follow_ups_finish(). */
int withdraw_events(const char *home, const char *worker, const char *what, bool is_dry_run,
		    json_t *effects, struct fault *f);

/* --- result.c --- */

void result_begin(struct correction_result *r);
void result_add_change(struct correction_result *r, const char *field, const char *label,
		       const char *from, const char *to);
void result_add_effect(struct correction_result *r, const char *device, const char *code,
		       const char *detail);
/* Lists the events of the newest action that matches. */
int result_list_events(struct correction_result *r, const char *home, enum action_filter filter,
		       const char *value, struct fault *f);

/* --- target.c --- */

/* How often a step is repeated because another writer has overtaken it. */
#define ATTEMPTS_MAX 20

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
/* Looks up q->target. Returns 1 for an event, 0 for a device or a disk, or -1. */
int target_find(struct target *t, const struct correction_request *q, struct fault *f);
/* Reads the event that t->reference names. */
int target_read(struct target *t, struct fault *f);
/* Sets the error for an event that is already undone, which explains how to restore it. Returns
 * -1. */
int target_refuse_undone(const struct target *t, struct fault *f);
/* Sets the subject of the result to that event. */
void target_describe(const struct target *t, bool french, struct correction_result *r);

/* Finds the history that has the event with that reference, or returns NULL. */
const struct life *target_find_life(const struct view *v, const char *reference);
/* Returns the identifier that finds only this device, or NULL. */
char *device_key(const struct life *l);

#endif
