/*
 * Cleans identifiers at the door where people type them. What is in a log already keeps its normal
 * form (ident.c), on every node: this file must not change what ident_normalise() makes of a value.
 */
#include <string.h>

#include "proto/base/fault.h"
#include "proto/ident/code.h"
#include "proto/ident/fold.h"
#include "proto/ident/form.h"
#include "proto/ident/ident.h"
#include "proto/ident/junk.h"

static size_t space_size(const char *at)
{
	if (*at == ' ' || *at == '\t')
		return 1;
	if (strncmp(at, "\xc2\xa0", 2) == 0)
		return 2;
	return strncmp(at, "\xe2\x80\xaf", 3) == 0 ? 3 : 0;
}

static const char *skip_spaces(const char *at)
{
	while (space_size(at) > 0)
		at += space_size(at);
	return at;
}

/* Skips one word of a label, in any case and with or without accents; NULL: it is not there. */
static const char *skip_word(const char *at, const char *word)
{
	for (; *word != '\0'; word++) {
		const unsigned char c = (unsigned char)*at;
		if (c < 0x80) {
			if ((c >= 'A' && c <= 'Z' ? c + 32 : c) != *word)
				return NULL;
			at++;
			continue;
		}
		const struct folded wide = fold_wide((const unsigned char *)at);
		/* the sign of degrees, and the small o above the line, stand for "o" in n° */
		bool degree = strncmp(at, "\xc2\xb0", 2) == 0 || strncmp(at, "\xc2\xba", 2) == 0;
		if (!(wide.is_letter && wide.c == *word) && !(degree && *word == 'o'))
			return NULL;
		at += wide.size;
	}
	return at;
}

static bool has_digit(const char *text)
{
	return strpbrk(text, "0123456789") != NULL;
}

const char *form_unlabelled(const char *text)
{
	/* longer ones first */
	static const char *const label[] = {
		"numero de serie", "numero serie", "no de serie", "no serie", "no. de serie",
		"n/s", "serial number", "serial no", "serial", "service tag", "s/n", "sn", "no",
	};
	for (size_t i = 0; i < sizeof label / sizeof *label; i++) {
		const char *end = skip_word(text, label[i]);
		if (!end)
			continue;
		const bool degree = end > text && (unsigned char)end[-1] >= 0x80;
		const char *rest = skip_spaces(end);
		const bool sign = *rest == ':' || *rest == '.' || *rest == '#' || *rest == '=';
		if (sign)
			rest = skip_spaces(rest + 1);
		/* "SN123" may be a serial, and "Serial Number" says nothing */
		if (*rest != '\0' && (degree || sign || (rest > end && has_digit(rest))))
			return rest;
	}
	return text;
}

/* The bytes of a character that is not seen: soft hyphens, marks of direction, joiners and byte
 * order marks come along from web pages, and make another serial of it. 0: it is seen. */
static size_t hidden_size(const char *at)
{
	const unsigned char a = (unsigned char)at[0];
	if (a < 0x80)
		return 0;
	const unsigned char b = (unsigned char)at[1], c = b ? (unsigned char)at[2] : 0;
	if (a == 0xc2 && b == 0xad)
		return 2;
	if (a == 0xe2 && b == 0x80)
		return (c >= 0x8b && c <= 0x8f) || (c >= 0xaa && c <= 0xae) ? 3 : 0;
	return (a == 0xe2 && b == 0x81 && c >= 0xa0 && c <= 0xaf)
	       || (a == 0xef && b == 0xbb && c == 0xbf) ? 3 : 0;
}

bool ident_visible(const char *typed, char out[TEXT_MAX + 1])
{
	size_t used = 0;
	const char *at = typed;
	while (*at != '\0' && used < TEXT_MAX) {
		const size_t hidden = hidden_size(at);
		if (hidden == 0)
			out[used++] = *at++;
		at += hidden;
	}
	out[used] = '\0';
	return (size_t)(at - typed) > used;
}

