/*
 * Summarises the arriving entries in the daemon's log. An arrival after a quiet period is logged at
 * once. The pause after a line doubles up to a minute, so a trial shows nearly every event, and a
 * busy hub writes one line a minute.
 */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "store/log/entries.h"

#define PAUSE_FIRST_MS 1000
#define PAUSE_MAX_MS 60000
#define NAMED_MAX 5

struct arrivals {
	struct job job; /* While it is scheduled, arrivals are only counted. */
	int64_t pause_ms;
	uint64_t total;
	unsigned named_count;
	struct {
		char origin[ORIGIN_MAX + 1];
		uint64_t count;
	} named[NAMED_MAX];
};

static void write_line(struct arrivals *a)
{
	struct buffer logs;
	uint64_t others = a->total;
	buffer_init(&logs, NAMED_MAX * (ORIGIN_MAX + 32) + 64);
	for (unsigned i = 0; i < a->named_count; i++) {
		const char *slash = strchr(a->named[i].origin, '/');
		write_format(&logs, "%s%" PRIu64 " of %s", i ? ", " : "", a->named[i].count,
			     slash ? slash + 1 : a->named[i].origin);
		others -= a->named[i].count;
	}
	if (others > 0)
		write_format(&logs, ", %" PRIu64 " of other logs", others);
	log_line(LOG_NOTE, "received %" PRIu64 " %s: %.*s", a->total,
		 a->total == 1 ? "entry" : "entries", (int)logs.used, (const char *)logs.data);
	buffer_clear(&logs);
	a->total = a->named_count = 0;
}

static void on_due(void *arrivals)
{
	struct arrivals *a = arrivals;
	if (a->total == 0)
		return;
	write_line(a);
	job_schedule(&a->job, a->pause_ms);
	a->pause_ms = 2 * a->pause_ms < PAUSE_MAX_MS ? 2 * a->pause_ms : PAUSE_MAX_MS;
}

void arrivals_create(struct replication *self)
{
	struct arrivals *a = self->arrivals = calloc(1, sizeof *a);
	a->pause_ms = PAUSE_FIRST_MS;
	job_init(&a->job, self->runtime, "log the arrivals", on_due, a);
}

void arrivals_destroy(struct replication *self)
{
	if (self->arrivals->total > 0)
		write_line(self->arrivals);
	job_cancel(&self->arrivals->job);
	free(self->arrivals);
}

void arrivals_add(struct replication *self, const char *origin, unsigned count)
{
	struct arrivals *a = self->arrivals;
	unsigned i = 0;
	if (count == 0 || origin_is_members(origin))
		return;
	a->total += count;
	if (!job_is_scheduled(&a->job))
		job_schedule(&a->job, 0);
	while (i < a->named_count && strcmp(a->named[i].origin, origin) != 0)
		i++;
	if (i == NAMED_MAX)
		return;
	if (i == a->named_count) {
		snprintf(a->named[i].origin, sizeof a->named[i].origin, "%s", origin);
		a->named[a->named_count++].count = 0;
	}
	a->named[i].count += count;
}
