/*
 * The pages keep their order, and are renumbered to close the gaps that free pages leave.
 *
 * The file is read twice. The first pass verifies the list of free pages, and finds where each
 * large value ends: only its leaf has the size, and the leaf may come later in the file. The second
 * pass writes the copy.
 */
#include "store/db/compaction.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "proto/base/array.h"
#include "proto/base/hashtable.h"
#include "store/db/check_internal.h"

#define META_PAGES 2
#define CHUNK_BYTES (1 << 20)
#define GROUP_PAGES 64
#define OFFSET_BITS 16

struct compaction {
	struct pages *source; /* Its `seen` bits mark the pages that are omitted. */
	uint64_t *omitted;    /* for each group of pages, the number of omitted pages before it */
	uint8_t *chunk;
	int fd; /* of the copy, or -1 in the first pass */
	/* Each element is a page number, and the offset in that page where a large value ends. */
	uint64_t *value_end;
	unsigned end_count, end_room, next_end;
	uint64_t large_until; /* The pages before this one continue a large value. */
	/* Each reference adds a hash of its target, and each page subtracts its own. */
	uint64_t balance;
	bool is_doubtful;
};

/* --- page numbers --- */

static bool is_omitted(const struct compaction *c, uint64_t number)
{
	return c->source->seen[number / 8] >> number % 8 & 1;
}

static void count_omitted(struct compaction *c)
{
	uint64_t count = 0;
	for (uint64_t number = 0; number <= c->source->last; number++) {
		if (number % GROUP_PAGES == 0)
			c->omitted[number / GROUP_PAGES] = count;
		count += is_omitted(c, number);
	}
}

/* Returns the number of a page in the copy. For an omitted page, it is that of the previous one. */
static uint64_t renumber(const struct compaction *c, uint64_t number)
{
	uint64_t count = c->omitted[number / GROUP_PAGES];
	for (uint64_t i = number - number % GROUP_PAGES; i <= number; i++)
		count += is_omitted(c, i);
	return number - count;
}

static uint64_t hash_pages(uint64_t first, uint64_t count)
{
	return hash_number(hash_number(first) ^ count);
}

static void put_le(uint8_t *to, uint64_t value, unsigned size)
{
	for (unsigned i = 0; i < size; i++)
		to[i] = (uint8_t)(value >> 8 * i);
}

/* Renumbers a reference of `size` bytes, which leads to `count` adjacent pages. */
static void convert_reference(struct compaction *c, uint8_t *at, unsigned size, uint64_t count)
{
	uint8_t bytes[8] = { 0 };
	memcpy(bytes, at, size);
	const uint64_t number = le64(bytes);
	c->balance += hash_pages(number, count);
	if (number <= c->source->last)
		put_le(at, renumber(c, number), size);
	else
		c->is_doubtful = true;
}

/* --- one page --- */

static void convert_tree(struct compaction *c, uint8_t *record)
{
	if (le64(record + TREE_ROOT) != TREE_NONE)
		convert_reference(c, record + TREE_ROOT, 8, 1);
}

static void convert_large_value(struct compaction *c, uint8_t *reference, uint64_t size)
{
	const unsigned page_size = c->source->page_size;
	const uint64_t last_byte = PAGE_HEADER + size - 1, further = last_byte / page_size;
	const uint64_t end = (le64(reference) + further) << OFFSET_BITS
			     | (last_byte % page_size + 1);
	convert_reference(c, reference, 8, 1 + further);
	if (c->fd >= 0)
		return;
	ARRAY_MORE(c->value_end, c->end_count, c->end_room);
	c->value_end[c->end_count++] = end;
}

/* `room` is the number of bytes from the node to the end of its page. */
static void convert_leaf_node(struct compaction *c, uint8_t *node, unsigned room)
{
	const unsigned flags = le16(node + 4), value = NODE_HEADER + le16(node + 6);
	if (flags == NODE_LARGE && value + 8 <= room)
		convert_large_value(c, node + value, le32(node));
	else if (flags == NODE_TREE && value + TREE_SIZE <= room)
		convert_tree(c, node + value);
	else if (flags != 0)
		c->is_doubtful = true;
}

static void convert_nodes(struct compaction *c, uint8_t *page)
{
	const unsigned type = le16(page + 10), lower = le16(page + 12), upper = le16(page + 14);
	const unsigned page_size = c->source->page_size;
	if ((type != IS_BRANCH && type != IS_LEAF) || lower < PAGE_HEADER || lower > upper
	    || upper > page_size) {
		c->is_doubtful = true;
		return;
	}
	memset(page + lower, 0, upper - lower);
	for (unsigned at = PAGE_HEADER; at + 2 <= lower; at += 2) {
		const unsigned node = le16(page + at);
		if (node < upper || node + NODE_HEADER > page_size)
			c->is_doubtful = true;
		else if (type == IS_BRANCH)
			convert_reference(c, page + node, 6, 1);
		else
			convert_leaf_node(c, page + node, page_size - node);
	}
}

