/* Makes the tables and notes of a report from its indicators. */
#include <assert.h>
#include <ctype.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "cli/workshop/report/counts.h"
#include "cli/workshop/report/report.h"
#include "daemon/pages/communes.h"
#include "daemon/pages/html.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "proto/redaction/name.h"

#define SENTENCES_BYTES_MAX 8192
#define YEARS_SIZE 24
#define PRESCRIBERS_NAMED_MAX 20
/* The table also needs rows for the other places, the unknown place and the total. */
#define PLACES_NAMED_MAX 125

/* --- cells --- */

static void set_missing(struct report_cell *cell, const char *why)
{
	*cell = (struct report_cell){ .status = FIGURE_UNKNOWN };
	snprintf(cell->more, sizeof cell->more, "%s", why);
}

static void write_euros(uint64_t cents, bool french, char out[NUMBER_TEXT])
{
	char number[NUMBER_TEXT];
	snprintf(out, NUMBER_TEXT, "%.40s\u00a0€",
		 ratio_text(cents, 100, cents % 100 ? 2 : 0, french, number));
}

static void set_cell(const struct report *r, struct report_cell *cell, struct shown s)
{
	char hours[NUMBER_TEXT];
	if (s.status > FIGURE_AT_LEAST || (s.divided && !s.denominator)) {
		set_missing(cell, s.status == FIGURE_SECRET    ? _("secret")
				  : s.status == FIGURE_UNKNOWN ? _("not known")
							       : "");
		cell->status = s.status == FIGURE_SECRET ? FIGURE_SECRET : FIGURE_UNKNOWN;
		return;
	}
	*cell = (struct report_cell){ .status = s.status, .number = s.numerator - s.withdrawn };
	shown_at_most(&s, cell->at_most);
	s.status = FIGURE_EXACT;
	shown_plain(&s, cell->plain);
	if (s.unit == UNIT_DAYS && s.divided
	    && s.numerator % s.denominator == 0) { /* no decimal is needed */
		s.numerator /= s.denominator;
		s.denominator = 1;
	}
	if (s.unit == UNIT_EUROS)
		write_euros(cell->number, r->french, cell->text);
	else if (s.unit == UNIT_HOURS && s.numerator % 60 == 0)
		snprintf(cell->text, NUMBER_TEXT, "%.40s%s",
			 number_text(s.numerator / 60, r->french, hours), _(" h"));
	else if (s.unit == UNIT_SCORE)
		ratio_text(s.numerator, s.denominator, 1, r->french, cell->text);
	else
		shown_value(&s, r->french, cell->text);
}

