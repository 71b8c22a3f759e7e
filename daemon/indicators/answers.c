/* Answers about figures: of now, or of an earlier horizon. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/indicators/internal.h"
#include "proto/base/array.h"
#include "proto/event/commune.h"
#include "proto/figure/households.h"
#include "proto/wire/unpack.h"
#include "store/derived/counted.h"
#include "store/derived/figures.h"
#include "store/derived/named.h"
#include "store/derived/tally.h"
#include "store/derived/watch.h"

/* --- what a request about figures asks for, checked --- */

/* More than there are figures. */
#define ASKED_FIGURES_MAX 128

struct asked {
	struct figures_query query;
	bool is_remote;    /* another node asks */
	unsigned by_count; /* 0: not grouped */
	Trac__GroupBy by[FIGURE_DIMENSIONS_MAX];
	unsigned along;        /* ALONG_ bits that a figure must have to be told */
	unsigned figure_count; /* 0: all figures that can be told */
	const struct figure *figure[ASKED_FIGURES_MAX];
};

/* Converts "2026-03" to year * 12 + month - 1. 0: absent. Returns -1 if malformed. */
static int read_month(const char *text, const char *what, uint16_t *month, struct fault *f)
{
	unsigned year, m;
	char end;
	*month = 0;
	if (!text || !text[0])
		return 0;
	if (strlen(text) != 7 || sscanf(text, "%4u-%2u%c", &year, &m, &end) != 2 || year < 2000
	    || year > 2999 || m < 1 || m > 12)
		return fault_set(f, FAULT_INPUT, "%s: '%.32s' is not a month. Write it as 2026-03",
				 what, text);
	*month = (uint16_t)(year * 12 + m - 1);
	return 0;
}

static int read_department(const char *text, const char *what, char out[4], struct fault *f)
{
	if (!text || !*text)
		return 0;
	if (!strcmp(text, "20"))
		return fault_set(f, FAULT_INPUT,
				 "%s: 20 is the former code of Corsica. Write 2A "
				 "or 2B",
				 what);
	if (!is_department(text))
		return fault_set(f, FAULT_INPUT,
				 "%s: there is no département '%.32s'. Write a "
				 "code such as 31, 2A or 974",
				 what, text);
	snprintf(out, 4, "%s", text);
	return 0;
}

/* Only its workshop knows the code of an agreement, and which households it served. Any node
 * knows the costs that have no agreement. */
static int read_agreement(const struct indicators *self, const Trac__IndicatorRequest *q,
			  struct figures_query *out, struct fault *f)
{
	struct alias code;
	if (!q->agreement)
		return 0;
	const bool is_own = own_counters_are_used(self) && q->structure
			    && !strcmp(q->structure, self->settings->member);
	const bool is_of_costs = q->n_figure == 1 && figure_find(q->figure[0])
				 && figure_source(figure_find(q->figure[0])) == 1u << COUNT_COST;
	if ((!is_own || q->has_at) && (*q->agreement || !is_of_costs))
		return fault_set(
			f, FAULT_INPUT,
			"only a workshop can count one of its agreements, "
			"and only from its current data. Run the command at that workshop, "
			"without --member and --at");
	out->has_agreement = true;
	agreement_key(q->agreement, out->agreement[0]);
	const bool has_code = *q->agreement
			      && privatedb_find_code(self->privatedb, q->agreement, &code);
	agreement_key(has_code ? code.text : q->agreement, out->agreement[1]);
	return 0;
}

static int read_query(const struct indicators *self, const Trac__IndicatorRequest *q,
		      struct figures_query *out, struct fault *f)
{
	if (read_month(q->from, "from", &out->from_month, f) < 0
	    || read_month(q->to, "to", &out->to_month, f) < 0
	    || read_department(q->territory, "department", out->department, f) < 0
	    || read_department(q->origin, "origin", out->origin, f) < 0
	    || read_department(q->destination, "destination", out->destination, f) < 0)
		return -1;
	if (q->structure && !registry_by_name(self->registry, q->structure))
		return fault_set(f, FAULT_INPUT,
				 "there is no member '%.64s'. Run trac members to "
				 "list the members",
				 q->structure);
	if (q->structure)
		snprintf(out->structure, sizeof out->structure, "%s", q->structure);
	return read_agreement(self, q, out, f);
}

