/* The authority passes the keys of revoked workshops' monthly reports to the hubs, because a hub
 * that is admitted later cannot read them otherwise (daemon/replication/report_keys.c). */
#include <stdio.h>
#include <string.h>

#include "daemon/indicators/internal.h"
#include "proto/wire/unpack.h"
#include "store/log/branch.h"
#include "store/log/entries.h"

/* This leaves space in an entry for the boxes of 500 hubs. */
#define LIST_BYTES_MAX 16384

/* The work on one workshop. */
struct passing {
	struct indicators *indicators;
	const struct member *workshop;
	struct hash readers;
	struct buffer keys; /* the keys that are not recorded yet */
	struct hash id;     /* of the event for these keys */
};

static int record_keys(struct passing *p, struct fault *f)
{
	struct indicators *self = p->indicators;
	struct buffer sealed = { .max = ENTRY_SIZE_MAX };
	Trac__HandOvers list = TRAC__HAND_OVERS__INIT;
	Trac__Event e = TRAC__EVENT__INIT;
	int rc = segment_seal(self->replication, SEGMENT_HUBS,
			      (struct span){ p->keys.data, p->keys.used }, &sealed, f);
	list.has_keys = e.has_id = true;
	list.keys = (ProtobufCBinaryData){ sealed.used, sealed.data };
	e.id = (ProtobufCBinaryData){ EVENT_ID_SIZE, p->id.b };
	e.hand_overs = &list;
	if (rc == 0)
		rc = record_own_event(self->record, &e, f);
	buffer_clear(&sealed);
	buffer_reset(&p->keys);
	return rc;
}

/* Records the collected keys, unless the same were recorded for the same hubs. */
static int flush(struct passing *p, struct fault *f)
{
	struct indicators *self = p->indicators;
	struct buffer source = { .max = 2 * LIST_BYTES_MAX };
	struct position at;
	write_format(&source, "report keys %s", self->own->origin);
	write_bytes(&source, p->readers.b, HASH_SIZE);
	write_bytes(&source, p->keys.data, p->keys.used);
	hash_bytes(source.data, source.used, &p->id);
	const int checked = buffer_check(source.failed ? &source : &p->keys,
					 FAULT_WORDS("the list"), f);
	buffer_clear(&source);
	if (checked < 0)
		return -1;
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	if (recipients_find_event(self->privatedb, t, p->id.b, &at))
		buffer_reset(&p->keys);
	txn_abort(t);
	return p->keys.used > 0 ? record_keys(p, f) : 0;
}

static bool has_same_readers(const struct passing *p, const Trac__HandOvers *report)
{
	return report->readers.len == HASH_SIZE
	       && memcmp(report->readers.data, p->readers.b, HASH_SIZE) == 0;
}

/* Collects keys from `at` on, until the list is full or the log ends. Returns true in the first
 * case. */
static bool collect(struct passing *p, struct txn *t, struct position *at)
{
	char origin[ORIGIN_MAX + 1];
	struct log_id id;
	const uint32_t first_branch = branch_is(t, at->log) ? branch_beside(t, at->log) : at->log;
	if (log_author(p->indicators->registry, t, first_branch) != p->workshop
	    || !log_origin(t, at->log, origin))
		return false;
	log_id_of(origin, &id);
	for (const uint64_t size = log_size(t, at->log); at->index < size; at->index++) {
		if (p->keys.used >= LIST_BYTES_MAX)
			return true;
		Trac__Event *e = event_stored(t, *at);
		if (e && e->hand_overs && !has_same_readers(p, e->hand_overs))
			replication_write_report_key(p->indicators->replication, &id, at->index, e,
						     &p->keys);
		unpack_free(e);
	}
	return false;
}

static int pass_on(struct indicators *self, const struct member *workshop, struct fault *f)
{
	struct passing p = { self, workshop, .keys = { .max = 2 * LIST_BYTES_MAX } };
	struct position at = { 1, 0 };
	int rc = 0;
	sent_hash_readers(self, &p.readers);
	for (bool is_full = true; rc == 0 && is_full;) {
		struct txn *t = txn_begin(self->store, false, f);
		is_full = false;
		while (t && at.log <= log_last(t) && !(is_full = collect(&p, t, &at)))
			at = (struct position){ at.log + 1, 0 };
		txn_abort(t);
		rc = t ? flush(&p, f) : -1;
	}
	buffer_clear(&p.keys);
	return rc;
}

/* Returns a number that changes when the hubs change, or when entries of a revoked workshop arrive.
 * It is 0 if there is nothing to do. */
static uint64_t hash_state(const struct indicators *self)
{
	struct fault ignored;
	struct hash readers;
	uint64_t entries = 0;
	bool has_hub = false;
	struct txn *t = txn_begin(self->store, false, &ignored);
	for (unsigned i = 0; t && i < registry_count(self->registry); i++) {
		const struct member *m = registry_member(self->registry, i);
		const uint32_t log = member_may_link(m) ? 0 : log_find(t, m->origin);
		has_hub |= m->role == TRAC__ROLE__HUB && member_may_link(m);
		if (!member_may_link(m))
			entries += 1 + (log ? log_size(t, log) : 0);
	}
	txn_abort(t);
	sent_hash_readers(self, &readers);
	return has_hub && entries > 0 ? get_u64(readers.b) + entries : 0;
}

static void on_step(void *ctx)
{
	struct indicators *self = ctx;
	struct revoked_reports *r = &self->revoked;
	struct fault f;
	for (; r->next_member < registry_count(self->registry); r->next_member++) {
		const struct member *m = registry_member(self->registry, r->next_member);
		if (m->role != TRAC__ROLE__WORKSHOP || member_may_link(m))
			continue;
		if (!ledger_may_append(self->ledger) || pass_on(self, m, &f) < 0) {
			r->state = 0; /* The next maintenance begins again. */
			return;
		}
		r->next_member++;
		job_schedule(&r->step, 0);
		return;
	}
}

void revoked_reports_init(struct indicators *self)
{
	job_init(&self->revoked.step, self->runtime, "pass on the keys of reports", on_step, self);
}

void revoked_reports_update(struct indicators *self)
{
	const uint64_t state = keys_member_signer(self->keys) ? hash_state(self) : 0;
	if (state == 0 || state == self->revoked.state)
		return;
	self->revoked.state = state;
	self->revoked.next_member = 0;
	job_schedule(&self->revoked.step, 0);
}
