/*
 * Pings, the timeouts of silent connections, and the detection of paths that lose large packets.
 *
 * A ping also acknowledges requests. Its nonce is the number of Want messages sent so far, and a
 * peer answers in order, so the pong shows which requests the peer has read.
 */
#ifndef TRAC_GOSSIP_KEEPALIVE_H
#define TRAC_GOSSIP_KEEPALIVE_H

#include "daemon/gossip/connection.h"
#include "proto/wire/reason.h"

/* The time within which a peer must reply to keepalive_challenge(). */
#define KEEPALIVE_CHALLENGE_MS 15000

struct keepalive *keepalive_create(struct context *ctx);
void keepalive_attach(const struct context *ctx, struct connection *c);

/* Call it for every accepted message, before the functions for its type. */
void keepalive_note_message(const struct context *ctx, struct connection *c);
void keepalive_receive_ping(struct context *ctx, const struct connection *c, uint64_t nonce);
void keepalive_receive_pong(struct keepalive *k, struct connection *c, uint64_t nonce);
/* Handles a peer's Bye with CLOSE_MTU, by raising the same alert at this node. */
void keepalive_receive_mtu_error(struct keepalive *k, const struct connection *c,
				 const struct fault *f);
/* These handle GOSSIP_ON_TRAFFIC and GOSSIP_ON_BLOCKAGE. */
void keepalive_note_traffic(struct context *ctx, struct connection *c);
void keepalive_note_blockage(const struct context *ctx, struct connection *c);

void keepalive_ping(struct context *ctx, struct connection *c);
/* Pings a connection whose peer may have restarted, and closes it soon unless it replies. */
void keepalive_challenge(struct context *ctx, struct connection *c);
bool keepalive_is_challenged(const struct connection *c);

/* Returns when a silent connection must be closed, and when it is pinged. Either may be NEVER. */
int64_t keepalive_timeout_ms(const struct connection *c);
int64_t keepalive_ping_ms(const struct connection *c);
/* Writes the reason for closing a connection that has timed out. It may raise an alert. */
void keepalive_explain_timeout(struct keepalive *k, const struct connection *c, struct fault *f);

/* Returns the time of the last message or of the last moving bytes. */
int64_t keepalive_alive_ms(const struct connection *c);

/* --- for requests --- */

/* Returns the sequence number of a Want that is being sent. */
uint64_t keepalive_number_request(struct connection *c);
/* Returns true if a pong has shown that the peer has read this request. */
bool keepalive_is_acknowledged(const struct connection *c, uint64_t sequence);
/* Returns the time of the last pong or of the last moving bytes. */
int64_t keepalive_moved_ms(const struct connection *c);
/* Returns when to ping a peer from which a frame has been awaited since the given time. */
int64_t keepalive_probe_ms(const struct connection *c, int64_t awaited_since_ms);

#endif
