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

void batch_truncate(struct batch *b, unsigned count)
{
	b->count = count;
	if (count)
		b->queue->bytes.used = batch_offset(b, count);
	else if (b->queue)
		buffer_reset(&b->queue->bytes);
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
