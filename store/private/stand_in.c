/* Copies the files of a private database, and opens the copy in its place. */
#include "store/private/stand_in.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/files/folder.h"
#include "store/private/connection.h"

#define COPY_NAME PRIVATE_FILE ".part"
#define PATH_SIZE (PATH_MAX + 32)

/* SQLite rebuilds the index of the WAL, so that file is not copied. */
static const char *const suffixes[] = { "", "-wal", "-journal" };
#define FILES (sizeof suffixes / sizeof *suffixes)

static bool copy_bytes(int from, const char *path)
{
	uint8_t part[1 << 16];
	const int to = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	long got = to < 0 ? -1 : 1;
	for (size_t at = 0; got > 0; at += (size_t)got) {
		got = folder_read(from, part, sizeof part, at);
		if (got > 0 && folder_write(to, (struct span){ part, (size_t)got }, at) < 0)
			got = -1;
	}
	return to >= 0 && close(to) == 0 && got == 0;
}

static bool copy_file(const char *original, const char *copy, const char *suffix)
{
	char from[PATH_SIZE], to[PATH_SIZE];
	snprintf(from, sizeof from, "%s%s", original, suffix);
	snprintf(to, sizeof to, "%.*s%s", PATH_MAX, copy, suffix);
	const int fd = open(from, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	if (fd < 0)
		return errno == ENOENT && *suffix;
	const bool is_copied = copy_bytes(fd, to);
	close(fd);
	return is_copied;
}

/* No lock protects the copy, so the main file must not have changed in the meantime. */
static bool copy_files(const char *original, const char *copy)
{
	struct stat before, after;
	bool is_copied = stat(original, &before) == 0;
	for (size_t i = 0; is_copied && i < FILES; i++)
		is_copied = copy_file(original, copy, suffixes[i]);
	return is_copied && stat(original, &after) == 0
	       && memcmp(&before.st_mtim, &after.st_mtim, sizeof after.st_mtim) == 0;
}

static void remove_copy(const char *copy)
{
	unlink(copy);
	private_remove_side_files(copy);
}

struct private_db *stand_in_open(const char *home, const char *directory)
{
	char path[PATH_SIZE], copy[PATH_SIZE], original[PATH_MAX];
	struct fault why;
	snprintf(path, sizeof path, "%s/" PRIVATE_PATH, home);
	snprintf(copy, sizeof copy, "%s/" COPY_NAME, directory);
	remove_copy(copy); /* A crash may have left one. */
	struct private_db *db = private_open(home, PRIVATE_AS_STORED, &why);
	const bool is_needed = !db && why.code != FAULT_BUSY && !private_is_damage(&why);
	private_close(db);
	if (!is_needed || !realpath(path, original))
		return NULL;
	db = copy_files(original, copy) ? private_open_file(copy, &why) : NULL;
	if (db)
		memcpy(db->original, original, sizeof original);
	else
		remove_copy(copy);
	return db;
}

void stand_in_close(struct private_db *db)
{
	char copy[PATH_MAX];
	if (!db)
		return;
	memcpy(copy, db->path, sizeof copy);
	db->is_kept = false;
	private_close(db);
	remove_copy(copy);
}
