/*
 * Decides which disk each event of a device is about, for one stay at the workshops.
 *
 * Events often omit a disk's number. A reading assigns every mention of a disk to a physical disk,
 * so that no two mentions contradict each other. The arrival and each fitting provide one disk. A
 * reading may assume further disks, but only the readings that need the fewest are kept.
 *
 * Mentions form one entry if they are the same disk in all those readings. Any other mention is
 * ambiguous, and has several entries as its candidates. Nothing ranks the candidates.
 *
 * In every reading, each disk has at least one entry. So no data is left if all entries are closed.
 */
#ifndef TRAC_HISTORY_READINGS_H
#define TRAC_HISTORY_READINGS_H

#include "proto/history/looks.h"

#define NO_NUMBER UINT32_MAX
#define NO_MENTION UINT32_MAX
/* A set of mentions is a bit mask. In a longer stay, only numbers and citations identify a disk. */
#define MENTIONS_SEARCHED_MAX 64

enum mention_source {
	MENTION_EVENT,     /* an event of the device */
	MENTION_ARRIVAL,   /* the disk that the device came with, which no event has described */
	MENTION_EARLIER,   /* an entry of an earlier stay */
	MENTION_ELSEWHERE, /* an event about a numbered disk in another device, or in none */
};

/* The facts about a disk that decide whether a mention can be about it. */
struct disk_traits {
	uint32_t number; /* equal for equal serial numbers, or NO_NUMBER */
	struct looks looks;
	const struct life_input *removal; /* NULL while the disk may be in the device */
	bool is_original;                 /* The device had the disk at its first arrival. */
	bool is_displaced;                /* Another disk was fitted later, perhaps in its place. */
	bool is_destroyed;
	bool has_old_data; /* It was not erased in its earlier stay. */
	bool is_retired;   /* It was removed and had no data before the device last came back. */
	bool is_spare;     /* It was fitted, or other events show that it came later. */
};

struct mention {
	enum mention_source source;
	const struct fact *fact;        /* NULL for the arrival and for earlier entries */
	const struct life_input *input; /* the event of that fact */
	struct disk_traits traits;
	const struct life_input *known_at; /* an earlier event about its number, elsewhere */
	uint32_t cited;                    /* a mention of the same disk, or NO_MENTION */

	/* readings_find_entries() sets these members. An entry is the index of one mention. */
	uint32_t entry;      /* NO_MENTION if the mention is ambiguous, or is about no disk */
	uint64_t candidates; /* the entries that an ambiguous mention can mean */
	bool may_be_fitted;  /* In some reading, the device did not come with the disk. */
};

struct stay_mentions {
	struct mention *at; /* The arrival comes first, then earlier entries, then the events. */
	uint32_t count;
	bool is_first_stay;
	bool has_unsure_past; /* The earlier entries may lack a removal or a number. */
	bool is_phone;        /* Its storage is built in, however events describe it. */
};

void readings_find_entries(struct stay_mentions *stay);

#endif