static void convert_page(struct compaction *c, uint8_t *page, uint64_t number)
{
	if (number >= c->large_until) {
		const bool is_large = le16(page + 10) == IS_LARGE;
		const uint64_t count = is_large ? le32(page + 12) : 1;
		c->is_doubtful |= le64(page) != number;
		c->balance -= hash_pages(number, count);
		c->large_until = number + count;
		put_le(page, renumber(c, number), 8);
		if (!is_large)
			convert_nodes(c, page);
	}
	if (c->fd >= 0 && c->next_end < c->end_count
	    && c->value_end[c->next_end] >> OFFSET_BITS == number) {
		const unsigned end = c->value_end[c->next_end++] % (1 << OFFSET_BITS);
		memset(page + end, 0, c->source->page_size - end);
	}
}

/* --- the file --- */

static int write_chunk(const struct compaction *c, size_t size)
{
	if (c->fd < 0)
		return 0;
	for (size_t done = 0; done < size;) {
		const ssize_t written = write(c->fd, c->chunk + done, size - done);
		if (written < 0)
			return -1;
		done += (size_t)written;
	}
	/* Unwritten pages count against the memory limit of the service. */
	sync_file_range(c->fd, 0, 0, SYNC_FILE_RANGE_WRITE);
	return 0;
}

/* Both meta pages describe the same state, which has no free pages. */
static int convert_metas(struct compaction *c)
{
	const struct pages *p = c->source;
	uint8_t *first = c->chunk, *second = c->chunk + p->page_size, *meta = first + PAGE_HEADER;
	memset(first, 0, (size_t)META_PAGES * p->page_size);
	memcpy(first, p->data + p->txnid % META_PAGES * p->page_size, META_END);
	put_le(first, 0, 8);
	memset(meta + META_FREE + TREE_DEPTH, 0, TREE_SIZE - TREE_DEPTH);
	put_le(meta + META_FREE + TREE_ROOT, TREE_NONE, 8);
	convert_tree(c, meta + META_MAIN);
	put_le(meta + META_LAST, renumber(c, p->last), 8);
	put_le(meta + META_TXNID, 0, 8);
	memcpy(second, first, META_END);
	put_le(second, 1, 8);
	put_le(second + PAGE_HEADER + META_TXNID, 1, 8);
	return write_chunk(c, (size_t)META_PAGES * p->page_size);
}

/* Converts the pages from `first` to before `end`. Free pages may lie beyond the end of the
 * file. */
static int convert_chunk(struct compaction *c, uint64_t first, uint64_t end)
{
	const size_t page_size = c->source->page_size;
	const ssize_t got = pread(c->source->fd, c->chunk, (end - first) * page_size,
				  (off_t)(first * page_size));
	size_t kept = 0;
	if (got < 0)
		return -1;
	for (uint64_t number = first; number < end && !c->is_doubtful; number++) {
		const size_t offset = (number - first) * page_size;
		if (is_omitted(c, number)) {
			c->is_doubtful = number < c->large_until;
		} else if (offset + page_size > (size_t)got) {
			c->is_doubtful = true;
		} else {
			memmove(c->chunk + kept, c->chunk + offset, page_size);
			convert_page(c, c->chunk + kept, number);
			kept += page_size;
		}
	}
	return write_chunk(c, kept);
}

static int run_pass(struct compaction *c, int fd)
{
	const uint64_t end = c->source->last + 1, step = CHUNK_BYTES / c->source->page_size;
	c->fd = fd;
	c->large_until = 0;
	if (convert_metas(c) < 0)
		return -1;
	for (uint64_t first = META_PAGES; first < end && !c->is_doubtful; first += step) {
		if (convert_chunk(c, first, first + step < end ? first + step : end) < 0)
			return -1;
	}
	c->is_doubtful |= c->balance != 0 || c->large_until > end;
	return 0;
}

static int compare_ends(const void *left, const void *right)
{
	const uint64_t *a = left, *b = right;
	return (*a > *b) - (*a < *b);
}

static int run_passes(struct compaction *c, int fd)
{
	count_omitted(c);
	posix_fadvise(c->source->fd, 0, 0, POSIX_FADV_SEQUENTIAL);
	if (run_pass(c, -1) < 0)
		return -1;
	if (c->is_doubtful)
		return 0;
	if (c->end_count > 0)
		qsort(c->value_end, c->end_count, sizeof *c->value_end, compare_ends);
	if (run_pass(c, fd) < 0)
		return -1;
	if (!c->is_doubtful)
		return 1;
	errno = EIO; /* The disk has returned other bytes than in the first pass. */
	return -1;
}

int compact_copy(const char *path, int fd)
{
	struct compaction c = { .source = pages_open(path, PAGES_NEWEST, &(struct fault){ 0 }) };
	int rc = 0;
	if (c.source && pages_mark_free(c.source)) {
		c.omitted = calloc(c.source->last / GROUP_PAGES + 1, sizeof *c.omitted);
		c.chunk = malloc(CHUNK_BYTES);
	}
	if (c.omitted && c.chunk)
		rc = run_passes(&c, fd);
	const int error = errno;
	free(c.value_end);
	free(c.chunk);
	free(c.omitted);
	pages_close(c.source);
	errno = error;
	return rc;
}
