/* Selects the devices that a statement names. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/text.h"
#include "proto/event/check.h"
#include "proto/ident/label.h"
#include "proto/input/input.h"
#include "proto/input/value.h"

/* Among several new devices, a shorter word is more likely a model, such as T480. */
#define SERIAL_USUAL_MIN 7

static const char *find_identifier(const struct fields *event)
{
	for (unsigned i = 0; i < event->count; i++) {
		if (word_value(&trac__identifier_kind__descriptor, event->at[i].name) > 0)
			return event->at[i].value;
	}
	return NULL;
}

/* The same serial number with another maker is another device. */
static bool has_other_maker(const struct action *s, const struct form *form,
			    const struct form_known *known)
{
	const char *typed = fields_value(&s->fields, "maker");
	const char *maker = fields_value(&known->ident, "maker");
	if (!typed || !known->candidates)
		return false;
	const Trac__IdentifierKind serial = TRAC__IDENTIFIER_KIND__SERIAL;
	const struct ident a = ident_of(serial, form->typed, typed);
	const struct ident b = ident_of(serial, form->typed, maker ? maker : typed);
	return known->candidates > 1 || strcmp(a.scope, b.scope) != 0;
}

/* The notes of a form are sentences in the user's language. */
static int refuse_with_notes(struct selection *a, struct fault *f)
{
	a->notes.used -= a->notes.used > 0; /* A fault has no final newline. */
	return fault_copy(f, FAULT_INPUT, text_end(&a->notes));
}

static int look_up(const struct selection *a, const struct action *s, const struct form *form,
		   struct form_known *known, struct fault *f)
{
	if (lookup_device(&a->context, form->typed, known, f) < 0)
		return -1;
	if (has_other_maker(s, form, known))
		form_known_clear(known);
	return 0;
}

/* One in 37 serial numbers of this length has the check character of a label by chance. */
static bool may_be_label_or_serial(const char *word)
{
	char label[LABEL_SIZE + 1], query[TEXT_MAX + 1];
	if (strlen(word) != LABEL_SIZE)
		return false;
	ident_query(word, query);
	return label_read(query, label);
}

/* If a field has the identifier, the form may stay closed, and the event is checked as it is. */
static int open_form(struct selection *a, const struct action *s, unsigned device, struct fault *f)
{
	struct form *form = &a->device[device];
	const bool is_word = s->devices.count > 0;
	const char *identifier = is_word ? s->devices.at[device].value
					 : find_identifier(&s->fields);
	struct form_known known;
	if (!identifier || !form_identify(form, identifier, &a->notes))
		return is_word ? refuse_with_notes(a, f) : 0;
	if (look_up(a, s, form, &known, f) < 0)
		return -1;
	if (!form_take_known(form, &known, &a->notes) && is_word)
		return fault_set(
			f, FAULT_INPUT,
			"%s is a part of a device, or belongs to several devices. Run trac "
			"show %s, and give an identifier of one device",
			form->typed, form->typed);
	if (!form->is_open || form->known.candidates || form->known.is_loose)
		return 0;
	if (may_be_label_or_serial(identifier) && fields_value(&s->fields, "maker"))
		snprintf(form->typed_kind, sizeof form->typed_kind, "serial");
	if (!form_name_new(form, &a->notes))
		return is_word ? refuse_with_notes(a, f) : 0;
	if (is_word && form_is_of_disk(s->kind) && form_may_be_disk(form, NULL))
		form_set_disk(form, "");
	form->known.is_device = s->kind->tag != TRAC__EVENT__BODY_MEDIUM_RECEIVED;
	return 0;
}

/* --- words that are no devices --- */

/* Returns true for an ordinary word, a date, or a number with a unit. */
static bool looks_like_value(const char *word)
{
	struct fault ignored;
	struct civil day;
	uint64_t number;
	if (!strpbrk(word, "0123456789"))
		return strpbrk(word, "abcdefghijklmnopqrstuvwxyz") || strlen(word) < 3;
	if (!word[strspn(word, "0123456789")])
		return false;
	return civil_read("date", word, &day, &ignored) >= 0
	       || value_number("price_cents", word, &number, &ignored) == 0
	       || value_number("memory_bytes", word, &number, &ignored) == 0;
}

static bool fits_series(const struct action *s, const char *word)
{
	const size_t size = strlen(word);
	for (unsigned i = 0; i < s->devices.count; i++) {
		if (size < SERIAL_USUAL_MIN && strlen(s->devices.at[i].value) > size + 1)
			return false;
	}
	return strpbrk(word, "0123456789");
}

/* The rules question an unknown device, except in an arrival or a failed wipe, and after a
 * confirmation. */
static int check_new_device(const struct action *s, const struct form *form, const char *word,
			    struct fault *f)
{
	const bool is_disk = s->kind->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED;
	const bool arrives = is_disk || s->kind->tag == TRAC__EVENT__BODY_RECEIVED;
	const bool is_stray = s->devices.count > 1 && !(arrives && fits_series(s, word));
	if (is_stray || looks_like_value(word))
		return fault_set(f, FAULT_USAGE,
				 "\"%s\" is neither a known device nor FIELD=VALUE. If it is a new "
				 "serial number, record it alone, with serial= before it",
				 quote_text(word).text);
	if (!is_disk && may_be_label_or_serial(word) && !*form->typed_kind)
		return fault_set(
			f, FAULT_INPUT,
			"%s may be a serial number or a label. Write serial=%s, or type the "
			"label with its hyphens",
			word, word);
	return 0;
}

static int check_distinct(const struct selection *a, unsigned device, struct fault *f)
{
	char own[TEXT_MAX + 1], other[TEXT_MAX + 1];
	selection_device_key(&a->device[device], own);
	for (unsigned i = 0; i < device; i++) {
		if (!strcmp(selection_device_key(&a->device[i], other), own))
			return fault_set(f, FAULT_USAGE,
					 "the device %s is given twice. Remove one of them", own);
	}
	return 0;
}

int action_select_stated(struct selection *a, const struct action *s, struct batch *b,
			 struct fault *f)
{
	selection_begin_stated(a, b);
	selection_make_forms(a, s->devices.count ? s->devices.count : 1);
	for (unsigned i = 0; s->devices.count > 1 && i < s->devices.count; i++)
		batch_expect(b, s->devices.at[i].value);
	for (unsigned i = 0; i < a->count; i++) {
		const struct form *form = &a->device[i];
		if (open_form(a, s, i, f) < 0 || check_distinct(a, i, f) < 0)
			return -1;
		if (!s->devices.count || !form->known.is_new)
			continue;
		if (check_new_device(s, form, s->devices.at[i].value, f) < 0)
			return -1;
	}
	return 0;
}
