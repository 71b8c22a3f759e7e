/*
 * trac verify --vkey for a folder of tiles: a whole log. Tiles are checked from the signed root
 * down, each against its parent, so that a damaged tile can be named. The hashes of all levels
 * above the lowest are kept; each level has 1/256 of the hashes below it.
 */
#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "cli/terminal/verb.h"
#include "cli/verify/verify.h"
#include "proto/note/checkpoint.h"
#include "proto/note/gap.h"
#include "proto/note/keys.h"
#include "proto/note/note.h"
#include "proto/tree/tile.h"

/*
 * State for the verification of a folder of tiles. Tiles are checked from the
 * signed root down, each against its parent, so that a damaged tile can be named.
 * The hashes of all levels above the lowest are kept; each level has 1/256 of the
 * hashes below it.
 */

/* For a log of 2^32 entries the level above the lowest needs 512 MiB of memory. */
#define TILED_SIZE_MAX (UINT64_C(1) << 32)
#define TILED_LEVELS 5

/* One head per minute for a month. */
#define TILED_HEADS_MAX 50000
#define HEAD_NAME "checkpoint"

/* enough for tile/entries/x001/x234/067.p/17 */
#define DEPTH_MAX 12

/* A checkpoint in the folder; its signature is verified. */
struct tiled_head {
	char name[NAME_MAX + 1];
	struct checkpoint checkpoint;
};

struct tiled {
	struct context *c;
	const char *dir;
	const struct vkeys *keys;
	unsigned count;
	struct tiled_head *head;            /* owned; sorted by size when all are read */
	uint64_t size;                      /* of the largest head */
	struct buffer level[TILED_LEVELS];  /* verified hashes; level[0]: of one tile only */
	struct buffer bytes;                /* of the current file */
	struct progress progress;
	bool has_entries;
	struct frontier now;                /* of the leaves read so far */
	unsigned next;                      /* the first head that covers more than these leaves */
	uint64_t tiles, bundles, others, beyond;  /* verified; beyond: after the last head */
};

/* --- files --- */

/* Reads a file below dir into t->bytes; returns 1 if it does not exist. */
static int tiled_read(struct tiled *t, const char *name, struct fault *f)
{
	char path[PATH_MAX];
	buffer_reset(&t->bytes);
	if (snprintf(path, sizeof path, "%s/%s", t->dir, name) >= PATH_MAX)
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", path);
	if (access(path, F_OK) < 0 && errno == ENOENT)
		return 1;
	return file_read(path, &t->bytes, f);
}

/* Of a bundle of entries there may be one with some emptied instead. */
static int read_tile(struct tiled *t, struct tile *tile, struct fault *f)
{
	char name[TILE_PATH_MAX], kept[TILE_PATH_MAX];
	int rc;
	tile_path(tile, name);
	rc = tiled_read(t, name, f);
	if (rc > 0 && tile->entries) {
		tile->kept = true;
		tile_path(tile, kept);
		rc = tiled_read(t, kept, f);
	}
	return rc <= 0 ? rc : fault_set(f, FAULT_UNPROVED,
		"%s is missing. Get it from the same source as the other files", name);
}

/* Reads the hashes of a tile of the largest head. *out is valid until the next file is read. */
static int tiled_hashes(struct tiled *t, const struct tile *tile, struct span *out, struct fault *f)
{
	const size_t size = (size_t)tile->width * HASH_SIZE;
	struct tile wanted = *tile;
	char name[TILE_PATH_MAX];
	if (read_tile(t, &wanted, f) < 0)
		return -1;
	tile_path(tile, name);
	if (t->bytes.used != size)
		return fault_set(f, FAULT_UNPROVED, "the file %s was changed: it has %zu bytes, "
						    "but should hold %u hashes (%zu bytes)",
						    name, t->bytes.used, tile->width, size);
	*out = (struct span){ t->bytes.data, size };
	return 0;
}

