/*
 * A node's copy of one log, and the rules for which checkpoints and which branches it stores. The
 * rules work on any storage: LMDB in tracd (store/log/copy.h), and memory in the simulator.
 */
#ifndef TRAC_FORK_LOG_COPY_H
#define TRAC_FORK_LOG_COPY_H

#include "proto/fork/evidence.h"
#include "proto/members/cosign.h"

/* The stored checkpoints of a log. Their sizes are cosigned <= proved <= target <= seen. */
enum head_kind {
	HEAD_PROVED,  /* the largest whose entries are all stored; proofs are made for it */
	HEAD_TARGET,  /* the one whose entries are being fetched; frames are verified against it */
	HEAD_SEEN,    /* the largest; it becomes the target when the target is complete */
	HEAD_VOUCHED, /* the last proved one with enough cosignatures */
	HEAD_KINDS
};

/* The stored evidence of a fork. */
struct fork_row {
	int64_t found_ms;
	char from[MEMBER_NAME_MAX + 1]; /* the peer that showed the fork, or "" */
	struct span bytes;
};

/* One log in an open transaction. */
struct log_copy {
	const struct log_storage *storage;
	void *txn;
	uint32_t number; /* 0 if nothing of the log is stored, which reads as an empty log */
};

/* Spans that are read stay valid until the next write, and may be passed to that write. A write
 * that fails makes the whole transaction fail. */
struct log_storage {
	/* Returns the number of a log in the same transaction, or 0. */
	uint32_t (*find)(const struct log_copy *log, const char *origin, bool create);
	bool (*read_origin)(const struct log_copy *log, char out[ORIGIN_MAX + 1]);

	uint64_t (*size)(const struct log_copy *log);
	bool (*read_frontier)(const struct log_copy *log, struct frontier *out);
	/* The function of a struct tree_reader whose context is the struct log_copy. */
	int (*read_node)(void *log, unsigned level, uint64_t index, struct hash *out);
	/* Returns false, with an error, if the entry is damaged. */
	bool (*read_entry)(const struct log_copy *log, uint64_t index, struct span *out,
			   struct fault *f);
	int (*append)(const struct log_copy *log, const struct span *entry, const struct hash *leaf,
		      unsigned count);

	/* Sets only the size and the root, to zero if there is no such checkpoint. */
	bool (*read_checkpoint)(const struct log_copy *log, enum head_kind kind,
				struct checkpoint *c, struct span *note);
	/* A NULL checkpoint deletes. */
	void (*write_checkpoint)(const struct log_copy *log, enum head_kind kind,
				 const struct checkpoint *c, struct span note);

	/* Returns 0 without a fork, and otherwise 1 + the proved common prefix. Damaged evidence
	 * has the level 1 and no bytes. */
	uint64_t (*read_evidence)(const struct log_copy *log, struct fork_row *out);
	/* A NULL row deletes. */
	void (*write_evidence)(const struct log_copy *log, uint64_t level,
			       const struct fork_row *row);

	/* The last checkpoint that this hub cosigned for an origin. Reading fails if it is
	 * damaged. */
	int (*read_cosigned)(const struct log_copy *log, const char *origin, struct cosigned *out,
			     struct span *note, struct fault *f);
	void (*write_cosigned)(const struct log_copy *log, const struct checkpoint *c,
			       int64_t time_s, struct span note);

	void (*fail)(const struct log_copy *log, const struct fault *f);
	bool (*has_failed)(const struct log_copy *log);
};

uint64_t log_copy_size(const struct log_copy *log);
/* The reader is valid as long as `log`. */
struct tree_reader log_copy_tree(const struct log_copy *log);

/* --- checkpoints --- */

/* Reads a checkpoint with its origin. Returns false if there is none. */
bool log_copy_read(const struct log_copy *log, enum head_kind kind, struct checkpoint *c,
		   struct span *note);
/* Returns the size of a checkpoint, or 0. */
uint64_t log_copy_read_size(const struct log_copy *log, enum head_kind kind);

/* Stores a verified checkpoint as each kind that it improves. Fails with FAULT_UNPROVED, and
 * changes nothing, if it contradicts the stored entries or a stored checkpoint of the same size. */
int log_copy_accept(const struct log_copy *log, const struct checkpoint *c, struct span note,
		    struct fault *f);
/* Replaces the signatures of all stored checkpoints that have the text of `note`. Returns false if
 * there is none. */
bool log_copy_update_signatures(const struct log_copy *log, const struct checkpoint *c,
				struct span note);
/* Call it when the entries have changed. A complete target becomes the proved checkpoint. */
void log_copy_advance(const struct log_copy *log);
/* Makes a verified checkpoint both the target and the largest one. */
void log_copy_set_target(const struct log_copy *log, const struct checkpoint *c, struct span note);
/* Replaces one kind of checkpoint by another, or deletes it if the other does not exist. */
void log_copy_replace(const struct log_copy *log, enum head_kind kind, enum head_kind by);

/* --- forks --- */

/*
 * The second branch of a forked log is stored as a log named "<origin>/branch". It is fetched and
 * verified like any other log, and does not change once it has entries.
 */
void branch_origin(const char *origin, char out[ORIGIN_MAX + 1]);
/* Writes the origin without that suffix. Returns true if it had the suffix. */
bool branch_main(const char *origin, char out[ORIGIN_MAX + 1]);

uint64_t log_copy_fork_level(const struct log_copy *log);
/* Returns false if there is no readable evidence. The result is valid until the next write. */
bool log_copy_read_evidence(const struct log_copy *log, struct fork_evidence *out);
/* Stores verified evidence, and freezes the log. If neither branch is stored, one becomes the
 * target. */
void log_copy_store_evidence(const struct log_copy *log, const struct fork_row *row);
/* Stops fetching. The target stays only if some of its entries are stored. */
void log_copy_freeze(const struct log_copy *log);
/* Makes the other checkpoint of the evidence the target, because the current target does not
 * continue the stored entries or, with `may_return`, because no peer had it. */
void log_copy_switch_branch(const struct log_copy *log, bool may_return);
/* Call it when the evidence or the entries have changed. Sets the target of the second branch as
 * soon as the branch that the log holds is known. Returns that branch's number if the target is
 * new, or 0. */
uint32_t log_copy_follow_branch(const struct log_copy *log);

#endif
