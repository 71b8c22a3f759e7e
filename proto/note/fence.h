/*
 * The fence is a small file with the head that this node signed last. It lies outside the store and
 * outside backups, is flushed to disk before a signed head is sent, and never shrinks. A store that
 * is behind its fence is therefore an old copy.
 *
 *	tracd fence v1
 *	<origin>
 *	<size>
 *	<base64 root>
 *	store <32 hex digits of the store's id>
 *
 * A snapshot of a virtual machine also restores an old fence. Only the greeting of a peer reveals
 * that (daemon/gossip/own_log.h).
 */
#ifndef TRAC_NOTE_FENCE_H
#define TRAC_NOTE_FENCE_H

#include "proto/note/checkpoint.h"

#define FENCE_STORE_SIZE 16
#define FENCE_BYTES_MAX (ORIGIN_MAX + 160)

struct fence {
	char origin[ORIGIN_MAX + 1];
	uint64_t size;
	struct hash root;
	uint8_t store[FENCE_STORE_SIZE];
};

/* Writes the folder of the fence files for this home to out. setting is the one of tracd.conf, or
 * "". */
void fence_folder(char *out, size_t room, const char *home, const char *setting);

void fence_write(const struct fence *e, struct buffer *out);
/* Reads a fence. FAULT_INPUT when it is malformed. */
int fence_parse(struct fence *e, struct span bytes, struct fault *f);

/* The state of the own log in the store, for comparison with the fence. */
struct fence_store {
	const char *origin;            /* borrowed */
	uint8_t store[FENCE_STORE_SIZE];
	uint64_t signed_size;          /* of the largest head signed; 0: none */
	uint64_t held;                 /* number of entries */
	/* Root of the first size entries. Entries that quarantine has moved aside count, after
	 * those held. -1: there are fewer entries. */
	int (*root)(void *ctx, uint64_t size, struct hash *out);
	void *ctx;
};

enum fence_word {
	FENCE_FRESH,       /* nothing was ever signed: a missing fence is right */
	FENCE_GOOD,        /* the store, with entries moved aside, continues what was signed */
	FENCE_MISSING,     /* the store has signed but has no fence: a moved folder */
	FENCE_BEHIND,      /* the store is behind its fence: an old copy */
	FENCE_FOREIGN,     /* the fence belongs to another store or log: a copied folder */
	FENCE_CONTRADICTS, /* the store has another history than the one that was signed */
};

/* Compares the fence with the store; e is NULL when there is no fence. With any result except FRESH
 * and GOOD the node must enter quarantine: it goes on recording, publishes nothing and asks its
 * peers. */
enum fence_word fence_judge(const struct fence *e, const struct fence_store *s);

/* Explains a result to the operator in a sentence that begins with "own log"; "" for FRESH and
 * GOOD. */
const char *fence_sentence(enum fence_word w);

#endif
