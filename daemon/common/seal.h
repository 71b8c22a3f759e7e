/* Encrypts bytes so that only one member can read them, with libsodium's sealed box and the
 * member's link key; or all who have a key. */
#ifndef TRAC_COMMON_SEAL_H
#define TRAC_COMMON_SEAL_H

#include "proto/members/registry.h"

#define SEAL_BYTES 48

/* Writes bytes.size + SEAL_BYTES bytes to out. -1: the key is unusable. */
int seal_make(const uint8_t to[LINK_KEY_SIZE], struct span bytes, uint8_t *out);
/* Writes sealed.size - SEAL_BYTES bytes to out. -1: not sealed to that key, or damaged. */
int seal_open(const uint8_t public[LINK_KEY_SIZE], const uint8_t secret[LINK_KEY_SIZE],
	      struct span sealed, uint8_t *out);

#define LOCK_KEY_SIZE 32
#define LOCK_BYTES 16
/* Writes bytes.size + LOCK_BYTES bytes to out. A key may be used only once. */
void lock_make(const uint8_t key[LOCK_KEY_SIZE], struct span bytes, uint8_t *out);
/* Writes locked.size - LOCK_BYTES bytes to out. -1: another key, or damaged. */
int lock_open(const uint8_t key[LOCK_KEY_SIZE], struct span locked, uint8_t *out);

#endif
