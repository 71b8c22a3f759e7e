/* The paths that are served, and the requests that wait for tracd. */
#include <string.h>
#include <sys/socket.h>

#include <event2/buffer.h>
#include <event2/bufferevent.h>
#include <event2/event.h>
#include <event2/http.h>

#include "daemon/http/http.h"
#include "daemon/pages/assets.h"
#include "daemon/pages/facts.h"
#include "daemon/pages/pages.h"

/* Paths that are forwarded to tracd. All others are refused here. */
static const char *const paths[] = { "/health", "/ready", "/metrics" };
#define LOGS "/logs/"
#define WITNESS "/witness/"
#define WITNESS_ADD WITNESS "add-checkpoint"

static void pending_clear(struct pending *p)
{
	struct evhttp_connection *c = evhttp_request_get_connection(p->request);
	if (c)
		evhttp_connection_set_closecb(c, NULL, NULL);
	event_del(p->patience);
	p->request = NULL;
}

/* The client has closed the connection. evhttp frees the request, unless that was already detached
 * from the connection and must be ended here. */
static void on_left(struct evhttp_connection *c, void *arg)
{
	struct pending *p = arg;
	struct evhttp_request *r = p->request;
	(void)c;
	event_del(p->patience);
	p->request = NULL;
	if (!evhttp_request_get_connection(r))
		evhttp_send_reply_end(r);
}

/* Aborts an answer that cannot be completed. The client notices that it is shorter than its
 * Content-Length, and evhttp handles it like a client that has left. */
static void cut(struct pending *p)
{
	struct evhttp_connection *c = evhttp_request_get_connection(p->request);
	event_del(p->patience);
	p->is_asked = false;
	shutdown(bufferevent_getfd(evhttp_connection_get_bufferevent(c)), SHUT_RDWR);
}

static void on_impatient(evutil_socket_t none, short what, void *arg)
{
	struct pending *p = arg;
	struct evhttp_request *r = p->request;
	(void)none;
	(void)what;
	if (p->has_begun) {
		cut(p);
		return;
	}
	pending_clear(p);
	server_refuse(r, 503, "tracd does not answer: it is busy or starting. Try again");
}

static struct pending *pending_free(struct http *h)
{
	for (unsigned i = 0; i < PENDING_MAX; i++) {
		struct pending *p = &h->pending[i];
		if (p->request)
			continue;
		if (!p->patience)
			p->patience = event_new(h->base, -1, 0, on_impatient, p);
		return p->patience ? p : NULL;
	}
	return NULL;
}

static bool is_post(struct evhttp_request *r)
{
	return evhttp_request_get_command(r) == EVHTTP_REQ_POST;
}

static void write_body(struct evhttp_request *r, struct buffer *b)
{
	struct evbuffer *in = evhttp_request_get_input_buffer(r);
	size_t size = evbuffer_get_length(in);
	write_span(b, (struct span){ size ? evbuffer_pullup(in, -1) : NULL, size });
}

/* Programs that accept OpenMetrics get that, all others the older text of Prometheus. */
static const char *asked_path(struct evhttp_request *r)
{
	const char *accept = evhttp_find_header(evhttp_request_get_input_headers(r), "Accept");
	const char *path = server_path(r);
	bool opens = accept && strstr(accept, "application/openmetrics-text");
	return opens || strcmp(path, "/metrics") != 0 ? path : IPC_PROMETHEUS;
}

/* Asks tracd for the answer, from p->more on. */
static int routes_ask(struct pending *p)
{
	static const struct timeval patience = { ANSWER_S, 0 };
	struct http *h = p->http;
	struct buffer b;
	bool posts = is_post(p->request);
	buffer_init(&b, PATH_BYTES_MAX + 16 + BODY_MAX);
	write_u8(&b, posts ? IPC_HTTP_POST : IPC_HTTP_ASK);
	write_u32(&b, ++h->turn);
	write_text(&b, asked_path(p->request));
	if (posts)
		write_body(p->request, &b);
	else
		write_u32(&b, p->more);
	int rc = b.failed ? -1 : channel_send(h->channel, (struct span){ b.data, b.used });
	buffer_clear(&b);
	if (rc < 0)
		return -1;
	p->id = h->turn;
	p->is_asked = true;
	event_add(p->patience, &patience);
	return 0;
}

static void forward(struct http *h, struct evhttp_request *r)
{
	struct pending *p = pending_free(h);
	if (p) {
		p->http = h;
		p->request = r;
		p->has_begun = false;
		p->more = 0;
	}
	if (!p || routes_ask(p) < 0) {
		if (p)
			p->request = NULL;
		server_refuse(r, 503, "too many requests are waiting for tracd. Try again");
		return;
	}
	evhttp_connection_set_closecb(evhttp_request_get_connection(r), on_left, p);
}

static bool is_served(const char *path)
{
	for (unsigned i = 0; i < sizeof paths / sizeof paths[0]; i++) {
		if (!strcmp(path, paths[i]))
			return true;
	}
	return !strncmp(path, LOGS, sizeof LOGS - 1) ||
	       !strncmp(path, WITNESS, sizeof WITNESS - 1);
}

