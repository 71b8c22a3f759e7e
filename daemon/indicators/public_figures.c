/*
 * The figures of the public pages: what came, was refurbished, given and thrown away by month and
 * département, and what is told of households. These are counted once a month, and kept in
 * the private database. The first hub to count does so for all: the others verify its table and
 * adopt it. A node without a table counts what is over anew, until the next 10th. The table of
 * late hand-overs follows each count in the same way, through a request of its own.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/indicators/internal.h"
#include "daemon/pages/choice.h"
#include "daemon/pages/facts.h"
#include "daemon/pages/html.h"
#include "proto/base/array.h"
#include "proto/base/hashtable.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "store/counters/counters.h"
#include "store/private/facts.h"

/* --- counting --- */

/* What was counted in one month and place; of households, too. */
struct gathering {
	struct facts_row *row;
	struct hashtable known;    /* of row */
	unsigned count, room, now; /* now: the present month */
	struct backlog backlog;
	uint64_t large;
	bool failed;
};

/* Returns the row of a group such as "2026-03|31" or "2026-03|31|82", or NULL without memory. */
static struct facts_row *row_of(struct gathering *g, const char group[GROUP_NAME_SIZE])
{
	const unsigned month =
		(unsigned)(strtoul(group, NULL, 10) * 12 + strtoul(group + 5, NULL, 10) - 1);
	const char *place = group + strlen("2026-03|");
	char department[4] = "";
	uint32_t code = 0;
	if (g->failed)
		return NULL;
	snprintf(department, sizeof department, "%.*s", (int)strcspn(place, "|"), place);
	memcpy(&code, department, 3);
	const uint64_t hash = hash_number((uint64_t)month << 32 | code);
	const uint32_t at = hashtable_find(&g->known, hash);
	if (at != HASHTABLE_END)
		return &g->row[at];
	g->failed = !ARRAY_MORE(g->row, g->count, g->room) || hashtable_add(&g->known, hash);
	if (g->failed)
		return NULL;
	struct facts_row *r = &g->row[g->count++];
	*r = (struct facts_row){ .month = (uint16_t)month };
	memcpy(r->place, department, 3);
	return r;
}

/* Adds the indicators that are counted by one kind of place. */
static int gather_by(const struct counters_source *s, Trac__GroupBy place, struct gathering *g,
		     struct fault *f)
{
	static const enum published_number shown[FACTS_NUMBERS] = {
		[FACTS_GIVEN] = PUBLISHED_HOUSEHOLDS,    [FACTS_ERASED] = PUBLISHED_ERASED,
		[FACTS_SURE] = PUBLISHED_SURE,           [FACTS_OUT] = PUBLISHED_GIVEN,
		[FACTS_MADE] = PUBLISHED_MADE,           [FACTS_COLLECTED] = PUBLISHED_COLLECTED,
		[FACTS_MADE_SURE] = PUBLISHED_MADE_SURE, [FACTS_WASTE] = PUBLISHED_WASTE,
	};
	struct indicator_query q = { .cells = { .from_month = PUBLIC_FIRST_MONTH,
						.to_month = (uint16_t)g->now },
				     .by_count = 2,
				     .by = { TRAC__GROUP_BY__BY_MONTH, place },
				     .omits_statuses = true };
	unsigned column[FACTS_NUMBERS] = { 0 };
	struct evaluation e;
	for (unsigned i = 0; i < FACTS_NUMBERS; i++) {
		if (published_figure[shown[i]].by_household
		    == (place == TRAC__GROUP_BY__BY_DESTINATION)) {
			column[q.figure_count] = i;
			q.figure[q.figure_count++] = figure_find(published_figure[shown[i]].id);
		}
	}
	const int rc = counters_evaluate(s, &q, &e, f);
	for (unsigned i = 0; rc == 0 && i < e.group_count; i++) {
		const struct figure_group *from = &e.group[i];
		for (unsigned k = 0; k < q.figure_count; k++) {
			const uint64_t number = from->measure[q.figure[k]->numerator];
			struct facts_row *to = number ? row_of(g, from->name) : NULL;
			if (to)
				to->number[column[k]] = (uint32_t)number;
		}
		/* A recipient whose situation is not recorded may have a low income. */
		if (place == TRAC__GROUP_BY__BY_DESTINATION && from->measure[MEASURE_OUT_PUBLIC]) {
			struct facts_row *row = row_of(g, from->name);
			if (row)
				row->late = true;
		}
	}
	backlog_clear(&g->backlog);
	g->backlog = e.backlog;
	g->large = e.large;
	e.backlog = (struct backlog){ 0 };
	evaluation_clear(&e);
	return rc;
}

