/* Decides which device a form is about, and which kind of event it can have. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "cli/core/forms/forms.h"
#include "cli/core/forms/text.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/recording.h"
#include "proto/calendar/commune.h"
#include "proto/ident/code.h"
#include "proto/ident/label.h"
#include "proto/input/value.h"

void form_start(struct form *form)
{
	const char *given = fields_value(form->always, "commune");
	const char *commune = given ? given : form->commune;
	form->department[0] = '\0';
	if (*commune)
		commune_department(commune, form->department);
}

void form_clear(struct form *form)
{
	form_known_clear(&form->known);
	fields_clear(&form->given);
	fields_clear(&form->event);
	fields_clear(&form->removal);
	form->is_open = form->may_be_disk = form->is_today = false;
	form->owner = form->asked = NULL;
}

/* --- the identifier --- */

static int identifier_kind(const char *word)
{
	return word_value(&trac__identifier_kind__descriptor, word);
}

static const char *guess_kind(const struct form *form)
{
	char label[LABEL_SIZE + 1];
	if (*form->typed_kind)
		return form->typed_kind;
	if (label_read(form->query, label))
		return "label";
	if (luhn_is_valid(form->query))
		return "imei";
	const bool is_uuid = strlen(form->query) == 32
			     && strspn(form->query, "0123456789ABCDEF") == 32;
	return is_uuid ? "uuid" : "serial";
}

/* Returns the text after a prefix such as "imei=", and stores that kind. */
static const char *take_kind(struct form *form, const char *text)
{
	const size_t size = strcspn(text, "=");
	if (text[size] && size && size < sizeof form->typed_kind) {
		snprintf(form->typed_kind, sizeof form->typed_kind, "%.*s", (int)size, text);
		if (identifier_kind(form->typed_kind) > 0)
			return text + size + 1;
	}
	form->typed_kind[0] = '\0';
	return text;
}

/* A telephone with two cards has two IMEIs, but other lists would merge several devices. */
static bool is_several(const struct form *form, const char *text)
{
	const int kind = identifier_kind(form->typed_kind);
	if (kind <= 0 || kind == TRAC__IDENTIFIER_KIND__SERIAL)
		return ident_is_several(text);
	return kind != TRAC__IDENTIFIER_KIND__IMEI && strpbrk(text, ",;");
}

/* Returns the reason for a refusal, or NULL. */
static const char *read_identifier(struct form *form, const char *text)
{
	char field[FIELD_NAME_SIZE], label[LABEL_SIZE + 1], label_text[TEXT_MAX + 1];
	const char *typed = form->typed, *value = take_kind(form, text);
	if (fields_read_name(text, field) && identifier_kind(field) <= 0)
		return _("First scan a device.");
	if (is_several(form, value))
		return _(
			"One device at a time: scan or type a single identifier, then the next one.");
	if (strlen(value) > TEXT_MAX)
		return _("That is too long for an identifier.");
	/* Our labels have the form K7QX-3M9T-C. */
	if (label_typed(value, form->typed) == TYPED_WRONG
	    || (strlen(typed) == LABEL_SHOWN_SIZE && typed[4] == '-' && typed[9] == '-'
		&& !label_read(typed, label)))
		return _(
			"The code was misread: its check character is wrong. Scan or type the code "
			"again.");
	ident_query(typed, form->query);
	if (!*form->typed_kind && code_read(value, label_text) && label_read(form->query, label))
		snprintf(form->typed_kind, sizeof form->typed_kind, "label");
	return *form->query ? NULL : _("That is not an identifier.");
}

bool form_identify(struct form *form, const char *typed, struct buffer *notes)
{
	char room[CODE_MAX + 1];
	const char *text = code_serial(typed, room);
	if (text != typed)
		write_format(notes,
			     _("The scanner is set to another keyboard layout. The code was "
			       "read as %s.\n"),
			     safe(text));
	const char *refusal = read_identifier(form, text);
	if (refusal)
		form_append_line(notes, refusal);
	return !refusal;
}

