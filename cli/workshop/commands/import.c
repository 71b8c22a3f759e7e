/* trac import */
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/recording/recording.h"
#include "cli/terminal/person.h"
#include "cli/terminal/verb.h"
#include "cli/workshop/import/import.h"

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct import_range recorded = { 0 };
	struct import_request q = {
		.caller = { c->home, c->french, c->json, &recorded },
		.path = a->operand,
		.count = a->count,
		.date = given(a, "date"),
		.date_order = given(a, "date-order"),
		.map = given(a, "map"),
		.sheet = given(a, "sheet"),
		.encoding = given(a, "encoding"),
		.donor = given(a, "donor"),
		.donor_name = given(a, "donor-name"),
		.sensitivity = given(a, "sensitivity"),
		.is_dry_run = given(a, "dry-run"),
		.again = given(a, "again"),
		.own_disks = given(a, "own-disks"),
		.no_names = given(a, "no-names"),
	};
	struct fault later;
	json_t *result;
	if (!q.count && !q.again)
		return fault_set(f, FAULT_USAGE,
				 "PATH is missing: trac import PATH... (trac import --help "
				 "explains it)");
	if (!q.count && (q.date || q.own_disks || q.map))
		return fault_set(f, FAULT_USAGE,
				 "--date, --own-disks and --map work only when you "
				 "specify files to import. Specify the files, or use --again "
				 "without these options");
	for (unsigned i = 0; given_at(a, "confirm", i); i++) {
		if (warnings_read_codes(given_at(a, "confirm", i), &q.confirmed, f) < 0)
			return -1;
	}
	const int rc = import_run(&q, &result, f);
	if (person_typed_command(c->out))
		import_ask_disks(&q.caller);
	return result && json_print(c->out, result, rc < 0 ? &later : f) < 0 ? -1 : rc;
}

