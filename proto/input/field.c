/* The names of fields for people, compiled in from conf/data/fields.tsv as data_fields. */
#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "proto/base/known_good.h"
#include "proto/base/near.h"
#include "proto/event/check.h"
#include "proto/event/kind.h"
#include "proto/event/reflect.h"
#include "proto/ident/data.h"
#include "proto/input/value.h"

enum { CELL_NAME, CELL_LABEL, CELL_LABEL_FRENCH };

/* what any event takes, besides identifiers of the device */
static const char *const envelope[] = {
	"date", "zone", "commune", "maker", "scope", "operator", "lot", "agreement", "id",
	"attachment", "beneficiary", "serial",
	/* read as typed, but no correction of a mistyped one */
	"kind", "device", "estimated",
};
#define ENVELOPE (sizeof envelope / sizeof *envelope)
#define SUGGESTED (ENVELOPE - 3)

struct search {
	const char *typed;
	const char *found[2];          /* a refusal names both */
	unsigned count;
	bool is_exact;                 /* a name is never taken for the label of another field */
};

const char *field_label(const char *name, bool fr)
{
	const struct span key = { (const uint8_t *)name, strlen(name) };
	const int count = (int)data_fields.count;
	int at;
	if (!known_answer(&data_fields, key, &at)) {
		for (at = 0; at < count; at++) {
			if (!strcmp(data_row(&data_fields, (unsigned)at).cell[CELL_NAME], name))
				break;
		}
		now_known_answer(&data_fields, key, at);
	}
	if (at == count)
		return name;
	return data_row(&data_fields, (unsigned)at).cell[fr ? CELL_LABEL_FRENCH : CELL_LABEL];
}

/* A label as it is typed for a name, without blanks. */
static void one_word(const char *label, char out[FIELD_NAME_SIZE])
{
	snprintf(out, FIELD_NAME_SIZE, "%s", label);
	for (char *at = out; *at; at++) {
		if (*at == ' ' || *at == '\'')
			*at = '_';
	}
}

void field_french(const char *name, char out[FIELD_NAME_SIZE])
{
	one_word(field_label(name, true), out);
}

bool vocabulary_name(const char *name, char out[FIELD_NAME_SIZE])
{
	const char *own = value_own_field(name), *field = own ? own : name;
	const char *label = field_label(field, true);
	const struct kind *k = kind_by_name(name);
	const int ident = word_value(&trac__identifier_kind__descriptor, name);
	const bool is_field = label != field;
	if (!is_field && k)
		label = k->label_fr;
	else if (!is_field && ident > 0)
		label = word_label(&trac__identifier_kind__descriptor, ident, true);
	one_word(label, out);
	return is_field || k || ident > 0;
}

/* A word that was refused is no correction of itself. */
static void try_near(struct near *meant, const char *name)
{
	if (!word_is(meant->typed, name))
		near_try(meant, name);
	if (!word_is(meant->typed, field_label(name, true)))
		near_try(meant, field_label(name, true));
}

bool field_near(const struct kind *k, const char *typed, char out[FIELD_NAME_SIZE])
{
	struct near meant = near_to(typed);
	for (const struct field_rule *r = k->field; r->name; r++)
		try_near(&meant, r->name);
	for (unsigned i = 0; i < SUGGESTED; i++)
		try_near(&meant, envelope[i]);
	if (meant.best)
		one_word(meant.best, out);
	return meant.best != NULL;
}

/* Adds the field if it is what was typed; a field in units of people goes by its own name. */
static void try_field(struct search *s, const char *name)
{
	const char *accepted, *own = value_own_name(name, false, &accepted);
	const bool is_label = word_is(s->typed, field_label(name, true));
	if (!strcmp(s->typed, name)) {
		s->is_exact = true;
		return;
	}
	if (is_label && own)
		name = own;
	else if (!is_label && !word_is(s->typed, name))
		return;
	if (s->count < 2 && (s->count == 0 || strcmp(s->found[0], name)))
		s->found[s->count++] = name;
}

static void try_message(struct search *s, const ProtobufCMessageDescriptor *type, bool outer)
{
	for (unsigned i = 0; i < type->n_fields; i++) {
		if (!outer || type->fields[i].type == PROTOBUF_C_TYPE_MESSAGE)
			try_field(s, type->fields[i].name);
	}
}

static void try_envelope(struct search *s)
{
	/* what people say, too, where no field has that name */
	static const char *const said[][2] = {
		{ "marque", "maker" }, { "constructeur", "maker" }, { "série", "serial" }, { "SN", "serial" },
	};
	const ProtobufCEnumDescriptor *kinds = &trac__identifier_kind__descriptor;
	const int kind = word_value(kinds, s->typed);
	for (unsigned i = 0; i < ENVELOPE; i++)
		try_field(s, envelope[i]);
	if (kind > 0 && s->count == 0)
		s->found[s->count++] = word_of(kinds, kind, false);
	for (unsigned i = 0; s->count == 0 && i < sizeof said / sizeof *said; i++) {
		if (word_is(s->typed, said[i][0]))
			s->found[s->count++] = said[i][1];
	}
}

