/* Joins each total with the hand-overs that it covers, and adds their ranges to the groups. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/base/keyed_hash.h"
#include "proto/indicators/internal.h"

/* It is compared as bytes. */
struct [[gnu::packed]] key {
	uint16_t month;
	char department[4], structure[MEMBER_NAME_MAX + 1];
	char total[AGREEMENT_KEY_MAX + 1]; /* "" for a month, with its totals of that month alone */
};

/* The hand-overs of one month that are in one group. */
struct selection {
	uint8_t device_type, donor_type;
	char origin[4];
	uint64_t trait[TRAIT_COUNT];
};

struct row {
	char destination[4];
	int64_t column[SUM_COUNT];
};

struct cover {
	unsigned item; /* a month */
	uint64_t covered;
};

/* A month of a workshop, or a total of several months. */
struct item {
	struct key key;
	uint64_t all[TRAIT_COUNT];
	int64_t size;
	bool is_declared;
	unsigned selection_count, selection_room, row_count, row_room, cover_count, cover_room;
	struct selection *selection;
	struct row *row;
	struct cover *cover;
};

/* What one group has of the total that is being added. */
struct portion {
	unsigned group;
	struct contribution like;
	struct share share;
};

struct ranges {
	const struct indicator_query *query;
	struct figure_sum *sum;
	struct figures_query logged; /* selects by all that the log shows */
	bool has_destinations;       /* The question selects or groups by destination. */
	unsigned last_month;
	unsigned count, room, portion_count, portion_room;
	struct item *item;
	struct hashtable by_key;
	struct portion *portion;
	uint64_t declared;
};

static bool groups_by(const struct ranges *r, Trac__GroupBy by)
{
	for (unsigned i = 0; i < r->query->by_count; i++) {
		if (r->query->by[i] == by)
			return true;
	}
	return false;
}

struct ranges *ranges_create(const struct indicator_query *q, struct figure_sum *sum)
{
	struct ranges *r = malloc(sizeof *r);
	*r = (struct ranges){ q, sum, q->cells, .last_month = q->cells.to_month };
	r->has_destinations = *q->cells.destination || groups_by(r, TRAC__GROUP_BY__BY_DESTINATION);
	*r->logged.destination = '\0';
	return r;
}

void ranges_destroy(struct ranges *r)
{
	if (!r)
		return;
	for (unsigned i = 0; i < r->count; i++) {
		free(r->item[i].selection);
		free(r->item[i].row);
		free(r->item[i].cover);
	}
	free(r->item);
	free(r->portion);
	hashtable_clear(&r->by_key);
	free(r);
}

unsigned ranges_last_month(const struct ranges *r)
{
	return r->last_month;
}

/* --- adding to groups --- */

static void add_range(struct ranges *r, const struct contribution *like, const struct range *range)
{
	struct figure_group *g = figure_group_of(r->sum, like);
	struct term term[RANGED_MEASURES];
	unsigned count = 0;
	for (unsigned i = 0; g && i < RANGED_MEASURES; i++) {
		g->added[i].lower += (uint64_t)range[i].lower;
		g->added[i].width += (uint64_t)(range[i].upper - range[i].lower);
		if (range[i].lower)
			term[count++] = (struct term){ range_rule[i].measure, range[i].lower };
	}
	figure_sum_add_terms(r->sum, like, term, count);
}

/* The log counts a private hand-over in the group without a destination. It leaves that group only
 * as far as its destination is certain. */
static void add_part(struct ranges *r, const struct portion *p, const struct total_part *part,
		     const char destination[4])
{
	struct range range[RANGED_MEASURES] = {}, moved[RANGED_MEASURES] = {};
	struct contribution like = p->like;
	for (unsigned i = 0; i < RANGED_MEASURES; i++) {
		const enum range_kind kind = range_rule[i].kind;
		if (kind != (*destination ? RANGE_INCOMPLETE : RANGE_LOGGED))
			range[i] = share_bound(&p->share, part, i);
		if (kind == RANGE_LOGGED)
			moved[i] = (struct range){ -range[i].lower, -range[i].lower };
	}
	if (*destination && !*r->query->cells.destination)
		add_range(r, &like, moved);
	memcpy(like.destination, destination, sizeof like.destination);
	add_range(r, &like, range);
	struct figure_group *g = figure_group_of(r->sum, &like);
	if (g && !share_is_whole(&p->share, part))
		g->in_part += (uint64_t)part->size;
}