struct leaves {
	const uint8_t *hash;
	unsigned at;
	bool kept;
};

static int check_leaf(void *ctx, uint64_t index, struct span entry)
{
	struct leaves *l = ctx;
	struct hash h;
	(void)index;
	/* of an emptied entry only the hash is left */
	if (l->kept)
		gap_leaf(entry, l->hash + HASH_SIZE * (size_t)l->at, &h);
	else
		hash_leaf(entry.data, entry.size, &h);
	return memcmp(h.b, l->hash + HASH_SIZE * (size_t)l->at++, HASH_SIZE) ? -1 : 0;
}

/* Checks that the entries of the bundle in t->bytes have the leaf hashes hash[0..tile->width). */
static int tiled_check_bundle(struct tiled *t, const struct tile *tile, const uint8_t *hash,
			      struct fault *f)
{
	struct leaves l = { hash, 0, tile->kept };
	struct span bytes = { t->bytes.data, t->bytes.used };
	char name[TILE_PATH_MAX];
	tile_path(tile, name);
	f->text[0] = '\0';
	if (tile_read_entries(tile, bytes, check_leaf, &l, f) == 0) {
		t->bundles++;
		return 0;
	}
	if (f->text[0] == '\0')
		return fault_set(f, FAULT_UNPROVED, "%s: entry %llu was changed, and does not "
						    "match its hash in the log", name,
				 (unsigned long long)(tile->number * TILE_WIDTH + l.at - 1));
	f->code = FAULT_UNPROVED;
	return fault_prefix(f, "%s", name);
}

/* --- checkpoints --- */

static bool is_head_name(const char *name)
{
	size_t size = strlen(HEAD_NAME);
	return !strncmp(name, HEAD_NAME, size) && (name[size] == '\0' || name[size] == '.');
}

/* "checkpoint" must have a signature by each given key; older ones need only that of the log. */
static int check_head(struct tiled *t, const char *name, struct checkpoint *c, struct fault *f)
{
	struct span bytes = { t->bytes.data, t->bytes.used };
	const struct verifier *key;
	struct note n;
	if (note_parse(&n, bytes, f) < 0 || checkpoint_parse(c, n.text, f) < 0 ||
	    verify_log_key(t->keys, c->origin, &n, &key, f) < 0 ||
	    checkpoint_open(c, bytes, key, f) < 0)
		return -1;
	if (t->count > 0 && strcmp(c->origin, t->head[0].checkpoint.origin) != 0)
		return fault_set(f, FAULT_UNPROVED, "this checkpoint belongs to the log \"%s\", "
						    "but the others belong to \"%s\"",
						    safe(c->origin),
						    safe(t->head[0].checkpoint.origin));
	return strcmp(name, HEAD_NAME) ? 0 : verify_signatures(t->c, &n, t->keys, f);
}

static int add_head(struct tiled *t, const char *name, struct fault *f)
{
	struct tiled_head *more;
	if (t->count == TILED_HEADS_MAX)
		return fault_set(f, FAULT_LIMIT, "the directory has more than %d checkpoints. "
						 "Verify them in several batches", TILED_HEADS_MAX);
	if ((t->count & (t->count - 1)) == 0) {
		more = realloc(t->head, (t->count ? 2 * t->count : 1) * sizeof *more);
		t->head = more;
	}
	struct tiled_head *h = &t->head[t->count];
	int rc = tiled_read(t, name, f);
	if (rc > 0)
		rc = fault_set(f, FAULT_IO, "the file disappeared during the verification");
	if (rc < 0 || check_head(t, name, &h->checkpoint, f) < 0)
		return fault_prefix(f, "%s", safe(name));
	snprintf(h->name, sizeof h->name, "%s", name);
	t->count++;
	return 0;
}

static int by_size(const void *a, const void *b)
{
	const struct tiled_head *x = a, *y = b;
	if (x->checkpoint.size != y->checkpoint.size)
		return x->checkpoint.size < y->checkpoint.size ? -1 : 1;
	return strcmp(x->name, y->name);
}

