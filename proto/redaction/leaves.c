/* Tells texts that may leave a workshop from those that stay. */
#include "proto/redaction/leaves.h"

#include <stdio.h>
#include <string.h>

#include "proto/base/character.h"
#include "proto/base/known_good.h"
#include "proto/event/check.h"
#include "proto/event/personal.h"
#include "proto/event/reflect.h"
#include "proto/event/words.h"
#include "proto/ident/form.h"
#include "proto/ident/ident.h"
#include "proto/ident/label.h"
#include "proto/redaction/erases.h"

/* --- letters that stand together --- */

struct letters {
	const char *at;
	size_t size;
	bool has_vowel, after_digit, before_digit;
};

/* '~' is a letter of another alphabet. */
static bool is_letter(char c)
{
	return (c >= 'a' && c <= 'z') || c == '~';
}

/* Finds the next letters from at on, in a text of small letters. */
static bool next_letters(const char *at, const char *start, struct letters *out)
{
	while (*at && !is_letter(*at))
		at++;
	*out = (struct letters){ .at = at, .after_digit = at > start && is_digit(at[-1]) };
	for (; is_letter(*at); at++)
		out->has_vowel |= strchr("aeiouy~", *at) != NULL;
	out->size = (size_t)(at - out->at);
	out->before_digit = is_digit(*at);
	return out->size > 0;
}

static bool is_listed(const struct letters *l)
{
	return l->size == 1 || data_has_word(&data_products, l->at, l->size)
	       || data_has_word(&data_roles, l->at, l->size);
}

/* --- forms --- */

/* Groups of so many letters are codes, "SIC-0012", where so many digits stand beside them. */
#define SHORT_LETTERS 3
#define SHORT_DIGITS 4
/* "EVA2" is shorter than any serial. */
#define SERIAL_LEAST 6
/* Longer ones stand in serials with more digits than a year has: "HANXCV123456". */
#define SERIAL_DIGITS 6
#define HEX_DIGITS 8
/* No name has so many consonants in a row: "NXGDLEF0026370A". */
#define CONSONANTS_MAX 4

static bool has_cluster(const struct letters *l)
{
	size_t row = 0;
	for (size_t i = 0; i < l->size && row <= CONSONANTS_MAX; i++)
		row = strchr("aeiouy~", l->at[i]) ? 0 : row + 1;
	return row > CONSONANTS_MAX;
}

/* Whether unknown letters with a vowel are a part of a number, and not a name beside one. Makers
 * mix letters and digits, "C02XLAKEJGH5"; people put the name first, or apart: "LEFEBVRE2". */
static bool is_in_number(const struct letters *l, const struct words *w)
{
	const char *end = l->at + l->size;
	const size_t digits = strspn(end, "0123456789");
	/* "E4D2_FACE_33D1_5201" */
	if (has_cluster(l) || (w->digits >= HEX_DIGITS && strspn(l->at, "abcdef") >= l->size))
		return true;
	if (l->size <= SHORT_LETTERS)
		return w->digits >= SHORT_DIGITS
		       || ((l->after_digit || digits) && strlen(w->low) >= SERIAL_LEAST);
	return l->after_digit || (digits && (w->digits >= SERIAL_DIGITS || is_letter(end[digits])))
	       || (l->size == SHORT_LETTERS + 1 && digits >= SHORT_DIGITS);
}

/* The numbers of makers, and the labels of workshops. */
static bool is_number(const char *text)
{
	char label[LABEL_SIZE + 1];
	struct words w;
	struct letters l;
	if (label_read(text, label))
		return true;
	words_split(text, &w);
	for (const char *at = w.low; next_letters(at, w.low, &l); at = l.at + l.size) {
		if (l.has_vowel && !is_in_number(&l, &w) && !is_listed(&l))
			return false;
	}
	return !strchr(text, '@') && !personal_has_number(text);
}

/* So many letters in a row are a name with a number, "guichaoua2026"; serials have fewer. */
#define NAME_LETTERS 7

/* Serials are drawn at random: some are letters alone, of which few are vowels, "SQFUKCP". */
static bool is_drawn(const struct letters *l)
{
	size_t vowels = 0;
	for (size_t i = 0; i < l->size; i++)
		vowels += strchr("aeiou~", l->at[i]) != NULL;
	return 4 * vowels <= l->size;
}

/* Whatever may be a serial number is shared unchanged, so that others can also search for a part of
 * it. The rest gets a shared code (proto/redaction/serial_code.h). */
