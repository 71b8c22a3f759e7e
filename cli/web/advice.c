/* What verbs say, for people at a page: their refusals in the words of its forms, and with
 * advice that can be followed there. */
#include "cli/web/advice.h"

#include <string.h>

#include "cli/output/lang.h"
#include "cli/web/ui.h"

/* --- messages that name a command or an option --- */

/* tests/unit/test_advice.c fails if the source no longer has one of these templates. */
const struct advice advice_table[] = {
	{ "this file is neither a list with columns nor the output of a known tool. For the "
	  "supported formats, run trac import --help",
	  N_("this file is neither a list with columns nor the report of a known tool") },
	{ "the sheets \"%.100s\" and \"%.100s\" both contain a list. Choose one with trac import "
	  "--sheet NAME, or save it as a separate file",
	  N_("the sheets \"%.100s\" and \"%.100s\" both contain a list: choose the sheet to "
	     "import") },
	{ "this file is the output of a wipe command, but contains no disk serial number. Record "
	  "the wipe with trac scan. Then dismiss the file in trac review",
	  N_("the file does not identify the wiped disk. Record the wipe on the page of the "
	     "device, then press \"Leave it out\" to skip the file") },
	{ "the file does not identify the wiped disk. Record the wipe with trac scan, then dismiss "
	  "the file",
	  N_("the file does not identify the wiped disk. Record the wipe on the page of the "
	     "device, then press \"Leave it out\" to skip the file") },
	{ "the file lacks details of this wipe. Record the wipe with trac scan, then run trac "
	  "review --dismiss %u",
	  N_("the file lacks details of this wipe. Record the wipe on the page of the device, then "
	     "press \"Leave it out\" to skip the file") },
	{ "line %u: the file mentions a wipe of the disk %s (method: %s), but gives too few "
	  "details to record it. Record the wipe with trac scan, then dismiss this item",
	  N_("line %u: the disk %s was wiped by a method (%s) that the file does not describe "
	     "fully. Record the wipe on the page of the device, then press \"Leave it out\" to "
	     "skip this line") },
	{ "photos cannot be imported. Record what the photo shows with trac scan, or store it with "
	  "trac attach",
	  N_("a photo cannot be imported. Record what it shows on the page of the device") },
	{ "the machine information of a Chromebook cannot be imported. Scan its serial number with "
	  "trac scan, or import the list of devices from Google Admin",
	  N_("the machine information of a Chromebook cannot be imported. Scan its serial number, or "
	     "import the list of devices from Google Admin") },
	{ "this file is identical to %s and has no serial number, so it may be a copy. If it "
	  "describes a second machine, put a label on that machine and record it with trac scan",
	  N_("this file has the same content as %s, and no serial number. If the file describes a "
	     "different machine, put a label on that machine and scan the label") },
	{ "the file does not identify its device: it has no serial number, UUID, IMEI or "
	  "motherboard serial. Accept the file in trac review, and enter the device's serial "
	  "number",
	  N_("the file does not identify its device: enter the serial number") },
	{ "the imported serial number %.60s resembles %.60s, which was typed by hand earlier. "
	  "Whether or not they are the same device, first accept this item in trac review. If they "
	  "are the same, then merge them: trac same %.60s %.60s",
	  N_("the imported serial number %.60s resembles %.60s, which was typed by hand earlier. "
	     "First record the imported device. If the two are the same device, merge them "
	     "afterwards on the device's page") },
	{ "the imported machine has the same chassis serial number as the known device %.60s. It "
	  "may be that device with a new mainboard. First accept the import. Then, if the two are "
	  "one device, merge them: trac same %.60s %.60s",
	  N_("this may be the known device %.60s with a new mainboard, because the chassis serial "
	     "number is the same. First record it as a separate device. If it is the same machine, "
	     "you can then merge the two on the device's page") },
	{ "there is no item %.20s to review. Run trac review to list the items",
	  N_("this question is already answered: load the page again") },
	{ "this file describes no device. Dismiss it with trac review --dismiss %u. If it "
	  "certifies a wipe, run trac review --accept %u kind=data_erased and enter the details",
	  N_("this file describes no device. If it certifies a wipe, record the wipe on the page "
	     "of the device. Then press \"Leave it out\" to skip the file") },
	{ "this list does not state what happened to its devices. Import it by itself, and trac "
	  "will ask you",
	  N_("this list does not state which event to record for its devices, such as "
	     "\"received\". You can choose the event only when you import a single file, so import "
	     "this list by itself") },
	{ "no event on this node mentions \"%s\", and no hub can be reached to search other "
	  "workshops. Check the connections with trac peers",
	  N_("\"%s\" is unknown here, and no hub can be reached to search other workshops") },
	{ "\"%s\" does not identify exactly one known device. Check it with trac show %s",
	  N_("\"%s\" matches either no device here or several devices. Use the search to find the "
	     "exact number") },
	{ "%u of %u entries are not signed yet, so the donor could not verify them. Try again when "
	  "a hub has answered (see trac status), or add --pending",
	  N_("%u of %u records are not signed yet, so the donor could not verify them. Try again "
	     "when this workshop has sent all its records to a hub") },
	{ "%u of the %u devices in the list are unknown to this node; the first is \"%s\". Look "
	  "them up with trac search, then correct or remove them",
	  N_("%u of the %u devices in the list are unknown here (the first is \"%s\"). Correct or "
	     "remove them") },
	{ "\"%s\" would be missing from the document, because no valid event describes it: check it "
	  "with trac show, or remove it from the list",
	  N_("no valid event is recorded for the device \"%s\": check its page, or remove it from "
	     "the list") },
	{ "\"%s\" is a disk or another component, so the document would omit it. List the device "
	  "that contains it instead (trac show displays that device)",
	  N_("\"%s\" is a disk or a part of a device: list the device that contains it instead") },
	{ "no hub answers, so events that other workshops recorded about these devices may be "
	  "missing. Try again when this node is connected, or add --here",
	  N_("no hub can be reached, and other workshops may have recorded more about these "
	     "devices. Try again when the connection is back") },
	{ "--name must have 1 to %d characters; an accented letter counts as two",
	  N_("the donor's name is too long. Use at most %d characters; an accented one "
	     "counts twice") },
	{ "this node knows no device from the donor %s that was retired, received or assigned to "
	  "reuse in %u. Check --year. Also check that you gave the donor's SIRET, RNA or name as "
	  "it was recorded with the devices",
	  N_("no device came from the donor %s in %u. Check the year, or choose the donor on the "
	     "Donors page") },
	{ "the device %s was donated more than once, and this certificate is for an earlier "
	  "donation. The donor's name is not enough to select that donation. Use --lot or "
	  "--devices, or give the donor's SIRET",
	  N_("the device %s was donated again later, and selecting by the donor's name works only "
	     "for a device's latest donation. To certify the earlier donation, select by the "
	     "donor's SIRET or by lot instead") },
	{ "--to must have at most %d bytes, and no control characters",
	  N_("the recipient's name is too long. Use at most %d characters; an accented one "
	     "counts twice") },
	{ "the report's date \"%s\" is ambiguous: the day or the month could come first. Enter the "
	  "correct date when you accept the report, or import the file again with --date-order "
	  "day-first or --date-order month-first",
	  N_("the date \"%s\" is ambiguous: either the day or the month could come first. Enter "
	     "the correct date") },
	{ "the file contains no date. Import it with --date YYYY-MM-DD, or with --date "
	  "mtime to use its modification time",
	  N_("the report contains no date. Enter one, or import the report again and choose to use "
	     "the file's modification date") },
	{ "--donor applies only to devices donated by an organisation, and the devices in "
	  "this list were not. Import the list without --donor",
	  N_("a SIRET applies only to devices that an organisation donated. Import this list "
	     "without a SIRET") },
	{ "the list already identifies its donors. Import it without --donor",
	  N_("the list already identifies its donors. Import it without a SIRET") },
	{ "the list names several donors. Add a SIRET column with the SIRET of each row, "
	  "and import it without --donor",
	  N_("the list names several donors. Add a column titled SIRET, enter the donor's SIRET in "
	     "each row, and import the list again") },
	{ "a donor's name can only be saved with a SIRET that applies to the whole list. Specify "
	  "the SIRET with --donor, or import the list without the donor's name",
	  N_("a donor's name needs a SIRET. Enter both, or leave the name empty") },
	{ "the device has only an inventory number, and its donor is unknown. Import the "
	  "list again with --donor SIRET",
	  N_("the device has only an inventory number, and its donor is unknown. Import the "
	     "list again with the donor's SIRET") },
	{ "dates such as %s can have the day or the month first. Import the file with "
	  "--date-order day-first or --date-order month-first, or write them as "
	  "2026-03-25",
	  N_("dates such as %s are ambiguous. Choose whether the day or the month comes first") },
	{ "not recorded: your --map file marks this column as ignored",
	  N_("not recorded") },
	{ "several donors are called \"%s\". Use --donor with one of these numbers: %s",
	  N_("several donors are called \"%s\". Enter one of these numbers instead: %s") },
	{ "line %u has no known column title (%s). Rename the column of serial numbers to \"N° de "
	  "série\" or \"serial\". To keep your own title instead, write \"My title -> serial\" in "
	  "a text file, and import with --map FILE",
	  N_("line %u has no known column title (%s). Write \"N° de série\" or \"serial\" above "
	     "the serial numbers") },
	{ "--%s \"%s\" is not valid: expected a number from %llu to %llu",
	  N_("the field \"%s\" contains \"%s\", but must contain a number from %llu to %llu") },
	{ "invalid --%s \"%s\": use a number from %u to %u",
	  N_("the field \"%s\" contains \"%s\", but must contain a number from %u to %u") },
	{ 0 },
};

