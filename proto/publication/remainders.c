/* The public count of a year, as a sum of rounded remainders. */
#include "proto/publication/publication.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/calendar/month.h"

#define NEVER_GROUPED UINT16_MAX

static int64_t least(int64_t a, int64_t b)
{
	return a < b ? a : b;
}

static int64_t excess(int64_t a, int64_t b)
{
	return a > b ? a - b : 0;
}

/* --- sums --- */

struct sum {
	char place[4];
	char larger[4]; /* of a secret count: the territory that contains its place */
	unsigned key;   /* separates several sums of one place */
	int64_t given, of[HOUSEHOLD_NUMBERS];
};

struct sums {
	unsigned count, room;
	struct sum *at; /* owned */
};

static struct sum *find_sum(struct sums *s, const char *place, unsigned key)
{
	for (unsigned i = 0; i < s->count; i++) {
		if (s->at[i].key == key && !strcmp(s->at[i].place, place))
			return &s->at[i];
	}
	(void)ARRAY_MORE(s->at, s->count, s->room);
	struct sum *added = &s->at[s->count++];
	*added = (struct sum){ .key = key };
	memcpy(added->place, place, strnlen(place, sizeof added->place - 1));
	return added;
}

static void add_counts(struct sum *to, const uint32_t of[HOUSEHOLD_NUMBERS], int sign)
{
	for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
		to->of[k] += sign * (int64_t)of[k];
}

static void add_row(struct sum *to, const struct household_row *r, int sign)
{
	to->given += sign * (int64_t)r->given;
	add_counts(to, r->of, sign);
}

/* --- the hand-overs that no table has --- */

/* Returns when a month was first counted, or UINT16_MAX. Its later rows are late groups. */
static unsigned first_count(const struct households *kept, unsigned month)
{
	unsigned first = UINT16_MAX;
	for (const struct household_row *r = kept->row; r < kept->row + kept->count; r++) {
		if (r->month == month && r->kept < first)
			first = r->kept;
	}
	return first;
}

static unsigned first_year(const struct households *h, unsigned first)
{
	for (unsigned i = 0; i < h->count; i++)
		first = (unsigned)least(first, h->row[i].month / 12);
	return first;
}

static void add_sum(struct sum *to, const struct sum *s)
{
	to->given += s->given;
	for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
		to->of[k] += s->of[k];
}

/* A late group of 1.5.0 has no rows by département, so its whole region gets one sum. */
static void merge_region(struct sums *changes, struct sum *region)
{
	char in[4];
	for (struct sum *s = changes->at; s < changes->at + changes->count; s++) {
		household_region(s->place, in);
		if (s == region || strcmp(in, region->place) != 0)
			continue;
		add_sum(region, s);
		s->given = 0;
	}
}

static void add_year(struct sums *to, const struct households *h, unsigned year, int sign)
{
	for (const struct household_row *r = h->row; r < h->row + h->count; r++) {
		if (r->month / 12 == year)
			add_row(find_sum(to, r->place, 0), r, sign);
	}
}

/* Returns what each place has now, less what the tables hold of that year. Free the result. */
static struct sums find_changes(const struct published_tables *t, const struct households *now,
				unsigned year)
{
	const struct households *months = &t->of[TABLE_OF_MONTHS];
	struct sums changes = { 0 };
	add_year(&changes, now, year, 1);
	add_year(&changes, &t->of[TABLE_OF_LATE], year, -1);
	add_year(&changes, &t->of[TABLE_OF_YEARS], year, -1);
	for (const struct household_row *r = months->row; r < months->row + months->count; r++) {
		/* The table of late hand-overs has those of the groups up to its own count. */
		if (r->month / 12 == year
		    && (r->kept > t->of[TABLE_OF_LATE].until
			|| r->kept == first_count(months, r->month)))
			add_row(find_sum(&changes, r->place, 0), r, -1);
	}
	for (unsigned i = 0; i < changes.count; i++) {
		if (*changes.at[i].place == 'R')
			merge_region(&changes, &changes.at[i]);
	}
	return changes;
}

