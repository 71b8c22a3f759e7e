/* A request as pages see it, and its answer: a page, a file, or another address to go to. Pages
 * that may wait for tracd are written by another process, while the server answers others. */
#include "cli/workshop/web/web.h"

#include <stdlib.h>
#include <string.h>

#include <event2/buffer.h>
#include <event2/bufferevent.h>
#include <event2/event.h>
#include <event2/http.h>
#include <event2/keyvalq_struct.h>

#include "cli/core/activity/activity.h"
#include "cli/core/client/client.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/core/output/typed_text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/web/ui.h"

/* Points v->page to v, after it has moved or its language has changed. */
static void visit_aim(struct visit *v)
{
	static int now = -1;
	if (now != v->who->french)             /* messages are in the language of who asks */
		lang_use(v->who->french);
	now = v->who->french;
	v->page = (struct page){ .out = &v->out, .french = v->who->french, .site = v->web->member,
				 .root = "/", .lang = "" };
}

void visit_begin(struct visit *v, struct web *w, struct browser *p)
{
	*v = (struct visit){ .web = w, .who = p, .status = 200, .rest = "", .path = "" };
	snprintf(v->type, sizeof v->type, "text/html; charset=utf-8");
	buffer_init(&v->out, WEB_PAGE_MAX);
	visit_aim(v);
}

void visit_end(struct visit *v)
{
	fields_clear(&v->args);
	buffer_clear(&v->out);
}

/* --- what is asked --- */

/* A list has one device on each line, and keeps its line breaks. */
static int add_argument(struct visit *v, const char *name, const char *value, struct fault *f)
{
	const char *label = form_label(name);
	const bool is_list = !strcmp(name, "devices") || !strcmp(name, "before");
	char *line = strdup(value);
	int rc = typed_text_clean(label ? label : name, line, f);
	if (rc == 0)
		rc = fields_add(&v->args, name, is_list ? value : line, f);
	free(line);
	return rc;
}

static int args_add(struct visit *v, const char *query, struct fault *f)
{
	struct evkeyvalq all = { 0 };
	int rc = 0;
	if (!query || !*query)
		return 0;
	if (evhttp_parse_query_str(query, &all) < 0)
		return fault_set(f, FAULT_INPUT, "the address or form cannot be read");
	for (const struct evkeyval *a = all.tqh_first; a && rc == 0; a = a->next.tqe_next)
		rc = add_argument(v, a->key, a->value, f);
	evhttp_clear_headers(&all);
	return rc;
}

static int body_read(struct visit *v, struct evhttp_request *r, struct fault *f)
{
	struct evbuffer *in = evhttp_request_get_input_buffer(r);
	const char *type = evhttp_find_header(evhttp_request_get_input_headers(r), "Content-Type");
	const size_t size = evbuffer_get_length(in);
	if (!type || strncmp(type, "application/x-www-form-urlencoded", 33) != 0) {
		v->body = (struct span){ size ? evbuffer_pullup(in, -1) : NULL, size };
		return 0;
	}
	evbuffer_add(in, "", 1);
	return args_add(v, (const char *)evbuffer_pullup(in, -1), f);
}

static bool is_landing(const struct landing *l, const char *address)
{
	const size_t size = strcspn(l->address, "#");
	return size && strlen(address) == size && strncmp(address, l->address, size) == 0;
}

/* Follows the redirections of a form, and forgets them when another page is shown. */
static void update_landing(const struct visit *v)
{
	struct landing *l = &v->who->landing;
	if (*v->go && v->sent_ms) {
		snprintf(l->address, sizeof l->address, "%s", v->go);
		l->sent_ms = v->sent_ms;
	} else if (v->has_frame && (v->is_post || !v->sent_ms)) {
		*l->address = '\0';
	}
}

int visit_read(struct visit *v, struct evhttp_request *r, const struct evhttp_uri *uri,
		      struct fault *f)
{
	v->is_post = evhttp_request_get_command(r) == EVHTTP_REQ_POST;
	if (v->is_post)
		v->sent_ms = clock_now_ms();
	else if (is_landing(&v->who->landing, evhttp_request_get_uri(r)))
		v->sent_ms = v->who->landing.sent_ms;
	if (args_add(v, evhttp_uri_get_query(uri), f) < 0 ||
	    (v->is_post && body_read(v, r, f) < 0))
		return -1;
	const bool has_secret = !strcmp(visit_arg(v, "form"), v->who->form);
	if (v->is_post && (!has_secret || !origin_is_ours(v->web, r)))
		return fault_set(f, FAULT_REFUSED, "this form has expired or comes from another "
						   "site. Reload the page, and send the form "
						   "again");
	const char *lang = visit_arg(v, "lang");
	if (*lang) {
		v->who->french = !strcmp(lang, "fr");
		visit_aim(v);
	}
	return 0;
}

