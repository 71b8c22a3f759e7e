/*
 * Keeps the data derived from entries up to date. The index follows each commit: its tail is in
 * memory and written in bulk. The figures are computed in slices when the loop is idle.
 */
#include <stdlib.h>

#include "daemon/common/clock.h"
#include "daemon/ledger/internal.h"
#include "proto/event/event.h"
#include "proto/wire/unpack.h"

/* A long tail is written soon, but after the answers of the commit that made it long. */
#define FLUSH_SOON_MS 1
#define TAIL_LONG (INDEX_TAIL_MAX / 2)
/* A tail of this length is written in a few milliseconds. */
#define TAIL_SHORT 4096
/* Whoever brings entries waits until it is written when it gets longer than this. */
#define TAIL_FULL (INDEX_TAIL_MAX - COMMIT_ENTRIES_MAX)
/* The most entries of a commit: a batch of the recorder, and frames up to the limit. */
#define COMMIT_ENTRIES_MAX (2 * COMMIT_EVENTS_MAX + FRAME_ENTRIES_MAX)

/* rc: of a call that writes the index. */
static void index_tried(struct ledger *self, int rc, const struct fault *f)
{
	if (rc < 0 && f->code == FAULT_IO)
		runtime_fail(self->runtime, f);
	else
		alert_update(self->runtime, TOPIC_INDEX, rc < 0 ? f : NULL);
}

void derive_merge(struct ledger *self)
{
	struct fault f = { 0 };
	const int more = self->derive->merge_due ? index_merge(self->index, &f) : 0;
	self->derive->merge_due = more > 0;
	if (more < 0)
		index_tried(self, more, &f);
}

void derive_in_order(struct ledger *self)
{
	struct fault f = { 0 };
	derive_release_snapshot(self);
	if (self->index && !runtime_is_stopping(self->runtime)
	    && index_merge_late(self->index, &f) < 0)
		index_tried(self, -1, &f);
}

void derive_note_flush(struct ledger *self)
{
	self->derive->merge_due = true;
	self->derive->awaits_index = false;
}

void derive_schedule_flush(struct ledger *self)
{
	if (self->derive->flush_due)
		return;
	self->derive->flush_due = true;
	job_schedule(&self->derive->flush, IDLE_MS);
}

void derive_flush(struct ledger *self)
{
	struct fault f = { 0 };
	if (index_tail(self->index) == 0)
		return;
	derive_note_flush(self);
	index_tried(self, index_flush(self->index, &f), &f);
}

bool ledger_is_deriving(const struct ledger *self)
{
	return self->derive->flush_due || self->derive->slice_due;
}

bool ledger_flush_index_early(struct ledger *self)
{
	if (index_tail(self->index) < TAIL_SHORT)
		return false;
	ledger_settle(self);
	if (!runtime_is_stopping(self->runtime))
		derive_flush(self);
	return index_tail(self->index) == 0;
}

static void on_flush(void *ctx)
{
	struct ledger *self = ctx;
	/* A server may never have a quiet second, and tracd-sql waits for the counters. */
	const bool may_wait = !derive_is_server(self) && !*self->settings->sql;
	if (may_wait && !self->derive->flush_soon
	    && clock_mono_ms() - self->derive->grown_ms < IDLE_MS) {
		job_schedule(&self->derive->flush, IDLE_MS);
		return;
	}
	self->derive->flush_due = self->derive->flush_soon = false;
	ledger_settle(self);
	if (runtime_is_stopping(self->runtime))
		return;
	derive_flush(self);
	derive_ask(self);
}

int ledger_open_derived(struct ledger *self, struct fault *f)
{
	self->index = index_create(self->store, f);
	if (!self->index)
		return -1;
	self->redaction = redaction_create(self->store, self->index, ledger_counting_rules(self));
	self->figures = figures_create(self->store, self->index, ledger_counting_rules(self));
	return 0;
}

