/*
 * An event under construction. All fields are set through the descriptors of event.proto, so that
 * no list of them has to be kept here. draft_value.c converts texts to values.
 */
#include "proto/input/draft.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/calendar/commune.h"
#include "proto/event/check.h"
#include "proto/event/reflect.h"
#include "proto/ident/ident.h"
#include "proto/input/input.h"
#include "proto/input/value.h"
#include "proto/wire/unpack.h"

/* A piece of a draft's memory. All pieces are freed together with the draft. */
struct chunk {
	struct chunk *next;
	alignas(16) uint8_t bytes[];
};

/* More than any event that fits into an entry needs. */
#define DRAFT_BYTES_MAX (16 * ENTRY_SIZE_MAX)

void *draft_alloc(struct draft *d, size_t size, struct fault *f)
{
	if (size > DRAFT_BYTES_MAX - d->used) {
		fault_set(f, FAULT_LIMIT, "the event is too long: an entry of the log holds at "
					  "most %d bytes",
			  ENTRY_SIZE_MAX);
		return NULL;
	}
	struct chunk *c = calloc(1, sizeof *c + size);
	c->next = d->memory;
	d->memory = c;
	d->used += size;
	return c->bytes;
}

char *draft_text(struct draft *d, const char *from, size_t size, struct fault *f)
{
	char *copy = draft_alloc(d, size + 1, f);
	if (copy)
		memcpy(copy, from, size);
	return copy;
}

ProtobufCMessage *draft_message(struct draft *d, const ProtobufCMessageDescriptor *type,
				struct fault *f)
{
	ProtobufCMessage *m = draft_alloc(d, type->sizeof_message, f);
	if (m)
		protobuf_c_message_init(type, m);
	return m;
}

struct draft *draft_create(const struct kind *k)
{
	struct fault f;
	struct draft *d = calloc(1, sizeof *d);
	d->kind = k;
	trac__event__init(&d->event);
	d->body = draft_message(d, kind_body_type(k), &f);
	/* the members of the oneof are pointers at the same place */
	d->event.body_case = (Trac__Event__BodyCase)k->tag;
	d->event.collected = (void *)d->body;
	return d;
}

void draft_destroy(struct draft *d)
{
	if (!d)
		return;
	while (d->memory) {
		struct chunk *c = d->memory;
		d->memory = c->next;
		free(c);
	}
	free(d);
}

/* --- names --- */

/* Returns the nested message that a name such as "medium.serial" refers to. In a list it is the
 * last element, or a new one if the field `inner` of the last one is already set. */
static ProtobufCMessage *nested_message(struct draft *d, const ProtobufCFieldDescriptor *field,
					const char *inner, struct fault *f)
{
	size_t count = field_count(d->body, field);
	bool list = field->label == PROTOBUF_C_LABEL_REPEATED;
	if (count > 0) {
		ProtobufCMessage *last =
			*(ProtobufCMessage *const *)field_value(d->body, field, count - 1);
		const ProtobufCFieldDescriptor *in =
			protobuf_c_message_descriptor_get_field_by_name(last->descriptor, inner);
		if (!list || !in || field_count(last, in) == 0)
			return last;
	}
	ProtobufCMessage *m = draft_message(d, field->descriptor, f);
	ProtobufCMessage **to = list ? draft_list_room(d, d->body, field, f)
				     : (void *)((uint8_t *)d->body + field->offset);
	if (!m || !to)
		return NULL;
	*to = m;
	if (list)
		draft_list_commit(d->body, field);
	return m;
}

static int set_named(struct draft *d, const char *name, const char *value, struct fault *f);

const char draft_mistyped_field[] =
	FAULT_WORDS("the event %1s has no field \"%s\": did you mean %1s? To list the fields, run "
		    "trac record --help %1s");
const char draft_unknown_field[] =
	FAULT_WORDS("the event %1s has no field \"%s\". Its fields are date, commune, serial, "
		    "maker, imei, uuid, label, lot, operator,%1s");

static int refuse_field(const struct draft *d, const char *name, struct fault *f)
{
	char known[300] = "", near[FIELD_NAME_SIZE];
	size_t used = 0;
	if (field_near(d->kind, name, near)) {
		fault_set(f, FAULT_INPUT, draft_mistyped_field, d->kind->name,
			  quote_text(name).text, near, d->kind->name);
		return fault_set_field(f, name);
	}
	for (const struct field_rule *r = d->kind->field; r->name; r++) {
		size_t size = strlen(r->name);
		if (used + size + 3 > sizeof known)
			break;
		used += (size_t)snprintf(known + used, sizeof known - used, "%s %s",
					 used ? "," : "", r->name);
	}
	fault_set(f, FAULT_INPUT, draft_unknown_field, d->kind->name, quote_text(name).text, known);
	return fault_set_field(f, name);
}

