/* Gives access to the events that wait in a batch. */
#include <string.h>

#include "cli/core/recording/internal.h"

size_t batch_offset(const struct batch *b, unsigned position)
{
	return position ? b->queue->event[position - 1].end : 0;
}

struct span batch_event(const struct batch *b, unsigned position)
{
	const size_t start = batch_offset(b, position);
	return (struct span){ b->queue->bytes.data + start, b->queue->event[position].end - start };
}

const uint8_t *batch_id(const struct batch *b, unsigned position)
{
	return b->queue->id[position];
}

const struct made_id *batch_made_id(const struct batch *b, unsigned position)
{
	return &b->queue->made[position];
}

const struct private_data *batch_private_data(const struct batch *b, unsigned position)
{
	const unsigned number = b->queue->event[position].private_data;
	return number ? (const struct private_data *)b->queue->private_data.data + number - 1
		      : NULL;
}

unsigned batch_action_start(const struct batch *b, unsigned position)
{
	while (position && b->queue->event[position].continues)
		position--;
	return position;
}

void batch_truncate(struct batch *b, unsigned count)
{
	struct batch_queue *q = b->queue;
	b->count = count;
	if (!q)
		return;
	q->identified = q->identified < count ? q->identified : count;
	if (q->first_unsent + count < q->events.unsent_count)
		waiting_unindex(b);
	if (count) {
		q->bytes.used = batch_offset(b, count);
		return;
	}
	buffer_reset(&q->bytes);
	buffer_reset(&q->private_data);
	waiting_settle(b);
}

unsigned batch_find(const struct batch *b, const uint8_t id[EVENT_ID_SIZE])
{
	unsigned position = 0;
	while (position < b->count && memcmp(batch_id(b, position), id, EVENT_ID_SIZE) != 0)
		position++;
	return position;
}

Trac__Corrected *batch_correction(const struct batch *b, unsigned position)
{
	const Trac__Event *e = b->queue->event[position].opened;
	return e && e->body_case == TRAC__EVENT__BODY_CORRECTED ? e->corrected : NULL;
}

static bool has_correction(const struct batch *b, const uint8_t id[EVENT_ID_SIZE], bool may_replace)
{
	for (unsigned i = 0; i < b->count; i++) {
		const Trac__Corrected *c = batch_correction(b, i);
		if (c && !memcmp(c->target.data, id, EVENT_ID_SIZE)
		    && (may_replace || !c->has_replacement))
			return true;
	}
	return false;
}

bool batch_corrects(const struct batch *b, const uint8_t id[EVENT_ID_SIZE])
{
	return has_correction(b, id, true);
}

bool batch_withdraws(const struct batch *b, const uint8_t id[EVENT_ID_SIZE])
{
	return has_correction(b, id, false);
}
