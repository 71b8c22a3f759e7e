/* Leads a browser back to the form that has a wrong value. That page then shows the message, and
 * refusal.js fills the form in again. */
#include "cli/workshop/web/web.h"

#include <string.h>

#include <event2/http.h>

#include "cli/workshop/web/ui.h"

static const char *header(struct evhttp_request *r, const char *name)
{
	const char *value = evhttp_find_header(evhttp_request_get_input_headers(r), name);
	return value ? value : "";
}

/* Returns the path and the query of the page that has made the request, or "". */
static const char *find_referrer(const struct visit *v, struct evhttp_request *r)
{
	const char *host = strstr(header(r, "Referer"), "://"), *own = header(r, "Host");
	if (!host || strncmp(host + strlen("://"), own, strlen(own)) != 0)
		return "";
	const char *path = host + strlen("://") + strlen(own);
	return *path == '/' && !strchr("/\\", path[1] ? path[1] : ' ')
			       && strlen(path) < sizeof v->go
		       ? path
		       : "";
}

bool fault_is_of_form(const struct fault *f)
{
	return f->code == FAULT_INPUT || f->code == FAULT_USAGE || f->code == FAULT_ABSENT
	       || f->code == FAULT_LIMIT;
}

bool refusal_send_back(struct visit *v, struct evhttp_request *r, const struct fault *f)
{
	struct refused_form *last = &v->who->refusal;
	const char *referrer = find_referrer(v, r), *address = evhttp_request_get_uri(r);
	const bool is_task = strcmp(v->path, "/task") == 0;
	const bool is_filter = !v->is_post && strchr(address, '?') && f->code != FAULT_ABSENT;
	if (v->is_post)
		snprintf(last->form_page, sizeof last->form_page, "%s", referrer);
	/* Scripts ask for previews and send files, and want the status of a refusal. */
	if (!strstr(header(r, "Accept"), "text/html"))
		return false;
	const char *page = is_task ? last->form_page : v->is_post || is_filter ? referrer : "";
	const bool is_loop = last->fault.code || (!v->is_post && strcmp(page, address) == 0);
	if (!*v->who->cookie || !fault_is_of_form(f) || !*page || is_loop) {
		if (v->has_frame || f->code)
			last->fault.code = FAULT_NONE;
		return false;
	}
	last->fault = *f;
	*v->file = '\0';
	v->sent_ms = 0;
	visit_go(v, "%s", page);
	return true;
}

void refusal_write(struct visit *v)
{
	if (!v->who->refusal.fault.code)
		return;
	html(v, "<div id=\"refusal\">");
	ui_note(v, UI_WARN, _("That did not work."),
		foreign(visit_fault(v, &v->who->refusal.fault)));
	html(v, "</div>\n");
}
