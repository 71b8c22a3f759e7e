/*
 * Decides whether a new backup may take the place of an older one. It may not if the older one
 * holds data that the node has lost, or if nobody is known to be able to open the new one.
 *
 * An encrypted backup is judged by its description, which is not encrypted: the lines of
 * store_backup_describe(), and "private ORIGIN CHANGES MARK" for its struct private_state.
 */
#ifndef TRAC_BACKUP_COVERAGE_H
#define TRAC_BACKUP_COVERAGE_H

#include "cli/backup/backup_private.h"
#include "cli/core/home/backup_label.h"

struct new_backup {
	const char *home_path;
	const struct home *home;
	const char *folder;
	const char *staged; /* This directory has its unencrypted databases. */
	struct backup_label label;
};

/* Completes the label, and writes it with the description. */
int coverage_describe(struct new_backup *new, struct buffer *out, struct fault *f);

struct description {
	struct backup_label label; /* This is zeroed for a backup that is not encrypted. */
	char *store;               /* This points into the text. */
	/* state.changes is -1 if the text does not describe the private database. */
	struct private_held private;
};

/* Parses a description, with or without a label before it. The text is modified. */
void coverage_parse(char *text, struct description *out);
/* Reads the description of an encrypted backup. The caller clears the buffer in every case. */
int coverage_read(const char *folder, struct buffer *text, struct description *out,
		  struct fault *f);

/* The following functions fail with FAULT_REFUSED if the older backup must stay. */

/* Checks the way to open it. code_id is "" for a backup that is not encrypted. */
int coverage_check_access(const struct new_backup *new, const char *code_id, bool has_passphrase,
			  struct fault *f);
/* Checks the events in a description. `place` names the backup in messages. */
int coverage_check_store(const struct new_backup *new, char *store, const char *place,
			 struct fault *f);
/* Checks that the home has the private data of the backup in a local folder. */
int coverage_check_private(const char *home, const struct verifier *own, const char *folder,
			   struct fault *f);
/* Checks the events and the private data of the backup in a local folder. */
int coverage_check_data(const struct new_backup *new, const char *folder, struct fault *f);
/* Checks everything about the backup in a local folder, once the new one is complete. */
int coverage_check(const struct new_backup *new, const char *folder, struct fault *f);

#endif
