/*
 * Counts in a second thread. It reads the store as it was when it began, finds events by what the
 * index had written then, and keeps the rows that change to itself (txn_draft()). The first thread
 * writes them when it has time. Nobody else changes these rows meanwhile: each function of
 * derived.h ends the thread before.
 */
#include "store/db/changes.h"
#include "store/db/progress.h"
#include "store/derived/internal.h"

/* What the thread cannot count, the caller has to wait for: each call counts this part of max. */
#define FIRST_HERE 16

static void work(void *ctx)
{
	struct figures *g = ctx;
	g->ahead.left = count_entries(g, g->ahead.txn, g->ahead.max, &g->ahead.fault);
}

/* Changes when somebody else counts, or cuts a log. */
static uint64_t mark_of(struct txn *t)
{
	uint64_t mark = progress_get(t, PROGRESS_CONTEST, 0);
	for (uint32_t log = 1, last = log_last(t); log <= last; log++)
		mark = hash_number(mark ^ progress_get(t, PROGRESS_FOLDED, log));
	return mark;
}

static void end(struct figures *g)
{
	atomic_store(&g->ahead.hurry, true);
	beside_wait(&g->ahead.beside);
	atomic_store(&g->ahead.hurry, false);
	g->from = g->index;
}

static int write_rows(struct figures *g, struct changes *d, struct fault *f)
{
	struct txn *t = txn_begin(g->store, true, f);
	if (!t)
		return -1;
	if (mark_of(t) == g->ahead.mark)
		changes_write(d, t);
	else
		count_forget(g);
	return txn_commit_derived(t, f);
}

int figures_collect(struct figures *g, struct fault *f)
{
	struct ahead *a = &g->ahead;
	struct changes *d;
	int rc = -1;
	if (!a->txn)
		return 0;
	end(g);
	d = txn_drafted(a->txn, f);
	a->txn = NULL;
	if (d && a->left < 0)
		*f = a->fault;
	else if (d)
		rc = write_rows(g, d, f);
	changes_destroy(d);
	if (rc)
		count_forget(g);
	return rc;
}

void figures_pause(struct figures *g)
{
	if (!g->ahead.txn)
		return;
	end(g);
	txn_abort(g->ahead.txn);
	g->ahead.txn = NULL;
	count_forget(g);
}

/* True if entries were counted that the index has not written: without them, their devices would be
 * counted as if they had never come. */
static bool is_beyond(const struct figures *g, struct txn *t)
{
	for (uint32_t log = 1, last = log_last(t); log <= last; log++) {
		if (progress_get(t, PROGRESS_FOLDED, log) > index_told(g->ahead.written, log))
			return true;
	}
	return false;
}

/* Begins what the thread will read. -1: fault. */
static int prepare(struct figures *g, struct fault *f)
{
	struct ahead *a = &g->ahead;
	a->written = index_written(a->written, g->index);
	if (!a->written)
		return fault_set(f, FAULT_LIMIT, "not enough memory to count devices");
	g->from = a->written;
	a->txn = count_look(g, f) ? NULL : txn_draft(g->store, f);
	if (!a->txn)
		g->from = g->index;
	return a->txn ? 0 : -1;
}

static bool start(struct figures *g)
{
	struct ahead *a = &g->ahead;
	a->mark = mark_of(a->txn);
	a->lack = (int64_t)cells_lack(g->index, a->txn);
	return !a->refused && !is_beyond(g, a->txn) &&
	       progress_get(a->txn, PROGRESS_CONTEST, 0) == count_mark(g) &&
	       beside_begin(&a->beside, work, g) == 0;
}

bool figures_are_ahead(const struct figures *g)
{
	return g->ahead.txn && !atomic_load(&g->ahead.beside.ended);
}

int64_t figures_ahead(struct figures *g, unsigned max, struct fault *f)
{
	struct ahead *a = &g->ahead;
	if (figures_are_ahead(g))
		return a->lack;
	if (figures_collect(g, f) || prepare(g, f))
		return -1;
	a->max = max;
	const bool lacks = cells_lack(a->written, a->txn) > 0;
	if (lacks && start(g))
		return a->lack;
	txn_abort(a->txn);
	a->txn = NULL;
	g->from = g->index;
	return lacks ? figures_catch_up(g, max / FIRST_HERE, f) : 0;
}
