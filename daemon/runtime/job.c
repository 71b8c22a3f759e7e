/* Schedules named jobs. This is the only file that uses the timers of libevent. */
#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/runtime/internal.h"

/* A client notices a job that holds the loop for this long. */
#define SLOW_MS 100

static void on_timer(evutil_socket_t fd, short what, void *job)
{
	const struct job *j = job;
	const char *name = j->name; /* The owner may free the job while it runs. */
	const int64_t start_ms = clock_mono_ms();
	(void)fd;
	(void)what;
	j->run(j->owner);
	const int64_t took_ms = clock_mono_ms() - start_ms;
	if (took_ms >= SLOW_MS)
		log_line(LOG_TRACE, "the job \"%s\" took %lld ms", name, (long long)took_ms);
}

void job_init(struct job *j, struct runtime *rt, const char *name, void (*run)(void *owner),
	      void *owner)
{
	*j = (struct job){ .name = name, .run = run, .owner = owner };
	evtimer_assign(&j->timer, rt->base, on_timer, j);
}

void job_set_idle(struct job *j)
{
	event_priority_set(&j->timer, PRIORITIES - 1);
}

void job_schedule(struct job *j, int64_t delay_ms)
{
	const struct timeval delay = { delay_ms / 1000, delay_ms % 1000 * 1000 };
	evtimer_add(&j->timer, &delay);
}

void job_activate(struct job *j)
{
	event_active(&j->timer, EV_TIMEOUT, 1);
}

bool job_is_scheduled(const struct job *j)
{
	return evtimer_pending(&j->timer, NULL);
}

void job_cancel(struct job *j)
{
	if (j->run)
		event_del(&j->timer);
}
