/*
 * The manifest of a backup. trac backup writes it after all data. Versions up to 1.1.0 wrote none,
 * and those up to 1.6.0 created it empty before any data.
 *
 *	made 2026-12-18T17:30:05+01:00
 *	file backup.sealed
 *	file attachments/HASH
 *	end
 */
#ifndef TRAC_BACKUP_MANIFEST_H
#define TRAC_BACKUP_MANIFEST_H

#include "cli/backup/backup_made.h"

enum backup_state {
	BACKUP_ABSENT,      /* The directory has no events. */
	BACKUP_TRUNCATED,   /* A listed file other than an attachment is missing. */
	BACKUP_INTERRUPTED, /* The databases are there, but attachments may be missing. */
	BACKUP_UNLISTED,    /* An older version wrote the backup, with no sign of interruption. */
	BACKUP_COMPLETE,
};

int manifest_finish(const char *folder, struct fault *f);

/* Does not look for the listed attachments. *made_ms is 0 if the manifest has no time. */
enum backup_state manifest_read(const char *folder, int64_t *made_ms);

/* Reports each attachment that the backup lists, and that the directory `holder` lacks. That
 * directory is the backup itself or a restored data directory. */
void manifest_report_missing(const char *folder, const char *holder,
			     void (*report)(void *ctx, const struct fault *why), void *ctx);

#endif
