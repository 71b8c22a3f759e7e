/* Reads and writes the totals of households in this node's log. */
#include <stdlib.h>
#include <string.h>

#include "daemon/indicators/internal.h"
#include "proto/calendar/month.h"
#include "proto/wire/unpack.h"
#include "store/log/entries.h"

/* The padding hides how many rows a total has. */
#define PAD 1024

/* The totals of a month, or those of the rest of the year that ends with it. */
struct series {
	unsigned month;
	bool is_rest;
};

static struct series rest_of(unsigned year)
{
	return (struct series){ MONTH_NUMBER(year, 12), true };
}

/* Only this node can make these ids. The totals of a series have the numbers 0, 1, 2 and so on. */
static void make_id(const struct indicators *self, struct series s, unsigned number,
		    uint8_t id[EVENT_ID_SIZE])
{
	uint8_t in[16] = { s.is_rest }, out[HMAC_SIZE];
	put_u32(in + 4, s.month);
	put_u32(in + 8, number);
	keys_hash(self->keys, 's', in, out);
	memcpy(id, out, EVENT_ID_SIZE);
}

static bool find_total(struct indicators *self, struct txn *t, struct series s, unsigned number,
		       struct position *at)
{
	uint8_t id[EVENT_ID_SIZE];
	make_id(self, s, number, id);
	return recipients_find_event(self->privatedb, t, id, at);
}

/* Returns the length of a series, and sets the position of its last total. */
static unsigned count_series(struct indicators *self, struct txn *t, struct series s,
			     struct position *last)
{
	unsigned count = 0;
	for (struct position at; find_total(self, t, s, count, &at); count++)
		*last = at;
	return count;
}

/* Returns NULL if that total was replaced. */
static Trac__Event *read_valid(struct indicators *self, struct txn *t, struct position at)
{
	Trac__Event *e = event_stored(t, at);
	if (e && e->hand_overs && !recipients_is_withdrawn(self->privatedb, t, e))
		return e;
	unpack_free(e);
	return NULL;
}

bool sent_assumes_department(struct indicators *self, struct txn *t, unsigned month)
{
	struct position at;
	if (!count_series(self, t, (struct series){ month, false }, &at))
		return true;
	Trac__Event *e = event_stored(t, at);
	const bool assumes = e && e->hand_overs && e->hand_overs->placed;
	unpack_free(e);
	return assumes;
}

void sent_hash_readers(const struct indicators *self, struct hash *out)
{
	struct buffer b;
	buffer_init(&b, MEMBERS_MAX * LINK_KEY_SIZE);
	for (unsigned i = 0; i < registry_count(self->registry); i++) {
		const struct member *m = registry_member(self->registry, i);
		if (segment_is_for(m, SEGMENT_HUBS))
			write_bytes(&b, m->link_key, LINK_KEY_SIZE);
	}
	hash_bytes(b.data, b.used, out);
	buffer_clear(&b);
}

/* --- reading a year --- */

uint64_t sent_rank(const struct indicators *self, struct position at)
{
	const struct member *me = registry_by_name(self->registry, self->settings->member);
	/* All entries of earlier logs precede the present one. */
	return entry_rank(me ? me->epoch : 1, at.log == self->own->number ? at.index : 0);
}

static bool lacks_readers(const struct year_totals *y, const Trac__HandOvers *total)
{
	return total->readers.len != HASH_SIZE
	       || memcmp(total->readers.data, y->readers.b, HASH_SIZE) != 0;
}

static void read_covered(struct year_totals *y, const Trac__Event *e, uint64_t rank,
			 enum month_cover cover)
{
	const Trac__HandOvers *total = e->hand_overs;
	for (size_t i = 0; i < total->n_covered; i++) {
		const Trac__CoveredMonth *from = total->covered[i];
		struct plan_month *m = &y->plan.month[from->month % 12];
		m->cover = cover;
		m->covered += from->hand_overs;
		m->seen += from->changes;
		m->lacks_readers = lacks_readers(y, total);
		m->is_early = e->recorded_ms < report_due_ms(from->month);
		y->rank[from->month % 12] = rank;
	}
}

