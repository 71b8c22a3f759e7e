/*
 * Questions of this node to hubs. Two hubs are asked at once, because one alone could leave
 * something out. When one has no time, or its answer is useless, the next is asked in its place.
 * After ASK_WAIT_MS one answer is enough, and the silent hub is asked last for a while.
 */
#ifndef TRAC_ASK_ASKER_H
#define TRAC_ASK_ASKER_H

#include "daemon/node.h"
#include "proto/wire/control.pb-c.h"

#define ASK_WAIT_MS 2000
#define ASK_ROUNDS 4           /* so often it is waited when no hub has answered at all */
#define HUBS_ASKED 2           /* for most questions */
#define HUBS_TRIED_MAX 6

struct told {
	char hub[MEMBER_NAME_MAX + 1];
	const Trac__HubReply *reply;    /* signed by it, and no older than what it said */
};
/* Takes the answers, which are borrowed for the call; there may be none. It is called again after
 * asker_replace(). */
typedef void asker_done(void *ctx, const struct told *told, unsigned count);

int asker_create(struct node *n, struct fault *f);
void asker_destroy(struct node *n);

/* Asks so many hubs, at most HUBS_TRIED_MAX. false: none can be asked now, and done is not called.
 * Else it is called once, later, unless the question is cancelled before. */
bool asker_ask(struct node *n, const Trac__Request *q, unsigned hubs, asker_done *done, void *ctx);
/* Cancels the question with that ctx, if there is one. */
void asker_cancel(struct node *n, const void *ctx);
/* For done(): what that hub said is no answer, so the next one is asked in its place, and done() is
 * called again later, with all others. false: none is left. */
bool asker_replace(struct node *n, const void *ctx, const char *hub);
/* For done(): keeps the answers valid, and asker_replace() possible, until asker_release(). */
void asker_hold(struct node *n, const void *ctx);
void asker_release(struct node *n, const void *ctx);
/* A hub has answered. */
void asker_answer(struct node *n, uint32_t link, const struct gossip *g);

#endif
