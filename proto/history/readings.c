/* Searches the readings of a stay by backtracking, and derives its entries from them. */
#include "proto/history/readings.h"

#include <limits.h>
#include <string.h>

#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/event/law.h"

/* These limits bound the work that a member's events can cause. See match_without_search(). */
#define READING_DISKS_MAX 12
#define GROUPS_MAX 512
#define STEPS_PER_MENTION 1000

/* What a reading must assume. Each cost outweighs any usual number of the smaller ones. */
enum cost {
	COST_NONE = 0,
	COST_MISDESCRIBED = 1, /* of a phone's storage */
	COST_FURTHER_DISK = 1 << 6,
	COST_FALSE_RECORD = 1 << 12,
	COST_IMPOSSIBLE = 1 << 24,
};

struct disk {
	uint64_t mentions; /* 0 if the device turned out to have come without a disk */
	struct disk_traits traits;
	bool is_assumed; /* Only the arrival mentions the disk. */
	bool is_elsewhere;
	bool is_removed_unnamed; /* Its latest removal has no number and no citation. */
	const struct life_input *destroyed_at;
	const struct life_input *new_at;   /* its fitting, if it was new then */
	const struct life_input *last_use; /* an event that shows that it was still intact */
};

struct reading {
	uint64_t placed; /* the mentions that are assigned so far */
	uint32_t last;
	unsigned cost, count;
	struct disk disk[READING_DISKS_MAX];
};

struct search {
	struct stay_mentions *stay;
	uint64_t all, fittings;
	uint64_t spares; /* the fittings, and the disks that were fitted in an earlier stay */
	uint64_t earlier[MENTIONS_SEARCHED_MAX]; /* the mentions that are known to precede each */
	unsigned best_cost, steps;
	bool is_exhausted;
	enum cost move_cost; /* of a disk that moves to another device without a removal */
	bool has_unrecorded_move;
	/* A group holds the mentions of one disk, in any of the best readings. */
	unsigned group_count;
	unsigned kept_count; /* the groups of an earlier search, which no better reading replaces */
	uint64_t *group;
};

static uint64_t bit(uint32_t mention)
{
	return UINT64_C(1) << mention;
}

static uint32_t first_of(uint64_t mentions)
{
	return (uint32_t)__builtin_ctzll(mentions);
}

static bool states(const struct mention *m, enum fact_kind kind)
{
	return m->source == MENTION_EVENT && m->fact->kind == kind;
}

static bool is_fitting(const struct mention *m)
{
	return states(m, FACT_NEW) || states(m, FACT_USED);
}

static bool cites_original(const struct mention *m)
{
	return m->source == MENTION_EVENT && m->fact->medium && m->fact->medium->original;
}

/* --- which disk a mention can be about --- */

static bool leaves_workshop(const Trac__Event *removal)
{
	return event_returns_disk(removal) || event_disk_recipient(removal);
}

static bool is_at_hand(const struct disk *d)
{
	const struct life_input *removal = d->traits.removal;
	return !d->is_elsewhere && !d->traits.is_destroyed
	       && !(removal && leaves_workshop(removal->event));
}

/* Returns true if an earlier record of the number, outside the device, rules the disk out. */
static bool contradicts_past(const struct disk *d, const struct mention *m)
{
	if (!m->known_at)
		return false;
	if (d->traits.is_destroyed && !m->traits.is_destroyed && d->destroyed_at
	    && order_compare(m->known_at, d->destroyed_at) > 0)
		return true;
	const struct life_input *later = m->traits.is_destroyed ? d->last_use : d->new_at;
	return later && order_compare(m->known_at, later) < 0;
}

/* A removal without a number and a later one with a number are probably of two disks. */
static bool may_repeat_removal(const struct disk *d, const struct mention *m)
{
	return !d->is_removed_unnamed || medium_cites_entry(m->fact->medium);
}

