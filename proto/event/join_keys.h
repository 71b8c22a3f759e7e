/*
 * Index keys that lead from an identifier to just those events that it joins to a device.
 *
 * Any number of different devices may share a value: a UUID that a maker never set, or the
 * inventory number "1" of many donors. If each of them read all events with that value, the work
 * would be quadratic. Serial numbers need no such keys, because equal ones are followed together.
 */
#ifndef TRAC_EVENT_JOIN_KEYS_H
#define TRAC_EVENT_JOIN_KEYS_H

#include "proto/event/keys.h"

enum join {
	JOIN_SCOPED = 's', /* the event names the identifier, which has a scope */
	JOIN_LINKED = 'l', /* the event links the identifier, which is of medium strength */
	JOIN_BARE = 'b',   /* the event names the board's identifier, and none that is sufficient */
	JOIN_PAIR = 'p',   /* the event names both identifiers, which are of medium strength */
};

/* Keys do not depend on the log, so a label that belongs to the event's author has this scope. */
#define JOIN_SCOPE_OF_AUTHOR "\1"

#define JOIN_KEY_MAX (1 + 2 * (1 + 2 * (TEXT_MAX + 1)))

/* Writes a key of the type KEY_JOIN, and returns its size. other is NULL except for JOIN_PAIR. */
size_t join_key(enum join how, const struct ident *id, const struct ident *other,
		uint8_t key[JOIN_KEY_MAX]);
/* False if the identifier adds no such key to an event. */
bool join_has_keys(const struct ident *id);
/* Calls tell() for each such key of the event. */
void event_join_keys(const Trac__Event *e, key_visit *tell, void *ctx);

/* Whether the identifier names a machine by itself: a strong one, or a serial number. */
bool join_is_sufficient(const struct ident *id);
/* Whether the identifier joins events only through a link, or together with a second one. */
bool join_needs_pair(const struct ident *id);
bool join_is_of_board(const struct ident *id);

#endif