/* Takes a label, as "type" for device_type, that was read before the kind was known. */
static int unknown_field(struct draft *d, const char *name, const char *value, struct fault *f)
{
	char meant[FIELD_NAME_SIZE];
	struct fault doubt;
	if (strlen(name) < sizeof meant && field_typed(d->kind, name, meant, &doubt) == 0
	    && strcmp(meant, name) != 0)
		return set_named(d, meant, value, f);
	return refuse_field(d, name, f);
}

/* A field, with the name and value by which the program knows them. */
struct named {
	const ProtobufCFieldDescriptor *field;
	const char *name, *value;
	char text[VALUE_OWN_SIZE];     /* the value, when it was in units of people */
};

/* Finds the field that a name means in a message, which may be one of value_own_field(). Returns 0,
 * 1: there is none, or -1: the value is refused. typed is the whole name. */
static int find_field(const ProtobufCMessageDescriptor *type, const char *name, const char *typed,
		      const char *value, struct named *out, struct fault *f)
{
	const char *own = value_own_field(name);
	out->name = typed;
	out->value = value;
	out->field = protobuf_c_message_descriptor_get_field_by_name(type, name);
	if (out->field || !own)
		return out->field ? 0 : 1;
	out->field = protobuf_c_message_descriptor_get_field_by_name(type, own);
	if (!out->field)
		return 1;
	/* the capacity of a part is that of a memory module */
	bool memory = type == &trac__part__descriptor;
	out->name = own;
	out->value = out->text;
	return value_own(typed, memory ? "memory_bytes" : own, value, out->text, f);
}

static int set_body(struct draft *d, const char *name, const char *value, struct fault *f)
{
	char outer[64];
	struct named n;
	size_t size = strcspn(name, ".");
	if (size >= sizeof outer)
		return unknown_field(d, name, value, f);
	memcpy(outer, name, size);
	outer[size] = '\0';
	if (name[size] == '\0') {
		int rc = find_field(d->body->descriptor, outer, name, value, &n, f);
		return rc > 0 ? unknown_field(d, name, value, f)
			: rc < 0 ? -1 : draft_field(d, n.name, d->body, n.field, n.value, f);
	}
	const ProtobufCFieldDescriptor *field =
		protobuf_c_message_descriptor_get_field_by_name(d->body->descriptor, outer);
	if (!field || field->type != PROTOBUF_C_TYPE_MESSAGE)
		return unknown_field(d, name, value, f);
	int rc = find_field(field->descriptor, name + size + 1, name, value, &n, f);
	if (rc != 0)
		return rc > 0 ? unknown_field(d, name, value, f) : -1;
	ProtobufCMessage *m = nested_message(d, field, n.field->name, f);
	return m ? draft_field(d, n.name, m, n.field, n.value, f) : -1;
}

/* --- the envelope --- */

/* Sets maker on all serials and scope on all labels that lack one. This runs at the end, because
 * the fields may be set in any order. */
static void complete_identifiers(struct draft *d)
{
	for (size_t i = 0; i < d->event.n_device; i++) {
		Trac__Identifier *id = d->event.device[i];
		bool serial = id->kind == TRAC__IDENTIFIER_KIND__SERIAL
			      || id->kind == TRAC__IDENTIFIER_KIND__BOARD_SERIAL
			      || id->kind == TRAC__IDENTIFIER_KIND__CHASSIS_SERIAL;
		bool label = id->kind == TRAC__IDENTIFIER_KIND__LABEL
			     || id->kind == TRAC__IDENTIFIER_KIND__ASSET_TAG;
		if (serial && d->maker)
			id->maker = d->maker;
		if (label && d->scope)
			id->scope = d->scope;
	}
}

/* A device of a donor came from outside of the network, unless its origin is given. */
static void complete_origin(struct draft *d)
{
	Trac__Received *b = d->event.received;
	if (d->event.body_case != TRAC__EVENT__BODY_RECEIVED || (!b->donor && !b->has_donor_type)
	    || b->has_origin)
		return;
	b->has_origin = 1;
	b->origin = TRAC__ORIGIN__EXTERNAL;
}

/* Refuses what event_checked() would refuse, by the name that was typed and not by device.value. */
static int check_written(const char *name, const char *value, struct fault *f)
{
	const char *why = text_refusal("value", value);
	if (!why)
		return 0;
	return fault_set(f, FAULT_INPUT, "%1s \"%s\": %s", name, quote_text(value).text, why);
}

