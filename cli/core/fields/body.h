/* Renders the body of an event as text for people and as JSON. */
#ifndef TRAC_FIELDS_BODY_H
#define TRAC_FIELDS_BODY_H

#include <jansson.h>

#include "proto/event/kind.h"

/* Appends the event as text: "Data erased: medium: WD-123 SSD 256 GB, result: success". Text
 * from others is made safe for a terminal. */
void body_words(const Trac__Event *e, bool french, struct buffer *out);
/* What an event says that is of no kind that is known here. */
const char *kindless_words(const Trac__Event *e);
/* The fields as an object, named as in the JSON lines that trac record reads. NULL: unknown
 * kind. */
json_t *body_json(const Trac__Event *e);
/* Adds the same to fields, as they would be typed. */
struct fields;
int body_fields(const Trac__Event *e, struct fields *to, struct fault *f);
/* The attachments of the event as an array. */
json_t *attachments_json(const Trac__Event *e);

/* Appends "serial 5CD1234 (HP)". */
void identifier_words(const char *kind, const char *value, const char *scope,
		      struct buffer *out);
/* Appends a number of that field as people read it: "8 GB", "12.50 EUR", "15 min". */
void number_words(const char *name, uint64_t n, bool french, struct buffer *out);
/* The translated unit of its numbers, such as "min", by the end of its name; NULL: none. */
const char *field_unit(const char *name);

#endif
