/*
 * Grouping: decides which events are about the same device. People and tools identify a device in
 * different ways, so each event names some identifiers, and shared identifiers connect the events.
 * proto/history then computes the history of each group.
 *
 * Events are about one device if one of these conditions holds, directly or through other events:
 * - They share a strong identifier, such as an IMEI, or a serial number with its maker. A serial
 *   number without a maker belongs to the only maker that has it.
 * - They share two identifiers of medium strength, such as the UUID and the board's serial number.
 * - They share a UUID or a board's serial number, and neither has a better identifier, as is usual
 *   for an assembled computer.
 * - An identity link is in force between their identifiers.
 * - A donor announced a serial number that was received in the same lot.
 *
 * Two identifiers contradict each other if one device cannot have both: different serial numbers of
 * makers, different IMEIs, different boards under one UUID, or types such as computer and phone.
 * They do not if one event names both, or if a link joins them.
 *
 * An identifier is contested if the events that share it contradict each other, for example a label
 * that was stuck on two devices. It then connects nothing. Events that name it belong to the device
 * of their other identifiers, or else form a device of their own, so that a lookup shows all
 * candidates. If a contradiction spans several steps, every identifier in between is contested. A
 * maker's serial number is contested only between phones (shared_serial.c).
 *
 * Invariants:
 * - Only events that count connect identifiers. A correction belongs to the device of its target.
 * - An event can be about no device, or about several, like the announcement of a lot.
 * - store/lookup/lookup.h must find all events that these rules would connect.
 *
 * Threads: the module has no I/O and no static state.
 */
#ifndef TRAC_GROUPING_GROUPING_H
#define TRAC_GROUPING_GROUPING_H

#include "proto/ident/ident.h"
#include "proto/wire/event.pb-c.h"

#define NO_ENTRY UINT32_MAX

/* An event to be grouped. Everything else refers to an entry by its index. */
struct group_entry {
	const Trac__Event *event;
	const char *author; /* member name; owns the labels that have no scope */
	uint32_t target;    /* the entry that a correction corrects, or NO_ENTRY */
	bool counted;
	bool is_corrected;
};

/* States that an entry is about the device with the number `group`. */
struct group_member {
	uint32_t group, entry;
};

struct group_ident {
	uint32_t group;
	uint32_t node; /* private */
	struct ident ident;
};

enum evidence_how {
	BY_ENTRY,        /* One event names both identifiers. */
	BY_LINK,         /* An identity link joins them. */
	BY_BARE_SERIAL,  /* A serial number lacks its maker, and only one maker has it. */
	BY_MEDIUM_PAIR,  /* Two identifiers of medium strength are equal. */
	BY_ANNOUNCEMENT, /* The serial number was announced, and received in the same lot. */
};

/* Why two identifiers belong to one device. */
struct group_reason {
	uint32_t group;
	uint32_t a, b;  /* indexes in groups.named */
	uint32_t entry; /* the first entry that shows it, or NO_ENTRY */
	enum evidence_how how;
};

/* Devices are numbered from 0, in the order of their first entries. Arrays are sorted by group. */
struct groups {
	unsigned count;
	size_t member_count, named_count, reason_count;
	struct group_member *member; /* then by entry, without duplicates */
	struct group_ident *named;   /* then by kind, value and scope */
	struct group_reason *reason; /* a spanning tree of each device's identifiers */
};

/* Groups entries that are in the order in which they happened. The caller frees the result with
 * groups_clear(). */
void groups_find(const struct group_entry *entry, unsigned count, struct groups *out);
void groups_clear(struct groups *g);
/* Returns the index after the last member of the group that begins at member `first`. */
size_t group_end(const struct groups *g, size_t first);

#endif
