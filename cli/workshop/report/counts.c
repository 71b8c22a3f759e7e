/* Asks tracd for the indicators of a report, as trac indicators does. */
#include "cli/workshop/report/counts.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "proto/calendar/commune.h"
#include "proto/calendar/month.h"
#include "proto/wire/unpack.h"

#define UNGROUPED 0

static Trac__IndicatorRequest select_scope(const struct report_scope *s)
{
	Trac__IndicatorRequest q = TRAC__INDICATOR_REQUEST__INIT;
	q.structure = *s->member ? (char *)s->member : NULL;
	q.territory = *s->area ? (char *)s->area : NULL;
	q.agreement = s->has_agreement ? (char *)s->agreement : NULL;
	return q;
}

/* by is a Trac__GroupBy or UNGROUPED, and figure ends with NULL. from 0 selects all months. */
static Trac__Reply *ask(const char *home, const struct report_scope *s, unsigned from, unsigned to,
			int by, const char *const *figure, struct fault *f)
{
	Trac__IndicatorRequest q = select_scope(s);
	Trac__Request request = TRAC__REQUEST__INIT;
	char first[MONTH_SIZE], last[MONTH_SIZE];
	month_name(from, first);
	month_name(to, last);
	q.from = from ? first : NULL;
	q.to = last;
	q.has_by = by != UNGROUPED;
	if (q.has_by)
		q.by = (Trac__GroupBy)by;
	q.figure = (char **)figure;
	while (figure[q.n_figure])
		q.n_figure++;
	request.body_case = TRAC__REQUEST__BODY_INDICATORS;
	request.indicators = &q;
	return client_ask_once(home, &request, TRAC__REPLY__BODY_INDICATORS, f);
}

/* Learns the role of the node. A workshop reports only its own activity. */
static int ask_role(const char *home, struct report *r, struct report_scope *s, struct fault *f)
{
	static const char *const any[] = { "I30t", NULL };
	struct report_scope own = { .from = 0 };
	home_member(home, own.member);
	Trac__Reply *reply = ask(home, &own, s->to, s->to, UNGROUPED, any, f);
	if (!reply)
		return -1;
	r->is_hub = !reply->indicators->is_workshop;
	r->made_ms = reply->indicators->computed_ms;
	r->threshold = reply->indicators->threshold;
	unpack_free(reply);
	if (r->is_hub && s->has_agreement)
		return fault_set(f, FAULT_USAGE,
				 "a hub does not know the agreements of its workshops. Make this "
				 "report at the workshop, or select a département or a member");
	if (r->is_hub)
		return 0;
	if (*s->area || (*s->member && strcmp(s->member, own.member) != 0))
		return fault_set(f, FAULT_USAGE,
				 "a workshop reports only its own activity. For an area or "
				 "another member, make the report on a hub");
	memcpy(s->member, own.member, sizeof s->member);
	return 0;
}

int counts_ask(struct report_counts *n, const char *home, struct report *r, struct fault *f)
{
	static const char *const all[] = { "I01",  "I02",  "I03t", "I03",  "I03xp", "I03n", "I13",
					   "I16",  "I16h", "I18",  "I20",  "I20c",  "I25",  "I30",
					   "I30t", "I31",  "I31c", "I03q", "I12s",  "I24p", "I06",
					   "I21",  "I21k", "I32",  "I33",  "I03r",  NULL };
	static const char *const monthly[] = { "I01",  "I02",  "I03t", "I03",  "I03xp",
					       "I03n", "I16",  "I18",  "I25",  "I30",
					       "I30t", "I03q", "I12s", "I24p", "I21",
					       "I21k", "I32",  "I33",  "I03r", NULL };
	static const char *const optional[] = { "I01", "I02", "I03t", "I03", "I12s",
						"I16", "I30", "I30t", NULL };
	static const char *const given[] = { "I03t", "I03", "I03xp", NULL };
	static const char *const moved[] = { "I32", "I33", NULL };
	static const char *const costs[] = { "I30", "I30t", NULL };
	struct report_scope s = r->scope;
	*n = (struct report_counts){ .months = NULL };
	if (ask_role(home, r, &s, f) < 0)
		return -1;
	n->months = ask(home, &s, 0, s.to, TRAC__GROUP_BY__BY_MONTH, monthly, f);
	n->costs = n->months ? ask(home, &s, s.from, s.to, TRAC__GROUP_BY__BY_COST_ITEM, costs, f)
			     : NULL;
	if (!n->costs)
		return -1;
	const bool has_earlier = r->is_compared && counts_have_begun(n, NULL, s.from - 12);
	for (unsigned i = NOW; i <= (has_earlier ? EARLIER : NOW); i++) {
		const unsigned from = s.from - 12 * i, to = s.to - 12 * i;
		n->total[i] = ask(home, &s, from, to, UNGROUPED, all, f);
		if (n->total[i])
			n->places[i] = ask(home, &s, from, to, TRAC__GROUP_BY__BY_DESTINATION,
					   given, f);
		if (n->places[i])
			n->movements[i] = ask(home, &s, from, to, TRAC__GROUP_BY__BY_PARTY, moved,
					      f);
		if (n->movements[i] && r->is_hub)
			n->workshops[i] = ask(home, &s, from, to, TRAC__GROUP_BY__BY_STRUCTURE,
					      optional, f);
		if (!n->movements[i] || (r->is_hub && !n->workshops[i]))
			return -1;
	}
	if (r->is_hub && s.is_public) {
		n->published = publish_compute(home, s.from - 12, s.to, f);
		return n->published ? 0 : -1;
	}
	if (r->is_hub)
		return 0;
	const Trac__IndicatorRequest selection = select_scope(&s);
	return households_ask(&n->households, home, &selection, &s, has_earlier ? PERIODS : 1, f);
}

