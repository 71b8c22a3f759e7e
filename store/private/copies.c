/* Creates, finds and removes the copies of private data. The group can write their parent
 * directory, so a symbolic link must not make tracd copy or delete its own secrets. */
#include "store/private/copies.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "proto/tree/tree.h"
#include "store/files/folder.h"
#include "store/private/vfs.h"

static const char *path_in(const char *home, const char *name, char out[PATH_MAX])
{
	snprintf(out, PATH_MAX, "%s/%s", home, name);
	return out;
}

int copies_map(const char *path, struct span *out)
{
	struct stat s;
	*out = (struct span){ (const uint8_t *)"", 0 };
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOFOLLOW);
	const bool is_link = fd < 0 && errno == ELOOP;
	if (is_link)
		fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	if (fd < 0) {
		errno = is_link ? ELOOP : errno;
		return -1;
	}
	int error = fstat(fd, &s) < 0 ? errno : S_ISREG(s.st_mode) ? 0 : EINVAL;
	if (!error && is_link && !(s.st_mode & (S_IRGRP | S_IROTH)))
		error = ELOOP;
	if (!error && s.st_size > 0) {
		const void *all = mmap(NULL, (size_t)s.st_size, PROT_READ, MAP_PRIVATE, fd, 0);
		if (all == MAP_FAILED)
			error = errno;
		else
			*out = (struct span){ all, (size_t)s.st_size };
	}
	close(fd);
	errno = error;
	return error ? -1 : 0;
}

void copies_unmap(struct span file)
{
	if (file.size > 0)
		munmap((void *)file.data, file.size);
}

int copies_write(int directory, const char *name, struct span content)
{
	struct stat parent;
	const int fd = openat(directory, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return -1;
	const bool is_written = fstat(directory, &parent) == 0 && vfs_share(fd, 0640, &parent) == 0
				&& folder_write(fd, content, 0) == 0 && fsync(fd) == 0;
	const int error = errno;
	close(fd);
	if (!is_written)
		unlinkat(directory, name, 0);
	errno = error;
	return is_written ? 0 : -1;
}

void copies_put_cache(const char *path, struct span content)
{
	char directory[PATH_MAX];
	struct stat parent;
	snprintf(directory, sizeof directory, "%s", path);
	unlink(path);
	const int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return;
	if (stat(dirname(directory), &parent) < 0 || vfs_share(fd, 0640, &parent) < 0
	    || folder_write(fd, content, 0) < 0)
		unlink(path);
	close(fd);
}

/* Creates a directory if necessary, in which the group can delete files, and opens it. */
static int open_directory(const char *home, const char *name, struct fault *f)
{
	char path[PATH_MAX], parent_path[PATH_MAX];
	struct stat parent;
	const bool is_new = mkdir(path_in(home, name, path), 0700) == 0;
	if (!is_new && errno != EEXIST)
		return folder_fault(f, path, "cannot create this directory");
	const int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC | O_NOFOLLOW);
	if (fd < 0)
		return folder_fault(f, path, "cannot open this directory");
	if (is_new && stat(path_in(home, PRIVATE_DIRECTORY, parent_path), &parent) == 0)
		vfs_share(fd, 0770, &parent);
	return fd;
}

static int sync_parent(const char *home, struct fault *f)
{
	char path[PATH_MAX];
	return folder_sync_path(path_in(home, PRIVATE_DIRECTORY, path), f);
}

/* --- damaged originals --- */

int copies_set_aside(const char *home, const char *path, struct fault *f)
{
	char name[NAME_MAX + 1], digits[9];
	const char *slash = strrchr(path, '/');
	struct span content;
	struct hash h;
	if (copies_map(path, &content) < 0)
		return folder_fault(f, path, "cannot read this file");
	hash_bytes(content.data, content.size, &h);
	hex_write(digits, h.b, 4);
	snprintf(name, sizeof name, "%.200s.%s", slash ? slash + 1 : path, digits);
	const int directory = open_directory(home, COPIES_DAMAGED, f);
	int rc = directory < 0 ? -1 : 0;
	if (rc == 0) {
		unlinkat(directory, name, 0); /* an earlier attempt */
		if (copies_write(directory, name, content) < 0 || fsync(directory) < 0)
			rc = folder_fault(f, path, "cannot write a copy of this file");
		close(directory);
	}
	copies_unmap(content);
	return rc < 0 ? -1 : sync_parent(home, f);
}

static int is_any(void *ctx, const char *name)
{
	(void)ctx;
	(void)name;
	return 1;
}

bool copies_has_damaged(const char *home)
{
	char path[PATH_MAX];
	const int directory = open(path_in(home, COPIES_DAMAGED, path),
				   O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (directory < 0)
		return false;
	const bool has = folder_each(directory, is_any, NULL) > 0;
	close(directory);
	return has;
}