static bool is_serial(const char *text)
{
	struct words w;
	struct letters l;
	if (is_number(text))
		return true;
	words_split(text, &w);
	for (const char *at = w.low; next_letters(at, w.low, &l); at = l.at + l.size) {
		const bool is_part = is_listed(&l) || is_in_number(&l, &w) || is_drawn(&l);
		if (!is_part && (l.size >= NAME_LETTERS || !w.digits))
			return false;
	}
	return (w.digits || strlen(w.low) >= NAME_LETTERS) && !strpbrk(text, " @")
	       && !strchr(w.low, '~') && !personal_has_number(text);
}

/* Abbreviations without a vowel are no names: "TLS-2026-03". */
#define ABBREVIATION_MAX 4
/* More digits may be the number of a person with some office: "CAF 4821375 K". */
#define PLAIN_DIGITS_MAX 6

static bool has_long_digits(const char *low)
{
	for (const char *at = low; *at; at++) {
		const size_t digits = strspn(at, "0123456789");
		/* 20260312 is a day */
		if (digits > PLAIN_DIGITS_MAX && !(digits == 8 && !strncmp(at, "20", 2)))
			return true;
		at += digits ? digits - 1 : 0;
	}
	return false;
}

/* Lots, roles, categories: what people call things, in words that name nobody. */
static bool is_plain(const char *text)
{
	struct words w;
	struct letters l;
	words_split(text, &w);
	for (const char *at = w.low; next_letters(at, w.low, &l); at = l.at + l.size) {
		if (!is_listed(&l) && (l.has_vowel || l.size > ABBREVIATION_MAX))
			return false;
	}
	return !strchr(text, '@') && !has_long_digits(w.low) && !personal_has_number(text);
}

bool leaves_as_serial(const char *text)
{
	return is_serial(text);
}

/* Trackdéchets gives notes numbers such as BSD-20260317-ABCDEFGHI. */
static bool is_consignment_note(const char *text)
{
	return (!strncmp(text, "BSD-", 4) && strspn(text + 4, "0123456789") == 8 && strlen(text) == 22)
	       || is_number(text);
}

bool leaves_as_role(const char *text)
{
	return is_plain(text);
}

static bool is_structure(const char *text)
{
	const size_t size = strlen(text);
	const bool digits = strspn(text, "0123456789") == size;
	return (digits && (size == SIREN_SIZE || size == SIRET_SIZE)) || rna_is_valid(text)
	       || is_plain(text);
}

bool leaves_structure(const char *text, char out[TEXT_MAX + 1])
{
	char all[TEXT_MAX + 1], *rest = all;
	snprintf(all, sizeof all, "%s", text);
	for (const char *word; (word = strsep(&rest, " ,;:()"));) {
		const size_t size = strspn(word, "0123456789");
		const bool is_number = !word[size] && (size == SIREN_SIZE || size == SIRET_SIZE)
				       && form_luhn(word, SIREN_SIZE - 1) == word[SIREN_SIZE - 1];
		if (is_number || rna_is_valid(word)) {
			snprintf(out, TEXT_MAX + 1, "%s", word);
			return true;
		}
	}
	return false;
}

/* Drawn at random: "n-7f3a9c21". */
static bool is_need(const char *text)
{
	return !strncmp(text, "n-", 2) && strlen(text) >= 6
	       && strspn(text + 2, "0123456789abcdef") == strlen(text + 2);
}

/* "fr", "fr_FR" */
static bool is_language(const char *text)
{
	const size_t size = strlen(text);
	return size == 2 || (size == 5 && strchr("_-", text[2]));
}

/* --- names of products --- */

/* Letters beside digits belong to a model: "UX305"; those of disks have four, "SSDSC2BF180A4H". */
#define MODEL_LETTERS_MAX 4
/* "EVA2" is a name with a digit. */
#define MODEL_LEAST 5

static bool is_of_product(const char *word)
{
	struct words w;
	struct letters l;
	const char *at;
	if (strchr(word, '@') && *word != '@')
		return false;
	words_split(word, &w);
	for (at = w.low; next_letters(at, w.low, &l); at = l.at + l.size) {
		const bool beside = (l.after_digit || l.before_digit) && l.size <= MODEL_LETTERS_MAX
				    && strlen(w.low) >= MODEL_LEAST;
		if (l.size > 1 && !data_has_word(&data_products, l.at, l.size)
		    && !(w.digits && (beside || !l.has_vowel)))
			return false;
	}
	return at > w.low || !has_long_digits(w.low);
}

/* Copies the words that products have. false: that are all. */
static bool cut_to_product(const char *text, char out[TEXT_MAX + 1])
{
	char all[TEXT_MAX + 1], *rest = all;
	size_t used = 0;
	bool cut = false;
	snprintf(all, sizeof all, "%s", text);
	out[0] = '\0';
	for (const char *word; (word = strsep(&rest, " "));) {
		if (!is_of_product(word))
			cut = true;
		else if (*word)
			used += (size_t)snprintf(out + used, TEXT_MAX + 1 - used, "%s%s", used ? " " : "",
						 word);
	}
	if (!personal_has_number(out))
		return cut;
	out[0] = '\0';
	return true;
}