/* An event that identifies its disk may repeat an earlier one, or report work done elsewhere. */
static bool is_possible(const struct disk *d, const struct mention *m, bool is_identified)
{
	const struct disk_traits *t = &d->traits;
	const Trac__Event *e = m->input->event;
	if (states(m, FACT_NEW) || contradicts_past(d, m))
		return false;
	if (states(m, FACT_DESTROYED) && (t->is_destroyed || medium_cites_entry(m->fact->medium)))
		return is_identified;
	if (t->removal && event_returns_disk(t->removal->event))
		return is_identified && event_returns_disk(e);
	if (t->removal && !medium_cites_entry(m->fact->medium)
	    && !event_disk_recipient(t->removal->event)
	    && strcmp(t->removal->author, m->input->author) != 0)
		return false;
	/* A donor gets back only a disk that was theirs. */
	if (event_returns_disk(e) && t->is_spare && !t->is_original && !is_identified)
		return false;
	if (states(m, FACT_USED))
		return !t->is_destroyed && (t->removal || t->is_displaced);
	if (states(m, FACT_SEEN))
		return !t->is_destroyed && !t->removal;
	if (states(m, FACT_TAKEN))
		return (is_identified && may_repeat_removal(d, m))
		       || (!t->removal && !t->is_retired)
		       || (leaves_workshop(e) && !d->is_elsewhere);
	if (is_identified)
		return !t->is_destroyed;
	return is_at_hand(d) && (!t->is_retired || states(m, FACT_DESTROYED));
}

static bool fits_citation(const struct disk *d, const struct mention *m)
{
	if (m->cited != NO_MENTION)
		return d->mentions & bit(m->cited);
	return !cites_original(m) || d->traits.is_original;
}

/* The cost of assigning a mention to a disk, if no disk has the mention's number yet. */
static enum cost cost_of_match(const struct search *s, const struct disk *d,
			       const struct mention *m)
{
	const bool cites = m->cited != NO_MENTION || cites_original(m);
	const bool has_number = m->traits.number != NO_NUMBER;
	if (!d->mentions || !fits_citation(d, m) || d->traits.looks.last == m->input->event
	    || (has_number && d->traits.number != NO_NUMBER))
		return COST_IMPOSSIBLE;
	if (m->traits.is_spare && !cites && !is_fitting(m) && !d->traits.is_spare)
		return COST_IMPOSSIBLE;
	const bool can_happen = is_possible(d, m, cites);
	if (can_happen && looks_agree(&d->traits.looks, &m->traits.looks))
		return COST_NONE;
	if (can_happen && s->stay->is_phone && !has_number)
		return COST_MISDESCRIBED;
	return COST_IMPOSSIBLE;
}

/* The cost of assigning a mention to a disk that no earlier mention is about. */
static enum cost cost_of_new_disk(const struct search *s, const struct reading *r,
				  const struct mention *m)
{
	if (m->source != MENTION_EVENT || is_fitting(m))
		return COST_NONE;
	if (m->cited != NO_MENTION || (cites_original(m) && !s->stay->is_first_stay))
		return COST_FALSE_RECORD;
	if (s->stay->has_unsure_past && (states(m, FACT_SEEN) || m->traits.number != NO_NUMBER))
		return COST_NONE;
	/* The first disk that the device is found to have is the disk of its arrival. */
	if (r->disk[0].is_assumed && r->disk[0].traits.is_original == s->stay->is_first_stay
	    && cost_of_match(s, &r->disk[0], m) == COST_NONE)
		return COST_IMPOSSIBLE;
	return COST_FURTHER_DISK;
}

/* --- what a mention changes --- */

/* A device came without a disk if it is found empty before anything is known of one. */
static void drop_assumed_disk(struct reading *r)
{
	if (r->disk[0].is_assumed && !r->disk[0].traits.is_displaced)
		r->disk[0] = (struct disk){ .traits.number = NO_NUMBER };
}

static void remove_all_disks(struct reading *r, const struct life_input *removal)
{
	drop_assumed_disk(r);
	for (struct disk *d = r->disk; d < r->disk + r->count; d++) {
		if (!d->traits.removal)
			d->traits.removal = removal;
	}
}

