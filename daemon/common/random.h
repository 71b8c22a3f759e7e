/* The only source of secure random bytes in tracd and trac, for keys and nonces. */
#ifndef TRAC_COMMON_RANDOM_H
#define TRAC_COMMON_RANDOM_H

#include <stddef.h>

/* The process ends if the kernel provides none. */
void random_bytes(void *to, size_t size);

/* The same for salts of at most RANDOM_SALT_MAX bytes, from a stock: asking the kernel for each
 * event would take a tenth of an import. Only the main process of tracd may call it. */
#define RANDOM_SALT_MAX 64
void random_salt(void *to, size_t size);

#endif