static const struct option_row option[] = {
	{ "date", 0, "DATE", false,
	  N_("date to use for files without a date; mtime uses each file's modification time") },
	{ "date-order", 0, "ORDER", false,
	  N_("day-first or month-first, for a file whose dates can be read both ways, such as "
	     "03/04/2026") },
	{ "encoding", 0, "NAME", false,
	  N_("character encoding of a list from MS-DOS (CP850) or an old Mac (MACINTOSH)") },
	{ "donor", 0, "SIRET", false, N_("donor of the devices, if the list does not name one") },
	{ "donor-name", 0, "NAME", false,
	  N_("the donor's name; afterwards you can use this name with --donor and in the web "
	     "application") },
	{ "sensitivity", 0, "WORD", false,
	  N_("sensitivity of the data on the listed devices: standard, personal_data, restricted "
	     "or classified") },
	{ "own-disks", 0, NULL, false,
	  N_("assume that each unknown disk belongs to the computer on which the wipe ran, except "
	     "USB and removable disks") },
	{ "again", 0, NULL, false,
	  N_("repeat an earlier import. With a list of devices, this option records a new arrival "
	     "for each device that was already received on another date. It also restores the rows "
	     "and reports that you undid. With no file, the option rereads the stored reports, and adds any "
	     "disks and failed wipes that were missed") },
	{ "confirm", 0, "CODE", true,
	  N_("record the events that contradict the history in this way, such as not_arrived; "
	     "repeatable") },
	{ "no-names", 0, NULL, false,
	  N_("confirm that no label, lot or model is a person's name, as with trac record") },
	{ "map", 0, "FILE", false,
	  N_("file that maps column titles to fields (lines TITLE -> FIELD) and sets missing "
	     "fields (lines FIELD=VALUE). A line such as status:Parti=given explains a value") },
	{ "sheet", 0, "NAME", false,
	  N_("sheet to import, if a workbook contains several lists; '*' imports all of them together") },
	{ "dry-run", 'n', NULL, false,
	  N_("show how the files would be imported, and record "
	     "nothing") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_import = {
	.name = "import",
	.operands = "PATH...",
	.summary = N_("import wipe logs, hardware inventories and lists of devices"),
	.manual = N_(
		"Each PATH is a file or a directory. The format is detected from the "
		"content.\n"
		"Wipe reports: nwipe logs, certificates from Blancco (XML, CSV) and KillDisk "
		"(XML), and\n"
		"reports from the eReuse eraser.\n"
		"Inventories: lshw -json, dmidecode, GLPI (JSON, XML), eReuse Workbench, "
		"ideviceinfo,\n"
		"system_profiler (text, -json), smartctl -j, hdparm -I and -i, nvme list -o "
		"json and\n"
		"lsblk -J -O.\n"
		"Events: JSON lines, as for trac record.\n"
		"Lists: CSV, .xlsx or .ods with one row per device, such as a donor's list or "
		"an export\n"
		"from GLPI, Snipe-IT or Google Admin. Column titles can be everyday words "
		"(Marque, Date de\n"
		"collecte) or the field names from trac record --help KIND. Identical rows count as one\n"
		"event unless they have different ids. A workshop's own list also gives wipes and exits,\n"
		"and a later import changes only the fields whose cells have changed.\n"
		"In a terminal, you see how a list is read, and can change each line before you confirm.\n"
		"Otherwise an ambiguous list is refused, with the lines that answer it in --map.\n"
		"Files in the same directory are matched by their serial numbers. Files and "
		"rows that\n"
		"cannot be recorded are kept for trac review. Importing a file again records "
		"nothing twice.\n\n"
		"Examples:\n"
		"  trac import /media/usb/logs\n"
		"  trac import --donor 21310395500018 donation.xlsx"),
	.json = "{\"files\": [{\"file\", \"sha256\", \"format\", \"state\", \"recorded\": N, "
		"\"known\": N,\n  \"why\"}], \"recorded\": N, \"known_before\": N, \"waiting\": N, "
		"\"passed_over\": N,\n \"taken_up\": N, \"undone\": N, \"kept_pdf\": [sha256],\n"
		" \"entries\": [{\"first\": EVENT, \"count\": N}],\n"
		" \"files_before\": N, \"before\": [{\"device\", \"time\"}] of them,\n"
		" \"not_wiped\": [{\"device\", \"disk\", \"model\", \"failed\": bool, \"why\"}],\n"
		" \"left_out\": [{\"file\", \"disk\", \"model\", \"reason\"}],\n " WARNINGS_JSON
		" (also for a list)}\n"
		"with --again and no path:\n{\"reports\": N, \"recorded\": N, \"entries\",\n"
		" \"added\": [{\"kind\", \"device\", \"disks\": [serial]}]}\n"
		"when only a list is imported:\n{\"file\", \"rows\": N, "
		"\"recorded\": N, \"known_before\": N, \"repeated\": N,\n \"waiting\": N, "
		"\"without_donor\": N (on no certificate),\n \"without_sensitivity\": N (sensitivity "
		"not stated),\n \"here_already\": N (no new "
		"arrival recorded),\n \"taken_back\": N (undone earlier, not recorded "
		"again)}\nwith --dry-run also \"recorded_before\": {\"reference\", "
		"\"rows\": N, \"time\"}\n or null, \"columns\": [{\"column\", "
		"\"field\", \"why\",\n \"like\", \"filled\": N, \"values\": []}], \"missing\": "
		"[FIELD], \"donor_type\",\n \"refused\": [{\"line\": N, \"what\", \"why\"}],\n "
		"\"sheets\": [NAME]; for report files: \"devices\": N, "
		"\"erasures\": N,\n \"failed\": N (failed wipes), \"own_disks\": N (wipes that --own-disks assigns);\n"
		" for lists and reports: \"ambiguous_date\": an example or null,\n"
		" \"date_order\": the order used to read that date, or null,\n"
		" \"checked\": false if tracd is stopped, so that no history was read\n"
		"for any list also \"successful_wipes\": N, \"types_corrected\": N,\n"
		" \"advice\": [{\"text\"}], \"doubts\": [{\"text\"}],\n " LISTS_QUESTIONS_JSON
		"\nfor a workshop's own list also\n" REGISTER_JSON,
	.option = option,
	.least = 0,
	.most = OPERANDS_ANY,
	.run = run,
	.records = true,
};