static int add_dimension(struct asked *a, Trac__GroupBy by, struct fault *f)
{
	if (!protobuf_c_enum_descriptor_get_value(&trac__group_by__descriptor, (int)by))
		return fault_set(f, FAULT_INPUT,
				 "cannot group indicators: grouping number %d is "
				 "unknown",
				 (int)by);
	if (a->by_count == FIGURE_DIMENSIONS_MAX)
		return fault_set(f, FAULT_INPUT,
				 "indicators can be grouped by at most %d "
				 "dimensions",
				 FIGURE_DIMENSIONS_MAX);
	for (unsigned i = 0; i < a->by_count; i++) {
		if (a->by[i] == by)
			return fault_set(f, FAULT_INPUT,
					 "cannot group indicators by the same "
					 "dimension twice");
	}
	a->by[a->by_count++] = by;
	return 0;
}

static unsigned along_dimension(Trac__GroupBy by)
{
	if (by == TRAC__GROUP_BY__BY_MONTH || by == TRAC__GROUP_BY__BY_QUARTER
	    || by == TRAC__GROUP_BY__BY_YEAR)
		return ALONG_TIME;
	if (by == TRAC__GROUP_BY__BY_ORIGIN || by == TRAC__GROUP_BY__BY_DONOR_TYPE)
		return ALONG_ORIGIN;
	if (by == TRAC__GROUP_BY__BY_DESTINATION || by == TRAC__GROUP_BY__BY_PUBLIC)
		return ALONG_DESTINATION;
	return ALONG_WORKSHOP;
}

static unsigned along_all(const struct asked *a)
{
	const struct figures_query *q = &a->query;
	unsigned along = (q->from_month || q->to_month ? ALONG_TIME : 0)
			 | (*q->department || *q->structure ? ALONG_WORKSHOP : 0)
			 | (*q->origin ? ALONG_ORIGIN : 0)
			 | (*q->destination ? ALONG_DESTINATION : 0);
	for (unsigned i = 0; i < a->by_count; i++)
		along |= along_dimension(a->by[i]);
	return along;
}

/* Says why a figure that was named cannot be told so. */
static int check_along(const struct asked *a, const struct figure *g, struct fault *f)
{
	const unsigned missing = a->along & ~g->narrowed;
	if (g->narrowed & NEEDS_PEOPLE)
		return fault_set(f, FAULT_INPUT,
				 "indicator %s needs the population of each "
				 "département. Provide it with trac indicators "
				 "--population FILE",
				 g->id);
	if (missing & ALONG_WORKSHOP)
		return fault_set(f, FAULT_INPUT,
				 "indicator %s applies to the whole network. "
				 "Request it without --department, --member or "
				 "--by",
				 g->id);
	if (missing & ALONG_TIME)
		return fault_set(f, FAULT_INPUT,
				 "indicator %s describes today's situation. "
				 "Request it without a period, and do not group it "
				 "by month, quarter or year",
				 g->id);
	if (missing & ALONG_ORIGIN)
		return fault_set(f, FAULT_INPUT,
				 "indicator %s cannot be broken down by origin or "
				 "type of donor. Request the indicator without "
				 "these groupings",
				 g->id);
	if (missing & ALONG_DESTINATION)
		return fault_set(f, FAULT_INPUT,
				 "indicator %s cannot be broken down by "
				 "destination or type of recipient. Request the "
				 "indicator without these groupings",
				 g->id);
	if (g->target && a->by_count > 0)
		return fault_set(f, FAULT_INPUT,
				 "indicator %s has a single target for the whole "
				 "programme, so it cannot be grouped. Request it "
				 "without --by, or group indicator I03 instead",
				 g->id);
	return 0;
}

