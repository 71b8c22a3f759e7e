/* Reads numbers with decimals, groups of digits and units. */
#include "proto/input/quantity.h"

#include <stdckdint.h>
#include <stddef.h>
#include <string.h>

#include "proto/event/check.h"
#include "proto/event/reflect.h"
#include "proto/input/value.h"

/* --- the number --- */

static size_t digit_count(const char *at)
{
	return strspn(at, "0123456789");
}

/* Skips spaces, also those without a break that French typography puts into numbers. */
static const char *skip_spaces(const char *at)
{
	static const char *const space[] = { " ", "\xc2\xa0", "\xe2\x80\xaf", "\xe2\x80\x89" };
	for (size_t i = 0; i < sizeof space / sizeof *space; i++) {
		if (strncmp(at, space[i], strlen(space[i])) == 0)
			return skip_spaces(at + strlen(space[i]));
	}
	return at;
}

/* Appends the digits to a number. false: it is too large. */
static bool take_digits(const char *at, size_t size, uint64_t *number)
{
	for (size_t i = 0; i < size; i++) {
		if (ckd_mul(number, *number, 10) || ckd_add(number, *number, at[i] - '0'))
			return false;
	}
	return true;
}

/* The next group of three digits after a space, or after the point or comma `sign`; NULL: none. */
static const char *next_group(const char *at, char sign)
{
	const char *group = sign ? at + (*at == sign) : skip_spaces(at);
	return group != at && digit_count(group) == 3 ? group : NULL;
}

/* Reads groups of thousands after the first digits: "1 234 567", "1.234.567". */
static const char *take_groups(const char *at, struct quantity *q)
{
	const char *group = next_group(at, '\0');
	char sign = '\0';
	if (!group && (*at == '.' || *at == ',')) {
		const char other = *at == '.' ? ',' : '.';
		group = next_group(at, *at);
		/* one group alone may be decimals: "1.234" */
		if (group && group[3] != *at && !(group[3] == other && digit_count(group + 4)))
			return at;
		sign = *at;
	}
	for (; group; group = next_group(at, sign)) {
		if (!take_digits(group, 3, &q->whole))
			return NULL;
		q->is_grouped = true;
		at = group + 3;
	}
	return at;
}

bool quantity_read(const char *text, struct quantity *q)
{
	*q = (struct quantity){ .unit = "" };
	const char *at = skip_spaces(text);
	size_t size = digit_count(at);
	if (size == 0 || !take_digits(at, size, &q->whole))
		return false;
	const bool may_group = size <= 3 && *at != '0';
	at += size;
	if (may_group)
		at = take_groups(at, q);
	if (!at)
		return false;
	size = *at == '.' || *at == ',' ? digit_count(at + 1) : 0;
	if (size > 0) {
		q->is_doubtful = size == 3 && may_group && !q->is_grouped;
		q->places = (unsigned)size;
		if (size > 15 || !take_digits(at + 1, size, &q->part))
			return false;
		at += 1 + size;
	}
	q->unit = skip_spaces(at);
	return true;
}

bool quantity_scale(const struct quantity *q, uint64_t size, bool rough, uint64_t *out)
{
	uint64_t part = q->part, ten = 1;
	unsigned places = part ? q->places : 0;
	for (; places > 0 && part % 10 == 0; places--)
		part /= 10;
	for (; places > 0; places--)
		ten *= 10;
	if (ckd_mul(&part, part, size) || (part % ten != 0 && !rough))
		return false;
	return !ckd_mul(out, q->whole, size) && !ckd_add(out, *out, part / ten);
}

/* --- units --- */

#define KIB (UINT64_C(1) << 10)
#define MIB (UINT64_C(1) << 20)
#define GIB (UINT64_C(1) << 30)
#define TIB (UINT64_C(1) << 40)

