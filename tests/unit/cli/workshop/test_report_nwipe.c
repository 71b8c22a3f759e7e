/* Tests of the nwipe reader: which results count as a success. */
#include "cli/workshop/files/storage.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>

#include "cli/workshop/files/shredos.h"

#define OWN "tests/vectors/bench/erasure/"

static char bytes[1 << 18];

static size_t load(const char *name)
{
	char path[200];
	snprintf(path, sizeof path, OWN "%s", name);
	FILE *file = fopen(path, "rb");
	assert_non_null(file);
	size_t size = fread(bytes, 1, sizeof bytes - 1, file);
	bytes[size] = '\0';
	fclose(file);
	return size;
}

static struct report read_log(const char *text)
{
	struct span s = { (const uint8_t *)text, strlen(text) };
	struct report found;
	struct fault f;
	assert_int_equal(report_recognise(s), REPORT_NWIPE);
	if (report_read(REPORT_NWIPE, s, &found, &f) < 0)
		fail_msg("%s", f.text);
	return found;
}

/* Replaces the first `from` in bytes by a text that is not longer. */
static void change(const char *from, const char *to)
{
	char *at = strstr(bytes, from);
	assert_non_null(at);
	size_t tail = strlen(at + strlen(from)) + 1;
	memmove(at + strlen(to), at + strlen(from), tail);
	memcpy(at, to, strlen(to));
}

static const struct report_wipe *of(const struct report *found, const char *serial)
{
	for (unsigned i = 0; i < found->wipe_count; i++) {
		if (!strcmp(wiped_disk(found, &found->wipe[i])->serial, serial))
			return &found->wipe[i];
	}
	fail_msg("no erasure of %s", serial);
	return NULL;
}

static void is(const struct report_wipe *e, Trac__Outcome result, const char *doubt)
{
	char text[sizeof e->doubt + sizeof e->said + 4];
	snprintf(text, sizeof text, *e->said ? "%s \"%s\"" : "%s", e->doubt, e->said);
	assert_int_equal(e->result, result);
	if (!strstr(text, doubt) || (!*doubt && *text))
		fail_msg("\"%s\" is not in \"%s\"", doubt, text);
}

static void test_old_version(void **state)
{
	(void)state;
	load("nwipe033-sda-dodshort.log");
	struct report found = read_log(bytes);
	const struct report_wipe *e = of(&found, "S21HNXAG512345X");
	char date[30];
	assert_int_equal(found.wipe_count, 1);
	is(e, TRAC__OUTCOME__SUCCESS, "");
	assert_string_equal(e->version, "0.33");
	assert_string_equal(e->method, "DoD Short");
	assert_int_equal(wiped_disk(&found, e)->type, TRAC__MEDIUM_TYPE__SSD);
	assert_int_equal(wiped_disk(&found, e)->capacity_bytes, 67108864);
	assert_int_equal(e->erased_bytes, 67108864);
	assert_int_equal(e->verification, TRAC__VERIFICATION_TYPE__FULL);
	assert_int_equal(e->hidden, TRAC__HIDDEN_AREAS__HIDDEN_UNKNOWN);
	assert_int_equal(e->passes, 3);
	assert_int_equal(e->duration_seconds, 2);
	assert_true(e->ended.known && !e->ended.zoned);
	civil_format(civil_to_ms(&e->ended.at), 0, date);
	assert_string_equal(date, "2026-11-22T22:51:16+00:00");
	/* the machine that ran nwipe is not the machine of the disks */
	assert_string_equal(found.device.serial, "PC0TEST7");
	assert_int_equal(found.disk_count, 1);
	report_clear(&found);
}

static void test_bar_in_model(void **state)
{
	(void)state;
	load("nwipe033-sda-dodshort.log");
	change(", S/N=S21HNXAG512345X", "");
	change("SAMSUNG MZ7LN256/S21", "SAMSUNG|MZ7LN256/S21");
	struct report found = read_log(bytes);
	is(of(&found, "S21HNXAG512345X"), TRAC__OUTCOME__SUCCESS, "");
	report_clear(&found);
}