static int read_figures(const Trac__IndicatorRequest *q, struct asked *out, struct fault *f)
{
	if (q->n_figure > ASKED_FIGURES_MAX)
		return fault_set(f, FAULT_INPUT, "at most %d indicators can be requested at once",
				 ASKED_FIGURES_MAX);
	for (size_t i = 0; i < q->n_figure; i++) {
		const struct figure *g = figure_find(q->figure[i]);
		if (!g)
			return fault_set(f, FAULT_INPUT,
					 "there is no indicator '%.40s'. Run trac "
					 "indicators --help to list them",
					 q->figure[i]);
		if (check_along(out, g, f) < 0)
			return -1;
		out->figure[out->figure_count++] = g;
	}
	return 0;
}

/* -1: a place, month, member, dimension or figure that does not exist, or a figure that cannot be
 * narrowed down so. */
static int asked_read(const struct indicators *self, const Trac__IndicatorRequest *q,
		      struct asked *out, struct fault *f)
{
	memset(out, 0, sizeof *out);
	if (read_query(self, q, &out->query, f) < 0
	    || (q->has_by && add_dimension(out, q->by, f) < 0))
		return -1;
	for (size_t i = 0; i < q->n_then_by; i++) {
		if (add_dimension(out, q->then_by[i], f) < 0)
			return -1;
	}
	out->along = along_all(out);
	return read_figures(q, out, f);
}

/* --- trac indicators: the figures, and the horizon from which they were computed --- */

/* The rows of an answer: one for each figure and group. */
struct rows {
	unsigned count;
	Trac__Figure row[FIGURE_ROWS_MAX];
	Trac__Figure *pointer[FIGURE_ROWS_MAX];
	uint32_t status[FIGURE_ROWS_MAX], unattributed[FIGURE_ROWS_MAX], withdrawn[FIGURE_ROWS_MAX];
	struct backlog backlog;     /* owned */
	struct backlog_counts open; /* of all groups */
	uint64_t large;             /* This many devices have too many events to count. */
	struct group_backlog of_group[FIGURE_GROUPS_MAX];
};

static bool is_asked(const struct asked *a, const struct figure *g)
{
	for (unsigned i = 0; i < a->figure_count; i++) {
		if (a->figure[i] == g)
			return true;
	}
	return a->figure_count == 0 && !(g->narrowed & (NEEDS_PEOPLE | NEEDS_NAME));
}

static uint32_t capped(uint64_t n)
{
	return n < UINT32_MAX ? (uint32_t)n : UINT32_MAX;
}

static int add_row(struct rows *r, const struct figure *g, const struct figure_group *group,
		   bool grouped, const struct qualified *q, struct fault *f)
{
	if (r->count == FIGURE_ROWS_MAX)
		return fault_set(f, FAULT_LIMIT,
				 "the result has more than %d rows. Request one "
				 "indicator, or narrow the request with --from, --to, --department "
				 "or --member",
				 FIGURE_ROWS_MAX);
	Trac__Figure *row = r->pointer[r->count] = &r->row[r->count];
	r->status[r->count] = q->status;
	r->unattributed[r->count] = capped(q->unattributed);
	r->withdrawn[r->count] = capped(group->measure[g->numerator] - q->number);
	r->count++;
	trac__figure__init(row);
	row->id = (char *)g->id;
	row->has_numerator = true;
	row->numerator = group->measure[g->numerator];
	row->has_denominator = true;
	row->denominator = figure_denominator(g, group->measure);
	row->group = grouped ? (char *)group->name : NULL;
	return 0;
}

