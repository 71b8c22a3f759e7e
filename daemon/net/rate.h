/* A token bucket: allows per_second tokens a second, and at most burst at once. The caller passes
 * the time. */
#ifndef TRAC_NET_RATE_H
#define TRAC_NET_RATE_H

#include <stdint.h>

struct rate {
	unsigned per_second, burst;
	uint64_t thousandths;          /* tokens, times 1,000 */
	int64_t at_ms;
	unsigned over;                 /* number of refusals, less one for each token granted */
};

/* Starts with a full bucket. */
void rate_init(struct rate *r, unsigned per_second, unsigned burst, int64_t now_ms);
/* Takes one token. false: there is none. */
bool rate_take(struct rate *r, int64_t now_ms);
/* True if the refusals exceed a whole burst. */
bool rate_is_flooded(const struct rate *r);

#endif
