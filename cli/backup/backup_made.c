/* Keeps track of the files and folders of a backup or restore until it has succeeded. */
#include "cli/backup/backup_made.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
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

/* --- the list --- */

static int remember(struct made *m, const char *path, bool waits, struct fault *f)
{
	if (!ARRAY_MORE(m->entry, m->count, m->room))
		return fault_set(f, FAULT_LIMIT, "out of memory while writing %s", path);
	char *copy = strdup(path);
	if (!copy)
		return fault_set(f, FAULT_LIMIT, "out of memory while writing %s", path);
	m->entry[m->count++] = (struct made_entry){ copy, waits };
	return 0;
}

int made_note(struct made *m, const char *path, struct fault *f)
{
	return remember(m, path, false, f);
}

int made_place(struct made *m, const char *path, char to[PATH_MAX], struct fault *f)
{
	const bool waits = access(path, F_OK) == 0;
	if (snprintf(to, PATH_MAX, "%s%s", path, waits ? ".new" : "") >= PATH_MAX)
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", path);
	return remember(m, path, waits, f);
}

static void forget(struct made *m)
{
	while (m->count > 0)
		free(m->entry[--m->count].path);
	free(m->entry);
	m->entry = NULL;
	m->room = 0;
}

void made_undo(struct made *m)
{
	char path[PATH_MAX];
	for (size_t i = m->count; i-- > 0;) {
		snprintf(path, sizeof path, "%s%s", m->entry[i].path, m->entry[i].waits ? ".new" : "");
		remove(path);
	}
	forget(m);
}

int made_keep(struct made *m, struct fault *f)
{
	char path[PATH_MAX];
	int rc = 0;
	for (size_t i = 0; i < m->count; i++) {
		const struct made_entry *e = &m->entry[i];
		snprintf(path, sizeof path, "%s.new", e->path);
		if (e->waits && rename(path, e->path) < 0)
			rc = folder_fault(f, e->path,
				"cannot rename the backup's temporary file to this path");
	}
	forget(m);
	return rc;
}

/* --- writing --- */

int made_folder(struct made *m, const char *path, struct fault *f)
{
	struct owner was;
	owner_enter(&was, path);
	int rc = mkdir(path, 0700), why = errno;
	owner_leave(&was);
	if (rc == 0)
		return made_note(m, path, f);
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
	if (!same)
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

int made_file(struct made *m, const char *path, struct span bytes, mode_t mode, struct fault *f)
{
	char to[PATH_MAX];
	struct owner was;
	if (!m->replaces && access(path, F_OK) == 0)
		return leave(m, path, bytes);
	if (made_place(m, path, to, f) < 0)
		return -1;
	if (m->replaces)
		return made_replace(to, bytes, f);
	owner_enter(&was, to);
	int rc = file_write(to, bytes, mode, FILE_REPLACE, f);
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
