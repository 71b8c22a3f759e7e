/* What went wrong with the devices of a donor, in words and on the pages. */
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/wording/lock.h"
#include "cli/workshop/certificate/proof.h"
#include "proto/device/device.h"

/* of one device */
#define DISKS_NAMED 3
/* Listed like a trouble: the donor's lists give one serial several inventory numbers. */
#define SEVERAL_NUMBERS (1u << TROUBLES)
/* Also listed like a trouble: the device has a lock that only its donor can release. */
#define STILL_LOCKED (SEVERAL_NUMBERS << 1)
/* Bytes of a paragraph (pdf.h). */
#define NAMES_ROOM 2000

/* t: one trouble, several, SEVERAL_NUMBERS or STILL_LOCKED. */
static bool has_trouble(const struct donation *p, const struct donor_device *d, unsigned t)
{
	const char *number[NUMBERS_MAX];
	if (t & STILL_LOCKED && d->locks)
		return true;
	return d->trouble & t
	       || (t & SEVERAL_NUMBERS && p->repeats
		   && proof_numbers(d, &p->lives->life[d->life], number) > 1);
}

/* A device can have several troubles, so only those of one trouble are in the summary. */
static unsigned count_devices(const struct donation *p, unsigned t)
{
	if (t < SEVERAL_NUMBERS)
		return trouble_count(p, t);
	unsigned count = t & TROUBLE_ABSENT ? p->unlisted : 0;
	for (unsigned i = 0; i < p->count + p->absent; i++)
		count += has_trouble(p, &p->device[i], t);
	return count;
}

unsigned trouble_count(const struct donation *p, enum donor_trouble t)
{
	return donor_count_troubles(p->total.trouble, t);
}

/* Whether data may be left on the disks of a device that is between two workshops. */
static bool waits_on_way(const struct donation *p)
{
	const unsigned both = TROUBLE_WAITING | TROUBLE_ON_WAY;
	for (unsigned i = 0; i < p->count; i++) {
		if ((p->device[i].trouble & both) == both)
			return true;
	}
	return false;
}

/* Returns true if data may be left on a device at a workshop that has left the network. */
static bool waits_at_closed(const struct donation *p)
{
	for (unsigned i = 0; i < p->count; i++) {
		if (p->device[i].trouble & TROUBLE_WAITING && proof_is_abandoned(p, &p->device[i]))
			return true;
	}
	return false;
}

static void put_waiting(const struct donation *p, unsigned count, const char *n,
			struct buffer *out)
{
	if (waits_at_closed(p))
		write_format(out, dngettext("trac",
			"%s device may still have data, at a workshop that has closed or left the "
			"network",
			"%s devices may still have data, and some or all are at a workshop that has "
			"closed or left the network",
			count), n);
	else if (waits_on_way(p))
		write_format(out, dngettext("trac",
			"%s device may still have data on a disk that is kept at a workshop or is "
			"in transit to a workshop",
			"%s devices may still have data on disks that are kept at a workshop or "
			"are in transit to a workshop",
			count), n);
	else
		write_format(out, dngettext("trac",
			"%s device may still have data on a disk that the workshop keeps",
			"%s devices may still have data on disks that the workshop keeps",
			count), n);
}

