/*
 * The static files of a log that third parties read: hash tiles, entry bundles and their paths,
 * after C2SP tlog-tiles v0.1.0. Pure: tiles are computed through a tree_reader, entry bundles
 * through a callback.
 *
 * A tile of level L holds the roots of perfect subtrees of 256^L leaves. It is full (256 hashes)
 * or, at the right edge, partial (".p/<width>"). Empty tiles do not exist.
 */
#ifndef TRAC_TREE_TILE_H
#define TRAC_TREE_TILE_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/tree/tree.h"

#define TILE_WIDTH 256
/* The format allows 64 levels, although 8 cover every 64-bit size. */
#define TILE_LEVEL_MAX 63
/* The longest path is "tile/entries/x018/x446/x744/x073/x709/x551/615.p/255". */
#define TILE_PATH_MAX 64
/* A full entry bundle in which every entry has the largest size. */
#define TILE_BYTES_MAX (TILE_WIDTH * (ENTRY_SIZE_MAX + 2))

struct tile {
	bool entries;          /* an entry bundle; its level is 0 */
	unsigned level;        /* 0 to TILE_LEVEL_MAX */
	uint64_t number;
	unsigned width;        /* 1 to TILE_WIDTH */
	bool kept;             /* an entry bundle in which some were emptied: "tile/kept/000" */
};

/* Parses a path relative to the log's prefix, without a leading slash: "tile/0/x001/x234/067",
 * "tile/1/000.p/17", "tile/entries/000". FAULT_INPUT when it is not the canonical path of a
 * tile. */
int tile_parse(const char *path, struct tile *out, struct fault *f);
void tile_path(const struct tile *t, char out[TILE_PATH_MAX]);

/* True if a log of this size has the tile. Partial tiles that have grown since also exist: clients
 * that follow an older checkpoint ask for them. */
bool tile_exists(const struct tile *t, uint64_t size);
/* Number of tiles of a level at this size, including a partial one. */
uint64_t tile_count(unsigned level, uint64_t size);
/* Sets out to the i-th tile of the level, i < tile_count(). */
void tile_at(unsigned level, bool entries, uint64_t i, uint64_t size, struct tile *out);

/* Appends the hashes of a tile, which must exist. -1: a node cannot be read. */
int tile_hashes(const struct tile *t, const struct tree_reader *r, struct buffer *out);
/*
 * Appends entries of an entry bundle, starting with number *at within it, each after its length in
 * 2 bytes, until out is full. Sets *at to the next entry, or to t->width when the bundle is
 * complete. entry() returns the entry at an index of the log, borrowed until its next call, or -1
 * when it is missing.
 */
int tile_entries(const struct tile *t, unsigned *at,
		 int (*entry)(void *ctx, uint64_t index, struct span *out), void *ctx,
		 struct buffer *out);
/* Splits an entry bundle and calls tell() for each entry. FAULT_INPUT when the bundle does not hold
 * exactly t->width entries. */
int tile_read_entries(const struct tile *t, struct span bytes,
		      int (*tell)(void *ctx, uint64_t index, struct span entry), void *ctx,
		      struct fault *f);

#endif
