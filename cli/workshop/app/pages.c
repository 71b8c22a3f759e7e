/* The tables of pages, and the style and script that all of them load. */
#include "cli/workshop/web/web.h"

#include <string.h>

#include "daemon/pages/assets.h"

#include "cli/workshop/app/page_camera.h"
#include "cli/workshop/app/page_guide.h"
#include "cli/workshop/app/page_inbox.h"
#include "cli/workshop/app/page_photos.h"
#include "cli/workshop/app/page_receipt.h"
#include "cli/workshop/app/page_report.h"
#include "cli/workshop/app/page_requests.h"
#include "cli/workshop/app/page_settings.h"
#include "cli/workshop/app/page_tokens.h"

/* web.mk joins the scripts of app/ and web/. Only early.js is loaded before the page. */
static const char web_script[] = {
#embed "gen/cli/workshop/web/script.js" suffix(, 0)
};
static const char web_early[] = {
#embed "../web/early.js" suffix(, 0)
};

/* Pages ask for this while they are open, and when they are left (here.js). */
static int web_here(struct visit *v, struct fault *f)
{
	(void)f;
	v->who->has_left = *visit_arg(v, "left");
	snprintf(v->type, sizeof v->type, "text/plain");
	return 0;
}

static int web_script_show(struct visit *v, struct fault *f)
{
	(void)f;
	snprintf(v->type, sizeof v->type, "text/javascript; charset=utf-8");
	write_format(&v->out, "%s", !strcmp(v->path, "/early.js") ? web_early : web_script);
	return 0;
}

static int web_asset(struct visit *v, struct fault *f)
{
	struct asset a;
	if (!asset_find(v->path, &a))
		return fault_set(f, FAULT_ABSENT, "there is no page at this address");
	snprintf(v->type, sizeof v->type, "%s", a.type);
	v->is_cached = a.is_stable;
	write_bytes(&v->out, a.body.data, a.body.size);
	return 0;
}

static const struct web_page pages_own[] = {
	{ "/task", WEB_APART, web_task },
	{ "/here", WEB_HERE, web_here },
	{ "/early.js", WEB_HERE, web_script_show },
	{ "/script.js", WEB_HERE, web_script_show },
	{ "/style.css", WEB_HERE, web_asset },
	{ "/logo.svg", WEB_HERE, web_asset },
	{ "/inter.ttf", WEB_HERE, web_asset },
	{ 0 },
};

static const struct web_page *const pages[] = {
	pages_todo, pages_tray, pages_act, pages_look, pages_devices, pages_import, pages_lots,
	pages_print, pages_region, pages_node, pages_privacy, pages_inbox, pages_frame, pages_own,
	pages_camera, pages_photos, pages_tokens, pages_requests, pages_report,
	pages_backup, pages_network, pages_directory, pages_receipt, pages_guide,
};

const struct web_page *web_page_at(unsigned i)
{
	for (unsigned t = 0; t < sizeof pages / sizeof *pages; t++) {
		const struct web_page *page = pages[t];
		for (; page->path; page++) {
			if (i-- == 0)
				return page;
		}
	}
	return NULL;
}
