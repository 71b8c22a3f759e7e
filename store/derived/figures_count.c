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

/* Largest number of positions remembered as done, which takes 1 MiB. */
#define DONE_MAX 65536

/* --- positions whose devices were counted, so that each device is folded once --- */

/* An entry that comes later is folded itself, with all of its device. */
static bool is_done(const struct pass *p, struct position at)
{
	return hashtable_find(&p->done, position_hash(at)) != HASHTABLE_END;
}

/* True if its device was counted with all entries that are here now. */
static bool is_fresh(const struct pass *p, struct position at)
{
	const uint32_t number = hashtable_find(&p->done, position_hash(at));
	return number != HASHTABLE_END && number >= p->fresh;
}

void pass_forget(struct pass *p)
{
	hashtable_clear(&p->done);
	p->fresh = 0;
}

static void done_add(struct pass *p, struct position at)
{
	if (!is_fresh(p, at))
		hashtable_add(&p->done, position_hash(at));
}

static void done_check(struct pass *p, struct txn *t)
{
	uint64_t told = 0;
	for (uint32_t log = 1, last = log_last(t); log <= last; log++)
		told += index_told(p->index, log);
	const bool is_new = told != p->told;
	if (p->done.count > DONE_MAX)
		pass_forget(p);
	if (is_new)
		p->fresh = p->done.count;
	p->told = told;
}

/* --- counting --- */

static bool has_events(const struct lookup_result *c)
{
	for (unsigned i = 0; i < c->count; i++) {
		if (!c->event[i].is_context)
			return true;
	}
	return false;
}

/* Finds all events of the device of that event, which it takes. */
static void find_device(struct pass *p, struct txn *t, struct position at, Trac__Event *e)
{
	const struct lookup_query q = { at, e, stop_at_large, t };
	lookup_run(p->lookup, p->index, t, &q, &p->closure);
	p->work += 1 + p->closure.reads;
}

/* Returns whether an event is still there. */
static bool find_stored(struct pass *p, struct txn *t, struct position at)
{
	Trac__Event *e = event_at(t, at);
	if (e)
		find_device(p, t, at, e);
	return e != NULL;
}

static void forget_phones(struct pass *p)
{
	lookup_forget(p->lookup);
	*p->divided = '\0';
}

static void mark_done(struct pass *p, struct txn *t)
{
	for (unsigned i = 0; i < p->closure.own_count; i++) {
		const struct lookup_event *d = &p->closure.event[i];
		/* count_listed() must see each correction. */
		if (d->event->body_case == TRAC__EVENT__BODY_CORRECTED && lookup_terms_exist(t))
			continue;
		/* a device that was cut may be complete when found from another event */
		if (!d->is_context && !p->closure.limit)
			done_add(p, d->at);
	}
}

/* --- phones that share a serial number --- */

static bool is_counted(void *context, struct txn *t, struct position at)
{
	return is_done(context, at) || at.index < progress_get(t, PROGRESS_FOLDED, at.log);
}

/* The first few phones with a serial number are stored as one device. This function removes that
 * device, and counts each phone again by itself. It overwrites the closure. */
static int divide_phones(struct pass *p, struct txn *t, struct fault *f)
{
	struct found old;
	snprintf(p->divided, sizeof p->divided, "%s", p->closure.identifiers.shared_serial);
	int rc = lookup_phones(p->lookup, p->index, t, p->divided, is_counted, p, &old);
	if (rc == 0) {
		rc = device_forget_value(p->index, t, p->divided, &p->summaries, f);
		p->fresh = p->done.count;
	}
	for (unsigned i = 0; rc >= 0 && i < old.count; i++) {
		rc = is_fresh(p, old.at[i]) ? 0 : find_stored(p, t, old.at[i]);
		if (rc > 0) {
			rc = device_count(&p->closure, p->index, t, p->rules, &p->summaries, f);
			if (rc == 0)
				mark_done(p, t);
		}
	}
	free(old.at);
	return rc < 0 ? -1 : 0;
}