static unsigned last_count(const struct published_tables *t)
{
	const unsigned late = t->of[TABLE_OF_LATE].until, years = t->of[TABLE_OF_YEARS].until;
	return late > years ? late : years;
}

bool years_are_due(const struct published_tables *t, unsigned last)
{
	return last > last_count(t);
}

void years_fix(struct published_tables *t, const struct households *now, unsigned last)
{
	for (unsigned year = first_year(now, UINT16_MAX); year < (last + 1) / 12; year++) {
		const struct sums changes = find_changes(t, now, year);
		for (const struct sum *s = changes.at; s < changes.at + changes.count; s++) {
			struct household_row r = { (uint16_t)MONTH_NUMBER(year, 12), (uint16_t)last,
						   .given = (uint32_t)excess(s->given, 0) };
			memcpy(r.place, s->place, sizeof r.place);
			for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
				r.of[k] = (uint32_t)least(excess(s->of[k], 0), r.given);
			if (r.given > 0)
				households_add(&t->of[TABLE_OF_YEARS], &r);
		}
		free(changes.at);
	}
	t->of[TABLE_OF_YEARS].until = (uint16_t)last;
}

/* --- replaying the monthly counts of a year --- */

enum level { NETWORK, REGION, DEPARTMENT, LEVELS };

/* A row of one of the tables, and its state at each level. */
struct entry {
	struct household_row row;
	/* A late group has the same hand-overs as some late rows, but no département. */
	enum { FIRST_COUNT, LATE_GROUP, LATE_ROW } kind;
	unsigned grouped;          /* since when a late group includes these hand-overs */
	unsigned batch;            /* identifies the first count or late group that includes it */
	char territory[LEVELS][4]; /* "" if it is in none */
	bool is_secret[LEVELS];    /* the first count of its month or quarter */
	bool was_exact[LEVELS];    /* at the previous monthly count */
	bool is_counted[LEVELS];   /* in a term of the year */
};

struct replay {
	unsigned year, threshold;
	unsigned step;       /* of the rounding: the threshold, but at least 1 */
	unsigned kept;       /* the monthly count that is being replayed */
	unsigned last_month; /* of the table of months */
	unsigned count, room;
	struct entry *entry; /* owned */
	/* What each territory has left out, by month or quarter, and apart if it came late. */
	struct sums secrets[LEVELS];
	void (*visit)(void *ctx, const struct year_term *t);
	void *ctx;
};

static void write_territories(const char *place, char out[LEVELS][4])
{
	memset(out, 0, LEVELS * sizeof *out);
	memcpy(out[NETWORK], AREA_COUNTRY, sizeof AREA_COUNTRY);
	household_region(place, out[REGION]);
	if (*out[REGION] && *place != 'R')
		memcpy(out[DEPARTMENT], place, strnlen(place, sizeof *out - 1));
}

static struct entry *add_entry(struct replay *p, const struct household_row *r)
{
	(void)ARRAY_MORE(p->entry, p->count, p->room);
	struct entry *e = &p->entry[p->count++];
	*e = (struct entry){ .row = *r, .kind = LATE_ROW, .grouped = r->kept };
	write_territories(r->place, e->territory);
	return e;
}

/* A group takes all late hand-overs of its month and region. It can be older than their rows, if
 * the hub counted it before it had a table of late hand-overs. */
static unsigned find_group(const struct entry *of, const struct entry *month, unsigned count)
{
	unsigned next = NEVER_GROUPED;
	int64_t without_rows = 0;
	for (const struct entry *e = month; e < month + count; e++) {
		if (e->kind == FIRST_COUNT
		    || strcmp(e->territory[REGION], of->territory[REGION]) != 0)
			continue;
		if (e->row.kept < of->row.kept)
			without_rows += e->kind == LATE_GROUP ? e->row.given
							      : -(int64_t)e->row.given;
		else if (e->kind == LATE_GROUP)
			next = (unsigned)least(next, e->row.kept);
	}
	return without_rows > 0 ? of->row.kept : next;
}

