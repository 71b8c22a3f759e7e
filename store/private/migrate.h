/*
 * Converts the files in which older versions kept private data.
 *
 * A home is converted in three steps, each of which can be repeated after a crash: a backup of the
 * files, one transaction that imports them and notes their hashes, and the removal of the files
 * whose hashes are noted. Files that appear later, as after a downgrade, are merged the same way.
 */
#ifndef TRAC_PRIVATE_MIGRATE_H
#define TRAC_PRIVATE_MIGRATE_H

#include "proto/base/bytes.h"
#include "store/private/db.h"

enum migrate_layout { MIGRATE_HOME, MIGRATE_BACKUP };

/* Whether the home has such files, as far as this user can see. */
bool migrate_is_due(const char *home);
/* Fails if tracd has yet to migrate the home. An erasure would then miss the old files. */
int migrate_check_done(const char *home, struct fault *f);

/* Adds the content of the files that this user may read to a database, in one transaction, except
 * the recipients, which need a key. The directory is not changed. trac does this in a home that
 * tracd has yet to migrate, so that it also works with an older tracd. */
int migrate_read(struct private_db *db, const char *directory, enum migrate_layout layout,
		 struct fault *f);

struct migration {
	/* Stores an encrypted row of recipients. Returns 1, 0 if it cannot be decrypted, or -1. */
	int (*add_recipient)(void *ctx, struct private_db *db, struct span sealed, struct fault *f);
	/* Adds the LMDB store to the backup in that directory. NULL: no backup is taken. */
	int (*save_store)(void *ctx, int directory, struct fault *f);
	void *ctx;

	/* results */
	unsigned imported;    /* files */
	char damaged[200];    /* the files that were imported in part, and set aside */
	struct fault skipped; /* why a file was left in place; its code is 0 if none was */
};

/* Converts a home. Call it only in tracd, because an older tracd may have the files open. */
int migrate_home(struct private_db *db, const char *home, struct migration *m, struct fault *f);

#endif
