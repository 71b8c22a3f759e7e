/* Decides which work is due, and in which thread. Each kind of work has its own transaction. */
#include "store/derived/derived.h"

#include <stdlib.h>

#include "store/db/progress.h"
#include "store/db/stale.h"
#include "store/derived/internal.h"

/* A slice of a recount has at most this many devices, however urgent it is. */
#define RECOUNT_DEVICES_MAX 1024

/* The loss of more entries than this causes a full recount, because it is prepared in one step. */
#define LOST_ENTRIES_MAX 4096

/* Some work in a write transaction. It returns 0 or -1. */
typedef int write_step(struct figures *g, struct txn *t, unsigned devices, struct fault *f);

struct figures *figures_create(struct store *s, struct index *x, struct figures_rules rules)
{
	struct figures *g = malloc(sizeof *g);
	*g = (struct figures){ .store = s, .index = x, .rules = rules };
	pass_open(&g->pass, x, &g->rules, &g->forks);
	g->background = background_create(s, &g->rules, &g->forks);
	return g;
}

void figures_destroy(struct figures *g)
{
	if (!g)
		return;
	background_destroy(g->background);
	pass_close(&g->pass);
	contest_clear(&g->forks);
	free(g);
}

void figures_pause(struct figures *g)
{
	background_cancel(g->background);
}

void figures_rules_changed(struct figures *g)
{
	background_cancel(g->background);
	g->basis.is_checked = false;
}

bool figures_wait(const struct figures *g, int wait_ms)
{
	return background_wait(g->background, wait_ms);
}

/* --- what remains to be done --- */

/* The rows of another version, or of a node with another name, have another mark. */
static uint64_t format_mark(const struct figures *g)
{
	return hash_number(FOLD_ROWS) ^ (g->rules.self ? hash_text(g->rules.self) : 0);
}

static bool are_obsolete(const struct figures *g, struct txn *t)
{
	return progress_get(t, PROGRESS_CONTEST, 0) != format_mark(g);
}

static bool has_old_rows_to_remove(struct txn *t)
{
	struct stale_range first;
	return stale_peek(t, &first) && first.step == STALE_REMOVE;
}

static bool is_complete(struct txn *t)
{
	return txn_get(t, TABLE_DEVICES, ROW_PREFIX(ROW_COUNTED), &(struct span){ 0 });
}

static uint64_t count_indexed(const struct index *x, struct txn *t)
{
	uint64_t count = 0;
	for (uint32_t log = 1, last = log_last(t); log <= last; log++)
		count += index_told(x, log);
	return count;
}

uint64_t cells_lack(const struct index *x, struct txn *t)
{
	if (progress_get(t, PROGRESS_CONTEST, 1) != FOLD_ROWS)
		return count_indexed(x, t);
	uint64_t lack = stale_count(t);
	for (uint32_t log = 1, last = log_last(t); log <= last; log++) {
		const uint64_t indexed = index_told(x, log);
		const uint64_t counted = indexed ? progress_get(t, PROGRESS_FOLDED, log) : 0;
		lack += indexed > counted ? indexed - counted : 0;
	}
	return lack;
}

uint64_t figures_recount_left(const struct figures *g, struct txn *t)
{
	struct stale_range first;
	if (are_obsolete(g, t))
		return count_indexed(g->index, t);
	const uint64_t lack = cells_lack(g->index, t);
	const uint64_t changed = g->basis.is_checked ? 0 : basis_count_changed(g, t);
	if (changed > 0 || stale_peek(t, &first) || !is_complete(t) || lack > FIGURES_BACKLOG_MAX)
		return lack + changed;
	return 0;
}

bool figures_may_show_redacted(const struct figures *g, struct txn *t)
{
	return are_obsolete(g, t) ? discard_has_rows(t) : has_old_rows_to_remove(t);
}

/* The state of the rows, as far as it decides the next step. */
struct survey {
	bool are_obsolete, is_complete;
	enum stale_step stale; /* the most urgent step in the queue */
	uint32_t logs;
	uint64_t indexed, left;
};

