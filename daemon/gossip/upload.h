/*
 * An *upload* is the transfer of a workshop's own log from that workshop to a server.
 *
 * All servers of a workshop learn of new entries at the same time. If each fetched a backlog, the
 * entries would cross the workshop's line several times. On a slow line, the servers therefore
 * cooperate:
 *
 *  - A server begins with a small request, and asks for more as long as the line keeps up.
 *  - If the entries arrive slowly, it reports its progress to the other servers.
 *  - It pauses while a server that *precedes* it reports progress, and fetches from that server.
 */
#ifndef TRAC_GOSSIP_UPLOAD_H
#define TRAC_GOSSIP_UPLOAD_H

#include "daemon/gossip/wants.h"

void upload_attach(struct connection *c);

/* Returns how many of `count` entries the next want may request. 0 means to await a frame. */
uint32_t upload_limit_want(const struct context *ctx, struct connection *c, uint32_t row,
			   uint32_t count);
void upload_note_frame(const struct context *ctx, struct connection *c, const struct want *want);

/* Returns the time before which nothing of a log is requested on this connection. */
int64_t upload_pause_until(const struct context *ctx, const struct wants *wants,
			   struct connection *c, uint32_t row);

/* Returns the row of the peer's log if a slow upload has progressed since the last call, and
 * otherwise NO_ROW. */
uint32_t upload_check_progress(const struct context *ctx, struct connection *c);
/* Reports to the other servers how many entries of the log this node holds. */
void upload_report(struct context *ctx, uint32_t row);

#endif
