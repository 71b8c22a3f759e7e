/* What the registry says about the entries that are held: which of them count, and who reports. */
#ifndef TRAC_DERIVED_STANDING_H
#define TRAC_DERIVED_STANDING_H

#include "proto/members/registry.h"
#include "store/derived/figures.h"

/* Both are borrowed. */
struct standing {
	const struct registry *registry;
	const char *self;              /* name of this node */
};

/* Whether an entry counts by this registry, and the name of its author (MEMBER_NAME_MAX + 1 bytes).
 * Entries of self count before it is listed. */
bool standing_author(const struct registry *r, const char *self, const char *origin, uint64_t index,
		     char *name);
/* Returns true if the member is a hub or the authority. */
bool standing_is_hub(const struct registry *r, const char *member);
/* Returns the rules by which entries count in the figures. Valid as long as s. */
struct figures_rules standing_rules(struct standing *s);
/* Adds entry `index` of the log with that origin to a history, as a bundle would describe it.
 * Returns -1 if memory runs out. */
int standing_add_event(struct history *h, const struct figures_rules *rules, const char *origin,
		       uint64_t index, const Trac__Event *e);

/* Of each log, the entries [from, to) that count in the figures; the others are void or contested.
 * Sets out[1] to out[log_last()]. -1: as contest_read(). */
struct counting_range {
	uint64_t from, to;
};
int standing_ranges(struct standing *s, struct txn *t, struct counting_range *out, struct fault *f);

/* Counts the workshops, and those of which an event is held here. */
void standing_frame(const struct registry *r, struct txn *t, int64_t today,
		    struct figure_frame *out);

#endif
