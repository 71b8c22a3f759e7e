/*
 * Checking events before they are recorded, by the table of kind.h.
 */
#ifndef TRAC_EVENT_EVENT_H
#define TRAC_EVENT_EVENT_H

#include "proto/base/limits.h"
#include "proto/calendar/civil.h"
#include "proto/event/kind.h"

/*
 * Checks an event before it is recorded by this node:
 * - its size, an id of EVENT_ID_SIZE bytes, a known kind and no unknown field;
 * - all required fields except details, all bounds and words, and a well-formed commune and zone;
 * - at least one good identifier if the kind needs a device; junk serials are refused;
 * - clean texts without e-mail addresses, telephone numbers or other personal data;
 * - a time between EVENT_TIME_MIN_MS and now_ms + EVENT_FUTURE_MAX_MS.
 * FAULT_INPUT: the message names the field, its value and what is accepted.
 * Returns the event, to be freed with unpack_free(), or NULL.
 */
Trac__Event *event_checked(struct span bytes, int64_t now_ms, struct fault *f);
/* Requires the mode of a new hand-over. event_checked() does not, because a copy may lack it. */
int event_check_mode(const Trac__Event *e, struct fault *f);
/* Like event_checked(), but also requires the details. */
int event_check_complete(struct span bytes, int64_t now_ms, struct fault *f);

/*
 * Decodes an entry of any log. Unknown fields and kinds are allowed, since the author may have a
 * newer version. Returns NULL when the entry is no event. Free the event with unpack_free().
 */
Trac__Event *event_open(struct span bytes, struct fault *f);
/* Returns false for an entry that has no known kind, such as a monthly report, without decoding
 * it. */
bool event_has_body(struct span bytes);

static inline bool mode_is_sale(Trac__Mode mode)
{
	return mode == TRAC__MODE__SOLIDARITY_SALE || mode == TRAC__MODE__MARKET_SALE;
}

/* Returns true if the device must come back. */
static inline bool mode_is_lent(Trac__Mode mode)
{
	return mode == TRAC__MODE__LOAN || mode == TRAC__MODE__RENTAL;
}

/* Refusals that are asked about: fault_is(). */
extern const char event_needs_device[], event_missing_because[];
/* Returns true if event_checked() failed for lack of a field, and writes its path, such as
 * "received.origin". The path is "device" if an identifier is missing. */
bool event_missing_field(const struct fault *f, char *out, size_t room);

#endif
