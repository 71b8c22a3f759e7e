/* Evaluates indicators in the worker thread, and packs the reply. */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/indicators/internal.h"
#include "proto/base/arena.h"

#define ARENA_FIRST 65536

/* --- the reply --- */

static uint32_t capped(uint64_t n)
{
	return n < UINT32_MAX ? (uint32_t)n : UINT32_MAX;
}

/* Counts the rows, and fills them if the reply has its arrays. */
static size_t list_rows(const struct evaluation *e, Trac__Figure *room, Trac__IndicatorReply *r)
{
	struct indicator_row row;
	size_t n = 0;
	for (const struct figure *g = figures; g->id; g++) {
		for (unsigned i = 0; i < e->group_count; i++) {
			if (!evaluation_row(e, g, i, &row))
				continue;
			if (room) {
				Trac__Figure *to = r->figure[n] = &room[n];
				trac__figure__init(to);
				to->id = (char *)g->id;
				to->group = e->query->by_count ? (char *)e->group[i].name : NULL;
				to->has_numerator = to->has_denominator = true;
				to->numerator = row.numerator;
				to->denominator = row.denominator;
				r->status[n] = row.value.status;
				r->unattributed[n] = capped(row.value.unattributed);
				r->withdrawn[n] = capped(row.numerator - row.value.number);
				r->at_most[n] = row.value.at_most;
			}
			n++;
		}
	}
	return n;
}

static int add_rows(const struct evaluation *e, struct arena *memory, Trac__IndicatorReply *r,
		    struct fault *f)
{
	const size_t count = list_rows(e, NULL, r);
	if (count > FIGURE_ROWS_MAX)
		return fault_set(
			f, FAULT_LIMIT,
			"the result has more than %d rows. Request one indicator, or narrow "
			"the request with --from, --to, --department or --member",
			FIGURE_ROWS_MAX);
	Trac__Figure *room = arena_alloc(memory, (count + 1) * sizeof *room);
	r->figure = (Trac__Figure **)arena_alloc(memory, (count + 1) * sizeof(void *));
	r->status = arena_alloc(memory, (3 * count + 1) * sizeof *r->status);
	r->unattributed = r->status + count;
	r->withdrawn = r->unattributed + count;
	r->at_most = arena_alloc(memory, (count + 1) * sizeof *r->at_most);
	r->n_figure = r->n_status = r->n_unattributed = r->n_withdrawn = r->n_at_most =
		list_rows(e, room, r);
	return 0;
}

static void add_logs(struct indicator_task *task, struct ledger *ledger, struct arena *memory,
		     Trac__IndicatorReply *r)
{
	struct txn *t = task->source.logs;
	const unsigned most = 1 + (task->snapshot ? task->source.snapshot->count : log_last(t));
	struct horizon *log = arena_alloc(memory, most * sizeof *log);
	Trac__KnownHead *row = arena_alloc(memory, most * sizeof *row);
	r->horizon = (Trac__KnownHead **)arena_alloc(memory, most * sizeof(void *));
	r->n_horizon = task->snapshot ? snapshot_read(task->snapshot, log, most)
				      : query_read_log_sizes(ledger, t, log, most);
	for (size_t i = 0; i < r->n_horizon; i++) {
		r->horizon[i] = &row[i];
		trac__known_head__init(&row[i]);
		row[i].origin = log[i].origin;
		row[i].has_size = row[i].has_held = true;
		row[i].size = log[i].seen;
		row[i].held = log[i].held;
	}
}