/* Free g->row, g->known and g->backlog in any case. */
static int gather(const struct counters_source *s, struct gathering *g, struct fault *f)
{
	if (gather_by(s, TRAC__GROUP_BY__BY_DESTINATION, g, f) < 0
	    || gather_by(s, TRAC__GROUP_BY__BY_DEPARTMENT, g, f) < 0)
		return -1;
	return g->failed ? fault_set(f, FAULT_FULL, "not enough memory for the indicators") : 0;
}

/* Takes the households out of the rows. */
static void households_take(struct gathering *g, struct households *out)
{
	for (unsigned i = 0; i < g->count; i++) {
		struct facts_row *from = &g->row[i];
		struct household_row r = { .month = from->month, .given = from->number[FACTS_OUT] };
		memcpy(r.place, from->place, sizeof r.place);
		memcpy(r.of, from->number, sizeof r.of);
		memset(from->number, 0, sizeof r.of);
		if (r.given)
			households_add(out, &r);
	}
	households_omit_unattributed(out, &g->backlog);
}

/* Marks the départements whose workshops have hand-overs without a destination in that month. */
static int mark_unplaced(const struct counters_source *s, uint16_t month, struct gathering *g,
			 struct fault *f)
{
	const struct figure *given = figure_find(published_figure[PUBLISHED_GIVEN].id);
	const struct indicator_query q = {
		.cells = { .from_month = month, .to_month = month },
		.by_count = 3,
		.by = { TRAC__GROUP_BY__BY_MONTH, TRAC__GROUP_BY__BY_DEPARTMENT,
			TRAC__GROUP_BY__BY_DESTINATION },
		.figure_count = 1,
		.figure = { given },
		.omits_statuses = true,
	};
	struct evaluation e;
	const int rc = counters_evaluate(s, &q, &e, f);
	for (unsigned i = 0; rc == 0 && i < e.group_count; i++) {
		const struct figure_group *group = &e.group[i];
		if (strrchr(group->name, GROUP_SEPARATOR)[1] || !group->measure[given->numerator])
			continue;
		struct facts_row *r = row_of(g, group->name);
		if (r)
			r->has_unplaced = true;
	}
	evaluation_clear(&e);
	return rc;
}

/* --- what is kept --- */

static int read_text_of(const struct indicators *self, const char *fact, struct buffer *out,
			struct fault *f)
{
	struct private_db *db = privatedb_read(self->privatedb, f);
	return db && fact_get_text(db, fact, out, f) >= 0 ? 0 : -1;
}

int page_households_read(const struct indicators *self, struct buffer *out, struct fault *f)
{
	return read_text_of(self, FACT_HOUSEHOLDS_PUBLISHED, out, f);
}

int page_late_read(const struct indicators *self, struct buffer *out, struct fault *f)
{
	return read_text_of(self, FACT_HOUSEHOLDS_LATE, out, f);
}

/* What was kept up to a month; nothing: nothing was yet. Clear it also after a failure. */
static int read_table(const struct indicators *self, const char *fact, unsigned last,
		      struct households *out, struct fault *f)
{
	struct buffer text;
	buffer_init(&text, HOUSEHOLDS_BYTES_MAX);
	const int rc = read_text_of(self, fact, &text, f);
	households_read((struct span){ text.data, text.used }, last, out);
	buffer_clear(&text);
	return rc;
}

static int kept_read(const struct indicators *self, unsigned last, struct households *out,
		     struct fault *f)
{
	return read_table(self, FACT_HOUSEHOLDS_PUBLISHED, last, out, f);
}

/* Clear both tables also after a failure. */
static int read_both(const struct indicators *self, unsigned last, struct households *kept,
		     struct households *late, struct fault *f)
{
	const int rc = kept_read(self, last, kept, f);
	return read_table(self, FACT_HOUSEHOLDS_LATE, last, late, f) < 0 ? -1 : rc;
}

