/* Counts what is new: each entry is folded with all events of its device. */
#include "store/derived/internal.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/event/event.h"
#include "proto/wire/unpack.h"
#include "store/db/progress.h"
#include "store/log/checked.h"
#include "store/log/emptied.h"

/* What it costs to fold a device, beside the events that are read for it. An entry whose device was
 * folded just before costs 1. */
#define WORK_OF_ONE 16
/* Largest number of positions remembered as done, which takes 1 MiB. */
#define DONE_MAX 65536

/* --- positions whose devices were counted, so that each device is folded once --- */

/* An entry that comes later is folded itself, with all of its device. */
static bool is_done(const struct figures *g, struct position at)
{
	return hashtable_find(&g->done, position_hash(at)) != HASHTABLE_END;
}

/* True if its device was counted with all entries that are here now. */
static bool is_fresh(const struct figures *g, struct position at)
{
	const uint32_t number = hashtable_find(&g->done, position_hash(at));
	return number != HASHTABLE_END && number >= g->fresh;
}

void count_forget(struct figures *g)
{
	hashtable_clear(&g->done);
	g->fresh = 0;
}

static int done_add(struct figures *g, struct position at)
{
	return is_fresh(g, at) ? 0 : hashtable_add(&g->done, position_hash(at));
}

/* Returns whether there are new entries. */
static bool done_check(struct figures *g, struct txn *t)
{
	uint64_t told = 0;
	for (uint32_t log = 1, last = log_last(t); log <= last; log++)
		told += index_told(g->from, log);
	const bool is_new = told != g->told;
	if (g->done.count > DONE_MAX)
		count_forget(g);
	if (is_new)
		g->fresh = g->done.count;
	g->told = told;
	return is_new;
}

/* --- counting --- */

static bool stop_at_large(void *ctx, const struct ident *id, struct position at)
{
	return device_is_large(ctx, id, at);
}

static bool has_events(const struct lookup_result *c)
{
	for (unsigned i = 0; i < c->count; i++) {
		if (!c->event[i].is_context)
			return true;
	}
	return false;
}

/* Finds all events of the device of that event, which it takes. */
static int find_device(struct figures *g, struct txn *t, struct position at, Trac__Event *e,
		       struct fault *f)
{
	const struct lookup_query q = { at, e, stop_at_large, t };
	if (lookup_run(g->lookup, g->from, t, &q, &g->closure, f) < 0)
		return -1;
	g->work += 1 + g->closure.reads;
	return 0;
}

/* Returns 1, 0 if no event is there any more, or -1. */
static int find_stored(struct figures *g, struct txn *t, struct position at, struct fault *f)
{
	Trac__Event *e = event_at(t, at);
	return !e ? 0 : find_device(g, t, at, e, f) < 0 ? -1 : 1;
}

static void forget_phones(struct figures *g)
{
	lookup_forget(g->lookup);
	*g->divided = '\0';
}

static int mark_done(struct figures *g, struct txn *t, struct fault *f)
{
	for (unsigned i = 0; i < g->closure.own_count; i++) {
		const struct lookup_event *d = &g->closure.event[i];
		/* count_listed() must see each correction. */
		if (d->event->body_case == TRAC__EVENT__BODY_CORRECTED && lookup_terms_exist(t))
			continue;
		/* a device that was cut may be complete when found from another event */
		if (!d->is_context && !g->closure.limit && done_add(g, d->at))
			return fault_set(f, FAULT_LIMIT, "not enough memory to count devices");
	}
	return 0;
}

/* --- phones that share a serial number --- */

static bool is_counted(void *context, struct txn *t, struct position at)
{
	return is_done(context, at) || at.index < progress_get(t, PROGRESS_FOLDED, at.log);
}

/* The first few phones with a serial number are stored as one device. This function removes that
 * device, and counts each phone again by itself. It overwrites the closure. */