/* Returns NULL for the title that depends on more than the number of devices. */
static const char *title_format(enum donor_trouble t, unsigned count)
{
	switch (t) {
	case TROUBLE_LEFT:
		return dngettext("trac",
			"%s device left without a recorded wipe",
			"%s devices left without a recorded wipe",
			count);
	case TROUBLE_UNKNOWN:
		return dngettext("trac",
			"%s device left without a recorded wipe (disks unknown)",
			"%s devices left without a recorded wipe (disks unknown)",
			count);
	case TROUBLE_FAILED:
		return dngettext("trac",
			"%s device has a disk whose erasure failed",
			"%s devices have a disk whose erasure failed",
			count);
	case TROUBLE_DOUBT:
		return dngettext("trac",
			"%s device has a doubtful erasure: the recorded details of the erasure are "
			"contradictory",
			"%s devices have a doubtful erasure: the recorded details of the erasure "
			"are contradictory",
			count);
	case TROUBLE_LEVEL:
		return dngettext("trac",
			"%s device was erased less thoroughly than its data require",
			"%s devices were erased less thoroughly than their data require",
			count);
	case TROUBLE_LOST:
		return dngettext("trac",
			"%s device was lost or stolen",
			"%s devices were lost or stolen",
			count);
	case TROUBLE_ABSENT:
		return dngettext("trac",
			"%s device was announced and has not arrived",
			"%s devices were announced and have not arrived",
			count);
	case TROUBLE_ON_WAY:
		return dngettext("trac",
			"%s device was sent to another workshop, where it has not arrived",
			"%s devices were sent to another workshop, where they have not arrived",
			count);
	case TROUBLE_BACK:
		return dngettext("trac",
			"%s device had a disk that was returned to the donor without a recorded wipe",
			"%s devices had disks that were returned to the donor without a recorded wipe",
			count);
	case TROUBLE_SERIAL:
		return dngettext("trac",
			"%s device arrived under a serial number other than the announced one",
			"%s devices arrived under serial numbers other than the announced ones",
			count);
	case TROUBLE_DISPUTED:
		return dngettext("trac",
			"%s device is disputed: two workshops claim the device or one of its disks",
			"%s devices are disputed: two workshops claim each device or one of its disks",
			count);
	case TROUBLE_WAITING:
		break;
	}
	return NULL;
}

void trouble_title(const struct donation *p, enum donor_trouble t, bool french,
		   struct buffer *out)
{
	char n[NUMBER_TEXT];
	const unsigned count = trouble_count(p, t);
	number_text(count, french, n);
	if (t == TROUBLE_WAITING)
		put_waiting(p, count, n, out);
	else
		write_format(out, title_format(t, count), n);
}

/* The words beside the number of devices on the first page. */
static const char *trouble_label(const struct donation *p, unsigned t, unsigned n)
{
	switch (t) {
	case TROUBLE_LEFT:
		return dngettext("trac", "left without a recorded wipe",
			"left without a recorded wipe", n);
	case TROUBLE_UNKNOWN:
		return dngettext("trac", "left without a recorded wipe (disks unknown)",
				 "left without a recorded wipe (disks unknown)", n);
	case TROUBLE_FAILED:
		return dngettext("trac", "with a failed erasure", "with a failed erasure", n);
	case TROUBLE_DOUBT:
		return dngettext("trac", "with an erasure in doubt", "with an erasure in doubt", n);
	case TROUBLE_LEVEL:
		return dngettext("trac", "erased less thoroughly than required",
				 "erased less thoroughly than required", n);
	case TROUBLE_LOST:
		return dngettext("trac", "reported lost or stolen", "reported lost or stolen", n);
	case TROUBLE_ABSENT:
		return dngettext("trac", "announced, but not arrived", "announced, but not arrived",
				 n);
	case TROUBLE_ON_WAY:
		return dngettext("trac", "sent to another workshop, not arrived",
				 "sent to another workshop, not arrived", n);
	case TROUBLE_BACK:
		return dngettext("trac", "with a disk returned to the donor, no wipe recorded",
				 "with a disk returned to the donor, no wipe recorded", n);
	case TROUBLE_WAITING:
		if (waits_at_closed(p))
			return dngettext(
				"trac", "with no recorded wipe, at a workshop that has closed or left",
				"with no recorded wipe, some or all at a workshop that has closed or left", n);
		return waits_on_way(p)
			? dngettext("trac", "no recorded wipe yet, at a workshop or on the way to one",
				    "no recorded wipe yet, at a workshop or on the way to one", n)
			: dngettext("trac", "no recorded wipe yet, at the workshop",
				    "no recorded wipe yet, at the workshop", n);
	case TROUBLE_SERIAL:
		return dngettext("trac", "arrived under another serial number",
				 "arrived under other serial numbers", n);
	case TROUBLE_DISPUTED:
		return dngettext("trac", "in dispute between two workshops",
				 "in dispute between two workshops", n);
	case STILL_LOCKED:
		return dngettext("trac", "locked, which only the donor can release",
				 "locked, which only the donor can release", n);
	default:
		return dngettext("trac", "with several inventory numbers", "with several inventory numbers",
				 n);
	}
}

