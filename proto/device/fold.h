/*
 * The stages of the fold; used only by life.c.
 *
 *	order.c   inputs in canonical order; repetitions and corrections are marked
 *	day_order.c the place of events that have no time of day
 *	wipe_order.c the order of wipes that a wrong clock has dated
 *	group.c   which entries are about which device; its stages are in group.h
 *	keeper.c  whose entries count, and which begin another version of a history
 *	cycle.c   all devices, entry by entry: cycles and notes
 *	hand_over.c the hand-overs of each cycle
 *	custody.c who has a device: shipments and receptions
 *	movement.c when a device arrives, comes back and leaves
 *	state.c   the table of states
 *	fact.c    what an event says about disks and parts
 *	looks.c   which disk is meant when nobody read its serial
 *	media.c   the data on the disks of a device: the rule for "erased"
 *	part.c    where each part was; passage.c and part_alarm.c record what media.c decides
 */
#ifndef TRAC_DEVICE_FOLD_H
#define TRAC_DEVICE_FOLD_H

#include "proto/device/life.h"

#define NO_ENTRY UINT32_MAX

struct group_member;
struct groups;
struct parts;

/* --- order.c --- */

struct entry {
	struct life_input *input;         /* borrowed */
	const struct kind *kind;          /* NULL: a newer version's kind */
	uint32_t target;                  /* for a correction: the corrected entry, or NO_ENTRY */
	uint32_t shipment;                /* that a reception names, or NO_ENTRY */
	unsigned notes;                   /* only notes that do not depend on the device */
	bool counted;                     /* valid, not corrected, not repeated */
	bool is_by_keeper;                /* Its author keeps the device from then on. */
	bool is_reception;                /* This arrival from outside comes from another member. */
};

/* Sorts the inputs into *out, which the caller must free. An entry that occurs twice is taken once.
 * -1: no memory. */
int order_entries(struct life_input *input, unsigned count, struct entry **out,
		  unsigned *out_count);
/*
 * Puts events that a wrong clock has dated too late in front of those that name them, within each
 * device: a shipment left before it arrived, and what its sender had dated before it goes along.
 * Returns whether any has moved: entries have other numbers then. -1: no memory.
 */
int order_settle(struct entry *e, unsigned count, const struct groups *g);
/* Does the same for a shipment that its reception does not name. */
int order_settle_shipments(struct entry *e, unsigned count, const struct groups *g);
/* Returns the time at which the input is placed in that order. */
int64_t order_placed_ms(const struct life_input *i);
/* Compares two inputs in canonical order, like strcmp(). */
int order_compare(const struct life_input *a, const struct life_input *b);
/* Compares two inputs by their stated times, as if neither had been moved. */
int order_compare_dates(const struct life_input *a, const struct life_input *b);
/* Compares the positions of two inputs in their author's log. */
int order_compare_positions(const struct life_input *a, const struct life_input *b);

/* --- day_order.c --- */

/* An event that was recorded with a date only has the time of noon. */
bool event_has_only_day(const Trac__Event *e);
/* Returns the shift_ms that the event has if no other event of its device is in the way. */
int64_t day_order_presume(const Trac__Event *e);
/* Sets shift_ms for the entries of one device. Returns 1 if any has changed, 0, or -1 for lack of
 * memory. */
int day_order_settle(const struct entry *all, const struct group_member *member, size_t count);

/* --- wipe_order.c --- */

/* Sets early_ms where the dates of two wipes contradict the order of their log. Returns 1 if any
 * has changed, 0, or -1 for lack of memory. */
int wipe_order_settle(const struct entry *e, unsigned count, const struct groups *g);

/* --- group.c --- */

/* entry is about device number group. Sorted by both, without duplicates. */
struct group_member {
	uint32_t group, entry;
};

struct groups {
	unsigned count;
	struct group_member *member;            /* owned */
	size_t member_count;
	/* identifiers, sorted by group, then kind, value, scope */
	struct named {
		uint32_t group, node;
		struct ident ident;
	} *named;                         /* owned */
	size_t named_count;
	/* why identifiers belong together, sorted by group; a and b are indexes in named */
	struct reason {
		uint32_t group, a, b;
		uint32_t entry;           /* the entry that shows it, or NO_ENTRY */
		enum evidence_how how;
	} *reason;                        /* owned */
	size_t reason_count;
	/* Group number count + i is a claim against the group claim[i] (keeper.h). */
	uint32_t *claim;                  /* owned */
	unsigned claim_count;
};

/* Groups entries by device. Devices are numbered by their first entry. -1: no memory. */
int groups_find(const struct entry *entry, unsigned count, struct groups *out);
void groups_clear(struct groups *g);

/* --- state.c --- */

enum custody {
	CUSTODY_NONE,    /* any member may record it */
	CUSTODY_TAKE,    /* the author has the device from then on */
	CUSTODY_HOLD,    /* the author must have the device */
};

struct step {
	uint32_t from;           /* bit set of the states from which it is foreseen */
	uint32_t keep;           /* bit set of the states that it does not change */
	enum life_state next;    /* STATE_UNKNOWN: it never changes the state */
	enum custody custody;
};

/* The effect of a kind on the state; never NULL. A NULL kind has no effect. */
const struct step *state_step(const struct kind *k);
bool state_is_final(enum life_state s);
/* Returns true if a device in that state has left the workshop, or no longer exists. */
bool state_has_left(enum life_state s);
/* Returns true if a hand-over continues the last one: a loan becomes a gift or a sale, or an
 * intermediary passes the device on. */
bool hand_over_continues(const Trac__MadeAvailable *last, const Trac__MadeAvailable *next);

/* The part that a kind of event plays in a device's stay at a workshop. */
enum movement {
	MOVEMENT_NONE,
	MOVEMENT_ARRIVAL,
	MOVEMENT_WORK,
	MOVEMENT_DEPARTURE,
	MOVEMENT_OUTSIDE,        /* it happens before or after the stay, as a training does */
};
enum movement kind_movement(const struct kind *k);

/* --- custody.c --- */

/* Whether this member may confirm that the shipment arrived. */
bool shipment_is_for(const struct life_input *shipment, const char *member);

/* --- cycle.c --- */

/* Folds all lives together, entry by entry, because a disk may move between devices. line,
 * line_count and ident of each life must be set; the lines are the members of its group, in order.
 * -1: no memory. */
int cycles_fold(struct lives *l, const struct entry *entry, unsigned entry_count,
		const struct groups *g, struct parts *parts);

#endif
