/* Tests of the public pages: facts in, bytes out. With PAGES=DIR it also writes examples there, for
 * tests/net/pages/browser.sh and for people. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "daemon/pages/assets.h"
#include "daemon/pages/outline.h"
#include "daemon/pages/pages.h"
#include "proto/calendar/civil.h"

#define MONTH(year, month) ((year) * 12 + (month) - 1)

static struct buffer out;
static struct counts counts;

static const struct imprint imprint = { .publisher = "Association <b>", .contact = "05 00 00 00 00" };

static const char *written(void)
{
	write_u8(&out, 0);
	assert_false(out.failed);
	return (const char *)out.data;
}

static struct page begin(bool french)
{
	buffer_clear(&out);
	buffer_init(&out, PAGE_BYTES_MAX);
	return (struct page){
		&out, french, "Hub <script>alert(1)</script> & \"co\"", "./", "",
		GROUP_FIGURES | GROUP_DEVICES | GROUP_VERIFY, &imprint,
	};
}

static int end(void **state)
{
	(void)state;
	buffer_clear(&out);
	return 0;
}

/* 20 December 2026 */
static const int64_t today = (INT64_C(20807)) * DAY_MS;

/* What was counted: given to households, and to others; refurbished. */
static const struct {
	unsigned month;
	const char *department;
	unsigned households, others, made;
} rows[] = {
	{ MONTH(2025, 3), "31", 103, 47, 50 },
	{ MONTH(2025, 3), "82", 3, 10, 0 },
	{ MONTH(2025, 3), "2A", 17, 9, 0 },
	{ MONTH(2026, 3), "2A", 17, 9, 0 },
	{ MONTH(2026, 3), "31", 30, 20, 60 },
	{ MONTH(2026, 3), "82", 3, 10, 0 },
	{ MONTH(2026, 3), "09", 8, 8, 7 },
	{ MONTH(2026, 4), "", 5, 0, 5 },
	{ MONTH(2026, 12), "31", 7, 7, 7 },
};
#define ROWS (sizeof rows / sizeof rows[0])

static void row_add(struct facts_figures *g, struct facts_row r)
{
	g->row = realloc(g->row, (g->count + 1) * sizeof *g->row);
	assert_non_null(g->row);
	g->row[g->count++] = r;
}

static void take_told(void *ctx, const struct household_told *t)
{
	struct facts_row r = { .month = t->month, .is_year = true };
	memcpy(r.place, t->place, sizeof r.place);
	memcpy(r.number, t->of, sizeof t->of);
	row_add(ctx, r);
}

static void count(struct facts_figures *g, struct households *h, unsigned month, const char *place,
		  unsigned households, unsigned others, unsigned made)
{
	struct household_row k = {
		.month = (uint16_t)(month / 12 * 12 + 11), .given = households + others,
		.of = { households, households * 4 / 5, households * 3 / 5 },
	};
	struct facts_row r = { .month = (uint16_t)month };
	r.number[FACTS_MADE] = r.number[FACTS_MADE_SURE] = made;
	r.number[FACTS_OUT] = households + others;
	r.number[FACTS_COLLECTED] = made + made / 4;
	memcpy(r.place, place, strlen(place));
	memcpy(k.place, place, strlen(place));
	row_add(g, r);
	households_add(h, &k);
}

static void tell(struct facts_figures *g, struct households *now)
{
	struct published_tables tables = { 0 };
	g->told = (uint16_t)households_last(g->made_ms);
	years_fix(&tables, now, g->told);
	years_tell(&tables, now, g->threshold, take_told, g);
	published_tables_clear(&tables);
	households_clear(now);
}

static struct facts_workshop workshop[] = {
	{ "31", (INT64_C(20807)) * DAY_MS, "" },
	{ "82", (INT64_C(20707)) * DAY_MS, "Recycl'82 <b>" },      /* 11 September 2026 */
};

/* The caller frees the rows. */
static struct facts_figures sample_facts(void)
{
	struct facts_figures g = {
		.made_ms = today, .newest_ms = today, .threshold = 5, .workshops = 2,
		.workshop = workshop, .reporting = 2,
	};
	struct households now = { .count = 0 };
	for (unsigned i = 0; i < ROWS; i++)
		count(&g, &now, rows[i].month, rows[i].department, rows[i].households,
		      rows[i].others, rows[i].made);
	tell(&g, &now);
	return g;
}

static const char *home(const char *query, bool french)
{
	const struct facts_figures g = sample_facts();
	struct choice c;
	struct fault f;
	const struct page p = begin(french);
	assert_int_equal(choice_parse(query, NULL, &c, &f), 0);
	counts_make(&g, &c, &counts);
	page_home(&p, &g, &c);
	free(g.row);
	return written();
}