static void assign(struct reading *r, struct disk *d, const struct mention *m)
{
	d->mentions |= bit(r->last);
	d->is_assumed = m->source == MENTION_ARRIVAL;
	if (m->source != MENTION_EVENT) {
		d->traits = m->traits;
		return;
	}
	if (m->traits.number != NO_NUMBER)
		d->traits.number = m->traits.number;
	looks_merge(&d->traits.looks, &m->traits.looks);
	d->traits.is_destroyed |= states(m, FACT_DESTROYED) || m->traits.is_destroyed;
	if (states(m, FACT_NEW))
		d->new_at = m->input;
	if (states(m, FACT_DESTROYED) && !d->destroyed_at)
		d->destroyed_at = m->input;
	const bool may_repeat = states(m, FACT_DESTROYED) && medium_cites_entry(m->fact->medium);
	if (!states(m, FACT_TAKEN) && !may_repeat)
		d->last_use = m->input;
	if (states(m, FACT_TAKEN)) {
		d->traits.removal = m->input;
		d->is_removed_unnamed = m->traits.number == NO_NUMBER
					&& !medium_cites_entry(m->fact->medium);
	}
	if (is_fitting(m)) {
		if (event_fills_empty_device(m->input->event))
			drop_assumed_disk(r);
		for (struct disk *other = r->disk; other < r->disk + r->count; other++)
			other->traits.is_displaced = other != d;
		d->traits.is_spare = true;
	}
	if (is_fitting(m) || states(m, FACT_SEEN)) {
		d->traits.removal = NULL;
		d->traits.is_displaced = d->is_removed_unnamed = false;
		d->traits.is_destroyed = d->traits.is_retired = d->is_elsewhere = false;
	}
}

static enum cost apply_news_from_elsewhere(struct search *s, struct disk *d,
					   const struct mention *m)
{
	if (m->fact->kind == FACT_DESTROYED) {
		d->traits.is_destroyed = true;
		return COST_NONE;
	}
	enum cost cost = COST_NONE;
	if (m->input->event->n_device > 0) {
		if (!d->traits.removal && !d->traits.is_displaced) {
			s->has_unrecorded_move = true;
			cost = s->move_cost;
		}
		d->is_elsewhere = true;
		d->traits.removal = m->input;
	}
	return d->traits.is_destroyed ? COST_FALSE_RECORD : cost;
}

/* --- the search --- */

static void extend(struct search *s, const struct reading *r);

static void keep_reading(struct search *s, const struct reading *r)
{
	if (r->cost > s->best_cost)
		return;
	if (r->cost < s->best_cost)
		s->group_count = s->kept_count;
	s->best_cost = r->cost;
	for (const struct disk *d = r->disk; d < r->disk + r->count; d++) {
		unsigned i = 0;
		while (i < s->group_count && s->group[i] != d->mentions)
			i++;
		if (i == GROUPS_MAX)
			s->is_exhausted = true;
		else if (i == s->group_count && d->mentions)
			s->group[s->group_count++] = d->mentions;
	}
}

/* Continues the search with the last mention assigned to that disk. r->count is a new disk. */
static void try_disk(struct search *s, const struct reading *r, unsigned disk, enum cost cost)
{
	const struct mention *m = &s->stay->at[r->last];
	if (cost == COST_IMPOSSIBLE || r->cost + cost > s->best_cost)
		return;
	s->is_exhausted |= disk == READING_DISKS_MAX
			   || ++s->steps > STEPS_PER_MENTION * s->stay->count;
	if (s->is_exhausted)
		return;
	struct reading next = *r;
	next.cost += cost;
	if (disk == r->count) {
		const bool came_with_it = cites_original(m)
					  || (!is_fitting(m) && !m->traits.is_spare);
		next.disk[next.count++] = (struct disk){
			.traits.number = NO_NUMBER,
			.traits.is_displaced = r->placed & s->fittings,
			.traits.is_original = came_with_it && s->stay->is_first_stay,
		};
	}
	assign(&next, &next.disk[disk], m);
	extend(s, &next);
}

