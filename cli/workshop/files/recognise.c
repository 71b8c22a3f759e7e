/* Detects the tool that wrote a file from its content, as file names are unreliable; and cuts the
 * file into reports. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/workshop/files/markup.h"
#include "cli/workshop/files/storage.h"
#include "cli/workshop/files/tree.h"
#include "proto/base/array.h"
#include "proto/ident/ident.h"

static const struct {
	const char *name;
	int (*read)(struct span bytes, struct report *out, struct fault *f);
	tree_reader *tree;
	bool is_xml;                   /* that tree; else it is of JSON */
	bool by_rows;                  /* report_wipe.line is a line of the text */
	const char *refusal;           /* what to do with a file that is not read */
} formats[REPORT_FORMAT_COUNT] = {
	[REPORT_UNKNOWN] = { .name = N_("unknown") },
	[REPORT_EMPTY] = { .name = N_("empty"), .refusal = FAULT_WORDS("the file is empty") },
	[REPORT_DMIDECODE] = { .name = "dmidecode", .read = dmidecode_read },
	[REPORT_GLPI_JSON] = { .name = "GLPI JSON", .tree = glpi_json_read },
	[REPORT_GLPI_XML] = { .name = "GLPI XML", .tree = glpi_xml_read, .is_xml = true },
	[REPORT_LSHW] = { .name = "lshw", .tree = lshw_read },
	[REPORT_APPLE] = { .name = "Apple", .read = apple_read, .tree = apple_json_read },
	[REPORT_WORKBENCH] = { .name = "Workbench", .tree = workbench_read },
	[REPORT_SMARTCTL] = { .name = "smartctl", .tree = smartctl_read },
	[REPORT_NVME_LIST] = { .name = "nvme list", .tree = nvme_list_read },
	[REPORT_HDPARM] = { .name = "hdparm", .read = hdparm_read, .by_rows = true },
	[REPORT_LSBLK] = { .name = "lsblk", .tree = lsblk_read },
	[REPORT_NWIPE] = { .name = "nwipe", .read = nwipe_read, .by_rows = true },
	[REPORT_BLANCCO] = { .name = "Blancco", .tree = blancco_read, .is_xml = true },
	[REPORT_BLANCCO_CSV] = { .name = "Blancco CSV", .read = blancco_csv_read, .by_rows = true },
	[REPORT_KILLDISK] = { .name = "KillDisk", .tree = killdisk_read, .is_xml = true },
	[REPORT_SANITIZE] = { .name = "usody-sanitize", .tree = sanitize_read },
	[REPORT_CSV] = { .name = "CSV" },
	[REPORT_LIST] = { .name = N_("list") },
	[REPORT_JSON_LINES] = { .name = N_("JSON lines") },
	[REPORT_PDF] = { .name = "PDF",
			 .refusal = FAULT_WORDS(
				 "PDF certificates are stored, but their content is not read. Import the wipe "
				 "tool's log file instead, or enter the details of the wipe") },
	[REPORT_ERASE_TEXT] = { .name = N_("erase command"),
				.refusal = MESSAGE_WIPE_OUTPUT_WITHOUT_DISK },
	[REPORT_OTHER_TEXT] = { .name = N_("other output") },
	[REPORT_PHOTO] = { .name = N_("photo"), .refusal = MESSAGE_PHOTO },
};

const char *report_name(enum report_format format)
{
	return formats[format].name;
}

const char *report_media_type(enum report_format format)
{
	if (!formats[format].tree || formats[format].read)
		return format == REPORT_PDF ? "application/pdf" : "text/plain";
	return formats[format].is_xml ? "application/xml" : "application/json";
}

bool report_is_machine(enum report_format format)
{
	return format >= REPORT_DMIDECODE && format <= REPORT_WORKBENCH;
}

bool report_is_inventory(enum report_format format)
{
	return format != REPORT_DMIDECODE && report_is_machine(format);
}

static bool is_read(enum report_format format)
{
	return formats[format].read || formats[format].tree;
}

bool report_has_rows(enum report_format format)
{
	return formats[format].by_rows;
}

/* --- which tool? --- */