static void read_month(struct indicators *self, struct txn *t, struct year_totals *y,
		       unsigned month)
{
	struct plan_month *m = &y->plan.month[month % 12];
	struct position at;
	if (!count_series(self, t, (struct series){ month, false }, &at))
		return;
	Trac__Event *e = read_valid(self, t, at);
	if (!e)
		return;
	read_covered(y, e, sent_rank(self, at), COVER_ALONE);
	if (e->hand_overs->events > 0 || e->hand_overs->standing > 0) {
		m->cover = COVER_DETAILED;
		m->covered = m->logged;
		m->seen = m->changes;
	}
	unpack_free(e);
}

static void read_rest(struct indicators *self, struct txn *t, struct year_totals *y)
{
	struct position at;
	Trac__Event *e = count_series(self, t, rest_of(y->year), &at) ? read_valid(self, t, at)
								      : NULL;
	if (!e)
		return;
	const Trac__HandOvers *total = e->hand_overs;
	read_covered(y, e, sent_rank(self, at), COVER_REST);
	y->plan.lacks_readers = lacks_readers(y, total);
	if (total->whole_year)
		y->plan.breakdown = BREAKDOWN_VALID;
	else if (total->had_breakdown)
		y->plan.breakdown = BREAKDOWN_WITHDRAWN;
	unpack_free(e);
}

void sent_read_year(struct indicators *self, struct txn *t, unsigned year, struct year_totals *y)
{
	const unsigned january = MONTH_NUMBER(year, 1),
		       first_undue = indicators_last_due_month() + 1;
	*y = (struct year_totals){ .year = year, .breakdown.whole_year = true };
	if (first_undue > january)
		y->plan.due = first_undue - january < 12 ? first_undue - january : 12;
	sent_hash_readers(self, &y->readers);
	coverage_read_member(t, self->settings->member, january, january + 11, &y->log);
	for (unsigned i = 0; i < y->log.count; i++) {
		const struct backlog_item *at = &y->log.item[i];
		y->plan.month[at->month % 12].logged += at->counts.kept;
		y->plan.month[at->month % 12].changes += at->changes;
	}
	for (unsigned i = 0; i < 12; i++)
		read_month(self, t, y, january + i);
	read_rest(self, t, y);
	for (unsigned i = 0; i < 12; i++)
		totals_estimate(&y->plan.month[i]);
}

void year_totals_clear(struct year_totals *y)
{
	backlog_clear(&y->log);
	stated_clear(&y->breakdown);
	for (unsigned i = 0; i < 12; i++)
		stated_clear(&y->sums[i]);
}

/* --- writing --- */

/* A total, and the corrections of those that it replaces. */
struct sending {
	struct indicators *indicators;
	const struct year_totals *year;
	Trac__HandOvers total;
	Trac__CoveredMonth month[COVERED_MAX], *covered[COVERED_MAX];
	struct stated sums;
	struct buffer entries; /* as spans */
	unsigned count;
};

static int add_entry(struct sending *s, Trac__Event *e, struct fault *f)
{
	struct buffer packed = { .max = ENTRY_SIZE_MAX };
	const int rc = record_pack_own_event(s->indicators->record, e, &packed, f);
	write_span(&s->entries, (struct span){ packed.data, packed.used });
	s->count++;
	buffer_clear(&packed);
	return rc;
}

static int withdraw_series(struct sending *s, struct txn *t, struct series series, struct fault *f)
{
	struct position at;
	int rc = 0;
	for (unsigned i = 0; rc == 0 && find_total(s->indicators, t, series, i, &at); i++) {
		Trac__Event e = TRAC__EVENT__INIT, *valid = read_valid(s->indicators, t, at);
		Trac__Corrected wrong = TRAC__CORRECTED__INIT;
		if (!valid)
			continue;
		wrong.has_target = wrong.has_reason = true;
		wrong.target = valid->id;
		wrong.reason = TRAC__CORRECTION_REASON__INCORRECT_DATA;
		e.body_case = TRAC__EVENT__BODY_CORRECTED;
		e.corrected = &wrong;
		rc = add_entry(s, &e, f);
		unpack_free(valid);
	}
	return rc;
}

static void add_month(struct sending *s, unsigned month)
{
	const struct stated *sums = &s->year->sums[month % 12];
	const struct backlog *log = &s->year->log;
	stated_merge(&s->sums, sums);
	for (const struct backlog_item *at = log->item; at < log->item + log->count; at++) {
		const uint64_t count = stated_hand_overs(sums, at->department);
		if (at->month != month || count == 0 || s->total.n_covered == COVERED_MAX)
			continue;
		Trac__CoveredMonth *to = &s->month[s->total.n_covered];
		s->covered[s->total.n_covered++] = to;
		trac__covered_month__init(to);
		to->has_month = to->has_hand_overs = to->has_changes = true;
		to->month = s->total.month = month;
		to->department = (char *)at->department;
		to->hand_overs = (uint32_t)count;
		to->changes = (uint32_t)at->changes;
	}
}

