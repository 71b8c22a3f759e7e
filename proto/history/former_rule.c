/*
 * Matches events to disks as version 1.4.0 did: each event goes to the disk that fits best. In
 * history_former(), this file takes the place of the ledger, and all other rules stay the same.
 * Only trac reassess may use the result, because this rule makes false claims. Do not correct it.
 */
#include "proto/history/part_work.h"

/* An inventory of more disks settles nothing about a disk without a number. */
#define COMPARED_MAX 64

/* --- the disk that fits best --- */

/* Of several disks, the one is preferred that leaves the most data. */
static unsigned rank_by_data(enum data_state data, enum fact_kind kind)
{
	if (data == DATA_TO_ERASE)
		return kind == FACT_TAKEN || kind == FACT_SEEN ? 2 : 3;
	if (kind == FACT_TAKEN)
		return data == DATA_FAILED ? 1 : 3;
	return data == DATA_FAILED ? 2 + (kind == FACT_SEEN) : 1;
}

/* Returns how well the fact fits a disk, or 0 if it is about another one. */
static unsigned rank(const struct item *i, const struct fact *f, bool has_number, bool is_alone)
{
	const struct looks stated = looks_of(f, has_number);
	const bool is_numbered = i->number != NO_ITEM, has_same_type = i->looks.type == stated.type;
	const bool is_wipe = f->kind != FACT_SEEN && f->kind != FACT_TAKEN;
	const bool has_failure = i->state == DATA_FAILED || (f->kind == FACT_FAILED && is_numbered);
	if (i->obsolete || (i->state == DATA_DESTROYED && f->kind == FACT_SEEN))
		return 0;
	if (i->looks.last == f->event || (is_numbered && (has_number || !is_alone))
	    || !looks_agree(&i->looks, &stated))
		return 0;
	if (is_wipe && has_failure && !(is_numbered == has_number && has_same_type)
	    && !(i->looks.listed && is_alone))
		return 0;
	if (f->kind == FACT_TAKEN && has_number && !is_alone && !data_is_left(i->state))
		return 0;
	return rank_by_data(i->state, f->kind) + (has_same_type ? 4 : 0);
}

/* Returns true if the event lists another disk that may also be this one. */
static bool has_rival(const struct item *i, const struct fact *f)
{
	Trac__Medium *const *medium = NULL;
	size_t count = 0;
	if (f->event->body_case == TRAC__EVENT__BODY_IDENTIFIED) {
		medium = f->event->identified->medium;
		count = f->event->identified->n_medium;
	} else if (f->event->body_case == TRAC__EVENT__BODY_DISMANTLED) {
		medium = f->event->dismantled->medium;
		count = f->event->dismantled->n_medium;
	}
	for (size_t k = 0; k < count && count <= COMPARED_MAX; k++) {
		const struct fact other = { .kind = FACT_SEEN, .medium = medium[k] };
		const struct looks stated = looks_of(&other, true);
		if (medium[k] != f->medium && looks_agree(&i->looks, &stated))
			return true;
	}
	return count > COMPARED_MAX;
}

static uint32_t find_in_list(const struct shelf *s, uint32_t first, bool is_alone,
			     const struct fact *f, bool has_number)
{
	uint32_t best = NO_ITEM;
	unsigned most = 0;
	for (uint32_t at = first; at != NO_ITEM; at = s->item[at].next) {
		const unsigned fit = rank(&s->item[at], f, has_number, is_alone);
		if (fit > most) {
			most = fit;
			best = at;
		}
	}
	if (best == NO_ITEM || data_is_left(s->item[best].state)
	    || (!has_number && s->item[best].looks.listed))
		return best;
	return has_rival(&s->item[best], f) ? NO_ITEM : best;
}

/* Searches the device, and then the disks that were removed from it. May return NO_ITEM. */
static uint32_t find_best(const struct shelf *s, uint32_t life, const struct fact *f,
			  bool has_number)
{
	const struct rack *r = &s->rack[life];
	unsigned present = 0;
	if (fact_is_fitting(f))
		return NO_ITEM;
	for (uint32_t at = r->first; at != NO_ITEM; at = s->item[at].next)
		present += !s->item[at].obsolete;
	const uint32_t inside = find_in_list(s, r->first, present == 1, f, has_number);
	if (inside != NO_ITEM || f->kind == FACT_SEEN || (f->kind == FACT_TAKEN && has_number))
		return inside;
	return find_in_list(s, r->taken, r->taken_count == 1, f, has_number);
}

/* A phone has one built-in storage, however events describe it. May return NO_ITEM. */
static uint32_t find_built_in(const struct shelf *s, uint32_t life, const struct fact *f)
{
	const struct rack *r = &s->rack[life];
	const bool has_one = r->count == 1
			     && s->lives->life[life].type == TRAC__DEVICE_TYPE__SMARTPHONE;
	for (uint32_t at = r->first; at != NO_ITEM; at = s->item[at].next) {
		const struct item *i = &s->item[at];
		if ((has_one || i->number == NO_ITEM) && i->looks.last != f->event
		    && i->state != DATA_DESTROYED)
			return at;
	}
	return NO_ITEM;
}