static void foreign_text_is_escaped(void **state)
{
	const struct page p = begin(true);
	(void)state;
	html_text(&p, "<a href='x'>&\"é\"</a>");
	assert_string_equal(written(), "&#60;a href=&#39;x&#39;&#62;&#38;&#34;é&#34;&#60;/a&#62;");
	assert_null(strstr(home("", true), "<script"));
	assert_non_null(strstr((const char *)out.data, "Hub &#60;script&#62;"));
}

static void numbers_and_dates_read_well(void **state)
{
	char text[NUMBER_ROOM];
	struct page p = begin(true);
	(void)state;
	assert_string_equal(html_number(&p, 1234567, text), "1\u00a0234\u00a0567");
	assert_string_equal(html_number(&p, 0, text), "0");
	assert_string_equal(html_percent(&p, 1, 8, text), "12,5\u00a0%");
	assert_string_equal(html_day(&p, today, text), "20 décembre 2026");
	assert_string_equal(html_day(&p, 60 * DAY_MS, text), "2 mars 1970");
	assert_string_equal(html_day(&p, 59 * DAY_MS, text), "1er mars 1970");
	assert_string_equal(html_day(&p, 11016 * DAY_MS, text), "29 février 2000");
	p.french = false;
	assert_string_equal(html_number(&p, 1234567, text), "1,234,567");
	assert_string_equal(html_percent(&p, 1, 0, text), "0.0%");
	assert_string_equal(html_month(&p, MONTH(2026, 3), text), "March 2026");
	assert_int_equal(month_at(today, 0), MONTH(2026, 12));
}

static void a_choice_is_read_or_refused(void **state)
{
	static const char *const bad[] = {
		"period=2022", "period=2026-13", "period=26", "period=2026-3", "period=2026-03-01",
		"department=20", "department=99", "department=3", "department=31'",
		"department=94%2B", "department=94+",
		"department=R99", "department=R7", "period=0000000000000000000002026",
		"period=2026-03/2026-02", "period=2026-03/2026-080", "period=/2026", "from=2026-13",
	};
	struct choice c;
	struct fault f;
	(void)state;
	assert_int_equal(choice_parse("department=2A&period=2026-03&x=y&lang=en", "fr", &c, &f), 0);
	assert_string_equal(c.department, "2A");
	assert_int_equal(c.from, MONTH(2026, 3));
	assert_int_equal(c.to, MONTH(2026, 3));
	assert_false(c.french);
	assert_int_equal(choice_parse("period=&department=", "de, en-GB;q=0.8, fr", &c, &f), 0);
	assert_false(c.french);
	assert_int_equal(choice_parse(NULL, NULL, &c, &f), 0);
	assert_true(c.french);
	assert_int_equal(choice_parse("from=2026-10&to=2027-T1", NULL, &c, &f), 0);
	assert_int_equal(c.from, MONTH(2026, 10));
	assert_int_equal(c.to, MONTH(2027, 3));
	assert_int_equal(choice_parse("period=2026-10%2F", NULL, &c, &f), 0);
	assert_string_equal(c.period, "2026-10/");
	assert_int_equal(c.to, 0);
	assert_int_equal(choice_parse("from=newsletter", NULL, &c, &f), 0);
	assert_int_equal(c.from, 0);
	for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
		assert_int_equal(choice_parse(bad[i], NULL, &c, &f), -1);
}

static void is_told(const struct sums *s, enum facts_number n, uint64_t number)
{
	assert_false(s->of[n].secret || s->of[n].never);
	assert_int_equal(s->of[n].is, number);
}

static void sums_are_of_what_was_chosen(void **state)
{
	(void)state;
	home("", true);
	/* Only 2025 has ended, and its 123 households are rounded down. */
	is_told(&counts.programme, FACTS_GIVEN, 120);
	assert_int_equal(counts.programme.of[FACTS_GIVEN].status, FIGURE_AT_LEAST);
	is_told(&counts.chosen, FACTS_OUT, 313);
	is_told(&counts.chosen, FACTS_GIVEN, 120);
	assert_int_equal(counts.months, 48);
	home("period=2026&department=31", true);
	is_told(&counts.chosen, FACTS_OUT, 64);
	is_told(&counts.month[2], FACTS_MADE, 60);
	assert_int_equal(counts.months, 12);
	home("period=2026-03&department=31", true);
	is_told(&counts.chosen, FACTS_OUT, 50);
	assert_true(counts.chosen.of[FACTS_GIVEN].never);
	home("period=2026-T1&department=31", true);
	assert_int_equal(counts.months, 3);
	assert_true(counts.chosen.of[FACTS_GIVEN].never);
	home("period=2026-12", true);
	is_told(&counts.chosen, FACTS_OUT, 14);
	assert_true(counts.chosen.of[FACTS_GIVEN].never);
	home("period=2027", true);
	assert_int_equal(counts.months, 0);
}