/* --- what a spreadsheet leaves of an identifier --- */

static const char digit[] = "0123456789";

/* 1,23457E+12, 4E+12 and 12.3E+12, but not 7E12 or 1234E56, which are good serials. */
static bool is_exponent(const char *text)
{
	const size_t first = strspn(text, digit);
	const char *at = text + first;
	const bool decimals = first <= 3 && (*at == '.' || *at == ',');
	if (decimals)
		at += 1 + strspn(at + 1, digit);
	if (first == 0 || (!decimals && first > 1) || (*at != 'E' && *at != 'e'))
		return false;
	const bool plus = *++at == '+';
	at += plus;
	const size_t last = strspn(at, digit);
	return (decimals || plus) && last >= 1 && last <= 3 && at[last] == '\0';
}

/* A number of a spreadsheet has 15 digits, and zeros for all others. */
static bool has_lost_digits(const char *text)
{
	const size_t size = strspn(text, digit);
	return size > 17 && text[size] == '\0' && strcmp(text + size - 3, "000") == 0;
}

/* Skips a month as it is shown in French or English: "oct", "févr.", "Aug". NULL: it is none. */
static const char *skip_month(const char *at)
{
	static const char *const month[] = {
		"janv", "jan", "fevr", "feb", "mars", "mar", "avr", "apr", "mai", "may", "juin",
		"jun", "juil", "jul", "aout", "aug", "sept", "sep", "oct", "nov", "dec",
	};
	for (size_t i = 0; i < sizeof month / sizeof *month; i++) {
		const char *end = skip_word(at, month[i]);
		if (end)
			return end + (*end == '.');
	}
	return NULL;
}

/* Describes a date by its parts: 2 and 4 for so many digits, m for a month, with what is between. A
 * time may follow. */
static bool date_form(const char *text, char form[6])
{
	unsigned used = 0;
	for (;;) {
		const size_t size = strspn(text, digit);
		const char *end = size > 0 ? text + size : skip_month(text);
		if (!end || size == 3 || size > 4)
			return false;
		form[used++] = size == 0 ? 'm' : size == 4 ? '4' : '2';
		text = end;
		if (used == 5 || (*text != '/' && *text != '-'))
			break;
		form[used++] = *text++;
	}
	form[used] = '\0';
	if (*text == ' ' || *text == 'T')
		text += 1 + strspn(text + 1, "0123456789:.");
	return *text == '\0';
}

/* chosen: by people, who number their inventories 2020-10-12, too. */
static bool is_date(const char *text, bool chosen)
{
	/* those behind the first line are no dates if people chose them */
	static const char forms[][6] = {
		"2/2/4", "2-m-2", "2-m-4", "2/m/4",
		"4-2-2", "4/2/2", "2-2-4", "2/2/2", "2-m", "m-2", "m-4",
	};
	char form[6];
	if (!date_form(text, form))
		return false;
	for (size_t i = 0; i < (chosen ? 4 : sizeof forms / sizeof *forms); i++) {
		if (strcmp(form, forms[i]) == 0)
			return true;
	}
	return false;
}

bool ident_is_spoilt(Trac__IdentifierKind kind, const char *text)
{
	const bool chosen = kind == TRAC__IDENTIFIER_KIND__LABEL
			    || kind == TRAC__IDENTIFIER_KIND__ASSET_TAG;
	const bool serial = kind == TRAC__IDENTIFIER_KIND__SERIAL;
	text = skip_spaces(text);
	return is_exponent(text) || is_date(text, chosen) || (serial && has_lost_digits(text));
}

void ident_maker_typed(const char *typed, char out[TEXT_MAX + 1])
{
	char scope[TEXT_MAX + 1];
	const char *known = form_maker_known(typed);
	form_maker(typed, scope);
	memcpy(out, typed, strlen(typed) + 1);
	if (scope[0] != '\0' && label_is_junk(scope))
		out[0] = '\0';                          /* "inconnu" */
	else if (known && strcmp(scope, known) != 0)
		memcpy(out, known, strlen(known) + 1);
}

