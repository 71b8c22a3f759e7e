/*
 * The disclosure check of pages and publications: from all editions of a year together, with what
 * was returned, recorded late and imported in between, nobody can compute who got a device because
 * of a low income. With DISCLOSURE=DIR it reads the tables that tests/net/indicators/disclosure.sh
 * fetched there.
 */
/* cost: heavy short unsanitized */
#include "tests/unit/disclosure.h"

#include <dirent.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "proto/calendar/commune.h"
#include "tests/short.h"
#include "tests/unit/old_months.h"
#include "tests/unit/store_help.h"

#define THRESHOLD 5
#define JANUARY (2026 * 12)

/* --- what is known to follow --- */

static void what_follows_is_found(void **state)
{
	unsigned secret;
	(void)state;
	/* France less one département */
	struct disclosure *d = disclosure_create();
	disclosure_given(d, 0, JANUARY, "31", 40, 0);
	disclosure_given(d, 0, JANUARY, "82", 9, 0);
	disclosure_add(d, 0, 0, 0, JANUARY, JANUARY, "FR", 22);
	disclosure_add(d, 0, 0, 0, JANUARY, JANUARY, "31", 20);
	disclosure_add(d, 0, 0, 0, JANUARY, JANUARY, "82", DISCLOSURE_SECRET);
	assert_int_equal(disclosure_find(d, THRESHOLD, &secret), 1);
	assert_int_equal(secret, 1);
	disclosure_destroy(d);
	/* 12 of 12 */
	d = disclosure_create();
	disclosure_given(d, 0, JANUARY, "82", 12, 0);
	disclosure_given(d, 0, JANUARY, "31", 40, 0);
	disclosure_add(d, 0, 0, 0, JANUARY, JANUARY, "82", 12);
	assert_int_equal(disclosure_find(d, THRESHOLD, &secret), 1);
	disclosure_destroy(d);
	/* The network's total is 3 of 3, or at least 38 of 40. */
	d = disclosure_create();
	disclosure_given(d, 0, JANUARY, "31", 3, 0);
	disclosure_add(d, 0, 0, 0, JANUARY, JANUARY, "FR", 3);
	disclosure_given(d, 0, JANUARY + 1, "31", 40, 0);
	disclosure_add_bound(d, 0, JANUARY + 1, JANUARY + 1, "FR", 38);
	assert_int_equal(disclosure_find(d, THRESHOLD, &secret), 2);
	disclosure_destroy(d);
	/* an edition has one household less than the one before, and one device was returned */
	d = disclosure_create();
	disclosure_given(d, 0, JANUARY, "31", 40, 0);
	disclosure_given(d, 1, JANUARY, "31", 0, 1);
	disclosure_add(d, 0, 0, 0, JANUARY, JANUARY, "31", 20);
	disclosure_add(d, 0, 0, 1, JANUARY, JANUARY, "31", 19);
	assert_int_equal(disclosure_find(d, THRESHOLD, &secret), 1);
	disclosure_destroy(d);
}

/* --- all editions of a year --- */

#define MONTHS 12
#define EDITIONS 16
/* In this edition, a workshop moves in with its history. */
#define IMPORT 13
#define PLACES 15

static const char *const place[PLACES] = {
	"", "09", "11", "12", "31", "82", "22", "29", "35", "56", "06", "13", "2A", "2B", "974",
};

/* How many devices a place gives a month, up to most: none in so many of 10 months. poor: those of
 * 100 that are for households. */
struct density {
	const char *name;
	unsigned zeros, most, poor;
	const char *only;              /* the places that give anything, as " 31 - "; NULL: all */
	unsigned calm;                 /* the higher, the rarer are returns and late records */
	bool imports;                  /* the first quarter arrives only after the year */
};

static bool is_active(const struct density *like, const char *code)
{
	char word[8];
	snprintf(word, sizeof word, " %s ", *code ? code : "-");
	return !like->only || strstr(like->only, word);
}

