/* Compares an event and its copy without names, and makes such a copy. */
#include "proto/redaction/erases.h"

#include <string.h>

#include "proto/event/check.h"
#include "proto/event/reflect.h"
#include "proto/redaction/name.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/value.h"

/* --- aliases --- */

static const char letters[] = "bcdfghjkmnpqrstv";

void alias_write(const uint8_t from[6], struct alias *out)
{
	memcpy(out->text, "x-", 2);
	for (unsigned i = 0; i < 6; i++) {
		out->text[2 + 2 * i] = letters[from[i] >> 4];
		out->text[3 + 2 * i] = letters[from[i] & 15];
	}
	out->text[ALIAS_SIZE] = '\0';
}

bool alias_is(const char *text)
{
	return strlen(text) == ALIAS_SIZE && !strncmp(text, "x-", 2) &&
	       strspn(text + 2, letters) == ALIAS_SIZE - 2;
}

static const char hex[] = "0123456789abcdef";

void alias_as_need(struct alias *a)
{
	a->text[0] = 'n';
	for (char *at = a->text + 2; *at; at++)
		*at = hex[strchr(letters, *at) - letters];
}

bool alias_read(const char *text, struct alias *out)
{
	if (*text != 'x' && *text != 'n' && *text != 'X')
		return false;
	const size_t size = strlen(text);
	if (size == ALIAS_SIZE - 1 && *text == 'X') {
		memcpy(out->text, "x-", 2);
		for (unsigned i = 2; i <= ALIAS_SIZE; i++)
			out->text[i] = (char)(text[i - 1] | (text[i - 1] ? 0x20 : 0));
		return alias_is(out->text);
	}
	if (size != ALIAS_SIZE || !(alias_is(text) || (!strncmp(text, "n-", 2)
						       && strspn(text + 2, hex) == ALIAS_SIZE - 2)))
		return false;
	memcpy(out->text, text, ALIAS_SIZE + 1);
	return true;
}

/* --- comparing --- */

static bool is_same_message(const ProtobufCMessage *a, const ProtobufCMessage *b);

static bool is_same_value(const ProtobufCFieldDescriptor *f, const void *a, const void *b)
{
	if (f->type == PROTOBUF_C_TYPE_MESSAGE)
		return is_same_message(*(const ProtobufCMessage *const *)a,
				       *(const ProtobufCMessage *const *)b);
	if (f->type == PROTOBUF_C_TYPE_STRING) {
		const char *was = *(const char *const *)a, *is = *(const char *const *)b;

		return !strcmp(was, is) || (alias_is(is) && text_may_name(f->name));
	}
	if (f->type == PROTOBUF_C_TYPE_BYTES) {
		const ProtobufCBinaryData *was = a, *is = b;

		return was->len == is->len && (!was->len || !memcmp(was->data, is->data, was->len));
	}
	return !memcmp(a, b, field_value_size(f));
}

/* Fields that this version does not know have to be the same bytes. */
static bool is_same_unknown(const ProtobufCMessage *a, const ProtobufCMessage *b)
{
	if (a->n_unknown_fields != b->n_unknown_fields)
		return false;
	for (unsigned i = 0; i < a->n_unknown_fields; i++) {
		const ProtobufCMessageUnknownField *was = &a->unknown_fields[i];
		const ProtobufCMessageUnknownField *is = &b->unknown_fields[i];

		if (was->tag != is->tag || was->len != is->len ||
		    memcmp(was->data, is->data, is->len))
			return false;
	}
	return true;
}

static bool is_own_field(const ProtobufCMessage *m, const ProtobufCFieldDescriptor *f)
{
	return m->descriptor == &trac__event__descriptor &&
	       (!strcmp(f->name, "salt") || !strcmp(f->name, "erases"));
}

static bool is_same_message(const ProtobufCMessage *a, const ProtobufCMessage *b)
{
	for (unsigned i = 0; i < a->descriptor->n_fields; i++) {
		const ProtobufCFieldDescriptor *f = &a->descriptor->fields[i];
		const size_t count = field_count(a, f);

		if (is_own_field(a, f))
			continue;
		if (count != field_count(b, f))
			return false;
		for (size_t k = 0; k < count; k++) {
			if (!is_same_value(f, field_value(a, f, k), field_value(b, f, k)))
				return false;
		}
	}
	return is_same_unknown(a, b);
}

/* The copy has all of the event but its household. The price stays in it: one above the cap must
 * not be made to look better. */
static bool is_without_household(const Trac__Event *old, const Trac__Event *copy)
{
	struct recipient_draft d;
	if (!recipient_is_shown(old) || !copy->has_kept || !copy->has_moved)
		return false;
	Trac__Event *const seen = recipient_hidden(old, STAYS_HOUSEHOLD, &d);
	seen->has_kept = seen->has_moved = true;
	seen->kept = copy->kept;
	seen->moved = copy->moved;
	return is_same_message(&seen->base, &copy->base);
}

