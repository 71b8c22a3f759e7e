/* GET and PATCH /events/{id}: one event, by the client's own id or by its reference. */
#include "cli/workshop/api/route_event.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/corrections/corrections.h"
#include "cli/core/home/home.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/recording.h"
#include "cli/workshop/export/export.h"

/* Writes the reference that the identifier stands for, and looks it up without asking a hub. */
static int look_up(struct batch *b, const char *identifier, char *reference, struct query *q,
		   struct fault *f)
{
	const int found = given_id_find(b, identifier, reference, f);
	if (found < 0 || (!found && !strchr(identifier, '/')))
		return found;
	if (!found && snprintf(reference, REFERENCE_MAX, "%s", identifier) >= REFERENCE_MAX)
		return 0;
	return query_run(q,
			 &(struct query_request){ .client = &b->client,
						  .list = &reference,
						  .count = 1,
						  .is_local = true },
			 f);
}

const struct life_line *api_find_event(struct api_call *call, struct query *q, struct fault *f)
{
	char reference[REFERENCE_MAX] = "";
	struct batch *b = calloc(1, sizeof *b);
	*q = (struct query){ 0 };
	bool has_failed = batch_open(b, call->context->home, f) < 0
			  || look_up(b, call->identifier, reference, q, f) < 0;
	/* A redaction between the two requests of look_up() gives the event another reference. */
	if (!has_failed && *reference && !known_entry(&q->view, reference)) {
		query_clear(q);
		*q = (struct query){ 0 };
		has_failed = look_up(b, call->identifier, reference, q, f) < 0;
	}
	batch_close(b);
	free(b);
	const struct life_line *line = has_failed ? NULL : known_entry(&q->view, reference);
	if (!line && !has_failed)
		api_reject(call, 404, "id", "This node has no event with this id or reference.");
	return line;
}

static int handle(struct api_call *call, struct fault *f)
{
	struct query q;
	const struct life_line *line = api_find_event(call, &q, f);
	json_t *event = line ? feed_event_json(&q.view, line->input) : NULL;
	if (event)
		json_object_set_new(event, "corrected", json_boolean(line->notes & NOTE_CORRECTED));
	const int rc = line ? api_respond_json(call, 200, event, f) : -1;
	query_clear(&q);
	return rc;
}

const struct api_route api_route_event = {
	.method = "GET",
	.path = "/events/{id}",
	.scope = TOKEN_READ,
	.handle = handle,
};

static int reject_edit(struct api_call *call, const struct fault *f)
{
	if (f->code == FAULT_ABSENT)
		return api_reject(call, 404, "id",
				  "This node has no event with this id or reference.");
	if (f->code != FAULT_INPUT && f->code != FAULT_USAGE)
		return -1;
	return api_reject(call, 422, *f->about.field ? f->about.field : NULL, "%s", f->text);
}

static int handle_edit(struct api_call *call, struct fault *f)
{
	char member[MEMBER_NAME_MAX + 1];
	struct fields changes = { 0 };
	struct correction_result r = { 0 };
	const struct correction_request q = { .by = { call->context->home, member, false,
						      .thing = "" },
					      .worker = call->token.name,
					      .target = call->identifier,
					      .changes = &changes,
					      .only_events = true };
	home_member(q.by.home, member);
	int rc = fields_from_json(&changes, (const char *)call->body.data, call->body.size, f);
	if (rc < 0)
		api_reject(call, 400, NULL,
			   "The body must be a JSON object with the new values: %s", f->text);
	else
		rc = correction_edit(&q, &r, f) < 0
			     ? reject_edit(call, f)
			     : api_respond_json(call, 200, correction_json(&r), f);
	correction_clear(&r);
	fields_clear(&changes);
	return rc;
}

const struct api_route api_route_edit = {
	.method = "PATCH",
	.path = "/events/{id}",
	.scope = TOKEN_WRITE,
	.body_max = ENTRY_SIZE_MAX,
	.handle = handle_edit,
};