/* Names the disks whose erasure failed; no more than a few of a server. */
static void put_failed(const struct donation *p, const struct donor_device *d, struct buffer *out)
{
	const char *said[DEVICE_DISKS_MAX];
	struct donor_disks disks;
	unsigned count = 0;
	donor_disks(p, d, &disks);
	for (unsigned i = 0; i < disks.count; i++) {
		if (disks.item[i].data == DATA_FAILED && disks.item[i].serial)
			said[count++] = disks.item[i].serial;
	}
	if (!count)
		return;
	write_format(out, "%s", dngettext("trac", ", disk ", ", disks ", count));
	for (unsigned i = 0; i < count && i < DISKS_NAMED; i++)
		write_format(out, "%s%s", i ? ", " : "", said[i]);
	if (count > DISKS_NAMED)
		write_format(out, _(" and %zu more"), (size_t)count - DISKS_NAMED);
}

/* `last` has the reason of the previous device in the list, which is not repeated. */
static void put_level_reason(const struct donation *p, const struct donor_device *d, bool fr,
			     char last[VERDICT_REASON_MAX], struct buffer *out)
{
	struct verdict verdict[RULE_COUNT];
	const struct verdict *level = &verdict[RULE_DONOR_ERASURE];
	donor_verdicts(p, d, verdict);
	char reason[VERDICT_REASON_MAX];
	snprintf(reason, sizeof reason, "%.*s", fr ? level->size_fr : level->size,
		 fr ? level->reason_fr : level->reason);
	write_format(out, ", %s", strcmp(reason, last) ? reason : _("same reason"));
	memcpy(last, reason, sizeof reason);
}

/* "5CG8123ABC (INV-0431, disk S4EUNX0M715)" */
static void put_name(const struct donation *p, const struct donor_device *d, unsigned t, bool fr,
		     char reason[VERDICT_REASON_MAX], struct buffer *out)
{
	const char *name = proof_name(p, d), *number[NUMBERS_MAX];
	const unsigned numbers = proof_numbers(d, &p->lives->life[d->life], number);
	struct buffer details;             /* each begins with ", " */
	buffer_init(&details, NAMES_ROOM / 3);
	for (unsigned i = 0; i < numbers; i++) {
		if (strcmp(number[i], name))
			write_format(&details, ", %s", number[i]);
	}
	if (t == TROUBLE_SERIAL)
		write_format(&details, _(", announced as %s"), proof_listed(p, d));
	if (t == TROUBLE_LEVEL && d->truth[RULE_DONOR_ERASURE] == FALSE_)
		put_level_reason(p, d, fr, reason, &details);
	if (t == STILL_LOCKED) {
		write_format(&details, ", ");
		locks_write(d->locks, fr, &details);
	}
	if (t == TROUBLE_FAILED)
		put_failed(p, d, &details);
	write_format(out, "%s", name);
	if (details.used)
		write_format(out, "\u00a0(%s)", proof_text(&details) + strlen(", "));
	buffer_clear(&details);
}

/* Appends at most `most` devices from index *at on, and no more than out has room for. Advances *at
 * and returns how many it appended. */
static unsigned put_names(const struct donation *p, unsigned t, bool fr, unsigned *at,
			  unsigned most, struct buffer *out)
{
	char reason[VERDICT_REASON_MAX] = "";
	unsigned told = 0;
	for (; *at < p->count + p->absent && told < most && out->used < out->max / 2; ++*at) {
		if (!has_trouble(p, &p->device[*at], t))
			continue;
		write_format(out, "%s", told++ ? ", " : "");
		put_name(p, &p->device[*at], t, fr, reason, out);
	}
	return told;
}

/* Appends the devices that the first page names. Returns how many it left out. */
static unsigned put_first_names(const struct donation *p, unsigned t, bool fr, struct buffer *out)
{
	const unsigned named = count_devices(p, t) - (t == TROUBLE_ABSENT ? p->unlisted : 0);
	unsigned at = 0;
	/* of a list that is cut anyway, a few examples leave more room on the page */
	const unsigned most = named > PROOF_NAMES_MAX ? PROOF_NAMES_MAX / 2 : named;
	return named - put_names(p, t, fr, &at, most, out);
}

