/* POST and PUT /reports, and the script with which ShredOS sends its logs there. */
#include "cli/core/output/json.h"
#include "cli/workshop/api/route.h"

#include <string.h>

#include "cli/core/client/client.h"
#include "cli/workshop/files/agent.h"
#include "cli/workshop/import/import.h"

static const uint8_t shredos_script[] = {
#embed "shredos.sh"
};

static int reply_to_agent(struct api_call *call, const struct agent_request *request,
			  struct fault *f)
{
	struct buffer reply;
	buffer_init(&reply, 4096);
	const char *type = agent_reply(request, http_header(call->request, "GLPI-Agent-ID"),
				       &reply);
	const int rc = type ? api_respond(call, 200, type, (struct span){ reply.data, reply.used },
					  f)
			    : json_refuse(f);
	buffer_clear(&reply);
	return rc;
}

static int store(struct api_call *call, const struct agent_request *request, struct fault *f)
{
	const char *name = api_text(call, "name");
	struct inbox_report report;
	struct upload upload;
	int added = -1;
	if (upload_parse(request->content, &upload, f) == 0)
		added = inbox_add(&(struct import_caller){ call->context->home,
							   call->context->french, true, NULL },
				  call->token.name, name ? name : "", &upload, &report, f);
	buffer_clear(&upload.body);
	if (added < 0)
		return -1;
	/* The report is stored. If tracd has missed its failed wipes, tracd-inbox records them. */
	client_begin_operation();
	if (request->message == AGENT_XML_INVENTORY)
		return reply_to_agent(call, request, f);
	/* glpi-agent requires the key "status". */
	return api_respond_json(call, 200,
				json_pack("{s:s, s:I, s:b, s:s, s:i, s:i}", "status", "ok",
					  "number", (json_int_t)report.number, "new", added,
					  "format", report.format, "wipes", (int)report.wipes,
					  "failures", (int)report.failures),
				f);
}

static int handle_report(struct api_call *call, struct fault *f)
{
	struct agent_request request;
	int rc = agent_parse(call->body, UPLOAD_BYTES_MAX, &request, f);
	if (rc < 0 && f->code == FAULT_LIMIT)
		api_reject(call, 413, NULL, "%s", f->text);
	else if (rc == 0 && (request.message == AGENT_PROLOG || request.message == AGENT_CONTACT))
		rc = reply_to_agent(call, &request, f);
	else if (rc == 0)
		rc = store(call, &request, f);
	buffer_clear(&request.inflated);
	return rc;
}

static const struct api_parameter parameter[] = {
	{ .name = "name",
	  .type = API_TEXT,
	  .description = "The name of the file. A PDF certificate is matched to its log by it." },
	{ 0 },
};

const struct api_route api_route_post_report = {
	.method = "POST",
	.path = "/reports",
	.scope = TOKEN_UPLOAD,
	.body_max = UPLOAD_BYTES_MAX,
	.parameter = parameter,
	.handle = handle_report,
};

const struct api_route api_route_put_report = {
	.method = "PUT",
	.path = "/reports",
	.scope = TOKEN_UPLOAD,
	.body_max = UPLOAD_BYTES_MAX,
	.parameter = parameter,
	.handle = handle_report,
};

static int handle_script(struct api_call *call, struct fault *f)
{
	const struct span script = { shredos_script, sizeof shredos_script };
	return api_respond(call, 200, "text/plain", script, f);
}

const struct api_route api_route_shredos = {
	.method = "GET",
	.path = "/shredos.sh",
	.handle = handle_script,
};
