/*
 * tracd-http: started by tracd, with a socket pair as descriptor 3. It binds the address that tracd
 * gives, enters its sandbox, and ends when tracd closes the pair.
 */
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <event2/event.h>

#include "daemon/common/log.h"
#include "daemon/common/sandbox.h"
#include "daemon/http/http.h"

/* 128 headers of 8 KiB, 64 pieces of 256 KiB, and 128 pages of 150 KiB */
#define MEMORY_BYTES (64 * 1024 * 1024)
#define CHANNEL_MAX (2 * IPC_BYTES_MAX)
#define TILE_BYTES (256 * (ENTRY_SIZE_MAX + 2))  /* a bundle of entries, the largest body */

static void http_end(struct http *h, int exit_code)
{
	h->exit_code = exit_code;
	h->has_ended = true;
}

/* --- messages of tracd --- */

static void tell_port(struct http *h, enum ipc_type what, uint16_t port)
{
	struct buffer b;
	buffer_init(&b, 16);
	write_u8(&b, (uint8_t)what);
	write_u16(&b, port);
	channel_send(h->channel, (struct span){ b.data, b.used });
	buffer_clear(&b);
}

/* Which pages there are, and where. It comes before the address of this machine's own door. */
static bool take_pages(struct http *h, struct reader *r)
{
	h->groups = read_u8(r);
	read_text(r, h->site, sizeof h->site);
	read_text(r, h->title, sizeof h->title);
	read_text(r, h->authority, sizeof h->authority);
	read_text(r, h->public.host, sizeof h->public.host);
	h->public.port = read_u16(r);
	return reader_done(r) && !h->is_configured;
}

static bool take_imprint(struct http *h, struct reader *r)
{
	read_text(r, h->imprint.publisher, sizeof h->imprint.publisher);
	read_text(r, h->imprint.director, sizeof h->imprint.director);
	read_text(r, h->imprint.hosting, sizeof h->imprint.hosting);
	read_text(r, h->imprint.contact, sizeof h->imprint.contact);
	return reader_done(r);
}

static bool take_metrics(struct http *h, struct reader *r)
{
	read_text(r, h->metrics.host, sizeof h->metrics.host);
	h->metrics.port = read_u16(r);
	return reader_done(r) && !h->is_configured;
}

/* Opens what needs a socket. */
static int open_doors(struct http *h, const char *host, uint16_t port, struct fault *f)
{
	char public[ADDRESS_MAX + 1], metrics[ADDRESS_MAX + 1];
	memcpy(public, h->public.host, sizeof public);
	memcpy(metrics, h->metrics.host, sizeof metrics);
	if (*metrics && door_open(h, &h->metrics, metrics, h->metrics.port, f) < 0)
		return -1;
	if (!*host && !*public && *metrics)
		return 0;
	if ((*host || !*public) && door_open(h, &h->local, host, port, f) < 0)
		return -1;
	if (h->groups)
		visits_open(h);
	h->public.is_public = true;
	return *public ? door_open(h, &h->public, public, h->public.port, f) : 0;
}

static bool take_config(struct http *h, struct reader *r)
{
	char host[ADDRESS_MAX + 1];
	struct fault f;
	read_text(r, host, sizeof host);
	uint16_t port = read_u16(r);
	if (!reader_done(r) || h->is_configured)
		return false;
	h->is_configured = true;
	tzset();        /* reads /etc/localtime, which the first Date header needs */
	/* no socket or file can be opened after this */
	if (open_doors(h, host, port, &f) < 0 ||
	    sandbox_enter(SANDBOX_HTTP, NULL, NULL, MEMORY_BYTES, &f) < 0) {
		log_line(LOG_ALERT, "%s", f.text);
		http_end(h, 1);
		return true;
	}
	if (h->metrics.server)
		log_line(LOG_NOTE, "metrics on port %u", h->metrics.port);
	if (h->local.server)
		tell_port(h, IPC_HTTP_READY, h->local.port);
	if (h->public.server)
		tell_port(h, IPC_HTTP_PAGES_READY, h->public.port);
	return true;
}

static bool take_answer(struct http *h, struct reader *r)
{
	char type[128];
	struct answer a = { .type = type };
	uint32_t id = read_u32(r);
	a.status = read_u16(r);
	read_text(r, type, sizeof type);
	a.cache = read_u8(r);
	a.total = read_u32(r);
	a.more = read_u32(r);
	a.body = read_span(r, IPC_BYTES_MAX);
	if (!reader_done(r) || a.status < 200 || a.status > 599 || a.cache > IPC_CACHE_FOREVER ||
	    a.total > TILE_BYTES || !text_is_clean(type, strlen(type)))
		return false;
	if (!visits_answer(h, id, &a))
		route_answer(h, id, &a);
	return true;
}

static void on_message(void *ctx, struct span bytes)
{
	struct http *h = ctx;
	struct reader r;
	reader_init(&r, bytes.data, bytes.size);
	uint8_t type = read_u8(&r);
	bool good = type == IPC_HTTP_PAGES ? take_pages(h, &r) :
		    type == IPC_HTTP_IMPRINT ? take_imprint(h, &r) :
		    type == IPC_HTTP_METRICS ? take_metrics(h, &r) :
		    type == IPC_HTTP_CONFIG ? take_config(h, &r) :
		    type == IPC_HTTP_ANSWER ? take_answer(h, &r) : false;
	if (good)
		return;
	log_line(LOG_BUG, "invalid message from tracd: type %u, %zu bytes", type,
		 bytes.size);
	http_end(h, 1);
}

static void on_closed(void *ctx, const char *why)
{
	log_line(LOG_TRACE, "lost the connection to tracd: %s", why);
	http_end(ctx, 0);
}

int main(int argc, char **argv)
{
	static struct http h;
	const struct channel_calls calls = { on_message, on_closed, NULL, &h };
	(void)argv;
	log_init("tracd-http", LOG_NOTE);
	if (fcntl(IPC_FD, F_GETFD) < 0 || argc > 1) {
		fputs("tracd-http is started by tracd, not by hand\n", stderr);
		return 64;
	}
	/* Signals of the terminal are for tracd, which decides when to end. */
	signal(SIGINT, SIG_IGN);
	signal(SIGHUP, SIG_IGN);
	signal(SIGPIPE, SIG_IGN);
	h.base = event_base_new();
	if (h.base)
		h.channel = channel_create(h.base, IPC_FD, IPC_BYTES_MAX, CHANNEL_MAX, &calls);
	if (!h.channel) {
		log_line(LOG_ALERT, "cannot start: %s", strerror(errno));
		return 1;
	}
	while (!h.has_ended) {
		event_base_loop(h.base, EVLOOP_ONCE);
		guests_sweep(&h.local.guests);
		guests_sweep(&h.public.guests);
		guests_sweep(&h.metrics.guests);
	}
	visits_close(&h);
	routes_close(&h);
	door_close(&h.local);
	door_close(&h.public);
	door_close(&h.metrics);
	channel_destroy(h.channel);
	event_base_free(h.base);
	return h.exit_code;
}
