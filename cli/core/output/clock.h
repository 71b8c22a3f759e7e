/* The only source of time in trac. */
#ifndef TRAC_OUTPUT_CLOCK_H
#define TRAC_OUTPUT_CLOCK_H

#include <stddef.h>
#include <stdint.h>

#include "proto/base/limits.h"

int64_t clock_now_ms(void);
/* Monotonic clock, for time limits. */
int64_t clock_steady_ms(void);
/* Selects the node's time zone. Without a known commune, it is the zone of the machine. */
void clock_set_commune(const char *commune);
/* Offset of the node's time from UTC at that moment, in minutes. */
int clock_zone(int64_t ms);
/* The same offset for a local time without a zone, given as if it were UTC. */
int clock_zone_of_local(int64_t local_ms);
/* The offset of the machine's zone. Versions up to 1.3.0 used it in the ids of imported rows. */
int clock_machine_zone(int64_t ms);
/* Makes a UUIDv7: 48 bits of milliseconds, then random bits. */
void random_event_id(int64_t now_ms, uint8_t id[EVENT_ID_SIZE]);

#endif
