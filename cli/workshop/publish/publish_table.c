/* The figures by month and territory, and what is told of households. */
#include "cli/workshop/publish/internal.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/indicators/indicators.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/progress.h"
#include "proto/base/array.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "proto/indicators/indicators.h"
#include "proto/wire/unpack.h"

#define YEARS_MAX 30
/* After the published numbers, the table has the hand-overs by the recipient's place. */
enum { RECEIVED = PUBLISHED_COUNT, TABLE_NUMBERS };

void publish_clear(struct publishing *p)
{
	free(p->value);
	free(p->household);
	free(p->reporting);
	published_tables_clear(&p->tables);
	backlog_clear(&p->backlog);
}

/* --- asking --- */

/* Asks for the figures at the horizon; none: for all of them. */
static Trac__Reply *figures_take(const char *home, const struct publishing *p,
				 Trac__IndicatorRequest *q, struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	request.body_case = TRAC__REQUEST__BODY_INDICATORS;
	request.indicators = q;
	q->has_by = q->has_at = true;
	q->at = (ProtobufCBinaryData){ p->horizon.used, p->horizon.data };
	return client_ask_once(home, &request, TRAC__REPLY__BODY_INDICATORS, f);
}

/* --- places and numbers --- */

static int place_find(const struct publishing *p, const char *code)
{
	for (unsigned i = 0; i < p->places; i++) {
		if (!strcmp(p->place[i], code))
			return (int)i;
	}
	return -1;
}

static uint64_t *value_at(const struct publishing *p, unsigned number, unsigned month,
			  unsigned place)
{
	return &p->value[(number * p->months + month - p->first) * PUBLISH_PLACES_MAX + place];
}

static int value_add(struct publishing *p, unsigned number, unsigned month, const char *code,
		     uint64_t value, struct fault *f)
{
	int place = place_find(p, code);
	if (place < 0 && p->places == PUBLISH_PLACES_MAX)
		return fault_set(f, FAULT_LIMIT,
			"cannot publish: the indicators cover more than the limit of %d "
			"départements",
				 PUBLISH_PLACES_MAX);
	if (place < 0) {
		place = (int)p->places++;
		snprintf(p->place[place], sizeof *p->place, "%.3s", code);
	}
	*value_at(p, number, month, (unsigned)place) += value;
	return 0;
}

/* Reads a group such as "2026-03|31" or "2026|31". A year is stored as its December. Returns the
 * place, or NULL. */
static const char *group_place(const Trac__Figure *figure, unsigned *month)
{
	unsigned year;
	*month = 12;
	if (!figure->group || sscanf(figure->group, "%4u-%2u", &year, month) < 1)
		return NULL;
	*month = MONTH_NUMBER(year, *month);
	const char *place = strchr(figure->group, GROUP_SEPARATOR);
	return place && strlen(place) <= 4 ? place + 1 : NULL;
}

static const char *number_id(unsigned number)
{
	return published_figure[number == RECEIVED ? PUBLISHED_GIVEN : number].id;
}

static bool is_by_household(unsigned number)
{
	return number == RECEIVED || published_figure[number].by_household;
}

static int numbers_take(struct publishing *p, const Trac__IndicatorReply *r, bool by_household,
			struct fault *f)
{
	unsigned month, number;
	for (size_t i = 0; i < r->n_figure; i++) {
		const Trac__Figure *one = r->figure[i];
		const char *code = group_place(one, &month);
		for (number = 0; number < TABLE_NUMBERS; number++) {
			if (one->id && !strcmp(number_id(number), one->id)
			    && is_by_household(number) == by_household)
				break;
		}
		if (!code || number == TABLE_NUMBERS || month < p->first ||
		    month >= p->first + p->months)
			continue;
		if (value_add(p, number, month, code, one->numerator, f) < 0)
			return -1;
	}
	return 0;
}

static int backlog_take(struct publishing *p, const Trac__IndicatorReply *r, struct fault *f)
{
	struct reader in;
	reader_init(&in, r->backlog.data, r->backlog.len);
	backlog_clear(&p->backlog);
	backlog_read(&in, &p->backlog);
	p->omits_devices = r->large > 0;
	if (reader_done(&in))
		return 0;
	return fault_set(f, FAULT_UNAVAILABLE, "cannot publish: the running tracd is older than "
			 "trac and does not report which indicator values are still incomplete. "
			 "Restart tracd");
}

