/*
 * The ROUTER socket for inbound connections. ZeroMQ cannot count, list or close them. But its
 * monitor reports their descriptors, and each message has the descriptor of its connection. So they
 * are counted here, and closed with shutdown(2), which looks to libzmq as if the peer had closed.
 *
 * The peer is identified by the User-Id property of the body frame, which is its authenticated key
 * (libzmq 4.3.4 does not set it on the first frame). Routing ids are only used for sending.
 * Messages are received as zmq_msg_t, because zmsg does not expose their descriptor.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <unistd.h>

#include <event2/event.h>

#include "daemon/net/net.h"

#define BIND_AGAIN_S 5
#define DOOM_MS 200              /* time for the last messages of a link */
#define LAST_WORD_MS 500         /* time for the last messages of all links at the end */

/* --- connections, by descriptor --- */

static struct connection *connection(struct net *n, int fd)
{
	return fd >= 0 && fd < DESCRIPTORS_MAX ? &n->connection[fd] : NULL;
}

/* If the connection is already closed, its descriptor may have been reused. The new connection
 * would then be closed by mistake, and reconnect within a second. */
static void cut(struct net *n, int fd)
{
	struct connection *c = connection(n, fd);
	if (c && c->is_open)
		shutdown(fd, SHUT_RDWR);
}

static void on_doom(evutil_socket_t none, short what, void *arg)
{
	struct net *n = arg;
	(void)none;
	(void)what;
	for (int fd = 0; fd < DESCRIPTORS_MAX; fd++) {
		if (n->connection[fd].is_doomed)
			cut(n, fd);
	}
}

void connection_doom(struct net *n, int fd, bool at_once)
{
	static const struct timeval later = { 0, DOOM_MS * 1000 };
	struct connection *c = connection(n, fd);
	if (!c || !c->is_open)
		return;
	c->is_doomed = true;
	if (at_once || event_base_once(n->base, -1, EV_TIMEOUT, on_doom, n, &later) < 0)
		cut(n, fd);
}

/* Closes the oldest connection that has sent nothing, or else the new one. */
static void make_room(struct net *n, int new)
{
	int oldest = new;
	for (int fd = 0; fd < DESCRIPTORS_MAX; fd++) {
		const struct connection *c = &n->connection[fd];
		/* turns wrap around after 2^32 */
		if (c->is_open && !c->is_doomed && !c->has_link &&
		    (int32_t)(c->turn - n->connection[oldest].turn) < 0)
			oldest = fd;
	}
	connection_doom(n, oldest, true);
}

static void connection_opened(struct net *n, int fd)
{
	struct connection *c = connection(n, fd);
	if (!c) {
		shutdown(fd, SHUT_RDWR);
		return;
	}
	if (!c->is_open)
		n->connection_count++;
	*c = (struct connection){ .is_open = true, .turn = ++n->connection_turn };
	/* Under a low limit on descriptors, a quarter of them is kept for this node's sockets. */
	const int limit = MIN(CONNECTIONS_MAX, getdtablesize() / 4 * 3);
	if (n->connection_count <= (unsigned)limit)
		return;
	report_note(n, LOG_ALERT, "more than %d connections are open. Closing the silent ones, "
		    "oldest first", limit);
	make_room(n, fd);
}

static void connection_closed(struct net *n, int fd)
{
	struct connection *c = connection(n, fd);
	struct link *l = link_by_fd(n, fd);
	if (l)
		link_release(l, "the connection was closed");
	if (!c || !c->is_open)
		return;
	n->connection_count--;
	*c = (struct connection){ .is_open = false };
}

static void monitor_taken(struct source *s)
{
	struct net *n = s->net;
	struct monitor_event e;
	if (!monitor_take(s, &e))
		return;
	fallback_keys_observe(n, &e);
	if (e.event == ZMQ_EVENT_ACCEPTED)
		connection_opened(n, (int)e.value);
	else if (e.event == ZMQ_EVENT_DISCONNECTED)
		connection_closed(n, (int)e.value);
	else if (e.event == ZMQ_EVENT_ACCEPT_FAILED)
		report_note(n, LOG_ALERT, "a connection cannot be accepted: %s",
			    strerror((int)e.value));
}

/* --- messages --- */

struct letter {
	zmq_msg_t from, body;
	bool is_odd;             /* it has more than two frames */
};

/* Reads a message. false: there is none. All frames of a message arrive together. */
static bool letter_read(void *socket, struct letter *m)
{
	m->is_odd = false;
	zmq_msg_init(&m->from);
	zmq_msg_init(&m->body);
	if (zmq_msg_recv(&m->from, socket, ZMQ_DONTWAIT) < 0)
		return false;
	if (!zmq_msg_more(&m->from) || zmq_msg_recv(&m->body, socket, ZMQ_DONTWAIT) < 0)
		return false;
	bool more = zmq_msg_more(&m->body);
	while (more) {
		zmq_msg_t extra;
		m->is_odd = true;
		zmq_msg_init(&extra);
		more = zmq_msg_recv(&extra, socket, ZMQ_DONTWAIT) >= 0 && zmq_msg_more(&extra);
		zmq_msg_close(&extra);
	}
	return true;
}

/* Sets key to the authenticated key of the sender. false: it is not admitted. */
static bool letter_key(const struct net *n, struct letter *m, uint8_t key[KEY_BYTES])
{
	const char *user = zmq_msg_gets(&m->body, "User-Id");
	return user && hex_read(key, KEY_BYTES, user) == 0 && zap_may_come(n, key);
}

