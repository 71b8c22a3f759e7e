/*
 * The single write transaction of a node. The frames and checkpoints of peers, this node's
 * signatures, and the tail of its log (journal.c) share it. It is committed when no more input is
 * waiting, or when it is large or old enough. Only then do the observers hear of its changes.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/ledger/internal.h"
#include "store/db/tail.h"

/* A stream of frames may delay the commit for this time. */
#define OPEN_MAX_MS 20
/* How long the next frame of a transfer is awaited. */
#define LINGER_MS 5
/* Logs changed in one transaction. More cause a commit. */
#define CHANGES_MAX 64

struct change {
	struct log_id log;
	uint32_t number;
	uint64_t first, end; /* new entries; equal: none */
};

struct writer {
	struct job commit;
	struct txn *txn; /* NULL: none open */
	int64_t since_ms;
	unsigned entries;
	size_t bytes;
	unsigned change_count;
	/* one more for this node's log, added by the commit */
	struct change change[CHANGES_MAX + 1];
	bool committing;
};

static void on_commit(void *ctx)
{
	ledger_commit(ctx);
}

void writer_create(struct ledger *self)
{
	struct writer *w = calloc(1, sizeof *w);
	self->writer = w;
	job_init(&w->commit, self->runtime, "commit", on_commit, self);
}

void writer_destroy(struct ledger *self)
{
	if (!self->writer)
		return;
	txn_abort(self->writer->txn);
	job_cancel(&self->writer->commit);
	free(self->writer);
	self->writer = NULL;
}

void ledger_commit_soon(struct ledger *self)
{
	job_activate(&self->writer->commit);
}

void ledger_expect_frames(struct ledger *self, bool more_follows)
{
	struct writer *w = self->writer;
	if (!w->txn)
		return;
	if (!more_follows) {
		ledger_commit_soon(self);
		return;
	}
	job_cancel(&w->commit);
	job_schedule(&w->commit, LINGER_MS);
}

struct txn *ledger_write(struct ledger *self, struct fault *f)
{
	struct writer *w = self->writer;
	if (w->txn)
		return w->txn;
	w->txn = txn_begin(self->store, true, f);
	w->since_ms = clock_mono_ms();
	w->entries = 0;
	w->bytes = 0;
	if (w->txn)
		ledger_commit_soon(self);
	return w->txn;
}

static struct change *change_of(struct writer *w, const struct log_id *log, uint32_t number,
				uint64_t first)
{
	struct change *c;
	for (unsigned i = 0; i < w->change_count; i++) {
		if (w->change[i].number == number)
			return &w->change[i];
	}
	assert(w->change_count <= CHANGES_MAX);
	c = &w->change[w->change_count++];
	*c = (struct change){ .log = *log, .number = number, .first = first, .end = first };
	return c;
}

void ledger_note_change(struct ledger *self, const struct log_id *log, uint32_t number,
			uint64_t first, unsigned entries, size_t bytes)
{
	struct writer *w = self->writer;
	struct change *c = change_of(w, log, number, first);
	if (entries > 0) {
		if (c->first == c->end)
			c->first = first;
		c->end = first + entries;
	}
	w->entries += entries;
	w->bytes += bytes;
	if (w->change_count >= CHANGES_MAX || w->entries >= COMMIT_EVENTS_MAX
	    || w->bytes >= COMMIT_BYTES_MAX || clock_mono_ms() - w->since_ms > OPEN_MAX_MS)
		ledger_commit(self);
}

static void follow_size(struct ledger *self, const struct change *c)
{
	if (c->number == self->own.number && c->end > self->own.size) {
		if (self->own.numbered_size != ledger_count_held(self))
			ledger_save_held_numbers(self);
		self->own.size = c->end;
	} else if (c->number == self->own.holding_log && c->end > self->own.holding_size) {
		self->own.holding_size = c->end;
	}
}

static bool apply_members(struct ledger *self)
{
	bool has_grown = false;
	for (unsigned i = 0; i < self->observers.count; i++) {
		const struct ledger_observer *o = self->observers.calls[i];
		has_grown |= o->members_stored && o->members_stored(self->observers.ctx[i]);
	}
	return has_grown;
}

static void report_changes(struct ledger *self, const struct change *change, unsigned count)
{
	bool grown = false;
	for (unsigned i = 0; i < count; i++) {
		if (change[i].number == self->members)
			grown = apply_members(self);
	}
	for (unsigned i = 0; i < count; i++)
		OBSERVERS_CALL(self->observers, log_changed, &change[i].log);
	if (grown)
		ledger_announce_members(self);
}

static int commit_open(struct ledger *self, struct fault *f)
{
	struct txn *t = self->writer->txn;
	if (!t && store_has_tail(self->store) && !(t = txn_begin(self->store, true, f)))
		return -1;
	self->writer->txn = NULL;
	job_cancel(&self->writer->commit);
	return t ? txn_commit(t, f) : 0;
}

/* The rows are saved first, so that no other program finds an event without its recipient. */
static int commit_with_journal(struct ledger *self, bool *is_committed, struct fault *f)
{
	static const struct log_id holding; /* The core does not know the holding log. */
	const bool is_due = journaling_is_due(self);
	int rc = is_due && journaling_begin(self, f) < 0 ? -1 : commit_open(self, f);
	*is_committed = rc == 0;
	const uint32_t log = is_due ? journaling_finish(self, &rc, f) : 0;
	if (log)
		change_of(self->writer, log == self->own.number ? &self->own.id : &holding, log, 0);
	return rc;
}

void ledger_report_failure(struct ledger *self, const struct fault *f)
{
	if (f->code == FAULT_IO) {
		runtime_fail(self->runtime, f);
	} else {
		disk_check_space(self);
		disk_check_store_file(self);
	}
	alert_update(self->runtime, TOPIC_COMMIT, f);
}

void ledger_flush_batch(struct ledger *self)
{
	if (self->source.calls)
		self->source.calls->flush(self->source.ctx);
}

void ledger_commit(struct ledger *self)
{
	struct writer *w = self->writer;
	struct change change[CHANGES_MAX + 1];
	struct fault f = { 0 };
	bool is_committed;

	/* The consequences of a commit may write again. That belongs to the next commit. */
	if (w->committing)
		return;
	w->committing = true;
	ledger_flush_batch(self);
	int rc = commit_with_journal(self, &is_committed, &f);
	const unsigned count = w->change_count;
	memcpy(change, w->change, count * sizeof *change);
	w->change_count = 0;
	for (unsigned i = 0; is_committed && i < count; i++) {
		derive_entries(self, change[i].number, change[i].first, change[i].end, NULL);
		follow_size(self, &change[i]);
		OBSERVERS_CALL(self->observers, committed, change[i].number);
	}
	/* The mark of this node's log precedes its signature, and that of a statement was checked.
	 * On a full disk the changes are reported anyway, and marked after the next commit. */
	if (rc == 0)
		rc = watermark_update(self, &f);
	w->committing = false;
	if (rc < 0)
		ledger_report_failure(self, &f);
	else if (count > 0)
		alert_update(self->runtime, TOPIC_COMMIT, NULL);
	if (!runtime_is_stopping(self->runtime))
		report_changes(self, change, count);
	if (count > 0 && !w->txn && !runtime_is_stopping(self->runtime))
		derive_in_order(self);
}

void ledger_settle(struct ledger *self)
{
	if (!self->writer)
		return;
	do
		ledger_commit(self);
	while (self->writer->txn && !runtime_is_stopping(self->runtime));
}
