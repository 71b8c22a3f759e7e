/*
 * Decides which disk each record of a device is about, for one stay at the workshops.
 * doc/spec/devices.md has the table of cases, whose numbered rules match.c cites.
 *
 * A mention is one statement about one disk. The mentions of the same disk form an entry, which is
 * identified by the index of its first mention.
 */
#ifndef TRAC_HISTORY_MATCH_H
#define TRAC_HISTORY_MATCH_H

#include "proto/history/looks.h"

#define NO_NUMBER UINT32_MAX
#define NO_MENTION UINT32_MAX

enum mention_source {
	MENTION_EVENT,   /* an event of the device */
	MENTION_ARRIVAL, /* the disk that the device came with, which no event has described */
	MENTION_EARLIER, /* an entry of an earlier stay */
};

/* The facts about a disk that decide whether a record can be about it. */
struct disk_traits {
	uint32_t number; /* equal for equal serial numbers, or NO_NUMBER */
	struct looks looks;
	const struct life_input *removal; /* NULL while the disk may be in the device */
	/* These events may be NULL, of any device or of none, and later than the stay. */
	const struct life_input *first_record, *last_use, *destruction;
	bool is_original;        /* The device had the disk at its first arrival. */
	bool is_displaced;       /* A fitting of an earlier stay may have replaced the disk. */
	bool is_in_other_device; /* Before this device leaves, another has its number. */
	bool has_old_data;       /* It has not been wiped in its earlier stay. */
	bool is_retired; /* It was removed and had no data before the device last came back. */
	bool is_spare;   /* It was fitted, or other events show that it came later. */
};

struct mention {
	enum mention_source source;
	const struct fact *fact;        /* NULL for the arrival and for earlier entries */
	const struct life_input *input; /* the event of that fact */
	struct disk_traits traits;
	uint32_t namesake; /* an earlier mention with the same number, or NO_MENTION */
	uint32_t cited;    /* the earlier mention that this one cites, or NO_MENTION */

	/* match_disks() sets these members. The flags are set on the first mention of an
	 * entry. */
	uint32_t entry;       /* NO_MENTION if the mention is about no disk in particular */
	uint32_t leaves_with; /* an entry that counts as removed too (rule 5), or NO_MENTION */
	bool is_original;
	bool is_by_elimination; /* It is original only as it differs from the fitted disks. */
	bool may_be_duplicate;  /* The disk may be that of an earlier entry. */
};

struct stay_mentions {
	struct mention *at; /* The arrival comes first, then earlier entries, then the events. */
	uint32_t count;
	bool is_first_stay;
	bool has_unsure_past; /* Some of the earlier entries may be one disk, or destroyed. */
	bool is_continued;    /* The records of a later stay may cite its entries. */
	bool is_phone;        /* Its storage is built in, however events describe it. */
};

void match_disks(struct stay_mentions *stay);

#endif
