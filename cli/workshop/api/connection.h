/* Reads from and writes to one client, with or without TLS. Every operation has a deadline. */
#ifndef TRAC_API_CONNECTION_H
#define TRAC_API_CONNECTION_H

#include <netinet/in.h>

#include "cli/workshop/api/http.h"
#include "cli/workshop/api/tls.h"

struct connection {
	int fd;
	char peer[INET6_ADDRSTRLEN];
	bool is_loopback;
	const struct tls *tls;  /* offered until the first byte has arrived; NULL: not offered */
	struct ssl_st *session; /* NULL: plain HTTP */
	size_t used;            /* bytes of `in` that have arrived and are not parsed yet */
	uint8_t in[HTTP_HEAD_MAX];
	char head[HTTP_HEAD_MAX]; /* of the current request */
};

/* Takes over a non-blocking socket. The first byte shows whether the client speaks TLS. */
void connection_open(struct connection *c, int fd, const struct tls *tls);
/* Closes the socket so that the client receives the last response, even while it is sending. */
void connection_close(struct connection *c);

/* Reads the next request, without its body. Returns false if the client has left or stays idle.
 * Otherwise *error is NULL, or the reason to reject the request. */
bool connection_read_head(struct connection *c, struct http_request *r,
			  const struct http_error **error);
/* Reads the body of that request, up to body->max bytes. Returns NULL, or the error. */
const struct http_error *connection_read_body(struct connection *c, const struct http_request *r,
					      struct buffer *body);
/* Returns false if the client has left or does not read. */
bool connection_write(struct connection *c, struct span bytes);
/* Waits for that long. Returns false as soon as the client has left. */
bool connection_pause(const struct connection *c, int ms);

#endif
