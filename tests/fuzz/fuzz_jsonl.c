/* Fuzz target for JSON lines: an accepted line must give an event that tracd accepts. */
#include "cli/core/fields/fields.h"
#include "proto/wire/unpack.h"
#include "tests/fuzz/fuzz.h"

#define NOW_MS 1772442251000

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct fields l = { .count = 0 };
	struct fault f = { .code = FAULT_NONE };
	struct defaults d = { .commune = "67482", .now_ms = NOW_MS, .id = { 7 } };
	struct buffer b;
	uint8_t id[EVENT_ID_SIZE];
	if (fields_from_json(&l, (const char *)data, size, &f) == 0) {
		buffer_init(&b, 2 * ENTRY_SIZE_MAX);
		if (fields_event(&l, &d, &b, id, &f) == 0) {
			Trac__Event *e = event_checked(fuzz_span(&b), NOW_MS, &f);
			REQUIRE(e && event_check_mode(e, &f) == 0);
			unpack_free(e);
		} else {
			REQUIRE(f.code != FAULT_NONE && f.text[0]);
		}
		buffer_clear(&b);
	} else {
		REQUIRE(f.code != FAULT_NONE && f.text[0]);
	}
	fields_clear(&l);
	return 0;
}
