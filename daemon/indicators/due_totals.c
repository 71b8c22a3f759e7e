/* Counts the households for new totals, as proto/counting/totals_plan.h chooses them. */
#include <stdlib.h>
#include <string.h>

#include "daemon/indicators/internal.h"
#include "proto/wire/unpack.h"
#include "store/log/entries.h"

static uint64_t excess(uint64_t a, uint64_t b)
{
	return a > b ? a - b : 0;
}

/* --- the log and the totals in force --- */

static void add_coverage(struct due_totals *d, struct contribution c, enum coverage detail,
			 uint64_t number, uint64_t amount)
{
	c.detail = detail;
	c.number = number;
	c.amount = amount;
	backlog_add_cell(&d->log, &c);
}

static bool is_obsolete(const Trac__HandOvers *total)
{
	return !total->n_covered && !total->whole_year && (total->events || total->standing);
}

/* A report of 1.6.0 does not state its hand-overs, so it is taken to have all. */
static void cover_all(struct due_totals *d, struct contribution c, unsigned month)
{
	for (unsigned i = 0; i < d->log.count; i++) {
		const struct backlog_item *at = &d->log.item[i];
		c.month = at->month;
		memcpy(c.department, at->department, sizeof c.department);
		if (at->month == month)
			add_coverage(d, c, COVERAGE_UNCHECKED, at->counts.kept, 0);
	}
}

static void cover(struct due_totals *d, const char *member, const Trac__HandOvers *total)
{
	struct contribution c = {};
	strncpy(c.structure, member, MEMBER_NAME_MAX);
	if (is_obsolete(total))
		cover_all(d, c, total->month);
	for (size_t i = 0; i < total->n_covered && !total->member; i++) {
		const Trac__CoveredMonth *m = total->covered[i];
		c.month = (uint16_t)m->month;
		strncpy(c.department, m->department ? m->department : "", sizeof c.department - 1);
		add_coverage(d, c, COVERAGE_TOTAL, m->hand_overs, m->changes);
		add_coverage(d, c, COVERAGE_COMPARED, m->has_countable ? m->hand_overs : 0, 0);
		add_coverage(d, c, COVERAGE_COUNTED, m->countable, m->ranks);
	}
}

static void find_months(struct due_totals *d)
{
	unsigned last = 0;
	d->first_month = UINT16_MAX;
	for (const struct backlog_item *at = d->log.item; at && at < d->log.item + d->log.count;
	     at++) {
		d->first_month = at->month < d->first_month ? at->month : d->first_month;
		last = at->month > last ? at->month : last;
	}
	d->plan.month_count = d->log.count ? last + 1 - d->first_month : 0;
}

void due_read_log(struct indicators *self, struct txn *t, struct due_totals *d)
{
	coverage_read_member(t, self->settings->member, COVERAGE_TOTAL, &d->log);
	find_months(d);
	sent_read(self, t, d->first_month, d->first_month + d->plan.month_count, &d->sent);
	for (unsigned i = 0; i < d->sent.count; i++)
		cover(d, self->settings->member, d->sent.event[i]->hand_overs);
	find_months(d);
}

/* --- choosing --- */

static void add_month(struct due_totals *d, struct plan_total *to, unsigned month, uint64_t until)
{
	const unsigned i = month - d->first_month;
	if (i >= d->plan.month_count || to->count == TOTAL_MONTHS_MAX)
		return;
	if (!to->count || to->month[to->count - 1] != i)
		to->month[to->count++] = (uint16_t)i;
	d->since[i] = until > d->since[i] ? until : d->since[i];
}

static void describe_total(const struct indicators *self, struct due_totals *d, unsigned number)
{
	const Trac__HandOvers *total = d->sent.event[number]->hand_overs;
	struct plan_total *to = &d->plan.sent[number];
	to->is_obsolete = is_obsolete(total);
	to->is_unread = !total->has_salt && sent_lacks_readers(self, total);
	if (to->is_obsolete)
		add_month(d, to, total->month, total->until);
	for (size_t i = 0; i < total->n_covered && !total->member; i++)
		add_month(d, to, total->covered[i]->month, total->until);
}

/* The sums of deleted households keep a hand-over that was withdrawn later. */
static uint64_t count_stale(const struct backlog_item *at, uint64_t covered)
{
	return excess(covered, at->counts.kept);
}

static bool may_differ(const struct backlog_item *at)
{
	const uint64_t seen = at->sum[COVERAGE_TOTAL].amount + count_stale(at, backlog_covered(at));
	return at->sum[COVERAGE_CHANGED].number != seen || at->sum[COVERAGE_SHARED].number > 0;
}

