/* Groups of mentions that are known to be about one disk (rule 1). Private to match.c. */
#ifndef TRAC_HISTORY_MATCH_GROUP_H
#define TRAC_HISTORY_MATCH_GROUP_H

#include "proto/history/match.h"

/* What the records of a group state together, whenever they were made. A group is stored at the
 * index of its first mention. A destruction counts as a wipe here. */
struct disk_group {
	uint32_t same_as; /* an earlier mention of the group, or else the own index */
	struct disk_traits traits;
	uint32_t first_removal; /* a mention, or NO_MENTION */
	bool is_described;      /* false for an arrival that no record is about */
	bool is_identified;     /* It has a number, or a citation joins its records. */
	bool cites_original;
	bool is_fitted;
	bool is_wiped;            /* or new */
	bool has_result;          /* It has a wipe, successful or not. */
	bool has_uncited_removal; /* Nobody has confirmed its other records at that removal. */

	/* match.c sets these members. */
	const struct life_input *last; /* the latest event about the disk so far */
	bool is_by_elimination;        /* as in struct mention */
	bool has_own_disk; /* The first pass has made it a disk, and so does the second. */
	bool is_contested; /* It may be the same as a disk that is counted apart. */
};

bool mention_states(const struct mention *m, enum fact_kind kind);
bool mention_is_fitting(const struct mention *m);
bool mention_is_wipe(const struct mention *m);
/* Returns true for a removal that states that its disk is none of the recorded ones. */
bool mention_is_other_disk(const struct mention *m);

/* Fills `all`, which has an element for each mention. */
void disk_groups_find(const struct stay_mentions *stay, struct disk_group *all);
/* Returns the index of a mention's group, or NO_MENTION if it has been dropped. */
uint32_t disk_group_of(const struct disk_group *all, uint32_t mention);
/* Makes two groups one, and returns its index. */
uint32_t disk_groups_join(struct disk_group *all, uint32_t a, uint32_t b);
bool disk_group_has_number(const struct disk_group *g);
bool disk_numbers_differ(const struct disk_group *a, const struct disk_group *b);

#endif
