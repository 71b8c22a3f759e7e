/*
 * Checks any message by its rules (kind.h) and its descriptor: required fields must be present and
 * each value must be within its bounds.
 */
#include "proto/event/check.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "proto/base/character.h"
#include "proto/base/limits.h"
#include "proto/event/event.h"
#include "proto/event/reflect.h"

struct quote quote_text(const char *text)
{
	struct quote q = { .text = "" };
	size_t size = strlen(text), max = 40;
	if (size <= max) {
		memcpy(q.text, text, size);
		return q;
	}
	max = character_boundary(text, max);
	memcpy(q.text, text, max);
	memcpy(q.text + max, "...", sizeof "...");
	return q;
}

/* A value that is being checked. Its path, such as "tested.results.measure", is only built for a
 * refusal, because most events are valid. */
struct place {
	const struct place *outer;        /* NULL: where is the whole path */
	const char *where;
	const struct field_rule *rule;
	const ProtobufCFieldDescriptor *field;
	bool needs_details;
};

struct path {
	char text[160];
};

static struct path path_of(const struct place *p)
{
	struct path outer = { .text = "" }, path;
	if (p->outer)
		outer = path_of(p->outer);
	snprintf(path.text, sizeof path.text, "%.80s.%.70s", p->outer ? outer.text : p->where,
		 p->field->name);
	return path;
}

static int check_number(const struct place *p, uint64_t v, struct fault *f)
{
	const struct field_rule *r = p->rule;
	if (v == 0 && r->may_be_zero)
		return 0;
	bool bounded = r->least != 0 || r->most != 0;
	if (bounded ? v >= r->least && v <= r->most : v != 0)
		return 0;
	return fault_set(f, FAULT_INPUT, "%1s is %1llu: it must be %1llu to %1llu", path_of(p).text,
			 (unsigned long long)v,
			 (unsigned long long)(r->may_be_zero ? 0 : r->least),
			 (unsigned long long)(bounded ? r->most : UINT64_MAX));
}

static int check_word(const struct place *p, int v, struct fault *f)
{
	const ProtobufCEnumDescriptor *e = p->field->descriptor;
	/* Values run from 0 without a gap, and 0 has no word. word.c relies on this. */
	if (v >= 1 && (unsigned)v < e->n_values)
		return 0;
	return fault_set(f, FAULT_INPUT, "%1s has the unknown value %d: it must be one of %1s",
			 path_of(p).text, v, word_choices(e).text);
}

static int check_text(const struct place *p, const char *text, struct fault *f)
{
	const char *why = text_refusal(p->field->name, text);
	if (!why)
		return 0;
	return fault_set(f, FAULT_INPUT, "%1s \"%s\": %s", path_of(p).text,
			 quote_text(text).text, why);
}

static int check_bytes(const struct place *p, const ProtobufCBinaryData *v, struct fault *f)
{
	if (v->len >= p->rule->least && v->len <= p->rule->most)
		return 0;
	return fault_set(f, FAULT_INPUT, "%1s has %zu bytes: it must have %llu",
			 path_of(p).text, v->len, (unsigned long long)p->rule->most);
}

static int check_fields(const ProtobufCMessage *m, const struct field_rule *rules,
			struct place *p, struct fault *f);

static int check_value(const struct place *p, const void *value, struct fault *f)
{
	/* the signed numbers of event.proto are measures and times, whose bounds the caller
	 * checks */
	switch (p->field->type) {
	case PROTOBUF_C_TYPE_ENUM:
		return check_word(p, *(const int *)value, f);
	case PROTOBUF_C_TYPE_STRING:
		return check_text(p, *(const char *const *)value, f);
	case PROTOBUF_C_TYPE_BYTES:
		return check_bytes(p, value, f);
	case PROTOBUF_C_TYPE_UINT32:
		return check_number(p, *(const uint32_t *)value, f);
	case PROTOBUF_C_TYPE_UINT64:
		return check_number(p, *(const uint64_t *)value, f);
	case PROTOBUF_C_TYPE_MESSAGE: {
		const ProtobufCMessage *m = *(const ProtobufCMessage *const *)value;
		struct place inner = { .outer = p, .needs_details = p->needs_details };
		return check_fields(m, message_rules(m->descriptor), &inner, f);
	}
	case PROTOBUF_C_TYPE_BOOL:
	case PROTOBUF_C_TYPE_INT32:
	case PROTOBUF_C_TYPE_SINT32:
	case PROTOBUF_C_TYPE_SFIXED32:
	case PROTOBUF_C_TYPE_INT64:
	case PROTOBUF_C_TYPE_SINT64:
	case PROTOBUF_C_TYPE_SFIXED64:
	case PROTOBUF_C_TYPE_FIXED32:
	case PROTOBUF_C_TYPE_FIXED64:
	case PROTOBUF_C_TYPE_FLOAT:
	case PROTOBUF_C_TYPE_DOUBLE:
		return 0;
	}
	return 0;
}

