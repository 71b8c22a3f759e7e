/* Excludes other writers from the last check of a batch until its acknowledgement. */
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "cli/core/output/clock.h"
#include "cli/core/recording/internal.h"

/* A writer holds the lock for milliseconds, unless it is suspended or tracd restarts. A page must
 * be answered within a minute. */
#define LOCK_WAIT_MS 45000

const char batch_overtaken[] = FAULT_WORDS(
	"nothing was changed, because somebody else has just recorded an event of %s. "
	"Check the device, and try again");

/* The lock is on the data directory itself, which every user of the node can open. */
static int take_lock(const char *home, struct fault *f)
{
	const int64_t deadline = clock_steady_ms() + LOCK_WAIT_MS;
	const int fd = open(home, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0)
		return fault_set(f, FAULT_IO, "%s: cannot be opened: %s", home, strerror(errno));
	while (flock(fd, LOCK_EX | LOCK_NB) < 0) {
		if (clock_steady_ms() > deadline) {
			close(fd);
			return fault_set(f, FAULT_BUSY,
					 "nothing was recorded, because another program does not "
					 "finish its recording. Resume or end it, and try again");
		}
		poll(NULL, 0, 1);
	}
	return fd;
}

int batch_lock(struct batch *b, struct fault *f)
{
	struct batch_queue *q = b->queue;
	uint64_t size;
	if (q->lock >= 0 || b->options.is_dry_run)
		return 0;
	q->lock = take_lock(b->client.home, f);
	if (q->lock < 0)
		return -1;
	client_avoid_hubs(true);
	if (!event_set_has_answers(&q->events))
		return 0;
	if (batch_read_status(b, &size, f) < 0)
		return -1;
	if (size == q->size_read)
		return 0;
	q->size_read = size;
	histories_outdate(b);
	return 1;
}

void batch_unlock(struct batch *b)
{
	if (b->queue->lock < 0)
		return;
	close(b->queue->lock);
	b->queue->lock = -1;
	client_avoid_hubs(false);
}

/* --- corrections, which are planned before the lock --- */

static uint64_t find_end(const struct batch *b, const struct life_input *input, unsigned count)
{
	uint64_t end = 0;
	for (const struct life_input *at = input; at < input + count; at++) {
		if (at->index < INDEX_PENDING && at->index >= end && at->epoch == b->epoch
		    && !strcmp(at->author, b->member))
			end = at->index + 1;
	}
	return end;
}

void batch_depend_on(struct batch *b, const char *device, const struct view *v)
{
	json_object_set_new(b->queue->dependencies, device,
			    json_integer((json_int_t)find_end(b, v->input, v->count)));
}

static int check_device(struct batch *b, const char *device, uint64_t end, struct fault *f)
{
	struct history h = { 0 };
	int rc = histories_read(b, device, false, f);
	if (rc == 0)
		event_set_fold(&b->queue->events, device, 0, &h);
	for (const struct life *l = h.lives.life; l < h.lives.life + h.lives.count; l++) {
		for (unsigned i = 0; rc == 0 && i < l->line_count && life_is_meant(l, device);
		     i++) {
			if (find_end(b, l->line[i].input, 1) > end)
				rc = fault_set(f, FAULT_BUSY, batch_overtaken, device);
		}
	}
	history_clear(&h);
	return rc;
}

int dependencies_check(struct batch *b, struct fault *f)
{
	json_t *all = b->queue->dependencies;
	int rc = 0;
	for (void *at = json_object_iter(all); rc == 0 && at; at = json_object_iter_next(all, at))
		rc = check_device(b, json_object_iter_key(at),
				  (uint64_t)json_integer_value(json_object_iter_value(at)), f);
	json_object_clear(all);
	return rc;
}
