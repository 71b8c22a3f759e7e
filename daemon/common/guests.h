/*
 * Browsers at a door of this machine, before anybody knows who they are. evhttp (libevent 2.1.12)
 * limits neither the number of connections nor their duration: a client that sends a byte every 4 s
 * would stay for ever. So each connection is watched here from the moment it is accepted. When its
 * time is over, the socket is shut down, and evhttp handles this like a client that has left.
 */
#ifndef TRAC_COMMON_GUESTS_H
#define TRAC_COMMON_GUESTS_H

#include <event2/util.h>

/* Each may fill the memory that one request may take. */
#define GUESTS_MAX 64

struct bufferevent;
struct event;
struct event_base;
struct evhttp_bound_socket;
struct guests;

/* A connection. evhttp owns it; we hold a reference to notice when it is closed. */
struct guest {
	struct guests *all;
	struct bufferevent *stream;    /* NULL: the place is free */
	struct event *life;
	bool has_come;
};

struct guests {
	/* Called once evhttp has given the connection its socket; NULL: not needed. */
	void (*came)(void *ctx, struct bufferevent *stream);
	void *ctx;
	int life_s;                    /* longest duration of a connection */
	struct evhttp_bound_socket *bound;   /* where they are accepted, once that is known */
	struct guest guest[GUESTS_MAX];
	bool is_full;                  /* connections are not accepted */
};

/* Makes the places; what comes before them is set already. */
void guests_open(struct guests *g, struct event_base *base);
/* Watches a stream that is made for a connection just now, in the callback of evhttp_set_bevcb().
 * Returns it. */
struct bufferevent *guests_add(struct guests *g, struct bufferevent *stream);
/* It belongs to somebody who is known: it may stay, and makes room for others. */
void guests_know(struct guests *g, const struct bufferevent *stream);
/* Call it after each turn of the loop. Releases connections that evhttp has closed, before libevent
 * sees their descriptors reused. */
void guests_sweep(struct guests *g);
/* After evhttp_free(). */
void guests_close(struct guests *g);

#endif