/* A region is counted by itself: what is secret in a département is none of its business. */
static void a_region_states_its_own_numbers(void **state)
{
	(void)state;
	const char *page = home("period=2025&department=R76", true);
	assert_non_null(strstr(page, "<title>Occitanie, en 2025 – "));
	assert_non_null(strstr(page, "<strong>≥\u00a0105</strong> appareils reçus "
				     "(indicateur FNE, I03)"));
	assert_null(strstr(page, "Corse-du-Sud</a>"));
	home("period=2025&department=R94", true);
	is_told(&counts.chosen, FACTS_GIVEN, 15);
	page = home("period=2026&department=R76", true);
	assert_non_null(strstr(page, "Année 2025\u00a0: ≥\u00a0105"));
	assert_non_null(strstr(page, "Année 2026\u00a0: publié à partir du 10 janvier 2027"));
}

static void the_downloads_have_the_number_of_the_year(void **state)
{
	const struct facts_figures g = { .made_ms = today };
	(void)state;
	home("period=", true);
	const struct page p = begin(true);
	page_years_csv(&p, &g, &(struct choice){ 0 }, &counts);
	assert_non_null(strstr(written(), "\r\n2025,120,"));
	assert_non_null(strstr((const char *)out.data, "\r\n2026,,"));
}

static void few_households_are_not_told(void **state)
{
	const int there = place_find("82"), known = place_find("31");
	(void)state;
	home("period=2025&department=R76", true);
	assert_int_equal(counts.place[there].of[FACTS_GIVEN].status, FIGURE_SECRET);
	is_told(&counts.place[known], FACTS_GIVEN, 100);
	is_told(&counts.place[there], FACTS_OUT, 13);
	const struct facts_figures g = { .made_ms = today };
	struct choice chosen;
	struct fault f;
	assert_int_equal(choice_parse("period=2025&department=R76", NULL, &chosen, &f), 0);
	struct page p = begin(true);
	page_places_csv(&p, &g, &chosen, &counts);
	assert_non_null(strstr(written(), "\r\n82,Tarn-et-Garonne,secret,secret,0,0,secret,2025,"
					  "\"Occitanie\",2026-12-20,\"Hub "));
	assert_non_null(strstr((const char *)out.data,
			       "\",13,0,0,0,secret,secret,exact,exact,secret,exact,exact,exact,0"));
	p = begin(true);
	p.lang = "fr";
	page_places_csv(&p, &g, &chosen, &counts);
	assert_non_null(strstr(written(), "Code;Département;Remis à des ménages modestes;"));
	assert_non_null(strstr((const char *)out.data, "\r\n82;Tarn-et-Garonne;secret;"));
	const char *page = home("period=2025&department=82", true);
	assert_non_null(strstr(page, ">secret</strong> appareils reçus"));
	p = begin(true);
	page_json(&p, &g, &chosen, &counts);
	assert_non_null(strstr(written(), "\"given_told\": 0, \"secret\": [\"given\", "
					  "\"given_confirmed\", \"given_erased\"], \"status\""));
}

/* Its last data are of September: what it refurbished since is not 0. */
static void silence_is_not_zero(void **state)
{
	(void)state;
	const char *page = home("department=82", true);
	assert_non_null(strstr(page, "<li>Recycl&#39;82 &#60;b&#62;, Tarn-et-Garonne (82)\u00a0: "
				     "dernier enregistrement le 11 septembre 2026</li>"));
	page = home("department=31", true);
	assert_null(strstr(page, "Recycl"));
}

static void no_data_make_a_page(void **state)
{
	const struct facts_figures g = { .made_ms = today };
	struct choice c;
	struct fault f;
	struct page p = begin(false);
	(void)state;
	assert_int_equal(choice_parse("period=2026-12", NULL, &c, &f), 0);
	counts_make(&g, &c, &counts);
	page_home(&p, &g, &c);
	assert_null(strstr(written(), "nan"));
	assert_non_null(strstr((const char *)out.data, "December 2026"));
}

static void facts_survive_the_way(void **state)
{
	const struct facts_figures g = sample_facts();
	struct facts_figures back;
	(void)state;
	begin(true);
	facts_figures_write(&g, &out);
	assert_int_equal(facts_figures_read((struct span){ out.data, out.used }, &back), 0);
	assert_int_equal(back.count, g.count);
	assert_memory_equal(back.row, g.row, g.count * sizeof *g.row);
	assert_string_equal(back.workshop[1].title, g.workshop[1].title);
	free(g.row);
	facts_figures_clear(&back);
	for (size_t size = 0; size < out.used; size++)
		assert_int_equal(facts_figures_read((struct span){ out.data, size }, &back), -1);
}

/* --- the dashboard --- */

static const char *const occitanie[] = {
	"31", "34", "30", "66", "81", "11", "12", "65", "82", "32", "46", "09", "48",
};
#define OCCITANIE (sizeof occitanie / sizeof *occitanie)

