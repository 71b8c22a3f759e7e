/* Updates the figures: in slices when the loop is idle, and much of it in a second thread. */
#include <stdlib.h>
#include <time.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/ledger/internal.h"
#include "proto/indicators/indicators.h"
#include "proto/wire/deriving.h"
#include "store/index/index.h"

/* Devices in a slice of figures. This takes about 20 ms at a hub, which nobody notices, and 5 ms at
 * a workshop, where people wait for each event. All nodes compute all devices, so that every node
 * can raise an alarm. */
#define SLICE_HUB 512
#define SLICE_BENCH 128
/* Pages of the catalog in a slice, which take about 1 ms each. */
#define SLICE_PAGES 8
/* With more entries than this to be counted, a second thread does it, so many devices at a time:
 * some 0.4 s. The loop writes their rows in 30 ms. */
#define MANY 4096
#define SLICE_AHEAD 8192
/* A hub waits this long for each frame while so many entries are not counted: what came last is in
 * memory, and finding it again later costs three times as much. */
#define LAG_MAX (2 * INDEX_TAIL_MAX)
#define LAG_MS 20
/* How often the loop looks whether that thread is ready. */
#define AHEAD_MS 10
/* Devices computed for one request: half a second at most. With more entries, the second thread
 * counts for so long. The client repeats the request. */
#define CATCH_UP_MAX 16384
#define ASKED_MS 400
/* A busy workshop only computes figures at this interval, and leaves many for later: the next
 * entries change most of them again. */
#define BUSY_MS 1000

bool derive_is_server(const struct ledger *self)
{
	return self->settings->role == TRAC__ROLE__HUB
	       || (self->settings->role == TRAC__ROLE__AUTHORITY && *self->settings->listen);
}

/* True for a workshop to which entries came within the last second, and for a server during a
 * local import. */
static bool is_busy(const struct ledger *self)
{
	const struct derive *d = self->derive;
	if (derive_is_server(self))
		return d->uncounted > MANY && clock_mono_ms() - d->recorded_ms < IDLE_MS;
	return clock_mono_ms() - d->grown_ms < IDLE_MS;
}

void derive_ask(struct ledger *self)
{
	struct derive *d = self->derive;
	const bool ahead = self->figures && figures_are_ahead(self->figures);
	if (d->slice_due)
		return;
	d->slice_due = true;
	/* With job_activate(), the loop would poll no socket until all slices are done. */
	job_schedule(&d->slice, is_busy(self) ? BUSY_MS : ahead ? AHEAD_MS : 0);
}

/* What is not written yet waits until it is. */
static int64_t count_ahead(struct ledger *self, struct fault *f)
{
	struct derive *d = self->derive;
	const int64_t left = d->news ? figures_ahead(self->figures, SLICE_AHEAD, f) : 0;
	d->news = left > 0;
	if (left >= 0)
		d->uncounted = left > 0 ? left : index_tail(self->index);
	return left;
}

static int64_t count_here(struct ledger *self, unsigned devices, struct fault *f)
{
	const int64_t left = figures_catch_up(self->figures, devices, f);
	self->derive->uncounted = left > 0 ? left : 0;
	return left;
}

/* Computes so many devices, or has a second thread compute many. Returns how many entries are left;
 * -1: a fault, which was told. */
static int64_t count(struct ledger *self, unsigned devices)
{
	struct fault f = { 0 };
	const int64_t left = self->derive->uncounted > MANY ? count_ahead(self, &f)
							    : count_here(self, devices, &f);
	if (left < 0 && f.code == FAULT_IO)
		runtime_fail(self->runtime, &f);
	else if (left <= 0)
		alert_update(self->runtime, TOPIC_FIGURES, left < 0 ? &f : NULL);
	return left;
}

/* Prepares what makes later answers fast, and returns whether more is due. Answers are right
 * without it and report errors themselves, so a failure only ends the work until the next entry. */
static bool summarise(struct ledger *self)
{
	struct fault f = { 0 };
	if (is_busy(self))
		return true;
	const int pages = catalog_catch_up(self->index, SLICE_PAGES, &f);
	if (pages < 0 && f.code == FAULT_IO)
		runtime_fail(self->runtime, &f);
	bool is_more_due = pages > 0;
	for (unsigned i = 0;
	     !is_more_due && !runtime_is_stopping(self->runtime) && i < self->observers.count;
	     i++) {
		const struct ledger_observer *o = self->observers.calls[i];
		is_more_due = o->summarise && o->summarise(self->observers.ctx[i]);
	}
	return !runtime_is_stopping(self->runtime) && is_more_due;
}

