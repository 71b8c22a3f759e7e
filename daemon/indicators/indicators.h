/*
 * Indicators: turns the ledger's counters into answers, reports and public figures.
 *
 * It owns the encrypted sums of this workshop's households, its monthly reports to hubs, the
 * indicators of an earlier snapshot, and the household counts of a hub's public pages.
 *
 * Invariants:
 * - Households leave a workshop only as monthly sums, which only hubs can decrypt.
 * - A month is reported on the 3rd of the next one, so that no sum changes on the day on which a
 *   single device does. On request, one report in each month is sent early.
 * - A number that may be incomplete is marked as a lower bound, and is never shown as exact.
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

struct indicators *indicators_create(const struct indicators_dependencies *d, struct fault *f);
void indicators_destroy(struct indicators *self);
/* Writes the reply to a request of trac. Returns false if the request is for another subsystem. */
bool indicators_answer(struct indicators *self, const Trac__Request *q, struct buffer *b);

/* --- answers that the worker thread computes --- */

struct indicator_result {
	struct buffer bytes;
	struct fault fault;    /* if it has a code, the bytes are not valid */
	uint64_t members_size; /* of the member log by which it was counted */
	int64_t work_us;
};
typedef void indicators_done(void *ctx, struct indicator_result *result);

/* Returns true unless the node must add its own households, or must ask a hub. */
bool indicators_use_worker(const struct indicators *self);
/* Begins to make a packed Reply, or returns NULL. `asker` is NULL for trac. A workshop learns only
 * what the households of others add to the whole country. */
struct indicator_task *indicators_begin(struct indicators *self, const Trac__IndicatorRequest *q,
					const struct member *asker, indicators_done *done,
					void *ctx, struct fault *f);
/* Does the same for the facts of the dashboard (daemon/pages/facts.h). */
struct indicator_task *indicators_begin_public(struct indicators *self, indicators_done *done,
					       void *ctx, struct fault *f);
/* Does the same for a snapshot. One of the present has the counters as they are during this
 * call. */
struct indicator_task *indicators_begin_snapshot(struct indicators *self,
						 const Trac__HorizonRequest *q,
						 indicators_done *done, void *ctx, struct fault *f);
/* Frees a task, and cancels it if done() was not called yet. NULL is ignored. */
void indicators_end(struct indicator_task *task);

/* --- monthly reports --- */

/* Returns year * 12 + month - 1. */
unsigned indicators_last_due_month(void);
/* Households have left the log, so the hubs need the sums of their months without delay. */
void indicators_note_moved_households(struct indicators *self);
/* A private detail of a hand-over was corrected, so an early report may have become false. */
void indicators_note_corrected_household(struct indicators *self);
/* Begins to report what is due. The work continues while the loop is idle. */
void indicators_report_due_months(struct indicators *self);

/* --- public pages --- */

/* Replies to another hub that asks for the published counts of households. */
void indicators_answer_households(struct indicators *self, struct buffer *b);

#endif
