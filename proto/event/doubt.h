/*
 * Reasons to doubt an erasure that is recorded as successful. A doubt does not prove fraud, because
 * clocks and people make mistakes. A failed or unverified erasure raises no doubt.
 */
#ifndef TRAC_EVENT_DOUBT_H
#define TRAC_EVENT_DOUBT_H

#include "proto/event/kind.h"

enum doubt {
	DOUBT_TOO_FAST = 1,         /* more bytes per second than the interface can transfer */
	DOUBT_TOO_LITTLE = 2,       /* fewer bytes than the disk holds */
	DOUBT_SAME_REPORT = 4,      /* Its report is also cited for another disk. */
	DOUBT_HIDDEN_LEFT = 8,      /* Hidden areas remain. */
	DOUBT_DEGAUSSED_FLASH = 16, /* Flash memory cannot be degaussed. */
	DOUBT_FLASH_PURGE = 32,     /* Overwritten flash memory is recorded as purged. */
	DOUBT_CONTRADICTION = 64,   /* The fields of the event contradict each other. */
	DOUBT_TECHNIQUE = 128,      /* This type of disk does not support the technique. */
	DOUBT_SHARED_SERIAL = 256,  /* Two disks have the serial number. */
};
/* The number of bits in enum doubt. */
#define DOUBTS 9

/* Return the name in JSON, such as "too_fast", and the label for people. */
const char *doubt_name(enum doubt d);
const char *doubt_label(enum doubt d, bool fr);

/* Returns the doubts that an erasure or a destruction raises by itself, and 0 for any other event.
 * `type` and `capacity_bytes` are what other events record about the disk, or 0. */
unsigned erasure_own_doubts(const Trac__Event *e, Trac__MediumType type, uint64_t capacity_bytes);
/* Returns true if one run of one tool could have made both erasures of one author. A common report
 * is then no reason for doubt. */
bool erasures_are_one_run(const Trac__Event *a, const Trac__Event *b);

#endif
