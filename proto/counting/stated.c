/* Converts what a household adds to the indicators into sums that outlast its deletion. */
#include "proto/counting/counting.h"

#include <string.h>

const enum measure stated_measure[STATED_COUNT] = {
	MEASURE_DISTRIBUTED, MEASURE_DATA_LEFT, MEASURE_ERASED, MEASURE_SOLIDARITY, MEASURE_PRICED,
	MEASURE_PRICE, MEASURE_OVER_CAP, MEASURE_ORIGIN_KNOWN, MEASURE_COLLECTED_HERE,
	MEASURE_CARBON, MEASURE_CARBON_KNOWN, MEASURE_PLACE_UNKNOWN, MEASURE_PRIORITY_UNKNOWN,
	MEASURE_OUT_PUBLIC, MEASURE_NEEDS,
	MEASURE_FNE, MEASURE_FNE_ERASED, MEASURE_FNE_TESTED, MEASURE_FNE_CONFIRMED,
	MEASURE_FNE_PROGRAMME, MEASURE_OUT_TYPE, MEASURE_OUT_MADE, MEASURE_GOAL_KNOWN,
	MEASURE_GIVEN_HERE, MEASURE_ALL_KNOWN, MEASURE_ALL_HERE, MEASURE_PRIORITY,
	MEASURE_PRIORITY_KNOWN, MEASURE_NEEDS_MET, MEASURE_COMMITTED,
};

void stated_convert(const struct contribution *c, int sign, const struct contribution_sink *to)
{
	uint64_t measure[MEASURE_COUNT] = { 0 };
	struct contribution sum = *c;
	sum.amount = 0;
	if (c->counter == COUNT_COVERAGE) {
		sum.detail = COVERAGE_RETAINED;
		sum.number *= (uint64_t)-sign;
		if (c->detail < COVERAGE_RETAINED)
			to->add(to->ctx, &sum);
		return;
	}
	measure_cell(c, carbon_factor(c->device_type, c->month, NULL), measure);
	sum.counter = COUNT_STATED;
	if (c->counter != COUNT_DISTRIBUTED)
		memset(sum.party, 0, sizeof sum.party);
	for (sum.detail = 0; sum.detail < STATED_COUNT; sum.detail++) {
		sum.number = measure[stated_measure[sum.detail]] * (uint64_t)sign;
		if (sum.number)
			to->add(to->ctx, &sum);
	}
}
