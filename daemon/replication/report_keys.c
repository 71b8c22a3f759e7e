/*
 * The keys of the monthly reports of revoked workshops (doc/spec/privacy.md).
 *
 * A workshop encrypts each report for the hubs of that time. After its revocation it cannot repeat
 * the reports for a new hub, so the authority records their keys, encrypted for the present hubs.
 * A hub keeps the keys that it needs in memory, and reads them from that log at each start.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "proto/base/array.h"
#include "proto/wire/unpack.h"
#include "store/db/progress.h"
#include "store/log/branch.h"
#include "store/log/entries.h"

/* 400 workshops write about 50,000 reports in ten years. */
#define KEYS_MAX 200000

struct report_key {
	uint8_t report[EVENT_ID_SIZE];
	uint8_t key[LOCK_KEY_SIZE];
};

struct report_keys {
	struct job update;
	uint32_t log;  /* the authority's log, or 0 */
	uint64_t next; /* the first entry of that log that has not been examined */
	struct report_key *item;
	unsigned count, room;
};

/* Returns the encrypted rows, or an empty span if the event has none. */
static struct span sheet_of(const Trac__Event *e)
{
	const Trac__HandOvers *report = e->hand_overs;
	if (!report)
		return (struct span){ 0 };
	const ProtobufCBinaryData rows = report->has_total ? report->total : report->sheet;
	return (struct span){ rows.data, rows.len };
}

bool replication_write_report_key(const struct replication *self, const struct log_id *log,
				  uint64_t index, const Trac__Event *e, struct buffer *out)
{
	uint8_t key[LOCK_KEY_SIZE];
	if (e->id.len != EVENT_ID_SIZE || sheet_of(e).size == 0
	    || !segment_find_key(self, sheet_of(e), key))
		return false;
	write_bytes(out, log, sizeof *log);
	write_u64(out, index);
	write_bytes(out, e->id.data, EVENT_ID_SIZE);
	write_bytes(out, key, sizeof key);
	explicit_bzero(key, sizeof key);
	return true;
}

/* Decrypts a report with this node's link key, or else with a key from the authority. */
static int open_sheet(const struct replication *self, const Trac__Event *e, struct buffer *body)
{
	const struct report_keys *keys = self->report_keys;
	if (sheet_of(e).size == 0)
		return -1;
	int rc = segment_open(self, sheet_of(e), body);
	if (!keys || e->id.len != EVENT_ID_SIZE)
		return rc;
	for (unsigned i = 0; rc < 0 && i < keys->count; i++) {
		if (memcmp(keys->item[i].report, e->id.data, EVENT_ID_SIZE) == 0)
			rc = segment_open_with(keys->item[i].key, sheet_of(e), body);
	}
	return rc;
}

Trac__Event *report_keys_open(void *replication, const Trac__Event *e)
{
	struct buffer body = { .max = SEGMENT_BODY_MAX };
	struct reader r;
	struct fault ignored;
	Trac__Event *whole = NULL;
	if (open_sheet(replication, e, &body) == 0) {
		reader_init(&r, body.data, body.used);
		whole = event_open(read_span(&r, ENTRY_SIZE_MAX), &ignored);
	}
	buffer_clear(&body);
	if (whole) {
		Trac__HandOvers *rows = whole->hand_overs;
		*whole = *e; /* borrowed: it is folded beside e */
		whole->hand_overs = rows;
	}
	return whole;
}

/* Returns the number of the log with that id, or 0. */
static uint32_t find_log(const struct replication *self, struct txn *t, const struct log_id *id)
{
	const struct closed_log *closed;
	const struct member *author = registry_author(self->registry, id, &closed);
	return author ? log_find(t, closed ? closed->origin : author->origin) : 0;
}

/* A stored report may have been counted without its totals. The second branch of a forked log has
 * no author here, and may be stored under either id, so all forked logs are suspected. */
static void recount_report(struct replication *self, struct txn *t, struct position at)
{
	for (uint32_t log = 1, last = log_last(t); log <= last; log++) {
		if ((log == at.log || branch_is(t, log) || fork_level(t, log) > 0)
		    && at.index < log_size(t, log))
			ledger_recount_entry(self->ledger, (struct position){ log, at.index });
	}
}

