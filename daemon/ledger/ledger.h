/*
 * The ledger: the logs that this node stores, and everything that is derived from them.
 *
 * It owns the store (LMDB), the registry of members, the state of this node's log, the journal, the
 * single write transaction, the index, the counters of the indicators, the high-water marks, and a
 * thread for long reads.
 *
 * Invariants:
 * - An entry of this node is acknowledged once it is in the journal, and every transaction sees it
 *   from then on. The databases are committed later, and only then is the entry signed.
 * - All other writes of one turn of the loop share a transaction. Observers learn of a write only
 *   after its commit.
 * - The high-water mark of this node's log is on disk before its checkpoint is signed, so a
 *   restored copy can never sign a second history.
 * - The store, the registry and struct own_log keep their addresses. The index and the counters are
 *   replaced when entries move, so never keep a pointer to them.
 *
 * Threads: only the event loop may call these functions, except on the snapshot of a read task.
 */
#ifndef TRAC_LEDGER_LEDGER_H
#define TRAC_LEDGER_LEDGER_H

#include "daemon/keys/keys.h"
#include "daemon/runtime/runtime.h"
#include "proto/fork/fork.h"
#include "proto/members/registry.h"
#include "proto/note/fence.h"
#include "proto/wire/gossip.h"
#include "store/derived/derived.h"
#include "store/index/index.h"
#include "store/log/heads.h"
#include "store/lookup/lookup.h"

struct ledger;

/* Opens the store, with an empty registry. Replication then loads the member log. */
struct ledger *ledger_open(struct runtime *runtime, struct keys *keys, struct fault *f);
/* Opens the index and the counters, and begins to accept writes. */
int ledger_start(struct ledger *self, struct fault *f);
/* Commits what is waiting, and forgets the observers. Call it before they are destroyed. */
void ledger_stop(struct ledger *self);
void ledger_close(struct ledger *self);

const struct settings *ledger_settings(const struct ledger *self);
struct store *ledger_store(const struct ledger *self);
struct registry *ledger_registry(const struct ledger *self);
struct index *ledger_index(const struct ledger *self);
/* Only the indicators need this, for the private details of hand-overs. */
struct figures *ledger_figures(const struct ledger *self);
/* Returns the local number of the member log. */
uint32_t ledger_member_log(const struct ledger *self);
/* Creates the member log if it is missing, and sets its size. */
int ledger_open_member_log(struct ledger *self, uint64_t *size, struct fault *f);

/* --- this node's log --- */

struct own_log {
	char origin[ORIGIN_MAX + 1];
	struct log_id id;
	uint32_t number;
	uint64_t size;        /* This counts the durable entries. */
	uint32_t holding_log; /* In quarantine, new entries go to this log. Otherwise it is 0. */
	uint64_t holding_size;
	uint64_t
		numbered_size; /* the holding size when the numbers of its events were last saved */
	bool awaits_restore;   /* The node was restored, and its log has not come back yet. */
	bool is_suspect;       /* The store may be an old copy, so the node is in quarantine. */
	bool is_blocked;       /* A move of entries has failed, so nothing can be recorded. */
	bool keeps_own_scope;  /* The node keeps only the logs that concern it. */
};

/* Only the functions of the ledger change the result. */
const struct own_log *ledger_own_log(const struct ledger *self);
/* Returns true if an entry can be added to this node's log itself, and not to the holding log. */
bool ledger_may_append(const struct ledger *self);
/* Returns true if the member log lists another signing key under this node's name. */
bool ledger_has_other_key(const struct ledger *self);
/* Returns true if the present key may sign checkpoints. The core also waits for its peers. */
bool ledger_may_sign(const struct ledger *self);
/* Returns true if nothing suggests that peers hold more of this node's log. */
bool ledger_is_complete(const struct ledger *self);
/* Returns true if the log is in a state to be signed on the word of a USB drive, without peers. */
bool ledger_may_sign_offline(const struct ledger *self);
bool ledger_is_standalone(const struct ledger *self);
/* Returns true if the member log lists this node with its present key, and has not revoked it. */
bool ledger_is_admitted(const struct ledger *self);
/* Returns true for this node's log, and for those of its earlier epochs. */
bool ledger_is_author(const struct ledger *self, struct txn *t, uint32_t log);

