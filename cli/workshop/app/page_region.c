/*
 * The coordinator's page, on hubs only: the workshops of a region in a sortable table, with their
 * stock and their trend. /region/NAME shows one workshop. The server sorts, so no script is needed.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/indicators/indicators.h"
#include "cli/core/node/invite.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/render/workshops.h"
#include "cli/workshop/web/ui.h"
#include "daemon/pages/communes.h"
#include "proto/calendar/civil.h"
#include "proto/event/event.h"
#include "proto/event/kind.h"
#include "proto/indicators/indicators.h"
#include "proto/input/input.h"
#include "proto/wire/unpack.h"

#define MONTHS 14                      /* from the last complete month a year ago, until now */
#define LAST (MONTHS - 2)              /* the last complete month */
#define TREND 12                       /* months in the small chart of a workshop */
#define PACE 3                         /* months from which the next one is estimated */
#define AT_LEAST "≥\u00a0"
#define NOT_KNOWN "–"

enum number { COLLECTED, MADE, ERASED, GIVEN, HOUSEHOLDS, NUMBERS };
static const char *const figure[NUMBERS] = { "I01", "I02", "I02e", "I03t", "I03" };

enum column { BY_NAME, BY_URGENCY, BY_RECORD, BY_COLLECTED, BY_READY, BY_GIVEN, COLUMNS };
static const char *const column_key[COLUMNS] = {
	"name", "status", "record", "collected", "ready", "given",
};

/* An indicator, or a sum of indicators. */
struct sum {
	uint64_t count, width;         /* the lower end of its range, and the width of that */
	bool is_partial;               /* one of its terms has no upper end */
};

struct workshop {
	json_t *row;                   /* of trac workshops; borrowed */
	int64_t contact_ms, recorded_ms; /* 0: never */
	bool is_silent, is_closed;
	struct sum month[MONTHS][NUMBERS];
	int64_t key;                   /* by which the table is sorted */
};

struct region {
	struct workshop *workshop;     /* owned */
	unsigned count, silent, closed;
	unsigned first, year;          /* the first month; the year of the last complete one */
	int64_t now_ms;
};

/* --- the data --- */

/* The indicators have no row, and thus no status, for a month without events. Returns whether the
 * workshop is silent. */
static bool mark_silent_months(const struct region *r, struct workshop *w)
{
	struct backlog b = { .count = 0 };
	bool is_silent = false;
	if (workshop_is_silent(w->recorded_ms, r->now_ms))
		backlog_add_silence(&b, "", "", w->recorded_ms, w->recorded_ms);
	for (unsigned i = 0; i < MONTHS; i++) {
		const struct backlog_scope month = { .from = r->first + i, .to = r->first + i };
		is_silent = !w->recorded_ms || backlog_select(&b, &month).is_silent;
		for (unsigned k = 0; k < NUMBERS; k++)
			w->month[i][k].is_partial = is_silent;
	}
	backlog_clear(&b);
	return is_silent;
}

static int64_t time_in(json_t *row, const char *key)
{
	struct civil day;
	struct fault ignored;
	return civil_read(key, text_in(row, key), &day, &ignored) == 0 ? civil_to_ms(&day) : 0;
}

static void add_workshop(struct region *r, json_t *row)
{
	struct workshop *w = &r->workshop[r->count++];
	w->row = row;
	w->contact_ms = time_in(row, "last_contact");
	w->recorded_ms = time_in(row, "recorded");
	w->is_closed = json_is_true(json_object_get(row, "closed"));
	w->is_silent = !w->is_closed && mark_silent_months(r, w);
	r->silent += w->is_silent;
	r->closed += w->is_closed;
}

