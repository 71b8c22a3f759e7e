/* Reads the JSON lines that trac export events writes, so that trac import can record them. */
#ifndef TRAC_IMPORT_EXPORTED_H
#define TRAC_IMPORT_EXPORTED_H

#include <jansson.h>

#include "proto/members/registry.h"

/* Returns the line as an object if it is an exported event, otherwise NULL. The caller frees it. */
json_t *exported_parse(const char *text, size_t size);

/* Whether the line is the cursor with which trac export events --after ends its output. */
bool exported_is_cursor(const char *text, size_t size);

/*
 * Converts an exported event into events as fields_from_json() reads them. Returns an array that
 * the caller frees: the event with its id and date, then a link for each identifier of its device
 * that does not fit into it. The array is empty for an event that did not count.
 *
 * Returns NULL and a fault if another member of this network recorded the event. linked is an
 * object that remembers the links of earlier lines, so that each is returned once.
 */
json_t *exported_events(const json_t *line, const struct registry *members, const char *self,
			json_t *linked, struct fault *f);

#endif
