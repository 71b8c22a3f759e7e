/*
 * Messages over a stream socket on libevent: a u32 length in big-endian order, then so many bytes.
 * Used for the control socket and for the socket pairs of children.
 *
 * Both directions have limits. A received message longer than message_max closes the channel.
 * channel_send() refuses a message if more than queue_max bytes would wait to be sent.
 */
#ifndef TRAC_COMMON_CHANNEL_H
#define TRAC_COMMON_CHANNEL_H

#include "proto/base/bytes.h"

struct event_base;
struct channel;

struct channel_calls {
	/* A whole message, borrowed for the call. The callee may call channel_destroy(). */
	void (*message)(void *ctx, struct span bytes);
	/* The other side closed the socket or broke the framing; why gives the reason. The callee
	 * must destroy the channel. */
	void (*closed)(void *ctx, const char *why);
	/* All that was queued has been written; may be NULL. */
	void (*drained)(void *ctx);
	void *ctx;
};

/* Creates a channel that owns fd, a connected stream socket, and makes it non-blocking. NULL: fd is
 * not usable, and is closed. */
struct channel *channel_create(struct event_base *base, int fd, size_t message_max,
			       size_t queue_max, const struct channel_calls *calls);
void channel_destroy(struct channel *c);     /* NULL is allowed; queued bytes are lost */
/* Sends a copy of bytes. -1: the queue is full, nothing was queued. */
int channel_send(struct channel *c, struct span bytes);
/* The same without a copy: takes the memory of b if some of it has to be queued. */
int channel_send_buffer(struct channel *c, struct buffer *b);
/* channel_send() for a reply. If the next request has already arrived, a short reply is queued, so
 * that the replies to many requests share one system call. */
int channel_reply(struct channel *c, struct span bytes);
size_t channel_queued(const struct channel *c);
/* Stops and resumes reading, for back-pressure. */
void channel_pause(struct channel *c, bool pause);

#endif
