/* Recognises the files of backups and of trac sync by their names. */
#include "cli/core/home/drive_files.h"

#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "store/private/db.h"

#define HASH_DIGITS 64

void drive_name_folder(const struct home *node, char out[NAME_MAX + 1])
{
	const char *name = *node->standalone ? node->standalone : node->self.name;
	snprintf(out, NAME_MAX + 1, BACKUP_FOLDER "%.*s", (int)strcspn(name, "./"), name);
}

const char *const backup_file[] = {
	"data.mdb", PRIVATE_FILE, (PRIVATE_FILE "-journal"), ARCHIVE_FILE, MANIFEST_FILE, ".new",
	/* Versions before 1.0.0 wrote these six. */
	"review.jsonl", "people", "notes", "texts", "households", "recipients",
	/* The last two identify the node. */
	SEALED_KEYS, "authority.vkey", "tracd.conf", SEALED_BACKUP, NULL
};

bool backup_is_file_name(const char *name)
{
	for (const char *const *file = backup_file; *file; file++) {
		const size_t size = strlen(*file);
		if (!strncmp(name, *file, size) && (!name[size] || !strcmp(name + size, ".new")))
			return true;
	}
	return false;
}

static bool find_file(const char *folder, const char *name, char out[PATH_MAX])
{
	struct stat st;
	return home_path(folder, name, out) && stat(out, &st) == 0 && S_ISREG(st.st_mode);
}

bool backup_find_data(const char *folder, char out[PATH_MAX])
{
	return find_file(folder, SEALED_BACKUP, out) || find_file(folder, "data.mdb", out);
}

static bool is_backup(const char *directory)
{
	char path[PATH_MAX];
	return find_file(directory, SEALED_BACKUP, path)
	       || find_file(directory, "tracd.conf", path);
}

bool drive_is_own_file(const char *path, unsigned depth)
{
	char copy[PATH_MAX];
	const char *slash = strrchr(path, '/'), *name = slash ? slash + 1 : path;
	const size_t digits = strspn(name, "0123456789abcdef");
	if (!strcmp(name, SEALED_KEYS) || !strcmp(name, SEALED_BACKUP ".new")
	    || (digits > 0 && !strcmp(name + digits, SYNC_SUFFIX)))
		return true;
	snprintf(copy, sizeof copy, "%s", path);
	char *directory = dirname(copy);
	if (backup_is_file_name(name))
		return is_backup(directory);
	return depth > 1 && digits == HASH_DIGITS && !strcmp(basename(directory), ATTACHMENTS)
	       && is_backup(dirname(directory));
}
