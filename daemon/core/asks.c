/* Questions of nodes to hubs, and the answers. Here it is decided who may ask whom; what is asked
 * and answered is for the performer. */
#include "daemon/core/asks.h"

#include <string.h>

#include "daemon/core/state.h"

static bool is_due(const struct core *c, const struct link *l, const struct gossip *g)
{
	const struct member *peer = core_member(c, l);
	if (!peer || !member_may_link(peer))
		return false;
	return core_is_hub(g->type == GOSSIP_ASK ? registry_by_name(c->registry, c->member) : peer);
}

/* A further piece of an answer costs as little as a frame. */
static bool is_within_rate(const struct core *c, struct link *l, const struct gossip *g)
{
	if (g->type == GOSSIP_ANSWER ? g->answer.offset > 0 : g->ask.offset > 0)
		return link_take(&l->serves_left, &l->serves_ms, c->now_ms, SERVES_RATE,
				 SERVES_RATE);
	return link_take(&l->asks_left, &l->asks_ms, c->now_ms, ASKS_RATE, ASKS_RATE);
}

void asks_take(struct core *c, struct link *l, const struct gossip *g)
{
	struct core_effect *x;
	if (!is_due(c, l, g) || !is_within_rate(c, l, g)) {
		c->ignored++;
		return;
	}
	x = core_effect(c, FX_ASKED, l->id);
	if (x)
		x->message = g;
}

static bool is_asked(const struct core *c, const struct link *l)
{
	return !l->gone && l->greeted && instance_level(l->instance) > 0 &&
	       core_is_hub(core_member(c, l));
}

/* True if a link before that one is to the same hub. */
static bool is_again(const struct core *c, unsigned i)
{
	for (unsigned k = 0; k < i; k++) {
		const struct link *l = c->links.item[k];

		if (is_asked(c, l) && memcmp(l->key, c->links.item[i]->key, LINK_KEY_SIZE) == 0)
			return true;
	}
	return false;
}

int64_t core_heard_ms(const struct core *c, uint32_t link)
{
	const struct link *l = links_find(&c->links, link);
	return l ? l->heard_ms : -1;
}

unsigned core_hubs(const struct core *c, uint32_t *link, unsigned room)
{
	unsigned count = 0;
	for (unsigned i = 0; i < c->links.count && count < room; i++) {
		if (is_asked(c, c->links.item[i]) && !is_again(c, i))
			link[count++] = c->links.item[i]->id;
	}
	return count;
}
