/* Copies the current counters in slices, because LMDB holds a whole transaction in memory. */
#include "store/snapshot/internal.h"

/* These are the rows that counters_evaluate() reads. */
static const struct range {
	enum table table;
	uint8_t prefix; /* 0 for the whole table */
} ranges[] = { { TABLE_COUNTERS, 0 }, { TABLE_DEVICES, ROW_SUMMARY }, { TABLE_WATCH, 0 } };

static void begin_range(struct past *p, unsigned range)
{
	const struct range *r = &ranges[range];
	p->copy.range = range;
	walk_begin(&p->copy.walk, p->copy.source, r->table,
		   (struct span){ &r->prefix, r->prefix ? 1 : 0 });
}

void past_begin_copy(struct past *p, struct txn *t)
{
	p->copy.source = t;
	begin_range(p, 0);
}

void past_cancel_copy(struct past *p)
{
	walk_end(&p->copy.walk);
	txn_abort(p->copy.source);
	p->copy.source = NULL;
}

/* Copies rows of the current range, and adds their bytes to *size. Returns true at its end. */
static bool copy_range(struct past *p, struct txn *to, size_t *size, size_t max)
{
	struct span key, value;
	struct fill fill;
	bool has_row;
	fill_begin(&fill, to, ranges[p->copy.range].table);
	while ((has_row = walk_next(&p->copy.walk, &key, &value))) {
		fill_append(&fill, key, value);
		*size += key.size + value.size;
		if (*size >= max || past_is_late(p))
			break;
	}
	fill_end(&fill);
	return !has_row;
}

int past_copy(struct past *p, size_t max, struct fault *f)
{
	struct txn *to = txn_begin(p->counters, true, f);
	size_t size = 0;
	bool is_complete = false;
	if (!to)
		return -1;
	while (!is_complete && copy_range(p, to, &size, max)) {
		walk_end(&p->copy.walk);
		is_complete = p->copy.range + 1 == sizeof ranges / sizeof *ranges;
		if (!is_complete)
			begin_range(p, p->copy.range + 1);
	}
	if (txn_commit_derived(to, f) < 0)
		return -1;
	if (!is_complete)
		return 1;
	struct txn *source = p->copy.source;
	p->copy.source = NULL;
	return txn_commit(source, f); /* This reports a read that has failed. */
}
