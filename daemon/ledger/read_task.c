/* Queues tasks, takes the snapshot for each, and runs it in a thread. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "daemon/ledger/internal.h"
#include "store/db/beside.h"

struct worker {
	struct read_task *queue;
	bool has_started; /* the first task of the queue */
	int ended_fd;     /* readable when that task has ended */
	struct event *turn;
	struct beside thread;
	struct txn *txn;
	struct ledger snapshot; /* It owns its index. */
	struct settings settings;
	struct fault failure;
};

static void run_task(void *ctx)
{
	struct worker *w = ctx;
	if (!w->failure.code)
		w->queue->work(w->queue->ctx, &w->snapshot, w->txn);
	eventfd_write(w->ended_fd, 1);
}

static void start_task(struct ledger *self)
{
	struct worker *w = self->worker;
	w->has_started = true;
	w->failure.code = FAULT_NONE;
	w->snapshot = *self;
	w->settings = *self->settings;
	w->snapshot.settings = &w->settings;
	w->snapshot.index = index_snapshot(self->index);
	w->txn = txn_begin(self->store, false, &w->failure);
	if (w->txn && w->queue->prepare)
		w->queue->prepare(w->queue->ctx, w->txn);
	if (beside_begin(&w->thread, run_task, w) < 0)
		run_task(w);
}

void worker_wait(struct ledger *self)
{
	struct worker *w = self->worker;
	if (!w)
		return;
	beside_wait(&w->thread);
	txn_abort(w->txn);
	w->txn = NULL;
	index_destroy(w->snapshot.index);
	w->snapshot.index = NULL;
}

static void on_turn(evutil_socket_t fd, short what, void *ctx)
{
	struct ledger *self = ctx;
	struct worker *w = self->worker;
	const struct read_task *task = w->queue;
	(void)fd;
	if (task && !w->has_started) {
		if (task->begin)
			task->begin(task->ctx);
		if (w->queue == task) /* A commit may have closed the task's client. */
			start_task(self);
		else
			event_active(w->turn, EV_TIMEOUT, 0);
	} else if (task && what & EV_READ) {
		ledger_cancel_read(self, task);
		task->done(task->ctx, w->failure.code ? &w->failure : NULL);
	}
}

void ledger_queue_read(struct ledger *self, struct read_task *task)
{
	struct read_task **end = &self->worker->queue;
	while (*end)
		end = &(*end)->next;
	task->next = NULL;
	*end = task;
	event_active(self->worker->turn, EV_TIMEOUT, 0);
}

void ledger_cancel_read(struct ledger *self, const struct read_task *task)
{
	struct worker *w = self->worker;
	struct read_task **at = &w->queue;
	eventfd_t ignored;
	while (*at && *at != task)
		at = &(*at)->next;
	if (!*at)
		return;
	if (task == w->queue && w->has_started) {
		worker_wait(self);
		eventfd_read(w->ended_fd, &ignored);
		w->has_started = false;
		event_active(w->turn, EV_TIMEOUT, 0);
	}
	*at = task->next;
}

void ledger_read_here(struct ledger *self, const struct read_task *task)
{
	struct fault failure;
	struct txn *t = txn_begin(self->store, false, &failure);
	const bool has_begun = t != NULL;
	if (t && task->prepare)
		task->prepare(task->ctx, t);
	if (t)
		task->work(task->ctx, self, t);
	txn_abort(t);
	task->done(task->ctx, has_begun ? NULL : &failure);
}

int worker_create(struct ledger *self, struct fault *f)
{
	struct worker *w = self->worker = calloc(1, sizeof *w);
	w->ended_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	if (w->ended_fd < 0)
		return fault_set(f, FAULT_IO, "%s: %s", "eventfd", strerror(errno));
	w->turn = event_new(runtime_event_base(self->runtime), w->ended_fd, EV_READ | EV_PERSIST,
			    on_turn, self);
	return event_add(w->turn, NULL) == 0
		       ? 0
		       : fault_set(f, FAULT_FULL, "%s: %s", "epoll", strerror(errno));
}

void worker_destroy(struct ledger *self)
{
	struct worker *w = self->worker;
	if (!w)
		return;
	worker_wait(self);
	if (w->turn)
		event_free(w->turn);
	if (w->ended_fd >= 0)
		close(w->ended_fd);
	free(w);
	self->worker = NULL;
}