/* The tiles are verified up to the largest head, so each given key must have signed that one too.
 * check_head() has done this if its name is "checkpoint". */
static int check_largest(struct tiled *t, struct fault *f)
{
	unsigned first = t->count - 1;
	while (first > 0 && t->head[first - 1].checkpoint.size == t->size)
		first--;
	const struct tiled_head *h = &t->head[first];
	struct checkpoint again;
	if (!strcmp(h->name, HEAD_NAME))
		return 0;
	int rc = tiled_read(t, h->name, f);
	if (rc == 0 && check_head(t, HEAD_NAME, &again, f) < 0)
		rc = -1;
	if (rc > 0)
		rc = fault_set(f, FAULT_IO, "the file disappeared during the verification");
	else if (rc == 0 && !hash_equal(&again.root, &h->checkpoint.root))
		rc = fault_set(f, FAULT_IO, "the file was replaced by another checkpoint during "
					    "the verification. Run trac verify again when nothing "
					    "writes to the directory");
	return rc < 0 ? fault_prefix(f, "%s", safe(h->name)) : 0;
}

/* Reads all checkpoints and checks that they are signed and of one log. FAULT_UNPROVED. */
static int tiled_read_heads(struct tiled *t, struct fault *f)
{
	DIR *d = opendir(t->dir);
	int rc = 0;
	if (!d)
		return fault_set(f, FAULT_IO, "cannot be read: %s", strerror(errno));
	for (struct dirent *one; rc == 0 && (one = readdir(d));) {
		if (is_head_name(one->d_name))
			rc = add_head(t, one->d_name, f);
	}
	closedir(d);
	if (rc < 0)
		return -1;
	if (t->count == 0)
		return fault_set(f, FAULT_INPUT, "the directory contains no checkpoint, so it is "
						 "not a log in the tlog-tiles format");
	qsort(t->head, t->count, sizeof *t->head, by_size);
	t->size = t->head[t->count - 1].checkpoint.size;
	if (t->size > TILED_SIZE_MAX)
		return fault_set(f, FAULT_LIMIT, "the log has %llu entries, but trac can verify at "
						 "most %llu", (unsigned long long)t->size,
				 (unsigned long long)TILED_SIZE_MAX);
	/* two checkpoints of the same size with different roots prove a fork without any tile */
	for (unsigned i = 1; i < t->count; i++) {
		const struct tiled_head *a = &t->head[i - 1], *b = &t->head[i];
		if (a->checkpoint.size == b->checkpoint.size &&
		    !hash_equal(&a->checkpoint.root, &b->checkpoint.root))
			return fault_set(f, FAULT_UNPROVED,
				"the log has FORKED into two histories: its checkpoints %s and %s "
				"are both signed at size %llu, with different root hashes. Keep "
				"both files, and notify the log's authority",
				safe(a->name), safe(b->name),
					 (unsigned long long)a->checkpoint.size);
	}
	return check_largest(t, f);
}

/* --- verification from the root down --- */

/* The root of 2^depth hashes. */
static void perfect_root(const uint8_t *hash, unsigned depth, struct hash *out)
{
	struct hash h[TILE_WIDTH];
	memcpy(h, hash, ((size_t)1 << depth) * HASH_SIZE);
	for (unsigned many = 1u << depth; many > 1; many /= 2) {
		for (unsigned i = 0; i < many / 2; i++)
			hash_node(&h[2 * i], &h[2 * i + 1], &h[i]);
	}
	*out = h[0];
}

