/* This is the state of the subsystem, and what its files share. No other directory includes it. */
#ifndef TRAC_INDICATORS_INTERNAL_H
#define TRAC_INDICATORS_INTERNAL_H

#include "daemon/indicators/indicators.h"
#include "proto/counting/counting.h"
#include "proto/wire/control.pb-c.h"
#include "store/counters/counters.h"

/* The authority's progress in passing on the keys of revoked workshops' reports. */
struct revoked_reports {
	struct job step;
	uint64_t state;       /* a hash of the hubs and of the revoked logs, or 0 */
	unsigned next_member; /* the index in the registry */
};

/* The state of trac indicators send. */
struct early_report {
	/* What the last round has sent, or would send. */
	uint64_t households; /* hand-overs that no earlier total covers */
	unsigned corrected;  /* months whose earlier total is replaced */
	bool has_news, is_few;
	struct fault failure;
	uint64_t sent_size; /* of this node's log, after the last round on request */
	int64_t sent_ms;    /* when such a round last recorded a total, or 0 */
	/* The hubs that, when last asked, held the first `size` entries of this node's log. */
	uint64_t size;
	bool is_asking, is_delivered; /* is_delivered: to all that answered */
	unsigned hub_count;
	char hub[HUBS_ASKED][MEMBER_NAME_MAX + 1];
};

/* The state of published_years.c. */
struct year_counting {
	struct indicators *indicators;
	unsigned last,
		until;    /* the month whose count is awaited, and the last one that is stored */
	int64_t since_ms; /* when that wait began */
	bool agrees[MEMBERS_MAX]; /* the hubs that have no newer tables, by their index */
	unsigned turn;
	bool is_busy; /* It is asking or counting. */
	struct read_task read;
	struct households now;
	bool is_complete; /* `now` lacks no entry of the store. */
};

struct indicators {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct privatedb *privatedb;
	struct record *record;
	struct queries *queries;
	const struct settings *settings;
	struct store *store;
	struct registry *registry;
	const struct own_log *own;

	struct snapshot *snapshot; /* These two are NULL until they are requested. */
	struct difference *difference;
	struct fault counting; /* why entries were not counted before the current task */
	struct round *round;   /* This is NULL unless totals are being counted. */
	struct early_report early;
	struct year_counting years;
	struct job years_retry;
	struct retirement *retirement;
	struct revoked_reports revoked;
};

struct snapshot;

/* --- indicators.c --- */

/* Lists the workshops whose logs this node holds. */
void suppliers_list(const struct indicators *self, struct txn *t, Trac__IndicatorReply *reply);
void suppliers_clear(Trac__IndicatorReply *reply);

/* --- answers.c --- */

/* Returns true if the request is only about this member. */
bool asked_is_own(const struct indicators *self, const Trac__IndicatorRequest *q);
int asked_read(const struct indicators *self, const Trac__IndicatorRequest *q,
	       struct indicator_query *out, struct fault *f);

/* --- tasks.c --- */

/* The event loop fills a task, and then work() runs on a snapshot of the ledger. */
struct indicator_task {
	struct member_titles titles; /* only for the public figures */
	struct indicators *indicators;
	struct read_task read;
	int (*work)(struct indicator_task *task, struct ledger *ledger);
	struct call *call;
	struct counters_source source;
	struct indicator_query query;
	struct snapshot *snapshot; /* NULL for the present */
	bool is_workshop;
	char asker[MEMBER_NAME_MAX + 1];
	struct published_tables published; /* only for the public pages */
	/* These three are only for a HorizonRequest. */
	struct job copy;
	uint64_t entries_left;
	struct buffer table_text[PUBLISHED_TABLES];
	struct fault fault;
};

/* --- hubs.c --- */

/* Replaces the local reply of a node that stores only some logs by the reply of a hub. */
void indicators_ask_hubs(struct indicators *self, struct call *c);
/* Replaces such a local reply by a refusal, unless it already refuses an invalid request. */
void indicators_discard_partial(const struct indicators *self, struct buffer *reply);

/* --- snapshot.c --- */

/* The figures of this horizon; listed: with what each device counts for. NULL: refused; FAULT_BUSY:
 * not all are computed yet, ask again. */
struct snapshot *snapshot_find(struct indicators *self, struct span text, bool listed,
			       struct fault *f);
