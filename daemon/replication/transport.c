/*
 * The connection of tracd to its child tracd-net: starts it, also after it ends, tells it keys and
 * dials, and passes messages in both directions.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/ipc.h"
#include "daemon/common/log.h"
#include "daemon/common/seal.h"
#include "daemon/replication/internal.h"
#include "proto/note/secret.h"
#include "proto/wire/reason.h"
#include "proto/wire/unpack.h"

/* The links of tracd-net, as tracd knows them: those that are up, and when others ended. */

/* NULL: there is no such link. id is not 0. */
static struct net_link *net_links_find(struct net_links *l, uint32_t id)
{
	for (unsigned i = 0; i < LINKS_MAX; i++) {
		if (l->item[i].id == id)
			return &l->item[i];
	}
	return NULL;
}

/* The one that ended first, because net_links_heard_ms() uses the others. */
static struct net_link *net_links_free(struct net_links *l)
{
	struct net_link *first = NULL;
	for (unsigned i = 0; i < LINKS_MAX; i++) {
		struct net_link *one = &l->item[i];

		if (!one->id && (!first || one->ended_ms < first->ended_ms))
			first = one;
	}
	return first;
}

static void net_link_end(struct net_link *l)
{
	l->id = 0;
	l->ended_ms = clock_wall_ms();
}

/* When the last link to the node with that key ended, 0: none is remembered, or NET_LINK_UP. m: its
 * member or NULL; its previous key counts too, for links from before the replacement. */
static int64_t net_links_heard_ms(const struct net_links *l, const uint8_t key[LINK_KEY_SIZE],
				  const struct member *m)
{
	int64_t last_ms = 0;
	for (unsigned i = 0; i < LINKS_MAX; i++) {
		const struct net_link *one = &l->item[i];

		if (one->has_replaced_key
		    || (memcmp(one->key, key, LINK_KEY_SIZE)
			&& !(m && !memcmp(one->key, m->last_link_key, LINK_KEY_SIZE))))
			continue;
		if (one->id)
			return NET_LINK_UP;
		if (one->ended_ms > last_ms)
			last_ms = one->ended_ms;
	}
	return last_ms;
}

struct transport {
	transport_observer *report;
	struct child child;
	struct buffer out;     /* buffer for outgoing messages */
	struct buffer invited; /* the last IPC_NET_INVITED; empty: none */
	uint8_t *secret;       /* locked memory */
	uint8_t public[LINK_KEY_SIZE];
	char listen_setting[ADDRESS_MAX + 1]; /* what tracd-net was started with */
	char listens[ADDRESS_MAX + 1];
	struct dials dials;
	struct net_links links;
};

static void report_link(struct replication *self, uint32_t link, enum gossip_event_type type)
{
	self->transport->report(self, &(struct gossip_event){ .type = type, .connection = link });
}

static struct buffer *transport_begin(struct transport *t, enum ipc_type type)
{
	buffer_reset(&t->out);
	write_u8(&t->out, (uint8_t)type);
	return &t->out;
}

/* --- messages to tracd-net --- */

static bool is_own_key(const struct transport *t, const uint8_t *key)
{
	return !memcmp(key, t->public, LINK_KEY_SIZE);
}

static void send_open(struct replication *self)
{
	struct buffer *b = transport_begin(self->transport, IPC_NET_OPEN);
	write_u8(b, gossip_accepts_any_key(self->gossip));
	child_send(&self->transport->child, b);
}

