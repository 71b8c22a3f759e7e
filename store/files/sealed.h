/*
 * Encrypted files, for backups: libsodium's secret stream, in messages of limited size. The key is
 * given, or derived from a passphrase. doc/spec/store.md has the formats.
 */
#ifndef TRAC_FILES_SEALED_H
#define TRAC_FILES_SEALED_H

#include <stdint.h>
#include <stdio.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

struct sealed;
/* The largest secret, the data of one beneficiary, has 12,288 bytes. */
#define SEALED_BYTES_MAX 16384
#define SEALED_KEY_SIZE 32
#define SEALED_SALT_SIZE 16
/* A shorter passphrase can be guessed. */
#define PASSPHRASE_MIN 12

/* Starts to write at the current position. The file is borrowed until sealed_free(). */
struct sealed *sealed_begin_with_key(FILE *to, const uint8_t key[SEALED_KEY_SIZE], struct fault *f);
/* The same with a passphrase. Deriving the key takes about a second and 256 MiB of memory, to make
 * guessing expensive. FAULT_LIMIT when the memory is not available. salt must be random. */
struct sealed *sealed_begin(FILE *to, const char *passphrase,
			    const uint8_t salt[SEALED_SALT_SIZE], struct fault *f);
int sealed_add(struct sealed *s, struct span secret, struct fault *f);
/* Adds the rest of a file, in at least one message. Each begins with `head`. */
int sealed_add_file(struct sealed *s, struct span head, FILE *from, const char *path,
		    struct fault *f);
int sealed_end(struct sealed *s, struct fault *f);

struct sealed *sealed_open_with_key(FILE *from, const uint8_t key[SEALED_KEY_SIZE],
				    struct fault *f);
struct sealed *sealed_open(FILE *from, const char *passphrase, struct fault *f);
/* Returns 1 with the next secret in out, which the caller must wipe; 0 at the end of a complete
 * file; -1 with FAULT_UNPROVED for a wrong key or a damaged file. */
int sealed_next(struct sealed *s, uint8_t out[SEALED_BYTES_MAX], size_t *size, struct fault *f);
void sealed_free(struct sealed *s);              /* NULL is allowed */

#endif
