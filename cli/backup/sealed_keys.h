/*
 * The keys of a node in a sealed stream (store/files/sealed.h), with the settings that say whose
 * they are. Each message holds a file name, a NUL and the content. They are the first part of
 * backup.sealed, and all of keys.sealed, which a passphrase opens.
 *
 * Old files have private/ as well, the keys of beneficiaries. trac forget must be able to destroy
 * those, so no copy is made of them any more.
 */
#ifndef TRAC_BACKUP_SEALED_KEYS_H
#define TRAC_BACKUP_SEALED_KEYS_H

#include <limits.h>

#include "store/files/sealed.h"

/* Enough for a million beneficiaries. */
#define SEALED_KEYS_MAX ((size_t)256 << 20)

struct sealed_count {
	unsigned keys, beneficiaries;
};

/* Adds the keys and the settings of a home to a stream, and counts the keys. */
int sealed_keys_pack(struct sealed *to, const char *home, unsigned *count, struct fault *f);
/* Writes the file of one message to a directory, in the layout of a home. Other messages are
 * ignored. */
int sealed_keys_unpack(struct span message, const char *to, struct fault *f);
/* Counts the keys in such a directory. */
struct sealed_count sealed_keys_count(const char *directory);

/* Writes keys.sealed to that path. */
int sealed_keys_write(const char *home, const char *passphrase, const char *path, struct fault *f);
/* Unpacks a file keys.sealed into a directory. */
int sealed_keys_read(const char *path, const char *passphrase, const char *to, struct fault *f);

#endif
