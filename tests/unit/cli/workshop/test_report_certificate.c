/* Tests of certificates of erasing programs: what counts as a success, and what never does. */
#include "cli/workshop/import/machine_import.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static struct report found_by(enum report_format format, const char *text)
{
	struct span s = { (const uint8_t *)text, strlen(text) };
	struct report found;
	struct fault f;
	assert_string_equal(report_name(report_recognise(s)), report_name(format));
	if (report_read(format, s, &found, &f) < 0)
		fail_msg("%s: %s", report_name(format), f.text);
	return found;
}

static void refused(enum report_format format, const char *text, const char *words)
{
	struct span s = { (const uint8_t *)text, strlen(text) };
	struct report found;
	struct fault f = { 0 };
	assert_string_equal(report_name(report_recognise(s)), report_name(format));
	assert_int_equal(report_read(format, s, &found, &f), -1);
	if (!strstr(f.text, words))
		fail_msg("\"%s\" is not in \"%s\"", words, f.text);
	report_clear(&found);
}

#define ENTRY(name, value) "<entry name=\"" name "\" type=\"string\">" value "</entry>"
#define LIST(name, inside) "<entries name=\"" name "\">" inside "</entries>"
#define REPORT(system, disk, wire, state) REPORT_OF(system, disk, wire, state, "")
#define TARGET(erasure, target) \
	REPORT_OF("A", "S3YJTSTBB1", "SATA", STATE("Successful") erasure, target)
#define REPORT_OF(system, disk, wire, state, target) \
	"<report><blancco_data><blancco_hardware_report>" \
	LIST("system", ENTRY("serial", system) ENTRY("manufacturer", "HP") \
	     ENTRY("chassis_type", "Notebook")) \
	LIST("disks", LIST("disk", ENTRY("serial", disk) ENTRY("capacity", "256060514304") \
			   ENTRY("interface_type", wire))) \
	"</blancco_hardware_report><blancco_erasure_report>" \
	LIST("erasures", LIST("erasure", ENTRY("timestamp", "2026-11-12T10:21:00+0100") state \
			      ENTRY("elapsed_time", "01:04:12") \
			      LIST("target", ENTRY("serial", disk) target))) \
	"</blancco_erasure_report></blancco_data></report>"
#define STATE(word) ENTRY("state", word)

static void test_blancco_says(void **state)
{
	(void)state;
	struct report found = found_by(REPORT_BLANCCO, "<?xml version=\"1.0\"?><root>"
		REPORT("5CG8TSTBA1", "S3YJTSTBA1", "NVMe", STATE("Successful"))
		REPORT("5CG8TSTBA2", "S3YJTSTBA2", "USB", STATE("Failed")) "</root>");
	const struct report_wipe *e = found.wipe;
	assert_int_equal(found.wipe_count, 2);
	assert_int_equal(e->result, TRAC__OUTCOME__SUCCESS);
	assert_int_equal(e->verification, TRAC__VERIFICATION_TYPE__NO_VERIFICATION);
	assert_string_equal(wiped_disk(&found, e)->serial, "S3YJTSTBA1");
	assert_int_equal(wiped_disk(&found, e)->capacity_bytes, UINT64_C(256060514304));
	assert_int_equal(e->duration_seconds, 3852);
	assert_true(e->ended.zoned && e->ended.at.hour == 10 && e->ended.at.zone_minutes == 60);
	assert_true(disk_is_own(&found, wiped_disk(&found, e)));
	assert_int_equal(e[1].result, TRAC__OUTCOME__FAILURE);
	assert_false(disk_is_own(&found, wiped_disk(&found, e + 1)));
	assert_false(hash_equal(&e->run, &e[1].run));
	report_clear(&found);
}

