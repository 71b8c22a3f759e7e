/* Reads the trees of pages: checks them, or collects their rows as far as possible. */
#include "store/db/check_page.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/db/check_internal.h"

#define KEY_MAX 511
#define DEPTH_MAX 32
#define TABLE_NAME_MAX 31

/* A pass over one tree. Either sum or row is set. */
struct visit {
	struct pages *pages;
	const char *name;            /* of the table */
	struct pages_sum *sum;       /* NULL: damage is skipped */
	page_row *row;               /* may be NULL */
	void *ctx;
	const struct page_tree *said;
	struct page_tree found;
	struct span before, low;     /* the last key; lower limit of the next one */
	bool stopped;
};

/* One row of a page. */
struct node {
	unsigned flags;
	uint64_t child;              /* for a branch */
	size_t size;                 /* size of the value of a leaf */
	struct span key;
	const uint8_t *value;        /* as stored in the page */
	size_t taken;                /* number of bytes in the page */
};

#define REPAIR ": stop tracd, then run 'trac store repair'"

/* Counts a difference; the first one is told. */
static void bad(const struct visit *v, uint64_t page, const char *what)
{
	struct pages_sum *s = v->sum;
	if (s && s->bad++ == 0)
		fault_set(&s->first, FAULT_UNPROVED, "%s is damaged at page %llu of table '%s': "
			  "%s" REPAIR, v->pages->path, (unsigned long long)page, v->name, what);
}

static void bad_rows(const struct visit *v)
{
	struct pages_sum *s = v->sum;
	if (s && s->bad++ == 0)
		fault_set(&s->first, FAULT_UNPROVED, "%s is damaged at page %llu of table '%s': "
			  "the table's row count (%llu found, %llu expected) or page count is "
			  "wrong" REPAIR, v->pages->path,
			  (unsigned long long)v->said->root, v->name,
			  (unsigned long long)v->found.rows, (unsigned long long)v->said->rows);
}

static bool is_seen(const struct pages *p, uint64_t page)
{
	return p->seen[page / 8] >> page % 8 & 1;
}

static void see(struct pages *p, uint64_t page)
{
	p->seen[page / 8] |= (uint8_t)(1u << page % 8);
}

/* Marks pages as used. Refuses pages that are outside the file or already used for another
 * purpose. */
static bool take_pages(const struct visit *v, uint64_t page, uint64_t count)
{
	struct pages *p = v->pages;
	if (page < 2 || page > p->last || count > p->count || page + count > p->count ||
	    page + count - 1 > p->last) {
		bad(v, page, FAULT_WORDS("a database page is located outside of the file"));
		return false;
	}
	for (uint64_t i = page; i < page + count; i++) {
		if (is_seen(p, i)) {
			bad(v, i, FAULT_WORDS("a database page is used twice"));
			return false;
		}
	}
	for (uint64_t i = page; i < page + count; i++)
		see(p, i);
	return true;
}

static const uint8_t *page_at(const struct pages *p, uint64_t page)
{
	return p->data + page * p->page_size;
}

static unsigned node_count(const uint8_t *page)
{
	return (le16(page + 12) - PAGE_HEADER) / 2u;
}

/* Checks the type of a page and the ends of its free space. */
static bool header_is_good(const struct visit *v, uint64_t number, unsigned flags)
{
	const uint8_t *page = page_at(v->pages, number);
	unsigned lower = le16(page + 12), upper = le16(page + 14), size = v->pages->page_size;
	bool ends = lower >= PAGE_HEADER && lower % 2 == 0 && lower <= size;
	if (v->sum && (le64(page) != number || le16(page + 10) != flags)) {
		bad(v, number, FAULT_WORDS("the header of a database page has the wrong page "
					   "number or type"));
		return false;
	}
	if (v->sum && (lower > upper || upper > size || (flags == IS_BRANCH && lower < 20) ||
		       lower == PAGE_HEADER))
		ends = false;
	if (!ends)
		bad(v, number, FAULT_WORDS("a database page has invalid row offsets"));
	return ends;
}

static bool node_read(const struct visit *v, uint64_t number, unsigned i, bool branch,
		      struct node *out)
{
	const uint8_t *page = page_at(v->pages, number);
	unsigned lower = le16(page + 12), upper = le16(page + 14), size = v->pages->page_size;
	unsigned at = le16(page + PAGE_HEADER + 2 * i);
	if (at % 2 != 0 || at < (v->sum ? upper : lower) || at + NODE_HEADER > size)
		return false;
	const uint8_t *from = page + at;
	unsigned key = le16(from + 6);
	uint32_t low = le32(from);
	*out = (struct node){
		.flags = branch ? 0 : le16(from + 4),
		.child = low | (uint64_t)le16(from + 4) << 32,
		.size = low,
		.key = { from + NODE_HEADER, key },
		.value = from + NODE_HEADER + key,
	};
	size_t data = branch ? 0 : out->flags & NODE_LARGE ? 8 : out->size;
	out->taken = (NODE_HEADER + key + data + 1) & ~(size_t)1;
	return key <= KEY_MAX && data <= size && at + NODE_HEADER + key + data <= size;
}

