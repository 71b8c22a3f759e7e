/* Texts of a fixed form as people type them: codes of places and structures, days, identifiers. */
#include <stdio.h>
#include <string.h>

#include "proto/event/check.h"
#include "proto/event/event.h"
#include "proto/ident/ident.h"
#include "proto/input/input.h"
#include "proto/input/value.h"

/* "213 103 956 00011" and "213.103.956.00011" are a SIRET; other texts stay as they are. */
static int read_structure(const char *name, const char *text, char out[VALUE_TEXT_SIZE],
			  struct fault *f)
{
	size_t used = 0;
	(void)name;
	(void)f;
	for (const char *at = text; *at != '\0'; at++) {
		if (*at >= '0' && *at <= '9')
			out[used++] = *at;
		else if (*at != ' ' && *at != '.')
			return 1;
	}
	out[used] = '\0';
	return used == 9 || used == 14 ? 0 : 1;
}

static int read_day(const char *name, const char *text, char out[VALUE_TEXT_SIZE],
		    struct fault *f)
{
	struct civil c;
	if (strlen(text) == strlen("YYYY") && text[strspn(text, "0123456789")] == '\0')
		return 1;                              /* a year is enough for some fields */
	if (civil_read(name, text, &c, f) < 0)
		return 1;                              /* event_checked() says what is accepted */
	snprintf(out, VALUE_TEXT_SIZE, "%04u-%02u-%02u", (unsigned)c.year % 10000,
		 (unsigned)c.month % 100, (unsigned)c.day % 100);
	return 0;
}

static int read_serial(const char *name, const char *text, char out[VALUE_TEXT_SIZE],
		       struct fault *f)
{
	return value_identifier(name, TRAC__IDENTIFIER_KIND__PART_SERIAL, text, out, f);
}

int value_identifier(const char *name, int kind, const char *text, char out[VALUE_TEXT_SIZE],
		     struct fault *f)
{
	const char *why = ident_typed((Trac__IdentifierKind)kind, text, out);
	if (!why)
		return 0;
	return fault_set(f, FAULT_INPUT, "%1s \"%s\": %s", name, quote_text(text).text, why);
}

int value_text(const char *name, const char *field, const char *text, char out[VALUE_TEXT_SIZE],
	       struct fault *f)
{
	static const struct {
		char field[16];
		int (*read)(const char *name, const char *text, char out[VALUE_TEXT_SIZE],
			    struct fault *f);
	} forms[] = {
		{ "commune", value_commune }, { "origin_commune", value_commune },
		{ "department", value_department },
		{ "donor", read_structure }, { "recipient", read_structure },
		{ "scope", read_structure }, { "agreement", read_structure },
		{ "carrier", read_structure },
		{ "retired_on", read_day }, { "in_service_on", read_day },
		{ "expires_on", read_day }, { "serial", read_serial },
	};
	size_t size = strlen(text);
	for (size_t i = 0; size <= TEXT_MAX && i < sizeof forms / sizeof *forms; i++) {
		if (strcmp(field, forms[i].field) != 0)
			continue;
		int rc = forms[i].read(name, text, out, f);
		if (rc <= 0)
			return rc;
		break;
	}
	return 1;
}
