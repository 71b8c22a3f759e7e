/* Claims a folder for a store. */
#include "store/db/place.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/vfs.h>
#include <unistd.h>

/* If less room is left, a failed write is treated as a full disk whatever errno says. */
#define FREE_MIN ((uint64_t)1 << 20)

/* A process that opens an LMDB environment twice loses its locks, so all claimed places are
 * listed. */
static struct place *claimed;

/* File systems on which the maps and locks of LMDB do not work. */
static const struct {
	unsigned long magic;
	const char *name;
} remote[] = {
	{ NFS_SUPER_MAGIC, "NFS" },
	{ SMB_SUPER_MAGIC, "SMB" },
	{ 0xff534d42, "CIFS" },
	{ 0xfe534d42, "SMB2" },
	{ V9FS_MAGIC, "9p" },
	{ 0x65735546, "FUSE" },
	{ CEPH_SUPER_MAGIC, "Ceph" },
	{ AFS_SUPER_MAGIC, "AFS" },
	{ CODA_SUPER_MAGIC, "Coda" },
	{ 0x786f4256, "vboxsf" },
};

static int folder_check(const struct place *p, struct fault *f)
{
	struct statfs fs;
	if (fstatfs(p->folder_fd, &fs))
		return fault_set(f, FAULT_IO, "cannot examine the file system of database %s: %s",
				 p->path,
				 strerror(errno));
	for (size_t i = 0; i < sizeof remote / sizeof *remote; i++) {
		if ((unsigned long)(unsigned)fs.f_type == remote[i].magic)
			return fault_set(f, FAULT_CONFIG,
				"database %s is on a network or FUSE file system (%s), which would "
				"damage the database. Choose a directory on a local disk", p->path,
				remote[i].name);
	}
	return 0;
}

static int refuse_folder(const char *path, struct fault *f)
{
	if (errno == ENOENT)
		return fault_set(f, FAULT_ABSENT, "database directory %s: %s. Create it for the "
				 "user who runs tracd",
				 path, strerror(errno));
	if (errno == EACCES)
		return fault_set(f, FAULT_CONFIG, "database directory %s: %s. Run this command as "
				 "the owner of the database, or as root", path, strerror(errno));
	return fault_set(f, FAULT_CONFIG, "database directory %s cannot be opened: %s",
			 path, strerror(errno));
}

