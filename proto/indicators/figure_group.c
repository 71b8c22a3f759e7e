/* The groups of a sum, and their names. */
#include <stdio.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/base/keyed_hash.h"
#include "proto/base/limits.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "proto/indicators/internal.h"

/* Name in a dimension that is no time, borrowed; NULL: unknown. */
static const char *dimension_text(Trac__GroupBy by, const struct contribution *c)
{
	if (by == TRAC__GROUP_BY__BY_DEPARTMENT)
		return c->department;
	if (by == TRAC__GROUP_BY__BY_STRUCTURE)
		return c->structure;
	if (by == TRAC__GROUP_BY__BY_TYPE)
		return word_of(&trac__device_type__descriptor, c->device_type, false);
	if (by == TRAC__GROUP_BY__BY_PARTY)
		return c->party;
	if (by == TRAC__GROUP_BY__BY_REGION)
		return department_region(c->department);
	if (by == TRAC__GROUP_BY__BY_ORIGIN)
		return c->origin;
	if (by == TRAC__GROUP_BY__BY_DESTINATION)
		return c->destination;
	if (by == TRAC__GROUP_BY__BY_PUBLIC)
		return word_of(&trac__public__descriptor, c->public, false);
	if (by == TRAC__GROUP_BY__BY_DONOR_TYPE)
		return word_of(&trac__donor_type__descriptor, c->donor_type, false);
	if (by == TRAC__GROUP_BY__BY_COST_ITEM && c->counter == COUNT_COST)
		return word_of(&trac__cost_item__descriptor, c->detail & COST_ITEM_MASK, false);
	return NULL;
}

/* Writes n with leading zeros. By hand, because printf would take most of the time of a sum. */
static char *digits_write(char *to, unsigned n, unsigned digits)
{
	for (unsigned i = digits; i > 0; i--, n /= 10)
		to[i - 1] = (char)('0' + n % 10);
	return to + digits;
}

/* Writes the name of a cell in one dimension, of at most MEMBER_NAME_MAX bytes, and returns its
 * end. */
static char *dimension_write(Trac__GroupBy by, const struct contribution *c, char *to)
{
	const bool month = by == TRAC__GROUP_BY__BY_MONTH;
	const bool quarter = by == TRAC__GROUP_BY__BY_QUARTER;
	if (month || quarter || by == TRAC__GROUP_BY__BY_YEAR) {
		to = digits_write(to, c->month / 12u, 4);
		if (!month && !quarter)
			return to;
		*to++ = '-';
		if (month)
			return digits_write(to, c->month % 12u + 1, 2);
		*to++ = 'Q';
		return digits_write(to, c->month % 12u / 3 + 1, 1);
	}
	const char *text = dimension_text(by, c);
	/* a foreign log may hold any name */
	for (unsigned i = 0; text && text[i] && i < MEMBER_NAME_MAX; i++)
		*to++ = text[i] == GROUP_SEPARATOR ? '/' : text[i];
	return to;
}

static void group_name(const struct figure_sum *s, const struct contribution *c,
		       char out[GROUP_NAME_SIZE])
{
	char *to = out;
	for (unsigned i = 0; c && i < s->by_count; i++) {
		if (i > 0)
			*to++ = GROUP_SEPARATOR;
		to = dimension_write(s->by[i], c, to);
	}
	*to = '\0';
}

static struct figure_group *group_new(struct figure_sum *s, const char *name, uint64_t hash)
{
	if (s->group_count == FIGURE_GROUPS_MAX) {
		s->failed = SUM_GROUPS;
		return NULL;
	}
	ARRAY_MORE(s->group, s->group_count, s->group_room);
	hashtable_add(&s->by_group, hash);
	struct figure_group *g = &s->group[s->group_count++];
	*g = (struct figure_group){ .name = "" };
	memcpy(g->name, name, strlen(name) + 1);
	return g;
}

/* Whether the cell goes to the same group as the last one, without a look at names. */
static bool is_beside(struct figure_sum *s, const struct contribution *c)
{
	if (s->by_count == 0)
		return s->group_count > 0;
	if (!c || !s->by_place)
		return false;
	const bool same = s->group_count > 0 && c->month == s->last_month &&
			  !memcmp(c->department, s->last_department, sizeof c->department);
	s->last_month = c->month;
	memcpy(s->last_department, c->department, sizeof c->department);
	return same;
}

struct figure_group *figure_group_of(struct figure_sum *s, const struct contribution *c)
{
	char name[GROUP_NAME_SIZE];
	if (s->failed)
		return NULL;
	if (is_beside(s, c))
		return &s->group[s->group_last];
	group_name(s, c, name);
	/* cells come in the order of their months and départements */
	if (s->group_count > 0 && !strcmp(s->group[s->group_last].name, name))
		return &s->group[s->group_last];
	const uint64_t hash = keyed_hash_text(name);
	uint32_t i = hashtable_find(&s->by_group, hash);
	while (i != HASHTABLE_END && strcmp(s->group[i].name, name) != 0)
		i = hashtable_next(&s->by_group, i);
	struct figure_group *g = i != HASHTABLE_END ? &s->group[i] : group_new(s, name, hash);
	s->group_last = g ? (unsigned)(g - s->group) : 0;
	return g;
}