/* --- fields --- */

static bool always(const char *text)
{
	(void)text;
	return true;
}

/* Of the fields that are not listed a plain text leaves. NULL: words of products. */
static const struct rule {
	char field[20];
	bool (*leaves)(const char *text);
} rules[] = {
	/* dates, places and codes of the law: event_checked() knows their forms */
	{ "commune", always }, { "origin_commune", always }, { "department", always },
	{ "retired_on", always }, { "in_service_on", always }, { "expires_on", always },
	{ "waste_code", always }, { "media_type", always },
	{ "donor", is_structure }, { "recipient", is_structure }, { "scope", is_structure },
	{ "prescriber", is_structure },
	{ "value", is_number }, { "serial", is_serial }, { "wwn", is_serial },
	{ "consignment_note", is_consignment_note },
	{ "need", is_need }, { "language", is_language },
	{ "maker", NULL }, { "brand", NULL }, { "model", NULL }, { "cpu", NULL }, { "tool", NULL },
	{ "tool_version", NULL }, { "system", NULL }, { "version", NULL },
};

static const struct rule *rule_of(const char *field)
{
	static const struct rule plain = { "", is_plain };
	for (size_t i = 0; i < sizeof rules / sizeof *rules; i++) {
		if (!strcmp(rules[i].field, field))
			return &rules[i];
	}
	return &plain;
}

/* --- events --- */

/* "identified.0.medium.1.model.0" */
#define PLACE_MAX 80

/* Few texts are kept, and writing the place of each would take a tenth of an import. */
struct place {
	const struct place *in;        /* NULL: the event */
	const char *field;
	size_t number;
};

struct leaves {
	const struct leaving *how;
	unsigned changed;
};

static size_t write_place(const struct place *at, char out[PLACE_MAX])
{
	const size_t used = at->in ? write_place(at->in, out) : 0;
	return used + (size_t)snprintf(out + used, PLACE_MAX - used, "%s%s.%zu", used ? "." : "",
				       at->field, at->number);
}

static bool is_needed(const ProtobufCMessage *m, const char *field)
{
	const struct field_rule *r = message_rules(m->descriptor);
	while (r && r->name && strcmp(r->name, field))
		r++;
	return r && r->name && r->required;
}

/* Whether the value of an identifier leaves by what it identifies, whatever its letters. */
static bool is_known_value(const struct leaving *how, const ProtobufCMessage *m)
{
	const Trac__Identifier *i = (const Trac__Identifier *)m;
	if (m->descriptor != &trac__identifier__descriptor || !i->value)
		return false;
	const bool has_form = i->kind == TRAC__IDENTIFIER_KIND__UUID
			      || i->kind == TRAC__IDENTIFIER_KIND__MAC;
	if (i->kind == TRAC__IDENTIFIER_KIND__LABEL)
		return how->has_no_names && !personal_has_number(i->value);
	return is_serial(i->value) || (has_form && !ident_form_refusal(i->kind, i->value));
}

/* Normalises a text that identifies a device, a disk or a part. Returns false for other texts. */
static bool read_ident(const ProtobufCMessage *m, const char *field, const char *text,
		       struct ident *out)
{
	if (m->descriptor == &trac__identifier__descriptor && !strcmp(field, "value"))
		ident_normalise((const Trac__Identifier *)m, out);
	else if (m->descriptor == &trac__medium__descriptor && !strcmp(field, "serial"))
		*out = ident_of(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, text, "");
	else if (m->descriptor == &trac__medium__descriptor && !strcmp(field, "wwn"))
		*out = ident_of(TRAC__IDENTIFIER_KIND__WWN, text, "");
	else if (m->descriptor == &trac__part__descriptor && !strcmp(field, "serial"))
		*out = ident_of(TRAC__IDENTIFIER_KIND__PART_SERIAL, text, "");
	else
		return false;
	return true;
}

/* Puts a code in the place of a text. */
static bool leave_code(struct leaves *l, const ProtobufCMessage *m, const char *field,
		       const char **text)
{
	struct ident id;
	const bool is_ident = read_ident(m, field, *text, &id);
	const char *code = l->how->code(l->how->ctx, field, *text, is_ident ? &id : NULL);
	if (!code)
		return false;
	l->changed += code != *text;
	*text = code;
	return true;
}

/* Whether a text leaves by its field's rule alone. The same makers, models and lots come in event
 * after event, so the result is remembered. */
