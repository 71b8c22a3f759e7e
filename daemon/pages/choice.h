/*
 * What a reader chose by the address of a page: language, period and département. Pages are French
 * unless the address has lang=en, or the browser prefers English.
 */
#ifndef TRAC_PAGES_CHOICE_H
#define TRAC_PAGES_CHOICE_H

#include "proto/base/fault.h"
#include "proto/calendar/month.h"

/* The first month of the programme France Numérique Ensemble: no page shows an earlier one. */
#define FIRST_MONTH MONTH_NUMBER(2023, 1)

#define PERIOD_SIZE 15

struct choice {
	bool french;
	char lang[3];                  /* as the address names it; "": it does not */
	/* "2026", "2026-T1", "2026-03", "2026-10/2027-02", "2026-10/"; "": since 2023 */
	char period[PERIOD_SIZE + 1];
	unsigned from, to;             /* its months, as MONTH_NUMBER(); 0: no end */
	char department[4];            /* "": all; "R76": those of a region */
	bool is_default;               /* the address names neither, so the dashboard chooses */
};

/* Reads the part of an address behind "?", which may be NULL, and the header Accept-Language, which
 * may be, too. FAULT_INPUT: it names a period or a département that there is not; the language is
 * set all the same. Arguments that this version does not know are ignored. */
int choice_parse(const char *query, const char *accept, struct choice *c, struct fault *f);

#endif
