/* Finds the event that the path of a request names. */
#ifndef TRAC_API_ROUTE_EVENT_H
#define TRAC_API_ROUTE_EVENT_H

#include "cli/core/provenance/provenance.h"
#include "cli/workshop/api/route.h"

/* Looks up call->identifier, which is an id of an event of this node or any event's reference.
 * Returns a line of q, or NULL as a handler fails. Call query_clear() also after a failure. */
const struct life_line *api_find_event(struct api_call *call, struct query *q, struct fault *f);

#endif
