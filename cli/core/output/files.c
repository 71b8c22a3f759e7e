/* Whole files read and written, and their names for people. */
#include "cli/core/output/files.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/files/owner.h"

/* As many as Linux follows. */
#define LINKS_MAX 40

static int read_all(int fd, struct buffer *out)
{
	uint8_t part[16384];
	for (;;) {
		ssize_t got = read(fd, part, sizeof part);
		if (got < 0 && errno == EINTR)
			continue;
		if (got <= 0)
			return (int)got;
		write_bytes(out, part, (size_t)got);
		if (out->failed)
			return 1;
	}
}

int file_read(const char *path, struct buffer *out, struct fault *f)
{
	bool standard = !strcmp(path, "-");
	int fd = standard ? STDIN_FILENO : open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return fault_set(f, FAULT_IO, "%s: cannot be opened: %s", path, strerror(errno));
	struct stat s;
	const bool is_too_large = !standard && fstat(fd, &s) == 0 && S_ISREG(s.st_mode)
				  && (uint64_t)s.st_size > out->max;
	int rc = is_too_large ? 1 : read_all(fd, out);
	int why = errno;
	if (!standard)
		close(fd);
	if (rc < 0)
		return fault_set(f, FAULT_IO, "%s: cannot be read: %s", path, strerror(why));
	if (rc > 0)
		return fault_set(f, FAULT_INPUT, "%s is larger than the limit of %zu bytes",
				 path, out->max);
	return 0;
}

static int write_all(int fd, struct span bytes)
{
	while (bytes.size) {
		ssize_t put = write(fd, bytes.data, bytes.size);
		if (put < 0 && errno == EINTR)
			continue;
		if (put < 0)
			return -1;
		bytes.data += put;
		bytes.size -= (size_t)put;
	}
	return 0;
}

/* --- where a path leads --- */

int file_descriptor(const char *path)
{
	static const char *const folder[] = { "/dev/fd/", "/proc/self/fd/" };
	if (!strcmp(path, "/dev/stdout"))
		return STDOUT_FILENO;
	if (!strcmp(path, "/dev/stderr"))
		return STDERR_FILENO;
	for (unsigned i = 0; i < sizeof folder / sizeof *folder; i++) {
		const char *number = path + strlen(folder[i]);
		if (strncmp(path, folder[i], strlen(folder[i])))
			continue;
		const size_t digits = strspn(number, "0123456789");
		if (digits > 0 && digits < 8 && !number[digits])
			return (int)strtol(number, NULL, 10);
	}
	return -1;
}

bool file_link_is_safe(const struct stat *link, const struct stat *folder, uid_t user)
{
	return !(folder->st_mode & 022) || link->st_uid == 0 || link->st_uid == user ||
	       link->st_uid == folder->st_uid;
}

/* Cuts off what follows the last slash; a path without one is in ".". */
static void folder_of(const char *path, char out[PATH_MAX])
{
	const char *slash = strrchr(path, '/');
	const size_t size = slash == path ? 1 : slash ? (size_t)(slash - path) : 0;
	snprintf(out, PATH_MAX, "%.*s", size ? (int)size : 1, size ? path : ".");
}

/* Replaces path by what the link there says. 0: it is no link, or nothing is there. */
static int follow_one(char path[PATH_MAX], struct fault *f)
{
	char folder[PATH_MAX], to[PATH_MAX], next[2 * PATH_MAX];
	struct stat link, around;
	/* held open, so that what is judged is what is read */
	const int fd = open(path, O_PATH | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0)
		return 0;
	folder_of(path, folder);
	const bool is_link = fstat(fd, &link) == 0 && S_ISLNK(link.st_mode);
	const ssize_t size = is_link ? readlinkat(fd, "", to, sizeof to) : 0;
	close(fd);
	if (!is_link)
		return 0;
	if (stat(folder, &around) < 0 || !file_link_is_safe(&link, &around, geteuid()))
		return fault_set(f, FAULT_REFUSED, "%s is a symbolic link that another user "
						   "created in a shared directory. Give the path "
						   "of its target instead", path);
	const int used = snprintf(next, sizeof next, "%s%s%.*s", *to == '/' ? "" : folder,
				  *to == '/' ? "" : "/", (int)size, to);
	if (size <= 0 || size == sizeof to || used >= PATH_MAX)
		return fault_set(f, FAULT_IO, "cannot read the symbolic link %s", path);
	memcpy(path, next, (size_t)used + 1);
	return 1;
}

