/* Lets rules read the waiting events together with the recorded ones. */
#include <assert.h>
#include <string.h>

#include "cli/core/recording/internal.h"

/* A packed event begins with the tag and the size of its id. */
int waiting_derive_ids(struct batch *b, struct fault *f)
{
	struct batch_queue *q = b->queue;
	const unsigned first = q->identified;
	if (made_ids_ask(&b->client, q->made + first, b->count - first, q->id + first, f) < 0)
		return -1;
	for (unsigned i = first; i < b->count; i++) {
		uint8_t *event = q->bytes.data + batch_offset(b, i);
		assert(event[0] == (1 << 3 | 2) && event[1] == EVENT_ID_SIZE);
		memcpy(event + 2, q->id[i], EVENT_ID_SIZE);
	}
	q->identified = b->count;
	return 0;
}

int waiting_index(struct batch *b, unsigned count, struct fault *f)
{
	struct batch_queue *q = b->queue;
	for (unsigned i = q->events.unsent_count - q->first_unsent; i < count; i++) {
		if (event_set_add_unsent(&q->events, batch_event(b, i), b->member, f) < 0)
			return -1;
	}
	return 0;
}

void waiting_unindex(struct batch *b)
{
	event_set_drop_unsent(&b->queue->events, b->queue->first_unsent);
}

void waiting_settle(struct batch *b)
{
	if (!b->options.is_dry_run)
		event_set_clear(&b->queue->events);
	b->queue->first_unsent = b->queue->events.unsent_count;
}

int waiting_look_up(struct batch *b, const char *device, struct history *h, struct fault *f)
{
	struct event_set *set = &b->queue->events;
	history_clear(h);
	if (waiting_derive_ids(b, f) < 0 || waiting_index(b, b->count, f) < 0
	    || event_set_look_up(set, &b->client, (char *const *)&device, 1, true, f) < 0
	    || event_set_fold(set, device, EVENT_SET_ALL, h, f) < 0)
		return -1;
	lives_prefer(&h->lives, b->member);
	return 0;
}

int batch_extend_view(struct batch *b, const char *device, struct view *v, struct fault *f)
{
	struct event_set *set = &b->queue->events;
	struct history all = { 0 };
	if (!v->bundle.message || (!b->count && !set->unsent_count))
		return 0;
	if (waiting_derive_ids(b, f) < 0 || waiting_index(b, b->count, f) < 0
	    || event_set_add_answer(set, device, v, f) < 0
	    || event_set_look_up(set, &b->client, (char *const *)&device, 1, true, f) < 0)
		return -1;
	if (event_set_collect(set, device, EVENT_SET_ALL, &all, f) == 0)
		return view_extend(v, &all, f);
	history_clear(&all);
	return -1;
}

const struct placement *batch_find_placement(const struct batch *b, const char *device)
{
	for (unsigned i = b->count; i-- > 0;) {
		const struct private_data *data = batch_private_data(b, i);
		if (data && !strcmp(data->placement.device, device))
			return &data->placement;
	}
	return NULL;
}
