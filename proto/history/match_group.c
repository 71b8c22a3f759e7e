/* Joins the mentions that have the same number, or of which one cites the other. */
#include "proto/history/match_group.h"

bool mention_states(const struct mention *m, enum fact_kind kind)
{
	return m->fact && m->fact->kind == kind;
}

bool mention_is_fitting(const struct mention *m)
{
	return m->fact && fact_is_fitting(m->fact);
}

bool mention_is_wipe(const struct mention *m)
{
	return mention_states(m, FACT_ERASED) || mention_states(m, FACT_DESTROYED);
}

bool mention_is_other_disk(const struct mention *m)
{
	return mention_states(m, FACT_TAKEN) && medium_is_other_disk(m->fact->medium)
	       && !medium_cites_entry(m->fact->medium);
}

bool disk_group_has_number(const struct disk_group *g)
{
	return g->traits.number != NO_NUMBER;
}

bool disk_numbers_differ(const struct disk_group *a, const struct disk_group *b)
{
	return disk_group_has_number(a) && disk_group_has_number(b)
	       && a->traits.number != b->traits.number;
}

uint32_t disk_group_of(const struct disk_group *all, uint32_t mention)
{
	while (mention != NO_MENTION && all[mention].same_as != mention)
		mention = all[mention].same_as;
	return mention;
}

static bool is_later(const struct life_input *a, const struct life_input *b)
{
	return a && (!b || order_compare(a, b) > 0);
}

uint32_t disk_groups_join(struct disk_group *all, uint32_t a, uint32_t b)
{
	const uint32_t first = a < b ? a : b;
	struct disk_group *g = &all[first], *later = &all[a < b ? b : a];
	if (disk_group_has_number(later))
		g->traits.number = later->traits.number;
	if (!g->traits.destruction)
		g->traits.destruction = later->traits.destruction;
	if (later->first_removal < g->first_removal)
		g->first_removal = later->first_removal;
	if (is_later(later->traits.last_use, g->traits.last_use))
		g->traits.last_use = later->traits.last_use;
	if (!g->traits.first_record)
		g->traits.first_record = later->traits.first_record;
	looks_merge(&g->traits.looks, &later->traits.looks);
	g->traits.is_in_other_device |= later->traits.is_in_other_device;
	g->is_described = g->is_identified = true;
	g->cites_original |= later->cites_original;
	g->is_fitted |= later->is_fitted;
	g->is_wiped |= later->is_wiped;
	g->has_result |= later->has_result;
	g->has_uncited_removal |= later->has_uncited_removal;
	g->is_contested |= later->is_contested;
	later->same_as = first;
	return first;
}

static struct disk_group make_group(const struct mention *m, uint32_t at)
{
	const Trac__Medium *medium = m->fact ? m->fact->medium : NULL;
	const bool is_removal = mention_states(m, FACT_TAKEN);
	struct disk_group g = {
		.same_as = at,
		.traits = m->traits,
		.first_removal = is_removal ? at : NO_MENTION,
		.is_described = m->source != MENTION_ARRIVAL,
		.is_identified = m->traits.number != NO_NUMBER,
		.cites_original = medium && medium->original,
		.is_fitted = mention_is_fitting(m),
		.is_wiped = mention_is_wipe(m) || mention_states(m, FACT_NEW),
		.has_result = mention_is_wipe(m) || mention_states(m, FACT_FAILED),
		.has_uncited_removal = is_removal && !medium_cites_entry(medium),
	};
	g.traits.is_spare |= g.is_fitted;
	if (mention_states(m, FACT_DESTROYED) && !g.traits.destruction)
		g.traits.destruction = m->input;
	if (m->fact && !g.traits.last_use && fact_shows_disk_intact(m->fact))
		g.traits.last_use = m->input;
	return g;
}

/* A disk that is recorded in the device before its fitting, and cannot have been removed in
 * between, is a spare whose fitting was typed late. */
static void find_early_spares(const struct stay_mentions *stay, struct disk_group *all)
{
	uint32_t unnamed_removal = 0;
	for (uint32_t i = 0; i < stay->count; i++) {
		const struct mention *m = &stay->at[i];
		const uint32_t first = disk_group_of(all, i);
		struct disk_group *g = &all[first];
		if (mention_states(m, FACT_EMPTY)
		    || (mention_states(m, FACT_TAKEN) && first == i && !disk_group_has_number(g)
			&& !mention_is_other_disk(m)))
			unnamed_removal = i;
		if (mention_is_fitting(m) && stay->at[first].fact && g->first_removal > i)
			g->traits.is_spare |= unnamed_removal <= first
					      || mention_states(m, FACT_NEW);
	}
}

/* A citation is ignored if it contradicts a number, or calls the disk of the arrival new. */
void disk_groups_find(const struct stay_mentions *stay, struct disk_group *all)
{
	for (uint32_t i = 0; i < stay->count; i++) {
		const struct mention *m = &stay->at[i];
		uint32_t own = i;
		all[i] = make_group(m, i);
		if (m->namesake != NO_MENTION)
			own = disk_groups_join(all, disk_group_of(all, m->namesake), own);
		const uint32_t cited = disk_group_of(all, m->cited);
		if (cited == 0 && stay->at->source == MENTION_ARRIVAL
		    && mention_states(&stay->at[own], FACT_NEW))
			continue;
		if (cited != NO_MENTION && cited != own
		    && !disk_numbers_differ(&all[cited], &all[own]))
			disk_groups_join(all, cited, own);
	}
	find_early_spares(stay, all);
}
