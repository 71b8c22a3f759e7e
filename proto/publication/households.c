/* Households by region and month, and by département and quarter: what is secret of them. */
#include "proto/publication/publication.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "proto/input/value.h"

#define TITLE "tracd households v1\n"
/* Regions, or the départements of one; more are those of a foreign log, and stand with the last. */
#define CELLS_MAX 64

void households_clear(struct households *h)
{
	free(h->row);
	*h = (struct households){ .count = 0 };
}

void households_add(struct households *h, const struct household_row *row)
{
	if (row->month < PUBLIC_FIRST_MONTH || h->failed)
		return;
	if (ARRAY_MORE(h->row, h->count, h->room))
		h->row[h->count++] = *row;
	else
		h->failed = true;
}

void households_omit_unattributed(struct households *now, const struct backlog *b)
{
	for (unsigned i = 0; i < now->count; i++) {
		struct household_row *r = &now->row[i];
		const struct backlog_scope month = { .from = r->month, .to = r->month };
		const uint64_t open = *r->place ? 0 : backlog_select(b, &month).unattributed;
		r->given = r->given > open ? r->given - (uint32_t)open : 0;
	}
}

unsigned households_last(int64_t now_ms)
{
	struct civil now;
	civil_from_ms(now_ms, 0, &now);
	const unsigned month = (unsigned)now.year * 12 + (unsigned)now.month - 1;
	return month - (now.day < HOUSEHOLDS_DAY ? 2 : 1);
}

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

void household_region(const char *place, char out[4])
{
	const char *region = *place == 'R' ? place + 1 : department_region(place);
	snprintf(out, 4, "%s%.2s", *region ? "R" : "", region);
}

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

bool household_is_safe(int64_t given, int64_t households, unsigned threshold)
{
	return households >= threshold && given - households >= threshold;
}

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
		at->secret = *at->place && at->given > 0 &&
			     !household_is_safe(at->given, at->of[HOUSEHOLD_ALL], threshold);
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
 * those of all years. Returns the copy, or the whole table if memory is short. */
static const struct households *select_quarter(const struct households *h, unsigned month,
					       struct households *room)
{
	room->count = 0;
	for (unsigned i = 0; i < h->count; i++) {
		if (h->row[i].month / 3u == month / 3)
			households_add(room, &h->row[i]);
	}
	return room->failed ? h : room;
}

struct telling {
	const struct households *h;
	unsigned threshold;
	void (*tell)(void *ctx, const struct household_told *t);
	void *ctx;
	struct cells hidden;           /* regions with a secret month in this quarter */
};