static bool is_harmless(const ProtobufCFieldDescriptor *field, const char *text)
{
	const struct span bytes = { (const uint8_t *)text, strlen(text) };
	char cut[TEXT_MAX + 1];
	if (is_known_good(field, bytes))
		return true;
	const struct rule *r = rule_of(field->name);
	if (!alias_is(text) && (r->leaves ? !r->leaves(text) : cut_to_product(text, cut)))
		return false;
	now_known_good(field, bytes);
	return true;
}

/* Handles a text that is not harmless. */
static bool leave_text(struct leaves *l, const ProtobufCMessage *m, const struct place *at,
		       const char **text)
{
	const char *field = at->field;
	const struct rule *r = rule_of(field);
	char cut[TEXT_MAX + 1], placed[PLACE_MAX + TEXT_MAX + 1];
	if (r->leaves == is_structure && l->how->is_member(l->how->ctx, *text))
		return true;
	if (r->leaves ? r->leaves == is_number && is_known_value(l->how, m)
	    : l->how->has_no_names && !personal_has_number(*text))
		return true;
	if (!r->leaves)
		cut_to_product(*text, cut);
	if (r->leaves ? strcmp(field, "prescriber") || !leaves_structure(*text, cut)
	    : !*cut && is_needed(m, field))
		return leave_code(l, m, field, text);
	const size_t used = write_place(at, placed);
	snprintf(placed + used, sizeof placed - used, "=%s", *text);
	if (!l->how->keep(l->how->ctx, placed))
		return false;
	l->changed++;
	if (*cut)
		memcpy((char *)*text, cut, strlen(cut) + 1);     /* it is shorter */
	else
		*text = NULL;
	return true;
}

/* A placeholder such as "0000" stays as it is, because its code would join all its devices. */
static bool is_inventory_number(const ProtobufCMessage *m, const char *field, const char *text)
{
	struct ident id;
	if (m->descriptor != &trac__identifier__descriptor
	    || ((const Trac__Identifier *)m)->kind != TRAC__IDENTIFIER_KIND__ASSET_TAG)
		return false;
	return read_ident(m, field, text, &id) && !id.junk;
}

/* Handles any text. Returns false if it cannot be kept. */
static bool leave_value(struct leaves *l, const ProtobufCMessage *m,
			const ProtobufCFieldDescriptor *f, const struct place *at,
			const char **text)
{
	struct alias code;
	if (is_inventory_number(m, f->name, *text))
		return alias_read(*text, &code) || leave_code(l, m, f->name, text);
	return is_harmless(f, *text) || leave_text(l, m, at, text);
}

static bool leave_message(struct leaves *l, const ProtobufCMessage *m, const struct place *in)
{
	for (unsigned i = 0; i < m->descriptor->n_fields; i++) {
		const ProtobufCFieldDescriptor *f = &m->descriptor->fields[i];
		const bool is_text = f->type == PROTOBUF_C_TYPE_STRING;
		if (!is_text && f->type != PROTOBUF_C_TYPE_MESSAGE)
			continue;
		for (size_t k = 0, count = field_count(m, f); k < count; k++) {
			const char **value = (const char **)field_value(m, f, k);
			const struct place at = { in, f->name, k };
			if (is_text ? !leave_value(l, m, f, &at, value)
			    : !leave_message(l, field_message(m, f, k), &at))
				return false;
		}
	}
	return true;
}

int leaves_only(Trac__Event *e, const struct leaving *how)
{
	struct leaves l = { .how = how };
	return leave_message(&l, &e->base, NULL) ? (int)l.changed : -1;
}

/* Reads "model.0" in front of '.' or '='. Returns what is behind it; NULL: it is none. */
static const char *read_place(const char *from, char name[PLACE_MAX], unsigned *number)
{
	const size_t size = strcspn(from, ".=");
	if (from[size] != '.' || size >= PLACE_MAX)
		return NULL;
	memcpy(name, from, size);
	name[size] = '\0';
	*number = 0;
	for (from += size + 1; is_digit(*from) && *number < ENTRY_SIZE_MAX; from++)
		*number = *number * 10 + (unsigned)(*from - '0');
	return *from == '.' || *from == '=' ? from : NULL;
}

void leaves_return(Trac__Event *e, const char *placed)
{
	const ProtobufCMessage *m = &e->base;
	char name[PLACE_MAX];
	unsigned k;
	while ((placed = read_place(placed, name, &k))) {
		const ProtobufCFieldDescriptor *f =
			protobuf_c_message_descriptor_get_field_by_name(m->descriptor, name);
		if (f && f->type == PROTOBUF_C_TYPE_STRING && f->label != PROTOBUF_C_LABEL_REPEATED
		    && *placed == '=')
			*(const char **)((char *)m + f->offset) = placed + 1;
		if (!f || f->type != PROTOBUF_C_TYPE_MESSAGE || *placed++ != '.'
		    || k >= field_count(m, f))
			return;
		m = field_message(m, f, k);
	}
}
