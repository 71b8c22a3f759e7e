/* Links that behave like TCP: messages arrive in order and are lost only if the link breaks,
 * which loses all that are on their way. They are encoded as protobuf. */
#include "tests/sim/world.h"

#include <stdlib.h>
#include <string.h>

#include "proto/wire/reason.h"

#define REDIAL_MS 1000

/* The link number at one side of a connection; side 0 dialled, side 1 accepted. */
static uint32_t link_of(uint64_t conn, unsigned side)
{
	return (uint32_t)(2 * conn + side + 1);
}

static struct conn *conn_of(const struct world *w, uint32_t link, unsigned *side)
{
	*side = (link - 1) % 2;
	return &w->conn[(link - 1) / 2];
}

unsigned net_other(const struct world *w, uint32_t link)
{
	unsigned side;
	const struct conn *c = conn_of(w, link, &side);

	return c->node[1 - side];
}

static int64_t delay(struct world *w)
{
	return w->delay_min + (int64_t)rng_below(&w->rng,
						 (uint64_t)(w->delay_max - w->delay_min + 1));
}

/* Time of arrival at that side: never before that of an earlier message. */
static int64_t arrival(struct world *w, struct conn *c, unsigned side)
{
	const int64_t at = w->now + delay(w);

	c->last[side] = at > c->last[side] ? at : c->last[side];
	return c->last[side];
}

/* --- dialling --- */

static void link_up(struct world *w, struct sim_event *e)
{
	const unsigned side = e->b;
	const struct conn *c = &w->conn[e->c];
	struct node *n = &w->node[c->node[side]];
	struct gossip_event ev = { .type = GOSSIP_ON_CONNECT, .now_ms = w->now };

	if (!c->open || !n->up)
		return;
	ev.connection = link_of(e->c, side);
	ev.peer.is_inbound = side == 1;
	memcpy(ev.peer.key, w->node[c->node[1 - side]].link_key, LINK_KEY_SIZE);
	world_say(w, n, "link %s %s", side ? "from" : "to", w->node[c->node[1 - side]].name);
	node_step(n, &ev);
}

static bool is_linked(const struct world *w, unsigned from, unsigned to)
{
	for (uint64_t i = w->conn_count; i-- > 0;) {
		const struct conn *c = &w->conn[i];

		if (c->open && c->node[0] == from && c->node[1] == to)
			return true;
	}
	return false;
}

static void connect(struct world *w, unsigned from, unsigned to)
{
	const uint64_t i = w->conn_count++;

	w->conn = ram_grow(w->conn, i, &w->conn_room, sizeof *w->conn);
	w->conn[i] = (struct conn){ .open = true, .node = { from, to } };
	for (unsigned side = 0; side < 2; side++)
		world_at(w, arrival(w, &w->conn[i], side), link_up, 0, side, i,
			 (struct span){ NULL, 0 });
}

static bool still_dials(const struct node *n, unsigned to)
{
	const struct member *m[DIALS_MAX];
	const unsigned count = gossip_list_dials(n->core, m, DIALS_MAX);

	for (unsigned i = 0; i < n->dial_count; i++) {
		if (n->dial[i] == to)
			return true;
	}
	for (unsigned i = 0; i < count; i++) {
		if (world_log(n->world, &m[i]->log) == to + 1)
			return true;
	}
	return false;
}

static void dial(struct world *w, struct sim_event *e)
{
	const struct node *from = &w->node[e->a], *to = &w->node[e->b];

	w->dialling[from->id * w->count + to->id] = 0;
	if (!from->up || !still_dials(from, to->id) || is_linked(w, from->id, to->id))
		return;
	if (to->up && from->group == to->group && node_admits(to, from->id))
		connect(w, from->id, to->id);
	else
		net_dial(w, from->id, to->id, REDIAL_MS);
}

void net_dial(struct world *w, unsigned from, unsigned to, int64_t in_ms)
{
	uint8_t *due = &w->dialling[from * w->count + to];

	if (*due)
		return;
	*due = 1;
	world_at(w, w->now + in_ms, dial, from, to, 0, (struct span){ NULL, 0 });
}

void net_dial_all(struct world *w, unsigned from)
{
	const struct node *n = &w->node[from];

	for (unsigned i = 0; i < n->dial_count; i++)
		net_dial(w, from, n->dial[i], 0);
}

void net_undial(struct world *w, unsigned from)
{
	for (uint64_t i = 0; i < w->conn_count; i++) {
		if (w->conn[i].open && w->conn[i].node[0] == from &&
		    !still_dials(&w->node[from], w->conn[i].node[1]))
			net_break(w, i);
	}
}

/* --- messages --- */

static void deliver(struct world *w, struct sim_event *e)
{
	unsigned side;
	const struct conn *c = conn_of(w, e->a, &side);
	struct node *n = &w->node[c->node[side]];
	struct gossip_event ev = { .type = GOSSIP_ON_MESSAGE,
				   .now_ms = w->now,
				   .connection = e->a };
	struct gossip_box box;
	struct fault f;

	if (!c->open || !n->up)
		return;
	if (gossip_unpack(&box, e->bytes, &f)) {
		world_fail(w, n, "cannot decode: %.100s", f.text);
		return;
	}
	ev.message = &box.msg;
	node_step(n, &ev);
	gossip_box_clear(&box);
}

