/* Compares what devices count for at two horizons. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/event/event.h"
#include "proto/wire/unpack.h"
#include "store/log/emptied.h"
#include "store/snapshot/internal.h"

/* --- the entries that count for one horizon only --- */

static void range_add(struct past_pair *p, uint32_t log, uint64_t from, uint64_t to)
{
	if (from >= to)
		return;
	ARRAY_MORE(p->range, p->count, p->room);
	p->range[p->count++] = (struct past_range){ log, from, to };
	p->left += to - from;
}

/* Adds what has a row in a and not in b. */
static void only_in(struct past_pair *p, const struct past *a, const struct past *b)
{
	for (unsigned i = 0; i < a->bound.count; i++) {
		const struct contested *one = &a->bound.row[i];
		const struct contested *other = contest_row(&b->bound, one->log);
		const struct contested none = { one->log, one->from, one->from };
		other = other ? other : &none;
		range_add(p, one->log, one->from, other->from < one->to ? other->from : one->to);
		range_add(p, one->log, other->to > one->from ? other->to : one->from, one->to);
	}
}

static bool is_valid(const struct figures_rules *r, const char *origin, uint64_t index)
{
	char name[MEMBER_NAME_MAX + 1];
	return r->author(r->ctx, origin, index, name);
}

/* Adds the entries of both that a revocation made void in between: all from some entry on. */
static void revoked_in(struct past_pair *p, struct txn *t, const struct contested *one)
{
	const struct contested *other = contest_row(&p->b->bound, one->log);
	uint64_t from = one->from, to = other && other->to < one->to ? other->to : one->to,
		end = to;
	char origin[ORIGIN_MAX + 1];
	if (!other || from >= to || !log_origin(t, one->log, origin) ||
	    is_valid(&p->rules_a, origin, to - 1) == is_valid(&p->rules_b, origin, to - 1))
		return;
	while (from < to) {
		const uint64_t middle = from + (to - from) / 2;
		if (is_valid(&p->rules_a, origin, middle) == is_valid(&p->rules_b, origin, middle))
			from = middle + 1;
		else
			to = middle;
	}
	range_add(p, one->log, from, end);
}

static void past_diff_begin(struct past_pair *p, struct txn *t)
{
	past_prepare(p->a);
	past_prepare(p->b);
	only_in(p, p->a, p->b);
	only_in(p, p->b, p->a);
	for (unsigned i = 0; i < p->a->bound.count; i++)
		revoked_in(p, t, &p->a->bound.row[i]);
	p->begun = true;
}

/* --- one device --- */

/* The events to fold from, each once, and what changed. */
struct work {
	struct past_pair *pair;
	struct txn *txn;
	struct past_change change;
	unsigned event_room, cell_room;
	struct hashtable known;        /* of change.event */
	struct tally tally;
	struct position entry;         /* the entry that counts for one horizon only */
	int (*visit)(void *ctx, struct txn *t, const struct past_change *change);
	void *ctx;
};

static void event_add(struct work *w, struct position at)
{
	struct past_change *c = &w->change;
	if (hashtable_find(&w->known, position_hash(at)) != HASHTABLE_END)
		return;
	ARRAY_MORE(c->event, c->events, w->event_room);
	hashtable_add(&w->known, position_hash(at));
	c->event[c->events++] = (struct past_event){
		.at = at, .before = contest_counts(&w->pair->a->bound, w->txn, at),
		.after = contest_counts(&w->pair->b->bound, w->txn, at),
	};
}

/* Folds the device of an event at one horizon, unless it was. sign: of its contributions. */
static void fold(struct work *w, struct past *at_one, const struct figures_rules *rules,
		 struct position at, int sign)
{
	struct fault ignored;
	struct span entry;
	const unsigned first = w->tally.count;
	if (!past_is_due(at_one, w->txn, at) || !log_entry(w->txn, at.log, at.index, &entry))
		return;
	Trac__Event *e = event_open(entry, &ignored);
	if (!e || event_is_mere_announcement(e)) {
		unpack_free(e);
		return;
	}
	past_device(at_one, w->txn, NULL, rules, at, e, &w->tally);
	for (unsigned i = first; i < w->tally.count; i++)
		w->tally.change[i].sign = sign;
	for (unsigned i = 0; i < at_one->closure.count; i++) {
		if (!at_one->closure.event[i].is_context)
			event_add(w, at_one->closure.event[i].at);
	}
}

