/*
 * Updates the counters: each new entry is folded with all events of its device. The number of
 * folded entries of each log is in TABLE_META ('g' log) and changes in the same transaction as the
 * counters.
 */
#include <stdlib.h>

#include "store/db/progress.h"
#include "store/derived/internal.h"

struct figures *figures_create(struct store *s, struct index *x, struct figures_rules rules)
{
	struct figures *g = calloc(1, sizeof *g);
	if (!g)
		return NULL;
	g->store = s;
	g->index = g->from = x;
	g->rules = rules;
	g->lookup = lookup_open(LOOKUP_TO_COUNT, &g->contest);
	if (!g->lookup) {
		free(g);
		return NULL;
	}
	return g;
}

void figures_destroy(struct figures *g)
{
	if (!g)
		return;
	figures_pause(g);
	index_destroy(g->ahead.written);
	lookup_close(g->lookup);
	contest_clear(&g->contest);
	hashtable_clear(&g->done);
	free(g);
}

void figures_contest_changed(struct figures *g)
{
	figures_pause(g);
	g->contest_known = false;
}

/* Drops the figures if they were folded by other rules, or other entries of forked logs count than
 * before. */
static void contest_follow(struct figures *g, struct txn *t)
{
	const uint64_t mark = count_mark(g);
	if (progress_get(t, PROGRESS_CONTEST, 0) == mark)
		return;
	progress_drop_figures(t);
	count_forget(g);
	progress_put(t, PROGRESS_CONTEST, 0, mark);
	progress_put(t, PROGRESS_CONTEST, 1, FOLD_ROWS);
}

int64_t figures_catch_up(struct figures *g, unsigned max, struct fault *f)
{
	if (figures_collect(g, f) || index_settle(g->index, f) || count_look(g, f))
		return -1;
	struct txn *t = txn_begin(g->store, true, f);
	if (!t)
		return -1;
	g->ahead.refused = false;
	contest_follow(g, t);
	int64_t left = count_entries(g, t, max, f);
	if (g->renamed && left >= 0) {
		progress_drop_figures(t);
		count_forget(g);
		left++;
	}
	g->renamed = false;
	/* damage to an entry of a device stops the figures only, so report it first */
	bool failed = txn_failed(t);
	if (left < 0 && !failed)
		txn_abort(t);
	if ((left < 0 && !failed) || txn_commit_derived(t, f)) {
		count_forget(g);
		return -1;
	}
	return left;
}

int figures_drop(struct figures *g, struct fault *f)
{
	figures_pause(g);
	struct txn *t = txn_begin(g->store, true, f);
	if (!t)
		return -1;
	progress_drop_figures(t);
	count_forget(g);
	return txn_commit(t, f);
}

bool figures_were_lenient(struct txn *t, uint32_t log)
{
	/* The oldest version stored no number for its rules. */
	return progress_get(t, PROGRESS_FOLDED, log) > 0
	       && (progress_get(t, PROGRESS_CONTEST, 1) & 0xffff) < FOLD_RULES_EVIDENCE;
}

uint64_t cells_lack(const struct index *x, struct txn *t)
{
	uint64_t lack = 0;
	for (uint32_t log = 1, last = log_last(t); log <= last; log++) {
		const uint64_t told = index_told(x, log);
		const uint64_t folded = progress_get(t, PROGRESS_FOLDED, log);

		lack += told > folded ? told - folded : 0;
	}
	return lack;
}