/* Makes the log with that origin this node's log, as at the start of an epoch. */
int ledger_adopt_log(struct ledger *self, const char *origin, struct fault *f);
/* Reads the sizes in struct own_log again, after entries have moved. */
void ledger_read_sizes(struct ledger *self, struct txn *t);
void ledger_suspect(struct ledger *self);
void ledger_begin_holding(struct ledger *self, uint32_t holding_log);
void ledger_end_quarantine(struct ledger *self);
void ledger_set_blocked(struct ledger *self, bool is_blocked);
void ledger_set_own_scope(struct ledger *self, bool keeps_own_scope);
/* Returns the number of entries in the holding log. */
uint64_t ledger_count_held(const struct ledger *self);
/* Returns true if a reference such as "alpha/12" names the future position of an entry in the
 * holding log, and sets its present index. */
bool ledger_find_held(const struct ledger *self, const char *reference, uint64_t *index);
/* Moves the entries of a log, from `first` on, to the end of another log. Call
 * ledger_read_sizes() afterwards. After a failure, the index and the counters may be NULL. */
int ledger_move_entries(struct ledger *self, uint32_t from, uint64_t first, uint32_t to,
			struct fault *f);

/* --- writing --- */

/* Returns the open write transaction, and begins one if necessary. Returns NULL on failure.
 * Never open a second one, and tell no client or peer of a write before its commit. */
struct txn *ledger_write(struct ledger *self, struct fault *f);
/* Registers entries that were appended in that transaction, or with 0 entries, new checkpoints.
 * A large transaction is committed at once. */
void ledger_note_change(struct ledger *self, const struct log_id *log, uint32_t number,
			uint64_t first, unsigned entries, size_t bytes);
/* Requests a commit in this turn of the loop, even if no transaction is open. */
void ledger_commit_soon(struct ledger *self);
/* Lets the transaction wait some milliseconds for more frames. */
void ledger_expect_frames(struct ledger *self, bool more_follows);
void ledger_commit(struct ledger *self);
/* Commits until no transaction is open, because observers may write again. Call it before
 * beginning a write transaction of your own. */
void ledger_settle(struct ledger *self);

/* After a failed write, stops the node if the state on disk is unknown, or else raises an alert. */
void ledger_report_failure(struct ledger *self, const struct fault *f);

/* --- new entries of this node --- */

struct ledger_batch {
	unsigned count;
	const struct span *entry;
	const struct span *keys; /* These are their index keys (event_keys_write()), or NULL. */
	struct span rows;        /* These private rows become durable together with the entries. */
	void (*acknowledge)(void *ctx); /* It is called as soon as they are, and may be NULL. */
	void *ctx;
};

/* Call this before a batch is collected. It fails while the last commit cannot be repeated, as on a
 * full disk. It may commit. */
int ledger_prepare_append(struct ledger *self, struct fault *f);
/* Appends a batch to this node's log, or to the holding log, with a single flush. It fails if the
 * disk has no space for the late commit. */
int ledger_append(struct ledger *self, const struct ledger_batch *b, struct fault *f);
/* If an event was refused because the disk is full, says how much space to free, and raises the
 * alert. Any other error is left as it is. */
void ledger_explain_full(struct ledger *self, struct fault *f);
/* Returns the rows of all batches that are still in the journal. */
struct span ledger_unsaved_rows(const struct ledger *self);
/* Commits if the store lacks entries of the journal. Nothing may be signed after a failure. */
int ledger_commit_entries(struct ledger *self, struct fault *f);
/* Fails unless the journal is empty, as it normally is after ledger_settle(). */
int ledger_check_saved(const struct ledger *self, struct fault *f);
/* Fails if the journal may have rows. A replay could then undo a deletion of private data. */
int ledger_check_rows_saved(const struct ledger *self, struct fault *f);

