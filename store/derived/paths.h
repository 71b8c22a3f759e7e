/*
 * The ways to a device, and the marks of devices that are too large, in TABLE_DEVICES:
 *	'p' position -> the key of the device that has this event
 *	'p' position, 'i' hash of an identifier -> "L": the device is too large
 *
 * A way begins at the first event that names one of the identifiers, and at each that names none.
 * The first way gives the device its key. So the rows of devices whose events came together lie
 * side by side: hashes would have each device change pages anywhere in the table. Used only inside
 * store/.
 */
#ifndef TRAC_DERIVED_PATHS_H
#define TRAC_DERIVED_PATHS_H

#include "store/db/row.h"
#include "store/derived/closure.h"

#define DEVICE_KEY (1 + ENTRY_KEY_SIZE)

/* Keys of rows, in order and each once. */
struct paths {
	unsigned count, room;
	uint8_t (*key)[DEVICE_KEY];     /* owned */
};

/* The ways that lead to a device; -1: no memory. */
int paths_of(struct paths *p, const struct closure *c);
/*
 * The ways that the store has to this device or to earlier parts of it, and the keys of those
 * parts. Of a device that was cut, they are looked for at all events with its identifiers. -1: no
 * memory.
 */
int paths_stored(struct paths *ways, struct paths *parts, const struct closure *c, struct index *x,
		 struct txn *t);
/* The same for the ways at all events that have an identifier with this value. */
int paths_of_value(struct paths *ways, struct paths *parts, struct index *x, struct txn *t,
		   const char *value);
/* The same for all ways from that entry on, in its log. */
int paths_behind(struct paths *ways, struct paths *parts, struct txn *t, struct position from);
bool paths_equal(const struct paths *a, const struct paths *b);
void paths_clear(struct paths *p);

/* True if this identifier, or the event at this position when id is NULL, leads to a device that is
 * too large. */
bool device_is_large(struct txn *t, const struct ident *id, struct position at);
/* Remembers a device that was cut, so that it is not read again for each of its events. */
void device_mark_large(const struct closure *c, struct txn *t);
/* The same for a medium that leads to too many devices. */
void medium_mark_large(const struct ident *id, struct txn *t);

#endif