/* Late groups that are older than all late rows of their month belong to the first of those. */
static unsigned find_batch(const struct entry *of, const struct entry *month, unsigned count)
{
	unsigned first_row = NEVER_GROUPED;
	if (of->kind != LATE_GROUP)
		return of->kind == LATE_ROW ? of->grouped : 0;
	for (const struct entry *e = month; e < month + count; e++) {
		if (e->kind == LATE_ROW && !strcmp(e->territory[REGION], of->territory[REGION]))
			first_row = (unsigned)least(first_row, e->row.kept);
	}
	return first_row > of->grouped ? first_row : of->grouped;
}

static void load_month(struct replay *p, const struct households *kept,
		       const struct households *late, unsigned month)
{
	const unsigned first = first_count(kept, month), start = p->count;
	for (unsigned i = 0; i < kept->count; i++) {
		const struct household_row *r = &kept->row[i];
		if (r->month == month)
			add_entry(p, r)->kind = r->kept == first ? FIRST_COUNT : LATE_GROUP;
	}
	const unsigned first_late = p->count;
	for (unsigned i = 0; i < late->count; i++) {
		if (late->row[i].month == month)
			add_entry(p, &late->row[i]);
	}
	for (unsigned i = first_late; i < p->count; i++)
		p->entry[i].grouped = find_group(&p->entry[i], &p->entry[start], p->count - start);
	for (unsigned i = start; i < p->count; i++) {
		const unsigned batch = find_batch(&p->entry[i], &p->entry[start], p->count - start);
		p->entry[i].batch = batch * 12 + month % 12;
	}
}

static void mark_secret(void *replay, const struct household_told *t)
{
	const struct replay *p = replay;
	enum level level = t->months == 3 ? DEPARTMENT : REGION;
	if (!strcmp(t->place, AREA_COUNTRY))
		level = NETWORK;
	for (struct entry *e = p->entry; e < p->entry + p->count; e++) {
		if (e->row.month >= t->month && e->row.month < t->month + t->months
		    && !strcmp(e->territory[level], t->place))
			e->is_secret[level] = t->secret;
	}
}

/* Imported history can add a month to a quarter, whose secrecy is then decided again. */
static void decide_secrecy(struct replay *p)
{
	struct households first = { .count = 0 };
	for (const struct entry *e = p->entry; e < p->entry + p->count; e++) {
		if (e->kind == FIRST_COUNT && e->row.kept <= p->kept)
			households_add(&first, &e->row);
	}
	months_tell(&first, MONTH_NUMBER(p->year, 12), p->threshold, mark_secret, p);
	households_clear(&first);
}

/* Whether an exact count of its territory includes the hand-overs of an entry. */
static bool is_exact(const struct replay *p, const struct entry *e, enum level level)
{
	/* A département published a quarter only once it had all three months. */
	if (e->kind == FIRST_COUNT)
		return !e->is_secret[level]
		       && (level != DEPARTMENT || e->row.month / 3u * 3 + 2 <= p->last_month);
	/* A late group of a hidden month still shows in the network's count. */
	return level != DEPARTMENT && e->grouped <= p->kept;
}

static struct year_term make_term(const struct replay *p, const char place[4])
{
	struct year_term t = { .year = (uint16_t)p->year, .kept = (uint16_t)p->kept };
	memcpy(t.place, place, sizeof t.place);
	return t;
}

/* Adds the exact counts that are new. Those of their hand-overs that the year already includes are
 * subtracted as if all had gone to low-income households, which uses only public numbers. */