/* Each commit first calls these two. */
struct batch_source {
	void (*flush)(void *ctx); /* It appends the events that are waiting. */
	int (*save_rows)(void *ctx, struct span rows, struct fault *f);
};
void ledger_set_batch_source(struct ledger *self, const struct batch_source *source, void *ctx);
/* Has the waiting events appended now, without a commit. */
void ledger_flush_batch(struct ledger *self);

/* --- observers --- */

/* Any function may be NULL. The first four follow a commit, in this order. */
struct ledger_observer {
	void (*committed)(void *ctx, uint32_t log);
	/* Applies new statements of the member log, and returns true if the registry has grown. */
	bool (*members_stored)(void *ctx);
	void (*log_changed)(void *ctx, const struct log_id *log);
	void (*members_changed)(void *ctx);
	/* All entries are counted. Does optional work, and returns true if more is due. */
	bool (*summarise)(void *ctx);
	void (*counted)(void *ctx);
	/* Entries may be about to move (ledger_pause()). */
	void (*paused)(void *ctx);
};
/* Observers are called in the order of their registration. */
void ledger_observe(struct ledger *self, const struct ledger_observer *observer, void *ctx);
/* Notifies the observers of a statement that was committed outside the shared transaction. */
void ledger_announce_members(struct ledger *self);

/* --- the index and the counters --- */

/* Makes space in the index for the largest commit, and may commit. If it returns false, new
 * entries must be refused, because lookups would not find them. */
bool ledger_reserve_index(struct ledger *self);
/* Writes the tail of the index while that is still quick. Returns true if it did. */
bool ledger_flush_index_early(struct ledger *self);
bool ledger_is_deriving(const struct ledger *self);
/* Keeps redaction and counting going while peers leave the loop no idle moment. It may commit. */
void ledger_keep_counting(struct ledger *self, bool more_follows);
/* Counts all entries. Fails with FAULT_BUSY if there are too many for one request. */
int ledger_count_now(struct ledger *self, struct fault *f);
/* Call this when the membership or a fork may have changed. Only the devices concerned are counted
 * again. */
void ledger_recount(struct ledger *self);
/* Has the device of one entry counted again, as when a report has become readable. */
void ledger_recount_entry(struct ledger *self, struct position at);
/* Has everything counted again. */
void ledger_drop_counters(struct ledger *self);
/* Returns about how many entries a recount has left, or 0 if the figures are not partial. */
uint64_t ledger_recount_left(const struct ledger *self, struct txn *t);
/* Returns true while derived rows may contain a text of a redacted entry. */
bool ledger_may_show_redacted(const struct ledger *self, struct txn *t);
/* Waits for the other threads. Call it before the registry changes, entries move, or the store
 * gets another file. */
void ledger_pause(struct ledger *self);
/* These two surround a change that the index cannot follow. */
int ledger_open_derived(struct ledger *self, struct fault *f);
void ledger_close_derived(struct ledger *self);
/* Returns the rules by which entries count. They are valid as long as the ledger. */
struct figures_rules ledger_counting_rules(struct ledger *self);
/* Sets the function that decrypts the monthly reports of others. The counting thread calls it. */
typedef Trac__Event *report_reader(void *ctx, const Trac__Event *e);
void ledger_set_report_reader(struct ledger *self, report_reader *read, void *ctx);
/* Returns true if a stored event has that code or normalised value as an identifier. */
bool ledger_has_identifier(struct ledger *self, struct txn *t, const char *value);

/* --- logs by the id that messages use --- */

struct known_log {
	struct txn *txn;
	uint32_t number; /* This is 0 while nothing of the log is stored. */
	char origin[ORIGIN_MAX + 1];
};

/* Opens a log for reading. Returns false if it is unknown, or if the store has failed. */
bool ledger_read_log(struct ledger *self, const struct log_id *id, struct known_log *l);
void ledger_close_log(struct known_log *l);
/* Opens or creates a log in the write transaction. Returns 1, 0 if it is unknown, or -1. */
int ledger_write_log(struct ledger *self, const struct log_id *id, struct known_log *l,
		     struct fault *f);

/* --- cosignatures --- */

