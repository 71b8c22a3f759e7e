/* The doors: which addresses are listened on, and for which names they answer. */
#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/socket.h>

#include <event2/bufferevent.h>
#include <event2/http.h>

#include "daemon/http/http.h"

static struct bufferevent *on_guest(struct event_base *base, void *arg)
{
	return guests_add(arg, bufferevent_socket_new(base, -1, 0));
}

/* --- requests --- */

/* True if the Host header has this name, and no port or the one given; 0: any. This refuses
 * requests of foreign web pages whose name was made to resolve to this machine (DNS rebinding). */
static bool host_is(const char *header, const char *host, uint16_t port)
{
	const size_t size = strlen(host);
	char with_port[16];
	if (size == 0 || strncasecmp(header, host, size) != 0)
		return false;
	snprintf(with_port, sizeof with_port, ":%u", port);
	header += size;
	return *header == '\0' || (port ? !strcmp(header, with_port) : *header == ':');
}

static bool host_is_ours(const struct door *d, struct evhttp_request *r)
{
	const char *header = evhttp_find_header(evhttp_request_get_input_headers(r), "Host");
	return header && (host_is(header, "localhost", d->port) ||
			  host_is(header, "127.0.0.1", d->port) ||
			  host_is(header, "[::1]", d->port) || host_is(header, d->host, d->port) ||
			  /* a proxy may have any, or leave it out */
			  (d->is_public && host_is(header, d->http->site, 0)));
}

static void on_request(struct evhttp_request *r, void *arg)
{
	struct door *d = arg;
	if (d->is_exposed || host_is_ours(d, r))
		route(d, r);
	else if (d->is_public)
		show_refusal(d->http, r, 403, "Ce site ne porte pas ce nom. Son administrateur doit "
			     "l'écrire dans public_url, dans tracd.conf.",
				"unknown host name. Set public_url in tracd.conf to the name that "
				"the proxy forwards");
	else
		show_refusal(d->http, r, 403, "Cette adresse ne sert que cette machine.",
			     "the Host header must be localhost, 127.0.0.1 or [::1], because this "
			     "address serves only this machine");
}

/* --- opening --- */

static bool is_loopback(const char *host)
{
	struct in_addr v4;
	struct in6_addr v6;
	if (inet_pton(AF_INET, host, &v4) == 1)
		return ntohl(v4.s_addr) >> 24 == 127;
	return inet_pton(AF_INET6, host, &v6) == 1 && IN6_IS_ADDR_LOOPBACK(&v6);
}

/* Converts [::1], localhost and * to plain addresses. */
static void host_plain(char *to, size_t room, const char *host)
{
	if (strcmp(host, "localhost") == 0)
		host = "127.0.0.1";
	if (strcmp(host, "*") == 0)
		host = "0.0.0.0";
	size_t size = strlen(host);
	if (size > 2 && host[0] == '[' && host[size - 1] == ']')
		snprintf(to, room, "%.*s", (int)(size - 2), host + 1);
	else
		snprintf(to, room, "%s", host);
}

static uint16_t bound_port(struct evhttp_bound_socket *bound)
{
	struct sockaddr_storage address = { .ss_family = AF_UNSPEC };
	socklen_t size = sizeof address;
	getsockname(evhttp_bound_socket_get_fd(bound), (struct sockaddr *)&address, &size);
	if (address.ss_family == AF_INET6)
		return ntohs(((struct sockaddr_in6 *)&address)->sin6_port);
	return ntohs(((struct sockaddr_in *)&address)->sin_port);
}

int door_open(struct http *h, struct door *d, const char *host, uint16_t port, struct fault *f)
{
	d->http = h;
	host_plain(d->host, sizeof d->host, host);
	d->is_exposed = !is_loopback(d->host);
	if (d->is_exposed && d == &h->local)
		return fault_set(f, FAULT_CONFIG, "the setting http accepts only a loopback "
				 "address, not %s. Use 127.0.0.1 or [::1]", host);
	d->server = evhttp_new(h->base);
	d->guests.life_s = LIFE_S;
	guests_open(&d->guests, h->base);
	evhttp_set_max_headers_size(d->server, HEADERS_MAX);
	evhttp_set_max_body_size(d->server, BODY_MAX);
	/* those that nothing takes are refused by a page */
	evhttp_set_allowed_methods(d->server, EVHTTP_REQ_GET | EVHTTP_REQ_HEAD | EVHTTP_REQ_POST |
				   EVHTTP_REQ_PUT | EVHTTP_REQ_DELETE | EVHTTP_REQ_OPTIONS |
				   EVHTTP_REQ_PATCH);
	evhttp_set_timeout(d->server, IDLE_S);
	evhttp_set_bevcb(d->server, on_guest, &d->guests);
	evhttp_set_gencb(d->server, on_request, d);
	d->guests.bound = evhttp_bind_socket_with_handle(d->server, d->host, port);
	if (!d->guests.bound)
		return fault_set(f, FAULT_BUSY, "cannot listen for HTTP on %s:%u. Check that this "
				 "machine has that address, and that no other program uses the port",
				 host, port);
	d->port = bound_port(d->guests.bound);
	return 0;
}

void door_close(struct door *d)
{
	if (d->server)
		evhttp_free(d->server);
	guests_close(&d->guests);
	d->server = NULL;
}