/* Replaces one part of a name, "medium" or "serial" of medium.serial, by the name that it means.
 * One that means nothing stays. outer: the part before it, or NULL; more: another follows. */
static int read_part(const struct kind *k, const char *outer, bool more,
		     char part[FIELD_NAME_SIZE], struct fault *f)
{
	struct search s = { .typed = part };
	for (unsigned i = 0; i < KIND_COUNT; i++) {
		if (k && k != kind_at(i))
			continue;
		const ProtobufCMessageDescriptor *body = kind_body_type(kind_at(i));
		const ProtobufCFieldDescriptor *in = outer
			? protobuf_c_message_descriptor_get_field_by_name(body, outer) : NULL;
		if (!outer)
			try_message(&s, body, more);
		else if (in && in->type == PROTOBUF_C_TYPE_MESSAGE)
			try_message(&s, in->descriptor, false);
	}
	if (!outer && !more)
		try_envelope(&s);
	if (s.is_exact || s.count == 0)
		return 0;
	if (s.count == 1) {
		snprintf(part, FIELD_NAME_SIZE, "%s", s.found[0]);
		return 0;
	}
	return fault_set(f, FAULT_INPUT, "the field name \"%s\" is ambiguous: it may be %1s or "
					 "%1s. Type one of these two names",
			 quote_text(part).text, s.found[0], s.found[1]);
}

/* The program's field that a name sets, as price_cents for "price"; NULL: none of this message. */
static const ProtobufCFieldDescriptor *field_meant(const ProtobufCMessageDescriptor *type,
						   const char *name)
{
	const char *own = value_own_field(name);
	return protobuf_c_message_descriptor_get_field_by_name(type, own ? own : name);
}

/* Whether a field of any event, besides its identifiers and attachments. */
static bool is_of_envelope(const char *name)
{
	for (unsigned i = 0; i < ENVELOPE; i++) {
		if (!strcmp(name, envelope[i]))
			return strcmp(name, "attachment") && strcmp(name, "serial");
	}
	return false;
}

bool field_is_single(const struct kind *k, const char *name, char field[FIELD_NAME_SIZE])
{
	const ProtobufCFieldDescriptor *outer, *inner;
	const size_t size = strcspn(name, ".");
	snprintf(field, FIELD_NAME_SIZE, "%.*s", (int)size, name);
	if (is_of_envelope(name))
		return true;
	outer = k && word_value(&trac__identifier_kind__descriptor, name) < 0
		? field_meant(kind_body_type(k), field) : NULL;
	if (!outer || outer->label == PROTOBUF_C_LABEL_REPEATED)
		return false;
	snprintf(field, FIELD_NAME_SIZE, "%s", outer->name);
	if (!name[size])
		return true;
	inner = outer->type == PROTOBUF_C_TYPE_MESSAGE
		? field_meant(outer->descriptor, name + size + 1) : NULL;
	if (!inner || inner->label == PROTOBUF_C_LABEL_REPEATED)
		return false;
	snprintf(field, FIELD_NAME_SIZE, "%.30s.%.30s", outer->name, inner->name);
	return true;
}

int field_typed(const struct kind *k, const char *typed, char out[FIELD_NAME_SIZE],
		struct fault *f)
{
	char outer[FIELD_NAME_SIZE], inner[FIELD_NAME_SIZE];
	const size_t size = strcspn(typed, ".");
	const struct span key = { (const uint8_t *)typed, strlen(typed) };
	assert(key.size < FIELD_NAME_SIZE);
	/* Each row of a list has the same names, and most stay as they are. */
	if (k && is_known_good(kind_body_type(k), key)) {
		memcpy(out, typed, key.size + 1);
		return 0;
	}
	snprintf(outer, sizeof outer, "%.*s", (int)size, typed);
	snprintf(inner, sizeof inner, "%s", typed[size] ? typed + size + 1 : "");
	if (read_part(k, NULL, *inner, outer, f) < 0 ||
	    (*inner && read_part(k, outer, false, inner, f) < 0))
		return -1;
	if (snprintf(out, FIELD_NAME_SIZE, "%s%s%s", outer, *inner ? "." : "", inner) >= FIELD_NAME_SIZE)
		snprintf(out, FIELD_NAME_SIZE, "%s", typed);
	if (k && !strcmp(out, typed))
		now_known_good(kind_body_type(k), key);
	return 0;
}