static void test_four_disks(void **state)
{
	(void)state;
	load("nwipe042-four-zero.log");
	struct report found = read_log(bytes);
	assert_int_equal(found.wipe_count, 4);
	is(of(&found, "S21HNXAG512345X"), TRAC__OUTCOME__SUCCESS, "");
	is(of(&found, "WX71A5512345"), TRAC__OUTCOME__SUCCESS, "");
	is(of(&found, "S444NX0K700001"), TRAC__OUTCOME__SUCCESS, "");
	/* The reader passes on the clean wipe of a disk without a serial number. */
	is(of(&found, ""), TRAC__OUTCOME__SUCCESS, "");
	assert_int_equal(wiped_disk(&found, of(&found, "S444NX0K700001"))->type,
			 TRAC__MEDIUM_TYPE__NVME);
	assert_int_equal(wiped_disk(&found, of(&found, "WX71A5512345"))->type,
			 TRAC__MEDIUM_TYPE__HDD);
	report_clear(&found);
}

static void test_bad_disk(void **state)
{
	(void)state;
	load("nwipe042-bad-disk.log");
	struct report found = read_log(bytes);
	const struct report_wipe *bad = of(&found, "5VE0BAD7");
	is(of(&found, "WX71A5512345"), TRAC__OUTCOME__SUCCESS, "");
	is(bad, TRAC__OUTCOME__FAILURE, "-FAILED-");
	assert_int_equal(bad->erased_bytes, 29360128);
	assert_int_equal(wiped_disk(&found, bad)->capacity_bytes, 33554432);
	assert_int_equal(bad->verification, TRAC__VERIFICATION_TYPE__NO_VERIFICATION);
	report_clear(&found);
}

/* A single defect in a good log makes the result something else than a success. */
static void test_no_success(void **state)
{
	static const struct {
		const char *from, *to;
		Trac__Outcome result;
		const char *doubt;
	} row[] = {
		{ "       sdb |          50331648 |         50331648",
		  "!      sdb |          50331136 |         50331648", TRAC__OUTCOME__PARTIAL,
		  "reports errors" },
		{ "       sdb |          50331648 |         50331648",
		  "       sdb |          50331136 |         50331648", TRAC__OUTCOME__PARTIAL,
		  "fewer bytes" },
		{ "       sdb |           0 |                    0",
		  "       sdb |           0 |                    2", TRAC__OUTCOME__PARTIAL,
		  "reports errors" },
		/* nothing was counted where this version counts */
		{ "       sdb |           0 |                    0 |                    0",
		  "       sdb |           0 |                    0 |                     ",
		  TRAC__OUTCOME__PARTIAL, "has no row" },
		/* the tables of some versions miss what the lines say */
		{ "  notice: [SUCCESS] Verified that /dev/sdb is empty.",
		  "   error: Unable to read from /dev/sdb", TRAC__OUTCOME__FAILURE, "Unable to read" },
		{ "  notice: [SUCCESS] Verified that /dev/sdb is empty.",
		  " warning: write() failed on /dev/sdb", TRAC__OUTCOME__PARTIAL, "write() failed" },
		{ "       sdb | Erased |", "!      sdb |UABORTED|", TRAC__OUTCOME__FAILURE,
		  "UABORTED" },
		{ "       sdb | Erased |", "       sdb |INSANITY|", TRAC__OUTCOME__FAILURE,
		  "INSANITY" },
		{ "No hidden sectors on /dev/sdb", " *** HIDDEN SECTORS DETECTED ! *** on /dev/sdb",
		  TRAC__OUTCOME__PARTIAL, "hidden sectors" },
		{ "1R+B+VA", "1R+B+NV", TRAC__OUTCOME__SUCCESS, "" },
		{ "WDC WD5000LPLX-0/WX71A5512345", "WDC WD5000LPLX-0/WX71A9999999",
		  TRAC__OUTCOME__PARTIAL, "two serial numbers" },
	};
	(void)state;
	for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
		load("nwipe042-four-zero.log");
		change(row[i].from, row[i].to);
		struct report found = read_log(bytes);
		const struct report_wipe *e = &found.wipe[1];
		assert_string_equal(wiped_disk(&found, e)->name, "sdb");
		is(e, row[i].result, row[i].doubt);
		report_clear(&found);
	}
}

