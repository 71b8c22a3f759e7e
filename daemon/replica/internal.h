/* The functions that the files of the replica share, lowest first. */
#ifndef TRAC_REPLICA_INTERNAL_H
#define TRAC_REPLICA_INTERNAL_H

#include "daemon/replica/replica.h"
#include "proto/fork/fork.h"

/* The result of handling a peer's data. */
enum outcome {
	OUTCOME_ACCEPTED,    /* The data has passed this step, and is finally stored or compared. */
	OUTCOME_STALE,       /* The data is late or does not fit. The sender is not at fault. */
	OUTCOME_UNKNOWN_KEY, /* The local member log does not assign the signing key to the log. */
	OUTCOME_CONFLICT,    /* The data is validly signed, but contradicts the stored entries. */
	OUTCOME_INVALID,     /* The sender is at fault. */
	OUTCOME_FAILED,      /* The local storage has failed. */
};

/* The handling of one effect with a peer's data. */
struct intake {
	const struct replica *r;
	const struct gossip_effect *effect;
	struct replica_log log;
	struct fault error; /* for OUTCOME_INVALID and OUTCOME_FAILED */
	uint64_t conflict_size,
		other_size; /* of a new fork whose common prefix can be searched for */
	bool is_common;     /* the result of a comparison */
};

/* --- access.c --- */

bool access_is_own(const struct replica *r, const struct log_id *id);
bool access_is_member_log(const struct replica *r, const struct log_id *id);
/* Returns the result of the host's open(). */
int access_open(const struct replica *r, const struct log_id *id, enum replica_access access,
		struct replica_log *out, struct fault *f);
/* Opens the log of the effect for writing. Returns OUTCOME_ACCEPTED on success. */
enum outcome access_begin_intake(struct intake *in, enum replica_access access);
/* Opens a log for reading. Returns false if it is unknown or cannot be read. */
bool access_read(const struct replica *r, const struct log_id *id, struct replica_log *out);
void access_close(const struct replica *r, struct replica_log *log);
void access_note(const struct replica *r, const struct replica_log *log,
		 enum replica_change_kind kind, size_t bytes);
/* Describes a stored log for the rules of proto/fork/fork.h. With `known`, the view includes the
 * stored evidence. The view is valid until the next write. */
void access_view(const struct replica *r, const struct log_id *id, const struct log_copy *log,
		 struct fork_view *out, struct fork_evidence *known);
/* Verifies a checkpoint's signature, and sets its key. Returns OUTCOME_ACCEPTED if it is valid. */
enum outcome access_verify(const struct replica *r, const struct log_id *id,
			   const struct head *checkpoint, struct verifier *key, struct fault *f);
void access_log_line(const struct replica *r, bool is_urgent, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* --- succession.c: the member log after its key has been replaced; no effect on other logs --- */

/* Returns false if a replaced key has signed a checkpoint of the evidence. */
bool succession_blames_author(const struct replica *r, const struct replica_log *log,
			      const struct fork_evidence *e);
/* Returns true, and raises an alert, if a replaced key signed the entries that a checkpoint
 * contradicts. */
bool succession_holds_replaced(const struct replica *r, const struct replica_log *log,
			       const struct head *checkpoint);
/* Returns true if a verified checkpoint ends the fork. The checkpoint then becomes the target. */
bool succession_ends_fork(const struct replica *r, const struct replica_log *log,
			  const struct head *checkpoint, const struct verifier *key,
			  struct span note);
/* Returns false if a checkpoint that awaits its entries has a later key than `checkpoint`. If
 * `checkpoint` has the later key, it becomes the target. */
bool succession_prefer_later(const struct replica *r, const struct replica_log *log,
			     const struct head *checkpoint, struct span note);

/* --- forks.c --- */

/* These handle a verified checkpoint, or a frame of the target, that contradicts the open log. */
enum outcome forks_handle_checkpoint(struct intake *in, const struct head *checkpoint);
enum outcome forks_handle_frame(struct intake *in, const struct range_taken *range);
/* These execute GOSSIP_DO_STORE_EVIDENCE and GOSSIP_DO_CHECK_PROOF. */
enum outcome forks_receive_evidence(struct intake *in);
enum outcome forks_receive_proof(struct intake *in);
void forks_compare_branches(const struct replica *r, const struct gossip_effect *effect);
/* Handles a verified checkpoint of a forked log. Only the final version of a closed log is
 * fetched. */
enum outcome forks_fetch_final(struct intake *in, const struct head *checkpoint, struct span note);

/* --- sign.c --- */

/* Writes the note to store for a verified checkpoint: the author's signature, and the valid
 * cosignatures of both the checkpoint and its stored copy. Fails with FAULT_UNPROVED if a
 * cosignature is invalid. */
int sign_merge_cosignatures(const struct replica *r, const struct log_copy *log,
			    const struct head *checkpoint, const struct verifier *key,
			    struct buffer *out, struct fault *f);
int sign_cosign(const struct replica *r, const struct log_id *id, struct fault *f);

/* --- intake.c: GOSSIP_DO_STORE_CHECKPOINT and GOSSIP_DO_STORE_ENTRIES --- */

enum outcome intake_checkpoint(struct intake *in);
enum outcome intake_entries(struct intake *in);

/* --- send.c --- */

/* Executes any of the four effects that send stored data. */
void send_stored(const struct replica *r, const struct gossip_effect *effect);

/* --- holding.c --- */

/* Returns true if the holding log has the entries of the own log's target checkpoint. */
bool holding_has_signed(const struct replica *r);
/* Executes GOSSIP_DO_HOLD or GOSSIP_DO_RESUME. */
int holding_move(const struct replica *r, enum gossip_effect_type type, struct fault *f);

#endif
