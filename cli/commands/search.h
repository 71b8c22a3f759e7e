/* Suggestions for a lookup that has found nothing. */
#ifndef TRAC_COMMANDS_SEARCH_H
#define TRAC_COMMANDS_SEARCH_H

#include <jansson.h>

#include "cli/core/inventory/inventory.h"
#include "cli/terminal/verb.h"
#include "proto/base/fault.h"
#include "proto/base/limits.h"
#include "proto/wire/control.pb-c.h"

/* Prints what may be meant: identifiers one mistake away, look-alikes, those that begin with query
 * or hold it. false: there are none, or tracd cannot be reached. */
bool suggest_print(struct context *c, const char *query);
/* Adds the lists "look_alikes" and "begin_so" to an object. */
void suggest_json(struct context *c, const char *query, json_t *to);

#endif
