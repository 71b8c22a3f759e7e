/* Reads the examples of conf/data/examples.tsv, and puts them into French. */
#include "cli/core/wording/example.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "proto/event/reflect.h"
#include "proto/ident/data.h"
#include "proto/input/value.h"

const char *example_of(const struct kind *k)
{
	for (unsigned i = 0; i < data_examples.count; i++) {
		if (!strcmp(data_row(&data_examples, i).cell[0], k->name))
			return data_row(&data_examples, i).cell[1];
	}
	return NULL;
}

bool example_value(const struct kind *k, const char *field, char out[EXAMPLE_ROOM])
{
	const size_t size = strlen(field);
	for (const char *at = example_of(k); at; at = strchr(at, ' ')) {
		at += *at == ' ';
		if (strncmp(at, field, size) != 0 || at[size] != '=')
			continue;
		const bool is_quoted = at[size + 1] == '"';
		at += size + 1 + is_quoted;
		snprintf(out, EXAMPLE_ROOM, "%.*s", (int)strcspn(at, is_quoted ? "\"" : " "), at);
		return true;
	}
	return false;
}

const char *kind_typed(const struct kind *k)
{
	return strchr(k->label_fr, ' ') ? k->name_fr : k->label_fr;
}

const char *word_typed(const ProtobufCEnumDescriptor *e, int value, char out[FIELD_NAME_SIZE])
{
	const char *label = word_label(e, value, true), *word = word_of(e, value, true);
	const char *last = label ? strrchr(label, ' ') : NULL;
	if (!label || strpbrk(label, "'()"))
		label = word;
	else if (last && word_is(last + 1, word))      /* "ordinateur portable": portable */
		label = last + 1;
	snprintf(out, FIELD_NAME_SIZE, "%s", label ? label : "");
	for (char *at = out; (at = strchr(at, ' '));)
		*at = '_';
	return out;
}

/* The field that "medium.type" fills; NULL: it is none of the body. */
static const ProtobufCFieldDescriptor *field_of(const struct kind *k, const char *name)
{
	const ProtobufCMessageDescriptor *body = kind_body_type(k);
	const char *dot = strchr(name, '.');
	char outer[FIELD_NAME_SIZE];
	if (!dot)
		return protobuf_c_message_descriptor_get_field_by_name(body, name);
	snprintf(outer, sizeof outer, "%.*s", (int)(dot - name), name);
	const ProtobufCFieldDescriptor *in =
		protobuf_c_message_descriptor_get_field_by_name(body, outer);
	return in && in->type == PROTOBUF_C_TYPE_MESSAGE
		? protobuf_c_message_descriptor_get_field_by_name(in->descriptor, dot + 1) : NULL;
}

const char *value_french(const struct kind *k, const char *field, const char *text,
			 char out[FIELD_NAME_SIZE])
{
	const ProtobufCFieldDescriptor *d = field_of(k, field);
	const int value = d && d->type == PROTOBUF_C_TYPE_ENUM
		? word_value(d->descriptor, text) : -1;
	return value > 0 ? word_typed(d->descriptor, value, out) : text;
}

static void put_name(struct buffer *out, const char *name)
{
	char part[FIELD_NAME_SIZE], french[FIELD_NAME_SIZE];
	for (;;) {
		const size_t size = strcspn(name, ".");
		snprintf(part, sizeof part, "%.*s", (int)size, name);
		field_french(part, french);
		write_format(out, "%s%s", french, name[size] ? "." : "");
		if (!name[size])
			return;
		name += size + 1;
	}
}

const char *field_name_french(const char *name, char out[FIELD_NAME_SIZE])
{
	struct buffer text;
	buffer_init(&text, FIELD_NAME_SIZE);
	put_name(&text, name);
	snprintf(out, FIELD_NAME_SIZE, "%s", text_end(&text));
	buffer_clear(&text);
	return out;
}

/* Under its French name, a field with one in units of people takes these: grams need their unit. */
static void put_number(struct buffer *out, const char *field, const char *text)
{
	const char *accepted, *own = value_own_name(field, true, &accepted);
	const size_t size = strlen(text);
	uint64_t n;
	if (size > 1 && text[size - 1] == 'B')
		write_format(out, "%.*so", (int)size - 1, text);
	else if (!own || !value_digits(text, &n))
		write_format(out, "%s", text);
	else if (strstr(field, "_cents"))
		write_format(out, "%llu,%02llu", (unsigned long long)(n / 100),
			     (unsigned long long)(n % 100));
	else
		write_format(out, "%s%s", text, strstr(field, "_grams") ? "g" :
			     strstr(field, "_metres") ? "m" : "");
}

static void put_plain(struct buffer *out, const ProtobufCFieldDescriptor *d, const char *text)
{
	char word[FIELD_NAME_SIZE];
	if (d->type == PROTOBUF_C_TYPE_ENUM)
		write_format(out, "%s", word_typed(d->descriptor, word_value(d->descriptor, text),
						   word));
	else if (d->type == PROTOBUF_C_TYPE_BOOL)
		write_format(out, "%s", strcmp(text, "yes") ? "non" : "oui");
	else if (d->type != PROTOBUF_C_TYPE_STRING)
		put_number(out, d->name, text);
	else if (strlen(text) == strlen("YYYY-MM-DD") && text[4] == '-' && text[7] == '-')
		write_format(out, "%s/%.2s/%.4s", text + 8, text + 5, text);
	else
		write_format(out, "%s", text);
}

/* A value, or those of "power:success,display:success". */
static void put_value(struct buffer *out, const ProtobufCFieldDescriptor *d, const char *text)
{
	const bool is_message = d->type == PROTOBUF_C_TYPE_MESSAGE;
	const ProtobufCMessageDescriptor *in = is_message ? d->descriptor : NULL;
	const char *ends = is_message ? ",:" : d->label == PROTOBUF_C_LABEL_REPEATED ? "," : "";
	char one[EXAMPLE_ROOM];
	for (unsigned part = 0;; text++) {
		const size_t size = strcspn(text, ends);
		snprintf(one, sizeof one, "%.*s", (int)size, text);
		put_plain(out, in ? &in->fields[part] : d, one);
		text += size;
		if (!*text)
			return;
		write_format(out, "%c", *text);
		part = *text == ':' && in && part + 1 < in->n_fields ? part + 1 : 0;
	}
}

const char *example_french(const struct kind *k, const char *example, char out[EXAMPLE_ROOM])
{
	char name[FIELD_NAME_SIZE], value[EXAMPLE_ROOM];
	struct buffer text;
	buffer_init(&text, EXAMPLE_ROOM - 1);
	while (*example) {
		const size_t before = strcspn(example, "=") + 1;
		const char *at = example + before;
		const size_t size = *at == '"' ? strcspn(at + 1, "\"") + 2 : strcspn(at, " ");
		snprintf(name, sizeof name, "%.*s", (int)before - 1, example);
		snprintf(value, sizeof value, "%.*s", (int)size, at);
		const ProtobufCFieldDescriptor *field = field_of(k, name);
		put_name(&text, name);
		write_format(&text, "=");
		if (field)
			put_value(&text, field, value);
		else
			write_format(&text, "%s", value);
		example = at + size + strspn(at + size, " ");
		write_format(&text, "%s", *example ? " " : "");
	}
	snprintf(out, EXAMPLE_ROOM, "%s", text_end(&text));
	buffer_clear(&text);
	return out;
}
