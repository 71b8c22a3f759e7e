/*
 * GET /devices, /alarms and /indicators: the lists of trac stock, trac alarms and trac indicators.
 *
 * Each row has a sort key, and the key of a page's last row is the cursor of the next page. A row
 * that leaves the list between two pages therefore does not make the client skip another one.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/fields/period.h"
#include "cli/core/indicators/indicators.h"
#include "cli/core/output/json.h"
#include "cli/render/alarm_rows.h"
#include "cli/render/stock_rows.h"
#include "cli/workshop/api/route.h"
#include "proto/event/event.h"
#include "proto/history/history.h"
#include "proto/indicators/indicators.h"
#include "proto/tree/tree.h"

#define KEY_BYTES 16
#define FIGURES_MAX 64
/* A request for alarms reads some more than its limit, because of those with equal times. */
#define ALARMS_SPARE 16
/* If so many alarms do not fill a page, the request reads all of them. */
#define ALARMS_PART_MAX 4096

#define YEAR_PARAMETER "year", API_TEXT, .description = "Only this year, as YYYY."
#define MONTH_PARAMETER "month", API_TEXT, .description = "Only this month, as YYYY-MM."
#define LIMIT_PARAMETER "limit", API_NUMBER, 1, 1000, 100, "The most rows to return."
#define AFTER_PARAMETER "after", API_TEXT, .description = "The value of next in the last response."

/* --- pages --- */

struct keyed_row {
	uint8_t key[KEY_BYTES];
	size_t index;
};

struct page {
	struct keyed_row *row; /* owned; the rows after the cursor */
	size_t count;
	uint8_t after[KEY_BYTES];
	bool has_more;
};

static int reject_cursor(struct api_call *call)
{
	return api_reject(call, 400, "after",
			  "after must be the value of next in the previous response.");
}

/* Call free(p->row) also after a failure. */
static int page_begin(struct page *p, struct api_call *call, size_t rows)
{
	const char *after = api_text(call, "after");
	*p = (struct page){ .row = calloc(rows + 1, sizeof *p->row) };
	if (after && hex_read(p->after, KEY_BYTES, after) < 0)
		return reject_cursor(call);
	return 0;
}

/* Rows are ordered by their rank. Their identity orders those of equal rank. */
static void page_offer(struct page *p, size_t index, int64_t rank, const char *identity)
{
	struct keyed_row *row = &p->row[p->count];
	struct hash hash;
	hash_bytes(identity, strlen(identity), &hash);
	put_u64(row->key, (uint64_t)rank ^ UINT64_C(1) << 63);
	memcpy(row->key + 8, hash.b, KEY_BYTES - 8);
	row->index = index;
	p->count += memcmp(row->key, p->after, KEY_BYTES) > 0;
}

static int64_t cursor_rank(const struct page *p)
{
	return (int64_t)(get_u64(p->after) ^ UINT64_C(1) << 63);
}

static int compare_keys(const void *a, const void *b)
{
	return memcmp(a, b, KEY_BYTES);
}

static void page_cut(struct page *p, const struct api_call *call)
{
	const unsigned limit = api_number(call, "limit");
	qsort(p->row, p->count, sizeof *p->row, compare_keys);
	p->has_more = p->count > limit;
	if (p->has_more)
		p->count = limit;
}

static json_t *next_json(const struct page *p)
{
	return p->has_more ? json_hex((struct span){ p->row[p->count - 1].key, KEY_BYTES })
			   : json_null();
}

/* Responds with a command's document, in which the list `name` is replaced with the page. */
static int respond_page(struct api_call *call, struct page *p, json_t *document, const char *name,
			struct fault *f)
{
	json_t *all = json_object_get(document, name), *rows = json_array();
	page_cut(p, call);
	for (size_t i = 0; i < p->count; i++)
		json_array_append(rows, json_array_get(all, p->row[i].index));
	json_object_set_new(document, name, rows);
	json_object_set_new(document, "next", next_json(p));
	return api_respond_json(call, 200, json_incref(document), f);
}

static bool may_read_names(const struct api_call *call)
{
	return call->token.scopes & TOKEN_NAMES;
}

/* --- devices --- */

