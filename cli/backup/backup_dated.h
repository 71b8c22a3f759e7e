/* Dated backups in one parent folder. Each has a folder named after its day, 2026-12-18, or
 * 2026-12-18-173005 for a later one of the same day, so that names sort by time if the clock was
 * right. backup_order.h decides which one is the newest. */
#ifndef TRAC_BACKUP_BACKUP_DATED_H
#define TRAC_BACKUP_BACKUP_DATED_H

#include <limits.h>

#include "cli/backup/backup_order.h"
#include "cli/core/home/home.h"

/* The name of the first backup of that day. */
void dated_day(int64_t ms, char out[DATED_SIZE]);
/* Makes the name of a new backup sort after another of its day: by the time, or by a later one, as
 * two are made within a second, and clocks go back. */
void dated_follow(char name[DATED_SIZE], const char *other);
bool dated_is_name(const char *name);
/* Whether both names are of one day. */
bool dated_is_same_day(const char *a, const char *b);

/* The folder for the next backup. An incomplete one left by a crash is used again, but
 * none that belongs to another user. */
int dated_next(const char *parent, char out[PATH_MAX], struct fault *f);
/* Sets the name of a backup, and its age. */
void dated_init(struct dated *d, const char *name);
/* Also reads its content. A directory without a dated name is dated by its data.mdb. */
void dated_read(struct dated *d, const char *folder, const struct home *of);
/* Finds the backup that was made last, and so has the keys that were sealed last: of that node, or
 * of any if of is NULL. False: none. */
bool dated_previous(const char *parent, const struct home *of, char out[PATH_MAX]);

/* Whether the folder is a complete or incomplete backup of this node. */
bool saved_is_of(const char *folder, const struct home *h);

/* Whether a file of that name in a backup is none of ours. */
bool saved_is_foreign(const char *name);
/* Whether the new backup may replace one that holds the sealed keys. */
int saved_covers_keys(const char *made, struct fault *f);

/*
 * Removes the oldest backups of this node, as `keep` says. Never
 * removes the one just made, a backup with entries, private data, attachments or keys that the
 * new one lacks, or other files. told is called for each backup removed, with why
 * NULL, or kept, with why as the reason.
 */
typedef void dated_told(void *ctx, const char *folder, const struct fault *why);
int dated_prune(const char *parent, const char *made, struct dated_keep keep, const char *home,
		const struct home *h, dated_told *told, void *ctx, struct fault *f);

#endif
