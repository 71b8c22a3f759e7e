/* These messages name a command or an option, so the app has its own wording for each of them
 * (cli/workshop/web/advice.c). */
#ifndef TRAC_OUTPUT_MESSAGES_H
#define TRAC_OUTPUT_MESSAGES_H

#include "proto/base/fault.h"

#define MESSAGE_NOT_A_LIST \
	FAULT_WORDS("this file is neither a list with columns nor the output of a known tool. " \
		    "For the supported formats, run trac import --help")
#define MESSAGE_WIPE_OUTPUT_WITHOUT_DISK \
	FAULT_WORDS("this file is the output of a wipe command, but contains no disk serial " \
		    "number. Record the wipe with trac scan. Then dismiss the file in trac " \
		    "review")
#define MESSAGE_WIPE_WITHOUT_DISK \
	FAULT_WORDS("the file does not identify the wiped disk. Record the wipe with trac scan, " \
		    "then dismiss the file")
#define MESSAGE_WIPE_WITHOUT_DETAILS \
	FAULT_WORDS("the file lacks details of this wipe. Record the wipe with trac scan, then " \
		    "run trac review --dismiss %u")
#define MESSAGE_REMARK_OPEN \
	FAULT_WORDS("the report has the remark \"%s\". Specify result=success if it only " \
		    "informs, or result=partial if data may remain")
#define MESSAGE_WIPE_METHOD_UNKNOWN \
	FAULT_WORDS("line %u: the file mentions a wipe of the disk %s (method: %s), but gives " \
		    "too few details to record it. Record the wipe with trac scan, then dismiss " \
		    "this item")
#define MESSAGE_PHOTO \
	FAULT_WORDS("photos cannot be imported. Record what the photo shows with trac scan, or " \
		    "store it with trac attach")
#define MESSAGE_CHROMEBOOK \
	FAULT_WORDS("the machine information of a Chromebook cannot be imported. Scan its " \
		    "serial number with trac scan, or import the list of devices from Google " \
		    "Admin")
#define MESSAGE_MAY_BE_COPY \
	FAULT_WORDS("this file is identical to %s and has no serial number, so it may be a " \
		    "copy. If it describes a second machine, put a label on that machine and " \
		    "record it with trac scan")
#define MESSAGE_NO_IDENTIFIER \
	FAULT_WORDS("the file does not identify its device: it has no serial number, UUID, IMEI " \
		    "or motherboard serial. Accept the file in trac review, and enter the " \
		    "device's serial number")
#define MESSAGE_NOT_CHECKED \
	N_("tracd is not running, so the histories of the devices were not checked.\n")
#define MESSAGE_SIMILAR_SERIAL \
	FAULT_WORDS("the imported serial number %.60s resembles %.60s, which was typed by hand " \
		    "earlier. Whether or not they are the same device, first accept this item " \
		    "in trac review. If they are the same, then merge them: trac merge %.60s " \
		    "%.60s")
#define MESSAGE_SAME_CHASSIS \
	FAULT_WORDS("the imported machine has the same chassis serial number as the known " \
		    "device %.60s. It may be that device with a new mainboard. First accept the " \
		    "import. Then, if the two are one device, merge them: trac merge %.60s " \
		    "%.60s")
#define MESSAGE_NO_REVIEW_ITEM \
	FAULT_WORDS("there is no item %.20s to review. Run trac review to list the items")
#define MESSAGE_NO_DEVICE_IN_FILE \
	FAULT_WORDS("this file describes no device. Dismiss it with trac review --dismiss %u. " \
		    "If it certifies a wipe, run trac review --accept %u kind=data_erased and " \
		    "enter the details")
#define MESSAGE_LIST_WITHOUT_KIND \
	FAULT_WORDS("this list does not state what happened to its devices. Import it by " \
		    "itself, and trac will ask you")
#define MESSAGE_UNKNOWN_WITHOUT_HUB \
	FAULT_WORDS("no event on this node mentions \"%s\", and no hub can be reached to search " \
		    "other workshops. Check the connections with trac peers")
#define MESSAGE_NOT_ONE_DEVICE \
	FAULT_WORDS("\"%s\" does not identify exactly one known device. Check it with trac show " \
		    "%s")
#define MESSAGE_NOT_SIGNED_YET \
	FAULT_WORDS("%u of %u entries are not signed yet, so the donor could not verify them. " \
		    "Try again when a hub has answered (see trac status), or add --pending")
#define MESSAGE_UNKNOWN_DEVICES \
	FAULT_WORDS("%u of the %u devices in the list are unknown to this node; the first is " \
		    "\"%s\". Look them up with trac search, then correct or remove them")
