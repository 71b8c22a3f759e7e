/*
 * Preloaded into trac and tracd by crash_monitor.py. Before each write, flush, removal, rename and
 * send, the process reports to the monitor at the socket CRASH_MONITOR and waits for its reply. The
 * monitor may kill the process instead. A flush is reported with its file descriptor, so that the
 * monitor can copy what has become durable.
 */
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <unistd.h>

enum { WRITE = 'w', FLUSH = 'f', OTHER = 'o' };

/* Declares `real`, the C library's version of a function. */
#define FIND_REAL(name) \
	typeof(name) *real; \
	*(void **)&real = dlsym(RTLD_NEXT, #name)

static void send_report(int monitor, char kind, int fd)
{
	alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof fd)] = { 0 };
	struct iovec part = { &kind, 1 };
	struct msghdr message = { .msg_iov = &part, .msg_iovlen = 1 };
	if (kind == FLUSH) {
		message.msg_control = control;
		message.msg_controllen = sizeof control;
		struct cmsghdr *header = CMSG_FIRSTHDR(&message);
		header->cmsg_level = SOL_SOCKET;
		header->cmsg_type = SCM_RIGHTS;
		header->cmsg_len = CMSG_LEN(sizeof fd);
		memcpy(CMSG_DATA(header), &fd, sizeof fd);
	}
	if (sendmsg(monitor, &message, MSG_NOSIGNAL) != 1)
		return;
	while (read(monitor, &kind, 1) < 0 && errno == EINTR)
		continue;
}

static void report(char kind, int fd)
{
	const char *path = getenv("CRASH_MONITOR");
	const int saved_errno = errno;
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	const int monitor = path ? socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0) : -1;
	if (monitor >= 0) {
		snprintf(address.sun_path, sizeof address.sun_path, "%s", path);
		if (connect(monitor, (struct sockaddr *)&address, sizeof address) == 0)
			send_report(monitor, kind, fd);
		close(monitor);
	}
	errno = saved_errno;
}

/* LMDB commits by writing to a descriptor that was opened with O_DSYNC. */
static ssize_t finish_write(int fd, ssize_t written)
{
	if (written > 0 && (fcntl(fd, F_GETFL) & O_DSYNC))
		report(FLUSH, fd);
	return written;
}

ssize_t pwrite(int fd, const void *data, size_t size, off_t at)
{
	FIND_REAL(pwrite);
	report(WRITE, fd);
	return finish_write(fd, real(fd, data, size, at));
}

ssize_t pwrite64(int fd, const void *data, size_t size, off64_t at)
{
	FIND_REAL(pwrite64);
	report(WRITE, fd);
	return finish_write(fd, real(fd, data, size, at));
}

int fsync(int fd)
{
	FIND_REAL(fsync);
	report(FLUSH, fd);
	return real(fd);
}

int fdatasync(int fd)
{
	FIND_REAL(fdatasync);
	report(FLUSH, fd);
	return real(fd);
}

int unlink(const char *path)
{
	FIND_REAL(unlink);
	report(OTHER, -1);
	return real(path);
}

int rename(const char *from, const char *to)
{
	FIND_REAL(rename);
	report(OTHER, -1);
	return real(from, to);
}

ssize_t send(int fd, const void *data, size_t size, int flags)
{
	FIND_REAL(send);
	report(OTHER, -1);
	return real(fd, data, size, flags);
}
