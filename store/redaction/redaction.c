/* Searches the logs for confirmations, and keeps the progress of that search. */
#include "store/redaction/redaction.h"

#include <stdlib.h>

#include "proto/base/array.h"
#include "proto/event/event.h"
#include "proto/note/gap.h"
#include "proto/wire/unpack.h"
#include "proto/wire/value.h"
#include "store/db/progress.h"
#include "store/fold/fold.h"
#include "store/log/branch.h"
#include "store/log/checked.h"
#include "store/redaction/internal.h"

/* The entries of one call of redaction_search(). They take about a millisecond in memory. */
#define SEARCH_MAX 4096
/* A confirmation costs as much as this many entries, because signatures are verified. */
#define WORK_OF_CONFIRMATION 256
/* The progress is saved after this many entries, because a commit costs more than a new search. */
#define UNSAVED_MAX 16384
/* The first search after a start is saved sooner, or else every start would repeat it. */
#define FIRST_UNSAVED_MAX 1024
/* The number of the field Event.gap. */
#define GAP_FIELD 13

struct log_progress {
	uint64_t searched;
	bool has_deferred;
	uint64_t deferred; /* the first confirmation that may become valid later */
	uint64_t saved;
};

struct redaction {
	struct store *store;
	struct index *index;
	struct figures_rules rules;
	struct log_progress *log; /* by number */
	unsigned logs;
	uint64_t unsaved;
	bool has_reached_end;
	struct position due; /* a confirmation to carry out; its log is 0 if there is none */
	uint64_t fork_mark;  /* the mark of the forks when a confirmation was last deferred */
};

struct redaction *redaction_create(struct store *s, struct index *x, struct figures_rules rules)
{
	struct redaction *r = malloc(sizeof *r);
	*r = (struct redaction){ .store = s, .index = x, .rules = rules };
	return r;
}

void redaction_destroy(struct redaction *r)
{
	if (!r)
		return;
	free(r->log);
	free(r);
}

/* --- progress --- */

static void read_new_logs(struct redaction *r, struct txn *t)
{
	const uint32_t first = r->logs, last = log_last(t);
	ARRAY_EXTEND(r->log, r->logs, last + 1);
	for (uint32_t log = first; log <= last; log++) {
		const uint64_t saved = progress_get(t, PROGRESS_REDACTED, log);
		r->log[log].saved = saved;
		r->log[log].searched = saved <= log_size(t, log) ? saved : 0;
	}
}

/* After a restart, the search resumes at the first deferred confirmation. */
static uint64_t finished_size(const struct log_progress *p)
{
	return p->has_deferred ? p->deferred : p->searched;
}

/* A row that a failed transaction has lost only lets a search repeat. */
static void save_progress(struct redaction *r, struct txn *t)
{
	for (uint32_t log = 1; log < r->logs; log++) {
		struct log_progress *p = &r->log[log];
		if (p->saved != finished_size(p))
			progress_put(t, PROGRESS_REDACTED, log, finished_size(p));
		p->saved = finished_size(p);
	}
}

void redaction_rules_changed(struct redaction *r)
{
	for (uint32_t log = 1; log < r->logs; log++) {
		r->log[log].searched = finished_size(&r->log[log]);
		r->log[log].has_deferred = false;
	}
}

/* A fork can be settled by new evidence, by the member log, or by the last entries of a branch. */
static void follow_forks(struct redaction *r, struct txn *t)
{
	struct contest forks = { 0 };
	struct fault ignored;
	uint32_t log = 1;
	while (log < r->logs && !r->log[log].has_deferred)
		log++;
	if (log < r->logs && contest_read(&forks, t, &r->rules, &ignored) == 0
	    && forks.mark != r->fork_mark) {
		r->fork_mark = forks.mark;
		redaction_rules_changed(r);
	}
	contest_clear(&forks);
}

/* --- the search --- */

/* This is ten times faster than unpacking the entry. A tombstone has the same field. */
static bool may_be_confirmation(struct span entry)
{
	struct reader r;
	struct value v;
	reader_init(&r, entry.data, entry.size);
	while (r.left > 0 && value_read(&r, &v)) {
		if (v.number == GAP_FIELD)
			return true;
	}
	return false;
}

/* Returns NULL for a tombstone, and for a damaged entry, which counting reports. */
static Trac__Event *read_confirmation(struct txn *t, struct position at)
{
	struct fault ignored;
	struct span entry;
	if (!checked_entry(t, at.log, at.index, &entry, &ignored))
		return NULL;
	Trac__Event *e = event_open(entry, &ignored);
	if (e && e->has_id)
		return e;
	unpack_free(e);
	return NULL;
}