#define MESSAGE_NO_VALID_EVENT \
	FAULT_WORDS("\"%s\" would be missing from the document, because no valid event " \
		    "describes it: check it with trac show, or remove it from the list")
#define MESSAGE_PART_IN_LIST \
	FAULT_WORDS("\"%s\" is a disk or another component, so the document would omit it. List " \
		    "the device that contains it instead (trac show displays that device)")
#define MESSAGE_NO_HUB \
	FAULT_WORDS("no hub answers, so events that other workshops recorded about these " \
		    "devices may be missing. Try again when this node is connected, or add " \
		    "--here")
#define MESSAGE_DONOR_NAME_LENGTH \
	FAULT_WORDS("--name must have 1 to %d characters; an accented letter counts as two")
#define MESSAGE_NO_DONATION \
	FAULT_WORDS("this node knows no device from the donor %s that was retired, received or " \
		    "assigned to reuse in %u. Check --year. Also check that you gave the " \
		    "donor's SIRET, RNA or name as it was recorded with the devices")
#define MESSAGE_DONATED_AGAIN \
	FAULT_WORDS("the device %s was donated more than once, and this certificate is for an " \
		    "earlier donation. The donor's name is not enough to select that donation. " \
		    "Use --lot or --devices, or give the donor's SIRET")
#define MESSAGE_RECIPIENT_LENGTH \
	FAULT_WORDS("--to must have at most %d bytes, and no control characters")
#define MESSAGE_AMBIGUOUS_DATE \
	FAULT_WORDS("the report's date \"%s\" is ambiguous: the day or the month could come " \
		    "first. Enter the correct date when you accept the report, or import the " \
		    "file again with --date-order day-first or --date-order month-first")
#define MESSAGE_NO_DATE \
	FAULT_WORDS("the file contains no date. Import it with --date YYYY-MM-DD, or with " \
		    "--date mtime to use its modification time")
#define MESSAGE_DONOR_NOT_ORGANISATION \
	FAULT_WORDS("--donor applies only to devices donated by an organisation, and the " \
		    "devices in this list were not. Import the list without --donor")
#define MESSAGE_DONORS_IN_LIST \
	FAULT_WORDS("the list already identifies its donors. Import it without --donor")
#define MESSAGE_SEVERAL_DONORS \
	FAULT_WORDS("the list names several donors. Add a SIRET column with the SIRET of each " \
		    "row, and import it without --donor")
#define MESSAGE_TAG_WITHOUT_DONOR \
	FAULT_WORDS("the device has only an inventory number, and its donor is unknown. Import " \
		    "the list again with --donor SIRET")
#define MESSAGE_REQUEST_DATES \
	FAULT_WORDS( \
		"the column \"%.60s\" has dates, but its title does not show whether they are those " \
		"of the requests. Rename it to Date, or pass --map a file with the line " \
		"\"%.60s -> date\" (or \"-> -\" to ignore the column)")
#define MESSAGE_RIVAL_COLUMNS \
	FAULT_WORDS( \
		"the columns \"%.60s\" and \"%.60s\" could both give the field %s. Rename the wrong " \
		"one, or pass --map a file with the line \"TITLE -> -\" for it")
#define MESSAGE_AMBIGUOUS_DATES \
	FAULT_WORDS("dates such as %s can have the day or the month first. Import the file with " \
		    "--date-order day-first or --date-order month-first, or write them as " \
		    "2026-03-25")
#define MESSAGE_COLUMN_IGNORED \
	FAULT_WORDS("not recorded: your --map file marks this column as ignored")
#define MESSAGE_AMBIGUOUS_DONOR \
	FAULT_WORDS("several donors are called \"%s\". Use --donor with one of these numbers: " \
		    "%s")
#define MESSAGE_LOT_OF_DONORS \
	FAULT_WORDS("the lot \"%s\" has devices of several donors. Add --donor to choose one")
#define MESSAGE_LOT_OF_WORKSHOPS \
	FAULT_WORDS("several workshops have a lot called \"%s\". Run this command at the " \
		    "workshop that you mean, or select the devices by their donor")
#define MESSAGE_NO_KNOWN_COLUMN \
	FAULT_WORDS("line %u has no known column title (%s). Rename the column of serial " \
		    "numbers to \"N° de série\" or \"serial\". To keep your own title instead, " \
		    "write \"My title -> serial\" in a text file, and import with --map FILE")
#define MESSAGE_NUMBER_OUT_OF_RANGE \
	FAULT_WORDS("--%s \"%s\" is not valid: expected a number from %llu to %llu")
#define MESSAGE_OPTION_OUT_OF_RANGE FAULT_WORDS("invalid --%s \"%s\": use a number from %u to %u")

#endif
