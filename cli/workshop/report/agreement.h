/* The agreements that a workshop has declared, and their budgets, in its private database. */
#ifndef TRAC_REPORT_AGREEMENT_H
#define TRAC_REPORT_AGREEMENT_H

#include "cli/core/indicators/indicators.h"
#include "proto/base/bytes.h"

/* Appends the names in alphabetical order, each followed by a NUL. */
int agreements_list(const char *home, struct buffer *out, struct fault *f);
/* Returns 1 if the agreement has a budget for that year, 0 if not, or -1. */
int agreement_budget(const char *home, const char *name, unsigned year, struct budget *out,
		     struct fault *f);

/* The terms of an agreement as a person types them. NULL or "" selects the default. */
struct agreement_terms {
	const char *euros;           /* default: no budget */
	const char *advance_percent; /* default: ADVANCE_PERCENT */
	bool has_tax;
};
/* Declares an agreement, and replaces its terms for that year. */
int agreement_save(const char *home, const char *name, unsigned year,
		   const struct agreement_terms *terms, struct fault *f);

#endif
