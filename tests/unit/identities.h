/* Random events about a few devices, added to a story: identifiers of all strengths,
 * look-alikes, links, splits, corrections, announcements and colliding times. */
#ifndef TRAC_TESTS_IDENTITIES_H
#define TRAC_TESTS_IDENTITIES_H

#include "proto/base/bytes.h"
#include "tests/unit/stories.h"

uint32_t identities_dice(uint32_t *seed);

/* Adds an event with arbitrary identifiers, including wrong combinations. */
void identities_tell_anything(struct story *s, uint32_t *seed);

/* Adds a truthful event: it names some of the identifiers of one device. Neighbours (0 and 1, 2
 * and 3) have look-alike serials and share a UUID, a disk, a MAC address and junk values. No event
 * names a machine by its UUID alone. */
#define IDENTITIES_DEVICES 8
struct truth {
	unsigned event, device;    /* number of the event, and its device */
};
struct truth identities_tell_truth(struct story *s, uint32_t *seed);

/* Replaces b by a text with everything that the fold found. */
void identities_print(struct buffer *b, const struct lives *lives);

#endif