/* The page whose path the address begins with; what follows is v->rest. */
const struct web_page *visit_page(struct visit *v, const char *path)
{
	const struct web_page *page;
	for (unsigned i = 0; (page = v->web->app->page_at(i)); i++) {
		const size_t size = strlen(page->path);
		if (strncmp(path, page->path, size))
			continue;
		if (path[size] && (path[size] != '/' || size == 1))
			continue;
		v->path = page->path;
		v->rest = path[size] ? path + size + 1 : "";
		return page;
	}
	return NULL;
}

/* --- the answer --- */

/* Pages load nothing from elsewhere, whatever may get into them, and no other site shows them. */
#define POLICY "default-src 'none'; " ASSETS_POLICY " blob:; script-src 'self'; " \
	"connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'"

/* The page that says why there is none. */
static void write_refusal(struct visit *v, const struct fault *f)
{
	static const unsigned status[FAULT_COUNT] = {
		[FAULT_ABSENT] = 404, [FAULT_REFUSED] = 403, [FAULT_UNAVAILABLE] = 503,
		[FAULT_BUSY] = 503, [FAULT_BUG] = 500, [FAULT_IO] = 500,
	};
	buffer_reset(&v->out);
	v->status = status[f->code] ? status[f->code] : 400;
	*v->file = *v->go = '\0';
	snprintf(v->type, sizeof v->type, "text/html; charset=utf-8");
	frame_titled(v, v->status == 503 ? _("Please wait") : _("That did not work"));
	frame_fault(v, f);
	html(v, "<p>%s</p>\n", ui_link("", ICON("house"), "/", _("Back to the home page")));
	frame_end(v);
}

/* For a file name in a header: letters of other alphabets and quotes become "_". */
static void add_file_name(struct evkeyvalq *out, const char *name)
{
	char text[200], plain[160];
	size_t used = 0;
	for (; *name && used < sizeof plain - 1; name++) {
		const bool is_safe = *name > ' ' && *name < 127 && !strchr("\"\\/%;", *name);
		plain[used++] = is_safe ? *name : '_';
	}
	plain[used] = '\0';
	snprintf(text, sizeof text, "attachment; filename=\"%s\"", plain);
	evhttp_add_header(out, "Content-Disposition", text);
}

void answer_send(struct evhttp_request *r, struct visit *v, const struct fault *f)
{
	struct evkeyvalq *out = evhttp_request_get_output_headers(r);
	struct evbuffer *body = evbuffer_new();
	if (!refusal_send_back(v, r, f) && (f->code != FAULT_NONE || v->out.failed)) {
		struct fault large;
		fault_set(&large, FAULT_LIMIT, "the page is too large. Narrow your search or "
					       "selection");
		write_refusal(v, f->code != FAULT_NONE ? f : &large);
	}
	update_landing(v);
	if (*v->go) {
		evhttp_add_header(out, "Location", v->go);
		v->status = 303;
	}
	if (*v->file)
		add_file_name(out, v->file);
	evhttp_add_header(out, "Content-Type", v->type);
	evhttp_add_header(out, "Cache-Control", v->is_cached ? "max-age=86400" : "no-store");
	evhttp_add_header(out, "X-Content-Type-Options", "nosniff");
	/* with "no-referrer" a browser would not say which site a form comes from */
	evhttp_add_header(out, "Referrer-Policy", "same-origin");
	evhttp_add_header(out, "Content-Security-Policy", POLICY);
	/* evhttp would send a body even for HEAD. */
	if (!*v->go && evhttp_request_get_command(r) != EVHTTP_REQ_HEAD)
		evbuffer_add(body, v->out.data, v->out.used);
	evhttp_send_reply(r, (int)v->status, NULL, body);
	evbuffer_free(body);
	text_free_all();
}