int file_follow(const char *path, char out[PATH_MAX], struct fault *f)
{
	int more = 1;
	if (snprintf(out, PATH_MAX, "%s", path) >= PATH_MAX)
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", path);
	for (unsigned i = 0; more > 0 && file_descriptor(out) < 0; i++) {
		if (i == LINKS_MAX)
			return fault_set(f, FAULT_INPUT,
				"%s: too many levels of symbolic links", path);
		more = follow_one(out, f);
	}
	return more < 0 ? -1 : 0;
}

/* --- a new file --- */

/* Opens what is no plain file: it takes the bytes itself, and is never replaced. */
static int open_there(const char *path, mode_t kind, struct fault *f)
{
	if (S_ISDIR(kind))
		return fault_set(f, FAULT_INPUT, "%s is a directory. Give the name of a file in it",
						 path);
	if (S_ISBLK(kind))
		return fault_set(f, FAULT_REFUSED, "%s is a disk, and writing to it would destroy "
						   "its contents. Give a file in the directory "
						   "where it is mounted", path);
	const int fd = open(path, O_WRONLY | O_NOCTTY | O_CLOEXEC);
	return fd >= 0 ? fd : fault_set(f, FAULT_IO, "%s: cannot be opened: %s", path, strerror(errno));
}

/* The new file, which only its owner can open so far, gets the group of its folder, or owner and
 * mode of the file that it replaces. Who may not give files away keeps the group; without that, it
 * stays closed to groups. Sticks know neither: only a file that others share has to have them. */
static int give(int fd, const char *path, const struct stat *was, mode_t mode, enum file_mode how)
{
	struct stat s;
	char folder[PATH_MAX];
	if (how == FILE_SHARED) {
		folder_of(path, folder);
		return stat(folder, &s) < 0 || fchown(fd, (uid_t)-1, s.st_gid) < 0
			? -1 : fchmod(fd, mode);
	}
	if (was) {
		mode = was->st_mode & 0777;
		if (fchown(fd, was->st_uid, was->st_gid) < 0 &&
		    fchown(fd, (uid_t)-1, was->st_gid) < 0)
			mode &= ~(mode_t)070;
	}
	fchmod(fd, mode);
	return 0;
}

int file_begin(struct file_new *n, const char *path, mode_t mode, enum file_mode how,
	       struct fault *f)
{
	struct stat was;
	*n = (struct file_new){ .fd = -1, .keep = how == FILE_KEEP };
	if (file_follow(path, n->path, f) < 0)
		return -1;
	const int ours = file_descriptor(n->path);
	const bool is_there = ours < 0 && stat(n->path, &was) == 0;
	if (ours >= 0) {
		n->fd = fcntl(ours, F_DUPFD_CLOEXEC, 0);
		return n->fd >= 0 ? 0 : fault_set(f, FAULT_IO, "%s: cannot be opened: %s", path,
						  strerror(errno));
	}
	if (is_there && !S_ISREG(was.st_mode)) {
		n->fd = open_there(n->path, was.st_mode, f);
		return n->fd < 0 ? -1 : 0;
	}
	if (snprintf(n->temporary, sizeof n->temporary, "%s.XXXXXX", n->path) >= PATH_MAX)
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", path);
	n->fd = mkostemp(n->temporary, O_CLOEXEC);
	if (n->fd < 0)
		return fault_set(f, FAULT_IO, "%s: cannot be created: %s",
					      n->path, strerror(errno));
	if (give(n->fd, n->path, is_there ? &was : NULL, mode, how) == 0)
		return 0;
	fault_set(f, FAULT_IO, "%s: cannot be created: %s", n->path, strerror(errno));
	file_drop(n);
	return -1;
}

void file_drop(struct file_new *n)
{
	close(n->fd);
	if (*n->temporary)
		unlink(n->temporary);
}

static int folder_sync(const char *path, struct fault *f)
{
	char folder[PATH_MAX];
	folder_of(path, folder);
	const int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	const int rc = fd < 0 ? -1 : fsync(fd), why = errno;
	if (fd >= 0)
		close(fd);
	return rc == 0 ? 0 : fault_set(f, FAULT_IO, "%s: its directory cannot be flushed to disk: "
						    "%s", path,
				       strerror(why));
}

static int move_into_place(const struct file_new *n)
{
	if (!n->keep)
		return rename(n->temporary, n->path);
	if (renameat2(AT_FDCWD, n->temporary, AT_FDCWD, n->path, RENAME_NOREPLACE) == 0)
		return 0;
	if (errno != EINVAL)
		return -1;
	/* the file system, as that of many sticks, cannot do both in one step */
	if (access(n->path, F_OK) < 0)
		return rename(n->temporary, n->path);
	errno = EEXIST;
	return -1;
}

