/* The indicators from which a report is made. Used only in this directory. */
#ifndef TRAC_REPORT_COUNTS_H
#define TRAC_REPORT_COUNTS_H

#include "cli/workshop/publish/publish.h"
#include "cli/workshop/report/households.h"

struct report_counts {
	Trac__Reply *months; /* all months up to the end of the period */
	/* Those of the earlier period are NULL if recording began after its start. */
	Trac__Reply *total[PERIODS], *places[PERIODS], *movements[PERIODS];
	Trac__Reply *workshops[PERIODS]; /* Only a hub has these. */
	Trac__Reply *costs;
	struct report_households households; /* It is empty at a hub. */
	struct publishing *published;        /* for the files of a hub; else NULL */
};

/* Also sets is_hub, made_ms and threshold of r. counts_clear() is due even after a fault. */
int counts_ask(struct report_counts *n, const char *home, struct report *r, struct fault *f);
void counts_clear(struct report_counts *n);

/* An indicator in a group, or in total if the group is "". Without a reply it is unknown. */
struct shown counts_find(const Trac__Reply *reply, const char *id, const char *group);
/* Counts the workshops that were active in the period, and those that recorded this indicator. */
struct workshop_coverage {
	unsigned active, reporting;
};
struct workshop_coverage counts_coverage(const struct report_counts *n, unsigned period,
					 const char *id);
/* Whether the indicator counted anything up to that month. NULL: any indicator. */
bool counts_have_begun(const struct report_counts *n, const char *id, unsigned month);
/* The devices at the workshops at the end of a month, with the status of that period. */
struct shown counts_stock(const struct report_counts *n, unsigned period, unsigned month);
/* The devices given to low-income households as the hub publishes them, in a département of
 * destination, or everywhere if that is NULL. */
struct shown counts_published(const struct report_counts *n, const struct report_scope *scope,
			      unsigned from, unsigned to, const char *department);

/* The same for the households that live in an area, from any workshop. It is a sum of published
 * numbers, so neither it nor a difference between two areas reveals anything new. */
struct shown counts_residents(const struct report_counts *n, const char *area, unsigned from,
			      unsigned to);

#endif
