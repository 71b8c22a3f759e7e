/* Sums what hand-overs to households count for, and counts such sums of others. */
#include "proto/counting/counting.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/calendar/commune.h"
#include "proto/counting/internal.h"
#include "proto/tree/tree.h"
#include "proto/wire/unpack.h"

const enum measure stated_measure[STATED_COUNT] = {
	MEASURE_DISTRIBUTED, MEASURE_DATA_LEFT, MEASURE_ERASED, MEASURE_SOLIDARITY, MEASURE_PRICED,
	MEASURE_PRICE, MEASURE_OVER_CAP, MEASURE_ORIGIN_KNOWN, MEASURE_COLLECTED_HERE,
	MEASURE_CARBON, MEASURE_CARBON_KNOWN, MEASURE_PLACE_UNKNOWN, MEASURE_PRIORITY_UNKNOWN,
	MEASURE_OUT_PUBLIC, MEASURE_NEEDS,
	/* from STATED_SEEN on */
	MEASURE_FNE, MEASURE_FNE_ERASED, MEASURE_FNE_TESTED, MEASURE_FNE_CONFIRMED,
	MEASURE_FNE_PROGRAMME, MEASURE_OUT_TYPE, MEASURE_OUT_MADE, MEASURE_GOAL_KNOWN,
	MEASURE_GIVEN_HERE, MEASURE_ALL_KNOWN, MEASURE_ALL_HERE, MEASURE_PRIORITY,
	MEASURE_PRIORITY_KNOWN, MEASURE_NEEDS_MET, MEASURE_COMMITTED,
	[STATED_KEPT] = MEASURE_KEPT,
};

void prescriber_code(const char *party, char out[PARTY_MAX + 1])
{
	struct hash h;
	memset(out, 0, PARTY_MAX + 1);
	if (*party == '~') {
		memcpy(out, party, strlen(party));
		return;
	}
	hash_bytes(party, strlen(party), &h);
	out[0] = '~';
	hex_write(out + 1, h.b, 8);
}

/* --- making --- */

void stated_clear(struct stated *s)
{
	free(s->row);
	*s = (struct stated){ .row = NULL };
}

static struct stated_row *row_of(struct stated *s, const struct stated_row *group)
{
	for (unsigned i = 0; i < s->count; i++) {
		if (!memcmp(&s->row[i], group, offsetof(struct stated_row, number)))
			return &s->row[i];
	}
	(void)ARRAY_MORE(s->row, s->count, s->room);
	struct stated_row *added = memset(&s->row[s->count++], 0, sizeof *added);
	return memcpy(added, group, offsetof(struct stated_row, number));
}

static void row_add(struct stated *s, const struct stated_row *group,
		    const uint64_t measure[MEASURE_COUNT], int sign)
{
	struct stated_row *to = row_of(s, group);
	for (unsigned i = 0; i < STATED_COUNT; i++)
		to->number[i] += sign * (int64_t)measure[stated_measure[i]];
}

/* The column STATED_KEPT of each row tells whether it has enough hand-overs to be sent. */
static void add_sources(struct stated *s, const struct contribution *c,
			uint64_t measure[MEASURE_COUNT], int sign)
{
	static const struct stated_row nameless;
	struct stated_row type = nameless, donor = nameless, origin = nameless;
	type.device_type = c->device_type;
	donor.donor_type = c->donor_type;
	memcpy(origin.origin, c->origin, sizeof origin.origin);
	const struct stated_row *const group[] = { &type, &donor, &origin };
	if (c->counter == COUNT_COVERAGE) {
		row_add(s, &nameless, measure, sign);
		return;
	}
	if (sign * (int64_t)measure[MEASURE_DISTRIBUTED] < 0)
		measure[MEASURE_KEPT] = measure[MEASURE_DISTRIBUTED];
	for (unsigned i = 0; i < sizeof group / sizeof *group; i++) {
		if (memcmp(group[i], &nameless, sizeof nameless) != 0)
			row_add(s, group[i], measure, sign);
	}
}

