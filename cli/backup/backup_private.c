/* Saves, verifies and restores private data, and decides whether an older backup may be removed. */
#include "cli/backup/backup_private.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/home/drive_files.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "store/files/folder.h"
#include "store/home/saved.h"
#include "store/private/copies.h"
#include "store/private/facts.h"
#include "store/private/journal_rows.h"
#include "store/upgrade/private_db.h"
#include "store/upgrade/text_files.h"
#include "store/upkeep/backup.h"

/* The largest limit that an older version had for one of its files. */
#define OLD_FILE_MAX ((size_t)256 << 20)

static bool has_data(const char *folder, const char *name)
{
	char path[PATH_MAX];
	struct stat st;
	return home_path(folder, name, path) && stat(path, &st) == 0 && st.st_size > 0;
}

bool private_is_old_file(const char *name)
{
	for (const struct old_backup_file *old = old_backup_files; old->name; old++) {
		if (!strcmp(name, old->name))
			return true;
	}
	return false;
}

/* The usual advice, to repair the home, does not apply to a copy in a backup. */
static int explain_damage(const char *path, struct fault *f)
{
	if (!private_is_damage(f))
		return -1;
	return fault_set(f, FAULT_UNPROVED,
			 "%.300s is damaged. Use another backup, or make a new backup in another "
			 "directory",
			 path);
}

static int verify_file(const char *path, struct private_counts *out, struct fault *f)
{
	struct private_db *db = private_open_file(path, f);
	const bool is_good = db && private_check(db, f) == 0 && contents_count(db, out, f) == 0;
	private_close(db);
	return is_good ? 0 : explain_damage(path, f);
}

/* --- saving --- */

static int add_rows(const char *path, struct span rows, struct fault *f)
{
	if (rows.size == 0)
		return 0;
	struct private_db *copy = private_open_file(path, f);
	const int rc = copy ? journal_rows_keep(copy, rows, f) : -1;
	private_close(copy);
	return rc;
}

int private_save(const char *home, struct span rows, const char *staged, struct private_counts *out,
		 struct fault *f)
{
	char path[PATH_MAX];
	if (made_path(staged, PRIVATE_FILE, path, f) < 0)
		return -1;
	struct private_db *db = private_open(home, PRIVATE_AS_STORED, f);
	const bool is_written = db && private_snapshot(db, path, f) == 0
				&& add_rows(path, rows, f) == 0;
	const int rc = is_written ? verify_file(path, out, f) : -1;
	private_close(db);
	return rc;
}

/* --- restoring --- */

int private_verify(const char *folder, struct private_counts *out, struct fault *f)
{
	char path[PATH_MAX];
	if (made_path(folder, PRIVATE_FILE, path, f) < 0)
		return -1;
	if (access(path, F_OK) == 0)
		return verify_file(path, out, f);
	struct private_db *db = private_open_memory(f);
	const bool is_good = db && upgrade_read_backup(db, folder, f) >= 0
			     && contents_count(db, out, f) == 0;
	private_close(db);
	return is_good ? 0 : -1;
}

/* The node's group shares bench/ and its subdirectories, whatever the umask. */
static int make_directory(const char *home, const char *name, struct made *made, struct fault *f)
{
	char path[PATH_MAX];
	if (made_path(home, name, path, f) < 0)
		return -1;
	if (access(path, F_OK) == 0)
		return 0;
	if (made_folder(made, path, f) < 0)
		return -1;
	if (!strncmp(name, PRIVATE_DIRECTORY, strlen(PRIVATE_DIRECTORY)) && chmod(path, 0770) < 0)
		return folder_fault(f, path, "cannot be created");
	return 0;
}

static int restore_old_files(const char *folder, const char *home, struct made *made,
			     struct fault *f)
{
	char from[PATH_MAX], to[PATH_MAX];
	for (const struct old_backup_file *old = old_backup_files; old->name; old++) {
		const mode_t mode = strcmp(old->directory, PRIVATE_DIRECTORY) ? 0600 : 0660;
		if (!home_has(folder, old->name))
			continue;
		if (made_path(folder, old->name, from, f) < 0
		    || made_path(home, old->path, to, f) < 0
		    || make_directory(home, old->directory, made, f) < 0
		    || made_copy(made, from, to, OLD_FILE_MAX, mode, f) < 0)
			return -1;
		/* Without this marker, trac waits until tracd has converted the file. */
		if (home_path(home, PRIVATE_CREATED, to))
			unlink(to);
	}
	return 0;
}

