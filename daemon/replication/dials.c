/*
 * The addresses to which this node keeps connecting, and their state: those in the settings, unless
 * the member was revoked, and those of hubs. If the member log has another address for a peer in
 * the settings, both are tried, since either may be wrong.
 */
#include <stdio.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/replication/internal.h"
#include "proto/base/shell.h"
#include "proto/members/former_keys.h"

static bool is_own_key(const struct replication *self, const uint8_t *key)
{
	uint8_t own[LINK_KEY_SIZE];
	struct fault f;
	return replication_link_key(self, own, &f) == 0 && !memcmp(key, own, LINK_KEY_SIZE);
}

/* --- choice of addresses --- */

static void want(struct replication *self, struct dials *all, const char *address,
		 const uint8_t *key)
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
	if (is_own_key(self, key))
		d->why = WHY_SELF;
	else
		transport_dial(self, d->id, d->address, d->key);
}

/* Dials the address in the settings and the one in the member log. The latter may have a typing
 * error, and without the first one this node would never receive the correction. Who was revoked is
 * forgotten, whatever the settings say. */
static void want_peer(struct replication *self, struct dials *all, const struct peer_address *p)
{
	const struct member *m = registry_by_any_link_key(self->registry, p->key);
	const uint8_t *key = m ? m->link_key : p->key;
	if (m && !member_may_link(m))
		return;
	if (*p->address)
		want(self, all, p->address, key);
	if (m && m->address_count > 0)
		want(self, all, m->address[0], key);
}

static void drop_unwanted(struct replication *self, struct dials *all)
{
	unsigned kept = 0;
	for (unsigned i = 0; i < all->count; i++) {
		if (all->dial[i].wanted) {
			all->dial[kept++] = all->dial[i];
			continue;
		}
		transport_undial(self, all->dial[i].id);
	}
	all->count = kept;
}

/* Others dial the address that the member log has for a server. The peers of a workshop have its
 * address in their settings. */
static void check_address(struct replication *self)
{
	const struct member *m = registry_by_name(self->registry, self->settings->member);
	const char *own = self->settings->address,
		   *known = m && m->address_count ? m->address[0] : "";
	struct fault f;
	bool right = !m || !*own || m->role == TRAC__ROLE__WORKSHOP;
	for (size_t i = 0; !right && i < m->address_count; i++)
		right = !strcmp(own, m->address[i]);
	if (right) {
		alert_clear(self->runtime, TOPIC_ADDRESS);
		return;
	}
	if (member_public_address(m, own) != own)
		fault_set(&f, FAULT_CONFIG,
			  "the authority has moved this node to %s, but tracd.conf still gives "
			  "%s. If the new address is wrong, ask the authority to correct it. "
			  "Otherwise run: %s",
			  known, own, shell_command("sudo trac config set address %s", known).text);
	else
		fault_set(&f, FAULT_CONFIG,
			  "tracd.conf gives this node's address as %s, but the member log lists "
			  "%s. If the node has moved, ask the authority to run: %s",
			  own, *known ? known : FAULT_WORDS("no address"),
			  shell_command("trac member move %s %s", m->name, own).text);
	alert_warn(self->runtime, TOPIC_ADDRESS, &f);
}

void dials_update(struct replication *self, struct dials *all)
{
	const struct member *hub[DIALS_MAX];
	const unsigned hubs = gossip_list_dials(self->gossip, hub, DIALS_MAX);
	for (unsigned i = 0; i < all->count; i++)
		all->dial[i].wanted = false;
	for (unsigned i = 0; i < self->settings->peer_count; i++)
		want_peer(self, all, &self->settings->peer[i]);
	for (unsigned i = 0; i < hubs; i++) {
		if (hub[i]->address_count > 0)
			want(self, all, hub[i]->address[0], hub[i]->link_key);
	}
	drop_unwanted(self, all);
	check_address(self);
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

enum why replication_explain_dial(const struct replication *self, const struct dial *d)
{
	/* If a hub lists its own address as a peer, the key there is another node's. */
	if (d->why == WHY_OTHER_KEY && self->settings->address[0]
	    && !strcmp(d->address, self->settings->address))
		return WHY_SELF;
	if (d->why != WHY_SELF && d->why != WHY_TWIN && transport_is_linked(self, d->key))
		return WHY_LINKED;
	if (d->why != WHY_KEY_REFUSED)
		return d->why;
	if (replication_is_revoked(self))
		return WHY_REVOKED;
	const bool is_member = ledger_is_admitted(self->ledger) || rekey_was_replaced(self);
	return is_member ? WHY_UNHEARD : WHY_KEY_REFUSED;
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

bool replication_explain_isolation(const struct replication *self, struct fault *why)
{
	const struct dial *d = telling(replication_dials(self));
	if (d) {
		fault_words(why, FAULT_UNAVAILABLE, why_text(replication_explain_dial(self, d)));
		fault_prefix(why, "%s", d->address);
	} else {
		fault_set(why, FAULT_UNAVAILABLE,
			  "this node has no address to listen on or to "
			  "connect to. Ask the administrator of the "
			  "authority or of a hub for the join line of "
			  "their node (a line with its address and key), "
			  "then run: trac join LINE");
	}
	return d || !replication_listen_address(self)[0];
}

bool replication_is_revoked(const struct replication *self)
{
	const struct member *m = registry_by_name(self->registry, self->settings->member);
	return m && (!member_may_link(m) || gossip_is_revoked(self->gossip));
}
