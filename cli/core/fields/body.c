/* Rendering of event bodies from their protobuf descriptors, so that no field is listed here. */
#include "cli/core/fields/body.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/fields/fields.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "proto/event/fact.h"
#include "proto/event/reflect.h"

/* A list shows this many values and the number of the others. */
#define SHOWN_MAX 4
#define HEX_SHOWN 4

const char *field_unit(const char *name)
{
	static const struct { const char *end, *unit; } unit[] = {
		{ "_grams", N_("g") }, { "_metres", N_("m") }, { "_seconds", N_("s") },
		{ "_percent", N_("%") }, { "_micrometres", N_("µm") }, { "minutes", N_("min") },
		{ "_hours", N_("h") }, { "_months", N_("months") },
	};
	for (unsigned i = 0; i < sizeof unit / sizeof *unit; i++) {
		if (text_ends_with(name, unit[i].end))
			return _(unit[i].unit);
	}
	return NULL;
}

void number_words(const char *name, uint64_t n, bool french, struct buffer *out)
{
	char text[NUMBER_TEXT];
	const char *unit = field_unit(name);
	if (text_ends_with(name, "_cents"))
		euros_text(n, french, text);
	else if (text_ends_with(name, "_bytes"))
		size_text(n, french, text);
	else if (!strcmp(name, "year"))
		snprintf(text, sizeof text, "%llu", (unsigned long long)n);
	else
		number_text(n, french, text);
	write_format(out, "%s%s%s", text, unit ? "\u00a0" : "", unit ? unit : "");
}

static void hex_words(const ProtobufCBinaryData *b, struct buffer *out)
{
	char hex[2 * HEX_SHOWN + 1];
	size_t size = b->len < HEX_SHOWN ? b->len : HEX_SHOWN;
	hex_write(hex, b->data, size);
	write_format(out, "%s%s", hex, b->len > size ? "..." : "");
}

static void message_words(const ProtobufCMessage *m, bool french, struct buffer *out);

static void value_words(const ProtobufCMessage *m, const ProtobufCFieldDescriptor *d, size_t i,
			bool french, struct buffer *out)
{
	const void *v = field_value(m, d, i);
	const char *word;
	switch (d->type) {
	case PROTOBUF_C_TYPE_ENUM:
		word = word_label(d->descriptor, *(const int *)v, french);
		write_format(out, "%s", word ? word : "?");
		break;
	case PROTOBUF_C_TYPE_STRING:
		write_format(out, "%s", safe(field_text(m, d, i)));
		break;
	case PROTOBUF_C_TYPE_BYTES:
		hex_words(v, out);
		break;
	case PROTOBUF_C_TYPE_MESSAGE:
		message_words(field_message(m, d, i), french, out);
		break;
	case PROTOBUF_C_TYPE_BOOL:
		write_format(out, "%s", *(const protobuf_c_boolean *)v ? _("yes") : _("no"));
		break;
	case PROTOBUF_C_TYPE_UINT32:
		number_words(d->name, *(const uint32_t *)v, french, out);
		break;
	case PROTOBUF_C_TYPE_UINT64:
		number_words(d->name, *(const uint64_t *)v, french, out);
		break;
	case PROTOBUF_C_TYPE_SINT64:
		write_format(out, "%lld", (long long)*(const int64_t *)v);
		break;
	case PROTOBUF_C_TYPE_INT32:
	case PROTOBUF_C_TYPE_SINT32:
	case PROTOBUF_C_TYPE_SFIXED32:
	case PROTOBUF_C_TYPE_INT64:
	case PROTOBUF_C_TYPE_SFIXED64:
	case PROTOBUF_C_TYPE_FIXED32:
	case PROTOBUF_C_TYPE_FIXED64:
	case PROTOBUF_C_TYPE_FLOAT:
	case PROTOBUF_C_TYPE_DOUBLE:
		write_format(out, "?");   /* not used in event bodies */
		break;
	}
}

static bool is_placeholder(const ProtobufCMessage *m, const ProtobufCFieldDescriptor *d)
{
	return m->descriptor == &trac__medium__descriptor && !strcmp(d->name, "wwn")
	       && !medium_wwn((const Trac__Medium *)m);
}

/* Appends the values of a nested message, separated by spaces, without field names. */
static void message_words(const ProtobufCMessage *m, bool french, struct buffer *out)
{
	bool first = true;
	for (unsigned k = 0; k < m->descriptor->n_fields; k++) {
		const ProtobufCFieldDescriptor *d = &m->descriptor->fields[k];
		if (!field_count(m, d) || is_placeholder(m, d))
			continue;
		if (!first)
			write_u8(out, ' ');
		first = false;
		value_words(m, d, 0, french, out);
	}
}

static void field_words(const ProtobufCMessage *m, const ProtobufCFieldDescriptor *d,
			bool french, struct buffer *out)
{
	size_t count = field_count(m, d);
	write_format(out, "%s%s", field_label(d->name, french), french ? "\u00a0: " : ": ");
	for (size_t i = 0; i < count && i < SHOWN_MAX; i++) {
		if (i)
			write_format(out, " / ");
		value_words(m, d, i, french, out);
	}
	if (count > SHOWN_MAX)
		write_format(out, _(" and %zu more"), count - SHOWN_MAX);
}

