/* Shared by the files of this module: petitions.c sends petitions, petitions_file.c stores the
 * requests, and petitions_authority.c decides. */
#ifndef TRAC_MEMBERS_PETITIONS_INTERNAL_H
#define TRAC_MEMBERS_PETITIONS_INTERNAL_H

#include "daemon/members/petitions.h"
#include "proto/members/request.h"
#include "proto/tree/tree.h"

/* Petitions accepted in one turn of the loop, in all and from one hub. The second limit keeps a
 * flooding hub from blocking others. Excess petitions are dropped; hubs repeat them. */
#define COME_MAX 32
#define COME_OF_ONE_MAX 8

/* A workshop whose admission this hub requests. */
struct asked {
	bool used, refused;          /* refused: finally; kept until the user was told */
	struct member member;
	struct hash name;            /* hash of the last petition */
	uint64_t nonce;
	unsigned tries;
	int64_t due_ms;              /* when to send it again */
	struct fault why;            /* why it waits or was refused; code 0: no problem yet */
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

struct petitions {
	int folder;                  /* HOME/petitions of a hub; -1: none */
	int newcomers;               /* HOME/newcomers of a hub or the authority; -1: none */
	struct invitations *invitations;   /* NULL at a workshop */
	struct event *turn, *work;
	struct asked asked[PETITIONS_MAX];
	unsigned come_count;
	struct come come[COME_MAX];
};

/* --- petitions.c --- */
/* Writes the petition for a workshop to note. -1: the authority would refuse it, as far as this
 * node can tell. */
int petition_make(const struct node *n, const struct member *m, struct buffer *note,
		  struct fault *f);
/* Checks that the authority would admit the member, directly or on this hub's petition. */
int admission_check(const struct node *n, const struct member *m, struct fault *f);
/* Fails if another node waits under that name, or if this hub can keep no further petition. */
int petition_check_slot(struct node *n, const struct member *m, struct fault *f);
/* Starts the petition for an invited workshop, unless it is under way. Sets *is_delayed if the
 * authority is known to be unreachable. -1: the petition was refused, or cannot be kept. */
int petition_submit(struct node *n, const struct member *m, struct span request, bool *is_delayed,
		    struct fault *f);
/* Stops sending the petition for that name. false: there is none. */
bool petition_cancel(struct node *n, const char *name);
/* Whether the member log lists it with that key. */
bool petition_is_done(const struct node *n, const struct member *m);
/* Whether the authority is asked for it now. */
bool petition_waits(struct node *n, const char *name);

/* --- petitions_file.c: HOME/petitions --- */
int petitions_open(struct node *n, struct fault *f);
/* Stores the request durably. */
int petition_keep(struct node *n, const struct asked *a, struct fault *f);
void petition_drop(struct node *n, struct asked *a);

/* --- petitions_authority.c --- */
/* FAULT_BUSY if the authority cannot append an admission at present. */
int authority_check_ready(const struct node *n, struct fault *f);
/* Queues a petition. It is answered later. */
void petition_take(struct node *n, uint32_t link, const struct gossip *g);

/* Checks that title and structure do not look like personal data, because the member log keeps them
 * for ever. */
int petition_texts(const struct member *m, struct fault *f);

#endif