void derive_create(struct ledger *self)
{
	struct derive *d = calloc(1, sizeof *d);
	self->derive = d;
	job_init(&d->flush, self->runtime, "write the index", on_flush, self);
	job_init(&d->slice, self->runtime, "count", derive_on_slice, self);
	job_set_idle(&d->slice);
	derive_ask(self);
}

void derive_destroy(struct ledger *self)
{
	struct derive *d = self->derive;
	if (!d)
		return;
	if (!store_is_dead(self->store) && runtime_exit_code(self->runtime) == 0)
		derive_flush(self);
	job_cancel(&d->flush);
	job_cancel(&d->slice);
	free(d);
	self->derive = NULL;
}

/* Adds the last entry of each log to the index, which then reads the earlier ones itself. */
static bool catch_up(struct ledger *self)
{
	struct fault f = { 0 };
	struct txn *t = txn_begin(self->store, false, &f);
	struct span last;
	bool done = t != NULL;
	for (uint32_t log = 1; done && log <= log_last(t); log++) {
		uint64_t size = log == self->members ? 0 : log_size(t, log);

		const struct position newest = { log, size - 1 };
		if (size > 0 && log_entry(t, log, size - 1, &last))
			done = index_add(self->index, newest, last, &f) == 0;
	}
	txn_abort(t);
	return done;
}

bool ledger_reserve_index(struct ledger *self)
{
	struct derive *d = self->derive;
	if (!d->behind && index_tail(self->index) <= TAIL_FULL)
		return true;
	ledger_settle(self);
	if (runtime_is_stopping(self->runtime))
		return false;
	if (d->behind || index_tail(self->index) > TAIL_FULL)
		derive_flush(self);
	if (d->behind && index_tail(self->index) <= TAIL_FULL)
		d->behind = !catch_up(self);
	return !d->behind && index_tail(self->index) <= TAIL_FULL;
}

static unsigned derive_free_entries(struct ledger *self)
{
	if (index_tail(self->index) == INDEX_TAIL_MAX)
		derive_flush(self);
	return INDEX_TAIL_MAX - index_tail(self->index);
}

/* rc: of index_add(). */
static bool derived(struct ledger *self, int rc, const struct fault *f)
{
	struct derive *d = self->derive;
	if (rc < 0) {
		d->behind = true;
		alert_update(self->runtime, TOPIC_INDEX, f);
		return false;
	}
	d->grown_ms = clock_mono_ms();
	d->uncounted++;
	derive_schedule_flush(self);
	if (!d->flush_soon && index_tail(self->index) > TAIL_LONG) {
		d->flush_soon = true;
		job_schedule(&d->flush, FLUSH_SOON_MS);
	}
	return true;
}

static bool derive_entry(struct ledger *self, uint32_t log, uint64_t index, struct span entry)
{
	struct fault f = { 0 };
	return derived(self, index_add(self->index, (struct position){ log, index }, entry, &f),
		       &f);
}

static bool derive_keys(struct ledger *self, uint32_t log, uint64_t index, struct span keys)
{
	struct fault f = { 0 };
	const int rc = index_add_keys(self->index, (struct position){ log, index }, keys, &f);
	const bool is_added = derived(self, rc, &f);
	self->derive->recorded_ms = self->derive->grown_ms;
	return is_added;
}

void derive_entries(struct ledger *self, uint32_t log, uint64_t first, uint64_t end,
		    const struct span *keys)
{
	struct fault ignored;
	struct span bytes;
	for (uint64_t i = first; log != self->members && i < end;) {
		unsigned room = derive_free_entries(self);
		struct txn *t = keys ? NULL : txn_begin(self->store, false, &ignored);
		while (i < end && room > 0
		       && (keys ? derive_keys(self, log, i, keys[i - first])
				: t && log_entry(t, log, i, &bytes)
					   && derive_entry(self, log, i, bytes))) {
			i++;
			room--;
		}
		txn_abort(t);
		if (room > 0 || runtime_is_stopping(self->runtime))
			return;
	}
}
