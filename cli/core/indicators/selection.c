/* Validates a request for indicators, and converts it to the message for tracd. */
#include "cli/core/indicators/indicators.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/fields/period.h"
#include "cli/core/home/home.h"
#include "cli/core/output/text.h"
#include "proto/event/check.h"
#include "proto/event/event.h"
#include "proto/event/reflect.h"
#include "proto/input/input.h"

/* Longer words are none of these. */
#define WORD_SIZE 40

const struct dimension dimensions[] = {
	{ "month", "mois", TRAC__GROUP_BY__BY_MONTH, N_("MONTH") },
	{ "quarter", "trimestre", TRAC__GROUP_BY__BY_QUARTER, N_("QUARTER") },
	{ "year", "année", TRAC__GROUP_BY__BY_YEAR, N_("YEAR") },
	{ "department", "département", TRAC__GROUP_BY__BY_DEPARTMENT,
	  N_("DEPARTMENT (WORKSHOP)") },
	{ "region", "région", TRAC__GROUP_BY__BY_REGION, N_("REGION (WORKSHOP)") },
	{ "structure", "structure", TRAC__GROUP_BY__BY_STRUCTURE, N_("STRUCTURE") },
	{ "workshop", "atelier", TRAC__GROUP_BY__BY_STRUCTURE, N_("WORKSHOP") },
	{ "member", "membre", TRAC__GROUP_BY__BY_STRUCTURE, N_("MEMBER") },
	{ "type", "type", TRAC__GROUP_BY__BY_TYPE, N_("TYPE") },
	{ "party", "partenaire", TRAC__GROUP_BY__BY_PARTY, N_("PARTY") },
	{ "party", "partie", TRAC__GROUP_BY__BY_PARTY, N_("PARTY") },
	{ "origin", "origine", TRAC__GROUP_BY__BY_ORIGIN, N_("ORIGIN") },
	{ "destination", "destination", TRAC__GROUP_BY__BY_DESTINATION,
	  N_("DEPARTMENT (USER)") },
	{ "public", "public", TRAC__GROUP_BY__BY_PUBLIC, N_("PUBLIC") },
	{ "donor-type", "type-de-donateur", TRAC__GROUP_BY__BY_DONOR_TYPE, N_("TYPE OF DONOR") },
	{ 0 },
};

static const struct dimension *dimension_find(const char *word, size_t size)
{
	char typed[WORD_SIZE];
	if (size >= sizeof typed)
		return NULL;
	snprintf(typed, sizeof typed, "%.*s", (int)size, word);
	for (const struct dimension *d = dimensions; d->word; d++) {
		if (word_is(typed, d->word) || word_is(typed, d->french))
			return d;
	}
	return NULL;
}

/* Reads "month,department". */
static int by_read(const char *text, struct asked_room *room, struct fault *f)
{
	for (const char *at = text;; at++) {
		const size_t size = strcspn(at, ",");
		const struct dimension *d = dimension_find(at, size);
		if (!d)
			return fault_set(f, FAULT_USAGE,
				"cannot group by \"%.40s\". Use --by with month, quarter, year, "
				"department, region, structure, type, party, origin, destination, "
				"public or donor-type, or with up to three of them, such as "
				"month,department", text);
		if (room->dimension_count == FIGURE_DIMENSIONS_MAX)
			return fault_set(f, FAULT_USAGE,
				"--by \"%.40s\": indicators can be grouped by at most three "
				"criteria", text);
		for (unsigned i = 0; i < room->dimension_count; i++) {
			if (room->dimension[i]->by == d->by)
				return fault_set(f, FAULT_USAGE,
					"--by \"%.40s\": %.*s appears twice",
						 text, (int)size, at);
		}
		room->dimension[room->dimension_count++] = d;
		at += size;
		if (!*at)
			return 0;
	}
}

static void by_fill(Trac__IndicatorRequest *q, struct asked_room *room)
{
	if (room->dimension_count == 0)
		return;
	q->has_by = true;
	q->by = room->dimension[0]->by;
	for (unsigned i = 1; i < room->dimension_count; i++)
		room->then_by[q->n_then_by++] = room->dimension[i]->by;
	q->then_by = room->then_by;
}

