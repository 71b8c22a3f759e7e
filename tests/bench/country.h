/*
 * The workshops of a country, for the benchmarks of a hub: gives each device of the generator
 * (events.h) a workshop, places, days and an end. Shares are those of the study of the Banque des
 * Territoires (2025): companies handle 97 of 100 devices, a few of them most; 63 of 100 devices are
 * made available, by associations mostly to households with a low income, by companies rarely.
 */
#ifndef TRAC_BENCH_COUNTRY_H
#define TRAC_BENCH_COUNTRY_H

#include "proto/calendar/commune.h"
#include "tests/bench/events.h"

#define WORKSHOPS 397

/* When devices are received. */
struct country {
	unsigned first_day, days;      /* since 1970-01-01 */
	bool keeps_households;         /* hand-overs omit what only monthly reports contain */
};

/* What becomes of a device. */
struct course {
	unsigned workshop;             /* 0 to WORKSHOPS - 1 */
	Trac__DeviceType type;
	bool reused;                   /* declared refurbished, then made available; else waste */
	bool solidarity;               /* for a household with a low income */
	unsigned day[EVENTS_PER_DEVICE];
	uint64_t dice;                 /* decides the rest */
};
void course_of(const struct country *c, uint64_t device, struct course *out);
/* Writes the département to which a reused device goes. */
void course_destination(const struct course *c, char out[4]);
/* Returns the target group of a reused device. */
Trac__Public course_public(const struct course *c);
/* The département of a workshop, such as "2A". */
const char *workshop_department(unsigned workshop);

/* Makes an event as the country has it, and says which workshop records it. */
unsigned country_event(const struct country *c, uint64_t seed, uint64_t number,
		       struct bench_event *out);

#endif
