/* trac join INVITATION: sets this machine up as a member, and has it admitted. */
#ifndef TRAC_NODE_JOIN_INVITED_H
#define TRAC_NODE_JOIN_INVITED_H

#include "cli/terminal/verb.h"
#include "proto/members/invitation.h"
#include "proto/wire/invitation.pb-c.h"

/* Reads the options yes, title, commune and address. Can be repeated after any interruption. */
int join_invited(struct context *c, const struct arguments *a, const struct invitation *in,
		 struct fault *f);

/* Asks the inviting node what the invitation offers, and sends nothing about this node. Returns
 * NULL if the invitation cannot be used. Free the reply with unpack_free(). */
Trac__JoinReply *join_ask_terms(const struct invitation *in, char network[NETWORK_MAX + 1],
				struct fault *f);

#endif
