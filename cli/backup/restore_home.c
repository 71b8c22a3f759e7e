/* Begins, repeats and commits the changes of a restore. */
#include "cli/backup/restore_home.h"

#include <string.h>
#include <unistd.h>

#include "cli/backup/restore_keys.h"
#include "cli/core/home/home.h"
#include "cli/core/output/files.h"
#include "store/files/folder.h"
#include "store/home/saved.h"
#include "store/private/db.h"

#define MARKER_BYTES_MAX 1024
#define STORE_DATA "store/data.mdb"

/* A restore keeps these if they exist, so a repetition must not find those of the first attempt. */
static const char *const kept_if_present[] = {
	STORE_DATA,
	"tracd.conf",
	"authority.vkey",
	"keys",
	"private",
	(PRIVATE_PATH),
	(PRIVATE_PATH "-wal"),
	(PRIVATE_PATH "-shm"),
	(PRIVATE_PATH "-journal"),
};
#define KEPT_COUNT (sizeof kept_if_present / sizeof *kept_if_present)

static bool is_listed(struct span rest, const char *name)
{
	for (struct span line; span_take_line(&rest, &line);) {
		if (line.size == strlen(name) && !memcmp(line.data, name, line.size))
			return true;
	}
	return false;
}

/* Returns the home to its state before an interrupted restore, which had no store. */
static int undo_interrupted(const char *home, struct fault *f)
{
	char marker[PATH_MAX], path[PATH_MAX];
	struct buffer list;
	if (!made_size(home, RESTORE_UNFINISHED))
		return 0;
	buffer_init(&list, MARKER_BYTES_MAX);
	int rc = made_path(home, RESTORE_UNFINISHED, marker, f) < 0 ? -1
								    : file_read(marker, &list, f);
	for (size_t i = 0; rc == 0 && i < KEPT_COUNT; i++) {
		if (is_listed((struct span){ list.data, list.used }, kept_if_present[i])
		    && home_path(home, kept_if_present[i], path))
			staging_remove_tree(path);
	}
	buffer_clear(&list);
	return rc;
}

static int lock_home(struct restore_home *h, const char *path, struct fault *f)
{
	*h = (struct restore_home){ .path = path, .made = { .stayed = json_array() }, .lock = -1 };
	if (made_folder(&h->made, path, f) < 0)
		return -1;
	h->lock = made_lock(path, f);
	return h->lock < 0 ? -1 : 0;
}

int restore_home_open(struct restore_home *h, const char *path, struct fault *f)
{
	if (lock_home(h, path, f) < 0 || undo_interrupted(path, f) < 0)
		return -1;
	h->has_beneficiaries = home_has(path, "private");
	if (!home_has(path, STORE_DATA))
		return 0;
	return fault_set(f, FAULT_REFUSED,
			 "%s/" STORE_DATA " already exists, and a database is never overwritten. "
			 "Restore into an empty directory",
			 path);
}

int restore_home_open_private(struct restore_home *h, const char *path, struct fault *f)
{
	if (lock_home(h, path, f) < 0)
		return -1;
	return made_size(path, RESTORE_UNFINISHED) ? saved_refuse_unfinished(path, f) : 0;
}

/* The marker is the first file to be noted, so it is the last to be undone. That of an earlier
 * attempt is not noted, and stays after a failure. */
int restore_home_begin(struct restore_home *h, struct fault *f)
{
	char path[PATH_MAX];
	struct buffer list;
	if (made_path(h->path, RESTORE_UNFINISHED, path, f) < 0)
		return -1;
	if (access(path, F_OK) < 0)
		made_note(&h->made, path);
	buffer_init(&list, MARKER_BYTES_MAX);
	for (size_t i = 0; !home_has(h->path, STORE_DATA) && i < KEPT_COUNT; i++) {
		if (!home_has(h->path, kept_if_present[i]))
			write_format(&list, "%s\n", kept_if_present[i]);
	}
	const int rc = made_replace(path, (struct span){ list.data, list.used }, f);
	buffer_clear(&list);
	return rc;
}

/* The keys of beneficiaries are restored only if the home has none at all, because some may have
 * been deleted on request since. */
int restore_home_keys(struct restore_home *h, const struct opened *o, struct fault *f)
{
	const char *staged = o->staging.path;
	char store[PATH_MAX];
	if (made_path(h->path, "store", store, f) < 0 || made_folder(&h->made, store, f) < 0
	    || restore_keys_merge(staged, h->path, &h->made, f) < 0)
		return -1;
	if (!made_exists(h->path, "keys/sign.key"))
		return fault_set(
			f, FAULT_USAGE,
			"%s/keys/sign.key is missing, and this backup contains no keys. Use "
			"--keys with a keys.sealed file, or with a directory that holds "
			"copies of the keys",
			h->path);
	return h->has_beneficiaries ? 0 : restore_beneficiaries(staged, h->path, &h->made, f);
}

static int write_note(struct restore_home *h, const char *name, const char *text, struct fault *f)
{
	char path[PATH_MAX];
	if (made_path(h->path, name, path, f) < 0)
		return -1;
	unlink(path);
	return made_file(&h->made, path, (struct span){ (const uint8_t *)text, strlen(text) }, 0640,
			 f);
}

int restore_home_mark(struct restore_home *h, struct fault *f)
{
	return home_has(h->path, "restored") ? 0 : write_note(h, "restored", "from a backup\n", f);
}

int restore_home_note_entries(struct restore_home *h, uint64_t entries, struct fault *f)
{
	char text[32];
	snprintf(text, sizeof text, "%llu\n", (unsigned long long)entries);
	if (write_note(h, RESTORED_ENTRIES, text, f) < 0)
		return -1;
	return write_note(h, RESTORED_UNCOUNTED, "", f);
}

int restore_home_commit(struct restore_home *h, const struct opened *o, struct fault *f)
{
	char marker[PATH_MAX];
	/* The home may have kept a newer code, which then stays unconfirmed. */
	if (o->is_code_typed)
		recovery_confirm(h->path, &o->code, &(struct fault){ 0 });
	if (made_path(h->path, RESTORE_UNFINISHED, marker, f) < 0)
		return -1;
	if (syncfs(h->lock) < 0 || unlink(marker) < 0)
		return folder_fault(f, h->path, "cannot be flushed to disk");
	made_keep(&h->made);
	return folder_sync(h->lock, h->path, f);
}

void restore_home_close(struct restore_home *h)
{
	made_undo(&h->made);
	json_decref(h->made.stayed);
	if (h->lock >= 0)
		close(h->lock);
}
