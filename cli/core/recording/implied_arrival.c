/* Work on a device that a shipment addresses to this workshop records its arrival. That arrival has
 * an estimated date, and an earlier one replaces it. */
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/recording/internal.h"
#include "proto/event/keys.h"
#include "proto/tree/tree.h"

/* The start of an id has its time. */
#define ID_TIME_SIZE 9

enum implied { IMPLIED_ARRIVAL = 1, IMPLIED_CORRECTION };

/* A batch that is judged again gets the same ids. */
static void derive_id(const Trac__Event *cause, enum implied what, uint8_t out[EVENT_ID_SIZE])
{
	struct hash h;
	memcpy(out, cause->id.data, EVENT_ID_SIZE);
	out[0] ^= what;
	hash_bytes(out, EVENT_ID_SIZE, &h);
	out[0] ^= what;
	memcpy(out + ID_TIME_SIZE, h.b, EVENT_ID_SIZE - ID_TIME_SIZE);
}

bool event_implies(const Trac__Event *work, const Trac__Event *arrival)
{
	uint8_t id[EVENT_ID_SIZE];
	if (!arrival->estimated || work->id.len != EVENT_ID_SIZE
	    || arrival->id.len != EVENT_ID_SIZE)
		return false;
	derive_id(work, IMPLIED_ARRIVAL, id);
	return !memcmp(id, arrival->id.data, EVENT_ID_SIZE);
}

/* The event is logged after its cause, but must precede it. */
static Trac__Event begin_event(const Trac__Event *cause, uint8_t id[EVENT_ID_SIZE])
{
	Trac__Event e = TRAC__EVENT__INIT;
	e.has_id = e.has_time_ms = e.has_recorded_ms = true;
	e.id = (ProtobufCBinaryData){ EVENT_ID_SIZE, id };
	e.time_ms = cause->time_ms;
	e.recorded_ms = cause->recorded_ms - 1;
	e.has_zone_minutes = cause->has_zone_minutes;
	e.zone_minutes = cause->zone_minutes;
	e.commune = cause->commune;
	e.n_device = cause->n_device;
	e.device = cause->device;
	return e;
}

static int add_once(struct batch *b, const Trac__Event *e, struct fault *f)
{
	if (batch_find(b, e->id.data) < b->count)
		return 0;
	Trac__Event *copy = event_copy_checked(e, f);
	return copy ? batch_add_event(b, copy, (struct event_context){ .is_implied = true }, f)
		    : -1;
}

static int add_arrival(struct batch *b, const struct queued_event *work, uint8_t id[EVENT_ID_SIZE],
		       struct fault *f)
{
	Trac__TransferReceived body = TRAC__TRANSFER_RECEIVED__INIT;
	derive_id(work->event, IMPLIED_ARRIVAL, id);
	Trac__Event e = begin_event(work->event, id);
	body.has_shipment = true;
	body.shipment = (ProtobufCBinaryData){ EVENT_ID_SIZE, work->found->shipment };
	e.has_estimated = e.estimated = true;
	e.body_case = TRAC__EVENT__BODY_TRANSFER_RECEIVED;
	e.transfer_received = &body;
	return add_once(b, &e, f);
}

static int replace_estimate(struct batch *b, const struct queued_event *cause,
			    uint8_t replacement[EVENT_ID_SIZE], struct fault *f)
{
	Trac__Corrected body = TRAC__CORRECTED__INIT;
	uint8_t id[EVENT_ID_SIZE];
	derive_id(cause->event, IMPLIED_CORRECTION, id);
	Trac__Event e = begin_event(cause->event, id);
	e.time_ms = e.recorded_ms = cause->event->recorded_ms;
	body.has_target = body.has_replacement = body.has_reason = true;
	body.target = (ProtobufCBinaryData){ EVENT_ID_SIZE, cause->found->estimate };
	body.replacement = (ProtobufCBinaryData){ EVENT_ID_SIZE, replacement };
	body.reason = TRAC__CORRECTION_REASON__INCORRECT_DATA;
	e.body_case = TRAC__EVENT__BODY_CORRECTED;
	e.corrected = &body;
	return add_once(b, &e, f);
}

static bool implies_arrival(const struct queued_event *one)
{
	return !one->is_refused && one->found && !one->found->is_retry
	       && one->found->warnings.text[WARNING_ARRIVAL_IMPLIED];
}

/* Returns true if another waiting event is, or implies, an earlier arrival of the same shipment. */
static bool has_earlier_cause(const struct batch *b, const struct queued_event *one)
{
	for (const struct queued_event *other = b->queue->event; other < b->queue->event + b->count;
	     other++) {
		const int64_t ms = other->event->time_ms, own_ms = one->event->time_ms;
		const bool is_arrival = !other->is_refused && other->found
					&& other->event->body_case
						   == TRAC__EVENT__BODY_TRANSFER_RECEIVED;
		if ((is_arrival
		     || (implies_arrival(other) && (ms < own_ms || (ms == own_ms && other < one))))
		    && !memcmp(other->found->shipment, one->found->shipment, EVENT_ID_SIZE))
			return true;
	}
	return false;
}

int implied_arrivals_add(struct batch *b, struct fault *f)
{
	const unsigned count = b->count;
	bool has_correction = false;
	/* In a full batch, the next work on the device records its arrival. */
	for (unsigned i = 0; i < count; i++) {
		const struct queued_event *one = &b->queue->event[i];
		uint8_t id[EVENT_ID_SIZE];
		if (!one->found || one->is_refused || one->found->is_retry)
			continue;
		if (!batch_has_room(b, 2) || (implies_arrival(one) && has_earlier_cause(b, one))) {
			one->found->warnings.text[WARNING_ARRIVAL_IMPLIED] = nullptr;
			continue;
		}
		memcpy(id, one->event->id.data, sizeof id);
		if ((implies_arrival(one) && add_arrival(b, one, id, f) < 0)
		    || (one->found->replaces_estimate && replace_estimate(b, one, id, f) < 0))
			return -1;
		has_correction |= one->found->replaces_estimate;
	}
	if (!has_correction)
		return 0;
	histories_drop_waiting(b);
	return corrections_judge(b, f);
}
