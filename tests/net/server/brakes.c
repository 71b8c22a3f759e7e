/*
 * A preloaded library with which a test keeps a running tracd in one state for as long as it needs.
 * The test writes `struct brakes` to the file BRAKES_FILE; see the class Node in control.py.
 */
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "tests/fixed_clock.h"

#define NS_PER_S 1000000000

struct brakes {
	int64_t frozen_ns;   /* Unless it is 0, the monotonic clocks show this time. */
	int64_t ahead_s;     /* This is added to the wall clock. */
	int64_t holds_flush; /* fdatasync() waits until it is 0. */
	int64_t is_flushing; /* fdatasync() sets it while it waits. */
};

static struct brakes released;
static volatile struct brakes *brakes = &released;

__attribute__((constructor)) static void map_brakes(void)
{
	const char *path = getenv("BRAKES_FILE");
	const int fd = path ? open(path, O_RDWR | O_CLOEXEC) : -1;
	if (fd < 0)
		return;
	void *map = mmap(NULL, sizeof *brakes, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	if (map != MAP_FAILED)
		brakes = map;
	close(fd);
}

int clock_gettime(clockid_t id, struct timespec *t)
{
	const int rc = fixed_clock_read(id, t);
	const int64_t frozen_ns = brakes->frozen_ns;
	if (id == CLOCK_REALTIME || id == CLOCK_REALTIME_COARSE)
		t->tv_sec += brakes->ahead_s;
	if (frozen_ns && (id == CLOCK_MONOTONIC || id == CLOCK_MONOTONIC_COARSE))
		*t = (struct timespec){ frozen_ns / NS_PER_S, frozen_ns % NS_PER_S };
	return rc;
}

int fdatasync(int fd)
{
	while (brakes->holds_flush) {
		brakes->is_flushing = 1;
		nanosleep(&(struct timespec){ .tv_nsec = 5000000 }, NULL);
	}
	brakes->is_flushing = 0;
	return (int)syscall(SYS_fdatasync, fd);
}
