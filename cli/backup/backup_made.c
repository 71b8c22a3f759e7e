/* Keeps track of the files and folders of a backup or restore until it has succeeded. */
#include "cli/backup/backup_made.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "proto/base/array.h"
#include "store/files/folder.h"
#include "store/files/owner.h"

int made_path(const char *folder, const char *name, char out[PATH_MAX], struct fault *f)
{
	if (home_path(folder, name, out))
		return 0;
	return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", folder);
}

bool made_exists(const char *folder, const char *name)
{
	char path[PATH_MAX];
	struct stat st;
	return home_path(folder, name, path) && stat(path, &st) == 0 && S_ISREG(st.st_mode);
}

uint64_t made_size(const char *folder, const char *name)
{
	char path[PATH_MAX];
	struct stat st;
	return home_path(folder, name, path) && stat(path, &st) == 0 ?
		MIN((uint64_t)st.st_size, (uint64_t)st.st_blocks * S_BLKSIZE) : 0;
}

/* --- the list --- */

void made_note(struct made *m, const char *path)
{
	if (!m)
		return;
	ARRAY_MORE(m->path, m->count, m->room);
	char *copy = strdup(path);
	m->path[m->count++] = copy;
}

void made_keep(struct made *m)
{
	while (m->count > 0)
		free(m->path[--m->count]);
	free(m->path);
	m->path = NULL;
	m->room = 0;
}

void made_undo(struct made *m)
{
	for (size_t i = m->count; i-- > 0;)
		remove(m->path[i]);
	made_keep(m);
}

/* --- writing --- */

FILE *made_open(const char *path, int flags, struct fault *f)
{
	struct owner was;
	owner_enter(&was, path);
	const int fd = open(path, flags | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK, 0600);
	FILE *file = fd < 0 ? NULL : fdopen(fd, flags & O_WRONLY ? "w" : "r");
	if (!file)
		folder_fault(f, path, flags & O_CREAT ? FAULT_WORDS("cannot be created")
						      : FAULT_WORDS("cannot be opened"));
	owner_leave(&was);
	return file;
}

int made_append(const char *path, struct span bytes, struct fault *f)
{
	FILE *file = made_open(path, O_WRONLY | O_CREAT | O_APPEND, f);
	if (!file)
		return -1;
	const bool is_written = fwrite(bytes.data, 1, bytes.size, file) == bytes.size;
	return fclose(file) == 0 && is_written ? 0 : folder_fault(f, path, "cannot be written");
}

int made_folder(struct made *m, const char *path, struct fault *f)
{
	struct owner was;
	owner_enter(&was, path);
	int rc = mkdir(path, 0700), why = errno;
	owner_leave(&was);
	if (rc == 0) {
		made_note(m, path);
		return 0;
	}
	return why == EEXIST ? 0 : fault_set(f, FAULT_IO,
		"%s: cannot be created: %s", path, strerror(why));
}

/* Leaves an existing file as it is and reports it if its content differs. */
static int leave(struct made *m, const char *path, struct span bytes)
{
	struct fault ignored;
	struct buffer b;
	buffer_init(&b, bytes.size + 1);
	bool same = file_read(path, &b, &ignored) == 0 && b.used == bytes.size &&
		(b.used == 0 || !memcmp(b.data, bytes.data, b.used));
	if (b.data)
		explicit_bzero(b.data, b.room);
	buffer_clear(&b);
	if (!same && m && m->stayed)
		json_array_append_new(m->stayed, json_path(path));
	return 0;
}

int made_replace(const char *path, struct span bytes, struct fault *f)
{
	char parent[PATH_MAX];
	const char *name = strrchr(path, '/') + 1;
	struct owner was;
	snprintf(parent, sizeof parent, "%.*s", (int)(name - path), path);
	owner_enter(&was, path);
	const int folder = open(parent, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	const int rc = folder < 0 || folder_put(folder, name, bytes) < 0 ?
		folder_fault(f, path, "cannot be written") : 0;
	if (rc < 0 && folder >= 0)
		unlinkat(folder, ".new", 0);
	if (folder >= 0)
		close(folder);
	owner_leave(&was);
	return rc;
}

/* The temporary file has a fixed name, so that an interrupted restore leaves no stray copy of a
 * key when it is repeated. */
int made_file(struct made *m, const char *path, struct span bytes, mode_t mode, struct fault *f)
{
	if (access(path, F_OK) == 0)
		return leave(m, path, bytes);
	made_note(m, path);
	if (made_replace(path, bytes, f) < 0)
		return -1;
	return made_mode(path, mode, f);
}

int made_mode(const char *path, mode_t mode, struct fault *f)
{
	struct owner was;
	owner_enter(&was, path);
	const mode_t allowed = S_ISDIR(mode) ? S_ISGID | ACCESSPERMS : ACCESSPERMS;
	const int rc = chmod(path, mode & allowed) < 0 ?
		folder_fault(f, path, "cannot be written") : 0;
	owner_leave(&was);
	return rc;
}

int made_link(const char *path, const char *target, struct fault *f)
{
	struct owner was;
	owner_enter(&was, path);
	const int rc = symlink(target, path) < 0 ? folder_fault(f, path, "cannot be created") : 0;
	owner_leave(&was);
	return rc;
}

int made_copy(struct made *m, const char *from, const char *path, size_t max, mode_t mode,
	      struct fault *f)
{
	struct buffer b;
	buffer_init(&b, max);
	int rc = file_read(from, &b, f);
	if (rc == 0)
		rc = made_file(m, path, (struct span){ b.data, b.used }, mode, f);
	if (b.data)
		explicit_bzero(b.data, b.room);
	buffer_clear(&b);
	return rc;
}

int made_lock(const char *path, struct fault *f)
{
	int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0)
		return fault_set(f, FAULT_IO, "%s: cannot be opened: %s", path, strerror(errno));
	if (flock(fd, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK)
		return fd;
	close(fd);
	return fault_set(f, FAULT_UNAVAILABLE, "another backup is being written to %s. Wait until "
					       "it has finished",
			 path);
}
