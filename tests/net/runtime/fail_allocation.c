/*
 * A preloaded library that makes one allocation fail. The file $COUNTDOWN holds a 64-bit number,
 * which each allocation decrements. The allocation that reaches zero fails.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

/* NOLINTBEGIN(bugprone-reserved-identifier): glibc exports its allocator under these names. */
void *__libc_malloc(size_t size);
void *__libc_calloc(size_t count, size_t size);
void *__libc_realloc(void *memory, size_t size);
/* NOLINTEND(bugprone-reserved-identifier) */

static _Atomic int64_t *countdown;

__attribute__((constructor)) static void map_countdown(void)
{
	/* tracd restarts this child after ever longer pauses, for which the test cannot wait. */
	if (!strcmp(program_invocation_short_name, "tracd-net"))
		return;
	const char *path = getenv("COUNTDOWN");
	const int fd = path ? open(path, O_RDWR) : -1;
	if (fd < 0)
		abort();
	countdown = mmap(NULL, sizeof *countdown, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	close(fd);
}

static bool must_fail(void)
{
	if (!countdown || atomic_fetch_sub(countdown, 1) != 1)
		return false;
	errno = ENOMEM;
	return true;
}

void *malloc(size_t size)
{
	return must_fail() ? NULL : __libc_malloc(size);
}

void *calloc(size_t count, size_t size)
{
	return must_fail() ? NULL : __libc_calloc(count, size);
}

void *realloc(void *memory, size_t size)
{
	return must_fail() ? NULL : __libc_realloc(memory, size);
}
