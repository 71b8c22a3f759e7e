/* Fuzz target for the lists of requests and hand-overs. */
#include "cli/requests/request_sheet.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct request_sheet sheet = { 0 };
	struct fault f = { .code = FAULT_NONE };
	FILE *in = size ? fmemopen((void *)data, size, "r") : NULL;
	if (!in)
		return 0;
	const int rc = request_sheet_parse(in, &sheet, &f);
	REQUIRE(rc >= 0 || (f.code != FAULT_NONE && f.text[0]));
	for (unsigned i = 0; rc > 0 && i < sheet.count; i++) {
		const struct request_row *row = &sheet.row[i];
		REQUIRE(row->line > 1 && (row->problem || row->fields.count));
		for (unsigned k = 0; k < row->fields.count; k++)
			REQUIRE(*row->fields.at[k].value);
	}
	request_sheet_clear(&sheet);
	fclose(in);
	return 0;
}