static void add_exact_counts(struct replay *p, enum level level)
{
	struct sums added = { 0 };
	for (struct entry *e = p->entry; e < p->entry + p->count; e++) {
		const bool was_exact = e->was_exact[level];
		e->was_exact[level] = e->row.kept <= p->kept && is_exact(p, e, level);
		if (was_exact || !e->was_exact[level])
			continue;
		struct sum *s = find_sum(&added, e->territory[level], 0);
		if (e->kind != LATE_ROW)
			add_counts(s, e->row.of, 1);
		if (e->is_counted[level])
			s->given += e->row.given;
		e->is_counted[level] = true;
	}
	for (unsigned i = 0; i < added.count; i++) {
		struct year_term t = make_term(p, added.at[i].place);
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
			t.of[k] = (uint32_t)excess(added.at[i].of[k], added.at[i].given);
		if (*t.place)
			p->visit(p->ctx, &t);
	}
	free(added.at);
}

static bool is_left_out(const struct replay *p, const struct entry *e, enum level level)
{
	return e->kind != LATE_GROUP && e->row.kept <= p->kept && !e->is_counted[level];
}

/*
 * Adds the territories that have nearly all hand-overs of an exact count of a larger one. Anyone
 * can derive their bound, by subtracting the few others. In a remainder, this known part could be
 * subtracted from the rest.
 */
static void add_derived_counts(struct replay *p, enum level level, enum level larger)
{
	struct sums counts = { 0 }, covered = { 0 }, parts = { 0 };
	for (const struct entry *e = p->entry; e < p->entry + p->count; e++) {
		if (!e->was_exact[larger])
			continue;
		if (e->kind != LATE_ROW)
			add_row(find_sum(&counts, e->territory[larger], e->batch), &e->row, 1);
		if (e->kind != LATE_GROUP)
			add_row(find_sum(&covered, e->territory[larger], e->batch), &e->row, 1);
		if (is_left_out(p, e, level) && *e->territory[level])
			add_row(find_sum(&parts, e->territory[level], e->batch), &e->row, 1);
	}
	for (const struct sum *part = parts.at; part < parts.at + parts.count; part++) {
		char territory[LEVELS][4];
		write_territories(part->place, territory);
		const struct sum *count = find_sum(&counts, territory[larger], part->key);
		const int64_t rows = find_sum(&covered, territory[larger], part->key)->given;
		const int64_t others = (rows > count->given ? rows : count->given) - part->given;
		struct year_term t = make_term(p, part->place);
		if (others >= p->threshold)
			continue;
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
			t.of[k] = (uint32_t)excess(count->of[k], others);
		for (struct entry *e = p->entry; e < p->entry + p->count; e++)
			e->is_counted[level] |= e->was_exact[larger] && e->batch == part->key
						&& !strcmp(e->territory[level], part->place);
		p->visit(p->ctx, &t);
	}
	free(counts.at);
	free(covered.at);
	free(parts.at);
}

/*
 * A reader can subtract a remainder from the count of the larger territory, and so bound the secret
 * counts of its neighbours. Returns the margin that a remainder must leave for such a count. With
 * it, the bound is the same for all counts below the threshold, and for "all" and "all but one".
 */
static int64_t margin_for(const struct sum *secret, unsigned number, unsigned threshold)
{
	const int64_t missing = excess(least(secret->given, threshold), secret->of[number]);
	return missing > 0 ? missing : secret->given - secret->of[number] == 1;
}

/* The neighbours of a territory are the other parts of the larger one. */
static int64_t largest_margin(const struct replay *p, enum level level, const char *territory,
			      const char *larger, unsigned number)
{
	const struct sums *secrets = &p->secrets[level];
	int64_t margin = 0;
	for (const struct sum *s = secrets->at; s < secrets->at + secrets->count; s++) {
		const int64_t needed = margin_for(s, number, p->threshold);
		if (needed > margin && !strcmp(s->larger, larger)
		    && strcmp(s->place, territory) != 0)
			margin = needed;
	}
	return margin;
}

