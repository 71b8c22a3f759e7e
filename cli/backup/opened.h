/*
 * Makes a backup of any version readable, and gathers the keys that a restore would use. Both are
 * put in a staging directory, so a wrong code or a damaged file changes nothing.
 *
 * An encrypted backup is opened by the keys that were named, by those of the home, by the recovery
 * code, or by the passphrase of a file keys.sealed of the same node.
 */
#ifndef TRAC_BACKUP_OPENED_H
#define TRAC_BACKUP_OPENED_H

#include "cli/backup/sealed_keys.h"
#include "cli/backup/secret.h"
#include "cli/core/home/staging.h"
#include "store/files/recovery.h"

struct opened {
	const char *home;
	const char *backup;      /* The folder of the backup, or NULL to open only the keys. */
	const char *named_keys;  /* A file or a directory of key files, or NULL. */
	const char *nearby_keys; /* A file keys.sealed that the search has found, or "". */
	bool ignores_home;       /* The keys of the home are not used. */
	struct secret secret;

	/* These are the results. The staging directory has the layout of a home: tracd.conf,
	 * authority.vkey, keys/ and private/, as far as they are known. */
	struct staging staging;
	char plain[PATH_MAX]; /* The backup's databases are here, not encrypted. */
	bool is_sealed;
	struct recovery_code code; /* It is set if is_sealed or is_code_typed. */
	bool is_code_typed;
	bool has_unsealed; /* The keys come from an encrypted file. */
	struct sealed_count sealed;
};

/* Call opened_close() in every case. */
int opened_open(struct opened *o, struct fault *f);
void opened_close(struct opened *o);
/* Returns the directory to pass to home_files_restore(). */
const char *opened_files(const struct opened *o);

/* Returns false if the attachments of that backup need another code. Otherwise sets *code, to NULL
 * if they are not encrypted. */
bool opened_find_code(const struct opened *o, const char *backup,
		      const struct recovery_code **code);

#endif