/* Takes the event, which may be NULL. */
static int count_closure(struct pass *p, struct txn *t, struct position at, Trac__Event *e,
			 struct fault *f)
{
	find_device(p, t, at, e);
	const char *shared = p->closure.identifiers.shared_serial;
	if (shared && strcmp(shared, p->divided) != 0) {
		if (divide_phones(p, t, f) < 0)
			return -1;
		find_device(p, t, at, event_at(t, at));
	}
	if (!p->closure.limit && !has_events(&p->closure))
		return 0;
	return device_count(&p->closure, p->index, t, p->rules, &p->summaries, f);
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

static void neighbours_find(struct neighbours *n, const struct lookup_result *c)
{
	unsigned own = c->own_count;
	*n = (struct neighbours){ 0 };
	if (c->limit || c->count == own)
		return;
	n->event = calloc(c->count - own, sizeof *n->event);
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
static int neighbours_count(struct pass *p, struct txn *t, struct neighbours *n,
			    struct fault *f)
{
	unsigned left = NEIGHBOURS_MAX;
	int rc = 0;
	for (unsigned k = 0; !rc && k < 2 * n->count && left > 0; k++) {
		const unsigned i = k % n->count;
		if (n->event[i].is_deferred != (k >= n->count))
			continue;
		if (n->event[i].counted || is_fresh(p, n->event[i].at))
			continue;
		left--;
		rc = count_closure(p, t, n->event[i].at, event_at(t, n->event[i].at), f);
		if (!rc)
			neighbours_mark(n, &p->closure);
	}
	return rc;
}

/* Takes the event. */
static int count_device(struct pass *p, struct txn *t, struct position at, Trac__Event *e,
			struct fault *f)
{
	struct neighbours n;
	if (count_closure(p, t, at, e, f))
		return -1;
	mark_done(p, t);
	p->has_met_large |= p->closure.limit != LOOKUP_COMPLETE;
	neighbours_find(&n, &p->closure);
	int rc = neighbours_count(p, t, &n, f);
	free(n.event);
	return rc;
}

struct listed_count {
	struct pass *pass;
	struct txn *txn;
	struct fault *fault;
};

static int count_listed_event(void *ctx, struct position at)
{
	const struct listed_count *w = ctx;
	struct pass *p = w->pass;
	Trac__Event *e = is_fresh(p, at) ? NULL : contest_read_event(p->forks, w->txn, at);
	if (e && !event_is_mere_announcement(e))
		return count_device(p, w->txn, at, e, w->fault);
	unpack_free(e);
	return 0;
}

/* Counts the devices of a list again, if the entry is a list with terms or corrects one. */
static int count_listed(struct pass *p, struct txn *t, struct position at, struct fault *f)
{
	struct listed_count w = { p, t, f };
	Trac__Event *list = lookup_terms_find(p->index, t, &at);
	if (!list)
		return 0;
	if (lookup_terms_register(p->index, t, list, at))
		p->fresh = p->done.count;
	const int rc = lookup_terms_visit(p->index, t, list, at.log, count_listed_event, &w);
	unpack_free(list);
	return rc;
}

static int count_event(struct pass *p, struct txn *t, struct position at, struct span entry,
		       struct fault *f)
{
	struct fault ignored;
	Trac__Event *e = event_open(entry, &ignored);
	if (!e)
		return 0;
	/* A tombstone and the confirmation of a redaction are about no device. */
	if (e->n_gap > 0 || event_is_mere_announcement(e)) {
		const bool has_terms = lookup_is_list_with_terms(e);
		unpack_free(e);
		return has_terms ? count_listed(p, t, at, f) : 0;
	}
	const bool is_correction = e->body_case == TRAC__EVENT__BODY_CORRECTED;
	if (count_device(p, t, at, e, f))
		return -1;
	return is_correction && lookup_terms_exist(t) ? count_listed(p, t, at, f) : 0;
}

int pass_count_entry(struct pass *p, struct txn *t, struct position at, struct fault *f)
{
	struct span entry;
	if (is_done(p, at) ||
	    (!contest_counts(p->forks, t, at) && !contest_spares(p->forks, t, at)))
		return 0;
	if (!checked_entry(t, at.log, at.index, &entry, f))
		return -1;
	return count_event(p, t, at, entry, f);
}

bool pass_find_device(struct pass *p, struct txn *t, struct position at)
{
	forget_phones(p);
	const bool is_found = find_stored(p, t, at);
	p->work = 0;
	return is_found && !p->closure.limit;
}

/* --- logs --- */

void pass_open(struct pass *p, struct index *x, const struct figures_rules *rules,
	       const struct contest *forks)
{
	*p = (struct pass){ .index = x, .rules = rules, .forks = forks };
	p->lookup = lookup_open(LOOKUP_TO_COUNT, forks);
}

void pass_close(struct pass *p)
{
	lookup_close(p->lookup);
	hashtable_clear(&p->done);
}

void pass_begin(struct pass *p, struct txn *t)
{
	done_check(p, t);
	forget_phones(p);
	p->has_met_large = false;
}

unsigned pass_take_work(struct pass *p)
{
	const unsigned work = p->work > 0 ? WORK_OF_DEVICE + p->work : 1;
	p->work = 0;
	return work;
}

/* Charges an entry to the budget: long lives would otherwise block the node. */
static void spend(struct pass *p, unsigned *budget)
{
	const unsigned cost = pass_take_work(p);
	*budget -= cost < *budget && !atomic_load(&p->must_stop) ? cost : *budget;
}

/* Folds the entries of a log that *budget allows. Returns the number of remaining entries, or -1 on
 * a fault. */
static int64_t count_log(struct pass *p, struct txn *t, uint32_t log, unsigned *budget,
			 struct fault *f)
{
	/* Only fold entries that are indexed, because a device would otherwise be incomplete. */
	const uint64_t end = index_told(p->index, log);
	const uint64_t first = end ? progress_get(t, PROGRESS_FOLDED, log) : 0;
	uint64_t at = first;
	for (; at < end && *budget > 0 && !txn_failed(t); at++, spend(p, budget)) {
		if (pass_count_entry(p, t, (struct position){ log, at }, f))
			return -1;
	}
	if (at > first)
		progress_put(t, PROGRESS_FOLDED, log, at);
	if (at > first && at == end)
		coverage_note_log(t, log, at);
	return at < end ? (int64_t)(end - at) : 0;
}

int64_t pass_count_new(struct pass *p, struct txn *t, unsigned devices, struct fault *f)
{
	unsigned budget = devices * WORK_OF_DEVICE;
	int64_t left = 0, rest = 0;
	pass_begin(p, t);
	for (uint32_t log = 1, last = log_last(t); rest >= 0 && log <= last; log++) {
		rest = count_log(p, t, log, &budget, f);
		left += rest;
	}
	summaries_write(&p->summaries, t);
	return rest < 0 ? -1 : left;
}
