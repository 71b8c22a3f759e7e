/* How each cell is added to the measures. */
#include "proto/counting/counting.h"

#include <assert.h>

#include "proto/event/event.h"
#include "proto/event/law.h"
#include "proto/verdict/verdict.h"

/* --- cells --- */

static bool is_in_programme(const struct contribution *c)
{
	return c->month >= FNE_FIRST_MONTH && c->month <= FNE_LAST_MONTH;
}

static void measure_collected(const struct contribution *c, uint64_t *m)
{
	const unsigned said = c->detail & FATE_MASK;
	const unsigned fate = said < FATE_COUNT ? said : FATE_UNDERWAY;
	const bool known = c->detail & (FATE_GIVEN | FATE_BOUGHT);
	m[MEASURE_COLLECTED] += c->number;
	m[MEASURE_FATE + fate] += c->number;
	if (fate != FATE_UNDERWAY && fate != FATE_STOCK)
		m[MEASURE_FATE_KNOWN] += c->number;
	m[known ? MEASURE_ACQUIRED_KNOWN : MEASURE_ACQUIRED_UNKNOWN] += c->number;
	if (c->detail & FATE_GIVEN)
		m[MEASURE_GIVEN] += c->number;
}

int64_t carbon_factor(unsigned device_type, unsigned month, const char **source)
{
	const int day = (int)(month / 12 * 10000 + (month % 12 + 1) * 100 + 1);
	if (device_type == TRAC__DEVICE_TYPE__LAPTOP)
		return law_value("carbon_laptop", day, source);
	if (device_type == TRAC__DEVICE_TYPE__SMARTPHONE)
		return law_value("carbon_smartphone", day, source);
	return -1;
}

static void measure_refurbished(const struct contribution *c, uint64_t *m)
{
	m[MEASURE_REFURBISHED] += c->number;
	m[MEASURE_REFURBISHED_CONFIRMED] += c->detail & MADE_CONFIRMED ? c->number : 0;
	m[MEASURE_REFURBISHED_ERASED] += c->detail & MADE_ERASED ? c->number : 0;
	m[MEASURE_REFURBISHED_TESTED] += c->detail & MADE_TESTED ? c->number : 0;
}

static void measure_carbon(const struct contribution *c, int64_t grams, uint64_t *m)
{
	if (grams < 0)
		return;
	if ((c->detail & (DIST_SOLIDARITY | DIST_SHORT_LOAN)) != DIST_SHORT_LOAN)
		m[MEASURE_CARBON] += (uint64_t)grams * c->number;
	m[MEASURE_CARBON_KNOWN] += c->number;
}

/* Why a device does not count in I03, although a household in need got it. */
static void measure_left_out(const struct contribution *c, uint64_t *m)
{
	if (!(c->detail & (DIST_FNE | DIST_INCOMPLETE)) && is_fne_public(c->public))
		m[is_fne_type(c->device_type) ? MEASURE_OUT_MADE : MEASURE_OUT_TYPE] += c->number;
}

struct measure_row {
	unsigned bits;
	enum measure measure;
};

static void measure_rows(const struct contribution *c, const struct measure_row *row, size_t count,
			 uint64_t *m)
{
	for (size_t i = 0; i < count; i++) {
		if ((c->detail & row[i].bits) == row[i].bits)
			m[row[i].measure] += c->number;
	}
}

/* Any hand-over of a cycle can be the first for the FNE count, the first sale, the first for a
 * request, or the first with data. */
static void measure_hand_over(const struct contribution *c, uint64_t *m)
{
	static const struct measure_row row[] = {
		{ DIST_FNE, MEASURE_FNE },
		{ DIST_FNE | DIST_ERASED, MEASURE_FNE_ERASED },
		{ DIST_FNE | DIST_TESTED, MEASURE_FNE_TESTED },
		{ DIST_FNE | DIST_CONFIRMED, MEASURE_FNE_CONFIRMED },
		{ DIST_SALE, MEASURE_PRICED },
		{ DIST_OVER_CAP, MEASURE_OVER_CAP },
		{ DIST_NEED, MEASURE_NEEDS_MET },
		{ DIST_DATA_LEFT, MEASURE_DATA_LEFT },
	};
	measure_rows(c, row, sizeof row / sizeof *row, m);
	if ((c->detail & DIST_FNE) && is_in_programme(c))
		m[MEASURE_FNE_PROGRAMME] += c->number;
	if ((c->detail & (DIST_FNE | DIST_INCOMPLETE)) == DIST_INCOMPLETE)
		m[MEASURE_OUT_PUBLIC] += c->number;
	if (c->detail & DIST_SALE)
		m[MEASURE_PRICE] += c->amount;
}

