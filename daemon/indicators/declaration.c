/*
 * The authority's number for the households that a revoked member has not reported.
 *
 * It is a total of the authority's own log that names the member. It covers the hand-overs of one
 * year that wait and can count in I03, and replaces an earlier declaration of that year. Like any
 * hand-over without a département, these count in the workshop's.
 */
#include <inttypes.h>
#include <string.h>

#include "daemon/indicators/internal.h"
#include "proto/wire/refusals.h"

struct declaration {
	Trac__HandOvers header;
	Trac__CoveredMonth month[COVERED_MAX], *covered[COVERED_MAX];
	uint64_t hand_overs;
};

static int check_member(const struct indicators *self, const char *name, struct fault *f)
{
	if (replication_check_authority(self->replication, f) < 0)
		return -1;
	const struct member *m = registry_by_name(self->registry, name);
	if (!m)
		return fault_set(f, FAULT_INPUT, refusal_unknown_member, name);
	if (member_may_link(m))
		return fault_set(
			f, FAULT_REFUSED,
			"%s is not revoked, so it reports its households itself. Ask it to run "
			"trac indicators send",
			name);
	return 0;
}

/* One number cannot be divided among départements, so it covers the first that has a remainder. */
static void list_remainder(struct txn *t, const Trac__Declaration *q, struct backlog *log,
			   struct declaration *d)
{
	coverage_read_member(t, q->member, COVERAGE_DECLARED, log);
	for (unsigned i = 0; i < log->count; i++) {
		struct backlog_item *at = &log->item[i];
		if (at->month / 12 != q->year || !at->counts.countable
		    || (d->hand_overs && strcmp(at->department, d->month[0].department) != 0))
			continue;
		Trac__CoveredMonth *m = &d->month[d->header.n_covered];
		trac__covered_month__init(m);
		m->has_month = m->has_hand_overs = true;
		m->month = d->header.month = at->month;
		m->department = at->department;
		m->hand_overs = (uint32_t)at->counts.countable;
		d->covered[d->header.n_covered++] = m;
		d->hand_overs += m->hand_overs;
	}
}

static int check_number(const Trac__Declaration *q, uint64_t hand_overs, struct fault *f)
{
	if (hand_overs == 0)
		return fault_set(
			f, FAULT_INPUT,
			"no hand-over of %s waits for a total in %u, so nothing was declared",
			q->member, q->year);
	if (q->households > hand_overs)
		return fault_set(f, FAULT_INPUT,
				 "nothing was declared: %s has only %" PRIu64
				 " unreported hand-overs in %u. "
				 "Count only the households that its totals do not have",
				 q->member, hand_overs, q->year);
	return 0;
}

static int record(struct indicators *self, const Trac__Declaration *q, const struct declaration *d,
		  const struct sent_totals *sent, struct fault *f)
{
	struct total_row row = { .column = { [SUM_HAND_OVERS] = (int64_t)d->hand_overs,
					     [SUM_FNE] = q->households } };
	struct sending s = sending_begin(self, sent);
	int rc = 0;
	strncpy(row.department, d->header.n_covered ? d->month[0].department : "",
		sizeof row.department - 1);
	memcpy(row.destination, row.department, sizeof row.destination);
	for (unsigned i = 0; rc == 0 && i < sent->count; i++) {
		const Trac__HandOvers *old = sent->event[i]->hand_overs;
		if (old->member && !strcmp(old->member, q->member) && old->month / 12 == q->year)
			rc = sending_withdraw(&s, sent->event[i], f);
	}
	if (rc == 0)
		rc = sending_add_total(&s, d->header, &(struct total){ .count = 1, .row = &row },
				       f);
	return sending_end(&s, rc, f);
}

int declaration_record(struct indicators *self, const Trac__Declaration *q, uint64_t *hand_overs,
		       struct fault *f)
{
	struct declaration d = { .header = TRAC__HAND_OVERS__INIT };
	struct sent_totals sent = {};
	struct backlog log = {};
	if (!q->member)
		return fault_set(f, FAULT_INPUT, "the declaration names no member");
	if (check_member(self, q->member, f) < 0 || ledger_count_now(self->ledger, f) < 0)
		return -1;
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	d.header.has_month = true;
	d.header.member = q->member;
	d.header.covered = d.covered;
	list_remainder(t, q, &log, &d);
	sent_read(self, t, 0, 0, &sent);
	txn_abort(t);
	const int rc = check_number(q, d.hand_overs, f) < 0 ? -1 : record(self, q, &d, &sent, f);
	ledger_settle(self->ledger);
	*hand_overs = d.hand_overs;
	sent_clear(&sent);
	backlog_clear(&log);
	return rc;
}