static void add_figure(struct region *r, const struct shown *one)
{
	char member[MEMBER_NAME_MAX + 1];
	unsigned year, month, k = 0, i = 0;
	group_part(one->group, 1, member);
	while (k < NUMBERS && strcmp(one->id, figure[k]))
		k++;
	while (i < r->count && strcmp(member, text_in(r->workshop[i].row, "name")))
		i++;
	if (sscanf(one->group, "%4u-%2u", &year, &month) != 2)
		return;
	const unsigned at = MONTH_NUMBER(year, month) - r->first;
	if (k == NUMBERS || i == r->count || at >= MONTHS)
		return;
	r->workshop[i].month[at][k] = (struct sum){
		one->numerator - one->withdrawn, one->width,
		one->status != FIGURE_EXACT && !one->width,
	};
}

/* Takes all workshops of the list, or the one that the address names. */
static int region_load(const struct visit *v, json_t *list, struct region *r, struct fault *f)
{
	char from[8];
	json_t *one;
	size_t i;
	r->now_ms = clock_now_ms();
	r->first = month_at(r->now_ms, 0) - (MONTHS - 1);
	r->year = (r->first + LAST) / 12;
	r->workshop = calloc(json_array_size(list) + 1, sizeof *r->workshop);
	json_array_foreach(list, i, one) {
		if (!*v->rest || !strcmp(v->rest, text_in(one, "name")))
			add_workshop(r, one);
	}
	if (*v->rest && !r->count)
		return fault_set(f, FAULT_ABSENT, "this region has no workshop \"%s\"", v->rest);
	month_name(r->first, from);
	const struct indicator_request q = {
		.home = v->web->c->home, .names = (char **)figure, .name_count = NUMBERS,
		.by = "month,structure", .from = from,
	};
	struct indicator_table t;
	const int rc = indicators_prepare(&t, &q, f) < 0 ? -1 : indicators_query(&t, f);
	for (unsigned k = 0; k < t.count; k++)
		add_figure(r, &t.shown[k]);
	indicators_clear(&t);
	return rc;
}

static void sum_add(struct sum *to, struct sum term)
{
	to->count += term.count;
	to->width += term.width;
	to->is_partial |= term.is_partial;
}

static struct sum year_sum(const struct region *r, const struct workshop *w, enum number k)
{
	struct sum sum = { 0 };
	for (unsigned i = 0; i < MONTHS; i++) {
		if ((r->first + i) / 12 == r->year)
			sum_add(&sum, w->month[i][k]);
	}
	return sum;
}

/* As in the indicators, a workshop that has never recorded anything does not affect the sum. */
static struct sum month_sum(const struct region *r, unsigned month, enum number k)
{
	struct sum sum = { 0 };
	for (const struct workshop *w = r->workshop; w < r->workshop + r->count; w++) {
		if (w->recorded_ms)
			sum_add(&sum, w->month[month][k]);
	}
	return sum;
}

static enum figure_status sum_status(struct sum sum)
{
	const struct figure_doubts doubts = { .is_partial = sum.is_partial };
	return figure_status_of(sum.count, &doubts).status;
}

static const char *sum_text(const struct visit *v, struct sum sum)
{
	const enum figure_status status = sum_status(sum);
	char number[NUMBER_ROOM];
	if (status == FIGURE_UNKNOWN)
		return NOT_KNOWN;
	struct buffer *out = text_new();
	if (sum.width && !sum.is_partial) {
		const struct shown range = { .numerator = sum.count, .width = sum.width };
		char text[NUMBER_TEXT];
		write_format(out, "%s", shown_value(&range, v->page.french, text));
		return text_end(out);
	}
	write_format(out, "%s%s", status == FIGURE_AT_LEAST ? AT_LEAST : "",
		     html_number(&v->page, sum.count, number));
	return text_end(out);
}

static const char *exact_text(const struct visit *v, uint64_t count)
{
	return sum_text(v, (struct sum){ .count = count });
}

static const char *month_text(const struct visit *v, const struct region *r, unsigned month,
			      enum number k)
{
	return sum_text(v, month_sum(r, month, k));
}

static const char *average_text(const struct visit *v, const struct region *r, enum number k)
{
	struct sum sum = { 0 };
	for (unsigned i = LAST + 1 - PACE; i <= LAST; i++)
		sum_add(&sum, month_sum(r, i, k));
	sum.count /= PACE;
	return sum_text(v, sum);
}

