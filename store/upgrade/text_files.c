/* Finds the files of older versions, imports them and removes them. */
#include "store/upgrade/text_files.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "proto/tree/tree.h"
#include "store/files/folder.h"
#include "store/private/copies.h"
#include "store/private/facts.h"
#include "store/private/sql.h"
#include "store/upgrade/old_formats.h"

struct old_file {
	const struct old_format *format;
	const char *directory, *name;
	char path[PATH_MAX];
	struct span content;
	struct hash hash;
};

struct file_walk {
	const char *root;
	bool is_backup; /* The root is that of a backup, not a home. */
	/* Called for each readable file; NULL only counts them. */
	int (*visit)(struct file_walk *w, const struct old_file *file);
	unsigned count;
	struct private_db *db;
	struct migration *migration; /* NULL: only reading */
	struct fault *fault;
};

/* --- finding the files --- */

static const struct old_format *format_of(const struct file_walk *w, const char *directory,
					  const char *name)
{
	for (const struct old_format *format = old_formats; format->pattern; format++) {
		const char *pattern = w->is_backup && format->in_backup ? format->in_backup
									: format->pattern;
		/* Without bench/, trac kept its files in the home itself. */
		const bool is_there = w->is_backup
				      || !strcmp(format->directory,
						 *directory ? directory : "bench");
		if (is_there && fnmatch(pattern, name, FNM_EXTMATCH) == 0)
			return format;
	}
	return NULL;
}

static int visit_file(struct file_walk *w, struct old_file *file)
{
	struct stat s;
	if (lstat(file->path, &s) < 0 || S_ISDIR(s.st_mode))
		return 0;
	w->count++;
	if (!w->visit)
		return 0;
	if (copies_map(file->path, &file->content) == 0) {
		hash_bytes(file->content.data, file->content.size, &file->hash);
		const int rc = w->visit(w, file);
		copies_unmap(file->content);
		return rc;
	}
	if (errno != EACCES && errno != ELOOP && errno != EINVAL)
		return folder_fault(w->fault, file->path, "cannot read this file");
	if (w->migration)
		fault_set(&w->migration->skipped, FAULT_REFUSED,
			  "%.300s was not moved into the private database. Make it a regular file "
			  "that tracd can read, then restart tracd",
			  file->path);
	return 0;
}

static int walk_directory(struct file_walk *w, const char *name)
{
	char path[PATH_MAX - NAME_MAX - 2];
	int rc = 0;
	snprintf(path, sizeof path, "%s%s%s", w->root, *name ? "/" : "", name);
	DIR *d = opendir(path);
	if (!d)
		return errno == ENOENT || errno == EACCES || errno == ENOTDIR || !w->visit
			       ? 0
			       : folder_fault(w->fault, path, "cannot open this directory");
	for (const struct dirent *e; rc == 0 && (e = readdir(d));) {
		struct old_file file = { format_of(w, name, e->d_name), path, e->d_name,
					 .path = "" };
		snprintf(file.path, sizeof file.path, "%s/%s", path, e->d_name);
		if (file.format)
			rc = visit_file(w, &file);
	}
	closedir(d);
	return rc;
}

static int walk(struct file_walk *w, int (*visit)(struct file_walk *w, const struct old_file *file))
{
	static const char *const of_home[] = { "bench", "", "private", "households" };
	w->visit = visit;
	if (w->is_backup)
		return walk_directory(w, "");
	for (size_t i = 0; i < sizeof of_home / sizeof *of_home; i++) {
		if (walk_directory(w, of_home[i]) < 0)
			return -1;
	}
	return 0;
}

bool upgrade_has_text_files(const char *home)
{
	struct file_walk w = { .root = home };
	walk(&w, NULL);
	return w.count > 0;
}