static int write_reply(struct indicator_task *task, struct ledger *ledger)
{
	const struct indicator_query *q = &task->query;
	Trac__IndicatorReply r = TRAC__INDICATOR_REPLY__INIT;
	struct buffer backlog = { .max = HOUSEHOLDS_BYTES_MAX };
	struct fault *f = &task->fault;
	struct evaluation e;
	struct arena *memory = arena_create(ARENA_FIRST, SIZE_MAX);
	task->source.self = task->snapshot ? NULL : ledger_settings(ledger)->member;
	int rc = counters_evaluate(&task->source, q, &e, f) < 0 ? -1 : add_rows(&e, memory, &r, f);
	if (task->snapshot)
		backlog_write(&e.backlog, UINT16_MAX, &backlog);
	else if (q->figure_count == 1 && q->figure[0] == figure_find("I28"))
		suppliers_list(task->indicators, task->source.logs, &r);
	if (rc == 0)
		rc = buffer_check(&backlog, FAULT_WORDS("the answer"), f);
	if (rc == 0)
		add_logs(task, ledger, memory, &r);
	r.has_all_withdrawn = e.open.withdrawn > 0;
	r.all_withdrawn = e.open.withdrawn;
	r.has_declared = e.declared > 0;
	r.declared = e.declared;
	r.has_all_unattributed = r.has_any_silent = r.has_rules = r.has_computed_ms = true;
	r.has_reporting = r.has_known = r.has_is_workshop = r.has_threshold = true;
	r.all_unattributed = e.open.countable;
	r.any_silent = e.open.is_silent;
	r.rules = FOLD_RULES;
	r.computed_ms = task->source.now_ms;
	r.reporting = e.frame.reporting;
	r.known = e.frame.workshops;
	r.is_workshop = task->is_workshop;
	r.threshold = ledger_settings(ledger)->publish_threshold;
	r.has_large = e.large > 0;
	r.large = e.large;
	r.has_backlog = task->snapshot != NULL;
	r.backlog = (ProtobufCBinaryData){ backlog.used, backlog.data };
	if (rc == 0)
		reply_body(TRAC__REPLY__BODY_INDICATORS, &r, &task->call->reply);
	suppliers_clear(&r);
	buffer_clear(&backlog);
	arena_destroy(memory);
	evaluation_clear(&e);
	return rc;
}

/* --- tasks --- */

/* The counters must cover the logs that the reply lists. A commit may end the task, so this does
 * not touch it. */
static void count_entries(void *ctx)
{
	struct indicators *self = ((struct indicator_task *)ctx)->indicators;
	if (ledger_count_now(self->ledger, &self->counting) == 0)
		self->counting.code = FAULT_NONE;
}

static void prepare(void *ctx, struct txn *t)
{
	struct indicator_task *task = ctx;
	const struct indicators *self = task->indicators;
	task->source.logs = t;
	task->call->members_size = registry_size(self->registry);
	if (task->snapshot)
		return;
	task->source.counters = t;
	task->source.registry = self->registry;
	task->source.now_ms = clock_wall_ms();
	if (task->work == public_facts_write) /* The pages state how many entries they lack. */
		public_facts_prepare(task);
	else
		task->fault = self->counting;
}

static void work(void *ctx, struct ledger *ledger, struct txn *t)
{
	struct indicator_task *task = ctx;
	const int64_t began_us = clock_work_us();
	(void)t;
	if (!task->fault.code)
		task->work(task, ledger);
	task->call->work_us = clock_work_us() - began_us;
}

static void finish(void *ctx, const struct fault *failure)
{
	struct indicator_task *task = ctx;
	struct call *c = task->call;
	if (failure)
		task->fault = *failure;
	if (task->fault.code) {
		call_finish(c, &task->fault);
		return;
	}
	if (task->work == write_reply && !c->asker)
		query_append_contact(task->indicators->queries, &c->reply);
	call_finish(c, NULL);
}

static struct indicator_task *task_create(struct indicators *self, struct call *c)
{
	struct indicator_task *task = malloc(sizeof *task);
	*task = (struct indicator_task){
		.indicators = self,
		.read = { count_entries, prepare, work, finish, .ctx = task },
		.work = write_reply,
		.call = c,
		.is_workshop = own_counters_are_used(self),
	};
	return task;
}

static void task_destroy(void *work)
{
	struct indicator_task *task = work;
	ledger_cancel_read(task->indicators->ledger, &task->read);
	job_cancel(&task->copy);
	if (task->snapshot) {
		txn_abort(task->source.counters);
		snapshot_unpin(task->indicators);
	}
	for (unsigned i = 0; i < PUBLISHED_TABLES; i++)
		buffer_clear(&task->table_text[i]);
	published_tables_clear(&task->published);
	free(task->titles.at);
	free(task);
}

static const struct call_work task_type = { .destroy = task_destroy };

/* Ends a task that was not queued, and replies with its error. */
static void refuse(struct indicator_task *task)
{
	reply_refusal(&task->fault, &task->call->reply);
	task_destroy(task);
}

static void use_snapshot(struct indicator_task *task, struct snapshot *h)
{
	task->snapshot = h;
	task->read.begin = NULL;
	snapshot_pin(h);
	snapshot_describe(h, &task->source);
}