/* How the year is published. The product has REMAINDERS; the last two must fail. */
enum year_rule { NOTHING_NEW, REMAINDERS, WITHOUT_MARGIN, RUNNING_TOTAL };

struct world {
	enum year_rule rule;
	unsigned first_month;              /* the earlier ones are unknown until IMPORT */
	struct household_row seen[EDITIONS][MONTHS][PLACES];   /* the truth at each edition */
	unsigned upgrade;                  /* the editions before this one are those of 1.6.0 */
	unsigned remainders;
	struct disclosure *d;
	struct household_row truth[MONTHS][PLACES];
	struct published_tables tables;
	unsigned since[MONTHS][PLACES];    /* the edition that last took in what came late */
	unsigned told, late;
	struct household_told before[MONTHS * PLACES * 4];
	unsigned edition;
};

/* The edition that first counts a month. */
static unsigned counted_in(const struct world *w, unsigned month)
{
	return month < w->first_month ? IMPORT : month;
}

static unsigned part(unsigned of, unsigned percent)
{
	unsigned count = 0;
	for (unsigned i = 0; i < of; i++)
		count += dice(100) < percent;
	return count;
}

static void give(struct household_row *r, unsigned devices, unsigned poor)
{
	const unsigned households = part(devices, poor), erased = part(households, 80);
	r->given += devices;
	r->of[HOUSEHOLD_ALL] += households;
	r->of[HOUSEHOLD_ERASED] += erased;
	r->of[HOUSEHOLD_SURE] += part(erased, 90);
}

/* Some devices come back; others were given and are recorded now, by chance those of a workshop
 * that was offline. */
static void change_late(struct world *w, unsigned edition, const struct density *like)
{
	for (unsigned i = 0; i < MONTHS * PLACES; i++) {
		struct household_row *r = &w->truth[i / PLACES][i % PLACES];
		if (counted_in(w, i / PLACES) >= edition || !is_active(like, r->place))
			continue;
		const unsigned back = r->given > 0 && dice(8 * like->calm + 8) == 0;
		unsigned more = dice(8 * like->calm + 8) == 0 ? 1 + (unsigned)dice(2) :
				dice(20 * like->calm + 20) == 0 ? like->most : 0;
		if (edition == IMPORT && w->first_month && !strcmp(r->place, "31"))
			more += (unsigned)dice(4);
		if (back) {
			const bool poor = dice(r->given) < r->of[HOUSEHOLD_ALL];
			r->given--;
			for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
				r->of[k] -= poor && r->of[k] > 0;
		}
		give(r, more, like->poor);
		disclosure_given(w->d, edition, r->month, r->place, more, back);
	}
}

/* What was told before stands, but for what came late. */
static void take_told(void *ctx, const struct household_told *t)
{
	struct world *w = ctx;
	uint32_t late = 0;
	for (unsigned i = 0; i < w->tables.of[TABLE_OF_MONTHS].count; i++) {
		const struct household_row *r = &w->tables.of[TABLE_OF_MONTHS].row[i];
		if (r->month == t->month && r->kept == JANUARY + w->edition &&
		    w->edition > counted_in(w, r->month - JANUARY) &&
		    (!strcmp(t->place, "FR") || !strcmp(t->place, r->place)))
			late += r->of[HOUSEHOLD_ALL];
	}
	for (unsigned i = 0; i < w->told; i++) {
		struct household_told *was = &w->before[i];
		if (was->month != t->month || was->months != t->months ||
		    strcmp(was->place, t->place) != 0)
			continue;
		assert_int_equal(was->secret, t->secret);
		if (!t->secret || t->of[0] || was->of[0])
			assert_int_equal(was->of[0] + (t->months == 3 ? 0 : late), t->of[0]);
		*was = *t;
		return;
	}
	/* what a region had none of before has only come late */
	for (unsigned k = 0; k < HOUSEHOLD_NUMBERS &&
	     counted_in(w, t->month + t->months - 1u - JANUARY) == w->edition; k++) {
		const unsigned last = t->month + t->months - 1u;
		if (t->secret)
			disclosure_add_bound(w->d, k, t->month, last, t->place, t->of[k]);
		else
			disclosure_add(w->d, k, 0, 0, t->month, last, t->place, t->of[k]);
	}
	assert_true(w->told < sizeof w->before / sizeof *w->before);
	w->before[w->told++] = *t;
}

