/*
 * Counts this node's households for the hubs, on the 3rd of each month or on request.
 *
 * A round counts the months that may need a total (due_totals.c), in short steps while the loop is
 * idle, and records the totals. It then deletes the recipients that have expired or were forgotten,
 * whose sums remain (own_counters.c). Nothing is sent or deleted unless the clock is trusted.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/indicators/internal.h"
#include "proto/base/keyed_hash.h"
#include "proto/calendar/civil.h"
#include "proto/calendar/month.h"
#include "store/log/entries.h"
#include "store/private/facts.h"

#define STEP_MS 8
/* Listing so many rows takes about a millisecond. */
#define LIST_ROWS 1024

struct round {
	struct job next_step;
	int64_t step_end_ms;
	enum round_kind kind;
	int64_t occasion; /* see read_occasion() */
	unsigned last_due;
	enum phase { PHASE_PLAN, PHASE_COUNT, PHASE_SWEEP, PHASE_END } phase;
	struct recipient_list list;
	unsigned next;         /* in the list */
	struct hashtable seen; /* ids, because the list has a replaced row twice */
	struct due_totals totals;
};

bool totals_are_needed(const struct indicators *self)
{
	return recipients_private_since_ms(self->privatedb) && !own_counters_is_only_member(self)
	       && registry_size(self->registry) > 0;
}

/* The authority repeats its declarations for a new hub. */
static bool may_have_totals(const struct indicators *self)
{
	return totals_are_needed(self)
	       || (keys_member_signer(self->keys) && !own_counters_is_only_member(self));
}

unsigned indicators_last_due_month(void)
{
	return report_last_due_month(clock_wall_ms());
}

static bool has_time(const struct round *r)
{
	return clock_mono_ms() < r->step_end_ms;
}

static void begin_phase(struct round *r, enum phase phase)
{
	hashtable_clear(&r->seen);
	r->next = 0;
	r->phase = phase;
}

/* --- counting --- */

/* Counts at least one row. Returns 1 at the end of the list, 0 if the time is up, or -1. */
static int count_rows(struct indicators *self, struct txn *t, struct round *r, struct fault *f)
{
	struct recipients_reader reader = { .privatedb = self->privatedb };
	const struct figures_rules rules = own_counters_rules(self, &reader);
	int rc = 0;
	privatedb_hold(self->privatedb);
	while (rc == 0 && r->next < r->list.count) {
		const struct recipient *one = &r->list.one[r->next++];
		if (!due_needs(&r->totals, one))
			continue;
		const uint64_t hash = keyed_hash(one->id, EVENT_ID_SIZE);
		if (hashtable_find(&r->seen, hash) != HASHTABLE_END)
			continue;
		hashtable_add(&r->seen, hash);
		due_count(self, t, &rules, &r->totals, one);
		if (!has_time(r))
			break;
	}
	privatedb_release(self->privatedb);
	if (reader.fault.code) {
		*f = reader.fault;
		return -1;
	}
	return r->next == r->list.count;
}

static int plan_totals(struct indicators *self, struct txn *t, struct round *r, struct fault *f)
{
	const unsigned now = month_at(clock_wall_ms() + DAY_MS, 0);
	due_clear(&r->totals);
	r->totals.plan.is_last = r->kind == ROUND_RETIRE;
	r->totals.plan.has_consent = self->settings->monthly_totals || r->kind == ROUND_SEND
				     || r->kind == ROUND_PREVIEW;
	begin_phase(r, PHASE_COUNT);
	return due_begin(self, t, r->kind == ROUND_DUE ? r->last_due : now, &r->totals, f);
}

static void end_counting(struct round *r)
{
	begin_phase(r, r->kind == ROUND_DUE ? PHASE_SWEEP : PHASE_END);
}

/* --- deleting recipients --- */

static int delete_row(struct indicators *self, struct txn *t, const struct recipient *one,
		      bool is_old, struct fault *f)
{
	struct position at;
	if (!is_old && recipients_has_only_sale(self->privatedb, one->id))
		return 0;
	const bool is_logged = recipients_find_event(self->privatedb, t, one->id, &at);
	if (is_logged && event_is_copied(ledger_index(self->ledger), t, at))
		return 0;
	if (is_logged && (own_counters_are_used(self) || totals_are_needed(self))
	    && own_counters_retain(self, t, at, one, f) < 0)
		return -1;
	return recipients_delete(self->privatedb, one->id, is_logged && !is_old, f);
}

/* A row whose event is on its way out of the log stays, because it is not counted yet. */
static int sweep(struct indicators *self, struct txn *t, struct round *r, struct fault *f)
{
	int rc = 0;
	while (rc == 0 && r->next < r->list.count) {
		const struct recipient *one = &r->list.one[r->next++];
		const bool is_old = recipients_are_expired(one->month, r->last_due + 1);
		if (!is_old && (!one->is_leaving || one->month > r->last_due))
			continue;
		rc = delete_row(self, t, one, is_old, f);
		if (!has_time(r))
			break;
	}
	const bool is_done = rc == 0 && r->next == r->list.count;
	struct private_db *db = is_done ? privatedb_write(self->privatedb, f) : NULL;
	if (is_done)
		rc = db && recipients_expire_rows(db, f) == 0
			     ? fact_set_number(db, FACT_TOTALS_ROUND, r->occasion, f)
			     : -1;
	rc = privatedb_commit(self->privatedb, rc, f);
	if (rc == 0 && is_done)
		r->phase = PHASE_END;
	return rc;
}

/* --- the steps of a round --- */

