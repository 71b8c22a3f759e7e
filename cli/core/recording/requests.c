/* One request for equipment is met by one device. */
#include <stdio.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/lang.h"
#include "cli/core/recording/internal.h"
#include "proto/event/check.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/wire/unpack.h"
#include "store/private/requests.h"

/* Returns the request that an event meets, or NULL. */
static const char *met_request(const Trac__Event *e)
{
	if (!e || e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
		return NULL;
	const Trac__MadeAvailable *body = e->made_available;
	const bool is_further = body->to_owner || body->exchange;
	return is_further || body->recipient_type == TRAC__RECIPIENT_TYPE__INTERMEDIARY
		       ? NULL
		       : body->need;
}

static bool names_device(const Trac__Event *e, const char *device)
{
	struct ident id;
	for (size_t i = 0; device && i < e->n_device; i++) {
		ident_normalise(e->device[i], &id);
		if (ident_is(&id, device))
			return true;
	}
	return false;
}

bool event_is_delivery_error(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_RETURNED
	       && e->returned->reason == TRAC__RETURN_REASON__DELIVERY_ERROR;
}

/* Returns true if an earlier hand-over is of another device, and counts after this batch. */
static bool is_rival(const struct batch *b, const Trac__Event *e, const uint8_t id[EVENT_ID_SIZE],
		     const char *device)
{
	for (unsigned i = 0; i < b->count; i++) {
		const Trac__Event *other = b->queue->event[i].opened;
		if (other && event_is_delivery_error(other) && names_device(other, device))
			return false;
	}
	return !names_device(e, device) && !batch_corrects(b, id);
}

static bool is_met(const struct batch *b, unsigned position, const char *need)
{
	const struct batch_queue *q = b->queue;
	const Trac__Event *e = q->event[position].opened;
	char code[REQUEST_CODE_SIZE];
	struct fault ignored; /* tracd reports an unreadable database. */
	struct request r;
	for (unsigned i = 0; i < position; i++) {
		const char *earlier = met_request(q->event[i].opened);
		if (earlier && !strcmp(earlier, need)
		    && is_rival(b, e, q->id[i], event_device(q->event[i].opened)))
			return true;
	}
	request_code(need, code);
	return q->private_db && requests_get(q->private_db, code, &r, &ignored) > 0
	       && r.last.state == REQUEST_MET && is_rival(b, e, r.last.event, r.device);
}

static bool names_request(const struct queued_event *one, unsigned tag, const char *code)
{
	return one->kind && one->kind->tag == tag && !strcmp(one->request, code);
}

/* Does for a waiting event what tracd will do when it records that event. */
static void add_step(const struct batch *b, unsigned position, const char *code, struct request *r)
{
	struct fault ignored; /* The event was checked when it was added. */
	struct request_step step;
	Trac__Event *e = event_open(batch_event(b, position), &ignored);
	const bool has_step = e && request_read_step(e, &step);
	unpack_free(e);
	if (has_step && !*r->code && step.device_type)
		snprintf(r->code, sizeof r->code, "%s", code);
	if (has_step && *r->code)
		request_apply_step(r, &step);
}

int batch_find_request(struct batch *b, const char *need, struct request *out, struct fault *f)
{
	char code[REQUEST_CODE_SIZE];
	struct private_db *db = private_open(b->client.home, PRIVATE_READ, f);
	request_code(need, code);
	const int found = db ? requests_get(db, code, out, f) : -1;
	private_close(db);
	if (found < 0 || waiting_derive_ids(b, f) < 0)
		return -1;
	if (!found)
		*out = (struct request){ 0 };
	for (unsigned i = 0; i < b->count; i++) {
		if (!strcmp(b->queue->event[i].request, code))
			add_step(b, i, code, out);
	}
	return *out->code != '\0';
}

static bool is_unknown(const struct batch *b, unsigned position, const char *need)
{
	char code[REQUEST_CODE_SIZE];
	struct fault ignored; /* tracd reports an unreadable database. */
	struct request r;
	request_code(need, code);
	struct private_db *db = b->queue->private_db;
	if (!db || requests_get(db, code, &r, &ignored) != 0
	    || requests_are_checked(db, home_is_standalone(b->client.home), &ignored) <= 0)
		return false;
	const struct queued_event *one = b->queue->event;
	while (position > 0
	       && !names_request(&one[position - 1], TRAC__EVENT__BODY_NEED_REQUESTED, code))
		position--;
	return position == 0;
}

void requests_find_warnings(struct batch *b)
{
	for (unsigned i = 0; i < b->count; i++) {
		struct queued_event *one = &b->queue->event[i];
		const char *need = met_request(one->opened);
		if (need && is_unknown(b, i, need))
			one->warnings.text[WARNING_UNKNOWN_REQUEST] =
				N_("this workshop has no such request, so none counts as met");
		else if (need && is_met(b, i, need))
			one->warnings.text[WARNING_REQUEST_MET] = N_(
				"another device has already met this request, which counts only once");
	}
}

/* Returns true if the device has that event, its original, or a copy that an edit has made. */
static bool has_version(const struct life *l, const uint8_t event[EVENT_ID_SIZE])
{
	for (unsigned i = 0; i < l->line_count; i++) {
		const ProtobufCBinaryData *id = &l->line[i].input->event->id;
		if (id->len == EVENT_ID_SIZE
		    && (!memcmp(id->data, event, EVENT_ID_SIZE) || event_id_is_copy(id->data, event)
			|| event_id_is_copy(event, id->data)))
			return true;
	}
	return false;
}

static bool is_delivered(const struct history *h, const uint8_t id[EVENT_ID_SIZE])
{
	const struct life_line *line = known_event(&h->lives, id);
	for (const struct life *l = h->lives.life; l < h->lives.life + h->lives.count; l++) {
		for (unsigned i = 0; i < l->hand_over_count; i++) {
			if (&l->line[l->hand_over[i].line] == line)
				return l->hand_over[i].status != HAND_OVER_ERROR;
		}
	}
	return false;
}

static int refuse_if_met(const struct batch *b, const struct life *l,
			 const uint8_t hand_over[EVENT_ID_SIZE], struct fault *f)
{
	struct private_db *db = b->queue->private_db;
	struct request r;
	if (!db || requests_of_event(db, hand_over, &r, f) <= 0 || r.last.state != REQUEST_MET
	    || has_version(l, r.last.event) || batch_corrects(b, r.last.event))
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "nothing was changed, because the device %s has met the same request "
			 "since. Record a new hand-over instead",
			 quote_text(r.device).text);
}

int requests_check_restored(const struct batch *b, const struct history *before,
			    const struct history *after, struct fault *f)
{
	const struct lives *all = &after->lives;
	for (const struct life *l = all->life; l < all->life + all->count; l++) {
		for (const struct hand_over *h = l->hand_over;
		     h < l->hand_over + l->hand_over_count; h++) {
			const ProtobufCBinaryData id = l->line[h->line].input->event->id;
			if (id.len == EVENT_ID_SIZE && h->status != HAND_OVER_ERROR
			    && !is_delivered(before, id.data)
			    && refuse_if_met(b, l, id.data, f) < 0)
				return -1;
		}
	}
	return 0;
}