static unsigned place_index(const char *code)
{
	unsigned i = 0;
	while (strcmp(place[i], code) != 0)
		i++;
	return i;
}

/* The true count of some parts. Edition 0 of a part is the first count of its month. */
static int64_t true_sum(const struct world *w, const struct disclosure_part *part, unsigned count,
			unsigned number)
{
	int64_t sum = 0;
	for (const struct disclosure_part *p = part; p < part + count; p++) {
		const unsigned month = p->month - JANUARY, at = place_index(p->place);
		const unsigned last = p->last_edition ? p->last_edition : counted_in(w, month);
		sum += w->seen[last][month][at].of[number];
		if (p->first_edition)
			sum -= w->seen[p->first_edition - 1][month][at].of[number];
	}
	return sum;
}

static struct disclosure_part make_part(unsigned first, unsigned last, unsigned month,
					const char *code)
{
	struct disclosure_part p = { first, last, month, "" };
	snprintf(p.place, sizeof p.place, "%s", code);
	return p;
}

static int64_t rounded(int64_t given, int64_t poor)
{
	const int64_t bound = poor < given - THRESHOLD ? poor : given - THRESHOLD;
	return bound > 0 ? bound / THRESHOLD * THRESHOLD : 0;
}

/* Adds a rounded bound, which left at most that margin. A return that a late record offsets can put
 * the truth outside the range that the reader infers, and the range is then widened. */
static void add_rounded(struct world *w, const struct disclosure_part *part, unsigned count,
			unsigned number, int64_t given, int64_t bound, int64_t margin)
{
	const int64_t truth = true_sum(w, part, count, number);
	const int64_t least = bound < truth ? bound : truth;
	const int64_t most = bound == rounded(given, given) ? given :
			     bound + THRESHOLD - 1 + margin;
	if (truth >= 0)
		disclosure_add_rounded(w->d, number, part, count, least, least,
				       most > truth ? most : truth);
}

/* Returns the last earlier edition in which a table got a row of that month and place. */
static unsigned last_row(const struct households *h, unsigned month, const char *code,
			 unsigned before)
{
	unsigned last = 0;
	for (unsigned i = 0; i < h->count; i++) {
		const struct household_row *r = &h->row[i];
		if (r->month == month && r->kept < JANUARY + before && !strcmp(r->place, code))
			last = r->kept - JANUARY;
	}
	return last;
}

/* A row has the changes of a month and its place since their previous row. */
static struct disclosure_part part_of_row(const struct world *w, const struct household_row *r,
					  unsigned month)
{
	const unsigned first = counted_in(w, month - JANUARY), edition = r->kept - JANUARY;
	const unsigned late = last_row(&w->tables.of[TABLE_OF_LATE], month, r->place, edition);
	const unsigned year =
		last_row(&w->tables.of[TABLE_OF_YEARS], JANUARY + 11, r->place, edition);
	const unsigned since = year >= first && year > 0 ? year : late;
	if (edition == first)
		return make_part(0, 0, month, r->place);
	if (since == 0 && first >= w->upgrade)
		return make_part(0, edition, month, r->place);
	return make_part((since ? since : first) + 1, edition, month, r->place);
}

