/* The folder tracd/ of a stick, with a file of sheets for each node. Most are FAT or exFAT. */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/home/drive_files.h"
#include "cli/core/node/sync.h"
#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "store/files/folder.h"

/*
 * The folder tracd/ of a stick. Each node has one file there, with 8 bytes that only it reads (the
 * number of daemon/usb/signing.c), then the sheets that tracd made (daemon/usb/usb.c): a
 * length of 4 bytes, then the sheet. A file is written beside the old one and then renamed, so a
 * stick may be pulled out at any time. What is damaged or cut off all the same is left out when it
 * is read, and written anew at the next visit of its node.
 */

/* FAT knows no hidden files; this name is none of a node. */
#define FRESH "tracd.new"

/* By errno. The kernel also locks a stick that was taken out too early the last time. */
static int stick_fault(struct fault *f, const char *folder, const char *what)
{
	if (errno == EIO || errno == ENODEV || errno == ENXIO || errno == ENOTCONN ||
	    errno == ECONNABORTED)
		return fault_set(f, FAULT_IO, "the USB drive does not respond, and may have been "
					      "removed. Plug it in again, then try again");
	if (errno == EROFS)
		return fault_set(f, FAULT_IO, "the USB drive is read-only. Unplug it, check its "
					      "write-protect switch, plug it in again, then try "
					      "again");
	return folder_fault(f, folder, what);
}

int sheets_open(const char *dir, struct fault *f)
{
	const int top = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int folder = -1;
	if (top < 0)
		return fault_set(f, FAULT_INPUT, "%s: %s. Give the directory where the USB drive "
						 "is mounted", dir,
				 strerror(errno));
	if (mkdirat(top, "tracd", 0777) == 0 || errno == EEXIST)
		folder = openat(top, "tracd", O_RDONLY | O_DIRECTORY | O_CLOEXEC | O_NOFOLLOW);
	if (folder < 0)
		stick_fault(f, dir, "the subdirectory tracd on the USB drive cannot be opened or "
				    "created");
	close(top);
	/* two would write the same new file; where there are no locks, it goes on without */
	if (folder >= 0 && flock(folder, LOCK_EX | LOCK_NB) < 0 && errno == EWOULDBLOCK) {
		close(folder);
		return fault_set(f, FAULT_BUSY, "another trac sync is using the USB drive. Wait "
						"until it has finished, then try again");
	}
	return folder;
}

void sheets_name(const char *node, char out[SHEETS_NAME_MAX])
{
	snprintf(out, SHEETS_NAME_MAX, "%s" SYNC_SUFFIX, node);
}

/* --- the number of a node on a stick --- */

#define NUMBER_SIZE 8

static bool number_write(int fd, uint64_t number)
{
	uint8_t bytes[NUMBER_SIZE];
	put_u64(bytes, number);
	return folder_write(fd, (struct span){ bytes, sizeof bytes }, 0) == 0 && fsync(fd) == 0;
}

uint64_t sheets_number(int folder, const char *own, bool off)
{
	const int how = (off ? O_RDWR : O_RDONLY) | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK;
	uint8_t bytes[NUMBER_SIZE];
	char name[SHEETS_NAME_MAX];
	uint64_t number = 0;
	sheets_name(own, name);
	const int fd = openat(folder, name, how);
	if (fd < 0)
		return 0;
	if (folder_read(fd, bytes, sizeof bytes, 0) == sizeof bytes)
		number = get_u64(bytes);
	if (off && number && !number_write(fd, 0))
		number = 0;
	close(fd);
	return number;
}

/* --- reading --- */

struct listing {
	const char *own;
	char (*name)[SHEETS_NAME_MAX];
	int count;
};

static int add_name(void *ctx, const char *name)
{
	struct listing *l = ctx;
	const size_t digits = strspn(name, "0123456789abcdef");
	if (digits != strlen(l->own) || strcmp(name + digits, SYNC_SUFFIX) != 0 ||
	    strncmp(name, l->own, digits) == 0)
		return 0;
	if (l->count == SHEETS_FILES_MAX)
		return 1;
	snprintf(l->name[l->count++], SHEETS_NAME_MAX, "%s", name);
	return 0;
}

