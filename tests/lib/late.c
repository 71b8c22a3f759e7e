/*
 * For tests, preloaded: the clock is LATE_S seconds ahead, and runs LATE_X times as fast.
 */
#include <stdlib.h>
#include <time.h>

#include "tests/fixed_clock.h"

int clock_gettime(clockid_t id, struct timespec *t)
{
	static struct timespec first[2];
	const char *late = getenv("LATE_S"), *fast = getenv("LATE_X");
	const long times = fast ? atol(fast) : 1;
	long long ns;
	int rc;

	rc = fixed_clock_read(id, t);
	if (rc || (id != CLOCK_REALTIME && id != CLOCK_MONOTONIC))
		return rc;
	struct timespec *from = &first[id == CLOCK_MONOTONIC];
	if (from->tv_sec == 0)
		*from = *t;
	ns = (t->tv_sec - from->tv_sec) * 1000000000LL + t->tv_nsec - from->tv_nsec;
	ns = from->tv_nsec + ns * times;
	t->tv_sec = from->tv_sec + ns / 1000000000 +
		(id == CLOCK_REALTIME && late ? atol(late) : 0);
	t->tv_nsec = ns % 1000000000;
	return 0;
}
