/* Reads cells, and refuses those that are in doubt: events cannot be erased. */
#include "cli/workshop/files/cell.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell_date.h"
#include "proto/base/hashtable.h"
#include "proto/ident/data.h"
#include "proto/ident/ident.h"
#include "proto/input/input.h"
#include "proto/input/value.h"

static bool is_digits(const char *text)
{
	return *text && !text[strspn(text, "0123456789")];
}

enum holds cell_holds(const char *field)
{
	const int kind = word_value(&trac__identifier_kind__descriptor, field);
	if (kind == TRAC__IDENTIFIER_KIND__SERIAL || text_ends_with(field, "serial"))
		return HOLDS_SERIAL;
	if (kind > 0)
		return HOLDS_IDENTIFIER;
	if (text_ends_with(field, "_cents"))
		return HOLDS_CENTS;
	if (!strcmp(field, "date") || (text_ends_with(field, "_on") && strcmp(field, "expires_on")))
		return HOLDS_DATE;
	for (unsigned i = 0; i < data_cells.count; i++) {
		if (!strcmp(data_row(&data_cells, i).cell[0], field) && strcmp(field, "maker"))
			return HOLDS_WORD;
	}
	return HOLDS_TEXT;
}

/* Some programs export what they show in a browser: <a href="..."> HP</a>&nbsp; is HP. */
static bool drop_tags(char *text)
{
	static const char *const sign[] = { "&nbsp; ", "&amp;&", "&#039;'", "&quot;\"" };
	char *to = text;
	const char *close = strstr(text, "</"), *end;
	const bool has_tags = close && strchr(close, '>');
	if (!has_tags && !strchr(text, '&'))
		return false;
	for (const char *at = text; *at; at++) {
		if (has_tags && *at == '<' && (end = strchr(at, '>'))) {
			at = end;
			continue;
		}
		*to = *at;
		for (size_t i = 0; *at == '&' && i < sizeof sign / sizeof *sign; i++) {
			const size_t size = strlen(sign[i]) - 1;
			if (!strncmp(at, sign[i], size)) {
				*to = sign[i][size];
				at += size - 1;
			}
		}
		to++;
	}
	const bool changed = *to != '\0';
	*to = '\0';
	return changed;
}

char *cell_text(const struct column *c, char *text)
{
	const bool keeps_blanks = !drop_tags(text) && c->is.exact;
	const bool is_blank = !text[strspn(text, " ")];
	size_t size;
	if (!keeps_blanks || is_blank)
		text += strspn(text, " ");
	size = strlen(text);
	while (!keeps_blanks && size && text[size - 1] == ' ')
		text[--size] = '\0';
	if (size > 3 && !strncmp(text, "=\"", 2) && text[size - 1] == '"') {
		text[size - 1] = '\0';
		return text + 2;
	}
	return text[0] == '\'' && text[1] ? text + 1 : text;
}

/* --- what spreadsheets spoil --- */

