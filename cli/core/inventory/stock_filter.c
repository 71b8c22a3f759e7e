/* Validates the filters of the device list, and turns them into a request to tracd. */
#include "cli/core/inventory/inventory.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/fields/period.h"
#include "cli/core/home/home.h"
#include "cli/core/indicators/indicators.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "proto/calendar/civil.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"

// clang-format off
const struct stock_choice stock_steps[] = {
	{ "here", NULL }, { "wipe", NULL }, { "work", NULL }, { "ready", NULL }, { "reserved", NULL },
	{ "lent", NULL }, { "left", NULL }, { "repair", NULL }, { "partner", NULL },
	{ "incomplete", NULL }, { 0 },
};
const struct stock_choice stock_orders[] = {
	{ "since", NULL }, { "date", NULL }, { "model", NULL }, { "serial", NULL }, { "memory", NULL },
	{ "disk", NULL }, { "step", NULL }, { "shelf", NULL }, { "due", NULL }, { 0 },
};
static const struct stock_choice disks[] = {
	{ "", NULL }, { "ssd", N_("SSD or flash") }, { "hdd", N_("Hard disk") },
	{ "none", N_("No disk") }, { 0 },
};
static const struct stock_choice ways[] = {
	{ "", NULL }, { "given", N_("Gift") }, { "sold", N_("Sale") }, { "lent", N_("Loan") },
	{ "recycled", N_("Recycling") }, { "other", N_("Other") }, { 0 },
};
// clang-format on

const struct stock_choice *stock_way(Trac__Way way)
{
	return way > 0 && way <= TRAC__WAY__WAY_OTHER ? &ways[way] : NULL;
}

bool stock_is_away(const Trac__StockRequest *q)
{
	return q->view == TRAC__DEVICE_VIEW__VIEW_LENT || q->view == TRAC__DEVICE_VIEW__VIEW_LEFT
	       || q->view == TRAC__DEVICE_VIEW__VIEW_PARTNER
	       || q->view == TRAC__DEVICE_VIEW__VIEW_INCOMPLETE;
}

static int read_stage(struct stock_filters *s, const char *text, struct fault *f)
{
	const int stage = stock_stage(text, f);
	s->request.has_state = true;
	s->request.state = (uint32_t)stage;
	return stage < 0 ? -1 : 0;
}

static void end_before(Trac__StockRequest *q, int64_t ms)
{
	if (!q->has_before_ms || ms < q->before_ms)
		q->before_ms = ms;
	q->has_before_ms = true;
}

static int read_older(struct stock_filters *s, const char *text, struct fault *f)
{
	(void)f;
	end_before(&s->request, clock_now_ms() - strtol(text, NULL, 10) * DAY_MS + 1);
	return 0;
}

/* Finds the midnight at the workshop at which the period of "from" begins, or that of "to" ends. */
static int read_midnight(const char *home, const char *option, const char *text, int64_t *out,
			 struct fault *f)
{
	char commune[COMMUNE_SIZE + 1];
	struct civil day;
	if (period_parse_limit(option, text, &day, f) < 0)
		return -1;
	const int64_t ms = civil_to_ms(&day) + (strcmp(option, "to") == 0 ? DAY_MS : 0);
	home_commune(home, commune);
	*out = ms - commune_zone(commune, ms, clock_zone(ms)) * INT64_C(60000);
	return 0;
}

static int read_from(struct stock_filters *s, const char *text, struct fault *f)
{
	s->request.has_from_ms = true;
	return read_midnight(s->home, "from", text, &s->request.from_ms, f);
}

static int read_to(struct stock_filters *s, const char *text, struct fault *f)
{
	int64_t end_ms = 0;
	if (read_midnight(s->home, "to", text, &end_ms, f) < 0)
		return -1;
	if (s->request.has_from_ms && end_ms <= s->request.from_ms)
		return fault_set(f, FAULT_USAGE,
				 "the last day is before the first day. Swap the two dates");
	end_before(&s->request, end_ms);
	return 0;
}

/* Events have a donor's number, one of its names, or its code in the address book. */
static int read_donor(struct stock_filters *s, const char *text, struct fault *f)
{
	Trac__StockRequest *q = &s->request;
	struct people book;
	if (donor_find(s->home, text, &s->donor, f) < 0
	    || donor_list_names(s->home, &s->donor, &s->names, f) < 0)
		return -1;
	q->donor = s->donor_text;
	q->donor[q->n_donor++] = (char *)text;
	if (*s->donor.number)
		q->donor[q->n_donor++] = s->donor.number;
	people_open(&book, s->home);
	for (unsigned i = 0; i < s->names.count; i++) {
		const struct people_row *one = people_find(&book, s->names.name[i]);
		q->donor[q->n_donor++] = s->names.name[i];
		if (!one || strcmp(one->code, PEOPLE_NOBODY) == 0)
			continue;
		snprintf(s->code[i], sizeof s->code[i], "%s", one->code);
		q->donor[q->n_donor++] = s->code[i];
	}
	people_close(&book);
	return 0;
}

