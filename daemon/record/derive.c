/* Updates the index in bulk. */
#include "daemon/record/derive.h"

#include <stdlib.h>

#include "daemon/host/clock.h"
#include "daemon/record/derive_state.h"
#include "daemon/record/writer.h"
#include "daemon/standing.h"
#include "proto/event/event.h"
#include "proto/wire/unpack.h"

/* Lower than sockets (1) and commits (2), so that it runs when nothing else is waiting. */
#define IDLE_PRIORITY 3
/* A long tail is written soon, but after the answers of the commit that made it long. */
#define FLUSH_SOON_MS 1
#define TAIL_LONG (INDEX_TAIL_MAX / 2)
/* A tail of this length is written in a few milliseconds. */
#define TAIL_SHORT 4096
/* Whoever brings entries waits until it is written when it gets longer than this. */
#define TAIL_FULL (INDEX_TAIL_MAX - COMMIT_ENTRIES_MAX)
/* The most entries of a commit: a batch of the recorder, and frames up to the limit. */
#define COMMIT_ENTRIES_MAX (2 * COMMIT_EVENTS_MAX + FRAME_ENTRIES_MAX)

static const struct timeval flush_later = { IDLE_MS / 1000, IDLE_MS % 1000 * 1000 };

/* rc: of a call that writes the index. */
static void index_tried(struct node *n, int rc, const struct fault *f)
{
	if (rc < 0 && f->code == FAULT_IO)
		node_die(n, f);
	else
		node_tried(n, TOPIC_INDEX, rc < 0 ? f : NULL);
}

void derive_merge(struct node *n)
{
	struct fault f = { 0 };
	const int more = n->derive->merge_due ? index_merge(n->index, &f) : 0;
	n->derive->merge_due = more > 0;
	if (more < 0)
		index_tried(n, more, &f);
}

void derive_in_order(struct node *n)
{
	struct fault f = { 0 };
	derive_release_snapshot(n);
	if (n->index && !n->stopping && index_merge_late(n->index, &f) < 0)
		index_tried(n, -1, &f);
}

void derive_flush(struct node *n)
{
	struct fault f = { 0 };
	if (index_tail(n->index) == 0)
		return;
	n->derive->merge_due = n->derive->news = true;
	index_tried(n, index_flush(n->index, &f), &f);
}

bool derive_is_due(const struct node *n)
{
	return n->derive->flush_due || n->derive->slice_due;
}

bool derive_early(struct node *n)
{
	if (index_tail(n->index) < TAIL_SHORT)
		return false;
	writer_settle(n);
	if (!n->stopping)
		derive_flush(n);
	return index_tail(n->index) == 0;
}

static void on_flush(evutil_socket_t fd, short what, void *ctx)
{
	struct node *n = ctx;
	(void)fd;
	(void)what;
	if (!n->derive->flush_soon && clock_mono_ms() - n->derive->grown_ms < IDLE_MS) {
		evtimer_add(n->derive->flush, &flush_later);
		return;
	}
	n->derive->flush_due = n->derive->flush_soon = false;
	writer_settle(n);
	if (n->stopping)
		return;
	derive_flush(n);
	derive_ask(n);
}

int derive_open(struct node *n, struct fault *f)
{
	n->index = index_create(n->store, f);
	if (!n->index)
		return -1;
	n->figures = figures_create(n->store, n->index, node_figures_rules(n));
	return n->figures ? 0 : fault_set(f, FAULT_FULL, "not enough memory for the indicators");
}

int derive_create(struct node *n, struct fault *f)
{
	struct derive *d = calloc(1, sizeof *d);
	if (!d)
		return fault_set(f, FAULT_FULL, "not enough memory for the index");
	n->derive = d;
	d->news = true;
	d->flush = evtimer_new(n->base, on_flush, n);
	d->slice = event_new(n->base, -1, 0, derive_on_slice, n);
	if (!d->flush || !d->slice)
		return fault_set(f, FAULT_FULL, "not enough memory for the index");
	event_priority_set(d->slice, IDLE_PRIORITY);
	derive_ask(n);
	return 0;
}

void derive_destroy(struct node *n)
{
	struct derive *d = n->derive;
	if (!d)
		return;
	if (!store_is_dead(n->store) && n->exit_code == 0)
		derive_flush(n);
	if (d->flush)
		event_free(d->flush);
	if (d->slice)
		event_free(d->slice);
	free(d);
	n->derive = NULL;
}

/* Adds the last entry of each log to the index, which then reads the earlier ones itself. */
static bool catch_up(struct node *n)
{
	struct fault f = { 0 };
	struct txn *t = txn_begin(n->store, false, &f);
	struct span last;
	bool done = t != NULL;
	for (uint32_t log = 1; done && log <= log_last(t); log++) {
		uint64_t size = log == n->members ? 0 : log_size(t, log);

		if (size > 0 && log_entry(t, log, size - 1, &last))
			done = index_add(n->index, (struct position){ log, size - 1 }, last,
					 &f) == 0;
	}
	txn_abort(t);
	return done;
}

bool derive_ready(struct node *n)
{
	struct derive *d = n->derive;
	if (!d->behind && index_tail(n->index) <= TAIL_FULL)
		return true;
	writer_settle(n);
	if (n->stopping)
		return false;
	if (d->behind || index_tail(n->index) > TAIL_FULL)
		derive_flush(n);
	if (d->behind && index_tail(n->index) <= TAIL_FULL)
		d->behind = !catch_up(n);
	return !d->behind && index_tail(n->index) <= TAIL_FULL;
}

unsigned derive_room(struct node *n)
{
	if (index_tail(n->index) == INDEX_TAIL_MAX)
		derive_flush(n);
	return INDEX_TAIL_MAX - index_tail(n->index);
}

/* rc: of index_add(). */
static bool derived(struct node *n, int rc, const struct fault *f)
{
	static const struct timeval soon = { 0, FLUSH_SOON_MS * 1000 };
	struct derive *d = n->derive;
	if (rc < 0) {
		d->behind = true;
		node_tried(n, TOPIC_INDEX, f);
		return false;
	}
	d->grown_ms = clock_mono_ms();
	d->uncounted++;
	if (!d->flush_due) {
		d->flush_due = true;
		evtimer_add(d->flush, &flush_later);
	}
	if (!d->flush_soon && index_tail(n->index) > TAIL_LONG) {
		d->flush_soon = true;
		evtimer_add(d->flush, &soon);
	}
	return true;
}

bool derive_entry(struct node *n, uint32_t log, uint64_t index, struct span entry)
{
	struct fault f = { 0 };
	return derived(n, index_add(n->index, (struct position){ log, index }, entry, &f), &f);
}

bool derive_keys(struct node *n, uint32_t log, uint64_t index, struct span keys)
{
	struct fault f = { 0 };
	const int rc = index_add_keys(n->index, (struct position){ log, index }, keys, &f);
	const bool is_added = derived(n, rc, &f);
	n->derive->recorded_ms = n->derive->grown_ms;
	return is_added;
}
