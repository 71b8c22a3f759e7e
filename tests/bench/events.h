/*
 * Seeded generator for the events of the benchmark: packed protobuf events of about
 * 300 bytes, ten per device, as a workshop records them. A thousand devices are
 * worked on at the same time, so the events of one device are spread over 10,000
 * events. The same seed and number give the same bytes, so all systems get the same
 * data.
 */
#ifndef TRAC_BENCH_EVENTS_H
#define TRAC_BENCH_EVENTS_H

#include <stddef.h>
#include <stdint.h>

#include "proto/wire/event.pb-c.h"

#define EVENTS_PER_DEVICE 10
#define DEVICES_AT_ONCE 1000
#define EVENT_ROOM 640
#define SERIAL_ROOM 16
#define SERIAL_LENGTH 12
#define LOT_ROOM 32

struct bench_event {
	char serial[SERIAL_ROOM];     /* SERIAL_LENGTH characters */
	char lot[LOT_ROOM];
	uint8_t id[16];
	int64_t time_ms;
	size_t size;
	uint8_t bytes[EVENT_ROOM];
};

void event_make(uint64_t seed, uint64_t number, struct bench_event *out);
/* Makes the nth event of a client that records one device after another, or only their hand-overs.
 * A hand-over is the last event of a device, and the only one with private data. */
void event_make_single(uint64_t seed, uint64_t n, bool only_hand_overs, struct bench_event *out);

/* Changes an event before it is packed. step: 0 to EVENTS_PER_DEVICE - 1. */
struct event_change {
	void (*change)(void *ctx, uint64_t device, unsigned step, Trac__Event *e);
	void *ctx;
};
/* Omits the attachments, which bring each event to about 300 bytes. */
extern const struct event_change event_unpadded;
void event_make_changed(uint64_t seed, uint64_t number, const struct event_change *how,
			struct bench_event *out);
/* The serial of the device of that event. */
void serial_make(uint64_t seed, uint64_t number, char serial[SERIAL_ROOM]);
/* The serial of a random device whose ten events are all among the first `count`. */
void serial_pick(uint64_t seed, uint64_t count, uint64_t dice, char serial[SERIAL_ROOM]);
/* A hash of state; consecutive values give independent results. */
uint64_t mix(uint64_t state);

#endif