/* After a power failure the log has "[SUCCESS]" lines but no tables. */
static void test_no_table(void **state)
{
	(void)state;
	load("nwipe042-four-zero.log");
	*strstr(bytes, "******************************** Error Summary") = '\0';
	struct report found = read_log(bytes);
	assert_int_equal(found.wipe_count, 4);
	for (unsigned i = 0; i < 4; i++)
		is(&found.wipe[i], TRAC__OUTCOME__FAILURE, "ends before");
	report_clear(&found);
}

/* A log file with two runs: an interrupted one and a complete one. */
static void test_two_runs(void **state)
{
	(void)state;
	static char two[1 << 18];
	load("nwipe042-four-zero.log");
	*strstr(bytes, "******************************** Error Summary") = '\0';
	snprintf(two, sizeof two, "%s", bytes);
	load("nwipe042-bad-disk.log");
	size_t used = strlen(two);
	snprintf(two + used, sizeof two - used, "%s", bytes);
	struct report found = read_log(two);
	assert_int_equal(found.wipe_count, 6);
	is(&found.wipe[0], TRAC__OUTCOME__FAILURE, "ends before");
	is(&found.wipe[4], TRAC__OUTCOME__SUCCESS, "");
	assert_string_equal(found.wipe[4].method, "HMG IS5 Enhanced");
	report_clear(&found);
}

static void test_reading_is_no_erasure(void **state)
{
	(void)state;
	load("nwipe033-sda-dodshort.log");
	change("Invoking method 'DoD Short'", "Invoking method 'Verify Zeros'");
	struct report found = read_log(bytes);
	assert_false(found.wipe[0].is_erasure);
	report_clear(&found);
}

/* nwipe -q masks the serials. */
static void test_anonymised(void **state)
{
	(void)state;
	load("nwipe033-sda-dodshort.log");
	while (strstr(bytes, "S21HNXAG512345X"))
		change("S21HNXAG512345X", "XXXXXXXXXXXXXXX");
	struct report found = read_log(bytes);
	is(of(&found, ""), TRAC__OUTCOME__SUCCESS, "");
	report_clear(&found);
}

static void test_nothing_wiped(void **state)
{
	struct report found;
	struct fault f;
	const char text[] = "[2026/11/22 22:51:12]  notice:   banner   = nwipe 0.33\n";
	struct span s = { (const uint8_t *)text, sizeof text - 1 };
	(void)state;
	assert_int_equal(report_recognise(s), REPORT_NWIPE);
	assert_int_equal(report_read(REPORT_NWIPE, s, &found, &f), -1);
	assert_non_null(strstr(f.text, "lists no disk"));
	report_clear(&found);
}

/* --- versions whose logs have fewer tables --- */

#define AT "[2026/03/02 10:00:00] "

/* Lines that all versions from 0.28 on write for a wipe of two passes. */
#define WIPED(version) \
	AT " notice: Found /dev/sdd, ATA, HITACHI HTS54505, 500 GB, S/N=101206PBTEST40\n" \
	AT " notice:   banner   = nwipe " version "\n" \
	AT " notice:   verify   = 1 (last pass)\n" \
	AT " notice: /dev/sdd, sect/blk/dev 512/4096/500107862016\n" \
	AT " notice: Invoking method 'Two Passes' on /dev/sdd\n" \
	AT " notice: Starting pass 1/2, round 1/1, on /dev/sdd\n" \
	AT " notice: 500107862016 bytes written to /dev/sdd\n" \
	AT " notice: Finished pass 1/2, round 1/1, on /dev/sdd\n" \
	AT " notice: Starting pass 2/2, round 1/1, on /dev/sdd\n"
#define ENDED \
	AT " notice: 500107862016 bytes written to /dev/sdd\n" \
	AT " notice: Finished pass 2/2, round 1/1, on /dev/sdd\n" \
	AT " notice: Finished final round 1 of 1 on /dev/sdd\n"
