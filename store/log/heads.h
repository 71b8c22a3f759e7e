/*
 * The signed heads of each log, verbatim. Up to four are stored:
 *	HEAD_PROVED  the largest whose entries are all held; proofs are made for it
 *	HEAD_TARGET  the one being fetched; frames are proved against it
 *	HEAD_SEEN    the largest seen
 *	HEAD_VOUCHED the last proved one with enough cosignatures; the newest head of a log that
 *	             grows all the time never has them
 * vouched <= proved <= target <= seen. When the target is reached, seen becomes the target.
 */
#ifndef TRAC_LOG_HEADS_H
#define TRAC_LOG_HEADS_H

#include "proto/note/checkpoint.h"
#include "store/log/log.h"

enum head_kind { HEAD_PROVED, HEAD_TARGET, HEAD_SEEN, HEAD_VOUCHED, HEAD_KINDS };

struct log_state {
	uint64_t held;                 /* number of entries stored */
	uint64_t head[HEAD_KINDS];     /* sizes; 0: none */
};

/* Reads a head: the signed note (borrowed) and its content. Either may be NULL. false: there is
 * none. */
bool head_get(struct txn *t, uint32_t log, enum head_kind kind, struct checkpoint *c,
	      struct span *note);

/*
 * Stores a verified head: as seen if it is larger than the current one, as target if nothing is
 * being fetched, and as proved if its entries are already held. A head that contradicts held
 * entries or a stored head of the same size shows a fork: FAULT_UNPROVED, and nothing is changed.
 */
int head_take(struct txn *t, uint32_t log, const struct checkpoint *c, struct span note,
	      struct fault *f);

/* Updates the signature lines of all stored heads with this size, root and text to those of note.
 * false: there is none. */
bool head_lines(struct txn *t, uint32_t log, const struct checkpoint *c, struct span note);

/* Call this after entries were appended. When they reach the target, it becomes the proved head,
 * and seen becomes the target. */
void head_advance(struct txn *t, uint32_t log);

/* Stores the proved head as the vouched one. */
void head_vouch(struct txn *t, uint32_t log);

/* How many entries of the own log two hubs have vouched for. The heads do not tell: they keep their
 * lines only until a larger one has any. */
#define COPIED_ROW 't'                 /* in TABLE_META, as progress.h has them */
uint64_t head_copied(struct txn *t, uint32_t log);
void head_set_copied(struct txn *t, uint32_t log, uint64_t size);

/* Call this after log_cut(). Removes the proved and vouched heads whose entries are not all held.
 * The larger ones say what to fetch again. */
void head_cut(struct txn *t, uint32_t log);
void head_drop_all(struct txn *t, uint32_t log);

/*
 * Stops fetching a forked log. If entries of the target are held already and fit, it stays the
 * target. Otherwise target and seen are set to the proved head.
 */
void head_freeze(struct txn *t, uint32_t log);
/* Sets target and seen to this verified head, which must be larger than what is held. */
void head_set_target(struct txn *t, uint32_t log, const struct checkpoint *c, struct span note);
/* Replaces the head of one kind by that of another, or removes it if that does not exist. */
void head_replace(struct txn *t, uint32_t log, enum head_kind kind, enum head_kind by);

void log_state(struct txn *t, uint32_t log, struct log_state *out);

#endif