static void report_busy(struct world *w, struct sim_event *e)
{
	unsigned side;
	const struct conn *c = conn_of(w, e->a, &side);
	struct node *n = &w->node[c->node[side]];
	const struct gossip_event ev = { .type = GOSSIP_ON_TRAFFIC,
					 .now_ms = w->now,
					 .connection = e->a };

	if (c->open && !c->hung && n->up)
		node_step(n, &ev);
}

/* Queues a message on the sender's line. Until it has left, both ends see bytes move, as
 * daemon/net/watch.c reports it. */
static void occupy_line(struct world *w, struct conn *c, uint32_t to, unsigned side, size_t size)
{
	struct node *n = &w->node[c->node[1 - side]];

	n->sent_bytes += size;
	if (!n->kbit)
		return;
	if (n->line_free_ms < w->now)
		n->line_free_ms = w->now;
	n->line_free_ms += (int64_t)(size * 8 / n->kbit);
	for (int64_t at = (c->last[side] > w->now ? c->last[side] : w->now) + 1000;
	     at < n->line_free_ms; at += 1000) {
		for (unsigned end = 0; end < 2; end++)
			world_at(w, at, report_busy, link_of((to - 1) / 2, end), 0, 0,
				 (struct span){ NULL, 0 });
	}
	if (c->last[side] < n->line_free_ms + w->delay_min)
		c->last[side] = n->line_free_ms + w->delay_min;
}

static void post(struct world *w, struct conn *c, uint32_t to, unsigned side,
		 const struct buffer *b)
{
	uint8_t *copy = malloc(b->used + 1);

	if (!copy)
		abort();
	memcpy(copy, b->data, b->used);
	w->messages++;
	occupy_line(w, c, to, side, b->used);
	world_at(w, arrival(w, c, side), deliver, to, 0, 0, (struct span){ copy, b->used });
}

void net_send(struct node *n, uint32_t link, const struct gossip *g)
{
	struct world *w = n->world;
	struct gossip bent = *g;
	struct buffer b, room;
	unsigned side;
	struct conn *c = conn_of(w, link, &side);
	struct fault f;

	if (!c->open || c->hung)
		return;
	buffer_init(&b, GOSSIP_BYTES_MAX);
	buffer_init(&room, GOSSIP_BYTES_MAX);
	if (!n->lies || liar_bend(n, &bent, &room)) {
		if (gossip_pack(&bent, &b, &f))
			world_fail(w, n, "cannot encode: %.100s", f.text);
		else
			post(w, c, link_of((link - 1) / 2, 1 - side), 1 - side, &b);
		if (w->double_in && b.used > 0 && rng_below(&w->rng, w->double_in) == 0)
			post(w, c, link_of((link - 1) / 2, 1 - side), 1 - side, &b);
	}
	buffer_clear(&room);
	buffer_clear(&b);
}

/* --- disconnection --- */

static void link_down(struct world *w, struct sim_event *e)
{
	unsigned side;
	const struct conn *c = conn_of(w, e->a, &side);
	struct node *n = &w->node[c->node[side]];
	const struct gossip_event ev = { .type = GOSSIP_ON_DISCONNECT,
					 .now_ms = w->now,
					 .connection = e->a };

	if (n->up) {
		world_say(w, n, "link with %s is down", w->node[c->node[1 - side]].name);
		node_step(n, &ev);
	}
	if (side == 0)
		net_dial(w, n->id, c->node[1], REDIAL_MS);
}

/* Closes the connection after the goodbye was received. */
static void hang_up(struct world *w, struct sim_event *e)
{
	unsigned side;
	struct conn *c = conn_of(w, e->a, &side);

	if (!c->open)
		return;
	c->open = false;
	link_down(w, e);
	if (side == 1)   /* the dialling side has closed, so it dials again */
		net_dial(w, c->node[0], c->node[1], REDIAL_MS);
}

void net_drop(struct node *n, uint32_t link, const struct fault *f)
{
	struct gossip g = { .type = GOSSIP_BYE };
	unsigned side;
	struct conn *c = conn_of(n->world, link, &side);

	g.bye.code = f->code;
	reason_encode(f, g.bye.text);
	net_send(n, link, &g);
	world_at(n->world, arrival(n->world, c, 1 - side), hang_up,
		 link_of((link - 1) / 2, 1 - side), 0, 0, (struct span){ NULL, 0 });
}

void net_break(struct world *w, uint64_t conn)
{
	struct conn *c = &w->conn[conn];

	if (!c->open)
		return;
	c->open = false;
	for (unsigned side = 0; side < 2; side++)
		world_at(w, w->now + delay(w), link_down, link_of(conn, side), 0, 0,
			 (struct span){ NULL, 0 });
}

void net_hang(struct world *w, uint64_t conn)
{
	w->conn[conn].hung = true;
}

void net_down(struct world *w, unsigned id)
{
	for (uint64_t i = 0; i < w->conn_count; i++) {
		if (w->conn[i].node[0] == id || w->conn[i].node[1] == id)
			net_break(w, i);
	}
}

void net_partition(struct world *w)
{
	for (uint64_t i = 0; i < w->conn_count; i++) {
		const struct conn *c = &w->conn[i];

		if (w->node[c->node[0]].group != w->node[c->node[1]].group)
			net_break(w, i);
	}
}
