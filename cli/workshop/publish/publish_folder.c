/* The folder of a publication: written under another name, then put in place at once. */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/output/files.h"
#include "cli/core/output/text.h"
#include "cli/workshop/publish/internal.h"
#include "proto/note/note.h"

/* A folder that holds more was not written by us. */
#define FOLDER_FILES_MAX 64

/* --- an earlier publication --- */

static bool is_dot(const char *name)
{
	return !strcmp(name, ".") || !strcmp(name, "..");
}

static const struct published_file *file_of(const struct publication *p, const char *name)
{
	for (unsigned i = 0; i < p->count; i++) {
		if (!strcmp(p->file[i].name, name))
			return &p->file[i];
	}
	return NULL;
}

/* Refuses a file that the publication does not name, or that was changed since. */
static int check_file(const char *dir, const char *name, const struct publication *p,
		      struct fault *f)
{
	const struct published_file *file = file_of(p, name);
	char path[PATH_MAX];
	struct buffer b;
	struct hash h;
	if (!strcmp(name, PUBLICATION_FILE) || !strcmp(name, MEMBERS_FILE))
		return 0;
	if (!file)
		return fault_set(f, FAULT_REFUSED, "the directory %s contains %s, which is not a "
						   "file of published indicators. Move that file, "
						   "or choose another directory", dir, safe(name));
	snprintf(path, sizeof path, "%s/%s", dir, name);
	buffer_init(&b, PUBLISH_BYTES_MAX);
	int rc = file_read(path, &b, f);
	hash_bytes(b.data, b.used, &h);
	buffer_clear(&b);
	if (rc == 0 && !hash_equal(&h, &file->hash))
		return fault_set(f, FAULT_REFUSED, "%s was changed after it was published. Move it "
						   "elsewhere, or choose another directory", path);
	return rc;
}

static int claim(const char *dir, struct publication *p, struct fault *f)
{
	char path[PATH_MAX];
	struct buffer note;
	int rc;
	snprintf(path, sizeof path, "%s/" PUBLICATION_FILE, dir);
	buffer_init(&note, NOTE_BYTES_MAX);
	rc = file_read(path, &note, f);
	if (rc == 0)
		rc = publication_claim((struct span){ note.data, note.used }, p, f);
	buffer_clear(&note);
	return rc < 0 ? fault_set(f, FAULT_REFUSED, "%s already exists, and is not a directory of "
						    "indicators published with trac. Choose "
						    "another directory", dir) : 0;
}

/* Calls visit for each file until one is refused. Returns their number. */
static int each_file(const char *dir, const struct publication *p,
		     int (*visit)(const char *dir, const char *name, const struct publication *p,
				  struct fault *f), struct fault *f)
{
	DIR *d = opendir(dir);
	int count = 0, rc = 0;
	if (!d)
		return fault_set(f, FAULT_IO, "%s: cannot be read: %s", dir, strerror(errno));
	for (struct dirent *one; rc == 0 && (one = readdir(d));) {
		if (is_dot(one->d_name))
			continue;
		if (++count > FOLDER_FILES_MAX)
			rc = fault_set(f, FAULT_REFUSED,
				"the directory %s contains many files that trac did not publish. "
				"Choose another directory",
				       dir);
		else if (visit)
			rc = visit(dir, one->d_name, p, f);
	}
	closedir(d);
	return rc < 0 ? -1 : count;
}

int publish_folder_check(const char *dir, const char *from, const char *to, struct fault *f)
{
	struct publication p;
	struct stat s;
	if (lstat(dir, &s) < 0 && errno == ENOENT)
		return 0;
	if (!S_ISDIR(s.st_mode))
		return fault_set(f, FAULT_REFUSED, "%s is not a directory. Choose another name",
						   dir);
	const int count = each_file(dir, NULL, NULL, f);
	if (count <= 0)
		return count;
	if (claim(dir, &p, f) < 0)
		return -1;
	/* each month takes the place of the one before */
	if (strcmp(p.from, from) < 0 || strcmp(p.to, to) > 0)
		return fault_set(f, FAULT_REFUSED, "%s contains the indicators from %s to %s. "
						   "Choose another directory for those from %s to "
						   "%s", dir, p.from, p.to, from, to);
	return each_file(dir, &p, check_file, f) < 0 ? -1 : 0;
}

/* --- writing --- */

static int remove_file(const char *dir, const char *name, const struct publication *p,
		       struct fault *f)
{
	char path[PATH_MAX];
	(void)p;
	(void)f;
	snprintf(path, sizeof path, "%s/%s", dir, name);
	unlink(path);
	return 0;
}

static void folder_remove(const char *dir)
{
	struct fault ignored;
	each_file(dir, NULL, remove_file, &ignored);
	rmdir(dir);
}

/* Puts the new folder in the place of the old one, in one step. */
static int put_in_place(const char *fresh, const char *dir, struct fault *f)
{
	if (rename(fresh, dir) == 0)
		return 0;
	if ((errno == ENOTEMPTY || errno == EEXIST) &&
	    renameat2(AT_FDCWD, fresh, AT_FDCWD, dir, RENAME_EXCHANGE) == 0) {
		folder_remove(fresh);
		return 0;
	}
	return fault_set(f, FAULT_IO, "cannot move the publication to %s: %s. The previous "
				      "contents are unchanged", dir,
			 strerror(errno));
}

int publish_folder_write(const char *dir, const struct publish_file *file, unsigned count,
			 struct fault *f)
{
	char fresh[PATH_MAX], path[PATH_MAX + 128];
	int rc = 0;
	if (snprintf(fresh, sizeof fresh, "%s.XXXXXX", dir) >= (int)sizeof fresh - 64)
		return fault_set(f, FAULT_USAGE, "--publish: the path is too long");
	if (!mkdtemp(fresh))
		return fault_set(f, FAULT_IO, "cannot create %s: %s", dir, strerror(errno));
	for (unsigned i = 0; rc == 0 && i < count; i++) {
		snprintf(path, sizeof path, "%s/%s", fresh, file[i].name);
		rc = file_write(path, (struct span){ file[i].bytes.data, file[i].bytes.used }, 0644,
				FILE_KEEP, f);
	}
	if (rc == 0 && chmod(fresh, 0755) < 0)
		rc = fault_set(f, FAULT_IO, "%s: %s", fresh, strerror(errno));
	if (rc == 0)
		rc = put_in_place(fresh, dir, f);
	if (rc < 0)
		folder_remove(fresh);
	return rc;
}
