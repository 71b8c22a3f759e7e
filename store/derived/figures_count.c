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

static bool has_events(const struct closure *c)
{
	for (unsigned i = 0; i < c->count; i++) {
		if (!c->tied[i].shown)
			return true;
	}
	return false;
}

/* Finds all events of the device whose event is there. */
static void close_device(struct figures *g, struct txn *t)
{
	g->closure.stop = stop_at_large;
	g->closure.without_announced = true;
	g->closure.contest = &g->contest;
	g->closure.stop_ctx = t;
	closure_run(&g->closure, g->from, t);
	if (!g->closure.cut)
		closure_add_terms(&g->closure, g->from, t, terms_exist(t));
	if (!g->closure.cut)
		closure_add_disks(&g->closure, g->from, t);
	if (!g->closure.cut)
		closure_add_media(&g->closure, g->from, t);
	g->work += 1 + CLOSURE_LOOKS_MAX - g->closure.looks;
}

static int mark_done(struct figures *g, struct txn *t, struct fault *f)
{
	for (unsigned i = 0; i < closure_own(&g->closure); i++) {
		const struct closure_event *d = &g->closure.tied[i];
		/* count_listed() must see each correction. */
		if (d->event->body_case == TRAC__EVENT__BODY_CORRECTED && terms_exist(t))
			continue;
		/* a device that was cut may be complete when found from another event */
		if (!d->shown && !g->closure.cut && done_add(g, d->at))
			return fault_set(f, FAULT_LIMIT, "not enough memory to count devices");
	}
	return 0;
}

/* false: no event is there any more. */
static bool take_stored(struct figures *g, struct txn *t, struct position at)
{
	Trac__Event *e = event_at(t, at);
	closure_reset(&g->closure);
	if (e)
		closure_add(&g->closure, t, at, e);
	return e != NULL;
}

/* --- phones that share a serial number --- */

struct counted_events {
	struct phone_count phones;
	struct position *at; /* owned */
	unsigned count, room;
};

/* Lists the events with the serial number that were counted, until they name many phones. */
static int find_counted(struct figures *g, struct txn *t, const char *serial,
			struct counted_events *out)
{
	const uint64_t prefix = key_prefix(g->store, KEY_VALUE, serial, strlen(serial));
	struct candidates found;
	struct position at;
	int rc = 0;
	candidates_begin(&found, g->from, t, KEY_VALUE, prefix, 0);
	found.left = UINT_MAX;
	while (rc == 0 && out->phones.count <= SHARED_PHONES_MAX && candidates_next(&found, &at)) {
		const bool is_counted = is_done(g, at)
					|| at.index < progress_get(t, PROGRESS_FOLDED, at.log);
		Trac__Event *e = is_counted ? closure_read(&g->closure, t, at) : NULL;
		if (e && !event_is_mere_announcement(e)) {
			phone_count_add(&out->phones, serial, e, t, at.log);
			rc = ARRAY_MORE(out->at, out->count, out->room) ? 0 : -1;
			if (rc == 0)
				out->at[out->count++] = at;
		}
		unpack_free(e);
	}
	candidates_end(&found);
	return rc;
}

/* The first few phones with a serial number are stored as one device. This function removes that
 * device, and counts each phone again by itself. It overwrites the closure. */
static int divide_phones(struct figures *g, struct txn *t, struct fault *f)
{
	struct counted_events old = { 0 };
	char serial[TEXT_MAX + 1];
	snprintf(serial, sizeof serial, "%s", closure_shared_serial(&g->closure));
	int rc = find_counted(g, t, serial, &old);
	if (rc < 0)
		fault_set(f, FAULT_LIMIT, "not enough memory to count devices");
	if (rc == 0 && old.phones.count <= SHARED_PHONES_MAX) {
		rc = device_forget_value(g->from, t, serial, &g->summaries, f);
		g->fresh = g->done.count;
	} else {
		old.count = 0;
	}
	for (unsigned i = 0; rc == 0 && i < old.count; i++) {
		if (is_fresh(g, old.at[i]) || !take_stored(g, t, old.at[i]))
			continue;
		close_device(g, t);
		rc = device_count(&g->closure, g->from, t, &g->rules, &g->summaries, f)
			     ? -1 : mark_done(g, t, f);
	}
	g->closure.shared.is_divided = strcmp(g->closure.shared.value, serial) == 0;
	free(old.at);
	return rc;
}