static enum report_format format_of(json_t *j)
{
	const json_t *first = json_is_array(j) ? json_array_get(j, 0) : j;
	if (json_is_string(tree_at(first, "class")) && json_is_string(tree_at(first, "id")))
		return REPORT_LSHW;
	if (tree_at(j, "smartctl") || tree_at(j, "device.protocol"))
		return REPORT_SMARTCTL;
	if (json_is_array(tree_at(j, "blockdevices")))
		return REPORT_LSBLK;
	/* fwupdmgr, too, gives a list of devices, which has nothing to do with disks */
	const json_t *disk = json_array_get(tree_at(j, "Devices"), 0);
	if (json_is_object(disk) && !tree_at(disk, "Plugin"))
		return REPORT_NVME_LIST;
	/* cfgutil tells of all telephones and tablets by their ECID, or of one of them */
	const json_t *phone = json_object_iter_value(json_object_iter(tree_at(j, "Output")));
	phone = phone ? phone : j;
	if (json_is_array(tree_at(j, "SPHardwareDataType"))
	    || (*tree_text(phone, "deviceType") && *tree_text(phone, "serialNumber")))
		return REPORT_APPLE;
	if (!strcmp(tree_text(j, "type"), "Snapshot")
	    && (tree_at(j, "components") || tree_at(j, "data.dmidecode")))
		return REPORT_WORKBENCH;
	if (tree_at(j, "device_info.export_data") && tree_at(j, "result"))
		return REPORT_SANITIZE;
	return json_is_object(tree_at(j, "content")) ? REPORT_GLPI_JSON : REPORT_UNKNOWN;
}

static enum report_format recognise_json(struct span bytes)
{
	static const struct {
		const char *key, *other;
		enum report_format format;
	} keys[] = {
		{ "\"smartctl\"", "\"json_format_version\"", REPORT_SMARTCTL },
		{ "\"blockdevices\"", "\"name\"", REPORT_LSBLK },
		{ "\"Devices\"", "\"SerialNumber\"", REPORT_NVME_LIST },
		{ "\"content\"", "\"versionclient\"", REPORT_GLPI_JSON },
		{ "\"class\"", "\"claimed\"", REPORT_LSHW },
	};
	struct documents d;
	struct fault f;
	json_t *j = documents_open(&d, bytes, &f) == 0 ? documents_next(&d, &f) : NULL;
	enum report_format format = j ? format_of(j) : REPORT_UNKNOWN;
	/* of JSON that cannot be parsed, the reader tells where it breaks off */
	for (size_t i = 0; !j && d.text && !format && i < sizeof keys / sizeof *keys; i++) {
		if (span_has(bytes, keys[i].key) && span_has(bytes, keys[i].other))
			format = keys[i].format;
	}
	json_decref(j);
	documents_close(&d);
	return format;
}

static bool has_word(const char *text, const char *word)
{
	const size_t size = strlen(word);
	for (const char *at = strstr(text, word); at; at = strstr(at + 1, word)) {
		if ((at == text || !isalnum((unsigned char)at[-1]))
		    && !isalnum((unsigned char)at[size]))
			return true;
	}
	return false;
}

