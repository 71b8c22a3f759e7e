/* Which of the contributions a figure counts. */
#include "proto/calendar/civil.h"
#include "proto/counting/counting.h"
#include "proto/event/event.h"
#include "proto/indicators/indicators.h"
#include "proto/indicators/internal.h"

unsigned stock_days(const struct contribution *c, int64_t today)
{
	const struct civil since = {
		.year = c->month / 12, .month = c->month % 12 + 1, .day = c->detail,
	};
	const int64_t days = today - civil_to_ms(&since) / DAY_MS;
	return days < 0 ? 0 : days > UINT16_MAX ? UINT16_MAX : (unsigned)days;
}

bool figure_counts(const struct figure *g, const struct contribution *c, int64_t today,
		   uint64_t *value)
{
	uint64_t measure[MEASURE_COUNT] = { 0 };
	const unsigned source = figure_source(g);
	const unsigned totals = source & 1u << COUNT_STATED ? RANGE_COUNTERS : 0;
	if (!((source | totals) & 1u << c->counter))
		return false;
	if (g->unit == UNIT_DAYS) {
		*value = c->counter == COUNT_STOCK ? stock_days(c, today) : c->detail;
		return true;
	}
	if (c->counter == COUNT_TOTAL || c->counter == COUNT_POOLED) {
		const int rule = range_rule_of(g->numerator);
		*value = c->number;
		return rule >= 0 && range_rule[rule].base == range_rule[rule].selected
		       && stated_only(g) && c->detail == range_rule[rule].column;
	}
	/* of a stated sum only what no device tells */
	if (c->counter == COUNT_STATED && !stated_only(g))
		return false;
	measure_cell(c, carbon_factor(c->device_type, c->month, NULL), measure);
	*value = measure[g->numerator];
	return (int64_t)*value > 0;
}

int figure_listed(const struct figure *g, struct fault *f)
{
	const enum measure m = g->numerator;
	if (m == MEASURE_DONORS || m == MEASURE_DONOR_TYPES)
		return fault_set(f, FAULT_INPUT, "indicator %s counts donors, not devices. To list "
						 "the donors, run trac indicators I01 --by party",
						 g->id);
	if (m == MEASURE_PRESCRIBERS)
		return fault_set(f, FAULT_INPUT, "indicator %s counts prescribers (organisations "
						 "that refer beneficiaries), not devices. To list "
						 "the prescribers, run trac indicators I03t --by "
						 "party", g->id);
	if (m == MEASURE_STRUCTURES_LOCAL)
		return fault_set(f, FAULT_INPUT, "indicator %s counts organisations, not devices. "
						 "To list the organisations, run trac indicators "
						 "I09d --by structure",
						 g->id);
	if (m == MEASURE_SOLIDARITY_MEDIAN)
		return fault_set(f, FAULT_INPUT, "indicator %s has no list of devices, because it "
						 "is the median of the organisations' solidarity "
						 "rates (indicator I05). To see the rate of each "
						 "organisation, run trac indicators I05 --by "
						 "structure", g->id);
	if (m == MEASURE_WORKSHOPS_REPORTING)
		return fault_set(f, FAULT_INPUT, "indicator %s counts workshops, not devices. To "
						 "list the workshops, run trac members", g->id);
	return 0;
}
