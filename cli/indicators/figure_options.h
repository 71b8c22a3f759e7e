/* What people ask figures for, with the same options for every verb: months, places, members,
 * groups. */
#ifndef TRAC_INDICATORS_FIGURE_OPTIONS_H
#define TRAC_INDICATORS_FIGURE_OPTIONS_H

#include "cli/output/lang.h"
#include "cli/verb.h"
#include "proto/event/value.h"
#include "proto/figure/figure_sum.h"
#include "proto/wire/control.pb-c.h"

/* The rows of the options that narrow figures down, for the table of a verb. */
#define ASKED_OPTIONS \
	{ "month", 0, "YYYY-MM", false, N_("count only this month") }, \
	{ "from", 0, "YYYY-MM", false, N_("the first month to include") }, \
	{ "to", 0, "YYYY-MM", false, N_("the last month to include") }, \
	{ "department", 0, "D", false, N_("count only workshops in this département, such as 31, " \
					  "2A or 974") }, \
	{ "origin", 0, "D", false, N_("count only devices that came from this département") }, \
	{ "destination", 0, "D", false, N_("count only devices that went to this département") }, \
	{ "member", 0, "NAME", false, N_("count only the activity of this member") }, \
	{ "agreement", 0, "NAME", false, N_("at a workshop: count only its activity under this " \
					    "agreement, or under none if NAME is empty") }

/* A way to group figures. */
struct dimension {
	const char *word, *french;     /* "month", "mois": both are accepted */
	Trac__GroupBy by;
	const char *title;             /* of its column; N_() */
};

#define MONTH_SIZE sizeof "2026-03"

/* Holds what a request points to. */
struct asked_room {
	char from[MONTH_SIZE], to[MONTH_SIZE];
	char department[VALUE_TEXT_SIZE], origin[VALUE_TEXT_SIZE], destination[VALUE_TEXT_SIZE];
	char member[MEMBER_NAME_MAX + 1], agreement[VALUE_TEXT_SIZE];
	unsigned dimension_count;      /* 0: not grouped */
	const struct dimension *dimension[FIGURE_DIMENSIONS_MAX];
	Trac__GroupBy then_by[FIGURE_DIMENSIONS_MAX];
};

/* Convert between year * 12 + month - 1 and a valid "2026-03". */
void month_name(unsigned month, char out[MONTH_SIZE]);
unsigned month_read(const char *text);
/* Reads a month as people type it, 2026-03, 03/2026 or mars 2026, and writes it as 2026-03. option:
 * which one, for messages. FAULT_USAGE. */
int asked_month(const char *option, const char *text, char out[MONTH_SIZE], struct fault *f);
/* Fills the request from the options, and from the operands, which name figures. The request
 * borrows from both. An agreement is one of the member of that home. FAULT_USAGE. */
int asked_fill(Trac__IndicatorRequest *q, const struct arguments *a, const char *home,
	       struct asked_room *room, struct fault *f);
/* Writes the name of an agreement as an event would have it. FAULT_INPUT: it is not valid. */
int asked_agreement(const char *text, char out[VALUE_TEXT_SIZE], struct fault *f);
/* For commands that list the devices behind indicators, when --member is absent. At a workshop that
 * lacks the logs of the others, returns its own name in `out`, and tells the user. Otherwise
 * returns NULL, which selects all members. */
const char *asked_default_member(const struct context *c, char out[MEMBER_NAME_MAX + 1]);
/* Offers the indicators, and the values of --by. */
void asked_complete(const struct completion *request);

#endif
