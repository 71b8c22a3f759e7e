/* What verbs say, for people at a page: their refusals in the words of its forms, and with
 * advice that can be followed there. */
#include "cli/web/advice.h"

#include <string.h>

#include "cli/output/lang.h"
#include "cli/output/text.h"
#include "cli/web/web.h"

/* --- messages that name a command --- */

/* tests/unit/test_advice.c fails if the source no longer has one of these templates. */
const struct advice advice_table[] = {
	{ "this file is neither a list with columns nor the output of a known tool. For the "
	  "supported formats, run trac import --help",
	  N_("this file is neither a list with columns nor the report of a known tool") },
	{ "the sheets \"%.100s\" and \"%.100s\" both contain a list. Choose one with trac import "
	  "--sheet NAME, or save it as a separate file",
	  N_("the sheets \"%.100s\" and \"%.100s\" both contain a list: choose one") },
	{ "the output of this wipe command has no disk serial number. Record the wipe with trac "
	  "scan, then dismiss the file",
	  N_("the file does not identify the disk. Record the wipe on the page of the device, then "
	     "leave the file out") },
	{ "the file does not identify the wiped disk. Record the wipe with trac scan, then dismiss "
	  "the file",
	  N_("the file does not identify the disk. Record the wipe on the page of the device, then "
	     "leave the file out") },
	{ "the file lacks details of this wipe. Record the wipe with trac scan, then run trac "
	  "review --dismiss %u",
	  N_("the file lacks details of this wipe. Record it on the page of the device, then leave the"
	     " file out") },
	{ "line %u: the disk %s was wiped by another method (%s), and the file lacks the details. "
	  "Record the wipe with trac scan, then dismiss this item",
	  N_("line %u: the disk %s was erased in another way (%s). Record that on the page of the "
	     "device, then leave this out") },
	{ "photos cannot be imported. Record what the photo shows with trac scan, or store it with "
	  "trac attach",
	  N_("a photo cannot be imported. Record what it shows on the page of the device") },
	{ "the machine information of a Chromebook cannot be imported. Scan its serial number with "
	  "trac scan, or import the list of devices from Google Admin",
	  N_("the machine information of a Chromebook cannot be imported. Scan its serial number, or "
	     "import the list of devices from Google Admin") },
	{ "same content as %s, and no serial number. If this is another machine, put a label on it "
	  "and record it with trac scan",
	  N_("same content as %s, without a serial number. If it is another machine, label it and scan"
	     " the label") },
	{ "the file contains no serial number, UUID, IMEI or board number. Specify the device with "
	  "trac review",
	  N_("the file does not identify its device: enter the serial number") },
	{ "%.60s looks like %.60s, which was typed by hand. Accept this item. If they are the same "
	  "device, then run trac same %.60s %.60s",
	  N_("%.60s looks like %.60s, which was typed by hand. Record this. If both are one device, "
	     "join them on its page") },
	{ "its chassis has the serial number of the device %.60s. Accept this item. If its "
	  "mainboard was replaced, then run trac same %.60s %.60s",
	  N_("its chassis has the serial number of %.60s. Record this. If its mainboard was replaced, "
	     "join both on the page of the device") },
	{ "there is no item %.20s to review. Run trac review to list the items",
	  N_("this question is already answered: load the page again") },
	{ "this file describes no device. Dismiss it with trac review --dismiss %u. If it "
	  "certifies a wipe, run trac review --accept %u kind=data_erased and enter the details",
	  N_("no device can be read in this file. If it certifies a wipe, record that on the page of "
	     "the device. Then leave the file out") },
	{ "this list does not state what happened to its devices. Import it by itself, and trac "
	  "will ask you",
	  N_("this list does not state what happened to its devices: import it alone, and you are "
	     "asked") },
	{ "no event on this node mentions \"%s\", and no hub can be reached to search other "
	  "workshops. Check the connections with trac peers",
	  N_("\"%s\" is unknown here, and no hub can be asked at the moment") },
	{ "\"%s\" does not identify exactly one known device. Check it with trac show %s",
	  N_("\"%s\" identifies no device here, or several: search for it first") },
	{ "%u of %u entries are not under a signed checkpoint yet, and the donor could not verify "
	  "them: repeat when a hub has answered (trac status), or give --pending",
	  N_("%u of %u records are not signed yet, so the donor could not verify them. Try again when "
	     "all is sent") },
	{ "%u of the %u devices in the list are unknown here, the first is \"%s\": correct or remove "
	  "them, see trac search",
	  N_("%u of the %u devices in the list are unknown here, the first is \"%s\": correct or remove "
	     "them") },
	{ "\"%s\" would be missing from the document, because no valid event describes it: check it "
	  "with trac show, or remove it from the list",
	  N_("nothing valid is recorded about \"%s\": check its page, or remove it from the list") },
	{ "\"%s\" would be missing from the document, because it is a disk or a part of a device: "
	  "list that device instead (trac show names it)",
	  N_("\"%s\" is a disk or a part of a device: list that device instead") },
	{ 0 },
};