/* --- the key figures --- */

static bool has_left_data(const struct workshop *w)
{
	return number_in(w->row, "left_with_data") > 0;
}

/* Ends a key figure with the workshop concerned, or with their number. */
static void write_concerned(struct visit *v, const struct workshop *one, unsigned count)
{
	html(v, "<small>");
	if (count == 1)
		html(v, "%s", foreign(text_in(one->row, "title")));
	else if (count)
		html(v, _("%u workshops are affected, and are listed first in the table below"),
			count);
	html(v, "</small></li>\n");
}

static void write_figures(struct visit *v, const struct region *r)
{
	const struct workshop *silent = NULL, *leaking = NULL;
	uint64_t ready = 0, left = 0;
	unsigned leaks = 0;
	char month[NUMBER_ROOM];
	for (const struct workshop *w = r->workshop; w < r->workshop + r->count; w++) {
		ready += w->is_silent ? 0 : number_in(w->row, "ready");
		left += number_in(w->row, "left_with_data");
		leaks += has_left_data(w);
		leaking = has_left_data(w) ? w : leaking;
		silent = w->is_silent ? w : silent;
	}
	html(v, "<ul class=\"figures\">\n<li>%s <strong>%s</strong> <small>", _("Ready to be given"),
	     r->silent + r->closed < r->count ? exact_text(v, ready) : NOT_KNOWN);
	const unsigned current = r->count - r->silent - r->closed;
	if (current)
		html(v, dngettext("trac", "counting only the %u workshop whose data is up to date",
				  "counting only the %u workshops whose data is up to date", current),
		     current);
	else
		html(v, "%s", _("no workshop's data is up to date"));
	html(v, "</small></li>\n<li>");
	html(v, _("Given in %s"), html_month_name(&v->page, r->first + LAST));
	html(v, " <strong>%s</strong> <small>", month_text(v, r, LAST, GIVEN));
	html(v, _("%s in %s"), month_text(v, r, 0, GIVEN), html_month(&v->page, r->first, month));
	html(v, "</small></li>\n<li><span class=\"%s\">%s</span> <strong>%s</strong> ",
	     left ? UI_RISK : "", _("Devices that left without a recorded wipe"),
				  exact_text(v, left));
	write_concerned(v, leaking, leaks);
	html(v, "<li><span class=\"%s\">%s</span> <strong>%u</strong> ", r->silent ? UI_WARN : "",
	     _("Silent workshops"), r->silent);
	write_concerned(v, silent, r->silent);
	html(v, "</ul>\n");
}

/* --- the table of workshops --- */

static int64_t sort_key(const struct region *r, const struct workshop *w, enum column by)
{
	const int64_t left = (int64_t)number_in(w->row, "left_with_data");
	const int64_t key[COLUMNS] = {
		[BY_URGENCY] = 4 * left + 2 * w->is_silent + (number_in(w->row, "overdue") > 0),
		[BY_RECORD] = w->recorded_ms,
		[BY_COLLECTED] = (int64_t)year_sum(r, w, COLLECTED).count,
		[BY_READY] = w->is_silent ? -1 : (int64_t)number_in(w->row, "ready"),
		[BY_GIVEN] = (int64_t)year_sum(r, w, GIVEN).count,
	};
	return key[by];
}

/* The largest key first, then by title. */
static int compare_workshops(const void *left, const void *right)
{
	const struct workshop *a = left, *b = right;
	return a->key != b->key ? (a->key < b->key) - (a->key > b->key) :
	       strcoll(text_in(a->row, "title"), text_in(b->row, "title"));
}

