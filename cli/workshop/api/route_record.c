/*
 * POST /events: records events as trac record - does, but reads no file of the node.
 *
 * All events are validated before the first one is recorded. What only tracd can detect, such as a
 * reused id, ends the request at that event, and the response lists those before it.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/activity/activity.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lines.h"
#include "cli/core/recording/recording.h"
#include "cli/workshop/api/objects.h"
#include "cli/workshop/api/route.h"
#include "proto/event/id.h"
#include "proto/input/input.h"

#define BODY_MAX (8 * 1024 * 1024)
#define EVENTS_MAX 10000
/* Invalid events that one response lists. */
#define ERRORS_MAX 100

struct submission {
	struct api_call *call;
	struct recording recording;
	unsigned count;
	struct fields event[EVENTS_MAX];
	uint64_t first[EVENTS_MAX]; /* An action may add several events. This many precede it. */
	json_t *errors;
	bool has_actions; /* Some events depend on the history, which earlier ones change. */
};

/* Returns the field of the request that an error is about, or NULL. */
static const char *find_field(const struct fields *event, const struct fault *why,
			      char room[FIELD_NAME_SIZE])
{
	const char *name = fields_value(event, statement_action_key(event));
	const struct action *action;
	const struct kind *k = name ? statement_find_kind(name, &action, &(struct fault){ 0 })
				    : NULL;
	if (fault_is(why, draft_unknown_field) || fault_is(why, draft_mistyped_field))
		return fault_argument(why, 2, room, FIELD_NAME_SIZE) ? room : NULL;
	if (!fault_field(why, room, FIELD_NAME_SIZE))
		return event->count && !k ? "kind" : NULL;
	/* The checks of a finished event write received.origin for origin. */
	const size_t size = k ? strlen(k->name) : 0;
	return k && !strncmp(room, k->name, size) && room[size] == '.' ? room + size + 1 : room;
}

static void add_error(struct submission *r, unsigned index, const struct fault *why)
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
static int reject_events(struct submission *r, int status)
{
	api_reject(r->call, status, NULL, "An event is invalid.");
	json_object_update(r->call->problem, json_array_get(r->errors, 0));
	json_object_set(r->call->problem, "errors", r->errors);
	return -1;
}

/* Whether the event is at fault, rather than the node. */
static bool is_invalid(const struct submission *r, struct fault *f)
{
	home_blame_settings(r->call->context->home, f);
	return f->code == FAULT_INPUT || f->code == FAULT_USAGE || f->code == FAULT_ABSENT
	       || f->code == FAULT_LIMIT;
}

/* --- validating --- */

static const char *find_device(const struct fields *event)
{
	const char *device = fields_device(event);
	return device ? device : fields_value(event, STATED_DEVICE);
}

/* An action that follows another event of its device is checked by the dry run. */
static int validate(struct submission *r, const struct fields *event, struct fault *f)
{
	struct batch *b = &r->recording.batch;
	const char *device = find_device(event);
	if (recording_is_complete(b->commune, event))
		return fields_value(event, "attachment") ? recording_validate(b, event, f) : 0;
	r->has_actions = true;
	if (action_record_fields(event, action_now().id, &(struct action_sink){ .batch = b }, f)
	    == 0)
		return 0;
	for (const struct fields *earlier = r->event; device && earlier < event; earlier++) {
		if (find_device(earlier) && !strcmp(find_device(earlier), device))
			return json_array_size(r->errors) ? -1 : 0;
	}
	return -1;
}

static int read_events(struct submission *r, struct fault *f)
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
		    && validate(r, event, f) == 0)
			continue;
		if (!is_invalid(r, f))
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

static int open_recording(struct submission *r, bool is_dry_run, struct fault *f)
{
	const struct recording_options options = { .no_names = api_boolean(r->call, "no_names"),
						   .is_dry_run = is_dry_run,
						   .is_strict = api_boolean(r->call, "strict"),
						   .events_max = EVENTS_MAX };
	return recording_open(&r->recording, r->call->context->home, &options, f);
}

static int record_events(struct submission *r, struct fault *f)
{
	struct batch *b = &r->recording.batch;
	uint8_t id[EVENT_ID_SIZE];
	int rc = 0;
	unsigned added = 0;
	for (; rc == 0 && added < r->count; added++) {
		random_event_id(clock_now_ms(), id);
		r->first[added] = b->result.acknowledged + b->count;
		rc = action_add_object(&r->recording, &r->event[added], id, 0, f);
	}
	/* If this fails too, its event comes before the one that failed above. */
	if (batch_send(b, f) < 0)
		rc = -1;
	if (rc == 0)
		return 0;
	fault_unprefix(f, "event %u of %u");
	if (!is_invalid(r, f))
		return api_reject_fault(r->call, f);
	while (added > 1 && r->first[added - 1] > b->result.acknowledged)
		added--;
	add_error(r, added - 1, f);
	return reject_events(r, fault_is(f, event_id_reused) ? 409 : 422);
}

static int reopen(struct submission *r, bool is_dry_run, struct fault *f)
{
	recording_close(&r->recording);
	return open_recording(r, is_dry_run, f);
}

/* A strict request, and one with actions, is tried first, so that a refusal records nothing. */
static int process(struct submission *r, struct fault *f)
{
	const bool is_dry_run = api_boolean(r->call, "dry_run");
	if (open_recording(r, is_dry_run, f) < 0 || read_events(r, f) < 0)
		return -1;
	const bool is_tried_first = api_boolean(r->call, "strict") || r->has_actions;
	if (is_tried_first && !is_dry_run
	    && (reopen(r, true, f) < 0 || record_events(r, f) < 0 || reopen(r, false, f) < 0))
		return -1;
	return record_events(r, f);
}

static int respond(struct submission *r, int rc, struct fault *f)
{
	json_t *result = recording_result(&r->recording);
	if (rc == 0)
		return api_respond_json(r->call, 200, result, f);
	if (!r->call->problem)
		api_reject_fault(r->call, f);
	json_object_update_new(r->call->problem, result);
	json_object_set_new(r->call->problem, "uncertain",
			    json_boolean(r->recording.batch.result.unsure));
	return -1;
}

static int handle(struct api_call *call, struct fault *f)
{
	struct submission *r = calloc(1, sizeof *r);
	if (!r)
		return fault_set(f, FAULT_IO, "out of memory");
	r->call = call;
	r->errors = json_array();
	const int rc = respond(r, process(r, f), f);
	activity_set_worker(call->token.name);
	activity_add_command(&r->recording.batch, "API");
	activity_set_worker("");
	recording_close(&r->recording);
	for (unsigned i = 0; i < r->count; i++)
		fields_clear(&r->event[i]);
	json_decref(r->errors);
	free(r);
	return rc;
}

static const struct api_parameter parameter[] = {
	{ "dry_run", API_BOOLEAN,
	  .description =
		  "true: answer with the errors and warnings of the real request, but record "
		  "nothing." },
	{ "strict", API_BOOLEAN,
	  .description = "true: record nothing, and answer 422, if a new event has a warning." },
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
