/* Applies each fact about a disk to its entry in the census, and lists the resulting entries. */
#include <stdlib.h>
#include <string.h>

#include "proto/history/part_work.h"

/* At most this many disks of a device are listed after they have gone into other devices. */
#define MOVED_ON_MAX 4
/* The first number of an entry is sought in this many mentions, which bounds the work. */
#define OPENING_SEARCH_MAX 64

/* --- one entry --- */

/* Returns the entry of the disk that the device came with, or NO_MENTION. */
static uint32_t find_arrival_entry(const struct account *a)
{
	const struct mention *first = a->stay.at;
	return a->stay.count > 0 && first->source == MENTION_ARRIVAL ? first->entry : NO_MENTION;
}

/* Returns the record by which others cite an entry, or NULL. That is its first record. One with a
 * number is preferred to an inventory or a failure without, which may be of a similar disk. */
static const struct mention *find_opening(const struct stay_mentions *stay, uint32_t entry)
{
	const struct mention *first = NULL;
	for (const struct mention *m = stay->at + entry; m < stay->at + stay->count; m++) {
		if (first && m - first > OPENING_SEARCH_MAX)
			break;
		if (!m->fact || m->entry != entry)
			continue;
		if (m->traits.number != NO_NUMBER
		    || (!first && m->fact->kind != FACT_SEEN && m->fact->kind != FACT_FAILED))
			return m;
		first = first ? first : m;
	}
	return first;
}

static struct census_entry open_entry(struct part_work *w, uint32_t life, uint32_t entry)
{
	const struct account *a = &w->census.account[life];
	const struct mention *m = &a->stay.at[entry];
	struct census_entry e = { 0 };
	if (entry == find_arrival_entry(a)) {
		e = shelf_arrival_entry(&w->shelf, life);
		w->shelf.rack[life].unseen = (struct census_entry){ 0 };
	} else {
		e.is_fitted = fact_is_fitting(m->fact);
		e.may_be_duplicate = m->may_be_duplicate;
		w->shelf.rack[life].unsure_disks += e.may_be_duplicate
						    && m->leaves_with == NO_MENTION;
	}
	e.is_original = m->is_original;
	e.is_by_elimination = m->is_by_elimination;
	w->lives->life[life].original_disks += a->stay.is_first_stay && !e.is_fitted
					       && !m->traits.is_spare;
	/* Several disks may be original, so each is identified by one of its events. */
	const struct mention *first = find_opening(&a->stay, entry);
	if (first) {
		e.opened = first->input;
		e.position = first->fact->position;
	}
	return e;
}

static bool is_in_other_device(const struct shelf *s, uint32_t item, uint32_t life)
{
	return item != NO_ITEM && s->item[item].home != IN_STOCK && s->item[item].home != life;
}

/* Returns true if the fact shows that a disk was removed when another one was fitted. */
static bool implies_removal(const struct shelf *s, const struct record *r,
			    const struct census_entry *e)
{
	if (!e->displaced_by || e->removal)
		return false;
	if (r->fact.kind == FACT_DESTROYED)
		return true;
	return medium_cites_entry(r->fact.medium)
	       && (s->rack[r->life].away || is_in_other_device(s, r->number, r->life));
}

/* Returns true if the fact leaves a removed disk outside its device. */
static bool stays_outside(const struct record *r, const struct item *i)
{
	const enum fact_kind kind = r->fact.kind;
	if (!i->known || i->home == r->life || kind == FACT_SEEN || fact_is_fitting(&r->fact))
		return false;
	if (medium_cites_entry(r->fact.medium))
		return i->taken_from != IN_STOCK || i->home != IN_STOCK;
	return i->taken_from == r->life;
}

static uint32_t find_item(struct part_work *w, const struct record *r, uint32_t entry)
{
	struct shelf *s = &w->shelf;
	uint32_t *item = &w->census.account[r->life].item[entry];
	if (*item == NO_ITEM && r->number != NO_ITEM)
		*item = shelf_find_copy(s, r->life, r->number);
	return *item;
}

/* The removal of a disk may be recorded after its fitting in another device, as in an exchange. */
static bool is_late_removal(const struct shelf *s, const struct record *r, uint32_t item)
{
	return r->fact.kind == FACT_TAKEN && is_in_other_device(s, item, r->life)
	       && s->item[item].entry.is_fitted && !event_returns_disk(r->fact.event);
}