/* An unknown name is refused like that of a person, so that the answer reveals no donor. */
static int check_donor(struct api_call *call)
{
	const char *name = api_text(call, "donor");
	struct donor donor;
	struct fault ignored;
	if (!name || may_read_names(call)
	    || (donor_find(call->context->home, name, &donor, &ignored) == 0 && *donor.number))
		return 0;
	return api_reject(call, 403, "donor",
			  "A donor without a SIRET, SIREN or RNA needs the scope names.");
}

static int respond_stock(struct api_call *call, const struct stock *s, struct fault *f)
{
	struct rows rows;
	rows_start(&rows, call->context, NULL);
	stock_say(&rows, s);
	json_t *devices = rows_json(&rows);
	json_t *next = s->rest.size ? json_hex((struct span){ s->rest.bytes, s->rest.size })
				    : json_null();
	return api_respond_json(
		call, 200,
		json_pack("{s:I, s:I, s:o, s:o, s:o, s:o*}", "held", (json_int_t)s->held, "found",
			  (json_int_t)s->found, "totals", stock_totals_json(s), "devices", devices,
			  "next", next, "workshops", stock_workshops_json(call->context, s)),
		f);
}

struct device_parameters {
	const struct api_call *call;
	struct period_options period;
};

static const char *parameter_value(const void *parameters, const struct stock_filter *filter)
{
	const struct device_parameters *p = parameters;
	if (filter->is_day && !filter->fact)
		return strcmp(filter->name, "to") == 0 ? p->period.to : p->period.from;
	const bool is_off = filter->kind == FILTER_BOOLEAN && !api_boolean(p->call, filter->name);
	return is_off ? NULL : api_text(p->call, filter->name);
}

static int read_filters(struct api_call *call, struct stock_filters *out, struct fault *f)
{
	struct device_parameters p = {
		.call = call,
		.period = { api_text(call, "year"), api_text(call, "month"), api_text(call, "from"),
			    api_text(call, "to") },
	};
	const char *refused = period_resolve(&p.period, f);
	if (refused)
		return api_reject(call, 400, refused, "%s", f->text);
	const struct stock_filter *bad = stock_filters_read(out, call->context->home,
							    parameter_value, &p, f);
	if (!bad)
		return 0;
	return f->code == FAULT_USAGE ? api_reject(call, 400, bad->name, "%s", f->text) : -1;
}

/* tracd cuts the pages of this list, and makes its cursors. */
static int handle_devices(struct api_call *call, struct fault *f)
{
	const char *after = api_text(call, "after");
	struct stock_filters filters = { 0 };
	struct stock_query q = {
		.filters = &filters.request,
		.area = filters.area,
		.most = api_number(call, "limit"),
		.codes = !may_read_names(call),
		.after.size = after ? strlen(after) / 2 : 0,
	};
	struct stock s;
	if (check_donor(call) < 0 || read_filters(call, &filters, f) < 0)
		return -1;
	/* The cursor of these orders would contain a name or another private text. */
	if (filters.request.order >= TRAC__DEVICE_ORDER__ORDER_SHELF)
		return api_reject(
			call, 400, "sort",
			"The API cannot sort by shelf or due date. Choose another order.");
	if (filters.request.view == TRAC__DEVICE_VIEW__VIEW_INCOMPLETE)
		return api_reject(
			call, 400, "step",
			"This list depends on private details of households. Use trac stock.");
	if (after
	    && (!q.after.size || q.after.size > sizeof q.after.bytes
		|| hex_read(q.after.bytes, q.after.size, after) < 0))
		return reject_cursor(call);
	int rc = stock_ask(&s, call->context->home, &q, f);
	if (rc == 0)
		rc = respond_stock(call, &s, f);
	else if (after && f->code == FAULT_INPUT)
		rc = reject_cursor(call);
	stock_clear(&s);
	return rc;
}

