/*
 * A corrected serial number says that some events were about another device. This module decides
 * which of them move to the new number. It is pure.
 */
#ifndef TRAC_CORRECTIONS_MOVE_H
#define TRAC_CORRECTIONS_MOVE_H

#include "cli/core/output/fields.h"
#include "proto/history/history.h"

/* This repeated answer has the id of an event for which the user reverses the default. */
#define MOVE_EXCEPT "except"

/* All pointers are borrowed. */
struct move {
	const struct life *life;
	const char *member;
	const struct fields *answers;
	const struct life_line *first; /* It begins the workshop's last stay. */
};
struct move move_begin(const struct life *l, const char *member, const struct fields *answers);

enum move_choice { MOVE_NEVER, MOVE_ON_REQUEST, MOVE_BY_DEFAULT };
enum move_choice move_choice_of(const struct move *m, const struct life_line *line);
bool move_is_excepted(const struct move *m, const struct life_line *line);
bool move_includes(const struct move *m, const struct life_line *line);

struct move_counts {
	unsigned moved, left, foreign; /* The foreign events are among those that are left. */
};
struct move_counts move_count(const struct move *m);
/* Returns true if an event that stays with the old number names this identifier. */
bool move_leaves_identifier(const struct move *m, const Trac__Identifier *identifier);

#endif