#define ERRORS(row) \
	"\n***** Error Summary *****\n" \
	"!   Device | Pass Errors | Verifications Errors |\n-----\n" row "\n*****\n"
#define STATUS(word) \
	"\n***** Drive Status *****\n" \
	"!   Device | Status | Thru-put | HH:MM:SS | Model/Serial Number\n-----\n" \
	"       sdd |" word "|  80 MB/s | 01:30:00 | HITACHI HTS54505/101206PBTEST40\n-----\n" \
	AT "Total Throughput 80 MB/s, Two Passes, 1R+B+VL\n*****\n"

static void test_fewer_tables(void **state)
{
	static const struct {
		const char *log;
		Trac__Outcome result;
		const char *doubt;
		unsigned passes;
	} row[] = {
		{ WIPED("0.30") ENDED STATUS(" Erased "), TRAC__OUTCOME__SUCCESS, "", 2 },
		{ WIPED("0.30") AT " warning: 7 verification errors on /dev/sdd\n" ENDED
		  STATUS(" Erased "), TRAC__OUTCOME__FAILURE, "7 verification errors", 2 },
		{ WIPED("0.30") AT "  error: write: Input/output error\n" ENDED
		  STATUS(" Erased "), TRAC__OUTCOME__FAILURE, "Input/output error", 2 },
		{ WIPED("0.30") STATUS(" Erased "), TRAC__OUTCOME__PARTIAL, "last round", 2 },
		{ WIPED("0.30") STATUS("UABORTED"), TRAC__OUTCOME__FAILURE, "UABORTED", 1 },
		{ WIPED("0.31") ENDED ERRORS("       sdd |           0 |                    0 |")
		  STATUS(" Erased "), TRAC__OUTCOME__SUCCESS, "", 2 },
		{ WIPED("0.31") ENDED ERRORS("       sdd |           0 |                    4 |")
		  STATUS(" Erased "), TRAC__OUTCOME__PARTIAL, "reports errors", 2 },
		{ WIPED("0.31") ENDED ERRORS("       sdd |           ? |                    0 |")
		  STATUS(" Erased "), TRAC__OUTCOME__PARTIAL, "no row", 2 },
		{ WIPED("0.31") ENDED STATUS(" Erased "), TRAC__OUTCOME__PARTIAL, "no row", 2 },
		{ WIPED("0.31") ENDED, TRAC__OUTCOME__FAILURE, "ends before", 2 },
		{ WIPED("0.31"), TRAC__OUTCOME__FAILURE, "ends before", 1 },
	};
	(void)state;
	for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
		struct report found = read_log(row[i].log);
		const struct report_wipe *e = of(&found, "101206PBTEST40");
		is(e, row[i].result, row[i].doubt);
		assert_int_equal(e->passes, row[i].passes);
		report_clear(&found);
	}
}

#define COUNTED(pass, verify) \
	"\n***** Error Summary *****\n" \
	"!   Device | Pass Errors | Verifications Errors | Fdatasync I\\O Errors\n-----\n" \
	"       sdd | " pass " | " verify " | 0\n*****\n"

/* The option "verify = 1" is a plan, which a wipe that fails does not carry out. */
static void test_verification_is_not_assumed(void **state)
{
	static const struct {
		const char *log;
		Trac__Outcome verified;
		unsigned percent;
	} row[] = {
		{ WIPED("0.40") ENDED COUNTED("0", "0") STATUS(" Erased "), TRAC__OUTCOME__SUCCESS, 100 },
		{ WIPED("0.40") COUNTED("1", "0") STATUS("-FAILED-"), 0, 0 },
		{ WIPED("0.40") COUNTED("0", "0") STATUS("-FAILED-"), 0, 0 },
		{ WIPED("0.40") COUNTED("0", "0") STATUS("UABORTED"), 0, 0 },
		{ WIPED("0.40") ENDED AT "  fatal: Unable to read from '/dev/sdd'.\n" COUNTED("0", "0")
		  STATUS(" Erased "), 0, 0 },
		{ WIPED("0.40") ENDED COUNTED("0", "9") STATUS("-FAILED-"), TRAC__OUTCOME__FAILURE, 0 },
	};
	(void)state;
	for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
		struct report found = read_log(row[i].log);
		assert_int_equal(found.wipe->verified, row[i].verified);
		assert_int_equal(found.wipe->verified_percent, row[i].percent);
		assert_int_equal(found.wipe->verification, row[i].verified
				 ? TRAC__VERIFICATION_TYPE__FULL
				 : TRAC__VERIFICATION_TYPE__NO_VERIFICATION);
		report_clear(&found);
	}
}

