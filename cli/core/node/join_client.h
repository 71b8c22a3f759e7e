/* Sends one JoinRequest to the node that issued an invitation, and returns its reply. */
#ifndef TRAC_NODE_JOIN_CLIENT_H
#define TRAC_NODE_JOIN_CLIENT_H

#include "proto/members/invitation.h"
#include "proto/wire/invitation.pb-c.h"

/*
 * An empty request only asks for the terms of the invitation. The reply has an outcome, an
 * invitation with a name, an inviter and an authority; free it with unpack_free(). Returns NULL
 * with FAULT_UNAVAILABLE if no reply came, and with FAULT_REFUSED if the node does not know the
 * invitation. Sets *was_sent if the request may have arrived.
 */
Trac__JoinReply *join_client_ask(const struct invitation *in, struct span request, bool *was_sent,
				 struct fault *f);

/* Fails with the reason of the inviting node, if its reply is a refusal. */
int join_check_reply(const Trac__JoinReply *r, struct fault *f);

/* Asks the inviting node what the invitation offers, and sends nothing about this node. Returns
 * NULL if the invitation cannot be used. Free the reply with unpack_free(). */
Trac__JoinReply *join_ask_terms(const struct invitation *in, char network[NETWORK_MAX + 1],
				struct fault *f);

#endif