/* Adds the perfect subtrees of the partial tile at the right edge of a level. */
static int take_edge(struct tiled *t, unsigned level, struct frontier *edge, struct fault *f)
{
	uint64_t count = tile_count(level, t->size);
	struct tile tile;
	struct span hash;
	unsigned at = 0;
	if (count == 0)
		return 0;
	tile_at(level, false, count - 1, t->size, &tile);
	if (tile.width == TILE_WIDTH)
		return 0;
	if (tiled_hashes(t, &tile, &hash, f) < 0)
		return -1;
	for (unsigned bit = 8; bit-- > 0;) {
		if (!(tile.width >> bit & 1))
			continue;
		perfect_root(hash.data + (size_t)at * HASH_SIZE, bit, &edge->node[8 * level + bit]);
		at += 1u << bit;
	}
	return 0;
}

/* Verifies the partial tiles at the right edge: together they must give the signed root. */
static int check_edge(struct tiled *t, struct fault *f)
{
	const struct tiled_head *top = &t->head[t->count - 1];
	struct frontier edge;
	struct hash root;
	frontier_init(&edge);
	edge.size = t->size;
	for (unsigned level = 0; level < TILED_LEVELS; level++) {
		if (take_edge(t, level, &edge, f) < 0)
			return -1;
	}
	frontier_root(&edge, &root);
	if (hash_equal(&root, &top->checkpoint.root))
		return 0;
	return fault_set(f, FAULT_UNPROVED, "the log's newest hash files (partial tiles) do not "
					    "match the signed root hash in the checkpoint %s. "
					    "Either a hash file was modified, or the hash files "
					    "come from another log",
					    top->name);
}

/* Checks a full tile against its hash in the parent, which is already verified. */
static int check_full(struct tiled *t, const struct tile *tile, struct span hash, struct fault *f)
{
	const struct buffer *above = &t->level[tile->level + 1];
	const size_t at = (size_t)tile->number * HASH_SIZE;
	char name[TILE_PATH_MAX];
	struct hash root;
	perfect_root(hash.data, 8, &root);
	if (at + HASH_SIZE <= above->used && !memcmp(above->data + at, root.b, HASH_SIZE))
		return 0;
	tile_path(tile, name);
	return fault_set(f, FAULT_UNPROVED, "the file %s was changed: its hash does not match the "
					    "log's signed checkpoint", name);
}

static int check_entries(struct tiled *t, const struct tile *hashes, struct fault *f)
{
	struct tile tile = *hashes;
	if (!t->has_entries)
		return 0;
	tile.entries = true;
	return read_tile(t, &tile, f) < 0 ? -1
		: tiled_check_bundle(t, &tile, t->level[0].data, f);
}

/* --- older heads --- */

static int meet_heads(struct tiled *t, struct fault *f)
{
	struct hash root;
	if (t->next == t->count || t->head[t->next].checkpoint.size != t->now.size)
		return 0;
	frontier_root(&t->now, &root);
	for (; t->next < t->count && t->head[t->next].checkpoint.size == t->now.size; t->next++) {
		const struct tiled_head *at = &t->head[t->next];
		if (!hash_equal(&at->checkpoint.root, &root))
			return fault_set(f, FAULT_UNPROVED,
				"the log has FORKED into two histories: its checkpoint %s is "
				"validly signed, but contradicts the first %llu entries in the "
				"log's hash files (tiles). Keep all files, and notify the log's "
				"authority", at->name,
					 (unsigned long long)t->now.size);
	}
	return 0;
}

static int on_leaves(struct tiled *t, const struct tile *tile, struct fault *f)
{
	struct hash leaf;
	progress_update(&t->progress, tile->number, tile_count(0, t->size), t->tiles);
	for (unsigned i = 0; i < tile->width; i++) {
		memcpy(leaf.b, t->level[0].data + (size_t)i * HASH_SIZE, HASH_SIZE);
		frontier_append(&t->now, &leaf, NULL, NULL);
		if (meet_heads(t, f) < 0)
			return -1;
	}
	return check_entries(t, tile, f);
}

/* --- tiles that the largest head does not need --- */

