/* Bounded waits for other nodes, by polling tracd. */
#include "cli/node/await.h"

#include <poll.h>

#include "cli/core/client/client.h"
#include "cli/core/output/clock.h"
#include "proto/wire/unpack.h"

#define WAIT_MS 5000
#define PAUSE_MS 100

/* Returns false, without a pause, once the wait is over. */
static bool pause_briefly(struct await *wait)
{
	const int64_t now_ms = clock_steady_ms();
	if (!wait->end_ms)
		wait->end_ms = now_ms + WAIT_MS;
	if (now_ms >= wait->end_ms)
		return false;
	poll(NULL, 0, PAUSE_MS);
	return true;
}

unsigned await_count_nodes(const char *home)
{
	struct fault ignored; /* The caller's next request reports it. */
	Trac__Reply *r = client_ask_plain(home, TRAC__REQUEST__BODY_STATUS,
					  TRAC__REPLY__BODY_STATUS, &ignored);
	const unsigned nodes = r ? r->status->nodes : 0;
	unpack_free(r);
	return nodes;
}

bool await_other_nodes(struct await *wait, const char *home)
{
	return await_count_nodes(home) > 0 && pause_briefly(wait);
}

void await_reconnection(const char *home, unsigned nodes)
{
	struct await wait = { 0 };
	while (await_count_nodes(home) < nodes && pause_briefly(&wait))
		continue;
}