static void add_total(struct ranges *r, const struct item *total)
{
	const char *wanted = r->query->cells.destination;
	struct row all = {};
	for (unsigned i = 0; i < total->row_count; i++) {
		for (unsigned k = 0; k < SUM_COUNT; k++)
			all.column[k] += total->row[i].column[k];
	}
	struct total_part part = { total->size, all.column[SUM_COMPLETE], all.column,
				   total->is_declared };
	const struct row *first = r->has_destinations ? total->row : &all;
	const struct row *end = first + (r->has_destinations ? total->row_count : 1);
	for (const struct row *row = first; row < end; row++) {
		if (*wanted && strcmp(wanted, row->destination) != 0)
			continue;
		part.column = row->column;
		for (unsigned i = 0; i < r->portion_count; i++)
			add_part(r, &r->portion[i], &part, row->destination);
		if (total->is_declared && r->portion_count)
			r->declared += (uint64_t)row->column[SUM_FNE];
	}
	r->portion_count = 0;
}

static void add_to_portion(struct ranges *r, const struct item *month, const struct selection *s,
			   uint64_t covered)
{
	struct contribution like = { .month = month->key.month,
				     .device_type = s->device_type,
				     .donor_type = s->donor_type };
	memcpy(like.department, month->key.department, sizeof like.department);
	memcpy(like.structure, month->key.structure, sizeof like.structure);
	memcpy(like.origin, s->origin, sizeof like.origin);
	memcpy(like.destination, r->query->cells.destination, sizeof like.destination);
	if (!figure_group_of(r->sum, &like) || !covered)
		return;
	unsigned i = 0;
	while (i < r->portion_count && r->portion[i].group != r->sum->group_last)
		i++;
	if (i == r->portion_count) {
		ARRAY_MORE(r->portion, r->portion_count, r->portion_room);
		r->portion[r->portion_count++] = (struct portion){ r->sum->group_last,
								   .like = like };
	}
	share_add(&r->portion[i].share, month->key.month, covered, month->all, s->trait);
}

static void add_to_portions(struct ranges *r, const struct item *month, uint64_t covered)
{
	for (unsigned i = 0; i < month->selection_count; i++)
		add_to_portion(r, month, &month->selection[i], covered);
}

static void add_own_totals(struct ranges *r, struct item *month)
{
	for (unsigned i = 0; i < month->row_count; i++)
		month->size += month->row[i].column[SUM_HAND_OVERS];
	add_to_portions(r, month, month->size > 0 ? (uint64_t)month->size : 0);
	add_total(r, month);
}

uint64_t ranges_finish(struct ranges *r)
{
	for (unsigned i = 0; i < r->count; i++) {
		struct item *at = &r->item[i];
		for (unsigned k = 0; k < at->cover_count; k++)
			add_to_portions(r, &r->item[at->cover[k].item], at->cover[k].covered);
		if (*at->key.total)
			add_total(r, at);
		else
			add_own_totals(r, at);
	}
	return r->declared;
}

/* --- collecting --- */

static struct key key_of(const struct contribution *c, unsigned month, const char *total)
{
	struct key key = { .month = (uint16_t)month };
	memcpy(key.department, c->department, strnlen(c->department, 3));
	memcpy(key.structure, c->structure, strnlen(c->structure, MEMBER_NAME_MAX));
	memcpy(key.total, total, strnlen(total, AGREEMENT_KEY_MAX));
	return key;
}

static struct item *find(const struct ranges *r, const struct key *key)
{
	uint32_t i = r->count ? hashtable_find(&r->by_key, keyed_hash(key, sizeof *key))
			      : HASHTABLE_END;
	while (i != HASHTABLE_END && memcmp(&r->item[i].key, key, sizeof *key) != 0)
		i = hashtable_next(&r->by_key, i);
	return i == HASHTABLE_END ? nullptr : &r->item[i];
}

static struct item *find_or_add(struct ranges *r, struct key key)
{
	struct item *found = find(r, &key);
	if (found)
		return found;
	ARRAY_MORE(r->item, r->count, r->room);
	hashtable_add(&r->by_key, keyed_hash(&key, sizeof key));
	r->item[r->count] = (struct item){ .key = key };
	return &r->item[r->count++];
}

