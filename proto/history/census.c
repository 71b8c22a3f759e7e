/* Collects what the events state about disks, and divides it into the stays of each device. */
#include "proto/history/census.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/event/id.h"

/* The search for a disk's last place examines at most this many of its records. */
#define NEIGHBOURS_EXAMINED 16
/* A device's type is taken from this many of its first events. */
#define TYPED_LINES_MAX 64

/* --- records --- */

/* A phone's type may be recorded after its wipe. */
static bool is_phone(const struct life *l)
{
	struct life typed = { .type = l->type, .ident = l->ident, .ident_count = l->ident_count };
	for (unsigned i = 0; i < l->line_count && i < TYPED_LINES_MAX; i++) {
		const Trac__DeviceType type = event_device_type(l->line[i].input->event);
		if (type && type != TRAC__DEVICE_TYPE__DEVICE_OTHER && line_counts(&l->line[i]))
			typed.type = type;
	}
	return life_is_phone(&typed);
}

void census_add(struct census *l, struct shelf *s, uint32_t life, struct life_line *line)
{
	struct fact fact[FACTS_MAX];
	const unsigned count = event_facts(line->input->event, fact);
	for (unsigned i = 0; i < count; i++) {
		ARRAY_MORE(l->record, l->count, l->capacity);
		struct record *r = &l->record[l->count++];
		*r = (struct record){ .fact = fact[i], .line = line, .life = life };
		r->next_of_device = r->previous_of_number = NO_RECORD;
		r->is_unusable = !shelf_name(s, &fact[i], &r->number);
	}
}

static void link_to_device(struct census *l, struct shelf *s, uint32_t at)
{
	struct record *r = &l->record[at];
	struct account *a = &l->account[r->life];
	const struct life *device = &s->lives->life[r->life];
	if (a->last_record == NO_RECORD)
		a->stay.is_phone = s->rack[r->life].is_phone = is_phone(device);
	else
		l->record[a->last_record].next_of_device = at;
	a->last_record = at;
	if (a->stay.is_phone && r->number != NO_ITEM
	    && phone_names_storage(device, s->item[r->number].said))
		r->number = NO_ITEM;
}

void census_link(struct census *l, struct shelf *s)
{
	l->account = calloc((size_t)s->rack_count + 1, sizeof *l->account);
	for (uint32_t life = 0; life < s->rack_count; life++)
		l->account[life].last_record = NO_RECORD;
	for (uint32_t at = 0; at < l->count; at++) {
		struct record *r = &l->record[at];
		if (r->number != NO_ITEM) {
			r->number = shelf_identify(s, r->number, &r->fact);
			r->is_unusable = r->number == NO_ITEM;
		}
		if (r->is_unusable || !fact_is_about_disk(&r->fact))
			continue;
		if (r->life != IN_STOCK)
			link_to_device(l, s, at);
		if (r->number == NO_ITEM)
			continue;
		struct item *i = &s->item[r->number];
		if (r->life != IN_STOCK) {
			if (!i->first_move && i->last_life != IN_STOCK && i->last_life != r->life)
				i->first_move = r->line->input;
			i->last_life = r->life;
		}
		r->previous_of_number = i->last_record;
		i->last_record = at;
		if (!i->first_record)
			i->first_record = r->line->input;
		if (fact_shows_disk_intact(&r->fact))
			i->last_use = r->line->input;
		if (r->fact.kind == FACT_DESTROYED && !i->destruction)
			i->destruction = r->line->input;
	}
}

void census_clear(struct census *l, uint32_t life_count)
{
	for (uint32_t life = 0; l->account && life < life_count; life++) {
		free(l->account[life].stay.at);
		free(l->account[life].item);
	}
	free(l->account);
	free(l->record);
}

/* --- the mentions of a stay --- */

static void add_mention(struct account *a, struct shelf *s, struct mention m, uint32_t item)
{
	if (a->stay.count == a->capacity) {
		a->capacity = 2 * a->capacity + 4;
		a->stay.at = reallocarray(a->stay.at, a->capacity, sizeof *a->stay.at);
		a->item = reallocarray(a->item, a->capacity, sizeof *a->item);
	}
	m.cited = m.namesake = NO_MENTION;
	if (m.traits.number != NO_NUMBER) {
		/* The item may still have the index of a mention in another stay. */
		uint32_t *last = &s->item[m.traits.number].last_mention;
		if (*last < a->stay.count && a->stay.at[*last].traits.number == m.traits.number)
			m.namesake = *last;
		*last = a->stay.count;
	}
	a->item[a->stay.count] = item;
	a->stay.at[a->stay.count++] = m;
}