static void measure_distributed(const struct contribution *c, int64_t carbon, uint64_t *m)
{
	enum { KNOWN = DIST_ORIGIN_KNOWN | DIST_GOAL_KNOWN };
	static const struct measure_row row[] = {
		{ 0, MEASURE_DISTRIBUTED },
		{ DIST_ERASED, MEASURE_ERASED },
		{ DIST_SOLIDARITY, MEASURE_SOLIDARITY },
		{ DIST_SOLIDARITY | DIST_ORIGIN_KNOWN, MEASURE_ORIGIN_KNOWN },
		{ DIST_SOLIDARITY | DIST_COLLECTED_HERE, MEASURE_COLLECTED_HERE },
		{ DIST_SOLIDARITY | DIST_GOAL_KNOWN, MEASURE_GOAL_KNOWN },
		{ DIST_SOLIDARITY | DIST_GIVEN_HERE, MEASURE_GIVEN_HERE },
		{ DIST_SOLIDARITY | KNOWN, MEASURE_ALL_KNOWN },
		{ DIST_SOLIDARITY | DIST_COLLECTED_HERE | DIST_GIVEN_HERE, MEASURE_ALL_HERE },
		{ DIST_PRIORITY, MEASURE_PRIORITY },
		{ DIST_PRIORITY_KNOWN, MEASURE_PRIORITY_KNOWN },
		{ DIST_COMMITTED, MEASURE_COMMITTED },
	};
	measure_rows(c, row, sizeof row / sizeof *row, m);
	measure_hand_over(c, m);
	if ((c->detail & DIST_SOLIDARITY) && (c->detail & KNOWN) != KNOWN)
		m[MEASURE_PLACE_UNKNOWN] += c->number;
	if (!(c->detail & DIST_PRIORITY_KNOWN))
		m[MEASURE_PRIORITY_UNKNOWN] += c->number;
	measure_left_out(c, m);
	measure_carbon(c, carbon, m);
}

/* A subsidy pays for costs and is not one. Structure and management are not work on a device. */
static void measure_cost(const struct contribution *c, uint64_t *m)
{
	const unsigned item = c->detail & COST_ITEM_MASK;
	bool technical = item == TRAC__COST_ITEM__COLLECTION
			 || item == TRAC__COST_ITEM__LABOUR
			 || item == TRAC__COST_ITEM__PART
			 || item == TRAC__COST_ITEM__COST_LICENCE;
	if (item == TRAC__COST_ITEM__SUBSIDY) {
		m[MEASURE_SUBSIDY] += c->amount;
		return;
	}
	m[MEASURE_COST_ALL] += c->amount;
	m[c->detail & COST_WITH_TAX ? MEASURE_COST_WITH_TAX : MEASURE_COST_BEFORE_TAX] += c->amount;
	m[MEASURE_WORK_MINUTES] += c->number;
	if (technical)
		m[MEASURE_COST_TECHNICAL] += c->amount;
}

/* Training of staff and volunteers is counted apart, because it supports no household. */
static void measure_training(const struct contribution *c, uint64_t *m)
{
	if (c->detail == TRAC__TRAINING_TYPE__STAFF_TRAINING) {
		m[MEASURE_STAFF] += c->number;
		return;
	}
	m[MEASURE_PEOPLE] += c->number;
	m[MEASURE_PEOPLE_MINUTES] += c->amount;
}

static void measure_satisfaction(const struct contribution *c, uint64_t *m)
{
	m[MEASURE_ANSWERS] += c->number;
	m[MEASURE_SCORES] += c->amount;
	if (c->detail >= 4)
		m[MEASURE_ANSWERS_GOOD] += c->number;
}

