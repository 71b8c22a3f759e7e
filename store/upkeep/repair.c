/* Repairs a store: copies from the damaged store, or from what was salvaged, into a new one. */
#include "store/upkeep/repair.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/db/identity.h"
#include "store/db/place.h"
#include "store/db/progress.h"
#include "store/files/folder.h"
#include "store/files/owner.h"
#include "store/log/followed.h"
#include "store/upkeep/aside.h"
#include "store/upkeep/check.h"
#include "store/upkeep/checker.h"
#include "store/upkeep/repair_internal.h"

/* Folders of a repair, inside the folder of the store. */
#define NEW "repair"
#define SALVAGED "repair/salvaged"
#define OLD_MAX 10000
/* Number of rows copied in one transaction. */
#define STEP 1000

void repair_tell(struct repairing *p, const char *fmt, ...)
{
	struct fault f;
	va_list args;
	va_start(args, fmt);
	check_fault(&f, fmt, args);
	va_end(args);
	p->r->tell(p->r->ctx, &f);
}

bool repair_copies(enum table table)
{
	/* a table that is not listed here is copied, because it cannot be rebuilt */
	static const bool built[TABLE_COUNT] = {
		[TABLE_META] = true, [TABLE_LOGS] = true, [TABLE_RUNS] = true,
		[TABLE_ENTRIES] = true, [TABLE_TREE] = true, [TABLE_HEADS] = true,
	};
	return !built[table] && !table_is_derived(table);
}

bool repair_keeps_meta(struct span key)
{
	/* progress is not copied, and the format is that of the new store */
	return key.size == 4 && (key.data[0] == 'q' || !memcmp(key.data, "uuid", 4) ||
				 !memcmp(key.data, "salt", 4));
}

/* --- folders --- */

static bool path_of(const struct repair *r, const char *name, char out[PATH_MAX])
{
	return snprintf(out, PATH_MAX, "%s/%s", r->store, name) < PATH_MAX;
}

/* Removes the folders of this and of earlier repairs. */
static void folders_remove(const struct repair *r)
{
	static const char *const file[] = { "data.mdb", "lock.mdb", "writer.lock" };
	static const char *const folder[] = { SALVAGED, NEW };
	char path[PATH_MAX], name[64];
	for (size_t i = 0; i < 2; i++) {
		for (size_t k = 0; k < 3; k++) {
			snprintf(name, sizeof name, "%s/%s", folder[i], file[k]);
			if (path_of(r, name, path))
				unlink(path);
		}
		if (path_of(r, folder[i], path))
			rmdir(path);
	}
}

static int folder_make(const struct repair *r, const char *name, char path[PATH_MAX],
		       struct fault *f)
{
	if (!path_of(r, name, path))
		return fault_set(f, FAULT_CONFIG, "%.100s...: the path is too long", r->store);
	return mkdir(path, 0700) == 0 || errno == EEXIST ? 0 : folder_fault(f, path,
		"cannot create this directory");
}

int repair_lock_store(const char *store, struct fault *f)
{
	char lock[PATH_MAX + sizeof "/writer.lock"];
	struct owner was;
	const int folder = open(store, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (folder < 0)
		return folder_fault(f, store, "cannot open this directory");
	snprintf(lock, sizeof lock, "%s/writer.lock", store);
	owner_enter(&was, lock);
	const int fd = writer_lock(folder, store, f);
	owner_leave(&was);
	close(folder);
	return fd;
}

/* Finds the first free name for the damaged file in aside/. */
static int old_name(struct repairing *p)
{
	char path[PATH_MAX];
	if (folder_make(p->r, "aside", path, p->f))
		return -1;
	p->aside_fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC | O_NOFOLLOW);
	if (p->aside_fd < 0)
		return folder_fault(p->f, path, "cannot open this directory");
	for (unsigned i = 1; i < OLD_MAX; i++) {
		snprintf(p->r->old, sizeof p->r->old, p->r->shrink ? SHRUNK_PREFIX "%u.mdb"
			 : "data-%u.mdb", i);
		if (faccessat(p->aside_fd, p->r->old, F_OK, AT_SYMLINK_NOFOLLOW))
			return 0;
	}
	return fault_set(p->f, FAULT_FULL, "%s holds %d files, which is the limit: remove old "
					   "files", path, OLD_MAX);
}

/* --- rows that are copied unchanged --- */

static int is_signed(void *ctx, const char *origin, struct span note, struct fault *f)
{
	const struct repairing *p = ctx;
	return p->keys ? check_keys_signed(p->keys, origin, note, f) : 0;
}

