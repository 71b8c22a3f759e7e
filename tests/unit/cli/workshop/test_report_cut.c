/* Tests of what is cut out of files that name people. */
#include "cli/workshop/files/report.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static void becomes(enum report_format format, const char *from, const char *to)
{
	char *text = strdup(from);
	assert_non_null(text);
	assert_int_equal(report_cut(format, (uint8_t *)text, strlen(text)), strcmp(from, to) != 0);
	assert_string_equal(text, to);
	/* what is cut already stays as it is */
	assert_false(report_cut(format, (uint8_t *)text, strlen(text)));
	free(text);
}

static const char inventory[] = "{\"deviceid\": \"pc-lea\", \"content\": {\"hardware\": {\"name\" : "
	"\"PC\\\"LEA\", \"memory\": 8}, \"cpus\": [{\"name\": \"i5\"}], \"users\": [{\"login\":\"lea\"}]}}";
static const char plist[] = "<plist><dict><key>DeviceName</key><string>iPad de Lea</string>"
	"<key>ProductType</key><string>iPad7,11</string></dict></plist>";

static void names_are_overwritten(void **state)
{
	(void)state;
	becomes(REPORT_GLPI_JSON, inventory,
		"{\"deviceid\": \"xxxxxx\", \"content\": {\"hardware\": {\"name\" : \"xxxxxxx\", "
		"\"memory\": 8}, \"cpus\": [{\"name\": \"i5\"}], \"users\": [{\"login\":\"xxx\"}]}}");
	becomes(REPORT_LSHW, "{ \"id\" : \"pc-lea\", \"children\" : [ { \"id\" : \"core\" } ] }",
		"{ \"id\" : \"xxxxxx\", \"children\" : [ { \"id\" : \"core\" } ] }");
	becomes(REPORT_APPLE, plist,
		"<plist><dict><key>DeviceName</key><string>xxxxxxxxxxx</string>"
		"<key>ProductType</key><string>iPad7,11</string></dict></plist>");
	becomes(REPORT_APPLE, "User Name: Lea (lea)\r\nSerial Number (system): C02X\n",
		"User Name: xxxxxxxxx\r\nSerial Number (system): C02X\n");
	becomes(REPORT_NWIPE, "[2026/11/22 22:51:11] info: Updated PDF_Certificate.PDF_Enable with value "
		"ENABLED in /etc/nwipe/nwipe.conf\n[2026/11/22 22:51:12] info: Updated "
		"Organisation_Details.Op_Tech_Name with value Lea in /etc/nwipe/nwipe.conf\n",
		"[2026/11/22 22:51:11] info: Updated PDF_Certificate.PDF_Enable with value "
		"ENABLED in /etc/nwipe/nwipe.conf\n[2026/11/22 22:51:12] info: Updated "
		"Organisation_Details.Op_Tech_Name with value xxx in /etc/nwipe/nwipe.conf\n");
	/* what people write where they like stays if it is made of known words */
	becomes(REPORT_GLPI_JSON, "{\"printers\": [{\"name\": \"HP de Lea\"}, {\"name\": \"HP Maelys\"}], "
		"\"wifi_ssid\": \"Livebox-Lea\", "
		"\"envs\": [{\"key\": \"HOME\", \"val\": \"C:\\\\Maelys\"}]}",
		"{\"printers\": [{\"name\": \"xxxxxxxxx\"}, {\"name\": \"xxxxxxxxx\"}], "
		"\"wifi_ssid\": \"xxxxxxxxxxx\", "
		"\"envs\": [{\"key\": \"HOME\", \"val\": \"xxxxxxxxxx\"}]}");
	becomes(REPORT_DMIDECODE, "\tAsset Tag: PC-MAELYS\n\tSerial Number: 5CG8301XYZ\n",
		"\tAsset Tag: xxxxxxxxx\n\tSerial Number: 5CG8301XYZ\n");
	becomes(REPORT_DMIDECODE, "Asset Tag: PC-12", "Asset Tag: PC-12");
	becomes(REPORT_BLANCCO, "<user_data><entries><entry name=\"Lot\">DON-2026-11</entry>"
		"<entry name=\"Client\">Etude Maelys</entry></entries></user_data>"
		"<entry>Maelys</entry>",
		"<user_data><entries><entry name=\"Lot\">DON-2026-11</entry>"
		"<entry name=\"Client\">xxxxxxxxxxxx</entry></entries></user_data>"
		"<entry>Maelys</entry>");
	becomes(REPORT_GLPI_JSON,
		"{\"local_users\": [{\"name\": \"Lea G\", \"home\": \"/home/lea\"}],"
		" \"drives\": [{\"label\": \"Photos Lea\"}], "
		"\"operatingsystem\": {\"hostid\": \"PC de Lea\"}}",
		"{\"local_users\": [{\"name\": \"xxxxx\", \"home\": \"xxxxxxxxx\"}], "
		"\"drives\": [{\"label\": \"xxxxxxxxxx\"}], "
		"\"operatingsystem\": {\"hostid\": \"xxxxxxxxx\"}}");
	becomes(REPORT_LSHW,
		"{\"id\": \"lea\", \"children\": [{\"id\": \"volume\", \"configuration\": "
		"{\"label\": \"Photos Lea\", \"lastmountpoint\": \"/media/lea\"}}]}",
		"{\"id\": \"xxx\", \"children\": [{\"id\": \"volume\", \"configuration\": "
		"{\"label\": \"xxxxxxxxxx\", \"lastmountpoint\": \"xxxxxxxxxx\"}}]}");
	becomes(REPORT_LSBLK, "{\"blockdevices\": [{\"label\": \"Sauvegarde Lea\"}]}",
		"{\"blockdevices\": [{\"label\": \"xxxxxxxxxxxxxx\"}]}");
	becomes(REPORT_KILLDISK, "<company>Le Maelys</company><technician>Lea</technician>",
		"<company>xxxxxxxxx</company><technician>xxx</technician>");
	becomes(REPORT_GLPI_XML, "<BIOS><ASSETTAG>PC-MAELYS</ASSETTAG></BIOS><TAG>Maelys</TAG>",
		"<BIOS><ASSETTAG>xxxxxxxxx</ASSETTAG></BIOS><TAG>xxxxxx</TAG>");
	becomes(REPORT_GLPI_XML, "<HARDWARE><DESCRIPTION>Poste de Maelys</DESCRIPTION></HARDWARE>",
		"<HARDWARE><DESCRIPTION>xxxxxxxxxxxxxxx</DESCRIPTION></HARDWARE>");
}

