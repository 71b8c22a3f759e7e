/*
 * Preloaded into tracd to imitate a failing disk. The directory OBSTACLES holds symbolic links.
 * While "read-only" exists, no file on the disk of its target can be written. While "flush" exists,
 * every flush of its target fails; if the target is a directory, every flush on that disk does.
 * While "bad-block" or "timeout" exists, reading its target at the offset BAD_OFFSET fails.
 */
#include <dlfcn.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

/* Declares `real`, the C library's version of a function. */
#define FIND_REAL(name) \
	typeof(name) *real; \
	*(void **)&real = dlsym(RTLD_NEXT, #name)

static bool fails(int fd, const char *obstacle, int error)
{
	char path[PATH_MAX];
	struct stat target, file;
	const char *directory = getenv("OBSTACLES");
	snprintf(path, sizeof path, "%s/%s", directory ? directory : "", obstacle);
	if (stat(path, &target) < 0 || fstat(fd, &file) < 0 || file.st_dev != target.st_dev
	    || (!S_ISDIR(target.st_mode) && file.st_ino != target.st_ino))
		return false;
	errno = error;
	return true;
}

static bool fails_to_read(int fd, off64_t at)
{
	const char *offset = getenv("BAD_OFFSET");
	return offset && at == strtoll(offset, NULL, 10)
	       && (fails(fd, "bad-block", EIO) || fails(fd, "timeout", ETIMEDOUT));
}

ssize_t pread64(int fd, void *data, size_t size, off64_t at)
{
	FIND_REAL(pread64);
	return fails_to_read(fd, at) ? -1 : real(fd, data, size, at);
}

ssize_t pwrite(int fd, const void *data, size_t size, off_t at)
{
	FIND_REAL(pwrite);
	return fails(fd, "read-only", EROFS) ? -1 : real(fd, data, size, at);
}

ssize_t pwrite64(int fd, const void *data, size_t size, off64_t at)
{
	FIND_REAL(pwrite64);
	return fails(fd, "read-only", EROFS) ? -1 : real(fd, data, size, at);
}

ssize_t writev(int fd, const struct iovec *part, int count)
{
	FIND_REAL(writev);
	return fails(fd, "read-only", EROFS) ? -1 : real(fd, part, count);
}

int ftruncate(int fd, off_t size)
{
	FIND_REAL(ftruncate);
	return fails(fd, "read-only", EROFS) ? -1 : real(fd, size);
}

int ftruncate64(int fd, off64_t size)
{
	FIND_REAL(ftruncate64);
	return fails(fd, "read-only", EROFS) ? -1 : real(fd, size);
}

int fdatasync(int fd)
{
	FIND_REAL(fdatasync);
	return fails(fd, "flush", EIO) ? -1 : real(fd);
}

int fsync(int fd)
{
	FIND_REAL(fsync);
	return fails(fd, "flush", EIO) ? -1 : real(fd);
}
