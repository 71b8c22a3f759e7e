/*
 * Decides whether a node that stores all logs is in contact with the network. Such a node asks no
 * hub, so its answers are only as current as its replication. Like a workshop that asks two hubs,
 * it needs two servers, of which it may be one itself. A server is a hub or the authority.
 */
#include <string.h>

#include "daemon/query/internal.h"
#include "proto/wire/unpack.h"

#define SERVERS_NEEDED 2

static bool is_server(const struct member *m)
{
	return m && m->role != TRAC__ROLE__WORKSHOP && m->revoked_from == REVOKED_NEVER;
}

struct contact query_assess_contact(const struct queries *self)
{
	const struct member *us = registry_by_name(self->registry, self->settings->member);
	const struct member *first = NULL;
	unsigned servers = 0, others = 0, connections = 0;
	struct contact contact = { .is_short = false };
	struct gossip_connection l;
	replication_check_sleep(self->replication);
	for (unsigned i = 0; gossip_read_connection(replication_gossip(self->replication), i, &l);
	     i++) {
		const bool is_alive = l.is_ready && !l.is_doubtful && l.member;
		connections += is_alive;
		if (!is_alive || !is_server(l.member) || l.member == us)
			continue;
		if (is_server(us) || (first && first != l.member))
			return contact;
		first = l.member;
	}
	for (unsigned i = 0; i < registry_count(self->registry); i++) {
		const struct member *m = registry_member(self->registry, i);

		servers += is_server(m);
		others += m != us && m->revoked_from == REVOKED_NEVER;
	}
	if (servers >= SERVERS_NEEDED)
		contact.is_short = true;
	else if (is_server(us))
		contact.is_short = others > 0 && connections == 0;
	else
		contact.is_short = others > 0 && !first;
	if (contact.is_short && first)
		memcpy(contact.server, first->name, sizeof contact.server);
	return contact;
}

void contact_append(const struct queries *self, struct contact contact, struct buffer *reply)
{
	Trac__Reply addition = TRAC__REPLY__INIT;
	Trac__Asked asked = TRAC__ASKED__INIT;
	char *server = contact.server;
	if (!contact.is_short)
		return;
	asked.has_has_all_logs = asked.has_all_logs = !self->own->keeps_own_scope;
	asked.hub = &server;
	asked.n_hub = *server != '\0';
	addition.asked = &asked;
	pack(&addition, reply); /* Protobuf merges messages that follow each other. */
}

void query_append_contact(const struct queries *self, struct buffer *reply)
{
	contact_append(self, query_assess_contact(self), reply);
}