void stated_add(struct stated *s, const struct contribution *c, int sign)
{
	uint64_t measure[MEASURE_COUNT] = { 0 };
	struct stated_row place, prescriber;
	measure_cell(c, c->counter == COUNT_DISTRIBUTED || c->counter == COUNT_FURTHER ?
		     carbon_factor(c->device_type, c->month, NULL) : -1, measure);
	if (s->whole_year) {
		add_sources(s, c, measure, sign);
		return;
	}
	memset(&place, 0, sizeof place);
	memcpy(place.department, c->department, sizeof place.department);
	memcpy(&prescriber, &place, sizeof place);
	memcpy(place.destination, c->destination, sizeof place.destination);
	row_add(s, &place, measure, sign);
	if (sign < 0 || !*c->party || (int64_t)measure[MEASURE_DISTRIBUTED] <= 0)
		return;
	prescriber_code(c->party, prescriber.prescriber);
	row_of(s, &prescriber);
}

static void merge_row(struct stated *s, const struct stated_row *group,
		      const struct stated_row *from, int sign)
{
	struct stated_row *to = row_of(s, group);
	for (unsigned i = 0; i < STATED_COUNT; i++)
		to->number[i] += sign * from->number[i];
}

void stated_merge(struct stated *s, const struct stated *other)
{
	for (unsigned i = 0; i < other->count; i++)
		merge_row(s, &other->row[i], &other->row[i], 1);
}

static uint64_t row_hand_overs(const struct stated_row *r)
{
	return r->number[STATED_KEPT] < 0 ? (uint64_t)-r->number[STATED_KEPT] : 0;
}

uint64_t stated_hand_overs(const struct stated *s, const char *department)
{
	uint64_t count = 0;
	for (const struct stated_row *r = s->row; r < s->row + s->count; r++)
		count += !department || !strcmp(r->department, department) ? row_hand_overs(r) : 0;
	return count;
}

enum dimension { BY_TYPE, BY_DONOR, BY_ORIGIN, BY_NOTHING };

static enum dimension dimension_of(const struct stated_row *r)
{
	if (r->device_type)
		return BY_TYPE;
	if (r->donor_type)
		return BY_DONOR;
	return *r->origin ? BY_ORIGIN : BY_NOTHING;
}

/* Returns the hand-overs in the rows of a dimension that have fewer than `below`. */
static uint64_t count_small(const struct stated *s, enum dimension by, uint64_t below)
{
	uint64_t count = 0;
	for (const struct stated_row *r = s->row; r < s->row + s->count; r++)
		count += dimension_of(r) == by && row_hand_overs(r) < below ? row_hand_overs(r) : 0;
	return count;
}

void stated_add_breakdown(struct stated *s, const struct stated *breakdown, uint64_t least)
{
	static const struct stated_row nameless;
	const uint64_t all = count_small(breakdown, BY_NOTHING, UINT64_MAX);
	uint64_t most_merged = 0;
	for (enum dimension by = BY_TYPE; by < BY_NOTHING; by++) {
		const uint64_t named = count_small(breakdown, by, UINT64_MAX);
		const uint64_t unnamed = all > named ? all - named : 0;
		uint64_t below = least, merged = count_small(breakdown, by, below);
		while (unnamed + merged > 0 && unnamed + merged < least && merged < named)
			merged = count_small(breakdown, by, ++below);
		for (unsigned i = 0; i < breakdown->count; i++) {
			const struct stated_row *r = &breakdown->row[i];
			if (dimension_of(r) != by || row_hand_overs(r) < below)
				continue;
			merge_row(s, r, r, 1);
			merge_row(s, &nameless, r, -1);
		}
		most_merged = merged > most_merged ? merged : most_merged;
	}
	row_of(s, &nameless)->number[STATED_KEPT] = (int64_t)most_merged - (int64_t)all;
}