static struct disk *find_number(struct reading *r, uint32_t number)
{
	for (unsigned i = 0; number != NO_NUMBER && i < r->count; i++) {
		if (r->disk[i].traits.number == number)
			return &r->disk[i];
	}
	return NULL;
}

static void place(struct search *s, struct reading r, uint32_t mention)
{
	const struct mention *m = &s->stay->at[mention];
	struct disk *numbered = find_number(&r, m->traits.number);
	r.placed |= bit(mention);
	r.last = mention;
	if (states(m, FACT_EMPTY)) {
		remove_all_disks(&r, m->input);
		extend(s, &r);
	} else if (m->source == MENTION_ELSEWHERE) {
		if (numbered)
			r.cost += apply_news_from_elsewhere(s, numbered, m);
		extend(s, &r);
	} else if (numbered && m->source == MENTION_EVENT) {
		const bool is_true = is_possible(numbered, m, true) && fits_citation(numbered, m);
		try_disk(s, &r, (unsigned)(numbered - r.disk),
			 is_true ? COST_NONE : COST_FALSE_RECORD);
	} else {
		for (unsigned i = 0; m->source == MENTION_EVENT && i < r.count; i++)
			try_disk(s, &r, i, cost_of_match(s, &r.disk[i], m));
		try_disk(s, &r, r.count, cost_of_new_disk(s, &r, m));
	}
}

/* Tries each mention that can come next. The mentions of one event stay together. */
static void extend(struct search *s, const struct reading *r)
{
	const struct mention *m = s->stay->at;
	const uint32_t next = r->last + 1;
	if (r->placed == s->all) {
		keep_reading(s, r);
	} else if (r->placed && next < s->stay->count && m[next].input == m[r->last].input) {
		place(s, *r, next);
	} else if (++s->steps > STEPS_PER_MENTION * s->stay->count) {
		s->is_exhausted = true;
	} else {
		for (uint32_t i = first_of(~r->placed); i < s->stay->count; i++) {
			if (!(r->placed & bit(i)) && !(s->earlier[i] & ~r->placed))
				place(s, *r, i);
		}
	}
}

/* An event without a time may precede or follow one that has a time. */
static bool is_order_unknown(const struct life_input *a, const struct life_input *b)
{
	return event_has_only_day(a->event) != event_has_only_day(b->event)
	       || (a != b && (a->has_unsure_order || b->has_unsure_order));
}

/* On the day of a fitting, the search tries each possible order of the events. */
static void find_order(struct search *s)
{
	const struct mention *m = s->stay->at;
	for (uint32_t i = 0; i < s->stay->count; i++) {
		uint64_t same_day = 0, unordered = 0;
		for (uint32_t k = 0; s->fittings && m[i].input && k < s->stay->count; k++) {
			const Trac__Event *own = m[i].input->event;
			if (!m[k].input || event_day(m[k].input->event) != event_day(own))
				continue;
			same_day |= bit(k);
			if (is_order_unknown(m[i].input, m[k].input))
				unordered |= bit(k);
		}
		s->earlier[i] = bit(i) - 1;
		if (same_day & s->fittings)
			s->earlier[i] &= ~unordered;
	}
}

/* Adds the groups of the best readings to those that are already found. */
static void add_best_readings(struct search *s, enum cost move_cost)
{
	s->move_cost = move_cost;
	s->kept_count = s->group_count;
	s->best_cost = UINT_MAX;
	s->steps = 0;
	extend(s, &(struct reading){ 0 });
}

/* --- from readings to entries --- */

/* How well the mentions of one disk identify it to a person, from worst to best. */
enum rank {
	BY_NOTHING,
	BY_WORK,
	BY_UNSURE_ORIGIN,
	BY_ARRIVAL,
	BY_INVENTORY,
	BY_NUMBER,
	BY_FITTING /* Such an entry is kept even if it is redundant. */
};

