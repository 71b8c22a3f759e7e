/* Helpers for JSON output with jansson; each call of trac prints one document. */
#ifndef TRAC_OUTPUT_JSON_H
#define TRAC_OUTPUT_JSON_H

#include <jansson.h>
#include <stdio.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

/* Fails for a value that Jansson did not build, because a text is invalid. */
int json_refuse(struct fault *f);
/* Prints the document and a newline; takes ownership of j. Fails if j is NULL. */
int json_print(FILE *out, json_t *j, struct fault *f);
/* {"fault":"INPUT","exit":65,"text":"..."} on one line. */
void json_fault(FILE *out, const struct fault *f);

/* The bytes in hexadecimal. */
json_t *json_hex(struct span bytes);
/* The time in RFC 3339 format, in the given time zone. */
json_t *json_time(int64_t ms, int zone_minutes);
/* The same as json_path(), or null for NULL and "". */
json_t *json_text(const char *text);
/* The text as it is; if it is not valid UTF-8, in its escaped form for people. */
json_t *json_path(const char *path);

/* These return a member of an object, or "" and 0 if it has none of that type. */
const char *text_in(const json_t *o, const char *key);
uint64_t number_in(const json_t *o, const char *key);

#endif
