/* Token buckets, and their sizes. */
#include "daemon/gossip/rate_limit.h"

/* Every bucket is full after this time. The limit also prevents an overflow. */
#define REFILL_MAX_MS 3600000

static const struct {
	int64_t burst, per_second;
} sizes[RATES] = {
	/* A summary is the largest reply to a small message: 130 KiB for LOGS_MAX logs. */
	[RATE_SUMMARIES] = { 4, 4 },
	/* This leaves most of what the peer accepts (PEER_BURST, PEER_RATE) to wants and frames. */
	[RATE_CHECKPOINTS] = { 512, 100 },
	/* This allows 512,000 entries a second, more than one CPU core can verify and store. */
	[RATE_REQUESTS] = { 2000, 2000 },
	/* This allows 64 MiB of files. The sender repeats what is dropped. */
	[RATE_RELAYED] = { 500, 500 },
	/* A hub also limits its time for each member (daemon/server/hub_answers.c). */
	[RATE_QUERIES] = { 200, 200 },
};

void rate_limit_init(struct rate_limits *limits, int64_t now_ms)
{
	for (enum rate rate = 0; rate < RATES; rate++)
		limits->bucket[rate] = (struct token_bucket){ sizes[rate].burst, now_ms };
}

static bool take_above(struct token_bucket *b, enum rate rate, int64_t now_ms, int64_t reserve)
{
	const int64_t burst = sizes[rate].burst, elapsed_ms = now_ms - b->refilled_ms;
	const int64_t gain = elapsed_ms < REFILL_MAX_MS ? elapsed_ms * sizes[rate].per_second / 1000
							: burst;
	if (gain > 0) {
		b->tokens = b->tokens + gain < burst ? b->tokens + gain : burst;
		b->refilled_ms = now_ms;
	}
	if (b->tokens <= reserve)
		return false;
	b->tokens--;
	return true;
}

bool rate_limit_take(struct rate_limits *limits, enum rate rate, int64_t now_ms)
{
	return take_above(&limits->bucket[rate], rate, now_ms, 0);
}

bool rate_limit_take_surplus(struct rate_limits *limits, enum rate rate, int64_t now_ms)
{
	return take_above(&limits->bucket[rate], rate, now_ms, sizes[rate].burst / 2);
}

int64_t rate_limit_next_ms(const struct rate_limits *limits, enum rate rate)
{
	const int64_t per_second = sizes[rate].per_second;
	return limits->bucket[rate].refilled_ms + (1000 + per_second - 1) / per_second;
}

int64_t rate_limit_backoff_ms(int64_t first_ms, unsigned doublings, int64_t max_ms)
{
	int64_t delay_ms = first_ms;
	for (unsigned i = 0; i < doublings && delay_ms < max_ms; i++)
		delay_ms *= 2;
	return delay_ms < max_ms ? delay_ms : max_ms;
}