int due_begin(struct indicators *self, struct txn *t, unsigned last_due, struct due_totals *d,
	      struct fault *f)
{
	struct totals_plan *plan = &d->plan;
	due_read_log(self, t, d);
	d->until = sent_rank(self, (struct position){ self->own->number,
						      log_size(t, self->own->number) });
	d->news = calloc(d->log.count + 1, sizeof *d->news);
	d->sums = calloc(plan->month_count + 1, sizeof *d->sums);
	d->since = calloc(plan->month_count + 1, sizeof *d->since);
	plan->month = calloc(plan->month_count + 1, sizeof *plan->month);
	plan->sent = calloc(d->sent.count + 1, sizeof *plan->sent);
	for (plan->sent_count = 0; plan->sent_count < d->sent.count; plan->sent_count++)
		describe_total(self, d, plan->sent_count);
	for (unsigned i = 0; i < d->log.count; i++) {
		const struct backlog_item *at = &d->log.item[i];
		struct plan_month *m = &plan->month[at->month - d->first_month];
		m->is_due = at->month <= last_due;
		m->waiting += at->counts.unattributed;
		m->withdrawn += at->counts.withdrawn;
		m->valid += backlog_covered(at) - at->counts.withdrawn;
		m->may_differ |= may_differ(at);
	}
	totals_choose(plan);
	for (unsigned i = 0; i < plan->month_count; i++) {
		d->sums[i].is_detailed = plan->has_consent;
		d->since[i] = plan->month[i].action == PLAN_REPLACE ? 0 : d->since[i];
		/* The sums of deleted households do not tell which of them a total has had. */
		if (plan->month[i].action != PLAN_NOTHING && !d->since[i]
		    && own_counters_add_retained(self, (int)(d->first_month + i), &d->sums[i], f)
			       < 0)
			return -1;
	}
	return 0;
}

/* --- counting --- */

struct hand_over_count {
	struct private_use use;
	char department[4];
	uint64_t rank;
	struct news news;
};

static void take_difference(void *ctx, const struct contribution *c, int sign)
{
	struct hand_over_count *h = ctx;
	private_use_add(&h->use, c, sign);
	if (c->counter != COUNT_COVERAGE || sign > 0 || c->detail == COVERAGE_UNTYPED
	    || c->detail == COVERAGE_SHARED)
		return;
	memcpy(h->department, c->department, sizeof h->department);
	h->rank = c->amount;
	h->news.standing += c->detail < COVERAGE_RETAINED;
	h->news.changes += c->detail == COVERAGE_CHANGED;
	h->news.countable += c->detail == COVERAGE_COUNTABLE;
}

static struct news *find_news(struct due_totals *d, unsigned month, const char *department)
{
	unsigned i = 0;
	while (i < d->log.count
	       && (d->log.item[i].month != month || strcmp(d->log.item[i].department, department)))
		i++;
	return &d->news[i];
}

bool due_needs(const struct due_totals *d, const struct recipient *row)
{
	const unsigned i = row->month - d->first_month;
	return i < d->plan.month_count && d->plan.month[i].action != PLAN_NOTHING;
}

void due_count(struct indicators *self, struct txn *t, const struct figures_rules *rules,
	       struct due_totals *d, const struct recipient *row)
{
	const unsigned month = row->month - d->first_month;
	struct hand_over_count h = {};
	struct position at;
	if (!recipients_find_event(self->privatedb, t, row->id, &at))
		return;
	Trac__Event *e = event_stored(t, at);
	const bool may_be_new = e && e->has_kept && e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
				&& (at.log != self->own->number
				    || sent_rank(self, at) >= d->since[month]);
	unpack_free(e);
	if (may_be_new)
		figures_compare(ledger_figures(self->ledger), t, rules, &at, 1, take_difference,
				&h);
	if (!may_be_new || h.rank < d->since[month] || h.rank >= d->until)
		return;
	struct news *news = find_news(d, row->month, h.department);
	news->standing += h.news.standing;
	news->changes += h.news.changes;
	if (total_add_use(&d->sums[month], &h.use) && h.news.countable) {
		news->countable++;
		news->ranks += h.rank;
	}
}

/* --- sending --- */

/* A first total has the changes so far. A further one states as many as leave the hand-overs that
 * hubs count as withdrawn from the earlier ones. */