/* What to do with the output of a tool that is not read in this form; NULL: it is none. */
static const char *advice_for(struct span bytes)
{
	static const char no_lsblk[] = FAULT_WORDS("the text output of lsblk cannot be imported. "
						   "Use lsblk -J -O");
	static const char no_lshw[] = FAULT_WORDS("the text output of lshw cannot be imported. Run "
						  "lshw -json as root");
	static const char no_serial[] = FAULT_WORDS(
		"this Windows report cannot be imported. In PowerShell, run Get-CimInstance "
		"Win32_ComputerSystemProduct | Export-Csv pc.csv, then import pc.csv");
	static const char no_chromebook[] = MESSAGE_CHROMEBOOK;
	static const struct { const char *words, *other, *advice;
	} row[] = {
		{ "=== START OF INFORMATION SECTION ===", "",
		  FAULT_WORDS("the text output of smartctl cannot be imported. Run it with -j") },
		{ "\n    description: ", "\n    product: ", no_lshw },
		{ "\n  *-core", "\n       description: ", no_lshw },
		{ "<node id=\"", " class=\"system\"",
		  FAULT_WORDS("the XML output of lshw cannot be imported. Run lshw -json as root") },
		{ "CrystalDiskInfo ", "Serial Number : ",
		  FAULT_WORDS("the output of CrystalDiskInfo cannot be imported. Run smartctl -j "
			      "-x for each disk") },
		{ "Machine:", "Drives:",
		  FAULT_WORDS("the output of inxi cannot be imported. Run lshw -json as root") },
		{ "<report", "KillDisk",
		  FAULT_WORDS("this KillDisk report has a layout that cannot be imported. Read the "
			      "report, and enter each wipe by hand") },
		{ "<plist", "<key>SerialNumber</key>",
		  FAULT_WORDS(
			  "the XML output of ideviceinfo cannot be imported. Run it without -x") },
		{ "NAME ", " SERIAL\n", no_lsblk },
		{ "NAME=\"", " SERIAL=\"", no_lsblk },
		/* msinfo32 and systeminfo, whose accents depend on the console */
		{ "\n[Résumé syst", "", no_serial },
		{ "\n[System Summary]", "", no_serial },
		{ "Fabricant du syst", "Type du syst", no_serial },
		{ "System Manufacturer", "System Boot Time", no_serial },
		{ "] Linux version ", "",
		  FAULT_WORDS("the kernel log (dmesg) cannot be imported. Import the log file of "
			      "the wipe tool instead") },
		{ "serial_number=\"", "rlz_brand_code=\"", no_chromebook },
		{ "serial_number=\"", "customization_id=\"", no_chromebook },
		{ "\"serial_number\"=\"", "", no_chromebook },
		/* wmic */
		{ "Manufacturer=", "SerialNumber=", no_serial },
		{ "Vendor=", "IdentifyingNumber=", no_serial },
	};
	if (bytes.size > 4 && !memcmp(bytes.data, "ID;P", 4) && span_has(bytes, "\nC;"))
		return FAULT_WORDS("SYLK spreadsheets (.slk) cannot be imported. Save the sheet as "
				   "CSV or .xlsx");
	for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
		if (span_has(bytes, row[i].words) && span_has(bytes, row[i].other))
			return row[i].advice;
	}
	return NULL;
}

/* True if the text begins like a log of nwipe: "[2026/12/01 10:00:00]". The kernel's log also
 * begins with a bracket, and under ShredOS it mentions nwipe. */
static bool is_nwipe_log(struct span bytes)
{
	struct civil at;
	return bytes.size > 20 && bytes.data[0] == '['
	       && found_civil((const char *)bytes.data + 1, 19, &at)
	       && (span_has(bytes, "nwipe") || span_has(bytes, ": ShredOS v"));
}

static enum report_format recognise_text(struct span bytes)
{
	if (span_has(bytes, " Drive Status ***") || span_has(bytes, "= nwipe 0.")
	    || span_has(bytes, "= ShredOS v") || is_nwipe_log(bytes))
		return REPORT_NWIPE;
	if ((span_has(bytes, "\nHandle 0x") && (span_has(bytes, "SMBIOS") || span_has(bytes, "dmidecode")))
	    || span_has((struct span){ bytes.data, bytes.size < 12 ? bytes.size : 12 }, "# dmidecode "))
		return REPORT_DMIDECODE;
	if (span_has(bytes, "Disc Erasure by NWIPE version"))
		return REPORT_PDF;
	if ((span_has(bytes, "ATA device, with") && span_has(bytes, "Model Number:"))
	    || (span_has(bytes, "Model=") && span_has(bytes, "SerialNo=")))
		return REPORT_HDPARM;
	if (span_has(bytes, "Serial Number (system): ") || span_has(bytes, "de série (système)")
	    || (span_has(bytes, "ProductType: i") && span_has(bytes, "SerialNumber: ")))
		return REPORT_APPLE;
	if (span_has(bytes, "shred: /dev/") || span_has(bytes, "Success formatting namespace")
	    || span_has(bytes, "Zero-filled ") || span_has(bytes, "SECURITY_ERASE"))
		return REPORT_ERASE_TEXT;
	if (advice_for(bytes))
		return REPORT_OTHER_TEXT;
	/* the two columns that all files of events have */
	struct rows r = { .left = bytes };
	if (rows_next(&r) && strpbrk(r.row, ",;") && has_word(r.row, "kind") && has_word(r.row, "date"))
		return REPORT_CSV;
	if (blancco_is_csv(bytes))
		return REPORT_BLANCCO_CSV;
	/* warnings may stand before the JSON of a tool */
	return span_has(bytes, "\n{") || span_has(bytes, "\n[") ? recognise_json(bytes) : REPORT_UNKNOWN;
}