static int write_table(const struct indicators *self, const char *fact,
		       const struct households *kept, struct fault *f)
{
	struct private_db *db = privatedb_read(self->privatedb, f);
	struct buffer text;
	if (!db)
		return -1;
	buffer_init(&text, HOUSEHOLDS_BYTES_MAX);
	households_write(kept, &text);
	const int rc = text.failed
			       ? fault_set(f, FAULT_FULL,
					   "not enough memory for the "
					   "indicators")
			       : fact_set_text(db, fact, (struct span){ text.data, text.used }, f);
	buffer_clear(&text);
	return rc;
}

/* --- the monthly count --- */

/* The event loop can read this many cells in a moment, even from the disk. */
#define LOOP_CELLS_MAX 20000

static void update_table(struct indicators *self);
static void update_late(struct indicators *self);

static void count_households(void *ctx, struct ledger *ledger, struct txn *t)
{
	struct indicators *self = ctx;
	struct household_count *c = &self->households.count;
	const struct counters_source s = { t, t, self->registry, .now_ms = clock_wall_ms() };
	struct gathering g = { .now = month_of(s.now_ms) };
	c->is_complete = cells_lack(ledger_index(ledger), t) == 0 && gather(&s, &g, &c->fault) == 0;
	if (c->is_complete)
		households_take(&g, &c->table);
	hashtable_clear(&g.known);
	backlog_clear(&g.backlog);
	free(g.row);
}

static void on_counted(void *ctx, const struct fault *failure)
{
	struct indicators *self = ctx;
	struct household_count *c = &self->households.count;
	const bool was_queued = c->state == HOUSEHOLDS_QUEUED;
	c->state = HOUSEHOLDS_COUNTED;
	if (failure)
		c->fault = *failure;
	if (was_queued) {
		update_table(self);
		update_late(self);
	}
}

static void begin_count(struct indicators *self)
{
	struct household_count *c = &self->households.count;
	struct txn *t = txn_begin(self->store, false, &c->fault);
	const bool is_large = t && txn_rows(t, TABLE_COUNTERS) > LOOP_CELLS_MAX;
	txn_abort(t);
	c->read = (struct read_task){ .work = count_households, .done = on_counted, .ctx = self };
	if (is_large) {
		c->state = HOUSEHOLDS_QUEUED;
		ledger_queue_read(self->ledger, &c->read);
	} else {
		ledger_read_here(self->ledger, &c->read);
	}
}

/* Returns the households as they are counted now. It returns NULL without a fault while entries
 * wait to be counted, or while the worker counts; the worker's result repeats the update. */
static const struct households *count_now(struct indicators *self, struct fault *f)
{
	const struct household_count *c = &self->households.count;
	if (c->state == HOUSEHOLDS_UNCOUNTED)
		begin_count(self);
	if (c->state != HOUSEHOLDS_COUNTED)
		return NULL;
	if (c->fault.code)
		*f = c->fault;
	return c->is_complete ? &c->table : NULL;
}

static void discard_count(struct household_count *c)
{
	households_clear(&c->table);
	*c = (struct household_count){ .state = HOUSEHOLDS_UNCOUNTED };
}

void page_households_destroy(struct indicators *self)
{
	ledger_cancel_read(self->ledger, &self->households.count.read);
	discard_count(&self->households.count);
}

/* Counts what was over on the last 10th, unless that was done. */
static int keep(struct indicators *self, struct households *kept, unsigned last, struct fault *f)
{
	const struct households none = { .count = 0 };
	if (kept->until >= last)
		return 0;
	const struct households *now = kept->until ? count_now(self, f) : &none;
	if (!now)
		return -1;
	households_keep(kept, now, last, self->settings->publish_threshold);
	return write_table(self, FACT_HOUSEHOLDS_PUBLISHED, kept, f);
}

/* --- one count for all hubs --- */

/* For this long a hub waits for a connection, or for the entries that another hub has counted. */
#define PATIENCE_MS (5 * 60000)
/* After that, a hub without a table asks this often. A new hub cannot read reports until the
 * workshops repeat them on the next 3rd. */
#define ASK_AGAIN_MS 3600000
#define DIFFERENCE_MONTHS 3