#define PARAMETER(name, option, letter, placeholder, kind, maximum, help, ...) \
	{ name, API_##kind, 1, maximum, 0, help },

static const struct api_parameter device_parameter[] = {
	STOCK_FILTERS(PARAMETER){ YEAR_PARAMETER },
	{ MONTH_PARAMETER },
	{ LIMIT_PARAMETER },
	{ AFTER_PARAMETER },
	{ 0 },
};

const struct api_route api_route_devices = {
	.method = "GET",
	.path = "/devices",
	.scope = TOKEN_READ,
	.parameter = device_parameter,
	.handle = handle_devices,
};

/* --- alarms --- */

static bool is_alarm_name(const char *name)
{
	return !strcmp(name, alarm_name(ALARM_LEFT)) || !strcmp(name, alarm_name(ALARM_MOVED))
	       || !strcmp(name, alarm_name(ALARM_REUSED));
}

static bool passes_filter(const struct api_call *call, const json_t *row, const char *key)
{
	const char *wanted = api_text(call, key);
	return !wanted || !strcmp(wanted, text_in(row, key));
}

/* Offers the alarms that pass the filters. Their times are whole seconds, so those of the second of
 * until_ms are left out: the list may lack others of that second. */
static void offer_alarms(struct page *p, const struct api_call *call, const json_t *all,
			 int64_t until_ms)
{
	const char *last_reference = "";
	unsigned number = 0;
	for (size_t i = 0; i < json_array_size(all); i++) {
		const json_t *row = json_array_get(all, i);
		const char *reference = text_in(row, "reference"), *medium = text_in(row, "medium");
		char identity[4 * TEXT_MAX];
		struct civil time;
		const int64_t time_ms = civil_parse(text_in(row, "time"), 0, &time) == 0
						? civil_to_ms(&time)
						: 0;
		/* One event can raise alarms for several disks, which may have no serial. */
		number = strcmp(reference, last_reference) != 0 ? 0 : number + 1;
		last_reference = reference;
		snprintf(identity, sizeof identity, "%s %s %u", reference, medium,
			 *medium ? 0 : number);
		if (time_ms + 1000 <= until_ms && passes_filter(call, row, "alarm")
		    && passes_filter(call, row, "author"))
			page_offer(p, i, time_ms, identity);
	}
}

/* Responds with a page of the `most` alarms after the cursor. Returns 1 if they do not fill it. */
static int try_alarms(struct api_call *call, int64_t from_ms, unsigned most, struct fault *f)
{
	struct page p = { 0 };
	int64_t until_ms;
	json_t *document = alarms_json_from(call->context, from_ms, most, &until_ms, f);
	const json_t *all = json_object_get(document, "alarms");
	int rc = document ? page_begin(&p, call, json_array_size(all)) : -1;
	if (rc == 0) {
		offer_alarms(&p, call, all, until_ms);
		const bool is_short = until_ms < INT64_MAX && p.count <= api_number(call, "limit");
		rc = is_short ? 1 : respond_page(call, &p, document, "alarms", f);
	}
	free(p.row);
	json_decref(document);
	return rc;
}

static int handle_alarms(struct api_call *call, struct fault *f)
{
	const char *kind = api_text(call, "alarm");
	struct page start;
	if (kind && !is_alarm_name(kind))
		return api_reject(call, 400, "alarm", "alarm must be left, moved or reused.");
	int rc = page_begin(&start, call, 0) == 0 ? 1 : -1;
	free(start.row);
	for (unsigned most = api_number(call, "limit") + ALARMS_SPARE; rc > 0; most *= 4)
		rc = try_alarms(call, cursor_rank(&start), most > ALARMS_PART_MAX ? 0 : most, f);
	return rc;
}

static const struct api_parameter alarm_parameter[] = {
	{ "alarm", API_TEXT, .description = "Only alarms of this kind: left, moved or reused." },
	{ "author", API_TEXT, .description = "Only alarms about events of this member." },
	{ LIMIT_PARAMETER },
	{ AFTER_PARAMETER },
	{ 0 },
};

const struct api_route api_route_alarms = {
	.method = "GET",
	.path = "/alarms",
	.scope = TOKEN_READ,
	.parameter = alarm_parameter,
	.handle = handle_alarms,
};

/* --- indicators --- */

static bool is_grouped_by(const struct indicator_table *t, Trac__GroupBy by)
{
	for (unsigned i = 0; i < t->asked.dimension_count; i++) {
		if (t->asked.dimension[i]->by == by)
			return true;
	}
	return false;
}

static bool is_private(const struct indicator_table *t, const char *id)
{
	const struct figure *g = figure_find(id);
	return g && figure_reveals_households(g, is_grouped_by(t, TRAC__GROUP_BY__BY_PARTY));
}

static int check_households(struct api_call *call, const struct indicator_table *t)
{
	const char *field = t->request.destination ? "destination" : NULL;
	if (is_grouped_by(t, TRAC__GROUP_BY__BY_PUBLIC)
	    || is_grouped_by(t, TRAC__GROUP_BY__BY_DESTINATION))
		field = "by";
	for (size_t i = 0; i < t->message.n_figure; i++) {
		if (is_private(t, t->message.figure[i]))
			field = "id";
	}
	if (!field || may_read_names(call))
		return 0;
	return api_reject(call, 403, field, "Indicators about households need the scope names.");
}

static void omit_households(const struct indicator_table *t, json_t *document)
{
	json_t *rows = json_object_get(document, "figures");
	for (size_t i = json_array_size(rows); i-- > 0;) {
		if (is_private(t, text_in(json_array_get(rows, i), "id")))
			json_array_remove(rows, i);
	}
}

/* Splits `ids`, which is NULL or a comma-separated list, in place. */
static json_t *query_indicators(struct api_call *call, char *ids, struct fault *f)
{
	char *names[FIGURES_MAX + 1];
	struct indicator_request q = {
		.home = call->context->home,
		.names = names,
		.year = api_text(call, "year"),
		.month = api_text(call, "month"),
		.from = api_text(call, "from"),
		.to = api_text(call, "to"),
		.region = api_text(call, "region"),
		.department = api_text(call, "department"),
		.origin = api_text(call, "origin"),
		.destination = api_text(call, "destination"),
		.member = api_text(call, "member"),
		.by = api_text(call, "by"),
	};
	struct indicator_table t;
	for (; ids; q.name_count++)
		names[q.name_count] = strsep(&ids, q.name_count < FIGURES_MAX ? "," : "");
	const bool is_valid = indicators_prepare(&t, &q, f) == 0 && check_households(call, &t) == 0;
	const int rc = is_valid ? indicators_query(&t, f) : -1;
	json_t *document = rc == 0 ? indicators_json(&t) : NULL;
	if (!may_read_names(call))
		omit_households(&t, document);
	const char *refused = t.asked.refused;
	if (refused)
		api_reject(call, 400, strcmp(refused, "names") ? refused : "id", "%s", f->text);
	else if (rc == 0 && !document)
		json_refuse(f);
	indicators_clear(&t);
	return document;
}

static int handle_indicators(struct api_call *call, struct fault *f)
{
	const char *id = api_text(call, "id");
	char *ids = id ? strdup(id) : NULL;
	struct page p;
	json_t *document = query_indicators(call, ids, f);
	free(ids);
	if (!document)
		return -1;
	const size_t count = json_array_size(json_object_get(document, "figures"));
	int rc = page_begin(&p, call, count);
	for (size_t i = 0; rc == 0 && i < count; i++)
		page_offer(&p, i, (int64_t)i, "");
	if (rc == 0)
		rc = respond_page(call, &p, document, "figures", f);
	free(p.row);
	json_decref(document);
	return rc;
}

static const struct api_parameter indicator_parameter[] = {
	{ "id", API_TEXT, .description = "Only these indicators, such as I01,I03." },
	{ YEAR_PARAMETER },
	{ MONTH_PARAMETER },
	{ "from", API_TEXT, .description = "The first month, as YYYY-MM, or a year." },
	{ "to", API_TEXT, .description = "The last month, as YYYY-MM, or a year." },
	{ "region", API_TEXT, .description = "Only workshops in this region, by name or code." },
	{ "department", API_TEXT,
	  .description = "Only workshops in these départements, such as 2A,2B." },
	{ "origin", API_TEXT, .description = "Only devices from this département." },
	{ "destination", API_TEXT, .description = "Only devices that went to this département." },
	{ "member", API_TEXT, .description = "Only what is attributed to this member." },
	{ "by", API_TEXT,
	  .description = "Up to three groupings, as for trac indicators --by: month,type." },
	{ LIMIT_PARAMETER },
	{ AFTER_PARAMETER },
	{ 0 },
};

const struct api_route api_route_indicators = {
	.method = "GET",
	.path = "/indicators",
	.scope = TOKEN_READ,
	.parameter = indicator_parameter,
	.handle = handle_indicators,
};