static int read_request(struct indicator_task *task, const Trac__IndicatorRequest *q,
			struct fault *f)
{
	struct indicators *self = task->indicators;
	if (asked_read(self, q, &task->query, f) < 0)
		return -1;
	if (q->recompute)
		ledger_drop_counters(self->ledger);
	if (!q->has_at)
		return 0;
	struct snapshot *h = snapshot_find(self, (struct span){ q->at.data, q->at.len }, false, f);
	if (!h)
		return -1;
	use_snapshot(task, h);
	task->source.counters = snapshot_begin(h, f);
	return task->source.counters ? 0 : -1;
}

static void queue_evaluation(struct indicators *self, struct call *c)
{
	struct indicator_task *task = task_create(self, c);
	if (read_request(task, c->request->indicators, &task->fault) < 0) {
		refuse(task);
		return;
	}
	task->query.omits_awaited = c->asker != NULL;
	/* Even a national sum can be that of one other workshop, or of one household. */
	if (c->asker && c->asker->role == TRAC__ROLE__WORKSHOP) {
		memcpy(task->asker, c->asker->name, sizeof task->asker);
		task->query.cells.stated_by = task->asker;
	}
	ledger_queue_read(self->ledger, &task->read);
	call_defer(c, &task_type, task);
}

/* A workshop adds its own households, and only the event loop may read the private database. */
static void evaluate_in_loop(struct indicators *self, struct call *c)
{
	struct indicator_task *task = task_create(self, c);
	struct tally households = { 0 };
	struct fault f = { 0 };
	struct txn *t = NULL;
	const bool is_valid = read_request(task, c->request->indicators, &f) == 0;
	if (is_valid && task->snapshot)
		t = txn_begin(self->store, false, &f);
	else if (is_valid && ledger_count_now(self->ledger, &f) == 0)
		t = own_counters_begin(self, &task->query.cells, &households, &f);
	if (t) {
		prepare(task, t);
		task->source.changes = &households;
	}
	if (!t)
		reply_refusal(&f, &c->reply);
	else if (write_reply(task, self->ledger) < 0)
		reply_refusal(&task->fault, &c->reply);
	txn_abort(t);
	tally_clear(&households);
	task_destroy(task);
}

void indicators_start_evaluation(struct indicators *self, struct call *c)
{
	const bool has_all_logs = !self->own->keeps_own_scope;
	if (c->asker || (has_all_logs && !own_counters_are_used(self))) {
		queue_evaluation(self, c);
		return;
	}
	const Trac__IndicatorRequest *q = c->request->indicators;
	if (q->recompute && !has_all_logs && !asked_is_own(self, q)) {
		struct fault f;
		fault_set(&f, FAULT_USAGE,
			  "this node does not store all logs, so it can recompute only its own "
			  "indicators. Add --member %s, or run the command on a hub",
			  self->settings->member);
		reply_refusal(&f, &c->reply);
		return;
	}
	evaluate_in_loop(self, c);
	if (has_all_logs)
		query_append_contact(self->queries, &c->reply);
	else if (!asked_is_own(self, q))
		indicators_ask_hubs(self, c);
}

void indicators_start_public(struct indicators *self, struct call *c, struct member_titles titles)
{
	struct indicator_task *task = task_create(self, c);
	task->titles = titles;
	task->work = public_facts_write;
	ledger_queue_read(self->ledger, &task->read);
	call_defer(c, &task_type, task);
}

/* Copies a slice, and passes the task to the worker when the copy is complete. */
static void on_copy(void *ctx)
{
	struct indicator_task *task = ctx;
	struct fault *f = &task->fault;
	const int rc = snapshot_copy(task->snapshot, f);
	if (rc == 0 && task->query.by_count)
		task->source.counters = snapshot_begin(task->snapshot, f);
	if (rc > 0)
		job_schedule(&task->copy, 0);
	else if (f->code)
		finish(task, NULL);
	else
		ledger_queue_read(task->indicators->ledger, &task->read);
}

void indicators_start_snapshot(struct indicators *self, struct call *c)
{
	const Trac__HorizonRequest *q = c->request->horizon;
	struct indicator_task *task = task_create(self, c);
	struct snapshot *h = snapshot_request(self, q, &task->fault);
	if (h)
		use_snapshot(task, h);
	if (!h || snapshot_prepare_reply(task, q, &task->fault) < 0) {
		refuse(task);
		return;
	}
	task->work = snapshot_write_reply;
	job_init(&task->copy, self->runtime, "copy the counters", on_copy, task);
	job_schedule(&task->copy, 0);
	call_defer(c, &task_type, task);
}
