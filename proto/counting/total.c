/* Sums the households of hand-overs to a total, and writes it. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/counting/internal.h"
#include "proto/tree/tree.h"
#include "proto/wire/unpack.h"

#define ROW_KEY_SIZE offsetof(struct total_row, column)

static const enum measure column_measure[SUM_COUNT] = {
	[SUM_FNE] = MEASURE_FNE,
	[SUM_SOLIDARITY] = MEASURE_SOLIDARITY,
	[SUM_PRICED] = MEASURE_PRICED,
	[SUM_PRICE] = MEASURE_PRICE,
	[SUM_PRIORITY] = MEASURE_PRIORITY,
	[SUM_PRIORITY_KNOWN] = MEASURE_PRIORITY_KNOWN,
	[SUM_NEEDS_MET] = MEASURE_NEEDS_MET,
	[SUM_COMMITTED] = MEASURE_COMMITTED,
	[SUM_GOAL_KNOWN] = MEASURE_GOAL_KNOWN,
	[SUM_OLD_FIRST] = MEASURE_DISTRIBUTED,
	[SUM_OLD_ERASED] = MEASURE_FNE_ERASED,
	[SUM_OLD_TESTED] = MEASURE_FNE_TESTED,
	[SUM_OLD_CONFIRMED] = MEASURE_FNE_CONFIRMED,
	[SUM_OLD_OTHER_TYPE] = MEASURE_OUT_TYPE,
	[SUM_OLD_NOT_MADE] = MEASURE_OUT_MADE,
	[SUM_OLD_OVER_CAP] = MEASURE_OVER_CAP,
};

enum total_column column_of(enum measure m)
{
	enum total_column column = 0;
	while (column < SUM_COUNT && column_measure[column] != m)
		column++;
	return column;
}

void prescriber_code(const char *party, char out[PARTY_MAX + 1])
{
	struct hash h;
	memset(out, 0, PARTY_MAX + 1);
	if (*party == '~') {
		memcpy(out, party, strnlen(party, PARTY_MAX));
		return;
	}
	hash_bytes(party, strlen(party), &h);
	out[0] = '~';
	hex_write(out + 1, h.b, 8);
}

/* --- rows --- */

void total_clear(struct total *t)
{
	free(t->row);
	*t = (struct total){};
}

static struct total_row *find_row(struct total *t, const struct total_row *key)
{
	for (unsigned i = 0; i < t->count; i++) {
		if (!memcmp(&t->row[i], key, ROW_KEY_SIZE))
			return &t->row[i];
	}
	ARRAY_MORE(t->row, t->count, t->room);
	struct total_row *added = memset(&t->row[t->count++], 0, sizeof *added);
	return memcpy(added, key, ROW_KEY_SIZE);
}

static void add(struct total *t, const struct total_row *place, bool has_destination,
		enum total_column column, uint64_t number)
{
	struct total_row key = {};
	memcpy(key.department, place->department, sizeof key.department);
	if (has_destination)
		memcpy(key.destination, place->destination, sizeof key.destination);
	if (number)
		find_row(t, &key)->column[column] += (int64_t)number;
}

static void add_prescriber(struct total *t, const struct total_row *place)
{
	struct total_row key = {};
	if (!*place->prescriber)
		return;
	memcpy(key.department, place->department, sizeof key.department);
	prescriber_code(place->prescriber, key.prescriber);
	find_row(t, &key);
}

/*
 * Another sum by destination would show where a device went that the log sets apart, such as the
 * only loan. Whether a device without a type is incomplete shows its household's situation.
 */
static void add_sums(struct total *t, const struct private_use *use)
{
	for (enum total_column column = SUM_FNE; column < SUMS_SENT; column++) {
		if (column_measure[column])
			add(t, &use->place, t->is_detailed || column == SUM_FNE, column,
			    use->measure[column_measure[column]]);
	}
	if (t->is_detailed || use->device_type)
		add(t, &use->place, false, SUM_COMPLETE, -use->measure[MEASURE_OUT_PUBLIC]);
	add_prescriber(t, &use->place);
}

/* --- hand-overs --- */

