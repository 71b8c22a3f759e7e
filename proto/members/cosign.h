/*
 * Cosignatures (C2SP cosignature/v1): a hub vouches that a head is the largest consistent tree of a
 * log that it has seen by that time. This module says what a hub may sign, which lines of a note
 * count, and how lines from several notes are merged. store/log/cosigned.h stores what was signed
 * before it is sent.
 */
#ifndef TRAC_MEMBERS_COSIGN_H
#define TRAC_MEMBERS_COSIGN_H

#include "proto/members/registry.h"
#include "proto/note/checkpoint.h"

/* The last head of a log that a cosigner has signed. */
struct cosigned {
	bool known;                     /* false: none yet */
	uint64_t size;
	struct hash root;
	int64_t time_s;
};

enum cosign_word {
	COSIGN_NEW,        /* larger, and continues the last one: sign it */
	COSIGN_SAME,       /* equal to the last one: the same line may be sent again */
	COSIGN_SMALLER,    /* smaller than the last one: do not sign */
	COSIGN_FORKED,     /* contradicts the last one: do not sign */
};

/* Decides whether head may be cosigned. tree has the held entries, including those of head. FORKED
 * if head or the last signature contradicts them. */
enum cosign_word cosign_judge(const struct cosigned *last, const struct checkpoint *head,
			      const struct tree_reader *tree);

/*
 * Prepares the head that a request to the witness must continue: last is replaced by the proved
 * head of tree if that is larger. false: they contradict each other; last is unchanged, and this
 * log must not be cosigned any more.
 */
bool cosign_latest(struct cosigned *last, const struct checkpoint *proved,
		   const struct tree_reader *tree);

/*
 * Judges a head with a valid line of this hub, whose store may be an old copy. NEW: the hub has
 * signed this head last and must store it. FORKED: its key has signed two histories. SAME, SMALLER:
 * nothing new.
 */
enum cosign_word cosign_recall(const struct cosigned *last, const struct checkpoint *head);

/* The last second of the year 9999. A line with a later time comes from a broken clock and does not
 * count. */
#define COSIGN_TIME_MAX_S INT64_C(253402300799)

/* A hub that vouches for a head, and the time at which it signed, by its own clock. */
struct vouch {
	const struct member *hub;       /* borrowed from the registry */
	int64_t time_s;
};
struct vouches {
	unsigned count;
	struct vouch vouch[COSIGNERS_MAX];   /* the earliest first */
};

/*
 * Lists the hubs whose lines on this checkpoint are valid. Revoked hubs and the author of the log
 * do not count. FAULT_UNPROVED: the line of a hub that counts is invalid, so the note was changed.
 */
int cosign_read(struct vouches *out, const struct note *n, const struct registry *r,
		struct fault *f);

/* Returns true if a line has only the name or only the key id of a hub that counts. cosign_read()
 * ignores such a line. `author` is the key of the log. */
bool cosign_has_damaged_line(const struct note *n, const struct verifier *author,
			     const struct registry *r);

/* True if origin is that of a log of this member, in any epoch. */
bool cosign_is_author(const struct member *m, struct span origin);

/*
 * Returns one bit for each hub that counts and has a line on the note, by its place in the registry
 * (registry_cosigner()). Signatures are not checked. cosign_marks_all() returns the bits of all
 * hubs that can count.
 */
uint64_t cosign_marks(const struct note *n, const struct registry *r);
uint64_t cosign_marks_all(const struct registry *r);

/*
 * Writes the note that is stored and forwarded for a head: the text of b, the line of the log's key
 * v, and one line for each hub that counts, the earlier one if a and b both have it, as many as
 * fit. a is NULL or a note with the same text; both must have been verified. Returns the marks of
 * the result.
 */
uint64_t cosign_merge(struct buffer *out, const struct note *a, const struct note *b,
		      const struct verifier *v, const struct registry *r);

/* Writes the note that a hub stores for its signature: the text, the line of the log's key v, and a
 * line by s with the time time_s. */
int cosign_sign(struct buffer *out, const struct note *n, const struct verifier *v,
		const struct signer *s, int64_t time_s, struct fault *f);

#endif
