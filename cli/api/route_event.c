/* GET /events/{id}: one event, by the client's own id or by its reference. */
#include "cli/api/route_event.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/recording.h"
#include "cli/workshop/export/feed.h"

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
	if (!b) {
		fault_set(f, FAULT_IO, "out of memory");
		return NULL;
	}
	const bool has_failed = batch_try(b, call->context->home, f) < 0
				|| look_up(b, call->identifier, reference, q, f) < 0;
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
