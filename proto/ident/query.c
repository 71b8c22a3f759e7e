/* Turns typed and scanned text into values to search for. */
#include <string.h>

#include "proto/ident/code.h"
#include "proto/ident/form.h"
#include "proto/ident/ident.h"

void ident_query(const char *typed, char value[TEXT_MAX + 1])
{
	char code[TEXT_MAX + 1], room[CODE_MAX + 1], bare[TEXT_MAX + 1];
	typed = ident_unstarred(typed, bare);
	form_squeeze(code_read(typed, code) ? code : code_serial(code_start(typed), room), value);
	/* a typed UUID is recognised by its form only */
	form_uuid(value);
}

/* --- other readings --- */

struct readings {
	char (*value)[TEXT_MAX + 1];
	unsigned count;
};

static void query_add(struct readings *r, const char *value)
{
	for (unsigned i = 0; i < r->count; i++) {
		if (strcmp(r->value[i], value) == 0)
			return;
	}
	if (value[0] != '\0' && r->count < IDENT_READINGS_MAX)
		memcpy(r->value[r->count++], value, strlen(value) + 1);
}

/* Removes "S" before a serial of 8 (Lenovo), 10 (HP) or 12 characters (Apple), and "1S" with type
 * and model before a serial of Lenovo. */
static void add_without_prefix(struct readings *r, const char *value)
{
	size_t size = strlen(value);
	if (size == 20 && value[0] == '1' && value[1] == 'S')
		query_add(r, value + 12);
	if ((size == 9 || size == 11 || size == 13) && value[0] == 'S')
		query_add(r, value + 1);
}

static void add_imei(struct readings *r, const char *value)
{
	char imei[TEXT_MAX + 1];
	memcpy(imei, value, strlen(value) + 1);
	if (form_is_digits(imei, 14)) {
		imei[14] = form_luhn(imei, 14);
		imei[15] = '\0';
	}
	if (form_imei(imei))
		query_add(r, imei);
}

unsigned ident_readings(const char *typed, char value[IDENT_READINGS_MAX][TEXT_MAX + 1])
{
	char first[TEXT_MAX + 1], other[TEXT_MAX + 1], code[TEXT_MAX + 1], visible[TEXT_MAX + 1];
	struct readings r = { value, 0 };
	const char *raw = ident_visible(typed, visible) ? typed : NULL;
	if (raw)
		typed = visible;
	if (code_read(typed, code))
		typed = code;
	ident_query(typed, first);
	query_add(&r, first);
	if (r.count == 0)
		return 0;
	if (raw) {                              /* older events have what nobody sees, too */
		ident_query(raw, other);
		query_add(&r, other);
	}
	if (ident_unstarred(typed, other) != typed) {     /* Older events have the asterisks. */
		form_squeeze(typed, other);
		query_add(&r, other);
	}
	/* a device may be indexed under the Dell tag or its numeric code */
	if (form_dell_tag(first, other))
		query_add(&r, other);
	if (form_dell_code(first, other))
		query_add(&r, other);
	add_without_prefix(&r, first);
	add_imei(&r, first);
	memcpy(other, first, sizeof other);
	form_wwn(other);
	query_add(&r, other);
	memcpy(other, first, sizeof other);
	if (form_mac(other))
		query_add(&r, other);
	memcpy(other, first, sizeof other);
	if (form_gs1(other))
		query_add(&r, other);
	form_medium(code_start(typed), other);
	query_add(&r, other);
	/* a serial is recorded without "N° ", an asset tag and older events are with it */
	form_squeeze(form_unlabelled(code_start(typed)), other);
	query_add(&r, other);
	return r.count;
}
