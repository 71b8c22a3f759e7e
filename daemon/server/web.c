/*
 * The connection of tracd to its child tracd-http, and what that is answered: health, readiness,
 * metrics, the facts of public pages, open data, the logs as static files, and cosignatures.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/ipc.h"
#include "daemon/common/log.h"
#include "daemon/pages/facts.h"
#include "daemon/pages/gift.h"
#include "daemon/server/internal.h"

#define PATH_MAX_BYTES 1024
#define HEADER_ROOM 1024 /* size of an answer without its body */
#define OPENMETRICS "application/openmetrics-text; version=1.0.0; charset=utf-8"
#define PROMETHEUS "text/plain; version=0.0.4; charset=utf-8"
#define PLAIN "text/plain; charset=utf-8"

struct web {
	struct child child;
	struct buffer out;
	struct web_answer answer; /* its buffer is reused */
	unsigned port, public_port;
	char dashboard[PUBLIC_URL_MAX + ADDRESS_MAX + 16];
	struct call figures;
	struct buffer waiting; /* the numbers of the requests for its result */
};

/* Splits "127.0.0.1:7480", which the settings have checked. Returns the port. */
static unsigned split_port(const char *at, char *address, size_t room)
{
	const char *colon = strrchr(at, ':');
	snprintf(address, room, "%.*s", colon ? (int)(colon - at) : 0, at);
	return colon ? (unsigned)strtoul(colon + 1, NULL, 10) : 0;
}

static void send_pages(struct server *self)
{
	struct web *w = self->web;
	const char *scheme = strstr(self->settings->public_url, "://"),
		   *host = scheme ? scheme + 3 : "";
	char site[PUBLIC_URL_MAX + 1], address[ADDRESS_MAX + 1], authority[VKEY_TEXT_MAX];
	unsigned port = split_port(self->settings->http_public, address, sizeof address);
	/* without scheme, port and path */
	snprintf(site, sizeof site, "%.*s", (int)strcspn(host, ":/"), host);
	verifier_format(&self->settings->authority, authority);
	buffer_reset(&w->out);
	write_u8(&w->out, IPC_HTTP_PAGES);
	write_u8(&w->out, (uint8_t)settings_pages(self->settings));
	write_text(&w->out, site);
	write_text(&w->out,
		   *self->settings->title ? self->settings->title : self->settings->network);
	write_text(&w->out, authority);
	write_text(&w->out, address);
	write_u16(&w->out, (uint16_t)(w->public_port ? w->public_port : port));
	child_send(&w->child, &w->out);
}

static void send_imprint(struct server *self)
{
	struct web *w = self->web;
	buffer_reset(&w->out);
	write_u8(&w->out, IPC_HTTP_IMPRINT);
	write_text(&w->out, self->settings->publisher);
	write_text(&w->out, self->settings->publishing_director);
	write_text(&w->out, self->settings->hosting);
	write_text(&w->out, self->settings->contact);
	child_send(&w->child, &w->out);
}

static void send_metrics_address(struct server *self)
{
	struct web *w = self->web;
	char address[ADDRESS_MAX + 1];
	const unsigned port = split_port(self->settings->http_metrics, address, sizeof address);
	buffer_reset(&w->out);
	write_u8(&w->out, IPC_HTTP_METRICS);
	write_text(&w->out, address);
	write_u16(&w->out, (uint16_t)port);
	child_send(&w->child, &w->out);
}

void server_reload(struct server *self)
{
	if (*self->settings->http || *self->settings->http_public)
		send_imprint(self);
}

static void on_started(void *ctx)
{
	struct server *self = ctx;
	struct web *w = self->web;
	char address[ADDRESS_MAX + 1];
	unsigned port = split_port(self->settings->http, address, sizeof address);
	buffer_reset(&w->waiting); /* Those requests came from the previous process. */
	send_pages(self);
	send_imprint(self);
	if (*self->settings->http_metrics)
		send_metrics_address(self);
	buffer_reset(&w->out);
	write_u8(&w->out, IPC_HTTP_CONFIG);
	write_text(&w->out, address);
	/* a restarted process gets the same port as before */
	write_u16(&w->out, (uint16_t)(w->port ? w->port : port));
	child_send(&w->child, &w->out);
}

static void send_answer(struct web *w, uint32_t request, const struct web_answer *a)
{
	buffer_reset(&w->out);
	write_u8(&w->out, IPC_HTTP_ANSWER);
	write_u32(&w->out, request);
	write_u16(&w->out, (uint16_t)a->status);
	write_text(&w->out, a->type);
	write_u8(&w->out, (uint8_t)a->cache);
	write_u32(&w->out, (uint32_t)(a->total ? a->total : a->body.used));
	write_u32(&w->out, a->more);
	write_span(&w->out, (struct span){ a->body.data, a->body.used });
	child_send(&w->child, &w->out);
}