/* Checks a narrower version of a tile against the tile of the largest head. */
static int check_narrow(struct tiled *t, const struct tile *tile, const char *name, struct fault *f)
{
	struct tile wide, hashes;
	struct span proved;
	uint8_t hash[TILE_WIDTH * HASH_SIZE];
	tile_at(tile->level, false, tile->number, t->size, &hashes);
	wide = hashes;
	wide.entries = tile->entries;
	if (tiled_hashes(t, &hashes, &proved, f) < 0)
		return -1;
	memcpy(hash, proved.data, proved.size);
	if (tiled_read(t, name, f) != 0)
		return -1;
	if (tile->entries)
		return tiled_check_bundle(t, tile, hash, f);
	if (t->bytes.used != (size_t)tile->width * HASH_SIZE ||
	    memcmp(t->bytes.data, hash, t->bytes.used) != 0) {
		char a[TILE_PATH_MAX], b[TILE_PATH_MAX];
		tile_path(tile, a);
		tile_path(&wide, b);
		return fault_set(f, FAULT_UNPROVED, "%s was changed: it does not match the "
						    "beginning of the verified file %s", a, b);
	}
	t->tiles++;
	return 0;
}

static int check_other(struct tiled *t, const char *name, struct fault *f)
{
	struct tile tile, needed;
	if (tile_parse(name, &tile, f) < 0)
		return -1;
	if (!tile_exists(&tile, t->size)) {
		t->beyond++;
		return 0;
	}
	tile_at(tile.level, tile.entries, tile.number, t->size, &needed);
	return tile.width == needed.width && !tile.kept ? 0 : check_narrow(t, &tile, name, f);
}

static int walk(struct tiled *t, const char *folder, unsigned depth, struct fault *f)
{
	char path[PATH_MAX], name[PATH_MAX];
	struct stat s;
	DIR *d;
	int rc = 0;
	if (depth > DEPTH_MAX)
		return fault_set(f, FAULT_INPUT, "%s: the directories are nested too deeply for a "
						 "tiled log",
				 safe(folder));
	if (snprintf(path, sizeof path, "%s/%s", t->dir, folder) >= PATH_MAX ||
	    !(d = opendir(path)))
		return fault_set(f, FAULT_IO, "%s: cannot be read: %s", safe(folder),
				 strerror(errno));
	for (struct dirent *one; rc == 0 && (one = readdir(d));) {
		if (!strcmp(one->d_name, ".") || !strcmp(one->d_name, ".."))
			continue;
		if (snprintf(name, sizeof name, "%s/%s", folder, one->d_name) >= PATH_MAX ||
		    fstatat(dirfd(d), one->d_name, &s, 0) < 0)
			rc = fault_set(f, FAULT_IO, "%s/%s: cannot be read", safe(folder),
				       safe(one->d_name));
		else
			rc = S_ISDIR(s.st_mode) ? walk(t, name, depth + 1, f)
				: check_other(t, name, f);
	}
	closedir(d);
	return rc;
}

/* --- the whole log --- */

static int check_all(struct tiled *t, struct fault *f)
{
	char path[PATH_MAX];
	struct stat s;
	if (tiled_read_heads(t, f) < 0 || check_edge(t, f) < 0)
		return -1;
	snprintf(path, sizeof path, "%s/tile/entries", t->dir);
	t->has_entries = access(path, F_OK) == 0;
	snprintf(path, sizeof path, "%s/tile/kept", t->dir);
	t->has_entries = t->has_entries || access(path, F_OK) == 0;
	frontier_init(&t->now);
	if (meet_heads(t, f) < 0)
		return -1;
	for (unsigned level = TILED_LEVELS; level-- > 0;) {
		/* hashes are kept for the level below; those of the lowest are passed on */
		const uint64_t count = tile_count(level, t->size);
		struct tile tile;
		struct span hash;
		for (uint64_t i = 0; i < count; i++) {
			tile_at(level, false, i, t->size, &tile);
			if (tiled_hashes(t, &tile, &hash, f) < 0 ||
			    (tile.width == TILE_WIDTH && check_full(t, &tile, hash, f) < 0))
				return -1;
			if (level == 0)
				buffer_reset(&t->level[0]);
			write_bytes(&t->level[level], hash.data, hash.size);
			if (buffer_check(&t->level[level], FAULT_WORDS("the list"), f) < 0)
				return -1;
			t->tiles++;
			if (level == 0 && on_leaves(t, &tile, f) < 0)
				return -1;
		}
	}
	t->others = t->count - 1;

	/* an empty log has no folder "tile" */
	if (snprintf(path, sizeof path, "%s/tile", t->dir) >= PATH_MAX || stat(path, &s) < 0)
		return t->size == 0 ? 0 : fault_set(f, FAULT_UNPROVED,
			"the subdirectory \"tile\" is missing");
	return walk(t, "tile", 0, f);
}

