/* The marks of roots, and the feature level in the instance number of a hello message. */
#include "proto/wire/gossip.h"

uint64_t root_mark(const uint8_t root[32])
{
	uint64_t mark = get_u64(root);
	return mark ? mark : 1;
}

/* The lowest bit is 0, three bits are the level, one says "own", and one keeps the number above
 * 0. */
uint64_t instance_of(uint64_t random, bool own)
{
	return (random & ~UINT64_C(63)) | 32 | (own ? 16 : 0) | GREETING_LEVEL << 1;
}

unsigned instance_level(uint64_t instance)
{
	return instance & 1 ? 0 : instance >> 1 & 7;
}

bool instance_is_own(uint64_t instance)
{
	return instance_level(instance) > 0 && (instance & 16);
}
