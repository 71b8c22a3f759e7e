/*
 * The file backup.sealed: everything in a backup except its attachments. It consists of
 *
 *	the label (cli/core/home/backup_label.h), a description, and an empty line;
 *	a sealed stream (store/files/sealed.h), whose key is derived from the code and that text;
 *	the line "end", which reveals a truncated file without the code.
 *
 * Each message of the stream is a file name, a NUL, and the next part of that file. The settings
 * and the keys come first, and the files of home_files.h last.
 */
#ifndef TRAC_BACKUP_SEALED_BACKUP_H
#define TRAC_BACKUP_SEALED_BACKUP_H

#include "cli/backup/home_files.h"
#include "store/files/recovery.h"

struct sealing_backup {
	const struct recovery_code *code;
	struct span text;   /* The label and the description. */
	const char *home;   /* The settings, the keys and the other files come from here. */
	const char *staged; /* The databases come from here, if they exist. */
	home_file_left_out *left_out;
	void *ctx;
	unsigned keys; /* The result is the number of keys. */
};

/* Writes the file, flushes it to its disk, and reads it back. */
int sealed_backup_write(struct sealing_backup *s, const char *path, struct fault *f);

enum sealed_part { SEALED_ALL, SEALED_KEYS_ONLY };
/* Decrypts the files into an empty directory. Fails with FAULT_UNPROVED for another code or a
 * damaged file. */
int sealed_backup_extract(const char *path, const struct recovery_code *code, enum sealed_part part,
			  const char *to, struct fault *f);

/* Appends the label and the description to out, with a NUL. */
int sealed_backup_read_text(const char *path, struct buffer *out, struct fault *f);
bool sealed_backup_is_truncated(const char *path);

#endif