bool report_is_photo(struct span bytes)
{
	static const struct { size_t at, size; const char *bytes; } marks[] = {
		{ 0, 3, "\xff\xd8\xff" }, { 0, 8, "\x89PNG\r\n\x1a\n" }, { 0, 4, "GIF8" },
		{ 4, 4, "ftyp" }, { 0, 4, "II*\0" }, { 0, 4, "MM\0*" }, { 0, 4, "RIFF" },
		{ 0, 4, "\x1a\x45\xdf\xa3" }, { 0, 3, "ID3" }, { 0, 4, "OggS" }, { 0, 4, "fLaC" },
		{ 0, 4, "MZ\x90\0" }, { 0, 4, "\x7f" "ELF" },
	};
	for (size_t i = 0; i < sizeof marks / sizeof *marks; i++) {
		if (bytes.size >= marks[i].at + marks[i].size
		    && !memcmp(bytes.data + marks[i].at, marks[i].bytes, marks[i].size))
			return true;
	}
	return false;
}

static enum report_format recognise(struct span bytes)
{
	if (report_is_photo(bytes))
		return REPORT_PHOTO;
	while (bytes.size && strchr(" \t\r\n", bytes.data[0]) && bytes.data[0]) {
		bytes.data++;
		bytes.size--;
	}
	if (!bytes.size)
		return REPORT_EMPTY;
	if (span_has((struct span){ bytes.data, bytes.size < 8 ? bytes.size : 8 }, "%PDF-"))
		return REPORT_PDF;
	if (bytes.data[0] == '{') {
		/* one event a line: the first is a whole object with a "kind" */
		const uint8_t *end = memchr(bytes.data, '\n', bytes.size);
		const size_t size = end ? (size_t)(end - bytes.data) : bytes.size;
		json_t *j = size > REPORT_JSON_MAX ? NULL
			: json_loadb((const char *)bytes.data, size, 0, NULL);
		const bool is_event = json_is_string(json_object_get(j, "kind"));
		json_decref(j);
		return is_event ? REPORT_JSON_LINES : recognise_json(bytes);
	}
	if (bytes.data[0] == '[' && !span_has(bytes, "nwipe") && !span_has(bytes, "ShredOS v")
	    && !span_has(bytes, "] Linux version "))
		return recognise_json(bytes);
	if (bytes.data[0] != '<')
		return recognise_text(bytes);
	return span_has(bytes, "<REQUEST") ? REPORT_GLPI_XML
		: span_has(bytes, "<blancco_data") ? REPORT_BLANCCO
		: span_has(bytes, "KillDisk") && span_has(bytes, "<erase-result") ? REPORT_KILLDISK
		: !markup_has_table(bytes) && advice_for(bytes) ? REPORT_OTHER_TEXT
		: REPORT_UNKNOWN;
}

enum report_format report_recognise(struct span bytes)
{
	struct plain p = plain_open(bytes);
	enum report_format format = recognise(p.text);
	plain_close(&p);
	return format;
}

/* --- reading it --- */

/* Windows may append the namespace to the serial number of an NVMe disk: "S4EW  _00000001.". */
static void cut_namespace(struct report_disk *m)
{
	char *end = strrchr(m->serial, '_');
	if (!end || end == m->serial || strncmp(end, "_000000", 7) != 0
	    || strspn(end + 1, "0123456789") != 8 || (end[9] && strcmp(end + 9, ".") != 0))
		return;
	while (end > m->serial && strchr(" _", end[-1]))
		end--;
	*end = '\0';
	found_wire(m, "nvme");
}

/* Windows gives the EUI-64 or the NGUID of an NVMe disk as its serial, in four or eight groups:
 * "0025_3852_9150_1234.". Some agents drop the final dot. */
static void take_eui(struct report_disk *m)
{
	char digits[FOUND_TEXT] = "";
	cut_namespace(m);
	const size_t size = strcspn(m->serial, ".");
	unsigned used = 0;
	if ((size != 19 && size != 39) || strlen(m->serial) > size + 1)
		return;
	for (unsigned i = 0; i < size; i++) {
		if (i % 5 == 4 ? m->serial[i] != '_' : !isxdigit((unsigned char)m->serial[i]))
			return;
		if (i % 5 != 4)
			digits[used++] = m->serial[i];
	}
	m->serial[0] = '\0';
	if (!m->wwn[0])
		found_wwn(m->wwn, digits);
	found_wire(m, "nvme");
}

