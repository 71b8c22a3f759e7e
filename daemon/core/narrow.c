/*
 * Lines that lose large packets. A link can greet on such a line, since its first messages are
 * small. Then nothing more arrives, because TCP delivers in order and repeats the lost packet for
 * ever. An outage causes the same silence, so a link counts only if tracd-net has found that small
 * packets still pass (EV_LINK_BLOCKED). Two such links in a row indicate the line.
 */
#include <string.h>

#include "daemon/core/state.h"

#define LINKS_JUDGED 2

static struct narrow *narrow_find(struct core *c, const uint8_t key[LINK_KEY_SIZE])
{
	for (unsigned i = 0; i < NARROW_MAX; i++) {
		if (c->narrow[i].stuck && memcmp(c->narrow[i].key, key, LINK_KEY_SIZE) == 0)
			return &c->narrow[i];
	}
	return NULL;
}

bool narrow_is_stuck(const struct link *l)
{
	return l->greeted && l->heard_ms < l->since_ms + PING_MS;
}

void narrow_take_pong(struct core *c, const struct link *l)
{
	struct narrow *n = narrow_find(c, l->key);
	if (!n || narrow_is_stuck(l))
		return;
	if (n->stuck >= LINKS_JUDGED)
		core_alert_clear(c, topic_of(TOPIC_LINE, core_name(c, l)));
	n->stuck = 0;
}

static struct narrow *narrow_add(struct core *c, const struct link *l)
{
	struct narrow *n = narrow_find(c, l->key);
	if (!n) {
		n = &c->narrow[c->narrow_next++ % NARROW_MAX];
		memcpy(n->key, l->key, LINK_KEY_SIZE);
		n->stuck = 0;
	}
	return n;
}

bool narrow_take_bye(struct core *c, const struct link *l, const struct fault *f)
{
	if (f->code != FAULT_LIMIT || !l->greeted || !strstr(f->text, "(an MTU problem)"))
		return false;
	struct narrow *n = narrow_add(c, l);
	/* The peer controls the text, so it may raise only one alert until that is cleared. */
	if (n->stuck < LINKS_JUDGED)
		core_alert(c, l->id, topic_of(TOPIC_LINE, core_name(c, l)), f);
	n->stuck = LINKS_JUDGED;
	return true;
}

bool narrow_judge(struct core *c, const struct link *l, struct fault *f)
{
	if (l->blocked_ms <= l->heard_ms || ++narrow_add(c, l)->stuck < LINKS_JUDGED)
		return false;
	fault_set(f, FAULT_LIMIT, "connection to %s: packets over 1,400 bytes seem to be lost "
		  "between %s and %s (an MTU problem). On both machines, run sysctl -w "
		  "net.ipv4.tcp_mtu_probing=1, or set a smaller MTU",
		  core_name(c, l), c->member, core_name(c, l));
	core_alert(c, l->id, topic_of(TOPIC_LINE, core_name(c, l)), f);
	return true;
}
