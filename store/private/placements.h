/*
 * Placements: the shelf of a device, the day on which its loan ends, and the person for whom it is
 * reserved. No event contains these, so they stay at the workshop.
 *
 * A placement belongs to the event that was recorded with it, and is undone with that event. The
 * newest placement of a device replaces all earlier ones.
 */
#ifndef TRAC_PRIVATE_PLACEMENTS_H
#define TRAC_PRIVATE_PLACEMENTS_H

#include "proto/base/limits.h"
#include "store/private/db.h"

#define SHELF_NAME_MAX 40

/* Returns true if two names differ only in case, accents and separators, like "b-2" and "B2". */
bool shelf_is_same(const char *a, const char *b);

/* A text is "" if it does not apply. */
struct placement {
	char device[TEXT_MAX + 1]; /* a normalised identifier */
	char shelf[SHELF_NAME_MAX + 1];
	char due[sizeof "2027-01-15"];
	char reserved_for[TEXT_MAX + 1];
};

/* Reads the current placement of a device, by an identifier as typed or as in a list. Returns 1, 0
 * if there is none (*out is empty), or -1. Imported events have no placement, so show
 * `due` only for a device that has left, and the other texts only for one that is here. */
int placements_get(struct private_db *db, const char *device, struct placement *out,
		   struct fault *f);
/* Like placements_get(), for the placement of an event, even if that was undone. */
int placements_of_event(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
			struct placement *out, struct fault *f);

typedef void placement_visit(void *ctx, const char *text);
/* Visits the shelves of the current placements, each once, in the order of their bytes. */
int placements_each_shelf(struct private_db *db, bool is_descending, placement_visit *visit,
			  void *ctx, struct fault *f);
/* Visits each device that was ever put on this shelf, once. */
int placements_each_ever_on(struct private_db *db, const char *shelf, placement_visit *visit,
			    void *ctx, struct fault *f);

/* Stores the placement of an event, unless the event has one. tracd calls it as it records the
 * event, so that neither exists without the other. */
int placements_add(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
		   const struct placement *p, struct fault *f);
int placements_remove(struct private_db *db, const uint8_t event[EVENT_ID_SIZE], struct fault *f);
/* Returns 1 if placements_correct() would change a row for this target, 0 if not, or -1. */
int placements_depend_on(struct private_db *db, const uint8_t target[EVENT_ID_SIZE],
			 struct fault *f);
/* Applies a correction of an event, or of an earlier correction, which restores the placement. */
int placements_correct(struct private_db *db, const uint8_t target[EVENT_ID_SIZE],
		       const uint8_t correction[EVENT_ID_SIZE], struct fault *f);

/* Deletes the names that pass the test from all reservations of a device. */
typedef bool placement_test(const void *ctx, const char *name);
int placements_drop_names(struct private_db *db, const char *device, placement_test *is_meant,
			  const void *ctx, struct fault *f);
/* Gives a name to the last reservation of a device, if placements_drop_names() deleted its own. */
int placements_return_name(struct private_db *db, const char *device, const char *name,
			   struct fault *f);

#endif
