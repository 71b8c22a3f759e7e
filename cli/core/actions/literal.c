/* Decides from the names of its fields whether a statement is written in full. A unit test compares
 * the result with the strict check of each kind of event. */
#include <string.h>

#include "cli/core/actions/internal.h"
#include "proto/input/value.h"

/* "price" states price_cents, and "medium.type" states medium. */
static bool is_stated(const struct fields *l, const char *field)
{
	const size_t size = strlen(field);
	for (const struct field *one = l->at; one < l->at + l->count; one++) {
		if (!strncmp(one->name, field, size) && strchr(".", one->name[size]))
			return true;
	}
	for (const struct field *one = l->at; one < l->at + l->count; one++) {
		const char *own = value_own_field(one->name);
		if (own && !strcmp(own, field))
			return true;
	}
	return false;
}

static int read_word(const struct fields *l, const char *field, const ProtobufCEnumDescriptor *e)
{
	return word_value(e, fields_text(l, field));
}

/* These details are needed only beside certain values. */
static bool has_further_details(const struct kind *k, const struct fields *l)
{
	if (k->tag == TRAC__EVENT__BODY_RECEIVED)
		return is_stated(l, "donor_type")
		       || read_word(l, "origin", &trac__origin__descriptor)
				  != TRAC__ORIGIN__EXTERNAL;
	if (k->tag == TRAC__EVENT__BODY_MADE_AVAILABLE)
		return !mode_is_sale(read_word(l, "mode", &trac__mode__descriptor))
		       || is_stated(l, "price_cents");
	if (k->tag != TRAC__EVENT__BODY_UPGRADED)
		return true;
	const int part = read_word(l, "component", &trac__component__descriptor);
	const bool needs_sizes = part == TRAC__COMPONENT__RAM
				 || (part == TRAC__COMPONENT__DISK && !is_stated(l, "medium"));
	return !needs_sizes || (is_stated(l, "before_bytes") && is_stated(l, "after_bytes"));
}

static bool has_details(const struct kind *k, const struct fields *l)
{
	const bool has_donor = k->tag == TRAC__EVENT__BODY_RECEIVED && is_stated(l, "donor_type");
	const bool is_wipe = form_is_wipe(k), is_reset = is_wipe && fields_are_reset(l);
	for (const struct field_rule *r = k->field; r->name; r++) {
		const bool is_implied = (is_wipe && !strcmp(r->name, "level"))
					|| (has_donor && !strcmp(r->name, "origin"))
					|| (is_reset && reset_implies(r->name));
		if (r->required && !is_implied && !is_stated(l, r->name))
			return false;
	}
	if (!is_reset && !fields_value(l, "medium.type") && !fields_value(l, "medium")
	    && is_stated(l, "medium"))
		return false;
	return has_further_details(k, l);
}

/* No event has these answers, or an inventory number without its owner. */
static bool needs_history(const struct fields *l)
{
	const char *need = fields_value(l, "need");
	return fields_value(l, STATED_DISK) || fields_value(l, ANSWER_OLD_DISK) || (need && !*need)
	       || (fields_value(l, "asset_tag") && !fields_value(l, "scope"));
}

bool action_is_literal(const struct action *a)
{
	if (a->source != FROM_WORDS)
		return a->source != FROM_FORM;
	if (a->type || a->devices.count || needs_history(&a->fields))
		return false;
	return is_hand_back(&a->fields) || has_details(a->kind, &a->fields);
}