static int tiles_print(const struct tiled *t, struct fault *f)
{
	const struct context *c = t->c;
	const struct checkpoint *top = &t->head[t->count - 1].checkpoint;
	char a[NUMBER_TEXT], b[NUMBER_TEXT];
	if (c->json)
		return json_print(c->out, json_pack(
			"{s:s, s:I, s:I, s:I, s:I, s:b, s:I}", "origin", top->origin, "size",
			(json_int_t)top->size, "checkpoints", (json_int_t)t->count, "tiles",
			(json_int_t)t->tiles, "bundles", (json_int_t)t->bundles, "entries",
			(int)t->has_entries, "beyond", (json_int_t)t->beyond), f);
	if (c->quiet)
		return 0;
	fprintf(c->out, _("proved: the log %s has a valid signature, which covers %s "
			  "entries\n"), safe(top->origin),
		number_text(top->size, c->french, a));
	fprintf(c->out, dngettext("trac",
		"proved: the latest checkpoint is consistent with %s other checkpoint\n",
		"proved: the latest checkpoint is consistent with %s other checkpoints\n",
		t->others),
		number_text(t->others, c->french, a));
	fprintf(c->out, _("proved: the signed root hash matches the files of hashes (%s) and the "
			  "files of log entries (%s)\n"),
		number_text(t->tiles, c->french, a),
		number_text(t->bundles, c->french, b));
	return 0;
}

/* Fails if some files could not be proved. */
static int tiles_judge(const struct tiled *t, struct fault *f)
{
	if (t->beyond > 0)
		return fault_set(f, FAULT_UNPROVED, "%llu hash files (tiles) cannot be verified, "
						    "because no signed checkpoint in this "
						    "directory covers them. Get a newer checkpoint "
						    "from the log's publisher",
				 (unsigned long long)t->beyond);
	if (!t->has_entries && t->size > 0)
		return fault_set(f, FAULT_UNPROVED, "the directory holds the log's hashes but not "
						    "its entries, so only the hashes are proved");
	return 0;
}

int verify_tiles(struct context *c, const char *dir, const struct vkeys *keys, struct fault *f)
{
	struct tiled *t = calloc(1, sizeof *t);
	int rc;
	t->c = c;
	t->dir = dir;
	t->keys = keys;
	buffer_init(&t->bytes, TILE_BYTES_MAX);
	for (unsigned level = 0; level < TILED_LEVELS; level++)
		buffer_init(&t->level[level], TILED_SIZE_MAX / TILE_WIDTH * HASH_SIZE);
	progress_start(&t->progress, _("verifying"), !c->quiet && !c->json);
	rc = check_all(t, f);
	progress_end(&t->progress);
	if (rc == 0)
		rc = tiles_print(t, f);
	if (rc == 0)
		rc = tiles_judge(t, f);
	for (unsigned level = 0; level < TILED_LEVELS; level++)
		buffer_clear(&t->level[level]);
	buffer_clear(&t->bytes);
	free(t->head);
	free(t);
	return rc < 0 ? fault_prefix(f, "%s", dir) : 0;
}
