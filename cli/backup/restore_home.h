/*
 * Makes a restore take effect in its last step. From restore_home_begin() to restore_home_commit(),
 * a marker keeps tracd from starting. The marker lists what the home lacked, so that a repetition
 * first removes what the interrupted restore has created.
 */
#ifndef TRAC_BACKUP_RESTORE_HOME_H
#define TRAC_BACKUP_RESTORE_HOME_H

#include "cli/backup/backup_made.h"
#include "cli/backup/opened.h"

struct restore_home {
	const char *path;
	struct made made;
	int lock;
	bool has_beneficiaries; /* The home has private/, which stays as it is. */
};

/* Creates and locks the directory, and removes what an interrupted restore has left. Refuses a home
 * that has a store. Call restore_home_close() in every case. */
int restore_home_open(struct restore_home *h, const char *path, struct fault *f);
/* The same for the private data of a whole node. */
int restore_home_open_private(struct restore_home *h, const char *path, struct fault *f);

/* Creates the marker. */
int restore_home_begin(struct restore_home *h, struct fault *f);
/* Installs the opened keys. */
int restore_home_keys(struct restore_home *h, const struct opened *o, struct fault *f);
/* Marks the home as restored: tracd signs nothing until its peers have said what they hold. */
int restore_home_mark(struct restore_home *h, struct fault *f);
/* Notes how many of the node's own entries the backup had, from which tracd counts the private data
 * that was lost (store/home/saved.h). */
int restore_home_note_entries(struct restore_home *h, uint64_t entries, struct fault *f);
/* Flushes everything to disk, and removes the marker. */
int restore_home_commit(struct restore_home *h, const struct opened *o, struct fault *f);
/* Undoes whatever has not been committed. */
void restore_home_close(struct restore_home *h);

#endif