static void write_head(struct visit *v, const struct region *r, enum column by, bool is_reversed)
{
	const char *const title[COLUMNS] = {
		_("Workshop"), _("Situation"), _("Last recorded"), _("Collected in %u"),
		_("Ready to give"), _("Given in %u"),
	};
	/* a phone has no room for the wide columns */
	static const char *const style[COLUMNS] = { "", "", "wide", "num wide", "num", "num" };
	html(v, "<thead><tr>");
	for (unsigned i = 0; i < COLUMNS; i++) {
		html(v, "<th scope=\"col\" class=\"%s\" aria-sort=\"%s\"><a href=\"?sort=%s%s\">",
		     style[i],
		     i != by ? "none" : (by == BY_NAME) != is_reversed ? "ascending" : "descending",
		     column_key[i], i == by && !is_reversed ? "&amp;reverse=1" : "");
		html(v, title[i], r->year);
		html(v, "</a></th>");
	}
	html(v, "<th scope=\"col\" class=\"wide\">%s</th></tr></thead>\n", _("Given, 12 months"));
}

static void write_situation(struct visit *v, const struct workshop *w)
{
	const unsigned left = (unsigned)number_in(w->row, "left_with_data");
	char text[120];
	snprintf(text, sizeof text,
		 dngettext("trac", "%u left without a recorded wipe",
			   "%u left without a recorded wipe", left),
		 left);
	html(v, "%s", left ? ui_badge(UI_RISK UI_LOUD, "", text) : "");
	if (w->is_closed)
		html(v, "%s%s", left ? "<br>" : "", ui_badge(UI_PLAIN, "", _("Left the network")));
	else if (w->is_silent)
		html(v, "%s%s", left ? "<br>" : "", ui_badge(UI_WARN, "", _("Silent")));
	else if (number_in(w->row, "overdue"))
		html(v, "%s%s", left ? "<br>" : "", ui_badge(UI_PLAIN, "", _("Totals waiting")));
	else if (!left)
		html(v, "%s", ui_badge(UI_OK, "", _("Up to date")));
}

static void write_age(struct visit *v, const struct region *r, int64_t at_ms)
{
	const int64_t zone_ms = clock_zone(r->now_ms) * INT64_C(60000);
	const int64_t days = (r->now_ms + zone_ms) / DAY_MS - (at_ms + zone_ms) / DAY_MS;
	if (!at_ms)
		html(v, "%s", _("never"));
	else if (days < 2)
		html(v, "%s", days < 1 ? _("today") : _("yesterday"));
	else
		html(v, _("%u days ago"), (unsigned)days);
}

static void write_trend(struct visit *v, const struct region *r, const struct workshop *w)
{
	const unsigned from = LAST + 1 - TREND, height = 28;
	uint64_t top = 1;
	html(v, "<td class=\"wide\"><svg class=\"spark\" width=\"%u\" height=\"%u\" "
		"role=\"img\" aria-label=\"",
	     TREND * 10, height);
	for (unsigned i = from; i <= LAST; i++) {
		const struct sum given = w->month[i][GIVEN];
		top = given.count > top ? given.count : top;
		html(v, "%s%s %s", i > from ? ", " : "", html_month_name(&v->page, r->first + i),
		     sum_status(given) == FIGURE_UNKNOWN ? _("not yet known") : sum_text(v, given));
	}
	html(v, "\">");
	for (unsigned i = from; i <= LAST; i++) {
		const bool is_unknown = sum_status(w->month[i][GIVEN]) == FIGURE_UNKNOWN;
		const unsigned bar = is_unknown ? height :
			1 + (unsigned)(w->month[i][GIVEN].count * (height - 1) / top);
		html(v, "<rect class=\"%s\" x=\"%u\" y=\"%u\" width=\"7\" height=\"%u\" "
			"rx=\"1.5\"/>",
		     is_unknown ? "unknown" : i == LAST ? "q4" : "q2", (i - from) * 10,
		     height - bar, bar);
	}
	html(v, "</svg></td>");
}

static void write_name(struct visit *v, const struct workshop *w)
{
	const char *department = text_in(w->row, "department"), *version = text_in(w->row, "version");
	char commune[COMMUNE_TITLE_SIZE];
	html(v, "<tr><th scope=\"row\"><a href=\"/region/%s\">%s</a>", coded(text_in(w->row, "name")),
	     foreign(text_in(w->row, "title")));
	if (*department)
		html(v, "<small>%s (%s)</small>",
		     foreign(commune_title(text_in(w->row, "commune"), commune)),
		     foreign(department));
	if (*version)
		html(v, "<small>tracd %s</small>", foreign(version));
	html(v, "</th>");
}

