/* Counts a total of households: its sums, and the hand-overs that it covers. */
#include <string.h>

#include "proto/base/hashtable.h"
#include "proto/calendar/commune.h"
#include "proto/counting/internal.h"

#define NUMBER_MAX ((int64_t)AMOUNT_COUNTED_MAX)
/* The column of a report up to 2.0.0 that subtracts its hand-overs. */
#define OLD_COLUMN_KEPT 30

/* The part of a total that is about one département of its workshop. */
struct reading {
	const struct counting *counting;
	const Trac__HandOvers *total;
	Trac__HandOverRow *const *row;
	size_t row_count;
	bool is_old;
	struct contribution cell; /* with the dimensions that all cells share */
	char id[AGREEMENT_KEY_MAX + 1];
	uint64_t size; /* the hand-overs that it covers */
	bool is_pooled;
	int64_t unplaced; /* hand-overs that are in no row of their destination */
	int64_t stayed;   /* hand-overs in the row of the workshop's département */
};

static void read_place(const char *text, char out[4])
{
	memset(out, 0, 4);
	if (text && is_department(text))
		memcpy(out, text, strnlen(text, 3));
}

static bool is_here(const struct reading *r, const char *department)
{
	char place[4];
	read_place(department, place);
	return !strcmp(place, r->cell.department);
}

static int64_t read_number(const Trac__HandOverRow *row, unsigned column)
{
	const int64_t n = column < row->n_number ? row->number[column] : 0;
	return n >= -NUMBER_MAX && n <= NUMBER_MAX ? n : 0;
}

static void tell(const struct reading *r, struct contribution c, unsigned detail, uint64_t number,
		 uint64_t amount)
{
	c.detail = (uint16_t)detail;
	c.number = number;
	c.amount = amount;
	counting_tell(r->counting, &c);
}

/* --- rows --- */

/* The yearly breakdowns of old totals repeat their hand-overs, in rows without a département. */
static bool has_sums(const struct reading *r, const Trac__HandOverRow *row)
{
	return is_here(r, row->department) && (row->department || !r->total->whole_year);
}

/* An old row takes its hand-overs out of the row without a destination. */
static void read_old_columns(const Trac__HandOverRow *row, int64_t column[SUM_COUNT + 1])
{
	for (unsigned i = 0; i < STATED_COUNT; i++) {
		column[column_of(stated_measure[i])] = read_number(row, i);
		if (stated_measure[i] == MEASURE_OUT_PUBLIC)
			column[SUM_COMPLETE] = -read_number(row, i);
	}
	if (!row->destination)
		column[SUM_OLD_FIRST] = 0;
	column[SUM_HAND_OVERS] = column[SUM_OLD_FIRST];
}

static void read_columns(const struct reading *r, const Trac__HandOverRow *row,
			 int64_t column[SUM_COUNT + 1])
{
	memset(column, 0, (SUM_COUNT + 1) * sizeof *column);
	if (r->is_old)
		read_old_columns(row, column);
	for (unsigned i = 0; !r->is_old && i < SUMS_SENT; i++)
		column[i] = read_number(row, i);
}

static bool lists_all_sums(const struct reading *r)
{
	return r->is_old || r->total->is_detailed;
}

static bool is_local(const struct reading *r, const Trac__HandOverRow *row)
{
	return row->destination && is_here(r, row->destination);
}

static void count_places(struct reading *r)
{
	int64_t column[SUM_COUNT + 1];
	r->unplaced = (int64_t)r->size;
	for (size_t i = 0; i < r->row_count; i++) {
		const Trac__HandOverRow *row = r->row[i];
		if (!has_sums(r, row) || (!row->destination && !r->total->is_detailed))
			continue;
		read_columns(r, row, column);
		r->unplaced -= column[SUM_HAND_OVERS];
		r->stayed += is_local(r, row) ? column[SUM_HAND_OVERS] : 0;
	}
	r->unplaced = r->unplaced > 0 ? r->unplaced : 0;
}

static void bound_local_gifts(const struct reading *r, const Trac__HandOverRow *row,
			      int64_t column[SUM_COUNT])
{
	const int64_t known = column[SUM_GOAL_KNOWN], most = r->stayed + r->unplaced;
	const int64_t least = known - ((int64_t)r->size - r->stayed);
	if (lists_all_sums(r)) {
		column[SUM_HERE_LEAST] = column[SUM_HERE_MOST] = is_local(r, row) ? known : 0;
		return;
	}
	column[SUM_HERE_LEAST] = least > 0 ? least : 0;
	column[SUM_HERE_MOST] = known < most ? known : most;
}

static struct contribution make_sum(const struct reading *r)
{
	struct contribution c = r->cell;
	c.counter = r->is_pooled ? COUNT_POOLED : COUNT_TOTAL;
	if (r->is_pooled)
		memcpy(c.agreement, r->id, sizeof c.agreement);
	return c;
}

static void count_row(const struct reading *r, const Trac__HandOverRow *row)
{
	int64_t column[SUM_COUNT + 1];
	struct contribution c = make_sum(r), prescriber = r->cell;
	read_columns(r, row, column);
	bound_local_gifts(r, row, column);
	read_place(row->destination, c.destination);
	for (unsigned i = 0; i < SUM_COUNT; i++)
		tell(r, c, i, (uint64_t)column[i], 0);
	counting_party(prescriber.party, nullptr, row->prescriber);
	if (row->prescriber)
		tell(r, prescriber, STATED_COUNT, 1, 0);
}

/* --- coverage --- */

