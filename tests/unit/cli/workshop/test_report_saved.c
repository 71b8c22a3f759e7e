/* Tests of the output of tools as people save it: appended, with warnings, in UTF-16. */
#include "cli/workshop/files/report.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>

static struct report found_in(enum report_format format, struct span s)
{
	struct report found;
	struct fault f;
	assert_string_equal(report_name(report_recognise(s)), report_name(format));
	if (report_read(format, s, &found, &f) < 0)
		fail_msg("%s: %s", report_name(format), f.text);
	return found;
}

static struct report found_by(enum report_format format, const char *text)
{
	return found_in(format, (struct span){ (const uint8_t *)text, strlen(text) });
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

#define SMART(serial) \
	"{\n  \"smartctl\": {\"exit_status\": 0},\n  \"device\": {\"protocol\": \"ATA\"},\n" \
	"  \"serial_number\": \"" serial "\",\n  \"user_capacity\": {\"bytes\": 320072933376},\n" \
	"  \"raw\": 18446744073709551615\n}\n"

static void test_json_as_saved(void **state)
{
	(void)state;
	struct report found = found_by(REPORT_SMARTCTL, SMART("9VMAPP01") SMART("9VMAPP02"));
	assert_int_equal(found.disk_count, 2);
	assert_string_equal(found.disk[1].serial, "9VMAPP02");
	report_clear(&found);
	found = found_by(REPORT_SMARTCTL, "warning: no database\n" SMART("9VMAPP03") "done\n");
	assert_string_equal(found.disk[0].serial, "9VMAPP03");
	report_clear(&found);
	/* commas that old versions of lshw leave */
	found = found_by(REPORT_LSHW, "{\"id\": \"pc\", \"class\": \"system\", "
			  "\"serial\": \"R9OLD01\","
			  "\n\"children\": [ {\"id\": \"disk\", \"class\": \"disk\", \"serial\": "
			  "\"W0COMMA,]1\", \"size\": 1000},\n ],\n}");
	assert_string_equal(found.device.serial, "R9OLD01");
	report_clear(&found);
	/* what is no letter costs its value, not the file */
	found = found_by(REPORT_LSHW, "{\"id\": \"pc\", \"class\": \"system\", "
			 "\"serial\": \"R9OLD02\", \"product\": \"La\xffti\xc3\x28tude\", "
			 "\"vendor\": \"Nu\\u0000l\", \"children\": [{\"id\": \"memory\", "
			 "\"class\": \"memory\", \"size\": 8589934592.0}]}");
	assert_string_equal(found.device.serial, "R9OLD02");
	assert_string_equal(found.device.model, "");
	assert_string_equal(found.device.maker, "");
	assert_int_equal(found.device.memory_bytes, UINT64_C(8) << 30);
	report_clear(&found);
	refused(REPORT_SMARTCTL, "{\n\"json_format_version\": [1, 0],\n\"smartctl\": {\n",
		"ends too early, on line 4");
	found = found_by(REPORT_SMARTCTL, SMART("0000") SMART("9VMAPP04"));
	assert_int_equal(found.disk_count, 2);
	assert_string_equal(found.disk[0].serial, "");
	report_clear(&found);
}

#define BOARD(serial) \
	"# dmidecode 3.5\nSMBIOS 3.0 present.\n\nHandle 0x0001, DMI type 1, 27 bytes\n" \
	"System Information\n\tManufacturer: Acer\n\tSerial Number: " serial "\n\n"

static void test_dmidecode_appended(void **state)
{
	(void)state;
	struct report found = found_by(REPORT_DMIDECODE, BOARD("NXAPP0001") BOARD("NXAPP0001"));
	assert_string_equal(found.device.serial, "NXAPP0001");
	report_clear(&found);
	refused(REPORT_DMIDECODE, "# dmidecode 3.5\n/dev/mem: Permission denied\n", "as root");
	found = found_by(REPORT_DMIDECODE, BOARD("Type1 - 123456789"));
	assert_string_equal(found.device.serial, "");
	report_clear(&found);
}

static void test_hdparm_of_all_disks(void **state)
{
	(void)state;
	struct report found = found_by(REPORT_HDPARM,
		"\n/dev/sda:\n\nATA device, with non-removable media\n\tModel Number:  ST320LT020\n"
		"\tSerial Number:  W0QALL01\n\tLBA48  user addressable sectors:  625142448\n"
		"\n/dev/sdb:\n HDIO_DRIVE_CMD(identify) failed: Invalid argument\n"
		"\n/dev/sdc:\n\nATA device, with non-removable media\n\tModel Number:  ST500LT012\n"
		"\tSerial Number:  W3PALL02\n\tLBA48  user addressable sectors:  976773168\n");
	assert_int_equal(found.disk_count, 3);
	assert_string_equal(found.disk[0].serial, "W0QALL01");
	assert_int_equal(found.disk[0].capacity_bytes, 320072933376);
	assert_string_equal(found.disk[1].name, "sdb");
	assert_string_equal(found.disk[2].name, "sdc");
	assert_int_equal(found.disk[2].capacity_bytes, 500107862016);
	report_clear(&found);
	found = found_by(REPORT_HDPARM, "\n/dev/sda:\n\n Model=ST9160314AS, FwRev=0001SDM1, "
			  "SerialNo=5VCSHORT\n CurCHS=16383/16/63, LBA=yes, LBAsects=312581808\n");
	assert_string_equal(found.disk[0].serial, "5VCSHORT");
	assert_string_equal(found.disk[0].model, "ST9160314AS");
	assert_int_equal(found.disk[0].capacity_bytes, 160041885696);
	report_clear(&found);
}

#define DISK(name, size) \
	"{\"name\": \"" name "\", \"type\": \"disk\", \"size\": \"" size "\", "

static void test_disk_lists(void **state)
{
	(void)state;
	struct report found = found_by(REPORT_LSBLK, "{\"blockdevices\": ["
		DISK("sda", "465,8G") "\"serial\": \"Z3TLST01\"},"
		DISK("sdb", "465.8G") "\"serial\": \"Z3TLST02\"},"
		DISK("sdc", "14,9G") "\"tran\": \"usb\", \"rm\": \"1\", \"serial\": \"STICK001\"},"
		DISK("sdd", "28.9G") "\"tran\": \"usb\", \"serial\": \"LIVE0001\", "
		"\"children\": [{\"mountpoints\": [null, \"/run/live/medium\"]}]},"
		DISK("sde", "1000204886016") "\"tran\": \"sata\", \"rm\": true, "
		"\"serial\": \"BAY00001\"}]}");
	assert_int_equal(found.disk_count, 3);
	assert_int_equal(found.disk[0].capacity_bytes / 1000000000, 500);
	assert_int_equal(found.disk[0].capacity_bytes, found.disk[1].capacity_bytes);
	assert_string_equal(found.disk[2].serial, "BAY00001");
	report_clear(&found);
	found = found_by(REPORT_NVME_LIST, "{\"Devices\": [{\"Subsystems\": ["
		"{\"Controllers\": [{\"SerialNumber\": \"22TLST03\", "
		"\"ModelNumber\": \"WD Blue SN570\", \"Namespaces\": [{\"PhysicalSize\": 1000}, "
		"{\"PhysicalSize\": 500}]}]}]}]}");
	assert_string_equal(found.disk[0].serial, "22TLST03");
	assert_int_equal(found.disk[0].capacity_bytes, 1500);
	report_clear(&found);
	/* With multipath, two paths lead to one disk. */
	found = found_by(REPORT_NVME_LIST, "{\"Devices\": [{\"Subsystems\": ["
		"{\"Namespaces\": [{\"PhysicalSize\": 1000, \"Paths\": ["
		"{\"SerialNumber\": \"22TLST04\", \"ModelNumber\": \"WD Blue SN570\"}, "
		"{\"SerialNumber\": \"22TLST04\", \"ModelNumber\": \"WD Blue SN570\"}]}]}]}]}");
	assert_int_equal(found.disk_count, 1);
	assert_string_equal(found.disk[0].serial, "22TLST04");
	assert_int_equal(found.disk[0].capacity_bytes, 1000);
	report_clear(&found);
}

/* PowerShell writes UTF-16 with ">". */
static void test_utf16(void **state)
{
	static const char text[] = BOARD("NXWIDE001");
	uint8_t wide[2][2 * sizeof text];
	(void)state;
	for (unsigned big = 0; big < 2; big++) {
		wide[big][big] = 0xff;
		wide[big][1 - big] = 0xfe;
		for (size_t i = 0; i < sizeof text - 1; i++) {
			wide[big][2 + 2 * i + big] = (uint8_t)text[i];
			wide[big][3 + 2 * i - big] = 0;
		}
		struct report found = found_in(REPORT_DMIDECODE,
						   (struct span){ wide[big], sizeof wide[big] });
		assert_string_equal(found.device.serial, "NXWIDE001");
		report_clear(&found);
	}
}

static void test_text_of_other_forms(void **state)
{
	(void)state;
	refused(REPORT_OTHER_TEXT, "pc-1\n    description: Notebook\n    product: 20HM\n",
		"lshw -json");
	refused(REPORT_OTHER_TEXT, "<?xml version=\"1.0\"?>\n<list>\n"
		"<node id=\"pc\" claimed=\"true\" class=\"system\"></node></list>\n", "lshw -json");
	refused(REPORT_OTHER_TEXT, "smartctl 7.3\n=== START OF INFORMATION SECTION ===\n", "-j");
	refused(REPORT_OTHER_TEXT, "NAME   TYPE MODEL SERIAL\nsda    disk X     S1\n", "lsblk -J");
	refused(REPORT_OTHER_TEXT, "\"Nom de l'h\x93te\",\"Fabricant du syst\x8ame\",\"Type du syst\x8ame\"\r\n",
		"PowerShell");
	refused(REPORT_OTHER_TEXT, "\r\nManufacturer=HP\r\nSerialNumber=5CG8TSTWV1\r\n",
		"PowerShell");
	refused(REPORT_OTHER_TEXT, "ID;PGLPI_EXPORT;N;E\nC;N;K\"Nom\"\nE\n", "SYLK");
	refused(REPORT_UNKNOWN, "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1 and more", "Save it as .xlsx");
}

static void test_apple(void **state)
{
	(void)state;
	struct report found = found_by(REPORT_APPLE, "DeviceName: of somebody\n"
		"ProductType: iPad7,5\n"
		"InternationalMobileEquipmentIdentity: 352099001761481\nSerialNumber: DMPXTEST01\n");
	assert_string_equal(found.device.serial, "DMPXTEST01");
	assert_string_equal(found.device.imei, "352099001761481");
	assert_int_equal(found.device.type, TRAC__DEVICE_TYPE__TABLET);
	report_clear(&found);
	found = found_by(REPORT_APPLE, "Hardware:\n\n    Hardware Overview:\n\n"
		"      Model Identifier: iMac18,2\n"
		"      Memory: 8 GB\n      Serial Number (system): C02TEST0002\n");
	assert_string_equal(found.device.maker, "Apple");
	assert_int_equal(found.device.memory_bytes, UINT64_C(8) << 30);
	assert_int_equal(found.device.type, TRAC__DEVICE_TYPE__DESKTOP);
	report_clear(&found);
	found = found_by(REPORT_APPLE, "{\"SPHardwareDataType\": [{"
		"\"serial_number\": \"C02TEST0003\", \"machine_model\": \"MacBookAir7,2\"}], "
		"\"SPSerialATADataType\": [{\"_items\": ["
		"{\"device_serial\": \"S29TEST3\", \"size_in_bytes\": 121332826112}]}]}");
	assert_string_equal(found.disk[0].serial, "S29TEST3");
	assert_int_equal(found.device.type, TRAC__DEVICE_TYPE__LAPTOP);
	report_clear(&found);
	/* of a Mac in French, whose colons have a no-break space before them */
	found = found_by(REPORT_APPLE, "Matériel :\n\n      Identifiant du modèle : MacBookPro14,1\n"
		"      Mémoire\xc2\xa0: 8 Go\n      Numéro de série (système)\xc2\xa0: C02TEST0004\n");
	assert_string_equal(found.device.serial, "C02TEST0004");
	assert_int_equal(found.device.memory_bytes, UINT64_C(8) << 30);
	assert_int_equal(found.device.type, TRAC__DEVICE_TYPE__LAPTOP);
	report_clear(&found);
	found = found_by(REPORT_APPLE,
		"{\"Command\": \"get\", \"Devices\": [\"0x1C\"], \"Output\": "
		"{\"0x1C\": {\"serialNumber\": \"F4GTEST0005\", \"deviceType\": \"iPhone12,1\"}}}");
	assert_string_equal(found.device.serial, "F4GTEST0005");
	assert_int_equal(found.device.type, TRAC__DEVICE_TYPE__SMARTPHONE);
	report_clear(&found);
}

static void test_workbench(void **state)
{
	(void)state;
	struct report found = found_by(REPORT_WORKBENCH, "{\"type\": \"Snapshot\", "
		"\"endTime\": \"2026-03-02T10:00:00+01:00\", "
		"\"device\": {\"type\": \"Desktop\", \"manufacturer\": \"dell\", "
		"\"serialNumber\": \"8k1ltst\"}, \"components\": ["
		"{\"type\": \"SolidStateDrive\", \"serialNumber\": \"s21wtest\", \"size\": 120034, "
		"\"actions\": [{\"type\": \"TestDataStorage\"}, {\"type\": \"EraseBasic\", "
		"\"severity\": \"Info\", \"steps\": [{\"severity\": \"Info\"}]}, "
		"{\"type\": \"EraseSectors\", \"severity\": \"Info\", "
		"\"startTime\": \"2026-03-02T09:00:00+00:00\", "
		"\"endTime\": \"2026-03-02T09:30:00.5+00:00\", "
		"\"steps\": [{\"severity\": \"Error\"}]}]}, "
		"{\"type\": \"RamModule\", \"serialNumber\": \"2a3btest\", \"size\": 4096}]}");
	assert_string_equal(found.device.serial, "8k1ltst");
	assert_int_equal(found.disk[0].capacity_bytes, 120034000000);
	assert_int_equal(found.part_count, 1);
	assert_int_equal(found.wipe_count, 2);
	assert_string_equal(wiped_disk(&found, &found.wipe[0])->serial, "s21wtest");
	assert_int_equal(found.wipe[0].result, TRAC__OUTCOME__SUCCESS);
	assert_int_equal(found.wipe[0].passes, 1);
	assert_true(found.wipe[0].ended.known);
	assert_int_equal(found.wipe[1].result, TRAC__OUTCOME__FAILURE);
	assert_int_equal(found.wipe[1].duration_seconds, 1800);
	assert_int_equal(found.wipe[1].line, 2);
	assert_true(found.time.known && found.time.zoned);
	report_clear(&found);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_json_as_saved),
		cmocka_unit_test(test_dmidecode_appended),
		cmocka_unit_test(test_hdparm_of_all_disks),
		cmocka_unit_test(test_disk_lists),
		cmocka_unit_test(test_utf16),
		cmocka_unit_test(test_text_of_other_forms),
		cmocka_unit_test(test_apple),
		cmocka_unit_test(test_workbench),
	};
	return cmocka_run_group_tests_name("bench_saved", tests, NULL, NULL);
}