void stated_convert(const struct contribution *c, int sign, const struct contribution_sink *to)
{
	uint64_t measure[MEASURE_COUNT] = { 0 };
	struct contribution sum = *c;
	sum.amount = 0;
	if (c->counter == COUNT_COVERAGE) {
		sum.detail = COVERAGE_MONTHLY;
		sum.number *= (uint64_t)-sign;
		if (c->detail < COVERAGE_MONTHLY)
			to->add(to->ctx, &sum);
		return;
	}
	measure_cell(c, carbon_factor(c->device_type, c->month, NULL), measure);
	sum.counter = COUNT_STATED;
	if (c->counter != COUNT_DISTRIBUTED)
		memset(sum.party, 0, sizeof sum.party);
	for (sum.detail = 0; sum.detail < STATED_KEPT; sum.detail++) {
		sum.number = measure[stated_measure[sum.detail]] * (uint64_t)sign;
		if (sum.number)
			to->add(to->ctx, &sum);
	}
}

/* --- writing --- */

static int row_compare(const void *a, const void *b)
{
	return memcmp(a, b, offsetof(struct stated_row, number));
}

static bool row_tells(const struct stated_row *r)
{
	bool tells = *r->prescriber;
	for (unsigned i = 0; i < STATED_COUNT; i++)
		tells = tells || r->number[i];
	return tells;
}

static void row_fill(struct stated_row *r, Trac__HandOverRow *to)
{
	trac__hand_over_row__init(to);
	to->department = *r->department ? r->department : NULL;
	to->destination = *r->destination ? r->destination : NULL;
	to->origin = *r->origin ? r->origin : NULL;
	to->prescriber = *r->prescriber ? r->prescriber : NULL;
	to->has_device_type = r->device_type != 0;
	to->device_type = (Trac__DeviceType)r->device_type;
	to->has_donor_type = r->donor_type != 0;
	to->donor_type = (Trac__DonorType)r->donor_type;
	to->n_number = *r->prescriber ? 0 : STATED_COUNT;
	to->number = r->number;
}

void stated_write(struct stated *s, const Trac__HandOvers *to, struct buffer *out)
{
	Trac__HandOverRow *row = calloc(s->count + 1, sizeof *row);
	Trac__HandOverRow **pointer = calloc(s->count + 1, sizeof *pointer);
	Trac__Event e = TRAC__EVENT__INIT;
	Trac__HandOvers all = *to;
	/* The order of the hand-overs would tell which of them went where. */
	if (s->count > 1)
		qsort(s->row, s->count, sizeof *s->row, row_compare);
	all.n_row = 0;
	all.row = pointer;
	for (unsigned i = 0; i < s->count; i++) {
		if (!row_tells(&s->row[i]))
			continue;
		row_fill(&s->row[i], &row[i]);
		pointer[all.n_row++] = &row[i];
	}
	e.hand_overs = &all;
	pack(&e, out);
	free(row);
	free(pointer);
}

/* --- counting --- */

#define NUMBER_MOST ((int64_t)AMOUNT_COUNTED_MAX)

static void place_read(const char *text, char out[4])
{
	if (text && is_department(text))
		memcpy(out, text, strlen(text));
}

/* The hand-overs that a row covers. Earlier versions do not state that number, but their monthly
 * sums take each hand-over that they attribute out of the row without destination and public. */
static int64_t row_covers(const Trac__HandOvers *all, const Trac__HandOverRow *row)
{
	int64_t n = 0;
	if (row->n_number > STATED_KEPT)
		n = row->number[STATED_KEPT];
	else if (row->n_number > 0 && !all->whole_year && !row->destination && !row->public_)
		n = row->number[0];
	return n < 0 && n >= -NUMBER_MOST ? -n : 0;
}

static bool is_covered(const Trac__HandOvers *all, const Trac__CoveredMonth *m)
{
	return m->month / 12 == all->month / 12 && m->month <= all->month;
}

static void tell_coverage(const struct counting *w, struct contribution c, unsigned detail,
			  uint64_t number)
{
	c.detail = (uint16_t)detail;
	c.number = number;
	counting_tell(w, &c);
}

