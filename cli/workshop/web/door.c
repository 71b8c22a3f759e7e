/*
 * The doors: one on loopback, and one for tablets if they are let in. A browser is let in by a
 * one-time address or by a code, and known by its cookie from then on. Other users of this machine
 * are let in by neither: they could read the address in the list of processes, and the cookie goes
 * to each server on loopback. Foreign sites can neither read nor send: Host and Origin must be
 * ours, and forms carry a secret.
 */
#include "cli/workshop/web/tablets.h"

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <event2/bufferevent.h>
#include <event2/bufferevent_ssl.h>
#include <event2/http.h>

#include "cli/workshop/api/tls.h"
#include "daemon/pages/assets.h"

/* --- whose program is at the other end of a connection of this machine --- */

/* Only an established connection has an owner for sure: of others the kernel may say 0, as if root
 * had made them. */
static bool peer_is_me(int fd)
{
	struct sockaddr_in near = { 0 }, far = { 0 };
	socklen_t size = sizeof near, far_size = sizeof far;
	struct {
		struct nlmsghdr head;
		struct inet_diag_msg found;
		char more[512];                /* attributes, which are not needed */
	} a = { 0 };
	struct {
		struct nlmsghdr head;
		struct inet_diag_req_v2 wanted;
	} q = {
		.head = { .nlmsg_len = sizeof q, .nlmsg_type = SOCK_DIAG_BY_FAMILY,
			  .nlmsg_flags = NLM_F_REQUEST },
		.wanted = { .sdiag_family = AF_INET, .sdiag_protocol = IPPROTO_TCP,
			    .idiag_states = ~0u },
	};
	if (getsockname(fd, (struct sockaddr *)&near, &size) < 0 || near.sin_family != AF_INET ||
	    getpeername(fd, (struct sockaddr *)&far, &far_size) < 0 || far.sin_family != AF_INET)
		return false;
	q.wanted.id = (struct inet_diag_sockid){
		.idiag_sport = far.sin_port, .idiag_dport = near.sin_port,
		.idiag_src = { far.sin_addr.s_addr }, .idiag_dst = { near.sin_addr.s_addr },
		.idiag_cookie = { INET_DIAG_NOCOOKIE, INET_DIAG_NOCOOKIE },
	};
	const int kernel = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
	ssize_t got = -1;
	if (kernel >= 0 && send(kernel, &q, sizeof q, 0) == sizeof q)
		got = recv(kernel, &a, sizeof a, 0);
	if (kernel >= 0)
		close(kernel);
	return got >= (ssize_t)NLMSG_LENGTH(sizeof a.found) &&
	       a.head.nlmsg_type == SOCK_DIAG_BY_FAMILY &&
	       a.found.idiag_state == TCP_ESTABLISHED && a.found.idiag_uid == getuid();
}

/* A connection without a request is closed after this. */
#define IDLE_S 60
/* Whoever is not known yet has to be by then: a tablet sends a piece of a file in this time. */
#define STRANGER_S 30
#define HEADERS_MAX 16384

static void answer(struct web *w, struct browser *p, struct evhttp_request *r)
{
	const struct evhttp_uri *uri = evhttp_request_get_evhttp_uri(r);
	char *path = evhttp_uridecode(evhttp_uri_get_path(uri), 0, NULL);
	struct fault f = { 0 };
	struct visit v;
	web_read_node(w);
	web_follow_erasure(w);
	visit_begin(&v, w, p);
	const struct web_page *page = path ? visit_page(&v, path) : NULL;
	if (visit_read(&v, r, uri, &f) == 0) {
		if (!page)
			fault_set(&f, FAULT_ABSENT, "there is no page at this address");
		else if (page->where != WEB_HERE && answer_apart(r, &v, page, &f) == 0)
			goto out;              /* the path belongs to the child's copy, too */
		else if (page->where == WEB_HERE && page->show(&v, &f) == 0)
			f.code = FAULT_NONE;
	}
	answer_send(r, &v, &f);
	visit_end(&v);
out:
	free(path);
}

/* For a browser without a cookie: only the looks of the pages, and how to get in. */
static void answer_stranger(struct web *w, struct evhttp_request *r, bool is_mine)
{
	struct browser nobody = { .french = browser_is_french(w, r) };
	struct fault f = { 0 };
	if (is_mine)
		fault_set(&f, FAULT_REFUSED, "this browser is not signed in, or its single-use "
					     "sign-in address was already used. Open \"Workshop "
					     "(trac)\" from the menu of this computer");
	else
		fault_set(&f, FAULT_REFUSED, "another user of this computer started this "
					     "application. To start your own, open \"Workshop "
					     "(trac)\" from the computer's menu");
	struct visit v;
	visit_begin(&v, w, &nobody);
	answer_send(r, &v, &f);
	visit_end(&v);
}