/* A workshop in each département. They gave 1,000 devices from January to November 2025 for every
 * 1,250 in 2026. The caller clears the result. */
static struct facts_figures region(void)
{
	static const unsigned weight[OCCITANIE] = { 24, 18, 12, 9, 7, 6, 5, 5, 4, 3, 3, 3, 2 };
	static const unsigned season[12] = { 4, 5, 5, 5, 6, 7, 5, 3, 7, 6, 6, 5 };
	struct facts_figures g = {
		.made_ms = today, .newest_ms = today, .threshold = 5, .workshops = OCCITANIE,
		.workshop = calloc(OCCITANIE, sizeof *g.workshop), .reporting = OCCITANIE,
	};
	struct households now = { .count = 0 };
	assert_non_null(g.workshop);
	for (unsigned i = 0; i < OCCITANIE * 24; i++) {
		const unsigned at = i / 24, month = i % 24;
		const unsigned n = weight[at] * season[month % 12] * (month < 12 ? 4 : 5);
		memcpy(g.workshop[at].department, occitanie[at], 2);
		g.workshop[at].last_ms = today;
		count(&g, &now, MONTH(2025, 1) + month, occitanie[at], n * 3 / 5, n - n * 3 / 5,
		      n * 8 / 7);
	}
	tell(&g, &now);
	return g;
}

/* Some hand-overs of December have no place yet. */
static void add_unattributed(struct facts_figures *g)
{
	g->backlog.item = calloc(1, sizeof *g->backlog.item);
	assert_non_null(g->backlog.item);
	g->backlog.count = g->backlog.room = 1;
	g->backlog.item[0].month = MONTH(2026, 12);
	g->backlog.item[0].counts.unattributed = 240;
}

/* The workshop of Tarn-et-Garonne recorded last on 11 September. */
static void add_silence(struct facts_figures *g)
{
	unsigned kept = 0;
	g->workshop[8] = workshop[1];
	backlog_add_silence(&g->backlog, "montauban", "82", workshop[1].last_ms, 0);
	for (unsigned i = 0; i < g->count; i++) {
		if (strcmp(g->row[i].place, "82") || g->row[i].month <= MONTH(2026, 9))
			g->row[kept++] = g->row[i];
	}
	g->count = kept;
}

static const char *dashboard(const struct facts_figures *g, const char *query)
{
	struct choice c;
	struct fault f;
	assert_int_equal(choice_parse(query, NULL, &c, &f), 0);
	const struct page p = begin(c.french);
	page_home(&p, g, &c);
	return written();
}

static void the_dashboard_opens_on_its_region_and_year(void **state)
{
	struct facts_figures g = region();
	(void)state;
	const char *page = dashboard(&g, NULL);
	assert_non_null(strstr(page, "<h1>Le réemploi informatique en Occitanie</h1>"));
	assert_non_null(strstr(page, "De janvier à novembre 2026, comparé"));
	assert_non_null(strstr(page, "<strong>29\u00a0795</strong> remis à des bénéficiaires <small>"
				     "<b>+25\u00a0%</b> sur 2025 (23\u00a0836)"));
	assert_non_null(strstr(page, "Par département de l'atelier"));
	assert_null(strstr(page, "<title>Paris"));
	for (unsigned i = 1; i <= 4; i++) {
		char shape[32];
		snprintf(shape, sizeof shape, "<path class=\"q%u\"", i);
		assert_non_null(strstr(page, shape));
	}
	/* December is not over, so the years cannot be compared */
	assert_null(strstr(dashboard(&g, "period=2026&department=R76"), "%</b>"));
	/* these addresses mean what they always did */
	assert_non_null(
		strstr(dashboard(&g, "period=&department="), "<title>Tout le réseau, depuis 2023"));
	assert_non_null(strstr(dashboard(&g, "period=2025"), "<title>Tout le réseau, en 2025"));
	page = dashboard(&g, "department=&lang=en");
	assert_non_null(strstr(page, "<h1>Computer reuse in our network</h1>"));
	assert_non_null(strstr(page, "Contribution to France Numérique Ensemble"));
	assert_null(strstr(page, ">France<"));
	assert_null(strstr(page, "<progress"));
	memcpy(g.workshop[0].department, "59", 2);
	assert_non_null(strstr(dashboard(&g, "lang=en"), "<progress"));
	assert_non_null(strstr(dashboard(&g, "lang=en"), "<h1>Computer reuse in France</h1>"));
	memcpy(g.region, "R32", 3);
	assert_non_null(strstr(dashboard(&g, NULL), "dans les Hauts-de-France</h1>"));
	facts_figures_clear(&g);
}