void draft_keep_hidden(struct draft *d)
{
	d->keeps_hidden = true;
}

bool draft_is_kept(const struct draft *d, const char *identifier)
{
	char visible[TEXT_MAX + 1];
	return d->keeps_hidden && ident_visible(identifier, visible);
}

/* Adds one identifier to the device. name is the one that was typed. */
static int add_identifier(struct draft *d, const char *name, int kind, char *value,
			  struct fault *f)
{
	char clean[VALUE_TEXT_SIZE];
	ProtobufCMessage *event = &d->event.base;
	const ProtobufCFieldDescriptor *field =
		protobuf_c_message_descriptor_get_field_by_name(event->descriptor, "device");
	Trac__Identifier *id = (void *)draft_message(d, &trac__identifier__descriptor, f);
	void **to = draft_list_room(d, event, field, f);
	if (!id || !to)
		return -1;
	if (strlen(value) <= TEXT_MAX && !draft_is_kept(d, value)) {
		if (value_identifier(name, kind, value, clean, f) < 0)
			return -1;
		memcpy(value, clean, strlen(clean) + 1);       /* it is never longer */
	}
	if (check_written(name, value, f) < 0)
		return -1;
	id->has_kind = 1;
	id->kind = (Trac__IdentifierKind)kind;
	id->value = value;
	*to = id;
	draft_list_commit(event, field);
	return 0;
}

/* Adds identifiers to the device: "1234", or several as "1234,5678". */
static int add_identifiers(struct draft *d, const char *name, int kind, const char *value,
			   struct fault *f)
{
	char clean[VALUE_TEXT_SIZE], imei[2][IMEI_SIZE], both[2 * IMEI_SIZE];
	if (kind == TRAC__IDENTIFIER_KIND__IMEI && ident_imeis(value, imei) == 2) {
		snprintf(both, sizeof both, "%s,%s", imei[0], imei[1]);
		value = both;
	}
	/* the comma of 1,23457E+12 divides nothing, nor does that of a scanned code */
	if (strlen(value) <= TEXT_MAX && !draft_is_kept(d, value)) {
		if (value_identifier(name, 0, value, clean, f) < 0)
			return -1;
		value = clean;
	}
	for (;;) {
		size_t size = strcspn(value, ",");
		char *text = draft_text(d, value, size, f);
		if (!text || add_identifier(d, name, kind, text, f) < 0)
			return -1;
		if (value[size] == '\0')
			return 0;
		value += size + 1;
	}
}

static int refuse_attachment(const char *value, struct fault *f)
{
	return fault_set(f, FAULT_INPUT, "%1s is \"%s\": give the SHA-256 of the file in 64 "
			 "hexadecimal digits, then, if known, its size and type: "
			 "9f86...:12345:application/pdf", "attachment", quote_text(value).text);
}

/* Adds an attachment, given as "HEX", "HEX:SIZE" or "HEX:SIZE:TYPE". */
static int add_attachment(struct draft *d, const char *value, struct fault *f)
{
	ProtobufCMessage *event = &d->event.base;
	const ProtobufCFieldDescriptor *field =
		protobuf_c_message_descriptor_get_field_by_name(event->descriptor, "attachment");
	Trac__Attachment *a = (void *)draft_message(d, &trac__attachment__descriptor, f);
	char *text = draft_text(d, value, strlen(value), f), *rest = NULL;
	void **to = a && text ? draft_list_room(d, event, field, f) : NULL;
	if (!to)
		return -1;
	const char *hex = strtok_r(text, ":", &rest), *size = strtok_r(NULL, ":", &rest);
	const size_t hash_size = hex ? strlen(hex) / 2 : 0;
	a->sha256.data = draft_alloc(d, hash_size + 1, f);
	if (!a->sha256.data)
		return -1;
	a->has_sha256 = 1;
	a->sha256.len = hash_size;
	if (hash_size != 32 || hex_read(a->sha256.data, hash_size, hex) < 0)
		return refuse_attachment(value, f);
	if (size && value_number("attachment", size, &a->size_bytes, f) < 0)
		return refuse_attachment(value, f);
	a->has_size_bytes = size != NULL;
	a->media_type = rest && *rest ? rest : NULL;
	*to = a;
	draft_list_commit(event, field);
	return 0;
}

static int set_date(struct draft *d, const char *value, struct fault *f)
{
	struct civil c;
	int rc = civil_read("date", value, &c, f);
	if (rc < 0)
		return -1;
	if (rc > 0)
		c.zone_minutes = d->default_zone;
	draft_time(d, civil_to_ms(&c), c.zone_minutes);
	return 0;
}

