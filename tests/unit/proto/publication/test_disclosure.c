/*
 * The disclosure check of pages and publications: from twelve editions together, with what was
 * returned and recorded late in between, nobody can compute who got a device because of a low
 * income. With DISCLOSURE=DIR it reads the tables that tests/net/indicators/disclosure.sh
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

/* --- twelve editions --- */

#define MONTHS 12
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
};

static bool is_active(const struct density *like, const char *code)
{
	char word[8];
	snprintf(word, sizeof word, " %s ", *code ? code : "-");
	return !like->only || strstr(like->only, word);
}

struct world {
	struct disclosure *d;
	struct household_row truth[MONTHS][PLACES];
	struct households kept;
	unsigned since[MONTHS][PLACES];    /* the edition that last took in what came late */
	unsigned told, late;
	struct household_told before[MONTHS * PLACES * 4];
	unsigned edition;
};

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
	for (unsigned i = 0; i < edition * PLACES; i++) {
		struct household_row *r = &w->truth[i / PLACES][i % PLACES];
		if (!is_active(like, r->place))
			continue;
		const unsigned back = r->given > 0 && dice(8) == 0;
		const unsigned more = dice(8) == 0 ? 1 + (unsigned)dice(2) :
				      dice(20) == 0 ? like->most : 0;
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
	for (unsigned i = 0; i < w->kept.count; i++) {
		const struct household_row *r = &w->kept.row[i];
		if (r->month == t->month && r->kept == JANUARY + w->edition && r->kept > r->month &&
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
	     t->month + t->months - 1u == JANUARY + w->edition; k++) {
		const unsigned last = t->month + t->months - 1u;
		if (t->secret)
			disclosure_add_bound(w->d, k, t->month, last, t->place, t->of[k]);
		else
			disclosure_add(w->d, k, 0, 0, t->month, last, t->place, t->of[k]);
	}
	assert_true(w->told < sizeof w->before / sizeof *w->before);
	w->before[w->told++] = *t;
}

/* Who sees all editions may even know what each region has recorded late, and when it was added. */
static void take_late(struct world *w)
{
	for (unsigned i = 0; i < w->kept.count; i++) {
		const struct household_row *r = &w->kept.row[i];
		unsigned *since = NULL;
		if (r->kept != JANUARY + w->edition || r->kept == r->month)
			continue;
		for (unsigned k = 0; k < PLACES && !since; k++) {
			const char *region = department_region(place[k]);
			if (*r->place == 'R' ? !strncmp(region, r->place + 1, 2) : !*place[k])
				since = &w->since[r->month - JANUARY][k];
		}
		assert_non_null(since);
		disclosure_add(w->d, HOUSEHOLD_ALL, *since + 1, w->edition, r->month, r->month,
			       r->place, r->of[HOUSEHOLD_ALL]);
		*since = w->edition;
		w->late++;
	}
}

static void edition_make(struct world *w, const struct density *like)
{
	struct households now = { .count = 0 };
	for (unsigned i = 0; i < PLACES; i++) {
		struct household_row *r = &w->truth[w->edition][i];
		r->month = (uint16_t)(JANUARY + w->edition);
		snprintf(r->place, sizeof r->place, "%s", place[i]);
		if (is_active(like, r->place) && dice(10) >= like->zeros)
			give(r, (unsigned)dice(like->most) + 1, like->poor);
		disclosure_given(w->d, 0, r->month, r->place, r->given, 0);
	}
	for (unsigned i = 0; i <= w->edition * PLACES + PLACES - 1; i++)
		households_add(&now, &w->truth[i / PLACES][i % PLACES]);
	households_keep(&w->kept, &now, JANUARY + w->edition, THRESHOLD);
	households_clear(&now);
	take_late(w);
	households_tell(&w->kept, JANUARY + w->edition, THRESHOLD, take_told, w);
}

static void check(const struct density *like)
{
	struct world *w = calloc(1, sizeof *w);
	unsigned secret;
	assert_non_null(w);
	w->d = disclosure_create();
	for (w->edition = 0; w->edition < MONTHS; w->edition++) {
		change_late(w, w->edition, like);
		edition_make(w, like);
	}
	const unsigned leaks = disclosure_find(w->d, THRESHOLD, &secret);
	printf("%s: %u told, %u of them secret, %u late additions; known all the same: %u\n", like->name,
	       w->told, secret / HOUSEHOLD_NUMBERS, w->late, leaks);
	assert_int_equal(leaks, 0);
	assert_true(like->only || secret / HOUSEHOLD_NUMBERS < w->told);
	disclosure_destroy(w->d);
	households_clear(&w->kept);
	free(w);
}

static void nothing_follows_from_twelve_editions(void **state)
{
	static const struct density like[] = {
		{ "a first year", 7, 6, 60, NULL }, { "sparse", 4, 12, 80, NULL },
		{ "between", 2, 40, 70, NULL }, { "nearly all poor", 1, 60, 96, NULL },
	};
	(void)state;
	for (unsigned i = 0; i < sizeof like / sizeof *like; i++) {
		dice_seed(45 + i);
		check(&like[i]);
	}
}

/* Each workshop serves its own département, and some also record no place. */
static void nothing_follows_in_a_network_of_one_to_three_workshops(void **state)
{
	static const char *const network[] = {
		" 31 ", " 31 - ", " 31 82 ", " 31 35 ", " 09 31 82 ", " 31 82 35 - ", " 31 35 974 ",
	};
	static const unsigned most[] = { 3, 12, 40 }, poor[] = { 10, 60, 90, 100 };
	(void)state;
	const unsigned step = is_short_run ? 11 : 1;
	for (unsigned i = 0; i < sizeof network / sizeof *network * 12; i += step) {
		const char *only = network[i / 12];
		dice_seed(76 + i);
		check(&(struct density){ only, 1, most[i % 3], poor[i / 3 % 4], only });
	}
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
	households_tell(&(struct households){ .count = 1, .row = &r }, JANUARY, THRESHOLD,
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
	households_tell(&(struct households){ .count = 2, .row = r }, JANUARY + 1, THRESHOLD,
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
		cmocka_unit_test(nothing_follows_from_twelve_editions),
		cmocka_unit_test(nothing_follows_in_a_network_of_one_to_three_workshops),
		cmocka_unit_test(the_total_is_the_same_for_all_and_nearly_all),
		cmocka_unit_test(late_hand_overs_without_a_place_do_not_uncover_a_month),
	};
	return getenv("DISCLOSURE") ? cmocka_run_group_tests(fetched, NULL, NULL) :
		cmocka_run_group_tests(tests, NULL, NULL);
}
