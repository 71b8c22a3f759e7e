/* The closed requests of a year, with their waits, as a page and as CSV. */
#include "cli/workshop/app/page_requests.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/wording/device_type.h"
#include "cli/workshop/app/devices.h"
#include "cli/workshop/web/listing.h"
#include "proto/calendar/month.h"
#include "store/private/households.h"

/* Nothing is known of these, as opposed to a count of zero. */
#define UNKNOWN "–"

struct closed {
	struct requests all; /* those that match the search */
	int year;            /* 0: all years */
	int this_month;
};

static bool is_listed(const struct closed *c, const struct request *r)
{
	return !c->year || board_closed_month(r) / 12 == c->year;
}

static void write_filters(struct visit *v, const struct closed *c)
{
	const char *query = visit_arg(v, "q");
	int last = 0;
	html(v, "<div class=\"picked\"><nav class=\"chips\" aria-label=\"%s\">", _("Filters"));
	if (*query)
		html(v,
		     "<a href=\"%s\" aria-current=\"true\"%s>"
		     "<span class=\"unseen\">%s </span>%s</a>",
		     list_address(v, "q", ""), ICON("x-lg"), _("Remove the filter"),
		     foreign(query));
	for (unsigned i = 0; i < c->all.count; i++) {
		const int year = board_closed_month(&c->all.at[i]) / 12;
		if (year != last)
			html(v, "<a href=\"%s\"%s>%d</a>",
			     list_address(v, "year", ui_text("%d", year)),
			     year == c->year ? " aria-current=\"true\"" : "", year);
		last = year;
	}
	html(v, "<a href=\"%s\"%s>%s</a></nav></div>\n", list_address(v, "year", "all"),
	     c->year ? "" : " aria-current=\"true\"", _("All years"));
}

static void write_figure(struct visit *v, const char *title, const char *value, const char *line)
{
	html(v, "<li>%s <strong>%s</strong> <small>%s</small></li>\n", title, value, line);
}

static void write_figures(struct visit *v, const struct closed *c)
{
	const int first = MONTH_NUMBER(c->year, 1);
	const int last = c->year && first + 11 < c->this_month ? first + 11 : c->this_month;
	struct board_waits now, before = { 0 };
	board_count_waits(&c->all, first, last, &now);
	if (c->year)
		board_count_waits(&c->all, first - 12, last - 12, &before);
	html(v, "<ul class=\"figures\">\n");
	write_figure(v, _("Median wait"), now.met ? request_days(now.median_days) : UNKNOWN,
		     before.met ? ui_text(_("%s in the same months of %d"),
					  request_days(before.median_days), c->year - 1)
				: "");
	write_figure(v, _("Long wait"), now.met ? request_days(now.long_days) : UNKNOWN,
		     _("at most 1 in 10 waits longer"));
	write_figure(v, _("Requests met"), ui_text("%u", now.met),
		     ui_text(_("out of %u closed"), now.met + now.unmet));
	write_figure(v, _("Without a device"), ui_text("%u", now.unmet),
		     _("not counted in the wait"));
	html(v, "</ul>\n");
}

static const char *type_of(const struct request *r)
{
	return device_type_name(
		word_of(&trac__device_type__descriptor, r->first.device_type, false));
}

static void write_row(struct visit *v, const struct request *r)
{
	const bool is_met = r->last.state == REQUEST_MET;
	const char *prescriber = r->text[REQUEST_PRESCRIBER];
	html(v,
	     "<tr><th scope=\"row\"><a href=\"/requests?edit=%s#act\">%s</a></th>"
	     "<td>%s</td><td>%s</td><td>%s</td>",
	     r->code, request_household(r), is_met ? request_days(board_wait_days(r)) : UNKNOWN,
	     ui_badge(is_met ? UI_OK : UI_PLAIN, is_met ? "" : ICON("x-lg"),
		      _(request_states[r->last.state].label)),
	     ui_day(r->last.time_ms, r->last.zone_minutes));
	html(v, "<td>%s %s</td><td>", type_of(r), *r->device ? device_link(r->device, "") : "");
	if (*prescriber)
		html(v, "<a href=\"%s\">%s</a>", list_address(v, "q", prescriber),
		     foreign(prescriber));
	html(v, "</td></tr>\n");
}

