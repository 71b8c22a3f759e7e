/* trac indicators explain: the devices that a figure counted, newest first. */
#include <stdlib.h>
#include <string.h>

#include "cli/commands/explained.h"
#include "cli/commands/summary.h"
#include "cli/core/client/client.h"
#include "cli/core/indicators/indicators.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/render/indicator_options.h"
#include "cli/terminal/rows.h"
#include "cli/terminal/wrap.h"
#include "proto/base/array.h"
#include "proto/base/limits.h"
#include "proto/base/shell.h"
#include "proto/event/event.h"
#include "proto/wire/unpack.h"

/* Rows that a terminal shows unless more are asked for, and rows that are listed at all: a year of
 * the largest region, 200 bytes each. */
#define SHOWN_ROWS 100
#define LISTED_ROWS_MAX 100000
/* The longest recent period that is tried before the whole history, in months. */
#define RECENT_MONTHS_MAX 32

/* --- the list --- */

static int listed_compare(const void *left, const void *right)
{
	const struct listed *a = left, *b = right;
	if (a->time_ms != b->time_ms)
		return a->time_ms > b->time_ms ? -1 : 1;
	return strcmp(a->reference, b->reference);
}

static void explained_cut(struct explained *e, unsigned most)
{
	if (e->count > 1)
		qsort(e->row, e->count, sizeof *e->row, listed_compare);
	while (e->count > most)
		free(e->row[--e->count].reference);
}

void explained_clear(struct explained *e)
{
	explained_cut(e, 0);
	free(e->row);
	*e = (struct explained){ .most = e->most, .member = e->member, .figure = e->figure };
}

/* Copies the texts into one block. */
static void listed_fill(struct listed *to, const Trac__Counted *c)
{
	const char *const structure = c->structure ? c->structure : "";
	const char *const device = c->device ? c->device : "";
	const size_t first = strlen(c->reference) + 1, second = strlen(structure) + 1;
	char *text = malloc(first + second + strlen(device) + 1);
	memcpy(text, c->reference, first);
	memcpy(text + first, structure, second);
	memcpy(text + first + second, device, strlen(device) + 1);
	*to = (struct listed){
		.reference = text, .structure = text + first, .device = text + first + second,
		.time_ms = c->time_ms, .zone = c->zone_minutes,
		.type = (int)c->device_type, .value = c->value,
	};
}

static void explained_add(struct explained *e, const Trac__ExplainReply *r)
{
	for (size_t i = 0; i < r->n_counted; i++) {
		if (!r->counted[i]->reference)
			continue;
		ARRAY_MORE(e->row, e->count, e->room);
		listed_fill(&e->row[e->count], r->counted[i]);
		e->count++;
		e->found++;
		e->sum += r->counted[i]->value;
		/* the oldest are left out early, so that a long list takes little memory */
		if (e->count >= 2 * e->most)
			explained_cut(e, e->most);
	}
}

/* --- asking --- */

int explained_list(struct context *c, Trac__IndicatorRequest *asked, struct explained *e,
		   struct fault *f)
{
	Trac__ExplainRequest q = TRAC__EXPLAIN_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	uint8_t place[64];
	int rc = 0;
	q.asked = asked;
	request.body_case = TRAC__REQUEST__BODY_EXPLAIN;
	request.explain = &q;
	do {
		Trac__Reply *r = client_ask_once(c->home, &request, TRAC__REPLY__BODY_EXPLAIN, f);
		if (!r)
			return -1;
		explained_add(e, r->explain);
		q.has_after = r->explain->has_next && r->explain->next.len <= sizeof place;
		if (q.has_after) {
			memcpy(place, r->explain->next.data, r->explain->next.len);
			q.after = (ProtobufCBinaryData){ r->explain->next.len, place };
		}
		unpack_free(r);
	} while (rc == 0 && q.has_after);
	explained_cut(e, e->most);
	return 0;
}

/* Returns what the indicator counts beyond its list. Medians are no sums. */
static uint64_t count_unlisted(const struct explained *e)
{
	return e->figure.unit == UNIT_DAYS || e->sum > e->figure.numerator
		       ? 0
		       : e->figure.numerator - e->sum;
}

/* Lists ever longer periods that end today. Returns 1 if one of them fills the list. */
static int list_newest(struct context *c, const Trac__IndicatorRequest *asked, struct explained *e,
		       struct fault *f)
{
	Trac__IndicatorRequest q = *asked;
	char from[32];
	const unsigned this_month = month_at(clock_now_ms(), 0);
	q.from = from;
	for (int months = 2; months <= RECENT_MONTHS_MAX; months *= 4) {
		month_name(this_month + 1 - (unsigned)months, from);
		if (asked->to || (asked->from && strcmp(asked->from, from) >= 0))
			return 0;
		if (explained_list(c, &q, e, f) < 0)
			return -1;
		if (e->found > e->most && e->found == e->sum) {
			e->found = e->sum = e->figure.numerator;
			return 1;
		}
		explained_clear(e);
	}
	return 0;
}

