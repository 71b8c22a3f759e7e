/* Computes the shared codes of serial numbers. */
#include "proto/redaction/serial_code.h"

#include <stdio.h>
#include <string.h>

#include "proto/tree/tree.h"

#define PREFIX "tracd serial number v1\n"

static void write_code(const char *value, struct alias *out)
{
	char text[sizeof PREFIX + TEXT_MAX];
	struct hash h;
	const int size = snprintf(text, sizeof text, PREFIX "%.*s", TEXT_MAX, value);
	hash_bytes(text, (size_t)size, &h);
	alias_write(h.b, out);
}

static bool may_be_serial(const char *typed)
{
	struct alias ignored;
	return strlen(typed) <= TEXT_MAX && !strchr(typed, '@') && !alias_read(typed, &ignored)
	       && !ident_serial_refusal(typed);
}

bool serial_code(const char *typed, const struct ident *id, struct alias *out)
{
	const bool is_serial = id->kind == TRAC__IDENTIFIER_KIND__SERIAL
			       || id->kind == TRAC__IDENTIFIER_KIND__BOARD_SERIAL
			       || id->kind == TRAC__IDENTIFIER_KIND__CHASSIS_SERIAL
			       || ident_is_of_part(id->kind);
	if (!is_serial || id->junk || !may_be_serial(typed))
		return false;
	write_code(id->value, out);
	return true;
}

void serial_readings(const char *typed, struct serial_readings *out)
{
	out->count = may_be_serial(typed) ? ident_readings(typed, out->value) : 0;
	for (unsigned i = 0; i < out->count; i++)
		write_code(out->value[i], &out->code[i]);
}

bool serial_readings_have(const struct serial_readings *r, const char *text)
{
	struct alias code;
	if (!alias_read(text, &code))
		return false;
	for (unsigned i = 0; i < r->count; i++) {
		if (strcmp(r->code[i].text, code.text) == 0)
			return true;
	}
	return false;
}

bool ident_is_hidden_number(const struct ident *id)
{
	struct alias code;
	return id->kind == TRAC__IDENTIFIER_KIND__ASSET_TAG && alias_read(id->value, &code);
}