/* The public number of devices in one territory that are outside another, up to the threshold. */
static int64_t few_outside(const struct world *w, const char *around, const char *territory)
{
	int64_t given = 0;
	for (const struct households *h = w->tables.of; h < w->tables.of + PUBLISHED_TABLES; h++) {
		for (unsigned i = 0; i < h->count; i++) {
			const struct household_row *r = &h->row[i];
			if (*r->place != 'R' && area_contains(around, r->place) &&
			    !area_contains(territory, r->place))
				given += r->given;
		}
	}
	return given < THRESHOLD ? given : THRESHOLD;
}

/* The largest margin that the reader must consider. */
static int64_t largest_margin(const struct world *w, const char *territory)
{
	char region[4];
	household_region(territory, region);
	return *region ? few_outside(w, "FR", region) + few_outside(w, region, territory) : 0;
}

/* The reader is told each remainder and its devices, which is more than the yearly totals show. */
static void take_term(void *ctx, const struct year_term *t)
{
	struct world *w = ctx;
	struct disclosure_part part[EDITIONS * MONTHS * PLACES];
	unsigned count = 0;
	int64_t given = 0, stored[HOUSEHOLD_NUMBERS] = { 0 };
	if (!t->rows || t->kept != JANUARY + w->edition)
		return;
	for (unsigned i = 0; i < t->rows->count; i++) {
		const struct household_row *r = &t->rows->row[i];
		const unsigned edition = r->kept - JANUARY;
		for (unsigned month = edition < w->upgrade ? r->month : JANUARY; month <= r->month;
		     month++) {
			if (counted_in(w, month - JANUARY) <= edition)
				part[count++] = part_of_row(w, r, month);
		}
		given += t->rows->row[i].given;
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
			stored[k] += t->rows->row[i].of[k];
	}
	for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++) {
		if (w->rule == WITHOUT_MARGIN)
			add_rounded(w, part, count, k, given,
				    rounded(given, stored[k]), 0);
		else
			add_rounded(w, part, count, k, given, t->of[k],
				    largest_margin(w, t->place));
	}
	w->remainders++;
}

/* The year so far, rounded down. */
static void take_running_total(struct world *w, const char *territory)
{
	struct disclosure_part part[MONTHS * PLACES];
	unsigned count = 0;
	int64_t given = 0;
	for (unsigned i = 0; i < MONTHS * PLACES; i++) {
		const struct household_row *r = &w->truth[i / PLACES][i % PLACES];
		if (counted_in(w, i / PLACES) > w->edition || !area_contains(territory, r->place))
			continue;
		part[count++] = make_part(0, w->edition, r->month, r->place);
		given += r->given;
	}
	for (unsigned k = 0; k < HOUSEHOLD_NUMBERS && given > 0; k++)
		add_rounded(w, part, count, k, given,
			    rounded(given, true_sum(w, part, count, k)), 0);
}

static void take_year(struct world *w)
{
	if (w->rule != RUNNING_TOTAL) {
		years_visit(&w->tables, JANUARY / 12, THRESHOLD, take_term, w);
	} else if (w->edition % 3 == 2) {
		for (unsigned i = 0; i < PLACES; i++)
			take_running_total(w, i ? place[i] : "FR");
	}
}

/* Who sees all editions may even know what each region has recorded late, and when it was added. */
static void take_late(struct world *w)
{
	for (unsigned i = 0; i < w->tables.of[TABLE_OF_MONTHS].count; i++) {
		const struct household_row *r = &w->tables.of[TABLE_OF_MONTHS].row[i];
		unsigned *since = NULL;
		if (r->kept != JANUARY + w->edition ||
		    w->edition == counted_in(w, r->month - JANUARY))
			continue;
		for (unsigned k = 0; k < PLACES && !since; k++) {
			const char *region = department_region(place[k]);
			if (*r->place == 'R' ? !strncmp(region, r->place + 1, 2) : !*place[k])
				since = &w->since[r->month - JANUARY][k];
		}
		assert_non_null(since);
		/* a part that returns have made negative is stored as 0 */
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS && r->of[k] > 0; k++)
			disclosure_add(w->d, k, *since + 1, w->edition, r->month, r->month,
				       r->place, r->of[k]);
		*since = w->edition;
		w->late++;
	}
}

