/* Finds the part of the backlog that affects a group. */
#include "proto/indicators/internal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/counting/counting.h"

static bool has_dimension(const struct breakdown *how, Trac__GroupBy by)
{
	for (unsigned i = 0; i < how->by_count; i++) {
		if (how->by[i] == by)
			return true;
	}
	return false;
}

void breakdown_prepare(const struct breakdown *how, struct backlog *b)
{
	if (!how->is_by_device && !has_dimension(how, TRAC__GROUP_BY__BY_PARTY)
	    && !has_dimension(how, TRAC__GROUP_BY__BY_DESTINATION)
	    && !has_dimension(how, TRAC__GROUP_BY__BY_PUBLIC) && !how->scope.destination)
		backlog_drop_reported(b);
}

/* Narrows the months to "2026", "2026-Q1" or "2026-03". */
static void narrow_period(struct backlog_scope *s, const char *name)
{
	char *rest;
	unsigned from = (unsigned)strtoul(name, &rest, 10) * 12, months = 12;
	if (*rest) {
		months = rest[1] == 'Q' ? 3 : 1;
		from += ((unsigned)strtoul(rest + (months == 3 ? 2 : 1), NULL, 10) - 1) * months;
	}
	if (from > s->from)
		s->from = from;
	if (!s->to || from + months - 1 < s->to)
		s->to = from + months - 1;
}

/* Narrows the scope to the group's name in one dimension. The scope borrows the name. */
static void narrow(struct backlog_scope *s, Trac__GroupBy by, char *name)
{
	if (by == TRAC__GROUP_BY__BY_MONTH || by == TRAC__GROUP_BY__BY_QUARTER
	    || by == TRAC__GROUP_BY__BY_YEAR) {
		narrow_period(s, name);
	} else if (by == TRAC__GROUP_BY__BY_REGION && !s->place && *name) {
		memmove(name + 1, name, 2); /* "76 Occitanie" becomes "R76" */
		name[0] = 'R';
		name[3] = '\0';
		s->place = name;
	} else if (by == TRAC__GROUP_BY__BY_DEPARTMENT) {
		s->place = name;
	} else if (by == TRAC__GROUP_BY__BY_STRUCTURE) {
		s->structure = name;
	} else if (by == TRAC__GROUP_BY__BY_DESTINATION) {
		s->destination = name;
	}
}

struct group_backlog breakdown_select(const struct breakdown *how, const struct backlog *b,
				      const char *group)
{
	static const char separator[] = { GROUP_SEPARATOR, '\0' };
	struct backlog_scope scope = how->scope;
	struct group_backlog out = { .is_by_device = how->is_by_device };
	char names[GROUP_NAME_SIZE], *rest = names;
	snprintf(names, sizeof names, "%s", group);
	for (unsigned i = 0; i < how->by_count && rest; i++) {
		const Trac__GroupBy by = how->by[i];
		char *name = rest;
		rest = strpbrk(name, separator);
		if (rest)
			*rest++ = '\0';
		out.has_public |= by == TRAC__GROUP_BY__BY_PUBLIC && *name;
		out.has_party |= by == TRAC__GROUP_BY__BY_PARTY && *name;
		narrow(&scope, by, name);
	}
	out.counts = backlog_select(b, &scope);
	out.has_destination = scope.destination && *scope.destination;
	return out;
}