/* A destination loses no more withdrawn hand-overs than it has. */
static void count_destinations(const struct reading *r, struct contribution c, uint64_t withdrawn)
{
	int64_t column[SUM_COUNT + 1];
	memcpy(c.agreement, r->id, sizeof c.agreement);
	for (size_t i = 0; i < r->row_count; i++) {
		read_columns(r, r->row[i], column);
		read_place(r->row[i]->destination, c.destination);
		const int64_t placed = column[SUM_HAND_OVERS], fne = column[SUM_FNE];
		const int64_t most = placed > fne ? placed : fne;
		if (has_sums(r, r->row[i]) && *c.destination && most > 0)
			tell(r, c, COVERAGE_DESTINATION, (uint64_t)most, withdrawn);
	}
}

static void count_coverage(const struct reading *r, const Trac__CoveredMonth *m)
{
	const uint64_t unplaced = (uint64_t)r->unplaced;
	struct contribution c = r->cell;
	c.counter = COUNT_COVERAGE;
	c.month = (uint16_t)m->month;
	if (r->total->member) {
		tell(r, c, COVERAGE_DECLARED, m->hand_overs, 0);
		return;
	}
	tell(r, c, r->total->n_covered ? COVERAGE_TOTAL : COVERAGE_UNCHECKED, m->hand_overs,
	     m->changes);
	tell(r, c, COVERAGE_COMPARED, r->is_old ? 0 : m->hand_overs, 0);
	tell(r, c, COVERAGE_COUNTED, m->countable, m->ranks);
	tell(r, c, COVERAGE_UNPLACED, lists_all_sums(r) ? 0 : m->hand_overs,
	     unplaced < m->hand_overs ? unplaced : m->hand_overs);
	count_destinations(r, c, m->withdrawn);
}

static bool is_covered(const struct reading *r, const Trac__CoveredMonth *m)
{
	return m->month <= r->total->month && is_here(r, m->department);
}

static void count_months(struct reading *r, Trac__CoveredMonth *const *month, size_t count)
{
	r->is_pooled = r->total->member;
	for (size_t i = 0; i < count; i++) {
		r->size += is_covered(r, month[i]) ? month[i]->hand_overs : 0;
		r->is_pooled |= is_covered(r, month[i]) && month[i]->month != r->total->month;
	}
	count_places(r);
	struct contribution sum = make_sum(r);
	if (r->is_old)
		tell(r, sum, SUM_HAND_OVERS, (uint64_t)r->unplaced, 0);
	if (r->is_pooled)
		tell(r, sum, r->total->member ? POOLED_DECLARED : POOLED_SIZE, r->size, 0);
	for (size_t i = 0; i < count; i++) {
		if (!is_covered(r, month[i]))
			continue;
		count_coverage(r, month[i]);
		sum.month = (uint16_t)month[i]->month;
		if (r->is_pooled)
			tell(r, sum, POOLED_MONTH + r->total->month, month[i]->hand_overs, 0);
	}
}

/* The first reports state no number of hand-overs. They take each one that they attribute out of
 * the row without destination and public. */
static uint32_t count_reported(const struct reading *r)
{
	int64_t count = 0;
	for (size_t i = 0; i < r->row_count; i++) {
		const Trac__HandOverRow *row = r->row[i];
		if (has_sums(r, row) && row->n_number > OLD_COLUMN_KEPT)
			count -= read_number(row, OLD_COLUMN_KEPT);
		else if (has_sums(r, row) && !row->destination && !row->public_)
			count -= read_number(row, 0);
	}
	return count > 0 && count <= UINT32_MAX ? (uint32_t)count : 0;
}

/* --- the total --- */

static void count_department(struct reading r, const char *department)
{
	Trac__CoveredMonth only = TRAC__COVERED_MONTH__INIT, *month = &only;
	read_place(department, r.cell.department);
	only.month = r.total->month;
	only.department = (char *)department;
	only.hand_overs = count_reported(&r);
	if (r.total->n_covered)
		count_months(&r, r.total->covered, r.total->n_covered);
	else
		count_months(&r, &month, 1);
	for (size_t i = 0; i < r.row_count; i++) {
		if (has_sums(&r, r.row[i]))
			count_row(&r, r.row[i]);
	}
}

/* Returns true if no earlier row has the département of this one. */
static bool begins_department(struct reading r, size_t row)
{
	read_place(r.row[row]->department, r.cell.department);
	while (row-- > 0) {
		if (is_here(&r, r.row[row]->department))
			return false;
	}
	return true;
}

static bool is_acceptable(const struct reading *r, const struct life_input *input)
{
	const Trac__HandOvers *total = r->total;
	if (total->member && (!input->is_by_authority || strlen(total->member) > MEMBER_NAME_MAX))
		return false;
	return total->month <= r->cell.month && total->n_covered <= COVERED_MAX
	       && (total->n_covered || (r->is_old && !total->whole_year));
}

void count_total(const struct counting *w, const struct life_input *input)
{
	const Trac__HandOvers *total = input->event->hand_overs;
	struct reading r = { .counting = w, .total = total, .is_old = !total->n_sum };
	uint8_t id[8];
	r.row = r.is_old ? total->row : total->sum;
	r.row_count = r.is_old ? total->n_row : total->n_sum;
	r.cell = counting_make(w, COUNT_STATED, input);
	if (!is_acceptable(&r, input))
		return;
	r.cell.month = (uint16_t)total->month;
	if (total->member)
		strncpy(r.cell.structure, total->member, MEMBER_NAME_MAX);
	put_u64(id, hash_data(input->event->id.data, input->event->id.len));
	hex_write(r.id, id, AGREEMENT_KEY_MAX / 2);
	for (size_t i = 0; i < r.row_count; i++) {
		if (begins_department(r, i))
			count_department(r, r.row[i]->department);
	}
}
