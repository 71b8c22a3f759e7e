/* The clock of the tests, for the preloaded libraries that shift it further. */
#ifndef TRAC_TESTS_FIXED_CLOCK_H
#define TRAC_TESTS_FIXED_CLOCK_H

#include <time.h>

/* Reads a clock like clock_gettime(). It allocates nothing, because ASan's allocator calls it. */
int fixed_clock_read(clockid_t id, struct timespec *t);

#endif
