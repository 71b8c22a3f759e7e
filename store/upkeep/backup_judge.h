/*
 * Decides whether a backup may replace an older one. It must lack nothing of it: each own log of
 * the old one is the beginning of the same log in the new one, and the numbers of own entries and
 * of all entries are not smaller. With scope own, only the own ones count.
 */
#ifndef TRAC_UPKEEP_BACKUP_JUDGE_H
#define TRAC_UPKEEP_BACKUP_JUDGE_H

#include "proto/note/keys.h"
#include "store/db/db.h"

/* The contents of a store. The own log, its epochs and the log aside count together. */
struct backup_weight {
	bool known;                  /* the own log exists */
	bool own_scope;              /* only its own logs are to stay */
	uint32_t logs;
	uint64_t entries, own_entries;
};

/* The name of own is the origin of the own log. */
int backup_weigh(struct store *s, const struct verifier *own, struct backup_weight *out,
		 struct fault *f);

/* True for the own logs that only grow. Entries aside return to the own log later. */
bool backup_is_steady(const struct verifier *own, const char *origin);

/* Writes what a backup holds, as text that ends with a NUL:
 *	ORIGIN OWN_ENTRIES ALL_ENTRIES
 *	ORIGIN SIZE ROOT                  for each own log that only grows */
int backup_describe(struct store *s, const struct verifier *own, struct buffer *out,
		    struct fault *f);

/* told: what backup_describe() wrote of the old backup; it is taken apart. Returns 0, or -1 with
 * FAULT_REFUSED and the reason, or another fault while reading. path is that of the old backup, for
 * messages. */
int backup_judge(char *told, struct store *new, const struct verifier *own, const char *path,
		 struct fault *f);

#endif