void derive_on_slice(void *ctx)
{
	struct ledger *self = ctx;
	int64_t left;
	self->derive->slice_due = false;
	if ((figures_are_ahead(self->figures) && !self->derive->merge_due)
	    || (is_busy(self) && self->derive->uncounted > MANY)) {
		derive_ask(self);
		return;
	}
	ledger_settle(self);
	if (runtime_is_stopping(self->runtime))
		return;
	left = count(self, derive_is_server(self) ? SLICE_HUB : SLICE_BENCH);
	if (runtime_is_stopping(self->runtime))
		return;
	derive_merge(self);
	if (left > 0 || self->derive->merge_due) {
		derive_ask(self);
	} else if (left == 0) {
		if (summarise(self))
			derive_ask(self);
		OBSERVERS_CALL(self->observers, counted);
	}
}

/* Waits until the second thread is ready, but no longer than this. */
static void wait_ahead(struct ledger *self, int ms)
{
	const struct timespec one = { .tv_nsec = 1000000 };
	for (; ms > 0 && figures_are_ahead(self->figures); ms--)
		nanosleep(&one, NULL);
}

void ledger_keep_counting(struct ledger *self, bool more_follows)
{
	struct derive *d = self->derive;
	const bool is_workshop = self->settings->role == TRAC__ROLE__WORKSHOP;
	if (!d->news || d->uncounted <= (is_workshop && more_follows ? LAG_MAX : MANY))
		return;
	if (d->uncounted > LAG_MAX && !is_workshop)
		wait_ahead(self, LAG_MS);
	if (figures_are_ahead(self->figures))
		return;
	ledger_settle(self);
	if (!runtime_is_stopping(self->runtime))
		count(self, SLICE_HUB);
}

void derive_release_snapshot(struct ledger *self)
{
	struct fault f = { 0 };
	if (!self->figures || figures_are_ahead(self->figures)
	    || figures_collect(self->figures, &f) == 0)
		return;
	if (f.code == FAULT_IO)
		runtime_fail(self->runtime, &f);
	else
		alert_update(self->runtime, TOPIC_FIGURES, &f);
}

void ledger_pause(struct ledger *self)
{
	worker_wait(self);
	OBSERVERS_CALL(self->observers, paused);
	if (self->figures)
		figures_pause(self->figures);
}

void ledger_recount(struct ledger *self)
{
	if (!self->derive || !self->figures || runtime_is_stopping(self->runtime))
		return;
	figures_contest_changed(self->figures);
	derive_ask(self);
}

/* Has the second thread count for as long as a client may wait. */
static int64_t count_written(struct ledger *self, struct fault *f)
{
	const int64_t end = clock_mono_ms() + (derive_is_server(self) ? 0 : ASKED_MS);
	int64_t left;
	derive_flush(self);
	do {
		left = count_ahead(self, f);
		wait_ahead(self, (int)(end - clock_mono_ms()));
	} while (left > 0 && clock_mono_ms() < end);
	derive_ask(self);
	return left;
}

/* A hub does not wait for its second thread, because the lookups of its members would wait too. */
int ledger_count_now(struct ledger *self, struct fault *f)
{
	int64_t left = 0;
	ledger_settle(self);
	if (self->derive->uncounted > CATCH_UP_MAX)
		left = count_written(self, f);
	if (left == 0)
		left = figures_catch_up(self->figures, CATCH_UP_MAX, f);
	if (left > 0)
		fault_set(f, FAULT_BUSY, deriving_indicators, (long long)left);
	return left == 0 ? 0 : -1;
}

void ledger_drop_counters(struct ledger *self)
{
	struct fault f = { 0 };
	if (!self->derive)
		return;
	ledger_settle(self);
	if (runtime_is_stopping(self->runtime))
		return;
	if (figures_drop(self->figures, &f) < 0) {
		runtime_fail(self->runtime, &f);
		return;
	}
	/* A first slice measures the backlog, so that a large one goes to the second thread. */
	self->derive->news = true;
	count(self, SLICE_BENCH);
	log_line(LOG_NOTE, "the indicators were discarded and will be recomputed");
	derive_ask(self);
}
