/* Generates the JSON Schemas of events from the tables that validate them (proto/event/kind.h). */
#ifndef TRAC_API_EVENT_SCHEMA_H
#define TRAC_API_EVENT_SCHEMA_H

#include <jansson.h>

/* Completes the schemas of the OpenAPI document: NewEvent and one schema for each kind, the
 * identifiers in NewEventCommon, and the body of each kind in Event. */
void event_schemas_add(json_t *schemas);

#endif
