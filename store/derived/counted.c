/* Reads the contributions of devices one by one. */
#include <string.h>

#include "proto/wire/unpack.h"
#include "store/derived/internal.h"

/* Folding a device takes about as long as telling so many contributions. */
#define WORK_OF_FOLD 16

struct counting {
	struct txn *txn;
	struct fault fault;            /* of folding */
	const struct figures_query *query;
	const struct figure *figure;
	int64_t today;
	const struct counted_sink *to;
	struct tally tally;            /* of one device */
};

/* Finds an event that lacks details on which the answer may depend. Details never change the
 * counter or the month of a contribution. */
static bool find_kept(const struct counting *w, struct position *at)
{
	const struct figures_query months = { .from_month = w->query->from_month,
					      .to_month = w->query->to_month };
	const unsigned detailed = 1u << COUNT_DISTRIBUTED | 1u << COUNT_DELAY | 1u << COUNT_NEED |
		1u << COUNT_HANDOVER | 1u << COUNT_TRAINING | 1u << COUNT_SATISFACTION |
		1u << COUNT_FURTHER;
	const unsigned counters = figure_source(w->figure) & detailed;
	struct contribution c;
	bool is_kept = false;
	for (unsigned i = 0; counters && !is_kept && i < w->tally.count; i++) {
		if (!change_read(&w->tally.change[i], &c) || c.counter > COUNTER_LAST ||
		    !(counters & 1u << c.counter) || !figures_asked(&months, &c))
			continue;
		*at = w->tally.change[i].at;
		Trac__Event *e = event_stored(w->txn, *at);
		is_kept = e && e->has_kept;
		unpack_free(e);
	}
	return is_kept;
}

/* Returns the work done, counted in contributions; -1: the row is damaged, or w->fault is set. */
static int tell_device(struct counting *w, struct span row)
{
	struct contribution c;
	struct position kept;
	uint64_t value;
	int told = 0;
	w->tally.count = 0;
	if (!tally_read(&w->tally, row, 1))
		return -1;
	if (w->to->whole && find_kept(w, &kept)) {
		w->tally.count = 0;
		count_device_of(w->to->figures, w->txn, w->to->whole, kept, &w->tally);
		told = WORK_OF_FOLD;
	}
	for (unsigned i = 0; i < w->tally.count; i++) {
		const struct cell_change *one = &w->tally.change[i];
		if (!change_read(one, &c))
			return -1;
		if (!figures_asked(w->query, &c) ||
		    !figure_counts(w->figure, &c, w->today, &value))
			continue;
		w->to->tell(w->to->ctx, &c, one->at, value);
		told++;
	}
	return told;
}

static void place_set(struct counted_place *to, struct span key)
{
	to->size = key.size < sizeof to->key ? key.size : sizeof to->key;
	memcpy(to->key, key.data, to->size);
}

int figures_counted(struct txn *t, const struct figures_query *q, const struct figure *g,
		    int64_t today, unsigned most, struct counted_place *from,
		    const struct counted_sink *to, struct fault *f)
{
	struct counting w = { .txn = t, .query = q, .figure = g, .today = today, .to = to };
	const struct counted_place start = *from;
	const struct span devices = ROW_PREFIX(ROW_CONTRIBUTIONS),
			  after = { start.key, start.size };
	struct span key, row;
	struct walk walk;
	unsigned work = 0;
	int told = 0;
	from->size = 0;
	walk_from(&walk, t, TABLE_DEVICES, devices, start.size ? after : devices);
	while (told >= 0 && walk_next(&walk, &key, &row)) {
		if (work >= most) {
			place_set(from, key);
			break;
		}
		told = tell_device(&w, row);
		work += 1 + (unsigned)told;
	}
	walk_end(&walk);
	tally_clear(&w.tally);
	if (w.fault.code) {
		*f = w.fault;
		return -1;
	}
	return told >= 0 && !txn_failed(t) ? 0 :
	       fault_set(f, FAULT_IO, "the counters of the indicators are damaged: run "
			 "'trac store repair'");
}

void figures_counted_at(struct txn *t, const struct figures_query *q, const struct figure *g,
			int64_t today, struct position at, const struct counted_sink *to)
{
	struct tally tally = { 0 };
	struct contribution c;
	uint64_t value;
	count_device_of(to->figures, t, to->whole, at, &tally);
	for (unsigned i = 0; i < tally.count; i++) {
		const struct cell_change *one = &tally.change[i];
		if (one->at.log == at.log && one->at.index == at.index && change_read(one, &c) &&
		    figures_asked(q, &c) && figure_counts(g, &c, today, &value))
			to->tell(to->ctx, &c, at, value);
	}
	tally_clear(&tally);
}