/* counters: the transaction of the sums, which for an earlier horizon has no logs. */
static int read_backlog(struct indicators *self, struct txn *counters, const struct snapshot *then,
			const struct figures_query *q, struct backlog *out, struct fault *f)
{
	if (coverage_read_hand_overs(counters, q, out, f) < 0)
		return -1;
	if (!then)
		return coverage_read_silent(counters, self->registry, self->settings->member, NULL,
					    clock_wall_ms(), out, f);
	struct txn *t = txn_begin(self->store, false, f);
	const int rc = t ? snapshot_silent(then, t, out, f) : -1;
	txn_abort(t);
	return rc;
}

static int fill_figures(struct rows *r, const struct figure_group *group, unsigned count,
			const struct asked *a, struct fault *f)
{
	const bool grouped = a->by_count > 0;
	const struct breakdown how = coverage_breakdown(&a->query, a->by, a->by_count);
	breakdown_prepare(&how, &r->backlog);
	r->open = backlog_select(&r->backlog, &how.scope);
	for (unsigned i = 0; i < count; i++) {
		r->of_group[i] = breakdown_select(&how, &r->backlog, group[i].name);
		r->of_group[i].counts.is_silent |= r->large > 0;
	}
	for (const struct figure *g = figures; g->id; g++) {
		if (!is_asked(a, g))
			continue;
		for (unsigned i = 0; i < count; i++) {
			const uint64_t *m = group[i].measure;
			const struct qualified q = figure_qualify(g, m[g->numerator],
								  &r->of_group[i]);
			/* Workshops compare the rows of two hubs, and one may be of an earlier
			 * version. */
			const bool has_row = a->is_remote
						     ? figure_is_told(g, m, a->along, grouped)
						     : figure_has_row(g, m, a->along, grouped, &q);
			if (has_row && add_row(r, g, &group[i], grouped, &q, f) < 0)
				return -1;
		}
	}
	return 0;
}

static void write_answer(struct indicators *self, struct txn *t, const struct snapshot *then,
			 bool is_stock, struct rows *rows, const struct figure_frame *frame,
			 struct buffer *b)
{
	unsigned logs = then ? snapshot_read(then, NULL, 0)
			     : query_read_log_sizes(self->queries, t, NULL, 0);
	struct horizon *h = calloc(logs + 1, sizeof *h);
	Trac__KnownHead *row = calloc(logs + 1, sizeof *row);
	Trac__KnownHead **pointer = calloc(logs + 1, sizeof *pointer);
	Trac__IndicatorReply i = TRAC__INDICATOR_REPLY__INIT;
	struct buffer summary = { .max = HOUSEHOLDS_BYTES_MAX };
	struct fault f;
	if (then)
		backlog_write(&rows->backlog, UINT16_MAX, &summary);
	if (!h || !row || !pointer || summary.failed) {
		fault_set(&f, FAULT_FULL, "not enough memory for the snapshot of the logs");
		reply_refusal(&f, b);
		goto out;
	}
	i.n_figure = i.n_status = i.n_unattributed = i.n_withdrawn = rows->count;
	i.figure = rows->pointer;
	i.status = rows->status;
	i.unattributed = rows->unattributed;
	i.withdrawn = rows->withdrawn;
	i.has_all_unattributed = i.has_any_silent = i.has_rules = true;
	i.rules = FOLD_RULES;
	i.all_unattributed = rows->open.unattributed;
	i.any_silent = rows->open.is_silent;
	i.has_large = rows->large > 0;
	i.large = rows->large;
	i.has_backlog = then != NULL;
	i.backlog = (ProtobufCBinaryData){ summary.used, summary.data };
	if (then)
		snapshot_read(then, h, logs);
	else
		query_read_log_sizes(self->queries, t, h, logs);
	for (unsigned k = 0; k < logs; k++) {
		pointer[k] = &row[k];
		trac__known_head__init(&row[k]);
		row[k].origin = h[k].origin;
		row[k].has_size = row[k].has_held = true;
		row[k].size = h[k].seen;
		row[k].held = h[k].held;
	}
	i.n_horizon = logs;
	i.horizon = pointer;
	i.has_computed_ms = i.has_reporting = i.has_known = true;
	i.computed_ms = then ? snapshot_ms(then) : clock_wall_ms();
	i.has_is_workshop = i.has_threshold = true;
	i.is_workshop = own_counters_are_used(self);
	i.threshold = self->settings->publish_threshold;
	i.known = frame->workshops;
	i.reporting = frame->reporting;
	if (is_stock)
		suppliers_list(self, t, &i);
	reply_body(TRAC__REPLY__BODY_INDICATORS, &i, b);
out:
	suppliers_clear(&i);
	buffer_clear(&summary);
	free(h);
	free(row);
	free(pointer);
}

