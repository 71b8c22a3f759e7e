/* Fuzz target for responses of multicast DNS. */
#include "daemon/common/mdns.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct in_addr found[MDNS_ADDRESSES_MAX];
	const unsigned count = mdns_parse((struct span){ data, size }, "serveur.local", found);
	REQUIRE(count <= MDNS_ADDRESSES_MAX && count * sizeof *found <= size);
	return 0;
}
