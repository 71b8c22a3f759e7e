/*
 * The single write transaction of a node. All changes of the store within a turn of the loop share
 * it: events of clients, heads and frames of peers, own signatures. It is committed when no more
 * input is waiting, or when it is large or old enough. Only then are the consequences reported:
 * answers to clients, EV_LOG to the core, entries to the index.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/ledger/internal.h"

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

int writer_create(struct ledger *self, struct fault *f)
{
	struct writer *w = calloc(1, sizeof *w);
	self->writer = w;
	if (!w)
		return fault_set(f, FAULT_FULL, "not enough memory to write to the database");
	job_init(&w->commit, self->runtime, "commit", on_commit, self);
	return 0;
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
	if (!more_follows || (self->source && self->source->is_waiting(self->source_ctx))) {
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

/* The keys of what clients recorded are known already. */
static bool derive_one(struct ledger *self, struct txn *t, uint32_t log, uint64_t i)
{
	struct span keys, bytes;
	if (self->source && self->source->find_keys(self->source_ctx, log, i, &keys))
		return derive_keys(self, log, i, keys);
	return log_entry(t, log, i, &bytes) && derive_entry(self, log, i, bytes);
}

/* Adds committed entries to the index, in slices that fit into its tail. */
static void derive_change(struct ledger *self, const struct change *c)
{
	uint64_t i = c->first;
	struct fault f = { 0 };
	while (c->number != self->members && i < c->end) {
		/* ledger_reserve_index() has made room */
		unsigned room = derive_free_entries(self);
		struct txn *t = txn_begin(self->store, false, &f);

		for (; t && i < c->end && room > 0; i++, room--) {
			if (!derive_one(self, t, c->number, i))
				break;
		}
		txn_abort(t);
		if (!t || room > 0 || runtime_is_stopping(self->runtime))
			return; /* complete, or the index will catch up later */
	}
}

static void follow_size(struct ledger *self, const struct change *c)
{
	if (c->number == self->own.number && c->end > self->own.size)
		self->own.size = c->end;
	else if (c->number == self->own.holding_log && c->end > self->own.holding_size)
		self->own.holding_size = c->end;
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
	int rc = self->source ? self->source->append(self->source_ctx, f) : 0;
	struct txn *t = self->writer->txn;
	self->writer->txn = NULL;
	job_cancel(&self->writer->commit);
	if (rc < 0)
		txn_abort(t);
	return rc < 0 ? -1 : t ? txn_commit(t, f) : 0;
}

void ledger_commit(struct ledger *self)
{
	struct writer *w = self->writer;
	struct change change[CHANGES_MAX + 1];
	struct fault f = { 0 };
	unsigned count;
	int rc;

	/* The consequences of a commit may write again. That belongs to the next commit. */
	if (w->committing)
		return;
	w->committing = true;
	rc = commit_open(self, &f);
	count = w->change_count;
	memcpy(change, w->change, count * sizeof *change);
	w->change_count = 0;
	/* The clients continue while the index is updated. Their next requests are read later. */
	if (self->source)
		self->source->acknowledge(self->source_ctx, rc == 0 ? NULL : &f);
	for (unsigned i = 0; rc == 0 && i < count; i++) {
		derive_change(self, &change[i]);
		follow_size(self, &change[i]);
		OBSERVERS_CALL(self->observers, committed, change[i].number);
	}
	if (self->source)
		self->source->reset(self->source_ctx);
	/* The own head was fenced before it was signed, and watermark_check_writable() has checked
	 * the high-water mark of a statement. If the disk is full, the rest is reported anyway and
	 * fenced after the next commit. */
	if (rc == 0)
		rc = watermark_update(self, &f);
	w->committing = false;
	if (rc < 0 && f.code == FAULT_IO)
		runtime_fail(self->runtime, &f);
	else if (rc < 0) {
		disk_check_space(self);
		disk_check_store_file(self);
	}
	if (rc < 0 || count > 0)
		alert_update(self->runtime, TOPIC_COMMIT, rc < 0 ? &f : NULL);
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
