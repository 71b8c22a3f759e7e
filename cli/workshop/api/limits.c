/* Slots and rates in shared memory. They use no lock, because a process may be killed. */
#include "cli/workshop/api/limits.h"

#include <stdatomic.h>
#include <string.h>
#include <sys/mman.h>

#include "cli/core/output/clock.h"
#include "proto/base/bytes.h"
#include "proto/tree/tree.h"

/* Tokens or addresses beyond this number share a rate. */
#define RATES 1024
#define MINUTE_US INT64_C(60000000)

struct limits {
	unsigned rate;
	atomic_bool is_stopping;
	/* 0: free. Positive: idle since that time. Negative: busy for the token with that id. */
	_Atomic int64_t slot[LIMITS_CONNECTIONS];
	_Atomic int64_t token_rate[RATES], address_rate[RATES];
};

struct limits *limits_create(unsigned rate)
{
	struct limits *l = mmap(NULL, sizeof *l, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS,
				-1, 0);
	if (l == MAP_FAILED)
		return NULL;
	l->rate = rate;
	return l;
}

void limits_destroy(struct limits *l)
{
	if (l)
		munmap(l, sizeof *l);
}

void limits_open_slot(struct limits *l, unsigned slot)
{
	l->slot[slot] = clock_steady_ms() + 1;
}

void limits_free_slot(struct limits *l, unsigned slot)
{
	l->slot[slot] = 0;
}

int limits_evict(struct limits *l)
{
	for (;;) {
		int oldest = -1;
		int64_t since = INT64_MAX;
		for (int i = 0; i < LIMITS_CONNECTIONS; i++) {
			const int64_t state = l->slot[i];
			if (state > 0 && state < since) {
				oldest = i;
				since = state;
			}
		}
		if (oldest < 0 || atomic_compare_exchange_strong(&l->slot[oldest], &since, 0))
			return oldest;
	}
}

void limits_stop(struct limits *l)
{
	l->is_stopping = true;
}

bool limits_is_stopping(const struct limits *l)
{
	return l->is_stopping;
}

bool limits_begin(struct limits *l, unsigned slot, int64_t token)
{
	int64_t idle = l->slot[slot];
	unsigned count = 0;
	if (idle <= 0 || !atomic_compare_exchange_strong(&l->slot[slot], &idle, -token))
		return false;
	for (unsigned i = 0; i < LIMITS_CONNECTIONS; i++)
		count += l->slot[i] == -token;
	if (count > LIMITS_TOKEN_REQUESTS)
		limits_end(l, slot);
	return count <= LIMITS_TOKEN_REQUESTS;
}

void limits_end(struct limits *l, unsigned slot)
{
	if (l->slot[slot] < 0)
		limits_open_slot(l, slot);
}

/* The generic cell rate algorithm: *due is the time at which all counted requests are paid for. A
 * client may use the requests of one minute at once. */
static unsigned count_request(_Atomic int64_t *due, unsigned rate)
{
	const int64_t now = clock_steady_ms() * 1000;
	int64_t before = *due, after;
	do {
		after = (before > now ? before : now) + MINUTE_US / rate;
		if (after - now > MINUTE_US)
			return (unsigned)((after - now - MINUTE_US + 999999) / 1000000);
	} while (!atomic_compare_exchange_weak(due, &before, after));
	return 0;
}

unsigned limits_count_token(struct limits *l, int64_t token)
{
	return count_request(&l->token_rate[(uint64_t)token % RATES], l->rate);
}

unsigned limits_count_anonymous(struct limits *l, const char *address)
{
	struct hash hash;
	hash_bytes(address, strlen(address), &hash);
	return count_request(&l->address_rate[get_u32(hash.b) % RATES], LIMITS_ANONYMOUS_RATE);
}