static void fix_remainder(struct replay *p, enum level level, const struct sum *all)
{
	struct households rows = { .count = 0 };
	struct year_term t = make_term(p, all->place);
	char territory[LEVELS][4];
	if (!*all->place || all->given < 2 * (int64_t)p->threshold)
		return;
	write_territories(all->place, territory);
	/* Each number is a part of the one before it. */
	int64_t bound = all->given - p->threshold;
	for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++) {
		/* A département may have nearly all hand-overs of its region. */
		int64_t margin = 0;
		for (enum level at = REGION; at <= level; at++)
			margin += largest_margin(p, at, territory[at], territory[at - 1], k);
		bound = least(bound, excess(all->of[k], margin));
		t.of[k] = (uint32_t)(bound / p->step * p->step);
	}
	for (struct entry *e = p->entry; e < p->entry + p->count; e++) {
		if (!is_left_out(p, e, level) || strcmp(e->territory[level], all->place) != 0)
			continue;
		households_add(&rows, &e->row);
		e->is_counted[level] = true;
	}
	t.rows = &rows;
	p->visit(p->ctx, &t);
	households_clear(&rows);
}

static void fix_remainders(struct replay *p, enum level level)
{
	const unsigned months = level == DEPARTMENT ? 3 : 1;
	struct sums remainders = { 0 };
	p->secrets[level].count = 0;
	for (const struct entry *e = p->entry; e < p->entry + p->count; e++) {
		const unsigned period = e->row.month / months * 2 + (e->kind == LATE_ROW);
		if (!is_left_out(p, e, level))
			continue;
		add_row(find_sum(&remainders, e->territory[level], 0), &e->row, 1);
		if (level == NETWORK)
			continue;
		struct sum *secret = find_sum(&p->secrets[level], e->territory[level], period);
		memcpy(secret->larger, e->territory[level - 1], sizeof secret->larger);
		add_row(secret, &e->row, 1);
	}
	for (unsigned i = 0; i < remainders.count; i++)
		fix_remainder(p, level, &remainders.at[i]);
	free(remainders.at);
}

static void replay_count(struct replay *p)
{
	const bool is_year_end = p->kept == MONTH_NUMBER(p->year, 12);
	bool has_news = is_year_end, has_months = is_year_end;
	for (const struct entry *e = p->entry; e < p->entry + p->count; e++) {
		has_news |= e->row.kept == p->kept;
		has_months |= e->row.kept == p->kept && e->kind == FIRST_COUNT;
	}
	if (has_months)
		decide_secrecy(p);
	for (enum level level = NETWORK; has_news && level < LEVELS; level++) {
		add_exact_counts(p, level);
		for (enum level larger = level; larger-- > NETWORK;)
			add_derived_counts(p, level, larger);
		fix_remainders(p, level);
	}
}

void years_visit(const struct published_tables *t, unsigned year, unsigned threshold,
		 void visit(void *ctx, const struct year_term *t), void *ctx)
{
	const struct households *years = &t->of[TABLE_OF_YEARS];
	struct replay p = { .year = year, .threshold = threshold, .visit = visit, .ctx = ctx };
	p.step = threshold > 1 ? threshold : 1;
	p.last_month = t->of[TABLE_OF_MONTHS].until;
	for (unsigned month = MONTH_NUMBER(year, 1); month <= MONTH_NUMBER(year, 12); month++)
		load_month(&p, &t->of[TABLE_OF_MONTHS], &t->of[TABLE_OF_LATE], month);
	for (const struct household_row *r = years->row; r < years->row + years->count; r++) {
		if (r->month / 12 == year)
			add_entry(&p, r)->grouped = NEVER_GROUPED;
	}
	for (p.kept = MONTH_NUMBER(year, 12); p.count > 0 && p.kept <= last_count(t); p.kept++)
		replay_count(&p);
	for (enum level level = NETWORK; level < LEVELS; level++)
		free(p.secrets[level].at);
	free(p.entry);
}

/* --- publishing --- */

/* The sums of one year, by territory. In `truth`, `given` is the number of withdrawn hand-overs. */
struct telling {
	unsigned year, threshold;
	struct sums terms, months, truth;
	void (*tell)(void *ctx, const struct household_told *t);
	void *ctx;
};

