/* Derives the ids of copies, and words the error for an id that is already in use. */
#include "proto/event/id.h"

#include <string.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/base/hashtable.h"

/* A copy has a UUID of version 8, whereas a new event has one of version 7. */
#define VERSION_AT 6
#define COPY_VERSION 0x80
#define VARIANT_AT 8
#define TAIL_AT (EVENT_ID_SIZE - COPY_ID_TAIL)

const char event_id_reused[] = FAULT_WORDS(
	"this %1s already belongs to event %s, which differs in %1s. Give each event its own id. "
	"To change a recorded event, record a correction");

void event_id_of_copy(const uint8_t original[EVENT_ID_SIZE], const uint8_t edit[EVENT_ID_SIZE],
		      uint8_t out[EVENT_ID_SIZE])
{
	uint8_t mixed[8];
	uint64_t hash = 0;
	for (unsigned at = 0; at < EVENT_ID_SIZE; at += 8)
		hash = hash_number(hash_number(hash ^ get_u64(original + at)) ^ get_u64(edit + at));
	put_u64(mixed, hash);
	memcpy(out, original, EVENT_ID_SIZE);
	memcpy(out + COPY_ID_HEAD, mixed, TAIL_AT - COPY_ID_HEAD);
	out[VERSION_AT] = (out[VERSION_AT] & 0x0f) | COPY_VERSION;
	out[VARIANT_AT] = (out[VARIANT_AT] & 0x3f) | 0x80;
}

bool event_id_is_of_copy(const uint8_t id[EVENT_ID_SIZE])
{
	return (id[VERSION_AT] & 0xf0) == COPY_VERSION && (id[VARIANT_AT] & 0xc0) == 0x80;
}

bool event_id_is_copy(const uint8_t id[EVENT_ID_SIZE], const uint8_t other[EVENT_ID_SIZE])
{
	return event_id_is_of_copy(id) && !memcmp(id, other, COPY_ID_HEAD)
	       && !memcmp(id + TAIL_AT, other + TAIL_AT, COPY_ID_TAIL);
}
