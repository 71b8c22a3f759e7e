/* Copies the keys and the settings of a node between directories that have the layout of a home.
 * Existing files are never replaced. */
#ifndef TRAC_BACKUP_RESTORE_KEYS_H
#define TRAC_BACKUP_RESTORE_KEYS_H

#include "cli/backup/backup_made.h"

/* Takes the key files that a person has copied to a directory. */
int restore_keys_import(const char *copies, const char *to, struct fault *f);
/* Copies keys/. made may be NULL, here and below. */
int restore_keys_merge(const char *from, const char *to, struct made *made, struct fault *f);
/* Copies private/, the keys of beneficiaries. */
int restore_beneficiaries(const char *from, const char *to, struct made *made, struct fault *f);

/* The list ends with NULL. */
extern const char *const restore_settings_files[];
int restore_settings(const char *from, const char *to, struct made *made, struct fault *f);

#endif