/* --- arguments that name an option or a file --- */

/* The fields of forms that have the name of the option that they fill in. */
static const struct { const char *name, *label; } fields[] = {
	{ "count", N_("New labels") }, { "from", N_("Position of the first unused label on the "
						    "sheet") },
	{ "devices", N_("Devices") }, { "lot", N_("Lot") }, { "to", N_("Delivered to") },
	{ "warranty", N_("Warranty in months") }, { "donor", N_("Donor") },
	{ "year", N_("Year") }, { "name", N_("Donor's name to print") },
	{ "logo", N_("Logo") }, { "stock", N_("Number of retired devices that the donor had in "
					      "stock on 1 January") },
};

const char *form_label(const char *name)
{
	for (unsigned i = 0; i < sizeof fields / sizeof *fields; i++) {
		if (!strcmp(fields[i].name, name))
			return _(fields[i].label);
	}
	return NULL;
}

/* What the user calls a file in the folder of trac web: a dropped file has its own name, and a list
 * that was typed has that of its field. Other texts are returned as they are. */
static const char *file_name(const char *path, const char *folder)
{
	static const char dropped[] = "/files/";
	const size_t size = strlen(folder);
	if (!size || strncmp(path, folder, size))
		return path;
	const char *inner = path[size] ? strchr(path + size + 1, '/') : NULL;
	if (!inner)
		return "trac web";
	if (!strncmp(inner, dropped, strlen(dropped)))
		return inner + strlen(dropped);
	return strcmp(inner + 1, PRINT_LIST) ? inner + 1 : form_label("devices");
}