/* This includes the authority, and this node. */
static unsigned count_hubs(const struct indicators *self)
{
	unsigned hubs = 0;
	for (unsigned i = 0; i < registry_count(self->registry); i++)
		hubs += segment_is_for(registry_member(self->registry, i), SEGMENT_HUBS);
	return hubs;
}

static bool has_other_hubs(const struct indicators *self)
{
	return self->settings->role != TRAC__ROLE__WORKSHOP && count_hubs(self) > 1;
}

void indicators_answer_households(struct indicators *self, bool with_late, struct buffer *b)
{
	Trac__HorizonReply r = TRAC__HORIZON_REPLY__INIT;
	struct buffer text = { .max = HOUSEHOLDS_BYTES_MAX },
		      late = { .max = HOUSEHOLDS_BYTES_MAX };
	struct fault f = { 0 };
	if (page_households_read(self, &text, &f) == 0
	    && (!with_late || page_late_read(self, &late, &f) == 0)) {
		r.has_late = with_late;
		r.late = (ProtobufCBinaryData){ late.used, late.data };
		r.has_households = r.has_threshold = true;
		r.households = (ProtobufCBinaryData){ text.used, text.data };
		r.threshold = self->settings->publish_threshold;
		reply_body(TRAC__REPLY__BODY_HORIZON, &r, b);
	} else {
		reply_refusal(&f, b);
	}
	buffer_clear(&text);
	buffer_clear(&late);
}

/* Adds the newer counts of another hub to the stored table. -1: the entries held here do not
 * support them yet, or the table cannot be read or written. */
static int adopt(struct indicators *self, const struct households *other, struct fault *f)
{
	struct households kept;
	int rc = kept_read(self, UINT16_MAX, &kept, f);
	const unsigned first = kept.count;
	/* an empty table has published nothing, so it adopts the whole past */
	kept.until = first ? kept.until : 0;
	if (rc == 0 && other->count > 0 && other->until > kept.until) {
		households_adopt(&kept, other);
		const struct households *now = count_now(self, f);
		if (!now || !households_are_supported(&kept, first, now))
			rc = -1;
		else
			households_keep_rest(&kept, other, now, self->settings->publish_threshold);
		rc = rc < 0 || kept.failed ? -1
					   : write_table(self, FACT_HOUSEHOLDS_PUBLISHED, &kept, f);
	}
	households_clear(&kept);
	return rc;
}

static void warn_of_difference(struct indicators *self, const char *hub, unsigned month)
{
	struct fault alert;
	fault_set(&alert, FAULT_UNPROVED,
		  "this hub and hub %s published different counts of the low-income "
		  "households served in %u-%02u, because each hub counted separately. "
		  "Later months are not affected. Keep the hubs connected to each other on "
		  "the 10th of each month, when they count. Run trac reload to clear this "
		  "alert",
		  hub, month / 12, month % 12 + 1);
	alert_warn(self->runtime, topic_of(TOPIC_PAST, "households"), &alert);
}

/* Published numbers cannot be revised, so a difference is only reported, while it is new. */
static void report_difference(struct indicators *self, const char *hub,
			      const struct households *other, struct fault *f)
{
	struct households kept;
	const bool has_rows = kept_read(self, UINT16_MAX, &kept, f) == 0 && kept.count
			      && other->count;
	for (unsigned back = 0; has_rows && back < DIFFERENCE_MONTHS; back++) {
		const unsigned month = kept.until - back;
		if (households_agree(&kept, other, month))
			continue;
		warn_of_difference(self, hub, month);
		break;
	}
	households_clear(&kept);
}

/* Returns the tables in the answer of a hub, or NULL if it has none for this hub's threshold. */
static const Trac__HorizonReply *tables_of(const struct indicators *self,
					   const struct hub_answer *answer)
{
	const Trac__Reply *reply = answer->reply->reply;
	if (!reply || reply->body_case != TRAC__REPLY__BODY_HORIZON)
		return NULL;
	return reply->horizon->threshold == self->settings->publish_threshold ? reply->horizon
									      : NULL;
}

