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

/* NULL: no memory. */
static struct stated_row *row_of(struct stated *s, const struct stated_row *group)
{
	for (unsigned i = 0; i < s->count; i++) {
		if (!memcmp(&s->row[i], group, offsetof(struct stated_row, number)))
			return &s->row[i];
	}
	if (!ARRAY_MORE(s->row, s->count, s->room)) {
		s->failed = true;
		return NULL;
	}
	s->row[s->count] = *group;
	return &s->row[s->count++];
}

static void row_add(struct stated *s, const struct stated_row *group,
		    const uint64_t measure[MEASURE_COUNT], int sign)
{
	struct stated_row *to = row_of(s, group);
	for (unsigned i = 0; to && i < STATED_COUNT; i++)
		to->number[i] += sign * (int64_t)measure[stated_measure[i]];
}

static void add_sources(struct stated *s, const struct contribution *c,
			const uint64_t measure[MEASURE_COUNT], int sign)
{
	static const struct stated_row nameless;
	struct stated_row type = nameless, donor = nameless, origin = nameless;
	type.device_type = c->device_type;
	donor.donor_type = c->donor_type;
	memcpy(origin.origin, c->origin, sizeof origin.origin);
	const struct stated_row *const group[] = { &type, &donor, &origin };
	if (c->counter == COUNT_COVERAGE)
		row_add(s, &nameless, measure, sign);
	for (unsigned i = 0; i < 3; i++) {
		row_add(s, group[i], measure, sign);
		row_add(s, &nameless, measure, -sign);
	}
}

void stated_add(struct stated *s, const struct contribution *c, int sign)
{
	uint64_t measure[MEASURE_COUNT] = { 0 };
	struct stated_row place = { .public = c->public }, prescriber = { .public = 0 };
	measure_cell(c, c->counter == COUNT_DISTRIBUTED || c->counter == COUNT_FURTHER ?
		     carbon_factor(c->device_type, c->month, NULL) : -1, measure);
	if (s->whole_year) {
		add_sources(s, c, measure, sign);
		return;
	}
	memcpy(place.department, c->department, sizeof place.department);
	memcpy(place.destination, c->destination, sizeof place.destination);
	row_add(s, &place, measure, sign);
	if (sign < 0 || !*c->party || (int64_t)measure[MEASURE_DISTRIBUTED] <= 0)
		return;
	memcpy(prescriber.department, c->department, sizeof prescriber.department);
	prescriber_code(c->party, prescriber.prescriber);
	row_of(s, &prescriber);
}

uint64_t stated_hand_overs(const struct stated *s)
{
	int64_t kept = 0;
	for (unsigned i = 0; i < s->count; i++)
		kept += s->row[i].number[STATED_KEPT];
	return kept < 0 ? (uint64_t)-kept : 0;
}

void stated_convert(const struct contribution *c, int sign, const struct contribution_sink *to)
{
	uint64_t measure[MEASURE_COUNT] = { 0 };
	struct contribution sum = *c;
	sum.amount = 0;
	if (c->counter == COUNT_COVERAGE) {
		sum.detail = COVERAGE_MONTHLY;
		sum.number *= (uint64_t)-sign;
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
	to->has_public_ = r->public != 0;
	to->public_ = (Trac__Public)r->public;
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
	/* the same sums have the same bytes */
	if (s->count > 1)
		qsort(s->row, s->count, sizeof *s->row, row_compare);
	all.n_row = 0;
	all.row = pointer;
	for (unsigned i = 0; row && pointer && i < s->count; i++) {
		if (!row_tells(&s->row[i]))
			continue;
		row_fill(&s->row[i], &row[i]);
		pointer[all.n_row++] = &row[i];
	}
	e.hand_overs = &all;
	s->failed = s->failed || !row || !pointer;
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

/* of_row: a contribution with the month and the places of the row. */
static void count_coverage(const struct counting *w, const struct contribution *of_row,
			   const Trac__HandOvers *all, const Trac__HandOverRow *row)
{
	struct contribution c = counting_make(w, COUNT_COVERAGE, of_row->at);
	c.month = of_row->month;
	memcpy(c.department, of_row->department, sizeof c.department);
	c.detail = all->whole_year ? COVERAGE_YEARLY : COVERAGE_MONTHLY;
	c.number = (uint64_t)row_covers(all, row);
	counting_tell(w, &c);
	if (!*of_row->destination || row->n_number == 0 || row->number[0] < 0 ||
	    row->number[0] > NUMBER_MOST)
		return;
	memcpy(c.destination, of_row->destination, sizeof c.destination);
	c.detail = COVERAGE_DESTINATION;
	c.number = (uint64_t)row->number[0];
	counting_tell(w, &c);
}

void count_stated(const struct counting *w, const struct life_input *input)
{
	const Trac__HandOvers *all = input->event->hand_overs;
	const unsigned now = counting_make(w, COUNT_STATED, input).month;
	int64_t devices = 0;
	for (size_t i = 0; i < all->n_row; i++)
		devices += all->row[i]->n_number > 0 ? all->row[i]->number[0] : 0;
	/* how many devices there are is said by their own events */
	if (devices != 0 || all->month > now)
		return;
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
		count_coverage(w, &c, all, row);
		for (unsigned k = 0; k < STATED_KEPT && k < row->n_number; k++) {
			const int64_t n = row->number[k];
			c.detail = (uint16_t)k;
			c.number = (uint64_t)n;
			if (n >= -NUMBER_MOST && n <= NUMBER_MOST)
				counting_tell(w, &c);
		}
	}
}