static void add_measures(struct private_use *use, const struct contribution *c, int sign)
{
	uint64_t measure[MEASURE_COUNT] = {};
	measure_cell(c, -1, measure);
	for (unsigned i = 0; i < MEASURE_COUNT; i++)
		use->measure[i] += (uint64_t)sign * measure[i];
	use->device_type = c->device_type;
	memcpy(use->place.department, c->department, sizeof c->department);
	if (sign < 0)
		return;
	memcpy(use->place.destination, c->destination, sizeof c->destination);
	if (measure[MEASURE_DISTRIBUTED])
		memcpy(use->place.prescriber, c->party, sizeof c->party);
}

void private_use_add(struct private_use *use, const struct contribution *c, int sign)
{
	struct contribution removed = *c;
	removed.number *= (uint64_t)-sign;
	if (c->counter == COUNT_HIDDEN)
		traits_add(&removed, use->trait);
	else if (c->counter == COUNT_DISTRIBUTED || c->counter == COUNT_FURTHER)
		add_measures(use, c, sign);
}

bool total_add_use(struct total *t, const struct private_use *use)
{
	const bool is_countable = use->trait[TRAIT_COUNTABLE] && use->device_type;
	if (!use->trait[TRAIT_HIDDEN])
		return false;
	add(t, &use->place, t->is_detailed || is_countable, SUM_HAND_OVERS, 1);
	add_sums(t, use);
	return true;
}

/* The cells have the number of hand-overs, and how many of I03t each destination has gained. */
void total_add_retained(struct total *t, const struct contribution *cell, int sign)
{
	struct private_use use = { .device_type = cell->device_type };
	const uint64_t number = cell->number * (uint64_t)sign;
	memcpy(use.place.department, cell->department, sizeof cell->department);
	memcpy(use.place.destination, cell->destination, sizeof cell->destination);
	if (cell->counter == COUNT_COVERAGE) {
		add(t, &use.place, false, SUM_HAND_OVERS, number);
		return;
	}
	measure_cell(&(struct contribution){ COUNT_STATED, .detail = cell->detail,
					     .number = number },
		     -1, use.measure);
	const uint64_t placed = use.measure[MEASURE_DISTRIBUTED];
	if ((int64_t)placed > 0)
		memcpy(use.place.prescriber, cell->party, sizeof cell->party);
	if (t->is_detailed || is_fne_type(cell->device_type)) {
		add(t, &use.place, true, SUM_HAND_OVERS, placed);
		add(t, &use.place, false, SUM_HAND_OVERS, -placed);
	}
	add_sums(t, &use);
}

void total_merge(struct total *t, const struct total *other)
{
	for (unsigned i = 0; i < other->count; i++) {
		struct total_row *to = find_row(t, &other->row[i]);
		for (unsigned k = 0; k < SUMS_SENT; k++)
			to->column[k] += other->row[i].column[k];
	}
}

uint64_t total_hand_overs(const struct total *t, const char *department)
{
	int64_t count = 0;
	for (unsigned i = 0; i < t->count; i++) {
		if (!department || !strcmp(t->row[i].department, department))
			count += t->row[i].column[SUM_HAND_OVERS];
	}
	return count > 0 ? (uint64_t)count : 0;
}

/* --- writing --- */

static int compare_rows(const void *a, const void *b)
{
	return memcmp(a, b, ROW_KEY_SIZE);
}

static void fill_row(struct total_row *r, Trac__HandOverRow *to)
{
	trac__hand_over_row__init(to);
	to->department = *r->department ? r->department : nullptr;
	to->destination = *r->destination ? r->destination : nullptr;
	to->prescriber = *r->prescriber ? r->prescriber : nullptr;
	to->n_number = *r->prescriber ? 0 : SUMS_SENT;
	to->number = r->column;
}

void total_write(struct total *t, const Trac__HandOvers *to, struct buffer *out)
{
	Trac__HandOverRow *row = calloc(t->count + 1, sizeof *row);
	Trac__Event e = TRAC__EVENT__INIT;
	Trac__HandOvers all = *to;
	/* The order of the hand-overs would tell which of them went where. */
	if (t->count > 1)
		qsort(t->row, t->count, sizeof *t->row, compare_rows);
	all.has_is_detailed = all.is_detailed = t->is_detailed;
	all.sum = (Trac__HandOverRow **)calloc(t->count + 1, sizeof(void *));
	for (all.n_sum = 0; all.n_sum < t->count; all.n_sum++) {
		all.sum[all.n_sum] = &row[all.n_sum];
		fill_row(&t->row[all.n_sum], &row[all.n_sum]);
	}
	e.hand_overs = &all;
	pack(&e, out);
	free(row);
	free((void *)all.sum);
}