static int read_tree(enum report_format format, struct span text, struct report *out,
		     struct fault *f)
{
	struct documents d;
	json_t *j = formats[format].is_xml ? xml_read(text, f) : NULL;
	if (formats[format].is_xml) {
		const int rc = j ? formats[format].tree(j, out, f) : -1;
		json_decref(j);
		return rc;
	}
	int rc = documents_open(&d, text, f);
	while (rc == 0 && (j = documents_next(&d, f))) {
		if (d.count == 1 || format_of(j) == format)
			rc = formats[format].tree(j, out, f);
		if (rc < 0 && d.count > 1)
			fault_prefix(f, "report number %u in the file", d.count);
		json_decref(j);
	}
	documents_close(&d);
	return d.failed ? -1 : rc;
}

/* JSON or XML that exceeds a limit cannot be recognised. Returns true, with that limit in f. */
static bool exceeds_limit(struct span text, struct fault *f)
{
	struct documents d = { .text = NULL };
	json_t *j = NULL;
	if (!text.size || !memchr("{[<", *text.data, 3))
		return false;
	if (*text.data == '<')
		j = xml_read(text, f);
	else if (documents_open(&d, text, f) == 0)
		j = documents_next(&d, f);
	const bool exceeds = !j && f->code == FAULT_LIMIT;
	json_decref(j);
	documents_close(&d);
	return exceeds;
}

/* What nobody reads here is refused with advice on what to do with it. */
static int refuse(enum report_format format, struct span bytes, struct span text, struct fault *f)
{
	if (formats[format].refusal)
		return fault_words(f, FAULT_INPUT, formats[format].refusal);
	const char *advice = format == REPORT_OTHER_TEXT ? advice_for(text) : NULL;
	if (advice)
		return fault_set(f, FAULT_INPUT, "%s", advice);
	if (exceeds_limit(text, f))
		return -1;
	/* what plain_open() does not decode */
	if (bytes.size > 1 && (bytes.size % 2 || bytes.size > PLAIN_MAX)
	    && (!memcmp(bytes.data, "\xff\xfe", 2) || !memcmp(bytes.data, "\xfe\xff", 2)))
		return fault_set(f, FAULT_INPUT, "this UTF-16 file cannot be decoded. Save it as "
						 "UTF-8");
	if (bytes.size > 8 && !memcmp(bytes.data, "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", 8))
		return fault_set(f, FAULT_INPUT, "this Excel workbook is in the old .xls format or "
						 "has a password. Save it as .xlsx without a "
						 "password");
	if (span_has(bytes, "word/document.xml")
	    || span_has(bytes, "application/vnd.oasis.opendocument.text"))
		return fault_set(f, FAULT_INPUT, "word processor documents cannot be imported. If "
						 "this one has a list of devices, copy the table "
						 "into a spreadsheet");
	return fault_set(f, FAULT_INPUT, "unknown file format. Supported formats: nwipe logs, "
					 "smartctl -j, lshw -json, dmidecode, GLPI inventories, "
					 "hdparm -I, nvme list and lsblk as JSON, ideviceinfo, "
					 "system_profiler, Workbench, Blancco and KillDisk "
					 "certificates, lists as CSV, .xlsx or .ods, and events "
					 "as JSON lines");
}

int report_read(enum report_format format, struct span bytes, struct report *out,
	       struct fault *f)
{
	struct plain p = plain_open(bytes);
	const bool is_text = formats[format].read
		&& (!formats[format].tree || !p.text.size || *p.text.data != '{');
	*out = (struct report){ .format = format };
	int rc = !is_read(format) ? refuse(format, bytes, p.text, f)
		: is_text ? formats[format].read(p.text, out, f)
		: read_tree(format, p.text, out, f);
	plain_close(&p);
	if (*out->device.imei && ident_is_phone_placeholder(out->device.serial, out->device.maker))
		out->device.serial[0] = '\0';
	if (rc == 0)
		storage_settle(out);
	if (rc == 0 && !out->has_device && !out->disk_count && out->unnamed.code)
		rc = fault_take(f, FAULT_INPUT, out->unnamed.text, out->unnamed.parts);
	/* for callers, a file above a limit is invalid input like any other */
	if (rc < 0 && f->code == FAULT_LIMIT)
		f->code = FAULT_INPUT;
	for (unsigned i = 0; !formats[format].by_rows && i < out->wipe_count; i++)
		out->wipe[i].line = i + 1;
	for (unsigned i = 0; !out->is_wipe_log && i < out->disk_count; i++)
		take_eui(&out->disk[i]);
	return rc;
}

