/*
 * One value of a protobuf field, as read from the wire and as stored in the structs of protobuf-c.
 * Used by what unpacks, and by what only looks for a field.
 */
#ifndef TRAC_WIRE_VALUE_H
#define TRAC_WIRE_VALUE_H

#include <string.h>

#include <protobuf-c/protobuf-c.h>

#include "proto/base/bytes.h"

enum wire_type { WIRE_VARINT, WIRE_64 = 1, WIRE_SIZED = 2, WIRE_32 = 5 };

#define FIELD_NUMBER_MAX ((1u << 29) - 1)
#define TAG_SIZE_MAX 5
#define LENGTH_SIZE_MAX 5
#define VARINT_SIZE_MAX 10
#define VALUE_TYPES (PROTOBUF_C_TYPE_MESSAGE + 1)

/* Wire type and size in memory, indexed by ProtobufCType. */
extern const uint8_t value_wire[VALUE_TYPES];
extern const uint8_t value_size[VALUE_TYPES];

/* A value, borrowed from the input. */
struct value {
	unsigned number;          /* of the field */
	unsigned wire;            /* an enum wire_type */
	const uint8_t *raw;       /* everything after the tag */
	struct span bytes;        /* the content, unless it is a varint */
	uint64_t varint;
};

/* These functions are inline because they run for every field of every event. */

/* Reads a varint of at most max bytes. r fails when it is longer or incomplete. */
static inline uint64_t value_varint(struct reader *r, unsigned max)
{
	const uint8_t *const at = r->data;
	if (r->left > 0 && at[0] < 0x80) {
		r->data++;
		r->left--;
		return at[0];
	}
	const size_t most = r->left < max ? r->left : max;
	uint64_t v = 0;
	for (size_t i = 0; i < most; i++) {
		v |= (uint64_t)(at[i] & 0x7f) << (7 * i);
		if (at[i] < 0x80) {
			r->data += i + 1;
			r->left -= i + 1;
			return v;
		}
	}
	r->failed = true;
	return 0;
}

/* Reads a tag and its value. false: the input is not protobuf, and v must not be used. */
__attribute__((always_inline))
static inline bool value_read(struct reader *r, struct value *v)
{
	uint64_t tag = value_varint(r, TAG_SIZE_MAX);
	uint64_t number = tag >> 3;
	size_t size = 0;
	v->raw = r->data;
	v->wire = tag & 7;
	switch (v->wire) {
	case WIRE_VARINT:
		v->varint = value_varint(r, VARINT_SIZE_MAX);
		break;
	case WIRE_64:
		size = 8;
		break;
	case WIRE_32:
		size = 4;
		break;
	case WIRE_SIZED:
		size = value_varint(r, LENGTH_SIZE_MAX);
		break;
	default:
		r->failed = true;
	}
	if (r->failed || size > r->left || number == 0 || number > FIELD_NUMBER_MAX)
		return false;
	v->number = (unsigned)number;
	v->bytes = (struct span){ r->data, size };
	r->data += size;
	r->left -= size;
	return true;
}

/* Stores a number as its type is held in memory, in value_size[type] bytes. One that is wider than
 * its field loses its upper bits, as protobuf specifies. */
static inline void value_store_varint(ProtobufCType type, uint64_t v, void *to)
{
	if (type == PROTOBUF_C_TYPE_SINT32)
		v = (uint32_t)v >> 1 ^ (0 - (v & 1));
	if (type == PROTOBUF_C_TYPE_SINT64)
		v = v >> 1 ^ (0 - (v & 1));
	if (type == PROTOBUF_C_TYPE_BOOL) {
		*(protobuf_c_boolean *)to = v != 0;
	} else if (value_size[type] == sizeof(uint32_t)) {
		uint32_t low = (uint32_t)v;
		memcpy(to, &low, sizeof low);
	} else {
		memcpy(to, &v, sizeof v);
	}
}

#endif