/* Cuts the maker off that is written behind a serial: "5CG8123ABC (HP)". false: there is another
 * remark. */
static bool cut_remark(char *value)
{
	char *open = strchr(value, '(');
	size_t size = strlen(value);
	if (!open || open == value || open[-1] != ' ' || value[size - 1] != ')')
		return true;
	if (!form_maker_known(open + 1))
		return false;
	while (open > value && open[-1] == ' ')
		open--;
	*open = '\0';
	return true;
}

bool ident_is(const struct ident *id, const char *typed)
{
	char clean[TEXT_MAX + 1], scope[TEXT_MAX + 1];
	Trac__Identifier i = TRAC__IDENTIFIER__INIT;
	struct ident read;
	if (strlen(typed) > TEXT_MAX || ident_typed(id->kind, typed, clean))
		return false;
	memcpy(scope, id->scope, sizeof scope);
	i.has_kind = 1;
	i.kind = id->kind;
	i.value = clean;
	i.maker = i.scope = scope;
	ident_normalise(&i, &read);
	return !read.junk && !id->junk && strcmp(read.value, id->value) == 0;
}

/* The SIREN of La Poste. Its thousands of SIRETs have another check: the sum of their digits. */
#define LA_POSTE "356000000"

bool siret_is_valid(const char *digits)
{
	const size_t size = strlen(digits);
	unsigned sum = 0;
	if (!form_is_digits(digits, SIREN_SIZE) && !form_is_digits(digits, SIRET_SIZE))
		return false;
	for (size_t i = 0; i < size; i++)
		sum += (unsigned)(digits[i] - '0');
	return form_luhn(digits, size - 1) == digits[size - 1]
	       || (size == SIRET_SIZE && memcmp(digits, LA_POSTE, SIREN_SIZE) == 0 && sum % 5 == 0);
}

const char *ident_form_refusal(Trac__IdentifierKind kind, const char *typed)
{
	char value[TEXT_MAX + 1];
	form_squeeze(typed, value);
	if (kind == TRAC__IDENTIFIER_KIND__IMEI && !form_imei(value))
		return form_is_digits(value, 15)
			? FAULT_WORDS("this number is not a valid IMEI: its check digit is wrong. "
				      "Dial *#06# on the device and copy the number again")
			: FAULT_WORDS("this value is not an IMEI, which has 15 digits. Dial *#06# "
				      "on the device and copy the number");
	if (kind == TRAC__IDENTIFIER_KIND__UUID && !form_is_hex(value, 32))
		return FAULT_WORDS("this value is not a UUID, which has 32 characters of 0-9 and "
				   "A-F: copy it again");
	if (kind == TRAC__IDENTIFIER_KIND__MAC && !form_mac(value))
		return FAULT_WORDS("this value is not a MAC address, which has 12 characters of "
				   "0-9 and A-F: copy it again");
	return NULL;
}

const char *ident_unstarred(const char *typed, char out[TEXT_MAX + 1])
{
	const char *first = skip_spaces(typed), *last = strrchr(first, '*');
	if (*first != '*' || strchr(first + 1, '*') != last || *skip_spaces(last + 1)
	    || strlen(first) > TEXT_MAX)
		return typed;
	first = skip_spaces(first + 1);
	while (last > first && last[-1] == ' ')
		last--;
	if (last == first)
		return typed;
	memmove(out, first, (size_t)(last - first));
	out[last - first] = '\0';
	return out;
}

/* Reads the 15 digits at the beginning of a text, which may be grouped. Returns the rest, or NULL
 * if they are no IMEI. */
