/*
 * Orders dated backups by their content, and decides which are due for removal. A name gives the
 * day on which a backup was made, but the clock may have been wrong on that day, or be wrong now.
 * Pure.
 */
#ifndef TRAC_BACKUP_BACKUP_ORDER_H
#define TRAC_BACKUP_BACKUP_ORDER_H

#include <stdint.h>

/* 2026-12-18-173005 and its NUL. */
#define DATED_SIZE 18

struct dated {
	char name[DATED_SIZE];
	int64_t days_old; /* according to the name; negative: in the future */
	bool is_incomplete;
	bool is_known; /* the fields below could be read */
	uint64_t own_entries;
	uint64_t entries;       /* of all logs; 0 if the node may drop those of others */
	int64_t private_origin; /* equal for all copies of one private database */
	int64_t private_changes;
};

/* Which backups stay: the newest `count`, and of those the ones of the last `days`; 0: no limit. */
struct dated_keep {
	unsigned count, days;
};

/* Compares names alone. A name in the future is earlier than all others. */
bool dated_is_named_later(const struct dated *a, const struct dated *b);

/* Returns true if the content of a is known to be newer than that of b. */
bool dated_has_more(const struct dated *a, const struct dated *b);
bool dated_is_newer(const struct dated *a, const struct dated *b);
/* Sorts the newest first. Names decide only between backups with the same content. */
void dated_sort(struct dated *list, unsigned count);

/* Whether list[i] is due for removal. The list is sorted, and lacks the backup just made. */
bool dated_is_due(const struct dated *list, unsigned count, unsigned i, struct dated_keep keep);

#endif
