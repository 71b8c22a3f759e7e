/* The form of pages, only for check_meta.c, check_page.c, clean.c and compaction.c. */
#ifndef TRAC_DB_CHECK_INTERNAL_H
#define TRAC_DB_CHECK_INTERNAL_H

#include "store/db/check_page.h"

#define PAGE_HEADER 16
#define IS_BRANCH 0x01
#define IS_LEAF 0x02
#define IS_LARGE 0x04          /* pages of a row that does not fit into one page */
#define NODE_HEADER 8
#define NODE_LARGE 0x01
#define NODE_TREE 0x02
#define TREE_DEPTH 6
#define TREE_ROOT 40
#define TREE_SIZE 48
#define TREE_INTEGER_KEYS 0x08
#define TREE_NONE UINT64_MAX

#define META_FREE 24
#define META_MAIN (META_FREE + TREE_SIZE)
#define META_LAST (META_MAIN + TREE_SIZE)
#define META_TXNID (META_LAST + 8)
#define META_END (PAGE_HEADER + META_TXNID + 8)

/* The record of a tree: that of a table, of the list of tables, or of the free pages. */
struct page_tree {
	unsigned flags, depth;
	uint64_t branch, leaf, large;      /* number of pages */
	uint64_t rows, root;
};

struct pages {
	int fd;                     /* owned */
	char *path;                 /* owned */
	const uint8_t *data;        /* owned; the file */
	uint64_t size, count;       /* of the file, in bytes and in whole pages */
	unsigned page_size;
	uint64_t last, txnid;       /* from the meta page */
	bool older;                 /* it may not be the newest state */
	struct page_tree free, main;
	uint8_t *seen;              /* owned; one bit for each page up to last */
};

void page_tree_read(struct page_tree *t, const uint8_t *from);
/* Sets the `seen` bits of the free pages, and of the pages that list them. Returns false if that
 * list is damaged. */
bool pages_mark_free(struct pages *p);

static inline uint16_t le16(const uint8_t *from)
{
	return (uint16_t)(from[0] | from[1] << 8);
}

static inline uint32_t le32(const uint8_t *from)
{
	return le16(from) | (uint32_t)le16(from + 2) << 16;
}

static inline uint64_t le64(const uint8_t *from)
{
	return le32(from) | (uint64_t)le32(from + 4) << 32;
}

#endif
