/*
 * Converts the text files in which releases up to 0.3.0 kept private data. tracd does that when it
 * starts, and trac refuses the home until then, so that other code knows only the database.
 */
#ifndef TRAC_UPGRADE_TEXT_FILES_H
#define TRAC_UPGRADE_TEXT_FILES_H

#include "proto/base/bytes.h"
#include "store/private/db.h"

/* Fails with FAULT_UNAVAILABLE if tracd has yet to convert the home. */
int upgrade_check_done(const char *home, struct fault *f);

struct migration {
	/* Stores an encrypted row of recipients. Returns 1, 0 if it cannot be decrypted, or -1. */
	int (*add_recipient)(void *ctx, struct private_db *db, struct span sealed, struct fault *f);
	void *ctx;

	/* results */
	unsigned imported;    /* files */
	char damaged[200];    /* the files that were imported in part, and set aside */
	struct fault skipped; /* why a file was left in place; its code is 0 if none was */
};

/* Returns true if the home has such files, as far as this user can see. */
bool upgrade_has_text_files(const char *home);
/* Imports the files in one transaction, which notes their hashes, and then removes the files whose
 * hashes are noted. Either step can be repeated after a crash. */
int upgrade_text_files(struct private_db *db, const char *home, struct migration *m,
		       struct fault *f);

/* Such a file in a backup, and its place in a home. */
struct old_backup_file {
	const char *name, *directory, *path;
};
/* The list ends with a NULL name. */
extern const struct old_backup_file old_backup_files[];
/* Adds the content of these files to a database, except the recipients, which need a key. */
int upgrade_read_backup(struct private_db *db, const char *directory, struct fault *f);

#endif