static void write_table(struct visit *v, const struct closed *c)
{
	static const char *const column[] = {
		N_("Household"), N_("Wait"),       N_("Outcome"), N_("Closed on"),
		N_("Device"),    N_("Prescriber"), NULL
	};
	const unsigned first = list_skipped(v);
	unsigned count = 0;
	ui_table_begin(v, _("Closed requests"), column);
	for (unsigned i = 0; i < c->all.count; i++) {
		if (is_listed(c, &c->all.at[i]) && count++ >= first && count <= first + LIST_PAGE)
			write_row(v, &c->all.at[i]);
	}
	ui_table_end(v);
	list_pager(v, count);
}

static void write_csv(struct visit *v, const struct closed *c)
{
	const bool french = v->page.french;
	char requested[TIME_TEXT], closed[TIME_TEXT];
	list_csv_begin(v, _("requests.csv"),
		       (const char *const[]){ _("Code"), _("Household"), _("Prescriber"), _("Type"),
					      _("Requested on"), _("Closed on"), _("Days"),
					      _("Outcome"), _("Device"), NULL });
	for (unsigned i = 0; i < c->all.count; i++) {
		const struct request *r = &c->all.at[i];
		const char *person = r->text[REQUEST_PERSON];
		if (!is_listed(c, r))
			continue;
		list_csv_row(
			v,
			(const char *const[]){
				r->code, household_is_erased(person) ? _("name removed") : person,
				r->text[REQUEST_PRESCRIBER], type_of(r),
				date_text(r->first.time_ms, r->first.zone_minutes, french,
					  requested),
				date_text(r->last.time_ms, r->last.zone_minutes, french, closed),
				r->last.state == REQUEST_MET ? ui_text("%u", board_wait_days(r))
							     : "",
				_(request_states[r->last.state].label), r->device, NULL });
	}
}

static int write_page(struct visit *v, const struct closed *c, struct fault *f)
{
	frame_begin(v, _("Requests"));
	ui_head(v, _("Requests"), "",
		c->all.count ? ui_text("<a class=\"button\" href=\"%s\" download%s>%s</a>",
				       list_address(v, "csv", "1"), ICON("download"), _("Export"))
			     : "");
	if (requests_begin_card(v, f) < 0)
		return -1;
	if (c->all.count) {
		write_filters(v, c);
		write_figures(v, c);
		write_table(v, c);
	} else {
		ui_empty(v, ICON("person-hearts"), _("No request was found."),
			 _("A request is closed when its household has a device."));
	}
	html(v, "</div>\n");
	frame_end(v);
	return 0;
}

int requests_show_closed(struct visit *v, struct fault *f)
{
	const int64_t now_ms = clock_now_ms();
	const long year = strtol(visit_arg(v, "year"), NULL, 10);
	struct closed c = { .year = year > 0 && year <= 9999 ? (int)year : 0 };
	unsigned kept = 0;
	c.this_month = (int)month_at(now_ms, clock_zone(now_ms));
	int rc = board_list_closed(v->web->c->home, &c.all, f);
	for (unsigned i = 0; i < c.all.count; i++) {
		if (board_matches(&c.all.at[i], visit_arg(v, "q")))
			c.all.at[kept++] = c.all.at[i];
	}
	c.all.count = kept;
	if (kept && !*visit_arg(v, "year"))
		c.year = board_closed_month(c.all.at) / 12;
	if (rc == 0 && *visit_arg(v, "csv"))
		write_csv(v, &c);
	else if (rc == 0)
		rc = write_page(v, &c, f);
	free(c.all.at);
	return rc;
}
