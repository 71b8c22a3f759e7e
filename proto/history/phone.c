/* Recognises phones, their built-in storage, and the resets that purge it. */
#include <string.h>

#include "proto/event/keys.h"
#include "proto/history/passes.h"
#include "proto/ident/fold.h"

bool type_is_phone(Trac__DeviceType type)
{
	return type == TRAC__DEVICE_TYPE__SMARTPHONE || type == TRAC__DEVICE_TYPE__TABLET;
}

const struct ident *life_imei(const struct life *l)
{
	for (unsigned i = 0; i < l->ident_count; i++) {
		if (l->ident[i].kind == TRAC__IDENTIFIER_KIND__IMEI)
			return &l->ident[i];
	}
	return NULL;
}

bool life_is_phone(const struct life *l)
{
	const bool is_untyped = !l->type || l->type == TRAC__DEVICE_TYPE__DEVICE_OTHER;
	return type_is_phone(l->type) || (is_untyped && life_imei(l));
}

/* Grouping gives a serial number this strength only if it is shared (collect.c). */
const struct ident *life_shared_serial(const struct life *l)
{
	for (unsigned i = 0; i < l->ident_count; i++) {
		if (l->ident[i].kind == TRAC__IDENTIFIER_KIND__SERIAL
		    && l->ident[i].strength == WEAK)
			return &l->ident[i];
	}
	return NULL;
}

bool phone_names_storage(const struct life *l, const char *medium_serial)
{
	if (!strncmp(medium_serial, "IMEI", strlen("IMEI")))
		medium_serial += strlen("IMEI");
	for (unsigned i = 0; i < l->ident_count; i++) {
		const struct ident *id = &l->ident[i];
		if ((id->kind == TRAC__IDENTIFIER_KIND__SERIAL
		     || id->kind == TRAC__IDENTIFIER_KIND__IMEI)
		    && ident_is(id, medium_serial))
			return true;
	}
	return false;
}

static bool names_apple(const char *text)
{
	char capitals[TEXT_MAX + 1];
	fold_capitals(text ? text : "", capitals);
	return !strncmp(capitals, "APPLE", strlen("APPLE")) || strstr(capitals, "IPHONE")
	       || !strncmp(capitals, "IPAD", strlen("IPAD"));
}

static bool is_made_by_apple(const struct life *l)
{
	bool is_apple = false;
	for (unsigned i = 0; i < l->ident_count; i++)
		is_apple |= l->ident[i].kind == TRAC__IDENTIFIER_KIND__SERIAL
			    && names_apple(l->ident[i].scope);
	for (unsigned i = 0; !is_apple && i < l->line_count; i++) {
		const char *brand = NULL, *model = NULL;
		if (line_counts(&l->line[i]))
			event_model(l->line[i].input->event, &brand, &model);
		is_apple = names_apple(brand) || names_apple(model);
	}
	return is_apple;
}

bool phone_is_purged(const struct life *l, const Trac__DataErased *erasure)
{
	if (erasure->technique == TRAC__ERASURE_TECHNIQUE__CRYPTO_ERASE)
		return erasure->level == TRAC__ERASURE_LEVEL__PURGE;
	return erasure->technique == TRAC__ERASURE_TECHNIQUE__FACTORY_RESET && is_made_by_apple(l);
}
