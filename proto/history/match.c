/*
 * The rule that matches records with disks. Numbers and citations first join the mentions into
 * groups (match_group.c). One pass then gives each group a disk, in the order of the records. If
 * that pass finds a further disk, it is repeated without the matches that this disk puts in doubt.
 */
#include "proto/history/match.h"

#include <stdlib.h>
#include <string.h>

#include "proto/event/keys.h"
#include "proto/history/match_group.h"

/* Records are compared in pairs. In a longer stay, only numbers and citations identify a disk. */
#define COMPARED_MAX 512

struct pass {
	struct stay_mentions *stay;
	struct disk_group *group; /* the result of rule 1 */
	struct disk_group *disk;  /* a copy, in which the other rules join groups */
	uint32_t first_fitting;   /* a mention, or NO_MENTION */
	bool is_too_long;         /* The stay exceeds COMPARED_MAX. */
	bool has_move;            /* The stay has a removal or a fitting. */
	bool has_early_spare;  /* A spare is recorded before its fitting, which was typed late. */
	bool has_further_disk; /* It is neither the disk of the arrival nor a fitted one. */
	bool is_repeated;      /* Rule 3 now applies only until a disk moves. */

	bool is_after_move, is_after_fitting; /* of the current record */
	unsigned unmatched; /* the disks of the current inventory that have got no entry */
};

static bool is_move(const struct mention *m)
{
	return mention_is_fitting(m) || mention_states(m, FACT_TAKEN)
	       || mention_states(m, FACT_EMPTY);
}

static bool has_good_news(const struct disk_group *g)
{
	return g->is_wiped || g->first_removal != NO_MENTION;
}

static bool is_destroyed(const struct disk_group *d, const struct life_input *at)
{
	return d->traits.destruction && order_compare(d->traits.destruction, at) < 0;
}

/* --- rule 7: order --- */

/* Returns true if a record of that kind has no proved order with this one. */
static bool is_unordered(const struct pass *p, uint32_t at,
			 bool (*is_of_kind)(const struct mention *))
{
	const struct mention *m = p->stay->at;
	if (!p->has_move || p->is_too_long)
		return p->has_move;
	for (uint32_t i = 0; i < p->stay->count; i++) {
		if (is_of_kind(&m[i]) && !order_is_certain(m[at].input, m[i].input))
			return true;
	}
	return false;
}

static bool may_follow_move(const struct pass *p, uint32_t at)
{
	return p->is_after_move || p->has_early_spare || is_unordered(p, at, is_move);
}

/* --- rule 2: the disk of the arrival --- */

/* Returns true if the removal of a disk is recorded before any fitting. */
static bool is_removed_first(const struct pass *p, uint32_t at)
{
	return p->group[at].first_removal < p->first_fitting;
}

static bool may_be_fitted(const struct pass *p, uint32_t at)
{
	const struct mention *m = p->stay->at;
	const bool may_be_early_spare = p->has_early_spare && !is_removed_first(p, at);
	if (p->group[at].traits.is_spare)
		return true;
	if (!p->is_after_fitting && !may_be_early_spare && !is_unordered(p, at, mention_is_fitting))
		return false;
	for (uint32_t i = 0; i < p->stay->count && !p->is_too_long; i++) {
		const uint32_t other = disk_group_of(p->group, i);
		if (m[i].fact && p->group[i].traits.is_spare && other != at
		    && !disk_numbers_differ(&p->group[other], &p->group[at]))
			return true;
	}
	return p->is_too_long;
}

/* Returns true if no record is about the disk of the arrival, and nothing has replaced it. */
static bool is_arrival_unseen(const struct pass *p)
{
	return p->disk->same_as == 0 && !p->disk->is_described && !p->disk->traits.is_displaced;
}

