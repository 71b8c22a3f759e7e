/* Links: the peer, its rate limit, and the messages that wait for it. */
#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/ipc.h"
#include "daemon/net/net.h"

/* The first byte of an encoded frame: field 5, type bytes. */
#define FRAME_TAG 0x2a
/* And of a want: field 4. */
#define WANT_TAG 0x22
/* The first byte of a ping: field 6. */
#define PING_TAG 0x32
/* Limit on frames_due: a peer that never answers cannot collect a right to send more frames. */
#define FRAMES_DUE_MAX 64

struct waiting {
	struct waiting *next;
	size_t size;
	uint8_t data[];
};

/* --- lookup --- */

struct link *link_by_id(const struct net *n, uint32_t id)
{
	struct link *l = n->link[id % LINK_SLOTS];
	return l && l->id == id ? l : NULL;
}

struct link *link_by_routing_id(const struct net *n, const uint8_t *id, size_t size)
{
	for (unsigned i = 0; i < LINK_SLOTS; i++) {
		struct link *l = n->link[i];
		if (l && l->inbound && l->routing_id_size == size &&
		    memcmp(l->routing_id, id, size) == 0)
			return l;
	}
	return NULL;
}

struct link *link_by_fd(const struct net *n, int fd)
{
	for (unsigned i = 0; i < LINK_SLOTS; i++) {
		if (n->link[i] && n->link[i]->inbound && n->link[i]->fd == fd)
			return n->link[i];
	}
	return NULL;
}

/* Inbound links with one key that may be up at once. There may be a half-dead one beside its
 * successor, or two nodes with the same key; tracd must see both to report them (daemon/gossip). */
#define UP_PER_KEY 2

/* Returns the oldest other inbound link with the same key and this is_up. NULL: there are fewer
 * than least. */
static struct link *link_twin(const struct link *l, bool is_up, unsigned least)
{
	struct link *oldest = NULL;
	unsigned count = 0;
	for (unsigned i = 0; i < LINK_SLOTS; i++) {
		struct link *twin = l->net->link[i];
		if (!twin || twin == l || !twin->inbound || twin->is_up != is_up ||
		    memcmp(twin->key, l->key, KEY_BYTES) != 0)
			continue;
		count++;
		/* ids rise and wrap around after 2^32 */
		if (!oldest || (int32_t)(twin->id - oldest->id) < 0)
			oldest = twin;
	}
	return count >= least ? oldest : NULL;
}

/* --- creation and removal --- */

/* Returns an id that was not used recently and whose slot is free. 0: none. */
static uint32_t free_id(struct net *n)
{
	for (unsigned tries = 0; tries < LINK_SLOTS; tries++) {
		uint32_t id = ++n->link_turn;
		if (id != 0 && !n->link[id % LINK_SLOTS])
			return id;
	}
	return 0;
}

static void limit_invited(struct net *n)
{
	struct link *oldest = NULL;
	unsigned count = 0;
	for (unsigned i = 0; i < LINK_SLOTS; i++) {
		struct link *l = n->link[i];
		if (!l || !l->is_invited)
			continue;
		count++;
		if (!oldest || (int32_t)(l->id - oldest->id) < 0)
			oldest = l;
	}
	if (count > INVITED_LINKS_MAX)
		link_drop(oldest, "too many invited nodes are connected", true);
}

struct link *link_create(struct net *n, bool inbound, const uint8_t key[KEY_BYTES])
{
	const bool is_invited = zap_is_invited(n, key);
	if (inbound && !is_invited && n->inbound_count >= LINKS_MAX)
		return NULL;
	uint32_t id = free_id(n);
	struct link *l = id ? calloc(1, sizeof *l) : NULL;
	if (!l)
		return NULL;
	*l = (struct link){ .id = id, .net = n, .inbound = inbound, .fd = -1 };
	l->is_invited = is_invited;
	l->last = &l->first;
	memcpy(l->key, key, KEY_BYTES);
	rate_init(&l->rate, PEER_RATE, PEER_BURST, clock_mono_ms());
	n->link[id % LINK_SLOTS] = l;
	n->inbound_count += inbound && !is_invited;
	/* each key may have only one connection that has not sent anything */
	struct link *twin = inbound ? link_twin(l, false, 1) : NULL;
	if (twin)
		link_drop(twin, "the same key opened a new connection", true);
	if (is_invited)
		limit_invited(n);
	return l;
}

void link_up(struct link *l)
{
	struct link *twin = l->inbound ? link_twin(l, true, UP_PER_KEY) : NULL;
	if (twin)
		link_drop(twin, "the same key opened a new connection", true);
	l->is_up = true;
	report_up(l->net, l);
}

void link_release(struct link *l, const char *why)
{
	struct net *n = l->net;
	if (l->is_up)
		report_down(n, l, why);
	while (l->first) {
		struct waiting *w = l->first;
		l->first = w->next;
		free(w);
	}
	n->waiting_bytes -= l->waiting_bytes;
	n->inbound_count -= l->inbound && !l->is_invited;
	n->link[l->id % LINK_SLOTS] = NULL;
	if (l->dial)
		l->dial->link = NULL;
	free(l);
}

void link_drop(struct link *l, const char *why, bool at_once)
{
	struct net *n = l->net;
	struct dialer *d = l->dial;
	int fd = l->fd;
	bool inbound = l->inbound;
	link_release(l, why);
	if (inbound)
		connection_doom(n, fd, at_once);
	else
		dial_lost(d, why);
}