int body_fields(const Trac__Event *e, struct fields *to, struct fault *f)
{
	json_t *body = body_json(e);
	const struct kind *k = kind_by_tag(e->body_case);
	/* The kind is needed to read a list of messages. */
	json_object_set_new(body, "kind", json_string(k ? k->name : ""));
	char *text = json_dumps(body, 0);
	const int rc = text ? fields_from_json(to, text, strlen(text), f) : json_refuse(f);
	if (rc == 0)
		fields_cut(to, to->count - 1);
	free(text);
	json_decref(body);
	return rc;
}

const char *kindless_words(const Trac__Event *e)
{
	if (e->n_gap > 0)
		return _("a hub confirms that personal data were removed from earlier events");
	if (e->n_cleared > 0)
		return _("a member confirms that it has kept no copy of the personal data that "
			 "were removed from a log");
	if (e->hand_overs && e->hand_overs->all_read)
		return _("all hubs can read this workshop's monthly totals of devices handed over");
	if (e->hand_overs && e->hand_overs->has_keys)
		return _("the authority lets the hubs read the totals of a revoked workshop");
	if (e->hand_overs)
		return _("totals of the devices handed over to recipients, which hubs can read");
	return _("a kind of event that this version does not know");
}

void body_words(const Trac__Event *e, bool french, struct buffer *out)
{
	const struct kind *k;
	const ProtobufCMessage *m = event_body(e, &k);
	if (!m) {
		write_format(out, "%s", kindless_words(e));
		return;
	}
	write_format(out, "%s", french ? k->label_fr : k->label);
	bool first = true;
	for (unsigned i = 0; i < m->descriptor->n_fields; i++) {
		const ProtobufCFieldDescriptor *d = &m->descriptor->fields[i];
		if (!field_count(m, d))
			continue;
		write_format(out, "%s", first ? french ? "\u00a0: " : ": " : ", ");
		first = false;
		field_words(m, d, french, out);
	}
	if (e->has_moved)
		write_format(out, "%s", _(" (the recipient's details were removed from the log, "
					  "and are kept only at the workshop)"));
	else if (e->has_erases)
		write_format(out, "%s", _(" (a name was erased from this event)"));
	if (!e->n_attachment)
		return;
	write_format(out, ", ");
	field_words(&e->base, protobuf_c_message_descriptor_get_field_by_name(
			e->base.descriptor, "attachment"), french, out);
}

void identifier_words(const char *kind, const char *value, const char *scope,
		      struct buffer *out)
{
	write_format(out, "%s %s", kind ? kind : "?", safe(value));
	if (scope && *scope)
		write_format(out, " (%s)", safe(scope));
}

static json_t *message_json(const ProtobufCMessage *m);

static json_t *value_json(const ProtobufCMessage *m, const ProtobufCFieldDescriptor *d, size_t i)
{
	const void *v = field_value(m, d, i);
	const ProtobufCBinaryData *b = v;
	const char *word;
	switch (d->type) {
	case PROTOBUF_C_TYPE_ENUM:
		word = word_of(d->descriptor, *(const int *)v, false);
		return word ? json_string(word) : json_integer(*(const int *)v);
	case PROTOBUF_C_TYPE_STRING:
		return json_string(field_text(m, d, i));
	case PROTOBUF_C_TYPE_BYTES:
		return json_hex((struct span){ b->data, b->len });
	case PROTOBUF_C_TYPE_MESSAGE:
		return message_json(field_message(m, d, i));
	case PROTOBUF_C_TYPE_BOOL:
		return json_boolean(*(const protobuf_c_boolean *)v);
	case PROTOBUF_C_TYPE_UINT32:
		return json_integer(*(const uint32_t *)v);
	case PROTOBUF_C_TYPE_UINT64:
	case PROTOBUF_C_TYPE_SINT64:
		return json_integer(*(const json_int_t *)v);
	case PROTOBUF_C_TYPE_INT32:
	case PROTOBUF_C_TYPE_SINT32:
	case PROTOBUF_C_TYPE_SFIXED32:
	case PROTOBUF_C_TYPE_INT64:
	case PROTOBUF_C_TYPE_SFIXED64:
	case PROTOBUF_C_TYPE_FIXED32:
	case PROTOBUF_C_TYPE_FIXED64:
	case PROTOBUF_C_TYPE_FLOAT:
	case PROTOBUF_C_TYPE_DOUBLE:
		break;
	}
	return json_null();
}

static json_t *message_json(const ProtobufCMessage *m)
{
	json_t *j = json_object();
	for (unsigned k = 0; k < m->descriptor->n_fields; k++) {
		const ProtobufCFieldDescriptor *d = &m->descriptor->fields[k];
		size_t count = field_count(m, d);
		if (!count)
			continue;
		if (d->label != PROTOBUF_C_LABEL_REPEATED) {
			json_object_set_new(j, d->name, value_json(m, d, 0));
			continue;
		}
		json_t *list = json_array();
		for (size_t i = 0; i < count; i++)
			json_array_append_new(list, value_json(m, d, i));
		json_object_set_new(j, d->name, list);
	}
	return j;
}

json_t *attachments_json(const Trac__Event *e)
{
	json_t *list = json_array();
	for (size_t i = 0; i < e->n_attachment; i++)
		json_array_append_new(list, message_json(&e->attachment[i]->base));
	return list;
}

json_t *body_json(const Trac__Event *e)
{
	const struct kind *k;
	const ProtobufCMessage *m = event_body(e, &k);
	return m ? message_json(m) : NULL;
}
