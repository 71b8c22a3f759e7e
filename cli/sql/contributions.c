/* What devices contribute to the figures, in the blocks that have changed. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/indicators/indicators.h"
#include "cli/sql/batch.h"
#include "proto/calendar/commune.h"
#include "proto/event/kind.h"
#include "store/counters/counters.h"

struct comparing {
	struct batch *batch;
	const struct device_block *block;
	char log[ORIGIN_MAX + 1];
	bool failed;
};

/* --- one contribution --- */

/* Whether a figure is the sum of what is told. Shares, means and medians are not. */
static bool is_sum(const struct figure *g)
{
	struct fault ignored;
	return !g->denominator && !g->target && g->unit != UNIT_DAYS &&
	       figure_listed(g, &ignored) == 0;
}

static void write_reference(struct comparing *w, struct copy *to, struct position at)
{
	char origin[ORIGIN_MAX + 1], text[ORIGIN_MAX + 24];
	snprintf(text, sizeof text, "%s/%llu", log_name(w->batch->txn, at.log, origin),
		 (unsigned long long)at.index);
	copy_text(to, text);
}

static void write_dimensions(struct copy *to, const struct contribution *c)
{
	char month[40];
	snprintf(month, sizeof month, "%04u-%02u-01", c->month / 12u, c->month % 12u + 1);
	copy_text(to, month);
	copy_text(to, c->structure);
	copy_text(to, c->department);
	copy_text(to, department_region(c->department));
	copy_text(to, word_of(&trac__device_type__descriptor, c->device_type, false));
	copy_text(to, word_of(&trac__donor_type__descriptor, c->donor_type, false));
	copy_text(to, word_of(&trac__public__descriptor, c->public, false));
	copy_text(to, c->origin);
	copy_text(to, c->destination);
	copy_text(to, c->party);
}

static void write_row(struct comparing *w, struct position device, struct position at,
		      const struct contribution *c, const char *id, const char *value)
{
	struct copy *const to = &w->batch->rows[SQL_CONTRIBUTION];
	copy_text(to, w->log);
	copy_number(to, w->block->number);
	write_reference(w, to, device);
	write_reference(w, to, at);
	copy_text(to, id);
	write_dimensions(to, c);
	copy_text(to, value);
	copy_end(to);
}

/* The log counts each private hand-over as incomplete, or as without a district. A total subtracts
 * those that are not. */
static void write_correction(struct comparing *w, struct position device, struct position at,
			     const struct contribution *c)
{
	char text[NUMBER_TEXT];
	snprintf(text, sizeof text, "%lld", -(long long)c->number);
	if (c->detail == SUM_COMPLETE)
		write_row(w, device, at, c, "I03xp", text);
	if (c->detail == SUM_PRIORITY_KNOWN)
		write_row(w, device, at, c, "I03qu", text);
}

static void write_contribution(void *ctx, struct position device, struct position at,
			       const struct contribution *c)
{
	struct comparing *w = ctx;
	char text[NUMBER_TEXT];
	uint64_t value;
	/* days are no sum: they stand in a view of their own, device by device */
	if (c->counter == COUNT_DELAY) {
		snprintf(text, sizeof text, "%u", (unsigned)c->detail);
		write_row(w, device, at, c, "I13", text);
	}
	if (c->counter == COUNT_TOTAL || c->counter == COUNT_POOLED)
		write_correction(w, device, at, c);
	for (const struct figure *g = figures; g->id; g++) {
		if (g->denominator || !figure_counts(g, c, w->batch->today, &value) || !is_sum(g))
			continue;
		const struct shown one = { .unit = g->unit, .numerator = value };
		write_row(w, device, at, c, g->id, shown_plain(&one, text));
	}
}

/* --- blocks --- */

static int block_compare(const struct batch *b, int row, const char *log, uint64_t number)
{
	const int order = strcmp(PQgetvalue(b->block, row, 0), log);
	const uint64_t other = strtoull(PQgetvalue(b->block, row, 1), NULL, 10);
	return order ? order : other < number ? -1 : other > number;
}

/* The row of a block in the database; -1: it has none. */
static int block_find(const struct batch *b, const char *log, uint64_t number)
{
	int low = 0, high = PQntuples(b->block) - 1;
	while (low <= high) {
		const int middle = (low + high) / 2;
		const int order = block_compare(b, middle, log, number);
		if (order == 0)
			return middle;
		if (order < 0)
			low = middle + 1;
		else
			high = middle - 1;
	}
	return -1;
}

static void replace(struct batch *b, const char *log, const char *number)
{
	copy_text(&b->rows[SQL_REPLACED_BLOCK], log);
	copy_text(&b->rows[SQL_REPLACED_BLOCK], number);
	copy_end(&b->rows[SQL_REPLACED_BLOCK]);
}

bool batch_renews_block(struct batch *b, const char *name, uint64_t number, uint64_t hash)
{
	const int row = block_find(b, name, number);
	if (row >= 0) {
		b->seen[row] = true;
		if (strtoull(PQgetvalue(b->block, row, 2), NULL, 10) == hash)
			return false;
		replace(b, name, PQgetvalue(b->block, row, 1));
	}
	copy_text(&b->rows[SQL_BLOCK], name);
	copy_number(&b->rows[SQL_BLOCK], number);
	copy_number(&b->rows[SQL_BLOCK], hash);
	copy_end(&b->rows[SQL_BLOCK]);
	return true;
}

void batch_remove_unseen(struct batch *b)
{
	for (int i = 0; i < PQntuples(b->block); i++) {
		if (!b->seen[i])
			replace(b, PQgetvalue(b->block, i, 0), PQgetvalue(b->block, i, 1));
	}
}

static void compare_block(void *ctx, const struct device_block *block)
{
	struct comparing *w = ctx;
	struct batch *b = w->batch;
	char origin[ORIGIN_MAX + 1];
	snprintf(w->log, sizeof w->log, "%s", log_name(b->txn, block->log, origin));
	w->block = block;
	if (batch_renews_block(b, w->log, block->number, block->hash))
		w->failed = w->failed || block_read(b->txn, block, write_contribution, w) < 0;
}

int batch_contributions(struct batch *b, struct fault *f)
{
	struct comparing w = { .batch = b };
	w.failed = blocks_visit(b->txn, b->held->store, compare_block, &w) < 0 || w.failed;
	return w.failed ? fault_set(f, FAULT_IO, "the counters of the indicators are damaged: run "
				    "'trac store repair'") : 0;
}