bool erases_only_texts(const Trac__Event *old, const Trac__Event *copy)
{
	return copy->has_erases && !copy->n_gap && !copy->n_cleared &&
	       (is_same_message(&old->base, &copy->base) || is_without_household(old, copy));
}

/* --- identifiers --- */

static bool is_same_text(const char *a, const char *b)
{
	return !strcmp(a ? a : "", b ? b : "");
}

struct comparing {
	renamed_visit *tell;
	void *ctx;
};

static void compare_ident(const struct comparing *w, const Trac__Identifier *was,
			  const Trac__Identifier *is)
{
	if (!is_same_text(was->value, is->value) || !is_same_text(was->maker, is->maker) ||
	    !is_same_text(was->scope, is->scope))
		w->tell(w->ctx, was, is);
}

static void compare_part(const struct comparing *w, Trac__IdentifierKind kind, char *was, char *is)
{
	Trac__Identifier a = TRAC__IDENTIFIER__INIT, b = TRAC__IDENTIFIER__INIT;
	a.has_kind = b.has_kind = true;
	a.kind = b.kind = kind;
	a.value = was;
	b.value = is;
	compare_ident(w, &a, &b);
}

static void compare_message(const struct comparing *w, const ProtobufCMessage *was,
			    const ProtobufCMessage *is)
{
	if (was->descriptor == &trac__identifier__descriptor)
		compare_ident(w, (const Trac__Identifier *)was, (const Trac__Identifier *)is);
	if (was->descriptor == &trac__medium__descriptor) {
		const Trac__Medium *a = (const Trac__Medium *)was, *b = (const Trac__Medium *)is;

		compare_part(w, TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, a->serial, b->serial);
		compare_part(w, TRAC__IDENTIFIER_KIND__WWN, a->wwn, b->wwn);
	}
	if (was->descriptor == &trac__part__descriptor)
		compare_part(w, TRAC__IDENTIFIER_KIND__PART_SERIAL,
			     ((const Trac__Part *)was)->serial, ((const Trac__Part *)is)->serial);
	for (unsigned i = 0; i < was->descriptor->n_fields; i++) {
		const ProtobufCFieldDescriptor *f = &was->descriptor->fields[i];

		if (f->type != PROTOBUF_C_TYPE_MESSAGE)
			continue;
		for (size_t k = 0; k < field_count(is, f); k++)
			compare_message(w, field_message(was, f, k), field_message(is, f, k));
	}
}

void erases_idents(const Trac__Event *old, const Trac__Event *copy, renamed_visit *tell, void *ctx)
{
	const struct comparing w = { tell, ctx };
	compare_message(&w, &old->base, &copy->base);
}

/* --- making a copy --- */

struct renaming {
	const char *name;              /* NULL: every text is offered */
	alias_for *alias;
	void *ctx;
	unsigned count;
};

static void rename_texts(struct renaming *r, const ProtobufCMessage *m)
{
	for (unsigned i = 0; i < m->descriptor->n_fields; i++) {
		const ProtobufCFieldDescriptor *f = &m->descriptor->fields[i];

		for (size_t k = 0; k < field_count(m, f); k++) {
			const char **text = (const char **)field_value(m, f, k);

			if (f->type == PROTOBUF_C_TYPE_MESSAGE)
				rename_texts(r, field_message(m, f, k));
			if (f->type != PROTOBUF_C_TYPE_STRING || !text_may_name(f->name) ||
			    (r->name && !name_occurs(*text, r->name)))
				continue;
			const char *alias = r->alias(r->ctx, *text);

			*text = alias ? alias : *text;
			r->count += alias != NULL;
		}
	}
}

unsigned erases_name(Trac__Event *e, uint64_t index, const char *name, alias_for *alias, void *ctx)
{
	struct renaming r = { .name = name, .alias = alias, .ctx = ctx };
	rename_texts(&r, &e->base);
	e->has_salt = false;
	e->has_erases = true;
	e->erases = index;
	return r.count;
}

unsigned erases_texts(Trac__Event *e, uint64_t index, alias_for *alias, void *ctx)
{
	return erases_name(e, index, NULL, alias, ctx);
}

const char *event_recipient(const Trac__Event *e)
{
	const char *recipient = NULL;
	if (e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT)
		recipient = e->transfer_sent->recipient;
	else if (e->body_case == TRAC__EVENT__BODY_WEEE_HANDED_OVER)
		recipient = e->weee_handed_over->recipient;
	return recipient ? recipient : "";
}

/* --- copies --- */

bool copy_is_like(struct span entry)
{
	static const unsigned erases = 12;              /* the field of Event */
	struct reader r;
	struct value v;
	reader_init(&r, entry.data, entry.size);
	while (r.left > 0 && value_read(&r, &v)) {
		if (v.number == erases)
			return true;
	}
	return false;
}
