/* The monthly reports that the workshops of a seeded country send to a hub. */
#ifndef TRAC_BENCH_REPORTS_H
#define TRAC_BENCH_REPORTS_H

#include "proto/members/registry.h"
#include "tests/bench/seeding.h"

/* Appends to each log a report for every month in which the workshop has handed over a device. The
 * reports cover the first `events` events of the country, and are sealed to the hub's link key. */
void reports_seed(const struct seeding *s, uint64_t events, const uint8_t hub[LINK_KEY_SIZE]);

#endif
