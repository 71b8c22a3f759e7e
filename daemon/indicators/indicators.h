/*
 * Indicators: turns the ledger's counters into answers, reports and public figures.
 *
 * It owns the encrypted sums of this workshop's households, its totals for hubs, the
 * indicators of an earlier snapshot, and the household counts of a hub's public pages.
 *
 * Invariants:
 * - Households leave a workshop only as totals, which only hubs can decrypt.
 * - Except on request, a total has ten hand-overs that no other one has (totals_plan.h).
 * - A number that may be incomplete is a range or a lower bound, and is never shown as exact.
 *
 * Threads: only the event loop may call these functions.
 */
#ifndef TRAC_INDICATORS_INDICATORS_H
#define TRAC_INDICATORS_INDICATORS_H

#include "daemon/keys/keys.h"
#include "daemon/ledger/ledger.h"
#include "daemon/privatedb/privatedb.h"
#include "daemon/query/query.h"
#include "daemon/record/record.h"
#include "daemon/replication/replication.h"
#include "daemon/runtime/runtime.h"

struct indicators;

struct indicators_dependencies {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct privatedb *privatedb;
	struct record *record;
	struct queries *queries;
};

struct indicators *indicators_create(const struct indicators_dependencies *d);
void indicators_destroy(struct indicators *self);

/* --- handlers of requests (daemon/server/requests.c). Each writes one packed Reply. --- */

typedef void indicators_handler(struct indicators *self, const Trac__Request *q, struct buffer *b);
/* Lists the devices behind an indicator, or the events of a period. */
indicators_handler indicators_answer_explain;
/* Lists what has changed between two snapshots, in parts. */
indicators_handler indicators_answer_difference;
/* Counts the household details that other members can read in this node's logs. */
indicators_handler indicators_answer_exposure;
indicators_handler indicators_answer_retire;
indicators_handler indicators_answer_early_report;

/* --- handlers that may make their call pending --- */

/* Evaluates indicators. A node that stores only some logs asks hubs for those of other members. A
 * workshop that asks learns only what the households of others add to the whole country. */
void indicators_start_evaluation(struct indicators *self, struct call *c);
/* Answers a HorizonRequest. A snapshot of the present has the counters as they are now. */
void indicators_start_snapshot(struct indicators *self, struct call *c);
/* Always makes the call pending. It needs no request, and its reply has the facts of the dashboard
 * (daemon/pages/facts.h) instead of a packed Reply. */
/* The public titles of the members, in the order of the registry. */
struct member_titles {
	unsigned count;
	char (*at)[TITLE_MAX + 1]; /* owned */
};
void indicators_start_public(struct indicators *self, struct call *c, struct member_titles titles);
/* Refuses a request about the indicators of other members, whose logs this node lacks. */
void indicators_refuse_without_logs(const struct indicators *self, struct buffer *b);

/* --- totals of households --- */

/* Returns MONTH_NUMBER(). */
unsigned indicators_last_due_month(void);
/* Returns the number of this node's hand-overs that wait for a total. */
uint64_t indicators_count_waiting(struct indicators *self, struct txn *t);

/* --- public pages --- */

/* Replies to another hub that asks for the published counts of households. */
void indicators_answer_households(struct indicators *self, struct buffer *b);

#endif
