/* Places for connections whose owner is not known yet, and their timers. */
#include "daemon/common/guests.h"

#include <sys/socket.h>

#include <event2/bufferevent.h>
#include <event2/event.h>
#include <event2/http.h>
#include <event2/listener.h>

/* True if evhttp has freed the connection: it removes its callbacks then. */
static bool is_gone(struct bufferevent *stream)
{
	bufferevent_data_cb reading, writing;
	bufferevent_event_cb event;
	void *arg;
	bufferevent_getcb(stream, &reading, &writing, &event, &arg);
	return !reading && !writing && !event;
}

static void guest_clear(struct guest *g)
{
	event_del(g->life);
	bufferevent_decref(g->stream);
	g->stream = NULL;
}

/* Releases closed connections and returns the number of the others. */
static unsigned guests_count(struct guests *all)
{
	unsigned count = 0;
	for (unsigned i = 0; i < GUESTS_MAX; i++) {
		struct guest *g = &all->guest[i];
		if (g->stream && is_gone(g->stream))
			guest_clear(g);
		count += g->stream != NULL;
	}
	return count;
}

static void on_time(evutil_socket_t none, short what, void *arg)
{
	struct guest *g = arg;
	(void)none;
	(void)what;
	if (is_gone(g->stream)) {
		guest_clear(g);
	} else if (!g->has_come) {
		const struct timeval life = { g->all->life_s, 0 };
		g->has_come = true;
		event_add(g->life, &life);
		if (g->all->came)
			g->all->came(g->all->ctx, g->stream);
	} else {
		shutdown(bufferevent_getfd(g->stream), SHUT_RDWR);
	}
}

void guests_open(struct guests *all, struct event_base *base)
{
	for (unsigned i = 0; i < GUESTS_MAX; i++) {
		struct guest *g = &all->guest[i];
		*g = (struct guest){ .all = all, .life = event_new(base, -1, 0, on_time, g) };
	}
}

/*
 * Closed connections are released first: one of them may have had the same descriptor, which
 * libevent must forget before it is added again. evhttp accepts all waiting connections at once
 * unless the listener is disabled.
 */
struct bufferevent *guests_add(struct guests *all, struct bufferevent *stream)
{
	static const struct timeval now = { 0, 0 };
	if (guests_count(all) + 1 >= GUESTS_MAX && all->bound) {
		all->is_full = true;
		evconnlistener_disable(evhttp_bound_socket_get_listener(all->bound));
	}
	for (unsigned i = 0; stream && i < GUESTS_MAX; i++) {
		struct guest *g = &all->guest[i];
		if (g->stream)
			continue;
		bufferevent_incref(stream);
		g->stream = stream;
		g->has_come = false;
		event_add(g->life, &now);
		break;
	}
	return stream;
}

void guests_know(struct guests *all, const struct bufferevent *stream)
{
	for (unsigned i = 0; i < GUESTS_MAX; i++) {
		if (all->guest[i].stream == stream)
			guest_clear(&all->guest[i]);
	}
}

void guests_sweep(struct guests *all)
{
	if (!all->bound)
		return;
	const bool was_full = all->is_full;
	all->is_full = guests_count(all) >= GUESTS_MAX;
	if (was_full && !all->is_full)
		evconnlistener_enable(evhttp_bound_socket_get_listener(all->bound));
}

void guests_close(struct guests *all)
{
	for (unsigned i = 0; i < GUESTS_MAX; i++) {
		struct guest *g = &all->guest[i];
		if (g->stream)
			guest_clear(g);
		if (g->life)
			event_free(g->life);
		g->life = NULL;
	}
}