/* Call this when the proved checkpoint of a log, or its cosignatures, have changed. */
void ledger_update_cosigned_head(struct ledger *self, struct txn *t, uint32_t log);
/* Finds an older checkpoint with more cosignatures, if the proved one has too few. */
bool ledger_find_older_cosigned_head(const struct ledger *self, struct txn *t, uint32_t log,
				     struct checkpoint *c, struct span *note);
/* Returns true if no checkpoint of the log satisfies witness_policy. */
bool ledger_lacks_cosignatures(const struct ledger *self, struct txn *t, uint32_t log);
/* Counts a cosignature by this hub, so that the next commit updates their high-water mark. */
void ledger_count_cosignature(struct ledger *self);
uint64_t ledger_cosignatures(const struct ledger *self);

/* --- forks of a log whose key was replaced --- */

/* Returns true if others can verify the evidence of that log's fork. */
bool ledger_fork_is_provable(const struct ledger *self, struct txn *t, uint32_t log);

/* --- high-water marks --- */

/* These files record how far the node has signed. They are outside the data directory, so that no
 * copy of it contains them. The setting "fence" names their directory. */
enum watermark_log { WATERMARK_OWN, WATERMARK_MEMBERS, WATERMARK_COSIGNED, WATERMARKS };

/* Writes an empty mark before an authority founds its network, so that a crash in between does
 * not look like a lost mark. */
int watermark_begin(struct ledger *self, struct fault *f);
/* Returns true if a mark shows a signed member log, or cannot be read. It needs no
 * watermark_open(). */
bool watermark_may_know_members(const struct ledger *self);
/* Reads the files. A damaged one makes the log suspect. */
int watermark_open(struct ledger *self, struct fault *f);
/* Compares the store with the marks, and makes the log suspect if it may be an old copy. */
int watermark_check_store(struct ledger *self, bool is_founding, bool is_misnamed, struct fault *f);
/* The same for a standalone workshop, which continues with an old copy and reports it. */
int watermark_check_standalone(struct ledger *self, struct fault *f);
enum fence_word watermark_compare(const struct ledger *self, struct txn *t,
				  enum watermark_log which);
/* These two return the signed size if the store lacked some of it at the start, or else 0. */
uint64_t watermark_own_size(const struct ledger *self);
uint64_t watermark_members_size(const struct ledger *self);
/* Writes the mark of this node's log. The checkpoint counts as signed from then on. */
int watermark_before_signing(struct ledger *self, const struct checkpoint *c, struct fault *f);
/* Call this before a statement, whose mark can only follow its commit. */
int watermark_check_writable(struct ledger *self, struct fault *f);
/* Writes the marks of what was newly signed. It does nothing in quarantine. */
int watermark_update(struct ledger *self, struct fault *f);
/* Writes all marks at the end of a quarantine, whatever they contained. */
int watermark_renew(struct ledger *self, struct fault *f);
int watermark_remove(const struct ledger *self, struct fault *f);
/* Returns the descriptor of their directory. */
int watermark_directory(const struct ledger *self);

/* --- long reads in another thread --- */

/* A task belongs to its caller, who keeps it until done() or ledger_cancel_read(). Its snapshot has
 * copies of the settings and of struct own_log, and an index that matches the transaction. work()
 * must not write, raise an alert, or log anything but a bug. */
struct read_task {
	void (*begin)(void *ctx); /* It may write before the snapshot is taken, and may be NULL. */
	void (*prepare)(void *ctx, struct txn *t); /* It runs in the loop, and may be NULL. */
	void (*work)(void *ctx, struct ledger *snapshot, struct txn *t);
	void (*done)(void *ctx, const struct fault *failure); /* It runs in the loop. */
	void *ctx;
	struct read_task *next;
};

/* Tasks run one at a time, in the order of their arrival. */
void ledger_queue_read(struct ledger *self, struct read_task *task);
/* Runs a short task at once, on the ledger itself. */
void ledger_read_here(struct ledger *self, const struct read_task *task);
/* Waits for the task if it is running. A task that is not queued is ignored. */
void ledger_cancel_read(struct ledger *self, const struct read_task *task);

#endif
