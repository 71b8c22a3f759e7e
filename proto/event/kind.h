/*
 * The vocabulary: one table of the 31 kinds of events, with the fields of each, their bounds and
 * their words. It is used to validate events, to explain a kind, to read `field=value` and JSON,
 * and to name things in English and French. doc/vocabulary.md lists it.
 *
 * A field has its protobuf name ("device_type"). A value of an enumeration has a word ("laptop",
 * French "portable"). Both languages are accepted from users; files and JSON are written in
 * English.
 */
#ifndef TRAC_EVENT_KIND_H
#define TRAC_EVENT_KIND_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/wire/event.pb-c.h"

struct field_rule {
	const char *name;       /* protobuf name of the field */
	bool required;          /* A complete event has this field. */
	bool is_detail;         /* Only strict mode insists on this required field. */
	bool may_be_zero;       /* numbers: 0 is a value; lists: may be empty */
	uint64_t least, most;   /* bounds of numbers, 0 and 0: none; size of bytes */
};

struct kind {
	unsigned tag;           /* field number in the oneof, also body_case */
	const char *name;       /* donation_announced: also the protobuf field */
	const char *name_fr;    /* don_annonce */
	const char *label;      /* English name for people; the CLI translates it */
	const char *label_fr;
	bool needs_device;      /* at least one identifier in the envelope */
	/* all fields of the body, in the order of their tags; ends with a NULL name */
	const struct field_rule *field;
};

#define KIND_COUNT 34

const struct kind *kind_at(unsigned i);                /* 0 to KIND_COUNT - 1 */
const struct kind *kind_by_tag(unsigned tag);          /* NULL: unknown */
/* Whether people call it so: a word or label of either language, of today or an earlier release. */
bool kind_is_called(const struct kind *k, const char *name);
const struct kind *kind_by_name(const char *name);     /* NULL: none is called so */
const ProtobufCMessageDescriptor *kind_body_type(const struct kind *k);

/* The rules of a body or of a message nested in an event. NULL: the type is not from
 * event.proto. */
const struct field_rule *message_rules(const ProtobufCMessageDescriptor *type);

/* The word for a value of an enumeration, such as "laptop", or the French word with fr. NULL: the
 * value is unknown or UNSPECIFIED (0). */
const char *word_of(const ProtobufCEnumDescriptor *e, int value, bool fr);
/* The same in a form for reading, such as "numéro de série". */
const char *word_label(const ProtobufCEnumDescriptor *e, int value, bool fr);
/* The value for a word or label of either language, as word_is() compares them. -1: unknown. */
int word_value(const ProtobufCEnumDescriptor *e, const char *word);

#define FIELD_NAME_SIZE 64

/* The name of a field for people: "donor type", "type de donateur". Fields without one: name. */
const char *field_label(const char *name, bool fr);
/* Reads the name of a field as people type it: the name itself, or its French label, "fabricant" or
 * "type_de_donateur" as word_is() compares them, also in parts: "disque.capacite". Writes the
 * program's name, or what was typed (shorter than FIELD_NAME_SIZE) if it is none. k: the kind of
 * the event; NULL: any. FAULT_INPUT: it may be two fields. */
int field_typed(const struct kind *k, const char *typed, char out[FIELD_NAME_SIZE],
		struct fault *f);

/* Whether a field of an event takes one value, no list and no identifiers. Writes the name by which
 * the program knows it: "price" and "price_cents" are one field. */
bool field_is_single(const struct kind *k, const char *name, char field[FIELD_NAME_SIZE]);

/* The French label in one word, as it may be typed: "type_de_donateur". */
void field_french(const char *name, char out[FIELD_NAME_SIZE]);
/* The same for any name of the vocabulary: of a field, a kind of event or of an identifier, as
 * "mis_à_disposition" and "IMEI". false: it is none, and out is name. */
bool vocabulary_name(const char *name, char out[FIELD_NAME_SIZE]);
/* The name or French label that a mistyped one probably stands for. false: none is near. */
bool field_near(const struct kind *k, const char *typed, char out[FIELD_NAME_SIZE]);

/* The words that a refusal lists: "laptop, tablet, ..."; shortened when there are many. */
struct choices {
	char text[200];
};
struct choices word_choices(const ProtobufCEnumDescriptor *e);
/* The French labels for a list that word_choices() made. false: it made no such text. */
bool choices_french(const char *english, struct choices *out);

/* The body of an event, and its kind. NULL when the kind is unknown to this version. */
const ProtobufCMessage *event_body(const Trac__Event *e, const struct kind **kind);

#endif