static const char *read_imei(const char *at, char out[IMEI_SIZE])
{
	size_t used = 0;
	while (*at != '\0' && used < IMEI_SIZE - 1) {
		if (*at >= '0' && *at <= '9')
			out[used++] = *at;
		else if (*at != '-' && space_size(at) == 0)
			return NULL;
		at += space_size(at) ? space_size(at) : 1;
	}
	out[used] = '\0';
	return ident_of(TRAC__IDENTIFIER_KIND__IMEI, out, "").junk ? NULL : at;
}

/* Skips what people write before an IMEI: a separator, and a title such as "IMEI 2:". */
static const char *skip_to_imei(const char *at)
{
	at = skip_spaces(at);
	at = skip_spaces(at + strspn(at, "/,;|+&-\r\n"));
	const char *title = skip_word(at, "imei");
	if (!title)
		return at;
	at = skip_spaces(title);
	if ((*at == '1' || *at == '2') && (*skip_spaces(at + 1) == ':' || at == title)
	    && !strchr(digit, at[1]))
		at = skip_spaces(at + 1);
	return at + (*at == ':');
}

unsigned ident_imeis(const char *typed, char out[2][IMEI_SIZE])
{
	char bare[TEXT_MAX + 1];
	const char *at = ident_unstarred(typed, bare);
	unsigned count = 0;
	while (at && count < 2 && *(at = skip_to_imei(at)))
		at = read_imei(at, out[count++]);
	return at && !*skip_spaces(at) ? count : 0;
}

bool ident_is_phone_placeholder(const char *serial, const char *maker)
{
	static const char counting[] = "0123456789ABCDEFGHIJ";
	const struct ident id = ident_of(TRAC__IDENTIFIER_KIND__SERIAL, serial, maker);
	const size_t size = strlen(id.value);
	return id.junk || (size >= 10 && !strncmp(id.value, counting, size));
}

const char *ident_typed(Trac__IdentifierKind kind, const char *typed, char out[TEXT_MAX + 1])
{
	const bool serial = kind == TRAC__IDENTIFIER_KIND__SERIAL
			    || kind == TRAC__IDENTIFIER_KIND__BOARD_SERIAL
			    || kind == TRAC__IDENTIFIER_KIND__CHASSIS_SERIAL;
	char room[CODE_MAX + 1], visible[TEXT_MAX + 1];
	ident_visible(typed, visible);
	typed = ident_unstarred(visible, visible);
	if (code_read(typed, out))
		return NULL;
	if (serial)
		typed = code_serial(typed, room);
	memcpy(out, typed, strlen(typed) + 1);
	if (ident_is_spoilt(kind, typed))
		return FAULT_WORDS("this identifier was altered by a spreadsheet. Type the "
				   "identifier as it appears on the label, and format its column "
				   "as text");
	if (!serial)
		return NULL;
	const char *bare = form_unlabelled(skip_spaces(typed));
	size_t size = strlen(bare);
	while (size > 0 && bare[size - 1] == ' ')
		size--;
	memcpy(out, bare, size);
	out[size] = '\0';
	return cut_remark(out) ? NULL
		: FAULT_WORDS("the serial number contains a remark in brackets: give the number "
			      "alone");
}

/* The number of parts that could each be a serial: at least 6 letters and digits, with a digit. */
static unsigned serials_in(const char *text)
{
	static const char between[] = " \t/|+&\xc2\xa0\xe2\x80\xaf";   /* and no-break spaces */
	unsigned found = 0;
	while (*text != '\0') {
		const size_t size = strcspn(text, between);
		found += size >= 6 && strcspn(text, "0123456789") < size;
		text += size;
		text += strspn(text, between);
	}
	return found;
}

bool ident_is_several(const char *typed)
{
	char clean[TEXT_MAX + 1];
	if (ident_is_spoilt(TRAC__IDENTIFIER_KIND__SERIAL, typed))
		return false;
	if (strlen(typed) <= TEXT_MAX) {
		ident_typed(TRAC__IDENTIFIER_KIND__SERIAL, typed, clean);
		typed = clean;
	}
	return strpbrk(typed, ",;") || serials_in(typed) > 1;
}