/* --- the parts of a fault (template.h) --- */

static const char *wording_of(const char *template)
{
	const struct advice *a = advice_table;
	while (a->template && strcmp(a->template, template))
		a++;
	return a->template ? a->wording : NULL;
}

void advice_reword(const struct fault *f, const char *folder, struct fault *out)
{
	static const char separators[] = { TEMPLATE_ARGUMENT, TEMPLATE_NEXT, '\0' };
	char part[FAULT_PARTS_MAX];
	bool is_option = false;
	size_t used = 0;
	*out = *f;
	for (const char *at = f->parts; *at && used < sizeof out->parts;) {
		const size_t size = strcspn(at, separators);
		snprintf(part, sizeof part, "%.*s", (int)size, at);
		/* An argument may be a sentence, too. */
		const char *shown = is_option ? form_label(part) : wording_of(part);
		is_option = shown && strstr(part, "--%s");     /* always the first argument */
		used += (size_t)snprintf(out->parts + used, sizeof out->parts - used, "%s%.1s",
					 shown ? shown : file_name(part, folder), at + size);
		at += size + (at[size] != '\0');
	}
	if (used >= sizeof out->parts)
		*out = *f;
}

const char *visit_fault(const struct visit *v, const struct fault *f)
{
	char text[FAULT_TEXT_MAX];
	struct fault reworded;
	advice_reword(f, v->web->folder, &reworded);
	return ui_text("%s", lang_fault(&reworded, text));
}
