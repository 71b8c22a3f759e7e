/* What the help of a kind of event gives to type, in English and in French. */
#ifndef TRAC_WORDING_EXAMPLE_H
#define TRAC_WORDING_EXAMPLE_H

#include "proto/event/kind.h"

/* The French name of a kind as it is typed: what people read, if that is one word. */
const char *kind_typed(const struct kind *k);
/* The French word of an enumeration as it is typed: what people read, if it needs no quotes. */
const char *word_typed(const ProtobufCEnumDescriptor *e, int value, char out[FIELD_NAME_SIZE]);

/* The value of a field as a French reader types it: "external" is donateur. What is no word of the
 * field stays as it is. */
const char *value_french(const struct kind *k, const char *field, const char *text,
			 char out[FIELD_NAME_SIZE]);

/* Writes the French name of a field such as "medium.type". Returns out. */
const char *field_name_french(const char *name, char out[FIELD_NAME_SIZE]);

#define EXAMPLE_ROOM 512
/* Returns the FIELD=VALUE words of the kind's example, or NULL. */
const char *example_of(const struct kind *k);
/* Writes the value that the example gives to a field. Returns false if it gives none. */
bool example_value(const struct kind *k, const char *field, char out[EXAMPLE_ROOM]);
/* The fields of an example of conf/data/examples.tsv, as French people type them. Returns out. */
const char *example_french(const struct kind *k, const char *example, char out[EXAMPLE_ROOM]);

#endif
