/* Replaces recorded events by corrected copies. A copy keeps the date, the attachments and the
 * private details of its original. */
#ifndef TRAC_CORRECTIONS_COPY_H
#define TRAC_CORRECTIONS_COPY_H

#include "cli/core/activity/activity.h"
#include "cli/core/corrections/move.h"
#include "cli/core/recording/recording.h"

/* These are the differences between a copy and its original. NULL or 0 changes nothing. */
struct amendment {
	const struct move *move; /* If it is set, the copy is about `number`. */
	const struct ident *number;
	const char *typed;            /* that number as the user has typed it */
	const char *old_imei;         /* the IMEI that `number` replaces */
	const struct fields *changes; /* the argument of amend_event() */
	const char *in_service_on, *agreement;
	Trac__Sensitivity sensitivity;
	const int *disks; /* the number of disks in an inventory, or DISK_COUNT_UNKNOWN */
	const char *need; /* This is the request that a hand-over has met. */
	/* An arrival was filled in from the first announcement, and belongs to the second. */
	const Trac__Event *wrong_announcement, *right_announcement;
	Trac__DeviceType type; /* that of the device to which an inventory moves alone */
	const char *due;       /* the due date that the same edit gives to the device, or NULL */
};

struct copies {
	struct batch *batch;
	unsigned line;               /* of the row that causes them, or 0 */
	uint8_t edit[EVENT_ID_SIZE]; /* This is the id of the device's first event in the edit. */
	unsigned count;
};

/* Sets *out to the event with its recipient, or to NULL if the log has all that is known. */
int copies_read_whole(const char *home, const Trac__Event *e, Trac__Event **out, struct fault *f);
/* Returns the event as an edit would leave it, which unpack_free() frees, or NULL. Appends its old
 * and new values to `differences`, as in struct correction_result. It stores no name. */
Trac__Event *copies_preview(struct batch *b, const Trac__Event *e, const struct fields *changes,
			    bool french, json_t *differences, struct fault *f);
/* Adds the copy and the correction of its original to the batch. A link is only withdrawn, and
 * so is the arrival that a moved event has implied. */
int copies_add(struct copies *c, const Trac__Event *original, const struct amendment *a,
	       struct fault *f);

/* Renames the requests of the recipients that recorded corrections have renamed, given the ids of
 * their targets. */
int requests_follow_names(const char *home, const struct buffer *targets, struct fault *f);

struct correction {
	const uint8_t *target;
	const uint8_t *replacement; /* NULL if the target did not occur */
	const uint8_t *id;          /* NULL for a new one */
	unsigned line;
	bool is_derived; /* Its id follows from its fields, so that a repetition records nothing. */
};
int correction_add(struct batch *b, struct correction c, struct fault *f);

#endif