const char *trouble_mark(enum donor_trouble t)
{
	switch (t) {
	case TROUBLE_LEFT:
	case TROUBLE_UNKNOWN: return _("LEFT WITHOUT A RECORDED WIPE");
	case TROUBLE_DOUBT: return _("ERASURE IN DOUBT");
	case TROUBLE_LEVEL: return _("ERASURE BELOW REQUIRED LEVEL");
	case TROUBLE_ABSENT: return _("NOT ARRIVED");
	case TROUBLE_DISPUTED: return _("DISPUTED");
	/* its disk or its fate says it */
	case TROUBLE_FAILED:
	case TROUBLE_LOST:
	case TROUBLE_ON_WAY:
	case TROUBLE_BACK:
	case TROUBLE_WAITING:
	case TROUBLE_SERIAL: break;
	}
	return "";
}

/* --- on the pages --- */

/* Writes a row: the number on black, what it counts, and the names. */
static void put_row(struct pdf *pdf, unsigned count, const char *label, const char *names, bool fr)
{
	const struct pdf_style badge = {
		.size = 10.5f, .is_bold = true, .grey = 1, .align = PDF_CENTRE,
	};
	const struct pdf_style strong = { .size = 10, .is_bold = true };
	const struct pdf_style plain = { .size = PROOF_TEXT_SIZE };
	const float badge_width = count < 100 ? 18 : count < 1000 ? 24 : count < 10000 ? 33 : 39;
	const float x = PDF_MARGIN + badge_width + 8, width = PROOF_COLUMN_X - 10 - x;
	const float left = pdf_height(pdf, &strong, width, label);
	const float right = pdf_height(pdf, &plain, PROOF_COLUMN_WIDTH, names);
	const float height = (left > right ? left : right) + 5;
	char n[NUMBER_TEXT];
	pdf_need(pdf, height);
	const float top = pdf_y(pdf);
	pdf_fill(pdf, PDF_MARGIN, top - 0.5f, badge_width, 14.5f, 0);
	pdf_write(pdf, &badge, PDF_MARGIN, badge_width, number_text(count, fr, n));
	pdf_move(pdf, top + 0.5f);
	pdf_write(pdf, &strong, x, width, label);
	pdf_move(pdf, top + 1);
	pdf_write(pdf, &plain, PROOF_COLUMN_X, PROOF_COLUMN_WIDTH, names);
	pdf_fill(pdf, PDF_MARGIN, top + height, PDF_WIDTH, 0.4f, 0.5f);
	pdf_move(pdf, top + height + 5);
}

/* Writes a trouble with its first names; returns how many names were left out. */
static unsigned put_trouble(struct pdf *pdf, const struct donation *p, unsigned t, bool fr)
{
	const unsigned count = count_devices(p, t);
	char n[NUMBER_TEXT];
	struct buffer names;
	if (!count)
		return 0;
	buffer_init(&names, NAMES_ROOM);
	const unsigned left = put_first_names(p, t, fr, &names);
	if (left)
		write_format(&names, dngettext("trac", " and %s other (see the full list)",
					       " and %s others (see the full list)", left),
			     number_text(left, fr, n));
	if (t == TROUBLE_ABSENT && p->unlisted)
		write_format(&names, dngettext("trac", "%s%s with no known serial number",
					       "%s%s with no known serial number", p->unlisted),
			     names.used ? _("; ") : "", number_text(p->unlisted, fr, n));
	put_row(pdf, count, trouble_label(p, t, count), proof_text(&names), fr);
	buffer_clear(&names);
	return left;
}

/* Disks that came by themselves, and may have data on them. */
static void put_disks(struct pdf *pdf, const struct donation *p, bool fr)
{
	const unsigned open = p->loose_count - p->total.loose_clean;
	struct buffer names;
	unsigned told = 0;
	if (!open)
		return;
	buffer_init(&names, NAMES_ROOM);
	for (unsigned i = 0; i < p->loose_count && told < PROOF_NAMES_MAX; i++) {
		if (!p->loose[i].clean)
			write_format(&names, "%s%s", told++ ? ", " : "", p->loose[i].part->said);
	}
	if (told < open)
		write_format(&names, ", ...");
	put_row(pdf, open, dngettext("trac", "separate disk that may still hold data",
				     "separate disks that may still hold data", open),
		proof_text(&names), fr);
	buffer_clear(&names);
}