/* Returns true if the record destroys its disk or gives it back, although `d` is used later. */
static bool is_used_later(const struct pass *p, uint32_t at, const struct disk_group *d)
{
	const struct mention *m = &p->stay->at[at];
	return d->traits.last_use && order_compare(d->traits.last_use, m->input) > 0
	       && (mention_states(m, FACT_DESTROYED) || event_returns_disk(m->input->event));
}

static bool is_returned(const struct disk_group *d)
{
	return d->traits.removal && event_returns_disk(d->traits.removal->event);
}

/* Returns the disk that "the original" means, or NO_MENTION if there is not exactly one. */
static uint32_t find_original(const struct pass *p, uint32_t at)
{
	uint32_t found = NO_MENTION;
	for (uint32_t i = 0; i < at && i < COMPARED_MAX; i++) {
		const struct disk_group *d = &p->disk[i];
		if (d->same_as != i || !d->traits.is_original
		    || (d->is_by_elimination && !d->cites_original))
			continue;
		if (!d->is_described)
			return i;
		if (found != NO_MENTION || disk_numbers_differ(d, &p->disk[at])
		    || is_used_later(p, at, d))
			return NO_MENTION;
		if (is_returned(d) && !event_returns_disk(p->stay->at[at].input->event))
			return NO_MENTION;
		found = i;
	}
	return found;
}

/* --- rules 3 to 6: records that name no recorded disk --- */

/* The recorded disks that a record could mean. */
struct possible {
	unsigned count;
	uint32_t first;
	bool has_removed_disk, has_contested_disk;
	bool are_alike; /* Nothing tells them apart, so that any of them can take a number. */
};

/* Returns true if the author of a record could have worked on a disk. */
static bool is_at_hand(const struct disk_group *d, const struct mention *m)
{
	const struct life_input *removal = d->traits.removal;
	if (is_destroyed(d, m->input) || is_returned(d))
		return false;
	if (!removal)
		return !d->traits.is_retired;
	if (mention_states(m, FACT_SEEN)
	    || (d->traits.is_retired && !mention_states(m, FACT_DESTROYED)))
		return false;
	return event_disk_recipient(removal->event) || !strcmp(removal->author, m->input->author);
}

/* Returns true if nothing but its description could rule the disk out for the record. */
static bool could_mean(const struct pass *p, uint32_t at, const struct disk_group *d)
{
	const struct mention *m = &p->stay->at[at];
	const struct disk_group *own = &p->disk[at];
	if (d->last == m->input || disk_numbers_differ(d, own) || is_used_later(p, at, d)
	    || (d->traits.last_use && is_destroyed(own, d->traits.last_use)))
		return false;
	/* A disk that was recorded before is not the one that was fitted new. */
	const struct mention *first = &p->stay->at[d - p->disk];
	if (mention_states(first, FACT_NEW) && own->traits.first_record
	    && order_compare(own->traits.first_record, first->input) < 0)
		return false;
	if (own->traits.is_spare && (own->is_fitted || !d->traits.is_spare))
		return false;
	if (own->cites_original && d->traits.is_spare && !d->traits.is_original)
		return false;
	return mention_states(m, FACT_TAKEN) ? !d->traits.is_retired : is_at_hand(d, m);
}

/* The storage of a phone is built in, so a record need not agree with it. */
static struct possible find_possible(const struct pass *p, uint32_t at, bool ignores_looks)
{
	const struct disk_group *own = &p->disk[at];
	struct possible found = { .are_alike = true };
	if (p->is_too_long)
		return (struct possible){ .count = 1, .has_contested_disk = true };
	for (uint32_t i = 0; i < at; i++) {
		const struct disk_group *d = &p->disk[i];
		if (d->same_as != i || !could_mean(p, at, d)
		    || !(ignores_looks || looks_agree(&d->traits.looks, &own->traits.looks)))
			continue;
		if (found.count++ == 0)
			found.first = i;
		found.has_removed_disk |= d->traits.removal != NULL;
		found.has_contested_disk |= d->is_contested;
		found.are_alike &= !disk_group_has_number(d) && !has_good_news(d)
				   && !d->traits.is_spare && !d->traits.has_old_data;
	}
	if (found.count == 0 && p->stay->is_phone && !ignores_looks && !disk_group_has_number(own))
		return find_possible(p, at, true);
	return found;
}

