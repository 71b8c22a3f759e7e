/* The DEALER socket of one try to connect to a peer, and its monitor. */
#include <errno.h>
#include <stddef.h>

#include "daemon/net/net.h"

#define LAST_WORD_MS 1000        /* time for sending a bye */

static struct dialer *dial_of_monitor(struct source *s)
{
	return (struct dialer *)((char *)s - offsetof(struct dialer, monitor));
}

static struct dialer *dial_of_dealer(struct source *s)
{
	return (struct dialer *)((char *)s - offsetof(struct dialer, dealer));
}

static void monitor_taken(struct source *s)
{
	struct monitor_event e;
	if (monitor_take(s, &e))
		dial_event(dial_of_monitor(s), &e);
}

static void dealer_take(struct source *s)
{
	struct dialer *d = dial_of_dealer(s);
	zmq_msg_t body;
	/* the monitor reports the handshake before the first message arrives */
	if (d->state == DIAL_TRYING)
		source_drain(&d->monitor);
	if (!s->socket)
		return;
	zmq_msg_init(&body);
	if (zmq_msg_recv(&body, zsock_resolve(s->socket), ZMQ_DONTWAIT) >= 0 && d->link) {
		if (zmq_msg_more(&body))
			link_junk(d->link, "a message of several frames");
		else
			link_receive(d->link, (struct span){ zmq_msg_data(&body),
							     zmq_msg_size(&body) });
	}
	zmq_msg_close(&body);
}

static void dealer_flush(struct source *s)
{
	struct dialer *d = dial_of_dealer(s);
	if (d->link)
		link_flush(d->link);
}

int dial_open(struct dialer *d, struct fault *f)
{
	static const struct source_calls dealer = { dealer_take, dealer_flush, true };
	static const struct source_calls monitor = { .take = monitor_taken };
	const struct gossip_options o = {
		.type = ZMQ_DEALER, .server_key = d->key, .ipv6 = address_is_ipv6(d->digits),
		.own_key = fallback_keys_choose(d->net, d->refusals),
	};
	zsock_t *socket = gossip_socket(d->net, &o, f);
	if (!socket)
		return -1;
	if (monitor_open(&d->monitor, d->net, socket, &monitor, f) < 0) {
		zsock_destroy(&socket);
		return -1;
	}
	if (zsock_connect(socket, "%s", d->digits) < 0) {
		fault_set(f, FAULT_INPUT, "%s", zmq_strerror(zmq_errno()));
		monitor_close(&d->monitor, socket);
		zsock_destroy(&socket);
		return -1;
	}
	if (source_open(&d->dealer, d->net, socket, &dealer, f) == 0)
		return 0;
	source_close(&d->monitor, 0);
	return -1;
}

void dial_close(struct dialer *d)
{
	monitor_close(&d->monitor, d->dealer.socket);
	source_close(&d->dealer, LAST_WORD_MS);
}

int dial_send(struct dialer *d, struct span bytes)
{
	if (!d->dealer.socket) {
		errno = EHOSTUNREACH;
		return -1;
	}
	source_touch(&d->dealer);
	void *handle = zsock_resolve(d->dealer.socket);
	return zmq_send(handle, bytes.data, bytes.size, ZMQ_DONTWAIT) < 0 ? -1 : 0;
}
