/*
 * Connects many workshops to one hub. Each has its own key, and answers like a node without news.
 * The program prints "linked" once all are connected, and runs until it is terminated.
 *
 *	crowd ADDRESS HUB_KEY NETWORK FOLDER    FOLDER has a home for each member, with its name
 */
#include <czmq.h>
#include <dirent.h>
#include <sodium.h>

#include "proto/wire/gossip.h"
#include "store/files/keyfile.h"
#include "tests/bench/measure.h"

#define KEY 32
#define SCOPE_ALL 3
#define GUESTS_MAX 5000

struct crowd;

struct guest {
	struct crowd *crowd;
	zsock_t *socket;
	char name[MEMBER_NAME_MAX + 1];
	bool greeted;
};

struct crowd {
	const char *network;
	struct guest *guest;
	unsigned count, greeted;
	zpoller_t *poller; /* of all sockets */
};

static void send_to(struct guest *g, const struct gossip *message)
{
	struct buffer b;
	struct fault f;

	buffer_init(&b, GOSSIP_BYTES_MAX);
	if (gossip_pack(message, &b, &f) < 0)
		die("%s", f.text);
	zmq_send(zsock_resolve(g->socket), b.data, b.used, ZMQ_DONTWAIT);
	buffer_clear(&b);
}

/* The digest of the hub says that both know the same, so nothing else is exchanged. */
static void greet(struct guest *g, const uint8_t digest[32])
{
	struct gossip m = { .type = GOSSIP_GREETING };

	m.greeting.version = GOSSIP_VERSION;
	m.greeting.instance = instance_of(0, false);
	m.greeting.scope = SCOPE_ALL;
	snprintf(m.greeting.network, sizeof m.greeting.network, "%s", g->crowd->network);
	memcpy(m.greeting.member, g->name, sizeof g->name);
	memcpy(m.greeting.digest, digest, 32);
	send_to(g, &m);
}

static void take_greeting(struct guest *g, const struct gossip *m)
{
	struct crowd *c = g->crowd;

	if (g->greeted)
		return;
	g->greeted = true;
	greet(g, m->greeting.digest);
	if (++c->greeted == c->count)
		puts("linked");
}

static void take(struct guest *g, zframe_t *frame)
{
	const struct span bytes = { zframe_data(frame), zframe_size(frame) };
	struct gossip_box box;
	struct fault f;

	if (gossip_unpack(&box, bytes, &f) < 0)
		die("%s", f.text);
	if (box.msg.type == GOSSIP_GREETING) {
		take_greeting(g, &box.msg);
	} else if (box.msg.type == GOSSIP_PING) {
		box.msg.type = GOSSIP_PONG;
		send_to(g, &box.msg);
	}
	gossip_box_clear(&box);
}

/* Takes what has arrived for a guest. false: nothing had. */
static bool listen_to(struct guest *g)
{
	zframe_t *frame;
	bool any = false;

	while ((frame = zframe_recv_nowait(g->socket))) {
		take(g, frame);
		zframe_destroy(&frame);
		any = true;
	}
	return any;
}

/* Reads all sockets before each wait, because a wait takes time in proportion to their number. */
static void listen_to_all(struct crowd *c)
{
	for (;;) {
		bool any = false;
		for (unsigned i = 0; i < c->count; i++)
			any = listen_to(&c->guest[i]) || any;
		if (!any)
			zpoller_wait(c->poller, 100);
	}
}

/* --- linking --- */

static void join(struct guest *g, const char *address, const uint8_t hub[KEY], const char *folder)
{
	uint8_t secret[KEY], public[KEY];
	char path[4096];
	struct fault f;

	snprintf(path, sizeof path, "%s/%s/keys/link.key", folder, g->name);
	if (keyfile_read(path, secret, &f) < 0)
		die("%s", f.text);
	crypto_scalarmult_base(public, secret);
	g->socket = zsock_new(ZMQ_DEALER);
	zsock_set_curve_secretkey_bin(g->socket, secret);
	zsock_set_curve_publickey_bin(g->socket, public);
	zsock_set_curve_serverkey_bin(g->socket, hub);
	if (zsock_connect(g->socket, "%s", address) < 0)
		die("the address of the hub is wrong");
	greet(g, (const uint8_t[32]){ 0 });
	zpoller_add(g->crowd->poller, g->socket);
}

static void find_guests(struct crowd *c, const char *folder)
{
	DIR *all = opendir(folder);
	struct dirent *e;

	c->guest = calloc(GUESTS_MAX, sizeof *c->guest);
	while (c->guest && all && c->count < GUESTS_MAX && (e = readdir(all))) {
		struct guest *g = &c->guest[c->count];
		if (strlen(e->d_name) > MEMBER_NAME_MAX || strchr(e->d_name, '.'))
			continue;
		g->crowd = c;
		snprintf(g->name, sizeof g->name, "%.*s", MEMBER_NAME_MAX, e->d_name);
		c->count++;
	}
	if (all)
		closedir(all);
	if (!c->count)
		die("nobody is in that folder");
}

int main(int argc, char **argv)
{
	struct crowd c = { .count = 0 };
	uint8_t hub[KEY];

	if (argc != 5 || hex_read(hub, KEY, argv[2]) < 0 || sodium_init() < 0)
		die("usage: crowd ADDRESS HUB_KEY NETWORK FOLDER");
	setvbuf(stdout, NULL, _IOLBF, 0);
	zsys_handler_set(NULL);
	zsys_set_max_sockets(0); /* as many as the system allows */
	c.poller = zpoller_new(NULL);
	c.network = argv[3];
	find_guests(&c, argv[4]);
	for (unsigned i = 0; i < c.count; i++)
		join(&c.guest[i], argv[1], hub, argv[4]);
	listen_to_all(&c);
	return 0;
}