/* Asks for a year, by the places of households or of workshops. */
static int numbers_ask(const char *home, struct publishing *p, unsigned first, bool by_household,
		       struct fault *f)
{
	Trac__IndicatorRequest q = TRAC__INDICATOR_REQUEST__INIT;
	Trac__GroupBy place = by_household ? TRAC__GROUP_BY__BY_DESTINATION :
		TRAC__GROUP_BY__BY_DEPARTMENT;
	char from[8], to[8], *name[TABLE_NUMBERS];
	month_name(first, from);
	month_name(first + 11, to);
	for (unsigned i = 0; i < TABLE_NUMBERS; i++) {
		if (is_by_household(i) == by_household)
			name[q.n_figure++] = (char *)number_id(i);
	}
	q.figure = name;
	q.from = from;
	q.to = to;
	q.by = by_household ? TRAC__GROUP_BY__BY_YEAR : TRAC__GROUP_BY__BY_MONTH;
	q.n_then_by = 1;
	q.then_by = &place;
	Trac__Reply *r = figures_take(home, p, &q, f);
	const int rc = r && backlog_take(p, r->indicators, f) == 0 ?
		numbers_take(p, r->indicators, by_household, f) : -1;
	unpack_free(r);
	return rc;
}

/* --- households --- */

static void household_take(void *ctx, const struct household_told *t)
{
	struct publishing *p = ctx;
	(void)ARRAY_MORE(p->household, p->told_count, p->told_room);
	p->household[p->told_count++] = *t;
}

static void households_find(struct publishing *p)
{
	struct households now = { .count = 0 };
	for (unsigned i = 0; i < p->months / 12 * p->places; i++) {
		const unsigned month = p->first + i / p->places * 12 + 11, place = i % p->places;
		struct household_row r = { .month = (uint16_t)month };
		memcpy(r.place, p->place[place], sizeof r.place);
		r.given = (uint32_t)*value_at(p, RECEIVED, month, place);
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
			r.of[k] = (uint32_t)*value_at(p, k, month, place);
		households_add(&now, &r);
	}
	households_omit_unattributed(&now, &p->backlog);
	years_tell(&p->tables, &now, p->threshold, household_take, p);
	households_clear(&now);
}

/* --- the periods --- */

typedef int each_period(void *ctx, unsigned from, unsigned to, bool quarter);

/* The months of each year, its whole quarters, and all of it that is published. */
static int periods_visit(const struct publishing *p, each_period *visit, void *ctx)
{
	const unsigned first = month_read(p->from), last = month_read(p->to);
	int rc = 0;
	for (unsigned year = first / 12; year <= last / 12; year++) {
		const unsigned from = first > MONTH_NUMBER(year, 1) ? first : MONTH_NUMBER(year, 1);
		const unsigned to = last < MONTH_NUMBER(year, 12) ? last : MONTH_NUMBER(year, 12);
		for (unsigned month = from; rc == 0 && month <= to; month++)
			rc = visit(ctx, month, month, false);
		for (unsigned month = (from + 2) / 3 * 3; rc == 0 && month + 2 <= to; month += 3)
			rc = visit(ctx, month, month + 2, true);
		/* a single month is the whole of it */
		if (rc == 0 && to > from)
			rc = visit(ctx, from, to, false);
	}
	return rc;
}

struct asking {
	const char *home;
	struct publishing *p;
	struct progress bar;
	unsigned done;
	struct fault *f;
};

/* Asks which workshops report. */
static int reporting_ask(void *ctx, unsigned first, unsigned last, bool quarter)
{
	struct asking *w = ctx;
	struct publishing *p = w->p;
	char from[8], to[8];
	(void)quarter;
	month_name(first, from);
	month_name(last, to);
	Trac__Reply *reply = horizon_compute(w->home, false, &p->horizon, from, to, w->f);
	if (!reply)
		return -1;
	const Trac__HorizonReply *r = reply->horizon;
	for (size_t i = 0; i < r->n_reporting; i++) {
		struct reporting_in at = {
			(uint16_t)first, (uint16_t)last, "", r->reporting[i]->workshops,
		};
		snprintf(at.place, sizeof at.place, "%s", r->reporting[i]->department ?
			 r->reporting[i]->department : "");
		ARRAY_MORE(p->reporting, p->reporting_count, p->reporting_room);
		p->reporting[p->reporting_count++] = at;
	}
	unpack_free(reply);
	w->done++;
	progress_update(&w->bar, w->done, p->months * 17 / 12, w->done);
	return 0;
}

/* Without --from and --to: all years in which something was counted, up to the month of the
 * horizon. */
