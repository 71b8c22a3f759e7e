/* Refuses a correction that was planned from an outdated history, before its batch was opened. */
#include <string.h>

#include "cli/core/recording/internal.h"

static int refuse_overtaken(const char *device, struct fault *f)
{
	fault_set(f, FAULT_BUSY,
		  "nothing was changed, because somebody else has just recorded an event of %s. "
		  "Check the device, and try again",
		  device);
	return fault_add_cause(f, CAUSE_OVERTAKEN);
}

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
				rc = refuse_overtaken(device, f);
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
	return rc;
}
