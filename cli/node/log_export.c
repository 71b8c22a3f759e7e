/* trac log export: writes logs as static files for any web server. */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "cli/core/logs/logs.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "cli/terminal/verb.h"
#include "proto/tree/tile.h"
#include "store/log/branch.h"
#include "store/log/emptied.h"

#define NEW ".new"

struct export {
	struct context *c;
	struct held held;
	const char *dir;               /* as given */
	char root[PATH_MAX];           /* dir/<origin> of the current log */
	int folder;                    /* descriptor of root; locked */
	struct held_log log;
	struct buffer bytes;
	struct progress progress;
	json_t *told;
	uint64_t before;               /* size of the log at the last export */
	uint64_t written, kept;        /* tiles of this log */
	uint64_t done;
};

/* --- files --- */

static int too_long(const char *path, struct fault *f)
{
	return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", path);
}

static int below(const struct export *e, const char *name, char out[PATH_MAX], struct fault *f)
{
	return snprintf(out, PATH_MAX, "%s/%s", e->root, name) < PATH_MAX ? 0
		: too_long(e->root, f);
}

/* Creates the missing folders of path, after its first `from` bytes. */
static int make_folders(const char *path, size_t from, struct fault *f)
{
	char folder[PATH_MAX];
	snprintf(folder, sizeof folder, "%s", path);
	for (char *at = strchr(folder + from, '/'); at; at = strchr(at + 1, '/')) {
		*at = '\0';
		if (*folder && mkdir(folder, 0755) < 0 && errno != EEXIST)
			return fault_set(f, FAULT_IO, "%s: cannot be created: %s", folder,
					 strerror(errno));
		*at = '/';
	}
	return 0;
}

/* Writes a tile without a sync; one syncfs() before the checkpoint is written covers all. */
static int put_tile(struct export *e, const char *path, struct fault *f)
{
	char temporary[PATH_MAX];
	if (below(e, NEW, temporary, f) < 0 || make_folders(path, strlen(e->root), f) < 0)
		return -1;
	return file_write_unsynced(temporary, path, (struct span){ e->bytes.data, e->bytes.used },
				   0644, f);
}

/* Deletes the partial versions of the full tile at path that have fewer than `width` items. The
 * tiled log format allows this once the full tile exists. */
static void drop_partials(const char *path, unsigned width)
{
	char folder[PATH_MAX];
	DIR *d;
	if (snprintf(folder, sizeof folder, "%s.p", path) >= PATH_MAX || !(d = opendir(folder)))
		return;
	for (struct dirent *one; (one = readdir(d));) {
		if (one->d_name[0] >= '1' && one->d_name[0] <= '9'
		    && strtoul(one->d_name, NULL, 10) < width)
			unlinkat(dirfd(d), one->d_name, 0);
	}
	closedir(d);
	rmdir(folder);
}

/* --- one log --- */

static int fill_tile(struct export *e, const struct tile *t, struct fault *f)
{
	struct held_source source = { txn_begin(e->held.store, false, f), e->log.log };
	struct tree_reader reader;
	struct log_tree tree;
	unsigned at = 0;
	if (!source.txn)
		return -1;
	buffer_reset(&e->bytes);
	log_tree(&tree, &reader, source.txn, e->log.log);
	int rc = t->entries ? tile_entries(t, &at, held_entry, &source, &e->bytes)
		: tile_hashes(t, &reader, &e->bytes);
	txn_abort(source.txn);
	return rc == 0 ? 0 : fault_set(f, FAULT_IO, "the database lacks part of the signed log %s. "
						    "Run trac store check", e->log.head.origin);
}

/*
 * Whether the tile was exported before. Tiles never change, so one of the right
 * size stays as it is. Only tiles covered by the exported checkpoint count: others
 * were not synced and may be empty after a crash, or belong to another log.
 */
static bool is_there(const struct export *e, const char *path, const struct tile *t)
{
	struct stat s;
	if (!tile_exists(t, e->before) || stat(path, &s) < 0 || !S_ISREG(s.st_mode))
		return false;
	return t->entries ? s.st_size > 0 : s.st_size == (off_t)t->width * HASH_SIZE;
}