static int survey(struct figures *g, struct survey *out, struct fault *f)
{
	struct txn *t = txn_begin(g->store, false, f);
	struct stale_range first;
	if (!t)
		return -1;
	out->are_obsolete = are_obsolete(g, t);
	out->is_complete = is_complete(t);
	out->stale = stale_peek(t, &first) ? first.step : STALE_NOTHING;
	out->logs = log_last(t);
	out->indexed = count_indexed(g->index, t);
	if (out->are_obsolete)
		out->left = out->indexed + 1;
	else if (g->has_caught_up && !out->stale)
		out->left = out->indexed - g->caught_up;
	else
		out->left = cells_lack(g->index, t);
	if (out->left == 0) {
		g->has_caught_up = true;
		g->caught_up = out->indexed;
	}
	return txn_commit(t, f);
}

/* --- steps --- */

static void forget_counted(struct figures *g)
{
	g->has_caught_up = false;
	pass_forget(&g->pass);
	background_forget(g->background);
}

/* Runs a step, and brings the survey up to date. */
static int run(struct figures *g, write_step *step, unsigned devices, struct survey *s,
	       struct fault *f)
{
	struct txn *t = txn_begin(g->store, true, f);
	if (!t)
		return -1;
	int rc = step(g, t, devices, f);
	if (rc < 0 && !txn_failed(t))
		txn_abort(t);
	else
		rc = txn_commit_derived(t, f); /* The fault of a failed transaction comes first. */
	if (rc == 0)
		return survey(g, s, f);
	forget_counted(g);
	return -1;
}

static int discard_step(struct figures *g, struct txn *t, unsigned devices, struct fault *f)
{
	(void)devices, (void)f;
	forget_counted(g);
	g->basis.is_checked = false;
	if (!discard_slice(t))
		return 0;
	progress_put(t, PROGRESS_CONTEST, 0, format_mark(g));
	progress_put(t, PROGRESS_CONTEST, 1, FOLD_ROWS);
	progress_note_recount(t);
	return 0;
}

static int remove_step(struct figures *g, struct txn *t, unsigned devices, struct fault *f)
{
	(void)devices;
	forget_counted(g);
	return recount_slice(&g->pass, t, STALE_REMOVE, RECOUNT_DEVICES_MAX, f);
}

static int basis_step(struct figures *g, struct txn *t, unsigned devices, struct fault *f)
{
	(void)devices, (void)f;
	basis_update(g, t);
	return 0;
}

static int recount_step(struct figures *g, struct txn *t, unsigned devices, struct fault *f)
{
	background_forget(g->background);
	return recount_slice(&g->pass, t, STALE_COUNT,
			     devices < RECOUNT_DEVICES_MAX ? devices : RECOUNT_DEVICES_MAX, f);
}

static int count_step(struct figures *g, struct txn *t, unsigned devices, struct fault *f)
{
	background_forget(g->background);
	const int64_t left = pass_count_new(&g->pass, t, devices, f);
	g->has_caught_up = left == 0;
	g->caught_up = count_indexed(g->index, t);
	if (left == 0)
		counters_mark_complete(t);
	return left < 0 ? -1 : 0;
}

/* The forks are read in a transaction of their own, so that damage to them fails no write. */
static int read_forks(struct figures *g, struct fault *f)
{
	struct txn *t = txn_begin(g->store, false, f);
	if (!t)
		return -1;
	const int rc = contest_read(&g->forks, t, &g->rules, f);
	if (!txn_failed(t)) {
		txn_abort(t);
		return rc;
	}
	txn_commit(t, f); /* This gets the fault. */
	f->code = FAULT_UNPROVED;
	return fault_prefix(f, "the indicators cannot be updated");
}

