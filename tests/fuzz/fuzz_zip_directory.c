/* The end records of a ZIP archive: libzip never finds more files than their size allows. */
#include <sys/mman.h>
#include <unistd.h>
#include <zip.h>

#include "cli/workshop/files/zip_directory.h"
#include "tests/fuzz/fuzz.h"

#define ENTRY_MIN 46

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const int fd = memfd_create("zip", 0);
	REQUIRE(fd >= 0 && write(fd, data, size) == (ssize_t)size);
	const uint64_t bound = zip_directory_size(fd);
	zip_t *zip = bound <= ZIP_DIRECTORY_MAX ? zip_fdopen(fd, 0, NULL) : NULL;
	if (!zip)
		return close(fd);
	REQUIRE((uint64_t)zip_get_num_entries(zip, 0) * ENTRY_MIN <= bound);
	zip_discard(zip);
	return 0;
}
