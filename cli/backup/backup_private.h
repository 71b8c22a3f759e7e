/*
 * The private data in a backup. This version saves a snapshot of the private database. Older
 * versions saved separate files, which tracd converts after a restore.
 */
#ifndef TRAC_BACKUP_BACKUP_PRIVATE_H
#define TRAC_BACKUP_BACKUP_PRIVATE_H

#include "cli/backup/backup_made.h"
#include "cli/terminal/verb.h"
#include "proto/note/keys.h"
#include "store/private/contents.h"

/* Whether a file of that name in a backup is private data in the format of an older version. */
bool private_is_old_file(const char *name);

/* Writes a snapshot of the home's database, with those rows of the journal, to a staging directory,
 * and verifies it. */
int private_save(const char *home, struct span rows, const char *staged, struct private_counts *out,
		 struct fault *f);

/* Verifies the private data of a backup of any version, and counts it. */
int private_verify(const char *folder, struct private_counts *out, struct fault *f);

/* Restores the private data of a verified backup. A database that the home already uses is kept,
 * because people may have been erased since. It is added to made->stayed if it lacks data.
 * Returns 1 if the data was restored, 0 if the database was kept, or -1. */
int private_restore(const char *folder, const char *home, struct made *made, struct fault *f);
/* The same, but the home's database is replaced. It is moved to the path `aside`, which is "" if
 * nothing was moved. */
int private_replace(const char *folder, const char *home, struct made *made, char aside[PATH_MAX],
		    struct fault *f);

/* What an older backup holds. */
struct private_held {
	struct private_state state;
	bool has_old_files;
	/* the remaining fields are needed only with old files */
	bool is_of_home; /* made by this home, not by one that it has replaced */
	uint64_t own_entries;
};

/* Reads state and has_old_files. */
int private_read_held(const char *folder, struct private_held *out, struct fault *f);
/* Checks that this home has all private data of an older backup, or has deleted it on purpose.
 * Otherwise FAULT_REFUSED. */
int private_covers(const char *home, const struct private_held *old, struct fault *f);
/* The same for an unencrypted backup. own has the origin of the own log as its name. */
int private_covers_folder(const char *home, const struct verifier *own, const char *folder,
			  struct fault *f);

json_t *private_json(const struct private_counts *counts);
void private_print(const struct context *c, const struct private_counts *counts);

#endif
