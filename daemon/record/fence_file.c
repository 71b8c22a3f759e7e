/* The folder of the fence files. It must be outside the home, however its path is written. */
#include "daemon/record/fence_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "proto/note/fence.h"
#include "store/files/folder.h"

/* Opens the folder, and creates it durably if necessary. Returns its descriptor or -1. */
static int make(const char *path)
{
	const bool made = mkdir(path, 0700) == 0;
	const int folder = made || errno == EEXIST ?
		open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC | O_NOFOLLOW) : -1;
	int up, bad;
	if (!made || folder < 0)
		return folder;
	up = openat(folder, "..", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	bad = up < 0 || fsync(up) < 0;
	if (up >= 0)
		close(up);
	if (!bad)
		return folder;
	close(folder);
	return -1;
}

/* Compares inodes instead of paths, because a symbolic link may lead into the home. */
static bool is_in_home(int folder, const char *home)
{
	struct stat at, above, wanted;
	bool in = false, top = false;
	int fd = dup(folder), up;
	if (fd < 0 || stat(home, &wanted) < 0 || fstat(fd, &at) < 0)
		top = true;
	while (!top && !in) {
		in = at.st_dev == wanted.st_dev && at.st_ino == wanted.st_ino;
		up = openat(fd, "..", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
		close(fd);
		fd = up;
		top = fd < 0 || fstat(fd, &above) < 0 ||
			(above.st_dev == at.st_dev && above.st_ino == at.st_ino);
		at = above;
	}
	if (fd >= 0)
		close(fd);
	return in;
}

int fence_folder_open(const struct settings *s, struct fault *f)
{
	char path[sizeof s->home + 16];
	int folder;
	fence_folder(path, sizeof path, s->home, s->fence);
	folder = make(path);
	if (folder < 0)
		return fault_set(f, FAULT_CONFIG, "cannot create the directory %s: %s. tracd needs "
						  "it for the high-water mark, a file that records "
						  "what this node has signed. Create the directory "
						  "for the user who runs tracd, or choose another "
						  "with the setting fence", path, strerror(errno));
	if (!is_in_home(folder, s->home))
		return folder;
	close(folder);
	return fault_set(f, FAULT_CONFIG, "the directory %s must be outside the data directory. "
					  "tracd records there what this node has signed, in order "
					  "to detect when the data is restored from an old copy. "
					  "Set \"fence\" in tracd.conf to another directory",
					  path);
}

bool fence_may_know(const struct settings *s, const char *name, const char *origin)
{
	char folder[sizeof s->home + 16], path[sizeof folder + 16], bytes[FENCE_BYTES_MAX + 1];
	struct fence e;
	struct fault f;
	long size;
	int fd;
	fence_folder(folder, sizeof folder, s->home, s->fence);
	snprintf(path, sizeof path, "%s/%s", folder, name);
	fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	if (fd < 0)
		return errno != ENOENT;
	size = folder_read(fd, bytes, sizeof bytes, 0);
	close(fd);
	return size < 0 || fence_parse(&e, (struct span){ (uint8_t *)bytes, (size_t)size }, &f) ||
	       (!strcmp(e.origin, origin) && e.size > 0);
}
