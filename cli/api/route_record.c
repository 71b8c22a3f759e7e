/*
 * POST /events: records events as trac record - does, but reads no file of the node.
 *
 * All events are validated before the first one is recorded. What only tracd can detect, such as a
 * reused id, ends the request at that event, and the response lists those before it.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/actions/batch.h"
#include "cli/actions/beneficiary.h"
#include "cli/actions/given_id.h"
#include "cli/actions/hand_back.h"
#include "cli/actions/household.h"
#include "cli/actions/refs.h"
#include "cli/api/objects.h"
#include "cli/api/route.h"
#include "cli/output/clock.h"
#include "cli/output/json.h"
#include "cli/output/lines.h"
#include "proto/event/id.h"

#define BODY_MAX (8 * 1024 * 1024)
#define EVENTS_MAX 10000
/* Invalid events that one response lists. */
#define ERRORS_MAX 100

struct recording {
	struct api_call *call;
	struct batch batch;
	unsigned count;
	struct fields event[EVENTS_MAX];
	json_t *errors, *acknowledged, *beneficiaries;
};

/* Returns the field of the request that an error is about, or NULL. */
static const char *find_field(const struct fields *event, const struct fault *why,
			      char room[FIELD_NAME_SIZE])
{
	const char *name = fields_value(event, "kind");
	const struct kind *k = name ? kind_by_name(name) : NULL;
	if (fault_is(why, draft_unknown_field) || fault_is(why, draft_mistyped_field))
		return fault_argument(why, 2, room, FIELD_NAME_SIZE) ? room : NULL;
	if (!fault_field(why, room, FIELD_NAME_SIZE))
		return event->count && !k ? "kind" : NULL;
	/* The checks of a finished event write received.origin for origin. */
	const size_t size = k ? strlen(k->name) : 0;
	return k && !strncmp(room, k->name, size) && room[size] == '.' ? room + size + 1 : room;
}

static void add_error(struct recording *r, unsigned index, const struct fault *why)
{
	char room[FIELD_NAME_SIZE];
	const char *field = index < r->count ? find_field(&r->event[index], why, room) : NULL;
	json_t *error = json_pack("{s:i, s:o}", "index", (int)index, "detail",
				  json_path(why->text));
	if (field)
		json_object_set_new(error, "field", json_path(field));
	json_array_append_new(r->errors, error);
}

/* The first error is also at the top of the problem. */
static int reject_events(struct recording *r, int status)
{
	api_reject(r->call, status, NULL, "An event is invalid.");
	json_object_update(r->call->problem, json_array_get(r->errors, 0));
	json_object_set(r->call->problem, "errors", r->errors);
	return -1;
}

/* Whether the event is at fault, rather than the node. */
static bool is_invalid(const struct fault *f)
{
	return f->code == FAULT_INPUT || f->code == FAULT_USAGE || f->code == FAULT_ABSENT
	       || f->code == FAULT_LIMIT;
}

/* --- validating --- */

static int check_event(struct recording *r, const struct fields *event, struct fault *f)
{
	struct defaults d = { .commune = r->batch.commune, .now_ms = clock_now_ms() };
	struct fields copy = { 0 };
	struct buffer bytes;
	uint8_t id[EVENT_ID_SIZE];
	int rc = 0;
	/* It is completed from the device's history, which earlier events of the request change. */
	if (hand_back_is_incomplete(event))
		return 0;
	for (unsigned i = 0; rc == 0 && i < event->count; i++)
		rc = fields_add(&copy, event->at[i].name, event->at[i].value, f);
	fields_drop(&copy, "beneficiary");
	buffer_init(&bytes, ENTRY_SIZE_MAX + 1024);
	if (rc < 0 || given_id_resolve(NULL, &copy, &d, f) < 0
	    || refs_fields(&r->batch.client, r->batch.member, &copy, f) < 0
	    || fields_event(&copy, &d, &bytes, id, f) < 0)
		rc = -1;
	buffer_clear(&bytes);
	fields_clear(&copy);
	return rc;
}

static int read_events(struct recording *r, struct fault *f)
{
	struct objects objects;
	struct span text;
	int got = 0;
	objects_begin(&objects, r->call->body);
	while (json_array_size(r->errors) < ERRORS_MAX
	       && (got = objects_next(&objects, &text)) > 0) {
		if (r->count == EVENTS_MAX || text.size > LINE_MAX_BYTES)
			return api_reject(r->call, 413, NULL,
					  "A request may have %d events of at most %d bytes each.",
					  EVENTS_MAX, LINE_MAX_BYTES);
		struct fields *event = &r->event[r->count++];
		if (fields_from_json(event, (const char *)text.data, text.size, f) == 0
		    && check_event(r, event, f) == 0)
			continue;
		if (!is_invalid(f))
			return -1;
		add_error(r, r->count - 1, f);
	}
	if (got < 0 || r->call->body.size == 0) {
		api_reject(r->call, 400, NULL,
			   "The body must be a JSON array of objects, or one object on each line.");
		json_object_set_new(r->call->problem, "index", json_integer(r->count));
		return -1;
	}
	return json_array_size(r->errors) ? reject_events(r, 422) : 0;
}

