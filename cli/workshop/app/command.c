/* trac web: runs the server of cli/workshop/web with the pages of this directory. */
#include "cli/core/output/lang.h"
#include "cli/workshop/web/web.h"

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	static const struct web_app app = { .page_at = web_page_at, .write_last = act_last_write };
	return web_run(&app, c, a, f);
}

static const struct option_row options[] = {
	{ "port", 0, "N", false,
	  N_("the local port (default: the previous one, or any free "
	     "port)") },
	{ "listen", 0, "ADDRESS", false,
	  N_("let phones and tablets connect to this address of the "
	     "computer (TLS; default port: 8443)") },
	{ "proxy", 0, "ADDRESS", false,
	  N_("allow phones and tablets through a proxy at this "
	     "https:// address, which must pass on the Host header to --port") },
	{ "no-browser", 0, NULL, false, N_("print the address instead of opening a browser") },
	{ 0 },
};

const struct verb verb_web = {
	.name = "web",
	.operands = "",
	.summary = N_("open the workshop application in a browser"),
	.manual = N_("Opens the workshop application in this computer's browser: scan, import, "
		     "search and print.\n"
		     "The sign-in address that trac web prints works only once, and only for the "
		     "current user.\n"
		     "Run the command again to open another window.\n\n"
		     "Examples:\n"
		     "  trac web\n"
		     "  trac web --listen 192.168.1.10"),
	.json = "{\"address\"}",
	.option = options,
	.serves = true,
	.run = run,
};
