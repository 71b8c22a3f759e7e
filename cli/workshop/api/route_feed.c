/* GET /events: one page of the feed, for which the client may wait. */
#include "cli/core/output/clock.h"
#include "cli/workshop/api/route.h"
#include "cli/workshop/export/export.h"
#include "proto/wire/cursor.h"

#define WAIT_S_MAX 300

/* Connects for each page, so that waiting requests do not occupy the connections of tracd. */
static json_t *read_page(const struct api_call *call, const char *after, struct fault *f)
{
	struct client c;
	if (client_open(&c, call->context->home, f) < 0)
		return NULL;
	json_t *page = feed_read(&c, after, api_number(call, "limit"), f);
	client_close(&c);
	return page;
}

static int handle(struct api_call *call, struct fault *f)
{
	const int64_t deadline = clock_steady_ms() + api_number(call, "wait") * INT64_C(1000);
	const char *after = api_text(call, "after");
	json_t *page = read_page(call, after ? after : CURSOR_START, f);
	while (page && feed_is_empty(page) && clock_steady_ms() < deadline) {
		const int goes_on = api_pause(call, FEED_POLL_MS);
		if (goes_on == 0)
			break;
		after = json_string_value(json_object_get(page, "cursor"));
		json_t *next = goes_on > 0 ? read_page(call, after, f) : NULL;
		json_decref(page);
		page = next;
	}
	if (page)
		return api_respond_json(call, 200, page, f);
	return f->code == FAULT_USAGE ? api_reject(call, 400, "after", "%s", f->text) : -1;
}

static const struct api_parameter parameter[] = {
	{ "after", API_TEXT,
	  .description = "The cursor of the previous response, start (the default), or now." },
	{ "wait", API_NUMBER, 0, WAIT_S_MAX, 0, "Seconds to wait if there is no event yet." },
	{ "limit", API_NUMBER, 1, FEED_EVENTS_MAX, FEED_EVENTS_MAX, "The most events to return." },
	{ 0 },
};

const struct api_route api_route_feed = {
	.method = "GET",
	.path = "/events",
	.scope = TOKEN_READ,
	.parameter = parameter,
	.handle = handle,
};