static void apply_to_entry(struct part_work *w, const struct record *r, uint32_t entry)
{
	struct shelf *s = &w->shelf;
	uint32_t item = find_item(w, r, entry);
	const bool is_new = item == NO_ITEM;
	struct census_entry e = is_new ? open_entry(w, r->life, entry) : s->item[item].entry;
	if (item != NO_ITEM && s->item[item].obsolete && fact_is_good_news(&r->fact)
	    && r->fact.kind != FACT_ERASED)
		return;
	if (is_late_removal(s, r, item)) {
		passage_note_moved(w, r->life);
		return;
	}
	const bool was_removed = implies_removal(s, r, &e);
	if (item == NO_ITEM && (r->number == NO_ITEM || was_removed))
		item = shelf_add_unnamed(s);
	if (item != NO_ITEM && was_removed && !is_in_other_device(s, item, r->life)) {
		const struct fact removal = { .kind = FACT_TAKEN, .event = r->fact.event };
		parts_follow(w, r->life, &removal, r->line, NO_ITEM, item);
		e.removal = r->line->input;
	}
	uint32_t life = r->life;
	if (item != NO_ITEM && (was_removed || stays_outside(r, &s->item[item])))
		life = IN_STOCK;
	/* A wipe in a device that was found empty shows that it may not have been. */
	if (life == IN_STOCK && r->fact.kind == FACT_ERASED && !medium_cites_entry(r->fact.medium)
	    && s->rack[r->life].emptied && !s->rack[r->life].away)
		passage_note_missing(w, r->life);
	item = parts_follow(w, life, &r->fact, r->line, r->number, item);
	if (item == NO_ITEM)
		return;
	if (is_new && (e.is_original || !w->census.account[r->life].stay.at[entry].traits.is_spare))
		parts_require(w, item, r->life);
	alarm_heal(w, item, r->life, &r->fact);
	w->census.account[r->life].item[entry] = item;
	struct item *i = &s->item[item];
	if (i->home != r->life && i->taken_from != r->life)
		return;
	/* An empty device shows what was last done to its disk. */
	const bool is_closed_here = life == IN_STOCK && i->by == r->line && item_is_clean(i)
				    && !s->rack[r->life].away;
	s->rack[r->life].former = is_closed_here ? i->state : DATA_UNKNOWN;
	if (i->home == r->life)
		e.removal = NULL;
	if (r->fact.kind == FACT_TAKEN)
		e.removal = r->line->input;
	e.is_presumed_removed &= e.removal && r->fact.kind != FACT_TAKEN;
	if (r->fact.kind == FACT_SEEN || fact_is_fitting(&r->fact)) {
		e.displaced_by = NULL;
		e.is_retired = false;
	}
	if (e.is_fitted && fact_is_fitting(&r->fact))
		passage_note_fitted(w, item, r->life, r->line->input);
	else if (r->fact.medium && r->fact.medium->original)
		passage_note_fitted(w, item, r->life, NULL);
	i->entry = e;
}

/* --- one fact --- */

/* A failure that names none of several disks counts for each disk that it could mean. */
static void fail_possible_disks(struct part_work *w, const struct record *r,
				const struct mention *m)
{
	const struct account *a = &w->census.account[r->life];
	const struct fact failure = { .kind = FACT_FAILED, .event = r->fact.event };
	for (uint32_t entry = 0; entry < r->mention; entry++) {
		const struct disk_traits *t = &a->stay.at[entry].traits;
		const uint32_t item = a->item[entry];
		if (item != NO_ITEM && w->shelf.item[item].state != DATA_DESTROYED && !t->is_retired
		    && (a->stay.is_phone
			|| looks_agree(&w->shelf.item[item].looks, &m->traits.looks)
			|| looks_agree(&t->looks, &m->traits.looks)))
			parts_follow(w, IN_STOCK, &failure, r->line, NO_ITEM, item);
	}
}

