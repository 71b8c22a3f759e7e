/* Opens the file and reads its two meta pages, of which the newer one counts. */
#include "store/db/check_page.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/db/check_internal.h"

#define MAGIC 0xBEEFC0DEu
#define VERSION 1
#define FLAG_META 0x08
/* The page sizes that LMDB supports. */
#define PAGE_SIZE_MIN 512
#define PAGE_SIZE_MAX 32768
#define PAGE_SIZE_LIKELY 4096
/* Number of pages examined to find the page size when neither meta page gives it. */
#define NUMBERED_MAX 1000
/* Larger than any map of tracd and small enough to be mapped by a process. */
#define MAP_SIZE_MAX (UINT64_C(1) << 46)
/* Pages behind the end of the file that LMDB allocated and freed without writing them, as in
 * db_doubt.c. */
#define UNWRITTEN_MAX (1 << 20)

struct meta {
	bool sound;
	uint64_t txnid, last;
	uint32_t page_size;
	struct page_tree free, main;
};

void page_tree_read(struct page_tree *t, const uint8_t *from)
{
	*t = (struct page_tree){
		.flags = le16(from + 4), .depth = le16(from + 6), .branch = le64(from + 8),
		.leaf = le64(from + 16), .large = le64(from + 24), .rows = le64(from + 32),
		.root = le64(from + 40),
	};
}

/* number is 0 or 1, which is also the last bit of the meta page's transaction id. */
static void meta_read(struct meta *m, const uint8_t *page, unsigned number)
{
	const uint8_t *from = page + PAGE_HEADER;
	*m = (struct meta){ .txnid = le64(from + META_TXNID), .last = le64(from + META_LAST),
			    .page_size = le32(from + META_FREE) };
	page_tree_read(&m->free, from + META_FREE);
	page_tree_read(&m->main, from + META_MAIN);
	m->sound = le64(page) == number && le16(page + 10) == FLAG_META && le32(from) == MAGIC &&
		le32(from + 4) == VERSION && le64(from + 16) <= MAP_SIZE_MAX &&
		m->page_size >= PAGE_SIZE_MIN && m->page_size <= PAGE_SIZE_MAX &&
		(m->page_size & (m->page_size - 1)) == 0 && m->last >= 1 &&
		m->free.flags == TREE_INTEGER_KEYS && m->main.flags == 0;
}

static int not_ours(struct pages *p, const char *what, struct fault *f)
{
	return fault_set(f, FAULT_UNPROVED, "%s is damaged: %s. Stop tracd, then run 'trac store "
			 "repair'",
			 p->path, what);
}

/* True if the meta pages are consistent. Each commit writes the page given by the last bit of its
 * transaction id; before the first commit both ids are 0. */
static bool metas_follow(const struct meta m[2])
{
	if (m[0].txnid == 0 && m[1].txnid == 0)
		return true;
	if ((m[0].txnid & 1) != 0 || (m[1].txnid & 1) != 1)
		return false;
	return m[0].txnid + 1 == m[1].txnid || m[1].txnid + 1 == m[0].txnid;
}

static void meta_take(struct pages *p, const struct meta *m)
{
	uint64_t most = p->size / p->page_size + UNWRITTEN_MAX / p->page_size;
	p->last = m->last < most ? m->last : most;
	p->txnid = m->txnid;
	p->free = m->free;
	p->main = m->main;
	p->count = p->size / p->page_size;
}

/* A writer may change the pages during the check. Content that is read twice without a difference
 * was not being written. */
static int metas_read(const struct pages *p, struct meta m[2], struct fault *f)
{
	uint8_t page[2][META_END];
	for (int i = 0; i < 1000; i++) {
		bool alike = true;

		for (unsigned k = 0; k < 2; k++)
			memcpy(page[k], p->data + k * p->page_size, META_END);
		for (unsigned k = 0; k < 2; k++) {
			alike = alike && !memcmp(page[k], p->data + k * p->page_size, META_END);
			meta_read(&m[k], page[k], k);
		}
		if (alike)
			return 0;
	}
	return fault_set(f, FAULT_BUSY, "cannot check %s, because it is being written "
			 "continuously. Try again", p->path);
}

static void rows_of(struct pages *p, const struct meta *m, uint64_t *rows)
{
	struct pages_sum sum;
	meta_take(p, m);
	pages_check(p, &sum);
	*rows = sum.rows;
}

/*
 * Chooses a meta page of a damaged file: the newer one if both are consistent, unless most of its
 * rows are lost, else the one that leads to more rows. That may be an older state, and rows of the
 * newer one may be on pages that it does not reach.
 */
static void meta_any(struct pages *p, const struct meta m[2])
{
	unsigned newest = m[1].txnid > m[0].txnid;
	uint64_t rows[2];
	rows_of(p, &m[0], &rows[0]);
	rows_of(p, &m[1], &rows[1]);
	uint64_t good = rows[newest], other = rows[!newest];
	bool follow = metas_follow(m);
	bool better = follow ? other / 2 > good : other > good;
	meta_take(p, &m[better ? !newest : newest]);
	p->older = better || !follow;
	if (p->older && p->count > p->last + 1)
		p->last = p->count - 1;
	free(p->seen);      /* it was sized for another last page */
	p->seen = NULL;
}