/* The months up to November 2026 are published, and have only an arrival. */
static void the_dashboard_opens_where_the_first_hand_overs_are(void **state)
{
	struct facts_figures g = region();
	(void)state;
	g.row[0] = (struct facts_row){ MONTH(2026, 10), .place = "31",
				       .number[FACTS_COLLECTED] = 5 };
	g.row[1] = (struct facts_row){ MONTH(2026, 12), .place = "31", .number[FACTS_OUT] = 3 };
	g.count = 1;
	assert_non_null(strstr(dashboard(&g, "lang=en"), "<title>Occitanie, from January"));
	g.count = 2;
	const char *page = dashboard(&g, "lang=en");
	assert_non_null(strstr(page, "<title>Occitanie, since 2023"));
	assert_non_null(strstr(page, "<strong>3</strong> given to recipients"));
	assert_non_null(strstr(page, "Devices given, by département"));
	facts_figures_clear(&g);
}

static void the_dashboard_never_shows_unknown_as_zero(void **state)
{
	struct facts_figures g = region();
	(void)state;
	add_unattributed(&g);
	add_silence(&g);
	const char *page = dashboard(&g, NULL);
	assert_non_null(strstr(page, "<strong>≥\u00a029\u00a0555</strong> remis à des bénéficiaires"));
	assert_null(strstr(page, "%</b>"));
	assert_non_null(strstr(page, "<path class=\"unknown\""));
	assert_non_null(strstr(page, "<rect class=\"unknown\" x=\""));
	page = dashboard(&g, "period=2026-12&department=82");
	assert_non_null(strstr(page, "Aucun appareil n'est encore compté ici"));
	assert_null(strstr(page, ">0</strong>"));
	assert_null(strstr(page, ">0</td>"));
	facts_figures_clear(&g);
}

static uint64_t number_in(const char *text)
{
	uint64_t n = 0;
	for (; *text != '<'; text++)
		n = *text >= '0' && *text <= '9' ? n * 10 + (uint64_t)(*text - '0') : n;
	return n;
}

/* Returns by how much the foot of the table after that title exceeds its rows. Each row must have
 * only one number. */
static uint64_t table_excess(const char *page, const char *title)
{
	static const char cell[] = "<td class=\"num\">";
	const char *at = strstr(page, title);
	uint64_t sum = 0;
	assert_non_null(at);
	for (unsigned i = 0; i <= OCCITANIE; i++) {
		at = strstr(at, cell) + strlen(cell);
		assert_memory_equal(strstr(at, "</td>"), "</td></tr>", 10);
		sum += i < OCCITANIE ? number_in(at) : 0;
	}
	return number_in(at) - sum;
}

/* Each département rounds its own low-income count down. */
static void the_table_of_departments_adds_up(void **state)
{
	struct facts_figures g = region();
	(void)state;
	const char *page = dashboard(&g, "period=2025&department=R76");
	assert_int_equal(table_excess(page, "Par département de l'atelier"), 0);
	assert_in_range(table_excess(page, "par département de domicile"), 0, 4 * OCCITANIE);
	facts_figures_clear(&g);
}

/* The page opens on the past months of this year, and names the last published year. */
static void the_yearly_download_has_the_numbers_of_its_page(void **state)
{
	struct facts_figures g = region();
	struct counts *n = malloc(sizeof *n);
	struct choice c;
	struct fault f;
	(void)state;
	assert_int_equal(choice_parse("period=2026-01/2026-11&department=R76", NULL, &c, &f), 0);
	counts_make(&g, &c, n);
	const struct page p = begin(false);
	page_years_csv(&p, &g, &c, n);
	const char *last_year = strstr(written(), ",fne_i03\r\n2025,");
	assert_non_null(last_year);
	assert_true(strtoul(strchr(last_year + 1, ',') + 1, NULL, 10) > 0);
	assert_non_null(strstr(last_year, ",2025,\"Occitanie\","));
	assert_non_null(strstr(strstr(last_year, "\r\n2026,,"), ",29795,"));
	free(n);
	facts_figures_clear(&g);
}

/* Removes what a département, or every place, counted from a month until October 2025. */
static void begin_in_november(struct facts_figures *g, const char *department, unsigned from)
{
	unsigned kept = 0;
	for (unsigned i = 0; i < g->count; i++) {
		const struct facts_row *r = &g->row[i];
		if (r->month < from || r->month >= MONTH(2025, 11) ||
		    (department && strcmp(r->place, department)))
			g->row[kept++] = *r;
	}
	g->count = kept;
}

static void growth_is_shown_only_over_a_fully_recorded_period(void **state)
{
	struct facts_figures g = region();
	(void)state;
	begin_in_november(&g, "46", 0);
	assert_null(strstr(dashboard(&g, "period=2026-01/2026-11&department=46"), "%</b>"));
	assert_non_null(strstr(dashboard(&g, "period=2026-11&department=46"), "%</b>"));
	assert_non_null(strstr(dashboard(&g, NULL), "%</b>"));
	/* A few devices with an early date do not make a year. */
	begin_in_november(&g, NULL, MONTH(2025, 2));
	assert_null(strstr(dashboard(&g, NULL), "%</b>"));
	facts_figures_clear(&g);
}

