/* ZeroMQ sockets in a libevent loop. */
#include "daemon/net/socket.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <event2/event.h>

#include "daemon/net/net.h"

#define TURN_MESSAGES 64         /* taken from one socket in one turn of the loop */
#define FRAME_HWM 16             /* up to 4 MiB of frames may wait to be read */
#define SEND_HWM 64
/* The timeout for data that the peer's kernel does not acknowledge. It exceeds STUCK_MS of
 * daemon/gossip/keepalive.c, so that a peer that receives nothing can still report that. */
#define DEAD_MS 40000
#define BACKLOG 256
/* A message has at most GOSSIP_BYTES_MAX bytes; CURVE and ZMTP add less than 64. */
#define MESSAGE_BYTES_MAX (GOSSIP_BYTES_MAX + 1024)
/* libzmq 4.3 supports this option, but only declares it with ZMQ_BUILD_DRAFT_API. In a czmq that
 * was built without that, zsock_set_zap_enforce_domain() does nothing. */
#define OPTION_ZAP_ENFORCE_DOMAIN 93
/* A socket needs one descriptor. The others are for connections that libzmq accepts meanwhile. */
#define DESCRIPTORS_SPARE 32

static bool has_spare_descriptors(void)
{
	int unused = 0;
	for (int fd = getdtablesize() - 1; fd >= 0 && unused < DESCRIPTORS_SPARE; fd--)
		unused += fcntl(fd, F_GETFD) < 0;
	return unused == DESCRIPTORS_SPARE;
}

zsock_t *socket_create(int type, struct fault *f)
{
	if (!has_spare_descriptors()) {
		fault_set(f, FAULT_FULL, "cannot create a socket: %s", strerror(EMFILE));
		return NULL;
	}
	zsock_t *socket = zsock_new(type);
	zsock_set_linger(socket, 0);
	zsock_set_sndtimeo(socket, 0);
	zsock_set_rcvtimeo(socket, 0);
	return socket;
}

/* --- draining --- */

static void on_ready(evutil_socket_t fd, short what, void *arg)
{
	(void)fd;
	(void)what;
	source_drain(arg);
}

int source_open(struct source *s, struct net *n, zsock_t *socket, const struct source_calls *calls,
		struct fault *f)
{
	*s = (struct source){ .net = n, .socket = socket, .calls = calls };
	s->ready = event_new(n->base, zsock_fd(socket), EV_READ | EV_PERSIST, on_ready, s);
	if (event_add(s->ready, NULL) < 0) {
		fault_set(f, FAULT_FULL, "%s: %s", "epoll", strerror(errno));
		source_close(s, 0);
		return -1;
	}
	source_touch(s);
	return 0;
}

void source_close(struct source *s, int linger_ms)
{
	if (s->ready)
		event_free(s->ready);
	if (s->socket)
		zsock_set_linger(s->socket, linger_ms);
	zsock_destroy(&s->socket);
	s->ready = NULL;
	s->is_pending = false;
}

void source_touch(struct source *s)
{
	static const struct timeval next_turn = { 0, 0 };
	if (!s->socket || s->is_pending)
		return;
	s->is_pending = true;
	/* Use a timer: with event_active(), the loop would not check any other event. */
	event_add(s->net->again, &next_turn);
}

void source_drain(struct source *s)
{
	s->is_pending = false;
	for (unsigned taken = 0; s->socket; taken++) {
		const int events = zsock_events(s->socket);
		if (taken == 0 && s->calls->flush && (events & ZMQ_POLLOUT))
			s->calls->flush(s);
		if (!s->socket || !(events & ZMQ_POLLIN) ||
		    (s->net->is_held && s->calls->carries_gossip))
			return;
		if (taken == TURN_MESSAGES) {
			source_touch(s);
			return;
		}
		s->calls->take(s);
	}
}

void source_drain_all(struct source *s)
{
	do {
		source_drain(s);
	} while (s->is_pending);
}

static void drain_if_pending(struct source *s)
{
	if (s->is_pending)
		source_drain(s);
}

void sources_drain(struct net *n)
{
	drain_if_pending(&n->zap);
	drain_if_pending(&n->router_monitor);
	for (unsigned i = 0; i < DIAL_SLOTS; i++)
		drain_if_pending(&n->dial[i].monitor);
	drain_if_pending(&n->router);
	for (unsigned i = 0; i < DIAL_SLOTS; i++)
		drain_if_pending(&n->dial[i].dealer);
}

void sources_hold(struct net *n, bool hold)
{
	n->is_held = hold;
	if (hold)
		return;
	source_touch(&n->router);
	for (unsigned i = 0; i < DIAL_SLOTS; i++)
		source_touch(&n->dial[i].dealer);
}

