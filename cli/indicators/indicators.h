/* How figures are asked for, and written for people and for programs. */
#ifndef TRAC_INDICATORS_INDICATORS_H
#define TRAC_INDICATORS_INDICATORS_H

#include "cli/indicators/figure_options.h"
#include "cli/output/csv.h"
#include "proto/figure/status.h"

/* One line of output. All strings are borrowed. */
struct shown {
	const char *id, *label, *label_fr;
	const char *group;             /* as struct figure_group names it */
	enum unit unit;
	uint64_t numerator, denominator;
	bool divided;                  /* has a denominator, which may be 0 */
	bool towards_target;           /* share of a large target: needs more decimals */
	enum figure_status status;
	uint64_t unattributed;         /* hand-overs that it may lack */
	uint64_t withdrawn;            /* part of the numerator that the value omits */
};

/* The figure as it is shown; "?" if this version does not know it. */
struct shown shown_figure(const Trac__Figure *figure);
void shown_qualify(struct shown *s, const struct qualified *q);
/* Row i of a reply, with its status. */
struct shown shown_row(const Trac__IndicatorReply *r, size_t i);
/* Writes a value for people with its status: "12", "at least 12" or "not yet known". */
const char *status_text(enum figure_status status, const char *value, char out[NUMBER_TEXT]);
/* The value with its unit and status, such as "53.00 EUR"; "-" if the denominator is 0. Returns
 * out. */
const char *shown_value(const struct shown *s, bool french, char out[NUMBER_TEXT]);
/* The same for programs: with a decimal point, without separators, unit or status. "" if there is
 * none. A ratio that is not yet known has the value of the cases that are reported so far. */
const char *shown_plain(const struct shown *s, char out[NUMBER_TEXT]);
/* "numerator / denominator" of a value; "" for plain sums and for medians. */
const char *shown_parts(const struct shown *s, bool french, char out[2 * NUMBER_TEXT]);

/* trac indicators --population FILE (fragile.c) */
int indicators_fragile(struct context *c, const struct arguments *a, struct fault *f);

#endif
