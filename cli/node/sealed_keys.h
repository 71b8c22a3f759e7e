/*
 * keys.sealed in a backup: the files of keys/ of a home, and those that say whose they are,
 * encrypted with a passphrase (store/files/sealed.h). Each record holds the file name, a NUL and
 * the content. Older ones have private/ as well, the keys of beneficiaries: trac forget must be
 * able to destroy those, so no copy is made of them any more.
 */
#ifndef TRAC_NODE_SEALED_KEYS_H
#define TRAC_NODE_SEALED_KEYS_H

#include <limits.h>
#include <stdbool.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "store/home/saved.h"

/* Enough for a million beneficiaries. */
#define SEALED_KEYS_MAX ((size_t)256 << 20)

struct sealed_count {
	unsigned keys, beneficiaries;
};

struct sealed_keys {
	char *bytes;                 /* owned; free() it */
	size_t size;
	struct sealed_count count;
};

int sealed_keys_make(const char *home, const char *passphrase, struct sealed_keys *out,
		     struct fault *f);

/* Finds the sealed file that a person means by a folder or a file; false: it has plain keys, or
 * none. */
bool sealed_keys_find(const char *given, char out[PATH_MAX]);

/* Callback for each file, with its name in the home ("keys/sign.key", "home/tracd.conf"). Returning
 * -1 stops the read. With each NULL the files are only counted. */
typedef int sealed_each(void *ctx, const char *name, struct span secret, struct fault *f);
int sealed_keys_read(const char *path, const char *passphrase, sealed_each *each, void *ctx,
		     struct sealed_count *out, struct fault *f);

/* A terminal passes no longer line. */
#define PASSPHRASE_MAX 1023
/* Reads the passphrase from the first line of file ("-": standard input), else asks in the
 * terminal, twice for a new one. The caller must wipe it after use. */
int passphrase_get(const char *file, bool is_new, char out[PASSPHRASE_MAX + 1], struct fault *f);

#endif
