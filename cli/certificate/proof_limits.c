/* What a reader must know of the figures on the first page of a proof. */
#include <stdarg.h>

#include "cli/certificate/proof.h"
#include "cli/output/lang.h"

__attribute__((format(printf, 2, 3)))
static void add_sentence(struct buffer *out, const char *fmt, ...)
{
	char text[400];
	va_list args;
	va_start(args, fmt);
	vsnprintf(text, sizeof text, fmt, args);
	va_end(args);
	write_format(out, "%s ", text);
}

/* Whether a disk of it was erased or destroyed, and another was not. */
static bool is_partly_erased(const struct donor_year *p, const struct donor_device *d)
{
	struct donor_disks disks;
	bool done = false, open = false;
	if (!d->has_disk || d->clean)
		return false;
	donor_disks(p, d, &disks);
	for (unsigned i = 0; i < disks.count; i++) {
		const enum data_state data = disks.item[i].data;
		done |= data == DATA_ERASED || data == DATA_DESTROYED;
		open |= data == DATA_FAILED || data == DATA_TO_ERASE;
	}
	return done && open;
}

/* Says how far the devices that are counted as erased are so, and why others are not among them. */
static void add_erased(const struct donor_year *p, struct buffer *out)
{
	unsigned unverified = 0, unreported = 0, partly = 0, ordinary = 0;
	for (unsigned i = 0; i < p->count; i++) {
		const struct donor_device *d = &p->device[i];
		const bool counts = d->outcome == OUTCOME_ERASED;
		unverified += counts && d->is_unverified;
		unreported += counts && d->is_unreported;
		partly += is_partly_erased(p, d);
		ordinary += counts && d->may_be_short;
	}
	if (partly)
		add_sentence(out, dngettext("trac",
			"%u device does not count as erased: only some of its disks were erased.",
			"%u devices do not count as erased: only some of their disks were erased.",
			partly), partly);
	if (unverified)
		add_sentence(out, dngettext("trac",
			"For %u erased device, the result of the wipe was not verified.",
			"For %u erased devices, the result of the wipe was not verified.",
			unverified), unverified);
	if (ordinary)
		add_sentence(out, dngettext("trac",
			"For %u erased device, the wipe is sufficient for non-personal data only. "
			"The donor has not stated whether the device held personal data.",
			"For %u erased devices, the wipe is sufficient for non-personal data only. "
			"The donor has not stated whether they held personal data.",
			ordinary), ordinary);
	if (unreported)
		add_sentence(out, dngettext("trac",
			"For %u erased device, the workshop declared the wipe but attached no "
			"report of a wipe tool.",
			"For %u erased devices, the workshop declared the wipe but attached no "
			"report of a wipe tool.",
			unreported), unreported);
	else if (p->clean && p->erased)
		add_sentence(out, "%s", _("Every counted wipe has a tool's report."));
}

void proof_add_limits(const struct donor_year *p, const struct proof_frame *by, struct buffer *out)
{
	unsigned nothing = 0;
	for (unsigned i = 0; i < by->proved->count; i++)
		nothing += by->proved->entry[i].proof == LINE_REVOKED;
	if (nothing)
		add_sentence(out, dngettext("trac",
			"%u event is not counted, because the authority has revoked the member "
			"that recorded it.",
			"%u events are not counted, because the authority has revoked the member "
			"that recorded them.",
			nothing), nothing);
	add_erased(p, out);
	if (p->again)
		add_sentence(out, dngettext("trac",
			"%u row of the donor's lists is a duplicate; each device counts once.",
			"%u rows of the donor's lists are duplicates; each device counts once.",
			p->again), p->again);
	if (p->earlier)
		add_sentence(out, dngettext("trac",
			"%u device was donated or retired in an earlier year, and also appears in "
			"that year's certificate.",
			"%u devices were donated or retired in earlier years, and also appear in "
			"those years' certificates.",
			p->earlier), p->earlier);
	if (!p->announced && !by->choice.device_count)
		add_sentence(out, "%s", _("No list of the donated devices was recorded: compare "
					  "the number that arrived with the number that you "
					  "gave."));
}