static void apply_unmatched(struct part_work *w, const struct record *r, const struct mention *m)
{
	if (fact_is_good_news(&r->fact))
		r->line->notes |= NOTE_AMBIGUOUS;
	if (m && r->fact.kind == FACT_FAILED)
		fail_possible_disks(w, r, m);
	w->shelf.rack[r->life].unsure_disks += m && r->fact.kind == FACT_DESTROYED;
}

/* Takes out the disk that a removal may be of (rule 5 in doc/spec/devices.md). */
static void presume_removal(struct part_work *w, const struct record *r, uint32_t entry)
{
	struct record removal = { .line = r->line, .life = r->life, .number = NO_ITEM };
	removal.fact = (struct fact){ .kind = FACT_TAKEN, .event = r->fact.event };
	apply_to_entry(w, &removal, entry);
	const uint32_t item = w->census.account[r->life].item[entry];
	if (item != NO_ITEM)
		w->shelf.item[item].entry.is_presumed_removed = true;
}

/* Keeps the arrival's entry open, although another disk is now recorded in the device. */
static void keep_arrival_open(struct part_work *w, const struct record *r, const struct mention *m)
{
	const struct account *a = &w->census.account[r->life];
	struct census_entry *unseen = &w->shelf.rack[r->life].unseen;
	const uint32_t arrival = find_arrival_entry(a);
	if (arrival == NO_MENTION || arrival == m->entry || a->item[arrival] != NO_ITEM
	    || unseen->displaced_by
	    || (a->item[m->entry] != NO_ITEM && fact_is_good_news(&r->fact)))
		return;
	*unseen = shelf_arrival_entry(&w->shelf, r->life);
	unseen->displaced_by = r->line->input;
}

/* A fitted disk may have replaced any other, unless a removal has made space for it. */
static void displace_disks(struct shelf *s, const struct record *r)
{
	struct rack *rack = &s->rack[r->life];
	if (rack->free_bays > 0) {
		rack->free_bays--;
		return;
	}
	for (uint32_t at = rack->first; at != NO_ITEM; at = s->item[at].next) {
		if (!s->item[at].entry.displaced_by && !event_fills_empty_device(r->fact.event))
			s->item[at].entry.displaced_by = r->line->input;
	}
}

/* Moves all disks of a device to stock after an event that states that it has none. */
static void remove_all_disks(struct part_work *w, const struct record *r)
{
	struct rack *rack = &w->shelf.rack[r->life];
	const uint32_t arrival = find_arrival_entry(&w->census.account[r->life]);
	struct record removal = *r;
	removal.fact.kind = FACT_TAKEN;
	rack->emptied |= shelf_has_data(&w->shelf, r->life);
	if (arrival != NO_MENTION && w->census.account[r->life].item[arrival] == NO_ITEM)
		apply_to_entry(w, &removal, arrival);
	for (unsigned left = rack->count; left > 0 && rack->first != NO_ITEM; left--) {
		w->shelf.item[rack->first].entry.removal = r->line->input;
		parts_follow(w, r->life, &removal.fact, r->line, NO_ITEM, rack->first);
	}
	passage_note_none(w, r->life, r->line->input);
	parts_follow(w, r->life, &r->fact, r->line, NO_ITEM, NO_ITEM);
	alarm_heal(w, NO_ITEM, r->life, &r->fact);
}

static bool concerns_entry(const struct record *r)
{
	return r->life != IN_STOCK && !r->is_unusable && fact_is_about_disk(&r->fact);
}

static void apply_record(struct part_work *w, const struct record *r)
{
	if (!concerns_entry(r) || r->fact.kind == FACT_CAME) {
		const uint32_t item = parts_follow(w, r->life, &r->fact, r->line, r->number,
						   NO_ITEM);
		alarm_heal(w, item, r->life, &r->fact);
		return;
	}
	const struct mention *m = census_read(&w->census, &w->shelf, r);
	if (r->fact.kind == FACT_EMPTY) {
		remove_all_disks(w, r);
	} else if (!m || m->entry == NO_MENTION) {
		apply_unmatched(w, r, m);
	} else {
		if (m->leaves_with != NO_MENTION)
			presume_removal(w, r, m->leaves_with);
		keep_arrival_open(w, r, m);
		if (fact_is_fitting(&r->fact))
			displace_disks(&w->shelf, r);
		apply_to_entry(w, r, m->entry);
	}
}