static int explain_ask(struct context *c, Trac__IndicatorRequest *asked, struct explained *e,
		       struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	request.body_case = TRAC__REQUEST__BODY_INDICATORS;
	request.indicators = asked;
	Trac__Reply *r = client_ask_once(c->home, &request, TRAC__REPLY__BODY_INDICATORS, f);
	if (!r)
		return -1;
	if (r->indicators->n_figure == 1)
		e->figure = shown_row(r->indicators, 0);
	e->figure.group = NULL;
	unpack_free(r);
	/* Programs are told exactly how many rows there are. */
	const bool is_cut =
		!c->json && e->figure.unit == UNIT_COUNT && e->figure.numerator > e->most;
	const int is_full = is_cut ? list_newest(c, asked, e, f) : 0;
	return is_full ? (is_full < 0 ? -1 : 0) : explained_list(c, asked, e, f);
}

/* --- output --- */

/* What one row adds, in the unit of the figure. */
static struct shown row_value(const struct explained *e, const struct listed *row)
{
	struct shown one = e->figure;
	one.numerator = row->value;
	one.denominator = 0;
	one.divided = one.towards_target = false;
	if (one.unit == UNIT_PERCENT || one.unit == UNIT_SCORE)
		one.unit = UNIT_COUNT;
	return one;
}

/* Whether the rows differ in what they add. */
static bool has_values(const struct explained *e)
{
	for (unsigned i = 0; i < e->count; i++) {
		if (e->row[i].value != 1)
			return true;
	}
	return false;
}

static void print_figure(struct context *c, const struct explained *e)
{
	char value[NUMBER_TEXT], parts[2 * NUMBER_TEXT], text[1024];
	const struct shown *s = &e->figure;
	const char *label = c->french ? s->label_fr : s->label;
	shown_parts(s, c->french, parts);
	shown_value(s, c->french, value);
	if (e->count == 0 && (s->status == FIGURE_EXACT || shown_is_blank(s)))
		snprintf(text, sizeof text, _("%s: nothing was counted"), label);
	else
		snprintf(text, sizeof text, *parts ? "%s = %s (%s)" : "%s = %s", label, value, parts);
	fprintf(c->out, "%s  ", s->id);
	said_print(c->out, "", text);
}

/* Prints the indicators that count what this one leaves out, unless they are 0. */
static int print_left_out(struct context *c, const Trac__IndicatorRequest *asked, const char *id,
			  struct fault *f)
{
	Trac__IndicatorRequest q = *asked;
	char *names[INDICATOR_NAMES_MAX], value[NUMBER_TEXT];
	q.figure = names;
	q.n_figure = 0;
	for (const struct figure *g = figures; g->id; g++) {
		const char *of = summary_left_out_of(g->id);
		if (of && !strcmp(of, id))
			names[q.n_figure++] = (char *)g->id;
	}
	if (!q.n_figure)
		return 0;
	Trac__Reply *r = indicators_ask(c->home, &q, f);
	if (!r)
		return -1;
	for (size_t i = 0; i < r->indicators->n_figure; i++) {
		const struct shown s = shown_row(r->indicators, i);
		if (s.numerator)
			wrap_format(c->out, "%s  %s = %s\n", s.id, c->french ? s.label_fr : s.label,
				    shown_value(&s, c->french, value));
	}
	unpack_free(r);
	return 0;
}

static void print_end(struct context *c, const struct explained *e)
{
	char n[2][NUMBER_TEXT];
	if (e->found > e->count)
		fprintf(c->out, _("\nShowing the newest %s of %s. Use --limit to list more.\n"),
			number_text(e->count, c->french, n[0]),
			number_text(e->found, c->french, n[1]));
	if (count_unlisted(e)) {
		const struct shown rest =
			row_value(e, &(struct listed){ .value = count_unlisted(e) });
		fputc('\n', c->out);
		wrap_format(c->out,
			    _("Counted but not listed: %s. A household stays in the count when its "
			      "details are deleted.\n"),
			    shown_value(&rest, c->french, n[0]));
	}
	if (e->count > 0) {
		char where[200];
		snprintf(where, sizeof where, _("To see the history of a device: %s"),
			 shell_command("trac show %s", e->row->reference).text);
		said_more(c->out, where);
	}
}

/* Appends the devices; what each adds is told where it is not 1. */
static void explained_say(struct rows *r, const struct explained *e)
{
	const bool values = has_values(e);
	char value[NUMBER_TEXT], what[TEXT_MAX * 2];
	for (unsigned i = 0; i < e->count; i++) {
		const struct listed *d = &e->row[i];
		const char *type = word_label(&trac__device_type__descriptor, d->type, r->french);
		const struct shown one = row_value(e, d);
		snprintf(what, sizeof what, "%s%s%s", type ? type : "", type && *d->device ? " " : "",
			 safe(d->device));
		row_next(r);
		row_name(r, "reference", NULL, d->reference);
		row_time(r, "time", NULL, d->time_ms, d->zone);
		row_day(r, NULL, _("DATE"), d->time_ms, d->zone);
		row_name(r, "structure", _("WORKSHOP"), d->structure);
		row_name(r, "device", NULL, d->device);
		row_name(r, NULL, _("DEVICE"), what);
		row_name(r, "type", NULL, word_of(&trac__device_type__descriptor, d->type, false));
		row_name(r, "value", values ? _("VALUE") : NULL, r->list ? shown_plain(&one, value)
			 : shown_value(&one, r->french, value));
		row_name(r, NULL, _("REFERENCE"), d->reference);
	}
}

