/* Splits a request body into JSON objects: the elements of an array, or JSON lines. It only finds
 * their boundaries; the caller parses each one. No I/O. */
#ifndef TRAC_API_OBJECTS_H
#define TRAC_API_OBJECTS_H

#include "proto/base/bytes.h"

struct objects {
	struct span rest;
	bool is_array;
	unsigned count; /* returned so far */
};

void objects_begin(struct objects *o, struct span body);
/* Returns 1 with the next object, 0 at the end, or -1 if the body has neither of the forms. */
int objects_next(struct objects *o, struct span *object);

#endif