static struct selection *find_selection(struct item *month, const struct selection *like)
{
	for (unsigned i = 0; i < month->selection_count; i++) {
		struct selection *s = &month->selection[i];
		if (s->device_type == like->device_type && s->donor_type == like->donor_type
		    && !strcmp(s->origin, like->origin))
			return s;
	}
	ARRAY_MORE(month->selection, month->selection_count, month->selection_room);
	month->selection[month->selection_count] = *like;
	return &month->selection[month->selection_count++];
}

static void add_traits(uint64_t to[TRAIT_COUNT], const uint64_t trait[TRAIT_COUNT])
{
	for (unsigned i = 0; i < TRAIT_COUNT; i++)
		to[i] += trait[i];
}

static void add_hidden(struct ranges *r, const struct contribution *c)
{
	struct item *month = find_or_add(r, key_of(c, c->month, ""));
	struct selection like = {};
	uint64_t trait[TRAIT_COUNT] = {};
	traits_add(c, trait);
	add_traits(month->all, trait);
	if (!figures_asked(&r->logged, c))
		return;
	like.device_type = groups_by(r, TRAC__GROUP_BY__BY_TYPE) ? c->device_type : 0;
	like.donor_type = groups_by(r, TRAC__GROUP_BY__BY_DONOR_TYPE) ? c->donor_type : 0;
	if (groups_by(r, TRAC__GROUP_BY__BY_ORIGIN))
		memcpy(like.origin, c->origin, sizeof like.origin);
	add_traits(find_selection(month, &like)->trait, trait);
	if (!*r->query->cells.destination)
		figure_sum_add(r->sum, c);
}

static void add_column(struct item *total, const struct contribution *c)
{
	unsigned i = 0;
	while (i < total->row_count && strcmp(total->row[i].destination, c->destination) != 0)
		i++;
	if (i == total->row_count) {
		ARRAY_MORE(total->row, total->row_count, total->row_room);
		total->row[total->row_count++] = (struct row){};
		memcpy(total->row[i].destination, c->destination, sizeof c->destination);
	}
	total->row[i].column[c->detail] += (int64_t)c->number;
}

static void add_cover(struct ranges *r, const struct contribution *c)
{
	const unsigned last = c->detail - POOLED_MONTH, to = r->query->cells.to_month;
	if (to && c->month > to)
		return;
	const unsigned month = (unsigned)(find_or_add(r, key_of(c, c->month, "")) - r->item);
	struct item *total = find_or_add(r, key_of(c, last, c->agreement));
	ARRAY_MORE(total->cover, total->cover_count, total->cover_room);
	total->cover[total->cover_count++] = (struct cover){ month, c->number };
	if (to && last > r->last_month)
		r->last_month = last;
}

static bool may_read_totals(const struct ranges *r, const struct contribution *c)
{
	const char *only = r->query->cells.stated_by;
	return !only || !strcmp(only, c->structure);
}

static void add_total_cell(struct ranges *r, const struct contribution *c)
{
	if (c->detail >= POOLED_MONTH) {
		add_cover(r, c);
		return;
	}
	struct item *total = find_or_add(r, key_of(c, c->month, c->agreement));
	if (c->detail < SUM_COUNT) {
		add_column(total, c);
		return;
	}
	total->size = (int64_t)c->number;
	total->is_declared = c->detail == POOLED_DECLARED;
}

void ranges_add_cell(struct ranges *r, const struct contribution *cell)
{
	if (cell->counter == COUNT_HIDDEN)
		add_hidden(r, cell);
	else if (may_read_totals(r, cell))
		add_total_cell(r, cell);
}

void ranges_add_month(struct ranges *r, const struct contribution *like, const uint64_t *sums)
{
	struct selection all = {};
	struct row row = {};
	if (!sums[TRAIT_HIDDEN] || !may_read_totals(r, like))
		return;
	struct item month = { key_of(like, like->month, ""), .selection_count = 1, .row_count = 1,
			      .selection = &all, .row = &row };
	memcpy(month.all, sums, sizeof month.all);
	memcpy(all.trait, sums, sizeof all.trait);
	memcpy(row.column, sums + TRAIT_COUNT, sizeof row.column);
	add_own_totals(r, &month);
	struct item *pooled = find(r, &month.key);
	if (pooled) {
		memcpy(pooled->all, sums, sizeof pooled->all);
		find_selection(pooled, &all);
	}
}
