/* Finds the backups of a node in a directory or on a drive, and chooses the one to restore. */
#ifndef TRAC_BACKUP_SEARCH_H
#define TRAC_BACKUP_SEARCH_H

#include "cli/backup/backup_order.h"
#include "cli/backup/manifest.h"
#include "cli/core/home/home.h"
#include "cli/terminal/verb.h"

/* tracd-backup.service writes here. */
#define NIGHTLY_BACKUPS "/var/backups/tracd"

struct found_backup {
	char *path;
	enum backup_state state;
	struct dated order;
	char made[30]; /* The day, with the time if it is known. */
};

struct backup_search {
	/* These are all backups of the node, in the order of preference. */
	struct found_backup *backup;
	unsigned count, capacity;
	struct home node;
	const struct found_backup *chosen; /* NULL if there is no backup. */
	char from[PATH_MAX];               /* The chosen backup, or else the given directory. */
	char keys[PATH_MAX];               /* The keys that were sealed last, or "". */
	bool is_elsewhere;                 /* The chosen backup is outside the given directory. */
};

/*
 * Searches a directory with its subdirectories and, if it is on a desktop's drive, that whole
 * drive. The backup with the newest content is chosen, unless the directory is itself a single
 * backup. If `node` is NULL and the directory does not identify one node, the search fails.
 * Call search_clear() in every case.
 */
int search_backups(struct backup_search *s, const char *directory, const struct home *node,
		   struct fault *f);
void search_clear(struct backup_search *s);

/* Prints which backup was chosen. Warnings go to standard error, also with --quiet or --json. */
void search_print_choice(const struct backup_search *s, const struct context *c);
/* Adds the keys "made" and "complete", and returns the object. */
json_t *search_json(const struct backup_search *s, json_t *object);

#endif
