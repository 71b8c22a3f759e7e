/* Fuzz target for the sheets of workbooks. The input is the XML of a sheet: of an .ods if it
 * begins as one, else of an .xlsx. An input that begins with "<html" is a file of its own. */
#include <unistd.h>
#include <zip.h>

#include "cli/workshop/files/source.h"
#include "tests/fuzz/fuzz.h"

static const char workbook[] = "<workbook><sheets><sheet name='a' id='r'/></sheets></workbook>";
static const char relations[] = "<r><Relationship Id='r' Target='sheet.xml'/></r>";
static const char styles[] =
	"<s><numFmt numFmtId='200' formatCode='000'/><cellXfs><xf numFmtId='0'/><xf numFmtId='14'/>"
	"<xf numFmtId='200'/></cellXfs></s>";

static void add(zip_t *to, const char *name, const void *data, size_t size)
{
	zip_source_t *from = zip_source_buffer(to, data, size, 0);
	const zip_int64_t at = zip_file_add(to, name, from, 0);
	REQUIRE(at >= 0);
	/* packing would take most of the time */
	zip_set_file_compression(to, (zip_uint64_t)at, ZIP_CM_STORE, 0);
}

static void write_workbook(const char *path, const uint8_t *data, size_t size)
{
	static const char ods[] = "<office:";
	zip_t *to = zip_open(path, ZIP_CREATE | ZIP_TRUNCATE, NULL);
	REQUIRE(to);
	if (size >= sizeof ods - 1 && !memcmp(data, ods, sizeof ods - 1)) {
		add(to, "content.xml", data, size);
	} else {
		add(to, "xl/workbook.xml", workbook, sizeof workbook - 1);
		add(to, "xl/_rels/workbook.xml.rels", relations, sizeof relations - 1);
		add(to, "xl/styles.xml", styles, sizeof styles - 1);
		add(to, "xl/sheet.xml", data, size);
	}
	REQUIRE(zip_close(to) == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct source s;
	struct fault f = { .code = FAULT_NONE };
	char path[] = "/tmp/trac-fuzz-XXXXXX";
	const int fd = mkstemp(path);
	REQUIRE(fd >= 0);
	const bool is_markup = size >= 5 && !memcmp(data, "<html", 5);
	REQUIRE(!is_markup || write(fd, data, size) == (ssize_t)size);
	close(fd);
	if (!is_markup)
		write_workbook(path, data, size);
	int rc = source_open(&s, path, NULL, &f);
	for (unsigned i = 0; rc == 0 && i < s.sheets; i++)
		rc = source_sheet(&s, i, &f);
	REQUIRE(rc == 0 || (f.code != FAULT_NONE && f.text[0]));
	source_close(&s);
	unlink(path);
	return 0;
}