static void write_row(struct visit *v, const struct region *r, const struct workshop *w)
{
	write_name(v, w);
	html(v, "<td>");
	write_situation(v, w);
	html(v, "<br><small>%s ", _("last contact:"));
	write_age(v, r, w->contact_ms);
	html(v, "</small></td><td class=\"wide\">");
	write_age(v, r, w->recorded_ms);
	html(v, "</td>");
	html(v, "<td class=\"num wide\">%s</td><td class=\"num\">%s</td><td class=\"num\">%s</td>",
	     sum_text(v, year_sum(r, w, COLLECTED)),
	     w->is_silent ? NOT_KNOWN : exact_text(v, number_in(w->row, "ready")),
	     sum_text(v, year_sum(r, w, GIVEN)));
	write_trend(v, r, w);
	html(v, "</tr>\n");
}

static void table_begin(struct visit *v, const char *name)
{
	html(v, "<div class=\"table\" role=\"region\" aria-label=\"%s\" tabindex=\"0\"><table>\n"
		"<caption class=\"unseen\">%s</caption>\n", name, name);
}

static void write_workshops(struct visit *v, struct region *r)
{
	const bool is_reversed = *visit_arg(v, "reverse");
	enum column by = BY_URGENCY;
	struct buffer *legend = text_new();
	for (unsigned i = 0; i < COLUMNS; i++)
		by = strcmp(visit_arg(v, "sort"), column_key[i]) ? by : i;
	for (unsigned i = 0; i < r->count; i++)
		r->workshop[i].key = sort_key(r, &r->workshop[i], by);
	qsort(r->workshop, r->count, sizeof *r->workshop, compare_workshops);
	write_format(legend, "<small>%s</small>",
		     _("\"–\" means not known, and \"≥\" means at least. "
		       "Each chart has its own scale."));
	ui_card_begin(v, by == BY_URGENCY && !is_reversed && r->count > 1 ? _("The most urgent first") :
		      _("Situation"), text_end(legend));
	table_begin(v, _("Workshops"));
	write_head(v, r, by, is_reversed);
	html(v, "<tbody>\n");
	for (unsigned i = 0; i < r->count; i++)
		write_row(v, r, &r->workshop[is_reversed ? r->count - 1 - i : i]);
	html(v, "</tbody></table></div>\n");
	ui_card_end(v);
}

/* --- stock, gaps and months --- */

static void write_stock(struct visit *v, const struct region *r)
{
	json_t *all = json_object(), *count;
	const char *word;
	for (const struct workshop *w = r->workshop; w < r->workshop + r->count; w++) {
		json_t *stock = w->is_silent ? NULL : json_object_get(w->row, "stock");
		json_object_foreach(stock, word, count) {
			const json_int_t sum = json_integer_value(count) + number_in(all, word);
			json_object_set_new(all, word, json_integer(sum));
		}
	}
	ui_card_begin(v, _("Available stock"), "");
	html(v, "%s", json_object_size(all) ? "<dl class=\"specs stock\">\n" : "");
	json_object_foreach(all, word, count) {
		const int type = word_value(&trac__device_type__descriptor, word);
		html(v, "<div><dt>%s</dt><dd>", type <= 0 ? _("type not recorded") :
		     foreign(word_label(&trac__device_type__descriptor, type, v->page.french)));
		html(v, _("%s ready and erased"), exact_text(v, number_in(all, word)));
		html(v, "</dd></div>\n");
	}
	html(v, "%s<p>", json_object_size(all) ? "</dl>\n" : "");
	html(v, _("Monthly average over the last three months: %s devices refurbished, %s given "
		  "away."),
	     average_text(v, r, MADE), average_text(v, r, GIVEN));
	html(v, "</p>\n");
	ui_card_end(v);
	json_decref(all);
}