static void add_term(void *telling, const struct year_term *t)
{
	add_counts(find_sum(&((struct telling *)telling)->terms, t->place, 0), t->of, 1);
}

static void add_to_territories(struct sums *to, const struct sum *s)
{
	char territory[LEVELS][4];
	write_territories(s->place, territory);
	for (enum level level = NETWORK; level < LEVELS && *territory[level]; level++)
		add_sum(find_sum(to, territory[level], 0), s);
}

static void find_truth(struct telling *w, const struct published_tables *t,
		       const struct households *now)
{
	struct sums places = { 0 }, changes = find_changes(t, now, w->year);
	add_year(&places, now, w->year, 1);
	for (unsigned i = 0; i < places.count; i++) {
		places.at[i].given = 0;
		add_to_territories(&w->truth, &places.at[i]);
	}
	for (unsigned i = 0; i < changes.count; i++) {
		struct sum withdrawn = { .given = excess(0, changes.at[i].given) };
		memcpy(withdrawn.place, changes.at[i].place, sizeof withdrawn.place);
		add_to_territories(&w->truth, &withdrawn);
	}
	free(places.at);
	free(changes.at);
}

/* Any withdrawn hand-over may have counted. If corrections have still made the count too high, it
 * falls to a rounded value. */
static void tell_bound(struct telling *w, struct household_told t)
{
	const struct sum *truth = find_sum(&w->truth, t.place, 0);
	const int64_t step = w->threshold > 1 ? w->threshold : 1;
	for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++) {
		const int64_t bound = excess(t.of[k], truth->given);
		t.of[k] = (uint32_t)(bound > truth->of[k] ? truth->of[k] / step * step : bound);
	}
	w->tell(w->ctx, &t);
}

static void tell_month(void *telling, const struct household_told *t)
{
	struct telling *w = telling;
	if (t->month / 12 != w->year)
		return;
	add_counts(find_sum(&w->months, t->place, 0), t->of, 1);
	tell_bound(w, *t);
}

/* A year has at least the sum of the months that were published. */
static void tell_year(struct telling *w)
{
	for (unsigned i = 0; i < w->months.count; i++)
		find_sum(&w->terms, w->months.at[i].place, 0);
	for (const struct sum *s = w->terms.at; s < w->terms.at + w->terms.count; s++) {
		const struct sum *months = find_sum(&w->months, s->place, 0);
		struct household_told t = { (uint16_t)MONTH_NUMBER(w->year, 1), 12,
					    .secret = true };
		memcpy(t.place, s->place, sizeof t.place);
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
			t.of[k] = (uint32_t)(s->of[k] + excess(months->of[k], s->of[k]));
		if (*t.place)
			tell_bound(w, t);
	}
}

static bool has_year(const struct households *h, unsigned year)
{
	for (unsigned i = 0; i < h->count; i++) {
		if (h->row[i].month / 12 == year)
			return true;
	}
	return false;
}

void years_tell(const struct published_tables *t, const struct households *now, unsigned threshold,
		void tell(void *ctx, const struct household_told *t), void *ctx)
{
	const struct households *months = &t->of[TABLE_OF_MONTHS], *years = &t->of[TABLE_OF_YEARS];
	const unsigned last = months->until > last_count(t) ? months->until : last_count(t);
	for (unsigned year = first_year(years, first_year(months, UINT16_MAX)); year <= last / 12;
	     year++) {
		struct telling w = { year, threshold, .tell = tell, .ctx = ctx };
		find_truth(&w, t, now);
		if (has_year(months, year))
			months_tell(months, (unsigned)least(months->until, MONTH_NUMBER(year, 12)),
				    threshold, tell_month, &w);
		if (MONTH_NUMBER(year, 12) <= last_count(t)
		    && (has_year(months, year) || has_year(years, year))) {
			find_sum(&w.terms, AREA_COUNTRY, 0);
			years_visit(t, year, threshold, add_term, &w);
			tell_year(&w);
		}
		free(w.terms.at);
		free(w.months.at);
		free(w.truth.at);
	}
}
