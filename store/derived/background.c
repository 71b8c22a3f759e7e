/*
 * Counts new entries in a second thread.
 *
 * The thread reads a snapshot of the store and of the flushed part of the index, and keeps the rows
 * that change in memory (txn_draft()). The first thread stores them later, and changes none of
 * these rows before that. Besides this file's struct, the threads share only the rules and the
 * forks, which stay constant meanwhile.
 */
#include <stdlib.h>
#include <time.h>

#include "store/db/beside.h"
#include "store/db/changes.h"
#include "store/db/progress.h"
#include "store/derived/internal.h"

/* One run takes about 0.4 s, and its rows are stored in 30 ms. */
#define RUN_DEVICES 8192

struct background {
	struct store *store;
	struct beside thread;
	struct pass pass;  /* It owns its index. */
	struct txn *draft; /* This is NULL unless the thread runs, or has left results. */
	uint64_t mark;     /* the progress of counting when the run began */
	bool has_failed;
	struct fault fault;
};

struct background *background_create(struct store *s, const struct figures_rules *rules,
				     const struct contest *forks)
{
	struct background *b = calloc(1, sizeof *b);
	b->store = s;
	pass_open(&b->pass, NULL, rules, forks);
	return b;
}

void background_destroy(struct background *b)
{
	background_cancel(b);
	index_destroy(b->pass.index);
	pass_close(&b->pass);
	free(b);
}

/* This changes when the rows are discarded, or a log is cut. */
static uint64_t progress_mark(struct txn *t)
{
	uint64_t mark = progress_get(t, PROGRESS_CONTEST, 0);
	for (uint32_t log = 1, last = log_last(t); log <= last; log++)
		mark = hash_number(mark ^ progress_get(t, PROGRESS_FOLDED, log));
	return mark;
}

/* --- starting --- */

static void count(void *background)
{
	struct background *b = background;
	b->has_failed = pass_count_new(&b->pass, b->draft, RUN_DEVICES, &b->fault) < 0;
}

/* Returns true if counted entries are missing from that index. The thread would then count their
 * devices as if these entries had never come. */
static bool lacks_counted_entries(const struct index *x, struct txn *t)
{
	for (uint32_t log = 1, last = log_last(t); log <= last; log++) {
		if (progress_get(t, PROGRESS_FOLDED, log) > index_told(x, log))
			return true;
	}
	return false;
}

static enum background_start start_thread(struct background *b)
{
	if (cells_lack(b->pass.index, b->draft) == 0)
		return BACKGROUND_AWAITS_INDEX;
	b->mark = progress_mark(b->draft);
	if (lacks_counted_entries(b->pass.index, b->draft)
	    || beside_begin(&b->thread, count, b) < 0)
		return BACKGROUND_UNAVAILABLE;
	return BACKGROUND_STARTED;
}

enum background_start background_start(struct background *b, const struct index *x, struct fault *f)
{
	b->pass.index = index_written(b->pass.index, x);
	b->draft = txn_draft(b->store, f);
	if (!b->draft)
		return BACKGROUND_FAILED;
	const enum background_start result = start_thread(b);
	if (result != BACKGROUND_STARTED) {
		txn_abort(b->draft);
		b->draft = NULL;
	}
	return result;
}

/* --- ending --- */

static bool is_running(const struct background *b)
{
	return b->draft && !atomic_load(&b->thread.ended);
}

bool background_wait(const struct background *b, int wait_ms)
{
	const struct timespec one_ms = { .tv_nsec = 1000000 };
	for (; wait_ms > 0 && is_running(b); wait_ms--)
		nanosleep(&one_ms, NULL);
	return !is_running(b);
}

bool background_has_results(const struct background *b)
{
	return b->draft != NULL;
}

/* Stops the thread after its current entry, and takes its transaction. */
static struct txn *stop(struct background *b)
{
	atomic_store(&b->pass.must_stop, true);
	beside_wait(&b->thread);
	atomic_store(&b->pass.must_stop, false);
	struct txn *draft = b->draft;
	b->draft = NULL;
	return draft;
}

static int write_rows(struct background *b, struct changes *rows, struct fault *f)
{
	struct txn *t = txn_begin(b->store, true, f);
	if (!t)
		return -1;
	if (progress_mark(t) == b->mark)
		changes_write(rows, t);
	else
		pass_forget(&b->pass);
	return txn_commit_derived(t, f);
}

int background_store(struct background *b, struct fault *f)
{
	struct changes *rows = txn_drafted(stop(b), f);
	int rc = -1;
	if (rows && b->has_failed)
		*f = b->fault;
	else if (rows)
		rc = write_rows(b, rows, f);
	changes_destroy(rows);
	if (rc < 0)
		pass_forget(&b->pass);
	return rc;
}

void background_cancel(struct background *b)
{
	if (!b->draft)
		return;
	txn_abort(stop(b));
	pass_forget(&b->pass);
}

void background_forget(struct background *b)
{
	pass_forget(&b->pass);
}