/* By the ending of a field's name, which is the unit of a bare number. */
static const struct {
	const char end[10], word[10];
	uint64_t size;
} units[] = {
	{ "_bytes", "B", 1 }, { "_bytes", "o", 1 }, { "_bytes", "octets", 1 },
	{ "_bytes", "KB", 1000 }, { "_bytes", "MB", 1000000 }, { "_bytes", "GB", 1000000000 },
	{ "_bytes", "TB", 1000000000000 },
	{ "_bytes", "Ko", 1000 }, { "_bytes", "Mo", 1000000 }, { "_bytes", "Go", 1000000000 },
	{ "_bytes", "To", 1000000000000 },
	{ "_bytes", "KiB", KIB }, { "_bytes", "MiB", MIB }, { "_bytes", "GiB", GIB },
	{ "_bytes", "TiB", TIB }, { "_bytes", "Kio", KIB }, { "_bytes", "Mio", MIB },
	{ "_bytes", "Gio", GIB }, { "_bytes", "Tio", TIB },
	{ "_percent", "%", 1 },
	{ "_grams", "g", 1 }, { "_grams", "kg", 1000 }, { "_grams", "t", 1000000 },
	{ "_metres", "m", 1 }, { "_metres", "km", 1000 },
	{ "_seconds", "s", 1 }, { "_seconds", "min", 60 }, { "_seconds", "h", 3600 },
	{ "minutes", "min", 1 }, { "minutes", "mn", 1 }, { "minutes", "minutes", 1 },
	{ "minutes", "h", 60 }, { "minutes", "heures", 60 }, { "minutes", "hours", 60 },
	{ "_months", "mois", 1 }, { "_months", "months", 1 }, { "_months", "an", 12 },
	{ "_months", "ans", 12 }, { "_months", "year", 12 }, { "_months", "years", 12 },
	{ "_hours", "h", 1 }, { "_hours", "heures", 1 }, { "_hours", "hours", 1 },
};

/* The size of a unit in that of the field; 0: unknown. */
static uint64_t unit_size(const char *name, const char *unit)
{
	if (*unit == '\0')
		return 1;
	for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
		if (word_is(unit, units[i].word) && text_ends_with(name, units[i].end))
			return units[i].size;
	}
	return 0;
}

/* --- fields --- */

bool value_digits(const char *text, uint64_t *out)
{
	size_t size = digit_count(text);
	*out = 0;
	return size > 0 && text[size] == '\0' && take_digits(text, size, out);
}

static int refuse_doubtful(const char *name, const char *text, const struct quantity *q,
			   struct fault *f)
{
	return fault_set(f, FAULT_INPUT, "%1s \"%s\" is ambiguous. If you mean the whole number "
					 "%llu%03llu, remove the separator. If you mean the "
					 "decimal number %llu.%03llu, add a zero after the last "
					 "digit",
			 name, quote_text(text).text, (unsigned long long)q->whole,
			 (unsigned long long)q->part, (unsigned long long)q->whole,
			 (unsigned long long)q->part);
}

/* "1234" is in cents; "12,34", "12.5" and "15 €" are in euros. */
static int value_cents(const char *name, const char *text, uint64_t *out, struct fault *f)
{
	struct quantity q;
	if (value_digits(text, out))
		return 0;
	if (quantity_read(text, &q)) {
		bool euros = word_is(q.unit, "€") || word_is(q.unit, "EUR")
			     || word_is(q.unit, "euro") || word_is(q.unit, "euros");
		if (*q.unit == '\0' && q.places == 0)
			return fault_set(f, FAULT_INPUT, "%1s is \"%s\": is that cents or euros? "
					 "Write %llu for cents, %llu,00 for euros", name,
					 quote_text(text).text, (unsigned long long)q.whole,
					 (unsigned long long)q.whole);
		if ((euros || *q.unit == '\0') && q.places <= 2
		    && quantity_scale(&q, 100, false, out))
			return 0;
	}
	return fault_set(f, FAULT_INPUT, "%1s is \"%s\": give an amount in euros, with two "
			 "decimals and no sign, such as 40,00 or 12.50", name, quote_text(text).text);
}

int value_number(const char *name, const char *text, uint64_t *out, struct fault *f)
{
	struct quantity q;
	if (text_ends_with(name, "_cents"))
		return value_cents(name, text, out, f);
	if (value_digits(text, out))
		return 0;
	bool known = quantity_read(text, &q);
	uint64_t size = known ? unit_size(name, q.unit) : 0;
	if (size > 1 && q.is_doubtful)
		return refuse_doubtful(name, text, &q, f);
	/* the size of a disk in GB is rounded anyway */
	const bool bytes = text_ends_with(name, "_bytes");
	if (size > 0 && quantity_scale(&q, size, bytes && size > 1, out))
		return 0;
	if (bytes)
		return fault_set(f, FAULT_INPUT, "%1s is \"%s\": give a number of bytes, or one "
				 "with KB, MB, GB, TB, KiB, MiB, GiB or TiB", name,
				 quote_text(text).text);
	return fault_set(f, FAULT_INPUT, "%1s is \"%s\": give a whole number, zero or more",
			 name, quote_text(text).text);
}
