/*
 * The connection of tracd to tracd-net. tracd-net talks to strangers and may be compromised, so its
 * messages are checked again.
 */
#include "daemon/process/transport.h"

#include <stdlib.h>
#include <string.h>

#include "daemon/core/heard.h"
#include "daemon/hooks.h"
#include "daemon/host/clock.h"
#include "daemon/host/log.h"
#include "daemon/process/child.h"
#include "daemon/process/ipc.h"
#include "daemon/process/net_links.h"
#include "daemon/process/seal.h"
#include "proto/note/secret.h"
#include "proto/wire/unpack.h"

struct transport {
	struct child child;
	struct buffer out;               /* buffer for outgoing messages */
	struct buffer invited;           /* the last IPC_NET_INVITED; empty: none */
	uint8_t *secret;                 /* locked memory */
	uint8_t public[LINK_KEY_SIZE];
	char listens[ADDRESS_MAX + 1];
	struct dials dials;
	struct net_links links;
};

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

static void send_open(struct node *n)
{
	struct buffer *b = transport_begin(n->transport, IPC_NET_OPEN);
	write_u8(b, core_is_open(n->core));
	child_send(&n->transport->child, b);
}

static void send_allowed(struct node *n)
{
	struct transport *t = n->transport;
	struct buffer *b = transport_begin(t, IPC_NET_ALLOW);
	size_t at = b->used;
	uint32_t count = 0;
	write_u32(b, 0);
	for (unsigned i = 0; i < registry_count(n->registry); i++) {
		const struct member *m = registry_member(n->registry, i);

		if (!core_may_link(n->core, m) || is_own_key(t, m->link_key))
			continue;
		/* A member that has not learned of its own key change yet uses the previous key. */
		if (member_had_link_key(m) && !is_own_key(t, m->last_link_key)) {
			write_bytes(b, m->last_link_key, LINK_KEY_SIZE);
			count++;
		}
		write_bytes(b, m->link_key, LINK_KEY_SIZE);
		count++;
	}
	for (unsigned i = 0; i < n->settings.peer_count && core_knows_nobody(n->core); i++) {
		write_bytes(b, n->settings.peer[i].key, LINK_KEY_SIZE);
		count++;
	}
	if (!b->failed)
		put_u32(b->data + at, count);
	child_send(&t->child, b);
}

void transport_dial(struct node *n, uint32_t id, const char *address,
		    const uint8_t key[LINK_KEY_SIZE])
{
	struct buffer *b = transport_begin(n->transport, IPC_NET_DIAL);
	write_u32(b, id);
	write_text(b, address);
	write_bytes(b, key, LINK_KEY_SIZE);
	child_send(&n->transport->child, b);
}

void transport_undial(struct node *n, uint32_t id)
{
	struct buffer *b = transport_begin(n->transport, IPC_NET_UNDIAL);
	write_u32(b, id);
	child_send(&n->transport->child, b);
}

void transport_update(struct node *n)
{
	send_open(n);
	send_allowed(n);
	dials_update(n, &n->transport->dials);
}

void transport_set_invited(struct node *n, struct span keys)
{
	struct transport *t = n->transport;
	if (keys.size == 0 && t->invited.used == 0)
		return;
	buffer_reset(&t->invited);
	write_u8(&t->invited, IPC_NET_INVITED);
	write_bytes(&t->invited, keys.data, keys.size);
	child_send(&t->child, &t->invited);
}

void transport_answer_invited(struct node *n, uint32_t link, const Trac__JoinReply *reply)
{
	struct buffer *b = transport_begin(n->transport, IPC_NET_SEND);
	write_u32(b, link);
	pack(reply, b);
	child_send(&n->transport->child, b);
}

static void on_started(struct node *n)
{
	struct transport *t = n->transport;
	struct buffer *b = transport_begin(t, IPC_NET_CONFIG);
	/* before it listens, or it would refuse a valid invitation as unknown */
	if (t->invited.used > 0)
		child_send(&t->child, &t->invited);
	write_bytes(b, t->secret, LINK_KEY_SIZE);
	write_bytes(b, t->public, LINK_KEY_SIZE);
	write_text(b, n->settings.listen);
	child_send(&t->child, b);
	secret_wipe(b->data, b->used);
	t->dials.count = 0;
	transport_update(n);
}

/* --- messages from tracd-net --- */