/* As PowerShell and Notepad save them. */
static void other_letters_are_read(void **state)
{
	const char json[] = "{\"login\": \"lea\"}";
	uint8_t wide[2][2 * sizeof json] = { { 0xff, 0xfe }, { 0xfe, 0xff } };
	(void)state;
	for (unsigned i = 0; json[i]; i++)
		wide[0][2 + 2 * i] = wide[1][3 + 2 * i] = (uint8_t)json[i];
	wide[0][2 + 2 * 11 + 1] = wide[1][2 + 2 * 11] = 1;     /* a letter that is not Latin */
	for (unsigned k = 0; k < 2; k++) {
		assert_true(report_cut(REPORT_GLPI_JSON, wide[k], 2 * sizeof json));
		for (unsigned i = 0; json[i]; i++) {
			assert_int_equal(wide[k][3 - k + 2 * i], 0);
			assert_int_equal(wide[k][2 + k + 2 * i], "{\"login\": \"xxx\"}"[i]);
		}
	}
	becomes(REPORT_GLPI_JSON, "\xef\xbb\xbf{\"login\": \"lea\"}",
		"\xef\xbb\xbf{\"login\": \"xxx\"}");
	becomes(REPORT_APPLE, "User Name: Lea\rSerial Number: C02X\r",
		"User Name: xxx\rSerial Number: C02X\r");
}

/* A file may end anywhere; the sanitizers see a byte too many. */
static void files_may_be_cut_off(void **state)
{
	static const char *const whole[] = {
		inventory, plist, "{\"login\": \"a\\", "Login:", "<LOGIN>",
	};
	(void)state;
	for (unsigned i = 0; i < sizeof whole / sizeof *whole; i++) {
		for (size_t size = 1; size <= strlen(whole[i]); size++) {
			uint8_t *part = malloc(size);
			assert_non_null(part);
			memcpy(part, whole[i], size);
			report_cut(REPORT_GLPI_JSON, part, size);
			free(part);
		}
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(names_are_overwritten),
		cmocka_unit_test(other_letters_are_read),
		cmocka_unit_test(files_may_be_cut_off),
	};
	return cmocka_run_group_tests_name("report_cut", tests, NULL, NULL);
}
