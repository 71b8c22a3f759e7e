/*
 * Dials peers. Each try uses a new socket, so that nothing of an old connection can appear in a new
 * one, and names are resolved again. The delays are ours, because libzmq would retry a server that
 * refuses our key for ever.
 *
 *	state    event                        next
 *	WAITING  timer                        TRYING; for a name: ASKING
 *	ASKING   numeric address              TRYING
 *	ASKING   reason of the failure        WAITING
 *	TRYING   handshake succeeded          UP
 *	TRYING   no connection                ASKING for the reason
 *	TRYING   closed by the other side     ASKING for the reason
 *	TRYING   anything else, timer         WAITING
 *	UP       disconnected, dropped, timer WAITING
 *
 * A peer may have several addresses, some of them wrong. All are tried, and the first success makes
 * the others wait, because several links would displace each other at the peer.
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include <event2/event.h>

#include "daemon/common/clock.h"
#include "daemon/net/net.h"

#define WAIT_LEAST_MS 200
#define WAIT_MOST_MS 5000
#define REFUSED_LEAST_MS 1000
#define REFUSED_MOST_MS 30000    /* 400 such nodes cause 14 handshakes a second: 0.4 % of a hub */
#define TRY_MS (CONNECT_MS + HANDSHAKE_MS + 5000)    /* the timeouts of libzmq expire first */
#define SLOW_MS 2500             /* a node refuses a wrong key sooner than this */
#define STEADY_MS 10000          /* a link that lasted for this time resets the backoff */
#define FALLBACK_KEY_MS 20000    /* a link with such a key only has to carry the member log */

/* --- waiting --- */

static void timer_set(struct dialer *d, unsigned ms)
{
	const struct timeval tv = { ms / 1000, ms % 1000 * 1000 };
	event_add(d->timer, &tv);
}

/* Jitter (75 to 125 %), so that nodes do not reconnect in lockstep. Need not be unpredictable. */
static unsigned with_jitter(const struct dialer *d, unsigned ms)
{
	uint64_t mixed = get_u64(d->net->public) ^ (uint64_t)clock_mono_ms();
	mixed *= 0x9e3779b97f4a7c15u;
	return ms - ms / 4 + (unsigned)((ms / 2) * (mixed >> 48) / UINT16_MAX);
}

static void dial_wait(struct dialer *d, unsigned least_ms, unsigned most_ms)
{
	dial_close(d);
	if (d->state == DIAL_UP && clock_mono_ms() - d->up_ms >= STEADY_MS)
		d->wait_ms = 0;
	d->wait_ms = d->wait_ms * 2 < least_ms ? least_ms : d->wait_ms * 2;
	if (d->wait_ms > most_ms)
		d->wait_ms = most_ms;
	d->state = DIAL_WAITING;
	d->question = 0;
	timer_set(d, with_jitter(d, d->wait_ms));
}

void dial_lost(struct dialer *d, const char *why)
{
	if (d->link)
		link_release(d->link, why);
	dial_wait(d, WAIT_LEAST_MS, WAIT_MOST_MS);
	report_dial(d->net, d, WHY_LOST);
}

static void dial_failed(struct dialer *d, enum why why)
{
	const bool is_refused = why == WHY_KEY_REFUSED;
	if (!d->is_noted && is_refused)
		report_note(d->net, LOG_NOTE, "%s refuses this node's key. Retrying", d->address);
	else if (!d->is_noted)
		report_note(d->net, LOG_NOTE, "%s cannot be reached: %s", d->address, why_text(why));
	if (!d->is_noted)
		d->failed_ms = clock_mono_ms();
	d->is_noted = true;
	d->failures++;
	d->refusals += is_refused;
	dial_wait(d, is_refused ? REFUSED_LEAST_MS : WAIT_LEAST_MS,
		  is_refused ? REFUSED_MOST_MS : WAIT_MOST_MS);
	report_dial(d->net, d, why);
}

