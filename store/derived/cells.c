/* Visits the cells of TABLE_COUNTERS. */
#include "store/derived/cells.h"

#include "store/db/progress.h"
#include "store/derived/key.h"
#include "store/derived/tally.h"

int cells_visit(struct txn *t, const struct tally *changes, enum counter counter, cell_visit *visit,
		void *ctx)
{
	struct contribution c;
	struct span key, value;
	struct cell_walk w;
	cell_walk_begin(&w, t, changes, (uint8_t)counter, 0);
	while (cell_walk_next(&w, &key, &value)) {
		if (cell_read(key, value, &c))
			visit(ctx, &c);
	}
	cell_walk_end(&w);
	return txn_failed(t) ? -1 : 0;
}

uint64_t cells_lack(const struct index *x, struct txn *t)
{
	uint64_t lack = 0;
	for (uint32_t log = 1, last = log_last(t); log <= last; log++) {
		const uint64_t told = index_told(x, log);
		const uint64_t folded = progress_get(t, PROGRESS_FOLDED, log);

		lack += told > folded ? told - folded : 0;
	}
	return lack;
}