static int key_compare(const struct visit *v, struct span a, struct span b)
{
	if (v->said->flags & TREE_INTEGER_KEYS) {
		uint64_t x = a.size == 8 ? le64(a.data) : 0, y = b.size == 8 ? le64(b.data) : 0;

		return (x > y) - (x < y);
	}
	int order = memcmp(a.data, b.data, a.size < b.size ? a.size : b.size);

	return order ? order : (a.size > b.size) - (a.size < b.size);
}

/* Checks that keys ascend through the whole tree and lie within the limits given by the
 * branches. */
static void check_key(struct visit *v, uint64_t page, struct span key)
{
	bool sized = v->said->flags & TREE_INTEGER_KEYS ? key.size == 8 : key.size > 0;
	if (!v->sum)
		return;
	if (!sized || (v->before.data && key_compare(v, key, v->before) <= 0) ||
	    (v->low.data && key_compare(v, key, v->low) < 0))
		bad(v, page, FAULT_WORDS("a database page has rows that are not in order"));
	v->before = key;
	v->low = (struct span){ NULL, 0 };
}

/* Reads the value of a row that has its own pages. */
static bool large_value(struct visit *v, const struct node *n, struct span *value)
{
	uint64_t page = le64(n->value);
	uint64_t count = (PAGE_HEADER - 1 + (uint64_t)n->size) / v->pages->page_size + 1;
	if (!take_pages(v, page, count))
		return false;
	const uint8_t *at = page_at(v->pages, page);
	if (v->sum && (le64(at) != page || le16(at + 10) != IS_LARGE || le32(at + 12) != count)) {
		bad(v, page, FAULT_WORDS("a database page that should hold a large value (an "
					 "overflow page) has a wrong header"));
		return false;
	}
	v->found.large += count;
	*value = (struct span){ at + PAGE_HEADER, n->size };
	return true;
}

static void visit_row(struct visit *v, uint64_t page, const struct node *n)
{
	struct span value = { n->value, n->size };
	unsigned want = v->said == &v->pages->main ? NODE_TREE : 0;
	if ((n->flags & ~(unsigned)NODE_LARGE) != want) {
		bad(v, page, FAULT_WORDS("a database page has a row of the wrong type"));
		return;
	}
	check_key(v, page, n->key);
	if (n->flags & NODE_LARGE && !large_value(v, n, &value))
		return;
	v->found.rows++;
	if (v->row && !v->row(v->ctx, n->key, value))
		v->stopped = true;
}

static void visit_page(struct visit *v, uint64_t number, unsigned levels);

static void visit_child(struct visit *v, uint64_t page, const struct node *n, bool first,
			unsigned levels)
{
	/* the first node has no key of its own */
	if (!first && v->sum) {
		if (v->before.data && key_compare(v, n->key, v->before) <= 0)
			bad(v, page, FAULT_WORDS("a database page points to rows that are not in "
						 "order"));
		v->low = n->key;
	}
	visit_page(v, n->child, levels - 1);
}

/* levels is the number of pages from this one down to a row, including this one. */
static void visit_page(struct visit *v, uint64_t number, unsigned levels)
{
	bool branch = levels > 1;
	size_t taken = 0;
	struct node n;
	if (!take_pages(v, number, 1) ||
	    !header_is_good(v, number, branch ? IS_BRANCH : IS_LEAF))
		return;
	const uint8_t *page = page_at(v->pages, number);
	*(branch ? &v->found.branch : &v->found.leaf) += 1;
	for (unsigned i = 0, count = node_count(page); i < count && !v->stopped; i++) {
		if (!node_read(v, number, i, branch, &n)) {
			bad(v, number, FAULT_WORDS("a database page has a row that extends beyond "
						   "the page"));
			continue;
		}
		taken += n.taken;
		if (branch)
			visit_child(v, number, &n, i == 0, levels);
		else
			visit_row(v, number, &n);
	}
	if (v->sum && taken != v->pages->page_size - (size_t)le16(page + 14))
		bad(v, number, FAULT_WORDS("the sizes of the rows in a database page do not add up "
					   "to the space that the page uses"));
}

static void visit_tree(struct visit *v)
{
	const struct page_tree *t = v->said;
	if (t->root == TREE_NONE) {
		if (t->rows || t->depth || t->branch || t->leaf || t->large)
			bad(v, 0, FAULT_WORDS("the root page of a database table is missing, "
					      "together with the table's rows"));
		return;
	}
	if (t->depth == 0 || t->depth > DEPTH_MAX) {
		bad(v, t->root, FAULT_WORDS("the tree of pages of a database table has an invalid "
					    "depth"));
		return;
	}
	visit_page(v, t->root, t->depth);
	if (v->found.branch != t->branch || v->found.leaf != t->leaf ||
	    v->found.large != t->large || v->found.rows != t->rows)
		bad_rows(v);
}

/* --- checking --- */