/* Returns why this address must not be tried at present. 0: it may be. */
static enum why dial_bar(const struct dialer *d)
{
	for (unsigned i = 0; i < DIAL_SLOTS; i++) {
		const struct dialer *twin = &d->net->dial[i];
		if (twin != d && twin->state == DIAL_UP &&
		    memcmp(twin->key, d->key, KEY_BYTES) == 0)
			return WHY_TWIN;
	}
	return zap_is_allowed(d->net, d->key) || zap_is_invited(d->net, d->key) ? 0 : WHY_UNLISTED;
}

/* Waits until the address may be tried. */
static void dial_rest(struct dialer *d, enum why barred)
{
	dial_close(d);
	d->state = DIAL_WAITING;
	if (d->barred != barred)
		report_dial(d->net, d, barred);
	d->barred = barred;
	timer_set(d, WAIT_MOST_MS);
}

/* --- trying --- */

static void dial_succeeded(struct dialer *d)
{
	const enum why barred = dial_bar(d);
	struct link *l = barred ? NULL : link_create(d->net, false, d->key);
	if (barred) {
		dial_rest(d, barred);
		return;
	}
	if (!l) {
		dial_failed(d, WHY_NO_ROOM);
		return;
	}
	event_del(d->timer);
	if (fallback_keys_choose(d->net, d->refusals))
		timer_set(d, FALLBACK_KEY_MS);
	l->dial = d;
	l->fd = d->fd;
	d->link = l;
	d->state = DIAL_UP;
	d->up_ms = clock_mono_ms();
	if (d->is_noted)
		report_note(d->net, LOG_NOTE, "%s is reachable again after %lld s", d->address,
			    (long long)(d->up_ms - d->failed_ms) / 1000);
	d->is_noted = false;
	d->refusals = 0;
	source_touch(&d->dealer);
	link_up(l);
}

/* Asks for the reason of a failure, because libzmq does not report why there was no connection or
 * why it was closed during the handshake. guess: the reason if a node answers there. */
static void dial_unanswered(struct dialer *d, enum why guess)
{
	d->guess = guess;
	d->question = ask_why(d->net, d->digits);
	if (d->question == 0) {
		dial_failed(d, WHY_NO_ROOM);
		return;
	}
	dial_close(d);
	event_del(d->timer);
	d->state = DIAL_ASKING;
}

/* A node closes the connection if the client expects another key, or after a timeout. */
static enum why hung_up(const struct dialer *d)
{
	return clock_mono_ms() - d->connected_ms < SLOW_MS ? WHY_OTHER_KEY : WHY_SLOW;
}

static void dial_connected(struct dialer *d, int fd)
{
	d->connected_ms = clock_mono_ms();
	d->fd = fd;
}

void dial_event(struct dialer *d, const struct monitor_event *e)
{
	if (e->event == ZMQ_EVENT_CONNECTED)
		dial_connected(d, (int)e->value);
	else if (e->event == ZMQ_EVENT_HANDSHAKE_SUCCEEDED && d->state == DIAL_TRYING)
		dial_succeeded(d);
	else if (d->state == DIAL_UP && e->event == ZMQ_EVENT_DISCONNECTED)
		dial_lost(d, "the connection was closed");
	else if (e->event == ZMQ_EVENT_HANDSHAKE_FAILED_AUTH)
		dial_failed(d, WHY_KEY_REFUSED);
	else if (e->event == ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL)
		dial_failed(d, WHY_OTHER_PROGRAM);
	else if (e->event == ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL &&
		 (e->value == EPIPE || e->value == ECONNRESET))
		dial_unanswered(d, hung_up(d));
	else if (e->event == ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL)
		dial_failed(d, WHY_OTHER_PROGRAM);
	else if (e->event == ZMQ_EVENT_CLOSED)
		dial_unanswered(d, WHY_LOST);
	else if (e->event == ZMQ_EVENT_DISCONNECTED)
		dial_failed(d, WHY_LOST);
}

static void dial_connect(struct dialer *d, const char *digits)
{
	struct fault f;
	snprintf(d->digits, sizeof d->digits, "%s", digits);
	d->state = DIAL_TRYING;
	if (dial_open(d, &f) == 0) {
		timer_set(d, TRY_MS);
		return;
	}
	report_note(d->net, LOG_NOTE, "%s: %s", d->address, f.text);
	dial_failed(d, WHY_NO_ROOM);
}

