/*
 * Keeps the tables from which the public counts of low-income households are derived.
 *
 * The difference between two counts of one year could reveal a household, so only the authority
 * counts, on the 10th of each month. It first hears from every hub that none has newer tables. If
 * it was offline, it also waits for the entries that the hubs hold. Hubs copy the newest tables
 * from any other server.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/indicators/internal.h"
#include "proto/calendar/month.h"
#include "store/private/facts.h"

/* The event loop can read this many cells in a moment, even from the disk. */
#define LOOP_CELLS_MAX 20000
#define PAUSE_MIN_MS 500
#define PAUSE_MAX_MS 3600000
#define PATIENCE_MS (INT64_C(5) * 60000)

static const char *const fact_of[PUBLISHED_TABLES] = {
	[TABLE_OF_MONTHS] = FACT_HOUSEHOLDS_PUBLISHED,
	[TABLE_OF_LATE] = FACT_HOUSEHOLDS_LATE,
	[TABLE_OF_YEARS] = FACT_HOUSEHOLDS_YEARS,
};

/* --- the stored tables --- */

int years_read_text(const struct indicators *self, struct buffer text[PUBLISHED_TABLES],
		    struct fault *f)
{
	struct private_db *db = privatedb_read(self->privatedb, f);
	for (unsigned i = 0; i < PUBLISHED_TABLES; i++) {
		text[i].max = HOUSEHOLDS_BYTES_MAX;
		if (!db || fact_get_text(db, fact_of[i], &text[i], f) < 0)
			return -1;
	}
	return 0;
}

void years_add_text(const struct buffer text[PUBLISHED_TABLES], Trac__HorizonReply *r)
{
	ProtobufCBinaryData *const field[PUBLISHED_TABLES] = { &r->households, &r->late,
							       &r->years };
	r->has_households = r->has_late = r->has_years = true;
	for (unsigned i = 0; i < PUBLISHED_TABLES; i++)
		*field[i] = (ProtobufCBinaryData){ text[i].used, text[i].data };
}

static void clear_text(struct buffer text[PUBLISHED_TABLES])
{
	for (unsigned i = 0; i < PUBLISHED_TABLES; i++)
		buffer_clear(&text[i]);
}

int years_read(const struct indicators *self, struct published_tables *out, struct fault *f)
{
	Trac__HorizonReply r = TRAC__HORIZON_REPLY__INIT;
	struct buffer text[PUBLISHED_TABLES] = { 0 };
	int rc = years_read_text(self, text, f);
	years_add_text(text, &r);
	if (published_tables_read(&r, UINT16_MAX, out) < 0)
		rc = fault_set(f, FAULT_UNPROVED,
			       "this node's stored counts of devices given to households are "
			       "damaged. Run trac store check");
	clear_text(text);
	return rc;
}

static int write_tables(struct indicators *self, const struct published_tables *t, struct fault *f)
{
	struct private_db *db = privatedb_write(self->privatedb, f);
	int rc = db ? 0 : -1;
	for (unsigned i = 0; rc == 0 && i < PUBLISHED_TABLES; i++) {
		struct buffer text = { .max = HOUSEHOLDS_BYTES_MAX };
		households_write(&t->of[i], &text);
		rc = fact_set_text(db, fact_of[i], (struct span){ text.data, text.used }, f);
		buffer_clear(&text);
	}
	return privatedb_commit(self->privatedb, rc, f);
}

static uint64_t count_rows(const struct indicators *self, enum table table)
{
	struct txn *t = txn_begin(self->store, false, &(struct fault){ 0 });
	const uint64_t rows = t ? txn_rows(t, table) : 0;
	txn_abort(t);
	return rows;
}

void indicators_answer_households(struct indicators *self, struct buffer *b)
{
	Trac__HorizonReply r = TRAC__HORIZON_REPLY__INIT;
	struct buffer text[PUBLISHED_TABLES] = { 0 };
	struct fault f;
	if (years_read_text(self, text, &f) == 0) {
		years_add_text(text, &r);
		r.has_threshold = r.has_entries = true;
		r.entries = count_rows(self, TABLE_ENTRIES);
		r.threshold = self->settings->publish_threshold;
		reply_body(TRAC__REPLY__BODY_HORIZON, &r, b);
	} else {
		reply_refusal(&f, b);
	}
	clear_text(text);
}

/* --- counting --- */