/* Computes and answers within one read transaction, so that figures and horizon match. then: the
 * figures of an earlier horizon; NULL: those of now. */
static int answer_sums(struct indicators *self, const struct asked *a, struct snapshot *then,
		       struct buffer *b, struct fault *f)
{
	struct figure_sum *sum = figure_sum_create(a->by, a->by_count);
	struct rows *rows = malloc(sizeof *rows);
	struct tally households = { 0 };
	struct figures_query query = a->query;
	query.changes = &households;
	struct txn *t = then ? snapshot_begin(then, f)
			     : own_counters_begin(self, &query, &households, f);
	const struct figure_group *group;
	struct figure_frame frame;
	unsigned count;
	int rc = -1;
	if (rows)
		rows->backlog = (struct backlog){ .count = 0 };
	if (!t)
		goto out;
	if (!sum || !rows) {
		fault_set(f, FAULT_FULL, "not enough memory for the indicators");
		goto out;
	}
	rows->count = 0;
	rows->large = *a->query.structure ? watch_count_member(t, WATCH_LARGE, a->query.structure)
					  : watch_count(t, WATCH_LARGE);
	if (then)
		snapshot_frame(then, &frame);
	else
		standing_frame(self->registry, t, clock_wall_ms() / (24 * 3600 * 1000), &frame);
	figure_sum_frame(sum, &frame);
	for (unsigned i = 0; i < a->figure_count; i++)
		figure_sum_ask(sum, a->figure[i]);
	if (figures_sum(t, &query, sum) < 0) {
		fault_set(f, FAULT_IO, "cannot read the counters of the indicators");
		goto out;
	}
	group = figure_sum_finish(sum, &count, f);
	if (!group || read_backlog(self, t, then, &query, &rows->backlog, f) < 0
	    || fill_figures(rows, group, count, a, f) < 0)
		goto out;
	write_answer(self, t, then,
		     !then && a->figure_count == 1 && a->figure[0] == figure_find("I28"), rows,
		     &frame, b);
	rc = 0;
out:
	txn_abort(t);
	tally_clear(&households);
	if (rows)
		backlog_clear(&rows->backlog);
	free(rows);
	figure_sum_destroy(sum);
	return rc;
}

/* Whether the answer tells nothing of one place or workshop. */
static bool is_of_country(const struct asked *a)
{
	const struct figures_query *q = &a->query;
	bool is = !*q->department && !*q->origin && !*q->destination && !*q->structure;
	for (unsigned i = 0; is && i < a->by_count; i++)
		is = along_dimension(a->by[i]) == ALONG_TIME || a->by[i] == TRAC__GROUP_BY__BY_TYPE
		     || a->by[i] == TRAC__GROUP_BY__BY_PUBLIC
		     || a->by[i] == TRAC__GROUP_BY__BY_DONOR_TYPE;
	return is;
}

void answer_indicators(struct indicators *self, const Trac__Request *request, struct buffer *b)
{
	indicators_answer_member(self, request->indicators, NULL, b);
}