/* A bundle in which an entry was emptied has another name, and its older files go. */
static int find_gaps(struct export *e, struct tile *t, struct fault *f)
{
	char name[TILE_PATH_MAX], path[PATH_MAX];
	struct txn *txn = txn_begin(e->held.store, false, f);
	const uint64_t first = t->number * TILE_WIDTH;
	struct tile old = *t;
	if (!txn)
		return -1;
	t->kept = emptied_among(txn, e->log.log, first, first + t->width);
	txn_abort(txn);
	if (!t->kept)
		return 0;
	old.width = TILE_WIDTH;
	tile_path(&old, name);
	if (below(e, name, path, f) < 0)
		return -1;
	drop_partials(path, TILE_WIDTH);
	return unlink(path) == 0 || errno == ENOENT ? 0 :
	       fault_set(f, FAULT_IO, "%s: cannot be removed: %s", path, strerror(errno));
}

static bool file_equals(const char *path, struct span bytes)
{
	struct fault ignored;
	struct buffer old;
	buffer_init(&old, TILE_BYTES_MAX);
	const bool equals = file_read(path, &old, &ignored) == 0
			    && span_equal((struct span){ old.data, old.used }, bytes);
	buffer_clear(&old);
	return equals;
}

/* Unlike other tiles, one with tombstones changes with each further redaction. Its earlier
 * versions, including narrower ones, may contain the redacted entry. */
static int export_redacted(struct export *e, struct tile t, const char *path, struct fault *f)
{
	char name[TILE_PATH_MAX], full_path[PATH_MAX];
	const unsigned width = t.width;
	if (fill_tile(e, &t, f) < 0)
		return -1;
	const bool is_current = file_equals(path, (struct span){ e->bytes.data, e->bytes.used });
	if (!is_current && put_tile(e, path, f) < 0)
		return -1;
	e->kept += is_current;
	e->written += !is_current;
	t.width = TILE_WIDTH;
	tile_path(&t, name);
	if (below(e, name, full_path, f) < 0)
		return -1;
	drop_partials(full_path, width);
	return 0;
}

static int export_tile(struct export *e, unsigned level, bool entries, uint64_t i, struct fault *f)
{
	char name[TILE_PATH_MAX], path[PATH_MAX];
	struct tile t;
	tile_at(level, entries, i, e->log.head.size, &t);
	if (entries && find_gaps(e, &t, f) < 0)
		return -1;
	tile_path(&t, name);
	if (below(e, name, path, f) < 0)
		return -1;
	progress_update(&e->progress, 0, 0, ++e->done);
	if (t.kept)
		return export_redacted(e, t, path, f);
	if (is_there(e, path, &t)) {
		e->kept++;
		return 0;
	}
	if (fill_tile(e, &t, f) < 0 || put_tile(e, path, f) < 0)
		return -1;
	e->written++;
	if (t.width == TILE_WIDTH)
		drop_partials(path, TILE_WIDTH);
	return 0;
}

static int export_tiles(struct export *e, struct fault *f)
{
	const uint64_t size = e->log.head.size;
	uint64_t count;
	for (unsigned level = 0; (count = tile_count(level, size)) > 0; level++) {
		for (uint64_t i = 0; i < count; i++) {
			if (export_tile(e, level, false, i, f) < 0 ||
			    (level == 0 && export_tile(e, 0, true, i, f) < 0))
				return -1;
		}
	}
	return 0;
}

static int another(const struct export *e, const char *why, struct fault *f)
{
	return fault_set(f, FAULT_INPUT, "%s holds an earlier export that does not match this log: "
					 "%s. Choose another directory", e->root, why);
}