/* Queues the entries that count differently now than when the rows were computed. */
static int follow_basis(struct figures *g, struct survey *s, struct fault *f)
{
	if (g->basis.logs != s->logs || (g->forks.waits && g->basis.indexed != s->indexed))
		g->basis.is_checked = false;
	if (g->basis.is_checked)
		return 0;
	if (read_forks(g, f) < 0 || run(g, basis_step, 0, s, f) < 0)
		return -1;
	g->basis.is_checked = true;
	g->basis.logs = s->logs;
	g->basis.indexed = s->indexed;
	return 0;
}

/* Does a slice of the work that precedes new entries. Rows with a redacted name go first, because
 * their removal reads no entry, and so cannot fail on a damaged one. */
static int repair_rows(struct figures *g, unsigned devices, struct survey *s, struct fault *f)
{
	if (s->are_obsolete && run(g, discard_step, devices, s, f) < 0)
		return -1;
	if (s->are_obsolete)
		return 0;
	if (s->stale == STALE_REMOVE && run(g, remove_step, devices, s, f) < 0)
		return -1;
	if (s->stale == STALE_REMOVE)
		return 0;
	if (follow_basis(g, s, f) < 0)
		return -1;
	return s->stale ? run(g, recount_step, devices, s, f) : 0;
}

static int count_new(struct figures *g, const struct figures_budget *b, struct survey *s,
		     struct figures_progress *out, struct fault *f)
{
	unsigned devices = b->devices;
	if (s->left == 0 && s->is_complete)
		return 0;
	if (s->left > b->backlog) {
		const enum background_start start = background_start(g->background, g->index, f);
		out->awaits_index = start == BACKGROUND_AWAITS_INDEX;
		if (start != BACKGROUND_UNAVAILABLE)
			return start == BACKGROUND_FAILED ? -1 : 0;
		devices = devices < RECOUNT_DEVICES_MAX ? devices : RECOUNT_DEVICES_MAX;
	}
	return run(g, count_step, devices, s, f);
}

/* The other thread has counted without the newest entries, perhaps devices that this one knew. */
static int store_background(struct figures *g, struct fault *f)
{
	if (!background_has_results(g->background))
		return 0;
	g->has_caught_up = false;
	pass_forget(&g->pass);
	return background_store(g->background, f);
}

int figures_advance(struct figures *g, const struct figures_budget *b, struct figures_progress *out,
		    struct fault *f)
{
	const bool is_running = !figures_wait(g, 0);
	struct survey s;
	*out = (struct figures_progress){ 0 };
	if (b->devices == 0)
		return is_running ? 0 : store_background(g, f);
	if (is_running && survey(g, &s, f) < 0)
		return -1;
	if (is_running && s.left > b->backlog) {
		out->left = s.left;
		return 0;
	}
	if (store_background(g, f) < 0 || survey(g, &s, f) < 0
	    || repair_rows(g, b->devices, &s, f) < 0)
		return -1;
	if (!s.are_obsolete && !s.stale && count_new(g, b, &s, out, f) < 0)
		return -1;
	out->left = s.left;
	return 0;
}

int figures_prepare_loss(struct figures *g, struct position first, struct fault *f)
{
	const uint64_t end = index_told(g->index, first.log);
	struct concerned c;
	figures_pause(g);
	if (end > first.index + LOST_ENTRIES_MAX)
		return figures_discard(g->store, f);
	struct txn *t = txn_begin(g->store, true, f);
	if (!t)
		return -1;
	concerned_begin(&c, g->index, t, true);
	for (struct position at = first; at.index < end; at.index++)
		concerned_queue(&c, at);
	concerned_end(&c);
	return txn_commit(t, f);
}

int figures_discard(struct store *s, struct fault *f)
{
	struct txn *t = txn_begin(s, true, f);
	if (!t)
		return -1;
	progress_disown_figures(t);
	return txn_commit(t, f);
}

void figures_mark_changed(struct txn *t, struct position at)
{
	stale_add(t, (struct stale_range){ STALE_SEARCH, at.log, at.index, at.index + 1 });
}
