/* Validates requests for indicators, and lists the devices behind one. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/indicators/internal.h"
#include "proto/base/array.h"
#include "proto/calendar/commune.h"
#include "proto/calendar/month.h"
#include "proto/publication/publication.h"
#include "proto/wire/refusals.h"
#include "proto/wire/unpack.h"
#include "store/counters/counters.h"
#include "store/derived/derived.h"
#include "store/log/entries.h"
#include "store/watchlist/watchlist.h"

/* --- what a request about figures asks for, checked --- */

/* Converts "2026-03" to its number. 0: absent. Returns -1 if malformed. */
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
	*month = (uint16_t)MONTH_NUMBER(year, m);
	return 0;
}

static int read_department(const char *text, const char *what, char out[4], struct fault *f)
{
	if (!text || !*text)
		return 0;
	if (department_check(what, text, f) < 0)
		return -1;
	snprintf(out, 4, "%s", text);
	return 0;
}

static int read_area(const char *text, char out[AREA_SIZE], struct fault *f)
{
	char list[AREA_SIZE], *rest = list;
	if (!text || !*text)
		return 0;
	if (snprintf(list, sizeof list, "%s", text) >= AREA_SIZE)
		return department_check("department", text, f);
	snprintf(out, AREA_SIZE, "%s", list);
	while (rest) {
		const char *place = strsep(&rest, ",");
		if ((*place != 'R' || strlen(place) != 3)
		    && department_check("department", place, f) < 0)
			return -1;
	}
	return 0;
}

bool asked_is_own(const struct indicators *self, const Trac__IndicatorRequest *q)
{
	return q->structure && strcmp(q->structure, self->settings->member) == 0;
}

/* Only its workshop knows the code of an agreement, and which households it served. Any node
 * knows the costs that have no agreement. */
static int read_agreement(const struct indicators *self, const Trac__IndicatorRequest *q,
			  struct figures_query *out, struct fault *f)
{
	struct alias code;
	if (!q->agreement)
		return 0;
	const bool is_own = own_counters_are_used(self) && asked_is_own(self, q);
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
	    || read_area(q->territory, out->area, f) < 0
	    || read_department(q->origin, "origin", out->origin, f) < 0
	    || read_department(q->destination, "destination", out->destination, f) < 0)
		return -1;
	if (q->structure && !registry_by_name(self->registry, q->structure))
		return fault_set(f, FAULT_INPUT, refusal_unknown_member, q->structure);
	if (q->structure)
		snprintf(out->structure, sizeof out->structure, "%s", q->structure);
	return read_agreement(self, q, out, f);
}

static int add_dimension(struct indicator_query *a, Trac__GroupBy by, struct fault *f)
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

static int read_figures(const Trac__IndicatorRequest *q, struct indicator_query *out,
			struct fault *f)
{
	if (q->n_figure > FIGURE_NAMES_MAX)
		return fault_set(f, FAULT_INPUT, "at most %d indicators can be requested at once",
				 FIGURE_NAMES_MAX);
	for (size_t i = 0; i < q->n_figure; i++) {
		const struct figure *g = figure_find(q->figure[i]);
		if (!g)
			return fault_set(f, FAULT_INPUT,
					 "there is no indicator '%.40s'. Run trac "
					 "indicators --help to list them",
					 q->figure[i]);
		if (indicator_query_check(out, g, f) < 0)
			return -1;
		out->figure[out->figure_count++] = g;
	}
	return 0;
}

/* -1: a place, month, member, dimension or figure that does not exist, or a figure that cannot be
 * narrowed down so. */
int asked_read(const struct indicators *self, const Trac__IndicatorRequest *q,
	       struct indicator_query *out, struct fault *f)
{
	memset(out, 0, sizeof *out);
	if (read_query(self, q, &out->cells, f) < 0
	    || (q->has_by && add_dimension(out, q->by, f) < 0))
		return -1;
	for (size_t i = 0; i < q->n_then_by; i++) {
		if (add_dimension(out, q->then_by[i], f) < 0)
			return -1;
	}
	return read_figures(q, out, f);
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
	bool tells_ids;
};

static void explain_report(void *ctx, const struct contribution *c, struct position at,
			   uint64_t value)
{
	struct telling *w = ctx;
	ARRAY_MORE(w->told, w->count, w->room);
	struct explained *o = calloc(1, sizeof *o);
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
	Trac__Event *e = event_stored(t, at);
	if (!e)
		return false;
	const uint16_t month = (uint16_t)month_at(e->time_ms, event_zone(e));
	unpack_free(e);
	const struct figures_query months = { .from_month = q->from_month,
					      .to_month = q->to_month };
	return figures_asked(&months, &(struct contribution){ .month = month });
}

static int report_events(struct indicators *self, struct txn *t, const Trac__ExplainRequest *q,
			 const struct indicator_query *a, int64_t today,
			 const struct counted_sink *sink, struct fault *f)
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
			if (is_in_months(t, at[k], &a->cells))
				figures_counted_at(t, &a->cells, a->figure[0], today, at[k], sink);
		}
	}
	return 0;
}

/* then: what counted at an earlier horizon; NULL: what counts now. */
static int answer_part(struct indicators *self, const Trac__ExplainRequest *q,
		       const struct indicator_query *a, struct snapshot *then,
		       struct counted_place *place, struct buffer *b, struct fault *f)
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
		 : q->n_event ? report_events(self, w.txn, q, a, today, &sink, f)
			      : figures_counted(counted, &a->cells, a->figure[0], today, PART_MAX,
						place, &sink, f);
	privatedb_release(self->privatedb);
	if (reader.fault.code) {
		*f = reader.fault;
		rc = -1;
	}
	if (rc == 0)
		e.counted = calloc(w.count + 1, sizeof *e.counted);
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

static void explain(struct indicators *self, const Trac__ExplainRequest *q, struct buffer *b)
{
	struct snapshot *then = NULL;
	struct counted_place place = { .size = q->has_after ? q->after.len : 0 };
	struct indicator_query asked;
	struct fault f = { 0 };
	if (q->asked && q->asked->n_figure == 0) {
		if (read_month(q->asked->from, "from", &asked.cells.from_month, &f) < 0
		    || read_month(q->asked->to, "to", &asked.cells.to_month, &f) < 0
		    || query_list_period(self->queries, q, &asked.cells, b, &f) < 0)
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

void indicators_answer_explain(struct indicators *self, const Trac__Request *request,
			       struct buffer *b)
{
	const Trac__ExplainRequest *q = request->explain;
	const bool is_own = q->asked && q->asked->n_figure > 0 && asked_is_own(self, q->asked);
	explain(self, q, b);
	if (self->own->keeps_own_scope && !q->here && !is_own)
		indicators_discard_partial(self, b);
}
