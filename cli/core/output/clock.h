/* The only source of time and random numbers in trac. */
#ifndef TRAC_OUTPUT_CLOCK_H
#define TRAC_OUTPUT_CLOCK_H

#include <stddef.h>
#include <stdint.h>

#include "proto/base/limits.h"

int64_t clock_now_ms(void);
/* Monotonic clock, for time limits. */
int64_t clock_steady_ms(void);
/* Offset of local time from UTC at that moment, in minutes. */
int clock_zone(int64_t ms);
void random_bytes(void *to, size_t size);
/* Makes a UUIDv7: 48 bits of milliseconds, then random bits. */
void random_event_id(int64_t now_ms, uint8_t id[EVENT_ID_SIZE]);

#endif
