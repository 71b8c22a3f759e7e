/* What verbs say, for people at a page: their refusals in the words of its forms, and with
 * advice that can be followed there. */
#include "cli/workshop/web/advice.h"

#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/workshop/web/ui.h"

/* --- messages that name a command or an option --- */

const struct advice advice_table[] = {
	{ MESSAGE_NOT_A_LIST,
	  N_("this file is neither a list with columns nor the report of a known tool") },
	{ MESSAGE_WIPE_OUTPUT_WITHOUT_DISK,
	  N_("the file does not identify the wiped disk. Record the wipe on the page of the "
	     "device, then press \"Leave it out\" to skip the file") },
	{ MESSAGE_WIPE_WITHOUT_DISK,
	  N_("the file does not identify the wiped disk. Record the wipe on the page of the "
	     "device, then press \"Leave it out\" to skip the file") },
	{ MESSAGE_WIPE_WITHOUT_DETAILS,
	  N_("the file lacks details of this wipe. Record the wipe on the page of the device, then "
	     "press \"Leave it out\" to skip the file") },
	{ MESSAGE_WIPE_METHOD_UNKNOWN,
	  N_("line %u: the disk %s was wiped by a method (%s) that the file does not describe "
	     "fully. Record the wipe on the page of the device, then press \"Leave it out\" to "
	     "skip this line") },
	{ MESSAGE_REMARK_OPEN,
	  N_("the report has the remark \"%s\". Choose whether the disk counts as erased") },
	{ MESSAGE_PHOTO,
	  N_("a photo cannot be imported. Record what it shows on the page of the device") },
	{ MESSAGE_CHROMEBOOK,
	  N_("the machine information of a Chromebook cannot be imported. Scan its serial number, or "
	     "import the list of devices from Google Admin") },
	{ MESSAGE_MAY_BE_COPY,
	  N_("this file has the same content as %s, and no serial number. If the file describes a "
	     "different machine, put a label on that machine and scan the label") },
	{ MESSAGE_NO_IDENTIFIER,
	  N_("the file does not identify its device: enter the serial number") },
	{ MESSAGE_SIMILAR_SERIAL,
	  N_("the imported serial number %.60s resembles %.60s, which was typed by hand earlier. "
	     "First record the imported device. If the two are the same device, merge them "
	     "afterwards on the device's page") },
	{ MESSAGE_SAME_CHASSIS,
	  N_("this may be the known device %.60s with a new mainboard, because the chassis serial "
	     "number is the same. First record it as a separate device. If it is the same machine, "
	     "you can then merge the two on the device's page") },
	{ MESSAGE_NO_REVIEW_ITEM,
	  N_("this question is already answered: load the page again") },
	{ MESSAGE_NO_DEVICE_IN_FILE,
	  N_("this file describes no device. If it certifies a wipe, record the wipe on the page "
	     "of the device. Then press \"Leave it out\" to skip the file") },
	{ MESSAGE_LIST_WITHOUT_KIND,
	  N_("this list does not state which event to record for its devices, such as "
	     "\"received\". You can choose the event only when you import a single file, so import "
	     "this list by itself") },
	{ MESSAGE_UNKNOWN_WITHOUT_HUB,
	  N_("\"%s\" is unknown here, and no hub can be reached to search other workshops") },
	{ MESSAGE_NOT_ONE_DEVICE,
	  N_("\"%s\" matches either no device here or several devices. Use the search to find the "
	     "exact number") },
	{ MESSAGE_NOT_SIGNED_YET,
	  N_("%u of %u records are not signed yet, so the donor could not verify them. Try again "
	     "when this workshop has sent all its records to a hub") },
	{ MESSAGE_UNKNOWN_DEVICES,
	  N_("%u of the %u devices in the list are unknown here (the first is \"%s\"). Correct or "
	     "remove them") },
	{ MESSAGE_NO_VALID_EVENT,
	  N_("no valid event is recorded for the device \"%s\": check its page, or remove it from "
	     "the list") },
	{ MESSAGE_PART_IN_LIST,
	  N_("\"%s\" is a disk or a part of a device: list the device that contains it instead") },
	{ MESSAGE_NO_HUB,
	  N_("no hub can be reached, and other workshops may have recorded more about these "
	     "devices. Try again when the connection is back") },
	{ MESSAGE_DONOR_NAME_LENGTH,
	  N_("the donor's name is too long. Use at most %d characters; an accented one "
	     "counts twice") },
	{ MESSAGE_NO_DONATION,
	  N_("no device came from the donor %s in %u. Check the year, or choose the donor on the "
	     "Donors page") },
	{ MESSAGE_DONATED_AGAIN,
	  N_("the device %s was donated again later, and selecting by the donor's name works only "
	     "for a device's latest donation. To certify the earlier donation, select by the "
	     "donor's SIRET or by lot instead") },
	{ MESSAGE_RECIPIENT_LENGTH,
	  N_("the recipient's name is too long. Use at most %d characters; an accented one "
	     "counts twice") },
	{ MESSAGE_AMBIGUOUS_DATE,
	  N_("the date \"%s\" is ambiguous: either the day or the month could come first. Enter "
	     "the correct date") },
	{ MESSAGE_NO_DATE,
	  N_("the report contains no date. Enter one, or import the report again and choose to use "
	     "the file's modification date") },
	{ MESSAGE_DONOR_NOT_ORGANISATION,
	  N_("a SIRET applies only to devices that an organisation donated. Import this list "
	     "without a SIRET") },
	{ MESSAGE_DONORS_IN_LIST,
	  N_("the list already identifies its donors. Import it without a SIRET") },
	{ MESSAGE_SEVERAL_DONORS,
	  N_("the list names several donors. Add a column titled SIRET, enter the donor's SIRET in "
	     "each row, and import the list again") },
	{ MESSAGE_TAG_WITHOUT_DONOR,
	  N_("the device has only an inventory number, and its donor is unknown. Import the "
	     "list again with the donor's SIRET") },
	{ MESSAGE_REQUEST_DATES,
	  N_("the column \"%.60s\" has dates, which may be those of the requests. Choose what "
	     "this column contains") },
	{ MESSAGE_RIVAL_COLUMNS,
	  N_("the columns \"%.60s\" and \"%.60s\" could contain the same thing. Choose what each "
	     "of them contains") },
	{ MESSAGE_AMBIGUOUS_DATES,
	  N_("dates such as %s are ambiguous. Choose whether the day or the month comes first") },
	{ MESSAGE_AMBIGUOUS_DONOR,
	  N_("several donors are called \"%s\". Enter one of these numbers instead: %s") },
	{ MESSAGE_LOT_OF_DONORS,
	  N_("the lot \"%s\" has devices of several donors. Enter the donor too") },
	{ MESSAGE_LOT_OF_WORKSHOPS,
	  N_("several workshops have a lot called \"%s\". Select the devices by their donor") },
	{ MESSAGE_NO_KNOWN_COLUMN,
	  N_("line %u has no known column title (%s). Write \"N° de série\" or \"serial\" above "
	     "the serial numbers") },
	{ MESSAGE_NUMBER_OUT_OF_RANGE,
	  N_("the field \"%s\" contains \"%s\", but must contain a number from %llu to %llu") },
	{ MESSAGE_OPTION_OUT_OF_RANGE,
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