static int divide_phones(struct figures *g, struct txn *t, struct fault *f)
{
	struct found old;
	snprintf(g->divided, sizeof g->divided, "%s", g->closure.identifiers.shared_serial);
	int rc = lookup_phones(g->lookup, g->from, t, g->divided, is_counted, g, &old);
	if (rc < 0)
		fault_set(f, FAULT_LIMIT, "not enough memory to count devices");
	if (rc == 0) {
		rc = device_forget_value(g->from, t, g->divided, &g->summaries, f);
		g->fresh = g->done.count;
	}
	for (unsigned i = 0; rc >= 0 && i < old.count; i++) {
		rc = is_fresh(g, old.at[i]) ? 0 : find_stored(g, t, old.at[i], f);
		if (rc > 0)
			rc = device_count(&g->closure, g->from, t, &g->rules, &g->summaries, f)
				     ? -1 : mark_done(g, t, f);
	}
	free(old.at);
	return rc < 0 ? -1 : 0;
}

/* Takes the event, which may be NULL. */
static int count_closure(struct figures *g, struct txn *t, struct position at, Trac__Event *e,
			 struct fault *f)
{
	if (find_device(g, t, at, e, f) < 0)
		return -1;
	const char *shared = g->closure.identifiers.shared_serial;
	if (shared && strcmp(shared, g->divided) != 0
	    && (divide_phones(g, t, f) < 0 || find_device(g, t, at, event_at(t, at), f) < 0))
		return -1;
	if (!g->closure.limit && !has_events(&g->closure))
		return 0;
	return device_count(&g->closure, g->from, t, &g->rules, &g->summaries, f);
}

/* --- devices that have had the same disks, whose watches may change with the new events --- */

struct neighbours {
	unsigned count;
	struct neighbour {
		struct position at;
		bool counted;
		bool is_deferred; /* a wipe or a correction without a device */
	} *event;                  /* owned; sorted */
};

static int neighbours_find(struct neighbours *n, const struct lookup_result *c)
{
	unsigned own = c->own_count;
	*n = (struct neighbours){ 0 };
	if (c->limit || c->count == own)
		return 0;
	n->event = calloc(c->count - own, sizeof *n->event);
	if (!n->event)
		return -1;
	for (unsigned i = own; i < c->count; i++) {
		const Trac__Event *e = c->event[i].event;
		if (c->event[i].is_context)
			continue;
		n->event[n->count].at = c->event[i].at;
		n->event[n->count++].is_deferred =
			!e->n_device && (e->body_case == TRAC__EVENT__BODY_DATA_ERASED
					 || e->body_case == TRAC__EVENT__BODY_CORRECTED);
	}
	qsort(n->event, n->count, sizeof *n->event, position_compare);
	return 0;
}

static void neighbours_mark(struct neighbours *n, const struct lookup_result *c)
{
	for (unsigned i = 0; i < c->own_count; i++) {
		struct neighbour *e = bsearch(&c->event[i].at, n->event, n->count,
					      sizeof *n->event, position_compare);
		if (e)
			e->counted = true;
	}
}

/* Each event of a loose disk is a neighbour. Its wipes come in a second pass, so that they cannot
 * crowd out the arrival that puts the disk in the stock. */
static int neighbours_count(struct figures *g, struct txn *t, struct neighbours *n,
			    struct fault *f)
{
	unsigned left = NEIGHBOURS_MAX;
	int rc = 0;
	for (unsigned k = 0; !rc && k < 2 * n->count && left > 0; k++) {
		const unsigned i = k % n->count;
		if (n->event[i].is_deferred != (k >= n->count))
			continue;
		if (n->event[i].counted || is_fresh(g, n->event[i].at))
			continue;
		left--;
		rc = count_closure(g, t, n->event[i].at, event_at(t, n->event[i].at), f);
		if (!rc)
			neighbours_mark(n, &g->closure);
	}
	return rc;
}

/* Takes the event. */
static int count_device(struct figures *g, struct txn *t, struct position at, Trac__Event *e,
			struct fault *f)
{
	struct neighbours n;
	if (count_closure(g, t, at, e, f) || mark_done(g, t, f))
		return -1;
	if (neighbours_find(&n, &g->closure))
		return fault_set(f, FAULT_LIMIT, "not enough memory to count devices");
	int rc = neighbours_count(g, t, &n, f);
	free(n.event);
	return rc;
}

struct listed_count {
	struct figures *figures;
	struct txn *txn;
	struct fault *fault;
};