/* What is for this machine and for other programs; the pages are in visits.c. */
static void route_service(struct http *h, struct evhttp_request *r, const char *path)
{
	const bool posts = !strcmp(path, WITNESS_ADD);
	const int taken = posts ? EVHTTP_REQ_POST : EVHTTP_REQ_GET | EVHTTP_REQ_HEAD;
	if (!(evhttp_request_get_command(r) & taken))
		show_methods(h, r, posts ? "POST" : "GET, HEAD");
	else if (strlen(path) > PATH_BYTES_MAX || !text_is_clean(path, strlen(path)))
		server_refuse(r, 400, "the path is too long or contains invalid characters");
	else
		forward(h, r);
}

/* Sends the stylesheet, the logo or the font. Returns false if the request is for none of them. */
static bool route_asset(struct evhttp_request *r, const char *path)
{
	struct asset a;
	if (!(evhttp_request_get_command(r) & (EVHTTP_REQ_GET | EVHTTP_REQ_HEAD))
	    || !asset_find(path, &a))
		return false;
	server_reply(r, &(struct answer){
		.status = 200, .type = a.type, .total = (uint32_t)a.body.size, .body = a.body,
		.cache = a.is_stable ? IPC_CACHE_DAY : IPC_CACHE_SHORT,
	});
	return true;
}

static void route_monitoring(struct http *h, struct evhttp_request *r, const char *path)
{
	if (path && (!strcmp(path, "/metrics") || !strcmp(path, "/health") || !strcmp(path, "/ready")))
		route_service(h, r, path);
	else
		server_refuse(r, 404, "there is nothing here. The available paths are /health, /ready "
			      "and /metrics");
}

void route(struct door *d, struct evhttp_request *r)
{
	const char *path = server_path(r);
	if (d == &d->http->metrics) {
		route_monitoring(d->http, r, path);
		return;
	}
	if (path && (route_asset(r, path) || visit(d, r, path)))
		return;
	const bool data = path && d->http->visits && d->http->groups & GROUP_FIGURES &&
			  !strncmp(path, DATA_PATH, sizeof DATA_PATH - 1);
	if (data && d->is_public)
		evhttp_add_header(evhttp_request_get_output_headers(r),
				  "Access-Control-Allow-Origin", "*");
	if (data || (path && !d->is_public && is_served(path)))
		route_service(d->http, r, path);
	else if (d->is_public)
		show_refusal(d->http, r, 404, "Il n'y a rien à cette adresse.", "there is nothing here");
	else
		show_refusal(d->http, r, 404, "Il n'y a rien à cette adresse.",
			     "there is nothing here. The available paths are /health, /ready, "
			     "/metrics and /logs/MEMBER/checkpoint");
}

/* --- answers --- */

/* Requests the next piece when the previous one was written. */
static void on_written(struct evhttp_connection *c, void *arg)
{
	struct pending *p = arg;
	(void)c;
	if (!p->request || p->is_asked || p->left == 0)
		return;
	if (routes_ask(p) < 0)
		cut(p);
}

static void piece(struct pending *p, const struct answer *a)
{
	struct evhttp_request *r = p->request;
	struct evbuffer *content = evbuffer_new();
	bool fits = a->status == 200 && a->body.size > 0 && a->body.size <= p->left &&
		    (a->more == 0) == (a->body.size == p->left);
	if (!fits || evbuffer_add(content, a->body.data, a->body.size) < 0) {
		cut(p);
		goto out;
	}
	p->left -= (uint32_t)a->body.size;
	p->more = a->more;
	if (p->left > 0) {
		evhttp_send_reply_chunk_with_cb(r, content, on_written, p);
		goto out;
	}
	pending_clear(p);
	evhttp_send_reply_chunk(r, content);
	evhttp_send_reply_end(r);
out:
	evbuffer_free(content);
}

static void answer(struct pending *p, const struct answer *a)
{
	struct evhttp_request *r = p->request;
	p->is_asked = false;
	event_del(p->patience);
	if (!p->has_begun && (a->more == 0 || evhttp_request_get_command(r) == EVHTTP_REQ_HEAD)) {
		pending_clear(p);
		server_reply(r, a);
		return;
	}
	if (!p->has_begun) {
		p->has_begun = true;
		p->left = a->total;
		server_begin(r, a);
	}
	piece(p, a);
}

void route_answer(struct http *h, uint32_t id, const struct answer *a)
{
	for (unsigned i = 0; i < PENDING_MAX; i++) {
		struct pending *p = &h->pending[i];
		if (p->request && p->is_asked && p->id == id) {
			answer(p, a);
			return;
		}
	}
}

void routes_close(struct http *h)
{
	for (unsigned i = 0; i < PENDING_MAX; i++) {
		if (h->pending[i].request)
			pending_clear(&h->pending[i]);
		if (h->pending[i].patience)
			event_free(h->pending[i].patience);
	}
}