static void answer_begin(struct web_answer *a)
{
	a->status = 200;
	a->type = PLAIN;
	a->cache = IPC_CACHE_NEVER;
	a->total = 0;
	a->more = 0;
	buffer_reset(&a->body);
}

/* Writes the answer to /ready, which tells monitoring that a node is cut off. The first node of a
 * network has to be ready without links; otherwise nobody would be directed to it. */
static unsigned write_ready(struct server *self, struct buffer *b)
{
	struct fault why;
	struct gossip_status c;
	if (ledger_is_standalone(self->ledger)) {
		write_format(b, "ok: this workshop is standalone, and needs no connection\n");
		return 200;
	}
	gossip_read_status(replication_gossip(self->replication), &c);
	if (c.connections == 0 && replication_explain_isolation(self->replication, &why)) {
		write_format(b, "no connection: %s\n", why.text);
		return 503;
	}
	write_format(b, c.connections ? "ok\n"
				      : "ok: no connection yet, others connect to this node\n");
	return 200;
}

/* The facts for a page, or a file of open data. false: the path is none of them. */
static bool answer_page(struct server *self, const char *path, uint32_t from, struct web_answer *a)
{
	const size_t device = sizeof FACTS_DEVICE - 1, data = sizeof DATA_PATH - 1;
	struct fault f = { 0 };
	int rc = 0;
	if (!strncmp(path, DATA_PATH, data))
		page_data_file(self, path + data, from, a);
	else if (!strcmp(path, FACTS_DATA))
		page_data_facts(self, &a->body);
	else if (!strcmp(path, FACTS_DIRECTORY))
		rc = page_directory_facts(self, &a->body, &f);
	else if (!strncmp(path, FACTS_GIFT, strlen(FACTS_GIFT)))
		rc = page_gift_facts(self, path + strlen(FACTS_GIFT), &a->body, &f);
	else if (!strncmp(path, FACTS_DEVICE, device))
		rc = page_device_facts(self, path + device, &a->body, &f);
	else
		return false;
	if (rc < 0 || a->body.failed) {
		buffer_reset(&a->body);
		write_format(&a->body, "%s\n", f.text);
		a->status = 503;
	}
	return true;
}

static void answer(struct server *self, const char *path, uint32_t from, struct web_answer *a)
{
	answer_begin(a);
	if (answer_page(self, path, from, a))
		return;
	if (tiles_serve(path)) {
		tiles_answer(self, path, from, a);
	} else if (witness_serves(path)) {
		witness_get(self, path, a);
	} else if (!strcmp(path, "/metrics") || !strcmp(path, IPC_PROMETHEUS)) {
		const bool openmetrics = *path == '/';
		metrics_write(self, &a->body, openmetrics);
		a->type = openmetrics ? OPENMETRICS : PROMETHEUS;
	} else if (!strcmp(path, "/health")) {
		const char *grave = alerts_find_grave(runtime_alerts(self->runtime));
		write_format(&a->body, grave ? "alert: %s\n" : "ok\n", grave);
		a->status = grave ? 503 : 200;
	} else if (!strcmp(path, "/ready")) {
		a->status = write_ready(self, &a->body);
	} else {
		write_format(&a->body, "not found. The available paths are /health, /ready, "
				       "/metrics and /logs/MEMBER/checkpoint\n");
		a->status = 404;
	}
}

static void on_figures(void *ctx, const struct fault *error)
{
	struct web *w = ctx;
	struct web_answer *a = &w->answer;
	struct buffer *facts = &w->figures.reply;
	answer_begin(a);
	write_bytes(&a->body, facts->data, facts->used);
	if (error || facts->failed || a->body.failed) {
		buffer_reset(&a->body);
		write_format(&a->body, "%s\n", error ? error->text : "");
		a->status = 503;
	}
	buffer_clear(facts);
	for (size_t at = 0; at < w->waiting.used; at += sizeof(uint32_t))
		send_answer(w, get_u32(w->waiting.data + at), a);
	buffer_reset(&w->waiting);
}

/* The figures are made in another thread, which cannot read the listings. */
static struct member_titles list_titles(const struct server *self)
{
	struct member_titles all = { .count = registry_count(self->registry) };
	all.at = calloc(all.count + 1, sizeof *all.at);
	for (unsigned i = 0; i < all.count; i++)
		snprintf(all.at[i], sizeof *all.at, "%s",
			 partners_member_title(self->partners, registry_member(self->registry, i)));
	return all;
}

