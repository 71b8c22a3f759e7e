/* What a reader must know of the figures on the first page of a proof. */
#include <stdarg.h>

#include "cli/core/output/lang.h"
#include "cli/workshop/certificate/proof.h"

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

/* Says how far the devices that are counted as erased are so, and why others are not among them. */
static void add_erased(const struct donation *p, struct buffer *out)
{
	const unsigned *caveat = p->total.caveat;
	const unsigned unverified = caveat[CAVEAT_UNVERIFIED], partly = caveat[CAVEAT_PARTLY];
	const unsigned unreported = caveat[CAVEAT_UNREPORTED];
	const unsigned ordinary = caveat[CAVEAT_NOT_PERSONAL];
	if (partly)
		add_sentence(out, dngettext("trac",
			"%u device does not count as erased: only some of its disks have a recorded wipe.",
			"%u devices do not count as erased: only some of their disks have a recorded wipe.",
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
	else if (p->total.clean && p->total.wipes)
		add_sentence(out, "%s", _("Every counted wipe has a tool's report."));
}

static void add_void(const struct opened_bundle *b, struct buffer *out)
{
	unsigned nothing = 0, failures = 0;
	for (const struct proved_entry *e = b->entry; e != b->entry + b->count; e++) {
		nothing += e->proof == LINE_REVOKED && !e->counts;
		failures += e->proof == LINE_REVOKED && e->counts;
	}
	if (nothing)
		add_sentence(out, dngettext("trac",
			"%u event is not counted, because the authority has revoked the member "
			"that recorded it.",
			"%u events are not counted, because the authority has revoked the member "
			"that recorded them.",
			nothing), nothing);
	if (failures)
		add_sentence(out, dngettext("trac",
			"%u failed erasure is void, because the authority has revoked the member "
			"that recorded it. As a precaution, it still counts.",
			"%u failed erasures are void, because the authority has revoked the member "
			"that recorded them. As a precaution, they still count.",
			failures), failures);
}

void proof_add_limits(const struct donation *p, const struct proof_frame *by, struct buffer *out)
{
	add_void(by->proved, out);
	add_erased(p, out);
	const unsigned handed_over = proof_use(p).hand_overs;
	if (handed_over > p->total.fate[DONOR_WITH_USER])
		add_sentence(out, dngettext("trac",
			"%u device has reached a user, but has since come back or was lost.",
			"%u devices have reached a user, including those that have since come back "
			"or were lost.",
			handed_over), handed_over);
	if (p->reassigned)
		add_sentence(out, dngettext("trac",
			"%u announced device is not counted, because its arrival is not recorded "
			"as this donor's.",
			"%u announced devices are not counted, because their arrival is not recorded "
			"as this donor's.",
			p->reassigned), p->reassigned);
	if (p->repeats)
		add_sentence(out, dngettext("trac",
			"%u row of the donor's lists is a duplicate; each device counts once.",
			"%u rows of the donor's lists are duplicates; each device counts once.",
			p->repeats), p->repeats);
	if (p->total.earlier)
		add_sentence(out, dngettext("trac",
			"%u device was donated or retired in an earlier year, and also appears in "
			"that year's certificate.",
			"%u devices were donated or retired in earlier years, and also appear in "
			"those years' certificates.",
			p->total.earlier), p->total.earlier);
	if (p->withdrawn)
		add_sentence(out, _("Devices that the workshop has removed from the receipt: %u."),
			     p->withdrawn);
	if (!p->total.announced && !p->reassigned && !by->choice.device_count)
		add_sentence(out, "%s", _("No list of the donated devices was recorded: compare "
					  "the number that arrived with the number that you "
					  "gave."));
}