void counts_clear(struct report_counts *n)
{
	unpack_free(n->months);
	unpack_free(n->costs);
	free(n->households.commune);
	free(n->households.prescriber);
	for (unsigned i = 0; i < PERIODS; i++) {
		unpack_free(n->total[i]);
		unpack_free(n->places[i]);
		unpack_free(n->movements[i]);
		unpack_free(n->workshops[i]);
	}
	publish_destroy(n->published);
}

struct shown counts_find(const Trac__Reply *reply, const char *id, const char *group)
{
	const Trac__IndicatorReply *r = reply ? reply->indicators : NULL;
	for (size_t i = 0; r && i < r->n_figure; i++) {
		const Trac__Figure *one = r->figure[i];
		if (!strcmp(one->id, id) && !strcmp(one->group ? one->group : "", group))
			return shown_row(r, i);
	}
	struct shown none = shown_figure(&(Trac__Figure){ .id = (char *)id });
	none.status = !r || r->any_silent || r->large ? FIGURE_UNKNOWN : FIGURE_EXACT;
	return none;
}

struct workshop_coverage counts_coverage(const struct report_counts *n, unsigned period,
					 const char *id)
{
	const Trac__IndicatorReply *r = n->workshops[period] ? n->workshops[period]->indicators
							     : NULL;
	struct workshop_coverage c = { 0, 0 };
	for (size_t i = 0; r && i < r->n_figure; i++) {
		const Trac__Figure *one = r->figure[i];
		size_t first = 0;
		if (!one->numerator || !one->group)
			continue;
		while (!r->figure[first]->numerator || !r->figure[first]->group
		       || strcmp(r->figure[first]->group, one->group) != 0)
			first++;
		c.active += first == i;
		c.reporting += !strcmp(one->id, id);
	}
	return c;
}

bool counts_have_begun(const struct report_counts *n, const char *id, unsigned month)
{
	const Trac__IndicatorReply *r = n->months->indicators;
	for (size_t i = 0; i < r->n_figure; i++) {
		const Trac__Figure *one = r->figure[i];
		if ((!id || !strcmp(one->id, id)) && (one->numerator || one->denominator)
		    && month_read(one->group) <= month)
			return true;
	}
	return false;
}

struct shown counts_stock(const struct report_counts *n, unsigned period, unsigned month)
{
	const Trac__IndicatorReply *r = n->months->indicators;
	int64_t stock = 0;
	for (size_t i = 0; i < r->n_figure; i++) {
		const Trac__Figure *one = r->figure[i];
		const int sign = !strcmp(one->id, "I32") - !strcmp(one->id, "I33");
		if (sign && month_read(one->group) <= month)
			stock += sign * (int64_t)one->numerator;
	}
	/* The difference between two lower bounds is no lower bound. */
	const bool is_known = counts_find(n->total[period], "I32", "").status == FIGURE_EXACT;
	return (struct shown){ .numerator = (uint64_t)stock,
			       .status = is_known ? FIGURE_EXACT : FIGURE_UNKNOWN };
}

struct shown counts_published(const struct report_counts *n, const struct report_scope *scope,
			      unsigned from, unsigned to, const char *department)
{
	/* No publication has this number by workshop, or by the workshop's place. Its difference
	 * from a published one could be small. */
	if (*scope->member || *scope->area)
		return (struct shown){ .status = FIGURE_SECRET };
	return publish_households(n->published, from, to, department ? department : AREA_COUNTRY);
}

struct shown counts_residents(const struct report_counts *n, const char *area, unsigned from,
			      unsigned to)
{
	char place[VALUE_TEXT_SIZE];
	struct figure_doubts doubts = { 0 };
	uint64_t sum = 0;
	while (area_next(&area, place)) {
		const struct shown s = publish_households(n->published, from, to, place);
		sum += s.numerator;
		doubts.is_partial |= s.status != FIGURE_EXACT;
		doubts.is_secret |= s.status == FIGURE_SECRET;
	}
	return (struct shown){ .numerator = sum, .status = figure_status_of(sum, &doubts).status };
}
