/* Gives redaction and counting their time: when the loop is idle, or a question waits. */
#include <stdlib.h>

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
/* More entries than this are counted in the background. */
#define MANY 4096
/* A hub waits this long for each frame while so many entries are not counted: what came last is in
 * memory, and finding it again later costs three times as much. */
#define LAG_MAX (2 * INDEX_TAIL_MAX)
#define LAG_MS 20
/* How often the loop looks whether the work in the background is finished. */
#define POLL_MS 10
/* A request keeps the loop working for this long at most. The client then repeats it. */
#define ASKED_MS 250
/* The same for the redactions of one slice. */
#define REDACT_MS 20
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
	int delay_ms = 0;
	if (d->slice_due)
		return;
	d->slice_due = true;
	if (is_busy(self))
		delay_ms = BUSY_MS;
	else if (self->figures && !figures_wait(self->figures, 0))
		delay_ms = POLL_MS;
	/* With job_activate(), the loop would poll no socket until all slices are done. */
	job_schedule(&d->slice, delay_ms);
}

/* A failure of the disk stops the node. Any other failure, or its end, updates an alert. */
static void report(struct ledger *self, uint64_t topic, int rc, const struct fault *f)
{
	if (rc < 0 && f->code == FAULT_IO)
		runtime_fail(self->runtime, f);
	else
		alert_update(self->runtime, topic, rc < 0 ? f : NULL);
}

static int write_redaction(struct ledger *self)
{
	struct fault f = { 0 };
	ledger_settle(self);
	if (runtime_is_stopping(self->runtime))
		return -1;
	const unsigned tail = index_tail(self->index);
	const int rc = redaction_write(self->redaction, &f);
	if (index_tail(self->index) < tail)
		derive_note_flush(self);
	report(self, topic_of(TOPIC_CLEAR, "redaction"), rc, &f);
	return rc;
}

/* Carries out redactions, whatever the state of counting. Returns true if it should continue soon.
 * After a failure, the next slice tries again. */
static bool redact(struct ledger *self, int duration_ms)
{
	const int64_t end_ms = clock_mono_ms() + duration_ms;
	do {
		const enum redaction_state state = redaction_search(self->redaction);
		if (state == REDACTION_DONE
		    || (state == REDACTION_MUST_WRITE && write_redaction(self) < 0))
			return false;
	} while (clock_mono_ms() < end_ms);
	return true;
}

static int advance(struct ledger *self, unsigned devices, unsigned backlog, struct fault *f)
{
	struct figures_progress p;
	if (figures_advance(self->figures, &(struct figures_budget){ devices, backlog }, &p, f) < 0)
		return -1;
	self->derive->uncounted = (int64_t)p.left;
	self->derive->awaits_index = p.awaits_index;
	if (p.awaits_index)
		derive_schedule_flush(self);
	return 0;
}

/* Counts a slice. Returns 1 if more is due now, 0 if not, or -1 after a fault, which it reports. */
static int count(struct ledger *self, unsigned devices)
{
	struct fault f = { 0 };
	const int rc = advance(self, devices, MANY, &f);
	if (rc == 0 && self->derive->uncounted > 0 && !self->derive->awaits_index)
		return 1;
	report(self, TOPIC_FIGURES, rc, &f);
	return rc;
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
	struct derive *d = self->derive;
	d->slice_due = false;
	const bool is_redacting = redact(self, REDACT_MS);
	if (runtime_is_stopping(self->runtime))
		return;
	if ((!figures_wait(self->figures, 0) && !d->merge_due)
	    || (is_busy(self) && d->uncounted > MANY)) {
		derive_ask(self);
		return;
	}
	ledger_settle(self);
	if (runtime_is_stopping(self->runtime))
		return;
	const int more = count(self, derive_is_server(self) ? SLICE_HUB : SLICE_BENCH);
	if (runtime_is_stopping(self->runtime))
		return;
	derive_merge(self);
	if (more > 0 || is_redacting || d->merge_due) {
		derive_ask(self);
	} else if (more == 0) {
		if (summarise(self))
			derive_ask(self);
		OBSERVERS_CALL(self->observers, counted);
	}
}

void ledger_keep_counting(struct ledger *self, bool more_follows)
{
	struct derive *d = self->derive;
	const bool is_workshop = self->settings->role == TRAC__ROLE__WORKSHOP;
	if (d->awaits_index || d->uncounted <= (is_workshop && more_follows ? LAG_MAX : MANY))
		return;
	if (!figures_wait(self->figures, d->uncounted > LAG_MAX && !is_workshop ? LAG_MS : 0))
		return;
	ledger_settle(self);
	if (!runtime_is_stopping(self->runtime))
		redact(self, REDACT_MS);
	if (!runtime_is_stopping(self->runtime))
		count(self, SLICE_HUB);
}

void derive_release_snapshot(struct ledger *self)
{
	struct figures_progress ignored;
	struct fault f = { 0 };
	if (self->figures
	    && figures_advance(self->figures, &(struct figures_budget){ 0 }, &ignored, &f) < 0)
		report(self, TOPIC_FIGURES, -1, &f);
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
	redaction_rules_changed(self->redaction);
	figures_rules_changed(self->figures);
	derive_ask(self);
}

void ledger_recount_entry(struct ledger *self, struct position at)
{
	struct fault f = { 0 };
	struct txn *t = ledger_write(self, &f);
	if (!t) {
		ledger_report_failure(self, &f);
		return;
	}
	figures_mark_changed(t, at);
	ledger_recount(self);
}

void ledger_drop_counters(struct ledger *self)
{
	struct fault f = { 0 };
	if (!self->derive)
		return;
	ledger_settle(self);
	if (runtime_is_stopping(self->runtime))
		return;
	if (figures_discard(self->store, &f) < 0) {
		runtime_fail(self->runtime, &f);
		return;
	}
	log_line(LOG_NOTE, "the indicators were discarded and will be recomputed");
	ledger_recount(self);
}

/* A hub works for one slice only, because the lookups of its members would wait too. */
int ledger_count_now(struct ledger *self, struct fault *f)
{
	struct derive *d = self->derive;
	const int64_t end_ms = clock_mono_ms() + (derive_is_server(self) ? 0 : ASKED_MS);
	ledger_settle(self);
	const bool is_redacting = redact(self, ASKED_MS / 2);
	do {
		if (d->uncounted > FIGURES_BACKLOG_MAX)
			derive_flush(self);
		if (advance(self, FIGURES_BACKLOG_MAX, FIGURES_BACKLOG_MAX, f) < 0)
			return -1;
	} while (d->uncounted > 0 && clock_mono_ms() < end_ms
		 && figures_wait(self->figures, (int)(end_ms - clock_mono_ms())));
	if (d->uncounted == 0 && !is_redacting)
		return 0;
	derive_ask(self);
	return fault_set(f, FAULT_BUSY, deriving_indicators,
			 (long long)d->uncounted + is_redacting);
}

uint64_t ledger_recount_left(const struct ledger *self, struct txn *t)
{
	return figures_recount_left(self->figures, t);
}

bool ledger_may_show_redacted(const struct ledger *self, struct txn *t)
{
	return figures_may_show_redacted(self->figures, t);
}