static enum rank rank_of(const struct search *s, uint64_t certain, uint64_t possible)
{
	enum rank rank = BY_WORK;
	if (certain & s->spares)
		return BY_FITTING;
	/* An entry that precedes the stay keeps its identity, unless it is alone, has no
	 * number, and was erased in its own stay. */
	const struct mention *all = s->stay->at;
	if (!all[first_of(certain)].fact
	    && (all->traits.number != NO_NUMBER || all->traits.has_old_data
		|| (s->stay->count > 1 && !all[1].fact)))
		return BY_FITTING;
	/* Nobody can cite "the disk that it came with" if there are several. */
	if (certain == bit(0) && s->stay->at->source == MENTION_ARRIVAL
	    && s->best_cost >= COST_FURTHER_DISK)
		return BY_NOTHING;
	for (uint64_t rest = certain; rest; rest &= rest - 1) {
		const struct mention *m = &s->stay->at[first_of(rest)];
		if (m->traits.number != NO_NUMBER)
			rank = BY_NUMBER;
		else if (rank < BY_INVENTORY && states(m, FACT_SEEN))
			rank = BY_INVENTORY;
		else if (rank < BY_ARRIVAL && m->source != MENTION_EVENT)
			rank = BY_ARRIVAL;
	}
	const uint32_t first = first_of(certain);
	if (rank > BY_WORK && possible & s->spares & (bit(first) - 1))
		return BY_UNSURE_ORIGIN;
	return rank;
}

/* Returns true if the mention's disk has another entry in every reading. A disk that was in the
 * device before needs an entry that begins before it was fitted again. */
static bool is_redundant(const struct search *s, uint32_t mention, uint64_t entries)
{
	for (const uint64_t *group = s->group; group < s->group + s->group_count; group++) {
		uint64_t others = *group & entries & ~bit(mention);
		if (!(s->fittings & bit(first_of(*group))))
			others &= ~s->fittings;
		if (*group & bit(mention) && !others)
			return false;
	}
	return true;
}

/* Mentions that share a disk in all readings form a provisional entry. Redundant entries are then
 * dropped, the least recognisable first, and their mentions become ambiguous. */
static void choose_entries(const struct search *s)
{
	uint64_t certain[MENTIONS_SEARCHED_MAX], possible[MENTIONS_SEARCHED_MAX], entries = 0;
	const uint32_t count = s->stay->count;
	for (uint32_t i = 0; i < count; i++) {
		certain[i] = s->all;
		possible[i] = 0;
		for (unsigned k = 0; k < s->group_count; k++) {
			if (s->group[k] & bit(i)) {
				certain[i] &= s->group[k];
				possible[i] |= s->group[k];
			}
		}
		if (possible[i])
			entries |= bit(first_of(certain[i]));
	}
	for (enum rank rank = BY_NOTHING; rank < BY_FITTING; rank++) {
		for (uint32_t i = count; i-- > 0;) {
			if (entries & bit(i) && is_redundant(s, i, entries)
			    && rank_of(s, certain[i], possible[i]) == rank)
				entries &= ~bit(i);
		}
	}
	for (uint32_t i = 0; i < count; i++) {
		struct mention *m = &s->stay->at[i];
		if (!possible[i])
			continue;
		m->may_be_fitted = possible[i] & s->spares && !(certain[i] & bit(0));
		if (entries & bit(first_of(certain[i])))
			m->entry = first_of(certain[i]);
		else if (m->source == MENTION_EVENT)
			m->candidates = possible[i] & entries;
		else /* A disk that arrives has data, so any of its candidates can continue it. */
			m->entry = first_of(possible[i] & entries & ~s->fittings);
	}
}

/* Matches disks by numbers and citations alone. Any other wipe or destruction is ambiguous. The
 * remaining mentions open an entry each, because even a removal may reveal a disk with data. The
 * result is exact where needs_search() is false, and cautious otherwise. */
