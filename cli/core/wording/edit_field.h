/* The fields of a device that can be edited, and their values in words. */
#ifndef TRAC_WORDING_EDIT_FIELD_H
#define TRAC_WORDING_EDIT_FIELD_H

#include "proto/base/bytes.h"
#include "proto/event/event.h"

/* This separates the old value from the new one in the answer of a recorded edit. */
#define EDIT_BECOMES " → "
/* An edit of one event has this answer for each field, because the values may be private. */
#define EDIT_EVENT_FIELD "event_field"
/* The answer of an edit that has moved an event: both devices, joined by EDIT_BECOMES. */
#define EDIT_MOVED "moved"

enum edit_field {
	EDIT_IMEI,
	EDIT_SERIAL,
	EDIT_BRAND,
	EDIT_MODEL,
	EDIT_TYPE,
	EDIT_CPU,
	EDIT_MEMORY,
	EDIT_YEAR,
	EDIT_AGREEMENT,
	EDIT_SENSITIVITY,
	EDIT_DONOR,
	EDIT_DONOR_TYPE,
	EDIT_LOT,
	EDIT_DUE,
	EDIT_DISKS,
	EDIT_FIELDS
};

/* Returns the name of the answer, or the translated label. */
const char *edit_name(enum edit_field field);
const char *edit_label(enum edit_field field);
/* Returns the words from which the value is chosen, or NULL. */
const ProtobufCEnumDescriptor *edit_words(enum edit_field field);
/* Returns the translated name of a value of EDIT_DISKS, which is a number or "unknown". */
const char *edit_disks_label(const char *value);
/* Appends a value for people to read, or as they would type it. */
void edit_write_value(enum edit_field field, const char *value, bool french, struct buffer *out);
void edit_write_typed(enum edit_field field, const char *value, bool french, struct buffer *out);
/* Appends one stored answer of a recorded edit: ", model: T470 → T480". */
void edit_write_answer(const char *name, const char *value, bool french, struct buffer *out);

#endif
