/* Sends requests about invitations to tracd. */
#include "cli/core/node/invite.h"

#include "cli/core/client/client.h"
#include "cli/core/node/communes.h"
#include "cli/core/node/standalone_state.h"
#include "proto/wire/unpack.h"

Trac__Reply *invite_ask(const char *home, Trac__InviteRequest *q, struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	if (standalone_state(home) == STANDALONE_ALONE) {
		fault_set(f, FAULT_REFUSED,
			  "a standalone workshop cannot invite others. To found a network, "
			  "run on its server: sudo trac init authority");
		return NULL;
	}
	if (q->create && q->create->commune && commune_check(q->create->commune, f) < 0)
		return NULL;
	request.body_case = TRAC__REQUEST__BODY_INVITE;
	request.invite = q;
	return client_ask_once(home, &request, TRAC__REPLY__BODY_INVITE, f);
}

Trac__Reply *invite_create(const struct invite_request *q, struct fault *f)
{
	Trac__Invitation terms = TRAC__INVITATION__INIT;
	Trac__InviteRequest message = TRAC__INVITE_REQUEST__INIT;
	terms.name = (char *)q->name;
	terms.has_role = true;
	terms.role = q->is_hub ? TRAC__ROLE__HUB : TRAC__ROLE__WORKSHOP;
	terms.title = (char *)q->title;
	terms.commune = (char *)q->commune;
	message.create = &terms;
	message.has_rejoin = message.rejoin = q->rejoins;
	Trac__Reply *r = invite_ask(q->home, &message, f);
	if (!r || (r->invite->n_invitation == 1 && r->invite->line))
		return r;
	unpack_free(r);
	fault_set(f, FAULT_PROTOCOL, "tracd returned no invitation");
	return NULL;
}
