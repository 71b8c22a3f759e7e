/* Shared by all programs of the benchmark: a clock, latency samples, a closed loop of clients,
 * and output as "key value" lines for run.sh. */
#ifndef TRAC_BENCH_MEASURE_H
#define TRAC_BENCH_MEASURE_H

#include <stddef.h>
#include <stdint.h>

int64_t now_ns(void);
/* Prints the message and exits. */
void die(const char *format, ...) __attribute__((format(printf, 1, 2), noreturn));
/* Prints "key value". */
void tell(const char *key, double value);
uint64_t number_of(const char *text);

struct samples {
	uint64_t *ns;
	size_t count, room;
};
void samples_add(struct samples *s, int64_t ns);
/* Prints p50_us, p99_us and max_us, and frees the samples. */
void samples_tell(struct samples *s);

/*
 * Several lanes that each send a request, wait for the reply and repeat this until
 * the time is over; open requests are then completed. A single lane blocks in
 * answered(); several are multiplexed, and answered() returns false until the reply
 * is complete.
 */
struct load {
	unsigned lanes;
	double seconds;
	void *ctx;
	int (*fd)(void *ctx, unsigned lane);
	void (*ask)(void *ctx, unsigned lane);
	bool (*answered)(void *ctx, unsigned lane);
};
/* Prints per_s and the latencies. */
void load_run(const struct load *l);

#endif