/* Sets the maker of all serials, or the scope of all labels. */
static int set_owner(struct draft *d, const char *name, const char *value, struct fault *f)
{
	char clean[VALUE_TEXT_SIZE];
	const bool maker = strcmp(name, "maker") == 0;
	if (strlen(value) > TEXT_MAX)
		return check_written(name, value, f);
	if (maker) {
		ident_maker_typed(value, clean);
		value = clean;
	} else if (!maker && value_text(name, name, value, clean, f) == 0) {
		value = clean;
	}
	char *text = draft_text(d, value, strlen(value), f);
	if (!text)
		return -1;
	*(maker ? &d->maker : &d->scope) = *text || !maker ? text : NULL;
	return 0;
}

static int set_named(struct draft *d, const char *name, const char *value, struct fault *f)
{
	static const char *const texts[] = { "commune", "operator", "lot", "agreement", "id",
					     "estimated" };
	if (strcmp(name, "date") == 0)
		return set_date(d, value, f);
	if (strcmp(name, "zone") == 0)
		return value_zone(value, &d->default_zone, f);
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
		if (strcmp(name, texts[i]) != 0)
			continue;
		ProtobufCMessage *event = &d->event.base;
		return draft_single(d, name, event,
				  protobuf_c_message_descriptor_get_field_by_name(
					  event->descriptor, name), value, f);
	}
	if (strcmp(name, "attachment") == 0)
		return add_attachment(d, value, f);
	int kind = word_value(&trac__identifier_kind__descriptor, name);
	if (kind > 0)
		return add_identifiers(d, name, kind, value, f);
	if (strcmp(name, "maker") == 0 || strcmp(name, "scope") == 0)
		return set_owner(d, name, value, f);
	return set_body(d, name, value, f);
}

int draft_set(struct draft *d, const char *name, const char *value, struct fault *f)
{
	assert(d && name && value);
	int rc = set_named(d, name, value, f);
	complete_identifiers(d);
	complete_origin(d);
	return rc;
}

void draft_id(struct draft *d, const uint8_t id[EVENT_ID_SIZE])
{
	struct fault f;
	uint8_t *copy = draft_alloc(d, EVENT_ID_SIZE, &f);
	if (!copy)
		return;           /* event_checked() will report the missing id */
	memcpy(copy, id, EVENT_ID_SIZE);
	d->event.has_id = 1;
	d->event.id = (ProtobufCBinaryData){ .len = EVENT_ID_SIZE, .data = copy };
}

void draft_origin_coarse(struct draft *d)
{
	char department[4], *commune = NULL;
	if (d->event.body_case == TRAC__EVENT__BODY_RECEIVED)
		commune = d->event.received->origin_commune;
	if (d->event.body_case == TRAC__EVENT__BODY_COLLECTED)
		commune = d->event.collected->origin_commune;
	commune_department(commune, department);
	if (*department)
		memset(commune + strlen(department), '0', COMMUNE_SIZE - strlen(department));
}

void draft_commune(struct draft *d, const char *commune)
{
	struct fault f;
	d->event.commune = draft_text(d, commune, strlen(commune), &f);
}

void draft_recorded(struct draft *d, int64_t recorded_ms)
{
	d->event.has_recorded_ms = 1;
	d->event.recorded_ms = recorded_ms;
}

void draft_time(struct draft *d, int64_t time_ms, int zone_minutes)
{
	d->event.has_time_ms = 1;
	d->event.time_ms = time_ms;
	d->event.has_zone_minutes = 1;
	d->event.zone_minutes = zone_minutes;
	d->default_zone = zone_minutes;
}

/* The identifier by which a donor's list names its device: its serial before all others. */
static Trac__Identifier *first_name(const Trac__Event *e)
{
	Trac__Identifier *best = e->device[0];
	for (size_t i = 1; i < e->n_device; i++) {
		if (e->device[i]->kind < best->kind)
			best = e->device[i];
	}
	return best;
}

/* An announcement about a device lists it, too: lots are compared with these lists. */
void draft_write(const struct draft *d, struct buffer *out)
{
	Trac__Event e = d->event;
	Trac__DonationAnnounced listing;
	Trac__Identifier *name;
	if (e.body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED && e.n_device
	    && !e.donation_announced->n_announced) {
		name = first_name(&e);
		listing = *e.donation_announced;
		listing.n_announced = 1;
		listing.announced = &name;
		e.donation_announced = &listing;
	}
	pack(&e, out);
}