int years_count(const struct counters_source *s, struct households *out, struct fault *f)
{
	static const enum measure part[HOUSEHOLD_NUMBERS] = { MEASURE_FNE, MEASURE_FNE_ERASED,
							      MEASURE_FNE_CONFIRMED };
	const struct indicator_query q = {
		.cells.from_month = PUBLIC_FIRST_MONTH,
		.by_count = 2,
		.by = { TRAC__GROUP_BY__BY_YEAR, TRAC__GROUP_BY__BY_DESTINATION },
		.figure_count = 1,
		.figure = { figure_find(published_figure[PUBLISHED_HOUSEHOLDS].id) },
		.omits_statuses = true,
	};
	struct evaluation e;
	const int rc = counters_evaluate(s, &q, &e, f);
	for (unsigned i = 0; rc == 0 && i < e.group_count; i++) {
		const struct figure_group *g = &e.group[i];
		char *place;
		struct household_row r = { (uint16_t)MONTH_NUMBER(strtoul(g->name, &place, 10), 12),
					   .given = (uint32_t)g->measure[MEASURE_DISTRIBUTED] };
		if (*place++ != GROUP_SEPARATOR)
			continue;
		memcpy(r.place, place, strnlen(place, sizeof r.place - 1));
		for (unsigned k = 0; k < HOUSEHOLD_NUMBERS; k++)
			r.of[k] = (uint32_t)g->measure[part[k]];
		households_add(out, &r);
	}
	households_omit_unattributed(out, &e.backlog);
	evaluation_clear(&e);
	return rc;
}

static void count_households(void *ctx, struct ledger *ledger, struct txn *t)
{
	struct indicators *self = ctx;
	const struct counters_source s = { t, t, self->registry, .now_ms = clock_wall_ms() };
	self->years.is_complete = cells_lack(ledger_index(ledger), t) == 0
				  && years_count(&s, &self->years.now, &(struct fault){ 0 }) == 0;
}

static void on_counted(void *ctx, const struct fault *failure)
{
	struct indicators *self = ctx;
	struct year_counting *y = &self->years;
	struct published_tables tables = { 0 };
	struct fault f = { 0 };
	if (!failure && y->is_complete && years_read(self, &tables, &f) == 0
	    && years_are_due(&tables, y->last)) {
		years_fix(&tables, &y->now, y->last);
		write_tables(self, &tables, &f);
	}
	if (f.code)
		log_line(LOG_NOTE, "cannot fix the public counts of households yet: %s", f.text);
	published_tables_clear(&tables);
	households_clear(&y->now);
	y->is_busy = false;
}

static void begin_count(struct indicators *self)
{
	struct year_counting *y = &self->years;
	y->is_busy = true;
	y->read = (struct read_task){ .work = count_households, .done = on_counted, .ctx = self };
	if (count_rows(self, TABLE_COUNTERS) > LOOP_CELLS_MAX)
		ledger_queue_read(self->ledger, &y->read);
	else
		ledger_read_here(self->ledger, &y->read);
}

/* --- the other servers --- */

/* Returns the number of hubs that have not agreed to this month's count, and lists them. */
static unsigned list_awaited(const struct indicators *self, char names[MEMBER_LIST_TEXT])
{
	unsigned count = 0;
	*names = '\0';
	for (unsigned i = 0; i < registry_count(self->registry); i++) {
		const struct member *m = registry_member(self->registry, i);
		if (m->role != TRAC__ROLE__HUB || !member_may_link(m) || self->years.agrees[i])
			continue;
		member_list_append(names, m);
		count++;
	}
	return count;
}

static void note_agreement(struct indicators *self, const char *hub)
{
	for (unsigned i = 0; i < registry_count(self->registry); i++)
		self->years.agrees[i] |= !strcmp(registry_member(self->registry, i)->name, hub);
}

/* A hub can hold entries that this node will never receive, so the wait has a limit. */
static bool has_caught_up(const struct indicators *self, const Trac__HorizonReply *hub)
{
	return count_rows(self, TABLE_ENTRIES) >= hub->entries
	       || clock_mono_ms() - self->years.since_ms > PAUSE_MAX_MS;
}

