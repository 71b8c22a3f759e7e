/*
 * Reads any message of event.proto by its descriptor. With the table of kind.h this is enough to
 * check, draft and show events, so that no field is listed twice.
 */
#ifndef TRAC_EVENT_REFLECT_H
#define TRAC_EVENT_REFLECT_H

#include <stddef.h>
#include <stdint.h>

#include <protobuf-c/protobuf-c.h>

/* Number of values of a field: 0 or 1, or the length of a list. It is inline because a walk over
 * an event asks about some seventy fields, most of them absent. */
static inline size_t field_count(const ProtobufCMessage *m, const ProtobufCFieldDescriptor *f)
{
	const void *const quantifier = (const uint8_t *)m + f->quantifier_offset;
	if (f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF)
		return *(const uint32_t *)quantifier == f->id;
	if (f->label == PROTOBUF_C_LABEL_REPEATED)
		return *(const size_t *)quantifier;
	if (f->type == PROTOBUF_C_TYPE_STRING || f->type == PROTOBUF_C_TYPE_MESSAGE)
		return *(const void *const *)((const uint8_t *)m + f->offset) != NULL;
	return *(const protobuf_c_boolean *)quantifier != 0;
}

/*
 * Pointer to the i-th value, i < field_count(), in the type of the generated struct (int for
 * enumerations, uint32_t, char *, ProtobufCBinaryData, ...).
 */
const void *field_value(const ProtobufCMessage *m, const ProtobufCFieldDescriptor *f,
			size_t i);

/* The same, for the types that are pointers. */
const char *field_text(const ProtobufCMessage *m, const ProtobufCFieldDescriptor *f, size_t i);
const ProtobufCMessage *field_message(const ProtobufCMessage *m,
				      const ProtobufCFieldDescriptor *f, size_t i);

/* Size of one value in memory. */
size_t field_value_size(const ProtobufCFieldDescriptor *f);

/* Compares two words as people write them: "Réemploi" is "reemploi", "vente solidaire" is
 * "vente_solidaire" (proto/ident/fold.h). */
bool word_is(const char *a, const char *b);

#endif
