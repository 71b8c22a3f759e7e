/*
 * A server that fetches a workshop's own log from that workshop. Each server that the workshop is
 * connected to learns of new entries at the same time. If all of them fetched a backlog, it would
 * cross the workshop's line once for each. On a slow line, one server therefore fetches it, and the
 * others get it from that server:
 *
 *  - A server starts with a small request, and asks for more as long as the line keeps up.
 *  - If the entries arrive slowly, it reports to the other servers how many it holds.
 *  - It pauses while a server that precedes it reports progress.
 *
 * A server that hears of no progress fetches everything itself.
 */
#ifndef TRAC_CORE_UPLOAD_H
#define TRAC_CORE_UPLOAD_H

#include "daemon/core/state.h"

/* How many entries of that log the next request to l may ask for. 0: none until a frame arrives. */
uint32_t upload_span(struct core *c, struct link *l, const struct log_row *g);
/* The frame of that slot has arrived. */
void upload_take_frame(struct core *c, struct link *l, const struct want_slot *s);
/* Returns until when nothing of that log is requested from l, because another server provides it.
 * A past time: it may be requested. */
int64_t upload_pause_until(struct core *c, struct link *l, const struct log_row *g);
/* Reports to the other servers how far a slow upload over l has come, if that has changed. */
void upload_report(struct core *c, struct link *l);

#endif
