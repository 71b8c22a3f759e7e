/*
 * ZeroMQ sockets in a libevent loop. ZMQ_FD is edge-triggered, and any call on the socket may
 * consume its signal. Therefore a single function drains sockets, and code that has used one must
 * call source_touch(). Each turn of the loop takes a limited number of messages and leaves the rest
 * for the next one.
 */
#ifndef TRAC_NET_SOCKET_H
#define TRAC_NET_SOCKET_H

#include <stdint.h>

#include <czmq.h>
/* czmq.h includes syslog.h, whose macro would hide the constant of enum log_level. */
#undef LOG_ALERT

#include "proto/base/fault.h"

struct event;
struct key_pair;
struct net;
struct source;

struct source_calls {
	/* A message is waiting: takes one. May close the source. */
	void (*take)(struct source *s);
	/* The socket may be writable; may be NULL. May close the source. */
	void (*flush)(struct source *s);
	bool carries_gossip;           /* not read while tracd is busy */
};

struct source {
	struct net *net;               /* borrowed */
	zsock_t *socket;               /* owned; NULL: closed */
	const struct source_calls *calls;
	void *ctx;
	struct event *ready;
	bool is_pending;               /* to be drained in the next turn of the loop */
};

/* Creates a socket that never blocks. Returns NULL if too few descriptors are free. Do not call
 * zsock_new() directly, because it aborts the process when there is no descriptor. */
zsock_t *socket_create(int type, struct fault *f);

/* Takes ownership of the socket, and closes it on failure. */
int source_open(struct source *s, struct net *n, zsock_t *socket, const struct source_calls *calls,
		struct fault *f);
/* Closes the source, if open. linger_ms: how long queued messages may still be sent. */
void source_close(struct source *s, int linger_ms);
void source_touch(struct source *s);
/* Drains the socket at once. If that is too much, the next turn of the loop takes the rest. */
void source_drain(struct source *s);
/* Takes all waiting messages. Only for sockets that libzmq itself fills. */
void source_drain_all(struct source *s);
/* Drains all pending sources. */
void sources_drain(struct net *n);
/* Stops or resumes reading from peers, depending on whether tracd is busy. */
void sources_hold(struct net *n, bool hold);

struct gossip_options {
	int type;                      /* ZMQ_ROUTER or ZMQ_DEALER */
	bool ipv6;
	const uint8_t *server_key;     /* NULL: this is the server */
	const struct key_pair *own_key; /* NULL: the node's current key */
};

/* Creates a socket with all limits and CURVE keys. NULL: failed. */
zsock_t *gossip_socket(struct net *n, const struct gossip_options *o, struct fault *f);
/* What the host of tcp://host:port is. Both are false for a name or *. */
bool address_is_ipv4(const char *address);
bool address_is_ipv6(const char *address);

/* Opens a source for the monitor events of a socket, before that is bound or connected. */
int monitor_open(struct source *s, struct net *n, zsock_t *socket, const struct source_calls *calls,
		 struct fault *f);
/* Call it before the monitored socket is closed. If nobody reads its events, the thread of libzmq
 * blocks for ever. */
void monitor_close(struct source *s, zsock_t *socket);

struct monitor_event {
	unsigned event;                /* ZMQ_EVENT_* */
	uint32_t value;
};
/* Takes one event. false: there is none, or it is malformed. */
bool monitor_take(struct source *s, struct monitor_event *e);

#endif
