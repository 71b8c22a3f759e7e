/*
 * A guard: eight bytes of a hash over key and value at the end of a row. Rows have one if no other
 * data can verify them. It is used by the store check; the running daemon only removes it, with two
 * exceptions. It verifies the last cosigned heads, which limit what a hub may sign, and the
 * evidence of forks, which decides what counts. Used only inside store/.
 */
#ifndef TRAC_DB_GUARD_H
#define TRAC_DB_GUARD_H

#include "proto/base/bytes.h"

#define GUARD_SIZE 8

/* Writes the guard at value + size and returns the value including it. */
struct span guard_put(struct span key, uint8_t *value, size_t size);
/* Returns the value without its guard; empty when it is too short. */
struct span guard_cut(struct span value);
bool guard_is_good(struct span key, struct span value);

#endif
