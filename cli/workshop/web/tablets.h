/*
 * Tablets of the same room. They come over TLS of our own (--listen), or through a proxy that has a
 * certificate (--proxy), and are let in by a QR code or six digits that this machine shows.
 */
#ifndef TRAC_WEB_TABLETS_H
#define TRAC_WEB_TABLETS_H

#include "cli/workshop/web/web.h"

/* Lets tablets in at an address of this machine, or through a proxy that has the https:// address;
 * at another one no longer. Both NULL: nothing changes. */
int tablets_open(struct web *w, const char *listen, const char *proxy, struct fault *f);
void tablets_close(struct web *w);
/* Call it after each turn of the loop. It also renews the QR code. */
void tablets_sweep(struct web *w);
/* Whether others come through a proxy, on loopback. */
bool tablets_has_proxy(const struct web *w);
/* Whether the Host header is that of the room. */
bool tablets_is_host(const struct web *w, const char *host);
/* Answers a browser of the room that is not let in: asks for the code, or takes it. */
void tablets_answer(struct web *w, struct evhttp_request *r);
/* What a phone needs to join. Only for an open room, and valid until the next request. */
struct tablets_codes {
	const char *host, *digits, *secret;
	const struct tls *cert; /* NULL behind a proxy */
};
struct tablets_codes tablets_read_codes(const struct web *w);
/* Writes the card of the settings page that shows how a phone joins. */
void tablets_say(struct visit *v);
/* /room: opens and closes it, or removes a workstation. /room/codes: the codes that are valid now.
 * Only the workshop's computer may use them. */
int tablets_page(struct visit *v, struct fault *f);
/* Asks the server that runs already, by a ticket, to open it. */
int tablets_call(const struct web *w, const char *listen, const char *proxy, struct fault *f);
/* Answers that. */
void tablets_called(struct web *w, struct evhttp_request *r);

/* Writes the QR code of an address, for the camera of a phone. */
void tablets_write_code(struct visit *v, const char *address);

#endif
