/* Updates the figures: in slices when the loop is idle, and much of it in a second thread. */
#include "daemon/record/derive.h"

#include <stdlib.h>
#include <time.h>

#include "daemon/hooks.h"
#include "daemon/host/clock.h"
#include "daemon/host/log.h"
#include "daemon/process/worker.h"
#include "daemon/record/derive_state.h"
#include "daemon/record/hand_overs.h"
#include "daemon/record/own_counters.h"
#include "daemon/record/writer.h"
#include "proto/figure/figure.h"
#include "proto/wire/deriving.h"
#include "store/derived/catalog.h"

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

/* True for a hub, and for an authority that others connect to. */
static bool is_server(const struct node *n)
{
	return n->settings.role == TRAC__ROLE__HUB ||
	       (n->settings.role == TRAC__ROLE__AUTHORITY && *n->settings.listen);
}

/* True for a workshop to which entries came within the last second, and for a server during a
 * local import. */
static bool is_busy(const struct node *n)
{
	const struct derive *d = n->derive;
	if (is_server(n))
		return d->uncounted > MANY && clock_mono_ms() - d->recorded_ms < IDLE_MS;
	return clock_mono_ms() - d->grown_ms < IDLE_MS;
}

void derive_ask(struct node *n)
{
	static const struct timeval later = { BUSY_MS / 1000, 0 }, now = { 0, 0 },
		soon = { 0, AHEAD_MS * 1000 };
	struct derive *d = n->derive;
	const bool ahead = n->figures && figures_are_ahead(n->figures);
	if (d->slice_due)
		return;
	d->slice_due = true;
	/* Use a timer even without a delay. After event_active() in its own callback, the loop
	 * would check no socket until all slices are done. */
	event_add(d->slice, is_busy(n) ? &later : ahead ? &soon : &now);
}

/* What is not written yet waits until it is. */
static int64_t count_ahead(struct node *n, struct fault *f)
{
	struct derive *d = n->derive;
	const int64_t left = d->news ? figures_ahead(n->figures, SLICE_AHEAD, f) : 0;
	d->news = left > 0;
	if (left >= 0)
		d->uncounted = left > 0 ? left : index_tail(n->index);
	return left;
}

static int64_t count_here(struct node *n, unsigned devices, struct fault *f)
{
	const int64_t left = figures_catch_up(n->figures, devices, f);
	n->derive->uncounted = left > 0 ? left : 0;
	return left;
}

/* Computes so many devices, or has a second thread compute many. Returns how many entries are left;
 * -1: a fault, which was told. */
static int64_t count(struct node *n, unsigned devices)
{
	struct fault f = { 0 };
	const int64_t left = n->derive->uncounted > MANY ? count_ahead(n, &f) :
		count_here(n, devices, &f);
	if (left < 0 && f.code == FAULT_IO)
		node_die(n, &f);
	else if (left <= 0)
		node_tried(n, TOPIC_FIGURES, left < 0 ? &f : NULL);
	return left;
}

/* Prepares what makes later answers fast, and returns whether more is due. Answers are right
 * without it and report errors themselves, so a failure only ends the work until the next entry. */
static bool summarise(struct node *n)
{
	struct fault f = { 0 };
	if (is_busy(n))
		return true;
	const int pages = catalog_catch_up(n->index, SLICE_PAGES, &f);
	if (pages < 0 && f.code == FAULT_IO)
		node_die(n, &f);
	return !n->stopping && (pages > 0 || own_counters_catch_up(n, &f) > 0);
}

void derive_on_slice(evutil_socket_t fd, short what, void *ctx)
{
	struct node *n = ctx;
	int64_t left;
	(void)fd;
	(void)what;
	n->derive->slice_due = false;
	if ((figures_are_ahead(n->figures) && !n->derive->merge_due) ||
	    (is_busy(n) && n->derive->uncounted > MANY)) {
		derive_ask(n);
		return;
	}
	writer_settle(n);
	if (n->stopping)
		return;
	left = count(n, is_server(n) ? SLICE_HUB : SLICE_BENCH);
	if (n->stopping)
		return;
	derive_merge(n);
	if (left > 0 || n->derive->merge_due) {
		derive_ask(n);
	} else if (left == 0) {
		if (summarise(n))
			derive_ask(n);
		n->hooks->counted(n);
	}
}

/* Waits until the second thread is ready, but no longer than this. */
static void wait_ahead(struct node *n, int ms)
{
	const struct timespec one = { .tv_nsec = 1000000 };
	for (; ms > 0 && figures_are_ahead(n->figures); ms--)
		nanosleep(&one, NULL);
}

void derive_keep_up(struct node *n, bool more_follows)
{
	struct derive *d = n->derive;
	const bool is_workshop = n->settings.role == TRAC__ROLE__WORKSHOP;
	if (!d->news || d->uncounted <= (is_workshop && more_follows ? LAG_MAX : MANY))
		return;
	if (d->uncounted > LAG_MAX && !is_workshop)
		wait_ahead(n, LAG_MS);
	if (figures_are_ahead(n->figures))
		return;
	writer_settle(n);
	if (!n->stopping)
		count(n, SLICE_HUB);
}

void derive_release_snapshot(struct node *n)
{
	struct fault f = { 0 };
	if (!n->figures || figures_are_ahead(n->figures) || figures_collect(n->figures, &f) == 0)
		return;
	if (f.code == FAULT_IO)
		node_die(n, &f);
	else
		node_tried(n, TOPIC_FIGURES, &f);
}

void derive_pause(struct node *n)
{
	worker_wait(n);
	hand_overs_restart(n);
	if (n->figures)
		figures_pause(n->figures);
}

void derive_figures(struct node *n)
{
	if (!n->derive || !n->figures || n->stopping)
		return;
	figures_contest_changed(n->figures);
	derive_ask(n);
}

/* Has the second thread count for as long as a client may wait. */
static int64_t count_written(struct node *n, struct fault *f)
{
	const int64_t end = clock_mono_ms() + ASKED_MS;
	int64_t left;
	derive_flush(n);
	do {
		left = count_ahead(n, f);
		wait_ahead(n, (int)(end - clock_mono_ms()));
	} while (left > 0 && clock_mono_ms() < end);
	derive_ask(n);
	return left;
}

int derive_now(struct node *n, struct fault *f)
{
	int64_t left = 0;
	writer_settle(n);
	if (n->derive->uncounted > CATCH_UP_MAX)
		left = count_written(n, f);
	if (left == 0)
		left = figures_catch_up(n->figures, CATCH_UP_MAX, f);
	if (left > 0)
		fault_set(f, FAULT_BUSY, deriving_indicators, (long long)left);
	return left == 0 ? 0 : -1;
}

void derive_drop_figures(struct node *n)
{
	struct fault f = { 0 };
	writer_settle(n);
	if (n->stopping)
		return;
	if (figures_drop(n->figures, &f) < 0)
		node_die(n, &f);
	log_line(LOG_NOTE, "the indicators were discarded and will be recomputed");
	derive_ask(n);
}
