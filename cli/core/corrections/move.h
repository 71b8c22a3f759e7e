/*
 * A corrected serial number means that some events were about another device. This module decides
 * which events move to the new number. It performs no I/O.
 */
#ifndef TRAC_CORRECTIONS_MOVE_H
#define TRAC_CORRECTIONS_MOVE_H

#include <jansson.h>

#include "cli/core/fields/fields.h"
#include "proto/history/history.h"

/* This repeated answer has the id of an event for which the user reverses the default. */
#define MOVE_EXCEPT "except"

/* This answer has the id of the arrival that was wrong. By default, it is the workshop's last. */
#define MOVE_ARRIVAL "arrival"

/* A stay lasts from an arrival at this workshop to the next one. All pointers are borrowed. */
struct move {
	const struct life *life;
	const char *member;
	const struct fields *answers;
	const struct life_line *arrival;     /* the wrong arrival, or NULL if there is none */
	const struct life_line *first, *end; /* the lines of its stay */
	/* Another device with this number was already here, so later events may be about either. */
	bool is_ambiguous;
	const json_t *reports; /* the ids of the events whose report has the new number, as keys */
	const struct life_line *only; /* If it is set, only the action of this event moves. */
};
struct move move_begin(const struct life *l, const char *member, const struct fields *answers);
/* Returns true for the workshop's own arrivals from a donor or from another workshop. */
bool move_is_arrival(const struct life_line *line, const char *member);
/* Returns true if a tool has read the number of the device, or has seen its disks. */
bool move_cites_report(const Trac__Event *e);

/* Returns true if the action of the first event has also recorded the second, which is meaningless
 * without it. */
bool move_is_companion(const struct life_line *line, const struct life_line *other);

enum move_choice { MOVE_NEVER, MOVE_ON_REQUEST, MOVE_BY_DEFAULT };
enum move_choice move_choice_of(const struct move *m, const struct life_line *line);
bool move_is_excepted(const struct move *m, const struct life_line *line);
bool move_includes(const struct move *m, const struct life_line *line);

struct move_counts {
	unsigned moved, left;
	unsigned
		foreign; /* the events of other workshops in the cycle, among those that are left */
};
struct move_counts move_count(const struct move *m);
/* Returns true if there is evidence that a real device has the old number: a donor's list, a tool's
 * report, or another arrival from a donor. */
bool move_number_is_real(const struct move *m);
/* Returns true if an event that stays with the old number names this identifier. */
bool move_leaves_identifier(const struct move *m, const Trac__Identifier *identifier);

#endif