/* Writes what went well, and what limits the figures. */
static void put_notes(struct pdf *pdf, const struct donation *p, const struct proof_frame *by)
{
	/* with any of these, data may have left the workshop */
	const unsigned exposed = TROUBLE_LEFT | TROUBLE_UNKNOWN | TROUBLE_DOUBT | TROUBLE_LEVEL
				 | TROUBLE_LOST | TROUBLE_ON_WAY | TROUBLE_BACK | TROUBLE_DISPUTED;
	const bool all_came = p->total.announced && !by->waiting
			      && !trouble_count(p, TROUBLE_ABSENT);
	struct buffer notes;
	buffer_init(&notes, 4000);
	if (p->total.arrived && !donor_count_troubles(p->total.trouble, exposed))
		write_format(&notes, "%s ", all_came
			     ? _("Every device arrived. According to the records, none left without a required wipe.")
			     : _("According to the records, no device left without a required wipe."));
	if (p->loose_count) {
		write_format(&notes, dngettext("trac",
			"%u disk arrived without a computer (%u erased or destroyed).",
			"%u disks arrived without a computer (%u of them erased or destroyed).",
			p->loose_count),
			     p->loose_count, p->total.loose_clean);
		write_u8(&notes, ' ');
	}
	proof_add_limits(p, by, &notes);
	pdf_write(pdf, &(struct pdf_style){ .size = PROOF_TEXT_SIZE }, PDF_MARGIN, PDF_WIDTH,
		  proof_text(&notes));
	proof_put_reach(pdf, by);
	buffer_clear(&notes);
}

unsigned trouble_put(struct pdf *pdf, const struct donation *p, const struct proof_frame *by)
{
	const unsigned devices = count_devices(p, ~0u);
	char heading[160], n[NUMBER_TEXT];
	unsigned left = 0;
	snprintf(heading, sizeof heading, devices
		 ? dngettext("trac", "What went wrong with %s device",
			     "What went wrong with %s devices", devices)
		 : _("What went wrong"), number_text(devices, by->french, n));
	pdf_heading(pdf, heading);
	for (unsigned t = 1; t <= STILL_LOCKED; t <<= 1)
		left += put_trouble(pdf, p, t, by->french);
	put_disks(pdf, p, by->french);
	if (by->waiting)
		put_row(pdf, by->waiting, dngettext("trac", "row of the donor's list not yet recorded",
			"rows of the donor's lists not yet recorded", by->waiting), by->waiting_names,
			by->french);
	put_notes(pdf, p, by);
	return left;
}

/* All names of a trouble, in as many paragraphs as they need. */
static void put_all_names(struct pdf *pdf, const struct donation *p, unsigned t, bool fr)
{
	const unsigned count = count_devices(p, t);
	char title[240], n[NUMBER_TEXT];
	struct buffer names;
	unsigned at = 0;
	buffer_init(&names, NAMES_ROOM);
	snprintf(title, sizeof title, "%s %s", number_text(count, fr, n),
		 trouble_label(p, t, count));
	pdf_strong(pdf, title);
	while (put_names(p, t, fr, &at, count, &names)) {
		pdf_text(pdf, "%s", proof_text(&names));
		buffer_reset(&names);
	}
	pdf_space(pdf);
	buffer_clear(&names);
}

void trouble_put_all(struct pdf *pdf, const struct donation *p, bool fr)
{
	struct buffer ignored;
	buffer_init(&ignored, NAMES_ROOM);
	pdf_heading(pdf, _("Full list of devices for which something went wrong"));
	for (unsigned t = 1; t <= STILL_LOCKED; t <<= 1) {
		if (put_first_names(p, t, fr, &ignored))
			put_all_names(pdf, p, t, fr);
		buffer_reset(&ignored);
	}
	buffer_clear(&ignored);
}