/* --- pages that another process writes --- */

/* A request for a page that is made in another process. */
struct waiting {
	struct visit visit;
	struct evhttp_request *request;    /* owned by evhttp */
	struct worker *worker;
	const struct web_page *page;
	char cookie[WEB_SECRET + 1];       /* with which the browser has asked */
	struct event *gone;                /* its browser closes the connection */
};

/* Writes the visit as the page has left it, then the page. */
static int page_work(void *arg, FILE *out, struct fault *f)
{
	struct waiting *wait = arg;
	struct visit *v = &wait->visit;
	/* All queries of the page share this connection to the private database. */
	struct texts *typed = typed_open(v->web->c->home);
	activity_set_worker(visit_who(v));
	client_begin_operation();
	const int rc = client_end_operation(wait->page->show(v, f), f);
	typed_close(typed);
	if (rc < 0)
		return -1;
	if (v->out.failed)
		return fault_set(f, FAULT_LIMIT, "the page is too large. Narrow your search or "
						 "selection");
	fwrite(v, sizeof *v, 1, out);
	if (v->out.used)
		fwrite(v->out.data, 1, v->out.used, out);
	return 0;
}

static void waiting_free(struct waiting *wait)
{
	if (wait->gone)
		event_free(wait->gone);
	visit_end(&wait->visit);
	free(wait);
}

static void on_left(struct evhttp_connection *c, void *arg)
{
	struct waiting *wait = arg;
	struct evhttp_request *r = wait->request;
	(void)c;

	worker_stop(wait->worker);
	waiting_free(wait);
	if (!evhttp_request_get_connection(r))
		evhttp_send_reply_end(r);
}

static void on_gone(evutil_socket_t none, short what, void *arg)
{
	struct waiting *wait = arg;
	(void)none;
	(void)what;
	evhttp_connection_free(evhttp_request_get_connection(wait->request));    /* on_left() */
}

static void on_written(void *ctx, struct span out, const struct fault *f)
{
	struct waiting *wait = ctx;
	struct visit *v = &wait->visit, left;
	evhttp_connection_set_closecb(evhttp_request_get_connection(wait->request), NULL, NULL);
	if (strcmp(wait->cookie, v->who->cookie) != 0) { /* It was removed in the meantime. */
		evhttp_send_error(wait->request, 403, NULL);
		waiting_free(wait);
		return;
	}
	visit_aim(v);
	if (f->code == FAULT_NONE && out.size >= sizeof left) {
		memcpy(&left, out.data, sizeof left);      /* its pointers are those of the child */
		v->status = left.status;
		v->leaves = left.leaves;
		v->has_frame = left.has_frame;
		v->sent_ms = left.sent_ms;
		memcpy(v->type, left.type, sizeof v->type);
		memcpy(v->file, left.file, sizeof v->file);
		memcpy(v->go, left.go, sizeof v->go);
		write_bytes(&v->out, out.data + sizeof left, out.size - sizeof left);
	}
	web_follow_erasure(v->web);
	answer_send(wait->request, v, f);
	if (v->leaves)
		browser_leave(v->web, v->who);
	waiting_free(wait);
}

int answer_apart(struct evhttp_request *r, struct visit *v, const struct web_page *page,
		 struct fault *f)
{
	struct waiting *wait = calloc(1, sizeof *wait);
	struct evhttp_connection *c = evhttp_request_get_connection(r);
	const evutil_socket_t fd = bufferevent_getfd(evhttp_connection_get_bufferevent(c));
	const struct worker_watch watch = { page_work, NULL, on_written, wait };
	*wait = (struct waiting){ .visit = *v, .request = r, .page = page };
	memcpy(wait->cookie, v->who->cookie, sizeof wait->cookie);
	visit_aim(&wait->visit);
	wait->visit.may_wait = true;
	query_prepare_fork(v->web->c->home);
	wait->worker = worker_start(v->web->base, &watch, wait, f);
	if (!wait->worker) {
		free(wait);
		return -1;
	}
	wait->visit.rest = "";                 /* the caller frees this one */
	evhttp_connection_set_closecb(c, on_left, wait);
	/* evhttp does not listen to a browser that waits for its answer */
	wait->gone = event_new(v->web->base, fd, EV_CLOSED, on_gone, wait);
	event_add(wait->gone, NULL);
	return 0;
}
