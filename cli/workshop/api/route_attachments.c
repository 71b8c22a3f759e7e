/* POST /attachments: stores a file that an event will cite, as trac attach does. */
#include "cli/core/attachments/attachments.h"
#include "cli/core/output/json.h"
#include "cli/workshop/api/route.h"

static int handle(struct api_call *call, struct fault *f)
{
	const char *name = api_text(call, "name");
	char citation[ATTACH_CITATION_SIZE];
	uint8_t sha256[ATTACH_HASH_SIZE];
	struct client c;
	if (client_open(&c, call->context->home, f) < 0)
		return -1;
	const int rc = attach_bytes(&c, "the body", call->body, sha256, f);
	client_close(&c);
	if (rc < 0)
		return -1;
	attach_write_citation(sha256, call->body.size, name ? name : "", citation);
	return api_respond_json(call, 200,
				json_pack("{s:s, s:o}", "attachment", citation, "sha256",
					  json_hex((struct span){ sha256, sizeof sha256 })),
				f);
}

static const struct api_parameter parameter[] = {
	{ "name", API_TEXT,
	  .description =
		  "A file name, such as wipe.pdf. Only its extension is used, for the media type." },
	{ 0 },
};

const struct api_route api_route_attach = {
	.method = "POST",
	.path = "/attachments",
	.scope = TOKEN_WRITE,
	.body_max = ATTACHMENT_BYTES_MAX,
	.parameter = parameter,
	.handle = handle,
};
