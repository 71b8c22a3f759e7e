/*
 * tracd-http: answers HTTP on this machine. It has no key and no store. It asks tracd for each path
 * and forwards the answer (daemon/common/ipc.h).
 *
 *         main.c start, limits, sandbox, the loop server.c the doors: evhttp, its limits
 * (common/guests.h), and the names that they answer for reply.c sending answers and refusals
 * routes.c the paths, and the requests that wait for tracd visits.c visitors of the public pages,
 * and what is asked of tracd for them shows.c the pages, made of what tracd told (daemon/pages/)
 * guess.c how often labels and serials may be asked for
 *
 * There are three listeners. That of the setting http is for this machine. That of http_public
 * serves only the pages, for a proxy. That of http_metrics serves only the paths for monitoring.
 */
#ifndef TRAC_HTTP_HTTP_H
#define TRAC_HTTP_HTTP_H

#include <stdint.h>

#include "daemon/common/channel.h"
#include "daemon/common/guests.h"
#include "daemon/common/ipc.h"
#include "daemon/pages/html.h"
#include "proto/base/fault.h"
#include "proto/base/limits.h"

#define HEADERS_MAX 8192
#define BODY_MAX (100 * 1024) /* at least WITNESS_BYTES_MAX */
#define IDLE_S 5
#define LIFE_S 10                /* longest duration of a connection */
#define PENDING_MAX 64
#define ANSWER_S 5               /* timeout for an answer of tracd */
#define PATH_BYTES_MAX 1024
#define AUTHORITY_MAX (ORIGIN_MAX + 64)   /* "NAME+ID+BASE64" */

struct event;
struct evhttp;
struct evhttp_request;
struct http;
struct facts_figures;
struct facts_gift;
struct page;
struct visits;

/* A request that waits for tracd, or whose answer is being sent in pieces. */
struct pending {
	struct http *http;             /* borrowed */
	uint32_t id;
	struct evhttp_request *request;  /* owned by evhttp; NULL: the slot is free */
	struct event *patience;
	bool is_asked;                 /* waiting for tracd */
	bool has_begun;                /* the header was sent */
	uint32_t left;                 /* bytes of the body still to be sent, once it has begun */
	uint32_t more;                 /* offset for the next request to tracd */
};

/* An answer, from tracd or made here. */
struct answer {
	unsigned status;
	const char *type;              /* content type */
	enum ipc_cache cache;
	uint32_t total;                /* size of the whole body */
	uint32_t more;                 /* offset of the next piece; 0: this is the last one */
	struct span body;              /* the whole body, or the next piece */
	bool has_scripts;              /* a page that may run its own */
};

/* An address that is listened on, with its connections. */
struct door {
	struct http *http;
	bool is_public;
	/* The address is not loopback. Other machines may use any name for it, so the Host header
	 * is not checked. */
	bool is_exposed;
	struct evhttp *server;         /* NULL: not open */
	char host[ADDRESS_MAX + 1];    /* configured address, without the port */
	uint16_t port;
	struct guests guests;
};

struct http {
	struct event_base *base;
	struct channel *channel;
	int exit_code;
	bool has_ended;
	bool is_configured;
	struct door local, public, metrics;
	char site[ADDRESS_MAX + 1];    /* the name in public_url, under which a proxy asks */
	char title[TITLE_MAX + 1];     /* of the site */
	struct imprint imprint;
	char authority[AUTHORITY_MAX];  /* its public key, for /verify */
	unsigned groups;               /* enum page_group bits: the pages that are served */
	struct visits *visits;         /* NULL: none */
	struct pending pending[PENDING_MAX];
	uint32_t turn;
};

/* --- server.c --- */

/* Binds host:port, and sets host and port of d. The local listener must use loopback. */
int door_open(struct http *h, struct door *d, const char *host, uint16_t port, struct fault *f);
void door_close(struct door *d);

/* --- reply.c --- */

/* Sends a complete answer, whose body may be empty, and closes the connection. For HEAD only the
 * header is sent. */
void server_reply(struct evhttp_request *r, const struct answer *a);
/* Sends the header of an answer whose body follows in pieces. */
void server_begin(struct evhttp_request *r, const struct answer *a);
/* Sends a refusal with a sentence as its body. */
void server_refuse(struct evhttp_request *r, unsigned status, const char *sentence);
/* The path of a request; NULL: it has none. */
const char *server_path(struct evhttp_request *r);

/* --- routes.c --- */

/* Handles a request with a valid Host header and method. */
void route(struct door *d, struct evhttp_request *r);
/* Handles an answer of tracd. It is dropped if no request waits for it. */
void route_answer(struct http *h, uint32_t id, const struct answer *a);
void routes_close(struct http *h);

/* --- visits.c --- */

void visits_open(struct http *h);
void visits_close(struct http *h);
/* Answers a request for a page. false: there is no such page, and nothing was done. */
bool visit(struct door *d, struct evhttp_request *r, const char *path);
/* Takes an answer of tracd. false: it is not for a page. */
bool visits_answer(struct http *h, uint32_t id, const struct answer *a);

/* --- shows.c --- */

/* Sends a page that says what went wrong. Browsers get pages; programs and older tests of them get
 * the English sentence alone, as ever. */
void show_refusal(const struct http *h, struct evhttp_request *r, unsigned status,
		  const char *french, const char *english);
/* Refuses a method that the address does not take. allow: those that it does. */
void show_methods(const struct http *h, struct evhttp_request *r, const char *allow);
/* Sends the page, or the file, of the figures that the path names. */
void show_figures(const struct http *h, struct evhttp_request *r, const struct facts_figures *g);
/* Sends the page of a device. bytes: its facts, as tracd sent them. */
void show_device(const struct http *h, struct evhttp_request *r, const char *code,
		 struct span bytes);
/* Sends the page of a gift. `region` may be NULL. */
void show_gift(const struct http *h, struct evhttp_request *r, const struct facts_gift *g,
	       const struct facts_figures *region);
/* Sends the page of open data; bytes as above. */
void show_data(const struct http *h, struct evhttp_request *r, struct span bytes);
/* Sends the directory of workshops, as a page or as CSV; bytes as above. */
void show_directory(const struct http *h, struct evhttp_request *r, struct span bytes);
/* Sends the empty list for a donor or a prescriber that the path names. */
void show_template(const struct http *h, struct evhttp_request *r);
void show_verify(const struct http *h, struct evhttp_request *r);
/* Sends a page that is made of settings alone, such as page_legal(). */
void show_plain(const struct http *h, struct evhttp_request *r, void write(const struct page *p));

/* --- guess.c --- */

/* Whether this client may ask for the device with this label: after how many seconds. 0: now. */
unsigned guess_wait_s(struct evhttp_request *r, const char *label);

#endif