int upgrade_check_done(const char *home, struct fault *f)
{
	char marker[PATH_MAX];
	snprintf(marker, sizeof marker, "%s/" PRIVATE_CREATED, home);
	if (access(marker, F_OK) == 0 || !upgrade_has_text_files(home))
		return 0;
	return private_refuse_outdated(home, f);
}

/* --- importing --- */

/* Returns 1 if a file with that name and content was imported, 0 if not, or -1. */
static int is_imported(struct file_walk *w, const struct old_file *file)
{
	int64_t ignored;
	return sql_number(w->db, "SELECT 1 FROM migrated_files WHERE name = ? AND sha256 = ?",
			  SQL_ARGS(sql_text(file->name), sql_blob(file->hash.b, HASH_SIZE)),
			  &ignored, w->fault);
}

static int import_file(struct file_walk *w, const struct old_file *file)
{
	struct migration *m = w->migration;
	struct old_import x = {
		.db = w->db, .migration = m, .name = file->name, .fault = w->fault
	};
	const int known = is_imported(w, file);
	if (known != 0)
		return known < 0 ? -1 : 0;
	if (old_format_import(file->format, &x, file->content) < 0)
		return -1;
	if (!m)
		return 0;
	m->imported++;
	if (x.is_damaged) {
		const size_t used = strlen(m->damaged);
		snprintf(m->damaged + used, sizeof m->damaged - used, "%s%s", used ? ", " : "",
			 file->name);
		if (copies_set_aside(w->root, file->path, w->fault) < 0)
			return -1;
	}
	const int rc = sql_run(w->db, "INSERT INTO migrated_files (name, sha256) VALUES (?, ?)",
			       SQL_ARGS(sql_text(file->name), sql_blob(file->hash.b, HASH_SIZE)),
			       w->fault);
	return rc < 0 ? -1 : 0;
}

const struct old_backup_file old_backup_files[] = {
	{ "people", PRIVATE_DIRECTORY, PRIVATE_DIRECTORY "/people" },
	{ "notes", PRIVATE_DIRECTORY, PRIVATE_DIRECTORY "/notes" },
	{ "texts", PRIVATE_DIRECTORY, PRIVATE_DIRECTORY "/texts" },
	{ "review.jsonl", PRIVATE_DIRECTORY, PRIVATE_DIRECTORY "/review.jsonl" },
	{ "recipients", "private", "private/recipients" },
	{ "households", "households", "households/told.txt" },
	{ 0 },
};

int upgrade_read_backup(struct private_db *db, const char *directory, struct fault *f)
{
	struct file_walk w = { .root = directory, .is_backup = true, .db = db, .fault = f };
	return private_begin(db, f) < 0 ? -1 : private_end(db, walk(&w, import_file), f);
}

/* Only a complete first migration vouches for the backups of the older version. */
static int note_result(struct private_db *db, const struct migration *m, struct fault *f)
{
	const bool is_complete = !*m->damaged && !m->skipped.code;
	int64_t ignored;
	const int found = fact_get_number(db, FACT_MIGRATED, &ignored, f);
	if (found != 0)
		return found < 0 ? -1 : 0;
	return fact_set_number(db, FACT_MIGRATED, is_complete, f);
}

/* A file that an older trac has changed in the meantime stays for the next migration. */
static int remove_file(struct file_walk *w, const struct old_file *file)
{
	const int known = is_imported(w, file);
	if (known <= 0)
		return known;
	if (unlink(file->path) < 0)
		return folder_fault(w->fault, file->path, "cannot remove this file");
	return folder_sync_path(file->directory, w->fault);
}

int upgrade_text_files(struct private_db *db, const char *home, struct migration *m,
		       struct fault *f)
{
	struct file_walk w = { .root = home, .db = db, .migration = m, .fault = f };
	if (private_begin(db, f) < 0)
		return -1;
	const int rc = walk(&w, import_file) < 0 ? -1 : note_result(db, m, f);
	return private_end(db, rc, f) < 0 ? -1 : walk(&w, remove_file);
}
