/* The addresses to which this node keeps connecting. */
#include "daemon/process/dials.h"

#include <stdio.h>
#include <string.h>

#include "daemon/host/clock.h"
#include "daemon/process/transport.h"
#include "daemon/standing.h"

static bool is_own_key(const struct node *n, const uint8_t *key)
{
	uint8_t own[LINK_KEY_SIZE];
	struct fault f;
	return transport_public_key(n, own, &f) == 0 && !memcmp(key, own, LINK_KEY_SIZE);
}

/* --- choice of addresses --- */

static void want(struct node *n, struct dials *all, const char *address, const uint8_t *key)
{
	struct dial *d;
	for (unsigned i = 0; i < all->count; i++) {
		d = &all->dial[i];
		if (!memcmp(d->key, key, LINK_KEY_SIZE) && !strcmp(d->address, address)) {
			d->wanted = true;
			return;
		}
	}
	if (all->count == DIALS_ROOM)
		return;
	d = &all->dial[all->count++];
	*d = (struct dial){ .id = ++all->last, .wanted = true, .since_ms = clock_wall_ms() };
	snprintf(d->address, sizeof d->address, "%s", address);
	memcpy(d->key, key, LINK_KEY_SIZE);
	if (is_own_key(n, key))
		d->why = WHY_SELF;
	else
		transport_dial(n, d->id, d->address, d->key);
}

/* Dials the address in the settings and the one in the member log. The latter may have a typing
 * error, and without the first one this node would never receive the correction. Who was revoked is
 * forgotten, whatever the settings say. */
static void want_peer(struct node *n, struct dials *all, const struct peer_address *p)
{
	const struct member *m = registry_by_link_key(n->registry, p->key);
	const uint8_t *key = m ? m->link_key : p->key;
	if (m && !member_may_link(m))
		return;
	if (*p->address)
		want(n, all, p->address, key);
	if (m && m->address_count > 0)
		want(n, all, m->address[0], key);
}

static void drop_unwanted(struct node *n, struct dials *all)
{
	unsigned kept = 0;
	for (unsigned i = 0; i < all->count; i++) {
		if (all->dial[i].wanted) {
			all->dial[kept++] = all->dial[i];
			continue;
		}
		transport_undial(n, all->dial[i].id);
	}
	all->count = kept;
}

/* Others dial the address that the member log has. */
static void check_address(struct node *n)
{
	const struct member *m = registry_by_name(n->registry, n->settings.member);
	const char *own = n->settings.address, *known = m && m->address_count ? m->address[0] : "";
	struct fault f;
	bool right = !m || !*own;
	for (size_t i = 0; !right && i < m->address_count; i++)
		right = !strcmp(own, m->address[i]);
	if (right) {
		node_alert_clear(n, TOPIC_ADDRESS);
		return;
	}
	fault_set(&f, FAULT_CONFIG, "tracd.conf gives this node's address as %s, but the member "
		  "log lists %s. If the node has moved, ask the authority to run: trac member move "
		  "%s %s", own,
		  *known ? known : FAULT_WORDS("no address"), m->name, own);
	node_warn(n, TOPIC_ADDRESS, &f);
}

void dials_update(struct node *n, struct dials *all)
{
	const struct member *hub[DIALS_MAX];
	const unsigned hubs = core_dials(n->core, hub, DIALS_MAX);
	for (unsigned i = 0; i < all->count; i++)
		all->dial[i].wanted = false;
	for (unsigned i = 0; i < n->settings.peer_count; i++)
		want_peer(n, all, &n->settings.peer[i]);
	for (unsigned i = 0; i < hubs; i++) {
		if (hub[i]->address_count > 0)
			want(n, all, hub[i]->address[0], hub[i]->link_key);
	}
	drop_unwanted(n, all);
	check_address(n);
}

/* --- state of the dials --- */

struct dial *dials_find(struct dials *all, uint32_t id)
{
	for (unsigned i = 0; i < all->count; i++) {
		if (all->dial[i].id == id)
			return &all->dial[i];
	}
	return NULL;
}

enum why dial_why(const struct node *n, const struct dial *d)
{
	/* If a hub lists its own address as a peer, the key there is another node's. */
	if (d->why == WHY_OTHER_KEY && n->settings.address[0] &&
	    !strcmp(d->address, n->settings.address))
		return WHY_SELF;
	if (d->why != WHY_SELF && d->why != WHY_TWIN && transport_is_linked(n, d->key))
		return WHY_LINKED;
	if (d->why != WHY_KEY_REFUSED)
		return d->why;
	if (node_is_revoked(n))
		return WHY_REVOKED;
	return node_is_admitted(n) ? WHY_UNHEARD : WHY_KEY_REFUSED;
}

void dials_linked(struct dials *all, uint32_t id)
{
	struct dial *d = dials_find(all, id);
	if (!d)
		return;
	d->linked = true;
	d->why = 0;
	d->since_ms = d->tried_ms = clock_wall_ms();
}

void dials_tried(struct dials *all, uint32_t id, enum why why)
{
	struct dial *d = dials_find(all, id);
	const int64_t now_ms = clock_wall_ms();
	if (!d)
		return;
	if (d->linked)
		d->since_ms = now_ms;
	d->tried_ms = why == WHY_UNLISTED || why == WHY_TWIN ? 0 : now_ms;
	d->linked = false;
	d->why = why;
}

/* --- no link at all --- */

/* Returns the dial whose reason is most useful: one that was tried, if possible. NULL: none. */
static const struct dial *telling(const struct dials *all)
{
	for (unsigned i = 0; i < all->count; i++) {
		if (all->dial[i].tried_ms > 0)
			return &all->dial[i];
	}
	return all->count > 0 ? &all->dial[0] : NULL;
}

bool dials_alone(const struct node *n, struct fault *why)
{
	const struct dial *d = telling(transport_dials(n));
	if (d) {
		fault_words(why, FAULT_UNAVAILABLE, why_text(dial_why(n, d)));
		fault_prefix(why, "%s", d->address);
	} else {
		fault_set(why, FAULT_UNAVAILABLE, "this node has no address to listen on or to "
						  "connect to. Ask the administrator of the "
						  "authority or of a hub for the join line of "
						  "their node (a line with its address and key), "
						  "then run: trac join LINE");
	}
	return d || !transport_listens(n)[0];
}
