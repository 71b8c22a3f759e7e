/*
 * Copies the files of attachments/ into a backup and back. The name of a file is
 * its hash, which is verified; files that exist already are not copied.
 * SHA256.readers next to a file lists the members who may fetch it: a backup gets
 * the current list, a restored home keeps its own. SHA256.deleted stands for one that
 * was deleted: no backup needs to have it. In a backup, each file is a sealed stream
 * whose key is derived from the recovery code and the file's name.
 */
#ifndef TRAC_BACKUP_BACKUP_ATTACHMENTS_H
#define TRAC_BACKUP_BACKUP_ATTACHMENTS_H

#include "cli/backup/backup_made.h"
#include "cli/core/home/drive_files.h"
#include "cli/core/output/progress.h"
#include "store/files/recovery.h"

struct carrying {
	struct made *made;
	/* The codes of the source and of the target; NULL: that side is not encrypted. */
	const struct recovery_code *from_code, *to_code;
	const char *earlier;       /* those of the last backup, to hard-link; or NULL */
	void (*tell)(void *ctx, const struct fault *why);   /* called per damaged file */
	void *ctx;
	struct progress *progress; /* may be NULL */
	bool fills_gaps;           /* copy only attachments of which the target knows nothing */

	/* results */
	uint64_t files, bytes;
};

/* Returns true for the name of an attachment, and false for its notes. */
bool attachment_is_name(const char *name);

/* Copies all files; the folder from may be missing. */
int attachments_carry(struct carrying *k, const char *from, const char *to, struct fault *f);
/* Verifies the files without copying; counts the good ones and reports the others. */
int attachments_look(struct carrying *k, const char *folder, struct fault *f);

/* Checks that the folder new has every file of old that was not deleted since; else FAULT_REFUSED.
 * */
int attachments_cover(const char *old, const char *new, struct fault *f);
/* The same for one file of the old folder, by its name. */
int attachments_cover_one(const char *name, const char *new, struct fault *f);
/* Removes the folder if it contains only attachments. */
int attachments_remove(const char *folder, struct fault *f);

#endif
