/*
 * Unpacks foreign protobuf safely. The decoder of protobuf-c 1.4.1 can take 72 times the input in
 * memory when fed with hostile bytes, accepts invalid UTF-8 and embedded NULs, and keeps unknown
 * fields. All of this is refused or limited here.
 *
 * An unpacked message lies in one arena and is freed in one call.
 */
#ifndef TRAC_WIRE_UNPACK_H
#define TRAC_WIRE_UNPACK_H

#include <protobuf-c/protobuf-c.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

enum unpack_flags {
	UNPACK_STRICT = 0,         /* unknown fields are refused */
	UNPACK_KEEP_UNKNOWN = 1,   /* for events of newer versions: unknown fields are allowed */
	UNPACK_BORROW_BYTES = 2,   /* fields of type bytes point into the input: do not write */
	UNPACK_DROP_UNKNOWN = 4,   /* for messages of newer nodes: unknown fields are skipped */
};

/*
 * Unpacks bytes into a message of this type, using at most UNPACK_BUDGET(bytes.size) of memory.
 * Every string has passed text_is_clean(). The caller checks the lengths of fields and the ranges
 * of enums. A second value for a singular field or for a oneof is refused, because another reader
 * could choose the other value. So is a value whose wire type is not that of its field. The message
 * points into bytes only with UNPACK_BORROW_BYTES. Returns the message, to be freed with
 * unpack_free(), or NULL with FAULT_INPUT.
 */
void *unpack(const ProtobufCMessageDescriptor *type, struct span bytes,
	     int flags, struct fault *f);
void unpack_free(void *message);   /* NULL is harmless */

/* Packs a message that this program built into b. */
void pack(const void *message, struct buffer *b);

#endif
