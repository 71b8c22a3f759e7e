/*
 * Derives the counts by month and by quarter that releases up to 1.6.0 published, from the table
 * that they stored. No release adds to that table now. A year must know which of its counts are
 * public, so this rule must never change.
 */
#include <stdio.h>
#include <string.h>

#include "proto/publication/publication.h"

/* Regions, or the départements of one; more are those of a foreign log, and stand with the last. */
#define CELLS_MAX 64

/* --- sums of places --- */

struct cell {
	char place[4];
	bool secret, is_bound;
	int64_t given, of[HOUSEHOLD_NUMBERS];
};

struct cells {
	unsigned count;
	struct cell cell[CELLS_MAX];
};

static struct cell *cell_of(struct cells *c, const char *place)
{
	unsigned i = 0;
	while (i < c->count && strcmp(c->cell[i].place, place) != 0)
		i++;
	if (i == CELLS_MAX)
		return &c->cell[CELLS_MAX - 1];
	if (i == c->count) {
		c->cell[c->count] = (struct cell){ .given = 0 };
		snprintf(c->cell[c->count++].place, sizeof c->cell->place, "%s", place);
	}
	return &c->cell[i];
}

/* Whether a row was added after the first count of its month. */
static bool is_late(const struct households *h, const struct household_row *r)
{
	for (unsigned i = 0; i < h->count && !*r->place; i++) {
		if (h->row[i].month == r->month && h->row[i].kept < r->kept)
			return true;
	}
	return *r->place == 'R';
}

/* Sums of the months from first to last by region, or by the départements of one. late: with what
 * was recorded late. */
static void cells_fill(struct cells *c, const struct households *h, unsigned first, unsigned last,
		       const char *region, bool late)
{
	char in[4];
	c->count = 0;
	for (unsigned i = 0; i < h->count; i++) {
		const struct household_row *r = &h->row[i];
		if (r->month < first || r->month > last)
			continue;
		household_region(r->place, in);
		if ((region && strcmp(region, in) != 0) || (!late && is_late(h, r)))
			continue;
		struct cell *to = cell_of(c, region ? r->place : in);
		to->given += r->given;
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
			to->of[k] += r->of[k];
	}
}

static struct cell cells_total(const struct cells *c)
{
	struct cell all = { .place = AREA_COUNTRY };
	for (unsigned i = 0; i < c->count; i++) {
		all.given += c->cell[i].given;
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
			all.of[k] += c->cell[i].of[k];
	}
	return all;
}

/* --- the rule --- */

/* Hides the smallest number that is shown; last of all that of no place, which tells of nobody.
 * false: there is none. */
static bool hide_next(struct cells *c)
{
	struct cell *next = NULL;
	for (unsigned i = 0; i < c->count; i++) {
		struct cell *at = &c->cell[i];
		if (at->given == 0 || at->secret)
			continue;
		if (!next || !*next->place || (*at->place && at->given < next->given))
			next = at;
	}
	if (next)
		next->secret = true;
	return next;
}

/* What is hidden in all follows from the total: it must tell of nobody, either. */
static bool is_covered(const struct cells *c, unsigned threshold)
{
	int64_t given = 0, households = 0;
	unsigned hidden = 0;
	for (unsigned i = 0; i < c->count; i++) {
		if (!c->cell[i].secret)
			continue;
		hidden++;
		given += c->cell[i].given;
		households += c->cell[i].of[HOUSEHOLD_ALL];
	}
	return hidden == 0 || (hidden > 1 && household_is_safe(given, households, threshold));
}

/* Hides cells whose total everybody knows. Returns false if the threshold hides nothing. */
static bool cells_hide(struct cells *c, unsigned threshold)
{
	if (threshold < 2)
		return false;
	for (unsigned i = 0; i < c->count; i++) {
		struct cell *at = &c->cell[i];
		at->secret = *at->place && at->given > 0
			     && !household_is_safe(at->given, at->of[HOUSEHOLD_ALL], threshold);
	}
	while (!is_covered(c, threshold) && hide_next(c))
		;
	return true;
}

/*
 * Replaces the numbers of a cell with lower bounds, in a month whose total is not safe. A bound is
 * a multiple of the threshold, and leaves room for that many other recipients. It is therefore the
 * same whether all recipients have a low income or only nearly all, and 0 for a small number.
 * Hand-overs that were added after the first count are safe by themselves, and stay in the bound.
 */
static void cell_bound(struct cell *c, const struct cell *first, unsigned threshold)
{
	const int64_t most = first->given > threshold ? first->given - threshold : 0;
	for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++) {
		const int64_t bound = first->of[k] < most ? first->of[k] : most;
		c->of[k] += bound / threshold * threshold - first->of[k];
	}
	c->secret = c->is_bound = first->given > 0;
}

/* --- telling --- */

/* Copies the rows of a month's quarter to `room`, so that the many sums of that quarter do not read
 * those of all years. Returns the copy. */
static const struct households *select_quarter(const struct households *h, unsigned month,
					       struct households *room)
{
	room->count = 0;
	for (unsigned i = 0; i < h->count; i++) {
		if (h->row[i].month / 3u == month / 3)
			households_add(room, &h->row[i]);
	}
	return room;
}

struct telling {
	const struct households *h;
	unsigned threshold;
	void (*tell)(void *ctx, const struct household_told *t);
	void *ctx;
	struct cells hidden; /* regions with a secret month in this quarter */
};