int file_end(struct file_new *n, struct fault *f)
{
	if (!*n->temporary)
		return close(n->fd) == 0 ? 0 : fault_set(f, FAULT_IO, "%s: cannot be written: %s", n->path,
							 strerror(errno));
	if (fsync(n->fd) == 0 && move_into_place(n) == 0) {
		close(n->fd);
		return folder_sync(n->path, f);
	}
	fault_set(f, FAULT_IO, "%s: cannot be written: %s", n->path, strerror(errno));
	file_drop(n);
	return -1;
}

int file_write(const char *path, struct span bytes, mode_t mode, enum file_mode how,
	       struct fault *f)
{
	struct file_new n;
	struct owner was = { .changed = false };
	/* others of the workshop may have linked it to a place where only root may write */
	if (how == FILE_SHARED)
		owner_enter(&was, path);
	int rc = file_begin(&n, path, mode, how, f);
	if (rc == 0 && write_all(n.fd, bytes) < 0) {
		rc = fault_set(f, FAULT_IO, "%s: cannot be written: %s", n.path, strerror(errno));
		file_drop(&n);
	} else if (rc == 0) {
		rc = file_end(&n, f);
	}
	owner_leave(&was);
	return rc;
}

int file_write_unsynced(const char *temporary, const char *path, struct span bytes, mode_t mode,
			struct fault *f)
{
	int fd = open(temporary, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0)
		return fault_set(f, FAULT_IO, "%s: cannot be created: %s",
					      temporary, strerror(errno));
	const bool good = write_all(fd, bytes) == 0 && fchmod(fd, mode) == 0 &&
		rename(temporary, path) == 0;
	const int why = errno;
	close(fd);
	if (good)
		return 0;
	unlink(temporary);
	return fault_set(f, FAULT_IO, "%s: cannot be written: %s", path, strerror(why));
}

/* --- names for people --- */

/* Most bytes of a name, beside what stands for the folders that are left out. */
#define NAME_MOST 32

unsigned file_steps(const char *path, const char *other, unsigned needed)
{
	const char *a = path + strlen(path), *b = other + strlen(other);
	unsigned alike = 0;
	while (a > path && b > other && a[-1] == b[-1]) {
		a--;
		b--;
		alike += *a == '/';
	}
	if (a == path && b == other)                   /* the same file */
		return needed;
	return alike + 1 > needed ? alike + 1 : needed;
}

static const char *last_steps(const char *path, unsigned steps)
{
	const char *from = path + strlen(path);
	for (unsigned left = steps; from > path && left;) {
		from--;
		left -= *from == '/';
	}
	return from + (*from == '/');
}

/* The last bytes of a text, whole letters. */
static const char *tail(const char *text, size_t size, size_t most)
{
	const char *from = size > most ? text + size - most : text;
	while ((*from & 0xc0) == 0x80)
		from++;
	return from;
}

/* "…/salle-2/…/dmidecode.txt": the folder that makes the difference, and the name. */
static void write_ends(const char *from, char out[FILE_NAME_SHORT])
{
	const char *behind = strchr(from, '/'), *name = strrchr(from, '/') + 1;
	const size_t folder = (size_t)(behind - from), half = NAME_MOST / 2;
	const char *end = tail(name, strlen(name), folder < half ? NAME_MOST - folder : half);
	const char *start = tail(from, folder, NAME_MOST - strlen(end));
	const char *between = end > name ? "…" : behind + 1 < name ? "…/" : "";
	snprintf(out, FILE_NAME_SHORT, "…%s%.*s/%s%s", start > from ? "" : "/", (int)(behind - start),
		 start, between, end);
}

const char *file_name_end(const char *path, unsigned steps, unsigned needed,
			  char out[FILE_NAME_SHORT])
{
	unsigned shown = steps > needed ? steps : needed;
	const char *from = last_steps(path, shown);
	while (strlen(from) > NAME_MOST && shown > needed)
		from = last_steps(path, --shown);
	if (strlen(from) > NAME_MOST && strchr(from, '/')) {
		write_ends(from, out);
		return out;
	}
	const char *end = tail(from, strlen(from), NAME_MOST);
	const bool has_folders = (steps > 1 || needed > 1) && from > path;
	snprintf(out, FILE_NAME_SHORT, "%s%s", end > from ? "…" : has_folders ? "…/" : "", end);
	return out;
}