int sheets_list(int folder, const char *own, char name[SHEETS_FILES_MAX][SHEETS_NAME_MAX],
		struct fault *f)
{
	struct listing l = { own, name, 0 };
	const int rc = folder_each(folder, add_name, &l);
	if (rc < 0)
		return folder_fault(f, "tracd", "the directory on the USB drive cannot be read");
	if (rc > 0)
		return fault_set(f, FAULT_LIMIT, "more than %d nodes share this USB drive. Open "
						 "the directory tracd/ on the drive and delete its "
						 "oldest files. Then use another drive for some of "
						 "the nodes",
				 SHEETS_FILES_MAX);
	return l.count;
}

/* Reads the next sheet into room. Returns its size; 0: the file ends here; -1: it is cut off. */
static long next_sheet(int fd, size_t *at, uint8_t *room)
{
	uint8_t length[4];
	const long got = folder_read(fd, length, sizeof length, *at);
	if (got == 0)
		return 0;
	if (got != sizeof length)
		return -1;
	const uint32_t size = get_u32(length);
	if (size == 0 || size > SHEET_MAX ||
	    folder_read(fd, room, size, *at + sizeof length) != size)
		return -1;
	*at += sizeof length + size;
	return size;
}

int sheets_read(int folder, const char *name, int (*each)(void *ctx, struct span sheet), void *ctx,
		bool *cut)
{
	const int fd = openat(folder, name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	uint8_t *room = malloc(SHEET_MAX);
	size_t at = NUMBER_SIZE;
	long size = -1;
	int rc = 0;
	while (rc == 0 && fd >= 0 && (size = next_sheet(fd, &at, room)) > 0)
		rc = each(ctx, (struct span){ room, (size_t)size });
	*cut = rc == 0 && size < 0;
	if (fd >= 0)
		close(fd);
	free(room);
	return rc;
}

/* --- writing --- */

int sheets_begin(struct sheets *s, int folder, const char *own, struct fault *f)
{
	*s = (struct sheets){ .folder = folder, .name = own, .used = NUMBER_SIZE };
	/* left by a stick that was pulled out: its blocks may be those of another file, too, and
	 * fusefat does not cut it off */
	unlinkat(folder, FRESH, 0);
	s->fd = openat(folder, FRESH, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0666);
	return s->fd < 0 ? stick_fault(f, "tracd", "cannot write to the USB drive") : 0;
}

int sheets_add(struct sheets *s, struct span sheet, struct fault *f)
{
	uint8_t length[4];
	put_u32(length, (uint32_t)sheet.size);
	if (folder_write(s->fd, (struct span){ length, sizeof length }, s->used) == 0 &&
	    folder_write(s->fd, sheet, s->used + sizeof length) == 0) {
		s->used += sizeof length + sheet.size;
		return 0;
	}
	s->full = errno == ENOSPC || errno == EDQUOT || errno == EFBIG;
	if (!s->full || (s->used > NUMBER_SIZE && ftruncate(s->fd, (off_t)s->used) < 0))
		return stick_fault(f, "tracd", "cannot write to the USB drive");
	return 0;
}

int sheets_keep(struct sheets *s, struct fault *f)
{
	char name[SHEETS_NAME_MAX];
	sheets_name(s->name, name);
	if (s->used == NUMBER_SIZE)
		return fault_set(f, FAULT_FULL, "the USB drive is full. Free some space on it, "
						"then run trac sync again");
	if (!number_write(s->fd, s->number) || renameat(s->folder, FRESH, s->folder, name) < 0)
		return stick_fault(f, "tracd", "cannot write to the USB drive");
	close(s->fd);
	s->fd = -1;
	/* some file systems of sticks cannot sync a folder alone */
	if (fsync(s->folder) < 0 && errno != EINVAL)
		return stick_fault(f, "tracd", "cannot write to the USB drive");
	return 0;
}

void sheets_close(struct sheets *s)
{
	if (s->fd < 0)
		return;
	close(s->fd);
	unlinkat(s->folder, FRESH, 0);
}
