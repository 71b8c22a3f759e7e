/*
 * A preloaded library that adds the seconds in the file CLOCK_FILE to the wall clock. A test may
 * change that file at any time. The monotonic clocks do not move, as when somebody sets the date.
 */
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#include "tests/fixed_clock.h"

static const volatile int64_t *ahead_s;

__attribute__((constructor)) static void map_offset(void)
{
	const char *path = getenv("CLOCK_FILE");
	const int fd = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
	if (fd < 0)
		return;
	void *map = mmap(NULL, sizeof *ahead_s, PROT_READ, MAP_SHARED, fd, 0);
	ahead_s = map == MAP_FAILED ? NULL : map;
	close(fd);
}

int clock_gettime(clockid_t id, struct timespec *t)
{
	const int rc = fixed_clock_read(id, t);
	if (ahead_s && (id == CLOCK_REALTIME || id == CLOCK_REALTIME_COARSE))
		t->tv_sec += *ahead_s;
	return rc;
}

time_t time(time_t *out)
{
	struct timespec t;
	clock_gettime(CLOCK_REALTIME, &t);
	if (out)
		*out = t.tv_sec;
	return t.tv_sec;
}
