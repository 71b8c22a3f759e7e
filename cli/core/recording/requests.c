/* One request for equipment is met by one device, and a device is promised to one household. */
#include <stdio.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/lang.h"
#include "cli/core/recording/internal.h"
#include "proto/event/check.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/redaction/name.h"
#include "proto/redaction/recipient.h"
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

bool event_cancels_hand_over(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_RETURNED
	       && hand_over_status_after(e->returned) == HAND_OVER_ERROR;
}

/* --- promises --- */

const struct life_input *request_find_promise(const struct life *l)
{
	const uint64_t kinds = EVENT_KIND(RESERVED) | EVENT_KIND(MADE_AVAILABLE)
			       | EVENT_KIND(TRANSFER_SENT);
	const struct life_line *last = l ? life_find_last(l, l->cycle_count - 1, kinds) : NULL;
	const Trac__Event *e = last ? last->input->event : NULL;
	if (!e || e->id.len != EVENT_ID_SIZE || e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT)
		return NULL;
	if (e->body_case == TRAC__EVENT__BODY_RESERVED)
		return e->reserved->cancelled || state_has_left(l->state) ? NULL : last->input;
	return l->state == STATE_DISTRIBUTED ? last->input : NULL;
}

bool request_has_device(const struct request *r)
{
	return r->last.state == REQUEST_RESERVED || r->last.state == REQUEST_WITH_PARTNER;
}

bool request_is_promised(const struct request *r, const struct life *l)
{
	const struct life_input *promise = request_find_promise(l);
	return request_has_device(r) && promise
	       && memcmp(promise->event->id.data, r->last.event, EVENT_ID_SIZE) == 0;
}

/* Does for an unsent event what tracd will do when it records that event. */
static void add_step(void *request, const Trac__Event *e)
{
	struct request *r = request;
	char code[REQUEST_CODE_SIZE];
	struct request_step step;
	const char *need = request_read_step(e, &step);
	if (!need)
		return;
	request_code(need, code);
	if (strcmp(code, r->code) != 0 || !(step.device_type || r->first.device_type))
		return;
	request_apply_step(r, &step);
	if (!memcmp(r->last.event, step.event, EVENT_ID_SIZE))
		snprintf(r->device, sizeof r->device, "%s", event_device(e) ? event_device(e) : "");
}

/* Reads a request as it is after the first `count` waiting events. Returns 1, 0 if there is none,
 * or -1. */
static int read_request(struct batch *b, const char *need, unsigned count, struct request *out,
			struct fault *f)
{
	char code[REQUEST_CODE_SIZE];
	request_code(need, code);
	const int found = b->queue->private_db ? requests_get(b->queue->private_db, code, out, f)
					       : 0;
	if (found <= 0)
		*out = (struct request){ 0 };
	memcpy(out->code, code, sizeof code);
	event_set_each_step(&b->queue->events, code, b->queue->first_unsent + count, add_step, out);
	return found < 0 ? -1 : found || out->first.device_type;
}

static int find_promised(struct batch *b, const struct life *l, unsigned count, struct request *out,
			 struct fault *f)
{
	const struct life_input *promise = request_find_promise(l);
	const char *need = NULL;
	struct request recorded;
	int rc = 0;
	if (promise && promise->index >= INDEX_PENDING)
		need = request_read_step(promise->event, &(struct request_step){ 0 });
	else if (promise && b->queue->private_db)
		rc = requests_of_event(b->queue->private_db, promise->event->id.data, &recorded, f);
	if (rc > 0 || need)
		rc = read_request(b, need ? need : recorded.code, count, out, f);
	if (rc > 0 && request_is_promised(out, l))
		return 1;
	*out = (struct request){ 0 };
	return rc < 0 ? -1 : 0;
}

int batch_find_request(struct batch *b, const struct life *l, struct request *out, struct fault *f)
{
	return find_promised(b, l, b->count, out, f);
}

int batch_read_request(struct batch *b, const char *need, struct request *out, struct fault *f)
{
	return read_request(b, need, b->count, out, f);
}

/* --- the rules --- */

static bool is_for_other(const Trac__Event *e, const char *promised)
{
	const char *person = event_goes_to_intermediary(e) ? NULL : recipient_name(e);
	return person && *promised && !name_is_similar(promised, person);
}

/* Writes the name that a reservation without a request has. */
static void read_reserved_name(const struct batch *b, const struct life_input *promise,
			       char out[TEXT_MAX + 1])
{
	const unsigned at = batch_find(b, promise->event->id.data);
	const struct private_data *data = at < b->count ? b->queue->event[at].context.private_data
							: NULL;
	struct placement placed = data ? data->placement : (struct placement){ 0 };
	struct fault ignored; /* tracd reports an unreadable database. */
	if (!data && b->queue->private_db)
		placements_of_event(b->queue->private_db, promise->event->id.data, &placed,
				    &ignored);
	snprintf(out, TEXT_MAX + 1, "%s", placed.reserved_for);
}

/* Returns 1 if the device is promised to somebody else, 0 if not, or -1. `code` is that of the
 * event's request, or "". A hand-over that names nobody keeps the promise. One that names
 * another person loses its request, because it does not meet it. */
