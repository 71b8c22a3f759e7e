/* Lets a command wait briefly for what another node may be sending to this one. */
#ifndef TRAC_NODE_AWAIT_H
#define TRAC_NODE_AWAIT_H

#include <stdint.h>

/* A zeroed struct begins a wait. */
struct await {
	int64_t end_ms;
};

/* Pauses, and returns true if the caller should look again. Returns false at once if the wait has
 * lasted five seconds, or if tracd is connected to no other node. */
bool await_other_nodes(struct await *wait, const char *home);

/* Returns the number of nodes to which tracd is connected, or 0 if it does not answer. */
unsigned await_count_nodes(const char *home);
/* After tracd-net has restarted, waits up to five seconds until it has that many again. */
void await_reconnection(const char *home, unsigned nodes);

#endif