/* Returns the link with that routing id, and creates it if necessary. NULL: refused. */
static struct link *letter_link(struct net *n, const struct letter *m, int fd,
				const uint8_t key[KEY_BYTES])
{
	zmq_msg_t *from = (zmq_msg_t *)&m->from;
	size_t size = zmq_msg_size(from);
	struct link *l = link_by_routing_id(n, zmq_msg_data(from), size);
	if (l && l->fd == fd && memcmp(l->key, key, KEY_BYTES) == 0)
		return l;
	/* events of this descriptor before the message may still be unread */
	source_drain_all(&n->router_monitor);
	l = link_by_routing_id(n, zmq_msg_data(from), size);
	if (l)
		link_drop(l, "another connection uses the same identity", true);
	struct connection *c = connection(n, fd);
	if (!c || !c->is_open || c->is_doomed || size > sizeof l->routing_id)
		return NULL;
	l = link_create(n, true, key);
	if (!l) {
		report_note(n, LOG_ALERT, "too many connections to accept the peer with key %s...",
			    key_name(key));
		connection_doom(n, fd, true);
		return NULL;
	}
	memcpy(l->routing_id, zmq_msg_data(from), size);
	l->routing_id_size = (uint8_t)size;
	l->fd = fd;
	c->has_link = !l->is_invited;   /* make_room() may close an invited one */
	return l;
}

static void letter_take(struct net *n, struct letter *m)
{
	uint8_t key[KEY_BYTES];
	int fd = zmq_msg_get(&m->body, ZMQ_SRCFD);
	const struct connection *c = connection(n, fd);
	if (c && c->is_doomed)
		return;
	if (!letter_key(n, m, key)) {
		connection_doom(n, fd, true);
		return;
	}
	struct link *l = letter_link(n, m, fd, key);
	if (!l)
		return;
	if (m->is_odd)
		link_junk(l, "a message of several frames");
	else
		link_receive(l, (struct span){ zmq_msg_data(&m->body), zmq_msg_size(&m->body) });
}

static void router_take(struct source *s)
{
	struct letter m;
	if (letter_read(zsock_resolve(s->socket), &m))
		letter_take(s->net, &m);
	zmq_msg_close(&m.from);
	zmq_msg_close(&m.body);
}

static void router_flush(struct source *s)
{
	link_flush_inbound(s->net);
}

int listen_send(struct net *n, const struct link *l, struct span bytes)
{
	if (!n->router.socket) {
		errno = EHOSTUNREACH;
		return -1;
	}
	source_touch(&n->router);
	void *handle = zsock_resolve(n->router.socket);
	if (zmq_send(handle, l->routing_id, l->routing_id_size, ZMQ_SNDMORE | ZMQ_DONTWAIT) < 0)
		return -1;
	return zmq_send(handle, bytes.data, bytes.size, ZMQ_DONTWAIT) < 0 ? -1 : 0;
}

/* --- binding --- */

void listen_stop(struct net *n)
{
	monitor_close(&n->router_monitor, n->router.socket);
	source_close(&n->router, LAST_WORD_MS);
}

static int bind_router(struct net *n, struct fault *f)
{
	static const struct source_calls router = { router_take, router_flush, true };
	static const struct source_calls monitor = { .take = monitor_taken };
	/* on an IPv6 socket, IPv4 addresses would appear as mapped ones */
	const struct gossip_options o = { .type = ZMQ_ROUTER, .ipv6 = !address_is_ipv4(n->listen) };
	zsock_t *socket = gossip_socket(n, &o, f);
	if (!socket)
		return -1;
	if (monitor_open(&n->router_monitor, n, socket, &monitor, f) < 0) {
		zsock_destroy(&socket);
		return -1;
	}
	/* zsock_bind() has its own syntax for ports, which the setting must not acquire. */
	if (zmq_bind(zsock_resolve(socket), n->listen) < 0) {
		const int why = zmq_errno();
		if (why == EACCES)
			fault_set(f, FAULT_BUSY, "cannot listen on %s: %s. Retrying every %d s. "
				  "Ports below 1024 are reserved for root. To allow ports from 443 "
				  "until the next reboot, run sysctl -w "
				  "net.ipv4.ip_unprivileged_port_start=443. To make that "
				  "permanent, add the setting to a file in /etc/sysctl.d",
				  n->listen, zmq_strerror(why), BIND_AGAIN_S);
		else
			fault_set(f, FAULT_BUSY, "cannot listen on %s: %s. Retrying every %d s",
				  n->listen, zmq_strerror(why), BIND_AGAIN_S);
		monitor_close(&n->router_monitor, socket);
		zsock_destroy(&socket);
		return -1;
	}
	return source_open(&n->router, n, socket, &router, f);
}

static void on_listen_again(evutil_socket_t fd, short what, void *arg)
{
	(void)fd;
	(void)what;
	listen_start(arg);
}

void listen_start(struct net *n)
{
	static const struct timeval later = { BIND_AGAIN_S, 0 };
	struct fault f;
	if (n->listen[0] == '\0') {
		report_ready(n, "");
		return;
	}
	if (bind_router(n, &f) == 0) {
		char *bound = zsock_last_endpoint(n->router.socket);
		report_ready(n, bound);
		free(bound);
		return;
	}
	report_deaf(n, &f);
	if (!n->listen_again) {
		report_ready(n, "");
		n->listen_again = event_new(n->base, -1, EV_TIMEOUT, on_listen_again, n);
	}
	if (n->listen_again)
		event_add(n->listen_again, &later);
}