static void add_earlier_entries(struct account *a, struct shelf *s, uint32_t first)
{
	for (uint32_t at = first; at != NO_ITEM; at = s->item[at].next) {
		const struct item *i = &s->item[at];
		const struct disk_traits traits = {
			.number = i->number,
			.looks = i->looks,
			.removal = i->entry.removal,
			.destruction = i->state == DATA_DESTROYED ? i->since : NULL,
			.is_original = i->entry.is_original,
			.is_retired = i->entry.is_retired || i->obsolete,
			.is_displaced = i->entry.displaced_by != NULL,
			.has_old_data = !i->outdated && data_is_left(i->state)
					&& i->entry.is_original,
			.is_spare = i->entry.is_fitted,
		};
		add_mention(a, s, (struct mention){ MENTION_EARLIER, .traits = traits }, at);
	}
}

bool census_is_cited(const Trac__Medium *m, const struct life_input *opened, unsigned position)
{
	const ProtobufCBinaryData *id = opened ? &opened->event->id : NULL;
	if (!id || id->len != EVENT_ID_SIZE || m->entry.len != EVENT_ID_SIZE
	    || m->entry_position != position)
		return false;
	return !memcmp(id->data, m->entry.data, EVENT_ID_SIZE)
	       || event_id_is_copy(id->data, m->entry.data)
	       || event_id_is_copy(m->entry.data, id->data);
}

static uint32_t find_cited(const struct account *a, const struct shelf *s, const struct record *r)
{
	for (uint32_t i = 0; i < a->stay.count && i < LOOKUP_EVENTS_MAX; i++) {
		const struct mention *m = &a->stay.at[i];
		struct census_entry e = { 0 };
		if (m->source == MENTION_ARRIVAL)
			e = shelf_arrival_entry(s, r->life);
		else if (m->source == MENTION_EARLIER)
			e = s->item[a->item[i]].entry;
		else if (m->fact->kind != FACT_EMPTY)
			e = (struct census_entry){ m->input, .position = m->fact->position };
		if (census_is_cited(r->fact.medium, e.opened, e.position))
			return i;
	}
	return NO_MENTION;
}

/* Returns true if `other` shows the disk of `own` in another device of the same workshop. */
static bool is_in_other_device(const struct record *own, const struct record *other)
{
	const struct life_input *a = own->line->input, *b = other->line->input;
	return other->life != IN_STOCK && other->life != own->life && a != b
	       && !medium_cites_entry(other->fact.medium) && !strcmp(a->author, b->author);
}

/* Returns true if the disk was in another device after this one had arrived. */
static bool came_from_other_device(const struct census *l, const struct rack *rack,
				   const struct record *r)
{
	uint32_t at = r->previous_of_number;
	for (unsigned n = 0; rack->arrival && at != NO_RECORD && n < NEIGHBOURS_EXAMINED; n++) {
		const struct record *other = &l->record[at];
		if (is_in_other_device(r, other))
			return order_compare(other->line->input, rack->arrival) > 0;
		at = other->previous_of_number;
	}
	return false;
}

static void add_record(struct census *l, struct shelf *s, struct record *r)
{
	struct account *a = &l->account[r->life];
	struct mention m = { MENTION_EVENT, &r->fact, r->line->input, .traits.number = r->number };
	const bool cites = r->fact.medium && r->fact.medium->has_entry;
	const uint32_t cited = cites ? find_cited(a, s, r) : NO_MENTION;
	r->mention = NO_MENTION;
	if (cites && cited == NO_MENTION && r->number == NO_ITEM && fact_is_good_news(&r->fact))
		return;
	m.traits.looks = looks_of(&r->fact, r->number != NO_ITEM);
	if (r->number != NO_ITEM) {
		const struct item *i = &s->item[r->number];
		const struct looks later = { i->type, i->size, .last = r->fact.event };
		looks_merge(&m.traits.looks, &later);
		m.traits.first_record = i->first_record;
		m.traits.last_use = i->last_use;
		m.traits.destruction = i->destruction;
		m.traits.is_spare = (cites && cited == NO_MENTION)
				    || came_from_other_device(l, &s->rack[r->life], r);
	}
	r->mention = a->stay.count;
	add_mention(a, s, m, NO_ITEM);
	a->stay.at[r->mention].cited = cited;
}