/* Copies the database of a backup next to the home's, under the name `to`. */
static int copy_database(const char *folder, const char *home, struct made *made, char to[PATH_MAX],
			 struct fault *f)
{
	char from[PATH_MAX];
	if (made_path(folder, PRIVATE_FILE, from, f) < 0
	    || made_path(home, PRIVATE_PATH ".new", to, f) < 0
	    || make_directory(home, PRIVATE_DIRECTORY, made, f) < 0)
		return -1;
	made_note(made, to);
	unlink(to); /* left by a crash */
	private_remove_side_files(to);
	struct private_db *db = private_open_file(from, f);
	int rc = db ? upgrade_private_copy(db, to, f) : -1;
	private_close(db);
	if (rc == 0 && chmod(to, 0660) < 0)
		rc = folder_fault(f, to, "cannot be created");
	return rc;
}

/* Moves the home's database and its side files to the directory of damaged files. */
static int move_aside(const char *home, struct made *made, char aside[PATH_MAX], struct fault *f)
{
	char name[80], path[2][PATH_MAX + 8];
	snprintf(name, sizeof name, COPIES_DAMAGED "/replaced-%lld.db", (long long)clock_now_ms());
	if (made_path(home, PRIVATE_PATH, path[0], f) < 0 || made_path(home, name, aside, f) < 0
	    || make_directory(home, COPIES_DAMAGED, made, f) < 0)
		return -1;
	private_disconnect();
	if (rename(path[0], aside) < 0)
		return folder_fault(f, aside, "cannot be created");
	for (const char *const *suffix = private_side_files; *suffix; suffix++) {
		snprintf(path[0], sizeof path[0], "%s/" PRIVATE_PATH "%s", home, *suffix);
		snprintf(path[1], sizeof path[1], "%s%s", aside, *suffix);
		rename(path[0], path[1]);
	}
	return 0;
}

static int install_database(const char *home, const char *copy, struct made *made, struct fault *f)
{
	char path[PATH_MAX], directory[PATH_MAX];
	if (made_path(home, PRIVATE_PATH, path, f) < 0
	    || made_path(home, PRIVATE_DIRECTORY, directory, f) < 0)
		return -1;
	private_disconnect();
	private_remove_side_files(path);
	if (rename(copy, path) < 0)
		return folder_fault(f, path,
				    "cannot rename the backup's temporary file to this path");
	made_note(made, path);
	return folder_sync_path(directory, f);
}

/* A database that cannot be read counts as used. */
static bool uses_database(const char *home)
{
	struct private_state state;
	struct fault ignored;
	if (!home_has(home, PRIVATE_PATH))
		return false;
	struct private_db *db = private_open(home, PRIVATE_AS_STORED, &ignored);
	const bool is_used = !db || contents_get_state(db, &state, &ignored) < 0 || state.changes;
	private_close(db);
	return is_used;
}

int private_restore(const char *folder, const char *home, struct made *made, struct fault *f)
{
	char path[PATH_MAX];
	struct private_held held;
	struct fault ignored;
	if (uses_database(home)) {
		if ((private_read_held(folder, &held, &ignored) < 0
		     || private_covers(home, &held, &ignored) < 0)
		    && home_path(home, PRIVATE_PATH, path))
			json_array_append_new(made->stayed, json_path(path));
		return 0;
	}
	/* A backup has both if an older version has written over it. */
	if (restore_old_files(folder, home, made, f) < 0)
		return -1;
	if (!home_has(folder, PRIVATE_FILE))
		return 1;
	if (copy_database(folder, home, made, path, f) < 0)
		return -1;
	return install_database(home, path, made, f) < 0 ? -1 : 1;
}

