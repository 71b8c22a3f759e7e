/*
 * The decisions of a node about forks: whether received data contradicts what is held, which
 * evidence this gives, and which branch to fetch. Pure: the caller reads the store, keeps evidence
 * and informs peers. All heads must have been opened with the key of their log.
 */
#ifndef TRAC_FORK_FORK_H
#define TRAC_FORK_FORK_H

#include "proto/fork/evidence.h"
#include "proto/wire/gossip.h"

/* The heads that a node keeps of each log: the largest one whose entries are all held, the one that
 * is being fetched, and the largest one seen. */
enum fork_head { FORK_PROVED, FORK_TARGET, FORK_SEEN, FORK_HEADS };

/* What a node holds of a log. */
struct fork_view {
	bool own;                       /* this node writes the log */
	bool branch;                    /* stored as the other branch of a log */
	uint64_t held;
	struct tree_reader tree;        /* the tree of the held entries */
	struct evidence_branch head[FORK_HEADS];   /* size 0: none */
	const struct fork_evidence *known;         /* NULL: no known fork */
};

enum fork_word {
	FORK_NOTHING,   /* no fork is shown, although it does not fit; not the peer's fault */
	FORK_OWN,       /* it contradicts the own log; a node makes no evidence against itself,
	                 * since it may have signed heads that it never sent: other nodes do */
	FORK_TURN,      /* fetch the other branch; AGAIN: the peer does not have this one */
	FORK_TURN_AGAIN,
	FORK_FOUND,     /* a fork was found: e is the evidence */
	FORK_SAME,      /* an answer: the other branch begins with the held entries */
	FORK_SHARED,    /* the same, and e adds the number of common entries */
	FORK_OTHER,     /* an answer: the other branch begins differently */
	FORK_UNPROVED,  /* the proof is invalid: the sender's fault */
};

/* The root of the first `from` entries in a tree of `to` entries, with its proof. This is a proof
 * message without its checkpoint. */
struct fork_proof {
	uint64_t from, to;
	struct hash root;               /* of the first `from` entries */
	struct proof proof;
};
/* Reads a message that has passed gossip_check(). */
void fork_proof_read(const struct gossip *g, struct fork_proof *out);
/* Makes the proof from a tree. -1: the tree is smaller or cannot be read. */
int fork_proof_make(const struct tree_reader *tree, uint64_t from, uint64_t to,
		    struct fork_proof *out);
/* Fills a message. It borrows from p. */
void fork_proof_write(const struct fork_proof *p, struct gossip *g);

/* --- received data --- */

/* Judges a head that does not fit the held log. Returns NOTHING, OWN or FOUND. */
enum fork_word fork_judge_head(const struct fork_view *v, const struct evidence_branch *head,
			       struct fork_evidence *e);
/* Judges a frame that is valid for the target head but does not continue the held entries. Can also
 * return TURN. */
enum fork_word fork_judge_frame(const struct fork_view *v, const struct range_taken *r,
				struct fork_evidence *e);
/* Judges a peer's answer that its tree of p->from entries differs from the one requested. head has
 * p->to entries, and its tree begins with that of the peer. Can also return TURN_AGAIN, and
 * UNPROVED, which fills f. */
enum fork_word fork_judge_refutation(const struct fork_view *v, const struct evidence_branch *head,
				     const struct fork_proof *p, struct fork_evidence *e,
				     struct fault *f);
/* Judges a peer's answer about how the other branch of the known evidence begins. keep: this was
 * the last question, so the answer becomes part of the evidence. Returns SAME, SHARED, OTHER or
 * NOTHING. */
enum fork_word fork_judge_answer(const struct fork_view *v, const struct fork_proof *p, bool keep,
				 struct fork_evidence *e);
/* True if this evidence, already checked, says more than the known one. */
bool fork_adds(const struct fork_view *v, const struct fork_evidence *e);

/* --- known forks --- */

/* True if one branch is held and the number of entries that both share is still unknown. Sets the
 * sizes for the first question: the other branch, in its tree of `to` entries, differs within the
 * first `from` ones. */
bool fork_is_parted(const struct fork_view *v, uint64_t *from, uint64_t *to);

/* Finds the common prefix of two stored branches. Returns true, and sets e to the evidence with
 * that prefix, if it is longer than the known one. */
bool fork_compare_branches(const struct fork_view *first, const struct fork_view *second,
			   struct fork_evidence *e);

/* --- serving peers --- */

/* True if the tree of this size is held. mark is the mark of its root; 0 accepts any root. */
bool fork_has(const struct fork_view *v, uint64_t size, uint64_t mark);
/* True if a signed head is held that can show a peer how the tree here differs from the one that it
 * asked for. */
bool fork_can_refute(const struct fork_view *v, uint64_t size);

#endif