/* Begins to read their counters, for figures_counted(). End it with txn_abort(). */
struct txn *snapshot_begin(struct snapshot *h, struct fault *f);
/* Sets all of a source except its transactions. */
void snapshot_describe(const struct snapshot *h, struct counters_source *out);
/* Keeps the node's snapshot for a task. Unpinning it discards a copy that is unfinished. */
void snapshot_pin(struct snapshot *h);
void snapshot_unpin(struct indicators *self);
int64_t snapshot_ms(const struct snapshot *h);
unsigned snapshot_read(const struct snapshot *h, struct horizon *row, unsigned room);
/* Gives back the room of figures that nobody asked for during the last ten minutes. */
void snapshot_expire(struct indicators *self);
void snapshot_destroy(struct indicators *self);
void difference_destroy(struct indicators *self);
/* Computes a part of the requested snapshot, or begins one of the present. Pin the result. */
struct snapshot *snapshot_request(struct indicators *self, const Trac__HorizonRequest *q,
				  struct fault *f);
/* Copies a slice of the present counters. Returns 1 if more remain, 0 if none do, or -1. */
int snapshot_copy(struct snapshot *h, struct fault *f);
/* Ends the read transaction of a running copy, whose request then fails with FAULT_BUSY. */
void snapshot_cancel_copy(struct indicators *self);
/* The first runs in the event loop, and the second in the worker thread. */
int snapshot_prepare_reply(struct indicator_task *task, const Trac__HorizonRequest *q,
			   struct fault *f);
int snapshot_write_reply(struct indicator_task *task, struct ledger *ledger);

/* --- own_counters.c --- */

/* An authority without other members has nobody to report to, and counts like a workshop. */
bool own_counters_is_only_member(const struct indicators *self);
/* Whether the node's indicators use its own rows. A hub reads its sums like those of others. */
bool own_counters_are_used(const struct indicators *self);
/* Begins a read transaction, and fills the empty tally with what the households of the query's
 * months add to its counters. The caller must end both. Call ledger_count_now() first. FAULT_BUSY
 * means that much is still to be computed, so ask again. */
struct txn *own_counters_begin(struct indicators *self, const struct figures_query *q,
			       struct tally *changes, struct fault *f);
/* The rules by which events count with their households. Test reader->fault after using them. */
struct figures_rules own_counters_rules(struct indicators *self, struct recipients_reader *reader);
/* Saves changed blocks for a few milliseconds. Call it when all entries are counted. Returns 1 if
 * more are due, 0 if not, or -1. */
int own_counters_catch_up(struct indicators *self, struct fault *f);
/* Whether the saved sums still include a row of recipients that was changed or deleted. */
bool own_counters_are_outdated(struct indicators *self);
/* Call this before the recipient of that event is deleted, so that its month keeps its totals. It
 * needs ledger_count_now() before, and privatedb_commit() afterwards. */
int own_counters_retain(struct indicators *self, struct txn *t, struct position at,
			const struct recipient *row, struct fault *f);
/* Adds the sums of the deleted rows of a month to a total. */
int own_counters_add_retained(struct indicators *self, int month, struct total *sums,
			      struct fault *f);

/* --- sent_totals.c --- */

/* The totals of this node that are in force. Begin with zeros. */
struct sent_totals {
	unsigned count, room;
	Trac__Event **event; /* owned; each has a value in HandOvers.until */
	unsigned next;       /* the number of the next total */
};

/* Hashes the keys of the members that read new totals. */
void sent_hash_readers(const struct indicators *self, struct hash *out);
/* Returns the entry_rank() of an entry of this node, or a larger one. */
uint64_t sent_rank(const struct indicators *self, struct position at);
/* Returns true if a recipient of that month without a département counts in the workshop's. */
bool sent_assumes_department(struct indicators *self, struct txn *t, unsigned month);
/* Reads the totals. Those of earlier releases are found only in the years of these months. */
void sent_read(struct indicators *self, struct txn *t, unsigned first_month, unsigned last_month,
	       struct sent_totals *out);
void sent_clear(struct sent_totals *s);
/* Returns true if a hub cannot read that total. */
bool sent_lacks_readers(const struct indicators *self, const Trac__HandOvers *total);

/* Entries that are recorded in one commit. Begin with sending_begin(). */
struct sending {
	struct indicators *indicators;
	unsigned number; /* of the next total */
	unsigned count;
	struct buffer entries; /* as spans */
};

struct sending sending_begin(struct indicators *self, const struct sent_totals *sent);
/* `header` has all fields of the total except its sums, its readers and its encryption. */
int sending_add_total(struct sending *s, Trac__HandOvers header, struct total *sums,
		      struct fault *f);