/* --- recording --- */

static void acknowledge(void *ctx, const uint8_t id[EVENT_ID_SIZE], uint64_t index, bool is_new)
{
	struct recording *r = ctx;
	char reference[REFERENCE_MAX];
	member_reference(r->batch.member, r->batch.epoch, index, reference);
	json_array_append_new(r->acknowledged,
			      json_pack("{s:s, s:o, s:b}", "reference", reference, "id",
					json_hex((struct span){ id, EVENT_ID_SIZE }), "new",
					(int)is_new));
}

/* A new beneficiary's token is returned if its event is recorded or may be, and else deleted. */
static int settle_beneficiary(struct recording *r, const struct beneficiary *b, int rc,
			      struct fault *f)
{
	if (rc == 0)
		rc = batch_send(&r->batch, f);
	const json_t *last = json_array_get(r->acknowledged, json_array_size(r->acknowledged) - 1);
	if (rc == 0 ? json_is_true(json_object_get(last, "new")) : r->batch.unsure)
		json_array_append_new(r->beneficiaries, json_string(b->token));
	else
		beneficiary_undo(&r->batch.client, b);
	return rc;
}

static int add_event(struct recording *r, struct fields *event, struct fault *f)
{
	struct batch *b = &r->batch;
	struct defaults d = { .commune = b->commune, .now_ms = clock_now_ms() };
	struct beneficiary beneficiary;
	random_event_id(d.now_ms, d.id);
	household_id(event, d.id);
	if (given_id_resolve(b, event, &d, f) < 0
	    || refs_fields(&b->client, b->member, event, f) < 0
	    || beneficiary_fields(&b->client, event, d.id, &beneficiary, f) < 0)
		return -1;
	const int rc = batch_add(b, event, &d, 0, f);
	return beneficiary.is_new ? settle_beneficiary(r, &beneficiary, rc, f) : rc;
}

static int record_events(struct recording *r, struct fault *f)
{
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < r->count; i++)
		rc = add_event(r, &r->event[i], f);
	/* If this fails too, its event comes before the one that failed above. */
	if (batch_send(&r->batch, f) < 0)
		rc = -1;
	if (rc == 0)
		return 0;
	fault_unprefix(f, "event %u of %u");
	if (!is_invalid(f))
		return api_reject_fault(r->call, f);
	add_error(r, (unsigned)json_array_size(r->acknowledged), f);
	return reject_events(r, fault_is(f, event_id_reused) ? 409 : 422);
}

static int respond(struct recording *r, int rc, struct fault *f)
{
	const struct batch *b = &r->batch;
	const uint64_t repeated = b->known_before + b->repeated;
	json_t *result = json_pack("{s:I, s:I, s:O, s:O}", "recorded", (json_int_t)b->recorded,
				   "repeated", (json_int_t)repeated, "events", r->acknowledged,
				   "beneficiaries", r->beneficiaries);
	if (rc == 0)
		return api_respond_json(r->call, 200, result, f);
	if (!r->call->problem)
		api_reject_fault(r->call, f);
	json_object_update_new(r->call->problem, result);
	json_object_set_new(r->call->problem, "uncertain", json_boolean(b->unsure));
	return -1;
}

static int handle(struct api_call *call, struct fault *f)
{
	struct recording *r = calloc(1, sizeof *r);
	if (!r)
		return fault_set(f, FAULT_IO, "out of memory");
	r->call = call;
	r->errors = json_array();
	r->acknowledged = json_array();
	r->beneficiaries = json_array();
	int rc = batch_try(&r->batch, call->context->home, f);
	r->batch.tell = acknowledge;
	r->batch.ctx = r;
	r->batch.no_names = api_boolean(call, "no_names") ? 2 : 0;
	if (rc == 0)
		rc = read_events(r, f);
	if (rc == 0 && !api_boolean(call, "dry_run"))
		rc = record_events(r, f);
	rc = respond(r, rc, f);
	batch_close(&r->batch);
	for (unsigned i = 0; i < r->count; i++)
		fields_clear(&r->event[i]);
	json_decref(r->errors);
	json_decref(r->acknowledged);
	json_decref(r->beneficiaries);
	free(r);
	return rc;
}

static const struct api_parameter parameter[] = {
	{ "dry_run", API_BOOLEAN, .description = "true: validate the events, but record nothing." },
	{ "no_names", API_BOOLEAN,
	  .description = "true: no inventory number or product name contains the name of a "
			 "person, so other members may see them, as with trac record --no-names." },
	{ 0 },
};

const struct api_route api_route_record = {
	.method = "POST",
	.path = "/events",
	.scope = TOKEN_WRITE,
	.body_max = BODY_MAX,
	.parameter = parameter,
	.handle = handle,
};
