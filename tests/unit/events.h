/* Sample events for tests, built with drafts like those of users. They pass event_check() at
 * SAMPLE_NOW_MS. */
#ifndef TRAC_TESTS_UNIT_EVENTS_H
#define TRAC_TESTS_UNIT_EVENTS_H

#include "proto/event/event.h"

#define SAMPLE_NOW_MS 1772442251000     /* 2026-03-02T10:04:11+01:00 */

/*
 * Appends an event of a kind to out, from "name=value" pairs separated by ' '
 * (values contain no spaces). Fills in what every event needs: commune 31555, a
 * time one hour before SAMPLE_NOW_MS, zone +01:00, and an id derived from number.
 * Fails the test if the event is refused.
 */
void event_build(struct buffer *out, const char *kind, const char *pairs, unsigned number);

/* Expects that the event is refused in strict mode, and returns the fault. */
void event_refused(const char *kind, const char *pairs, struct fault *f);

/* The id that event_build() derives from number. */
void event_sample_id(unsigned number, uint8_t id[EVENT_ID_SIZE]);

/* Appends an event of kind_at(i), about the device LENOVO PF0S<device> if the kind needs one.
 * All required and some optional fields are set. */
void event_sample(struct buffer *out, unsigned i, unsigned device, unsigned number);

/* The fields that event_sample() sets for the kind, without the device. */
const char *event_sample_pairs(unsigned i);

/* Checks an event as trac does before it sends a new one. */
int event_check(struct span bytes, int64_t now_ms, struct fault *f);

#endif
