/* Adds, finds, holds back and removes the events that wait in a batch. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/recording/internal.h"
#include "proto/wire/unpack.h"

#define BATCH_BYTES (CONTROL_BYTES_MAX / 2)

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
		const struct private_data *data = b->queue->event[i].context.private_data;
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

Trac__Event *event_copy_checked(const Trac__Event *e, struct fault *f)
{
	struct buffer bytes = { .max = SIZE_MAX / 2 };
	pack(e, &bytes);
	Trac__Event *copy = event_checked((struct span){ bytes.data, bytes.used }, clock_now_ms(),
					  f);
	buffer_clear(&bytes);
	return copy;
}

/* --- adding --- */

static const struct private_data *copy_private_data(const struct private_data *data)
{
	if (!data || !(*data->placement.device || data->notes.count || *data->household_commune))
		return nullptr;
	struct private_data *copy = memcpy(malloc(sizeof *data), data, sizeof *data);
	copy->notes = (struct fields){};
	fields_copy(&copy->notes, &data->notes, &(struct fault){});
	return copy;
}

static void clear_event(struct queued_event *one)
{
	struct private_data *data = (struct private_data *)one->context.private_data;
	if (data)
		fields_clear(&data->notes);
	if (one->context.action)
		one->context.action->destroy(one->context.action);
	unpack_free(one->event);
	free(data);
	free(one->found);
}

static void append(struct batch *b, struct queued_event one)
{
	struct batch_queue *q = b->queue;
	const struct private_data *data = one.context.private_data;
	q->size += trac__event__get_packed_size(one.event)
		   + (data ? sizeof *data + (size_t)data->notes.count * NOTE_TEXT_MAX : 0);
	q->made[b->count] = one.context.made ? *one.context.made : (struct made_id){};
	one.context.made = nullptr;
	memcpy(q->id[b->count], one.event->id.data, EVENT_ID_SIZE);
	q->event[b->count++] = one;
}

int batch_add_event(struct batch *b, Trac__Event *e, struct event_context c, struct fault *f)
{
	c.private_data = copy_private_data(c.private_data);
	e->has_keeps_totals = e->keeps_totals = b->options.keeps_totals;
	struct queued_event one = { e, kind_by_tag(e->body_case), .context = c };
	if ((b->count == BATCH_EVENTS || b->queue->size >= BATCH_BYTES) && batch_send(b, f) < 0) {
		clear_event(&one);
		return -1;
	}
	append(b, one);
	return 0;
}

bool batch_has_room(const struct batch *b, unsigned events)
{
	return b->count + events <= BATCH_EVENTS && b->queue->size < BATCH_BYTES / 2;
}

int batch_reserve(struct batch *b, unsigned events, struct fault *f)
{
	return b->count < BATCH_ROWS && batch_has_room(b, events) ? 0 : batch_send(b, f);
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

/* Returns true if an event is recorded only together with the one of that line before it. */
static bool continues(const struct queued_event *one, unsigned line)
{
	return one->context.continues || (line && one->context.line == line);
}

static bool is_tied(const struct batch *b, unsigned position)
{
	const struct queued_event *one = &b->queue->event[position];
	return position && position < b->count && continues(one, one[-1].context.line);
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

/* Unless the listener lets the others go on, the refusal ends the batch at that position. */
static void report_refusal(struct batch *b, unsigned position, unsigned line, struct fault why)
{
	struct batch_queue *q = b->queue;
	why.about.line = line;
	const bool goes_on = b->listener.refused && b->client.fd >= 0
			     && b->listener.refused(b->listener.ctx, &why);
	if (!goes_on && (!q->refusal.code || position < q->refused_at)) {
		q->refusal = why;
		q->refused_at = position;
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
	report_refusal(b, first, q->event[at].context.line, *why);
	if (!b->listener.refused)
		return;
	if (b->options.keeps_order)
		backlog_hold_event(b, &q->event[at]);
	for (unsigned i = first; i < end; i++) {
		q->event[i].is_refused = true;
		event_set_hide(&q->events, batch_id(b, i), q->first_unsent + i);
	}
	for (unsigned i = first; i < end; i++)
		refuse_dependants(b, i, why);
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
	if (!count)
		q->size = 0;
}

/* --- holding back --- */

static struct queued_event *next_held(const struct buffer *held)
{
	return held->used ? (struct queued_event *)(held->data + held->used) - 1 : nullptr;
}

static struct queued_event take_held(struct buffer *held)
{
	const struct queued_event one = *next_held(held);
	held->used -= sizeof one;
	return one;
}

static void drop_held(struct buffer *held, size_t count)
{
	for (; count && held->used; count--) {
		struct queued_event one = take_held(held);
		clear_event(&one);
	}
}

void held_clear(struct buffer *held)
{
	drop_held(held, SIZE_MAX);
	buffer_clear(held);
}

void batch_hold(struct batch *b, struct buffer *held)
{
	held->max = SIZE_MAX / 2;
	while (b->count) {
		struct queued_event *one = &b->queue->event[--b->count];
		free(one->found);
		one->found = nullptr;
		write_bytes(held, one, sizeof *one);
	}
	batch_truncate(b, 0);
}

void batch_release(struct batch *b, struct buffer *held)
{
	const struct batch_queue *q = b->queue;
	const struct queued_event *next;
	struct fault why;
	for (unsigned line = 0; (next = next_held(held)) && !q->refusal.code;) {
		const struct repeatable *action = next->context.action;
		if (b->count >= q->window && !continues(next, line))
			break;
		line = next->context.line;
		if (!action) {
			append(b, take_held(held));
			continue;
		}
		if (action->add(b, action, &why) < 0)
			report_refusal(b, b->count, line, why);
		drop_held(held, action->events);
	}
}