bool form_take_known(struct form *form, struct form_known *known, struct buffer *notes)
{
	form_known_clear(&form->known);
	form->known = *known;
	*known = (struct form_known){ 0 };
	form->is_open = form->known.candidates <= 1
			&& (form->known.is_loose || !form->known.is_part);
	if (form->is_open)
		return true;
	if (form->known.candidates > 1)
		form_append_line(notes, _("Several devices have this identifier. Enter another "
					  "identifier of the device."));
	else if (*form->known.summary)
		form_append_line(notes, _("You scanned a part, such as a disk, of the device shown "
					  "above. Scan the device itself."));
	else
		form_append_line(notes,
				 _("You scanned a part, such as a disk, that is not in any known "
				   "device. Scan a device instead."));
	form_clear(form);
	return false;
}

/* Refuses a text such as "inconnu", or the 1,23457E+12 of a spreadsheet. */
static bool is_usable_serial(const char *typed, struct buffer *notes)
{
	char clean[TEXT_MAX + 1];
	struct fault f;
	if (ident_typed(TRAC__IDENTIFIER_KIND__SERIAL, typed, clean)
	    || ident_of(TRAC__IDENTIFIER_KIND__SERIAL, clean, "").junk) {
		write_format(notes,
			     _("\"%s\" is not a usable identifier. Enter another one, or put "
			       "your workshop's label on the device and scan that.\n"),
			     safe(typed));
		return false;
	}
	if (fields_check_new_serial("serial", typed, &f) == 0
	    && fields_check_serial("serial", typed, &f) == 0)
		return true;
	form_append_fault(&f, notes);
	return false;
}

/* One in 37 serial numbers of nine characters has the check character of a label by chance. The
 * maker is then asked, and an answer makes the number a serial number. A label that is certain gets
 * its hyphens, so that it stays certain when a page sends it again. */
static void complete_label(struct form *form)
{
	char label[LABEL_SIZE + 1];
	struct fault ignored; /* an event without an identifier is refused later */
	fields_add(&form->known.ident, "scope", form->member, &ignored);
	if (strlen(form->typed) != LABEL_SIZE || !label_read(form->typed, label))
		return;
	if (*form->typed_kind)
		label_show(label, form->typed);
	else
		form->owner = "maker";
}

bool form_name_new(struct form *form, struct buffer *notes)
{
	const char *kind = guess_kind(form);
	const bool is_serial = !strcmp(kind, "serial");
	struct fault ignored; /* an event without an identifier is refused later */
	if (is_serial && !is_usable_serial(form->typed, notes)) {
		form_clear(form);
		return false;
	}
	form->known.is_new = true;
	fields_add(&form->known.ident, kind, form->typed, &ignored);
	form->owner = is_serial ? "maker" : !strcmp(kind, "asset_tag") ? "scope" : NULL;
	if (!strcmp(kind, "label"))
		complete_label(form);
	return true;
}

bool form_is_elsewhere(const struct form *form)
{
	return *form->known.status.holder && strcmp(form->known.status.holder, form->member) != 0;
}

/* --- the maker of a serial number, or the owner of an inventory number --- */

const char *form_owner_ask(const struct form *form)
{
	if (fields_value(&form->known.ident, "label"))
		return N_("Its maker, unless this number is one of your labels");
	return !strcmp(form->owner, "maker") ? N_("Its maker")
					     : N_("Which donor assigned this inventory number?");
}

const char *form_read_owner(const struct form *form, const char *typed, struct fault *f)
{
	char name[FIELD_NAME_SIZE];
	unsigned letters = 0;
	struct fault ignored;
	bool yes;
	/* With its field, a name such as 3M is not checked. */
	if (fields_read_name(typed, name) && !strcmp(name, form->owner))
		return strchr(typed, '=') + 1;
	if (strcmp(form->owner, "maker") != 0)
		return form_refuse_number(form->owner, typed, f) < 0 ? NULL : typed;
	for (const char *at = typed; *at; at++)
		letters += isalpha((unsigned char)*at) || (unsigned char)*at >= 0xc0;
	const bool is_serials = strpbrk(typed, "0123456789") && ident_is_several(typed);
	if (letters >= 2 && !is_serials && value_yes("", typed, &yes, &ignored) < 0)
		return typed;
	fault_set(f, FAULT_INPUT,
		  "\"%s\" is not a maker. Type a name such as HP, or - if you do not know it",
		  typed);
	return NULL;
}

