/*
 * Writes one backup to a folder. The databases are copied to a staging directory, verified there,
 * and encrypted into the folder. The attachments follow, so that a disk that is too small for them
 * still gets the rest.
 */
#ifndef TRAC_BACKUP_BACKUP_WRITE_H
#define TRAC_BACKUP_BACKUP_WRITE_H

#include <jansson.h>

#include "cli/backup/backup_attachments.h"
#include "cli/backup/coverage.h"
#include "cli/backup/sealed_keys.h"
#include "cli/core/home/staging.h"
#include "store/upkeep/backup.h"

struct writing {
	const struct context *c;
	const char *passphrase; /* If it is not NULL, it also opens the backup. */
	char folder[PATH_MAX];
	char earlier[PATH_MAX]; /* The attachments of this backup are hard-linked. It may be "". */

	struct home home;
	struct recovery_code code;
	struct staging staging;
	struct private_db *stand_in;
	struct progress progress;

	/* These are the results. */
	struct new_backup new;
	struct backup store;
	struct carrying attachments;
	struct private_counts counts;
	struct sealed_count sealed;
	json_t *left_out;   /* Messages about what could not be read. */
	struct fault lacks; /* Why the attachments could not be saved, if its code is set. */
};

/* Reads the node and its code. Call writing_clear() in every case. */
int writing_init(struct writing *w, const struct context *c, struct fault *f);
/* Writes the backup. One that is in the folder is replaced, unless it holds data that the node has
 * lost. The caller locks the folder. */
int writing_run(struct writing *w, struct fault *f);
void writing_clear(struct writing *w);

/* Prints what a backup holds besides its events. `sealed` may be NULL. */
void backup_print_contents(const struct context *c, const struct carrying *attachments,
			   const struct private_counts *counts, const struct sealed_count *sealed);

#endif