static void take_answer(struct indicators *self, const struct hub_answer *answer, struct fault *f)
{
	const Trac__Reply *reply = answer->reply->reply;
	struct published_tables own = { 0 }, other = { 0 };
	if (reply && reply->body_case == TRAC__REPLY__BODY_HORIZON
	    && reply->horizon->threshold == self->settings->publish_threshold
	    && published_tables_read(reply->horizon, self->years.last, &other) == 0) {
		int rc = years_read(self, &own, f);
		if (rc == 0 && published_tables_are_newer(&other, &own))
			rc = write_tables(self, &other, f);
		if (rc == 0 && has_caught_up(self, reply->horizon))
			note_agreement(self, answer->hub);
	}
	published_tables_clear(&own);
	published_tables_clear(&other);
}

static void on_answers(void *ctx, const struct hub_answer *answer, unsigned count)
{
	struct year_counting *y = ctx;
	struct indicators *self = y->indicators;
	struct fault f = { 0 };
	char names[MEMBER_LIST_TEXT];
	const unsigned awaited = list_awaited(self, names);
	y->is_busy = false;
	for (unsigned i = 0; i < count && !f.code; i++)
		take_answer(self, &answer[i], &f);
	if (f.code)
		log_line(LOG_NOTE, "cannot copy the public counts of households yet: %s", f.text);
	if (list_awaited(self, names) < awaited)
		job_schedule(&self->years_retry, 0);
}

static void ask_servers(struct indicators *self)
{
	struct year_counting *y = &self->years;
	Trac__HorizonRequest q = TRAC__HORIZON_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	q.has_households = q.households = true;
	request.body_case = TRAC__REQUEST__BODY_HORIZON;
	request.horizon = &q;
	const struct hub_question question = { &request, .hubs = HUBS_ASKED, .turn = y->turn++ };
	y->is_busy = replication_ask_as(self->replication, &question, on_answers, y);
}

static void count_or_ask(struct indicators *self, const struct published_tables *tables)
{
	struct year_counting *y = &self->years;
	const int64_t waited_ms = clock_mono_ms() - y->since_ms;
	const bool is_authority = keys_member_signer(self->keys) != NULL;
	char names[MEMBER_LIST_TEXT];
	struct fault alert;
	job_schedule(&self->years_retry,
		     waited_ms / 4 < PAUSE_MAX_MS ? PAUSE_MIN_MS + waited_ms / 4 : PAUSE_MAX_MS);
	if (is_authority && list_awaited(self, names) == 0) {
		begin_count(self);
		return;
	}
	ask_servers(self);
	if (!is_authority || waited_ms < PATIENCE_MS
	    || !years_are_due(tables, (y->last + 1) / 12 * 12 - 1))
		return;
	fault_set(&alert, FAULT_UNAVAILABLE,
		  "the public count of low-income households for the past year waits for these "
		  "hubs: %s. Each must connect to the authority, and have "
		  "the same publish_threshold. Revoke a hub that has closed",
		  names);
	alert_warn(self->runtime, topic_of(TOPIC_PAST, "households"), &alert);
}

void years_update(struct indicators *self)
{
	struct year_counting *y = &self->years;
	const unsigned last = households_last(clock_wall_ms());
	struct published_tables tables = { 0 };
	struct fault ignored; /* The public pages and trac status report these. */
	if (self->settings->role == TRAC__ROLE__WORKSHOP || y->is_busy || y->until == last
	    || job_is_scheduled(&self->years_retry) || runtime_is_stopping(self->runtime)
	    || runtime_check_clock(self->runtime, &ignored) < 0)
		return;
	if (y->last != last)
		*y = (struct year_counting){ self, last, .since_ms = clock_mono_ms() };
	if (years_read(self, &tables, &ignored) == 0) {
		if (years_are_due(&tables, last)) {
			count_or_ask(self, &tables);
		} else {
			y->until = last;
			alert_clear(self->runtime, topic_of(TOPIC_PAST, "households"));
		}
	}
	published_tables_clear(&tables);
}

static void on_retry(void *ctx)
{
	struct indicators *self = ctx;
	if (self->years.is_busy)
		job_schedule(&self->years_retry, PAUSE_MIN_MS);
	years_update(self);
}

void years_init(struct indicators *self)
{
	job_init(&self->years_retry, self->runtime, "update the public counts", on_retry, self);
}

void years_destroy(struct indicators *self)
{
	job_cancel(&self->years_retry);
	ledger_cancel_read(self->ledger, &self->years.read);
	if (self->years.is_busy)
		replication_cancel_question(self->replication, &self->years);
	households_clear(&self->years.now);
}