int private_replace(const char *folder, const char *home, struct made *made, char aside[PATH_MAX],
		    struct fault *f)
{
	char copy[PATH_MAX];
	const bool has_database = home_has(folder, PRIVATE_FILE);
	*aside = '\0';
	if (restore_old_files(folder, home, made, f) < 0
	    || (has_database && copy_database(folder, home, made, copy, f) < 0))
		return -1;
	if (uses_database(home) && move_aside(home, made, aside, f) < 0)
		return -1;
	return has_database ? install_database(home, copy, made, f) : 0;
}

/* --- older backups --- */

int private_read_held(const char *folder, struct private_held *out, struct fault *f)
{
	char path[PATH_MAX];
	const bool has_database = home_has(folder, PRIVATE_FILE);
	*out = (struct private_held){ .has_old_files = !has_database
						       && home_has(folder, ARCHIVE_FILE) };
	for (const struct old_backup_file *old = old_backup_files; old->name; old++)
		out->has_old_files |= has_data(folder, old->name);
	if (!has_database)
		return 0;
	if (made_path(folder, PRIVATE_FILE, path, f) < 0)
		return -1;
	struct private_db *db = private_open_file(path, f);
	const int rc = db ? contents_get_state(db, &out->state, f) : -1;
	private_close(db);
	return rc < 0 ? explain_damage(path, f) : 0;
}

/* Old files have no history. They are covered if the home has migrated its own files without
 * damage, and these were a later state of the same files. Returns 1, 0 or -1. */
static int covers_old_files(const char *home, struct private_db *db, const struct private_held *old,
			    struct fault *f)
{
	int64_t is_migrated;
	uint64_t restored;
	if (fact_get_number(db, FACT_MIGRATED, &is_migrated, f) < 0)
		return -1;
	if (!is_migrated)
		return 0;
	return saved_restored_entries(home, &restored) ? old->own_entries <= restored
						       : old->is_of_home;
}

int private_covers(const char *home, const struct private_held *old, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_AS_STORED, f);
	int rc = db ? contents_descend_from(db, &old->state, f) : -1;
	if (rc > 0 && old->has_old_files)
		rc = covers_old_files(home, db, old, f);
	private_close(db);
	if (rc == 0)
		fault_set(
			f, FAULT_REFUSED,
			"the backup holds private data (such as names and notes) that are missing "
			"from this node. Restore these data with trac restore --private DIR, or "
			"delete the backup if you no longer need it");
	return rc > 0 ? 0 : -1;
}

int private_covers_folder(const char *home, const struct verifier *own, const char *folder,
			  struct fault *f)
{
	char file[PATH_MAX], store[PATH_MAX];
	struct private_held old;
	struct backup_weight weight;
	if (private_read_held(folder, &old, f) < 0 || made_path(folder, "data.mdb", file, f) < 0
	    || made_path(home, "store", store, f) < 0)
		return -1;
	if (old.has_old_files && access(file, F_OK) == 0) {
		if (store_backup_weigh(own, file, &weight, f) < 0)
			return -1;
		old.own_entries = weight.own_entries;
		old.is_of_home = store_backup_is_of(store, file);
	}
	return private_covers(home, &old, f);
}

/* --- output --- */

json_t *private_json(const struct private_counts *counts)
{
	return json_pack("{s:I, s:I, s:I, s:I, s:I}", "people", (json_int_t)counts->people,
			 "recipients", (json_int_t)counts->recipients, "notes",
			 (json_int_t)counts->notes, "texts", (json_int_t)counts->texts, "actions",
			 (json_int_t)counts->actions);
}

void private_print(const struct context *c, const struct private_counts *counts)
{
	char n[6][NUMBER_TEXT];
	fprintf(c->out,
		_("private database: people: %s; recipients: %s; notes: %s; lot names and other "
		  "free text: %s; operations on devices: %s\n"),
		number_text((uint64_t)counts->people, c->french, n[0]),
		number_text((uint64_t)counts->recipients, c->french, n[1]),
		number_text((uint64_t)counts->notes, c->french, n[2]),
		number_text((uint64_t)counts->texts, c->french, n[3]),
		number_text((uint64_t)counts->actions, c->french, n[4]));
	fprintf(c->out, _("items waiting for review: %s\n"),
		number_text((uint64_t)counts->review, c->french, n[5]));
}