static int print_json(struct context *c, const struct explained *e, struct rows *r, struct fault *f)
{
	const struct shown *s = &e->figure;
	char value[NUMBER_TEXT], most[NUMBER_TEXT];
	return json_print(c->out, json_pack(
		"{s:o, s:s, s:o, s:s, s:o, s:I, s:o, s:I, s:b, s:o, s:o, s:o}", "id", json_text(s->id),
		"status", figure_status_name(s->status),
		"label", json_text(s->label), "unit", unit_name(s->unit),
		"value", json_text(shown_plain(s, value)), "numerator", (json_int_t)(s->numerator - s->withdrawn),
		"denominator", s->divided ? json_integer((json_int_t)s->denominator) : json_null(),
		"found", (json_int_t)e->found, "complete", !count_unlisted(e) && e->found == e->count,
		"member", json_text(e->member), "counted", rows_json(r),
		"at_most", json_text(shown_at_most(s, most))), f);
}

static int explained_print(struct context *c, const struct arguments *a,
			   const Trac__IndicatorRequest *asked, const struct explained *e,
			   struct fault *f)
{
	struct rows r;
	rows_start(&r, c, a);
	r.keys = "reference,time,structure,device,type,value";
	explained_say(&r, e);
	if (c->json)
		return print_json(c, e, &r, f);
	const bool csv = r.as == ROWS_CSV;
	if (!csv)
		print_figure(c, e);
	if (!csv && print_left_out(c, asked, e->figure.id, f) < 0) {
		json_decref(rows_json(&r));
		return -1;
	}
	fputs(csv || !e->count ? "" : "\n", c->out);
	if (rows_print(&r, c->out, f) < 0)
		return -1;
	if (!csv && (e->count || count_unlisted(e)))
		print_end(c, e);
	else if (e->found > e->count)
		fprintf(c->err, _("Showing the newest %u of %llu. Use --limit to list more.\n"),
				e->count,
			(unsigned long long)e->found);
	return 0;
}

/* --- the verb --- */

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const bool csv = given(a, "csv") != NULL;
	struct explained e = { .most = c->json || csv ? LISTED_ROWS_MAX : SHOWN_ROWS };
	Trac__IndicatorRequest q = TRAC__INDICATOR_REQUEST__INIT;
	const struct indicator_request selected = indicator_options(c, a);
	struct asked_room room;
	struct buffer horizon;
	if (given_number(a, "limit", 1, LISTED_ROWS_MAX, &e.most, f) < 0 ||
	    asked_fill(&q, &selected, &room, f) < 0)
		return -1;
	if (!q.structure)
		q.structure = (char *)asked_default_member(c, room.member);
	e.member = q.structure;
	buffer_init(&horizon, HORIZON_BYTES_MAX);
	int rc = horizon_ask(&selected, true, &q, &horizon, f);
	if (rc == 0)
		rc = explain_ask(c, &q, &e, f);
	if (rc == 0)
		rc = explained_print(c, a, &q, &e, f);
	buffer_clear(&horizon);
	explained_clear(&e);
	return rc;
}

static const struct option_row option[] = {
	ASKED_OPTIONS,
	{ "at", 0, "PATH", false,
	  N_("use the data as it was when indicators were published earlier. PATH is the directory "
	     "that --publish wrote at that time, or the file horizon.txt in it") },
	{ "limit", 0, "N", false, N_("list only the newest N devices or events (default: 100, or "
				     "100,000 with --csv or --json)") },
	{ "csv", 0, NULL, false, N_("print CSV: UTF-8, commas, CRLF, decimal points") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_indicators_explain = {
	.name = "indicators explain", .operands = "INDICATOR", .least = 1, .most = 1,
	.summary = N_("list the devices that an indicator counts"),
	.manual = N_("Lists the devices that an indicator counts, newest first. For a ratio, the "
		     "list\n"
		     "contains the devices of the numerator. Indicators of costs, training and "
		     "survey\n"
		     "answers list events instead. At a hub, indicators about households list the\n"
		     "workshops' reports if the log lacks the household details. To see a "
		     "device's\n"
		     "history, run trac show with its reference. A workshop that does not store\n"
		     "all logs lists its own devices.\n\n"
		     "Example:\n"
		     "  trac indicators explain I03 --month 2026-03"),
	.json = "{\"id\", \"status\", \"label\", \"unit\", \"value\": string or null, \"numerator\": N,\n"
		" \"denominator\": N or null, \"found\": N, \"complete\": bool, \"counted\": [{\"reference\",\n"
		"   \"time\", \"structure\", \"device\": string or null, \"type\": string or null,\n"
		"   \"value\": string}], \"member\": string or null}",
	.option = option, .paged = true, .run = run, .complete = asked_complete,
};