/* Returns true if the device comes back from use between two lines. A report that follows a
 * departure still belongs to the stay, until the device leaves a second time. */
static bool is_stay_over(const struct life_line *from, const struct life_line *to, bool *has_left)
{
	const bool had_left = *has_left;
	bool is_shipped = false;
	for (const struct life_line *line = from + 1; line < to; line++) {
		const Trac__Event *e = line->input->event;
		const enum movement movement = kind_movement(kind_by_tag(e->body_case));
		if (!line_counts(line))
			continue;
		if (e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT) {
			is_shipped = true;
			continue;
		}
		if ((movement == MOVEMENT_ARRIVAL && *has_left)
		    || (is_shipped && line_is_from_donor(line))
		    || (movement == MOVEMENT_DEPARTURE && had_left)
		    || e->body_case == TRAC__EVENT__BODY_RETURNED)
			return true;
		*has_left |= movement == MOVEMENT_DEPARTURE;
	}
	return false;
}

/* Returns the first hand-over from that line on, or NULL. */
static const struct life_input *find_hand_over(const struct life *l, const struct life_line *line)
{
	for (; line < l->line + l->line_count; line++) {
		if (line->input->event->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
		    && line_counts(line))
			return line->input;
	}
	return NULL;
}

/* Marks the disks that another device has had before this one left. What becomes of a disk later
 * must not change how the device left. */
static void mark_shared_disks(struct stay_mentions *stay, const struct shelf *s,
			      const struct record *first)
{
	const struct life_input *left = find_hand_over(&s->lives->life[first->life], first->line);
	for (struct mention *m = stay->at; m < stay->at + stay->count; m++) {
		const struct life_input *move = m->traits.number == NO_NUMBER
							? NULL
							: s->item[m->traits.number].first_move;
		m->traits.is_in_other_device = move && (m->fact || m->traits.has_old_data)
					       && (!left || order_compare(move, left) < 0);
	}
}

static void read_stay(struct census *l, struct shelf *s, uint32_t first)
{
	const uint32_t life = l->record[first].life;
	const struct rack *rack = &s->rack[life];
	struct account *a = &l->account[life];
	bool has_left = rack->away;
	a->stay.count = 0;
	a->stay.has_unsure_past = rack->unsure_disks > 0;
	a->stay.is_first_stay = !rack->has_returned;
	if (shelf_has_unseen_disk(s, life)) {
		struct mention arrival = { MENTION_ARRIVAL, .traits.number = NO_NUMBER };
		arrival.traits.is_original = shelf_arrival_entry(s, life).is_original;
		arrival.traits.is_displaced = rack->unseen.displaced_by != NULL;
		add_mention(a, s, arrival, NO_ITEM);
	}
	add_earlier_entries(a, s, rack->first);
	add_earlier_entries(a, s, rack->taken);
	const uint32_t known = a->stay.count;
	for (uint32_t at = first, last = first; at != NO_RECORD;
	     at = l->record[at].next_of_device) {
		a->stay.is_continued = is_stay_over(l->record[last].line, l->record[at].line,
						    &has_left);
		if (a->stay.is_continued)
			break;
		add_record(l, s, &l->record[at]);
		last = at;
		a->end = at + 1;
	}
	mark_shared_disks(&a->stay, s, &l->record[first]);
	if (a->stay.count > 0)
		match_disks(&a->stay);
	/* If a record shows that two earlier entries are one disk, it names the unnamed one. */
	for (uint32_t i = 0; i < known; i++) {
		if (a->item[i] != NO_ITEM && a->stay.at[i].traits.number == NO_NUMBER)
			a->item[a->stay.at[i].entry] = a->item[i];
	}
}

const struct mention *census_read(struct census *l, struct shelf *s, const struct record *r)
{
	const struct account *a = &l->account[r->life];
	const uint32_t at = (uint32_t)(r - l->record);
	if (at >= a->end)
		read_stay(l, s, at);
	return r->mention == NO_MENTION ? NULL : &a->stay.at[r->mention];
}