/*
 * --- what one tool wrote at once, of one machine ---
 *
 * Benches append with ">>", scripts write what several tools say into one file, and consoles export
 * many wipes. Each report is read, kept and cited alone, so that none lends another its machine,
 * its day or its proof.
 */

struct cut {
	struct span text;
	size_t above, titles;          /* bounds of the header row, repeated in each report */
	enum report_format last;        /* of the last report */
	unsigned count, room;
	struct span *report;           /* owned */
};

static struct span part(struct span text, size_t from, size_t to)
{
	return (struct span){ text.data + from, to - from };
}

static void add(struct cut *c, struct span report)
{
	ARRAY_MORE(c->report, c->count, c->room);
	c->report[c->count++] = report;
}

/* The size of the JSON document at the beginning. */
static size_t json_size(struct span text)
{
	unsigned depth = 0;
	for (size_t i = 0; i < text.size; i++) {
		const uint8_t c = text.data[i];
		if (c == '"') {
			for (i++; i < text.size && text.data[i] != '"'; i++)
				i += text.data[i] == '\\';
		}
		depth += c == '{' || c == '[';
		if ((c == '}' || c == ']') && --depth == 0)
			return i + 1;
	}
	return text.size;
}

/* Whether a report begins with this line; past: the one before it, as far as it goes. */
static bool begins(struct span past, const char *row)
{
	/* written for each disk of a run: the first begins it */
	static const char *const each[] = {
		"/dev/", "shred: /dev/", "Success formatting ", "Zero-filled ",
	};
	for (size_t i = 0; i < sizeof each / sizeof *each; i++) {
		if (after(row, each[i]))
			return !span_has(past, each[i]);
	}
	/* the first of a list of keys, such as "ActivationState:", again */
	const size_t key = strcspn(row, ": ");
	if (after(row, "# dmidecode ") || after(row, "<?xml ") || after(row, "Hardware:")
	    || (key && row[key] == ':' && past.size > key && !memcmp(past.data, row, key + 1)))
		return true;
	/* a run of nwipe: it says its version, or lists a disk that was listed before */
	const char *found = strstr(row, "Found /dev/");
	found = found ? found : strstr(row, "device path=\"/dev/");
	if (row[0] != '[')
		return false;
	const char *message = strstr(row, ": ");
	if (!found)
		return message && nwipe_banner(message + 2)
		       && (span_has(past, "Found ") || span_has(past, "devices not found")
			   || (!span_has(past, "nwipe") && !span_has(past, ": ShredOS v")));
	const char *name = strstr(found, "/dev/");
	return memmem(past.data, past.size, found,
		      (size_t)(name - found) + strcspn(name, ",\"") + 1);
}

/* What nobody can read belongs to the report before it, and so does the next disk of a list. */
static void take(struct cut *c, struct span text)
{
	const enum report_format format = report_recognise(text);
	const bool is_joined = format == REPORT_SMARTCTL || format == REPORT_LSBLK
			       || format == REPORT_NVME_LIST;
	const bool goes_on = format == c->last && is_joined;
	if (format != REPORT_UNKNOWN && format != REPORT_EMPTY && !goes_on) {
		c->last = format;
		add(c, text);
		return;
	}
	if (c->count)
		c->report[c->count - 1].size += text.size;
}

static void cut_text(struct cut *c)
{
	const struct span all = c->text;
	struct rows r = { .left = all };
	size_t from = 0, at = 0;
	while (rows_next(&r)) {
		const bool is_list = r.row[0] == '[' && strchr("{ ", r.row[1]);
		const bool is_json = r.row[0] == '{';
		if (at > from && (is_json || begins(part(all, from, at), r.row))) {
			take(c, part(all, from, at));
			from = at;
		}
		if (is_json || is_list) {
			/* each element of a list is a document */
			at += is_json ? json_size(part(all, at, all.size)) : 1;
			while (at < all.size && strchr(" ,\r\n", all.data[at]))
				at++;
			r.left = part(all, at, all.size);
		}
		at = all.size - r.left.size;
	}
	take(c, part(all, from, all.size));
}