/* Only a known word is a success, and only if nothing speaks against it. */
static void test_doubtful_states(void **state)
{
	static const struct {
		const char *text;
		Trac__Outcome result;
	} rows[] = {
		{ REPORT("A", "S3YJTSTBB1", "SATA", STATE("successful")), TRAC__OUTCOME__SUCCESS },
		{ REPORT("A", "S3YJTSTBB1", "SATA", STATE("Erased with exceptions")),
		  TRAC__OUTCOME__PARTIAL },
		{ REPORT("A", "S3YJTSTBB1", "SATA", STATE("Not erased")), TRAC__OUTCOME__FAILURE },
		{ REPORT("A", "S3YJTSTBB1", "SATA", STATE("Cancelled")), TRAC__OUTCOME__FAILURE },
		{ REPORT("A", "S3YJTSTBB1", "SATA", STATE("Success?")),
		  TRAC__OUTCOME__OUTCOME_UNSPECIFIED },
		{ REPORT("A", "S3YJTSTBB1", "SATA", STATE("")),
		  TRAC__OUTCOME__OUTCOME_UNSPECIFIED },
		{ REPORT("A", "S3YJTSTBB1", "SATA", ""), TRAC__OUTCOME__OUTCOME_UNSPECIFIED },
		{ REPORT("A", "S3YJTSTBB1", "SATA", STATE("Successful") STATE("Failed")),
		  TRAC__OUTCOME__OUTCOME_UNSPECIFIED },
		{ REPORT("A", "S3YJTSTBB1", "SATA", STATE("Successful")
			 ENTRY("failed_sectors", "8")),
		  TRAC__OUTCOME__PARTIAL },
		{ REPORT("A", "S3YJTSTBB1", "SATA", STATE("Successful") ENTRY("total_errors", "1")),
		  TRAC__OUTCOME__PARTIAL },
		{ REPORT("A", "S3YJTSTBB1", "SATA", STATE("Successful")
			 ENTRY("failure_message", "A") ENTRY("failure_message", "B")),
		  TRAC__OUTCOME__PARTIAL },
		{ TARGET("", ENTRY("type", "disk") ENTRY("capacity", "256060514304")),
		  TRAC__OUTCOME__SUCCESS },
		{ TARGET("", ENTRY("type", "partition")), TRAC__OUTCOME__PARTIAL },
		{ TARGET("", ENTRY("capacity", "1073741824")), TRAC__OUTCOME__PARTIAL },
		{ TARGET(ENTRY("cleaned_sectors", "7"), ENTRY("sectors", "8")),
		  TRAC__OUTCOME__PARTIAL },
	};
	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct report found = found_by(REPORT_BLANCCO, rows[i].text);
		assert_int_equal(found.wipe_count, 1);
		if (found.wipe->result != rows[i].result)
			fail_msg("%s: %d, not %d", rows[i].text, found.wipe->result, rows[i].result);
		report_clear(&found);
	}
	struct report found = found_by(REPORT_BLANCCO, REPORT("A", "", "SATA", STATE("Erased")));
	assert_int_equal(found.wipe->result, TRAC__OUTCOME__SUCCESS);
	report_clear(&found);
	refused(REPORT_BLANCCO, "<root><report><blancco_data/></report></root>", "contains no wipe");
}

#define EXCEPTION(text) ENTRY("exception_message", text)
#define TEN(text) text text text text text text text text text text

static struct report_wipe read_wipe(const char *text)
{
	struct report found = found_by(REPORT_BLANCCO, text);
	const struct report_wipe wipe = *found.wipe;
	report_clear(&found);
	return wipe;
}
#define WIPE(entries) read_wipe(REPORT("A", "S3YJTSTBB1", "SATA", entries))

/* A remark is a question only if nothing else speaks against the success. */
static void test_remarks(void **state)
{
	(void)state;
	const struct report_wipe one = WIPE(STATE("Successful") EXCEPTION("Is SSD. No DCO."));
	assert_true(one.is_remark_open);
	assert_string_equal(one.remark, "Is SSD. No DCO.");
	const struct report_wipe two = WIPE(STATE("Erased with exceptions") EXCEPTION(" Is\n SSD.")
						    EXCEPTION("No DCO."));
	assert_true(two.is_remark_open && hash_equal(&one.remark_hash, &two.remark_hash));
	assert_false(WIPE(STATE("Successful") EXCEPTION("")).is_remark_open);
	assert_false(WIPE(STATE("Failed") EXCEPTION("Is SSD.")).is_remark_open);
	const struct report_wipe bad = WIPE(STATE("Successful") EXCEPTION("Is SSD.")
						    ENTRY("failed_sectors", "8"));
	assert_true(!bad.is_remark_open && bad.result == TRAC__OUTCOME__PARTIAL);

	/* Long remarks that differ only after the cut need two answers. */
	const struct report_wipe a = WIPE(STATE("Successful") EXCEPTION("x" TEN(TEN("éé")) "a"));
	const struct report_wipe b = WIPE(STATE("Successful") EXCEPTION("x" TEN(TEN("éé")) "b"));
	assert_true(strstr(a.remark, "é...") && text_is_clean(a.remark, strlen(a.remark)));
	assert_false(hash_equal(&a.remark_hash, &b.remark_hash));
}

