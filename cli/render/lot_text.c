/* Sentences about the announced and the received devices of a lot. */
#include "cli/render/lot_text.h"

#include "cli/core/contacts/contacts.h"
#include "cli/core/home/home.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"

const char *lot_row_text(const struct lot_row *row)
{
	switch (row->match) {
	case LOT_ARRIVED:
		return _("arrived");
	case LOT_MISSING:
		return row->is_given_up ? _("reported missing by the workshop") : _("missing");
	case LOT_UNEXPECTED:
		return _("unexpected");
	case LOT_MISMATCH:
		return _("arrived, but its serial number differs from the announced one");
	}
	return "?";
}

static void say_missing(const struct brief *b, const struct lot_report *r)
{
	const unsigned missing = r->lot.number[LOT_MISSING];
	const uint64_t received = lot_report_received(r);
	char number[NUMBER_TEXT];
	struct buffer text;
	unsigned given_up = 0;
	for (unsigned i = 0; i < r->lot.count; i++)
		given_up += r->lot.row[i].match == LOT_MISSING && r->lot.row[i].is_given_up;
	const bool is_closed = missing && given_up == missing;
	buffer_init(&text, BRIEF_TEXT_MAX);
	/* announced by number, without serials */
	if (!missing && received < r->lot.promised)
		write_format(&text, _("! %s fewer devices arrived than were announced."),
			     number_text(r->lot.promised - received, b->french, number));
	if (is_closed)
		write_format(&text,
			     dngettext("trac", "%u announced device will not come.",
				       "%u announced devices will not come.", missing),
			     missing);
	else if (missing)
		write_format(&text,
			     dngettext("trac", "! %u announced device is missing.",
				       "! %u announced devices are missing.", missing),
			     missing);
	if (text.used)
		brief_say(b, is_closed ? INK_PLAIN : INK_ALARM, &text);
	buffer_clear(&text);
}

bool lot_say_needs(const struct brief *b, const struct lot_report *r)
{
	const unsigned *n = r->lot.number;
	struct buffer text;
	buffer_init(&text, BRIEF_TEXT_MAX);
	say_missing(b, r);
	if (n[LOT_UNEXPECTED]) {
		write_format(&text,
			     dngettext("trac", "%u device arrived without being announced.",
				       "%u devices arrived without being announced.",
				       n[LOT_UNEXPECTED]),
			     n[LOT_UNEXPECTED]);
		brief_say(b, INK_PLAIN, &text);
	}
	if (n[LOT_MISMATCH]) {
		write_format(&text,
			     dngettext("trac", "%u serial was misread: compare it with the device.",
				       "%u serials were misread: compare them with the devices.",
				       n[LOT_MISMATCH]),
			     n[LOT_MISMATCH]);
		brief_say(b, INK_PLAIN, &text);
	}
	buffer_clear(&text);
	return n[LOT_MISSING] || n[LOT_MISMATCH] || n[LOT_UNEXPECTED];
}

void lot_say_sum(const struct brief *b, const struct lot_report *r, struct buffer *out)
{
	char number[2][NUMBER_TEXT], known[DONOR_NAME_SIZE];
	const char *donor = r->choice.lot ? NULL : r->choice.donor;
	if (donor && b->view->home && donors_name(b->view->home, donor, known))
		donor = known;
	write_format(out,
		     donor ? _("Devices from donor %s: %s announced, %s arrived.")
			   : _("Devices of lot %s: %s announced, %s arrived."),
		     safe(donor ? donor : r->choice.lot),
		     number_text(r->lot.promised, b->french, number[0]),
		     number_text(lot_report_received(r), b->french, number[1]));
}