static Trac__CoveredMonth describe_month(const struct due_totals *d, unsigned item)
{
	const struct backlog_item *at = &d->log.item[item];
	const struct news *news = &d->news[item];
	const unsigned month = at->month - d->first_month;
	const uint64_t changes = at->sum[COVERAGE_CHANGED].number;
	const uint64_t seen = at->sum[COVERAGE_TOTAL].amount;
	Trac__CoveredMonth m = TRAC__COVERED_MONTH__INIT;
	m.has_month = m.has_hand_overs = m.has_changes = m.has_countable = m.has_ranks = true;
	m.month = at->month;
	m.department = (char *)at->department;
	m.hand_overs = (uint32_t)total_hand_overs(&d->sums[month], at->department);
	if (!d->since[month]) {
		const uint64_t lost = excess(at->counts.kept, m.hand_overs);
		m.changes = (uint32_t)excess(changes, count_stale(at, m.hand_overs));
		m.countable = (uint32_t)excess(at->sum[COVERAGE_COUNTABLE].number, lost);
		m.ranks = at->sum[COVERAGE_COUNTABLE].amount;
		return m;
	}
	m.has_withdrawn = true;
	m.withdrawn = (uint32_t)coverage_withdrawn(excess(at->counts.kept, news->standing),
						   backlog_covered(at),
						   excess(changes, news->changes), seen);
	m.changes = (uint32_t)excess(changes, seen + m.withdrawn);
	m.countable = (uint32_t)news->countable;
	m.ranks = news->ranks;
	return m;
}

static bool needs_repetition(const struct indicators *self, const struct due_totals *d, unsigned i)
{
	const Trac__HandOvers *total = d->sent.event[i]->hand_overs;
	return total->has_salt && sent_lacks_readers(self, total);
}

void due_assign(struct indicators *self, struct due_totals *d, struct early_report *out)
{
	for (unsigned i = 0; i < d->log.count; i++) {
		const Trac__CoveredMonth covered = describe_month(d, i);
		struct plan_month *m = &d->plan.month[covered.month - d->first_month];
		m->counted += covered.hand_overs;
		m->countable += covered.countable;
	}
	totals_assign(&d->plan);
	for (unsigned i = 0; i < d->plan.month_count; i++) {
		const struct plan_month *m = &d->plan.month[i];
		const bool replaces = m->action == PLAN_REPLACE;
		if (m->total)
			out->households += excess(m->counted,
						  replaces ? m->valid + m->withdrawn : 0);
		out->corrected += replaces && m->valid + m->withdrawn > 0;
	}
	out->has_news = d->plan.total_count > 0;
	for (unsigned i = 0; i < d->sent.count; i++)
		out->has_news |= needs_repetition(self, d, i);
	out->is_few = totals_have_few(&d->plan);
}

static int add_total(struct sending *s, const struct due_totals *d, unsigned number,
		     struct fault *f)
{
	Trac__CoveredMonth month[COVERED_MAX], *covered[COVERED_MAX];
	Trac__HandOvers header = TRAC__HAND_OVERS__INIT;
	struct total sums = { .is_detailed = d->plan.has_consent };
	header.has_month = header.has_until = true;
	header.until = d->until;
	header.covered = covered;
	for (unsigned i = 0; i < d->log.count && header.n_covered < COVERED_MAX; i++) {
		const Trac__CoveredMonth m = describe_month(d, i);
		if (d->plan.month[m.month - d->first_month].total != number || !m.hand_overs)
			continue;
		month[header.n_covered] = m;
		covered[header.n_covered] = &month[header.n_covered];
		header.n_covered++;
		header.month = m.month > header.month ? m.month : header.month;
	}
	for (unsigned i = 0; i < d->plan.month_count; i++) {
		if (d->plan.month[i].total == number)
			total_merge(&sums, &d->sums[i]);
	}
	const int rc = header.n_covered ? sending_add_total(s, header, &sums, f) : 0;
	total_clear(&sums);
	return rc;
}

int due_send(struct indicators *self, struct due_totals *d, struct fault *f)
{
	struct sending s = sending_begin(self, &d->sent);
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < d->sent.count; i++) {
		if (totals_replace(&d->plan, &d->plan.sent[i]))
			rc = sending_withdraw(&s, d->sent.event[i], f);
		else if (needs_repetition(self, d, i))
			rc = sending_repeat(&s, d->sent.event[i], f);
	}
	for (unsigned number = 1; rc == 0 && number <= d->plan.total_count; number++)
		rc = add_total(&s, d, number, f);
	return sending_end(&s, rc, f);
}

void due_clear(struct due_totals *d)
{
	for (unsigned i = 0; d->sums && i < d->plan.month_count; i++)
		total_clear(&d->sums[i]);
	backlog_clear(&d->log);
	sent_clear(&d->sent);
	free(d->news);
	free(d->sums);
	free(d->since);
	free(d->plan.month);
	free(d->plan.sent);
	*d = (struct due_totals){};
}
