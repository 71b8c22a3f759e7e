/* The event feed, for trac export events --after and for the HTTP API. */
#ifndef TRAC_EXPORT_FEED_H
#define TRAC_EXPORT_FEED_H

#include "cli/core/provenance/provenance.h"
#include "cli/terminal/verb.h"

/* How often a waiting client asks for new events. */
#define FEED_POLL_MS 200

/*
 * Reads and verifies at most `most` events that the node has stored after the cursor. Returns
 * {"events": [...], "cursor": ..., "more": bool, "restarted": [member]}, or NULL with a fault. The
 * page is empty only if there is nothing more. FAULT_USAGE: the cursor is invalid.
 */
json_t *feed_read(struct client *c, const char *after, unsigned most, struct fault *f);
/* Returns one of the inputs of v as the feed has it. Removes the private fields from that event. */
json_t *feed_event_json(const struct view *v, const struct life_input *input);
/* Whether a page has neither an event nor a restart. */
bool feed_is_empty(const json_t *page);

/* Runs trac export events --after. */
int feed_export(struct context *c, const struct arguments *a, struct fault *f);

#endif
