/* Reads a budget, and compares it with the costs. */
#include "cli/core/indicators/indicators.h"

#include <stdio.h>
#include <string.h>

#include "proto/indicators/indicators.h"
#include "proto/input/value.h"

int budget_read(const char *text, uint64_t *cents, struct fault *f)
{
	char euros[40];
	if (snprintf(euros, sizeof euros, "%s%s", text, strpbrk(text, ".,") ? "" : ".00")
		    >= (int)sizeof euros
	    || value_number("budget_cents", euros, cents, f) < 0 || *cents > AMOUNT_COUNTED_MAX)
		return fault_set(f, FAULT_USAGE,
				 "--budget \"%.40s\" is not an amount in euros. "
				 "Write it like 150000 or 150000.50",
				 text);
	return 0;
}

struct settlement budget_settle(const struct budget *b, uint64_t costs)
{
	struct settlement s = { .covered = costs < b->cents ? costs : b->cents,
				.advance = b->cents * b->advance_percent / 100 };
	if (s.covered > s.advance)
		s.balance = s.covered - s.advance;
	else
		s.overpaid = s.advance - s.covered;
	return s;
}
