/* Lists the stored logs, and finds their latest events. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/logs/logs.h"
#include "proto/base/array.h"
#include "proto/calendar/commune.h"
#include "proto/wire/unpack.h"
#include "store/log/branch.h"
#include "store/log/entries.h"

/* An event is dated at most this long after its recording time, which may be rounded to a day. */
#define AHEAD_MAX_MS (3 * INT64_C(86400000))

struct candidate {
	struct position at;
	int64_t order_ms;
	bool is_corrected;
};

struct candidates {
	struct candidate *item;
	unsigned count, room;
};

/* --- the logs --- */

const char *latest_log_name(const struct latest_log *log)
{
	const char *slash = strchr(log->origin, '/');
	return slash ? slash + 1 : log->origin;
}

/* The name of a member also selects its other epochs. */
static bool is_selected(const struct latest_log *log, const char *name)
{
	const char *own = latest_log_name(log);
	const size_t size = name ? strlen(name) : 0;
	return !name || (strncmp(own, name, size) == 0 && (!own[size] || own[size] == '/'));
}

static void select_logs(struct txn *t, const char *name, struct latest *out)
{
	out->log = calloc(log_last(t) + 1, sizeof *out->log);
	for (uint32_t number = 1; number <= log_last(t); number++) {
		struct latest_log log = { .number = number, .size = log_size(t, number) };
		if (log.size == 0 || !log_origin(t, number, log.origin)
		    || origin_is_members(log.origin) || branch_is(t, number)
		    || !is_selected(&log, name))
			continue;
		log.is_forked = fork_level(t, number) > 0;
		out->log[out->log_count++] = log;
	}
}

static int verify_signatures(struct held *h, struct latest_log *log, struct fault *f)
{
	struct held_log signed_log;
	struct note note;
	struct fault ignored;
	const int rc = held_log(h, log->number, &signed_log, f);
	if (rc <= 0 || !signed_log.has_key)
		return rc;
	/* tracd may have added and signed entries since the size was read. */
	log->signed_size = signed_log.head.size < log->size ? signed_log.head.size : log->size;
	if (note_parse(&note, (struct span){ signed_log.note, signed_log.note_size }, &ignored) < 0
	    || cosign_read(&log->cosigners, &note, h->registry, &ignored) < 0)
		log->cosigners.count = 0;
	return 0;
}

static int compare_logs(const void *left, const void *right)
{
	const struct latest_log *a = left, *b = right;
	if (a->recorded_ms != b->recorded_ms)
		return a->recorded_ms < b->recorded_ms ? 1 : -1;
	return strcmp(a->origin, b->origin);
}

/* --- the events --- */

/* `targets` has the ids of the events that the later entries of the log correct. */
static bool is_corrected(const Trac__Event *e, const struct buffer *targets)
{
	for (size_t at = 0; e->id.len == EVENT_ID_SIZE && at < targets->used; at += EVENT_ID_SIZE) {
		if (memcmp(targets->data + at, e->id.data, EVENT_ID_SIZE) == 0)
			return true;
	}
	return false;
}

/* Adds the newest matching events of a log, one more than the limit, and sets the log's time. */
static void add_candidates(struct txn *t, const struct latest_query *q, struct latest_log *log,
			   struct candidates *c)
{
	const unsigned first = c->count;
	bool is_past_period = false;
	struct buffer targets;
	buffer_init(&targets, log->size * EVENT_ID_SIZE);
	for (uint64_t i = log->size; i-- > 0 && c->count - first <= q->limit && !is_past_period;) {
		const struct position at = { log->number, i };
		Trac__Event *e = event_at(t, at);
		if (!e)
			continue;
		const int64_t local_ms = e->time_ms + event_zone(e) * INT64_C(60000);
		if (local_ms >= q->from_ms && local_ms < q->to_ms) {
			ARRAY_MORE(c->item, c->count, c->room);
			c->item[c->count++] = (struct candidate){ at, e->recorded_ms,
								  is_corrected(e, &targets) };
		}
		if (e->body_case == TRAC__EVENT__BODY_CORRECTED
		    && e->corrected->target.len == EVENT_ID_SIZE)
			write_bytes(&targets, e->corrected->target.data, EVENT_ID_SIZE);
		if (e->recorded_ms > log->recorded_ms)
			log->recorded_ms = e->recorded_ms;
		/* The copy of a redacted event has the recording time of the original. */
		is_past_period = !e->has_erases && e->recorded_ms < q->from_ms - AHEAD_MAX_MS;
		unpack_free(e);
	}
	buffer_clear(&targets);
	/* Recording times may be rounded or copied, but a log must keep its order. */
	for (unsigned i = c->count; i-- > first + 1;) {
		if (c->item[i - 1].order_ms < c->item[i].order_ms)
			c->item[i - 1].order_ms = c->item[i].order_ms;
	}
}

static int compare_candidates(const void *left, const void *right)
{
	const struct candidate *a = left, *b = right;
	if (a->order_ms != b->order_ms)
		return a->order_ms < b->order_ms ? 1 : -1;
	return position_compare(&b->at, &a->at);
}

static void select_events(const struct held *h, struct txn *t, const struct latest_query *q,
			  struct latest *out)
{
	struct candidates c = { 0 };
	for (unsigned i = 0; i < out->log_count; i++)
		add_candidates(t, q, &out->log[i], &c);
	if (c.count > 1)
		qsort(c.item, c.count, sizeof *c.item, compare_candidates);
	out->has_more = c.count > q->limit;
	out->event = calloc(q->limit + 1, sizeof *out->event);
	for (unsigned i = 0; i < c.count && i < q->limit; i++) {
		const struct position at = c.item[i].at;
		struct latest_event *e = &out->event[out->event_count];
		char origin[ORIGIN_MAX + 1];
		e->event = event_at(t, at);
		e->is_void = log_origin(t, at.log, origin) && held_is_void(h, origin, at.index);
		e->is_corrected = c.item[i].is_corrected;
		reference_write(t, at, e->reference);
		out->event_count += e->event != NULL;
	}
	free(c.item);
}

int latest_read(struct held *h, const struct latest_query *q, struct latest *out, struct fault *f)
{
	struct txn *t = txn_begin(h->store, false, f);
	*out = (struct latest){ 0 };
	if (!t)
		return -1;
	select_logs(t, q->name, out);
	select_events(h, t, q, out);
	if (txn_commit(t, f) < 0)
		return -1;
	qsort(out->log, out->log_count, sizeof *out->log, compare_logs);
	for (unsigned i = 0; i < out->log_count; i++) {
		if (verify_signatures(h, &out->log[i], f) < 0)
			return -1;
	}
	return 0;
}

void latest_clear(struct latest *l)
{
	for (unsigned i = 0; i < l->event_count; i++)
		unpack_free(l->event[i].event);
	free(l->event);
	free(l->log);
	*l = (struct latest){ 0 };
}
