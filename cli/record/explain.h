/* Describes the fields of events for people. */
#ifndef TRAC_RECORD_EXPLAIN_H
#define TRAC_RECORD_EXPLAIN_H

#include "proto/event/kind.h"

#define ACCEPTED_SIZE 1024

/* Writes what a field such as "medium.type" accepts. Returns false for an unknown field. */
bool field_accepted(const struct kind *k, const char *name, bool french, char out[ACCEPTED_SIZE]);

#endif
