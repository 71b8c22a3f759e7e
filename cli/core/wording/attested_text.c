/* Reports what the attestations of hubs establish, as text and as JSON. */
#include "cli/core/wording/attested_text.h"

#include <inttypes.h>
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"

#define HUBS_TEXT (2 * MEMBER_NAME_MAX + 80)

/* The authority was admitted first, so it is never the second one. */
static const char *hubs_text(const struct completeness *c, char out[HUBS_TEXT])
{
	const bool is_authority = c->hub[0]->role == TRAC__ROLE__AUTHORITY;
	if (c->hub_count == 1 && is_authority)
		snprintf(out, HUBS_TEXT, "%s", _("the network's authority"));
	else if (c->hub_count == 1)
		snprintf(out, HUBS_TEXT, _("hub %s"), c->hub[0]->name);
	else if (is_authority)
		snprintf(out, HUBS_TEXT, _("hub %s and the network's authority"), c->hub[1]->name);
	else
		snprintf(out, HUBS_TEXT, _("hubs %s and %s"), c->hub[0]->name, c->hub[1]->name);
	return out;
}

static void write_attested(const struct completeness *c, bool french, struct buffer *out)
{
	char time_room[TIME_TEXT], hubs_room[HUBS_TEXT];
	const char *time = time_text(c->time_ms, 0, french, time_room);
	const char *hubs = hubs_text(c, hubs_room);
	if (*c->donor)
		write_format(out,
			     _("this file is complete as of %s UTC, according to %s, for all "
			       "devices recorded under donor %s"),
			     time, hubs, c->donor);
	else if (c->covered < c->device_count)
		write_format(out,
			     _("this file is complete as of %s UTC, according to %s, for only %u "
			       "of its %u devices"),
			     time, hubs, c->covered, c->device_count);
	else if (c->covered == 1)
		write_format(out,
			     _("this file is complete as of %s UTC, according to %s, for this "
			       "device only"),
			     time, hubs);
	else
		write_format(out,
			     _("this file is complete as of %s UTC, according to %s, for these %u "
			       "devices only"),
			     time, hubs, c->covered);
	if (c->days_old > 0) {
		write_format(out, ". ");
		write_format(out,
			     dngettext("trac",
				       "The attestation dates from %u day before this file was "
				       "made, so later events may be missing",
				       "The attestation dates from %u days before this file was "
				       "made, so later events may be missing",
				       c->days_old),
			     c->days_old);
	}
	if (c->is_lagging)
		write_format(out, ". %s",
			     _("No attesting hub was up to date with the network when it signed, "
			       "so events may be missing"));
}

static const char *unattested_text(enum attestation_flaw flaw)
{
	static const char *const text[] = {
		[FLAW_NONE] = N_("nobody has attested that this file is complete"),
		[FLAW_INVALID] = N_("nobody has attested that this file is complete: its "
				    "attestation is damaged, or not signed by a hub"),
		[FLAW_QUESTION] = N_("nobody has attested that this file is complete: its "
				     "attestation is for another donor, or covers fewer devices "
				     "than the file"),
		[FLAW_BEHIND] = N_(
			"nobody has attested that this file is complete: its "
			"attestation is from a hub that had not yet received all events"),
		[FLAW_FORKED] = N_("nobody has attested that this file is complete: some of its "
				   "events are from a log that exists in two conflicting versions"),
	};
	return _(text[flaw]);
}

const char *attested_sentence(const struct completeness *c, bool french, char out[ATTESTED_TEXT])
{
	struct buffer text;
	buffer_init(&text, ATTESTED_TEXT);
	if (c->missing_count > 0)
		write_format(&text,
			     dngettext("trac",
				       "INCOMPLETE: this file lacks %u event that a hub "
				       "has attested",
				       "INCOMPLETE: this file lacks %u events that a hub has "
				       "attested",
				       c->missing_count),
			     c->missing_count);
	else if (c->differs)
		write_format(&text, "%s",
			     _("CONTRADICTED: some events in this file differ from the versions "
			       "that a hub has attested"));
	else if (c->hub_count > 0)
		write_attested(c, french, &text);
	else
		write_format(&text, "%s", unattested_text(c->flaw));
	snprintf(out, ATTESTED_TEXT, "%s", text_end(&text));
	buffer_clear(&text);
	return out;
}

json_t *attested_json(const struct completeness *c)
{
	json_t *hubs = json_array(), *missing = json_array();
	const char *state = completeness_is_refuted(c) ? "incomplete"
			    : c->hub_count > 0         ? "complete"
						       : "none";
	char time[30];
	civil_format(c->time_ms, 0, time);
	for (unsigned i = 0; i < c->hub_count; i++)
		json_array_append_new(hubs, json_string(c->hub[i]->name));
	for (unsigned i = 0; i < c->missing_count; i++)
		json_array_append_new(missing, json_sprintf("%s/%" PRIu64, c->missing[i].log,
							    c->missing[i].index));
	return json_pack("{s:s, s:o, s:s?, s:i, s:b, s:s?, s:i, s:i, s:o, s:b}", "state", state,
			 "hubs", hubs, "time", c->hub_count ? time : NULL, "days_old",
			 (int)c->days_old, "lagging", (int)c->is_lagging, "donor",
			 *c->donor ? c->donor : NULL, "devices", (int)c->device_count,
			 "devices_covered", (int)c->covered, "missing", missing, "differs",
			 (int)c->differs);
}
