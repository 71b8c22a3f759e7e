/* Makes the public pages of what tracd told, and sends them. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <event2/http.h>
#include <event2/keyvalq_struct.h>

#include "daemon/http/http.h"
#include "daemon/pages/directory.h"
#include "daemon/pages/gift.h"
#include "daemon/pages/pages.h"
#include "daemon/pages/verify_page.h"

/* --- the page of an address --- */

/* The way from a path to the first page, so that pages also work below a path of a proxy. */
static const char *root_of(const char *path)
{
	static const char *const root[] = { "./", "../", "../../", "../../../" };
	unsigned depth = 0;
	for (const char *at = path ? path + (*path == '/') : ""; *at; at++)
		depth += *at == '/';
	return depth < sizeof root / sizeof root[0] ? root[depth] : "/";
}

/* Reads what the reader chose, and gives what writing a page needs. */
static struct page page_of(const struct http *h, struct evhttp_request *r, struct buffer *out,
			   struct choice *c, struct fault *f, int *rc)
{
	const struct evhttp_uri *uri = evhttp_request_get_evhttp_uri(r);
	const char *accept = evhttp_find_header(evhttp_request_get_input_headers(r),
						"Accept-Language");
	*rc = choice_parse(uri ? evhttp_uri_get_query(uri) : NULL, accept, c, f);
	return (struct page){
		out, c->french, h->title, root_of(server_path(r)), c->lang, h->groups,
		&h->imprint,
	};
}

static void send_page(struct evhttp_request *r, unsigned status, const char *type,
		      enum ipc_cache cache, const struct buffer *out)
{
	if (out->failed) {
		server_refuse(r, 503, "this page is too large");
		return;
	}
	server_reply(r, &(struct answer){
		.status = status, .type = type, .cache = cache, .total = (uint32_t)out->used,
		.body = { out->data, out->used },
	});
}

#define HTML "text/html; charset=utf-8"
#define CSV "text/csv; charset=utf-8"

void show_refusal(const struct http *h, struct evhttp_request *r, unsigned status,
		  const char *french, const char *english)
{
	const char *accept = evhttp_find_header(evhttp_request_get_input_headers(r), "Accept");
	struct choice c;
	struct fault ignored;
	struct buffer out;
	int rc;
	if (!h->visits || !accept || !strstr(accept, "text/html")) {
		server_refuse(r, status, english);
		return;
	}
	buffer_init(&out, PAGE_BYTES_MAX);
	const struct page p = page_of(h, r, &out, &c, &ignored, &rc);
	page_refusal(&p, status, french, english);
	send_page(r, status, HTML, IPC_CACHE_NEVER, &out);
	buffer_clear(&out);
}

void show_methods(const struct http *h, struct evhttp_request *r, const char *allow)
{
	char english[64];
	snprintf(english, sizeof english, "this address accepts only %s", allow);
	evhttp_add_header(evhttp_request_get_output_headers(r), "Allow", allow);
	show_refusal(h, r, 405, "Cette adresse ne se demande pas ainsi.", english);
}

void show_plain(const struct http *h, struct evhttp_request *r, void write(const struct page *p))
{
	struct choice c;
	struct fault ignored;
	struct buffer out;
	int rc;
	buffer_init(&out, PAGE_BYTES_MAX);
	const struct page p = page_of(h, r, &out, &c, &ignored, &rc);
	write(&p);
	send_page(r, 200, HTML, IPC_CACHE_SHORT, &out);
	buffer_clear(&out);
}

/* Writes what is asked for by the path, and returns its type. */
static const char *write_figures(const struct page *p, const char *path,
				 const struct facts_figures *g, const struct choice *c)
{
	struct counts n;
	if (!strcmp(path, "/")) {
		page_home(p, g, c);
		return HTML;
	}
	counts_make(g, c, &n);
	if (!strcmp(path, "/figures.json")) {
		page_json(p, g, c, &n);
		return "application/json";
	}
	if (!strcmp(path, "/years.csv"))
		page_years_csv(p, g, c, &n);
	else if (!strcmp(path, "/months.csv"))
		page_months_csv(p, g, c, &n);
	else
		page_places_csv(p, g, c, &n);
	return CSV;
}

void show_figures(const struct http *h, struct evhttp_request *r, const struct facts_figures *g)
{
	struct buffer out;
	struct choice c;
	struct fault f;
	int rc;
	buffer_init(&out, PAGE_BYTES_MAX);
	const struct page p = page_of(h, r, &out, &c, &f, &rc);
	if (rc < 0)
		show_refusal(h, r, 400, "Cette période ou ce département n'existe pas.", f.text);
	else
		send_page(r, 200, write_figures(&p, server_path(r), g, &c), IPC_CACHE_SHORT, &out);
	buffer_clear(&out);
}