static void ask_figures(struct server *self, uint32_t request)
{
	struct web *w = self->web;
	write_u32(&w->waiting, request);
	if (!call_is_pending(&w->figures))
		indicators_start_public(self->indicators, &w->figures, list_titles(self));
}

/* The dashboard has its public address, or else that of the first listener that serves it. */
static void announce_dashboard(struct server *self, const char *address, unsigned port)
{
	const struct settings *s = self->settings;
	struct web *w = self->web;
	char host[ADDRESS_MAX + 1];
	split_port(address, host, sizeof host);
	if (*s->http_public && *s->public_url)
		snprintf(w->dashboard, sizeof w->dashboard, "%s", s->public_url);
	else
		snprintf(w->dashboard, sizeof w->dashboard, "http://%s:%u/",
			 strcmp(host, "*") == 0 ? "localhost" : host, port);
	if (web_dashboard(self))
		log_line(LOG_NOTE, "HTTP on port %u; the dashboard is at %s", port, w->dashboard);
	else
		log_line(LOG_NOTE, "HTTP on port %u", port);
}

static void on_message(void *ctx, struct span bytes)
{
	struct server *self = ctx;
	struct web *w = self->web;
	char path[PATH_MAX_BYTES + 1];
	struct reader r;
	struct span body;
	uint32_t request, from;
	reader_init(&r, bytes.data, bytes.size);
	switch (read_u8(&r)) {
	case IPC_HTTP_READY:
		w->port = read_u16(&r);
		announce_dashboard(self, self->settings->http, w->port);
		break;
	case IPC_HTTP_PAGES_READY:
		w->public_port = read_u16(&r);
		log_line(LOG_NOTE, "public pages on port %u, for a proxy", w->public_port);
		if (!*self->settings->http)
			announce_dashboard(self, self->settings->http_public, w->public_port);
		break;
	case IPC_HTTP_ASK:
		request = read_u32(&r);
		read_text(&r, path, sizeof path);
		from = read_u32(&r);
		if (!reader_done(&r))
			break;
		if (!strcmp(path, FACTS_FIGURES)) {
			ask_figures(self, request);
			break;
		}
		answer(self, path, from, &w->answer);
		send_answer(w, request, &w->answer);
		break;
	case IPC_HTTP_POST:
		request = read_u32(&r);
		read_text(&r, path, sizeof path);
		body = read_span(&r, IPC_BYTES_MAX);
		if (!reader_done(&r) || strcmp(path, WITNESS_ADD) != 0)
			break;
		answer_begin(&w->answer);
		witness_post(self, body, &w->answer);
		send_answer(w, request, &w->answer);
		break;
	default:
		log_line(LOG_BUG, "tracd-http: message of unknown type");
	}
}

void web_create(struct server *self)
{
	static const struct child_calls calls = { on_started, on_message, NULL };
	struct web *w = calloc(1, sizeof *w);
	self->web = w;
	w->figures =
		(struct call){ .reply.max = BUNDLE_WIDE_BYTES_MAX, .done = on_figures, .ctx = w };
	buffer_init(&w->out, IPC_BYTES_MAX);
	buffer_init(&w->waiting, IPC_BYTES_MAX);
	static_assert(WEB_PIECE_MAX + HEADER_ROOM <= IPC_BYTES_MAX, "an answer is one message");
	buffer_init(&w->answer.body, WEB_PIECE_MAX);
	child_init(&w->child, self->runtime, SPAWN_HTTP, "tracd-http", &calls, self);
}

int server_spawn_http(struct server *self, struct fault *f)
{
	const struct settings *s = self->settings;
	return *s->http || *s->http_public || *s->http_metrics ? child_start(&self->web->child, f)
							       : 0;
}

void web_destroy(struct server *self)
{
	if (!self->web)
		return;
	call_cancel(&self->web->figures);
	buffer_clear(&self->web->figures.reply);
	buffer_clear(&self->web->waiting);
	child_destroy(&self->web->child);
	buffer_clear(&self->web->out);
	buffer_clear(&self->web->answer.body);
	free(self->web);
	self->web = NULL;
}

unsigned web_port(const struct server *self)
{
	return self->web->port;
}

const char *web_dashboard(const struct server *self)
{
	const bool is_enabled = (*self->settings->http || *self->settings->http_public)
				&& (settings_pages(self->settings) & PAGES_FIGURES);
	return is_enabled ? self->web->dashboard : NULL;
}
