/* The seeds of a simulation that runs many small networks. */
#ifndef TRAC_SIM_SEEDS_H
#define TRAC_SIM_SEEDS_H

#include <stdint.h>

/* Runs one network; returns whether it was well. loud: prints what happens. */
typedef bool seed_run(uint64_t seed, bool loud);

/* Runs the seeds that the command line names, --seed S (1) --count N (*count, which is set), and
 * prints how many failed. Returns the exit code. */
int seeds_run(int argc, char **argv, uint64_t *count, seed_run *run);

#endif
