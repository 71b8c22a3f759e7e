/* Restores the keys of a node, from a folder with copies or from keys.sealed. */
#ifndef TRAC_BACKUP_RESTORE_KEYS_H
#define TRAC_BACKUP_RESTORE_KEYS_H

#include "cli/backup/backup_made.h"
#include "cli/node/sealed_keys.h"

struct restoring_keys {
	const char *home;
	const char *from;                /* --keys: a folder or a file; may be NULL */
	const char *backup_keys;         /* its sealed keys, or ""; NULL: there is no backup */
	const char *passphrase_file;     /* NULL: ask in the terminal */
	struct made *made;

	/* results */
	bool unsealed;                   /* from a keys.sealed file, which held: */
	struct sealed_count sealed;
	char sealed_path[PATH_MAX];
	bool has_private;                /* the home already had private/, which stays as it is */
};

/* Existing keys in the home are not replaced. */
int restore_keys(struct restoring_keys *k, struct fault *f);
/* Marks the home as restored: tracd signs nothing in it until its peers have said what they
 * hold. */
int restore_mark(struct made *m, const char *home, struct fault *f);
/* Notes how many of the node's own entries the backup had, from which tracd counts the private data
 * that was lost (store/home/saved.h). */
int restore_note_entries(struct made *m, const char *home, uint64_t entries, struct fault *f);

#endif
