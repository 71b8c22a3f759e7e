/* Describes events that are disputed or do not count, for commands and pages alike. */
#ifndef TRAC_WORDING_DISPUTE_H
#define TRAC_WORDING_DISPUTE_H

#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/sentences.h"

/* All pointers are borrowed from a view. */
struct dispute {
	const struct life *life; /* the device of the event, or NULL for a loose disk */
	const struct life_line *line;
};

enum dispute_kind {
	DISPUTE_DEVICE, /* an arrival of a device that another member keeps */
	DISPUTE_DISK,   /* an event about a disk that another member keeps */
	DISPUTE_NOT_COUNTED,
};

/* Looks up the disputes that this node knows. query_clear() is due also after a failure. */
int disputes_ask(struct query *q, const char *home, struct fault *f);
/* Advances to the next dispute of a view, and returns false after the last. Begin with a zeroed
 * `d`. With a member's name, only the disputes about which that member is told are returned. */
bool dispute_next(const struct view *v, const char *member, struct dispute *d);

enum dispute_kind dispute_kind(const struct dispute *d);
/* Returns the identifier of the device or of the loose disk. */
const char *dispute_subject(const struct dispute *d);
/* Returns the identifier of what the keeper may have sent. */
const char *dispute_shipped_item(const struct dispute *d);
/* Returns the keeper's version of the device, or NULL. */
const struct life *dispute_kept_life(const struct dispute *d);
/* Returns the keeper's last event before the device could have gone to the author, or NULL. */
const struct life_line *dispute_last_work(const struct dispute *d);
/* Returns the departure by which the keeper says that the device went elsewhere, or NULL. */
const struct life_line *dispute_contradicted(const struct dispute *d);
/* Returns true if the device was recorded as lost on its way to the workshop that now has it. */
bool dispute_is_lost_on_way(const struct dispute *d);
/* Returns true for the author of the event, and for the keeper. */
bool dispute_concerns(const struct dispute *d, const char *member);
/* Returns true if that member ends the dispute by recording that it sent the device or disk. */
bool dispute_awaits_shipment(const struct dispute *d, const char *member);
/* Appends what both members have recorded. */
void dispute_write(const struct brief *b, const struct dispute *d, struct buffer *out);
/* Returns what that member can do about it, in words that suit commands and pages. */
const char *dispute_advice(const struct dispute *d, const char *member);
/* Returns true if the dispute is for or against a version of that device. */
bool dispute_is_about(const struct dispute *d, const struct life *l);

#endif