/* The counts of a month that is not published are all secret. */
static void add_secrets(struct world *w)
{
	for (unsigned i = 0; i < MONTHS * PLACES; i++) {
		const struct household_row *r = &w->truth[i / PLACES][i % PLACES];
		if (counted_in(w, i / PLACES) != w->edition || !r->given || !*r->place)
			continue;
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
			disclosure_add_bound(w->d, k, r->month, r->month, r->place, 0);
	}
}

static void edition_make(struct world *w, const struct density *like)
{
	struct households now = { .count = 0 };
	for (unsigned i = 0; i < MONTHS * PLACES; i++) {
		struct household_row *r = &w->truth[i / PLACES][i % PLACES];
		const unsigned first = counted_in(w, i / PLACES);
		r->month = (uint16_t)(JANUARY + i / PLACES);
		snprintf(r->place, sizeof r->place, "%s", place[i % PLACES]);
		if (first == w->edition && is_active(like, r->place) && dice(10) >= like->zeros)
			give(r, (unsigned)dice(like->most) + 1, like->poor);
		if (first == w->edition)
			disclosure_given(w->d, 0, r->month, r->place, r->given, 0);
		if (first <= w->edition)
			households_add(&now, r);
	}
	memcpy(w->seen[w->edition], w->truth, sizeof w->truth);
	if (w->edition < w->upgrade) {
		old_months_count(&w->tables, &now, JANUARY + w->edition, THRESHOLD, true);
		take_late(w);
		months_tell(&w->tables.of[TABLE_OF_MONTHS], JANUARY + w->edition, THRESHOLD,
			    take_told, w);
	} else {
		add_secrets(w);
	}
	if (w->edition >= w->upgrade && w->rule != NOTHING_NEW) {
		struct households year = old_months_by_year(&now);
		years_fix(&w->tables, &year, JANUARY + w->edition);
		households_clear(&year);
	}
	households_clear(&now);
	take_year(w);
}

/* Returns how much the two attempts find. */
static unsigned count_leaks(const struct density *like, unsigned seed, enum year_rule rule,
			    unsigned upgrade)
{
	struct world *w = calloc(1, sizeof *w);
	unsigned secret;
	assert_non_null(w);
	dice_seed(seed);
	w->d = disclosure_create();
	w->rule = rule;
	w->upgrade = upgrade;
	w->first_month = like->imports ? 3 : 0;
	for (w->edition = 0; w->edition < EDITIONS; w->edition++) {
		change_late(w, w->edition, like);
		edition_make(w, like);
	}
	const unsigned leaks = disclosure_find(w->d, THRESHOLD, &secret);
	const unsigned aware = disclosure_find_aware(w->d);
	if (!like->only || leaks + aware > 0)
		printf("%s (seed %u): %u told, %u secret, %u late additions, %u remainders; "
		       "leaks: %u and %u\n", like->name, seed, w->told, secret / HOUSEHOLD_NUMBERS,
		       w->late, w->remainders, leaks, aware);
	assert_true(like->only || w->remainders > 0);
	disclosure_destroy(w->d);
	published_tables_clear(&w->tables);
	free(w);
	return leaks + aware;
}

static void nothing_follows_from_all_editions(void **state)
{
	static const struct density like[] = {
		{ "a first year", 7, 6, 60, NULL, 0, false }, { "sparse", 4, 12, 80, NULL, 0, false },
		{ "between", 2, 40, 70, NULL, 0, false },
		{ "nearly all poor", 1, 60, 96, NULL, 0, false },
		{ "imported", 4, 12, 80, NULL, 9, true },
	};
	unsigned leaks = 0;
	(void)state;
	for (unsigned i = 0; i < sizeof like / sizeof *like; i++)
		leaks += count_leaks(&like[i], 45 + i, REMAINDERS, 0) +
			 count_leaks(&like[i], 45 + i, REMAINDERS, 3 + 3 * i);
	assert_int_equal(leaks, 0);
}