static void set_more(struct report_cell *cell, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
static void set_more(struct report_cell *cell, const char *format, ...)
{
	va_list args;
	if (!*cell->text)
		return;
	va_start(args, format);
	vsnprintf(cell->more, sizeof cell->more, format, args);
	va_end(args);
}

/* Gives a part or a sum of counts its status. */
static struct shown partial(struct shown s, bool is_partial)
{
	const struct figure_doubts doubts = { .is_partial = is_partial || s.status != FIGURE_EXACT,
					      .withdrawn = s.withdrawn };
	s.status = figure_status_of(s.numerator, &doubts).status;
	s.width = 0;
	return s;
}

static struct shown euros(uint64_t cents)
{
	return (struct shown){ .unit = UNIT_EUROS, .numerator = cents };
}

/* --- rows --- */

static struct report_table *begin_table(struct report *r, unsigned which, const char *id,
					const char *title, const char *heading)
{
	struct report_table *t = &r->table[which];
	t->id = id;
	t->title = title;
	t->heading = heading;
	return t;
}

static void add_column(struct report_table *t, const char *id, const char *title)
{
	t->column[t->columns].id = id;
	snprintf(t->column[t->columns++].title, REPORT_LABEL_SIZE, "%s", title);
}

/* "2026" or "2025-2026". */
static const char *years_of(const struct report *r, unsigned period, char out[YEARS_SIZE])
{
	const unsigned first = r->scope.from / 12 - period, last = r->scope.to / 12 - period;
	if (first == last)
		snprintf(out, YEARS_SIZE, "%u", first);
	else
		snprintf(out, YEARS_SIZE, "%u-%u", first, last);
	return out;
}

static void add_period_columns(const struct report *r, struct report_table *t, bool has_earlier)
{
	char years[YEARS_SIZE];
	add_column(t, "period", years_of(r, NOW, years));
	if (has_earlier)
		add_column(t, "earlier", years_of(r, EARLIER, years));
}

static struct report_row *add_row(struct report_table *t, const char *id, const char *label,
				  enum unit unit)
{
	assert(t->rows < REPORT_ROWS_MAX);
	struct report_row *row = &t->row[t->rows++];
	snprintf(row->id, sizeof row->id, "%s", id);
	snprintf(row->label, sizeof row->label, "%s", label);
	row->label[0] = (char)toupper((unsigned char)row->label[0]);
	row->unit = unit;
	for (unsigned i = 0; i < REPORT_COLUMNS_MAX; i++)
		set_missing(&row->cell[i], "");
	return row;
}

/* --- the figures --- */

enum line {
	COLLECTED,
	REFURBISHED,
	GIVEN,
	LOW_INCOME,
	REQUESTS_MET,
	REQUESTS,
	WAIT,
	DELAY,
	TRAINED,
	HOURS,
	SATISFACTION,
	ANSWERS,
	SALES,
	SOLD,
	COSTS,
	WEIGHT,
	CARBON,
	SUBSIDIES,
	DISTRICTS,
	DISTRICTS_KNOWN,
	PRESCRIBERS,
	REUSE_RATE,
	RECYCLED,
	RECYCLED_WEIGHT,
	LINES
};

static const struct {
	const char *id, *label, *figure;
	const char *kind; /* the line has no number until this indicator has counted something */
	enum { VALUE, NUMERATOR, DENOMINATOR } part;
	bool is_detail;
} line[LINES] = {
	[COLLECTED] = { "collected", N_("Devices collected"), "I01", "I01", VALUE, false },
	[REFURBISHED] = { "refurbished", N_("Devices refurbished"), "I02", "I02", VALUE, false },
	[GIVEN] = { "given", N_("Devices handed over"), "I03t", "I03t", VALUE, false },
	[LOW_INCOME] = { "low_income", N_("To low-income households (FNE)"), "I03", "I03t", VALUE,
			 false },
	[REQUESTS_MET] = { "requests_met", N_("Requests met"), "I03n", "I03n", VALUE, false },
	[REQUESTS] = { "requests", N_("Requests received"), "I03r", "I03r", VALUE, true },
	[WAIT] = { "wait", N_("Median wait"), "I13", "I03t", VALUE, false },
	[DELAY] = { "delay", N_("Median time to hand-over"), "I13", "I03t", VALUE, false },
	[TRAINED] = { "trained", N_("People trained"), "I16", "I16", VALUE, false },
	[HOURS] = { "training_hours", N_("Hours of training"), "I16h", "I16", VALUE, true },
	[SATISFACTION] = { "satisfaction", N_("Satisfaction"), "I18", "I18", VALUE, false },
	[ANSWERS] = { "answers", N_("Answers about satisfaction"), "I18", "I18", DENOMINATOR,
		      true },
	[SALES] = { "sales", N_("Solidarity sales"), "I25", "I25", NUMERATOR, false },
	[SOLD] = { "sold", N_("Devices sold"), "I25", "I25", DENOMINATOR, true },
	[COSTS] = { "costs", N_("Costs before tax"), "I30", "I30", VALUE, false },
	[WEIGHT] = { "weight", N_("Weight reused"), "I31", "I03t", VALUE, false },
	[CARBON] = { "co2e", N_("CO2e avoided"), "I20", "I03t", VALUE, false },
	[SUBSIDIES] = { "subsidies", N_("Subsidies"), "I12s", "I12s", VALUE, false },
	[DISTRICTS] = { "priority_districts", N_("In priority districts"), "I03q", "I03q",
			NUMERATOR, false },
	[DISTRICTS_KNOWN] = { "districts_known", N_("Hand-overs with a known district"), "I03q",
			      "I03q", DENOMINATOR, true },
	[PRESCRIBERS] = { "prescribers", N_("Active prescribers"), "I24p", "I24p", VALUE, false },
	[REUSE_RATE] = { "reuse_rate", N_("Reuse rate (flow)"), "I06", "I02", VALUE, false },
	[RECYCLED] = { "recycled", N_("Devices recycled"), "I21", "I21", VALUE, false },
	[RECYCLED_WEIGHT] = { "recycled_weight", N_("Weight recycled"), "I21k", "I21k", VALUE,
			      false },
};

/* One of the two sums of a ratio. Unlike the ratio, it is a lower bound while data is missing. */
static struct shown part_of(const Trac__Reply *total, enum line which)
{
	const struct shown ratio = counts_find(total, line[which].figure, "");
	const bool is_numerator = line[which].part == NUMERATOR;
	const bool is_awaited = ratio.status != FIGURE_EXACT;
	const enum unit unit = is_numerator && ratio.unit == UNIT_EUROS ? UNIT_EUROS : UNIT_COUNT;
	const uint64_t number = is_numerator ? ratio.numerator : ratio.denominator;
	const uint64_t withdrawn = total->indicators->all_withdrawn;
	const struct shown sum = {
		.unit = unit,
		.numerator = number,
		.withdrawn = !is_awaited || unit == UNIT_EUROS ? 0
			     : withdrawn < number              ? withdrawn
							       : number,
	};
	return partial(sum,
		       is_awaited || total->indicators->any_silent || total->indicators->large);
}

static uint64_t sum_of(const Trac__Reply *total, const char *id)
{
	return counts_find(total, id, "").numerator;
}

static struct shown value_of(const struct report *r, const struct report_counts *n, enum line which,
			     unsigned period)
{
	const Trac__Reply *total = n->total[period];
	const struct board_waits *waits = &n->households.waits[period];
	if (which == WAIT)
		return (struct shown){ .unit = UNIT_DAYS,
				       .numerator = waits->median_days,
				       .divided = true,
				       .denominator = waits->met > 0 };
	/* No publication has the districts of households. */
	if ((which == DISTRICTS || which == DISTRICTS_KNOWN) && n->published)
		return (struct shown){ .status = FIGURE_SECRET };
	if (line[which].part != VALUE)
		return part_of(total, which);
	if (which == LOW_INCOME && n->published)
		return counts_published(n, &r->scope, r->scope.from - 12 * period,
					r->scope.to - 12 * period, NULL);
	return counts_find(total, line[which].figure, "");
}

static void explain_figures(struct report_row *row, unsigned i)
{
	const struct report_cell *requests = &row[REQUESTS].cell[i], *sold = &row[SOLD].cell[i];
	const struct report_cell *answers = &row[ANSWERS].cell[i], *hours = &row[HOURS].cell[i];
	if (requests->status == FIGURE_EXACT && requests->number > 0)
		set_more(&row[REQUESTS_MET].cell[i], _("new requests: %s"), requests->text);
	if (hours->number)
		set_more(&row[TRAINED].cell[i], _("in %s"), hours->text);
	set_more(&row[SATISFACTION].cell[i],
		 dngettext("trac", "out of 5 (%s answer)", "out of 5 (%s answers)",
			   answers->number),
		 answers->text);
	if (row[SALES].cell[i].status == FIGURE_UNKNOWN)
		set_more(&row[SALES].cell[i], "%s", _("as reported, before later changes"));
	else if (sold->number)
		set_more(&row[SALES].cell[i],
			 dngettext("trac", "for %s device", "for %s devices", sold->number),
			 sold->text);
	set_more(&row[CARBON].cell[i], "%s", _("(estimate)"));
	if (row[DISTRICTS_KNOWN].cell[i].number)
		set_more(&row[DISTRICTS].cell[i], _("out of %s with a known district"),
			 row[DISTRICTS_KNOWN].cell[i].text);
}

static void add_figures(struct report *r, const struct report_counts *n)
{
	struct report_table *t = begin_table(r, REPORT_FIGURES, "figures", _("Service and impact"),
					     _("Indicator"));
	add_period_columns(r, t, r->is_compared);
	for (unsigned i = 0; i < LINES; i++)
		add_row(t, line[i].id, _(line[i].label), UNIT_COUNT)->is_detail = line[i].is_detail;
	for (unsigned i = 0; i < LINES * t->columns; i++) {
		const unsigned which = i % LINES, period = i / LINES;
		struct report_row *row = &t->row[which];
		if (!n->total[period]) {
			set_missing(&row->cell[period], _("not known"));
			continue;
		}
		const struct shown s = value_of(r, n, which, period);
		row->unit = s.unit;
		if (counts_have_begun(n, line[which].kind, r->scope.to - 12 * period))
			set_cell(r, &row->cell[period], s);
		/* The price of a sale that has changed since its total is not known. */
		if (which == SALES && s.status != FIGURE_EXACT
		    && n->total[period]->indicators->all_withdrawn)
			row->cell[period].status = FIGURE_UNKNOWN;
	}
	t->hidden_columns = r->is_compared && !n->total[EARLIER];
	t->columns -= t->hidden_columns;
	for (unsigned period = NOW; period < t->columns; period++)
		explain_figures(t->row, period);
	for (unsigned i = SUBSIDIES; i <= PRESCRIBERS; i++)
		t->row[i].is_detail |= !*t->row[i].cell[NOW].text;
	/* A funder's agreement is with a workshop, so a hub shows the demand instead. */
	t->row[REQUESTS_MET].is_detail = r->is_hub;
	t->row[REQUESTS].is_detail = !r->is_hub;
	/* Without requests, the report shows the time that a device spends at the workshop. */
	t->row[DELAY].is_detail = *t->row[WAIT].cell[NOW].text;
	t->row[WAIT].is_detail = !t->row[DELAY].is_detail;
}

/* --- the stock --- */

static const struct {
	const char *id, *figure, *party, *label;
} movement[] = {
	{ "in_collected", "I32", PARTY_DONOR, N_("Devices collected") },
	{ "in_workshop", "I32", PARTY_WORKSHOP, N_("Received from another workshop") },
	{ "in_returned", "I32", PARTY_RETURN, N_("Returned to the workshop") },
	{ "in_unrecorded", "I32", PARTY_OTHER, N_("Without a recorded arrival") },
	{ "out_final_user", "I33", PARTY_USER, N_("Left for a final user") },
	{ "out_organisation", "I33", PARTY_ORGANISATION,
	  N_("Left for a partner or a public body") },
	{ "out_owner", "I33", PARTY_OWNER, N_("Handed back after a repair") },
	{ "out_cancelled", "I33", PARTY_CANCELLED, N_("Delivered by mistake, or refunded") },
	{ "out_workshop", "I33", PARTY_WORKSHOP, N_("Sent to another workshop") },
	{ "out_recycling", "I33", PARTY_WASTE, N_("Left for recycling") },
	{ "out_parts", "I33", PARTY_PARTS, N_("Dismantled for parts") },
	{ "out_donor", "I33", PARTY_DONOR, N_("Given back to the donor") },
	{ "out_lost", "I33", PARTY_LOST, N_("Reported lost or stolen") },
	{ "out_unrecorded", "I33", PARTY_OTHER, N_("Without a recorded departure") },
};

static void add_stock_level(struct report *r, const struct report_counts *n, const char *id,
			    const char *label, unsigned month)
{
	struct report_table *t = &r->table[REPORT_STOCK];
	struct report_row *row = add_row(t, id, label, UNIT_COUNT);
	for (unsigned i = NOW; i < t->columns; i++)
		set_cell(r, &row->cell[i], counts_stock(n, i, month - 12 * i));
}

static void add_stock(struct report *r, const struct report_counts *n)
{
	struct report_table *t = begin_table(r, REPORT_STOCK, "stock", _("Stock and movements"),
					     _("Devices"));
	char label[REPORT_LABEL_SIZE];
	add_period_columns(r, t, n->total[EARLIER]);
	if (!counts_have_begun(n, "I32", r->scope.to))
		return;
	t->note = _(
		"This table counts each arrival and each departure. A device that is lent twice "
		"leaves twice, but counts once among the devices handed over. A device that "
		"goes through a partner leaves when the partner takes it.");
	add_stock_level(r, n, "start", _("Stock at the start"), r->scope.from - 1);
	for (size_t k = 0; k < sizeof movement / sizeof *movement; k++) {
		const char *sign = strcmp(movement[k].figure, "I32") == 0 ? "+" : "−";
		snprintf(label, sizeof label, "%s %s", sign, _(movement[k].label));
		struct report_row *row = add_row(t, movement[k].id, label, UNIT_COUNT);
		for (unsigned i = NOW; i < t->columns; i++)
			set_cell(r, &row->cell[i],
				 counts_find(n->movements[i], movement[k].figure,
					     movement[k].party));
		row->is_detail = !row->cell[NOW].number && !row->cell[EARLIER].number;
	}
	add_stock_level(r, n, "end", _("Stock at the end"), r->scope.to);
	t->row[t->rows - 1].is_total = true;
}

/* --- costs --- */

static void add_cost_row(struct report *r, const struct report_counts *n, unsigned period,
			 const char *group, const char *id, const char *label)
{
	const Trac__Reply *reply = *group ? n->costs : n->total[period];
	const struct shown s[] = {
		counts_find(reply, "I30", group),
		counts_find(reply, "I30t", group),
	};
	if (!s[0].numerator && !s[1].numerator)
		return;
	struct report_row *row = add_row(&r->table[REPORT_COSTS], id, label, UNIT_EUROS);
	row->is_total = !strcmp(id, "total");
	for (unsigned i = 0; i < 2; i++) {
		if (s[i].numerator)
			set_cell(r, &row->cell[i], s[i]);
	}
}

static void add_costs(struct report *r, const struct report_counts *n)
{
	const ProtobufCEnumDescriptor *items = &trac__cost_item__descriptor;
	struct report_table *t = begin_table(r, REPORT_COSTS, "costs", _("Costs"), _("Cost item"));
	char years[YEARS_SIZE], label[REPORT_LABEL_SIZE];
	add_column(t, "before_tax", _("Before tax"));
	add_column(t, "with_tax", _("With tax"));
	for (int i = 1; word_of(items, i, false); i++)
		add_cost_row(r, n, NOW, word_of(items, i, false), word_of(items, i, false),
			     word_label(items, i, r->french));
	add_cost_row(r, n, NOW, "", "total", _("Total"));
	snprintf(label, sizeof label, _("Total in %s"), years_of(r, EARLIER, years));
	add_cost_row(r, n, EARLIER, "", "earlier_total", label);
}

static void add_sentence(struct buffer *to, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
static void add_sentence(struct buffer *to, const char *format, ...)
{
	char text[1024];
	va_list args;
	va_start(args, format);
	vsnprintf(text, sizeof text, format, args);
	va_end(args);
	write_bytes(to, text, strlen(text) + 1);
}

static void add_settlements(struct report *r, const struct report_counts *n,
			    const struct budget *budget, bool has_earlier)
{
	enum { BUDGET, COVERED, ADVANCE, BALANCE, OVERPAID };
	struct report_table *t = &r->table[REPORT_BALANCE];
	char advance[REPORT_LABEL_SIZE];
	bool is_overpaid[PERIODS] = { false };
	snprintf(advance, sizeof advance, _("Advance of %u %%"), budget->advance_percent);
	if (has_earlier && budget[EARLIER].advance_percent != budget->advance_percent)
		snprintf(advance, sizeof advance, "%s", _("Advance"));
	t->heading = budget->has_tax ? _("With tax") : _("Before tax");
	add_period_columns(r, t, has_earlier);
	add_row(t, "budget", _("Annual budget"), UNIT_EUROS);
	add_row(t, "covered", _("Eligible costs"), UNIT_EUROS);
	add_row(t, "advance", advance, UNIT_EUROS);
	add_row(t, "balance", _("Estimated balance"), UNIT_EUROS)->is_total = true;
	add_row(t, "overpaid", _("Overpayment"), UNIT_EUROS)->is_total = true;
	for (unsigned i = NOW; i < t->columns; i++) {
		const uint64_t costs = sum_of(n->total[i], budget->has_tax ? "I30t" : "I30");
		const struct settlement s = budget_settle(&budget[i], costs);
		set_cell(r, &t->row[BUDGET].cell[i], euros(budget[i].cents));
		set_cell(r, &t->row[ADVANCE].cell[i], euros(s.advance));
		if (!costs)
			continue;
		is_overpaid[i] = s.overpaid > 0;
		set_cell(r, &t->row[COVERED].cell[i], euros(s.covered));
		set_cell(r, &t->row[s.overpaid ? OVERPAID : BALANCE].cell[i],
			 euros(s.overpaid + s.balance));
	}
	if (is_overpaid[NOW] && !*t->row[BALANCE].cell[EARLIER].text)
		t->row[BALANCE] = t->row[--t->rows];
	else if (!is_overpaid[NOW] && !is_overpaid[EARLIER])
		t->rows--;
}

static int add_balance(struct report *r, const struct report_counts *n, const char *home,
		       struct fault *f)
{
	const struct report_scope *s = &r->scope;
	struct budget budget[PERIODS] = { { 0 } };
	char amount[NUMBER_TEXT];
	begin_table(r, REPORT_BALANCE, "balance", _("Advance and balance"), "")->note = _(
		"The balance is the costs, up to the budget, minus the advance. Sales are not "
		"deducted. The funder decides the final amount.");
	for (unsigned i = NOW; i < PERIODS && *s->agreement; i++) {
		if (agreement_budget(home, s->agreement, s->to / 12 - i, &budget[i], f) < 0)
			return -1;
	}
	const bool is_annual = s->from == s->to / 12 * 12;
	if (budget->cents && !is_annual)
		add_sentence(
			&r->method, "%s",
			_("The budget is annual, so the balance is shown only for a period that "
			  "runs from January to a month of the same year."));
	else if (budget->cents)
		add_settlements(r, n, budget,
				n->total[EARLIER] && budget[EARLIER].cents
					&& budget[EARLIER].has_tax == budget->has_tax);
	const uint64_t other = sum_of(n->total[NOW], budget->has_tax ? "I30" : "I30t");
	write_euros(other, r->french, amount);
	if (other && budget->cents && is_annual)
		add_sentence(&r->gaps,
			     budget->has_tax
				     ? _("Costs of %s were recorded before tax. They are not "
					 "converted, and are not in the balance.")
				     : _("Costs of %s were recorded with tax. They are not "
					 "converted, and are not in the balance."),
			     amount);
	return 0;
}

/* --- months and places --- */

static void add_given_columns(const struct report *r, struct report_table *t)
{
	char years[YEARS_SIZE], title[REPORT_LABEL_SIZE];
	add_column(t, "given", _("Handed over"));
	add_column(t, "low_income", _("Low income"));
	snprintf(title, sizeof title, _("Handed over in %s"), years_of(r, EARLIER, years));
	if (r->is_compared)
		add_column(t, "given_earlier", title);
}

static void add_months(struct report *r, const struct report_counts *n)
{
	const struct page names = { .french = r->french };
	struct report_table *t = begin_table(r, REPORT_MONTHS, "months",
					     _("Devices handed over by month"), _("Month"));
	char id[MONTH_SIZE], label[NUMBER_ROOM];
	add_given_columns(r, t);
	if (!counts_have_begun(n, "I03t", r->scope.to))
		return;
	for (unsigned month = r->scope.from; month <= r->scope.to; month++) {
		month_name(month, id);
		struct report_row *row = add_row(t, id, html_month(&names, month, label),
						 UNIT_COUNT);
		if (month > report_this_month() || !counts_have_begun(n, NULL, month))
			continue;
		set_cell(r, &row->cell[REPORT_GIVEN], counts_find(n->months, "I03t", id));
		set_cell(r, &row->cell[REPORT_LOW_INCOME],
			 n->published ? counts_published(n, &r->scope, month, month, NULL)
				      : counts_find(n->months, "I03", id));
		month_name(month - 12, id);
		if (counts_have_begun(n, NULL, month - 12))
			set_cell(r, &row->cell[REPORT_GIVEN_EARLIER],
				 counts_find(n->months, "I03t", id));
	}
}

struct place {
	const char *code; /* "": not recorded */
	struct shown of[REPORT_COLUMNS_MAX];
};

/* The largest first, and the unknown place last. */
static int compare_places(const void *left, const void *right)
{
	const struct place *a = left, *b = right;
	if (!*a->code || !*b->code)
		return !*a->code - !*b->code;
	if (a->of->numerator != b->of->numerator)
		return a->of->numerator < b->of->numerator ? 1 : -1;
	return strcmp(a->code, b->code);
}

/* A hub's answer omits a département that no total names. Any hand-over whose destination it does
 * not know may have gone there. */
static struct shown count_in_place(const struct report *r, const Trac__Reply *places,
				   const char *id, const char *code)
{
	struct shown s = counts_find(places, id, code);
	if (r->is_hub && *code && !*s.group && s.status == FIGURE_EXACT)
		s.width = counts_find(places, "I03t", "").numerator;
	s.status = s.width ? FIGURE_AT_LEAST : s.status;
	return s;
}

static bool has_place(const Trac__Reply *places, const char *code)
{
	const struct shown s = counts_find(places, "I03t", code);
	return s.numerator || s.width;
}

/* The places of both periods, so that each column adds up to its total. */
static unsigned find_places(const struct report *r, const struct report_counts *n,
			    struct place out[PUBLISH_PLACES_MAX])
{
	unsigned count = 0;
	for (unsigned period = NOW; period < PERIODS && n->places[period]; period++) {
		const Trac__IndicatorReply *reply = n->places[period]->indicators;
		for (size_t i = 0; i < reply->n_figure && count < PUBLISH_PLACES_MAX; i++) {
			const struct shown s = shown_row(reply, i);
			if (strcmp(s.id, "I03t") != 0 || !(s.numerator || s.width)
			    || (period && has_place(n->places[NOW], s.group)))
				continue;
			struct place *p = &out[count++];
			p->code = s.group;
			p->of[REPORT_GIVEN] = count_in_place(r, n->places[NOW], "I03t", s.group);
			p->of[REPORT_GIVEN_EARLIER] = count_in_place(r, n->places[EARLIER], "I03t",
								     s.group);
			const bool is_listed = has_place(n->places[NOW], s.group);
			p->of[REPORT_LOW_INCOME] =
				n->published ? counts_published(n, &r->scope, r->scope.from,
								r->scope.to, s.group)
				: is_listed  ? counts_find(n->places[NOW], "I03", s.group)
					     : p->of[REPORT_GIVEN];
		}
	}
	qsort(out, count, sizeof *out, compare_places);
	return count;
}

static bool is_safe(const struct report *r, const struct place *p)
{
	return r->threshold < 2
	       || household_is_safe((int64_t)p->of[REPORT_GIVEN].numerator,
				    (int64_t)p->of[REPORT_LOW_INCOME].numerator, r->threshold);
}

static void merge_place(struct place *others, struct place *p)
{
	for (unsigned i = 0; i < REPORT_COLUMNS_MAX; i++)
		shown_add(&others->of[i], &p->of[i]);
	others->code = "others";
	p->code = NULL;
}

/* Merges the places that could identify a household, and then the smallest ones until their sum
 * is safe too. A merged place has no code. */
static struct place merge_places(const struct report *r, struct place *place, unsigned count)
{
	struct place others = { .code = NULL };
	for (unsigned i = 0; i < count; i++) {
		if (*place[i].code && (!is_safe(r, &place[i]) || i >= PLACES_NAMED_MAX))
			merge_place(&others, &place[i]);
	}
	for (unsigned i = count; i-- > 0 && others.of->numerator && !is_safe(r, &others);) {
		if (place[i].code && *place[i].code)
			merge_place(&others, &place[i]);
	}
	return others;
}

static void add_place(struct report *r, const struct place *p, const char *label)
{
	struct report_row *row = add_row(&r->table[REPORT_PLACES], p->code, label, UNIT_COUNT);
	for (unsigned i = 0; i < REPORT_COLUMNS_MAX; i++)
		set_cell(r, &row->cell[i], p->of[i]);
}

/* The last place has the hand-overs without a commune, if there are any. */
static unsigned find_communes(const struct report_counts *n, struct place *out)
{
	const struct report_households *h = &n->households;
	struct place rest = { .code = "" };
	uint64_t unknown_income = sum_of(n->total[NOW], "I03xp");
	rest.of[REPORT_GIVEN] = counts_find(n->total[NOW], "I03t", "");
	rest.of[REPORT_LOW_INCOME] = counts_find(n->total[NOW], "I03", "");
	/* A recipient without a recorded situation affects only their own commune. */
	rest.of[REPORT_LOW_INCOME].status = rest.of[REPORT_GIVEN].status;
	rest.of[REPORT_LOW_INCOME].width = 0;
	rest.of[REPORT_GIVEN_EARLIER] = counts_find(n->total[EARLIER], "I03t", "");
	for (unsigned i = 0; i < h->count; i++) {
		const struct report_commune *c = &h->commune[i];
		const uint64_t number[] = { [REPORT_GIVEN] = c->given[NOW],
					    [REPORT_LOW_INCOME] = c->low_income,
					    [REPORT_GIVEN_EARLIER] = c->given[EARLIER] };
		out[i] = rest;
		out[i].code = c->code;
		for (unsigned k = 0; k < REPORT_COLUMNS_MAX; k++) {
			uint64_t *left = &rest.of[k].numerator;
			out[i].of[k].numerator = number[k];
			*left -= number[k] < *left ? number[k] : *left;
		}
		out[i].of[REPORT_LOW_INCOME] = partial(out[i].of[REPORT_LOW_INCOME],
						       c->unknown_income > 0);
		unknown_income -= c->unknown_income;
	}
	rest.of[REPORT_LOW_INCOME] = partial(rest.of[REPORT_LOW_INCOME], unknown_income > 0);
	out[h->count] = rest;
	const unsigned count = h->count
			       + (rest.of[REPORT_GIVEN].numerator
				  || rest.of[REPORT_GIVEN_EARLIER].numerator);
	qsort(out, count, sizeof *out, compare_places);
	return count;
}

static const char *name_place(const char *code, bool is_commune, char out[COMMUNE_TITLE_SIZE])
{
	if (!is_commune)
		return department_name(code);
	return *commune_title(code, out) ? out : code;
}

static void add_place_rows(struct report *r, struct place *place, unsigned count, bool are_communes)
{
	const struct report_row *figure = r->table[REPORT_FIGURES].row;
	struct report_table *t = &r->table[REPORT_PLACES];
	struct place others = { .code = NULL };
	char name[COMMUNE_TITLE_SIZE];
	if (!r->is_hub)
		others = merge_places(r, place, count);
	for (unsigned i = 0; i < count; i++) {
		if (place[i].code && *place[i].code)
			add_place(r, &place[i], name_place(place[i].code, are_communes, name));
	}
	if (t->rows == 0)
		return;
	if (others.code) {
		add_place(r, &others, are_communes ? _("Other communes") : _("Other départements"));
		t->note =
			are_communes
				? _("Communes whose numbers could identify a household are grouped.")
				: _("Départements whose numbers could identify a household are "
				    "grouped.");
	}
	if (place[count - 1].code && !*place[count - 1].code)
		add_place(r, &place[count - 1], _("Not recorded"));
	struct report_row *total = add_row(t, "total", _("Total"), UNIT_COUNT);
	total->is_total = true;
	total->cell[REPORT_GIVEN] = figure[GIVEN].cell[NOW];
	total->cell[REPORT_LOW_INCOME] = figure[LOW_INCOME].cell[NOW];
	total->cell[REPORT_GIVEN_EARLIER] = figure[GIVEN].cell[EARLIER];
}

/* A report has only one table of places, because the difference between two could identify a
 * household. It lists départements if no commune is large enough to be named. */
static void add_places(struct report *r, const struct report_counts *n)
{
	struct place *place = calloc(n->households.count + PUBLISH_PLACES_MAX, sizeof *place);
	struct report_table *t = begin_table(r, REPORT_PLACES, "communes",
					     _("By recipient's commune"), _("Commune"));
	add_given_columns(r, t);
	add_place_rows(r, place, find_communes(n, place), true);
	if (t->rows == 0) {
		begin_table(r, REPORT_PLACES, "departments", _("By recipient's département"),
			    _("Département"));
		add_place_rows(r, place, find_places(r, n, place), false);
	}
	free(place);
}

/* --- prescribers --- */

/* The form asks for a structure, but a social worker's name may have been typed. */
static bool has_courtesy_title(const char *name)
{
	char all[NAME_FOLDED_SIZE], rest[NAME_FOLDED_SIZE];
	name_fold(name, all);
	name_fold_without(name, NAME_TITLES, rest);
	return strcmp(all, rest) != 0;
}

static void add_prescriber(struct report *r, const char *id, const char *label, unsigned met)
{
	if (met)
		set_cell(r, add_row(&r->table[REPORT_PRESCRIBERS], id, label, UNIT_COUNT)->cell,
			 (struct shown){ .unit = UNIT_COUNT, .numerator = met });
}

static void add_prescribers(struct report *r, const struct report_households *h)
{
	struct report_table *t = begin_table(r, REPORT_PRESCRIBERS, "prescribers",
					     _("By prescriber"), _("Prescriber"));
	unsigned others = 0, unknown = 0;
	char id[NUMBER_TEXT];
	t->has_names = true;
	add_column(t, "requests_met", _("Requests met"));
	for (const struct report_prescriber *p = h->prescriber;
	     p < h->prescriber + h->prescriber_count; p++) {
		snprintf(id, sizeof id, "%u", t->rows + 1);
		if (!*p->name)
			unknown += p->met;
		else if (t->rows == PRESCRIBERS_NAMED_MAX || has_courtesy_title(p->name)
			 || strlen(p->name) >= REPORT_LABEL_SIZE)
			others += p->met;
		else
			add_prescriber(r, id, p->name, p->met);
	}
	if (t->rows == 0)
		return;
	add_prescriber(r, "others", _("Other prescribers"), others);
	add_prescriber(r, "", _("Not recorded"), unknown);
}

/* --- workshops --- */

static void add_workshops(struct report *r, const struct report_counts *n)
{
	const Trac__Reply *now = n->workshops[NOW];
	struct report_table *t = begin_table(r, REPORT_WORKSHOPS, "workshops", _("By workshop"),
					     _("Workshop"));
	if (!r->confidential)
		return;
	t->has_names = true;
	add_given_columns(r, t);
	for (size_t i = 0; i < now->indicators->n_figure && t->rows < REPORT_ROWS_MAX; i++) {
		const char *member = now->indicators->figure[i]->group;
		unsigned at = 0;
		while (member && at < t->rows && strcmp(t->row[at].id, member) != 0)
			at++;
		if (!member || at < t->rows)
			continue;
		struct report_row *row = add_row(t, member, member, UNIT_COUNT);
		row->label[0] = *member; /* A member's name has no capital. */
		set_cell(r, &row->cell[REPORT_GIVEN], counts_find(now, "I03t", member));
		set_cell(r, &row->cell[REPORT_LOW_INCOME], counts_find(now, "I03", member));
		set_cell(r, &row->cell[REPORT_GIVEN_EARLIER],
			 counts_find(n->workshops[EARLIER], "I03t", member));
	}
}

/* --- notes --- */

static void add_coverage_gaps(struct report *r, const struct report_counts *n)
{
	static const char *const sum[][2] = {
		{ "I30", N_("Workshops that have recorded costs before tax: %u of %u.") },
		{ "I30t", N_("Workshops that have recorded costs with tax: %u of %u.") },
		{ "I12s", N_("Workshops that have recorded subsidies: %u of %u.") },
		{ "I16", N_("Workshops that have recorded training: %u of %u.") },
	};
	for (size_t i = 0; i < sizeof sum / sizeof *sum; i++) {
		const struct workshop_coverage c = counts_coverage(n, NOW, sum[i][0]);
		if (c.reporting > 0 && c.reporting < c.active)
			add_sentence(&r->gaps, _(sum[i][1]), c.reporting, c.active);
	}
}

static void add_gaps(struct report *r, const struct report_counts *n)
{
	const Trac__IndicatorReply *reply = n->total[NOW]->indicators;
	const uint64_t unsaid = sum_of(n->total[NOW], "I03xp");
	char number[NUMBER_TEXT];
	if (reply->any_silent)
		add_sentence(&r->gaps, "%s",
			     _("A workshop has recorded nothing for over 31 days, or some of its "
			       "records are in doubt, so the sums are minimums."));
	if (reply->large)
		add_sentence(&r->gaps, _("Devices that have too many events to be counted: %s."),
			     number_text(reply->large, r->french, number));
	add_coverage_gaps(r, n);
	if (reply->all_unattributed)
		add_sentence(&r->gaps, _("Hand-overs that await a workshop's totals: %s."),
			     number_text(reply->all_unattributed, r->french, number));
	else if (unsaid && !n->published)
		add_sentence(&r->gaps, _("Hand-overs that lack a detail which I03 needs: %s."),
			     number_text(unsaid, r->french, number));
	if (reply->all_withdrawn)
		add_sentence(&r->gaps,
			     _("Hand-overs that have changed since they were reported: %s."),
			     number_text(reply->all_withdrawn, r->french, number));
	if (reply->declared && !n->published)
		add_sentence(
			&r->gaps,
			_("Low-income households declared by the authority, for workshops that "
			  "have left: %s."),
			number_text(reply->declared, r->french, number));
}

static void add_method(struct report *r, const struct report_counts *n)
{
	const uint64_t given = sum_of(n->total[NOW], "I03t");
	char all[NUMBER_TEXT], a[NUMBER_TEXT], b[NUMBER_TEXT], covered[NUMBER_TEXT];
	number_text(given, r->french, all);
	if (r->scope.to >= report_this_month())
		add_sentence(&r->method, "%s", _("The period is not over yet."));
	add_sentence(&r->method, "%s",
		     _("A device counts as handed over when it reaches its final user, not while a "
		       "partner holds it. The time to hand-over runs from its collection."));
	add_sentence(
		&r->method, "%s",
		_("The reuse rate is the devices refurbished divided by the devices collected in "
		  "the period, so it can exceed 100%. The weight recycled includes waste in bulk, "
		  "and omits what was not weighed."));
	if (n->households.waits[NOW].met)
		add_sentence(
			&r->method,
			_("The wait runs from a request to the day on which the household gets "
			  "its device. Requests covered: %s."),
			number_text(n->households.waits[NOW].met, r->french, a));
	if (n->published)
		add_sentence(
			&r->method, "%s",
			_("The numbers of low-income households are those of the hub's open data. "
			  "They are rounded down, and exist only for years that have ended."));
	else if (r->is_hub)
		add_sentence(
			&r->method, "%s",
			_("A workshop sends its months of fewer than ten hand-overs as one total "
			  "for the year. Their low-income counts are therefore lower bounds, and "
			  "may add up to less than the year."));
	if (given)
		add_sentence(
			&r->method, "%s",
			_("A recipient whose département was not recorded normally counts in the "
			  "workshop's département."));
	if (given)
		add_sentence(&r->method, _("Devices handed over whose weight is known: %s of %s."),
			     number_text(sum_of(n->total[NOW], "I31c"), r->french, a), all);
	const int64_t laptop = carbon_factor(TRAC__DEVICE_TYPE__LAPTOP, r->scope.to, NULL);
	const int64_t phone = carbon_factor(TRAC__DEVICE_TYPE__SMARTPHONE, r->scope.to, NULL);
	if (laptop < 0 || phone < 0)
		return;
	add_sentence(&r->method,
		     _("The CO2e avoided is an order of magnitude: %s kg per laptop and %s kg per "
		       "smartphone, if the device replaces a new purchase. A household might not "
		       "have bought one. Other types have no factor. Devices covered: %s of %s. "
		       "Source: %s."),
		     ratio_text((uint64_t)laptop, 1000, 1, r->french, a),
		     ratio_text((uint64_t)phone, 1000, 1, r->french, b),
		     number_text(sum_of(n->total[NOW], "I20c"), r->french, covered), all,
		     CARBON_SOURCE);
	add_sentence(&r->method, "%s",
		     _("A loan that ends in the month in which it began earns no CO2e."));
}

/* --- the report --- */

/* The files about an area must hide what its workshops gave to low-income households. The published
 * number for its residents takes that headline. */
static void add_residents(struct report *r, const struct report_counts *n)
{
	const struct report_scope *s = &r->scope;
	struct report_table *t = &r->table[REPORT_FIGURES];
	struct report_row *row = add_row(t, "low_income_residents", _("To low-income residents"),
					 UNIT_COUNT);
	set_missing(&row->cell[EARLIER], _("not known"));
	for (unsigned i = NOW; i < t->columns && n->total[i]; i++)
		set_cell(r, &row->cell[i],
			 counts_residents(n, s->area, s->from - 12 * i, s->to - 12 * i));
	const struct report_row residents = *row;
	*row = t->row[LOW_INCOME];
	row->is_detail = true;
	t->row[LOW_INCOME] = residents;
	add_sentence(&r->method, "%s",
		     _("The number for low-income residents counts the devices that households of "
		       "the area received from any workshop. All other numbers count the "
		       "activity of the area's workshops."));
	add_sentence(
		&r->method, "%s",
		_("The low-income columns concern those workshops. They are always secret, because "
		  "their difference from the residents' number could identify a household."));
}

static void describe_scope(struct report *r)
{
	const struct report_scope *s = &r->scope;
	char years[YEARS_SIZE], place[AREA_NAME_SIZE];
	area_name(s->area, place);
	report_period(s->from, s->to, r->french, r->period);
	if (r->is_compared)
		snprintf(r->comparison, sizeof r->comparison,
			 _("Compared with the same months of %s"), years_of(r, EARLIER, years));
	if (s->has_agreement)
		snprintf(r->subject, sizeof r->subject, "%s",
			 *s->agreement ? s->agreement : _("Without an agreement"));
	else if (r->is_hub && (*s->member || *place))
		snprintf(r->subject, sizeof r->subject, "%s%s%s", s->member,
			 *s->member && *place ? ", " : "", place);
	else
		snprintf(r->subject, sizeof r->subject, "%s",
			 r->is_hub ? _("The whole network") : _("All activity"));
}

struct report *report_make(const char *home, const struct report_scope *scope, bool french,
			   struct fault *f)
{
	struct report *r = calloc(1, sizeof *r);
	struct report_counts n;
	r->scope = *scope;
	r->french = french;
	r->is_compared = scope->to - scope->from < 12;
	r->gaps.max = r->method.max = SENTENCES_BYTES_MAX;
	int rc = counts_ask(&n, home, r, f);
	if (rc == 0 && scope->avoids_empty_period && !counts_have_begun(&n, NULL, scope->to)) {
		r->scope.to = report_this_month();
		r->scope.from = r->scope.to / 12 * 12;
		counts_clear(&n);
		rc = counts_ask(&n, home, r, f);
	}
	if (rc == 0) {
		describe_scope(r);
		if (r->is_hub && !n.published)
			r->confidential = _(
				"Confidential. Small numbers in this report could identify a "
				"household. It is for the coordinator and the funder, and must not "
				"be published.");
		add_figures(r, &n);
		add_stock(r, &n);
		add_costs(r, &n);
		add_months(r, &n);
		add_prescribers(r, &n.households);
		add_workshops(r, &n);
		add_gaps(r, &n);
		add_places(r, &n);
		rc = add_balance(r, &n, home, f);
		if (n.published && *scope->area && !*scope->member)
			add_residents(r, &n);
		add_method(r, &n);
	}
	counts_clear(&n);
	if (rc == 0)
		rc = buffer_check(r->gaps.failed ? &r->gaps : &r->method, FAULT_WORDS("the text"),
				  f);
	if (rc == 0)
		return r;
	report_destroy(r);
	return NULL;
}

void report_destroy(struct report *r)
{
	if (!r)
		return;
	buffer_clear(&r->gaps);
	buffer_clear(&r->method);
	free(r);
}

const char *report_next_sentence(const struct buffer *sentences, const char *at)
{
	const char *const first = (const char *)sentences->data;
	const size_t next = at ? (size_t)(at - first) + strlen(at) + 1 : 0;
	return next < sentences->used ? first + next : NULL;
}

bool report_cell_is_minimum(const struct report_cell *cell)
{
	return cell->status == FIGURE_AT_LEAST && !*cell->at_most;
}

const char *report_cell_text(const struct report_cell *cell, char out[REPORT_CELL_SIZE])
{
	char value[NUMBER_TEXT];
	if (*cell->text)
		snprintf(out, REPORT_CELL_SIZE, "%s%s%s",
			 report_cell_is_minimum(cell) ? status_text(cell->status, cell->text, value)
						      : cell->text,
			 *cell->more ? " " : "", cell->more);
	else
		snprintf(out, REPORT_CELL_SIZE, "%s", *cell->more ? cell->more : "–");
	return out;
}