/* --- loose disks --- */

bool form_may_be_disk(const struct form *form, const struct kind *k)
{
	const struct form_known *known = &form->known;
	const char *maker = fields_value(&known->ident, "maker");
	/* A serial number of nine characters may have the check character of a label by chance. */
	const bool is_serial = fields_value(&known->ident, "serial")
			       || (k && k->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED
				   && !*form->typed_kind && fields_value(&known->ident, "label")
				   && !strchr(form->typed, '-'));
	return known->is_new && !known->is_device && is_serial
	       && ((k && form_is_of_disk(k))
		   || ident_is_disk_like(form->typed, maker ? maker : ""));
}

void form_set_disk(struct form *form, const char *type)
{
	const int medium = word_value(&trac__medium_type__descriptor, type);
	char clean[TEXT_MAX + 1];
	struct fault ignored; /* an event without an identifier is refused later */
	ident_typed(TRAC__IDENTIFIER_KIND__SERIAL, form->typed, clean);
	fields_clear(&form->known.ident);
	fields_add(&form->known.ident, "medium.serial", clean, &ignored);
	if (medium > 0)
		fields_add(&form->known.ident, "medium.type",
			   word_of(&trac__medium_type__descriptor, medium, false), &ignored);
	form->known.is_loose = true;
	form->may_be_disk = false;
	form->owner = NULL;
}

/* --- the kind --- */

bool form_kind_fits(const struct form *form, const struct kind *k)
{
	if (form->known.is_loose)
		return form_is_of_disk(k) || k->tag == TRAC__EVENT__BODY_TRANSFER_SENT
		       || k->tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED;
	return k->tag != TRAC__EVENT__BODY_MEDIUM_RECEIVED || form->known.is_new;
}

bool form_lacks_type(const struct form *form, const struct kind *k)
{
	return k->tag == TRAC__EVENT__BODY_TESTED && !form->known.status.type;
}

bool form_choose(struct form *form, const struct kind *k, struct buffer *notes)
{
	form->kind = k;
	if (form_lacks_type(form, k)) {
		form_append_line(notes, _("The test depends on the type of device, which is not "
					  "recorded yet. First answer the next questions, which "
					  "describe the device."));
		form->kind = kind_by_tag(TRAC__EVENT__BODY_IDENTIFIED);
	}
	/* The shipment of a loose disk is a removal with a recipient. */
	if (form->known.is_loose && k->tag == TRAC__EVENT__BODY_TRANSFER_SENT)
		form->kind = kind_by_tag(TRAC__EVENT__BODY_MEDIUM_REMOVED);
	if (form->known.is_loose && k->tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
		form->kind = kind_by_tag(TRAC__EVENT__BODY_MEDIUM_RECEIVED);
	if (form->kind->tag != TRAC__EVENT__BODY_TRANSFER_RECEIVED || *form->known.place.shipment)
		return true;
	form->kind = kind_by_tag(TRAC__EVENT__BODY_RECEIVED);
	if (form_is_elsewhere(form))
		form_append_line(notes,
				 _("The sending workshop recorded no shipment, so the device is "
				   "recorded as \"received\" from another workshop, and not as a "
				   "transfer."));
	else
		form_append_line(notes,
				 _("No shipment of this device to this workshop is known. If it "
				   "did come from another workshop, choose \"received\", then "
				   "\"other workshop\"."));
	return form_is_elsewhere(form);
}

void form_fill_hand_back(const struct form *form, struct fields *event)
{
	const struct query *q = form->known.life;
	const struct life *l = q ? life_meant(&q->view.lives, form->typed) : NULL;
	struct fault ignored; /* the form asks for the fields that are absent */
	if (l)
		hand_back_fill(l, event, &ignored);
}
