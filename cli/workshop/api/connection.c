/* The I/O of one connection. It blocks only the process that serves this client. */
#include "cli/workshop/api/connection.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cli/core/output/clock.h"

/* For a whole head, including the idle time before it and the TLS handshake. */
#define HEAD_MS 30000
/* For a whole body in either direction: 16 MiB at 450 kbit/s. */
#define BODY_MS 300000
#define LINGER_MS 2000
/* The first byte of a TLS handshake. No HTTP method begins with it. */
#define TLS_HANDSHAKE 0x16

static const struct http_error head_too_large = { 431, "The URL and the headers are too large." };
static const struct http_error incomplete = { 408, "The request did not arrive completely." };

static void read_peer(struct connection *c)
{
	union {
		struct sockaddr any;
		struct sockaddr_in v4;
		struct sockaddr_in6 v6;
	} a = { 0 };
	socklen_t size = sizeof a;
	if (getpeername(c->fd, &a.any, &size) < 0)
		return;
	const bool is_v6 = a.any.sa_family == AF_INET6;
	if (is_v6 && !IN6_IS_ADDR_V4MAPPED(&a.v6.sin6_addr)) {
		inet_ntop(AF_INET6, &a.v6.sin6_addr, c->peer, sizeof c->peer);
		c->is_loopback = IN6_IS_ADDR_LOOPBACK(&a.v6.sin6_addr);
		return;
	}
	const uint8_t *v4 = is_v6 ? a.v6.sin6_addr.s6_addr + 12 : (const uint8_t *)&a.v4.sin_addr;
	inet_ntop(AF_INET, v4, c->peer, sizeof c->peer);
	c->is_loopback = v4[0] == IN_LOOPBACKNET;
}

void connection_open(struct connection *c, int fd, const struct tls *tls)
{
	c->fd = fd;
	c->peer[0] = '\0';
	c->is_loopback = false;
	c->tls = tls;
	c->session = NULL;
	c->used = 0;
	setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){ 1 }, sizeof(int));
	read_peer(c);
}

static bool wait_until(const struct connection *c, short events, int64_t deadline)
{
	const int64_t left = deadline - clock_steady_ms();
	struct pollfd p = { .fd = c->fd, .events = events };
	return events && left > 0 && poll(&p, 1, (int)left) > 0;
}

static bool detect_tls(struct connection *c, int64_t deadline)
{
	const struct tls *tls = c->tls;
	uint8_t first;
	c->tls = NULL;
	if (!wait_until(c, POLLIN, deadline) || recv(c->fd, &first, 1, MSG_PEEK) != 1)
		return false;
	return first != TLS_HANDSHAKE || (c->session = tls_accept(tls, c->fd));
}

/* Appends at least one byte to c->in, which must not be full. */
static bool receive(struct connection *c, int64_t deadline)
{
	short wait = 0;
	if (clock_steady_ms() >= deadline)
		return false;
	do {
		uint8_t *to = c->in + c->used;
		const size_t room = sizeof c->in - c->used;
		const ssize_t n = c->session ? tls_read(c->session, to, room, &wait)
					     : recv(c->fd, to, room, 0);
		if (n >= 0) {
			c->used += (size_t)n;
			return n > 0;
		}
		if (!c->session)
			wait = errno == EAGAIN ? POLLIN : 0;
	} while (wait_until(c, wait, deadline));
	return false;
}

static void consume(struct connection *c, size_t size)
{
	c->used -= size;
	memmove(c->in, c->in + size, c->used);
}

bool connection_read_head(struct connection *c, struct http_request *r,
			  const struct http_error **error)
{
	const int64_t deadline = clock_steady_ms() + HEAD_MS;
	size_t size;
	*r = (struct http_request){ .method = "", .path = "" };
	if (c->tls && !detect_tls(c, deadline))
		return false;
	while (!(size = http_head_size((struct span){ c->in, c->used }))) {
		*error = c->used == sizeof c->in ? &head_too_large : &incomplete;
		if (c->used == sizeof c->in || !receive(c, deadline))
			return c->used > 0;
	}
	memcpy(c->head, c->in, size);
	consume(c, size);
	*error = http_parse_head(c->head, size, r);
	return true;
}

static const struct http_error *read_chunked(struct connection *c, struct buffer *body,
					     int64_t deadline)
{
	struct http_chunks chunks = { 0 };
	do {
		struct span in = { c->in, c->used };
		const struct http_error *error = http_decode_chunks(&chunks, &in, body);
		consume(c, c->used - in.size);
		if (error || chunks.state == CHUNK_DONE)
			return error;
	} while (receive(c, deadline));
	return &incomplete;
}

const struct http_error *connection_read_body(struct connection *c, const struct http_request *r,
					      struct buffer *body)
{
	static const uint8_t proceed[] = "HTTP/1.1 100 Continue\r\n\r\n";
	const int64_t deadline = clock_steady_ms() + BODY_MS;
	if (r->content_length > body->max)
		return &http_too_large;
	if (r->expects_continue)
		connection_write(c, (struct span){ proceed, sizeof proceed - 1 });
	if (r->is_chunked)
		return read_chunked(c, body, deadline);
	while (body->used < r->content_length && !body->failed) {
		if (!c->used && !receive(c, deadline))
			return &incomplete;
		const size_t left = r->content_length - body->used;
		const size_t size = left < c->used ? left : c->used;
		write_bytes(body, c->in, size);
		consume(c, size);
	}
	return body->failed ? &http_too_large : NULL;
}

bool connection_write(struct connection *c, struct span bytes)
{
	const int64_t deadline = clock_steady_ms() + BODY_MS;
	while (bytes.size) {
		short wait = 0;
		const ssize_t n = c->session ? tls_write(c->session, bytes.data, bytes.size, &wait)
					     : send(c->fd, bytes.data, bytes.size, MSG_NOSIGNAL);
		if (n < 0 && !c->session && errno == EAGAIN)
			wait = POLLOUT;
		if (n > 0)
			bytes = (struct span){ bytes.data + n, bytes.size - (size_t)n };
		else if (!wait_until(c, wait, deadline))
			return false;
	}
	return true;
}

bool connection_pause(const struct connection *c, int ms)
{
	return !wait_until(c, POLLRDHUP, clock_steady_ms() + ms);
}

/* Closing a socket with unread input resets the connection, which can discard the response. */
void connection_close(struct connection *c)
{
	const int64_t deadline = clock_steady_ms() + LINGER_MS;
	tls_end(c->session);
	c->session = NULL;
	shutdown(c->fd, SHUT_WR);
	do
		c->used = 0;
	while (receive(c, deadline));
	close(c->fd);
}
