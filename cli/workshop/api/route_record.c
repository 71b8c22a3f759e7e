/*
 * POST /events: records events as trac record - does, but reads no file of the node.
 *
 * A request is tried before it is recorded, so that a refusal records nothing.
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

#define BODY_MAX (8 * 1024 * 1024)
#define EVENTS_MAX 10000
/* Invalid events that one response lists. */
#define ERRORS_MAX 100

struct listed_action {
	struct fields fields;
	uint8_t id[EVENT_ID_SIZE]; /* unless the fields have one */
};

struct submission {
	struct api_call *call;
	struct batch batch;
	unsigned failures; /* the failed wipes that are recorded although the request is refused */
	unsigned count;
	struct listed_action action[EVENTS_MAX];
	json_t *errors;
	bool has_reused_id; /* The first error is that an id belongs to another event. */
};

/* Returns the field of the request that an error is about, or NULL. */
static const char *find_field(const struct fields *event, const struct fault *why)
{
	const char *name = fields_value(event, statement_action_key(event)),
		   *field = why->about.field;
	const struct action_type *action;
	const struct kind *k = name ? statement_find_kind(name, &action, &(struct fault){ 0 })
				    : NULL;
	if (!*field)
		return event->count && !k ? "kind" : NULL;
	/* The checks of a finished event write received.origin for origin. */
	const size_t size = k ? strlen(k->name) : 0;
	return k && !strncmp(field, k->name, size) && field[size] == '.' ? field + size + 1 : field;
}

static json_t *list_codes(uint64_t warnings)
{
	json_t *codes = warnings ? json_array() : NULL;
	for (enum warning w = 0; w < WARNING_COUNT; w++) {
		if (warnings & WARNING_BIT(w))
			json_array_append_new(codes, json_string(warning_code(w)));
	}
	return codes;
}

/* Keeps the errors in the order of the request. */
static void add_error(struct submission *r, unsigned index, const struct fault *why)
{
	const uint64_t confirmable = refusal_is_confirmable(&why->about) ? why->about.codes : 0;
	const char *field = find_field(&r->action[index].fields, why);
	size_t at = json_array_size(r->errors);
	while (at > 0 && number_in(json_array_get(r->errors, at - 1), "index") > index)
		at--;
	json_array_insert_new(r->errors, at,
			      json_pack("{s:i, s:o, s:o*, s:o*}", "index", (int)index, "detail",
					json_path(why->text), "field",
					field ? json_path(field) : NULL, FIELD_CONFIRM,
					list_codes(confirmable)));
	json_array_remove(r->errors, ERRORS_MAX);
	if (at == 0)
		r->has_reused_id = fault_is(why, event_id_reused);
}

/* The first error is also at the top of the problem. */
static int reject_events(struct submission *r)
{
	api_reject(r->call, r->has_reused_id ? 409 : 422, NULL, "An event is invalid.");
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

static int read_events(struct submission *r, struct fault *f)
{
	struct objects objects;
	struct span text;
	int got;
	objects_begin(&objects, r->call->body);
	while ((got = objects_next(&objects, &text)) > 0) {
		if (r->count == EVENTS_MAX || text.size > LINE_MAX_BYTES)
			return api_reject(r->call, 413, NULL,
					  "A request may have %d events of at most %d bytes each.",
					  EVENTS_MAX, LINE_MAX_BYTES);
		struct listed_action *one = &r->action[r->count++];
		random_event_id(clock_now_ms() + r->count, one->id);
		if (fields_from_json(&one->fields, (const char *)text.data, text.size, f) == 0)
			continue;
		add_error(r, r->count - 1, f);
		fields_clear(&one->fields);
	}
	if (got == 0 && r->call->body.size > 0)
		return 0;
	api_reject(r->call, 400, NULL,
		   "The body must be a JSON array of objects, or one object on each line.");
	json_object_set_new(r->call->problem, "index", json_integer(r->count));
	return -1;
}

/* --- recording --- */

static bool has_error(const struct submission *r, unsigned index)
{
	for (size_t i = 0; i < json_array_size(r->errors); i++) {
		if (number_in(json_array_get(r->errors, i), "index") == index)
			return true;
	}
	return false;
}

static bool note_refused(void *submission, const struct fault *why)
{
	struct submission *r = submission;
	const unsigned line = why->about.line ? why->about.line : 1;
	struct fault own = *why;
	if (!is_invalid(r, &own))
		return false;
	if (!has_error(r, line - 1))
		add_error(r, line - 1, why);
	return json_array_size(r->errors) < ERRORS_MAX;
}

static int add_listed(struct submission *r, unsigned index, struct fault *f)
{
	struct batch *b = &r->batch;
	struct action a = { .line = index + 1 };
	memcpy(a.id, r->action[index].id, sizeof a.id);
	if (batch_reserve(b, ACTION_EVENTS_MAX, f) < 0)
		return -1;
	int rc = action_read_fields(&a, &r->action[index].fields, f) < 0
			 ? -1
			 : batch_add_action(b, &a, f);
	action_clear(&a);
	if (rc == 0 || b->result.stopped_at)
		return rc;
	f->about.line = a.line;
	return b->options.is_dry_run && note_refused(r, f) ? 0 : -1;
}

static int record_all(struct submission *r, struct fault *f)
{
	struct hashtable devices = {};
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < r->count; i++) {
		batch_expect_fields(&r->batch, &r->action[i].fields);
		rc = action_count_row(&devices, &r->action[i].fields, f);
		f->about.line = i + 1;
	}
	hashtable_clear(&devices);
	for (unsigned i = 0; rc == 0 && i < r->count; i++)
		rc = add_listed(r, i, f);
	return rc < 0 ? -1 : batch_send(&r->batch, f);
}

