/* Finds the files of older versions, saves them, imports them and removes them. */
#include "store/private/migrate.h"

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
#include "store/private/old_formats.h"
#include "store/private/sql.h"

struct old_file {
	const struct old_format *format;
	const char *directory, *name;
	char path[PATH_MAX];
	struct span content;
	struct hash hash;
};

struct walk {
	const char *root;
	enum migrate_layout layout;
	/* Called for each readable file; NULL only counts them. */
	int (*visit)(struct walk *w, const struct old_file *file);
	unsigned count;
	struct private_db *db;
	struct migration *migration; /* NULL: only reading */
	int backup;                  /* descriptor of its directory */
	struct fault *fault;
};

/* --- finding the files --- */

static const struct old_format *format_of(const struct walk *w, const char *directory,
					  const char *name)
{
	for (const struct old_format *format = old_formats; format->pattern; format++) {
		const bool is_backup = w->layout == MIGRATE_BACKUP;
		const char *pattern = is_backup && format->in_backup ? format->in_backup
								     : format->pattern;
		/* Without bench/, trac kept its files in the home itself. */
		const bool is_there =
			is_backup || !strcmp(format->directory, *directory ? directory : "bench");
		if (is_there && fnmatch(pattern, name, FNM_EXTMATCH) == 0)
			return format;
	}
	return NULL;
}

static int visit_file(struct walk *w, struct old_file *file)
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

static int walk_directory(struct walk *w, const char *name)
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

static int walk(struct walk *w, int (*visit)(struct walk *w, const struct old_file *file))
{
	static const char *const of_home[] = { "bench", "", "private", "households" };
	w->visit = visit;
	if (w->layout == MIGRATE_BACKUP)
		return walk_directory(w, "");
	for (size_t i = 0; i < sizeof of_home / sizeof *of_home; i++) {
		if (walk_directory(w, of_home[i]) < 0)
			return -1;
	}
	return 0;
}

bool migrate_is_due(const char *home)
{
	struct walk w = { .root = home, .layout = MIGRATE_HOME };
	walk(&w, NULL);
	return w.count > 0;
}

int migrate_check_done(const char *home, struct fault *f)
{
	int64_t ignored;
	if (!migrate_is_due(home))
		return 0;
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	const int found = db ? fact_get_number(db, FACT_MIGRATED, &ignored, f) : -1;
	private_close(db);
	if (found != 0)
		return found < 0 ? -1 : 0;
	return fault_set(f, FAULT_UNAVAILABLE,
			 "%.300s contains private data in the files of an older version. Start or "
			 "restart tracd, which converts them, then try again",
			 home);
}

/* --- the backup --- */

static int save_file(struct walk *w, const struct old_file *file)
{
	char second[NAME_MAX + 8];
	const char *name = file->format->in_backup ? file->format->in_backup : file->name;
	snprintf(second, sizeof second, "home-%s", name);
	if (copies_write(w->backup, name, file->content) == 0
	    || (errno == EEXIST && copies_write(w->backup, second, file->content) == 0))
		return 0;
	return folder_fault(w->fault, file->path, "cannot write a copy of this file");
}

static int save_setting(struct walk *w, const char *name)
{
	char path[PATH_MAX], real[PATH_MAX];
	struct span content;
	snprintf(path, sizeof path, "%s/%s", w->root, name);
	if (!realpath(path, real) || copies_map(real, &content) < 0)
		return folder_fault(w->fault, path, "cannot read this file");
	const int rc = copies_write(w->backup, name, content) < 0
			       ? folder_fault(w->fault, path, "cannot write a copy of this file")
			       : 0;
	copies_unmap(content);
	return rc;
}

/* Only the first migration takes one. Files that appear later must not replace it. */
static int take_backup(struct walk *w)
{
	const struct migration *m = w->migration;
	int64_t ignored;
	const int is_later = fact_get_number(w->db, FACT_MIGRATED, &ignored, w->fault);
	if (is_later != 0 || !m->save_store)
		return is_later < 0 ? -1 : 0;
	w->backup = copies_begin_before(w->root, w->fault);
	if (w->backup < 0)
		return -1;
	const bool failed = walk(w, save_file) < 0 || save_setting(w, "tracd.conf") < 0
			    || save_setting(w, "authority.vkey") < 0
			    || m->save_store(m->ctx, w->backup, w->fault) < 0;
	return copies_end_before(w->root, w->backup, failed ? -1 : 0, w->fault);
}

/* --- importing --- */

/* Returns 1 if a file with that name and content was imported, 0 if not, or -1. */
static int is_imported(struct walk *w, const struct old_file *file)
{
	int64_t ignored;
	return sql_number(w->db, "SELECT 1 FROM migrated_files WHERE name = ? AND sha256 = ?",
			  SQL_ARGS(sql_text(file->name), sql_blob(file->hash.b, HASH_SIZE)),
			  &ignored, w->fault);
}

static int import_file(struct walk *w, const struct old_file *file)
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
	/* Only tracd can finish with these files, so it must import them again. */
	if (!m && (x.is_damaged || file->format->is_of_tracd))
		return 0;
	if (m)
		m->imported++;
	if (m && x.is_damaged) {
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

int migrate_read(struct private_db *db, const char *directory, enum migrate_layout layout,
		 struct fault *f)
{
	struct walk w = { .root = directory, .layout = layout, .db = db, .fault = f };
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
static int remove_file(struct walk *w, const struct old_file *file)
{
	const int known = is_imported(w, file);
	if (known <= 0)
		return known;
	if (unlink(file->path) < 0)
		return folder_fault(w->fault, file->path, "cannot remove this file");
	return folder_sync_path(file->directory, w->fault);
}

int migrate_home(struct private_db *db, const char *home, struct migration *m, struct fault *f)
{
	struct walk w = {
		.root = home, .layout = MIGRATE_HOME, .db = db, .migration = m, .fault = f
	};
	if (take_backup(&w) < 0 || private_begin(db, f) < 0)
		return -1;
	const int rc = walk(&w, import_file) < 0 ? -1 : note_result(db, m, f);
	return private_end(db, rc, f) < 0 ? -1 : walk(&w, remove_file);
}
