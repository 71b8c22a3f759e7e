/* A preloaded library that kills the process just before its KILL_AT-th call that flushes, renames
 * or removes a file. With KILL_AT_WRITES, the writes of SQLite count too. */
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static void count_call(void)
{
	static long calls;
	const char *at = getenv("KILL_AT");
	if (at && ++calls == strtol(at, NULL, 10))
		raise(SIGKILL);
}

int fsync(int fd)
{
	count_call();
	return (int)syscall(SYS_fsync, fd);
}

int fdatasync(int fd)
{
	count_call();
	return (int)syscall(SYS_fdatasync, fd);
}

ssize_t pwrite64(int fd, const void *data, size_t size, off64_t offset)
{
	if (getenv("KILL_AT_WRITES"))
		count_call();
	return syscall(SYS_pwrite64, fd, data, size, offset);
}

int unlink(const char *path)
{
	count_call();
	return unlinkat(AT_FDCWD, path, 0);
}

int rename(const char *from, const char *to)
{
	count_call();
	return renameat(AT_FDCWD, from, AT_FDCWD, to);
}
