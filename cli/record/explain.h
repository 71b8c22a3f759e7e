/* Describes the fields of events for people. */
#ifndef TRAC_RECORD_EXPLAIN_H
#define TRAC_RECORD_EXPLAIN_H

#include "cli/core/actions/actions.h"
#include "cli/terminal/verb.h"
#include "proto/event/kind.h"

#define ACCEPTED_SIZE 1024

/* Writes what a field such as "medium.type" accepts. Returns false for an unknown field. */
bool field_accepted(const struct kind *k, const char *name, bool french, char out[ACCEPTED_SIZE]);
/* Appends the names by which users give the fields of an action. `action` may be NULL. */
void explain_list_fields(const struct kind *k, const struct action_type *action, bool french,
			 struct buffer *out);
/* Prints the fields of a kind, or of all kinds for the topic "all". */
int explain_kind(struct context *c, const char *topic, struct fault *f);

#endif