static int read_department(struct stock_filters *s, const char *text, struct fault *f)
{
	if (!home_is_hub(s->home))
		return fault_set(f, FAULT_USAGE, "only a hub lists the stock of other workshops");
	return area_read(s->regions, text, s->area, f);
}

static int read_region(struct stock_filters *s, const char *text, struct fault *f)
{
	s->regions = text;
	return read_department(s, NULL, f);
}

#define ROW(parameter, option, letter, placeholder, kind, maximum, help, ...) \
	{ parameter, option, FILTER_##kind, maximum, __VA_ARGS__ },
const struct stock_filter stock_filter_table[] = { STOCK_FILTERS(ROW){ 0 } };

/* Returns the value of a word or a number, 1 for other texts, or -1. */
static int read_value(const struct stock_filter *filter, const char *text, struct fault *f)
{
	const unsigned long number = strtoul(text, NULL, 10);
	if (filter->kind == FILTER_NUMBER)
		return !text[strspn(text, "0123456789")] && number >= 1 && number <= filter->most
			       ? (int)number
			       : fault_set(f, FAULT_USAGE, "%s must be a number from 1 to %u",
					   filter->name, filter->most);
	if (strlen(text) > TEXT_MAX)
		return fault_set(f, FAULT_USAGE, "%s must have at most %d bytes", filter->name,
				 TEXT_MAX);
	for (int i = 0; filter->choice && filter->choice[i].word; i++) {
		if (*text && strcmp(filter->choice[i].word, text) == 0)
			return i;
	}
	const int value = filter->words ? word_value(filter->words, text) : filter->choice ? 0 : 1;
	return value > 0
		       ? value
		       : fault_set(
				 f, FAULT_USAGE,
				 "\"%s\" is not a valid value for %s. The valid values are in trac help stock",
				 text, filter->name);
}

static void set_field(Trac__StockRequest *q, const char *name, const char *text, int value)
{
	const ProtobufCFieldDescriptor *field =
		protobuf_c_message_descriptor_get_field_by_name(q->base.descriptor, name);
	const protobuf_c_boolean is_set = true;
	if (field->type == PROTOBUF_C_TYPE_STRING) {
		memcpy((char *)q + field->offset, (const void *)&text, sizeof text);
		return;
	}
	memcpy((char *)q + field->offset, &value, sizeof value);
	memcpy((char *)q + field->quantifier_offset, &is_set, sizeof is_set);
}

static int add_fact(struct stock_filters *s, const struct stock_filter *filter, const char *text,
		    struct fault *f)
{
	const size_t i = s->request.n_fact++;
	struct civil day;
	if (filter->words)
		text = word_of(filter->words, word_value(filter->words, text), false);
	if (filter->is_day) {
		if (period_parse_limit(filter->option, text, &day, f) < 0)
			return -1;
		text = date_text(civil_to_ms(&day), 0, false, s->day[i]);
	}
	trac__device_fact__init(&s->fact[i]);
	s->fact[i].name = (char *)filter->fact;
	s->fact[i].value = (char *)text;
	s->facts[i] = &s->fact[i];
	s->request.fact = s->facts;
	return 0;
}

const struct stock_filter *stock_filters_read(struct stock_filters *s, const char *home,
					      stock_value *value, const void *ctx, struct fault *f)
{
	Trac__StockRequest *q = &s->request;
	*s = (struct stock_filters){ .request = TRAC__STOCK_REQUEST__INIT, .home = home };
	for (const struct stock_filter *filter = stock_filter_table; filter->name; filter++) {
		const char *text = value(ctx, filter);
		const int number = text ? read_value(filter, text, f) : 0;
		if (number < 0 || (text && filter->read && filter->read(s, text, f) < 0))
			return filter;
		if (text && filter->fact && add_fact(s, filter, text, f) < 0)
			return filter;
		if (text && filter->field)
			set_field(q, filter->field, text, number);
	}
	if (q->way && !q->has_view)
		set_field(q, "view", NULL, TRAC__DEVICE_VIEW__VIEW_LEFT);
	if ((q->view == TRAC__DEVICE_VIEW__VIEW_LEFT
	     || q->view == TRAC__DEVICE_VIEW__VIEW_INCOMPLETE)
	    && !q->has_order)
		set_field(q, "descending", NULL, true);
	return NULL;
}