static void on_tables(void *indicators, const struct hub_answer *told, unsigned count)
{
	struct indicators *self = indicators;
	const unsigned last = households_last(clock_wall_ms());
	struct households kept = { .count = 0 };
	struct fault f = { 0 };
	bool must_wait = count == 0, is_compared = true;
	if (runtime_check_clock(self->runtime, &f) < 0)
		return;
	for (unsigned i = 0; i < count && !f.code; i++) {
		const Trac__HorizonReply *r = tables_of(self, &told[i]);
		struct households other;
		if (!r)
			continue;
		const int rc = households_read(
			(struct span){ r->households.data, r->households.len }, last, &other);
		if (rc < 0)
			continue;
		other.until = (uint16_t)(other.until < last ? other.until : last);
		is_compared &= other.until == last;
		must_wait |= adopt(self, &other, &f) < 0;
		report_difference(self, told[i].hub, &other, &f);
		households_clear(&other);
	}
	if (!must_wait && kept_read(self, UINT16_MAX, &kept, &f) == 0
	    && keep(self, &kept, last, &f) == 0 && is_compared)
		self->households.until = last;
	if (*f.text)
		log_line(LOG_NOTE, "%s", f.text);
	households_clear(&kept);
	update_late(self);
}

/* Adds the late hand-overs that are counted here now, unless this month's count has them. */
static int keep_late(struct indicators *self, const struct households *kept,
		     struct households *late, struct fault *f)
{
	if (late->until >= kept->until)
		return 0;
	const struct households *now = count_now(self, f);
	if (!now)
		return -1;
	remainders_keep(late, kept, now);
	return write_table(self, FACT_HOUSEHOLDS_LATE, late, f);
}

/* Reports a month on whose late hand-overs two hubs have disagreed since their last count. */
static void report_late_difference(struct indicators *self, const char *hub,
				   const struct households *late, const struct households *other)
{
	struct households before = *late;
	before.until = (uint16_t)((late->until < other->until ? late->until : other->until) - 1);
	for (unsigned i = 0; other->until > 0 && i < late->count + other->count; i++) {
		const struct household_row *r = i < late->count ? &late->row[i]
								: &other->row[i - late->count];
		if (r->kept == before.until + 1 && !households_agree(late, other, r->month)
		    && households_agree(&before, other, r->month)) {
			warn_of_difference(self, hub, r->month);
			return;
		}
	}
}

/* Adopts the late hand-overs in the answer of a hub. Returns 1 if that hub has nothing more to
 * count, 0 if it has, or -1 if the entries held here do not support its table yet. */
static int adopt_late(struct indicators *self, const struct hub_answer *answer,
		      const struct households *kept, struct households *late, struct fault *f)
{
	const Trac__HorizonReply *r = tables_of(self, answer);
	struct households other_kept, other;
	if (!r || !r->has_late)
		return 1;
	households_read((struct span){ r->households.data, r->households.len }, kept->until,
			&other_kept);
	households_read((struct span){ r->late.data, r->late.len }, kept->until, &other);
	int rc = other.until >= kept->until || other_kept.count == 0;
	if (other.until > late->until && late->until < kept->until) {
		const struct households *now = count_now(self, f);
		if (!now || !remainders_adopt(late, kept, &other, &other_kept, now)
		    || write_table(self, FACT_HOUSEHOLDS_LATE, late, f) < 0)
			rc = -1;
	}
	report_late_difference(self, answer->hub, late, &other);
	households_clear(&other_kept);
	households_clear(&other);
	return rc;
}

/* Whether a hub that has not answered may have the table that all these answers lack. */
static bool may_be_elsewhere(const struct indicators *self, const struct hub_answer *told,
			     unsigned count)
{
	for (unsigned i = 0; i < count; i++) {
		const Trac__HorizonReply *r = tables_of(self, &told[i]);
		if (r && r->has_late)
			return false;
	}
	return count + 1 < count_hubs(self);
}

static void on_late_tables(void *indicators, const struct hub_answer *told, unsigned count)
{
	struct indicators *self = indicators;
	struct households kept, late;
	struct fault f = { 0 };
	bool must_wait = read_both(self, UINT16_MAX, &kept, &late, &f) < 0 || count == 0;
	bool is_compared = true;
	must_wait |= late.until < kept.until && may_be_elsewhere(self, told, count);
	for (unsigned i = 0; i < count && !f.code; i++) {
		const int rc = adopt_late(self, &told[i], &kept, &late, &f);
		must_wait |= rc < 0;
		is_compared &= rc > 0;
	}
	if (!must_wait && keep_late(self, &kept, &late, &f) == 0 && is_compared)
		self->households.late.until = late.until;
	if (*f.text)
		log_line(LOG_NOTE, "%s", f.text);
	households_clear(&kept);
	households_clear(&late);
}