static int count_listed_event(void *ctx, struct position at)
{
	const struct listed_count *w = ctx;
	struct figures *g = w->figures;
	Trac__Event *e = is_fresh(g, at) ? NULL : contest_read_event(&g->contest, w->txn, at);
	if (e && !event_is_mere_announcement(e))
		return count_device(g, w->txn, at, e, w->fault);
	unpack_free(e);
	return 0;
}

/* Counts the devices of a list again, if the entry is a list with terms or corrects one. */
static int count_listed(struct figures *g, struct txn *t, struct position at, struct fault *f)
{
	struct listed_count w = { g, t, f };
	Trac__Event *list = lookup_terms_find(g->from, t, &at);
	if (!list)
		return 0;
	if (lookup_terms_register(g->from, t, list, at))
		g->fresh = g->done.count;
	const int rc = lookup_terms_visit(g->from, t, list, at.log, count_listed_event, &w);
	unpack_free(list);
	return rc;
}

/* Folds the devices again whose entries were emptied, from the copies. */
static int count_copies(struct figures *g, struct txn *t, uint32_t log, const Trac__Event *said,
			struct fault *f)
{
	int rc = 0;
	for (size_t i = 0; !rc && i < said->n_gap; i++) {
		const struct position at = { log, emptied_copy(t, log, said->gap[i]->copy) };
		Trac__Event *copy = event_at(t, at);

		if (copy)
			rc = count_device(g, t, at, copy, f) ? -1 : count_listed(g, t, at, f);
	}
	return rc;
}

/* Takes the event, by which a hub confirms that entries may be emptied. */
static int count_gaps(struct figures *g, struct txn *t, struct position at, Trac__Event *said,
		      struct fault *f)
{
	struct emptying w = {
		.store = g->store, .txn = t, .rules = &g->rules, .log = at.log,
	};
	index_unmerge(g->from);
	emptying_follow(&w, said);
	forget_phones(g);
	const int rc = w.count > 0 ? count_copies(g, t, at.log, said, f) : 0;
	g->renamed = g->renamed || w.renamed;
	unpack_free(said);
	return rc;
}

/* The keys of emptied entries are removed from the index, which is not done ahead. */
static int refuse(struct figures *g, Trac__Event *e)
{
	g->ahead.refused = true;
	unpack_free(e);
	return 0;
}

static int count_entry(struct figures *g, struct txn *t, struct position at, struct span entry,
		       bool is_disputed, struct fault *f)
{
	struct fault ignored;
	Trac__Event *e = event_open(entry, &ignored);
	if (!e)
		return 0;
	if (e->has_id && e->n_gap > 0 && !is_disputed)
		return g->from == g->index ? count_gaps(g, t, at, e, f) : refuse(g, e);
	if (event_is_mere_announcement(e)) {
		const bool has_terms = lookup_is_list_with_terms(e);
		unpack_free(e);
		return has_terms ? count_listed(g, t, at, f) : 0;
	}
	const bool is_correction = e->body_case == TRAC__EVENT__BODY_CORRECTED;
	if (count_device(g, t, at, e, f))
		return -1;
	return is_correction && lookup_terms_exist(t) ? count_listed(g, t, at, f) : 0;
}

/* --- what a node knows beside the logs --- */

int count_device_of(struct figures *g, struct txn *t, const struct figures_rules *rules,
		    struct position at, struct tally *out, struct fault *f)
{
	forget_phones(g);
	const int found = find_stored(g, t, at, f);
	g->work = 0;
	if (found <= 0 || g->closure.limit)
		return found < 0 ? -1 : 0;
	return device_contribute(&g->closure, t, rules, out, f) < 0 ? -1 : 1;
}

/* Tells what the event there counts for by these rules. */
static int tell_event(struct figures *g, struct txn *t, const struct figures_rules *rules,
		      struct position at, figures_differ *differ, void *ctx, int sign,
		      struct fault *f)
{
	struct tally tally = { 0 };
	struct contribution c;
	const int rc = device_contribute(&g->closure, t, rules, &tally, f);
	for (unsigned i = 0; !rc && i < tally.count; i++) {
		if (position_compare(&tally.change[i].at, &at) == 0 &&
		    change_read(&tally.change[i], &c))
			differ(ctx, &c, sign);
	}
	tally_clear(&tally);
	return rc;
}