#define SMALL_NETWORKS 84

/* Each workshop serves its own département, and some also record no place. From SMALL_NETWORKS on,
 * the networks have idle months and few corrections, or import their history, or both. */
static struct density small_network(unsigned number)
{
	static const char *const network[SMALL_NETWORKS / 12] = {
		" 31 ", " 31 - ", " 31 82 ", " 31 35 ", " 09 31 82 ", " 31 82 35 - ", " 31 35 974 ",
	};
	static const unsigned most[] = { 3, 12, 40 }, poor[] = { 10, 60, 90, 100 };
	const char *only = network[number % SMALL_NETWORKS / 12];
	const unsigned is_calm = number / SMALL_NETWORKS % 2;
	return (struct density){ only, 1 + 4 * is_calm, most[number % 3], poor[number / 3 % 4],
				 only, 9 * is_calm, number / SMALL_NETWORKS / 2 % 2 };
}

/* Counts the networks that reveal more than they did before their upgrade. */
static unsigned count_leaking_years(enum year_rule rule, bool began_earlier)
{
	const unsigned networks = is_short_run ? SMALL_NETWORKS / 2 : 1000;
	unsigned leaking = 0, earlier = 0;
	for (unsigned i = 0; i < networks; i++) {
		const struct density like = small_network(i);
		const unsigned upgrade = began_earlier ? 1 + i % (EDITIONS - 1) : 0;
		const unsigned leaks = count_leaks(&like, 76 + i, rule, upgrade);
		const unsigned before =
			leaks && upgrade ? count_leaks(&like, 76 + i, NOTHING_NEW, upgrade) : 0;
		leaking += leaks > before;
		earlier += before > 0;
	}
	printf("of %u networks, %u leak through their year, and %u did before their upgrade\n",
	       networks, leaking, earlier);
	return leaking;
}

static void a_year_reveals_no_household(void **state)
{
	(void)state;
	assert_int_equal(count_leaking_years(REMAINDERS, false), 0);
}

static void a_year_reveals_no_more_than_the_months_before_an_upgrade(void **state)
{
	(void)state;
	assert_int_equal(count_leaking_years(REMAINDERS, true), 0);
}

static void a_running_total_is_found_to_leak(void **state)
{
	(void)state;
	if (!is_short_run)
		assert_true(count_leaking_years(RUNNING_TOTAL, false) > 0);
}

static void a_remainder_without_a_margin_is_found_to_leak(void **state)
{
	(void)state;
	if (!is_short_run)
		assert_true(count_leaking_years(WITHOUT_MARGIN, true) > 0);
}

static void take_total(void *ctx, const struct household_told *t)
{
	if (!strcmp(t->place, "FR"))
		*(struct household_told *)ctx = *t;
}

static struct household_told total_of(unsigned given, unsigned poor)
{
	struct household_row r = { JANUARY, JANUARY, "31", given, { poor, poor, poor } };
	struct household_told total = { .month = 0 };
	months_tell(&(struct households){ .count = 1, .row = &r }, JANUARY, THRESHOLD,
			take_total, &total);
	return total;
}

/* The solver does not know the rule. A reader who does must not tell "all" from "nearly all". */
static void the_total_is_the_same_for_all_and_nearly_all(void **state)
{
	(void)state;
	for (unsigned given = 1; given < 50; given++) {
		for (unsigned poor = 0; poor <= given; poor++) {
			const struct household_told t = total_of(given, poor);
			const bool is_few = poor < THRESHOLD, is_most = given - poor < THRESHOLD;
			const struct household_told same = total_of(given, is_few ? 0 : given);
			assert_int_equal(t.secret, is_few || is_most);
			assert_true(t.of[0] <= poor);
			if (t.secret)
				assert_memory_equal(t.of, same.of, sizeof t.of);
		}
	}
	assert_int_equal(total_of(9, 9).of[0], 0);
	assert_int_equal(total_of(43, 41).of[0], 35);
}