/* Rule 3. */
static bool is_only_disk(const struct pass *p, uint32_t at, const struct possible *possible)
{
	if (possible->count == 0 || possible->has_removed_disk || possible->has_contested_disk
	    || p->disk[at].is_contested || p->disk[at].has_own_disk)
		return false;
	if (!may_follow_move(p, at))
		return possible->count == 1
		       || (possible->are_alike && disk_group_has_number(&p->disk[at]));
	return possible->count == 1 && !p->is_repeated && !is_unordered(p, at, is_move);
}

static bool is_ever_moved(const struct disk_group *d)
{
	return d->first_removal != NO_MENTION || d->traits.is_in_other_device;
}

/* Rule 4. A person who cites the only disk at its removal confirms the wipe that it shows. */
static bool may_join(const struct pass *p, uint32_t at, const struct disk_group *d)
{
	const struct mention *m = &p->stay->at[at];
	const struct disk_group *own = &p->disk[at];
	const bool is_confirmed = d->first_removal != NO_MENTION && !d->has_uncited_removal
				  && !p->is_repeated && !may_follow_move(p, at);
	if (own->is_wiped && is_ever_moved(d) && !is_confirmed)
		return false;
	if (d->is_wiped && is_ever_moved(own) && !own->has_result)
		return false;
	/* A removed disk with data is never taken for a fitted one, or for one with a number. */
	const bool is_fitted = d->is_fitted && d->traits.is_spare;
	if (own->first_removal != NO_MENTION && !own->is_wiped
	    && (is_fitted || disk_group_has_number(d)))
		return false;
	return !is_fitted || !disk_group_has_number(own) || mention_states(m, FACT_SEEN)
	       || input_report(m->input);
}

/* Rule 6. `may_be_duplicate` is true if the record could mean a recorded disk. */
static uint32_t add_further_disk(struct pass *p, uint32_t at, bool may_be_duplicate)
{
	struct mention *m = &p->stay->at[at];
	p->has_further_disk = p->group[at].has_own_disk = true;
	m->may_be_duplicate = may_be_duplicate;
	const bool came_with_it = p->disk[at].cites_original || !may_be_fitted(p, at);
	/* Work that may be on a removed disk must not make "the original" ambiguous. */
	const bool may_be_removed_disk = may_be_duplicate && may_follow_move(p, at)
					 && !mention_states(m, FACT_TAKEN);
	p->disk[at].traits.is_original = p->stay->is_first_stay && came_with_it
					 && !may_be_removed_disk && !mention_is_other_disk(m);
	return at;
}

/* Rules 4 and 5: a removal takes no number and no wipe from a disk that it does not name. */
static uint32_t match_removal(struct pass *p, uint32_t at, const struct possible *possible)
{
	struct mention *m = &p->stay->at[at];
	struct disk_group *only = &p->disk[possible->first];
	if (mention_is_other_disk(m))
		return add_further_disk(p, at, false);
	if (possible->count != 1 || possible->has_removed_disk || p->is_repeated
	    || may_follow_move(p, at))
		return add_further_disk(p, at, possible->count > 0);
	if (!disk_group_has_number(only) && !only->is_wiped)
		return disk_groups_join(p->disk, possible->first, at);
	/* The donor's disk has been away with its data, and the disk that is removed now counts as
	 * the user's. An unnamed wipe must not close the first while the second is open. */
	p->has_further_disk |= only->traits.has_old_data && only->is_wiped;
	only->traits.removal = m->input;
	if (p->stay->is_first_stay) { /* "The original" keeps meaning the disk that came out. */
		p->disk[at].traits.is_original = only->traits.is_original;
		only->traits.is_original = false;
	}
	m->leaves_with = possible->first;
	m->may_be_duplicate = true;
	looks_merge(&only->traits.looks, &p->disk[at].traits.looks);
	p->disk[at].traits.looks = only->traits.looks;
	return at;
}

