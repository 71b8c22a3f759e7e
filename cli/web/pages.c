/* The tables of pages, and the style and script that all of them load. */
#include "cli/web/web.h"

#include <string.h>

#include "cli/web/page_inbox.h"

/* Pages ask for this while they are open, and when they are left (here.js). */
static int web_here(struct visit *v, struct fault *f)
{
	(void)f;
	v->who->has_left = *visit_arg(v, "left");
	snprintf(v->type, sizeof v->type, "text/plain");
	return 0;
}

static int web_asset(struct visit *v, struct fault *f)
{
	const bool is_style = !strcmp(v->path, "/style.css"), is_early = !strcmp(v->path, "/early.js");
	(void)f;
	snprintf(v->type, sizeof v->type, "text/%s; charset=utf-8", is_style ? "css" : "javascript");
	write_format(&v->out, "%s%s", is_style ? pages_style : "",
		     is_style ? web_style : is_early ? web_early : web_script);
	return 0;
}

static const struct web_page pages_own[] = {
	{ "/task", NULL, WEB_APART, web_task },
	{ "/here", NULL, WEB_HERE, web_here },
	{ "/who", NULL, WEB_HERE, web_who },
	{ "/early.js", NULL, WEB_HERE, web_asset },
	{ "/style.css", NULL, WEB_HERE, web_asset },
	{ "/script.js", NULL, WEB_HERE, web_asset },
	{ 0 },
};

/* One table for each entry of the menu, in its order; then those without one. */
static const struct web_page *const pages[] = {
	pages_todo, pages_tray, pages_act, pages_look, pages_devices, pages_import, pages_lots,
	pages_print, pages_region, pages_node, pages_privacy, pages_inbox, pages_own,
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
