/* Adds up the counters that a question is about. */
#include "store/derived/figures.h"

#include <string.h>

#include "store/derived/tally.h"

bool figures_asked(const struct figures_query *q, const struct contribution *c)
{
	if ((q->from_month && c->month < q->from_month) ||
	    (q->to_month && c->month > q->to_month))
		return false;
	if ((*q->department && strcmp(q->department, c->department) != 0) ||
	    (*q->origin && strcmp(q->origin, c->origin) != 0) ||
	    (*q->destination && strcmp(q->destination, c->destination) != 0))
		return false;
	if (q->has_agreement && strcmp(q->agreement[0], c->agreement) != 0 &&
	    strcmp(q->agreement[1], c->agreement) != 0)
		return false;
	if (q->stated_by && c->counter == COUNT_STATED && strcmp(q->stated_by, c->structure) != 0)
		return false;
	return !*q->structure || strcmp(q->structure, c->structure) == 0;
}

/* What this question needs of a cell. Neighbours that are equal so far are one cell for it: a hub
 * has nearly as many cells as devices, because few have all parties and places in common. */
static enum figure_detail detail_of(const struct figures_query *q, const struct figure_sum *sum)
{
	const enum figure_detail detail = figure_sum_detail(sum);
	if (*q->origin || *q->destination || q->has_agreement)
		return DETAIL_ALL;
	return (*q->structure || q->stated_by) && detail == DETAIL_NONE ? DETAIL_STRUCTURE : detail;
}

/* A cell, and the beginning of its key, which its neighbours are compared with. */
struct run {
	size_t size;                   /* 0: each cell is read */
	uint8_t key[CELL_FIXED + MEMBER_NAME_MAX];
	struct contribution cell;      /* counter 0: none yet */
};

static void run_begin(struct run *r, struct span key, enum figure_detail detail)
{
	r->size = detail == DETAIL_ALL ? 0 : CELL_FIXED;
	if (detail == DETAIL_STRUCTURE)
		r->size += strlen(r->cell.structure);
	memcpy(r->key, key.data, r->size);
}

static bool run_takes(struct run *r, struct span key, struct span value,
		      enum figure_detail detail)
{
	if (r->size == 0 || key.size < r->size || memcmp(key.data, r->key, r->size) != 0)
		return false;
	/* a longer name begins alike */
	if (detail == DETAIL_STRUCTURE && key.size > r->size && key.data[r->size] != '\0')
		return false;
	return cell_add_value(value, &r->cell);
}

static void run_end(struct run *r, const struct figures_query *q, struct figure_sum *sum)
{
	if (r->cell.counter && figures_asked(q, &r->cell))
		figure_sum_add(sum, &r->cell);
	r->size = 0;
	r->cell.counter = 0;
}

/* Adds the selected cells of one counter. Their keys are in the order of months. */
static void sum_counter(struct txn *t, const struct figures_query *q, uint8_t counter,
			struct figure_sum *sum)
{
	const enum figure_detail detail = detail_of(q, sum);
	struct run run = { .size = 0 };
	struct span key, value;
	struct cell_walk w;
	cell_walk_begin(&w, t, q->changes, counter, q->from_month);
	while (cell_walk_next(&w, &key, &value)) {
		if (run_takes(&run, key, value, detail))
			continue;
		run_end(&run, q, sum);
		if (!cell_read(key, value, &run.cell)) {
			run.cell.counter = 0;
			continue;
		}
		if (q->to_month && run.cell.month > q->to_month)
			break;
		run_begin(&run, key, detail);
	}
	run_end(&run, q, sum);
	cell_walk_end(&w);
}

int figures_sum(struct txn *t, const struct figures_query *q, struct figure_sum *sum)
{
	const unsigned source = figure_sum_source(sum);
	for (uint8_t counter = 1; counter <= COUNTER_LAST; counter++) {
		if (source & 1u << counter)
			sum_counter(t, q, counter, sum);
	}
	return txn_failed(t) ? -1 : 0;
}