/* One workshop gave 3 devices in February and 43 in March, all to low-income households. */
static void a_small_network_keeps_its_headline(void **state)
{
	struct facts_figures g = {
		.made_ms = today, .threshold = 5, .workshops = 1, .workshop = workshop,
	};
	struct households now = { .count = 0 };
	(void)state;
	count(&g, &now, MONTH(2025, 2), "31", 3, 0, 3);
	count(&g, &now, MONTH(2025, 3), "31", 43, 0, 43);
	tell(&g, &now);
	const char *page = dashboard(&g, NULL);
	assert_non_null(strstr(page, "<strong>≥\u00a040</strong> appareils reçus"));
	assert_non_null(strstr(page, "<strong>≥\u00a040</strong> appareils"));
	assert_non_null(strstr(dashboard(&g, "period=2025-02"), "Année 2025\u00a0: ≥\u00a040"));
	free(g.row);
}

static void every_territory_has_a_map(void **state)
{
	struct facts_figures g = region();
	(void)state;
	add_unattributed(&g);
	for (unsigned i = 0; i < places_number(); i++) {
		const struct place at = place_at(i);
		struct box b = BOX_EMPTY;
		struct point center;
		char query[32];
		outline_bound(at.outline, &b);
		assert_true(outline_center(at.outline, &center) > 0);
		assert_true(b.min.x >= 0 && b.max.x <= 640 && b.min.y >= 0 && b.max.y <= 560);
		if (at.enlarged || i % 4)
			continue;
		snprintf(query, sizeof query, "period=2025&department=%s", at.code);
		assert_non_null(strstr(dashboard(&g, query), "<path class=\"chosen\" d=\"M"));
	}
	facts_figures_clear(&g);
}

/* --- a device --- */

static const struct facts_device good = {
	.found = FOUND_ONE, .type = 2, .model = "HP <EliteBook>", .stage = STAGE_GIVEN,
	.made_ms = (INT64_C(20807)) * DAY_MS, .memory_bytes = UINT64_C(8) << 30, .battery = 81,
	.cpu = "Core i5-8350U", .system = "Linux <Mint>", .grade = "B",
	.refurbished = FACTS_YES, .refurbished_ms = 20528 * DAY_MS, .department = "31",
	.workshop = "Atelier Garonne", .contact = "<sav@garonne.example>",
	.given_ms = 20600 * DAY_MS, .warranty_months = 6,
	.tested = 12, .works = FACTS_YES, .tested_ms = 20528 * DAY_MS,
	.milestones = 2, .milestone = { { MILESTONE_TESTED, 20528 * DAY_MS }, { MILESTONE_LEFT } },
	.is_erased = true, .disks = 1,
	.disk = { { 2, DISK_ERASED, 3, true, false, 20525 * DAY_MS, 256060514304 } }, .proved = 9,
		.hubs = 2,
};

static const char *device(const struct facts_device *d, bool french)
{
	struct facts_device back;
	const struct page p = begin(french);
	facts_device_write(d, &out);
	assert_int_equal(facts_device_read((struct span){ out.data, out.used }, &back), 0);
	buffer_reset(&out);
	page_device(&p, "K7QX-<b>", &back);
	return written();
}

static void a_device_says_what_is_proved(void **state)
{
	struct facts_device d = good;
	(void)state;
	const char *page = device(&d, true);
	assert_non_null(strstr(page, "Reconditionné en mars 2026, Haute-Garonne (31)."));
	assert_non_null(strstr(page, "Ordinateur portable HP &#60;EliteBook&#62;"));
	assert_non_null(strstr(page, "Sans anciennes données"));
	assert_non_null(strstr(page, "(9) sont signés"));
	assert_null(strstr(page, "<b>"));
	d.is_erased = false;
	d.refurbished = FACTS_UNKNOWN;
	d.disk[0].data = DISK_LEFT;
	d.pending = 2;
	page = device(&d, true);
	assert_null(strstr(page, "Reconditionné en"));
	assert_null(strstr(page, "Sans anciennes données"));
	assert_null(strstr(page, "(9) sont signés"));
	assert_non_null(strstr(page, "rien ne prouve qu'il est effacé"));
	d.stage = STAGE_LOST;
	assert_non_null(strstr(device(&d, false), "reported lost"));
}