static const char missing_value[] = FAULT_WORDS("%1s is missing: it is required");
static const char missing_word[] = FAULT_WORDS("%1s is missing: it must be one of %1s");
const char event_missing_because[] = FAULT_WORDS("%1s is missing: %s");

bool event_missing_field(const struct fault *f, char *out, size_t room)
{
	if (fault_is(f, event_needs_device))
		return snprintf(out, room, "device") > 0;
	return (fault_is(f, missing_value) || fault_is(f, missing_word)
		|| fault_is(f, event_missing_because)) && fault_argument(f, 1, out, room);
}

/* The log lacks the mode and the details of a household's hand-over, so a hand-back may lack them
 * too. A copy may lack the mode. */
static bool may_be_private(const ProtobufCMessage *m, const struct place *p)
{
	const Trac__MadeAvailable *b = (const Trac__MadeAvailable *)m;
	if (m->descriptor != &trac__made_available__descriptor)
		return false;
	if (strcmp(p->field->name, "mode") != 0)
		return b->to_owner && p->rule->is_detail;
	return b->to_owner
	       || (!p->needs_details && b->recipient_type == TRAC__RECIPIENT_TYPE__FINAL_USER);
}

int event_check_mode(const Trac__Event *e, struct fault *f)
{
	if (e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE || e->made_available->has_mode
	    || e->made_available->to_owner)
		return 0;
	return fault_set(f, FAULT_INPUT, missing_word, "made_available.mode",
			 word_choices(&trac__mode__descriptor).text);
}

static int check_field(const ProtobufCMessage *m, const struct place *p, struct fault *f)
{
	size_t count = field_count(m, p->field);
	bool list = p->field->label == PROTOBUF_C_LABEL_REPEATED;
	if (count == 0 && p->rule->required && (p->needs_details || !p->rule->is_detail)
	    && !may_be_private(m, p)) {
		if (p->field->type != PROTOBUF_C_TYPE_ENUM)
			return fault_set(f, FAULT_INPUT, missing_value, path_of(p).text);
		return fault_set(f, FAULT_INPUT, missing_word, path_of(p).text,
				 word_choices(p->field->descriptor).text);
	}
	if (list && count > EVENT_LIST_MAX)
		return fault_set(f, FAULT_INPUT, "the field %1s has %zu values, but at most %d are "
			"allowed", path_of(p).text,
				 count, EVENT_LIST_MAX);
	if (count == 0)
		return 0;
	if (!list)
		return check_value(p, (const uint8_t *)m + p->field->offset, f);
	for (size_t i = 0; i < count; i++) {
		if (check_value(p, field_value(m, p->field, i), f) < 0)
			return -1;
	}
	return 0;
}

static int check_fields(const ProtobufCMessage *m, const struct field_rule *rules,
			struct place *p, struct fault *f)
{
	assert(rules);
	for (unsigned i = 0; i < m->descriptor->n_fields; i++) {
		p->rule = &rules[i];
		p->field = &m->descriptor->fields[i];
		assert(p->rule->name);
		if (check_field(m, p, f) < 0)
			return -1;
	}
	return 0;
}

int message_check(const ProtobufCMessage *m, const struct field_rule *rules,
		  const char *where, bool needs_details, struct fault *f)
{
	struct place p = { .where = where, .needs_details = needs_details };
	return check_fields(m, rules, &p, f);
}