/* If the month became exact, its first count would follow from the size of the late group. */
static void late_hand_overs_without_a_place_do_not_uncover_a_month(void **state)
{
	struct household_row r[] = {
		{ JANUARY, JANUARY, "31", 40, { 40 } }, { JANUARY, JANUARY + 1, "", 10, { 5 } },
	};
	struct household_told total;
	(void)state;
	months_tell(&(struct households){ .count = 2, .row = r }, JANUARY + 1, THRESHOLD,
			take_total, &total);
	assert_true(total.secret);
	assert_int_equal(total.of[0], 35 + 5);
}

/* --- what a hub told --- */

/* Reads months-2026-31.csv, places-2026-03.csv or published-*.csv. */
static void file_read_in(struct disclosure *d, const char *dir, const char *name)
{
	char path[512], territory[4] = "";
	static char text[4 * 1024 * 1024];
	unsigned year = 0, month = 0;
	snprintf(path, sizeof path, "%s/%s", dir, name);
	FILE *from = fopen(path, "r");
	assert_non_null(from);
	text[fread(text, 1, sizeof text - 1, from)] = '\0';
	fclose(from);
	if (sscanf(name, "months-%4u-%3[0-9ABFR]", &year, territory) == 2)
		disclosure_read(d, text, 0, 0, territory);
	else if (sscanf(name, "places-%4u-T%2u", &year, &month) == 2)
		disclosure_read(d, text, year * 12 + month * 3 - 3, year * 12 + month * 3 - 1, "");
	else if (sscanf(name, "places-%4u-%2u", &year, &month) == 2)
		disclosure_read(d, text, year * 12 + month - 1, year * 12 + month - 1, "");
	else if (year)
		disclosure_read(d, text, year * 12, year * 12 + 11, "");
	else
		disclosure_read(d, text, 0, 0, "");
}

static void nothing_follows_from_what_a_hub_tells(void **state)
{
	const char *dir = getenv("DISCLOSURE");
	unsigned secret, files = 0;
	(void)state;
	struct disclosure *d = disclosure_create();
	DIR *all = opendir(dir);
	assert_non_null(all);
	for (const struct dirent *e = readdir(all); e; e = readdir(all)) {
		if (!strstr(e->d_name, ".csv"))
			continue;
		file_read_in(d, dir, e->d_name);
		files++;
	}
	closedir(all);
	const unsigned leaks = disclosure_find(d, THRESHOLD, &secret);
	printf("fetched: %u tables, %u secret numbers, known all the same: %u\n", files, secret, leaks);
	assert_int_equal(leaks, 0);
	assert_true(secret > 0);
	disclosure_destroy(d);
}

int main(void)
{
	const struct CMUnitTest fetched[] = {
		cmocka_unit_test(nothing_follows_from_what_a_hub_tells),
	};
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_follows_is_found),
		cmocka_unit_test(a_running_total_is_found_to_leak),
		cmocka_unit_test(a_remainder_without_a_margin_is_found_to_leak),
		cmocka_unit_test(a_year_reveals_no_household),
		cmocka_unit_test(a_year_reveals_no_more_than_the_months_before_an_upgrade),
		cmocka_unit_test(nothing_follows_from_all_editions),
		cmocka_unit_test(the_total_is_the_same_for_all_and_nearly_all),
		cmocka_unit_test(late_hand_overs_without_a_place_do_not_uncover_a_month),
	};
	return getenv("DISCLOSURE") ? cmocka_run_group_tests(fetched, NULL, NULL) :
		cmocka_run_group_tests(tests, NULL, NULL);
}
