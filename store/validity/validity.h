/*
 * Decides which entries count. An entry does not count if its author was revoked before it, if it
 * is on only one branch of a forked log, or if its author has withdrawn it.
 */
#ifndef TRAC_STORE_VALIDITY_H
#define TRAC_STORE_VALIDITY_H

#include "store/index/index.h"
#include "store/watchlist/watchlist.h"

/* --- membership and corrections --- */

/* The size and root of a log's final version (proto/members/final.h). */
struct log_end {
	uint64_t size;
	struct hash root;
};

/* The membership and the private data by which events count. Only `author` is required. */
struct figures_rules {
	/* Returns true if the entry counts, and writes its author (MEMBER_NAME_MAX + 1 bytes). */
	bool (*author)(void *ctx, const char *origin, uint64_t index, char *name);
	void *ctx;
	bool (*is_hub)(void *ctx, const char *member);
	bool (*is_authority)(void *ctx, const char *member);
	bool (*is_revoked)(void *ctx, const char *member);
	bool (*closed)(void *ctx, const char *origin, struct log_end *end);
	/* Returns true if a hub has approved that redaction. */
	bool (*confirmed)(void *ctx, const char *origin, const Trac__Gap *gap);
	/* Returns the event with the details that this node can decrypt, for unpack_free(), or
	 * NULL. The counting thread may call it. */
	Trac__Event *(*whole)(void *whole_ctx, const Trac__Event *e);
	void *whole_ctx;
	const char *self; /* the member whose stock is kept */
};

struct standing {
	const struct registry *registry;
	const char *self; /* this node, whose entries count before it is admitted */
};

/* Returns the rules of a registry. They borrow `s`. */
struct figures_rules standing_rules(struct standing *s);
/* Adds entry `index` of the log with that origin to a history, as a bundle would describe it. */
void standing_add_event(struct history *h, const struct figures_rules *rules, const char *origin,
			uint64_t index, const Trac__Event *e);

/* Returns true if the author of the event at that position has undone or replaced it, by the rule
 * of proto/history: a correction counts unless it is itself corrected. */
bool index_is_withdrawn(struct index *x, struct txn *t, const struct registry *registry,
			struct position at, const Trac__Event *e);

struct counting_range {
	uint64_t from, to;
};
/* Sets out[1] to out[log_last()] to the entries of each log that are neither void nor contested. */
int standing_ranges(struct standing *s, struct txn *t, struct counting_range *out, struct fault *f);

/*
 * --- forked logs ---
 *
 * The entries that both branches share count. The others count only if the member log closes the
 * log on their branch. It does not matter which branch arrived first.
 */

/* In a log or in the other branch of one, the entries [from, to) count. */
struct contested {
	uint32_t log;
	uint64_t from, to;
};

struct contest {
	unsigned count, room;
	bool waits;            /* The result may change when a log grows. */
	bool only;             /* logs without a row do not count, as in a snapshot */
	struct contested *row; /* owned; ordered by log */
	uint64_t mark;         /* hash of all rows; 0: no log is forked. Indicators computed
	                                * under another mark are out of date */
};

/*
 * Updates c, which must be zero the first time. The result depends only on the evidence, on the
 * registry and, if waits is set, on the held entries. -1: FAULT_UNPROVED when damaged
 * evidence or a damaged tree makes a decision impossible.
 */
int contest_read(struct contest *c, struct txn *t, const struct figures_rules *rules,
		 struct fault *f);
void contest_clear(struct contest *c);
/* Orders the rows, as contest_counts() needs them. */
void contest_sort(struct contest *c);
/* The row of a log; NULL: none. */
const struct contested *contest_row(const struct contest *c, uint32_t log);
/* True unless the entry is excluded because of a fork. */
bool contest_counts(const struct contest *c, struct txn *t, struct position at);
/* True if an excluded entry still counts in the stock and the alarms (proto/event/wipe.h). It stays
 * out of the indicators, which must be reproducible from a snapshot of log sizes. */
bool contest_spares(const struct contest *c, struct txn *t, struct position at);

/* A forked log whose entries from `common` on are omitted, although some of them may be valid. */
struct open_fork {
	const struct member *author;
	const char *origin;
	uint64_t common;
	bool is_settled; /* The authority has chosen a version, but this node does not hold it. */
};
void contest_visit_open(struct txn *t, const struct registry *r,
			void (*visit)(void *ctx, const struct open_fork *fork), void *ctx);

/* Finds the checkpoint that a revocation from that entry on should keep: that of the final version
 * if there is one, or else of the branch that fits the revocation best. `other` selects the
 * opposite branch. Returns false if the branch has no signed entry. */
bool contest_choose_final(struct txn *t, const struct registry *r, const struct member *m,
			  uint64_t revoked_from, bool other, struct checkpoint *out);

/* Returns the event at a position, or NULL if it neither counts nor is spared. Free it with
 * unpack_free(). */
Trac__Event *contest_read_event(const struct contest *c, struct txn *t, struct position at);

#endif
