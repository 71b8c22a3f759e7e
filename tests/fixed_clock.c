/*
 * A preloaded library that moves the date by OFFSET_S seconds (tests/environment.bash). The times
 * of the files that were written since REAL_START_S move with it. Older files keep their times, on
 * which caches such as Python's depend. Another source of the library may replace any function.
 */
#include "tests/fixed_clock.h"

#include <dlfcn.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

#ifndef OFFSET_S
#define OFFSET_S 0
#define REAL_START_S 0
#endif
/* No test runs longer. */
#define DURATION_S (4 * 3600L)

#define WEAK __attribute__((weak))

/* The C library reads the monotonic clock without a system call, and browsers read it often. */
static typeof(clock_gettime) *library_clock;

__attribute__((constructor)) static void find_library_clock(void)
{
	library_clock = (typeof(clock_gettime) *)dlsym(RTLD_NEXT, "clock_gettime");
}

int fixed_clock_read(clockid_t id, struct timespec *t)
{
	if (id == CLOCK_MONOTONIC && library_clock)
		return library_clock(id, t);
	const int rc = (int)syscall(SYS_clock_gettime, id, t);
	if (rc == 0 && (id == CLOCK_REALTIME || id == CLOCK_REALTIME_COARSE))
		t->tv_sec += OFFSET_S;
	return rc;
}

WEAK int clock_gettime(clockid_t id, struct timespec *t)
{
	return fixed_clock_read(id, t);
}

WEAK time_t time(time_t *out)
{
	struct timespec t;
	fixed_clock_read(CLOCK_REALTIME, &t);
	if (out)
		*out = t.tv_sec;
	return t.tv_sec;
}

WEAK int gettimeofday(struct timeval *out, void *zone)
{
	struct timespec t;
	(void)zone;
	fixed_clock_read(CLOCK_REALTIME, &t);
	*out = (struct timeval){ t.tv_sec, t.tv_nsec / 1000 };
	return 0;
}

/* --- the times of files --- */

/* The kernel dates files by a coarse clock, which may still be in the previous second. */
static bool is_during_test(long real_s)
{
	return real_s >= REAL_START_S - 1 && real_s < REAL_START_S + DURATION_S;
}

static long to_fixed(long real_s)
{
	return is_during_test(real_s) ? real_s + OFFSET_S : real_s;
}

static const struct timespec *to_real(const struct timespec *times, struct timespec out[2])
{
	for (int i = 0; times && i < 2; i++) {
		out[i] = times[i];
		if (is_during_test(times[i].tv_sec - OFFSET_S))
			out[i].tv_sec -= OFFSET_S;
	}
	return times ? out : NULL;
}

/* Declares `next` as the C library's function of that name. */
#define NEXT(name) \
	static typeof(name) *next; \
	next = next ? next : (typeof(name) *)dlsym(RTLD_NEXT, #name)

#define STAT(name, parameters, arguments) \
	WEAK int name parameters \
	{ \
		NEXT(name); \
		const int rc = next arguments; \
		if (rc == 0) { \
			s->st_atime = to_fixed(s->st_atime); \
			s->st_mtime = to_fixed(s->st_mtime); \
			s->st_ctime = to_fixed(s->st_ctime); \
		} \
		return rc; \
	}
STAT(stat, (const char *path, struct stat *s), (path, s))
STAT(lstat, (const char *path, struct stat *s), (path, s))
STAT(fstat, (int fd, struct stat *s), (fd, s))
STAT(fstatat, (int fd, const char *path, struct stat *s, int flags), (fd, path, s, flags))
STAT(stat64, (const char *path, struct stat64 *s), (path, s))
STAT(lstat64, (const char *path, struct stat64 *s), (path, s))
STAT(fstat64, (int fd, struct stat64 *s), (fd, s))
STAT(fstatat64, (int fd, const char *path, struct stat64 *s, int flags), (fd, path, s, flags))

WEAK int statx(int fd, const char *path, int flags, unsigned mask, struct statx *s)
{
	NEXT(statx);
	const int rc = next(fd, path, flags, mask, s);
	struct statx_timestamp *times[] = { &s->stx_atime, &s->stx_btime, &s->stx_ctime,
					    &s->stx_mtime };
	for (int i = 0; rc == 0 && i < 4; i++)
		times[i]->tv_sec = to_fixed(times[i]->tv_sec);
	return rc;
}

WEAK int utimensat(int fd, const char *path, const struct timespec times[2], int flags)
{
	struct timespec real[2];
	NEXT(utimensat);
	return next(fd, path, to_real(times, real), flags);
}

WEAK int futimens(int fd, const struct timespec times[2])
{
	struct timespec real[2];
	NEXT(futimens);
	return next(fd, to_real(times, real));
}