static void tell_cell(const struct telling *w, const struct cell *c, unsigned month,
		      unsigned months)
{
	struct household_told t = { .month = (uint16_t)month, .months = (uint8_t)months,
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
	const bool is_exposed = cells_hide(&first, w->threshold) &&
				!household_is_safe(total.given, total.of[HOUSEHOLD_ALL],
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
				reached |= (unsigned)(q->poor[k / 3][k % 3] > 0 &&
						      is_together(&q->all, i / 3, k / 3)) << k % 3;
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
		while (more && (!is_covered(&q.all, w->threshold) || is_any_pinned(&q)) &&
		       hide_next(&q.all))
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

void households_tell(const struct households *h, unsigned last, unsigned threshold,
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

/* Visits the regions of a month, or the départements of a region in a quarter, whose number of
 * hand-overs has changed. Returns the sum of the changes. */
static struct household_told tell_changed(const struct telling *w, const struct households *now,
					  unsigned first, const char *region)
{
	struct household_told all = { (uint16_t)first, region ? 3 : 1, .place = AREA_COUNTRY };
	struct cells was, is;
	cells_fill(&was, w->h, first, first + all.months - 1, region, !region);
	cells_fill(&is, now, first, first + all.months - 1, region, !region);
	for (unsigned i = 0; i < was.count; i++)
		cell_of(&is, was.cell[i].place);
	for (unsigned i = 0; i < is.count; i++) {
		const int64_t lost = cell_of(&was, is.cell[i].place)->given - is.cell[i].given;
		struct household_told t = { all.month, all.months, .late = lost < 0,
					    .withdrawn = lost > 0 ? (uint32_t)lost : 0 };
		memcpy(t.place, is.cell[i].place, sizeof t.place);
		if (lost)
			w->tell(w->ctx, &t);
		all.late |= t.late;
		all.withdrawn += t.withdrawn;
	}
	return all;
}

void households_tell_late(const struct households *kept, const struct households *now,
			  unsigned last, void tell(void *ctx, const struct household_told *t),
			  void *ctx)
{
	struct telling w = { .tell = tell, .ctx = ctx };
	struct households kept_room = { .count = 0 }, now_room = { .count = 0 };
	struct cells regions, frozen;
	for (unsigned month = first_month(now, first_month(kept, last) - 1); month <= last;
	     month++) {
		const struct households *counted = select_quarter(now, month, &now_room);
		w.h = select_quarter(kept, month, &kept_room);
		const struct household_told country = tell_changed(&w, counted, month, NULL);
		if (country.late || country.withdrawn)
			tell(ctx, &country);
		if (month % 3 != 2)
			continue;
		cells_fill(&regions, counted, month - 2, month, NULL, false);
		cells_fill(&frozen, w.h, month - 2, month, NULL, false);
		for (unsigned i = 0; i < frozen.count; i++)
			cell_of(&regions, frozen.cell[i].place);
		for (unsigned i = 0; i < regions.count; i++) {
			if (*regions.cell[i].place)
				tell_changed(&w, counted, month - 2, regions.cell[i].place);
		}
	}
	households_clear(&kept_room);
	households_clear(&now_room);
}

/* --- keeping --- */

static void keep_new(struct households *kept, const struct households *now, unsigned month,
		     unsigned last)
{
	for (unsigned i = 0; i < now->count; i++) {
		struct household_row r = now->row[i];
		r.kept = (uint16_t)last;
		if (r.month == month)
			households_add(kept, &r);
	}
}

static void keep_late(struct households *kept, const struct households *now, unsigned month,
		      unsigned last, unsigned threshold)
{
	struct cells was, is;
	cells_fill(&was, kept, month, month, NULL, true);
	cells_fill(&is, now, month, month, NULL, true);
	for (unsigned i = 0; i < is.count; i++) {
		const struct cell *a = &is.cell[i], *b = cell_of(&was, a->place);
		struct household_row r = { .month = (uint16_t)month, .kept = (uint16_t)last };
		/* below 2 nothing is secret */
		if (threshold < 2 ? a->given <= b->given
				  : !household_is_safe(a->given - b->given, a->of[0] - b->of[0],
						       threshold))
			continue;
		memcpy(r.place, a->place, sizeof r.place);
		r.given = (uint32_t)(a->given - b->given);
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
			r.of[k] = a->of[k] > b->of[k] ? (uint32_t)(a->of[k] - b->of[k]) : 0;
		households_add(kept, &r);
	}
}

static void keep_month(struct households *kept, const struct households *now, unsigned month,
		       unsigned last, unsigned threshold)
{
	bool known = false;
	for (unsigned i = 0; i < kept->count; i++)
		known = known || kept->row[i].month == month;
	if (known)
		keep_late(kept, now, month, last, threshold);
	else
		keep_new(kept, now, month, last);
}

void households_keep(struct households *kept, const struct households *now, unsigned last,
		     unsigned threshold)
{
	for (unsigned month = first_month(now, last); month <= last; month++)
		keep_month(kept, now, month, last, threshold);
	kept->until = (uint16_t)last;
}

/* --- the table of another hub --- */

/* The next row of a month from *at on, among those kept up to until. NULL: there is none. */
static const struct household_row *next_row(const struct households *h, unsigned *at,
					    unsigned month, unsigned until)
{
	while (*at < h->count && (h->row[*at].month != month || h->row[*at].kept > until))
		++*at;
	return *at < h->count ? &h->row[(*at)++] : NULL;
}

bool households_agree(const struct households *a, const struct households *b, unsigned month)
{
	const unsigned until = a->until < b->until ? a->until : b->until;
	for (unsigned i = 0, k = 0;;) {
		const struct household_row *x = next_row(a, &i, month, until);
		const struct household_row *y = next_row(b, &k, month, until);
		if (!x || !y)
			return x == y;
		if (strcmp(x->place, y->place) != 0 || x->given != y->given ||
		    memcmp(x->of, y->of, sizeof x->of) != 0)
			return false;
	}
}

void households_adopt(struct households *kept, const struct households *other)
{
	for (unsigned month = first_month(other, other->until); month <= other->until; month++) {
		const struct household_row *r;
		if (!households_agree(kept, other, month))
			continue;
		for (unsigned at = 0; (r = next_row(other, &at, month, other->until));) {
			if (r->kept > kept->until)
				households_add(kept, r);
		}
	}
}

void households_keep_rest(struct households *kept, const struct households *other,
			  const struct households *now, unsigned threshold)
{
	for (unsigned month = first_month(now, other->until); month <= other->until; month++) {
		if (!households_agree(kept, other, month))
			keep_month(kept, now, month, other->until, threshold);
	}
	kept->until = other->until;
}

static bool is_part_of(const struct cell *part, const struct cell *all)
{
	for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++) {
		if (part->of[k] > all->of[k] || all->of[k] - part->of[k] > all->given - part->given)
			return false;
	}
	return true;
}

static struct cell place_sum(const struct households *h, const struct household_row *at)
{
	struct cell sum = { .given = 0 };
	for (unsigned i = 0; i < h->count; i++) {
		const struct household_row *r = &h->row[i];
		if (r->month != at->month || strcmp(r->place, at->place) != 0)
			continue;
		sum.given += r->given;
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
			sum.of[k] += r->of[k];
	}
	return sum;
}

static bool are_regions_supported(const struct households *other, const struct households *now,
				  unsigned month)
{
	struct cells part, all;
	cells_fill(&part, other, month, month, NULL, true);
	cells_fill(&all, now, month, month, NULL, true);
	for (unsigned i = 0; i < part.count; i++) {
		if (!is_part_of(&part.cell[i], cell_of(&all, part.cell[i].place)))
			return false;
	}
	return true;
}

bool households_are_supported(const struct households *other, unsigned first,
			      const struct households *now)
{
	/* An honest table has little more than one row for each month and place. */
	if (other->count - first > 2 * now->count)
		return false;
	for (unsigned i = first; i < other->count; i++) {
		const struct household_row *r = &other->row[i];
		const struct cell part = place_sum(other, r), all = place_sum(now, r);
		if (*r->place != 'R' && !is_part_of(&part, &all))
			return false;
		if ((i == first || r->month != r[-1].month) &&
		    !are_regions_supported(other, now, r->month))
			return false;
	}
	return true;
}

/* --- the file --- */

void households_write(const struct households *h, struct buffer *out)
{
	write_format(out, TITLE "%u\n", h->until);
	for (unsigned i = 0; i < h->count; i++) {
		const struct household_row *r = &h->row[i];
		write_format(out, "%u %u %s %u", r->kept, r->month, *r->place ? r->place : "-", r->given);
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
			write_format(out, " %u", r->of[k]);
		write_format(out, "\n");
	}
}

static bool number_take(struct span *text, char end, unsigned most, unsigned *out)
{
	char digits[12];
	uint64_t n;
	if (!span_take_field(text, "", end, digits, sizeof digits) ||
	    !value_digits(digits, &n) || n > most)
		return false;
	*out = (unsigned)n;
	return true;
}

static bool row_take(struct span *text, struct household_row *r)
{
	unsigned kept, month;
	if (!number_take(text, ' ', UINT16_MAX, &kept) || !number_take(text, ' ', kept, &month) ||
	    !span_take_field(text, "", ' ', r->place, sizeof r->place) ||
	    !number_take(text, ' ', UINT32_MAX, &r->given))
		return false;
	for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++) {
		const char end = k + 1 < HOUSEHOLD_NUMBERS ? ' ' : '\n';
		if (!number_take(text, end, UINT32_MAX, &r->of[k]))
			return false;
	}
	r->kept = (uint16_t)kept;
	r->month = (uint16_t)month;
	if (*r->place == '-')
		memset(r->place, 0, sizeof r->place);
	return true;
}

int households_read(struct span text, unsigned last, struct households *h)
{
	unsigned until;
	*h = (struct households){ .count = 0 };
	if (!span_take_word(&text, TITLE) || !number_take(&text, '\n', UINT16_MAX, &until))
		return -1;
	while (text.size > 0 && !h->failed) {
		struct household_row r = { .month = 0 };
		if (!row_take(&text, &r)) {
			households_clear(h);
			return -1;
		}
		if (r.kept <= last)
			households_add(h, &r);
	}
	h->until = (uint16_t)until;
	if (!h->failed)
		return 0;
	households_clear(h);
	return -1;
}