int sending_withdraw(struct sending *s, const Trac__Event *total, struct fault *f);
/* Replaces a total with the same one for the present hubs. Returns 0 also if it is not readable. */
int sending_repeat(struct sending *s, const Trac__Event *total, struct fault *f);
/* Records the entries unless rc is -1, and frees them. */
int sending_end(struct sending *s, int rc, struct fault *f);

/* --- due_totals.c --- */

/* The hand-overs of one month and département that no earlier total has had. */
struct news {
	uint64_t standing, changes; /* also of those whose details are lost */
	uint64_t countable, ranks;
};

/* What this node's log has of each month, and the sums that are being counted for new totals. */
struct due_totals {
	unsigned first_month;
	uint64_t until; /* Later entries wait for the next totals. */
	struct backlog log;
	struct news *news; /* for each item of the log */
	struct sent_totals sent;
	struct totals_plan plan;
	struct total *sums; /* for each month of the plan */
	uint64_t *since;    /* the same; the rank from which its hand-overs are counted */
};

/* Reads only the log and the totals in force. The log then has the counts that a hub has. */
void due_read_log(struct indicators *self, struct txn *t, struct due_totals *d);
/* Chooses the months up to `last_due` that are to be counted. Set plan.has_consent and plan.is_last
 * first, and call due_clear() also after a failure. */
int due_begin(struct indicators *self, struct txn *t, unsigned last_due, struct due_totals *d,
	      struct fault *f);
bool due_needs(const struct due_totals *d, const struct recipient *row);
void due_count(struct indicators *self, struct txn *t, const struct figures_rules *rules,
	       struct due_totals *d, const struct recipient *row);
/* Decides which of the counted months are sent. */
void due_assign(struct indicators *self, struct due_totals *d, struct early_report *out);
int due_send(struct indicators *self, struct due_totals *d, struct fault *f);
void due_clear(struct due_totals *d);

/* --- declaration.c --- */

/* Records the authority's number for a revoked member. Sets how many hand-overs it covers. */
int declaration_record(struct indicators *self, const Trac__Declaration *q, uint64_t *hand_overs,
		       struct fault *f);

/* --- totals.c --- */

/* Returns true if this node's households reach the hubs only through its totals. */
bool totals_are_needed(const struct indicators *self);

enum round_kind {
	ROUND_DUE,     /* sends the totals that are due, and deletes old recipients */
	ROUND_SEND,    /* makes every month exact, with the workshop's consent */
	ROUND_PREVIEW, /* only counts what ROUND_SEND would send */
	ROUND_RETIRE,  /* sends the hand-overs that no total has had, however few they are */
};
/* No other round may be running. */
void totals_begin_round(struct indicators *self, enum round_kind kind);
/* Begins a round if one is due. The work continues while the loop is idle. */
void totals_send_due(struct indicators *self);
/* Counts the months of the round again, because entries may move. */
void totals_restart(struct indicators *self);
void totals_cancel(struct indicators *self);

/* --- early_report.c --- */

void early_report_destroy(struct indicators *self);
/* Begins to send all that waits. Returns 0 if nothing does, 1 if the caller must ask again, and -1
 * if the node cannot send. */
int early_report_write(struct indicators *self, struct fault *f);

/* --- retirement.c --- */

void retirement_create(struct indicators *self);
void retirement_destroy(struct indicators *self);

/* --- revoked_reports.c --- */

void revoked_reports_init(struct indicators *self);
/* Begins to pass on the keys, if this node is the authority and something has changed. */
void revoked_reports_update(struct indicators *self);

/* --- published_years.c --- */

void years_init(struct indicators *self);
/* Fixes or copies the public counts of the years that have ended. Call it now and then. */
void years_update(struct indicators *self);
void years_destroy(struct indicators *self);
/* Fills empty buffers with the stored tables. Clear them also after a failure. */
int years_read_text(const struct indicators *self, struct buffer text[PUBLISHED_TABLES],
		    struct fault *f);
/* Adds the texts to a reply, which borrows them. */
void years_add_text(const struct buffer text[PUBLISHED_TABLES], Trac__HorizonReply *r);
/* Clear the result also after a failure. */
int years_read(const struct indicators *self, struct published_tables *out, struct fault *f);
/* Counts the households by year and by their département. */
int years_count(const struct counters_source *s, struct households *out, struct fault *f);

/* --- public_figures.c --- */

/* These read the published counts in the event loop, and then write the facts. */
int public_facts_prepare(struct indicator_task *task);
int public_facts_write(struct indicator_task *task, struct ledger *ledger);

#endif
