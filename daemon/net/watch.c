/*
 * Finds out why a ping has no answer yet. ZeroMQ delivers only complete messages, so tracd cannot
 * tell a slow line from a dead one. While a ping is unanswered, this file reads the kernel's
 * counters of the connection once a second, and reports one of two findings:
 *
 *	busy     Bytes arrive, or the bytes that were queued before the ping are leaving.
 *	blocked  Nothing moves, although small packets reach the peer and return.
 *
 * On an outgoing connection, the evidence for "blocked" is that the peer accepts a second one. On
 * an incoming connection, it is that the peer's kernel has acknowledged the ping.
 */
#include <event2/event.h>

#include "daemon/net/net.h"

/* Seconds without movement after which the evidence for "blocked" is sought, once. */
#define QUIET_S 5

static void schedule(struct net *n)
{
	static const struct timeval second = { 1, 0 };
	if (!event_pending(n->sample, EV_TIMEOUT, NULL))
		event_add(n->sample, &second);
}

static void sample(struct link *l)
{
	struct watch *w = &l->watch;
	struct tcp_state now;
	if (!tcp_state_read(l->fd, &now))
		now = w->last;
	else if (!now.has_backlog)
		w->is_delivered = true;
	/* A frozen peer's kernel acknowledges bytes too, so those after the ping do not count. */
	const bool is_busy = now.received > w->last.received
			     || (!w->is_delivered && now.acknowledged > w->last.acknowledged);
	w->last = now;
	w->quiet_s = is_busy ? 0 : w->quiet_s + 1;
	if (is_busy) {
		w->question = 0;
		report_busy(l->net, l);
	} else if (w->quiet_s == QUIET_S && !l->inbound) {
		w->question = ask_why(l->net, l->dial->digits);
	} else if (w->quiet_s == QUIET_S && w->is_delivered) {
		report_blocked(l->net, l);
	}
}

static void on_sample(evutil_socket_t fd, short what, void *arg)
{
	struct net *n = arg;
	(void)fd;
	(void)what;
	for (unsigned i = 0; i < LINK_SLOTS; i++) {
		if (!n->link[i] || !n->link[i]->watch.is_on)
			continue;
		sample(n->link[i]);
		schedule(n);
	}
}

void watch_open(struct net *n)
{
	n->sample = event_new(n->base, -1, EV_TIMEOUT, on_sample, n);
}

void watch_begin(struct link *l)
{
	struct watch *w = &l->watch;
	if (!w->is_on)
		tcp_state_read(l->fd, &w->last);
	w->is_on = true;
	w->is_delivered = false;
	schedule(l->net);
}

void watch_end(struct link *l)
{
	l->watch = (struct watch){ .is_on = false };
}

void watch_answer(struct net *n, uint32_t question, enum why why)
{
	for (unsigned i = 0; i < DIAL_SLOTS; i++) {
		const struct link *l = n->dial[i].link;
		if (l && l->watch.question == question && why == WHY_LOST)
			report_blocked(n, l);
	}
}
