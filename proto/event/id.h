/* Rules about event ids. */
#ifndef TRAC_EVENT_ID_H
#define TRAC_EVENT_ID_H

#include <stdint.h>

#include "proto/base/limits.h"

/* A template for fault_is(), with the code FAULT_INPUT. Its arguments are "id", the reference of
 * the recorded event, and the first field that differs. */
extern const char event_id_reused[];

/* An edit replaces an event by a corrected copy. The id of the copy keeps this many first and last
 * bytes, by which the private data of the original is found. */
#define COPY_ID_HEAD 6
#define COPY_ID_TAIL 5
void event_id_of_copy(const uint8_t original[EVENT_ID_SIZE], const uint8_t edit[EVENT_ID_SIZE],
		      uint8_t out[EVENT_ID_SIZE]);
bool event_id_is_of_copy(const uint8_t id[EVENT_ID_SIZE]);
/* Returns true if `id` is that of a copy of the other event, or of one of its copies. */
bool event_id_is_copy(const uint8_t id[EVENT_ID_SIZE], const uint8_t other[EVENT_ID_SIZE]);

#endif
