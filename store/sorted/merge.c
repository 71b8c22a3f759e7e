/* Merges eight runs of a level into one of the next, step by step. */
#include <stdlib.h>
#include <string.h>

#include "store/sorted/run.h"

#define MERGED 8
/* Deleting this many rows takes as long as writing a page. */
#define ROWS_PER_PAGE 4
/* Bytes that are read at a time. Each time costs a seek in every run. */
#define AHEAD 32768

struct merge {
	unsigned count;
	struct run from[MERGED];
	bool read;                     /* all strings are written, but not yet the filter */
	struct run_writer to;
};

void merge_drop(struct merge **m)
{
	if (*m)
		run_drop(&(*m)->to);
	free(*m);
	*m = NULL;
}

/* The first runs of the lowest level that has enough of them. */
static unsigned choose(const struct runs *all, struct run from[MERGED])
{
	for (unsigned level = 0; level < UINT8_MAX; level++) {
		unsigned count = 0, higher = 0;

		for (unsigned i = 0; i < all->count && count < MERGED; i++) {
			higher += all->run[i].level > level;
			if (all->run[i].level == level)
				from[count++] = all->run[i];
		}
		if (count == MERGED || higher == 0)
			return count == MERGED ? count : 0;
	}
	return 0;
}

/* Begins the next merge, if one is due. */
static struct merge *merge_begin(struct txn *t)
{
	struct merge *m = calloc(1, sizeof *m);
	struct runs all = { 0 };
	uint64_t keys = 0;
	runs_read(&all, t);
	m->count = choose(&all, m->from);
	runs_clear(&all);              /* nobody has looked a key up: no filter was found */
	for (unsigned i = 0; i < m->count; i++)
		keys += m->from[i].keys;
	if (m->count > 0) {
		run_begin(&m->to, t, m->from[0].level + 1u, keys);
		return m;
	}
	merge_drop(&m);
	return NULL;
}

/* Copies the strings that come next, as spans. */
static void read_ahead(struct merge *m, struct txn *t, struct buffer *to)
{
	const struct span nothing = { (const uint8_t *)"", 0 };
	struct span string = { m->to.last, m->to.last_size };
	struct sorted_walk w;
	sorted_begin_over(&w, m->from, m->count, t, nothing, string);
	while (to->used < AHEAD && !to->failed && !m->read) {
		m->read = !sorted_next(&w, &string);
		if (!m->read)
			write_span(to, string);
	}
	sorted_end(&w);
}

/* Writes some pages of strings. Reading and writing take turns: a write may move the rows that a
 * walk points into. */
static void merge_strings(struct merge *m, struct txn *t, unsigned pages)
{
	const unsigned until = m->to.pages + pages;
	struct buffer ahead;
	struct reader r;
	struct fault f;
	buffer_init(&ahead, 2 * AHEAD);
	while (m->to.pages < until && !m->read && !txn_failed(t)) {
		buffer_reset(&ahead);
		read_ahead(m, t, &ahead);
		if (ahead.failed) {
			buffer_check(&ahead, FAULT_WORDS("the row of the database"), &f);
			txn_fail(t, &f);
			break;
		}
		for (reader_init(&r, ahead.data, ahead.used); r.left > 0;)
			run_add(&m->to, read_span(&r, SORTED_MAX));
	}
	buffer_clear(&ahead);
}

/* Returns whether the merge is done. */
static bool merge_some(struct merge *m, struct txn *t, unsigned pages)
{
	m->to.txn = t;
	if (!m->read)
		merge_strings(m, t, pages);
	else if (run_end(&m->to, pages)) {
		for (unsigned i = 0; i < m->count; i++)
			run_retire(t, m->from[i].id);
		return true;
	}
	return false;
}

int merge_step(struct merge **m, struct store *s, unsigned pages, struct fault *f)
{
	struct txn *t = txn_begin(s, true, f);
	bool more = true, done = false;
	if (!t)
		return -1;
	if (*m)
		done = merge_some(*m, t, pages);
	else
		more = run_sweep(t, pages * ROWS_PER_PAGE) || (*m = merge_begin(t));
	if (txn_commit_derived(t, f) < 0) {
		merge_drop(m);
		return -1;
	}
	if (done)
		merge_drop(m);
	return more;
}
