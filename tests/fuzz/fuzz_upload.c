/* Fuzz target for POST /reports: decompression, the agents' protocol, validation. */
#include "cli/workshop/files/agent.h"
#include "cli/workshop/files/upload.h"
#include "tests/fuzz/fuzz.h"

/* Small, so that the search reaches the limit. */
#define INFLATED_MAX 65536

static void check_upload(struct span content)
{
	struct fault f = { 0 };
	struct upload u;
	if (upload_parse(content, &u, &f) == 0)
		REQUIRE(u.parts > 0 && u.body.used > 0 && u.format != REPORT_JSON_LINES);
	else
		REQUIRE(f.code == FAULT_INPUT && text_is_clean(f.text, strlen(f.text)));
	buffer_clear(&u.body);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct agent_request request;
	struct fault f = { 0 };
	struct buffer reply;
	buffer_init(&reply, 4096);
	if (agent_parse((struct span){ data, size }, INFLATED_MAX, &request, &f) == 0) {
		REQUIRE(request.inflated.used <= INFLATED_MAX);
		REQUIRE(request.message == AGENT_OTHER || agent_reply(&request, size % 2, &reply));
		check_upload(request.content);
	} else {
		REQUIRE(f.code == FAULT_INPUT || f.code == FAULT_LIMIT);
	}
	buffer_clear(&request.inflated);
	buffer_clear(&reply);
	return 0;
}