/* True if the first or the second meta page confirms this page size. The second one begins where
 * the first ends. */
static bool says_size(const struct pages *p, unsigned size)
{
	struct meta m;
	for (unsigned k = 0; k < 2 && (uint64_t)k * size + META_END <= p->size; k++) {
		meta_read(&m, p->data + (size_t)k * size, k);
		if (m.sound && m.page_size == size)
			return true;
	}
	return false;
}

/* Number of pages that would have their own number with this page size. */
static unsigned count_numbered(const struct pages *p, unsigned size)
{
	unsigned count = 0;
	for (uint64_t i = 2; i < NUMBERED_MAX && (i + 1) * size <= p->size; i++)
		count += le64(p->data + i * size) == i;
	return count;
}

/* LMDB uses the page size of the machine that creates the file, and keeps it on other machines. */
static unsigned find_page_size(const struct pages *p)
{
	unsigned best = PAGE_SIZE_LIKELY, most = count_numbered(p, best);
	for (unsigned size = PAGE_SIZE_MIN; size <= PAGE_SIZE_MAX; size *= 2) {
		if (says_size(p, size))
			return size;
	}
	for (unsigned size = PAGE_SIZE_MIN; size <= PAGE_SIZE_MAX; size *= 2) {
		unsigned count = count_numbered(p, size);

		if (count > most) {
			best = size;
			most = count;
		}
	}
	return best;
}

/* Maps the file as long as it is now. */
static int file_map(struct pages *p, struct fault *f)
{
	struct stat st;
	if (fstat(p->fd, &st) < 0)
		return fault_set(f, FAULT_IO, "%s: %s", p->path, strerror(errno));
	if (p->data)
		munmap((void *)p->data, p->size);
	p->data = NULL;
	p->size = (uint64_t)st.st_size;
	void *at = p->size > 0 ? mmap(NULL, p->size, PROT_READ, MAP_SHARED, p->fd, 0) : MAP_FAILED;
	if (at == MAP_FAILED)
		return fault_set(f, FAULT_IO, "cannot map %s into memory. The file may be empty",
				 p->path);
	p->data = at;
	return 0;
}

static int file_open(struct pages *p, struct fault *f)
{
	p->fd = open(p->path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	if (p->fd < 0 && errno == ELOOP)
		return fault_set(f, FAULT_CONFIG, "%s is a symbolic link, which the database file "
						  "must not be. Stop tracd, and replace the link "
						  "with the real file. To keep the database "
						  "elsewhere, make its whole directory a symbolic "
						  "link",
				 p->path);
	if (p->fd < 0)
		return fault_set(f, FAULT_IO, "%s: %s", p->path, strerror(errno));
	return file_map(p, f);
}

static int meta_choose(struct pages *p, enum pages_state state, struct fault *f)
{
	struct meta m[2] = { { .sound = false } };
	p->page_size = find_page_size(p);
	if (p->size < 2 * (uint64_t)p->page_size)
		return not_ours(p, FAULT_WORDS("the database file is too short to hold its header "
					       "pages"),
				f);
	/* a writer may have lengthened the file since it was mapped: these first pages may lead to
	 * pages behind its former end */
	if (metas_read(p, m, f) || file_map(p, f))
		return -1;
	if (state == PAGES_ANY) {
		meta_any(p, m);
		return 0;
	}
	if (!m[0].sound || !m[1].sound || m[0].page_size != p->page_size ||
	    m[1].page_size != p->page_size)
		return not_ours(p, FAULT_WORDS("one of the two header pages of the database file "
					       "is invalid"), f);
	if (!metas_follow(m))
		return not_ours(p, FAULT_WORDS("the two header pages of the database file are "
					       "inconsistent"), f);
	meta_take(p, &m[m[1].txnid > m[0].txnid]);
	if (p->last < p->count + UNWRITTEN_MAX / p->page_size && p->last / 2 <= p->count)
		return 0;   /* the same rule as in db_is_whole() */
	return not_ours(p, FAULT_WORDS("the file is truncated"), f);
}

struct pages *pages_open(const char *file, enum pages_state state, struct fault *f)
{
	struct pages *p = calloc(1, sizeof *p);
	p->fd = -1;
	p->path = strdup(file);
	if (file_open(p, f) || meta_choose(p, state, f)) {
		pages_close(p);
		return NULL;
	}
	return p;
}

uint64_t pages_txnid(const struct pages *p)
{
	return p->txnid;
}

void pages_close(struct pages *p)
{
	if (!p)
		return;
	if (p->data)
		munmap((void *)p->data, p->size);
	if (p->fd >= 0)
		close(p->fd);
	free(p->seen);
	free(p->path);
	free(p);
}