static void send_allowed(struct replication *self)
{
	struct transport *t = self->transport;
	struct buffer *b = transport_begin(t, IPC_NET_ALLOW);
	size_t at = b->used;
	uint32_t count = 0;
	write_u32(b, 0);
	for (unsigned i = 0; i < registry_count(self->registry); i++) {
		const struct member *m = registry_member(self->registry, i);

		if (!gossip_may_connect(self->gossip, m) || is_own_key(t, m->link_key))
			continue;
		/* A member that has not learned of its own key change yet uses the previous key.
		 * The authority is the first to know, so its previous key is refused. */
		if (member_had_link_key(m) && m->role != TRAC__ROLE__AUTHORITY
		    && !is_own_key(t, m->last_link_key)) {
			write_bytes(b, m->last_link_key, LINK_KEY_SIZE);
			count++;
		}
		write_bytes(b, m->link_key, LINK_KEY_SIZE);
		count++;
	}
	/* A dialled peer may be missing from an incomplete member log. */
	for (unsigned i = 0; i < self->settings->peer_count && gossip_accepts_any_key(self->gossip);
	     i++) {
		write_bytes(b, self->settings->peer[i].key, LINK_KEY_SIZE);
		count++;
	}
	if (!b->failed)
		put_u32(b->data + at, count);
	child_send(&t->child, b);
}

void transport_send_fallback_keys(struct replication *self)
{
	for (unsigned i = 0; i < FALLBACK_KEY_FILES; i++) {
		const struct fallback_key *k = &self->fallback_key[i];
		if (!k->secret)
			continue;
		struct buffer *b = transport_begin(self->transport, IPC_NET_FALLBACK_KEY);
		write_bytes(b, k->secret, LINK_KEY_SIZE);
		write_bytes(b, k->public, LINK_KEY_SIZE);
		child_send(&self->transport->child, b);
		secret_wipe(b->data, b->used);
	}
}

void transport_dial(struct replication *self, uint32_t id, const char *address,
		    const uint8_t key[LINK_KEY_SIZE])
{
	struct buffer *b = transport_begin(self->transport, IPC_NET_DIAL);
	write_u32(b, id);
	write_text(b, address);
	write_bytes(b, key, LINK_KEY_SIZE);
	child_send(&self->transport->child, b);
}

void transport_undial(struct replication *self, uint32_t id)
{
	struct buffer *b = transport_begin(self->transport, IPC_NET_UNDIAL);
	write_u32(b, id);
	child_send(&self->transport->child, b);
}

void transport_update(struct replication *self)
{
	send_open(self);
	send_allowed(self);
	dials_update(self, &self->transport->dials);
}

void replication_set_invited(struct replication *self, struct span keys)
{
	struct transport *t = self->transport;
	if (keys.size == 0 && t->invited.used == 0)
		return;
	buffer_reset(&t->invited);
	write_u8(&t->invited, IPC_NET_INVITED);
	write_bytes(&t->invited, keys.data, keys.size);
	child_send(&t->child, &t->invited);
}

void replication_reply_to_join(struct replication *self, uint32_t link,
			       const Trac__JoinReply *reply)
{
	struct buffer *b = transport_begin(self->transport, IPC_NET_SEND);
	write_u32(b, link);
	pack(reply, b);
	child_send(&self->transport->child, b);
}

static void on_started(void *ctx)
{
	struct replication *self = ctx;
	struct transport *t = self->transport;
	struct buffer *b = transport_begin(t, IPC_NET_CONFIG);
	/* before it listens, or it would refuse a valid invitation as unknown */
	if (t->invited.used > 0)
		child_send(&t->child, &t->invited);
	write_bytes(b, t->secret, LINK_KEY_SIZE);
	write_bytes(b, t->public, LINK_KEY_SIZE);
	write_text(b, self->settings->listen);
	memcpy(t->listen_setting, self->settings->listen, sizeof t->listen_setting);
	child_send(&t->child, b);
	secret_wipe(b->data, b->used);
	transport_send_fallback_keys(self);
	t->dials.count = 0;
	transport_update(self);
}

/* --- messages from tracd-net --- */

