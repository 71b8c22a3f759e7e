/* trac version. */
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/terminal/verb.h"

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	(void)a;
	if (c->json)
		return json_print(c->out, json_pack("{s:s}", "version", TRAC_VERSION), f);
	fprintf(c->out, "trac %s\n", TRAC_VERSION);
	return 0;
}

const struct verb verb_version = {
	.name = "version", .operands = "", .summary = N_("print the version"),
	.manual = N_("Example:\n  trac version"),
	.json = "{\"version\": \"" TRAC_VERSION "\"}", .run = run,
};