/* Rule 6, for a wipe or a destruction that counts for no disk. It still shows that some disk
 * has its description, and after a destruction, nobody knows which disks are left. */
static uint32_t drop_wipe(struct pass *p, uint32_t at, const struct possible *possible)
{
	p->group[at].is_contested = true;
	if (possible->count == 1)
		looks_merge(&p->disk[possible->first].traits.looks, &p->disk[at].traits.looks);
	if (mention_states(&p->stay->at[at], FACT_DESTROYED))
		p->has_further_disk = p->is_after_move = true;
	return NO_MENTION;
}

/* Returns true for a wipe that has no number, no citation and no disk of its own. */
static bool is_bare_wipe(const struct pass *p, uint32_t at)
{
	return mention_is_wipe(&p->stay->at[at]) && !p->group[at].is_identified
	       && !p->group[at].has_own_disk;
}

/* Returns true for an inventory that states only that there is one disk. */
static bool is_only_counted(const struct pass *p, uint32_t at)
{
	const struct mention *m = &p->stay->at[at];
	const struct looks *l = &p->disk[at].traits.looks;
	const bool is_alone = m[-1].input != m->input
			      && (at + 1 == p->stay->count || m[1].input != m->input);
	return is_alone && mention_states(m, FACT_SEEN) && !p->disk[at].is_identified
	       && (!l->type || l->type == TRAC__MEDIUM_TYPE__MEDIUM_OTHER) && !l->size && !l->model;
}

/* Returns the disk of a group's first record, or NO_MENTION. */
static uint32_t match_group(struct pass *p, uint32_t at)
{
	const struct mention *m = &p->stay->at[at];
	const struct disk_group *own = &p->disk[at];
	const bool is_removal = mention_states(m, FACT_TAKEN);
	const bool may_be_original = own->cites_original && !mention_states(m, FACT_NEW);
	const uint32_t original = may_be_original ? find_original(p, at) : NO_MENTION;
	if (original != NO_MENTION)
		return disk_groups_join(p->disk, original, at);
	if (mention_is_fitting(m))
		return at;
	const struct possible possible = find_possible(p, at, false);
	if (is_arrival_unseen(p) && !may_be_fitted(p, at)
	    && !(is_bare_wipe(p, at) && own->is_contested)
	    && (is_removal || !possible.has_removed_disk)) {
		/* Where no disk moves, a first wipe may still turn out to mean a later disk. */
		p->group[at].has_own_disk = p->has_move;
		return disk_groups_join(p->disk, 0, at);
	}
	if (is_removal)
		return match_removal(p, at, &possible);
	/* The disk of the arrival is still open, and accounts for the counted disk. */
	if (is_arrival_unseen(p) && !p->is_after_move && is_only_counted(p, at))
		return NO_MENTION;
	if (is_only_disk(p, at, &possible) && may_join(p, at, &p->disk[possible.first])) {
		p->has_further_disk |= possible.count > 1;
		return disk_groups_join(p->disk, possible.first, at);
	}
	if (is_bare_wipe(p, at) && possible.count > 0)
		return drop_wipe(p, at, &possible);
	/* Until a disk moves, an inventory or a failure without a number adds no needless disk. */
	const bool is_covered = possible.count > p->unmatched;
	if (is_covered && !own->is_identified && !own->has_own_disk && !own->is_contested
	    && !possible.has_contested_disk && !may_follow_move(p, at)) {
		p->unmatched++;
		return NO_MENTION;
	}
	return add_further_disk(p, at, is_covered);
}

/* An inventory lists a disk that had left. That is the disk which was fitted without a number, or
 * else the removal was of another disk. */
