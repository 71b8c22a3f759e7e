/* Reads the kernel's counters of a TCP connection. */
#include "daemon/net/tcp_state.h"

#include <linux/tcp.h>
#include <netinet/in.h>
#include <stddef.h>
#include <sys/socket.h>

bool tcp_state_read(int fd, struct tcp_state *out)
{
	struct tcp_info info = { 0 };
	socklen_t size = sizeof info;
	if (getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &size) < 0
	    || size < offsetof(struct tcp_info, tcpi_notsent_bytes)
			       + sizeof info.tcpi_notsent_bytes)
		return false;
	*out = (struct tcp_state){
		.received = info.tcpi_bytes_received,
		.acknowledged = info.tcpi_bytes_acked,
		.has_backlog = info.tcpi_unacked > 0 || info.tcpi_notsent_bytes > 0,
	};
	return true;
}
