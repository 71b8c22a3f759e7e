/* Reads the backlog of hand-overs, and finds silent workshops. */
#include "store/derived/coverage.h"

#include <stdio.h>
#include <string.h>

#include "proto/event/commune.h"
#include "proto/wire/unpack.h"
#include "store/derived/cells.h"
#include "store/derived/named.h"

/* Entries that are read from the end of a log. tracd writes a few each month. */
#define SEARCH_MAX 4096

/* A report that replaces an earlier one is followed by the correction of that one. */
static bool is_by_person(struct txn *t, struct position at, const Trac__Event *e)
{
	if (e->body_case != TRAC__EVENT__BODY_CORRECTED || at.index == 0)
		return e->body_case != TRAC__EVENT__BODY__NOT_SET;
	const ProtobufCBinaryData *id = &e->corrected->replacement;
	Trac__Event *before = event_stored(t, (struct position){ at.log, at.index - 1 });
	const bool is_of_report = before && before->hand_overs && id->len == EVENT_ID_SIZE
				  && before->id.len == id->len
				  && !memcmp(before->id.data, id->data, id->len);
	unpack_free(before);
	return !is_of_report;
}

/* The copy of a redacted event has the time of its original, so the search continues after it. */
static int64_t last_in_log(struct txn *t, uint32_t log, uint64_t size)
{
	int64_t last_ms = 0;
	bool is_found = false;
	for (uint64_t back = 1; back <= size && back <= SEARCH_MAX && !is_found; back++) {
		const struct position at = { log, size - back };
		Trac__Event *e = event_stored(t, at);
		if (e && is_by_person(t, at, e)) {
			const int64_t ms = e->has_recorded_ms ? e->recorded_ms : e->time_ms;
			last_ms = ms > last_ms ? ms : last_ms;
			is_found = !e->has_erases;
		}
		unpack_free(e);
	}
	return last_ms;
}

int64_t coverage_last_recorded(struct txn *t, const struct member *m, const struct horizon_text *at)
{
	char origin[ORIGIN_MAX + 16];
	int64_t last_ms = 0;
	snprintf(origin, sizeof origin, "%s", m->origin);
	for (unsigned epoch = m->epoch; epoch > 0 && !last_ms; epoch--) {
		const struct horizon_log *then = at ? horizon_find(at, origin) : NULL;
		const uint32_t log = log_find(t, origin);
		if (log && (!at || then))
			last_ms = last_in_log(t, log, then ? then->size : log_size(t, log));
		char *suffix = strrchr(origin, '/');
		if (epoch > 2)
			snprintf(suffix, sizeof origin - (size_t)(suffix - origin), "/%u",
				 epoch - 1);
		else if (epoch == 2)
			*suffix = '\0';
	}
	return last_ms;
}

struct reading {
	struct backlog *backlog;
	const char *stated_by;
};

static void add_cell(void *ctx, const struct contribution *c)
{
	const struct reading *r = ctx;
	if (c->detail < COVERAGE_MONTHLY || !r->stated_by || !strcmp(r->stated_by, c->structure))
		backlog_add_cell(r->backlog, c);
}

int coverage_read_hand_overs(struct txn *counters, const struct figures_query *q, struct backlog *b,
			     struct fault *f)
{
	struct reading reading = { b, q->stated_by };
	if (cells_visit(counters, q->changes, COUNT_COVERAGE, add_cell, &reading) < 0)
		return fault_set(f, FAULT_IO, "cannot read the counters of the indicators");
	return b->failed ? fault_set(f, FAULT_FULL, "not enough memory for the indicators") : 0;
}

int coverage_read_silent(struct txn *t, const struct registry *r, const char *self,
			 const struct horizon_text *at, int64_t now_ms, struct backlog *b,
			 struct fault *f)
{
	for (unsigned i = 0; i < registry_count(r); i++) {
		const struct member *m = registry_member(r, i);
		char department[4];
		if (m->role != TRAC__ROLE__WORKSHOP || !member_may_link(m)
		    || !strcmp(m->name, self))
			continue;
		commune_department(m->commune, department);
		backlog_add_workshop(b, m->name, department, coverage_last_recorded(t, m, at),
				     now_ms);
	}
	return b->failed ? fault_set(f, FAULT_FULL, "not enough memory for the workshops") : 0;
}

static const char *text_or_null(const char *text)
{
	return *text ? text : NULL;
}

struct breakdown coverage_breakdown(const struct figures_query *q, const Trac__GroupBy *by,
				    unsigned by_count)
{
	return (struct breakdown){
		.scope = { q->from_month, q->to_month, text_or_null(q->department),
			   text_or_null(q->structure), text_or_null(q->destination) },
		.has_origin = *q->origin != '\0',
		.by_count = by_count,
		.by = by,
	};
}
