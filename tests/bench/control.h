/* Client for tracd's control socket in the benchmark: framed requests and complete replies.
 * Unlike the client of trac it uses many connections at once. */
#ifndef TRAC_BENCH_CONTROL_H
#define TRAC_BENCH_CONTROL_H

#include <stddef.h>
#include <stdint.h>

#include "proto/wire/control.pb-c.h"

struct control {
	int fd;
	uint8_t *data;               /* the reply with its 4 bytes of length */
	size_t used, room;
};

/* Returns false if tracd does not answer (yet). */
bool control_open(struct control *c, const char *home);
void control_close(struct control *c);
void control_ask(struct control *c, const Trac__Request *q);
/* Sends a request that is already framed. */
void control_send(struct control *c, const uint8_t *bytes, size_t size);
/* Allocates a frame with the request; returns its size. */
size_t control_frame(const Trac__Request *q, uint8_t **frame);
/* Reads what is available; returns true when a reply is complete. blocks: waits for it. */
bool control_receive(struct control *c, bool blocks);
/* Takes the complete reply; the caller frees it with trac__reply__free_unpacked(). Exits if
 * tracd refused. */
Trac__Reply *control_reply(struct control *c);
/* Takes the complete reply without unpacking it; returns its size. */
size_t control_skip(struct control *c);
/* Sends a request and waits for the reply. */
Trac__Reply *control_call(struct control *c, const Trac__Request *q);
/* Returns false if tracd does not answer. */
bool control_status(const char *home, Trac__Reply **reply);

#endif