void indicators_answer_member(struct indicators *self, const Trac__IndicatorRequest *q,
			      const struct member *asker, struct buffer *b)
{
	struct snapshot *then = NULL;
	struct asked asked;
	struct fault f = { 0 };
	if (asked_read(self, q, &asked, &f) < 0)
		goto refuse;
	asked.is_remote = asker != NULL;
	if (asker && asker->role == TRAC__ROLE__WORKSHOP && !is_of_country(&asked))
		asked.query.stated_by = asker->name;
	const struct span at = { q->at.data, q->at.len };
	if (q->has_at && !(then = snapshot_find(self, at, false, &f)))
		goto refuse;
	if (q->recompute)
		ledger_drop_counters(self->ledger);
	if (!then && ledger_count_now(self->ledger, &f) < 0)
		goto refuse;
	if (answer_sums(self, &asked, then, b, &f) == 0)
		return;
refuse:
	reply_refusal(&f, b);
}

/* --- trac indicators explain: the devices that a figure counted, part by part --- */

/* Devices and rows of one reply: 10 ms, like a slice of figures (daemon/ledger/index.c). */
#define PART_MAX 4096

/* What is told of one contribution. Its texts are those of the event and of these arrays. */
struct explained {
	Trac__Counted row;
	Trac__Event *event; /* owned */
	char reference[REFERENCE_MAX], structure[MEMBER_NAME_MAX + 1];
};

struct telling {
	struct txn *txn;
	unsigned count, room;
	struct explained **told; /* owned */
	bool failed;             /* no memory */
	bool tells_ids;
};

static void explain_report(void *ctx, const struct contribution *c, struct position at,
			   uint64_t value)
{
	struct telling *w = ctx;
	struct explained *o = ARRAY_MORE(w->told, w->count, w->room) ? calloc(1, sizeof *o) : NULL;
	if (!o) {
		w->failed = true;
		return;
	}
	w->told[w->count++] = o;
	trac__counted__init(&o->row);
	reference_write(w->txn, at, o->reference);
	memcpy(o->structure, c->structure, sizeof o->structure);
	o->row.reference = o->reference;
	o->row.structure = o->structure;
	o->row.has_device_type = c->device_type != 0;
	o->row.device_type = c->device_type;
	o->row.has_value = true;
	o->row.value = value;
	o->event = event_stored(w->txn, at);
	if (!o->event)
		return;
	o->row.has_time_ms = o->row.has_zone_minutes = true;
	o->row.time_ms = o->event->time_ms;
	o->row.zone_minutes = event_zone(o->event);
	o->row.device = event_device(o->event);
	o->row.has_event = w->tells_ids;
	o->row.event = o->event->id;
}

/* Returns false if the event cannot count in these months, which saves folding its device. */
static bool is_in_months(struct txn *t, struct position at, const struct figures_query *q)
{
	struct civil day;
	Trac__Event *e = event_stored(t, at);
	if (!e)
		return false;
	civil_from_ms(e->time_ms, event_zone(e), &day);
	unpack_free(e);
	const struct figures_query months = { .from_month = q->from_month,
					      .to_month = q->to_month };
	return figures_asked(&months, &(struct contribution){
					      .month = (uint16_t)(day.year * 12 + day.month - 1) });
}

static int report_events(struct indicators *self, struct txn *t, const Trac__ExplainRequest *q,
			 const struct asked *a, int64_t today, const struct counted_sink *sink,
			 struct fault *f)
{
	if (!sink->whole || q->n_event > EXPLAIN_EVENTS_MAX)
		return fault_set(f, FAULT_INPUT,
				 "only a workshop can list what single events count "
				 "for, and at most %d at a time",
				 EXPLAIN_EVENTS_MAX);
	for (size_t i = 0; i < q->n_event; i++) {
		/* An id has several places after a redaction, or if a member has copied it. */
		struct position at[4];
		const unsigned count = index_find(ledger_index(self->ledger), t, KEY_EVENT,
						  q->event[i].data, q->event[i].len, at, 4);
		for (unsigned k = 0; k < count && k < 4; k++) {
			if (is_in_months(t, at[k], &a->query)
			    && figures_counted_at(t, &a->query, a->figure[0], today, at[k], sink, f)
				       < 0)
				return -1;
		}
	}
	return 0;
}