/* --- sockets for gossip --- */

bool address_is_ipv6(const char *address)
{
	return strncmp(address, "tcp://[", 7) == 0;
}

bool address_is_ipv4(const char *address)
{
	char host[ADDRESS_MAX + 1];
	struct in_addr parsed;
	const char *from = strstr(address, "://");
	snprintf(host, sizeof host, "%s", from ? from + 3 : address);
	char *colon = strrchr(host, ':');
	if (colon)
		*colon = '\0';
	return inet_pton(AF_INET, host, &parsed) == 1;
}

static void set_limits(zsock_t *socket, bool ipv6)
{
	zsock_set_maxmsgsize(socket, MESSAGE_BYTES_MAX);
	zsock_set_rcvhwm(socket, FRAME_HWM);
	zsock_set_sndhwm(socket, SEND_HWM);
	zsock_set_immediate(socket, 1);
	zsock_set_handshake_ivl(socket, HANDSHAKE_MS);
	zsock_set_tcp_keepalive(socket, 1);
	zsock_set_tcp_keepalive_idle(socket, 30);
	zsock_set_tcp_keepalive_intvl(socket, 10);
	zsock_set_tcp_keepalive_cnt(socket, 3);
	zsock_set_tcp_maxrt(socket, DEAD_MS);
	zsock_set_ipv6(socket, ipv6);
}

zsock_t *gossip_socket(struct net *n, const struct gossip_options *o, struct fault *f)
{
	const int on = 1;
	zsock_t *socket = socket_create(o->type, f);
	if (!socket)
		return NULL;
	set_limits(socket, o->ipv6);
	zsock_set_curve_secretkey_bin(socket, o->own_key ? o->own_key->secret : n->secret);
	if (o->server_key) {
		zsock_set_curve_publickey_bin(socket, o->own_key ? o->own_key->public : n->public);
		zsock_set_curve_serverkey_bin(socket, o->server_key);
		zsock_set_connect_timeout(socket, CONNECT_MS);
		zsock_set_reconnect_ivl(socket, -1);          /* dial.c connects again */
		return socket;
	}
	zsock_set_curve_server(socket, 1);
	zsock_set_zap_domain(socket, "tracd");
	zsock_set_router_mandatory(socket, 1);
	zsock_set_backlog(socket, BACKLOG);
	/* without this, CURVE admits every key if nobody answers ZAP requests */
	if (zmq_setsockopt(zsock_resolve(socket), OPTION_ZAP_ENFORCE_DOMAIN, &on, sizeof on) == 0)
		return socket;
	fault_set(f, FAULT_BUG, "cannot set ZeroMQ option %d: %s", OPTION_ZAP_ENFORCE_DOMAIN,
		  zmq_strerror(zmq_errno()));
	zsock_destroy(&socket);
	return NULL;
}

/* --- monitors --- */

int monitor_open(struct source *s, struct net *n, zsock_t *socket, const struct source_calls *calls,
		 struct fault *f)
{
	static unsigned count;
	char name[64];
	snprintf(name, sizeof name, "inproc://monitor-%u", count++);
	zsock_t *pair = socket_create(ZMQ_PAIR, f);
	if (!pair)
		return -1;
	if (zmq_socket_monitor(zsock_resolve(socket), name, ZMQ_EVENT_ALL) < 0 ||
	    zsock_connect(pair, "%s", name) < 0) {
		zmq_socket_monitor(zsock_resolve(socket), NULL, 0);
		fault_set(f, FAULT_FULL, "cannot monitor a socket: %s", zmq_strerror(zmq_errno()));
		zsock_destroy(&pair);
		return -1;
	}
	if (source_open(s, n, pair, calls, f) == 0)
		return 0;
	zmq_socket_monitor(zsock_resolve(socket), NULL, 0);
	return -1;
}

void monitor_close(struct source *s, zsock_t *socket)
{
	if (!s->socket)
		return;
	if (socket)
		zmq_socket_monitor(zsock_resolve(socket), NULL, 0);
	source_close(s, 0);
}

bool monitor_take(struct source *s, struct monitor_event *e)
{
	/* first frame: a 16-bit event and a 32-bit value in host order; second: the address */
	uint16_t event;
	zmsg_t *message = zmsg_recv(s->socket);
	zframe_t *head = message ? zmsg_first(message) : NULL;
	const bool is_valid = head && zframe_size(head) == sizeof event + sizeof e->value;
	if (is_valid) {
		memcpy(&event, zframe_data(head), sizeof event);
		memcpy(&e->value, zframe_data(head) + sizeof event, sizeof e->value);
		e->event = event;
	}
	zmsg_destroy(&message);
	return is_valid;
}