static bool is_in_doubt(const struct redaction *r, struct txn *t, struct position at)
{
	struct contest forks = { 0 };
	struct fault ignored;
	if (!branch_is(t, at.log) && fork_level(t, at.log) == 0)
		return false;
	const bool counts = contest_read(&forks, t, &r->rules, &ignored) == 0
			    && contest_counts(&forks, t, at);
	contest_clear(&forks);
	return !counts;
}

/* Returns true if a gap of the confirmation is due. Notes it as deferred if one may become due. */
static bool examine(struct redaction *r, struct txn *t, struct position at)
{
	const struct emptying w = { r->store, t, &r->rules, at.log };
	struct log_progress *p = &r->log[at.log];
	Trac__Event *e = read_confirmation(t, at);
	bool is_due = false, is_deferred = false;
	for (size_t i = 0; e && !is_due && i < e->n_gap; i++) {
		const enum gap_state state = emptying_judge(&w, e->gap[i]);
		is_due = state == GAP_DUE && !is_in_doubt(r, t, at);
		is_deferred |= state != GAP_VOID;
	}
	unpack_free(e);
	if (!is_due && is_deferred && !p->has_deferred) {
		p->has_deferred = true;
		p->deferred = at.index;
	}
	return is_due;
}

/* The search stays at a confirmation until none of its gaps is due any more. */
static enum redaction_state search_log(struct redaction *r, struct txn *t, uint32_t log, int *work)
{
	struct log_progress *p = &r->log[log];
	struct span entry;
	for (; p->searched < index_told(r->index, log); p->searched++) {
		const struct position at = { log, p->searched };
		if (++*work > SEARCH_MAX)
			return REDACTION_SEARCHING;
		r->unsaved++;
		if (!log_entry(t, log, at.index, &entry) || !may_be_confirmation(entry))
			continue;
		*work += gap_is_like(entry) ? 1 : WORK_OF_CONFIRMATION;
		if (examine(r, t, at)) {
			r->due = at;
			return REDACTION_MUST_WRITE;
		}
	}
	return REDACTION_DONE;
}

enum redaction_state redaction_search(struct redaction *r)
{
	enum redaction_state state = REDACTION_DONE;
	struct fault ignored;
	struct txn *t = txn_begin(r->store, false, &ignored);
	int work = 0;
	r->due.log = 0;
	if (!t)
		return REDACTION_DONE;
	read_new_logs(r, t);
	follow_forks(r, t);
	for (uint32_t log = 1; state == REDACTION_DONE && log < r->logs; log++)
		state = search_log(r, t, log, &work);
	txn_abort(t);
	const bool is_first_end = state == REDACTION_DONE && !r->has_reached_end;
	r->has_reached_end |= is_first_end;
	if (r->unsaved >= (is_first_end ? FIRST_UNSAVED_MAX : UNSAVED_MAX))
		return REDACTION_MUST_WRITE;
	return state;
}

/* --- writing --- */

/* Call this before the entries are emptied: only their old identifiers lead to the whole device. */
static void queue_devices(struct redaction *r, const struct emptying *w, const Trac__Event *e)
{
	struct concerned c;
	concerned_begin(&c, r->index, w->txn, true);
	for (size_t i = 0; i < e->n_gap; i++) {
		if (emptying_judge(w, e->gap[i]) == GAP_DUE)
			concerned_queue(&c, (struct position){ w->log, e->gap[i]->index });
	}
	concerned_end(&c);
}

static void carry_out(struct redaction *r, struct txn *t, struct position at)
{
	const struct emptying w = { r->store, t, &r->rules, at.log };
	Trac__Event *e = is_in_doubt(r, t, at) ? NULL : read_confirmation(t, at);
	if (!e)
		return;
	queue_devices(r, &w, e);
	index_unmerge(r->index);
	for (size_t i = 0; i < e->n_gap && !txn_failed(t); i++)
		emptying_follow(&w, e->gap[i]);
	unpack_free(e);
}

static int write_due(struct redaction *r, struct fault *f)
{
	struct txn *t = txn_begin(r->store, true, f);
	if (!t)
		return -1;
	if (r->due.log)
		carry_out(r, t, r->due);
	save_progress(r, t);
	return txn_commit_derived(t, f);
}

int redaction_write(struct redaction *r, struct fault *f)
{
	r->unsaved = 0;
	if (r->due.log && index_flush(r->index, f) < 0)
		return -1;
	if (write_due(r, f) == 0)
		return 0;
	/* On a full disk, the search continues without saving its progress. */
	return r->due.log || f->code == FAULT_IO ? -1 : 0;
}