static int breaks_promise(struct batch *b, unsigned position, const struct life *before,
			  const char *code, struct fault *f)
{
	Trac__Event *e = b->queue->event[position].event;
	const struct life_input *promise = request_find_promise(before);
	struct request r;
	const int has_request = find_promised(b, before, position, &r, f);
	if (has_request < 0 || !promise
	    || (!has_request && promise->event->body_case != TRAC__EVENT__BODY_RESERVED))
		return has_request;
	if (e->body_case == TRAC__EVENT__BODY_RESERVED)
		return strcmp(code, r.code) != 0;
	if (!has_request)
		read_reserved_name(b, promise, r.text[REQUEST_PERSON]);
	if (has_request && *code && strcmp(code, r.code) != 0)
		return 1;
	if (!is_for_other(e, r.text[REQUEST_PERSON]))
		return 0;
	if (has_request)
		e->made_available->need = NULL;
	return 1;
}

/* Returns 1 if the device of a request is another one, and is still promised, 0 if not, or -1. */
static int is_taken(struct batch *b, unsigned position, const struct life *before,
		    struct request *r, struct fault *f)
{
	char *device = r->device;
	struct history h = { 0 };
	if (!request_has_device(r) || (before && life_is_meant(before, device)))
		return 0;
	struct event_set *set = &b->queue->events;
	int rc = event_set_look_up(set, &b->client, &device, 1, false, f);
	if (rc == 0)
		event_set_fold(set, device, b->queue->first_unsent + position, &h);
	if (rc == 0)
		rc = request_is_promised(r, life_meant(&h.lives, device));
	history_clear(&h);
	return rc;
}

/* Returns true if another device has met the request, and that still counts after this batch. */
static bool is_met(const struct batch *b, const struct life *before, const struct request *r)
{
	if (r->last.state != REQUEST_MET || (before && life_is_meant(before, r->device)))
		return false;
	for (unsigned i = 0; i < b->count; i++) {
		if (event_cancels_hand_over(batch_event(b, i))
		    && names_device(batch_event(b, i), r->device))
			return false;
	}
	return !batch_corrects(b, r->last.event);
}

static int check_request(struct batch *b, unsigned position, const struct life *before,
			 const char *need, struct fault *f)
{
	const Trac__Event *e = batch_event(b, position);
	const bool is_reservation = e->body_case == TRAC__EVENT__BODY_RESERVED;
	const char **text = batch_finding(b, position)->warnings.text;
	struct private_db *db = b->queue->private_db;
	struct request r;
	int rc = read_request(b, need, position, &r, f);
	if (rc == 0 && met_request(e) && db
	    && requests_are_checked(db, home_is_standalone(b->client.home), f) > 0)
		text[WARNING_UNKNOWN_REQUEST] =
			N_("this workshop has no such request, so none counts as met");
	if (rc <= 0)
		return rc;
	if (is_reservation && r.last.state >= REQUEST_MET)
		text[WARNING_REQUEST_MET] = N_("this request is closed");
	else if (is_met(b, before, &r))
		text[WARNING_REQUEST_MET] =
			N_("another device has already met this request, which counts only once");
	if (!is_reservation && batch_find_replacing(b, e)
	    && is_for_other(e, r.text[REQUEST_PERSON]))
		text[WARNING_RESERVED] = N_("this request is that of another person");
	rc = is_taken(b, position, before, &r, f);
	if (rc > 0)
		text[WARNING_REQUEST_TAKEN] = N_("another device is promised for this request");
	return rc < 0 ? -1 : 0;
}

static bool makes_or_keeps_promise(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_RESERVED)
		return !e->reserved->cancelled;
	return e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE && !e->made_available->to_owner
	       && !e->made_available->exchange;
}

int requests_judge(struct batch *b, unsigned position, const struct life *before, struct fault *f)
{
	const Trac__Event *e = batch_event(b, position);
	char code[REQUEST_CODE_SIZE] = "";
	if (!makes_or_keeps_promise(e))
		return 0;
	const char *need = request_read_step(e, &(struct request_step){ 0 });
	const Trac__Corrected *c = batch_find_replacing(b, e);
	struct request earlier;
	if (need)
		request_code(need, code);
	/* A correction that keeps the request of its original changes no promise. */
	if (c
	    && (!need
		|| (b->queue->private_db
		    && requests_of_event(b->queue->private_db, c->target.data, &earlier, f) > 0
		    && !strcmp(earlier.code, code))))
		return 0;
	const int is_broken = c ? 0 : breaks_promise(b, position, before, code, f);
	if (is_broken > 0)
		batch_finding(b, position)->warnings.text[WARNING_RESERVED] =
			N_("reserved for somebody else");
	return is_broken < 0 ? -1 : need ? check_request(b, position, before, need, f) : 0;
}

/* --- corrections --- */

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
	if (!db || requests_of_event(db, hand_over, &r, f) <= 0)
		return 0;
	event_set_each_step(&b->queue->events, r.code, 0, add_step, &r);
	if (r.last.state != REQUEST_MET || has_version(l, r.last.event)
	    || batch_corrects(b, r.last.event))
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
