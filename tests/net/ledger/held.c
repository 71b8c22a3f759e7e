/*
 * Part of the test build of tracd (tests/lib/liar.c). Almost any background work may commit the
 * journal. While the file HOLD exists and the journal has records, jobs and the messages of peers
 * therefore wait, and only requests on the control socket are served.
 */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "daemon/runtime/runtime.h"
#include "store/home/journal.h"

#define POLL_MS 20

/* NOLINTBEGIN(bugprone-reserved-identifier): the linker requires these names */
typeof(job_init) __real_job_init, __wrap_job_init;
typeof(child_init) __real_child_init, __wrap_child_init;
/* NOLINTEND(bugprone-reserved-identifier) */

static const char *home;
static event_callback_fn run_job;
static struct {
	struct child_calls calls;
	void *owner;
	struct buffer waiting;
	struct job resume;
} net = { .waiting.max = SIZE_MAX / 2 };

static bool is_held(void)
{
	const char *file = getenv("HOLD");
	return file && access(file, F_OK) == 0 && journal_is_pending(home);
}

static void on_timer(evutil_socket_t fd, short what, void *job)
{
	if (is_held())
		job_schedule(job, POLL_MS);
	else
		run_job(fd, what, job);
}

void __wrap_job_init(struct job *j, struct runtime *rt, const char *name, void (*run)(void *owner),
		     void *owner)
{
	__real_job_init(j, rt, name, run, owner);
	/* A client waits for these two. */
	if (!getenv("HOLD") || !strcmp(name, "record events") || !strcmp(name, "wait for hubs"))
		return;
	home = runtime_settings(rt)->home;
	run_job = event_get_callback(&j->timer);
	evtimer_assign(&j->timer, event_get_base(&j->timer), on_timer, j);
}

static void deliver_waiting(void *unused)
{
	struct reader r;
	(void)unused;
	reader_init(&r, net.waiting.data, net.waiting.used);
	while (r.left > 0)
		net.calls.message(net.owner, read_span(&r, r.left));
	buffer_clear(&net.waiting);
}

static void on_message(void *owner, struct span bytes)
{
	if (!is_held() && net.waiting.used == 0) {
		net.calls.message(owner, bytes);
		return;
	}
	write_span(&net.waiting, bytes);
	job_schedule(&net.resume, 0);
}

void __wrap_child_init(struct child *c, struct runtime *rt, enum spawn_program program,
		       const char *name, const struct child_calls *calls, void *owner)
{
	struct child_calls wrapped = *calls;
	if (program == SPAWN_NET && getenv("HOLD")) {
		net.calls = *calls;
		net.owner = owner;
		wrapped.message = on_message;
		__wrap_job_init(&net.resume, rt, "deliver held messages", deliver_waiting, NULL);
	}
	__real_child_init(c, rt, program, name, &wrapped, owner);
}