/* Returns the next record if it belongs to the line, or else NULL. */
static const struct record *peek_record(const struct census *l, const struct life_line *line)
{
	return l->next < l->count && l->record[l->next].line == line ? &l->record[l->next] : NULL;
}

void parts_apply(struct part_work *w, const struct life_line *line)
{
	for (const struct record *r; (r = peek_record(&w->census, line)); w->census.next++)
		apply_record(w, r);
}

bool parts_is_about_removed_disk(struct part_work *w, const struct life_line *line)
{
	const struct record *r = peek_record(&w->census, line);
	if (!r || !concerns_entry(r))
		return false;
	uint32_t item = shelf_find_copy(&w->shelf, r->life, r->number);
	if (!medium_cites_entry(r->fact.medium))
		return item != NO_ITEM && w->shelf.item[item].taken_from == r->life;
	const struct mention *m = census_read(&w->census, &w->shelf, r);
	if (!m || m->entry == NO_MENTION)
		return false;
	item = find_item(w, r, m->entry);
	if (item == NO_ITEM)
		return w->shelf.rack[r->life].unseen.displaced_by;
	const struct census_entry *e = &w->shelf.item[item].entry;
	return e->removal || e->displaced_by;
}

/* --- events of a member that does not have the device --- */

/* Returns the only disk that the author has removed from the device and now cites, or NO_ITEM. */
static uint32_t find_own_removed_disk(const struct shelf *s, uint32_t life, const Trac__Medium *m,
				      const char *author)
{
	uint32_t found = NO_ITEM;
	unsigned count = 0;
	for (uint32_t at = s->rack[life].taken; m && at != NO_ITEM; at = s->item[at].next) {
		const struct census_entry *e = &s->item[at].entry;
		if (e->removal && !strcmp(e->removal->author, author)
		    && ((m->original && e->is_original)
			|| census_is_cited(m, e->opened, e->position))) {
			found = at;
			count++;
		}
	}
	return count == 1 ? found : NO_ITEM;
}

static bool is_recorded_disk(const struct shelf *s, uint32_t life, const struct fact *f,
			     uint32_t number)
{
	const struct looks seen = looks_of(f, number != NO_ITEM);
	if (number != NO_ITEM && s->item[number].known)
		return true;
	for (uint32_t at = s->rack[life].first; at != NO_ITEM; at = s->item[at].next) {
		const struct item *i = &s->item[at];
		if ((number == NO_ITEM || i->number == NO_ITEM) && i->state != DATA_DESTROYED
		    && looks_agree(&i->looks, &seen))
			return f->event->identified->n_medium <= s->rack[life].count;
	}
	return false;
}

static void add_disk_seen_by_stranger(struct part_work *w, uint32_t life, const struct fact *f,
				      struct life_line *line)
{
	struct shelf *s = &w->shelf;
	const uint32_t number = shelf_find(s, f);
	if (is_recorded_disk(s, life, f, number))
		return;
	const uint32_t unnamed = number == NO_ITEM ? shelf_add_unnamed(s) : NO_ITEM;
	const uint32_t item = parts_follow(w, life, f, line, number, unnamed);
	if (item == NO_ITEM || s->item[item].home != life)
		return;
	s->item[item].entry = (struct census_entry){ line->input, .position = f->position };
	w->census.account[life].end = 0;
}

/* Returns true if the number of a removed disk shows that the disk which counts as removed with it
 * is another, and may thus still be in the device. */
static bool refutes_presumed_removal(struct shelf *s, uint32_t life, uint32_t removed,
				     const struct fact *f)
{
	const uint32_t number = shelf_find(s, f);
	for (uint32_t at = s->rack[life].taken; number != NO_ITEM && at != NO_ITEM;
	     at = s->item[at].next) {
		const struct item *i = &s->item[at];
		if (at != removed && i->entry.is_presumed_removed && i->number != NO_ITEM
		    && i->number != number)
			return true;
	}
	return false;
}