static void ask_hubs(struct indicators *self, bool with_late)
{
	Trac__HorizonRequest q = TRAC__HORIZON_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	q.has_households = q.households = true;
	q.has_late = q.late = with_late;
	request.body_case = TRAC__REQUEST__BODY_HORIZON;
	request.horizon = &q;
	replication_ask(self->replication, &request, HUBS_ASKED,
			with_late ? on_late_tables : on_tables, self);
}

static void update_table(struct indicators *self)
{
	const unsigned last = households_last(clock_wall_ms());
	const int64_t now_ms = clock_mono_ms();
	struct households kept;
	struct fault f = { 0 };
	if (self->households.until >= last || runtime_is_stopping(self->runtime)
	    || runtime_check_clock(self->runtime, &f) < 0)
		return;
	int rc = kept_read(self, UINT16_MAX, &kept, &f);
	if (self->households.asked != last
	    || (kept.until >= last && now_ms - self->households.asked_ms > ASK_AGAIN_MS)) {
		self->households.asked = last;
		self->households.asked_ms = now_ms;
	}
	/* after its own count, a hub asks until it has compared the tables */
	const bool has_counted = kept.until >= last && kept.count > 0;
	const bool asks = has_other_hubs(self)
			  && (has_counted || now_ms - self->households.asked_ms < PATIENCE_MS);
	if (rc == 0 && (!asks || !kept.until))
		rc = keep(self, &kept, last, &f);
	if (rc == 0 && asks)
		ask_hubs(self, false);
	else if (rc == 0 && !has_other_hubs(self)
		 && (kept.count > 0 || self->settings->role == TRAC__ROLE__WORKSHOP))
		self->households.until = last;
	if (*f.text)
		log_line(LOG_NOTE, "%s", f.text);
	households_clear(&kept);
}

/* Runs once the months are counted. A hub of 1.5.0 refuses the request. */
static void update_late(struct indicators *self)
{
	const unsigned last = households_last(clock_wall_ms());
	struct households kept, late;
	struct fault f = { 0 };
	if (self->households.late.until >= last || runtime_is_stopping(self->runtime)
	    || runtime_check_clock(self->runtime, &f) < 0)
		return;
	if (read_both(self, UINT16_MAX, &kept, &late, &f) < 0 || kept.until < last)
		goto out;
	if (kept.count == 0) {
		self->households.late.until = self->households.until;
		goto out;
	}
	if (self->households.late.asked != last) {
		self->households.late.asked = last;
		self->households.late.asked_ms = clock_mono_ms();
	}
	if (has_other_hubs(self)
	    && (late.until >= last
		|| clock_mono_ms() - self->households.late.asked_ms < PATIENCE_MS))
		ask_hubs(self, true);
	else if (keep_late(self, &kept, &late, &f) == 0 && !has_other_hubs(self))
		self->households.late.until = last;
out:
	if (*f.text)
		log_line(LOG_NOTE, "%s", f.text);
	households_clear(&kept);
	households_clear(&late);
}

void page_households_update(struct indicators *self)
{
	if (self->households.count.state == HOUSEHOLDS_COUNTED)
		discard_count(&self->households.count);
	update_table(self);
	update_late(self);
}

/* --- telling --- */

static void take_told(void *ctx, const struct household_told *t)
{
	struct gathering *g = ctx;
	struct facts_row r = {
		.month = t->month,
		.months = t->months,
		.secret = t->secret,
		.late = t->late,
		.withdrawn = t->withdrawn,
	};
	memcpy(r.place, t->place, sizeof r.place);
	memcpy(r.number, t->of, sizeof t->of);
	g->failed = g->failed || !ARRAY_MORE(g->row, g->count, g->room);
	if (!g->failed)
		g->row[g->count++] = r;
}

static int newest_first(const void *left, const void *right)
{
	const struct facts_row *a = left, *b = right;
	return (a->month < b->month) - (a->month > b->month);
}