static void tell_cell(const struct telling *w, const struct cell *c, unsigned month,
		      unsigned months)
{
	struct household_told t = { .month = (uint16_t)month,
				    .months = (uint8_t)months,
				    .secret = c->secret };
	memcpy(t.place, c->place, sizeof t.place);
	for (unsigned k = 0; k < HOUSEHOLD_NUMBERS && (!c->secret || c->is_bound); k++)
		t.of[k] = (uint32_t)c->of[k];
	if (c->given > 0)
		w->tell(w->ctx, &t);
}

static void tell_month(struct telling *w, unsigned month)
{
	struct cells first, sum;
	cells_fill(&first, w->h, month, month, NULL, false);
	cells_fill(&sum, w->h, month, month, NULL, true);
	const struct cell total = cells_total(&first);
	const bool is_exposed = cells_hide(&first, w->threshold)
				&& !household_is_safe(total.given, total.of[HOUSEHOLD_ALL],
						      w->threshold);
	struct cell all = cells_total(&sum);
	for (unsigned i = 0; i < sum.count; i++) {
		struct cell *c = &sum.cell[i];
		/* what was secret stays so */
		c->secret = cell_of(&first, c->place)->secret;
		if (is_exposed)
			cell_bound(c, cell_of(&first, c->place), w->threshold);
		if (c->secret)
			cell_of(&w->hidden, c->place);
		tell_cell(w, c, month, 1);
	}
	if (is_exposed)
		cell_bound(&all, &total, w->threshold);
	tell_cell(w, &all, month, 1);
}

/* The départements of a region in a quarter; in each of its months, households and the rest. */
struct quarter {
	struct cells all;
	int64_t poor[CELLS_MAX][3], rest[CELLS_MAX][3];
};

static void quarter_fill(struct quarter *q, const struct households *h, unsigned first,
			 const char *region)
{
	struct cells month;
	cells_fill(&q->all, h, first, first + 2, region, false);
	for (unsigned k = 0; k < 3; k++) {
		cells_fill(&month, h, first + k, first + k, region, false);
		for (unsigned i = 0; i < q->all.count; i++) {
			const struct cell *c = cell_of(&month, q->all.cell[i].place);
			q->poor[i][k] = c->of[HOUSEHOLD_ALL];
			q->rest[i][k] = c->given - c->of[HOUSEHOLD_ALL];
		}
	}
}

static bool is_together(const struct cells *c, unsigned a, unsigned b)
{
	return a == b || (c->cell[a].secret && c->cell[b].secret);
}

/*
 * The months of a region and the quarters of its départements are known: from all of them together
 * it can follow that everybody was poor who got a device in one month and département. Looks for
 * another truth with one household less there, one more elsewhere in that month, and so on, until
 * the sums are the same.
 */
static bool is_pinned(const struct quarter *q, unsigned at, unsigned month)
{
	unsigned reached = 1u << month, before = 0;
	if (q->poor[at][month] == 0 || q->rest[at][month] > 0)
		return false;
	while (reached != before) {
		before = reached;
		for (unsigned i = 0; i < q->all.count * 3; i++) {
			if (!(before >> i % 3 & 1) || q->rest[i / 3][i % 3] == 0)
				continue;
			if (is_together(&q->all, i / 3, at))
				return false;
			for (unsigned k = 0; k < q->all.count * 3; k++)
				reached |= (unsigned)(q->poor[k / 3][k % 3] > 0
						      && is_together(&q->all, i / 3, k / 3))
					   << k % 3;
		}
	}
	return true;
}

static bool is_any_pinned(const struct quarter *q)
{
	for (unsigned i = 0; i < q->all.count * 3; i++) {
		if (is_pinned(q, i / 3, i % 3))
			return true;
	}
	return false;
}

/* The sum of all départements would tell a month of their region that is secret. */
static void tell_quarter(struct telling *w, unsigned first)
{
	struct cells regions;
	struct quarter q;
	cells_fill(&regions, w->h, first, first + 2, NULL, false);
	for (unsigned i = 0; i < regions.count; i++) {
		const char *region = regions.cell[i].place;
		bool hidden = false;
		for (unsigned k = 0; k < w->hidden.count; k++)
			hidden = hidden || !strcmp(w->hidden.cell[k].place, region);
		quarter_fill(&q, w->h, first, region);
		const bool more = cells_hide(&q.all, w->threshold) && !hidden;
		while (more && (!is_covered(&q.all, w->threshold) || is_any_pinned(&q))
		       && hide_next(&q.all))
			;
		for (unsigned k = 0; k < q.all.count && *region; k++) {
			q.all.cell[k].secret = q.all.cell[k].secret || hidden;
			tell_cell(w, &q.all.cell[k], first, 3);
		}
	}
	w->hidden.count = 0;
}

static unsigned first_month(const struct households *h, unsigned last)
{
	unsigned first = last + 1;
	for (unsigned i = 0; i < h->count; i++)
		first = h->row[i].month < first ? h->row[i].month : first;
	return first;
}

void months_tell(const struct households *h, unsigned last, unsigned threshold,
		 void tell(void *ctx, const struct household_told *t), void *ctx)
{
	struct telling w = { .h = h, .threshold = threshold, .tell = tell, .ctx = ctx };
	struct households room = { .count = 0 };
	for (unsigned month = first_month(h, last) / 3 * 3; month <= last; month++) {
		if (month % 3 == 0)
			w.h = select_quarter(h, month, &room);
		tell_month(&w, month);
		if (month % 3 == 2)
			tell_quarter(&w, month - 2);
	}
	households_clear(&room);
}