static void tell_dropped(struct repairing *p, enum table table, struct fault *why)
{
	struct fault next;
	if (table == TABLE_EVIDENCE)
		fault_set(&next, FAULT_UNPROVED, "the repair discards this damaged record, which "
						 "was evidence of a fork (two conflicting versions "
						 "of a log). Peers will send the evidence again");
	else
		fault_set(&next, FAULT_UNPROVED, "the repair discards the damaged cosignature, so "
						 "this hub forgets which version of the log it "
						 "signed. Unless the hub has a copy of the log, it "
						 "could later sign a conflicting version. Give the "
						 "hub a new key (cosign.key): have it revoked, "
						 "then admitted under another name");
	check_join(why, &next);
	p->r->tell(p->r->ctx, why);
}

/* Checks a row that no other data can restore. It uses its own transaction, because a bad row makes
 * the transaction fail. */
static bool is_good(struct repairing *p, enum table table, struct span key, struct span value)
{
	const struct check_report report = { .is_signed = is_signed, .ctx = p };
	check_row *row = table == TABLE_COSIGNED ? check_cosigned_row :
		table == TABLE_EVIDENCE ? check_evidence_row : NULL;
	struct txn *t = row ? txn_begin(p->from, false, p->f) : NULL;
	struct fault why;
	bool good = !row || (t && row(&report, t, key, value, &why) == 0);
	txn_abort(t);
	if (!good && t)
		tell_dropped(p, table, &why);
	return good;
}

static int copy_rows(struct repairing *p, enum table table)
{
	struct span key, value;
	unsigned rows = 0;
	struct walk w;
	struct txn *from = txn_begin(p->from, false, p->f), *to = NULL;
	if (!from)
		return -1;
	walk_begin(&w, from, table, (struct span){ NULL, 0 });
	int rc = 0;
	while (!rc && walk_next(&w, &key, &value)) {
		if (!is_good(p, table, key, value))
			continue;
		if (!to)
			to = txn_begin(p->to, true, p->f);
		rc = to ? 0 : -1;
		if (!rc)
			txn_put(to, table, key, value);
		if (!rc && ++rows % STEP == 0) {
			rc = txn_commit(to, p->f);
			to = NULL;
		}
	}
	walk_end(&w);
	if (to && txn_commit(to, p->f))
		rc = -1;
	txn_abort(from);
	return rc;
}

/* Creates the new store with the id and salt of the old one. It is opened twice, because they are
 * read when a store is opened. */
static int new_open(struct repairing *p, const char *path)
{
	struct identity of;
	struct txn *t;
	memcpy(of.uuid, store_uuid(p->from), STORE_UUID_SIZE);
	memcpy(of.salt, store_salt(p->from), STORE_SALT_SIZE);
	p->to = store_open(path, STORE_WRITE, p->f);
	t = p->to ? txn_begin(p->to, true, p->f) : NULL;
	if (!t)
		return -1;
	identity_write(t, &of);
	/* The journal stays, and the next start replays what the old store lacked. */
	struct txn *old = txn_begin(p->from, false, &(struct fault){ 0 });
	uint64_t sequence;
	if (old && identity_read_journal(old, &sequence))
		identity_note_journal(t, sequence);
	if (old && identity_read_saved(old, &sequence))
		identity_note_saved(t, sequence);
	txn_abort(old);
	if (txn_commit(t, p->f))
		return -1;
	store_close(p->to);
	p->to = store_open(path, STORE_WRITE, p->f);
	return p->to ? 0 : -1;
}

/* Copies the mark that the own log is in doubt. If its log is uncertain, it is still that of the
 * own log, because no other log can have it. */
static int copy_doubt(struct repairing *p)
{
	static const uint8_t prefix = 'q';
	struct txn *from = txn_begin(p->from, false, p->f), *to = NULL;
	struct span key, value;
	struct walk w;
	if (!from)
		return -1;
	walk_begin(&w, from, TABLE_META, (struct span){ &prefix, 1 });
	bool doubt = walk_next(&w, &key, &value);
	walk_end(&w);
	txn_abort(from);
	if (!doubt || !p->r->own)
		return 0;
	to = txn_begin(p->to, true, p->f);
	if (!to)
		return -1;
	aside_set_doubt(to, aside_open(to, p->r->own->name), true);
	return txn_commit(to, p->f);
}

/* Copies which logs are followed, and how far the own one was searched: the logs keep their
 * numbers. */
static int copy_followed(struct repairing *p)
{
	struct txn *from = txn_begin(p->from, false, p->f), *to = NULL;
	if (from)
		to = txn_begin(p->to, true, p->f);
	for (uint32_t log = 1, last = to ? log_last(from) : 0; log <= last; log++) {
		if (followed_is_lent(from, log)) {
			if (!p->r->shrink || !spare_is(from, log, p->r->now_ms))
				followed_lend(to, log);
		} else if (followed_has(from, log)) {
			followed_set(to, log, true);
		}
		if (followed_reached(from, log))
			followed_set_reached(to, log, followed_reached(from, log));
	}
	txn_abort(from);
	return to ? txn_commit(to, p->f) : -1;
}

