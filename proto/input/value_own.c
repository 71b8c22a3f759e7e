/* Fields that people fill in under names and in units of their own. */
#include <stdio.h>
#include <string.h>

#include "proto/event/check.h"
#include "proto/event/reflect.h"
#include "proto/input/quantity.h"
#include "proto/input/value.h"

#define EUROS "in euros: 15 or 12,50", "en euros : 15 ou 12,50"

static const struct {
	const char *name, *field, *accepted, *accepted_fr;
} own[] = {
	{ "price", "price_cents", EUROS },
	{ "cost", "cost_cents", EUROS },
	{ "amount", "amount_cents", EUROS },
	{ "unit_value", "unit_value_cents", EUROS },
	{ "memory", "memory_bytes", "in GB: 8, or 512 MB", "en Go : 8, ou 512 Mo" },
	{ "capacity", "capacity_bytes", "in GB: 256, or 1 TB", "en Go : 256, ou 1 To" },
	{ "weight", "weight_grams", "in kg: 1,9, or 900 g", "en kg : 1,9, ou 900 g" },
	{ "distance", "distance_metres", "in km: 12, or 800 m", "en km : 12, ou 800 m" },
	{ "battery", "battery_percent", "in %: 81", "en % : 81" },
};

const char *value_own_name(const char *field, bool fr, const char **accepted)
{
	for (size_t i = 0; i < sizeof own / sizeof *own; i++) {
		if (strcmp(own[i].field, field) != 0)
			continue;
		*accepted = fr ? own[i].accepted_fr : own[i].accepted;
		return own[i].name;
	}
	return NULL;
}

const char *value_own_field(const char *name)
{
	for (size_t i = 0; i < sizeof own / sizeof *own; i++) {
		if (strcmp(own[i].name, name) == 0)
			return own[i].field;
	}
	return NULL;
}

static int own_euros(const char *name, const char *text, char out[VALUE_OWN_SIZE],
		     struct fault *f)
{
	struct quantity q;
	uint64_t cents;
	char with_sign[64];
	const char *whole = text;
	/* a bare number is in euros; all else is as in the program's field */
	if (quantity_read(text, &q) && *q.unit == '\0'
	    && snprintf(with_sign, sizeof with_sign, "%s €", text) < (int)sizeof with_sign)
		whole = with_sign;
	if (value_number("_cents", whole, &cents, f) < 0)
		return fault_set(f, FAULT_INPUT, "%1s is \"%s\": give euros, as 15 or 12,50", name,
				 quote_text(text).text);
	snprintf(out, VALUE_OWN_SIZE, "%llu,%02llu", (unsigned long long)(cents / 100),
		 (unsigned long long)(cents % 100));
	return 0;
}

/* --- sizes --- */

/* The letter of K, M, G or T in "Go", "GB", "Gio", "GiB" and "G"; '\0': none of these. */
static char size_letter(const char *unit)
{
	static const char *const tail[] = { "", "o", "B", "io", "iB" };
	for (size_t i = 0; i < sizeof tail / sizeof *tail; i++) {
		if (*unit != '\0' && word_is(unit + 1, tail[i])) {
			const char *at = strchr("KkMmGgTt", *unit);
			return at ? "KKMMGGTT"[at - "KkMmGgTt"] : '\0';
		}
	}
	return '\0';
}

/* A bare number is in GB, unless as many MB or TB are as likely. */
struct size_rule {
	uint64_t least, most;          /* of these, GB is meant */
	const char *below, *above;     /* what may be meant by others */
};
static const struct size_rule memory_rule = { 1, 128, FAULT_WORDS("TB"), FAULT_WORDS("MB") };
static const struct size_rule disk_rule = { 30, 9999, "TB", "MB" };

static int own_size(const char *name, const char *field, const char *text,
		    char out[VALUE_OWN_SIZE], struct fault *f)
{
	const bool memory = strcmp(field, "memory_bytes") == 0;
	const struct size_rule *r = memory ? &memory_rule : &disk_rule;
	const char *binary = memory ? "i" : "";
	struct quantity q;
	uint64_t milli;
	bool known = quantity_read(text, &q) && !q.is_doubtful
		     && quantity_scale(&q, 1000, true, &milli);
	char letter = known ? size_letter(q.unit) : '\0';
	if (letter && strchr("iI", q.unit[1]) && q.unit[1])
		binary = "i";
	if (known && *q.unit == '\0' && q.places == 0) {
		if (q.whole < r->least || q.whole > r->most)
			return fault_set(f, FAULT_INPUT,
				"%1s is \"%s\", without a unit: is that GB or %1s? Write %lluGB or "
				"%llu%1s", name, quote_text(text).text,
					 q.whole > r->most ? r->above : r->below,
					 (unsigned long long)q.whole, (unsigned long long)q.whole,
					 q.whole > r->most ? r->above : r->below);
		letter = 'G';
	}
	if (!letter)
		return fault_set(f, FAULT_INPUT, "%1s is \"%s\": give a size with its unit, as 8 GB, "
				 "256 GB or 1 TB", name, quote_text(text).text);
	/* "1,5 To" is 1500 GB: the program's field takes whole numbers and decimals alike */
	if (milli % 1000 == 0)
		snprintf(out, VALUE_OWN_SIZE, "%llu%c%sB", (unsigned long long)q.whole, letter,
			 binary);
	else
		snprintf(out, VALUE_OWN_SIZE, "%llu.%03llu0%c%sB", (unsigned long long)q.whole,
			 (unsigned long long)(milli % 1000), letter, binary);
	return 0;
}

/* --- other units --- */

/* A bare number, also one with decimals, is in `unit`. */
static int own_unit(const char *name, const char *field, const char *unit, const char *text,
		    char out[VALUE_OWN_SIZE], struct fault *f)
{
	struct quantity q;
	uint64_t v;
	char with_unit[64];
	const char *whole = text;
	if (quantity_read(text, &q) && *q.unit == '\0'
	    && snprintf(with_unit, sizeof with_unit, "%s %s", text, unit) < (int)sizeof with_unit)
		whole = with_unit;
	if (value_number(field, whole, &v, f) < 0)
		return fault_set(f, FAULT_INPUT, "%1s is \"%s\", but must be a number (unit: %s). "
			"For example, write 12 or 1.5",
				 name, quote_text(text).text, unit);
	snprintf(out, VALUE_OWN_SIZE, "%llu", (unsigned long long)v);
	return 0;
}

int value_own(const char *name, const char *field, const char *text, char out[VALUE_OWN_SIZE],
	      struct fault *f)
{
	size_t size = strlen(field);
	if (size > 6 && strcmp(field + size - 6, "_cents") == 0)
		return own_euros(name, text, out, f);
	if (size > 6 && strcmp(field + size - 6, "_bytes") == 0)
		return own_size(name, field, text, out, f);
	if (strcmp(field, "weight_grams") == 0)
		return own_unit(name, field, "kg", text, out, f);
	if (strcmp(field, "distance_metres") == 0)
		return own_unit(name, field, "km", text, out, f);
	return own_unit(name, field, "%", text, out, f);
}
