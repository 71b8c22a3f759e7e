/*
 * The parts of a workshop's report that only its private database knows: the communes of
 * households, and how long requests waited. tracd reports which hand-overs the indicators count.
 */
#ifndef TRAC_REPORT_HOUSEHOLDS_H
#define TRAC_REPORT_HOUSEHOLDS_H

#include "cli/workshop/report/report.h"
#include "cli/workshop/requests/requests.h"
#include "proto/wire/control.pb-c.h"

#define COMMUNE_CODE_SIZE 6

enum { NOW, EARLIER, PERIODS };

struct report_commune {
	char code[COMMUNE_CODE_SIZE];
	uint64_t given[PERIODS];
	uint64_t low_income, unknown_income; /* in the period NOW */
};

struct report_prescriber {
	char name[TEXT_MAX + 1]; /* It is "" if the requests name none. */
	unsigned met;
};

struct report_households {
	unsigned count, room;
	struct report_commune *commune; /* owned; free() */
	unsigned prescriber_count;
	struct report_prescriber *prescriber; /* It is owned, and begins with the largest. */
	struct board_waits waits[PERIODS];
};

/* `selection` is the request for the indicators of the period NOW. */
int households_ask(struct report_households *out, const char *home,
		   const Trac__IndicatorRequest *selection, const struct report_scope *scope,
		   unsigned periods, struct fault *f);

#endif
