/* Gives access to the events that wait in a batch, and removes those that are refused. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/recording/internal.h"
#include "proto/wire/unpack.h"

const Trac__Event *batch_event(const struct batch *b, unsigned position)
{
	return b->queue->event[position].event;
}

const uint8_t *batch_id(const struct batch *b, unsigned position)
{
	return b->queue->id[position];
}

const struct made_id *batch_made_id(const struct batch *b, unsigned position)
{
	return &b->queue->made[position];
}

struct finding *batch_finding(const struct batch *b, unsigned position)
{
	struct queued_event *one = &b->queue->event[position];
	if (!one->found)
		one->found = calloc(1, sizeof *one->found);
	return one->found;
}

const struct placement *batch_find_placement(const struct batch *b, const char *device)
{
	for (unsigned i = b->count; i-- > 0;) {
		const struct private_data *data = b->queue->event[i].annex.private_data;
		if (data && !strcmp(data->placement.device, device))
			return &data->placement;
	}
	return NULL;
}

Trac__Event *event_copy(const Trac__Event *e, struct fault *f)
{
	struct buffer bytes = { .max = SIZE_MAX / 2 };
	pack(e, &bytes);
	Trac__Event *copy = event_open((struct span){ bytes.data, bytes.used }, f);
	buffer_clear(&bytes);
	return copy;
}

/* --- finding --- */

static bool is_id(ProtobufCBinaryData bytes, const uint8_t id[EVENT_ID_SIZE])
{
	return bytes.len == EVENT_ID_SIZE && !memcmp(bytes.data, id, EVENT_ID_SIZE);
}

unsigned batch_find(const struct batch *b, const uint8_t id[EVENT_ID_SIZE])
{
	unsigned at = 0;
	while (at < b->count
	       && (b->queue->event[at].is_refused
		   || memcmp(batch_id(b, at), id, EVENT_ID_SIZE) != 0))
		at++;
	return at;
}

Trac__Corrected *batch_correction(const struct batch *b, unsigned position)
{
	const struct queued_event *one = &b->queue->event[position];
	const bool is_correction = one->event->body_case == TRAC__EVENT__BODY_CORRECTED;
	return is_correction && !one->is_refused ? one->event->corrected : NULL;
}

const Trac__Corrected *batch_find_replacing(const struct batch *b, const Trac__Event *e)
{
	for (unsigned i = 0; i < b->count; i++) {
		const Trac__Corrected *c = batch_correction(b, i);
		if (c && is_id(c->replacement, e->id.data))
			return c;
	}
	return NULL;
}

static bool has_correction(const struct batch *b, const uint8_t id[EVENT_ID_SIZE], bool may_replace)
{
	for (unsigned i = 0; i < b->count; i++) {
		const Trac__Corrected *c = batch_correction(b, i);
		if (c && is_id(c->target, id) && (may_replace || !c->has_replacement))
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

/* --- removing --- */

/* Returns true if an event is recorded only together with the one before it. */
static bool is_tied(const struct batch *b, unsigned position)
{
	const struct queued_event *one = &b->queue->event[position];
	return position && position < b->count
	       && (one->annex.continues || (one->line && one->line == one[-1].line));
}

unsigned batch_action_end(const struct batch *b, unsigned position)
{
	unsigned end = position + 1;
	while (is_tied(b, end))
		end++;
	return end;
}

/* A correction and its replacement go together, or both versions would count, or neither. */
static void refuse_dependants(struct batch *b, unsigned position, const struct fault *why)
{
	const Trac__Event *e = batch_event(b, position);
	if (e->body_case == TRAC__EVENT__BODY_CORRECTED && e->corrected->has_replacement)
		batch_refuse(b, batch_find(b, e->corrected->replacement.data), why);
	for (unsigned i = position + 1; i < b->count; i++) {
		const Trac__Corrected *c = batch_correction(b, i);
		if (c && (is_id(c->replacement, e->id.data) || is_id(c->target, e->id.data)))
			batch_refuse(b, i, why);
	}
}

void batch_refuse(struct batch *b, unsigned at, const struct fault *why)
{
	struct batch_queue *q = b->queue;
	const unsigned end = batch_action_end(b, at);
	unsigned first = at;
	if (at == b->count || q->event[at].is_refused)
		return;
	while (is_tied(b, first))
		first--;
	const bool goes_on = b->listener.refused
			     && b->listener.refused(b->listener.ctx, q->event[at].line, why);
	if (!goes_on && (!q->refusal.code || first < q->refused_at)) {
		q->refusal = *why;
		q->refused_at = first;
	}
	if (!b->listener.refused)
		return;
	for (unsigned i = first; i < end; i++) {
		q->event[i].is_refused = true;
		event_set_hide(&q->events, batch_id(b, i), q->first_unsent + i);
	}
	for (unsigned i = first; i < end; i++)
		refuse_dependants(b, i, why);
}

static void clear_event(struct queued_event *one)
{
	unpack_free(one->event);
	free((void *)one->annex.private_data);
	free(one->found);
}

void batch_compact(struct batch *b, unsigned sent)
{
	struct batch_queue *q = b->queue;
	unsigned kept = 0;
	for (unsigned i = 0; i < b->count; i++) {
		if (i < sent || q->event[i].is_refused) {
			clear_event(&q->event[i]);
			continue;
		}
		q->event[kept] = q->event[i];
		memmove(q->id[kept++], q->id[i], EVENT_ID_SIZE);
	}
	if (kept == b->count)
		return;
	/* A dry run keeps the events that tracd has accepted. */
	q->first_unsent += b->options.is_dry_run ? sent : 0;
	b->count = q->identified = q->looked_up = kept;
	histories_drop_waiting(b);
}

void batch_truncate(struct batch *b, unsigned count)
{
	struct batch_queue *q = b->queue;
	if (!q)
		return;
	while (b->count > count)
		clear_event(&q->event[--b->count]);
	q->identified = q->identified < count ? q->identified : count;
	q->looked_up = q->looked_up < count ? q->looked_up : count;
	if (q->first_unsent + count < q->events.unsent_count)
		histories_drop_waiting(b);
	if (count)
		return;
	q->size = 0;
	names_discard(b, 0);
}
