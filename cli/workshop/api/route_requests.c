/* GET and POST /requests. A platform may send names, but it never receives one. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/workshop/api/route.h"
#include "cli/workshop/render/request_rows.h"
#include "cli/workshop/requests/requests.h"

#define BODY_MAX 8192

static int compare_codes(const void *left, const void *right)
{
	return strcmp(((const struct request *)left)->code, ((const struct request *)right)->code);
}

/* The rows are in the order of their codes, so that a cursor stays valid while requests change. */
static int respond_page(struct api_call *call, struct requests *all, struct fault *f)
{
	const char *after = api_text(call, "after"), *last = NULL;
	const unsigned limit = api_number(call, "limit");
	struct rows rows;
	unsigned i = 0;
	if (all->count)
		qsort(all->at, all->count, sizeof *all->at, compare_codes);
	rows_start(&rows, call->context, NULL);
	for (; i < all->count && rows.count < limit; i++) {
		if (after && strcmp(all->at[i].code, after) <= 0)
			continue;
		request_write_row(&rows, &all->at[i]);
		last = all->at[i].code;
	}
	return api_respond_json(call, 200,
				json_pack("{s:o, s:o}", "requests", rows_json(&rows), "next",
					  json_text(i < all->count ? last : NULL)),
				f);
}

static int handle_list(struct api_call *call, struct fault *f)
{
	struct requests all = { 0 };
	int rc = api_boolean(call, "closed") ? board_list_closed(call->context->home, &all, f)
					     : request_load_open(call->context->home, &all, f);
	if (rc == 0)
		rc = respond_page(call, &all, f);
	free(all.at);
	return rc;
}

static int handle_post(struct api_call *call, struct fault *f)
{
	struct batch *r = calloc(1, sizeof *r);
	struct fields fields = { 0 };
	char code[REQUEST_CODE_SIZE] = "";
	int rc = batch_open(r, call->context->home, f);
	/* A refusal would tell a token that may read no names who has a request. */
	r->options.confirmed = WARNING_BIT(WARNING_REPEATED);
	const char *body = call->body.size ? (const char *)call->body.data : "";
	if (rc == 0 && fields_from_json(&fields, body, call->body.size, f) < 0)
		rc = api_reject(call, 400, NULL,
				"The body must be one JSON object, with texts and booleans.");
	if (rc == 0 && (rc = request_add(r, &fields, NULL, code, f)) >= 0)
		rc = api_respond_json(call, 200,
				      json_pack("{s:s, s:b}", "request", code, "new", rc), f);
	if (rc < 0 && fault_is(f, request_conflict))
		rc = api_reject(
			call, 409, "reference",
			"This reference belongs to the request %s, which has other details.", code);
	fields_clear(&fields);
	batch_close(r);
	free(r);
	return rc;
}

static const struct api_parameter parameter[] = {
	{ "closed", API_BOOLEAN, .description = "true: the requests that are met or closed." },
	{ "limit", API_NUMBER, 1, 1000, 100, "The most rows to return." },
	{ "after", API_TEXT, .description = "The value of next in the last response." },
	{ 0 },
};

const struct api_route api_route_requests = {
	.method = "GET",
	.path = "/requests",
	.scope = TOKEN_READ,
	.parameter = parameter,
	.handle = handle_list,
};

const struct api_route api_route_post_request = {
	.method = "POST",
	.path = "/requests",
	.scope = TOKEN_WRITE,
	.body_max = BODY_MAX,
	.handle = handle_post,
};