#define READ \
	AT "   info: nwipe 0.40\n" \
	AT " notice: Found /dev/sdd, ATA, HITACHI HTS54505, 500 GB, S/N=101206PBTEST40\n" \
	AT " notice:   verify   = 0 (off)\n" \
	AT " notice: Invoking method 'Verify Zeros (0x00)' on /dev/sdd\n"

static void test_outcome_of_reading(void **state)
{
	static const struct {
		const char *log;
		Trac__Outcome result, verified;
	} row[] = {
		{ READ COUNTED("0", "0") STATUS(" Erased "), TRAC__OUTCOME__SUCCESS,
		  TRAC__OUTCOME__SUCCESS },
		{ READ COUNTED("0", "412") STATUS("-FAILED-"), TRAC__OUTCOME__FAILURE,
		  TRAC__OUTCOME__FAILURE },
		{ READ COUNTED("0", "0") STATUS("UABORTED"), TRAC__OUTCOME__FAILURE, 0 },
	};
	(void)state;
	for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
		struct report found = read_log(row[i].log);
		assert_false(found.wipe->is_erasure);
		assert_int_equal(found.wipe->result, row[i].result);
		assert_int_equal(found.wipe->verified, row[i].verified);
		report_clear(&found);
	}
}

static void test_disks_without_a_wipe(void **state)
{
	(void)state;
	struct report found = read_log(
		AT "   info: ShredOS v2024.11_27_x86-64_0.38\n"
		AT " notice: Found /dev/sda,  ATA    , ST1000LM035, 1000 GB, S/N=\n"
		AT " notice: Device /dev/nvme0n1 excluded as per command line option -e\n"
		AT " notice: Found /dev/sdb,  USB    , SanDisk Ultra,   16 GB, S/N=4C53TST1\n"
		AT " notice: Found /dev/mmcblk0,  MMC    , SD SC16G,   15 GB, S/N=\n"
		AT " notice: Found /dev/mmcblk1boot0,  MMC    , Generic, 4194 KB, S/N=\n"
		AT " notice: Found /dev/loop0, VIRT    , Loopback device,  300 MB, S/N=\n");
	assert_int_equal(found.wipe_count, 0);
	assert_int_equal(found.disk_count, 6);
	for (unsigned i = 0; i < 6; i++)
		assert_int_equal(storage_is_part(&found.disk[i]), i < 2);
	assert_int_equal(found.disk[0].capacity_bytes, UINT64_C(1000000000000));
	assert_true(found.disk[0].capacity_rough && found.began.known && found.time.known);
	report_clear(&found);
}

static void test_shredos(void **state)
{
	static const char *const own[] = {
		"/media/usb/boot/shredos", "/m/efi/boot/BOOTX64.EFI", "/m/etc/nwipe/nwipe.conf",
		"/m/dmesg_2026-12-01-10-00-00_system_uuid_7a2e.txt", "/m/boot/grub/grub.cfg",
	};
	static const char *const other[] = {
		"/m/nwipe_log_20261201-100000.txt", "/m/boot/shredos-logs/nwipe_log_1.txt",
		"/m/etc/nwipe/nwipe.log", "/m/version.txt",
	};
	static const char dmesg[] = "[    0.000000] Linux version 6.18.0\n"
		"[    0.000000] Command line: nwipe_options=\"--method=zero\"\n";
	(void)state;
	assert_string_equal(nwipe_banner("ShredOS v2025.11_30_x86-64_v0.41"), "0.41");
	assert_string_equal(nwipe_banner("ShredOS v2021.08.2_21_i586_0.32.023"), "0.32.023");
	assert_string_equal(nwipe_banner("ShredOS v2027.02_31_x86-64"), "");
	assert_null(nwipe_banner("nwipe exited"));
	const struct span kernel_log = { (const uint8_t *)dmesg, sizeof dmesg - 1 };
	assert_int_equal(report_recognise(kernel_log), REPORT_OTHER_TEXT);
	for (size_t i = 0; i < sizeof own / sizeof *own; i++)
		assert_true(shredos_is_own_file(own[i]));
	for (size_t i = 0; i < sizeof other / sizeof *other; i++)
		assert_false(shredos_is_own_file(other[i]));
}