static void link_up(struct node *n, struct reader *r)
{
	struct transport *t = n->transport;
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

		fault_set(&f, FAULT_LIMIT, "the limit of %u connections is reached. Try again "
			  "later", LINKS_MAX);
		transport_drop(n, id, &f);
		return;
	}
	*l = (struct net_link){ .id = id, .dial = inbound ? 0 : dial };
	memcpy(l->key, key, LINK_KEY_SIZE);
	if (l->dial)
		dials_linked(&t->dials, l->dial);
	n->hooks->link_up(n, id, key, inbound);
}

static void link_down(struct node *n, struct reader *r)
{
	char why[FAULT_TEXT_MAX];
	uint32_t id = read_u32(r);
	struct net_link *l;
	read_text(r, why, sizeof why);
	l = id ? net_links_find(&n->transport->links, id) : NULL;
	if (!reader_done(r) || !l)
		return;
	log_line(LOG_TRACE, "connection %u closed (%s)", id, why);
	net_link_end(l);
	n->hooks->link_down(n, id);
}

static void dial_tried(struct node *n, struct reader *r)
{
	const uint32_t id = read_u32(r);
	const enum why why = read_u8(r);
	if (reader_done(r) && (unsigned)why < WHY_COUNT)
		dials_tried(&n->transport->dials, id, why);
	else
		log_line(LOG_BUG, "tracd-net: invalid report of a connection attempt");
}

static void link_message(struct node *n, struct reader *r)
{
	uint32_t id = read_u32(r);
	struct gossip_box box;
	struct fault f = { 0 };
	if (r->failed || !id || !net_links_find(&n->transport->links, id))
		return;
	if (gossip_unpack(&box, (struct span){ r->data, r->left }, &f) < 0) {
		log_line(LOG_BUG, "tracd-net: %s", f.text);
		return;
	}
	n->hooks->message(n, id, &box.msg);
	gossip_box_clear(&box);
}

static void join_message(struct node *n, struct reader *r)
{
	const uint32_t id = read_u32(r);
	const uint8_t *key = read_bytes(r, LINK_KEY_SIZE);
	if (!r->failed && r->left <= IPC_JOIN_BYTES_MAX)
		n->hooks->invited(n, id, key, (struct span){ r->data, r->left });
}

static void note(struct node *n, struct reader *r)
{
	enum log_level level = read_u8(r);
	char text[FAULT_TEXT_MAX];
	struct fault f;
	read_text(r, text, sizeof text);
	if (!reader_done(r) || level > LOG_TRACE)
		return;
	fault_copy(&f, FAULT_PROTOCOL, text);
	if (level == LOG_ALERT)
		node_tell(n, &f);
	else
		log_line(level, "net: %s", text);
}

static void deaf(struct node *n, struct reader *r)
{
	char text[FAULT_TEXT_MAX], parts[FAULT_PARTS_MAX];
	struct fault f;
	read_text(r, text, sizeof text);
	read_text(r, parts, sizeof parts);
	fault_take(&f, FAULT_BUSY, text, parts);
	node_alert(n, TOPIC_LISTEN, &f);
}

static void on_message(struct node *n, struct span bytes)
{
	struct transport *t = n->transport;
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
		node_alert_clear(n, TOPIC_LISTEN);
		break;
	case IPC_NET_DEAF:
		deaf(n, &r);
		break;
	case IPC_NET_UP:
		link_up(n, &r);
		break;
	case IPC_NET_DOWN:
		link_down(n, &r);
		break;
	case IPC_NET_MESSAGE:
		link_message(n, &r);
		break;
	case IPC_NET_JOIN:
		join_message(n, &r);
		break;
	case IPC_NET_NOTE:
		note(n, &r);
		break;
	case IPC_NET_TRIED:
		dial_tried(n, &r);
		break;
	default:
		log_line(LOG_BUG, "tracd-net: message of unknown type %u", type);
	}
}

static void on_ended(struct node *n, const char *why)
{
	struct transport *t = n->transport;
	(void)why;
	t->dials.count = 0;
	for (unsigned i = 0; i < LINKS_MAX; i++) {
		uint32_t id = t->links.item[i].id;

		if (!id)
			continue;
		net_link_end(&t->links.item[i]);
		n->hooks->link_down(n, id);
	}
}

/* --- interface for the rest of tracd --- */