static bool is_same_cell(const struct cell_change *a, const struct cell_change *b)
{
	return a->size == b->size && !memcmp(a->key, b->key, a->size);
}

/* Leaves out what counts at both: the sums of each cell over the sorted changes. */
static void cells_find(struct work *w)
{
	struct past_change *c = &w->change;
	tally_sort(&w->tally);
	for (unsigned i = 0, end; i < w->tally.count; i = end) {
		const struct cell_change *first = &w->tally.change[i];
		uint64_t number = 0, amount = 0;
		for (end = i; end < w->tally.count && is_same_cell(first,
								   &w->tally.change[end]); end++) {
			const struct cell_change *one = &w->tally.change[end];
			number += one->sign > 0 ? one->number : -one->number;
			amount += one->sign > 0 ? one->amount : -one->amount;
		}
		if (!number && !amount)
			continue;
		const bool gone = (int64_t)number < 0 || (!number && (int64_t)amount < 0);
		struct cell_change sum = *first;
		sum.number = gone ? -number : number;
		sum.amount = gone ? -amount : amount;
		ARRAY_MORE(c->cell, c->cells, w->cell_room);
		c->cell[c->cells].gone = gone;
		c->cells += change_read(&sum, &c->cell[c->cells].cell);
	}
}

/* Folds the device of an entry at both horizons, with all that it was joined with at either. */
static int compare(void *work, struct position at)
{
	struct work *w = work;
	struct past_pair *p = w->pair;
	w->change.cells = w->change.events = w->tally.count = 0;
	hashtable_cut(&w->known, 0);
	if (!past_is_due(p->a, w->txn, at) && !past_is_due(p->b, w->txn, at))
		return 0;
	event_add(w, at);
	for (unsigned i = 0; i < w->change.events; i++) {
		const struct position one = w->change.event[i].at;
		fold(w, p->a, &p->rules_a, one, -1);
		fold(w, p->b, &p->rules_b, one, 1);
	}
	event_add(w, w->entry);
	cells_find(w);
	return w->change.cells ? w->visit(w->ctx, w->txn, &w->change) : 0;
}

/* Compares the device of an entry, and the devices of a list with terms that it is or corrects. */
static int compare_entry(struct work *w, struct position at)
{
	struct index *x = w->pair->a->index;
	w->entry = at;
	int rc = compare(w, at);
	Trac__Event *list = rc == 0 ? lookup_terms_find(x, w->txn, &at) : NULL;
	if (list)
		rc = lookup_terms_visit(x, w->txn, list, at.log, compare, w);
	unpack_free(list);
	return rc;
}

int64_t past_diff(struct past_pair *p, unsigned max,
		  int (*visit)(void *ctx, struct txn *t, const struct past_change *change),
			void *ctx,
		  struct fault *f)
{
	struct work w = { .pair = p, .txn = txn_begin(p->a->store, false, f),
			  .visit = visit, .ctx = ctx };
	int rc = w.txn ? 0 : -1;
	if (w.txn && !p->begun)
		past_diff_begin(p, w.txn);
	for (; rc == 0 && max > 0 && p->count > 0; max--) {
		struct past_range *last = &p->range[p->count - 1];
		const uint64_t index = emptied_copy(w.txn, last->log, last->from);

		rc = compare_entry(&w, (struct position){ last->log, index });
		p->left--;
		if (++last->from == last->to)
			p->count--;
	}
	txn_abort(w.txn);
	free(w.change.cell);
	free(w.change.event);
	hashtable_clear(&w.known);
	tally_clear(&w.tally);
	return rc ? -1 : (int64_t)p->left;
}