bool cell_is_error(const char *text)
{
	static const char letters[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ/0_";
	if (!strncmp(text, "Err:", 4))
		return strlen(text) == 7 && is_digits(text + 4);
	if (*text != '#')
		return false;
	const size_t size = strspn(text + 1, letters);
	const char *end = text + 1 + size;
	return size > 1 && (!strcmp(end, "!") || !strcmp(end, "?") || !strcmp(text, "#N/A"));
}

static bool is_any(const char *text, const char *const *words)
{
	while (*words && !title_equal(text, *words))
		words++;
	return *words != NULL;
}

bool cell_is_unknown(const char *text)
{
	static const char *const words[] = {
		"n.c.", "n/a", "n.d.", "n.r.", "non communiqué", "non renseigné", "inconnu",
		"inconnue", "unknown", NULL,
	};
	return *text && (!text[strspn(text, "?-./ ")] || (strchr("nNiIuU", *text) && is_any(text, words)));
}

bool cell_is_ditto(const char *text)
{
	static const char *const words[] = { "idem", "ditto", NULL };
	/* cell_text() has reduced two apostrophes to one. */
	static const char *const marks[] = { "\"", "\"\"", "'", "〃", "»", "”", "″" };
	if (isalnum((unsigned char)*text))
		return strchr("iIdD", *text) && is_any(text, words);
	for (size_t i = 0; i < sizeof marks / sizeof *marks; i++) {
		if (!strcmp(text, marks[i]))
			return true;
	}
	return false;
}

/* True for "5CG8123ABC ?" and "5CG8?23ABC": whoever typed the serial number was not sure of it. */
static bool has_doubt_mark(const char *text)
{
	const char *last = strrchr(text, ' ');
	return strchr(text, '?') || (last && last[1] && !last[1 + strspn(last + 1, "*!")]);
}

int cell_refuse_several(const char *text, struct fault *f)
{
	fault_set(f, FAULT_INPUT, "two serials in one cell, \"%.100s\": write one row for each device", text);
	fault_add_cause(f, CAUSE_SEVERAL_SERIALS);
	return fault_set_field(f, "serial");
}

static int check_identifier(const struct column *c, const char *text, struct fault *f)
{
	const int kind = word_value(&trac__identifier_kind__descriptor, c->is.field);
	char imei[2][IMEI_SIZE], bare[TEXT_MAX + 1];
	if (kind == TRAC__IDENTIFIER_KIND__SERIAL && ident_imeis(text, imei))
		return 0;
	text = ident_unstarred(text, bare);
	/* dates of a workbook come as 2020-10-12, whatever was typed */
	if (ident_is_spoilt(c->in_workbook || kind <= 0 ? TRAC__IDENTIFIER_KIND__SERIAL
						       : (Trac__IdentifierKind)kind, text))
		return fault_set(f, FAULT_INPUT, "a spreadsheet turned the %1s into %.40s. Format "
						 "the column as text, and retype the value from "
						 "the label", c->is.field, text);
	if (cell_is_ditto(text)
	    || (c->holds == HOLDS_SERIAL && has_doubt_mark(text) && !cell_is_unknown(text)))
		return fault_set(f, FAULT_INPUT, "%1s is \"%s\", which does not identify the device for "
						 "certain. Type the value from the label",
				 c->is.field, quote_text(text).text);
	if (c->holds != HOLDS_SERIAL || cell_is_unknown(text))
		return 0;
	if (ident_is_several(text))
		return cell_refuse_several(text, f);
	const char *why = ident_serial_refusal(text);
	if (!why)
		return 0;
	return fault_set(f, FAULT_INPUT, "%1s \"%s\": %s", c->is.field, quote_text(text).text, why);
}

bool cell_identifies(const struct column *c, const char *text)
{
	char imei[2][IMEI_SIZE];
	struct fault ignored;
	if (ident_imeis(text, imei))
		return true;
	if (c->holds != HOLDS_SERIAL)
		return !ident_of(TRAC__IDENTIFIER_KIND__IMEI, text, "").junk;
	return !ident_is_phone_placeholder(text, "") && !cell_is_unknown(text)
	       && !cell_is_error(text)
	       && check_identifier(c, text, &ignored) == 0;
}

/* --- other forms --- */

/* "1 250,5 €" is 1250,50, and 15 is 15,00. */
static const char *euros(const char *text, char room[CELL_VALUE_SIZE])
{
	/* blanks between thousands, and the bytes of no-break spaces and of the euro sign */
	static const char skipped[] = " \xc2\xa0\xe2\x80\xaf\x82\xac";
	size_t size = 0;
	for (const char *at = text; *at && size < CELL_VALUE_SIZE - 4; at++) {
		if ((*at >= '0' && *at <= '9') || *at == ',' || *at == '.')
			room[size++] = *at;
		else if (title_equal(at, "EUR") || title_equal(at, "euros"))
			break;
		else if (!strchr(skipped, *at))
			return text;
	}
	room[size] = '\0';
	const size_t whole = strcspn(room, ",.");
	const char *cents = whole == size ? ",00" : size - whole == 2 ? "0" : "";
	snprintf(room + size, CELL_VALUE_SIZE - size, "%s", cents);
	return whole ? room : text;
}

/* A size of memory below MEMORY_OPEN_MIN can only be in GiB, and one above MEMORY_OPEN_MAX only in
 * MiB. Between them, it may be the memory of an old computer or the storage of a phone. */
#define MEMORY_OPEN_MIN 64
#define MEMORY_OPEN_MAX 1024

/* Parses the number of "8", "8,0" and "8.00 Go". Returns its unit; NULL if there is no number. */
static const char *parse_memory(const char *text, unsigned long *number)
{
	const size_t size = strspn(text, "0123456789");
	const char *end = text + size;
	if ((*end == ',' || *end == '.') && end[1] == '0')
		end += 1 + strspn(end + 1, "0");
	*number = strtoul(text, NULL, 10);
	return size && size <= 6 ? end + strspn(end, " ") : NULL;
}

/* A number that may have either unit has that of most cells in its column. */
static const char *memory(const struct column *c, const char *text, char room[CELL_VALUE_SIZE])
{
	unsigned long n;
	const char *unit = parse_memory(text, &n);
	if (!unit || (*unit && !title_equal(unit, "Go") && !title_equal(unit, "GB")))
		return text;
	const bool in_mib = !*unit
		&& (n > MEMORY_OPEN_MAX || (n >= MEMORY_OPEN_MIN && c->large > c->small));
	snprintf(room, CELL_VALUE_SIZE, "%.*s%s", (int)strspn(text, "0123456789"), text,
		 in_mib ? "MiB" : "GiB");
	return room;
}

static const char *find_word(const char *field, const char *text)
{
	for (unsigned i = 0; i < data_cells.count; i++) {
		const struct data_row row = data_row(&data_cells, i);
		const char *const *cell = row.cell;
		if (!strcmp(cell[0], field) && title_equal(cell[1], text))
			return cell[2];
	}
	return NULL;
}

/* A list repeats a few words in each of its rows, so the last results are cached. */
const char *cell_word(const char *field, const char *text)
{
	static struct cached_word { uint64_t key; const char *word; } cache[1024];
	const uint64_t key = hash_number(hash_text(field)) ^ hash_text(text);
	struct cached_word *one = &cache[key % (sizeof cache / sizeof *cache)];
	if (one->key != key)
		*one = (struct cached_word){ key, find_word(field, text) };
	return one->word ? one->word : text;
}

enum cell_answer cell_answer(const char *question, const char *text)
{
	struct fault ignored;
	bool yes;
	if (value_yes("", cell_word("is_set", cell_word(question, text)), &yes, &ignored) < 0)
		return ANSWER_UNCLEAR;
	return yes ? ANSWER_YES : ANSWER_NO;
}

const char *cell_result(const char *text)
{
	const enum cell_answer answer = cell_answer("is_reset", text);
	/* Known words are compared without their signs, but « OK ? » is a doubt. */
	if (answer == ANSWER_YES && strchr(text, '?'))
		return text;
	if (answer != ANSWER_UNCLEAR)
		return answer == ANSWER_YES ? "success" : "";
	return cell_word("wipe_result", text);
}

static bool is_type(const char *text)
{
	return word_value(&trac__device_type__descriptor, cell_word("device_type", text)) > 0;
}

bool cell_is_disk_type(const char *text)
{
	return word_value(&trac__medium_type__descriptor, text) > 0
	       || word_value(&trac__component__descriptor, text) == TRAC__COMPONENT__DISK;
}

const struct field_rule *cell_rule(const struct kind *k, const char *field)
{
	const size_t size = strcspn(field, ".");
	for (const struct field_rule *r = k->field; r->name; r++) {
		if (strlen(r->name) == size && !strncmp(r->name, field, size))
			return r;
	}
	return NULL;
}

const struct kind *cell_optional_in(const char *field)
{
	static const char *const optional[][2] = {
		{ "device_type", "received" }, { "model", "received" }, { "in_service_on", "received" },
		{ "retired_on", "received" }, { "origin_commune", "received" }, { "year", "identified" },
		{ "cpu", "identified" }, { "memory_bytes", "identified" }, { "commune", "received" },
		{ "donor_type", "received" }, { "acquired", "received" }, { "lot", "received" },
	};
	for (size_t i = 0; i < sizeof optional / sizeof *optional; i++) {
		if (!strcmp(field, optional[i][0]))
			return kind_by_name(optional[i][1]);
	}
	return NULL;
}

bool cell_is_accepted(const struct column *c, const char *value)
{
	const char *field = c->is.field;
	struct fault ignored;
	char text[VALUE_TEXT_SIZE];
	uint64_t n;
	if (!*value || (!strcmp(field, "device_type") && cell_is_disk_type(value)))
		return true;
	/* A draft leaves the form of texts and the bounds of numbers to the check of its event. */
	const int is_unchanged = value_text(field, field, value, text, &ignored);
	if (is_unchanged < 0 || text_refusal(field, is_unchanged ? value : text))
		return false;
	const struct field_rule *rule = cell_rule(c->optional_in, field);
	if (rule && rule->most && value_number(field, value, &n, &ignored) == 0)
		return n >= rule->least && n <= rule->most;
	struct draft *d = draft_create(c->optional_in);
	const bool is_accepted = draft_set(d, field, value, &ignored) == 0;
	draft_destroy(d);
	return is_accepted;
}

static const char *amount(const struct column *c, const char *text, struct fault *f)
{
	if (!is_digits(text) || !c->has_cents)
		return text;
	fault_set(f, FAULT_INPUT, "%1s is \"%.40s\", which could mean euros or cents, because "
				  "other amounts in the column have decimals, such as 12,50. For "
				  "euros, write %.40s,00, and use decimals in every row",
				  c->is.field, text, text);
	return NULL;
}

/* A word of the field, also with a full stop after it. "Unknown" is no type of device. */
static const char *word(const struct column *c, const char *text, char room[CELL_VALUE_SIZE])
{
	const size_t size = strlen(text);
	const char *known = cell_word(c->is.field, text);
	if (known != text || c->is.exact)
		return known;
	if (!strcmp(c->is.field, "device_type") && !is_type(text)
	    && ident_of(TRAC__IDENTIFIER_KIND__LABEL, text, "").junk)
		return "";
	if (text[size - 1] != '.' || size >= CELL_VALUE_SIZE)
		return text;
	snprintf(room, CELL_VALUE_SIZE, "%.*s", (int)size - 1, text);
	return room;
}

/* A postal code begins with its département, but a spreadsheet drops a leading zero. */
static const char *department_of(const char *text, char room[CELL_VALUE_SIZE])
{
	const size_t digits = strspn(text, "0123456789");
	const unsigned long code = strtoul(text, NULL, 10);
	if (text[digits] || digits < 4 || digits > 5)
		return text;
	if (code / 1000 == 20)
		return code < 20200 ? "2A" : "2B";
	snprintf(room, CELL_VALUE_SIZE, "%02lu", code >= 97000 ? code / 100 : code / 1000);
	return room;
}

const char *cell_value(const struct column *c, const char *text, char room[CELL_VALUE_SIZE],
		       struct fault *f)
{
	if (!*text)
		return "";
	if (c->holds == HOLDS_SERIAL || c->holds == HOLDS_IDENTIFIER)
		return check_identifier(c, text, f) < 0 ? NULL : text;
	if (c->is.how == HOW_EUROS)
		return euros(text, room);
	if (c->is.how == HOW_RESET || c->is.how == HOW_RESULT)
		return cell_result(text);
	if (c->is.how == HOW_GIB)
		return memory(c, text, room);
	if (c->is.how == HOW_NUMBER)
		return donor_read_number(text, room);
	if (!strcmp(c->is.field, "department"))
		return department_of(text, room);
	if (c->holds == HOLDS_CENTS)
		return amount(c, text, f);
	if (c->holds == HOLDS_DATE)
		return cell_date(c, text, room, f);
	return c->holds == HOLDS_WORD ? word(c, text, room) : text;
}

/* Whether all rows are devices that one donor gave. */
static void see_donor(struct column *c, const char *text)
{
	static const char *const tells[] = {
		"donor", "donor_name", "donor_type", "kind", "origin",
	};
	char room[CELL_VALUE_SIZE];
	bool is_told = false;
	for (unsigned k = 0; k < sizeof tells / sizeof *tells; k++)
		is_told |= !strcmp(c->is.field, tells[k]);
	if (!is_told)
		return;
	c->names_donor |= !strcmp(c->is.field, "donor") && *donor_read_number(text, room);
	if (!c->first)
		c->first = strdup(text);
	c->differs |= !title_equal(text, c->first);
}

void cell_see(struct column *c, const char *text, unsigned line)
{
	if (!*text)
		return;
	c->filled++;
	if (cell_is_error(text)) {
		if (!c->errors++)
			c->errors_line = line;
		return;
	}
	see_donor(c, text);
	if (c->is.how == HOW_LOOSE)
		c->types += is_type(text);
	if (c->is.how == HOW_LABEL && !c->types)
		c->types = is_type(text) || cell_is_disk_type(text);
	unsigned long n;
	const char *unit = c->is.how == HOW_GIB ? parse_memory(text, &n) : NULL;
	if (unit && !*unit) {
		c->small += n && n < MEMORY_OPEN_MIN;
		c->large += n >= MEMORY_OPEN_MAX;
	} else if (c->holds == HOLDS_CENTS) {
		c->has_cents |= strpbrk(text, ",.") != NULL;
		c->has_whole |= is_digits(text);
	} else if (c->holds == HOLDS_SERIAL && is_digits(text) && !luhn_is_valid(text)) {
		c->keeps_zeros |= *text == '0';
		if (!c->digits_only++)
			c->digits_line = line;
	} else if (c->holds == HOLDS_DATE) {
		c->date_order |= date_order_shown(text);
		if (!*c->ambiguous.text && date_is_ambiguous(text))
			c->ambiguous = quote_text(text);
	}
}
