/* Turns a misfit into a warning, and advises the commands that the user may have meant. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/observer.h"
#include "cli/core/recording/internal.h"
#include "proto/base/shell.h"
#include "proto/calendar/commune.h"
#include "proto/members/member.h"
#include "proto/wire/unpack.h"

/* The warning of an unknown device depends on the kind of event, as in released versions. */
static enum warning find_warning(enum misfit m, const struct warnings *w)
{
	if (m == MISFIT_UNKNOWN)
		return w->text[WARNING_NEVER_RECEIVED] ? WARNING_NEVER_RECEIVED
						       : WARNING_NOT_ARRIVED;
	return m == MISFIT_REPEATED ? WARNING_REPEATED : WARNING_STILL_AWAY;
}

void warnings_add_misfit(struct warnings *w, enum misfit m)
{
	static const char *const reason[] = {
		[MISFIT_UNKNOWN] = N_("has not arrived here"),
		[MISFIT_LENT] = N_("still lent, so a new arrival may count it twice"),
		[MISFIT_RENTED] = N_("still rented out, so a new arrival may count it twice"),
		[MISFIT_WITH_PARTNER] =
			N_("still with a partner, so a new arrival may count it twice"),
		[MISFIT_REPEATED] = N_("the same action is already recorded on that day"),
	};
	if (m && !w->text[find_warning(m, w)])
		w->text[find_warning(m, w)] = reason[m];
}

/* --- the events of a batch --- */

/* Returns true if a waiting event is a detail of the same action as the next one. */
static bool precedes_main(const struct batch *b, unsigned position)
{
	const struct queued_event *one = &b->queue->event[position], *next = one + 1;
	if (position + 1 >= b->count || !next->continues || !one->opened
	    || !misfit_is_detail(one->kind) || one->kind == next->kind)
		return false;
	const char *device = event_lookup_key(one->opened), *other = event_lookup_key(next->opened);
	return device && other && !strcmp(device, other);
}

void misfit_check(struct batch *b, unsigned position, const struct lives *all,
		  const struct life_input *input)
{
	struct queued_event *one = &b->queue->event[position];
	one->misfit = MISFIT_NONE;
	one->details = 0;
	if (!input || b->options.finds_effects || precedes_main(b, position))
		return;
	while (one->details < position && precedes_main(b, position - one->details - 1))
		one->details++;
	one->misfit = misfit_find(all, input, one->details);
}

/* --- advice --- */

static json_t *advise_return(const struct batch *b, unsigned position)
{
	const bool has_partner = b->queue->event[position].misfit == MISFIT_WITH_PARTNER;
	struct fault ignored; /* The event is valid. */
	char day[TIME_TEXT] = "";
	Trac__Event *e = event_open(batch_event(b, position), &ignored);
	if (event_has_only_day(e))
		date_text(e->time_ms, event_zone(e), false, day);
	const struct shell_command command =
		shell_command("trac record returned %s reason=%s", event_lookup_key(e),
			      has_partner ? "from_partner" : "loan_ended");
	unpack_free(e);
	return json_sprintf("%s%s%s", command.text, *day ? " date=" : "", day);
}

json_t *misfit_advise(const struct batch *b, unsigned position, enum warning w)
{
	const struct queued_event *one = &b->queue->event[position];
	if (!one->misfit || w != find_warning(one->misfit, &one->warnings))
		return NULL;
	/* A dry run has no reference, and must give the same warnings as the real request. */
	if (w != WARNING_STILL_AWAY)
		return json_string("trac undo REFERENCE");
	return advise_return(b, position);
}

void misfit_tell(const struct batch *b, unsigned position, enum warning w, const json_t *advice)
{
	const struct queued_event *one = &b->queue->event[position];
	char range[2 * REFERENCE_MAX];
	if (!advice || (!one->is_acknowledged && w != WARNING_STILL_AWAY))
		return;
	observer_notice(_("If this is a mistake, run:\n"));
	if (one->is_acknowledged) {
		const size_t size = strlen(
			member_reference(b->member, b->epoch, one->index - one->details, range));
		if (one->details)
			snprintf(range + size, sizeof range - size, "-%" PRIu64, one->index);
		observer_notice("  %s\n", shell_command("trac undo %s", range).text);
	}
	if (w == WARNING_STILL_AWAY)
		observer_notice("  %s\n", json_string_value(advice));
}