/* These add up to 0 if totals cover exactly the hand-overs of a month. Each kind of difference has
 * bits of its own, so that two of them never cancel each other. */
static uint64_t weigh_coverage(const struct contribution *c)
{
	enum { CHANGES_SHIFT = 20, SHARED_SHIFT = 40 };
	if (c->detail < COVERAGE_RETAINED)
		return c->number;
	if (c->detail == COVERAGE_RETAINED || c->detail == COVERAGE_UNCHECKED)
		return -c->number;
	if (c->detail == COVERAGE_TOTAL)
		return -c->number - (c->amount << CHANGES_SHIFT);
	if (c->detail == COVERAGE_CHANGED)
		return c->number << CHANGES_SHIFT;
	return c->detail == COVERAGE_SHARED || c->detail == COVERAGE_UNTYPED
		       ? c->number << SHARED_SHIFT
		       : 0;
}

void traits_add(const struct contribution *c, uint64_t trait[TRAIT_COUNT])
{
	const int64_t grams = carbon_factor(c->device_type, c->month, NULL);
	for (unsigned i = 0; i < TRAIT_CARBON_KNOWN; i++) {
		const uint64_t weight = i != TRAIT_CARBON ? 1 : grams > 0 ? (uint64_t)grams : 0;
		trait[i] += c->detail >> i & 1 ? c->number * weight : 0;
	}
	trait[TRAIT_CARBON_KNOWN] += grams >= 0 && c->detail >> TRAIT_FIRST & 1 ? c->number : 0;
}

void measure_cell(const struct contribution *c, int64_t carbon, uint64_t m[MEASURE_COUNT])
{
	switch ((enum counter)c->counter) {
	case COUNT_COLLECTED:
		measure_collected(c, m);
		return;
	case COUNT_REFURBISHED:
		measure_refurbished(c, m);
		return;
	case COUNT_DISTRIBUTED:
		measure_distributed(c, carbon, m);
		return;
	case COUNT_FURTHER:
		measure_hand_over(c, m);
		if (c->detail & DIST_EARNS_CARBON && carbon > 0)
			m[MEASURE_CARBON] += (uint64_t)carbon * c->number;
		return;
	case COUNT_WEEE:
		m[MEASURE_WEEE] += c->number;
		m[MEASURE_WEEE_GRAMS] += c->amount;
		return;
	case COUNT_WEIGHED:
		m[MEASURE_WEIGHED] += c->number;
		m[MEASURE_WEIGHED_GRAMS] += c->amount;
		return;
	case COUNT_COST:
		measure_cost(c, m);
		return;
	case COUNT_TRAINING:
		measure_training(c, m);
		return;
	case COUNT_SATISFACTION:
		measure_satisfaction(c, m);
		return;
	case COUNT_NEED:
		m[MEASURE_NEEDS] += c->number;
		return;
	case COUNT_HANDOVER:
		m[MEASURE_HANDOVERS] += c->number;
		m[MEASURE_AFTER_SALES] += c->detail ? c->number : 0;
		return;
	case COUNT_STOCK:
		m[MEASURE_STOCK] += c->number;
		return;
	case COUNT_ARRIVED:
		m[MEASURE_ARRIVED] += c->number;
		return;
	case COUNT_DEPARTED:
		m[MEASURE_DEPARTED] += c->number;
		return;
	case COUNT_LAPSED:
		m[c->detail == LAPSE_DATA ? MEASURE_LAPSED_DATA : MEASURE_LAPSED_FAILED] +=
			c->number;
		return;
	case COUNT_STATED:
		/* Versions up to 1.3.0 also kept later months for the programme. */
		if (c->detail < STATED_COUNT
		    && (stated_measure[c->detail] != MEASURE_FNE_PROGRAMME || is_in_programme(c)))
			m[stated_measure[c->detail]] += c->number;
		return;
	case COUNT_COVERAGE:
		m[MEASURE_KEPT] += weigh_coverage(c);
		return;
	case COUNT_REPEATED:
		m[MEASURE_REPEATED] += c->number;
		return;
	case COUNT_DELAY: /* These are no plain sums. */
	case COUNT_HIDDEN:
	case COUNT_TOTAL:
	case COUNT_POOLED:
		return;
	}
}