static void a_partly_tested_device_is_not_said_to_work(void **state)
{
	struct facts_device d = good;
	(void)state;
	assert_non_null(strstr(device(&d, true), "tout marche"));
	d.refurbished = d.works = FACTS_UNKNOWN;
	strcpy(d.untested[0], "batterie, son");
	const char *page = device(&d, true);
	assert_non_null(strstr(page, "<h2>Testé en partie</h2>"));
	assert_non_null(strstr(page, "Non testé\u00a0: batterie, son."));
	assert_null(strstr(page, "tout marche"));
	assert_null(strstr(page, "class=\"ok\">Testé <"));
	d.works = FACTS_NO;
	assert_non_null(strstr(device(&d, true), "une panne reste"));
}

/* The first sentence says where the device is, if it is not with who got it. */
static void a_device_is_where_it_is(void **state)
{
	static const struct {
		enum facts_stage stage;
		const char *says;
	} where[] = {
		{ STAGE_READY, "en stock dans un atelier</h1>" },
		{ STAGE_MOVING, "n'est jamais arrivé" }, { STAGE_STOLEN, "déclaré volé" },
		{ STAGE_WORKSHOP, "Cet appareil est dans un atelier</h1>" },
	};
	struct facts_device d = good;
	(void)state;
	for (size_t i = 0; i < sizeof where / sizeof *where; i++) {
		d.stage = where[i].stage;
		const char *page = device(&d, true);
		assert_non_null(strstr(page, where[i].says));
		assert_null(strstr(page, "Reconditionné en"));
		assert_null(strstr(page, "Garanti"));
		assert_non_null(strstr(page, "prévenez l'atelier"));
	}
	d = good;
	d.repaired_ms = 20700 * DAY_MS;
	const char *page = device(&d, true);
	assert_non_null(strstr(page, "Rendu à son utilisateur après une réparation, le 4 septembre 2026"));
	assert_null(strstr(page, "N'ouvrez pas"));
	assert_non_null(strstr(page, "Mémoire</dt><dd>8\u00a0Go"));
	assert_non_null(strstr(page, "Disque SSD 256\u00a0Go"));
	assert_non_null(strstr(page, "Linux &#60;Mint&#62;"));
	assert_non_null(strstr(page, "81\u00a0%"));
	d.memory_bytes = 8000000000;           /* as people write it */
	assert_non_null(strstr(device(&d, true), "Mémoire</dt><dd>8\u00a0Go"));
	d.disk[0].verified = false;
	assert_non_null(strstr(device(&d, true), "sans relecture de contrôle"));
}

static void a_doubtful_disk_is_not_called_erased(void **state)
{
	(void)state;
	struct facts_device d = good;
	d.disk[0].doubted = true;
	d.is_erased = false;
	const char *page = device(&d, true);
	assert_non_null(strstr(page, "Cet effacement est douteux."));
	assert_null(strstr(page, "Reconditionné en"));
	assert_null(strstr(page, "Sans anciennes données"));
}

/* Who has the device learns what is at stake, and whom to ask. */
static void who_has_it_knows_what_to_do(void **state)
{
	struct facts_device d = good;
	(void)state;
	assert_non_null(strstr(device(&d, true), "La garantie de 6 mois a pris fin le 27 novembre 2026"));
	assert_non_null(strstr((const char *)out.data, "légale court jusqu'au 27 mai 2028"));
	d.given_ms = 20696 * DAY_MS;         /* 31 August 2026 */
	assert_non_null(strstr(device(&d, false), "Under warranty until 28\u00a0Feb 2027"));
	d.is_erased = false;
	d.disk[0].data = DISK_LEFT;
	assert_non_null(strstr(device(&d, true), "demandez à l'atelier de les effacer"));
	assert_non_null(strstr((const char *)out.data,
			       "<br>\n&#60;<a href=\"mailto:sav@garonne.example\">"
					  "sav@garonne.example</a>&#62;</p>"));
	d.contact[0] = '\0';
	assert_non_null(strstr(device(&d, true), "<a href=\"tel:0500000000\">05 00 00 00 00</a>"));
}

static void an_unknown_device_says_nothing_else(void **state)
{
	struct facts_device d = good;
	(void)state;
	d.found = FOUND_NONE;
	assert_null(strstr(device(&d, true), "EliteBook"));
	d.found = FOUND_SEVERAL;
	assert_null(strstr(device(&d, true), "EliteBook"));
}

/* --- examples --- */

static void keep(const char *name)
{
	char path[512];
	snprintf(path, sizeof path, "%s/%s.html", getenv("PAGES"), name);
	FILE *to = fopen(path, "w");
	assert_non_null(to);
	fputs((const char *)out.data, to);
	assert_int_equal(fclose(to), 0);
}

