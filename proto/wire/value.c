/* Values of protobuf fields, read from the wire. */
#include "proto/wire/value.h"

#define TYPES(X) \
	X(INT32, WIRE_VARINT, uint32_t) \
	X(SINT32, WIRE_VARINT, uint32_t) \
	X(UINT32, WIRE_VARINT, uint32_t) \
	X(INT64, WIRE_VARINT, uint64_t) \
	X(SINT64, WIRE_VARINT, uint64_t) \
	X(UINT64, WIRE_VARINT, uint64_t) \
	X(BOOL, WIRE_VARINT, protobuf_c_boolean) \
	X(ENUM, WIRE_VARINT, uint32_t) \
	X(FIXED32, WIRE_32, uint32_t) \
	X(SFIXED32, WIRE_32, uint32_t) \
	X(FLOAT, WIRE_32, uint32_t) \
	X(FIXED64, WIRE_64, uint64_t) \
	X(SFIXED64, WIRE_64, uint64_t) \
	X(DOUBLE, WIRE_64, uint64_t) \
	X(STRING, WIRE_SIZED, char *) \
	X(BYTES, WIRE_SIZED, ProtobufCBinaryData) \
	X(MESSAGE, WIRE_SIZED, ProtobufCMessage *)

const uint8_t value_wire[VALUE_TYPES] = {
#define X(type, wire, held) [PROTOBUF_C_TYPE_##type] = wire,
	TYPES(X)
#undef X
};

const uint8_t value_size[VALUE_TYPES] = {
#define X(type, wire, held) [PROTOBUF_C_TYPE_##type] = sizeof(held),
	TYPES(X)
#undef X
};