static int period_find(const char *home, struct publishing *p, struct fault *f)
{
	Trac__IndicatorRequest q = TRAC__INDICATOR_REQUEST__INIT;
	q.by = TRAC__GROUP_BY__BY_YEAR;
	if (!*p->from) {
		Trac__Reply *reply = figures_take(home, p, &q, f);
		if (!reply)
			return -1;
		const Trac__IndicatorReply *r = reply->indicators;
		for (size_t i = 0; i < r->n_figure && !*p->from; i++) {
			if (r->figure[i]->group && strlen(r->figure[i]->group) == 4)
				snprintf(p->from, sizeof p->from, "%.4s-01", r->figure[i]->group);
		}
		unpack_free(reply);
	}
	if (!*p->from)
		return fault_set(f, FAULT_ABSENT, "there is nothing to publish, because no device "
						  "has been counted yet");
	if (!*p->to || strncmp(p->to, p->counted, 7) > 0)
		snprintf(p->to, sizeof p->to, "%.7s", p->counted);
	if (strcmp(p->from, p->to) > 0)
		return fault_set(f, FAULT_USAGE, "--from %s is after %s, the last month that has "
						 "indicators", p->from,
				 p->to);
	return 0;
}

static int numbers_read(const char *home, struct publishing *p, struct fault *f)
{
	for (unsigned i = 0; i < p->months / 12 * 2; i++) {
		if (numbers_ask(home, p, p->first + i / 2 * 12, i % 2, f) < 0)
			return -1;
	}
	for (unsigned i = 0; i < p->places; i++) {
		unsigned at = i;
		for (; at > 0 && strcmp(p->place[p->order[at - 1]], p->place[i]) > 0; at--)
			p->order[at] = p->order[at - 1];
		p->order[at] = (uint8_t)i;
	}
	return 0;
}

int publish_table(const char *home, bool shows_progress, struct publishing *p, struct fault *f)
{
	struct asking w = { .home = home, .p = p, .f = f };
	if (period_find(home, p, f) < 0)
		return -1;
	p->first = month_read(p->from) / 12 * 12;
	p->months = month_read(p->to) / 12 * 12 + 12 - p->first;
	if (p->months > YEARS_MAX * 12)
		return fault_set(f, FAULT_LIMIT, "cannot publish more than 30 years at once. "
						 "Choose a later start with --from");
	p->value = calloc((size_t)TABLE_NUMBERS * p->months * PUBLISH_PLACES_MAX,
			  sizeof *p->value);
	if (numbers_read(home, p, f) < 0)
		return -1;
	households_find(p);
	progress_start(&w.bar, _("months"), shows_progress);
	const int rc = periods_visit(p, reporting_ask, &w);
	progress_end(&w.bar);
	return rc;
}

/* --- lines --- */

/* Sums the published counts of that length, in months, that lie in the period. Returns false if the
 * period has none in any place. */
static bool household_sum(const struct published_line *line, unsigned number, unsigned months,
			  struct public_number *out)
{
	const struct publishing *p = line->all;
	bool has_any = false;
	for (unsigned i = 0; i < p->told_count; i++) {
		const struct household_told *t = &p->household[i];
		if (t->months != months || t->month < line->from
		    || t->month + months - 1 > line->to)
			continue;
		has_any = true;
		out->counted += strcmp(t->place, out->place) ? 0 : t->of[number];
	}
	return has_any;
}

/* A period without a published year has only what releases up to 1.6.0 published of it. */
static void household_count(const struct published_line *line, unsigned number,
			    struct public_number *out)
{
	const unsigned part = strcmp(line->level, "departement") ? 1 : 3;
	out->is_secret = household_sum(line, number, 12, out)
			 || household_sum(line, number, part, out);
}

/* Returns true if the period is a year, or the part of one that has passed. */
static bool is_year(const struct published_line *line)
{
	return !line->is_quarter && line->to > line->from && line->from % 12 == 0;
}

/* Whether a département is in the place of the line. */
static bool is_in(const struct published_line *line, const char *department)
{
	return !strcmp(line->code, "FR") || !strcmp(*department ? department : "ND", line->code) ||
	       (*line->code == 'R' && !strncmp(department_region(department), line->code + 1, 2));
}

static uint64_t places_sum(const struct published_line *line, unsigned number)
{
	const struct publishing *p = line->all;
	uint64_t sum = 0;
	for (unsigned place = 0; place < p->places; place++) {
		if (!is_in(line, p->place[place]))
			continue;
		for (unsigned month = line->from; month <= line->to; month++)
			sum += *value_at(p, number, month, place);
	}
	return sum;
}

