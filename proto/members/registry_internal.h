/*
 * The internals of the registry: its tables, which registry.c modifies, and struct change, which
 * says what a statement does. registry_change.c makes changes, with registry_keys.c for keys and
 * registry_delegate.c for delegations.
 */
#ifndef TRAC_MEMBERS_REGISTRY_INTERNAL_H
#define TRAC_MEMBERS_REGISTRY_INTERNAL_H

#include "proto/members/registry.h"
#include "proto/members/succession.h"

enum order {
	BY_NAME,
	BY_LOG,
	BY_LINK_KEY,
	BY_SIGN_KEY,
	ORDER_COUNT,
};

/* A key that was replaced. It signs checkpoints of at most up_to entries. */
struct past_key {
	struct log_id log;
	uint64_t up_to;
	struct verifier key;
	uint8_t link_key[LINK_KEY_SIZE]; /* of the member at that time */
};

struct registry {
	char network[NETWORK_MAX + 1];
	struct verifier verifier;       /* of the member log */
	struct log_id log;              /* of the member log */
	uint64_t size;
	bool is_replaying; /* during registry_replay() */
	unsigned count, room;
	struct member *member;          /* owned; room of them */
	unsigned closed_count, closed_room;
	struct closed_log *closed;      /* owned */
	unsigned final_count, final_room;
	struct closed_log *final;       /* owned; the stated versions (final.h), one for each log */
	unsigned past_count, past_room;
	struct past_key *past;          /* owned; those of one log by rising size */
	struct guardians guardians;     /* needs is 0: none */
	unsigned succession_count;
	struct succession succession[SUCCESSIONS_MAX];
	unsigned cosigners;
	uint16_t cosigner[COSIGNERS_MAX];
	uint16_t sorted[ORDER_COUNT][MEMBERS_MAX];
};

/* The effect of a statement: a new member (target is NULL) or new fields of a member. */
struct change {
	struct member *target;          /* borrowed from the registry */
	struct member member;           /* its new value */
	bool closes;                    /* closes its log: closed is set */
	bool is_final;                  /* states a final version instead: closed is set */
	struct closed_log closed;
	unsigned past_count;            /* keys that it replaces: one, or two of the authority */
	struct past_key past[2];
	bool guards;                    /* names guardians: guardians is set */
	struct guardians guardians;
	bool succeeds;                  /* replaces the authority's key: succession is set */
	struct succession succession;
};

/* The member with this key in this order, or NULL. */
struct member *registry_find(const struct registry *r, enum order order, const void *key);

/* Computes the effect of a statement without modifying r. */
int registry_change(const struct registry *r, struct span statement, struct change *c,
		    struct fault *f);
/* Compute the effect of single kinds of statements, for registry_change(). */
int change_rotate(const struct registry *r, const Trac__Statement *s, struct change *c,
		  struct fault *f);
int change_guardians(const struct registry *r, const Trac__Statement *s, struct change *c,
		     struct fault *f);
int change_succeed(const struct registry *r, const Trac__Statement *s, struct change *c,
		   struct fault *f);
int change_delegate(const struct registry *r, const Trac__Statement *s, struct change *c,
		    struct fault *f);
/* Returns true if the address states a final version (final.h), and then fills c. */
bool change_final(const struct registry *r, const char *address, struct change *c);
/* Stores a final version, in place of an earlier one of the same log. */
void registry_keep_final(struct registry *r, const struct closed_log *final);
/* Checks that a hub may request this admission, and sets c->member.by. */
int check_petition(const struct registry *r, const Trac__Admit *admit, struct change *c,
		   struct fault *f);
/* Finds the member that a statement changes and sets c->target. Refuses an unknown name. */
int change_target(const struct registry *r, const char *name, struct change *c,
		  struct fault *f);
/* Checks that no other member has or had the signing key or link key of m. */
int check_keys_free(const struct registry *r, const struct member *m, struct fault *f);

#endif
