/*
 * The random generator of the core: xoshiro256** (Blackman, Vigna), seeded by splitmix64. Equal
 * seeds give equal sequences. Not for secrets.
 */
#ifndef TRAC_BASE_RNG_H
#define TRAC_BASE_RNG_H

#include <stdint.h>

struct rng {
	uint64_t s[4];
};

/* One step of splitmix64: a hash of x. */
uint64_t rng_mix(uint64_t x);
void rng_seed(struct rng *r, uint64_t seed);
uint64_t rng_next(struct rng *r);
/* Returns 0 to n - 1. n must not be 0. */
uint64_t rng_below(struct rng *r, uint64_t n);

#endif
