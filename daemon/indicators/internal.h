/* This is the state of the subsystem, and what its files share. No other directory includes it. */
#ifndef TRAC_INDICATORS_INTERNAL_H
#define TRAC_INDICATORS_INTERNAL_H

#include "daemon/indicators/indicators.h"
#include "proto/wire/control.pb-c.h"
#include "store/counters/counters.h"

/* The authority's progress in passing on the keys of revoked workshops' reports. */
struct revoked_reports {
	struct job step;
	uint64_t state;       /* a hash of the hubs and of the revoked logs, or 0 */
	unsigned next_member; /* the index in the registry */
};

/* The news that an early report contains, or would contain. */
struct report_changes {
	uint64_t households; /* hand-overs that no earlier report covers */
	unsigned corrected;  /* months whose earlier report is replaced */
	bool is_few;         /* Some month gains fewer hand-overs than publish_threshold. */
	struct fault failure;
};

struct early_report {
	struct report_changes changes;
	/* The search for corrections. It runs after each commit while a report is valid. */
	struct job search;
	bool is_valid;
	struct position searched; /* the end of the entries that were searched */
	/* The hubs that, when last asked, held the first `size` entries of this node's log. */
	uint64_t size;
	bool is_asking, is_delivered; /* is_delivered: to all that answered */
	unsigned hub_count;
	char hub[HUBS_ASKED][MEMBER_NAME_MAX + 1];
};

/* The households of all months, counted for the monthly update of the public pages. */
struct household_count {
	enum { HOUSEHOLDS_UNCOUNTED, HOUSEHOLDS_QUEUED, HOUSEHOLDS_COUNTED } state;
	struct read_task read;
	struct households table;
	bool is_complete; /* It is false after a fault, and while entries wait to be counted. */
	struct fault fault;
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
	struct fault counting;       /* why entries were not counted before the current task */
	struct reporting *reporting; /* This is NULL unless reports are being written. */
	struct {
		unsigned next_month;       /* This month is reported next, or 0 if none is due. */
		bool has_moved_households; /* Entries may have been emptied since a report. */
		bool has_corrections;      /* An early report may have become false. */
	} pending;
	struct early_report early;
	struct {
		unsigned until; /* The public pages have the households up to this month. */
		unsigned asked; /* Other hubs are being asked for this month. */
		int64_t asked_ms;
		struct {
			unsigned until, asked;
			int64_t asked_ms;
		} late; /* the same for the table of late hand-overs */
		struct household_count count;
	} households;
	struct retirement *retirement;
	struct revoked_reports revoked;
};

struct snapshot;

/* --- indicators.c --- */

/* Lists the workshops whose logs this node holds. Without memory, the list stays empty. */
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
	struct indicators *indicators;
	struct read_task read;
	int (*work)(struct indicator_task *task, struct ledger *ledger);
	struct call *call;
	struct counters_source source;
	struct indicator_query query;
	struct snapshot *snapshot; /* NULL for the present */
	bool is_workshop;
	char asker[MEMBER_NAME_MAX + 1];
	struct households published, late; /* only for the public pages */
	/* These three are only for a HorizonRequest. */
	struct job copy;
	uint64_t entries_left;
	struct buffer households_text, late_text;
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
/* The same, but it leaves no changed block unsaved. */
int own_counters_save_all(struct indicators *self, struct fault *f);
/* Appends bytes that change whenever sums of households of these months are saved. */
int own_counters_write_version(struct indicators *self, int first_month, int last_month,
			       struct buffer *out, struct fault *f);
/* Whether the saved sums still include a row of recipients that was changed or deleted. */
bool own_counters_are_outdated(struct indicators *self);
/* Call this before the recipient of that event is deleted, so that its month keeps its totals. It
 * needs ledger_count_now() before, and privatedb_commit() afterwards. */
int own_counters_retain(struct indicators *self, struct txn *t, struct position at,
			const struct recipient *row, struct fault *f);
/* Adds the totals of the deleted rows of these months to a report. Returns 1, 0 if no row of these
 * months was deleted, or -1. */
int own_counters_add_retained(struct indicators *self, int first_month, int last_month,
			      struct stated *sums, struct fault *f);
/* Finds the first month with such totals, or UINT_MAX. */
int own_counters_first_retained(struct indicators *self, unsigned *month, struct fault *f);

/* --- reports.c --- */

/* Counts the current month of those steps again, because entries may move. */
void hand_overs_restart(struct indicators *self);
/* Ends those steps. */
void hand_overs_cancel(struct indicators *self);

/* Hashes the keys of the members that read new reports. */
void reports_hash_readers(const struct indicators *self, struct hash *out);
/* Returns true if this node's households reach the hubs only through its reports. */
bool reports_are_needed(const struct indicators *self);
/* Finds the newest report of a month, and returns how many reports that month has. */
unsigned reports_find(struct indicators *self, struct txn *t, unsigned month,
		      struct position *last);

/* A round examines a range of months, while the loop is idle. */
enum round_kind {
	ROUND_DUE,     /* reports the months that are due, and deletes old recipients */
	ROUND_MOVED,   /* reports only the months whose households have left the log */
	ROUND_EARLY,   /* reports all months up to the current one, and sets early.changes */
	ROUND_PREVIEW, /* only sets early.changes */
	ROUND_VERIFY,  /* withdraws the early reports whose hand-overs have changed */
};
/* No other round may be running. */
void reports_begin_round(struct indicators *self, enum round_kind kind);

/* --- early_report.c --- */

void early_report_init(struct indicators *self);
void early_report_destroy(struct indicators *self);
/* Verifies the early reports if this node has recorded a correction since the last call. */
void early_report_verify(struct indicators *self);
/* Begins this month's early report, unless it exists. Returns 0 if it exists or none is needed, 1
 * if the caller must ask again, and -1 if the node cannot report. */
int early_report_write(struct indicators *self, struct fault *f);

/* --- retirement.c --- */

int retirement_create(struct indicators *self, struct fault *f);
void retirement_destroy(struct indicators *self);

/* --- revoked_reports.c --- */

void revoked_reports_init(struct indicators *self);
/* Begins to pass on the keys, if this node is the authority and something has changed. */
void revoked_reports_update(struct indicators *self);

/* --- public_figures.c --- */

/* Counts the households of the last month on each 10th; call it now and then. */
void page_households_update(struct indicators *self);
void page_households_destroy(struct indicators *self);
/* Appends the text that is kept of them; none: there is none yet. */
int page_households_read(const struct indicators *self, struct buffer *out, struct fault *f);
/* The same for the table of late hand-overs. */
int page_late_read(const struct indicators *self, struct buffer *out, struct fault *f);

/* These read the published counts in the event loop, and then write the facts. */
int public_facts_prepare(struct indicator_task *task);
int public_facts_write(struct indicator_task *task, struct ledger *ledger);

#endif
