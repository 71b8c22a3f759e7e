/*
 * A passage is one visit of a device to the workshops: it begins when the device arrives or comes
 * back, and ends when the device comes back the next time. It lists every disk that was in the
 * device, and what became of the data that the disk held then.
 *
 * Passages only record what the shelf decides (media.h). Verdicts, certificates and indicators read
 * them, because they judge a device as it was when it left, not as it is now.
 */
#ifndef TRAC_DEVICE_PASSAGE_H
#define TRAC_DEVICE_PASSAGE_H

#include "proto/device/life.h"

#define NO_PASSAGE UINT32_MAX
#define NO_DISK UINT32_MAX

/* All pointers are borrowed from the lives. */
struct passage_disk {
	uint32_t item;    /* equal for the same disk in all passages */
	uint32_t next;    /* next disk of the passage, or NO_DISK */
	const char *said; /* its identifier as first read; NULL if it has none */
	Trac__MediumType type;
	enum data_state data;             /* TO_ERASE, FAILED, ERASED or DESTROYED */
	const struct life_line *by;       /* the event behind that state; NULL if new or TO_ERASE */
	const struct life_line *outdated; /* an erasure that an arrival has made void */
	bool used;                        /* the device came back with it */
	const struct life_input *seen;    /* the first event that shows it in this passage */
	const struct life_input *gone;    /* the event by which it left the device, or NULL */
	const struct life_input *left_at; /* the event by which it changed owner with data on it */
	const struct life_input *handed_at; /* the hand-over or loan at which it had data on it */

	/* The remaining fields are private to the fold. */
	uint32_t next_follower; /* next passage_disk that follows the same item */
	unsigned uses;          /* item.uses when it was last copied */
	bool is_following;
	bool is_released; /* it has left, so data written later belong to somebody else */
};

struct passage {
	uint32_t previous; /* of the same device, or NO_PASSAGE */
	unsigned cycle;
	uint32_t first_disk; /* index in parts.disk, or NO_DISK */
	unsigned disk_count;
	const struct life_input *until;   /* the event that began the next passage, or NULL */
	const struct life_input *none_at; /* an event that states that the device has no disk */
	bool is_known; /* the disks that it contained were established when it left */
	bool overflow; /* it had more disks than are listed */
};

#endif