static void dial_try(struct dialer *d)
{
	const enum why barred = dial_bar(d);
	if (barred) {
		dial_rest(d, barred);
		return;
	}
	d->barred = 0;
	if (address_is_ipv4(d->address) || address_is_ipv6(d->address)) {
		dial_connect(d, d->address);
		return;
	}
	/* libzmq would resolve the name in the thread that serves all links */
	d->question = ask_name(d->net, d->address, d->failures);
	d->state = DIAL_ASKING;
	if (d->question == 0)
		dial_failed(d, WHY_NO_ROOM);
}

void dial_answer(struct net *n, uint32_t question, const char *digits, enum why why)
{
	for (unsigned i = 0; i < DIAL_SLOTS; i++) {
		struct dialer *d = &n->dial[i];
		if (d->state != DIAL_ASKING || d->question != question)
			continue;
		if (digits[0])
			dial_connect(d, digits);
		else
			dial_failed(d, why == WHY_LOST ? d->guess : why);
	}
}

static void on_timer(evutil_socket_t fd, short what, void *arg)
{
	struct dialer *d = arg;
	(void)fd;
	(void)what;
	if (d->state == DIAL_WAITING)
		dial_try(d);
	else if (d->state == DIAL_TRYING)
		dial_failed(d, WHY_SILENT);
	else if (d->state == DIAL_UP)
		dial_lost(d, "trying the current key again");
}

/* --- commands of tracd --- */

static struct dialer *dial_by_id(struct net *n, uint32_t id)
{
	for (unsigned i = 0; i < DIAL_SLOTS; i++) {
		if (n->dial[i].state != DIAL_FREE && n->dial[i].id == id)
			return &n->dial[i];
	}
	return NULL;
}

static struct dialer *dial_free(struct net *n)
{
	for (unsigned i = 0; i < DIAL_SLOTS; i++) {
		if (n->dial[i].state == DIAL_FREE)
			return &n->dial[i];
	}
	return NULL;
}

void dial_start(struct net *n, uint32_t id, const char *address, const uint8_t key[KEY_BYTES])
{
	dial_stop(n, id);
	if (strncmp(address, "tcp://", 6) != 0 || memcmp(key, n->public, KEY_BYTES) == 0) {
		report_note(n, LOG_ALERT, "not connecting to %s, which is %s", address,
			    strncmp(address, "tcp://", 6) ? "not a tcp:// address" : "this node");
		return;
	}
	struct dialer *d = dial_free(n);
	struct event *timer = d ? event_new(n->base, -1, EV_TIMEOUT, on_timer, d) : NULL;
	if (!timer) {
		report_note(n, LOG_ALERT, "not connecting to %s: the limit is %d outgoing "
			    "connections", address,
			    DIAL_SLOTS);
		return;
	}
	*d = (struct dialer){ .id = id, .state = DIAL_WAITING, .net = n, .timer = timer };
	snprintf(d->address, sizeof d->address, "%s", address);
	memcpy(d->key, key, KEY_BYTES);
	dial_try(d);
}

void dial_stop(struct net *n, uint32_t id)
{
	struct dialer *d = dial_by_id(n, id);
	if (!d)
		return;
	if (d->link)
		link_release(d->link, "the connection is no longer needed");
	dial_close(d);
	event_free(d->timer);
	*d = (struct dialer){ .state = DIAL_FREE };
}

void dial_check_all(struct net *n)
{
	for (unsigned i = 0; i < DIAL_SLOTS; i++) {
		struct dialer *d = &n->dial[i];
		if (d->state == DIAL_WAITING && d->barred)
			dial_try(d);
	}
}

void dial_ban(struct dialer *d)
{
	if (d->state != DIAL_WAITING)
		return;
	timer_set(d, BAN_MS);
	report_dial(d->net, d, WHY_BANNED);
}

void dial_stop_all(struct net *n)
{
	for (unsigned i = 0; i < DIAL_SLOTS; i++) {
		if (n->dial[i].state != DIAL_FREE)
			dial_stop(n, n->dial[i].id);
	}
}