static int copy_logs(struct repairing *p)
{
	struct txn *t = txn_begin(p->from, false, p->f);
	if (!t)
		return -1;
	uint32_t last = log_last(t);
	txn_abort(t);
	for (uint32_t log = 1; log <= last; log++) {
		if (repair_log_make(p, log))
			return -1;
	}
	for (uint32_t log = 1; log <= last; log++) {
		if (repair_log(p, log))
			return -1;
	}
	txn_abort(p->t);
	p->t = NULL;
	if (copy_doubt(p) || copy_followed(p))
		return -1;
	for (int i = 0; i < TABLE_COUNT; i++) {
		if (repair_copies((enum table)i) && copy_rows(p, (enum table)i))
			return -1;
	}
	return 0;
}

static void tell_difference(void *ctx, const struct fault *difference)
{
	const struct repairing *p = ctx;
	p->r->tell(p->r->ctx, difference);
}

static int check_store(struct repairing *p, struct store *s, bool tell, uint64_t *bad)
{
	struct check_report report = {
		.tell = tell ? tell_difference : NULL, .is_signed = is_signed, .ctx = p,
	};
	int rc = store_check(s, &report, p->f);
	*bad = report.bad;
	return rc;
}

/* Builds the new store and checks it completely. With any difference it is not used. */
static int build(struct repairing *p)
{
	char path[PATH_MAX];
	uint64_t bad;
	if (folder_make(p->r, NEW, path, p->f) || new_open(p, path) || copy_logs(p))
		return -1;
	if (p->r->confirmed && store_rebuild(p->to, p->f))
		return -1;
	if (check_store(p, p->to, false, &bad))
		return -1;
	if (bad == 0)
		return 0;
	return fault_set(p->f, FAULT_BUG, "the repaired database still has %llu problems and was "
			 "not put in place", (unsigned long long)bad);
}

/* --- source of the repair --- */

static bool rows_are_read(struct repairing *p)
{
	struct txn *t = txn_begin(p->from, false, p->f);
	char origin[ORIGIN_MAX + 1];
	bool good = t != NULL;
	for (uint32_t log = 1, last = t ? log_last(t) : 0; good && log <= last; log++)
		good = log_origin(t, log, origin) && log_find(t, origin) == log;
	txn_abort(t);
	return good;
}

/* Checks whether LMDB can read the file safely. 1: yes, 0: no, -1: other error, see fault. */
static int open_doubted(struct repairing *p)
{
	p->from = store_open(p->r->store, STORE_DOUBTED, p->f);
	if (p->from && rows_are_read(p))
		return 1;
	if (p->from) {
		p->r->bad++;
		repair_tell(p, FAULT_WORDS("the rows of a log are damaged"));
		store_close(p->from);
		p->from = NULL;
		return 0;
	}
	if (p->f->code != FAULT_UNPROVED && p->f->code != FAULT_IO)
		return -1;
	p->r->bad++;
	p->r->tell(p->r->ctx, p->f);
	return 0;
}

static int open_salvaged(struct repairing *p)
{
	char path[PATH_MAX], file[PATH_MAX];
	p->salvaged = true;
	if (folder_make(p->r, NEW, path, p->f) || folder_make(p->r, SALVAGED, path, p->f))
		return -1;
	if (!path_of(p->r, "data.mdb", file) || repair_salvage(file, path, p->f))
		return -1;
	p->from = store_open(path, STORE_READ_ONLY, p->f);
	return p->from ? 0 : -1;
}

/* Opens the source. Returns 0 when it is open; p->r->bad is the number of differences found. */
static int open_source(struct repairing *p)
{
	int trusted = open_doubted(p);
	uint64_t bad;
	if (trusted < 0 || (trusted == 0 && open_salvaged(p)))
		return -1;
	if (p->r->authority) {
		p->keys = check_keys_create(p->from, p->r->authority, p->r->own, p->f);
		if (!p->keys)
			return -1;
	}
	/* a salvaged store lacks its derived tables, which is not additional damage */
	if (trusted == 0)
		return 0;
	if (check_store(p, p->from, true, &bad))
		return p->f->code == FAULT_LIMIT ? -1 : (p->r->bad++, 0);
	p->r->bad += bad;
	return 0;
}

/* --- comparing sizes --- */

static int count_entries(struct store *s, uint64_t *out, struct fault *f)
{
	struct txn *t = txn_begin(s, false, f);
	if (!t)
		return -1;
	*out = 0;
	for (uint32_t log = 1, last = log_last(t); log <= last; log++)
		*out += log_size(t, log);
	txn_abort(t);
	return 0;
}

