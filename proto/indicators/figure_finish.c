/* Medians and percentiles, drawn from the points of a sum. */
#include <stdlib.h>

#include "proto/indicators/internal.h"

#define PART_OF_TEN_THOUSAND(a, b) (((a) * 20000 / (b) + 1) / 2)

/* Orders structures by rate and delays by days, so that the median can be found. */
static int point_compare(const void *left, const void *right)
{
	const struct point *a = left, *b = right;
	if (a->group != b->group)
		return a->group < b->group ? -1 : 1;
	if (a->kind != b->kind)
		return a->kind < b->kind ? -1 : 1;
	if (a->kind != POINT_STRUCTURE)
		return (a->value > b->value) - (a->value < b->value);
	return (a->a > b->a) - (a->a < b->a);
}

/* --- days --- */

/* The days of the device with this rank, from 1. The points must be ordered by days. */
static uint64_t day_of_rank(const struct point *p, unsigned count, uint64_t rank)
{
	uint64_t before = 0;
	for (unsigned i = 0; i < count; i++) {
		before += p[i].a;
		if (before >= rank)
			return p[i].value;
	}
	return 0;
}

static uint64_t device_count(const struct point *p, unsigned count)
{
	uint64_t all = 0;
	for (unsigned i = 0; i < count; i++)
		all += p[i].a;
	return all;
}

/* Twice the median, because it may end in .5. */
static uint64_t median_twice(const struct point *p, unsigned count, uint64_t all)
{
	return day_of_rank(p, count, (all + 1) / 2) + day_of_rank(p, count, all / 2 + 1);
}

static void finish_delays(const struct point *p, unsigned count, uint64_t *measure)
{
	const uint64_t all = device_count(p, count);
	if (all == 0)
		return;
	measure[MEASURE_DELAY_MEDIAN] = median_twice(p, count, all);
	measure[MEASURE_DELAY_MEDIAN_BASE] = 2;
	measure[MEASURE_DELAY_P90] = day_of_rank(p, count, all - all / 10);
	measure[MEASURE_DELAY_LONGEST] = p[count - 1].value;
	measure[MEASURE_DELAY_BASE] = 1;
}

static void finish_stock(const struct point *p, unsigned count, uint64_t *measure)
{
	const uint64_t all = device_count(p, count);
	if (all == 0)
		return;
	measure[MEASURE_STOCK_MEDIAN] = median_twice(p, count, all);
	measure[MEASURE_STOCK_BASE] = 2;
}

/* --- structures --- */

static void structure_tell(const struct structure_sum *one, uint64_t *measure)
{
	if (one->of[KEPT_TECHNICAL])
		measure[MEASURE_REFURBISHED_COSTED] += one->of[KEPT_REFURBISHED];
	if (one->of[KEPT_MINUTES])
		measure[MEASURE_REFURBISHED_TIMED] += one->of[KEPT_REFURBISHED];
	if (one->of[KEPT_COST])
		measure[MEASURE_DISTRIBUTED_COSTED] += one->of[KEPT_DISTRIBUTED];
	const uint64_t known = one->of[KEPT_GOAL_KNOWN];
	if (known) {
		measure[MEASURE_STRUCTURES]++;
		measure[MEASURE_STRUCTURES_LOCAL] += 2 * one->of[KEPT_GIVEN_HERE] >= known;
	}
}

static void count_recording(const struct structure_sum *one, struct figure_group *g)
{
	bool is_active = one->of[KEPT_COLLECTED] || one->of[KEPT_REFURBISHED]
			 || one->of[KEPT_DISTRIBUTED];
	for (unsigned i = 0; i < OPTIONAL_SUMS; i++) {
		g->recording[i] += one->of[KEPT_BEFORE_TAX + i] > 0;
		is_active |= one->of[KEPT_BEFORE_TAX + i] > 0;
	}
	g->active += is_active;
}

/* Tells what a structure did, and leaves its solidarity rate in its point. false: it distributed
 * nothing. */
static bool rate_find(struct figure_sum *s, struct point *p)
{
	const struct structure_sum *one = &s->structure[p->a - 1];
	structure_tell(one, s->group[p->group].measure);
	count_recording(one, &s->group[p->group]);
	if (!one->of[KEPT_DISTRIBUTED])
		return false;
	p->a = PART_OF_TEN_THOUSAND(one->of[KEPT_SOLIDARITY], one->of[KEPT_DISTRIBUTED]);
	return true;
}

/* Leaves the points that medians are drawn from. */
static void points_choose(struct figure_sum *s)
{
	unsigned kept = 0;
	for (unsigned i = 0; i < s->point_count; i++) {
		struct point *p = &s->point[i];
		if (p->kind == POINT_DELAY || p->kind == POINT_STOCK ||
		    (p->kind == POINT_STRUCTURE && rate_find(s, p)))
			s->point[kept++] = *p;
	}
	s->point_count = kept;
}

static void finish_structures(const struct point *p, unsigned count, uint64_t *measure)
{
	measure[MEASURE_SOLIDARITY_MEDIAN] = (p[(count - 1) / 2].a + p[count / 2].a + 1) / 2;
	measure[MEASURE_SOLIDARITY_BASE] = 10000;
}

/* --- all --- */

/* count is at least 1. */
static void finish_run(struct figure_sum *s, const struct point *p, unsigned count)
{
	uint64_t *measure = s->group[p->group].measure;
	switch ((enum point_kind)p->kind) {
	case POINT_STRUCTURE:
		finish_structures(p, count, measure);
		return;
	case POINT_DONOR:
	case POINT_DONOR_TYPE:
	case POINT_PRESCRIBER:
		return;
	case POINT_DELAY:
		finish_delays(p, count, measure);
		return;
	case POINT_STOCK:
		finish_stock(p, count, measure);
		return;
	}
}

void figure_finish(struct figure_sum *s)
{
	points_choose(s);
	if (s->point_count > 1)
		qsort(s->point, s->point_count, sizeof *s->point, point_compare);
	for (unsigned i = 0, end; i < s->point_count; i = end) {
		const struct point *p = &s->point[i];
		for (end = i + 1; end < s->point_count; end++) {
			if (s->point[end].group != p->group || s->point[end].kind != p->kind)
				break;
		}
		finish_run(s, p, end - i);
	}
	s->group[0].measure[MEASURE_WORKSHOPS] = s->frame.workshops;
	s->group[0].measure[MEASURE_WORKSHOPS_REPORTING] = s->frame.reporting;
}