static void link_up(struct replication *self, struct reader *r)
{
	struct transport *t = self->transport;
	uint32_t id = read_u32(r);
	bool inbound = read_u8(r) != 0;
	uint32_t dial = read_u32(r);
	const uint8_t *key = read_bytes(r, LINK_KEY_SIZE);
	struct net_link *l;
	if (!reader_done(r) || id == 0 || net_links_find(&t->links, id)) {
		log_line(LOG_BUG, "tracd-net: invalid report of a new connection");
		return;
	}
	l = net_links_free(&t->links);
	if (!l) {
		struct fault f;

		fault_set(&f, FAULT_LIMIT,
			  "the limit of %u connections is reached. Try again "
			  "later",
			  LINKS_MAX);
		transport_drop(self, id, &f);
		return;
	}
	*l = (struct net_link){ .id = id, .dial = inbound ? 0 : dial };
	memcpy(l->key, key, LINK_KEY_SIZE);
	if (l->dial)
		dials_linked(&t->dials, l->dial);

	const struct member *peer = registry_by_link_key(self->registry, key);
	/* A replaced key may be in the hands of a thief. */
	l->has_replaced_key = peer && memcmp(peer->link_key, key, LINK_KEY_SIZE) != 0;
	if (l->has_replaced_key)
		peer = NULL;
	struct gossip_event connect = { GOSSIP_ON_CONNECT, .connection = id,
					.peer = { .is_inbound = inbound } };
	memcpy(connect.peer.key, key, LINK_KEY_SIZE);
	if (peer || !inbound)
		log_line(LOG_NOTE, "connected to %s",
			 peer ? peer->name : replication_link_address(self, id));
	OBSERVERS_CALL(self->observers, link_up, peer);
	t->report(self, &connect);
}

static void link_down(struct replication *self, struct reader *r)
{
	char why[FAULT_TEXT_MAX];
	uint32_t id = read_u32(r);
	struct net_link *l;
	read_text(r, why, sizeof why);
	l = id ? net_links_find(&self->transport->links, id) : NULL;
	if (!reader_done(r) || !l)
		return;
	log_line(LOG_TRACE, "connection %u closed (%s)", id, why);
	net_link_end(l);
	report_link(self, id, GOSSIP_ON_DISCONNECT);
}

static void dial_tried(struct replication *self, struct reader *r)
{
	const uint32_t id = read_u32(r);
	const enum why why = read_u8(r);
	if (reader_done(r) && (unsigned)why < WHY_COUNT)
		dials_tried(&self->transport->dials, id, why);
	else
		log_line(LOG_BUG, "tracd-net: invalid report of a connection attempt");
}

static void link_message(struct replication *self, struct reader *r)
{
	uint32_t id = read_u32(r);
	struct gossip_box box;
	struct fault f = { 0 };
	if (r->failed || !id || !net_links_find(&self->transport->links, id))
		return;
	if (gossip_unpack(&box, (struct span){ r->data, r->left }, &f) < 0) {
		log_line(LOG_BUG, "tracd-net: %s", f.text);
		return;
	}
	self->transport->report(self, &(struct gossip_event){ GOSSIP_ON_MESSAGE, .connection = id,
							      .message = &box.msg });
	gossip_box_clear(&box);
}

static void join_message(struct replication *self, struct reader *r)
{
	const uint32_t id = read_u32(r);
	const uint8_t *key = read_bytes(r, LINK_KEY_SIZE);
	if (!r->failed && r->left <= IPC_JOIN_BYTES_MAX)
		OBSERVERS_CALL(self->observers, join_request, id, key,
			       (struct span){ r->data, r->left });
}

static void note(struct replication *self, struct reader *r)
{
	enum log_level level = read_u8(r);
	char text[FAULT_TEXT_MAX];
	struct fault f;
	read_text(r, text, sizeof text);
	if (!reader_done(r) || level > LOG_TRACE)
		return;
	fault_copy(&f, FAULT_PROTOCOL, text);
	if (level == LOG_ALERT)
		alert_passing_incident(self->runtime, &f);
	else
		log_line(level, "net: %s", text);
}

static void deaf(struct replication *self, struct reader *r)
{
	char text[FAULT_TEXT_MAX], parts[FAULT_PARTS_MAX];
	struct fault f;
	read_text(r, text, sizeof text);
	read_text(r, parts, sizeof parts);
	fault_take(&f, FAULT_BUSY, text, parts);
	alert_raise(self->runtime, TOPIC_LISTEN, &f);
}

