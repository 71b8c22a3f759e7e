/* Fuzz target for the removal of metadata from a JPEG file. */
#include "cli/workshop/files/jpeg.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct buffer once, twice;
	struct fault f;
	buffer_init(&once, size + 1);
	buffer_init(&twice, size + 1);
	if (jpeg_strip((struct span){ data, size }, 1280, &once, &f) == 0) {
		REQUIRE(jpeg_strip(fuzz_span(&once), 1280, &twice, &f) == 0);
		fuzz_require_same(&once, &twice);
	} else {
		REQUIRE(f.code == FAULT_INPUT);
	}
	buffer_clear(&once);
	buffer_clear(&twice);
	return 0;
}