#define HARDWARE(disks) "<report><blancco_data><blancco_hardware_report>" \
	LIST("system", ENTRY("serial", "5CG8TSTBD1")) LIST("disks", disks) \
	"</blancco_hardware_report></blancco_data></report>"

static void test_blancco_without_erasure(void **state)
{
	(void)state;
	struct report found = found_by(REPORT_BLANCCO, HARDWARE(
		LIST("disk", ENTRY("model", "ST1000LM035"))
		LIST("disk", ENTRY("interface_type", "USB"))));
	assert_true(found.is_wipe_log && found.has_device && !found.wipe_count);
	assert_int_equal(found.disk_count, 2);
	assert_true(storage_is_part(&found.disk[0]) && !storage_is_part(&found.disk[1]));
	report_clear(&found);
	refused(REPORT_BLANCCO, HARDWARE(""), "AHCI");
	/* a target without a serial is the listed disk, not a second one */
	found = found_by(REPORT_BLANCCO, REPORT("A", "", "SATA", STATE("Failed")));
	assert_int_equal(found.disk_count, 1);
	report_clear(&found);
}

static void test_blancco_list(void **state)
{
	(void)state;
	struct report found = found_by(REPORT_BLANCCO_CSV,
		"Report Date,\"System Model\",System Serial,Disk Serial,Erasure State\r\n"
		"2026-11-12 10:30:12,\"EliteBook 840, G5\",5CG8TSTBC1,S3YJTSTBC1,Successful\r\n"
		"2026-11-12 11:30:12,EliteBook 840,5CG8TSTBC2,S3YJTSTBC2,Unknown\r\n\r\n");
	/* each row is a report of its own: test_bench_reports */
	assert_int_equal(found.wipe_count, 1);
	assert_int_equal(found.wipe[0].result, TRAC__OUTCOME__SUCCESS);
	assert_string_equal(found.device.serial, "5CG8TSTBC1");
	/* a list does not say whether the disk came by USB */
	assert_false(disk_is_own(&found, wiped_disk(&found, &found.wipe[0])));
	report_clear(&found);
}

/* A spreadsheet that saves the list writes dates as offices do. */
static void test_dates(void **state)
{
	static const struct { const char *text; int month, day, hour; } row[] = {
		{ "2026-11-12 10:30:12", 11, 12, 10 }, { "12/11/2026 10:30", 0, 0, 0 },
		{ "2026-11-12 10:30", 11, 12, 10 }, { "25.11.26", 11, 25, 12 },
		{ "11/25/2026 9:30:00", 11, 25, 9 }, { "11/25/2026 9:30:00 PM", 11, 25, 21 },
		{ "31/11/2026 10:30", 0, 0, 0 }, { "Thursday", 0, 0, 0 }, { "", 0, 0, 0 },
	};
	(void)state;
	for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
		const struct found_time t = found_when(row[i].text);
		assert_int_equal(t.known, row[i].day > 0);
		assert_string_equal(t.unread, t.known ? "" : row[i].text);
		assert_int_equal(t.known ? t.at.month : 0, row[i].month);
		assert_int_equal(t.known ? t.at.day : 0, row[i].day);
		assert_int_equal(t.known ? t.at.hour : 0, row[i].hour);
	}
}

#define DISK(serial) "<disk><device-serial-number>" serial "</device-serial-number></disk>"
#define RESULT(status, checked) "<erase-result><method>One Pass Zeros</method><verification>" \
	checked "</verification><status>" status "</status></erase-result>"