static void write_gaps(struct visit *v, const struct region *r)
{
	bool has_gaps = false;
	ui_card_begin(v, _("Missing from the indicators"), "");
	for (const struct workshop *w = r->workshop; w < r->workshop + r->count; w++) {
		if (!*text_in(w->row, "missing"))
			continue;
		html(v, "%s", has_gaps ? "" : "<dl class=\"facts terms\">\n");
		html(v, "<div><dt><b>%s</b></dt><dd>%s</dd></div>\n",
		     foreign(text_in(w->row, "title")), foreign(text_in(w->row, "missing")));
		has_gaps = true;
	}
	html(v, has_gaps ? "</dl>\n" : "<p>%s</p>\n", _("Nothing is known to be missing."));
	ui_card_end(v);
}

static void write_months(struct visit *v, const struct region *r)
{
	const char *const head[] = {
		_("Collected"), _("Refurbished"), _("Of which erased"), _("Given to recipients"),
		_("Given to low-income households"),
	};
	char month[NUMBER_ROOM];
	ui_card_begin(v, _("Month by month"), "");
	table_begin(v, _("Month by month"));
	html(v, "<thead><tr><th scope=\"col\">%s</th>", _("Month"));
	for (unsigned k = 0; k <= HOUSEHOLDS; k++)
		html(v, "<th scope=\"col\" class=\"num\">%s</th>", head[k]);
	html(v, "</tr></thead>\n<tbody>\n");
	for (unsigned i = MONTHS; i-- > 0;) {
		html(v, "<tr><th scope=\"row\">%s%s</th>",
		     html_month(&v->page, r->first + i, month), i > LAST ? _(" (so far)") : "");
		for (unsigned k = 0; k <= HOUSEHOLDS; k++)
			html(v, "<td class=\"num\">%s</td>", month_text(v, r, i, k));
		html(v, "</tr>\n");
	}
	html(v, "</tbody></table></div>\n");
	ui_card_end(v);
}

/* --- the pages --- */

static const char *link_back(void)
{
	return ui_link("", ICON("arrow-left"), "/region", _("All workshops"));
}

static void write_title(struct visit *v, const struct region *r)
{
	const char *region = r->count ? text_in(r->workshop[0].row, "region") : "";
	char title[TITLE_MAX + 1], day[NUMBER_ROOM];
	/* a hub without a region of its own lists all workshops */
	for (unsigned i = 0; i < r->count; i++)
		region = strcmp(text_in(r->workshop[i].row, "region"), region) ? "" : region;
	if (*v->rest)
		snprintf(title, sizeof title, "%s", text_in(r->workshop[0].row, "title"));
	else
		snprintf(title, sizeof title, r->count > 1 ? _("The %u workshops") : _("Workshops"),
			 r->count);
	frame_begin(v, title);
	struct buffer *line = text_new(), *actions = text_new();
	write_format(line, "%s%s%s", strlen(region) > 3 ? foreign(region + 3) : "", *region ? " · " : "",
		     html_day(&v->page, r->now_ms + clock_zone(r->now_ms) * INT64_C(60000), day));
	if (*v->rest)
		write_format(actions, "%s", link_back());
	else
		write_format(actions, "%s %s",
			     ui_link("", " download" ICON("download"), "/region?csv=1", _("Export as CSV")),
			     ui_link("primary", ICON("plus-lg"), "/invite", _("Invite a workshop…")));
	ui_head(v, foreign(title), text_end(line), text_end(actions));
}

static void write_region(struct visit *v, struct region *r)
{
	write_title(v, r);
	if (!r->count) {
		html(v, "<div class=\"card\">");
		ui_empty(v, ICON("geo-alt"), _("No workshop has joined yet"),
			 _("Invite the first workshop. Its indicators appear here once it records "
			   "events."));
		html(v, "</div>\n");
		return;
	}
	html_hatch(&v->page);
	write_figures(v, r);
	write_workshops(v, r);
	write_stock(v, r);
	write_months(v, r);
	write_gaps(v, r);
}

