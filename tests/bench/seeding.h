/* Fills the logs of a country's workshops in a store, many events in a transaction. */
#ifndef TRAC_BENCH_SEEDING_H
#define TRAC_BENCH_SEEDING_H

#include "store/index/index.h"
#include "tests/bench/country.h"

struct seeding {
	const struct country *country;
	uint64_t seed;
	const char *network;           /* the log of workshop 0 is <network>/w1 */
	struct store *store;
	/* Called for each event after the commit, log by log; NULL: nobody wants to know. */
	void (*added)(void *ctx, struct position at, struct span entry);
	void *ctx;
};
/* Writes so many events from number 0 on. */
void seeding_run(const struct seeding *s, uint64_t events);
void seeding_origin(const struct seeding *s, unsigned workshop, char origin[ORIGIN_MAX + 1]);

#endif
