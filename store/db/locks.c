/* Keeps lock.mdb usable on a full disk, and ends the process with a message when pages
 * disappear. */
#include "store/db/locks.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <linux/magic.h>
#include <setjmp.h>
#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "store/db/db.h"
#include "store/files/folder.h"

/* Sizes in LMDB 0.9: the header, and one reader, which has its own cache line. */
#define HEAD_BYTES 192
#define READER_BYTES 64
#define PAGE_BYTES 4096

/* --- reserving blocks --- */

static bool takes_new_blocks(int folder)
{
	struct statfs fs;
	return fstatfs(folder, &fs) == 0 && (unsigned long)fs.f_type == BTRFS_SUPER_MAGIC;
}

/* True if the file still needs its blocks. Only its owner can change it. */
static bool is_to_do(int fd, size_t size)
{
	struct stat st;
	int flags = 0;
	return fstat(fd, &st) == 0 && st.st_uid == geteuid() &&
	       ioctl(fd, FS_IOC_GETFLAGS, &flags) == 0 &&
	       (!((unsigned)flags & FS_NOCOW_FL) || (size_t)st.st_size < size);
}

/* True if no process has the store open: LMDB then holds a lock on the first byte. */
static bool is_unused(int fd)
{
	struct flock whole = { .l_type = F_WRLCK, .l_whence = SEEK_SET, .l_len = 1 };
	return fcntl(fd, F_SETLK, &whole) == 0;
}

/* The flag can only be set on an empty file. */
static int locks_fill(int fd, size_t size)
{
	uint8_t *zeros = calloc(1, size);
	int flags = 0;
	if (ftruncate(fd, 0) || ioctl(fd, FS_IOC_GETFLAGS, &flags)) {
		free(zeros);
		return -1;
	}
	flags = (int)((unsigned)flags | FS_NOCOW_FL);
	int rc = ioctl(fd, FS_IOC_SETFLAGS, &flags) ||
		 folder_write(fd, (struct span){ zeros, size }, 0) || fsync(fd) ? -1 : 0;
	free(zeros);
	return rc;
}

static sigjmp_buf no_room;

static void on_no_room(int number)
{
	(void)number;
	siglongjmp(no_room, 1);
}

/* Tests whether the first page of lock.mdb can be written. LMDB writes there for the header and for
 * all readers in practice, and could not report a failure. The test writes the last byte of the
 * page, which LMDB does not use. */
static bool has_room(int fd)
{
	struct sigaction act = { .sa_handler = on_no_room }, was;
	struct stat st;
	volatile uint8_t *page = fstat(fd, &st) < 0 || st.st_size < PAGE_BYTES ? MAP_FAILED :
		mmap(NULL, PAGE_BYTES, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	bool has = true;
	if (page == MAP_FAILED)
		return true;
	sigemptyset(&act.sa_mask);
	sigaction(SIGBUS, &act, &was);
	if (sigsetjmp(no_room, 1) == 0)
		page[PAGE_BYTES - 1] = 0;
	else
		has = false;
	sigaction(SIGBUS, &was, NULL);
	munmap((void *)page, PAGE_BYTES);
	return has;
}

static bool errno_is_full(void)
{
	return errno == ENOSPC || errno == EDQUOT;
}

static bool prepare(int folder, int fd, size_t size)
{
	if (takes_new_blocks(folder) && is_to_do(fd, size) && is_unused(fd) &&
	    locks_fill(fd, size) < 0 && errno_is_full())
		return false;
	/* LMDB would give a new file its size, but no block. */
	struct stat st;
	if (fstat(fd, &st) == 0 && st.st_size < PAGE_BYTES &&
	    pwrite(fd, "", 1, PAGE_BYTES - 1) < 0 && errno_is_full())
		return false;
	return has_room(fd);
}

int locks_prepare(int folder, unsigned readers, int *held, struct fault *f)
{
	int fd = openat(folder, "lock.mdb", O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	*held = -1;
	/* LMDB will report other problems */
	if (fd < 0 && !errno_is_full())
		return 0;
	if (fd >= 0 && prepare(folder, fd, HEAD_BYTES + (readers - 1) * READER_BYTES)) {
		*held = fd;
		return 0;
	}
	if (fd >= 0)
		close(fd);
	return fault_set(f, FAULT_FULL, "cannot create lock.mdb: the disk of the database is full. "
			 "No entry was changed. Free some space, then try again");
}

/* --- missing pages --- */

/* /proc/self/maps, opened before a sandbox forbids it. */
static int maps = -1;

/* True if the address is in the range of this line, "7f2a10000000-7f2a10009000 rw-s ...", and the
 * range is writable. */
static bool line_is_written(const char *line, uintptr_t at)
{
	char *end;
	uintptr_t first = strtoull(line, &end, 16);
	uintptr_t last = *end == '-' ? strtoull(end + 1, &end, 16) : 0;
	return at >= first && at < last && end[0] == ' ' && end[1] == 'r' && end[2] == 'w';
}

/* Tells the two files apart: lock.mdb is always mapped writable, data.mdb never. */
static bool is_written(uintptr_t at)
{
	char part[4096], line[64];
	size_t used = 0;
	ssize_t got;
	while ((got = read(maps, part, sizeof part)) > 0) {
		for (ssize_t i = 0; i < got; i++) {
			if (part[i] != '\n') {
				line[used] = part[i];
				used += used < sizeof line - 1;
				continue;
			}
			line[used] = '\0';
			used = 0;
			if (line_is_written(line, at))
				return true;
		}
	}
	return false;
}

/* What the handler says; it cannot translate by itself. */
static const char *lost = FAULT_WORDS(
	"cannot read the database: data.mdb is truncated, or the disk is failing. Stop tracd, then "
	"run 'trac store repair', which keeps the old file\n");
static const char *full = FAULT_WORDS(
	"cannot create lock.mdb: the disk of the database is full. No entry was changed. Free some "
	"space, then try again\n");

static void on_lost_page(int number, siginfo_t *info, void *context)
{
	bool is_full = is_written((uintptr_t)info->si_addr);
	const char *text = is_full ? full : lost;
	ssize_t told = write(STDERR_FILENO, text, strlen(text));
	(void)number;
	(void)context;
	(void)told;   /* standard error may be on the full disk too */
	_exit(fault_exit(is_full ? FAULT_FULL : FAULT_IO));
}

void store_guard(const char *(*translate)(const char *text))
{
	struct sigaction act = { .sa_sigaction = on_lost_page, .sa_flags = SA_SIGINFO };
	if (maps < 0)
		maps = open("/proc/self/maps", O_RDONLY | O_CLOEXEC);
	if (translate) {
		lost = translate(lost);
		full = translate(full);
	}
	sigemptyset(&act.sa_mask);
	sigaction(SIGBUS, &act, NULL);
}