void link_check_all(struct net *n)
{
	for (unsigned i = 0; i < LINK_SLOTS; i++) {
		struct link *l = n->link[i];

		if (l && l->is_invited && !zap_is_invited(n, l->key))
			link_drop(l, "its invitation was deleted", true);
		else if (l && !l->is_invited &&
			 !(l->inbound ? zap_may_come : zap_is_allowed)(n, l->key))
			link_drop(l, "its key no longer belongs to a member", true);
	}
}

/* --- receiving --- */

static void link_ban(struct link *l, const char *why)
{
	report_note(l->net, LOG_ALERT, "the peer with key %s... %s, and is blocked for %d s",
		    key_name(l->key), why, BAN_MS / 1000);
	zap_ban(l->net, l->key);
	struct dialer *d = l->dial;
	link_drop(l, why, true);
	if (d)
		dial_ban(d);
}

void link_junk(struct link *l, const char *what)
{
	if (l->is_invited) {
		link_drop(l, what, true);
		return;
	}
	if (l->junk++ == 0)
		report_note(l->net, LOG_NOTE, "the peer with key %s... sends invalid messages, "
			    "which are now dropped and counted: %s", key_name(l->key), what);
	if (l->junk > JUNK_MAX)
		link_ban(l, "sends invalid messages");
}

/* Rate limit. Requested frames do not count. */
static bool link_may_send(struct link *l, struct span bytes)
{
	if (l->frames_due > 0 && bytes.size > 0 && bytes.data[0] == FRAME_TAG) {
		l->frames_due--;
		return true;
	}
	if (rate_take(&l->rate, clock_mono_ms()))
		return true;
	if (!l->is_rate_noted)
		report_note(l->net, LOG_NOTE, "the peer with key %s... sends more than %u messages "
			    "per second. The excess is dropped", key_name(l->key), PEER_RATE);
	l->is_rate_noted = true;
	if (rate_is_flooded(&l->rate))
		link_ban(l, "floods");
	return false;
}

/* An inbound invited link never comes up, so the core of tracd does not learn of it. */
static void receive_invited(struct link *l, struct span bytes)
{
	if (l->has_sent || bytes.size > IPC_JOIN_BYTES_MAX) {
		link_drop(l, "an invitation allows one short message", true);
		return;
	}
	l->has_sent = true;
	report_join(l->net, l, bytes);
}

void link_receive(struct link *l, struct span bytes)
{
	struct gossip_box box;
	struct fault f;
	if (l->is_invited) {
		receive_invited(l, bytes);
		return;
	}
	if (!link_may_send(l, bytes))
		return;
	if (bytes.size > GOSSIP_BYTES_MAX) {
		link_junk(l, "a message that is too large");
		return;
	}
	if (gossip_unpack(&box, bytes, &f) < 0) {
		link_junk(l, f.text);
		return;
	}
	if (!l->is_up)
		link_up(l);
	if (box.msg.type == GOSSIP_PONG)
		watch_end(l);
	gossip_box_clear(&box);
	report_message(l->net, l, bytes);
}

/* --- sending --- */

/* Returns 0 if the message was sent, or dropped with the link. -1: it must wait. */
static int link_transmit(struct link *l, struct span bytes)
{
	int rc = l->inbound ? listen_send(l->net, l, bytes) : dial_send(l->dial, bytes);
	if (rc < 0 && errno == EAGAIN)
		return -1;
	if (rc < 0)
		link_drop(l, errno == EHOSTUNREACH ? "the connection is gone" : strerror(errno),
			  true);
	return 0;
}

static void link_wait(struct link *l, struct span bytes)
{
	struct net *n = l->net;
	bool fits = bytes.size <= LINK_QUEUE_MAX - l->waiting_bytes &&
		    bytes.size <= QUEUES_MAX - n->waiting_bytes;
	struct waiting *w = fits ? malloc(sizeof *w + bytes.size) : NULL;
	if (!w) {
		link_drop(l, "the peer does not read the messages sent to it", true);
		return;
	}
	w->next = NULL;
	w->size = bytes.size;
	memcpy(w->data, bytes.data, bytes.size);
	*l->last = w;
	l->last = &w->next;
	l->waiting_bytes += w->size;
	n->waiting_bytes += w->size;
}

void link_flush(struct link *l)
{
	struct net *n = l->net;
	uint32_t id = l->id;
	while (l->first) {
		struct waiting *w = l->first;
		if (link_transmit(l, (struct span){ w->data, w->size }) < 0)
			return;
		if (link_by_id(n, id) != l)     /* the link was dropped, and w was freed */
			return;
		l->first = w->next;
		if (!l->first)
			l->last = &l->first;
		l->waiting_bytes -= w->size;
		n->waiting_bytes -= w->size;
		free(w);
	}
}

void link_flush_inbound(struct net *n)
{
	if (n->waiting_bytes == 0)
		return;
	for (unsigned i = 0; i < LINK_SLOTS; i++) {
		if (n->link[i] && n->link[i]->inbound && n->link[i]->first)
			link_flush(n->link[i]);
	}
}

void link_send(struct link *l, struct span bytes)
{
	if (bytes.size > 0 && bytes.data[0] == WANT_TAG && l->frames_due < FRAMES_DUE_MAX)
		l->frames_due++;
	if (bytes.size > 0 && bytes.data[0] == PING_TAG && !l->is_invited)
		watch_begin(l);
	if (l->first || link_transmit(l, bytes) < 0)
		link_wait(l, bytes);
}