/* Returns 1 if the list is complete, 0 if the time is up, or -1. */
static int list_new_rows(struct indicators *self, struct round *r, struct fault *f)
{
	struct private_db *db = privatedb_read(self->privatedb, f);
	for (;;) {
		const int64_t before = r->list.last_number;
		if (!db || recipient_list_more(db, LIST_ROWS, &r->list, f) < 0)
			return -1;
		if (r->list.last_number == before || !has_time(r))
			return r->list.last_number == before;
	}
}

static int advance(struct indicators *self, struct round *r, struct fault *f)
{
	if (r->phase == PHASE_PLAN && !may_have_totals(self)) {
		end_counting(r);
		return 0;
	}
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	int rc;
	if (r->phase == PHASE_PLAN)
		rc = plan_totals(self, t, r, f);
	else if (r->phase == PHASE_COUNT)
		rc = count_rows(self, t, r, f);
	else
		rc = sweep(self, t, r, f);
	txn_abort(t);
	if (rc <= 0)
		return rc;
	due_assign(self, &r->totals, &self->early);
	if (r->kind != ROUND_PREVIEW && due_send(self, &r->totals, f) < 0)
		return -1;
	end_counting(r);
	return 0;
}

static int step(struct indicators *self, struct round *r, struct fault *f)
{
	privatedb_settle(self->privatedb);
	if ((totals_are_needed(self) || own_counters_are_used(self))
	    && ledger_count_now(self->ledger, f) < 0)
		return -1;
	r->step_end_ms = clock_mono_ms() + STEP_MS;
	const int is_listed = r->phase == PHASE_SWEEP ? 1 : list_new_rows(self, r, f);
	if (is_listed <= 0)
		return is_listed;
	do {
		if (advance(self, r, f) < 0) {
			/* A later step repeats the whole count, or the whole sweep. */
			totals_restart(self);
			r->next = 0;
			return -1;
		}
	} while (r->phase != PHASE_END && has_time(r) && !runtime_is_stopping(self->runtime));
	return 0;
}

void totals_restart(struct indicators *self)
{
	if (self->round && self->round->phase == PHASE_COUNT)
		self->round->phase = PHASE_PLAN;
}

void totals_cancel(struct indicators *self)
{
	struct round *r = self->round;
	if (!r)
		return;
	job_cancel(&r->next_step);
	recipient_list_clear(&r->list);
	hashtable_clear(&r->seen);
	due_clear(&r->totals);
	free(r);
	self->round = NULL;
}

static void on_step(void *ctx)
{
	struct indicators *self = ctx;
	struct round *r = self->round;
	struct fault f = { 0 };
	const bool may_go_on = ledger_may_append(self->ledger) && step(self, r, &f) == 0;
	if (may_go_on ? r->phase != PHASE_END : f.code == FAULT_BUSY) {
		job_schedule(&r->next_step, may_go_on ? 0 : 1000);
		return;
	}
	if (r->kind != ROUND_DUE)
		self->early.failure = f;
	ledger_settle(self->ledger);
	if ((r->kind == ROUND_SEND || r->kind == ROUND_RETIRE) && may_go_on) {
		self->early.sent_size = self->own->size;
		self->early.sent_ms = self->early.has_news ? clock_wall_ms() : self->early.sent_ms;
	}
	if (f.code)
		log_line(LOG_NOTE, "cannot send the totals of hand-overs yet: %s", f.text);
	totals_cancel(self);
}

/* Returns a number that changes on each 3rd, with the consent, and when a hub joins or leaves. */
static int64_t read_occasion(const struct indicators *self)
{
	struct hash readers = { 0 };
	if (may_have_totals(self))
		sent_hash_readers(self, &readers);
	const uint64_t consent = (uint64_t)self->settings->monthly_totals << 32;
	return (int64_t)(get_u64(readers.b) + consent + indicators_last_due_month());
}

void totals_begin_round(struct indicators *self, enum round_kind kind)
{
	struct round *r = self->round = calloc(1, sizeof *r);
	r->kind = kind;
	self->early.households = self->early.corrected = 0;
	self->early.has_news = self->early.is_few = false;
	self->early.failure.code = FAULT_NONE;
	r->occasion = read_occasion(self);
	r->last_due = indicators_last_due_month();
	job_init(&r->next_step, self->runtime, "send the totals of households", on_step, self);
	job_set_idle(&r->next_step);
	on_step(self);
}

static bool is_round_due(struct indicators *self)
{
	const int64_t since_ms = recipients_private_since_ms(self->privatedb);
	struct fault ignored; /* The next maintenance tries again. */
	int64_t done;
	/* A time in the future came from a wrong clock, and must not delay the totals. */
	if (totals_are_needed(self) && since_ms >= report_due_ms(indicators_last_due_month())
	    && since_ms <= clock_wall_ms() + DAY_MS)
		return false;
	struct private_db *db = privatedb_read(self->privatedb, &ignored);
	const int found = db ? fact_get_number(db, FACT_TOTALS_ROUND, &done, &ignored) : -1;
	return found == 0 || (found > 0 && done != read_occasion(self));
}

void totals_send_due(struct indicators *self)
{
	if (!ledger_may_append(self->ledger))
		return;
	privatedb_settle(self->privatedb);
	if (!self->round && runtime_check_clock(self->runtime, &(struct fault){ 0 }) == 0
	    && is_round_due(self))
		totals_begin_round(self, ROUND_DUE);
}

uint64_t indicators_count_waiting(struct indicators *self, struct txn *t)
{
	struct due_totals d = { 0 };
	uint64_t waiting = 0;
	if (totals_are_needed(self))
		due_read_log(self, t, &d);
	for (unsigned i = 0; i < d.log.count; i++)
		waiting += d.log.item[i].counts.unattributed;
	due_clear(&d);
	return waiting;
}