static struct contribution make_coverage(const struct counting *w, const struct life_input *input,
					 unsigned month, const char *department)
{
	struct contribution c = counting_make(w, COUNT_COVERAGE, input);
	c.month = (uint16_t)month;
	memset(c.department, 0, sizeof c.department);
	place_read(department, c.department);
	return c;
}

static void count_destination(const struct counting *w, struct contribution c,
			      const Trac__HandOverRow *row)
{
	place_read(row->destination, c.destination);
	if (*c.destination && row->n_number && row->number[0] > 0 && row->number[0] <= NUMBER_MOST)
		tell_coverage(w, c, COVERAGE_DESTINATION, (uint64_t)row->number[0]);
}

static void count_covered(const struct counting *w, const struct life_input *input,
			  const Trac__CoveredMonth *m)
{
	const Trac__HandOvers *all = input->event->hand_overs;
	struct contribution c = make_coverage(w, input, m->month, m->department);
	tell_coverage(w, c, COVERAGE_TOTAL + all->month % 12, m->hand_overs);
	for (size_t i = 0; i < all->n_row; i++)
		count_destination(w, c, all->row[i]);
	c.amount = m->changes;
	tell_coverage(w, c, COVERAGE_SEEN, 1);
	if (m->month < all->month)
		tell_coverage(w, make_coverage(w, input, all->month, m->department),
			      COVERAGE_CARRIED, m->hand_overs);
}

/* The unnamed row says what a breakdown covers. A report of 1.6.0 says it in each row. */
static void count_row_coverage(const struct counting *w, const struct life_input *input,
			       const Trac__HandOverRow *row)
{
	const Trac__HandOvers *all = input->event->hand_overs;
	const struct contribution c = make_coverage(w, input, all->month, row->department);
	if (all->whole_year && !row->department && !row->device_type && !row->donor_type
	    && !row->origin)
		tell_coverage(w, c, COVERAGE_YEARLY, (uint64_t)row_covers(all, row));
	if (all->whole_year || all->n_covered)
		return;
	tell_coverage(w, c, COVERAGE_MONTHLY, (uint64_t)row_covers(all, row));
	count_destination(w, c, row);
}

void count_stated(const struct counting *w, const struct life_input *input)
{
	const Trac__HandOvers *all = input->event->hand_overs;
	const unsigned now = counting_make(w, COUNT_STATED, input).month;
	int64_t devices = 0;
	for (size_t i = 0; i < all->n_row; i++)
		devices += all->row[i]->n_number > 0 ? all->row[i]->number[0] : 0;
	/* how many devices there are is said by their own events */
	if (devices != 0 || all->month > now || !all->n_row || all->n_covered > COVERED_MAX)
		return;
	for (size_t i = 0; i < all->n_covered; i++) {
		if (is_covered(all, all->covered[i]))
			count_covered(w, input, all->covered[i]);
	}
	for (size_t i = 0; i < all->n_row; i++) {
		const Trac__HandOverRow *row = all->row[i];
		struct contribution c = counting_make(w, COUNT_STATED, input);
		c.month = (uint16_t)all->month;
		memset(c.department, 0, sizeof c.department);
		place_read(row->department, c.department);
		place_read(row->destination, c.destination);
		place_read(row->origin, c.origin);
		c.public = counting_word(&trac__public__descriptor, (int)row->public_);
		c.device_type = counting_word(&trac__device_type__descriptor,
					      (int)row->device_type);
		c.donor_type = counting_word(&trac__donor_type__descriptor, (int)row->donor_type);
		counting_party(c.party, NULL, row->prescriber);
		c.detail = STATED_COUNT;       /* of no measure */
		if (row->prescriber)
			counting_tell(w, &c);
		count_row_coverage(w, input, row);
		for (unsigned k = 0; k < STATED_KEPT && k < row->n_number; k++) {
			const int64_t n = row->number[k];
			c.detail = (uint16_t)k;
			c.number = (uint64_t)n;
			if (n >= -NUMBER_MOST && n <= NUMBER_MOST)
				counting_tell(w, &c);
		}
	}
}
