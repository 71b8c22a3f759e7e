/* GET /devices/{identifier} and its bundle. */
#include <string.h>

#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/view_json.h"
#include "cli/workshop/api/route.h"
#include "cli/workshop/export/export.h"
#include "proto/redaction/recipient.h"

/* An identifier may contain slashes, so the route also matches a path such as /devices/X/events. */
static bool ends_with_resource(const char *identifier)
{
	const char *slash = strrchr(identifier, '/');
	return slash && !slash[1 + strspn(slash + 1, "abcdefghijklmnopqrstuvwxyz-_.")];
}

/* query_clear() is due also after a failure. */
static int look_up(struct api_call *call, struct query *q, struct fault *f)
{
	const struct view *v = &q->view;
	const int rc = query_ask(q, call->context->home, call->identifier,
				 TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f);
	if (rc < 0)
		return f->code == FAULT_USAGE ? api_reject(call, 400, "identifier", "%s", f->text)
					      : -1;
	if (v->lives.count || v->lives.other_count)
		return 0;
	if (ends_with_resource(call->identifier))
		return api_reject(call, 404, NULL,
				  "There is no such path. %s/openapi.json lists them.", API_ROOT);
	api_reject(call, 404, "identifier", "No event known here has this identifier.%s",
		   view_is_complete(v) ? "" : " Other nodes may know it.");
	view_complete_json(v, call->problem);
	return -1;
}

static void leave_out_people(json_t *events)
{
	for (size_t i = 0; i < json_array_size(events); i++)
		personal_leave_out_codes(json_array_get(events, i));
}

static json_t *history_json(struct view *v)
{
	/* Earlier releases recorded households in the log. */
	for (unsigned i = 0; i < v->count; i++)
		recipient_hide(v->event[i], STAYS_HOUSEHOLD);
	json_t *history = view_json(v), *devices = json_object_get(history, "devices");
	for (size_t i = 0; i < json_array_size(devices); i++)
		leave_out_people(json_object_get(json_array_get(devices, i), "events"));
	leave_out_people(json_object_get(history, "other"));
	return history;
}

static int handle_history(struct api_call *call, struct fault *f)
{
	struct query q;
	int rc = look_up(call, &q, f);
	if (rc == 0)
		rc = api_respond_json(call, 200, history_json(&q.view), f);
	query_clear(&q);
	return rc;
}

static int handle_bundle(struct api_call *call, struct fault *f)
{
	struct query q;
	struct buffer bundle = { .max = BUNDLE_WIDE_BYTES_MAX };
	int rc = look_up(call, &q, f);
	if (rc == 0)
		rc = query_write_bundle(&q, &bundle, f);
	if (rc == 0)
		rc = api_respond(call, 200, "application/octet-stream",
				 (struct span){ bundle.data, bundle.used }, f);
	if (rc == 0 && bundle_find_defect(&q.view.bundle, NULL, NULL) != DEFECT_NONE)
		call->header = "Trac-Verifiable: false";
	buffer_clear(&bundle);
	query_clear(&q);
	return rc;
}

const struct api_route api_route_history = {
	.method = "GET",
	.path = "/devices/{identifier}",
	.scope = TOKEN_READ,
	.handle = handle_history,
};

const struct api_route api_route_bundle = {
	.method = "GET",
	.path = "/devices/{identifier}/bundle",
	.scope = TOKEN_READ,
	.handle = handle_bundle,
};