static void on_message(void *ctx, struct span bytes)
{
	struct replication *self = ctx;
	struct transport *t = self->transport;
	struct reader r;
	uint8_t type;
	reader_init(&r, bytes.data, bytes.size);
	type = read_u8(&r);
	switch (type) {
	case IPC_NET_READY:
		read_text(&r, t->listens, sizeof t->listens);
		if (!t->listens[0])
			break;
		log_line(LOG_NOTE, "listening on %s", t->listens);
		alert_clear(self->runtime, TOPIC_LISTEN);
		break;
	case IPC_NET_DEAF:
		deaf(self, &r);
		break;
	case IPC_NET_UP:
		link_up(self, &r);
		break;
	case IPC_NET_DOWN:
		link_down(self, &r);
		break;
	case IPC_NET_MESSAGE:
		link_message(self, &r);
		break;
	case IPC_NET_BUSY:
		report_link(self, read_u32(&r), GOSSIP_ON_TRAFFIC);
		break;
	case IPC_NET_BLOCKED:
		report_link(self, read_u32(&r), GOSSIP_ON_BLOCKAGE);
		break;
	case IPC_NET_JOIN:
		join_message(self, &r);
		break;
	case IPC_NET_NOTE:
		note(self, &r);
		break;
	case IPC_NET_TRIED:
		dial_tried(self, &r);
		break;
	default:
		log_line(LOG_BUG, "tracd-net: message of unknown type %u", type);
	}
}

static void on_ended(void *ctx, const char *why)
{
	struct replication *self = ctx;
	struct transport *t = self->transport;
	(void)why;
	t->dials.count = 0;
	for (unsigned i = 0; i < LINKS_MAX; i++) {
		uint32_t id = t->links.item[i].id;

		if (!id)
			continue;
		net_link_end(&t->links.item[i]);
		report_link(self, id, GOSSIP_ON_DISCONNECT);
	}
}

/* --- interface for the rest of tracd --- */

int transport_create(struct replication *self, const uint8_t secret[32], transport_observer *report,
		     struct fault *f)
{
	static const struct child_calls calls = { on_started, on_message, on_ended };
	struct transport *t = calloc(1, sizeof *t);
	self->transport = t;
	t->report = report;
	buffer_init(&t->out, IPC_BYTES_MAX);
	buffer_init(&t->invited, IPC_BYTES_MAX);
	t->secret = secret_copy(secret, LINK_KEY_SIZE);
	if (!t->secret || secret_link_public(secret, t->public) < 0)
		return fault_set(f, FAULT_CONFIG, "keys/link.key does not contain a usable key");
	child_init(&t->child, self->runtime, SPAWN_NET, "tracd-net", &calls, self);
	return 0;
}

int transport_rekey(struct replication *self, const uint8_t secret[32], struct fault *f)
{
	struct transport *t = self->transport;
	uint8_t *fresh;
	if (!memcmp(t->secret, secret, LINK_KEY_SIZE))
		return 0;
	fresh = secret_copy(secret, LINK_KEY_SIZE);

	if (!fresh || secret_link_public(secret, t->public) < 0) {
		secret_free(fresh);
		return fault_set(f, FAULT_CONFIG, "keys/link.key does not contain a usable key");
	}
	secret_free(t->secret);
	t->secret = fresh;
	child_restart(&t->child, "it has a new key");
	return 0;
}

void transport_reload(struct replication *self)
{
	struct transport *t = self->transport;
	if (!strcmp(t->listen_setting, self->settings->listen))
		return;
	t->listens[0] = '\0';
	alert_clear(self->runtime, TOPIC_LISTEN);
	child_restart(&t->child, "the setting listen has changed");
}

int replication_spawn_network(struct replication *self, struct fault *f)
{
	return child_start(&self->transport->child, f);
}

