/* The counted cells one by one, for who groups them in another way than a figure_sum does. */
#ifndef TRAC_DERIVED_CELLS_H
#define TRAC_DERIVED_CELLS_H

#include "proto/figure/figure.h"
#include "store/derived/index.h"

typedef void cell_visit(void *ctx, const struct contribution *c);

struct tally;

/* Visits all cells of a counter, with sorted changes or NULL. -1: the store is damaged. */
int cells_visit(struct txn *t, const struct tally *changes, enum counter counter, cell_visit *visit,
		void *ctx);
/* Number of entries that the cells lack so far. */
uint64_t cells_lack(const struct index *x, struct txn *t);

#endif
