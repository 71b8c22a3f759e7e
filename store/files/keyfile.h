/*
 * Files with one secret key: 32 bytes as 64 hex digits and a newline, mode 0600, owned by the user.
 * Wider modes, other owners, links and other contents are refused with FAULT_CONFIG.
 */
#ifndef TRAC_FILES_KEYFILE_H
#define TRAC_FILES_KEYFILE_H

#include <stdint.h>

#include "proto/base/fault.h"

/* Creates a key file and syncs it with its folder. An existing file is refused. */
int keyfile_create(const char *path, const uint8_t key[32], struct fault *f);
/* Reads a key. Wipe it with sodium_memzero() after use. */
int keyfile_read(const char *path, uint8_t key[32], struct fault *f);
/* The same for a copy of a key file. root may read it whoever owns it. */
int keyfile_read_copy(const char *path, uint8_t key[32], struct fault *f);

#endif