void parts_apply_from_stranger(struct part_work *w, uint32_t life, struct life_line *line)
{
	struct fact fact[FACTS_MAX];
	struct shelf *s = &w->shelf;
	const unsigned count = event_facts(line->input->event, fact);
	for (const struct fact *f = fact; f < fact + count; f++) {
		const uint32_t own = find_own_removed_disk(s, life, f->medium, line->input->author);
		if (own != NO_ITEM && f->medium == event_medium(f->event)) {
			line->notes &= ~(unsigned)(NOTE_NOT_KEEPER | NOTE_CUSTODY);
			if (refutes_presumed_removal(s, life, own, f))
				passage_note_missing(w, life);
			alarm_heal(w, parts_follow(w, IN_STOCK, f, line, NO_ITEM, own), IN_STOCK,
				   f);
		} else if (f->kind == FACT_SEEN && f->medium && shelf_knows_media(s, life)
			   && !s->rack[life].away) {
			add_disk_seen_by_stranger(w, life, f, line);
		}
	}
}

/* --- the result --- */

static struct disk_entry describe_entry(const struct item *i)
{
	const struct census_entry *e = &i->entry;
	struct disk_entry d = {
		.serial = i->said,
		.is_wwn = i->ident.kind == TRAC__IDENTIFIER_KIND__WWN,
		.model = i->looks.model,
		.type = i->type,
		.capacity_bytes = i->looks.size,
		.data = disk_data(i->state, i->by),
		.by = i->by,
		.sensitivity = i->sensitivity,
		.opened = e->opened,
		.position = e->position,
		.is_original = e->is_original,
		.is_by_elimination = e->is_by_elimination,
		.may_be_duplicate = e->may_be_duplicate,
		.is_presumed_removed = e->is_presumed_removed,
		.is_fitted = e->is_fitted,
		.is_retired = e->is_retired || i->obsolete,
	};
	if (e->removal) {
		d.moved_by = e->removal;
		d.place = event_returns_disk(e->removal->event) ? DISK_RETURNED : DISK_REMOVED;
	} else if (e->displaced_by) {
		d.moved_by = e->displaced_by;
		d.place = DISK_DISPLACED;
	}
	return d;
}

static void list_moved_on(struct part_work *w, uint32_t life)
{
	const struct account *a = &w->census.account[life];
	struct life *l = &w->lives->life[life];
	for (uint32_t entry = 0; entry < a->stay.count && l->moved_on_count < MOVED_ON_MAX;
	     entry++) {
		const struct item *i = a->item[entry] == NO_ITEM ? NULL
								 : &w->shelf.item[a->item[entry]];
		if (!i || !i->said || item_is_clean(i) || i->home == life || i->taken_from == life)
			continue;
		struct disk_entry d = describe_entry(&(struct item){ 0 });
		d.serial = i->said;
		d.is_wwn = i->ident.kind == TRAC__IDENTIFIER_KIND__WWN;
		d.data = disk_data(i->state, i->by);
		d.was_original = a->stay.at[entry].is_original && i->entry.is_fitted;
		l->disk[l->disk_count + l->moved_on_count++] = d;
	}
}

void parts_list_entries(struct part_work *w, uint32_t life)
{
	const struct shelf *s = &w->shelf;
	const struct rack *rack = &s->rack[life];
	struct life *l = &w->lives->life[life];
	l->disk = malloc((rack->count + rack->taken_count + 1 + MOVED_ON_MAX) * sizeof *l->disk);
	/* If the device's recorded disks are now in others, only an inventory tells what it has. */
	const bool is_emptied = shelf_has_unseen_disk(s, life) && !rack->unseen.displaced_by
				&& passage_has_disks(w, life);
	l->disk_missing = rack->missing || is_emptied;
	if (shelf_has_unseen_disk(s, life) && !is_emptied
	    && (rack->count > 0 || device_has_medium(l->type))) {
		const struct item unseen = { .entry = shelf_arrival_entry(s, life),
					     .sensitivity = rack->sensitivity };
		l->disk[l->disk_count++] = describe_entry(&unseen);
	}
	for (uint32_t at = rack->taken; at != NO_ITEM; at = s->item[at].next)
		l->disk[l->disk_count++] = describe_entry(&s->item[at]);
	for (uint32_t at = rack->first; at != NO_ITEM; at = s->item[at].next)
		l->disk[l->disk_count++] = describe_entry(&s->item[at]);
	list_moved_on(w, life);
}