static int count_closure(struct figures *g, struct txn *t, struct fault *f)
{
	close_device(g, t);
	if (closure_shared_serial(&g->closure) && !g->closure.shared.is_divided) {
		const struct position at = g->closure.tied[0].at;
		if (divide_phones(g, t, f) < 0)
			return -1;
		take_stored(g, t, at);
		close_device(g, t);
	}
	if (!g->closure.cut && !has_events(&g->closure))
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

static int neighbours_find(struct neighbours *n, const struct closure *c)
{
	unsigned own = closure_own(c);
	*n = (struct neighbours){ 0 };
	if (c->cut || c->count == own)
		return 0;
	n->event = calloc(c->count - own, sizeof *n->event);
	if (!n->event)
		return -1;
	for (unsigned i = own; i < c->count; i++) {
		const Trac__Event *e = c->tied[i].event;
		if (c->tied[i].shown)
			continue;
		n->event[n->count].at = c->tied[i].at;
		n->event[n->count++].is_deferred =
			!e->n_device && (e->body_case == TRAC__EVENT__BODY_DATA_ERASED
					 || e->body_case == TRAC__EVENT__BODY_CORRECTED);
	}
	qsort(n->event, n->count, sizeof *n->event, position_compare);
	return 0;
}

static void neighbours_mark(struct neighbours *n, const struct closure *c)
{
	for (unsigned i = 0; i < closure_own(c); i++) {
		struct neighbour *e = bsearch(&c->tied[i].at, n->event, n->count,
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
		Trac__Event *e;
		if (n->event[i].is_deferred != (k >= n->count))
			continue;
		if (n->event[i].counted || is_fresh(g, n->event[i].at))
			continue;
		left--;
		e = event_at(t, n->event[i].at);
		closure_reset(&g->closure);
		if (e)
			closure_add(&g->closure, t, n->event[i].at, e);
		rc = count_closure(g, t, f);
		neighbours_mark(n, &g->closure);
	}
	return rc;
}

/* Takes the event. */
static int count_device(struct figures *g, struct txn *t, struct position at, Trac__Event *e,
			struct fault *f)
{
	struct neighbours n;
	closure_reset(&g->closure);
	closure_add(&g->closure, t, at, e);
	if (count_closure(g, t, f) || mark_done(g, t, f))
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
	Trac__Event *e = is_fresh(g, at) ? NULL : closure_read(&g->closure, w->txn, at);
	if (e && !event_is_mere_announcement(e))
		return count_device(g, w->txn, at, e, w->fault);
	unpack_free(e);
	return 0;
}

/* Counts the devices of a list again, if the entry is a list with terms or corrects one. */
static int count_listed(struct figures *g, struct txn *t, struct position at, struct fault *f)
{
	struct listed_count w = { g, t, f };
	Trac__Event *list = terms_find(g->from, t, &at);
	if (!list)
		return 0;
	if (terms_register(g->from, t, list, at))
		g->fresh = g->done.count;
	g->closure.contest = &g->contest;
	const int rc = terms_visit(g->from, t, list, at.log, count_listed_event, &w);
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
	g->closure.shared = (struct shared_serial){ 0 };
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
		const bool has_terms = list_has_terms(e);
		unpack_free(e);
		return has_terms ? count_listed(g, t, at, f) : 0;
	}
	const bool is_correction = e->body_case == TRAC__EVENT__BODY_CORRECTED;
	if (count_device(g, t, at, e, f))
		return -1;
	return is_correction && terms_exist(t) ? count_listed(g, t, at, f) : 0;
}

/* --- what a node knows beside the logs --- */

int count_device_of(struct figures *g, struct txn *t, const struct figures_rules *rules,
		    struct position at, struct tally *out, struct fault *f)
{
	g->closure.shared = (struct shared_serial){ 0 };
	if (!take_stored(g, t, at))
		return 0;
	close_device(g, t);
	g->work = 0;
	if (g->closure.cut)
		return 0;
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
	g->closure.shared = (struct shared_serial){ 0 };
	if (!take_stored(g, t, at))
		return 0;
	close_device(g, t);
	for (unsigned i = 0; i < closure_own(&g->closure) && count < max; i++) {
		const struct closure_event *e = &g->closure.tied[i];
		if (!e->shown && e->event->has_kept && position_compare(&e->at, &at) != 0)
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
	g->closure.shared = (struct shared_serial){ 0 };
	for (unsigned i = 0; !rc && i < count; i++) {
		if (!take_stored(g, t, at[i]))
			continue;
		close_device(g, t);
		if (g->closure.cut)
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
	g->closure.shared = (struct shared_serial){ 0 };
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