/* Refuses an empty result: somebody may be able to save more from the damaged store. */
static int weigh(struct repairing *p)
{
	struct repair *r = p->r;
	if (count_entries(p->from, &r->held, p->f) || count_entries(p->to, &r->holds, p->f))
		return -1;
	r->holds -= p->written;
	if (r->holds == 0 && (r->held > 0 || p->salvaged))
		return fault_set(p->f, FAULT_REFUSED,
			"nothing can be recovered from %s/data.mdb, which was left unchanged. Move "
			"that file to another directory. Then restore a backup with trac restore "
			"--from, or start tracd so that its peers send their copies of the logs",
			r->store);
	if (r->lost && r->missing_backup) {
		*p->f = *r->missing_backup;
		return -1;
	}
	if ((r->holds >= r->held && !r->lost) || !r->confirmed || !r->may_shrink ||
	    r->may_shrink(r->ctx, r))
		return 0;
	return fault_set(p->f, FAULT_REFUSED, "the repair was not confirmed, so nothing was "
					      "changed");
}

/* --- replacing the store --- */

/* Replaces data.mdb. The old file gets its second name first, so that a data.mdb exists at every
 * moment. */
static int swap(struct repairing *p)
{
	char old[PATH_MAX], new[PATH_MAX], lock[PATH_MAX];
	if (!path_of(p->r, "data.mdb", old) || !path_of(p->r, NEW "/data.mdb", new) ||
	    !path_of(p->r, "lock.mdb", lock))
		return fault_set(p->f, FAULT_CONFIG, "%.100s...: the path is too long", p->r->store);
	if (linkat(AT_FDCWD, old, p->aside_fd, p->r->old, 0))
		return folder_fault(p->f, old, "cannot keep a backup of this file in the directory "
			"store/aside/ before replacing it");
	if (p->r->shrink && utimensat(p->aside_fd, p->r->old, NULL, AT_SYMLINK_NOFOLLOW))
		return folder_fault(p->f, old, "cannot keep a backup of this file in the directory "
			"store/aside/ before replacing it");
	if (fsync(p->aside_fd))
		return folder_fault(p->f, p->r->store, "cannot flush the directory aside/ to disk");
	if (rename(new, old))
		return folder_fault(p->f, old, "cannot replace this file");
	/* it belongs to the old file: readers must not get that file's last transaction id */
	unlink(lock);
	return folder_sync_path(p->r->store, p->f);
}

static bool has_spare(const struct repairing *p)
{
	struct txn *t = txn_begin(p->from, false, p->f);
	bool any = false;
	for (uint32_t log = 1; t && !any && log <= log_last(t); log++)
		any = spare_is(t, log, p->r->now_ms);
	txn_abort(t);
	return any;
}

static int repair(struct repairing *p)
{
	int rc = open_source(p);
	if (rc || (p->r->bad == 0 && !p->r->shrink))
		return rc;
	if (p->r->bad > 0 && p->r->shrink)
		return fault_set(p->f, FAULT_UNPROVED, "database %s is damaged. Run 'trac store "
				 "check' for details, and 'trac store repair' to repair it first",
				 p->r->store);
	if (p->r->shrink && !has_spare(p))
		return 0;
	if (p->r->confirmed && old_name(p))
		return -1;
	rc = build(p);
	if (!rc)
		rc = weigh(p);
	store_close(p->to);
	p->to = NULL;
	return rc || !p->r->confirmed ? rc : swap(p);
}

static int repair_here(struct repair *r, struct fault *f)
{
	struct repairing p = { .r = r, .aside_fd = -1, .f = f };
	int lock = repair_lock_store(r->store, f);
	if (lock < 0)
		return -1;
	folders_remove(r);
	p.backup = r->backup ? txn_begin(r->backup, false, f) : NULL;
	int rc = repair(&p);
	txn_abort(p.backup);
	txn_abort(p.t);
	check_keys_destroy(p.keys);
	store_close(p.from);
	store_close(p.to);
	folders_remove(r);
	if (p.aside_fd >= 0)
		close(p.aside_fd);
	close(lock);
	return rc;
}

int store_repair(struct repair *r, struct fault *f)
{
	char inside[PATH_MAX];
	struct owner was;
	r->bad = r->held = r->holds = r->kept = r->fetched = r->aside = r->lost = r->spared = 0;
	r->from_backup = r->suspended = 0;
	*r->old = '\0';
	if (!path_of(r, "data.mdb", inside))
		return fault_set(f, FAULT_CONFIG, "%.100s...: the path is too long", r->store);
	owner_enter(&was, inside);
	int rc = repair_here(r, f);
	owner_leave(&was);
	return rc;
}