/* The file covers the same year as the table of workshops. */
static int export_csv(struct visit *v, struct fault *f)
{
	const unsigned year = (month_at(clock_now_ms(), 0) - 1) / 12 % 10000;
	char from[8], to[8];
	snprintf(from, sizeof from, "%04u-01", year);
	snprintf(to, sizeof to, "%04u-12", year);
	snprintf(v->type, sizeof v->type, "text/csv; charset=utf-8");
	snprintf(v->file, sizeof v->file, "workshops-%u.csv", year);
	const struct workshops_request q = { .home = v->web->c->home, .from = from, .to = to };
	struct rows rows = { .as = ROWS_CSV, .french = v->who->french, .list = json_array() };
	char *text = NULL;
	size_t size = 0;
	if (workshops_list(&q, &rows, f) < 0)
		return -1;
	FILE *out = open_memstream(&text, &size);
	int rc = rows_print(&rows, out, f);
	fclose(out);
	write_bytes(&v->out, text, size);
	free(text);
	return rc;
}

static int show_region(struct visit *v, struct fault *f)
{
	struct region r = { .count = 0 };
	if (*visit_arg(v, "csv"))
		return export_csv(v, f);
	struct rows rows = { .as = ROWS_JSON, .list = json_array() };
	if (workshops_list(&(struct workshops_request){ .home = v->web->c->home }, &rows, f) < 0)
		return -1;
	json_t *j = rows_json(&rows);
	const int rc = region_load(v, j, &r, f);
	if (rc == 0) {
		write_region(v, &r);
		frame_end(v);
	}
	free(r.workshop);
	json_decref(j);
	return rc;
}

static void write_invite_form(struct visit *v)
{
	const struct {
		const char *name, *label, *hint;
	} field[] = {
		{ "title", _("Name of the workshop"), "" },
		{ "name", _("Short name"), _("lowercase letters, digits and hyphens; this name "
					     "cannot be changed later") },
		{ "commune", _("Commune"), _("the INSEE code of the commune, such as 31555") },
	};
	form_begin(v, "/invite", " class=\"card\"");
	for (unsigned i = 0; i < sizeof field / sizeof *field; i++)
		html(v, "<label>%s <small>%s</small><input name=\"%s\" value=\"%s\" required "
			"autocomplete=\"off\"></label>\n", field[i].label, field[i].hint,
		     field[i].name, foreign(visit_arg(v, field[i].name)));
	html(v, "<div class=\"actions\"><button class=\"primary\" data-records>%s</button></div>\n"
		"</form>\n", _("Create the invitation"));
}

static int show_invite(struct visit *v, struct fault *f)
{
	struct fault refusal = { 0 };
	const struct invite_request q = {
		.home = v->web->c->home, .name = visit_arg(v, "name"),
		.title = visit_arg(v, "title"), .commune = visit_arg(v, "commune"),
	};
	Trac__Reply *made = v->is_post ? invite_create(&q, &refusal) : NULL;
	(void)f;
	frame_titled(v, _("Invite a workshop"));
	if (made) {
		ui_card_begin(v, _("Send this invitation to the workshop"), "");
		html(v, "<p>%s</p>\n<p class=\"paste\"><code>%s</code></p>\n"
			"<div class=\"actions\">%s</div>\n",
		     _("The workshop needs this invitation to join. The invitation is secret, "
		       "works once, expires after seven days, and is not shown again."),
		     foreign(made->invite->line), link_back());
		ui_card_end(v);
	} else {
		if (v->is_post)
			frame_fault(v, &refusal);
		html(v, "<div class=\"cols\">\n");
		write_invite_form(v);
		html(v, "</div>\n");
	}
	frame_end(v);
	unpack_free(made);
	return 0;
}

const struct web_page pages_region[] = {
	{ "/region", WEB_APART, show_region },
	{ "/invite", WEB_APART, show_invite },
	{ 0 },
};
