/*
 * The connection of tracd to its child tracd-net: starts it, also after it ends, tells it keys and
 * dials, and passes messages in both directions.
 */
#ifndef TRAC_PROCESS_TRANSPORT_H
#define TRAC_PROCESS_TRANSPORT_H

#include "daemon/process/dials.h"
#include "proto/wire/invitation.pb-c.h"

/* Copies the CURVE secret key into locked memory. transport_destroy() wipes it. */
int transport_create(struct node *n, const uint8_t secret[32], struct fault *f);
/* Changes the link key, which restarts tracd-net. */
int transport_rekey(struct node *n, const uint8_t secret[32], struct fault *f);
int transport_start(struct node *n, struct fault *f);
void transport_destroy(struct node *n);

int transport_public_key(const struct node *n, uint8_t key[LINK_KEY_SIZE], struct fault *f);
/* The address on which tracd-net listens. "": none, or it is not up yet. */
const char *transport_listens(const struct node *n);
unsigned transport_restarts(const struct node *n);

/* Opens a box that was sealed to this node's link key (daemon/process/seal.h). -1: it was not. */
int transport_unseal(const struct node *n, struct span sealed, uint8_t *out);

/* Sends a message. A link whose queue is full is closed; synchronisation repeats what is lost. */
void transport_send(struct node *n, uint32_t link, const struct gossip *g);
void transport_drop(struct node *n, uint32_t link, const struct fault *why);
/* Call it when the admitted keys or the members to dial may have changed. */
void transport_update(struct node *n);

/* Sets the keys of all invitations, LINK_KEY_SIZE bytes each. Their messages go to
 * hooks->invited, and never to the core. */
void transport_set_invited(struct node *n, struct span keys);
void transport_answer_invited(struct node *n, uint32_t link, const Trac__JoinReply *reply);

/* The addresses to which tracd-net keeps connecting, and their state. */
struct dials *transport_dials(const struct node *n);
/* Tells tracd-net to keep a connection to that address, under that id; or to end it. */
void transport_dial(struct node *n, uint32_t id, const char *address,
		    const uint8_t key[LINK_KEY_SIZE]);
void transport_undial(struct node *n, uint32_t id);

/* True if the node with that key is linked, whichever side connected. */
bool transport_is_linked(const struct node *n, const uint8_t key[LINK_KEY_SIZE]);

/* Wall-clock time at which the node with that key was last linked: the present if it is linked, 0
 * if it was not since this start or if that is forgotten. */
int64_t transport_heard_ms(const struct node *n, const uint8_t key[LINK_KEY_SIZE]);

/* The dialled address of a link, for `trac peers`. "": unknown. */
const char *transport_address(const struct node *n, uint32_t link);

#endif
