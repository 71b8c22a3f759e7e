/*
 * Indicators: turns the ledger's counters into answers, reports and public figures.
 *
 * It owns the encrypted sums of this workshop's households, its monthly reports to hubs, the
 * indicators of an earlier snapshot, and the household counts of a hub's public pages.
 *
 * Invariants:
 * - Households leave a workshop only as monthly sums, which only hubs can decrypt.
 * - A month is reported on the 3rd of the next one, so that no sum changes on the day on which a
 *   single device does.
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
/* A workshop learns only what the households of others add to the whole country. */
void indicators_answer_member(struct indicators *self, const Trac__IndicatorRequest *q,
			      const struct member *asker, struct buffer *b);

/* --- monthly reports --- */

/* Returns year * 12 + month - 1. */
unsigned indicators_last_due_month(void);
/* Households have left the log, so the hubs need the sums of their months without delay. */
void indicators_note_moved_households(struct indicators *self);
/* Begins to report what is due. The work continues while the loop is idle. */
void indicators_report_due_months(struct indicators *self);

/* --- public pages --- */

/* Writes what the dashboard may show (daemon/pages/facts.h). */
int indicators_write_public_facts(struct indicators *self, struct buffer *out, struct fault *f);
/* Replies to another hub that asks for the published counts of households. */
void indicators_answer_households(struct indicators *self, struct buffer *b);

#endif
