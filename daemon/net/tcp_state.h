/* The kernel's counters of a TCP connection. They need their own file, because the header that
 * declares them conflicts with one that czmq.h includes. */
#ifndef TRAC_NET_TCP_STATE_H
#define TRAC_NET_TCP_STATE_H

#include <stdint.h>

struct tcp_state {
	uint64_t received, acknowledged; /* bytes since the connection was opened */
	bool has_backlog;                /* some bytes are unsent or unacknowledged */
};

/* Returns false if the kernel does not report the counters. */
bool tcp_state_read(int fd, struct tcp_state *out);

#endif