/* Finds each device that cfgutil names, as a member of "Output". */
static void cut_members(struct cut *c)
{
	const uint8_t *end = c->text.data + c->text.size;
	const uint8_t *at = memmem(c->text.data, c->text.size, "\"Output\"", 8);
	at = at ? memchr(at, '{', (size_t)(end - at)) : NULL;
	const uint8_t *last = at ? at + json_size((struct span){ at, (size_t)(end - at) }) : NULL;
	while (at && (at = memchr(at + 1, '{', (size_t)(last - at - 1)))) {
		const size_t size = json_size((struct span){ at, (size_t)(last - at) });
		add(c, (struct span){ at, size });
		at += size - 1;
	}
}

/* Finds each <report> of Blancco. */
static void cut_elements(struct cut *c)
{
	const uint8_t *at = c->text.data, *end = at + c->text.size, *to;
	while ((at = memmem(at, (size_t)(end - at), "<report>", 8))
	       && (to = memmem(at, (size_t)(end - at), "</report>", 9))) {
		add(c, (struct span){ at, (size_t)(to + 9 - at) });
		at = to + 9;
	}
}

/* Finds the rows of a table; a cell in quotes may hold the end of a line. */
static void cut_rows(struct cut *c)
{
	size_t from = 0;
	bool quoted = false, is_filled = false;
	c->above = (size_t)(blancco_find_header(c->text).data - c->text.data);
	for (size_t at = c->above; at < c->text.size; at++) {
		quoted ^= c->text.data[at] == '"';
		is_filled |= isalnum(c->text.data[at]) != 0;
		if ((quoted || c->text.data[at] != '\n') && at + 1 < c->text.size)
			continue;
		if (!c->titles)
			c->titles = at + 1;
		else if (is_filled)
			add(c, part(c->text, from, at + 1));
		is_filled = false;
		from = at + 1;
	}
}

int report_each(enum report_format format, struct span text, report_tell *tell, void *ctx)
{
	return report_each_ordered(format, text, DATES_UNDECIDED, tell, ctx);
}

/* Tells a row of a table as a report; the titles are a line of each. */
static int tell_row(const struct cut *c, struct span row, enum date_order order, unsigned lines,
		    report_tell *tell, void *ctx)
{
	struct buffer b;
	buffer_init(&b, c->text.size + DATE_TEXT_SIZE);
	blancco_write_row(part(c->text, c->above, c->titles), row, order, &b);
	const int rc = b.failed ? -1 : tell(ctx, (struct span){ b.data, b.used }, lines - 1);
	buffer_clear(&b);
	return rc;
}

int report_each_ordered(enum report_format format, struct span text, enum date_order answer,
			report_tell *tell, void *ctx)
{
	struct cut c = { .text = text };
	const uint8_t *told = text.data;       /* so far, and the lines before that */
	char ambiguous[FOUND_TEXT];
	unsigned lines = 0;
	int rc = 0;
	if (format == REPORT_BLANCCO)
		cut_elements(&c);
	else if (format == REPORT_BLANCCO_CSV)
		cut_rows(&c);
	else if (format == REPORT_APPLE && span_has(text, "\"Output\""))
		cut_members(&c);
	else if (is_read(format))
		cut_text(&c);
	const enum date_order order = c.titles ? blancco_date_order(text, answer, ambiguous)
		: answer;
	for (; told < text.data + c.above; told++)
		lines += *told == '\n';
	if (c.count == 1 && c.titles)
		rc = tell_row(&c, part(text, c.titles, text.size), order, lines + 1, tell, ctx);
	else if (rc == 0 && c.count < 2)
		rc = tell(ctx, text, 0);
	for (unsigned i = 0; rc == 0 && c.count > 1 && i < c.count; i++) {
		const struct span report = c.report[i];
		for (; told < report.data; told++)
			lines += *told == '\n';
		rc = c.titles ? tell_row(&c, report, order, lines, tell, ctx)
			: tell(ctx, report, lines);
	}
	free(c.report);
	return rc;
}