unsigned kept_siblings(struct figures *g, struct txn *t, struct position at, struct position *out,
		       unsigned max)
{
	unsigned count = 0;
	forget_phones(g);
	if (find_stored(g, t, at, &(struct fault){ 0 }) <= 0)
		return 0;
	for (unsigned i = 0; i < g->closure.own_count && count < max; i++) {
		const struct lookup_event *e = &g->closure.event[i];
		if (!e->is_context && e->event->has_kept && position_compare(&e->at, &at) != 0)
			out[count++] = e->at;
	}
	g->work = 0;
	return count;
}

int figures_compare(struct figures *g, struct txn *t, const struct figures_rules *whole,
		    const struct position *at, unsigned count, figures_differ *differ, void *ctx,
		    struct fault *f)
{
	int rc = 0;
	forget_phones(g);
	for (unsigned i = 0; !rc && i < count; i++) {
		const int found = find_stored(g, t, at[i], f);
		rc = found < 0 ? -1 : 0;
		if (found <= 0 || g->closure.limit)
			continue;
		rc = tell_event(g, t, whole, at[i], differ, ctx, 1, f) ||
		     tell_event(g, t, &g->rules, at[i], differ, ctx, -1, f) ? -1 : 0;
	}
	g->work = 0;
	return rc;
}

/* --- logs --- */

/* Charges an entry to the budget: long lives would otherwise block the node. */
static void spend(struct figures *g, unsigned *budget)
{
	const unsigned cost = g->work > 0 ? WORK_OF_ONE + g->work : 1;
	*budget -= cost < *budget && !atomic_load(&g->ahead.hurry) ? cost : *budget;
	g->work = 0;
}

/* Folds the entries of a log that *budget allows. Returns the number of remaining entries, or -1 on
 * a fault. */
static int64_t count_log(struct figures *g, struct txn *t, uint32_t log, unsigned *budget,
			 struct fault *f)
{
	/* Only fold entries that are indexed, because a device would otherwise be incomplete. */
	const uint64_t first = progress_get(t, PROGRESS_FOLDED, log);
	const uint64_t end = index_told(g->from, log);
	uint64_t at = first;
	struct span entry;
	for (; at < end && *budget > 0 && !g->ahead.refused && !txn_failed(t);
	     at++, spend(g, budget)) {
		const struct position p = { log, at };
		if (is_done(g, p))
			continue;
		const bool is_disputed = !contest_counts(&g->contest, t, p);
		if (is_disputed && !contest_spares(&g->contest, t, p))
			continue;
		if (!checked_entry(t, log, at, &entry, f))
			return -1;
		if (count_entry(g, t, p, entry, is_disputed, f))
			return -1;
		if (g->ahead.refused)
			break;
	}
	if (at > first)
		progress_put(t, PROGRESS_FOLDED, log, at);
	return at < end ? (int64_t)(end - at) : 0;
}

int64_t count_entries(struct figures *g, struct txn *t, unsigned max, struct fault *f)
{
	unsigned budget = max * WORK_OF_ONE;
	int64_t left = 0, rest = 0;
	forget_phones(g);
	for (uint32_t log = 1, last = log_last(t); rest >= 0 && log <= last; log++) {
		rest = count_log(g, t, log, &budget, f);
		left += rest;
	}
	summaries_write(&g->summaries, t);
	if (rest == 0 && left == 0)
		counters_mark_complete(t);
	return rest < 0 ? -1 : left;
}

/* It uses a reading transaction, so that damage found here does not fail a write. */
int count_look(struct figures *g, struct fault *f)
{
	struct txn *t = txn_begin(g->store, false, f);
	int rc = 0;
	if (!t)
		return -1;
	if (done_check(g, t) && g->contest.waits)
		g->contest_known = false;
	if (!g->contest_known)
		rc = contest_read(&g->contest, t, &g->rules, f);
	if (txn_failed(t)) {
		txn_commit(t, f);   /* to get the fault */
		f->code = FAULT_UNPROVED;
		return fault_prefix(f, "the indicators cannot be updated");
	}
	txn_abort(t);
	g->contest_known = rc == 0;
	return rc;
}

uint64_t count_mark(const struct figures *g)
{
	/* mixed, so that an older version folds anew what this one folded */
	return g->contest.mark ^ hash_number(FOLD_ROWS)
	       ^ (g->rules.self ? hash_text(g->rules.self) : 0);
}
