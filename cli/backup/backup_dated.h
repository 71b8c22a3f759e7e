/* Dated backups in one parent folder. Each has a folder named after its day, 2026-12-18, or
 * 2026-12-18-173005 for a later one of the same day, so that names sort by time if the clock was
 * right. backup_order.h decides which one is the newest. */
#ifndef TRAC_BACKUP_BACKUP_DATED_H
#define TRAC_BACKUP_BACKUP_DATED_H

#include <limits.h>

#include "cli/backup/backup_order.h"
#include "cli/backup/coverage.h"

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
/* Takes its content from a description. */
void dated_take(struct dated *d, const struct description *held);
/* Also reads its content. A directory without a dated name is dated by its files. */
void dated_read(struct dated *d, const char *folder, const struct home *of);
/* Finds the backup that was made last: of that node, or of any if of is NULL. False: none. */
bool dated_previous(const char *parent, const struct home *of, char out[PATH_MAX]);

/* Whether the folder is a complete or incomplete backup of this node. */
bool saved_is_of(const char *folder, const struct home *h);

/* Whether a file of that name in a backup is none of ours. */
bool saved_is_foreign(const char *name);

/* told is called for each backup that is removed, with why NULL, and for each that must stay
 * although it is due, with the reason (coverage.h). */
struct pruning {
	const struct new_backup *new;
	void (*told)(void *ctx, const char *folder, const struct fault *why);
	void *ctx;
};

/* Removes the oldest backups of this node, as `keep` says, and no other files. */
int dated_prune(const struct pruning *p, const char *parent, struct dated_keep keep,
		struct fault *f);
/* Removes one backup. Its folder stays if it contains the new backup. */
void saved_prune(const struct pruning *p, const char *folder);

#endif