#define OLD "[2020/02/03 08:00:00] nwipe: "
#define OLD_WIPED \
	OLD "info: Found drive model=\"WDC WD800JD-75MS\", device path=\"/dev/sdb\", " \
	"size=\"80 GB\", serial number=\"WD-WMAM9TEST26\"\n" \
	OLD "info: Device '/dev/sdb' is size 80026361856.\n" \
	OLD "notice: Invoking method 'Quick Erase' on device '/dev/sdb'.\n" \
	OLD "notice: Starting pass 1 of 1, round 1 of 1, on device '/dev/sdb'.\n"
#define OLD_ENDED \
	OLD "notice: 80026361856 bytes written to device '/dev/sdb'.\n" \
	OLD "notice: Finished pass 1 of 1, round 1 of 1, on device '/dev/sdb'.\n" \
	OLD "notice: Finished round 1 of 1 on device '/dev/sdb'.\n" \
	OLD "notice: Blanking device '/dev/sdb'.\n"
#define OLD_BLANKED \
	OLD "notice: Verified that '/dev/sdb' is empty.\n" \
	OLD "notice: Blanked device '/dev/sdb'.\n" OLD "info: Nwipe successfully exited.\n"

/* Before 0.30 there are no tables: the lines must say all of it. */
static void test_no_tables_yet(void **state)
{
	static const struct {
		const char *log;
		Trac__Outcome result;
		const char *doubt;
	} row[] = {
		{ OLD_WIPED OLD_ENDED OLD_BLANKED, TRAC__OUTCOME__SUCCESS, "" },
		{ OLD_WIPED OLD "error: nwipe_static_pass: fdatasync: Remote I/O error\n"
		  OLD_ENDED OLD_BLANKED, TRAC__OUTCOME__FAILURE, "fdatasync" },
		{ OLD_WIPED OLD_ENDED, TRAC__OUTCOME__FAILURE, "interrupted" },
		{ OLD_WIPED, TRAC__OUTCOME__FAILURE, "interrupted" },
	};
	(void)state;
	for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
		struct report found = read_log(row[i].log);
		const struct report_wipe *e = of(&found, "WD-WMAM9TEST26");
		is(e, row[i].result, row[i].doubt);
		assert_string_equal(wiped_disk(&found, e)->model, "WDC WD800JD-75MS");
		assert_int_equal(wiped_disk(&found, e)->capacity_bytes, 80026361856);
		report_clear(&found);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_old_version),
		cmocka_unit_test(test_bar_in_model),
		cmocka_unit_test(test_four_disks),
		cmocka_unit_test(test_bad_disk),
		cmocka_unit_test(test_no_success),
		cmocka_unit_test(test_no_table),
		cmocka_unit_test(test_two_runs),
		cmocka_unit_test(test_reading_is_no_erasure),
		cmocka_unit_test(test_anonymised),
		cmocka_unit_test(test_nothing_wiped),
		cmocka_unit_test(test_fewer_tables),
		cmocka_unit_test(test_no_tables_yet),
		cmocka_unit_test(test_verification_is_not_assumed),
		cmocka_unit_test(test_outcome_of_reading),
		cmocka_unit_test(test_disks_without_a_wipe),
		cmocka_unit_test(test_shredos),
	};
	return cmocka_run_group_tests_name("bench_nwipe", tests, NULL, NULL);
}
