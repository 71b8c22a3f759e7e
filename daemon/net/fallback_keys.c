/*
 * Answers to the node's fallback keys, so that a peer that has missed a replacement of the key
 * can still connect and fetch the member log (doc/spec/protocol.md).
 *
 * A listener of libzmq has one key, and a client does not state which key it expects. Each key
 * therefore has its own listener on the same port, and a filter tells the kernel which of them gets
 * new connections. Normally that is the listener of the current key. A handshake that fails because
 * of the key selects the next listener, for the client's next attempt.
 */
#include <errno.h>
#include <linux/filter.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <event2/event.h>

#include "daemon/net/net.h"

/* This exceeds the longest delay between two attempts of a peer. */
#define SELECTED_S 8

/* Listener 0 has the current key. The kernel numbers the others in the order of their creation. */
static void select_listener(struct net *n, unsigned number)
{
	static const struct timeval later = { SELECTED_S, 0 };
	struct fallback_keys *s = &n->fallback;
	struct sock_filter code = BPF_STMT(BPF_RET | BPF_K, number);
	const struct sock_fprog filter = { 1, &code };
	/* Without the filter, the kernel chooses at random, and peers need more attempts. */
	setsockopt(s->listener_fd, SOL_SOCKET, SO_ATTACH_REUSEPORT_CBPF, &filter, sizeof filter);
	s->selected = number;
	if (number > 0)
		event_add(s->deselect, &later);
}

static void on_deselect(evutil_socket_t fd, short what, void *arg)
{
	(void)fd;
	(void)what;
	select_listener(arg, 0);
}

/* Returns another socket that listens at the address of the given one, or -1. */
static int share_port(int first)
{
	struct sockaddr_storage address = { 0 };
	socklen_t size = sizeof address;
	const int on = 1, off = 0;
	if (getsockname(first, (struct sockaddr *)&address, &size) < 0
	    || setsockopt(first, SOL_SOCKET, SO_REUSEPORT, &on, sizeof on) < 0)
		return -1;
	const int fd = socket(address.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd < 0)
		return -1;
	/* The kernel groups only sockets with the same options, and libzmq sets these. */
	if (address.ss_family == AF_INET6)
		setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off);
	if (setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) == 0
	    && setsockopt(fd, SOL_SOCKET, SO_REUSEPORT, &on, sizeof on) == 0
	    && bind(fd, (struct sockaddr *)&address, size) == 0 && listen(fd, SOMAXCONN) == 0)
		return fd;
	close(fd);
	return -1;
}

/* A new listener of libzmq copies the present options of its socket, including the key. */
static int add_listener(struct net *n, const struct key_pair *key)
{
	void *router = zsock_resolve(n->router.socket);
	const int fd = share_port(n->fallback.listener_fd);
	if (fd < 0)
		return -1;
	source_touch(&n->router);
	if (zmq_setsockopt(router, ZMQ_CURVE_SECRETKEY, key->secret, KEY_BYTES) == 0
	    && zmq_setsockopt(router, ZMQ_USE_FD, &fd, sizeof fd) == 0
	    && zmq_bind(router, n->listen) == 0)
		return 0;
	close(fd);
	return -1;
}

static void add_listeners(struct net *n)
{
	struct fallback_keys *s = &n->fallback;
	for (; s->listener_fd > 0 && s->listeners < s->count; s->listeners++) {
		if (add_listener(n, &s->key[s->listeners]) < 0) {
			report_note(n, LOG_NOTE, "cannot answer to this node's other keys: %s",
				    strerror(errno));
			return;
		}
		if (!s->deselect)
			s->deselect = event_new(n->base, -1, EV_TIMEOUT, on_deselect, n);
		select_listener(n, 0);
	}
}

void fallback_keys_add(struct net *n, const uint8_t secret[KEY_BYTES],
		       const uint8_t public[KEY_BYTES])
{
	struct fallback_keys *s = &n->fallback;
	for (unsigned i = 0; i < s->count; i++) {
		if (memcmp(s->key[i].public, public, KEY_BYTES) == 0)
			return;
	}
	if (s->count == FALLBACK_KEYS_MAX)
		return;
	memcpy(s->key[s->count].secret, secret, KEY_BYTES);
	memcpy(s->key[s->count++].public, public, KEY_BYTES);
	add_listeners(n);
}

void fallback_keys_observe(struct net *n, const struct monitor_event *e)
{
	struct fallback_keys *s = &n->fallback;
	const bool is_other_key = e->event == ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL
				  && e->value == ZMQ_PROTOCOL_ERROR_ZMTP_CRYPTOGRAPHIC;
	const bool is_this_key = e->event == ZMQ_EVENT_HANDSHAKE_SUCCEEDED
				 || e->event == ZMQ_EVENT_HANDSHAKE_FAILED_AUTH;
	if (e->event == ZMQ_EVENT_LISTENING && s->listener_fd == 0) {
		s->listener_fd = (int)e->value;
		add_listeners(n);
	} else if (is_other_key && s->listeners > 0) {
		select_listener(n, (s->selected + 1) % (s->listeners + 1));
	} else if (is_this_key && s->selected > 0) {
		select_listener(n, 0);
	}
}

const struct key_pair *fallback_keys_choose(const struct net *n, unsigned refusals)
{
	/* The peer usually learns the current key within a second, so that key comes first, twice,
	 * and then at every other attempt. */
	if (n->fallback.count == 0 || refusals < 2 || refusals % 2 == 1)
		return NULL;
	return &n->fallback.key[(refusals / 2 - 1) % n->fallback.count];
}

void fallback_keys_close(struct net *n)
{
	if (n->fallback.deselect)
		event_free(n->fallback.deselect);
	explicit_bzero(&n->fallback, sizeof n->fallback);
}