int asked_month(const char *option, const char *text, char out[MONTH_SIZE], struct fault *f)
{
	const bool is_end = !strcmp(option, "to");
	struct civil day;
	if (period_parse_limit(option, text, &day, f) < 0 || day.year < 2000 || day.year > 2999)
		return fault_set(f, FAULT_USAGE, "--%s \"%s\" is not a month: write it as 2026-03",
				 option, text);
	snprintf(out, MONTH_SIZE, "%04u-%02u", (unsigned)day.year % 10000,
		 (unsigned)day.month % 100);
	if (is_end ? !period_is_last_day_of_month(&day) : day.day != 1)
		return fault_set(f, FAULT_USAGE, "--%s %s divides a month, but these results are "
						 "kept by whole months. Use --%s %s",
				 option, text, option, out);
	return 0;
}

static int refuse(struct asked_room *room, const char *member)
{
	room->refused = member;
	return -1;
}

static int months_read(const struct indicator_request *a, Trac__IndicatorRequest *q,
		       struct asked_room *room, struct fault *f)
{
	struct period_options period = { a->year, a->month, a->from, a->to };
	const char *refused = period_resolve(&period, f), *from = period.from, *to = period.to;
	if (refused)
		return refuse(room, refused);
	if (from && asked_month("from", from, room->from, f) < 0)
		return refuse(room, "from");
	if (to && asked_month("to", to, room->to, f) < 0)
		return refuse(room, "to");
	if (from && to && strcmp(room->from, room->to) > 0) {
		fault_set(f, FAULT_USAGE, "--from %s is after --to %s", from, to);
		return refuse(room, "to");
	}
	q->from = from ? room->from : NULL;
	q->to = to ? room->to : NULL;
	return 0;
}

/* Sets *out to the code in room, or leaves it. Départements are typed as people do: 2a, 1. */
static int place_read(const char *text, const char *option, char room[VALUE_TEXT_SIZE],
		      char **out, struct fault *f)
{
	if (!text)
		return 0;
	snprintf(room, VALUE_TEXT_SIZE, "%s", text);
	*out = room;
	if (value_department(option, text, room, f) < 0)
		return -1;
	return *room ? department_check(option, room, f) : 0;
}

int asked_agreement(const char *text, char out[VALUE_TEXT_SIZE], struct fault *f)
{
	text += strspn(text, " ");
	size_t size = strlen(text);
	while (size > 0 && text[size - 1] == ' ')
		size--;
	char trimmed[TEXT_MAX + 1];
	if (size > TEXT_MAX || !text_is_clean(text, size))
		return fault_set(f, FAULT_INPUT, "the name of an agreement must be one line of at "
				 "most %d bytes. Use a shorter name", TEXT_MAX);
	snprintf(trimmed, sizeof trimmed, "%.*s", (int)size, text);
	const int rc = value_text("agreement", "agreement", trimmed, out, f);
	if (rc > 0)
		snprintf(out, VALUE_TEXT_SIZE, "%s", trimmed);
	return rc < 0 ? -1 : 0;
}

int asked_fill(Trac__IndicatorRequest *q, const struct indicator_request *a,
	       struct asked_room *room, struct fault *f)
{
	const char *by = a->by, *agreement = a->agreement;
	*room = (struct asked_room){ .dimension_count = 0 };
	if (months_read(a, q, room, f) < 0)
		return -1;
	if (by && by_read(by, room, f) < 0)
		return refuse(room, "by");
	by_fill(q, room);
	q->structure = (char *)a->member;
	if (agreement) {
		if (asked_agreement(agreement, room->agreement, f) < 0)
			return refuse(room, "agreement");
		home_member(a->home, room->member);
		q->agreement = room->agreement;
		q->structure = q->structure ? q->structure : room->member;
	}
	q->n_figure = a->name_count;
	q->figure = a->names;
	if (area_read(a->region, NULL, room->area, f) < 0)
		return refuse(room, "region");
	if (area_read(a->region, a->department, room->area, f) < 0)
		return refuse(room, "department");
	if (place_read(a->origin, "origin", room->origin, &q->origin, f) < 0)
		return refuse(room, "origin");
	if (place_read(a->destination, "destination", room->destination, &q->destination, f) < 0)
		return refuse(room, "destination");
	q->territory = *room->area ? room->area : NULL;
	return 0;
}