/* then: what counted at an earlier horizon; NULL: what counts now. */
static int answer_part(struct indicators *self, const Trac__ExplainRequest *q,
		       const struct asked *a, struct snapshot *then, struct counted_place *place,
		       struct buffer *b, struct fault *f)
{
	struct telling w = { .txn = txn_begin(self->store, false, f), .tells_ids = q->n_event > 0 };
	struct txn *counted = then ? snapshot_begin(then, f) : w.txn;
	struct recipients_reader reader = { .privatedb = self->privatedb };
	const struct figures_rules whole = own_counters_rules(self, &reader);
	const bool has_households = !then && own_counters_are_used(self);
	const struct counted_sink sink = { explain_report, &w, ledger_figures(self->ledger),
					   has_households ? &whole : NULL };
	const int64_t today = (then ? snapshot_ms(then) : clock_wall_ms()) / (24 * 3600 * 1000);
	Trac__ExplainReply e = TRAC__EXPLAIN_REPLY__INIT;
	privatedb_hold(self->privatedb);
	int rc = !w.txn || !counted ? -1
		 : q->n_event       ? report_events(self, w.txn, q, a, today, &sink, f)
			      : figures_counted(counted, &a->query, a->figure[0], today, PART_MAX,
						place, &sink, f);
	privatedb_release(self->privatedb);
	if (reader.fault.code) {
		*f = reader.fault;
		rc = -1;
	}
	if (rc == 0)
		e.counted = calloc(w.count + 1, sizeof *e.counted);
	if (rc == 0 && (!e.counted || w.failed))
		rc = fault_set(f, FAULT_FULL, "not enough memory for the list of devices");
	for (unsigned i = 0; e.counted && i < w.count; i++)
		e.counted[e.n_counted++] = &w.told[i]->row;
	e.has_next = place->size > 0;
	e.next = (ProtobufCBinaryData){ place->size, place->key };
	if (rc == 0)
		reply_body(TRAC__REPLY__BODY_EXPLAIN, &e, b);
	free(e.counted);
	if (then)
		txn_abort(counted);
	txn_abort(w.txn);
	for (unsigned i = 0; i < w.count; i++) {
		unpack_free(w.told[i]->event);
		free(w.told[i]);
	}
	free(w.told);
	return rc;
}

void answer_explain(struct indicators *self, const Trac__Request *request, struct buffer *b)
{
	const Trac__ExplainRequest *q = request->explain;
	struct snapshot *then = NULL;
	struct counted_place place = { .size = q->has_after ? q->after.len : 0 };
	struct asked asked;
	struct fault f = { 0 };
	if (q->asked && q->asked->n_figure == 0) {
		if (read_month(q->asked->from, "from", &asked.query.from_month, &f) < 0
		    || read_month(q->asked->to, "to", &asked.query.to_month, &f) < 0
		    || query_list_period(self->queries, q, &asked.query, b, &f) < 0)
			goto refuse;
		return;
	}
	if (!q->asked || q->asked->n_figure != 1 || q->asked->has_by) {
		fault_set(&f, FAULT_INPUT, "--explain needs exactly one indicator, and no --by");
		goto refuse;
	}
	if (place.size > sizeof place.key) {
		fault_set(&f, FAULT_INPUT,
			  "the requested position in the list of devices is "
			  "invalid");
		goto refuse;
	}
	if (place.size > 0)
		memcpy(place.key, q->after.data, place.size);
	if (asked_read(self, q->asked, &asked, &f) < 0 || figure_listed(asked.figure[0], &f) < 0)
		goto refuse;
	if (q->asked->has_at
	    && !(then = snapshot_find(self, (struct span){ q->asked->at.data, q->asked->at.len },
				      true, &f)))
		goto refuse;
	if (!then && ledger_count_now(self->ledger, &f) < 0)
		goto refuse;
	if (answer_part(self, q, &asked, then, &place, b, &f) == 0)
		return;
refuse:
	reply_refusal(&f, b);
}