/* A trial goes on after an error, to list all of them. */
static int send_events(struct submission *r, bool is_trial, struct fault *f)
{
	struct batch *b = &r->batch;
	batch_close(b);
	if (batch_open(b, r->call->context->home, f) < 0)
		return -1;
	b->options = (struct batch_options){
		.strictness = api_boolean(r->call, "strict") ? REFUSES_NOTICES
							     : REFUSES_CONTRADICTIONS,
		.is_dry_run = is_trial,
		.gives_tokens = true,
		.no_names = api_boolean(r->call, "no_names"),
	};
	b->listener = (struct batch_listener){ .refused = is_trial ? note_refused : NULL,
					       .ctx = r };
	if (record_all(r, f) < 0) {
		fault_unprefix(f, "event %u of %u");
		if (!is_invalid(r, f))
			return api_reject_fault(r->call, f);
		note_refused(r, f);
	}
	return json_array_size(r->errors) ? reject_events(r) : 0;
}

/* Bad news must not be lost with a refused request. */
static void sign_failures(struct submission *r)
{
	activity_set_worker(r->call->token.name);
	for (const struct listed_action *one = r->action; one < r->action + r->count; one++)
		r->failures += action_sign_failure(r->call->context->home, &one->fields,
						   &(struct fault){})
			       > 0;
}

static int process(struct submission *r, struct fault *f)
{
	const bool is_dry_run = api_boolean(r->call, "dry_run");
	int rc = read_events(r, f);
	if (rc == 0 && (is_dry_run || r->count > 1 || json_array_size(r->errors)))
		rc = send_events(r, true, f);
	if (rc == 0 && !is_dry_run)
		rc = send_events(r, false, f);
	const bool is_unsent = r->batch.options.is_dry_run
			       || (!r->batch.result.acknowledged && !r->batch.result.unsure);
	if (rc < 0 && !is_dry_run && is_unsent)
		sign_failures(r);
	return rc;
}

/* The positions in a request are no lines. */
static json_t *describe_result(struct submission *r)
{
	if (!r->batch.queue)
		return json_pack("{s:i, s:i, s:[], s:[], s:[]}", "recorded", 0, "repeated", 0,
				 "events", "beneficiaries", "warnings");
	json_t *result = batch_result_json(&r->batch, EVENTS_MAX);
	for (size_t i = 0; i < json_array_size(r->batch.result.warnings); i++)
		json_object_set_new(json_array_get(r->batch.result.warnings, i), "line",
				    json_null());
	if (!api_boolean(r->call, "dry_run"))
		json_object_del(result, "would_record");
	else if (json_array_size(r->errors))
		json_object_set_new(result, "would_record", json_integer(0));
	return result;
}

static int respond(struct submission *r, int rc, struct fault *f)
{
	json_t *result = describe_result(r);
	if (rc == 0)
		return api_respond_json(r->call, 200, result, f);
	if (!r->call->problem)
		api_reject_fault(r->call, f);
	json_object_update_new(r->call->problem, result);
	if (r->failures)
		json_object_set_new(r->call->problem, "failed_wipes", json_integer(r->failures));
	json_object_set_new(r->call->problem, "uncertain", json_boolean(r->batch.result.unsure));
	return -1;
}

static int handle(struct api_call *call, struct fault *f)
{
	struct submission *r = calloc(1, sizeof *r);
	r->call = call;
	r->errors = json_array();
	const int rc = respond(r, process(r, f), f);
	activity_set_worker(call->token.name);
	activity_add_command(&r->batch, "API");
	activity_set_worker("");
	batch_close(&r->batch);
	for (unsigned i = 0; i < r->count; i++)
		fields_clear(&r->action[i].fields);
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
	  .description = "true: no label, lot or product name contains the name of a "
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