static void test_killdisk(void **state)
{
	(void)state;
	struct report found = found_by(REPORT_KILLDISK, "<report><provider>KillDisk</provider>"
		"<created>2026-11-12 09:12:44</created>" DISK("Z2ATSTKA1") DISK("Z2ATSTKA2")
		RESULT("Erased", "100%") RESULT("Erased with errors", "10%") "</report>");
	assert_int_equal(found.wipe_count, 2);
	assert_int_equal(found.wipe[0].result, TRAC__OUTCOME__SUCCESS);
	assert_int_equal(found.wipe[0].verification, TRAC__VERIFICATION_TYPE__FULL);
	assert_int_equal(found.wipe[1].result, TRAC__OUTCOME__PARTIAL);
	assert_int_equal(found.wipe[1].verified, TRAC__OUTCOME__OUTCOME_UNSPECIFIED);
	report_clear(&found);
	refused(REPORT_KILLDISK, "<report><provider>KillDisk</provider>" DISK("Z2ATSTKA1")
		DISK("Z2ATSTKA2") RESULT("Erased", "") "</report>", "a result for every disk");
}

#define SANITIZE(code, checked, result) \
	"{\"steps\": [{\"start_time\": 1689976139.01, \"end_time\": 1689987789.5, \"success\": true, " \
	"\"commands\": [{\"command\": \"shred /dev/sda\", \"return_code\": " code "}]}], " \
	"\"validation\": {\"result\": " checked "}, \"device_info\": {\"export_data\": {\"block\": " \
	"{\"serial\": \"Z2ATSTUA1\", \"size\": 500107862016}}}, \"result\": " result "}"

static Trac__Outcome sanitized(const char *text)
{
	struct report found = found_by(REPORT_SANITIZE, text);
	assert_int_equal(found.wipe_count, 1);
	assert_string_equal(wiped_disk(&found, found.wipe)->serial, "Z2ATSTUA1");
	assert_int_equal(found.wipe->duration_seconds, 11650);
	const Trac__Outcome result = found.wipe->result;
	report_clear(&found);
	return result;
}

static void test_sanitize(void **state)
{
	(void)state;
	assert_int_equal(sanitized(SANITIZE("0", "true", "true")), TRAC__OUTCOME__SUCCESS);
	assert_int_equal(sanitized(SANITIZE("1", "true", "true")), TRAC__OUTCOME__PARTIAL);
	assert_int_equal(sanitized(SANITIZE("null", "true", "true")), TRAC__OUTCOME__PARTIAL);
	assert_int_equal(sanitized(SANITIZE("0", "null", "true")), TRAC__OUTCOME__SUCCESS);
	assert_int_equal(sanitized(SANITIZE("0", "false", "true")), TRAC__OUTCOME__PARTIAL);
	assert_int_equal(sanitized(SANITIZE("0", "true", "false")), TRAC__OUTCOME__FAILURE);
	assert_int_equal(sanitized(SANITIZE("0", "true", "\"yes\"")), TRAC__OUTCOME__FAILURE);
}

#define PHONE(set, model) "<?xml version=\"1.0\" encoding=\"" set "\"?>" \
	"<REQUEST><CONTENT><BIOS><SMODEL>" model "</SMODEL></BIOS></CONTENT></REQUEST>"

static void test_letters(void **state)
{
	static const char *const rows[] = {
		PHONE("UTF-8", "\xc3\x89t\xc3\xa9 \xe2\x82\xac"),
		PHONE("windows-1252", "\xc9t\xe9 \x80"),
		PHONE("utf-8", "\xc9t\xe9 \x80"), PHONE("ISO-8859-15", "\xc9t\xe9 \xa4"),
	};
	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct report found = found_by(REPORT_GLPI_XML, rows[i]);
		assert_string_equal(found.device.model, "\u00c9t\u00e9 \u20ac");
		report_clear(&found);
	}
	refused(REPORT_GLPI_XML, PHONE("no-such-name", "\xc9t\xe9"), "invalid XML");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_blancco_says), cmocka_unit_test(test_doubtful_states),
		cmocka_unit_test(test_remarks),
		cmocka_unit_test(test_blancco_list), cmocka_unit_test(test_killdisk),
		cmocka_unit_test(test_sanitize), cmocka_unit_test(test_letters),
		cmocka_unit_test(test_dates), cmocka_unit_test(test_blancco_without_erasure),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
