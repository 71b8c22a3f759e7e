/* The only source of secure random bytes in tracd, for keys and nonces. */
#ifndef TRAC_COMMON_RANDOM_H
#define TRAC_COMMON_RANDOM_H

#include <stddef.h>

#include "proto/base/fault.h"

/* Fills to with size bytes. -1: the kernel provides none; the caller must not continue. */
int random_fill(void *to, size_t size, struct fault *f);

/* The same for salts of at most RANDOM_SALT_MAX bytes, from a stock: asking the kernel for each
 * event would take a tenth of an import. Only the main process of tracd may call it. */
#define RANDOM_SALT_MAX 64
int random_salt(void *to, size_t size, struct fault *f);

#endif
