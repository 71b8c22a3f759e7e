/* Queues jobs, takes the snapshot for each, and runs it in a thread. */
#include "daemon/process/worker.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "store/db/beside.h"

struct worker {
	struct job *queue;
	bool has_started; /* the first job of the queue */
	int ended_fd;     /* readable when that job has ended */
	struct event *turn;
	struct beside thread;
	struct txn *txn;
	struct node snapshot; /* owns its index */
	struct fault failure;
};

static void run_job(void *ctx)
{
	struct worker *w = ctx;
	if (!w->failure.code)
		w->queue->work(w->queue->ctx, &w->snapshot, w->txn);
	eventfd_write(w->ended_fd, 1);
}

static void start_job(struct node *n)
{
	struct worker *w = n->worker;
	w->has_started = true;
	w->failure.code = FAULT_NONE;
	w->snapshot = *n;
	w->snapshot.core = NULL;
	w->snapshot.texts = NULL;
	w->snapshot.index = index_snapshot(n->index);
	if (w->snapshot.index)
		w->txn = txn_begin(n->store, false, &w->failure);
	else
		fault_set(&w->failure, FAULT_FULL, "not enough memory");
	if (w->txn && w->queue->prepare)
		w->queue->prepare(w->queue->ctx, w->txn);
	if (beside_begin(&w->thread, run_job, w) < 0)
		run_job(w);
}

void worker_wait(struct node *n)
{
	struct worker *w = n->worker;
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
	struct node *n = ctx;
	struct worker *w = n->worker;
	const struct job *job = w->queue;
	(void)fd;
	if (job && !w->has_started) {
		start_job(n);
	} else if (job && what & EV_READ) {
		worker_cancel(n, job);
		job->done(job->ctx, w->failure.code ? &w->failure : NULL);
	}
}

void worker_add(struct node *n, struct job *job)
{
	struct job **end = &n->worker->queue;
	while (*end)
		end = &(*end)->next;
	job->next = NULL;
	*end = job;
	event_active(n->worker->turn, EV_TIMEOUT, 0);
}

void worker_cancel(struct node *n, const struct job *job)
{
	struct worker *w = n->worker;
	struct job **at = &w->queue;
	eventfd_t ignored;
	while (*at && *at != job)
		at = &(*at)->next;
	if (!*at)
		return;
	if (job == w->queue && w->has_started) {
		worker_wait(n);
		eventfd_read(w->ended_fd, &ignored);
		w->has_started = false;
		event_active(w->turn, EV_TIMEOUT, 0);
	}
	*at = job->next;
}

void worker_run_here(struct node *n, const struct job *job)
{
	struct fault failure;
	struct txn *t = txn_begin(n->store, false, &failure);
	const bool has_begun = t != NULL;
	if (t && job->prepare)
		job->prepare(job->ctx, t);
	if (t)
		job->work(job->ctx, n, t);
	txn_abort(t);
	job->done(job->ctx, has_begun ? NULL : &failure);
}

int worker_create(struct node *n, struct fault *f)
{
	struct worker *w = n->worker = calloc(1, sizeof *w);
	if (!w)
		return fault_set(f, FAULT_FULL, "not enough memory");
	w->ended_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	if (w->ended_fd < 0)
		return fault_set(f, FAULT_IO, "%s: %s", "eventfd", strerror(errno));
	w->turn = event_new(n->base, w->ended_fd, EV_READ | EV_PERSIST, on_turn, n);
	return w->turn && event_add(w->turn, NULL) == 0
		       ? 0
		       : fault_set(f, FAULT_FULL, "not enough memory");
}

void worker_destroy(struct node *n)
{
	struct worker *w = n->worker;
	if (!w)
		return;
	worker_wait(n);
	if (w->turn)
		event_free(w->turn);
	if (w->ended_fd >= 0)
		close(w->ended_fd);
	free(w);
	n->worker = NULL;
}
