/* The passes that history.c runs, and the data that they share. Private to this module. */
#ifndef TRAC_HISTORY_PASSES_H
#define TRAC_HISTORY_PASSES_H

#include "proto/history/history.h"

/* An input, with what the passes have decided about it. Entries are in the order of
 * order_compare(), and refer to each other by their index. */
struct entry {
	struct life_input *input;
	const struct kind *kind; /* NULL for an edit, and for a kind of a newer version */
	uint32_t target;         /* the entry that a correction corrects, or NO_ENTRY */
	uint32_t shipment;       /* the entry that a reception names, or NO_ENTRY */
	unsigned notes;          /* only those that do not depend on the device */
	bool counted;            /* valid, not corrected, not repeated, and not by a stranger */
	bool is_by_keeper;       /* The author keeps the device from then on. */
	bool is_reception;       /* This arrival from outside comes from another member. */
};

/* The later versions of disputed devices (keeper.h). With n devices, group n + i is a claim against
 * the group rival[i]. */
struct claims {
	unsigned count;
	uint32_t *rival;
};

/* --- entry.c --- */

/* Calls groups_find() for at least one entry. */
void entries_group(const struct entry *entry, unsigned count, struct groups *out);
/* Discounts each edit whose author has no earlier event about the device that still counts. Returns
 * true if it has marked any. */
bool entries_discount_edits(struct entry *all, const struct groups *g);
/* Returns the tag of an entry's kind, or 0 if it has none. */
unsigned entry_tag(const struct entry *e);
/* These return true for the arrival of a device from outside the network, and from another member.
 * A missing or refused device has not arrived. */
bool entry_is_from_outside(const struct entry *e);
bool entry_is_from_network(const struct entry *e);
/* These return true for a reception that reports a missing device, and one that sends it back. */
bool entry_is_missing(const struct entry *e);
bool entry_is_refused(const struct entry *e);
/* Returns true if the device leaves the workshops with this entry. */
bool entry_is_departure(const struct entry *e);
/* Returns true if this member may confirm that the shipment arrived. */
bool shipment_is_for(const struct life_input *shipment, const char *member);
/* Returns true if the entry has that event id, or if an edit has copied one from the other. */
bool entry_is_version_of(const struct entry *e, const ProtobufCBinaryData *id);

/* --- order.c --- */

/* Sorts the inputs, drops duplicates, and marks repetitions and corrections. The caller frees
 * *out. */
void order_entries(struct life_input *input, unsigned count, struct entry **out,
		   unsigned *out_count);
/* Moves the events of each device that have no time of day, or that a wrong clock has dated too
 * late. Returns 1 if any has moved, which changes the indexes of entries, and otherwise 0. */
int order_settle(struct entry *e, unsigned count, const struct groups *g);
/* Does the same for a shipment that its reception does not name. */
int order_settle_shipments(struct entry *e, unsigned count, const struct groups *g);
/* Compares the positions of two inputs in their author's log. */
int order_compare_positions(const struct life_input *a, const struct life_input *b);

/* --- day_order.c and wipe_order.c, for order_settle() --- */

/* Returns the shift_ms that the event has if no other event of its device is in the way. */
int64_t day_order_presume(const Trac__Event *e);
/* Compares two inputs that are placed at the same time. One without a time of day comes last. */
int day_order_compare_ties(const struct life_input *a, const struct life_input *b);
/* Sets shift_ms for the entries of one device. Returns 1 if any has changed, and otherwise 0. */
int day_order_settle(const struct entry *all, const struct group_member *member, size_t count);
/* Sets early_ms where the dates of two wipes contradict the order of their log. Returns 1 if any
 * has changed, and otherwise 0. */
int wipe_order_settle(const struct entry *e, unsigned count, const struct groups *g);

/* --- same_part.c --- */

/*
 * When the serial number of a part is redacted and later recorded again, a hub links its code with
 * the new number (daemon/privacy/renamed.c), so that a failed erasure of the disk still counts.
 * Redactions are rare, so a history considers only this many links.
 */
#define SAME_PARTS_MAX 1024

/* Collects those links. The caller frees *out, which is NULL if there are none. */
void same_parts_find(const struct entry *entry, unsigned count, struct same_parts **out);
/* Returns the normalised serial number that represents this one. `p` may be NULL. */
const char *part_serial(const struct same_parts *p, const char *serial);

/* --- life.c --- */

/* Creates a life for each group, with its identifiers and lines, and lists the other entries. The
 * caller calls lives_clear() also after a failure. */
void lives_create(struct lives *out, const struct entry *entry, unsigned count,
		  const struct groups *g, const struct claims *claims);
void lives_clear(struct lives *l);

/* --- doubt_report.c --- */

/* Marks the erasures that share a report or a serial number with another disk. */
void lives_doubt(struct lives *l);

/* --- cycle.c --- */

/* Applies the entries in order, to all lives together, because a disk may move between devices.
 * This sets the states, cycles and hand-overs of the lives, and the parts with their alarms.
 * `draft` is an earlier result, with the sensitivity of each cycle, or NULL for standard data. */
void cycles_fold(struct lives *l, const struct lives *draft, const struct entry *entry,
		 unsigned entry_count, const struct groups *g, struct parts *parts);

/* --- level.c --- */

/* Adds a successful wipe. `phone` is the disk's device if that is a phone, and otherwise NULL. */
void wipes_add(struct wipes *done, const Trac__DataErased *wipe, const struct life *phone);

/* --- part.c and phone.c --- */

void parts_clear(struct parts *p);
/* Returns true if the serial number of a disk is an identifier of the phone itself, which is how
 * tools and people name its built-in storage. */
bool phone_names_storage(const struct life *l, const char *medium_serial);

#endif