/* Checks that the log exported earlier is a prefix of this one, and sets e->before to its size. */
static int check_continues(struct export *e, struct fault *f)
{
	char path[PATH_MAX], origin[ORIGIN_MAX + 1];
	struct buffer old;
	struct note note;
	struct checkpoint c;
	struct tree_reader reader;
	struct log_tree tree;
	struct hash root;
	int rc;
	e->before = 0;
	if (below(e, "checkpoint", path, f) < 0)
		return -1;
	if (access(path, F_OK) < 0)
		return 0;
	buffer_init(&old, NOTE_BYTES_MAX);
	rc = file_read(path, &old, f);
	if (rc == 0 && (note_parse(&note, (struct span){ old.data, old.used }, f) < 0 ||
			checkpoint_parse(&c, note.text, f) < 0))
		rc = fault_prefix(f, "%s", path);
	buffer_clear(&old);
	if (rc < 0)
		return -1;
	/* the other branch of a forked log is exported under the name of the log */
	branch_main(e->log.head.origin, origin);
	if (strcmp(c.origin, origin) != 0)
		return another(e, FAULT_WORDS("the earlier export is of a different log"), f);
	if (c.size > e->log.head.size)
		return another(e, FAULT_WORDS("the earlier export has more entries than this "
					      "node's copy of the log"), f);
	struct txn *t = txn_begin(e->held.store, false, f);
	if (!t)
		return -1;
	log_tree(&tree, &reader, t, e->log.log);
	rc = tree_root(&reader, c.size, &root);
	txn_abort(t);
	if (rc < 0)
		return fault_set(f, FAULT_IO, "cannot read the Merkle tree of the log %s. Run trac "
					      "store check",
				 e->log.head.origin);
	if (!hash_equal(&root, &c.root))
		return another(e, FAULT_WORDS("the entries differ"), f);
	e->before = c.size;
	return 0;
}

/* Writes the checkpoint last, so that everything it covers exists. */
static int export_head(struct export *e, struct fault *f)
{
	char path[PATH_MAX], vkey[VKEY_TEXT_MAX];
	if (syncfs(e->folder) < 0)
		return fault_set(f, FAULT_IO, "%s: cannot be flushed to disk: %s",
					      e->root, strerror(errno));
	if (e->log.has_key) {
		char line[VKEY_TEXT_MAX + 1];
		verifier_format(&e->log.key, vkey);
		int size = snprintf(line, sizeof line, "%s\n", vkey);
		if (below(e, "log.vkey", path, f) < 0 ||
		    file_write(path, (struct span){ (const uint8_t *)line, (size_t)size }, 0644,
			       FILE_REPLACE, f) < 0)
			return -1;
	}
	if (below(e, "checkpoint", path, f) < 0)
		return -1;
	return file_write(path, (struct span){ e->log.note, e->log.note_size }, 0644, FILE_REPLACE,
			  f);
}

static void export_tell(struct export *e)
{
	const struct held_log *l = &e->log;
	char vkey[VKEY_TEXT_MAX] = "", n[3][NUMBER_TEXT];
	if (l->has_key)
		verifier_format(&l->key, vkey);
	if (e->told) {
		json_array_append_new(e->told, json_pack(
			"{s:s, s:I, s:I, s:I, s:o}", "origin", l->head.origin, "size",
			(json_int_t)l->head.size, "written", (json_int_t)e->written, "kept",
			(json_int_t)e->kept, "vkey", json_text(vkey)));
		return;
	}
	progress_end(&e->progress);
	if (!e->c->quiet)
		fprintf(e->c->out, _("exported the log %s (entries: %s). Data files written: %s. "
				     "Data files kept from an earlier export: %s\n"),
			safe(l->head.origin), number_text(l->head.size, e->c->french, n[0]),
			number_text(e->written, e->c->french, n[1]),
			number_text(e->kept, e->c->french, n[2]));
}

/* Allows one export at a time: all use the same temporary file name, so that a crash leaves at
 * most one such file. */