int64_t published_value(const struct published_line *line, unsigned column,
			enum figure_status *status)
{
	const unsigned number = figure_column[column].number;
	struct public_number n = {
		.is_of_households = number < HOUSEHOLD_NUMBERS,
		.from = line->from, .to = line->to, .is_partial = line->all->omits_devices,
		.place = strcmp(line->code, "ND") ? line->code : "",
	};
	/* whoever wants data knows where to look for them otherwise */
	if (number == PUBLISHED_DATA_LEFT && strcmp(line->code, "FR") != 0) {
		*status = FIGURE_SECRET;
		return PUBLISHED_NEVER;
	}
	if (n.is_of_households)
		household_count(line, number, &n);
	else
		n.counted = places_sum(line, number);
	const struct qualified q = public_number_qualify(&n, &line->all->backlog);
	*status = n.is_of_households && !n.is_secret && !is_year(line) ? FIGURE_SECRET : q.status;
	if (q.status == FIGURE_EXACT || q.status == FIGURE_AT_LEAST)
		return (int64_t)q.number;
	return n.is_secret ? PUBLISHED_SECRET : PUBLISHED_NEVER;
}

uint64_t published_unattributed(const struct published_line *line)
{
	const struct backlog_scope period = { .from = line->from, .to = line->to };
	return backlog_select(&line->all->backlog, &period).unattributed;
}

const char *published_word(int64_t value)
{
	return value == PUBLISHED_SECRET ? "secret" : "";
}

static void name_period(struct published_line *line, bool quarter)
{
	char from[8], to[8];
	month_name(line->from, from);
	month_name(line->to, to);
	snprintf(line->first, sizeof line->first, "%s-01", from);
	snprintf(line->last, sizeof line->last, "%.7s-%02u", to, month_days(line->to) % 100);
	if (line->from == line->to)
		snprintf(line->period, sizeof line->period, "%s", from);
	else if (quarter)
		snprintf(line->period, sizeof line->period, "%.4s-T%u", from,
			 line->from % 12 / 3 + 1);
	else if (line->to == line->from + 11)
		snprintf(line->period, sizeof line->period, "%.4s", from);
	else
		snprintf(line->period, sizeof line->period, "%s/%s", from, to);
}

/* Workshops that counted something; a region would count those twice that work in two places. */
static int64_t reporting_of(const struct published_line *line)
{
	const struct publishing *p = line->all;
	const char *place = strcmp(line->code, "ND") ? line->code : "";
	for (unsigned i = 0; i < p->reporting_count; i++) {
		const struct reporting_in *r = &p->reporting[i];
		if (r->first == line->from && r->last == line->to && !strcmp(r->place, place))
			return r->workshops;
	}
	return *place == 'R' ? PUBLISHED_NEVER : 0;
}

struct lines {
	const struct publishing *p;
	void (*visit)(void *ctx, const struct published_line *line);
	void *ctx;
};

static void line_visit(const struct lines *w, struct published_line line, const char *level,
		       const char *name)
{
	line.level = level;
	line.name = name;
	line.reporting = reporting_of(&line);
	w->visit(w->ctx, &line);
}

/* A network is called France only if it has workshops in several regions. */
static const char *network_name(const struct publishing *p)
{
	const char *seen = "";
	for (unsigned i = 0; i < p->reporting_count; i++) {
		const char *region = department_region(p->reporting[i].place);
		if (*region && *seen && strcmp(region, seen) != 0)
			return "France";
		seen = *region ? region : seen;
	}
	return "Tout le réseau";
}

/* Départements, then their regions, then the network. */
static int period_lines(void *ctx, unsigned from, unsigned to, bool quarter)
{
	const struct lines *w = ctx;
	const struct publishing *p = w->p;
	struct published_line line = { .all = p, .from = from, .to = to, .is_quarter = quarter };
	name_period(&line, quarter);
	for (unsigned i = 0; i < p->places; i++) {
		const char *code = p->place[p->order[i]];
		line.region = department_region(code);
		snprintf(line.code, sizeof line.code, "%s", *code ? code : "ND");
		line_visit(w, line, *code ? "departement" : "inconnu", *code ? department_name(code) :
			   "Non renseigné");
	}
	for (unsigned i = 0; i < p->places; i++) {
		bool written = false;
		line.region = department_region(p->place[p->order[i]]);
		for (unsigned k = 0; k < i; k++)
			written = written ||
				!strcmp(department_region(p->place[p->order[k]]), line.region);
		snprintf(line.code, sizeof line.code, "R%.2s", line.region);
		if (*line.region && !written)
			line_visit(w, line, "region", line.region + 3);
	}
	line.region = "";
	snprintf(line.code, sizeof line.code, "FR");
	line_visit(w, line, "pays", network_name(p));
	return 0;
}

void publish_lines(const struct publishing *p,
		   void (*visit)(void *ctx, const struct published_line *line), void *ctx)
{
	struct lines w = { p, visit, ctx };
	periods_visit(p, period_lines, &w);
}