void advice_reword(const struct fault *f, struct fault *out)
{
	static const char separators[] = { TEMPLATE_ARGUMENT, TEMPLATE_NEXT, '\0' };
	size_t used = 0;
	*out = *f;
	/* An argument may be a sentence, too. */
	for (const char *at = f->parts; *at && used < sizeof out->parts;) {
		const size_t size = strcspn(at, separators);
		const struct advice *a = advice_table;
		while (a->template
		       && (strlen(a->template) != size || memcmp(a->template, at, size)))
			a++;
		used += (size_t)snprintf(out->parts + used, sizeof out->parts - used, "%.*s%.1s",
					 a->template ? INT_MAX : (int)size,
					 a->template ? a->wording : at, at + size);
		at += size + (at[size] != '\0');
	}
	if (used >= sizeof out->parts)
		*out = *f;
}

/* --- options and paths in refusals --- */

/* What fills an option in, as the forms call it. Most fields have the name of their option. */
static const struct { const char *option, *field; } field_of[] = {
	{ "--count", N_("New labels") }, { "--from", N_("First free label of the sheet") },
	{ "--devices", N_("Devices") }, { "--lot", N_("Lot") }, { "--to", N_("Delivered to") },
	{ "--warranty", N_("Warranty in months") }, { "--donor", N_("Donor") },
	{ "--year", N_("Year") }, { "--name", N_("Donor's name to print") },
	{ "--logo", N_("Logo") }, { "--stock", N_("Retired equipment in stock on 1 January") },
	{ "--date", N_("If a report has no date, use the date of its file") },
};

const char *form_label(const char *name)
{
	for (unsigned i = 0; i < sizeof field_of / sizeof *field_of; i++) {
		if (!strcmp(field_of[i].option + 2, name))
			return _(field_of[i].field);
	}
	return NULL;
}

static void put_field(struct buffer *out, const char *name)
{
	write_format(out, _("\"%s\""), _(name));
}

/* Returns what follows the option that text begins with; NULL: it begins with none. */
static const char *put_option(struct buffer *out, const char *text)
{
	const size_t size = strspn(text, "-abcdefghijklmnopqrstuvwxyz");
	for (unsigned i = 0; i < sizeof field_of / sizeof *field_of; i++) {
		if (strlen(field_of[i].option) != size || strncmp(text, field_of[i].option, size))
			continue;
		put_field(out, field_of[i].field);
		return text + size;
	}
	return NULL;
}

/* text: what follows our folder in a path. Files keep the name under which they were dropped, and
 * what was typed into a field is called like it. Returns what is left to be copied. */
static const char *put_path(struct buffer *out, const char *text)
{
	static const char dropped[] = "/files/", typed[] = "/" PRINT_LIST;
	if (*text != '/') {
		write_format(out, "trac web");
		return text;
	}
	text += 1 + strcspn(text + 1, "/ ");
	if (!strncmp(text, dropped, strlen(dropped)))
		return text + strlen(dropped);
	if (strncmp(text, typed, strlen(typed)))
		return text + (*text == '/');
	put_field(out, N_("Devices"));
	return text + strlen(typed);
}

const char *visit_fault(const struct visit *v, const struct fault *f)
{
	const char *folder = v->web->folder, *next;
	char words[FAULT_TEXT_MAX];
	struct buffer *text = text_new();
	struct fault reworded;
	advice_reword(f, &reworded);
	for (const char *at = lang_fault(&reworded, words); *at; at = next) {
		next = *at == '-' ? put_option(text, at) : NULL;
		if (*folder && !strncmp(at, folder, strlen(folder)))
			next = put_path(text, at + strlen(folder));
		if (next)
			continue;
		write_u8(text, (uint8_t)*at);
		next = at + 1;
	}
	return text_end(text);
}
