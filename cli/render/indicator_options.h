/* The options that all commands about indicators share. */
#ifndef TRAC_RENDER_INDICATOR_OPTIONS_H
#define TRAC_RENDER_INDICATOR_OPTIONS_H

#include "cli/core/indicators/indicators.h"
#include "cli/terminal/complete.h"

/* The options that select what is counted. */
// clang-format off
#define ASKED_OPTIONS \
	{ "year", 0, "YYYY", false, N_("count only this year") }, \
	{ "month", 0, "YYYY-MM", false, N_("count only this month") }, \
	{ "from", 0, "YYYY-MM", false, N_("the first month to include") }, \
	{ "to", 0, "YYYY-MM", false, N_("the last month to include") }, \
	{ "region", 0, "R", false, N_("count only workshops in this region, such as Bretagne or " \
				      "53") }, \
	{ "department", 0, "D", false, N_("count only workshops in these départements, such as " \
					  "31 or 2A,2B") }, \
	{ "origin", 0, "D", false, N_("count only devices that came from this département") }, \
	{ "destination", 0, "D", false, N_("count only devices that went to this département") }, \
	{ "member", 0, "NAME", false, N_("count only the activity of this member") }, \
	{ "agreement", 0, "NAME", false, N_("at a workshop: count only its activity under this " \
					    "agreement, or under none if NAME is empty") }
// clang-format on

/* Returns the request that the options and operands describe. It borrows from them. */
struct indicator_request indicator_options(const struct context *c, const struct arguments *a);
/* For commands that list the devices behind indicators, when --member is absent. At a workshop that
 * lacks the logs of the others, returns its own name in `out`, and tells the user. Otherwise
 * returns NULL, which selects all members. */
const char *asked_default_member(const struct context *c, char out[MEMBER_NAME_MAX + 1]);
/* Offers the indicators, and the values of --by. */
void asked_complete(const struct completion *request);

#endif