static void refuse_facts(const struct http *h, struct evhttp_request *r)
{
	show_refusal(h, r, 503, "Cette page n'est pas disponible pour le moment.",
		     "tracd and tracd-http have different versions. Restart tracd");
}

void show_device(const struct http *h, struct evhttp_request *r, const char *code,
		 struct span bytes)
{
	struct facts_device d;
	struct fault ignored;
	struct buffer out;
	struct choice c;
	int rc;
	if (facts_device_read(bytes, &d) < 0) {
		refuse_facts(h, r);
		return;
	}
	buffer_init(&out, PAGE_BYTES_MAX);
	const struct page p = page_of(h, r, &out, &c, &ignored, &rc);
	page_device(&p, code, &d);
	send_page(r, d.found == FOUND_ONE ? 200 : 404, HTML, IPC_CACHE_NEVER, &out);
	buffer_clear(&out);
}

void show_gift(const struct http *h, struct evhttp_request *r, const struct facts_gift *g,
	       const struct facts_figures *region)
{
	struct buffer out = { .max = PAGE_BYTES_MAX };
	struct fault ignored;
	struct choice c;
	int rc;
	const struct page p = page_of(h, r, &out, &c, &ignored, &rc);
	page_gift(&p, g, region);
	send_page(r, g->state == GIFT_UNKNOWN ? 404 : 200, HTML, IPC_CACHE_NEVER, &out);
	buffer_clear(&out);
}

void show_data(const struct http *h, struct evhttp_request *r, struct span bytes)
{
	struct facts_open d;
	struct fault ignored;
	struct buffer out;
	struct choice c;
	int rc;
	if (facts_open_read(bytes, &d) < 0) {
		refuse_facts(h, r);
		return;
	}
	buffer_init(&out, PAGE_BYTES_MAX);
	const struct page p = page_of(h, r, &out, &c, &ignored, &rc);
	page_data(&p, &d);
	send_page(r, 200, HTML, IPC_CACHE_SHORT, &out);
	buffer_clear(&out);
}

/* Reads what the visitor searched for. A text that is too long or not valid becomes "?". */
static void read_search(struct evhttp_request *r, char out[DIRECTORY_QUERY_SIZE])
{
	const char *query = evhttp_uri_get_query(evhttp_request_get_evhttp_uri(r));
	struct evkeyvalq arguments;
	*out = '\0';
	if (!query || evhttp_parse_query_str(query, &arguments) < 0)
		return;
	const char *typed = evhttp_find_header(&arguments, "q");
	const size_t size = typed ? strlen(typed) : 0;
	if (size)
		snprintf(out, DIRECTORY_QUERY_SIZE, "%s",
			 size < DIRECTORY_QUERY_SIZE && text_is_clean(typed, size) ? typed : "?");
	evhttp_clear_headers(&arguments);
}

void show_directory(const struct http *h, struct evhttp_request *r, struct span bytes)
{
	char search[DIRECTORY_QUERY_SIZE];
	struct facts_directory d;
	struct fault ignored;
	struct buffer out;
	struct choice c;
	int rc;
	buffer_init(&out, DIRECTORY_BYTES_MAX);
	const struct page p = page_of(h, r, &out, &c, &ignored, &rc);
	if (facts_directory_read(bytes, &d) < 0) {
		refuse_facts(h, r);
	} else if (!strcmp(server_path(r), DIRECTORY_CSV_PATH)) {
		page_directory_csv(&p, &d);
		send_page(r, 200, CSV, IPC_CACHE_SHORT, &out);
	} else {
		read_search(r, search);
		page_directory(&p, &d, search);
		send_page(r, 200, HTML, IPC_CACHE_SHORT, &out);
	}
	free(d.entry);
	buffer_clear(&out);
}

void show_template(const struct http *h, struct evhttp_request *r)
{
	struct choice c;
	struct fault ignored;
	struct buffer out;
	int rc;
	buffer_init(&out, PAGE_BYTES_MAX);
	const struct page p = page_of(h, r, &out, &c, &ignored, &rc);
	page_template_csv(&p, server_path(r));
	send_page(r, 200, CSV, IPC_CACHE_SHORT, &out);
	buffer_clear(&out);
}

void show_verify(const struct http *h, struct evhttp_request *r)
{
	struct choice c;
	struct fault ignored;
	struct buffer out;
	int rc;
	buffer_init(&out, PAGE_BYTES_MAX);
	const struct page p = page_of(h, r, &out, &c, &ignored, &rc);
	pages_verify_write(&p, h->authority);
	server_reply(r, &(struct answer){
		.status = out.failed ? 503 : 200, .type = HTML, .cache = IPC_CACHE_SHORT,
		.total = (uint32_t)out.used, .body = { out.data, out.used }, .has_scripts = true,
	});
	buffer_clear(&out);
}