int transport_create(struct node *n, const uint8_t secret[32], struct fault *f)
{
	static const struct child_calls calls = { on_started, on_message, on_ended };
	struct transport *t = calloc(1, sizeof *t);
	if (!t)
		return fault_set(f, FAULT_FULL, "not enough memory for network connections");
	n->transport = t;
	buffer_init(&t->out, IPC_BYTES_MAX);
	buffer_init(&t->invited, IPC_BYTES_MAX);
	t->secret = secret_copy(secret, LINK_KEY_SIZE);
	if (!t->secret || secret_link_public(secret, t->public) < 0)
		return fault_set(f, FAULT_CONFIG, "keys/link.key does not contain a usable key");
	return child_create(&t->child, n, SPAWN_NET, "tracd-net", &calls, f);
}

int transport_rekey(struct node *n, const uint8_t secret[32], struct fault *f)
{
	struct transport *t = n->transport;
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

int transport_start(struct node *n, struct fault *f)
{
	return child_start(&n->transport->child, f);
}

void transport_destroy(struct node *n)
{
	struct transport *t = n->transport;
	if (!t)
		return;
	child_destroy(&t->child);
	buffer_clear(&t->out);
	buffer_clear(&t->invited);
	secret_free(t->secret);
	free(t);
	n->transport = NULL;
}

int transport_public_key(const struct node *n, uint8_t key[LINK_KEY_SIZE], struct fault *f)
{
	if (!n->transport)
		return fault_set(f, FAULT_BUG, "internal error: this node's link key (the key that "
					       "secures its connections) was needed before it was "
					       "loaded");
	memcpy(key, n->transport->public, LINK_KEY_SIZE);
	return 0;
}

int transport_unseal(const struct node *n, struct span sealed, uint8_t *out)
{
	return seal_open(n->transport->public, n->transport->secret, sealed, out);
}

const char *transport_listens(const struct node *n)
{
	return n->transport->listens;
}

unsigned transport_restarts(const struct node *n)
{
	return n->transport->child.restarts;
}

static void cut(struct node *n, uint32_t id)
{
	struct transport *t = n->transport;
	struct net_link *l = net_links_find(&t->links, id);
	struct buffer *b = transport_begin(t, IPC_NET_DROP);
	write_u32(b, id);
	child_send(&t->child, b);
	if (!l)
		return;
	net_link_end(l);
	n->hooks->link_down(n, id);
}

void transport_send(struct node *n, uint32_t link, const struct gossip *g)
{
	struct transport *t = n->transport;
	struct buffer *b = transport_begin(t, IPC_NET_SEND);
	struct fault f = { 0 };
	if (!net_links_find(&t->links, link))
		return;
	write_u32(b, link);
	if (gossip_pack(g, b, &f) < 0)
		log_line(LOG_BUG, "%s: %s", gossip_name(g->type), f.text);
	else if (child_send(&t->child, b) < 0)
		cut(n, link);
}

void transport_drop(struct node *n, uint32_t link, const struct fault *why)
{
	struct gossip g = { .type = GOSSIP_BYE };
	struct transport *t = n->transport;
	log_line(LOG_NOTE, "connection %u (%s) dropped: %s", link, transport_address(n, link),
		 why->text);
	g.bye.code = why->code;
	heard_text_to_send(why, g.bye.text);
	if (net_links_find(&t->links, link))
		transport_send(n, link, &g);
	cut(n, link);
}

struct dials *transport_dials(const struct node *n)
{
	return &n->transport->dials;
}

bool transport_is_linked(const struct node *n, const uint8_t key[LINK_KEY_SIZE])
{
	const struct member *m = registry_by_link_key(n->registry, key);
	return net_links_heard_ms(&n->transport->links, key, m) == NET_LINK_UP;
}

int64_t transport_heard_ms(const struct node *n, const uint8_t key[LINK_KEY_SIZE])
{
	const struct member *m = registry_by_link_key(n->registry, key);
	const int64_t last_ms = net_links_heard_ms(&n->transport->links, key, m);
	return last_ms == NET_LINK_UP ? clock_wall_ms() : last_ms;
}

const char *transport_address(const struct node *n, uint32_t link)
{
	const struct net_link *l = link ? net_links_find(&n->transport->links, link) : NULL;
	const struct dial *d = l && l->dial ? dials_find(&n->transport->dials, l->dial) : NULL;
	return d ? d->address : "";
}