static int folder_open(struct place *p, struct fault *f)
{
	struct stat st;
	p->folder_fd = open(p->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (p->folder_fd < 0)
		return refuse_folder(p->path, f);
	if (fstat(p->folder_fd, &st))
		return fault_set(f, FAULT_IO, "database directory %s: %s", p->path,
				 strerror(errno));
	p->device = st.st_dev;
	p->inode = st.st_ino;
	for (const struct place *o = claimed; o; o = o->next) {
		if (o->device == p->device && o->inode == p->inode)
			return fault_set(f, FAULT_BUSY, "database %s is already open in this "
					 "process", p->path);
	}
	return folder_check(p, f);
}

int place_read_only(const char *path, struct fault *f)
{
	return fault_set(f, FAULT_CONFIG, "the disk of database %s is mounted read-only. Mount the "
					  "disk for writing. If the disk became read-only by "
					  "itself, run dmesg for the reason",
			 path);
}

/* The process id in writer.lock is for people. Only the lock counts. */
int writer_lock(int folder, const char *path, struct fault *f)
{
	char text[32] = "";
	const int fd = openat(folder, "writer.lock", O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW,
			      0600);
	if (fd < 0 && errno == EROFS)
		return place_read_only(path, f);
	if (fd < 0)
		return fault_set(f, errno == ENOSPC ? FAULT_FULL : FAULT_CONFIG,
			"%s/writer.lock: %s", path, strerror(errno));
	if (flock(fd, LOCK_EX | LOCK_NB)) {
		ssize_t n = pread(fd, text, sizeof text - 1, 0);
		text[n > 0 ? (size_t)n : 0] = '\0';
		text[strcspn(text, "\n")] = '\0';
		close(fd);
		return fault_set(f, FAULT_BUSY, "database %s is in use by process %s: stop that "
						"process first", path, *text ? text : "(unknown)");
	}
	int size = snprintf(text, sizeof text, "%ld\n", (long)getpid());
	/* ignore errors: a full disk must not prevent a start */
	if (ftruncate(fd, 0) || pwrite(fd, text, (size_t)size, 0) != size)
		return fd;
	return fd;
}

static int data_check(const struct place *p, struct fault *f)
{
	struct stat st;
	if (!p->write && faccessat(p->folder_fd, "data.mdb", R_OK, 0))
		return fault_set(f, errno == ENOENT ? FAULT_ABSENT : FAULT_CONFIG,
			"cannot read the database %s/data.mdb: %s", p->path,
			strerror(errno));
	if (!p->write && !fstatat(p->folder_fd, "data.mdb", &st, 0) && st.st_size == 0)
		return fault_set(f, FAULT_ABSENT, "cannot read the database: %s/data.mdb is empty",
				 p->path);
	return 0;
}

int place_claim(struct place *p, const char *path, bool write, struct fault *f)
{
	*p = (struct place){ .folder_fd = -1, .lock_fd = -1, .write = write };
	if (snprintf(p->path, sizeof p->path, "%s", path) >= (int)sizeof p->path)
		return fault_set(f, FAULT_CONFIG, "the path of the database is too long: %s",
				 path);
	int rc = folder_open(p, f) || data_check(p, f) ? -1 : 0;
	if (rc == 0 && write)
		rc = p->lock_fd = writer_lock(p->folder_fd, p->path, f);
	if (rc < 0) {
		place_release(p);
		return -1;
	}
	p->next = claimed;
	claimed = p;
	return 0;
}

int place_file(struct place *p, const char *path, struct fault *f)
{
	*p = (struct place){ .folder_fd = -1, .lock_fd = -1, .file = true };
	if (snprintf(p->path, sizeof p->path, "%s", path) >= (int)sizeof p->path)
		return fault_set(f, FAULT_CONFIG, "the path is too long: %s", path);
	if (access(path, R_OK))
		return fault_set(f, errno == ENOENT ? FAULT_ABSENT : FAULT_CONFIG, "%s: %s",
				 path, strerror(errno));
	return 0;
}

void place_release(struct place *p)
{
	for (struct place **at = &claimed; *at; at = &(*at)->next) {
		if (*at == p) {
			*at = p->next;
			break;
		}
	}
	if (p->lock_fd >= 0)
		close(p->lock_fd);
	if (p->folder_fd >= 0)
		close(p->folder_fd);
	p->lock_fd = p->folder_fd = -1;
}

static ino_t data_at(const struct place *p)
{
	char path[PATH_MAX + 16];
	struct stat st;
	snprintf(path, sizeof path, "%s/data.mdb", p->path);
	return stat(path, &st) == 0 && st.st_dev == p->device ? st.st_ino : 0;
}

void place_settle(struct place *p)
{
	p->data = data_at(p);
}

bool place_is_kept(const struct place *p)
{
	return !p->data || data_at(p) == p->data;
}

/* Adds permissions for the group, whatever the umask was. Errors are ignored, because only other
 * users are affected. */
static void allow_group(int folder, const char *name, mode_t mode)
{
	struct stat st;
	if (fstatat(folder, name, &st, AT_SYMLINK_NOFOLLOW) == 0 && st.st_uid == geteuid() &&
	    (st.st_mode & mode) != mode && fchmodat(folder, name, (st.st_mode | mode) & 07777, 0))
		return;
}

void place_share(const struct place *p)
{
	if (p->file)
		return;
	allow_group(p->folder_fd, "data.mdb", 0040);
	allow_group(p->folder_fd, "lock.mdb", 0060);
	allow_group(p->folder_fd, ".", 0050);
}

int place_sync(const struct place *p, struct fault *f)
{
	if (fsync(p->folder_fd))
		return fault_set(f, FAULT_IO, "cannot flush the database directory %s to disk: %s",
				 p->path,
				 strerror(errno));
	return 0;
}

/*
 * LMDB reports EIO for a short write, which most file systems return for the last free block. Until
 * the meta page is written, a commit has no effect, so a full disk is harmless. After a failed
 * write of the meta page LMDB refuses the next transaction, which txn_commit() tries.
 */
bool place_is_full(const struct place *p, int error)
{
	struct statvfs v;
	if (error == ENOSPC || error == EDQUOT || error == EFBIG)
		return true;
	if (error != EIO || fstatvfs(p->folder_fd, &v))
		return false;
	return (uint64_t)v.f_bavail * v.f_frsize < FREE_MIN;
}
