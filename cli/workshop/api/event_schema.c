/* The schemas describe the form that programs should send. The node also accepts what people type,
 * such as French words and "8 GB", and checks rules that relate several fields.
 *
 * Client generators lose the types of a schema that has if/then, or anyOf without properties. */
#include "cli/workshop/api/event_schema.h"

#include <stdio.h>

#include "proto/base/limits.h"
#include "proto/event/kind.h"

#define SCHEMA_NAME_SIZE 80

/* Another member may have a newer version, so a stored event is described without any bounds. */
enum direction { NEW, STORED };

static json_t *message_schema(const ProtobufCMessageDescriptor *type, enum direction d);

static json_t *enum_schema(const ProtobufCEnumDescriptor *e, enum direction d)
{
	json_t *words = json_array();
	for (unsigned i = 0; i < e->n_values; i++) {
		const char *word = word_of(e, e->values[i].value, false);
		if (word)
			json_array_append_new(words, json_string(word));
	}
	return d == NEW ? json_pack("{s:s, s:o}", "type", "string", "enum", words)
			: json_pack("{s:[s, s], s:o}", "type", "string", "integer", "examples",
				    words);
}

static json_t *bytes_schema(const struct field_rule *rule)
{
	if (rule->most == EVENT_ID_SIZE)
		return json_pack("{s:s, s:s}", "type", "string", "description",
				 "An event: its id, or its reference, such as atelier-a/12.");
	return json_pack("{s:s, s:o}", "type", "string", "pattern",
			 json_sprintf("^[0-9a-fA-F]{%u}$", 2 * (unsigned)rule->most));
}

static json_t *number_schema(const struct field_rule *rule)
{
	json_t *schema = json_pack("{s:s}", "type", "integer");
	if (!rule->most)
		return schema;
	json_object_set_new(schema, "minimum",
			    json_integer(rule->may_be_zero ? 0 : (json_int_t)rule->least));
	json_object_set_new(schema, "maximum", json_integer((json_int_t)rule->most));
	return schema;
}

static json_t *value_schema(const ProtobufCFieldDescriptor *field, const struct field_rule *rule,
			    enum direction d)
{
	const ProtobufCType type = field->type;
	if (type == PROTOBUF_C_TYPE_ENUM)
		return enum_schema(field->descriptor, d);
	if (type == PROTOBUF_C_TYPE_MESSAGE)
		return message_schema(field->descriptor, d);
	if (type == PROTOBUF_C_TYPE_BOOL)
		return json_pack("{s:s}", "type", "boolean");
	const bool is_text = type == PROTOBUF_C_TYPE_STRING || type == PROTOBUF_C_TYPE_BYTES;
	if (d == STORED)
		return json_pack("{s:s}", "type", is_text ? "string" : "integer");
	if (type == PROTOBUF_C_TYPE_STRING)
		return json_pack("{s:s, s:i}", "type", "string", "maxLength", TEXT_MAX);
	return is_text ? bytes_schema(rule) : number_schema(rule);
}

static json_t *message_schema(const ProtobufCMessageDescriptor *type, enum direction d)
{
	json_t *properties = json_object(), *required = json_array();
	for (const struct field_rule *rule = message_rules(type); rule && rule->name; rule++) {
		const ProtobufCFieldDescriptor *field =
			protobuf_c_message_descriptor_get_field_by_name(type, rule->name);
		json_t *schema = value_schema(field, rule, d);
		if (field->label == PROTOBUF_C_LABEL_REPEATED)
			schema = json_pack("{s:s, s:o}", "type", "array", "items", schema);
		if (field->label == PROTOBUF_C_LABEL_REPEATED && d == NEW)
			json_object_set_new(schema, "maxItems", json_integer(EVENT_LIST_MAX));
		json_object_set_new(properties, rule->name, schema);
		if (rule->required && !rule->is_detail && d == NEW)
			json_array_append_new(required, json_string(rule->name));
	}
	return json_pack("{s:s, s:o, s:o}", "type", "object", "properties", properties, "required",
			 required);
}

static json_t *reference(const char *name)
{
	return json_pack("{s:s+}", "$ref", "#/components/schemas/", name);
}

/* Writes "NewDataErased" or "DataErasedBody" for data_erased. */
static void schema_name(const struct kind *k, enum direction d, char out[SCHEMA_NAME_SIZE])
{
	const char *name = kind_body_type(k)->short_name;
	snprintf(out, SCHEMA_NAME_SIZE, d == NEW ? "New%s" : "%sBody", name);
}

static void add_new_kind(json_t *schemas, const struct kind *k)
{
	json_t *any = json_object_get(schemas, "NewEvent");
	json_t *schema = message_schema(kind_body_type(k), NEW);
	char name[SCHEMA_NAME_SIZE];
	schema_name(k, NEW, name);
	json_object_set_new(schema, "title", json_string(k->label));
	json_object_set_new(json_object_get(schema, "properties"), "kind",
			    json_pack("{s:s, s:s}", "type", "string", "const", k->name));
	json_array_insert_new(json_object_get(schema, "required"), 0, json_string("kind"));
	json_object_set_new(schema, "allOf",
			    json_pack("[o]", reference(k->needs_device ? "NewDeviceEvent"
								       : "NewEventCommon")));
	json_object_set_new(schemas, name, schema);
	json_array_append_new(json_object_get(any, "oneOf"), reference(name));
	json_object_set_new(json_object_get(json_object_get(any, "discriminator"), "mapping"),
			    k->name, json_sprintf("#/components/schemas/%s", name));
}

static void add_stored_kind(json_t *schemas, const struct kind *k)
{
	char name[SCHEMA_NAME_SIZE];
	schema_name(k, STORED, name);
	json_object_set_new(schemas, name, message_schema(kind_body_type(k), STORED));
	json_array_append_new(json_object_get(json_object_get(schemas, "KindAndBody"), "oneOf"),
			      json_pack("{s:s, s:[s, s], s:{s:{s:s, s:s}, s:o}}", "type", "object",
					"required", "kind", "body", "properties", "kind", "type",
					"string", "const", k->name, "body", reference(name)));
}

static void add_identifiers(json_t *schemas)
{
	const ProtobufCEnumDescriptor *kinds = &trac__identifier_kind__descriptor;
	json_t *common = json_object_get(json_object_get(schemas, "NewEventCommon"), "properties");
	for (unsigned i = 0; i < kinds->n_values; i++) {
		const char *word = word_of(kinds, kinds->values[i].value, false);
		if (word)
			json_object_set_new(common, word, reference("NewIdentifier"));
	}
}

void event_schemas_add(json_t *schemas)
{
	add_identifiers(schemas);
	for (unsigned i = 0; i < KIND_COUNT; i++) {
		add_new_kind(schemas, kind_at(i));
		add_stored_kind(schemas, kind_at(i));
	}
}
