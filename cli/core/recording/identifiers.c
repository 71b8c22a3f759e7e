/* Cleans the identifiers of a new event. */
#include "cli/core/recording/identifiers.h"

#include <string.h>
#include <strings.h>

#include "cli/core/recording/internal.h"

bool recording_ignores_serial(const struct fields *l)
{
	const bool has_imei = fields_value(l, "imei");
	if (!has_imei && !(fields_value(l, "asset_tag") && fields_value(l, "scope")))
		return false;
	const char *serial = fields_value(l, "serial"), *maker = fields_value(l, "maker");
	if (!serial || strlen(serial) > TEXT_MAX || (maker && strlen(maker) > TEXT_MAX))
		return false;
	return has_imei ? ident_is_phone_placeholder(serial, maker ? maker : "")
			: ident_of(TRAC__IDENTIFIER_KIND__SERIAL, serial, maker ? maker : "").junk;
}

/* A retry must equal the event that a released version has recorded with its placeholder. */
static bool is_recorded_with_serial(struct batch *b, const struct fields *l)
{
	const char *hex = fields_value(l, "id");
	uint8_t id[EVENT_ID_SIZE];
	struct version v = { 0 };
	struct fault ignored; /* The event is then taken to be new. */
	bool has_serial = false;
	if (hex && hex_read(id, sizeof id, hex) == 0)
		version_read(b, id, 0, &v, &ignored);
	for (size_t i = 0; v.line && i < v.line->input->event->n_device; i++)
		has_serial |= v.line->input->event->device[i]->kind
			      == TRAC__IDENTIFIER_KIND__SERIAL;
	history_clear(&v.history);
	return has_serial;
}

int recording_keep_maker(struct fields *l, struct fault *f)
{
	char both[TEXT_MAX + 1];
	const char *maker = fields_value(l, "maker"), *model = fields_value(l, "model");
	const struct kind *k = fields_value(l, "kind") ? kind_by_name(fields_value(l, "kind"))
						       : NULL;
	if (maker && !model && fields_value(l, "imei") && !fields_value(l, "serial") && k
	    && k->tag != TRAC__EVENT__BODY_IDENTIFIED
	    && protobuf_c_message_descriptor_get_field_by_name(kind_body_type(k), "model"))
		return fields_add(l, "model", maker, f);
	if (!maker || !model || fields_value(l, "serial")
	    || !strncasecmp(model, maker, strlen(maker))
	    || (size_t)snprintf(both, sizeof both, "%s %s", maker, model) >= sizeof both)
		return 0;
	return fields_set(l, "model", both, f);
}

int recording_drop_placeholder(struct batch *b, struct fields *l, struct fault *f)
{
	if (!recording_ignores_serial(l) || is_recorded_with_serial(b, l))
		return 0;
	fields_drop(l, "serial");
	return recording_keep_maker(l, f);
}

bool recording_find_device(const struct fields *l, char out[TEXT_MAX + 1])
{
	static const char *const names[] = { "imei", "serial", "device", "label", "asset_tag" };
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		const char *value = fields_value(l, names[i]);
		const int kind = value ? word_value(&trac__identifier_kind__descriptor, names[i])
				       : 0;
		if (!value || strlen(value) > TEXT_MAX)
			continue;
		const struct ident id = ident_of(kind > 0 ? kind : TRAC__IDENTIFIER_KIND__SERIAL,
						 value, "");
		if (!id.junk) {
			memcpy(out, id.value, TEXT_MAX + 1);
			return true;
		}
	}
	return false;
}
