/*
 * Invitations, at the authority and at hubs with a region. Each has a CURVE key, with which its
 * holder can connect and send one JoinRequest. The first acceptable admission request binds the
 * invitation to its signing key. That is stored before the member is admitted, so after a crash
 * only the same node can repeat the request.
 *
 * HOME/invitations has one file for each, named by its public key. The secret is not stored.
 */
#ifndef TRAC_MEMBERS_INVITATIONS_H
#define TRAC_MEMBERS_INVITATIONS_H

#include "daemon/node.h"
#include "daemon/process/reply.h"

/* Part of petitions_create() and petitions_destroy(). */
int invitations_open(struct node *n, struct fault *f);
void invitations_close(struct node *n);

/* Answers an InviteRequest. */
answer_request answer_invite;

/* Answers a JoinRequest, as hooks->invited does. Must not be called from a step of the core. */
void invitations_answer(struct node *n, uint32_t link, const uint8_t key[LINK_KEY_SIZE],
			struct span message);

/* Revokes the invitations for that name that are open or waiting. Returns their number, or -1. */
int invitations_revoke(struct node *n, const char *name, struct fault *f);

#endif