static uint32_t match_found_again(struct pass *p, uint32_t at, uint32_t named)
{
	const struct possible possible = find_possible(p, at, false);
	const struct disk_group *only = &p->disk[possible.first], *d = &p->disk[named];
	if (is_only_disk(p, at, &possible) && only->is_fitted && !only->is_wiped
	    && !is_destroyed(d, p->stay->at[at].input)
	    && looks_agree(&d->traits.looks, &only->traits.looks))
		return disk_groups_join(p->disk, named, possible.first);
	p->has_further_disk = true;
	return named;
}

/* --- the pass --- */

/* Updates the place and the state of a disk after a record about it. */
static void apply_record(struct disk_group *d, const struct mention *m)
{
	d->last = m->input;
	d->traits.is_spare |= mention_is_fitting(m);
	if (mention_states(m, FACT_DESTROYED) && !is_destroyed(d, m->input))
		d->traits.destruction = m->input;
	if (mention_states(m, FACT_TAKEN))
		d->traits.removal = m->input;
	if (!mention_is_fitting(m) && !mention_states(m, FACT_SEEN))
		return;
	d->traits.removal = NULL;
	d->traits.is_retired = false;
	if (is_destroyed(d, m->input))
		d->traits.destruction = NULL;
}

static void begin_event(struct pass *p, uint32_t at)
{
	const struct mention *m = p->stay->at;
	p->unmatched = 0;
	/* A device came without a disk if it is found empty before anything is known of one. */
	if ((mention_states(&m[at], FACT_EMPTY) || event_fills_empty_device(m[at].input->event))
	    && is_arrival_unseen(p) && !p->is_after_fitting)
		p->disk->same_as = NO_MENTION;
	/* The disks of one event differ, so no other record of it can mean one that it names. */
	for (uint32_t i = at; i < p->stay->count && m[i].input == m[at].input; i++) {
		const uint32_t named = disk_group_of(p->disk, i);
		if (named < at)
			p->disk[named].last = m[at].input;
	}
}

static void match_record(struct pass *p, uint32_t at)
{
	const struct mention *m = &p->stay->at[at];
	const bool was_unseen = !p->disk->is_described;
	uint32_t found = disk_group_of(p->disk, at);
	const struct disk_group *named = &p->disk[found];
	if (mention_states(m, FACT_EMPTY)) {
		for (struct disk_group *d = p->disk; d < p->disk + at && !p->is_too_long; d++)
			d->traits.removal = d->traits.removal ? d->traits.removal : m->input;
		found = NO_MENTION;
	} else if (found == at) {
		found = match_group(p, at);
	} else if (mention_states(m, FACT_SEEN)
		   && (named->traits.removal || is_destroyed(named, m->input))) {
		found = match_found_again(p, at, found);
	} else if (mention_states(m, FACT_FAILED) && named->traits.removal
		   && named->first_removal > at) {
		p->has_further_disk = true; /* The disk may never have left. */
	}
	if (found == NO_MENTION)
		p->disk[at].same_as = NO_MENTION;
	else
		apply_record(&p->disk[found], m);
	p->disk->is_by_elimination |= was_unseen && found == 0 && p->is_after_fitting;
	p->is_after_move |= is_move(m);
	p->is_after_fitting |= mention_is_fitting(m);
}

static void run_pass(struct pass *p)
{
	struct mention *m = p->stay->at;
	memcpy(p->disk, p->group, p->stay->count * sizeof *p->disk);
	p->is_after_move = p->stay->has_unsure_past;
	p->is_after_fitting = false;
	for (uint32_t i = 0; i < p->stay->count; i++) {
		m[i].leaves_with = NO_MENTION;
		m[i].may_be_duplicate = false;
		if (!m[i].fact)
			continue;
		if (i == 0 || m[i].input != m[i - 1].input)
			begin_event(p, i);
		match_record(p, i);
	}
}

/* --- what a further disk puts in doubt --- */

/* Returns true if the first pass has given two groups different disks, although they may be one.
 * `a` precedes `b`. */