/* Keeps the next key of a list, unless its report is readable. Returns true if it has kept it, and
 * then sets the position of the report. Its log is 0 if it is unknown. */
static bool add_key(struct replication *self, struct txn *t, struct reader *r, struct position *at)
{
	struct report_keys *keys = self->report_keys;
	struct buffer body = { .max = SEGMENT_BODY_MAX };
	const uint8_t *log = read_bytes(r, sizeof(struct log_id));
	const uint64_t index = read_u64(r);
	const uint8_t *key = read_bytes(r, sizeof(struct report_key));
	struct log_id id;
	if (r->failed)
		return false;
	memcpy(&id, log, sizeof id);
	*at = (struct position){ find_log(self, t, &id), index };
	Trac__Event *report = at->log && index < log_size(t, at->log) ? event_stored(t, *at) : NULL;
	const bool is_needed = !report || open_sheet(self, report, &body) < 0;
	unpack_free(report);
	buffer_clear(&body);
	if (!is_needed || keys->count == KEYS_MAX)
		return false;
	ARRAY_MORE(keys->item, keys->count, keys->room);
	memcpy(&keys->item[keys->count++], key, sizeof(struct report_key));
	return true;
}

/* Returns true if the list has a key that this node lacked. */
static bool add_keys(struct replication *self, struct txn *t, const Trac__Event *e, bool is_counted)
{
	const ProtobufCBinaryData *sealed = &e->hand_overs->keys;
	struct buffer list = { .max = ENTRY_SIZE_MAX };
	struct reader r = { 0 };
	struct position at;
	bool has_new = false;
	if (segment_open(self, (struct span){ sealed->data, sealed->len }, &list) == 0) {
		/* The counting thread reads the keys. */
		ledger_pause(self->ledger);
		reader_init(&r, list.data, list.used);
	}
	while (r.left > 0 && !r.failed) {
		if (!add_key(self, t, &r, &at))
			continue;
		has_new = true;
		if (!is_counted)
			recount_report(self, t, at);
	}
	buffer_clear(&list);
	return has_new;
}

/* Examines the new entries of the authority's log, or only those that are counted already. Returns
 * true if they have a key that this node lacked. */
static bool examine(struct replication *self, bool only_counted)
{
	struct report_keys *keys = self->report_keys;
	struct fault ignored;
	bool has_new = false;
	struct txn *t = registry_count(self->registry) > 0 ? txn_begin(self->store, false, &ignored)
							   : NULL;
	const uint32_t log = t ? log_find(t, registry_member(self->registry, 0)->origin) : 0;
	if (log && log != keys->log) {
		keys->log = log;
		keys->next = 0;
	}
	const uint64_t end = !log           ? 0
			     : only_counted ? progress_get(t, PROGRESS_FOLDED, log)
					    : log_size(t, log);
	for (; keys->next < end; keys->next++) {
		Trac__Event *e = event_stored(t, (struct position){ log, keys->next });
		if (e && e->hand_overs && e->hand_overs->has_keys)
			has_new |= add_keys(self, t, e, only_counted);
		unpack_free(e);
	}
	txn_abort(t);
	return has_new;
}

static void on_update(void *ctx)
{
	if (examine(ctx, false))
		log_line(LOG_NOTE, "received the monthly totals of a revoked workshop");
}

void report_keys_create(struct replication *self)
{
	if (self->settings->role != TRAC__ROLE__HUB)
		return;
	self->report_keys = calloc(1, sizeof *self->report_keys);
	job_init(&self->report_keys->update, self->runtime, "read the keys of reports", on_update,
		 self);
	examine(self, true);
	job_schedule(&self->report_keys->update, 0);
}

void report_keys_follow(struct replication *self, const struct log_id *log)
{
	const struct member *author = self->report_keys ? registry_by_log(self->registry, log)
							: NULL;
	if (author && author->role == TRAC__ROLE__AUTHORITY)
		job_schedule(&self->report_keys->update, 0);
}

void report_keys_destroy(struct replication *self)
{
	if (!self->report_keys)
		return;
	job_cancel(&self->report_keys->update);
	ledger_pause(self->ledger);
	free(self->report_keys->item);
	free(self->report_keys);
	self->report_keys = NULL;
}
