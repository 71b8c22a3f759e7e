/* trac join INVITATION: sets this machine up as a member, and has it admitted. */
#ifndef TRAC_NODE_JOIN_INVITED_H
#define TRAC_NODE_JOIN_INVITED_H

#include "cli/terminal/verb.h"
#include "proto/members/invitation.h"

/* Reads the options yes, title, commune and address. Can be repeated after any interruption. */
int join_invited(struct context *c, const struct arguments *a, const struct invitation *in,
		 struct fault *f);

#endif
