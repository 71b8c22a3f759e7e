/* Tests of files that hold several reports: each is told alone, and none is lost. */
#include "cli/workshop/files/report.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>

#define DMI(serial) "# dmidecode 3.5\nSMBIOS 3.0 present.\n\nHandle 0x0001, DMI type 1, 27 bytes\n" \
	"System Information\n\tSerial Number: " serial "\n\n"
#define SMART(serial) "{\"smartctl\": {}, \"serial_number\": \"" serial "\"}\n"
#define LSHW(serial) "{\"id\": \"a\", \"class\": \"system\", \"serial\": \"" serial "\"}"
#define HDPARM(disk) "/dev/" disk ":\n\nATA device, with non-removable media\n\tModel Number: A\n" \
	"\tSerial Number: W0Q" disk "\n"
#define IPHONE(serial) "ActivationState: Activated\nProductType: iPhone12,1\nSerialNumber: " serial "\n"
#define RUN "[2026/03/02 10:00:00]    info: nwipe 0.35\n" \
	"[2026/03/02 10:00:00]  notice: Found /dev/sda, ATA, A, 5 GB, S/N=W0QA\n" \
	"[2026/03/02 10:00:01]  notice: Invoking method 'Zeros' on /dev/sda\n"
#define OLD_RUN "[2026/03/02 10:00:00]  notice: Found /dev/sda, ATA, A, 5 GB, S/N=W0QA\n" \
	"[2026/03/02 10:00:00]  notice:   banner   = nwipe 0.33\n"
#define SHREDOS "[2026/03/02 10:00:00]    info: ShredOS v2024.11_27_x86-64_0.35\n"
#define GLPI "<?xml version=\"1.0\"?>\n<REQUEST><CONTENT></CONTENT></REQUEST>\n"
#define ROW "A,B,Disk Serial,Erasure State\n"

struct seen {
	char formats[400];
	size_t size;
	unsigned count;
};

static int see(void *ctx, struct span report, unsigned line)
{
	struct seen *s = ctx;
	const size_t used = strlen(s->formats);
	snprintf(s->formats + used, sizeof s->formats - used, "%s:%u ",
		 report_name(report_recognise(report)), line);
	s->size += report.size;
	s->count++;
	return 0;
}

static void test_reports(void **state)
{
	static const struct { const char *text, *reports; } row[] = {
		{ DMI("A1"), "dmidecode:0 " },
		{ DMI("A1") DMI("A2"), "dmidecode:0 dmidecode:7 " },
		{ DMI("A1") HDPARM("sda") HDPARM("sdb"), "dmidecode:0 hdparm:7 " },
		{ "== disks ==\n" SMART("A1") SMART("A2") "done\n" DMI("A1"), "smartctl:1 dmidecode:4 " },
		{ LSHW("A1") SMART("A2"), "lshw:0 smartctl:0 " },
		{ "[" LSHW("A1") ",\n" LSHW("A2") "]", "lshw:0 lshw:1 " },
		{ IPHONE("A1") IPHONE("A2") "\n" IPHONE("A3"), "Apple:0 Apple:3 Apple:7 " },
		{ RUN RUN, "nwipe:0 nwipe:3 " }, { OLD_RUN OLD_RUN, "nwipe:0 nwipe:2 " },
		{ DMI("A1") RUN, "dmidecode:0 nwipe:7 " }, { GLPI GLPI, "GLPI XML:0 GLPI XML:2 " },
		{ SHREDOS RUN SHREDOS RUN, "nwipe:0 nwipe:4 " },
		{ RUN SHREDOS OLD_RUN, "nwipe:0 nwipe:3 " },
		{ ROW "1,2,3,4\n", "Blancco CSV:0 " },
		{ ROW "1,2,3,4\n,,,\n  \n5,6,7,8\n", "Blancco CSV:0 Blancco CSV:3 " },
		{ ROW "1,2,3,4\n\n5,\"6\n7\",8,9\n", "Blancco CSV:0 Blancco CSV:2 " },
		{ "{\"kind\": \"graded\"}\n{\"kind\": \"graded\"}\n", "JSON lines:0 " },
	};
	(void)state;
	for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
		const struct span text = { (const uint8_t *)row[i].text, strlen(row[i].text) };
		struct seen s = { "", 0, 0 };
		assert_int_equal(report_each(report_recognise(text), text, see, &s), 0);
		if (strcmp(s.formats, row[i].reports))
			fail_msg("\"%s\", not \"%s\": %s", s.formats, row[i].reports, row[i].text);
	}
}

static int again(void *ctx, struct span report, unsigned line)
{
	struct seen s = { "", 0, 0 };
	(void)ctx;
	(void)line;
	assert_int_equal(report_each(report_recognise(report), report, see, &s), 0);
	assert_int_equal(s.count, 1);
	assert_int_equal(s.size, report.size);
	return 0;
}

/* A report that is kept alone is read again as it is. */
static void test_a_report_is_one(void **state)
{
	static const char text[] = RUN DMI("A1") HDPARM("sda") SMART("A1") SMART("A2") LSHW("A3")
		IPHONE("A1") RUN;
	const struct span all = { (const uint8_t *)text, sizeof text - 1 };
	(void)state;
	assert_int_equal(report_each(REPORT_NWIPE, all, again, NULL), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_reports), cmocka_unit_test(test_a_report_is_one),
	};
	return cmocka_run_group_tests_name("report_each", tests, NULL, NULL);
}