/* --- who comes --- */

static struct bufferevent *stream_of(struct evhttp_request *r)
{
	return evhttp_connection_get_bufferevent(evhttp_request_get_connection(r));
}

/* Whether this user's own program asks, on this machine. Behind a proxy, others may stand. */
static bool is_mine(const struct door *d, struct bufferevent *stream)
{
	return d == &d->web->here && peer_is_me(bufferevent_getfd(stream));
}

/* Whether only this user may come in there. */
static bool is_private(const struct door *d)
{
	return d == &d->web->here && !tablets_has_proxy(d->web);
}

/* However many connections another user holds, the next one of this user finds a place. */
static void on_guest(void *ctx, struct bufferevent *stream)
{
	struct door *d = ctx;
	if (!is_private(d))
		return;
	if (is_mine(d, stream))
		guests_know(&d->guests, stream);
	else if (d->guests.is_full)
		shutdown(bufferevent_getfd(stream), SHUT_RDWR);
}

static void on_request(struct evhttp_request *r, void *arg)
{
	struct door *d = arg;
	struct web *w = d->web;
	const struct evhttp_uri *uri = evhttp_request_get_evhttp_uri(r);
	/* HEAD must not use up a ticket. */
	const bool is_head = evhttp_request_get_command(r) == EVHTTP_REQ_HEAD;
	const char *query = uri && !is_head ? evhttp_uri_get_query(uri) : NULL;
	const char *host = evhttp_find_header(evhttp_request_get_input_headers(r), "Host");
	if (!uri || !evhttp_uri_get_path(uri) || !host || !host_is_ours(w, host)) {
		evhttp_send_error(r, 403, NULL);
		return;
	}
	const bool mine = is_mine(d, stream_of(r));
	if (mine && query && !strncmp(query, "ticket=", 7)) {
		ticket_answer(w, r, query + 7);
		return;
	}
	if (mine && query && !strncmp(query, "enter=", 6)) {
		ticket_enter(w, r, query + 6);
		return;
	}
	if (mine && query && !strncmp(query, "call=", 5) &&
	    evhttp_request_get_command(r) == EVHTTP_REQ_POST) {
		tablets_called(w, r);
		return;
	}
	struct browser *p = mine || !is_private(d) ? browser_known(w, r) : NULL;
	if (p && (mine || !p->is_here)) {
		guests_know(&d->guests, stream_of(r));
		answer(w, p, r);
	} else if (asset_find(evhttp_uri_get_path(uri), &(struct asset){ 0 })) {
		answer(w, &(struct browser){ 0 }, r);
	} else if (!is_private(d) && (!mine || tablets_is_host(w, host))) {
		tablets_answer(w, r);
	} else {
		answer_stranger(w, r, mine);
	}
}

/* --- opening --- */

static struct bufferevent *make_stream(struct event_base *base, void *arg)
{
	struct door *d = arg;
	if (!d->cert)
		return guests_add(&d->guests, bufferevent_socket_new(base, -1, 0));
	struct ssl_st *session = tls_accept(d->cert, -1);
	return guests_add(&d->guests, !session ? NULL : bufferevent_openssl_socket_new(
		base, -1, session, BUFFEREVENT_SSL_ACCEPTING, BEV_OPT_CLOSE_ON_FREE));
}

int door_open(struct door *d, struct web *w, const char *host, uint16_t *port, struct fault *f)
{
	struct sockaddr_in at = { 0 };
	socklen_t size = sizeof at;
	d->web = w;
	d->guests = (struct guests){ .came = on_guest, .ctx = d, .life_s = STRANGER_S };
	d->server = evhttp_new(w->base);
	guests_open(&d->guests, w->base);
	evhttp_set_max_headers_size(d->server, HEADERS_MAX);
	evhttp_set_max_body_size(d->server, WEB_BODY_MAX);
	evhttp_set_allowed_methods(d->server, EVHTTP_REQ_GET | EVHTTP_REQ_HEAD | EVHTTP_REQ_POST);
	evhttp_set_timeout(d->server, IDLE_S);
	evhttp_set_bevcb(d->server, make_stream, d);
	evhttp_set_gencb(d->server, on_request, d);
	d->guests.bound = evhttp_bind_socket_with_handle(d->server, host, *port);
	if (!d->guests.bound)
		return fault_set(f, FAULT_BUSY, "cannot listen on %s:%u. Check that the port is "
						"free, and that the address belongs to this "
						"computer", host, *port);
	getsockname(evhttp_bound_socket_get_fd(d->guests.bound), (struct sockaddr *)&at, &size);
	*port = ntohs(at.sin_port);
	return 0;
}

void door_close(struct door *d)
{
	if (d->server)
		evhttp_free(d->server);
	guests_close(&d->guests);
	tls_close(d->cert);
	*d = (struct door){ 0 };
}