static int gather_rows(const struct counters_source *s, struct households *kept,
		       struct households *late, struct facts_figures *to, struct fault *f)
{
	struct gathering g = { .now = month_of(to->made_ms) };
	struct households now = { .count = 0 };
	int rc = gather(s, &g, f);
	to->told = (uint16_t)households_last(to->made_ms);
	if (rc == 0)
		households_take(&g, &now);
	for (unsigned i = 0; rc == 0 && i < now.count; i++) {
		if (!*now.row[i].place && now.row[i].given > 0)
			rc = mark_unplaced(s, now.row[i].month, &g, f);
	}
	if (kept->count == 0) {
		households_keep(kept, &now, to->told, to->threshold);
		late->until = to->told;
	}
	to->told = kept->until;
	if (rc == 0) {
		households_tell(kept, to->told, to->threshold, take_told, &g);
		households_tell_late(kept, &now, to->told, take_told, &g);
		remainders_tell(kept, late, &now, to->threshold, take_told, &g);
	}
	if (rc == 0 && (g.failed || now.failed || kept->failed))
		rc = fault_set(f, FAULT_FULL, "not enough memory for the indicators");
	/* leaves out what the pages do not show, and the oldest years if there is too much */
	if (g.count > 1)
		qsort(g.row, g.count, sizeof *g.row, newest_first);
	if (g.count > FACTS_ROWS_MAX)
		to->since = (uint16_t)(g.row[FACTS_ROWS_MAX].month / 12 + 1);
	while (g.count > 0
	       && (g.row[g.count - 1].month < FIRST_MONTH
		   || g.row[g.count - 1].month < to->since * 12))
		g.count--;
	to->omits_devices = g.large > 0;
	to->row = g.row;
	to->count = g.count;
	to->backlog = g.backlog;
	hashtable_clear(&g.known);
	households_clear(&now);
	return rc;
}

/* --- who reports --- */

static int take_workshops(const struct indicators *self, struct txn *t, struct facts_figures *to,
			  struct fault *f)
{
	const unsigned members = registry_count(self->registry);
	to->workshop = calloc(members + 1, sizeof *to->workshop);
	if (!to->workshop)
		return fault_set(f, FAULT_FULL, "not enough memory for the workshops");
	for (unsigned i = 0; i < members && to->workshops < FACTS_WORKSHOPS_MAX; i++) {
		const struct member *m = registry_member(self->registry, i);
		struct facts_workshop *w = &to->workshop[to->workshops];
		if (m->role != TRAC__ROLE__WORKSHOP || !member_may_link(m))
			continue;
		to->workshops++;
		w->last_ms = coverage_last_recorded(t, m, NULL);
		commune_department(m->commune, w->department);

		to->reporting += w->last_ms > 0 || m->epoch > 1;
		if (w->last_ms <= to->made_ms - FACTS_SILENT_MS)
			snprintf(w->title, sizeof w->title, "%s", *m->title ? m->title : m->name);
		/* a clock that is ahead does not make the figures newer than they are */
		if (w->last_ms > to->newest_ms && w->last_ms <= to->made_ms)
			to->newest_ms = w->last_ms;
	}
	return 0;
}

int public_facts_prepare(struct indicator_task *task)
{
	return read_both(task->indicators, households_last(task->source.now_ms), &task->published,
			 &task->late, &task->fault);
}

int public_facts_write(struct indicator_task *task, struct ledger *ledger)
{
	const struct counters_source *s = &task->source;
	const struct member *me = registry_by_name(s->registry, ledger_settings(ledger)->member);
	const uint64_t lack = cells_lack(ledger_index(ledger), s->logs);
	struct fault *f = &task->fault;
	struct facts_figures g = {
		.made_ms = s->now_ms,
		.own = ledger_own_log(ledger)->keeps_own_scope,
		.threshold = (uint16_t)ledger_settings(ledger)->publish_threshold,
		.waiting = lack > UINT32_MAX ? UINT32_MAX : (uint32_t)lack,
	};
	if (me && *me->region)
		snprintf(g.region, sizeof g.region, "R%s", me->region);
	const int rc = gather_rows(s, &task->published, &task->late, &g, f) < 0
			       ? -1
			       : take_workshops(task->indicators, s->logs, &g, f);
	if (rc == 0)
		facts_figures_write(&g, &task->call->reply);
	facts_figures_clear(&g);
	return rc;
}
