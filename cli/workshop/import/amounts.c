/* Compares how the amounts of a list are written. */
#include "cli/workshop/import/amounts.h"

#include <stdio.h>
#include <string.h>

#include "proto/input/value.h"

static bool is_cents(const char *name)
{
	static const char end[] = "_cents";
	size_t size = strlen(name), tail = sizeof end - 1;
	return size > tail && !strcmp(name + size - tail, end);
}

/* NULL: there are more columns than events have fields. */
static struct amount_column *column_of(struct amounts *a, const char *name)
{
	for (unsigned i = 0; i < a->count; i++) {
		if (!strcmp(a->column[i].name, name))
			return &a->column[i];
	}
	if (a->count == AMOUNT_COLUMNS)
		return NULL;
	struct amount_column *c = &a->column[a->count++];
	*c = (struct amount_column){ .name = "" };
	snprintf(c->name, sizeof c->name, "%s", name);
	return c;
}

static int amounts_refuse(const struct amount_column *c, const struct amount_seen *whole,
			  struct fault *f)
{
	uint64_t cents;
	value_digits(whole->text, &cents);
	return fault_set(f, FAULT_INPUT, "%1s is %s, which could be euros or cents. The list mixes "
					 "amounts with and without decimals (see %s on line %u). "
					 "Use decimals everywhere: write %s,00 if you meant euros, "
					 "or %llu,%02llu if you meant cents",
					 c->name, whole->text, c->decimal.text,
			 c->decimal.line, whole->text, (unsigned long long)(cents / 100),
			 (unsigned long long)(cents % 100));
}

int amounts_note(struct amounts *a, const struct fields *l, unsigned line, unsigned place,
		 struct amount_seen *first, struct fault *f)
{
	if (line <= a->last_line)
		*a = (struct amounts){ 0 };
	a->last_line = line;
	for (unsigned i = 0; i < l->count; i++) {
		uint64_t v;
		const char *text = l->at[i].value;
		struct amount_column *c = is_cents(l->at[i].name) ? column_of(a, l->at[i].name)
								  : NULL;
		const bool whole = value_digits(text, &v);
		if (!c || (whole && v == 0))            /* nothing is nothing in both */
			continue;
		struct amount_seen now = { .line = line, .place = place };
		snprintf(now.text, sizeof now.text, "%s", text);
		struct amount_seen *seen = whole ? &c->whole : &c->decimal;
		if (!*seen->text)
			*seen = now;
		if (*c->whole.text && *c->decimal.text) {
			*first = whole ? now : c->whole;
			return amounts_refuse(c, first, f);
		}
	}
	return 0;
}