static int folder_lock(struct export *e, struct fault *f)
{
	e->folder = open(e->root, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (e->folder < 0)
		return fault_set(f, FAULT_IO, "%s: cannot be opened: %s", e->root, strerror(errno));
	if (flock(e->folder, LOCK_EX | LOCK_NB) == 0)
		return 0;
	close(e->folder);
	return fault_set(f, FAULT_BUSY, "another export is writing to %s. Wait until it has "
					"finished", e->root);
}

static int export_log(struct export *e, struct fault *f)
{
	char first[PATH_MAX];

	/* an origin must not lead out of dir */
	if (e->log.head.origin[0] == '/' || strstr(e->log.head.origin, ".."))
		return fault_set(f, FAULT_INPUT, "the log name \"%s\" cannot be used as a "
						 "directory name",
				 e->log.head.origin);
	if (snprintf(e->root, sizeof e->root, "%s/%s", e->dir, e->log.head.origin) >= PATH_MAX)
		return too_long(e->dir, f);
	if (below(e, "checkpoint", first, f) < 0 || make_folders(first, 0, f) < 0 ||
	    folder_lock(e, f) < 0)
		return -1;
	e->written = e->kept = 0;
	int rc = check_continues(e, f);
	if (rc == 0 && (export_tiles(e, f) < 0 || export_head(e, f) < 0))
		rc = -1;
	unlinkat(e->folder, NEW, 0);
	close(e->folder);
	if (rc == 0)
		export_tell(e);
	return rc;
}

/* --- selection of logs --- */

static int export_all(struct export *e, struct fault *f)
{
	uint32_t last = held_last(&e->held, f);
	unsigned count = 0;
	for (uint32_t log = 1; log <= last; log++) {
		int rc = held_log(&e->held, log, &e->log, f);
		if (rc < 0 || (rc > 0 && export_log(e, f) < 0))
			return -1;
		count += rc > 0;
	}
	if (count == 0)
		return fault_set(f, FAULT_ABSENT, "there is nothing to export, because this node "
						  "holds no signed log yet. A node signs its "
						  "entries only when it is about to send them to "
						  "another node");
	return 0;
}

static int export_named(struct export *e, const struct arguments *a, struct fault *f)
{
	const char *name;
	for (unsigned i = 0; (name = given_at(a, "log", i)); i++) {
		if (held_find(&e->held, name, &e->log, f) < 0 || export_log(e, f) < 0)
			return -1;
	}
	return 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct export *e = calloc(1, sizeof *e);
	int rc;
	e->c = c;
	e->dir = a->operand[0];
	e->told = c->json ? json_array() : NULL;
	buffer_init(&e->bytes, TILE_BYTES_MAX);
	progress_start(&e->progress, _("exporting"), !c->quiet && !c->json);
	rc = held_open(&e->held, c->home, f);
	if (rc == 0)
		rc = given(a, "log") ? export_named(e, a, f) : export_all(e, f);
	progress_end(&e->progress);
	if (rc == 0 && c->json)
		rc = json_print(c->out, json_pack("{s:O}", "logs", e->told), f);
	json_decref(e->told);
	held_close(&e->held);
	buffer_clear(&e->bytes);
	free(e);
	return rc;
}

static const struct option_row option[] = {
	{ "log", 'l', "MEMBER", true, N_("export only this member's log; if the member has started "
					 "a second log, MEMBER/2 selects it") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_log_export = {
	.name = "log export", .operands = "DIR",
	.summary = N_("export the logs as static files that anyone can verify"),
	.manual = N_("Writes the checkpoint, tiles and entries of each log to its own subdirectory "
		     "of DIR, in the\n"
		     "C2SP tlog-tiles format. Any web server can serve these files as they are. "
		     "Running the command\n"
		     "again adds what is new. tracd can keep running. The file log.vkey holds the "
		     "log's public key\n"
		     "according to the member log. A verifier should compare it with a copy from "
		     "another source.\n\n"
		     "Example:\n"
		     "  trac log export /srv/www/logs"),
	.json = "{\"logs\": [{\"origin\", \"size\": N, \"written\": N, \"kept\": N,\n"
		" \"vkey\": string or null}]}",
	.option = option, .least = 1, .most = 1, .run = run,
};