static bool check_table(void *ctx, struct span key, struct span value)
{
	const struct visit *main = ctx;
	char name[TABLE_NAME_MAX + 1];
	struct page_tree tree;
	if (key.size > TABLE_NAME_MAX || value.size != TREE_SIZE) {
		bad(main, main->said->root, FAULT_WORDS(
			"the database's list of tables has an invalid record"));
		return true;
	}
	memcpy(name, key.data, key.size);
	name[key.size] = '\0';
	page_tree_read(&tree, value.data);
	struct visit v = { .pages = main->pages, .name = name, .sum = main->sum, .said = &tree };
	if (tree.flags != 0)
		bad(&v, tree.root, FAULT_WORDS("a database table has the wrong type"));
	else
		visit_tree(&v);
	main->sum->rows += v.found.rows;
	return true;
}

/* Checks a row of the tree of free pages: a count, then the page numbers. */
static bool check_free(void *ctx, struct span key, struct span value)
{
	const struct visit *v = ctx;
	uint64_t count = value.size >= 8 ? le64(value.data) : UINT64_MAX;
	if (key.size != 8 || le64(key.data) == 0 || le64(key.data) > v->pages->txnid ||
	    count > value.size / 8 - 1) {
		bad(v, v->said->root, FAULT_WORDS("the database has an invalid list of free "
						  "pages"));
		return true;
	}
	for (uint64_t i = 1; i <= count; i++) {
		uint64_t page = le64(value.data + 8 * i);

		if (page < 2 || page > v->pages->last || is_seen(v->pages, page)) {
			bad(v, page, FAULT_WORDS("a database page is wrongly listed as free"));
			continue;
		}
		see(v->pages, page);
		v->sum->free++;
	}
	return true;
}

static void see_none(struct pages *p)
{
	free(p->seen);
	p->seen = calloc(p->last / 8 + 1, 1);
}

static uint64_t seen_count(const struct pages *p)
{
	uint64_t count = 0;
	for (uint64_t i = 2; i <= p->last; i++)
		count += is_seen(p, i);
	return count;
}

void pages_check(struct pages *p, struct pages_sum *out)
{
	struct visit main = { .pages = p, .name = "", .sum = out, .row = check_table,
			      .said = &p->main };
	struct visit spare = { .pages = p, .name = "free pages", .sum = out, .row = check_free,
			       .said = &p->free };
	*out = (struct pages_sum){ .bad = 0 };
	see_none(p);
	main.ctx = &main;
	spare.ctx = &spare;
	visit_tree(&main);
	visit_tree(&spare);
	out->used = seen_count(p) - out->free;
	out->lost = p->last - 1 - out->used - out->free;
	see_none(p);
}

bool pages_mark_free(struct pages *p)
{
	struct pages_sum sum = { .bad = 0 };
	struct visit v = { .pages = p, .name = "free pages", .sum = &sum, .row = check_free,
			   .ctx = &v, .said = &p->free };
	see_none(p);
	visit_tree(&v);
	return sum.bad == 0;
}

/* --- reading --- */

struct finding {
	const char *name;
	struct page_tree tree;
	bool found;
};

static bool find_table(void *ctx, struct span key, struct span value)
{
	struct finding *g = ctx;
	if (key.size != strlen(g->name) || memcmp(key.data, g->name, key.size) != 0 ||
	    value.size != TREE_SIZE)
		return true;
	page_tree_read(&g->tree, value.data);
	g->found = true;
	return false;
}

int pages_rows(struct pages *p, const char *table, page_row *row, void *ctx, bool *whole,
	       struct fault *f)
{
	struct finding g = { .name = table };
	struct visit v = { .pages = p, .name = "", .row = find_table, .ctx = &g,
			   .said = &p->main };
	*whole = false;
	if (!p->seen)
		see_none(p);
	if (p->main.root <= p->last)
		p->seen[p->main.root / 8] &= (uint8_t)~(1u << p->main.root % 8);
	if (p->main.depth >= 1 && p->main.depth <= DEPTH_MAX)
		visit_page(&v, p->main.root, p->main.depth);
	*whole = g.found && g.tree.root == TREE_NONE && !p->older;
	if (g.tree.root == TREE_NONE || !g.found || g.tree.depth < 1 || g.tree.depth > DEPTH_MAX)
		return 0;
	v = (struct visit){ .pages = p, .name = table, .row = row, .ctx = ctx, .said = &g.tree };
	visit_page(&v, g.tree.root, g.tree.depth);
	*whole = v.found.rows == g.tree.rows && !p->older;
	return v.stopped ? fault_set(f, FAULT_IO, "%s: table '%s' could not be read completely",
				     p->path, table) : 0;
}

int pages_orphans(struct pages *p, page_row *row, void *ctx, struct fault *f)
{
	static const struct page_tree none = { .root = TREE_NONE };
	struct visit v = { .pages = p, .name = "", .row = row, .ctx = ctx, .said = &none };
	if (!p->seen)
		see_none(p);
	for (uint64_t i = 2; i <= p->last && i < p->count && !v.stopped; i++) {
		const uint8_t *page = page_at(p, i);

		if (!is_seen(p, i) && le64(page) == i && le16(page + 10) == IS_LEAF)
			visit_page(&v, i, 1);
	}
	return v.stopped ? fault_set(f, FAULT_IO, "%s could not be read completely", p->path) : 0;
}
