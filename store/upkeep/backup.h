/*
 * Backups: the store as one file, without keys and fence. It is copied beside a running daemon, and
 * verified. The id of the store is kept. After a restore, the fence of the node, or its absence,
 * shows that the store is an old copy, and the peers provide the rest.
 */
#ifndef TRAC_UPKEEP_BACKUP_H
#define TRAC_UPKEEP_BACKUP_H

#include "proto/note/keys.h"
#include "store/db/db.h"
#include "store/upkeep/backup_judge.h"
#include "store/upkeep/replay.h"

struct backup {
	const char *name;                    /* of the backup, for messages */
	const struct verifier *authority;
	const struct verifier *own;          /* named by the own log */
	bool keyless;                        /* own only has a name: the keys cannot be read */
	void (*progress)(void *ctx, uint64_t entries);   /* called during the check; may be NULL */
	void *ctx;
	bool has_next;                       /* for a restore: the node also has its next key */
	struct replay_copy *journal;         /* for a backup: more entries; may be NULL */

	/* results */
	uint64_t logs, entries, own_entries, bytes;
	bool compact;                        /* false: it includes leaked pages */
	bool key_is_new;                     /* after a restore: the own key is not in the file */
};

/* Copies the store in a folder to a new file. The copy is written to "<file>.new" first. */
int store_backup(struct backup *b, const char *store, const char *file, struct fault *f);

/* Opens the store in a folder for reading, also if its disk is too full for the lock file. */
struct store *store_backup_open(const char *store, struct fault *f);

/* Checks a backup as store_restore() does, but without writing anything. */
int store_backup_look(struct backup *b, const char *file, struct fault *f);

/* Returns 0 if the file `new` lacks nothing of an older backup, which may then be removed
 * (backup_judge.h). told is what store_backup_describe() wrote of that one; it is taken apart. */
int store_backup_covers(const struct verifier *own, char *told, const char *place, const char *new,
			struct fault *f);
/* More than the lines of a thousand epochs. */
#define BACKUP_TOLD_MAX ((size_t)1 << 20)
int store_backup_describe(const struct verifier *own, const char *file, struct buffer *out,
		      struct fault *f);

/* Whether a backup was made from the store in that folder, or from a copy of it. */
bool store_backup_is_of(const char *store, const char *file);

/* Counts the entries of a backup. The name of own is the origin of the own log. */
int store_backup_weigh(const struct verifier *own, const char *file, struct backup_weight *out,
		       struct fault *f);

/*
 * Restores a backup: copies the file into an existing folder without a store, checks the copy and
 * renames it. The own key must be the one that signs the own log, or one that nobody in the store
 * has, because it was changed after the backup. FAULT_REFUSED.
 */
int store_restore(struct backup *b, const char *file, const char *store, struct fault *f);

#endif
