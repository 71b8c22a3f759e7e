/* Runs a child process and starts it again when it ends. */
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "daemon/common/clock.h"
#include "daemon/common/ipc.h"
#include "daemon/common/log.h"
#include "daemon/runtime/internal.h"

/* 64 messages of the largest size: a child that is so far behind is stuck. */
#define QUEUE_BYTES (64 * (size_t)IPC_BYTES_MAX)
#define RESTART_MS 200
#define RESTART_MAX_MS 30000
#define STEADY_MS 60000
/* A single end is repaired before anyone notices. A child that ends three times in a row does not
 * work on this machine. */
#define ENDS_REPORTED 3

/* --- stderr of the child --- */

/* Returns the text of a line of log_line(), without "<3>tracd-net: alert: ", or another line. */
static const char *text_of(const char *line)
{
	const char *name = line[0] == '<' || (line[0] == '2' && strstr(line, " tracd"))
				   ? strstr(line, ": ")
				   : NULL;
	const char *level = name ? strstr(name + 2, ": ") : NULL;
	return level ? level + 2 : line;
}

static void keep_last(struct child *c, char *said)
{
	char *end = said + strlen(said), *line;
	const char *text;
	while (end > said && end[-1] == '\n')
		*--end = '\0';
	line = strrchr(said, '\n');
	text = text_of(line ? line + 1 : said);
	if (text_is_clean(text, strlen(text)))
		snprintf(c->last, sizeof c->last, "%.*s", (int)sizeof c->last - 1, text);
}

/* Reads and forwards what the child wrote. false: nothing is left. */
static bool hear(struct child *c)
{
	char said[4096];
	const ssize_t size = read(event_get_fd(c->hearing), said, sizeof said - 1);
	if (size <= 0)
		return false;
	said[size] = '\0';
	/* if our own stderr is closed, there is nothing to do */
	if (write(STDERR_FILENO, said, (size_t)size) == size)
		keep_last(c, said);
	return true;
}

static void on_said(evutil_socket_t fd, short what, void *ctx)
{
	struct child *c = ctx;
	(void)fd;
	(void)what;
	if (!hear(c))
		event_del(c->hearing);
}

static void hear_no_more(struct child *c)
{
	if (!c->hearing)
		return;
	while (hear(c))
		;
	close(event_get_fd(c->hearing));
	event_free(c->hearing);
	c->hearing = NULL;
}

/* --- end of the child --- */

/* Informs the administrator. status: wait status, reported when the next process is started. */
static void report_end(struct child *c, int status)
{
	struct fault f;
	if (!c->last[0] && WIFSIGNALED(status))
		snprintf(c->last, sizeof c->last, "signal %d, %s", WTERMSIG(status),
			 strsignal(WTERMSIG(status)));
	else if (!c->last[0])
		snprintf(c->last, sizeof c->last, "exit code %d", WEXITSTATUS(status));
	fault_set(&f, FAULT_UNAVAILABLE,
		  "%s keeps exiting and being restarted (%s). See the "
		  "system log: sudo journalctl -u tracd",
		  c->name, c->last);
	if (c->ends >= ENDS_REPORTED)
		alert_warn(c->runtime, topic_of(TOPIC_ENDS, c->name), &f);
	if (WIFSIGNALED(status) && WTERMSIG(status) == SIGSYS) {
		fault_set(&f, FAULT_REFUSED, "%s: %s", c->name, c->last);
		alert_incident(c->runtime, &f);
	}
}

static void plan_restart(struct child *c)
{
	if (c->runtime->stopping)
		return;
	job_schedule(&c->timer, c->wait_ms);
	c->wait_ms = c->wait_ms * 2 > RESTART_MAX_MS ? RESTART_MAX_MS : c->wait_ms * 2;
}

static void ended(struct child *c, const char *why)
{
	hear_no_more(c);
	log_line(LOG_NOTE, "%s ended (%s): starting it again", c->name, c->last[0] ? c->last : why);
	channel_destroy(c->channel);
	c->channel = NULL;
	c->restarts++;
	if (c->calls.ended)
		c->calls.ended(c->owner, why);
	plan_restart(c);
}

static void on_closed(void *ctx, const char *why)
{
	struct child *c = ctx;
	c->ends++;
	ended(c, why);
}

/* --- start of the child --- */

static void on_message(void *ctx, struct span bytes)
{
	struct child *c = ctx;
	c->calls.message(c->owner, bytes);
}

/* Creates the channel and reads stderr. The child also works if the latter fails. */
static int join(struct child *c, const struct spawned *s, struct fault *f)
{
	const struct channel_calls calls = {
		.message = on_message,
		.closed = on_closed,
		.ctx = c,
	};
	fcntl(s->said, F_SETFL, O_NONBLOCK);
	c->hearing = event_new(c->runtime->base, s->said, EV_READ | EV_PERSIST, on_said, c);
	event_add(c->hearing, NULL);
	c->channel = channel_create(c->runtime->base, s->fd, IPC_BYTES_MAX, QUEUE_BYTES, &calls);
	if (c->channel)
		return 0;
	fault_set(f, FAULT_FULL, "%s: %s", c->name, strerror(errno));
	hear_no_more(c);
	return -1;
}

int child_start(struct child *c, struct fault *f)
{
	struct spawned s;
	if (spawner_spawn(c->runtime->spawner, c->program, &s, f) < 0)
		return -1;
	if (c->ends > 0)
		report_end(c, s.before);
	c->last[0] = '\0';
	if (join(c, &s, f) < 0)
		return -1;
	alert_clear(c->runtime, topic_of(TOPIC_START, c->name));
	job_schedule(&c->timer, STEADY_MS);
	c->calls.started(c->owner);
	return 0;
}

static void steady(struct child *c)
{
	c->ends = 0;
	c->wait_ms = RESTART_MS;
	alert_clear(c->runtime, topic_of(TOPIC_ENDS, c->name));
}

static void on_timer(void *ctx)
{
	struct child *c = ctx;
	struct fault f = { 0 };
	if (c->channel) {
		steady(c);
	} else if (child_start(c, &f) < 0) {
		alert_raise(c->runtime, topic_of(TOPIC_START, c->name), &f);
		plan_restart(c);
	}
}

void child_init(struct child *c, struct runtime *self, enum spawn_program program, const char *name,
		const struct child_calls *calls, void *owner)
{
	*c = (struct child){ .runtime = self,
			     .owner = owner,
			     .program = program,
			     .name = name,
			     .calls = *calls,
			     .wait_ms = RESTART_MS };
	job_init(&c->timer, self, name, on_timer, c);
}

void child_restart(struct child *c, const char *why)
{
	if (c->channel)
		ended(c, why);
}

void child_destroy(struct child *c)
{
	channel_destroy(c->channel);
	if (c->runtime)
		hear_no_more(c);
	job_cancel(&c->timer);
	memset(c, 0, sizeof *c);
}

int child_send(struct child *c, const struct buffer *b)
{
	if (!c->channel || b->failed)
		return -1;
	return channel_send(c->channel, (struct span){ b->data, b->used });
}
