/* The token buckets of one connection, and exponential backoff. */
#ifndef TRAC_GOSSIP_RATE_LIMIT_H
#define TRAC_GOSSIP_RATE_LIMIT_H

#include <stdint.h>

enum rate {
	RATE_SUMMARIES,   /* Summary messages sent */
	RATE_CHECKPOINTS, /* Head and Evidence messages sent */
	RATE_REQUESTS,    /* requests for entries, proofs or further pieces of an answer */
	RATE_RELAYED,     /* relayed messages received */
	RATE_QUERIES,     /* queries, and first pieces of answers, received */
	RATES
};

struct rate_limits {
	struct token_bucket {
		int64_t tokens, refilled_ms;
	} bucket[RATES];
};

/* Fills all buckets. */
void rate_limit_init(struct rate_limits *limits, int64_t now_ms);
/* Takes one token. Returns false if the bucket is empty. */
bool rate_limit_take(struct rate_limits *limits, enum rate rate, int64_t now_ms);
/* Takes one token if half of the bucket remains for more urgent messages. */
bool rate_limit_take_surplus(struct rate_limits *limits, enum rate rate, int64_t now_ms);
/* Returns when an empty bucket has a token again. */
int64_t rate_limit_next_ms(const struct rate_limits *limits, enum rate rate);

/* Returns first_ms, doubled the given number of times, but at most max_ms. */
int64_t rate_limit_backoff_ms(int64_t first_ms, unsigned doublings, int64_t max_ms);

#endif