void transport_destroy(struct replication *self)
{
	struct transport *t = self->transport;
	if (!t)
		return;
	child_destroy(&t->child);
	buffer_clear(&t->out);
	buffer_clear(&t->invited);
	fallback_keys_clear(self);
	secret_free(t->secret);
	free(t);
	self->transport = NULL;
}

int replication_link_key(const struct replication *self, uint8_t key[LINK_KEY_SIZE],
			 struct fault *f)
{
	if (!self->transport)
		return fault_set(f, FAULT_BUG,
				 "internal error: this node's link key (the key that "
				 "secures its connections) was needed before it was "
				 "loaded");
	memcpy(key, self->transport->public, LINK_KEY_SIZE);
	return 0;
}

int relay_decrypt(const struct replication *self, struct span sealed, uint8_t *out)
{
	if (seal_open(self->transport->public, self->transport->secret, sealed, out) == 0)
		return 0;
	return fallback_keys_decrypt(self, sealed, out);
}

const char *replication_listen_address(const struct replication *self)
{
	return self->transport->listens;
}

unsigned replication_count_restarts(const struct replication *self)
{
	return self->transport->child.restarts;
}

static void cut(struct replication *self, uint32_t id)
{
	struct transport *t = self->transport;
	struct net_link *l = net_links_find(&t->links, id);
	struct buffer *b = transport_begin(t, IPC_NET_DROP);
	write_u32(b, id);
	child_send(&t->child, b);
	if (!l)
		return;
	net_link_end(l);
	report_link(self, id, GOSSIP_ON_DISCONNECT);
}

void replication_send(struct replication *self, uint32_t link, const struct gossip *g)
{
	struct transport *t = self->transport;
	struct buffer *b = transport_begin(t, IPC_NET_SEND);
	struct fault f = { 0 };
	if (!net_links_find(&t->links, link))
		return;
	write_u32(b, link);
	if (gossip_pack(g, b, &f) < 0)
		log_line(LOG_BUG, "%s: %s", gossip_name(g->type), f.text);
	else if (child_send(&t->child, b) < 0)
		cut(self, link);
}

void transport_drop(struct replication *self, uint32_t link, const struct fault *why)
{
	struct gossip g = { .type = GOSSIP_BYE };
	struct transport *t = self->transport;
	const struct net_link *l = net_links_find(&t->links, link);
	/* Anybody can connect while this node accepts any key, and must not fill the log. Nor must
	 * a stolen computer. */
	const bool is_stranger = l && !l->dial
				 && (l->has_replaced_key
				     || !registry_by_link_key(self->registry, l->key));
	log_line(is_stranger ? LOG_TRACE : LOG_NOTE, "connection %u (%s) dropped: %s", link,
		 replication_link_address(self, link), why->text);
	g.bye.code = why->code;
	reason_encode(why, g.bye.text);
	if (l)
		replication_send(self, link, &g);
	cut(self, link);
}

struct dials *replication_dials(const struct replication *self)
{
	return &self->transport->dials;
}

bool transport_is_linked(const struct replication *self, const uint8_t key[LINK_KEY_SIZE])
{
	const struct member *m = registry_by_link_key(self->registry, key);
	return net_links_heard_ms(&self->transport->links, key, m) == NET_LINK_UP;
}

int64_t replication_last_connected_ms(const struct replication *self,
				      const uint8_t key[LINK_KEY_SIZE])
{
	const struct member *m = registry_by_link_key(self->registry, key);
	const int64_t last_ms = net_links_heard_ms(&self->transport->links, key, m);
	return last_ms == NET_LINK_UP ? clock_wall_ms() : last_ms;
}

const char *replication_link_address(const struct replication *self, uint32_t link)
{
	const struct net_link *l = link ? net_links_find(&self->transport->links, link) : NULL;
	const struct dial *d = l && l->dial ? dials_find(&self->transport->dials, l->dial) : NULL;
	return d ? d->address : "";
}
