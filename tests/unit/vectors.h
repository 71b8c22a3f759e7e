/*
 * Third-party test vectors. Those that may be distributed are in tests/vectors; the
 * rest is searched in TRAC_THIRD_PARTY, or in ../shared/data/third-party relative
 * to the top of the sources, where tests run.
 */
#ifndef TRAC_TESTS_UNIT_VECTORS_H
#define TRAC_TESTS_UNIT_VECTORS_H

#include "proto/base/bytes.h"

/* The path of a file or folder. If it is missing, returns NULL and prints a message that
 * tests/run.sh shows. */
const char *vector_path(const char *name);
/* Returns the name of a file of the sample log: "" is its directory, and ".vkey" its key. This is the
 * log that Go wrote, or Tessera's if TRAC_THIRD_PARTY is set. The next call reuses the result. */
const char *vector_log(const char *suffix);
/* The content of a file, ended by a NUL; the caller frees it. size may be NULL. */
char *vector_read(const char *name, size_t *size);

#endif
