/* This is the state of the subsystem, and what its files share. No other directory includes it. */
#ifndef TRAC_ADMISSION_INTERNAL_H
#define TRAC_ADMISSION_INTERNAL_H

#include "daemon/admission/admission.h"
#include "proto/members/request.h"
#include "proto/tree/tree.h"
#include "proto/wire/control.pb-c.h"

struct admission {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct usb *usb;
	const struct settings *settings;
	struct registry *registry;
	const struct own_log *own;

	struct forwarding *forwarding;
};

/* Petitions accepted in one turn of the loop, in all and from one hub. The second limit keeps a
 * flooding hub from blocking others. Excess petitions are dropped; hubs repeat them. */
#define COME_MAX 32
#define COME_OF_ONE_MAX 8

/* A workshop whose admission this hub requests. */
struct asked {
	bool used, refused; /* refused: finally; kept until the user was told */
	struct member member;
	struct hash name; /* hash of the last petition */
	uint64_t nonce;
	unsigned tries;
	int64_t due_ms;   /* when to send it again */
	struct fault why; /* why it waits or was refused; code 0: no problem yet */
	size_t size;
	uint8_t request[PETITION_BYTES_MAX];
};

/* A received petition. */
struct come {
	uint32_t link;
	char from[MEMBER_NAME_MAX + 1];
	uint64_t nonce;
	struct hash name;
	size_t size;
	uint8_t note[PETITION_BYTES_MAX];
};

struct forwarding {
	int folder;                      /* HOME/petitions of a hub; -1: none */
	int applicants;                  /* HOME/newcomers of a hub or the authority; -1: none */
	struct invitations *invitations; /* NULL at a workshop */
	struct job turn, work;
	struct asked asked[PETITIONS_MAX];
	unsigned come_count;
	struct come come[COME_MAX];
};

/* --- admission.c --- */

/* FAULT_BUSY if the authority cannot append an admission at present. */
int authority_check_ready(const struct admission *self, struct fault *f);
/* Queues a petition. It is answered later. */
void forwarding_take(struct admission *self, uint32_t link, const struct gossip *g);
/* Checks that title and structure do not look like personal data, because the member log keeps them
 * for ever. */
int forwarding_texts(const struct member *m, struct fault *f);

/* --- forwarding.c --- */

int forwarding_create(struct admission *self, struct fault *f);
void forwarding_destroy(struct admission *self);
/* Handles a relayed message. Ignores relayed messages about other
 * things than petitions. */
void forwarding_receive(struct admission *self, uint32_t link, const struct gossip *g);
/* Checks that the authority would admit the member, directly or on this hub's petition. */
int admission_check(const struct admission *self, const struct member *m, struct fault *f);
/* Fails if another node waits under that name, or if this hub can keep no further petition. */
int forwarding_check_slot(struct admission *self, const struct member *m, struct fault *f);
/* Starts the petition for an invited workshop, unless it is under way. Sets *is_delayed if the
 * authority is known to be unreachable. -1: the petition was refused, or cannot be kept. */
int forwarding_submit(struct admission *self, const struct member *m, struct span request,
		      bool *is_delayed, struct fault *f);
/* Stops sending the petition for that name. false: there is none. */
bool forwarding_cancel(struct admission *self, const char *name);
/* Whether the member log lists it with that key. */
bool forwarding_is_done(const struct admission *self, const struct member *m);
/* Whether the authority is asked for it now. */
bool forwarding_waits(struct admission *self, const char *name);
int forwarding_open(struct admission *self, struct fault *f);
/* Stores the request durably. */
int forwarding_keep(struct admission *self, const struct asked *a, struct fault *f);
void forwarding_drop(struct admission *self, struct asked *a);

/* --- applicants.c --- */

/* false: none of that name waits. */
bool applicants_drop(struct admission *self, const char *name);
/* The member log has grown. */
void applicants_follow(struct admission *self);
/* Part of forwarding_create(). */
int applicants_open(struct admission *self, struct fault *f);

/* --- invitations.c --- */

/* Part of forwarding_create() and forwarding_destroy(). */
int invitations_open(struct admission *self, struct fault *f);
void invitations_close(struct admission *self);
/* Answers a JoinRequest. Must not be called from a step of the core. */
void invitations_answer(struct admission *self, uint32_t link, const uint8_t key[LINK_KEY_SIZE],
			struct span message);
/* Revokes the invitations for that name that are open or waiting. Returns their number, or -1. */
int invitations_revoke(struct admission *self, const char *name, struct fault *f);

#endif