static bool are_rivals(const struct pass *p, uint32_t a, uint32_t b)
{
	const struct mention *m = p->stay->at;
	const struct disk_group *g = p->group;
	const uint32_t disk_a = disk_group_of(p->disk, a), disk_b = disk_group_of(p->disk, b);
	if (g[a].same_as != a || g[b].same_as != b || !g[a].is_described || !m[b].fact
	    || disk_a == disk_b || disk_a == NO_MENTION || disk_b == NO_MENTION)
		return false;
	return m[a].input != m[b].input && !mention_is_fitting(&m[b])
	       && !mention_is_other_disk(&m[b]) && !g[a].traits.is_retired
	       && !disk_numbers_differ(&g[a], &g[b])
	       && looks_agree(&g[a].traits.looks, &g[b].traits.looks);
}

/* Returns true if it matters which disk the group is, although no number tells. */
static bool is_at_stake(const struct pass *p, uint32_t at)
{
	const struct disk_group *g = &p->group[at];
	if (g->traits.has_old_data)
		return true;
	return !disk_group_has_number(g) && !is_bare_wipe(p, at)
	       && (has_good_news(g) || p->stay->is_continued
		   || p->disk[disk_group_of(p->disk, at)].cites_original);
}

/* Contests both rivals if one is at stake, and each unnamed wipe of a disk that has a rival. */
static void find_contested(struct pass *p)
{
	bool has_rival[COMPARED_MAX] = { false };
	for (uint32_t b = 0; b < p->stay->count; b++) {
		for (uint32_t a = 0; a < b; a++) {
			if (!are_rivals(p, a, b))
				continue;
			if (!is_bare_wipe(p, a) && !is_bare_wipe(p, b))
				has_rival[disk_group_of(p->disk, a)] =
					has_rival[disk_group_of(p->disk, b)] = true;
			const bool is_doubt = is_at_stake(p, a) || is_at_stake(p, b);
			p->group[a].is_contested |= is_doubt || is_bare_wipe(p, a);
			p->group[b].is_contested |= is_doubt || is_bare_wipe(p, b);
		}
	}
	for (uint32_t i = 0; i < p->stay->count; i++) {
		const uint32_t disk = disk_group_of(p->disk, i);
		p->group[i].is_contested |= disk != NO_MENTION && has_rival[disk]
					    && is_bare_wipe(p, i);
	}
}

void match_disks(struct stay_mentions *stay)
{
	struct pass p = { .stay = stay,
			  .first_fitting = NO_MENTION,
			  .is_too_long = stay->count > COMPARED_MAX };
	p.group = calloc(stay->count, 2 * sizeof *p.group);
	p.disk = p.group + stay->count;
	disk_groups_find(stay, p.group);
	for (uint32_t i = 0; i < stay->count; i++) {
		const struct mention *m = &stay->at[i];
		p.has_move |= is_move(m);
		if (p.first_fitting == NO_MENTION && mention_is_fitting(m))
			p.first_fitting = i;
		p.has_early_spare |= m->fact && !mention_is_fitting(m) && p.group[i].same_as == i
				     && p.group[i].traits.is_spare;
	}
	p.is_repeated = p.is_too_long || stay->has_unsure_past;
	run_pass(&p);
	if (p.has_further_disk && !p.is_repeated) {
		find_contested(&p);
		p.is_repeated = true;
		run_pass(&p);
	}
	for (uint32_t i = 0; i < stay->count; i++) {
		struct mention *m = &stay->at[i];
		m->entry = disk_group_of(p.disk, i);
		m->leaves_with = disk_group_of(p.disk, m->leaves_with);
		m->is_by_elimination = p.disk[i].is_by_elimination && !p.disk[i].cites_original;
		m->is_original = p.disk[i].traits.is_original;
		m->traits.is_spare = p.group[i].traits.is_spare;
	}
	free(p.group);
}
