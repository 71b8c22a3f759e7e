/* The advance and the balance of an agreement that compensates real costs, such as a SIEG. */
#ifndef TRAC_INDICATORS_BUDGET_H
#define TRAC_INDICATORS_BUDGET_H

#include <stdbool.h>
#include <stdint.h>

#include "proto/base/fault.h"

/* The usual share of the budget that is paid in advance. */
#define ADVANCE_PERCENT 40

struct budget {
	uint64_t cents;
	unsigned advance_percent;
	bool has_tax; /* it covers the costs recorded with tax, not those before tax */
};

/* In cents. At most one of balance and overpaid is above 0. */
struct settlement {
	uint64_t covered; /* the lesser of the costs and the budget */
	uint64_t advance, balance, overpaid;
};

/* Parses an amount such as 150000 or 150000.50. FAULT_USAGE. */
int budget_read(const char *text, uint64_t *cents, struct fault *f);
struct settlement budget_settle(const struct budget *b, uint64_t costs);

#endif
