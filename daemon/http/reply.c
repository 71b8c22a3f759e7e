/* Sending answers and refusals. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include <event2/buffer.h>
#include <event2/bufferevent.h>
#include <event2/event.h>
#include <event2/http.h>

#include "daemon/http/http.h"
#include "daemon/pages/assets.h"
#include "proto/base/hashtable.h"

/* The pages load only the assets, whatever may get into them. The one with scripts
 * has its own policy. */
static void add_page_headers(struct evkeyvalq *out, const struct answer *a)
{
	evhttp_add_header(out, "Vary", "Accept-Language");
	evhttp_add_header(out, "Referrer-Policy", "no-referrer");
	/* no search engine lists devices */
	if (a->cache == IPC_CACHE_NEVER)
		evhttp_add_header(out, "X-Robots-Tag", "noindex");
	if (!a->has_scripts)
		evhttp_add_header(out, "Content-Security-Policy", "default-src 'none'; "
				  ASSETS_POLICY "; form-action 'self'; base-uri 'none'; "
				  "frame-ancestors 'none'");
}

static void add_headers(struct evhttp_request *r, const struct answer *a)
{
	/* Heads may be a few seconds old. Full tiles, and partial ones of a width, never change. */
	static const char *const cache[] = {
		[IPC_CACHE_NEVER] = "no-store",
		[IPC_CACHE_SHORT] = "public, max-age=5",
		[IPC_CACHE_DAY] = "public, max-age=86400",
		[IPC_CACHE_FOREVER] = "public, max-age=31536000, immutable",
	};
	struct evkeyvalq *out = evhttp_request_get_output_headers(r);
	char size[16];
	snprintf(size, sizeof size, "%u", a->total);
	evhttp_add_header(out, "Content-Type", a->type);
	evhttp_add_header(out, "Content-Length", size);
	evhttp_add_header(out, "Cache-Control", cache[a->cache]);
	evhttp_add_header(out, "X-Content-Type-Options", "nosniff");
	if (!strncmp(a->type, "text/html", 9))
		add_page_headers(out, a);
	evhttp_add_header(out, "Connection", "close");
}

/* Names the version of a body that may be cached. Returns whether the client has it. */
static bool tag_is_known(struct evhttp_request *r, const struct answer *a)
{
	const char *known = evhttp_find_header(evhttp_request_get_input_headers(r),
					       "If-None-Match");
	char tag[20];
	if (a->status != 200 || a->cache == IPC_CACHE_NEVER || a->body.size != a->total)
		return false;
	snprintf(tag, sizeof tag, "\"%016" PRIx64 "\"", hash_data(a->body.data, a->body.size));
	evhttp_add_header(evhttp_request_get_output_headers(r), "ETag", tag);
	/* a proxy that compresses writes something before the second quote */
	tag[17] = '\0';
	return known && (!strcmp(known, "*") || strstr(known, tag));
}

void server_reply(struct evhttp_request *r, const struct answer *a)
{
	struct evbuffer *content = evbuffer_new();
	const bool known = tag_is_known(r, a);
	add_headers(r, a);
	/* evhttp would send a body even for HEAD and 304 */
	if (!known && evhttp_request_get_command(r) != EVHTTP_REQ_HEAD)
		evbuffer_add(content, a->body.data, a->body.size);
	evhttp_send_reply(r, known ? 304 : (int)a->status, NULL, content);
	evbuffer_free(content);
}

void server_begin(struct evhttp_request *r, const struct answer *a)
{
	static const struct timeval idle = { IDLE_S, 0 };
	struct evhttp_connection *c = evhttp_request_get_connection(r);
	add_headers(r, a);
	evhttp_send_reply_start(r, (int)a->status, NULL);
	/* the client sends nothing more, so only writing has a timeout */
	bufferevent_set_timeouts(evhttp_connection_get_bufferevent(c), NULL, &idle);
}

void server_refuse(struct evhttp_request *r, unsigned status, const char *sentence)
{
	char text[512];
	int size = snprintf(text, sizeof text, "%s\n", sentence);
	server_reply(r, &(struct answer){
		.status = status, .type = "text/plain; charset=utf-8", .total = (uint32_t)size,
		.body = { (const uint8_t *)text, (size_t)size },
	});
}

const char *server_path(struct evhttp_request *r)
{
	const struct evhttp_uri *uri = evhttp_request_get_evhttp_uri(r);
	return uri ? evhttp_uri_get_path(uri) : NULL;
}