static int add_total(struct sending *s, struct txn *t, struct series series, struct fault *f)
{
	struct buffer body = { .max = SEGMENT_BODY_MAX }, sealed = { .max = SEGMENT_BYTES_MAX };
	Trac__Event e = TRAC__EVENT__INIT;
	uint8_t id[EVENT_ID_SIZE];
	struct position last;
	write_u32(&body, 0);
	stated_write(&s->sums, &s->total, &body);
	put_u32(body.data, (uint32_t)(body.used - 4));
	while (body.used % PAD && !body.failed)
		write_u8(&body, 0);
	int rc = segment_seal(s->indicators->replication, SEGMENT_HUBS,
			      (struct span){ body.data, body.used }, &sealed, f);
	make_id(s->indicators, series, count_series(s->indicators, t, series, &last), id);
	s->total.has_total = e.has_id = true;
	s->total.total = (ProtobufCBinaryData){ sealed.used, sealed.data };
	e.id = (ProtobufCBinaryData){ EVENT_ID_SIZE, id };
	e.hand_overs = &s->total;
	if (rc == 0)
		rc = add_entry(s, &e, f);
	buffer_clear(&body);
	buffer_clear(&sealed);
	return rc;
}

static int pack_entries(struct sending *s, struct series series, unsigned months, struct fault *f)
{
	struct txn *t = txn_begin(s->indicators->store, false, f);
	if (!t)
		return -1;
	s->total.has_placed = true;
	s->total.placed = sent_assumes_department(s->indicators, t, series.month);
	int rc = series.is_rest ? withdraw_series(s, t, series, f) : 0;
	for (unsigned i = 0; rc == 0 && i < 12; i++) {
		const unsigned month = MONTH_NUMBER(s->year->year, 1) + i;
		if (!(months >> i & 1))
			continue;
		add_month(s, month);
		rc = withdraw_series(s, t, (struct series){ month, false }, f);
	}
	if (s->total.whole_year)
		stated_add_breakdown(&s->sums, &s->year->breakdown, TOTAL_HAND_OVERS_MIN);
	if (rc == 0)
		rc = add_total(s, t, series, f);
	txn_abort(t);
	return rc;
}

static int record_entries(const struct sending *s, struct fault *f)
{
	struct span *entry = calloc(s->count, sizeof *entry);
	struct reader r;
	reader_init(&r, s->entries.data, s->entries.used);
	for (unsigned i = 0; i < s->count; i++)
		entry[i] = read_span(&r, ENTRY_SIZE_MAX);
	const int rc = record_own_entries(s->indicators->record, entry, s->count, f);
	free(entry);
	return rc;
}

/* Records one total of these months, in one commit with its corrections. */
static int send_total(struct indicators *self, const struct year_totals *y, struct series series,
		      unsigned months, bool has_breakdown, struct fault *f)
{
	struct sending s = { self, y, TRAC__HAND_OVERS__INIT, .entries.max = SIZE_MAX };
	struct hash readers = y->readers;
	s.total.has_month = s.total.has_readers = true;
	s.total.month = series.month;
	s.total.readers = (ProtobufCBinaryData){ HASH_SIZE, readers.b };
	s.total.covered = s.covered;
	s.total.has_whole_year = s.total.whole_year = has_breakdown;
	s.total.has_had_breakdown = s.total.had_breakdown =
		series.is_rest && y->plan.breakdown != BREAKDOWN_UNSENT;
	const int rc = pack_entries(&s, series, months, f) < 0 ? -1 : record_entries(&s, f);
	stated_clear(&s.sums);
	buffer_clear(&s.entries);
	return rc;
}

int sent_write(struct indicators *self, const struct year_totals *y, const struct totals_plan *plan,
	       struct fault *f)
{
	for (unsigned i = 0; i < 12; i++) {
		const struct series month = { MONTH_NUMBER(y->year, 1) + i, false };
		if (plan->alone >> i & 1 && send_total(self, y, month, 1u << i, false, f) < 0)
			return -1;
	}
	if (!plan->sends_rest)
		return 0;
	return send_total(self, y, rest_of(y->year), plan->rest, plan->has_breakdown, f);
}
