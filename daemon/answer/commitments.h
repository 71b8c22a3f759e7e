/*
 * Pseudonyms for beneficiaries. A person is represented by a random token, which the workshop keeps
 * in its own papers. An event contains half of HMAC-SHA-256(key, token) with a key of its own, so
 * that nobody can tell whether two events concern the same person, and a mark that only this home
 * can make (daemon/record/hash_key.h). The keys are in HOME/private, one file for each token, and
 * nowhere else: the store would keep old bytes in freed pages and in backups. Without its key a
 * commitment is random noise.
 *
 * A second file, the receipt, lets a retry of the token's first event get the same token.
 *
 * Forgetting a person overwrites and removes both files. Flash storage and snapshots may
 * keep the old bytes until they are reused, so the folder belongs on an encrypted disk (tracd(8)).
 */
#ifndef TRAC_ANSWER_COMMITMENTS_H
#define TRAC_ANSWER_COMMITMENTS_H

#include "daemon/node.h"

#define TOKEN_SIZE 16
#define COMMITMENT_SIZE 32

/* An event and its commitment. */
struct tied {
	uint8_t event[EVENT_ID_SIZE];
	uint8_t commitment[COMMITMENT_SIZE];
};

int commitments_create(struct node *n, struct fault *f);
void commitments_destroy(struct node *n);

/* Creates a token without keys. */
int commitments_draw(struct node *n, uint8_t token[TOKEN_SIZE], struct fault *f);
/* Makes the commitment of a token of this node for one event. The key is on disk when this returns
 * 0. The same event gives the same commitment again. */
int commitments_make(struct node *n, const uint8_t token[TOKEN_SIZE], struct tied *t,
		     struct fault *f);
/* Lists the events of a token, at most room. Returns their number, or -1. */
int commitments_list(const struct node *n, const uint8_t token[TOKEN_SIZE], struct tied *out,
		     unsigned room, struct fault *f);
/* Destroys the keys of a token. Returns their number, or -1. */
int commitments_forget(struct node *n, const uint8_t token[TOKEN_SIZE], struct fault *f);

#endif