/* The figures of all départements since 2023, as large as the programme may get. */
static struct facts_figures large(void)
{
	struct facts_figures g = {
		.made_ms = today, .newest_ms = today, .threshold = 5, .workshops = 2,
		.workshop = workshop, .reporting = 2,
	};
	struct households now = { .count = 0 };
	for (unsigned i = 0; i < places_number() * 48; i++) {
		const unsigned at = i / 48, month = i % 48;
		const unsigned n = (at * 7919 % 97) * (at * 31 % 53) / 12 + month % 17;
		if (!place_at(at).enlarged)
			count(&g, &now, MONTH(2023, 1) + month, place_at(at).code, n, n / 5,
			      n * 6 / 5);
	}
	tell(&g, &now);
	return g;
}

static void keep_home(const struct facts_figures *g, const char *query, const char *name)
{
	dashboard(g, query);
	keep(name);
}

static void keep_assets(void)
{
	static const char *const name[] = { "/style.css", "/logo.svg", "/inter.ttf" };
	for (unsigned i = 0; i < sizeof name / sizeof *name; i++) {
		char path[512];
		struct asset a;
		assert_true(asset_find(name[i], &a));
		snprintf(path, sizeof path, "%s%s", getenv("PAGES"), name[i]);
		FILE *to = fopen(path, "w");
		assert_non_null(to);
		assert_int_equal(fwrite(a.body.data, 1, a.body.size, to), a.body.size);
		assert_int_equal(fclose(to), 0);
	}
}

static void keep_dashboards(void)
{
	struct facts_figures g = { .made_ms = today, .waiting = 1200 };
	keep_home(&g, "", "empty");
	g = sample_facts();
	keep_home(&g, "", "few");
	free(g.row);
	g = region();
	add_unattributed(&g);
	keep_home(&g, "", "region");
	add_silence(&g);
	keep_home(&g, "period=2026&department=82", "silent");
	facts_figures_clear(&g);
	g = large();
	keep_home(&g, "period=", "large");
	keep_home(&g, "lang=en&period=2025&department=R11", "large-english");
	free(g.row);
}

static void examples_are_written(void **state)
{
	struct facts_device d = good;
	(void)state;
	keep_assets();
	keep_dashboards();
	struct page p = begin(true);
	page_legal(&p);
	written();
	keep("legal");
	p = begin(true);
	page_accessibility(&p);
	written();
	keep("accessibility");
	p = begin(true);
	page_label(&p);
	written();
	keep("label");
	device(&d, true);
	keep("device");
	device(&d, false);
	keep("device-english");
	d.refurbished = d.is_erased = false;
	d.disk[0].doubted = true;
	d.pending = d.void_ = d.doubted = 1;
	d.broken = 2;
	device(&d, true);
	keep("device-doubt");
	d.found = FOUND_NONE;
	device(&d, true);
	keep("device-unknown");
	const struct facts_open data = {
		"Hub Occitanie", "2026-12-11T10:00:00Z", "2025-01", "2026-11",
	};
	p = begin(true);
	page_data(&p, &data);
	written();
	keep("data");
	p = begin(true);
	page_refusal(&p, 404, "Il n'y a rien à cette adresse.", "there is nothing here");
	written();
	keep("refusal");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(foreign_text_is_escaped),
		cmocka_unit_test(numbers_and_dates_read_well),
		cmocka_unit_test(a_choice_is_read_or_refused),
		cmocka_unit_test(sums_are_of_what_was_chosen),
		cmocka_unit_test(a_region_states_its_own_numbers),
		cmocka_unit_test(few_households_are_not_told),
		cmocka_unit_test(the_downloads_have_the_number_of_the_year),
		cmocka_unit_test(silence_is_not_zero),
		cmocka_unit_test(no_data_make_a_page),
		cmocka_unit_test(facts_survive_the_way),
		cmocka_unit_test(the_dashboard_opens_on_its_region_and_year),
		cmocka_unit_test(the_dashboard_opens_where_the_first_hand_overs_are),
		cmocka_unit_test(the_dashboard_never_shows_unknown_as_zero),
		cmocka_unit_test(the_table_of_departments_adds_up),
		cmocka_unit_test(the_yearly_download_has_the_numbers_of_its_page),
		cmocka_unit_test(growth_is_shown_only_over_a_fully_recorded_period),
		cmocka_unit_test(a_small_network_keeps_its_headline),
		cmocka_unit_test(every_territory_has_a_map),
		cmocka_unit_test(a_partly_tested_device_is_not_said_to_work),
		cmocka_unit_test(a_device_says_what_is_proved),
		cmocka_unit_test(a_device_is_where_it_is),
		cmocka_unit_test(a_doubtful_disk_is_not_called_erased),
		cmocka_unit_test(who_has_it_knows_what_to_do),
		cmocka_unit_test(an_unknown_device_says_nothing_else),
	};
	const struct CMUnitTest examples[] = { cmocka_unit_test(examples_are_written) };
	if (getenv("PAGES") && cmocka_run_group_tests(examples, NULL, NULL) != 0)
		return 1;
	return cmocka_run_group_tests(tests, NULL, end);
}