static void match_without_search(struct stay_mentions *stay)
{
	struct mention *arrival = stay->at->source == MENTION_ARRIVAL ? stay->at : NULL;
	bool is_assumed = arrival && !arrival->traits.is_displaced;
	for (uint32_t i = 0; i < stay->count; i++) {
		struct mention *m = &stay->at[i];
		const bool has_number = m->traits.number != NO_NUMBER;
		if (m->source == MENTION_ELSEWHERE)
			continue;
		if (m->cited != NO_MENTION && !has_number)
			m->entry = stay->at[m->cited].entry;
		else if (arrival && cites_original(m) && !has_number)
			m->entry = arrival->entry;
		else if (has_number || !m->fact || !fact_is_good_news(m->fact)
			 || states(m, FACT_TAKEN))
			m->entry = i;
		if (!is_assumed || !m->fact)
			continue;
		is_assumed = false;
		if (states(m, FACT_EMPTY) || event_fills_empty_device(m->input->event))
			arrival->entry = NO_MENTION;
		else if (m->entry == i && !is_fitting(m) && !m->traits.is_spare)
			m->entry = 0;
	}
}

static bool needs_search(const struct stay_mentions *stay)
{
	for (const struct mention *m = stay->at; m < stay->at + stay->count; m++) {
		if (m->source != MENTION_ARRIVAL && m->traits.number == NO_NUMBER)
			return true;
		if (is_fitting(m) || m->traits.is_spare || m->traits.removal
		    || m->traits.is_displaced || m->traits.is_destroyed)
			return true;
	}
	return false;
}

/* Recognises the usual stay, which has a single best reading: its inventories and wipes all fit the
 * disk of the arrival. */
static bool has_one_disk(const struct stay_mentions *stay)
{
	struct disk_traits disk = stay->at->traits;
	if (stay->at->source != MENTION_ARRIVAL || stay->has_unsure_past)
		return false;
	for (const struct mention *m = stay->at + 1; m < stay->at + stay->count; m++) {
		if (!states(m, FACT_SEEN) && !states(m, FACT_ERASED) && !states(m, FACT_FAILED))
			return false;
		if (m->known_at || m->traits.is_spare || medium_cites_entry(m->fact->medium)
		    || disk.looks.last == m->input->event
		    || !looks_agree(&disk.looks, &m->traits.looks))
			return false;
		if (disk.number == NO_NUMBER)
			disk.number = m->traits.number;
		else if (m->traits.number != NO_NUMBER && m->traits.number != disk.number)
			return false;
		looks_merge(&disk.looks, &m->traits.looks);
	}
	return true;
}

void readings_find_entries(struct stay_mentions *stay)
{
	for (struct mention *m = stay->at; m < stay->at + stay->count; m++)
		m->entry = NO_MENTION;
	if (stay->count > MENTIONS_SEARCHED_MAX || !needs_search(stay)) {
		match_without_search(stay);
		return;
	}
	if (has_one_disk(stay)) {
		for (uint32_t i = 0; i < stay->count; i++)
			stay->at[i].entry = 0;
		return;
	}
	uint64_t group[GROUPS_MAX];
	struct search s = { .stay = stay, .group = group };
	for (uint32_t i = 0; i < stay->count; i++) {
		s.all |= bit(i);
		if (is_fitting(&stay->at[i]))
			s.fittings |= bit(i);
		if (is_fitting(&stay->at[i]) || (!stay->at[i].fact && stay->at[i].traits.is_spare))
			s.spares |= bit(i);
	}
	find_order(&s);
	/* A disk that turns up in another device may have left this one without a record, or may be
	 * one that a fitting has replaced. Neither explanation rules out the other. */
	add_best_readings(&s, COST_NONE);
	if (s.has_unrecorded_move)
		add_best_readings(&s, COST_FALSE_RECORD);
	if (s.is_exhausted)
		match_without_search(stay);
	else
		choose_entries(&s);
}