static uint32_t find_item(struct shelf *s, uint32_t life, const struct fact *f)
{
	uint32_t item = shelf_find(s, f);
	if (life == IN_STOCK || f->kind == FACT_EMPTY || !fact_is_about_disk(f))
		return item;
	const struct life *device = &s->lives->life[life];
	const bool is_phone = life_is_phone(device);
	if (item != NO_ITEM && !(is_phone && phone_names_storage(device, s->item[item].said)))
		return item;
	item = find_best(s, life, f, false);
	if (item == NO_ITEM && is_phone && !fact_is_fitting(f))
		item = find_built_in(s, life, f);
	return item == NO_ITEM ? shelf_add_unnamed(s) : item;
}

/* Returns the disk without a number that a new number is taken to denote, or NO_ITEM. */
static uint32_t find_unnamed(const struct shelf *s, uint32_t life, uint32_t item,
			     const struct fact *f)
{
	const struct item *i = &s->item[item];
	return i->known || i->number == NO_ITEM ? NO_ITEM : find_best(s, life, f, true);
}

/* --- applying facts --- */

static void prepare_device(struct part_work *w, uint32_t life, uint32_t item, const struct fact *f)
{
	struct shelf *s = &w->shelf;
	struct rack *r = &s->rack[life];
	const uint32_t unnamed = find_unnamed(s, life, item, f);
	if (unnamed != NO_ITEM) {
		shelf_adopt(s, item, unnamed);
		shelf_put(s, item, life);
		passage_adopt(w, item, unnamed);
	}
	if (fact_is_fitting(f) && r->count == 0 && !r->none && !event_fills_empty_device(f->event))
		r->missing = true;
	s->item[item].was_installed = s->item[item].known;
}

/* Returns the copy of the item `first` to which the fact was applied, or NO_ITEM. */
static uint32_t apply_fact(struct part_work *w, uint32_t life, const struct fact *f,
			   struct life_line *line, uint32_t first)
{
	const uint32_t item = parts_choose_item(w, life, f, line, first);
	struct item *disk = item != NO_ITEM && fact_is_about_disk(f) ? &w->shelf.item[item] : NULL;
	if (disk && life != IN_STOCK)
		prepare_device(w, life, item, f);
	const Trac__MediumType first_type = disk ? disk->looks.type : 0;
	parts_apply_to_item(w, life, f, line, first, item);
	/* A disk kept its first type, even "other", and had a keeper only if it had a number. */
	if (first_type)
		disk->looks.type = first_type;
	if (disk && disk->number == NO_ITEM)
		w->track[item].keeper = NULL;
	return item;
}

static void remove_all_disks(struct part_work *w, const struct record *r)
{
	const struct fact removal = { .kind = FACT_TAKEN, .event = r->fact.event };
	struct rack *rack = &w->shelf.rack[r->life];
	rack->emptied |= shelf_has_data(&w->shelf, r->life);
	for (unsigned left = rack->count; left > 0; left--)
		apply_fact(w, r->life, &removal, r->line, rack->first);
	passage_note_none(w, r->life, r->line->input);
}

bool former_is_about_removed_disk(const struct shelf *s, const struct record *r)
{
	if (r->life == IN_STOCK || r->fact.kind == FACT_TAKEN || !event_medium(r->fact.event))
		return false;
	uint32_t at = r->number;
	while (at != NO_ITEM && s->item[at].taken_from != r->life)
		at = s->item[at].copy;
	return at != NO_ITEM && s->rack[r->life].away;
}

void former_apply(struct part_work *w, const struct record *r)
{
	const struct fact *f = &r->fact;
	const uint32_t life = former_is_about_removed_disk(&w->shelf, r) ? IN_STOCK : r->life;
	/* A new disk without a description was ignored. */
	if (f->kind == FACT_NEW && !f->medium && !f->part)
		return;
	if (f->kind == FACT_EMPTY && life != IN_STOCK)
		remove_all_disks(w, r);
	const uint32_t first = r->is_unusable ? NO_ITEM : find_item(&w->shelf, life, f);
	alarm_heal(w, apply_fact(w, life, f, r->line, first), life, f);
}

void former_add_seen_disk(struct part_work *w, uint32_t life, const struct fact *f,
			  struct life_line *line)
{
	const uint32_t item = find_item(&w->shelf, life, f);
	if (item != NO_ITEM && !w->shelf.item[item].known
	    && find_unnamed(&w->shelf, life, item, f) == NO_ITEM)
		apply_fact(w, life, f, line, item);
}

void former_forget_removed_disks(struct rack *r)
{
	r->taken = NO_ITEM;
	r->taken_count = 0;
}
