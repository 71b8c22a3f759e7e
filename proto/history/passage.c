/*
 * Records the passages of devices: every disk that was in a device, and what became of the data
 * that the disk held then. Passages only record what the shelf decides (media.h). Verdicts,
 * certificates and indicators read them, because they evaluate a device as it was when it left.
 */
#include "proto/base/array.h"
#include "proto/history/part_work.h"

/* Limits on the work that the events of one member can cause. Beyond them, disks count as holding
 * data. No real disk comes back so often without being erased. */
#define FOLLOWERS_MAX 16
#define DISKS_MAX (2 * SHELF_MAX)

static struct passage_disk *find_disk(const struct part_work *w, uint32_t passage, uint32_t item)
{
	uint32_t at = passage == NO_PASSAGE ? NO_DISK : w->passage[passage].first_disk;
	while (at != NO_DISK && w->disk[at].item != item)
		at = w->disk[at].next;
	return at == NO_DISK ? NULL : &w->disk[at];
}

/* Appends a disk to a passage, or to none for a loose disk. Returns NULL if there is no space. */
static struct passage_disk *add_disk(struct part_work *w, uint32_t passage, uint32_t item,
				     const struct life_input *at)
{
	struct passage *p = passage == NO_PASSAGE ? NULL : &w->passage[passage];
	if (p && (p->disk_count == MEDIA_MAX || w->disk_count >= DISKS_MAX)) {
		p->overflow = true;
		return NULL;
	}
	ARRAY_MORE(w->disk, w->disk_count, w->disk_room);
	if (p) {
		uint32_t *link = &p->first_disk;
		while (*link != NO_DISK)
			link = &w->disk[*link].next;
		*link = w->disk_count;
		p->disk_count++;
	}
	w->disk[w->disk_count] = (struct passage_disk){ .item = item, .next = NO_DISK, .seen = at };
	return &w->disk[w->disk_count++];
}

/* Returns the disk of a passage, which is added if necessary, and makes it follow its item. */
static struct passage_disk *follow_disk(struct part_work *w, uint32_t passage, uint32_t item,
					const struct life_input *at)
{
	struct passage_disk *d = find_disk(w, passage, item);
	if (!d)
		d = add_disk(w, passage, item, at);
	if (!d)
		return NULL;
	d->uses = w->shelf.item[item].uses;
	if (!d->is_following) {
		d->is_following = true;
		d->next_follower = w->track[item].followers;
		w->track[item].followers = (uint32_t)(d - w->disk);
	}
	return d;
}

void passage_follow(struct part_work *w, uint32_t item)
{
	const struct item *i = &w->shelf.item[item];
	uint32_t *link = &w->track[item].followers;
	for (unsigned count = 0; *link != NO_DISK; count++) {
		struct passage_disk *d = &w->disk[*link];
		/* Once its data are gone, later use of the disk does not concern a passage. No
		 * alarm recalls an unrecorded departure, so a later wipe must not hide it. */
		const bool is_done = d->is_given_up
				     || (d->is_released && !data_is_left(d->data)
					 && d->uses != i->uses);
		if (!is_done && count >= FOLLOWERS_MAX) {
			d->data = DATA_TO_ERASE;
			d->by = NULL;
		}
		if (is_done || count >= FOLLOWERS_MAX) {
			d->is_following = false;
			*link = d->next_follower;
			continue;
		}
		d->said = i->said;
		d->type = i->type;
		d->data = i->state;
		d->by = i->by;
		d->outdated = i->outdated;
		d->wipes = i->wipes;
		d->sensitivity = i->sensitivity;
		d->uses = i->uses;
		link = &d->next_follower;
	}
}

void passage_adopt(struct part_work *w, uint32_t item, uint32_t nameless)
{
	uint32_t *link = &w->track[nameless].followers;
	for (; *link != NO_DISK; link = &w->disk[*link].next_follower)
		w->disk[*link].item = item;
	*link = w->track[item].followers;
	w->track[item].followers = w->track[nameless].followers;
	w->track[nameless].followers = NO_DISK;
}

/* Returns the current passage of a device, or NULL if it has none. */
static struct passage *current(const struct part_work *w, uint32_t life)
{
	const uint32_t at = w->device[life].passage;
	return at == NO_PASSAGE ? NULL : &w->passage[at];
}

bool passage_has_disks(const struct part_work *w, uint32_t life)
{
	const struct passage *p = current(w, life);
	return p && p->disk_count > 0;
}

/* What a device loses after it has left does not change its passage. */
static void update_known(struct part_work *w, uint32_t life)
{
	struct passage *p = current(w, life);
	const struct rack *r = &w->shelf.rack[life];
	if (!p)
		return;
	p->is_known = shelf_knows_media(&w->shelf, life) || (p->is_known && r->away);
	p->overflow |= r->overflow;
}

void passage_note_missing(struct part_work *w, uint32_t life)
{
	w->shelf.rack[life].missing = true;
	update_known(w, life);
}

void passage_note_moved(struct part_work *w, uint32_t life)
{
	struct rack *r = &w->shelf.rack[life];
	r->missing = false;
	r->none |= r->count == 0;
	r->free_bays++;
	update_known(w, life);
}

static void release_disks(struct part_work *w, const struct passage *p)
{
	for (uint32_t at = p->first_disk; at != NO_DISK; at = w->disk[at].next)
		w->disk[at].is_released = true;
}

void passage_end(struct part_work *w, uint32_t life, const struct life_input *at)
{
	struct passage *p = current(w, life);
	if (!p)
		return;
	p->until = at;
	release_disks(w, p);
}

void passage_begin(struct part_work *w, uint32_t life, unsigned cycle, const struct life_input *at)
{
	struct device_track *device = &w->device[life];
	const struct rack *r = &w->shelf.rack[life];
	ARRAY_MORE(w->passage, w->passage_count, w->passage_room);
	const bool stays_empty = r->none && device->passage != NO_PASSAGE;
	w->passage[w->passage_count] = (struct passage){
		.previous = device->passage,
		.cycle = cycle,
		.first_disk = NO_DISK,
		.none_at = stays_empty ? w->passage[device->passage].none_at : NULL,
	};
	device->passage = w->passage_count++;
	for (uint32_t i = r->first; i != NO_ITEM; i = w->shelf.item[i].next) {
		if (w->shelf.item[i].obsolete)
			continue;
		struct passage_disk *d = follow_disk(w, device->passage, i, at);
		if (d)
			d->used = r->arrival == at && r->used;
		passage_follow(w, i);
	}
	update_known(w, life);
}

/* True if the device goes to another owner, with everything in it. A rental is trade, too. */
static bool changes_owner(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT)
		return e->transfer_sent->nature == TRAC__TRANSFER_NATURE__OWNERSHIP;
	if (e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
		return e->made_available->mode != TRAC__MODE__LOAN;
	return e->body_case == TRAC__EVENT__BODY_WEEE_HANDED_OVER;
}

/* Records the first change of owner and the first hand-over with data on the disk. */
static void note_exposure(struct passage_disk *d, const struct life_input *left_at,
			  const struct life_input *handed_at)
{
	if (!d->left_at)
		d->left_at = left_at;
	if (!d->handed_at)
		d->handed_at = handed_at;
}

void passage_leave(struct part_work *w, uint32_t life, const struct life_input *at)
{
	struct passage *p = current(w, life);
	if (!p)
		return;
	const struct life_input *left_at = changes_owner(at->event) ? at : NULL;
	const bool is_hand_over = at->event->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE;
	const struct life_input *handed_at = is_hand_over ? at : NULL;
	if (left_at)
		p->left_at = left_at;
	if (handed_at)
		p->handed_at = handed_at;
	p->has_left_unknown |= (left_at || handed_at) && !p->is_known;
	if (w->shelf.rack[life].away)
		release_disks(w, p);
	for (uint32_t i = p->first_disk; i != NO_DISK; i = w->disk[i].next) {
		struct passage_disk *d = &w->disk[i];
		if (!d->gone && data_is_left(d->data))
			note_exposure(d, left_at, handed_at);
	}
}

void passage_leave_unrecorded(struct part_work *w, uint32_t life, const struct life_input *at)
{
	const struct passage *p = current(w, life);
	for (uint32_t i = p ? p->first_disk : NO_DISK; i != NO_DISK; i = w->disk[i].next) {
		struct passage_disk *d = &w->disk[i];
		d->is_given_up = !d->gone && data_is_left(d->data);
		if (d->is_given_up)
			note_exposure(d, at, NULL);
	}
}

/* Returns true if the disk that `at` reveals has left with its data, before it was recorded. A wipe
 * after the departure does not show that the device left erased. */
static bool has_left_unrecorded(const struct passage *p, const struct item *i,
				const struct life_input *at)
{
	const bool had_data = data_is_left(i->state) || (i->by && i->by->input == at);
	return p->has_left_unknown && !i->foreign && had_data;
}

static void note_gone(struct part_work *w, uint32_t item, uint32_t life,
		      const struct life_input *at)
{
	struct passage_disk *d = find_disk(w, w->device[life].passage, item);
	if (d && !w->shelf.rack[life].away)
		d->gone = at;
	if (d)
		d->is_released = true;
	update_known(w, life);
}

/* A second removal of a disk states where it has gone since, such as back to its donor. */
static void update_destination(struct part_work *w, uint32_t item, const struct life_input *at)
{
	const uint32_t life = w->shelf.item[item].taken_from;
	uint32_t passage = life == IN_STOCK ? NO_PASSAGE : w->device[life].passage;
	for (unsigned n = 0; passage != NO_PASSAGE && n < FOLLOWERS_MAX; n++) {
		struct passage_disk *d = find_disk(w, passage, item);
		if (d) {
			d->gone = at;
			return;
		}
		passage = w->passage[passage].previous;
	}
}

void passage_note(struct part_work *w, uint32_t item, uint32_t from, uint32_t life,
		  const struct fact *f, const struct life_input *at)
{
	const uint32_t home = w->shelf.item[item].home;
	struct passage *p = life == IN_STOCK ? NULL : current(w, life);
	if (from != IN_STOCK && from != home)
		note_gone(w, item, from, at);
	if (life == IN_STOCK && f->kind == FACT_TAKEN)
		update_destination(w, item, at);
	if (!p && f->kind != FACT_CAME)
		return;
	struct passage_disk *d = follow_disk(w, p ? w->device[life].passage : NO_PASSAGE, item, at);
	if (d) {
		d->gone = home == life ? NULL : at;
		d->is_released = !p || d->gone || w->shelf.rack[life].away;
	}
	if (d && p && d->seen == at && has_left_unrecorded(p, &w->shelf.item[item], at))
		note_exposure(d, p->left_at, p->handed_at);
	if (p) {
		p->none_at = NULL;
		update_known(w, life);
	}
}

void passage_note_fitted(struct part_work *w, uint32_t item, uint32_t life,
			 const struct life_input *at)
{
	struct passage_disk *d = find_disk(w, w->device[life].passage, item);
	if (d && (d->seen == at || !at))
		d->is_fitted = at != NULL;
}

/* Returns the passage that ended with a departure for which no return is recorded, or NULL. */
static struct passage *departed(const struct part_work *w, uint32_t life)
{
	const struct device_track *device = &w->device[life];
	const bool has_left = device->departure && device->departed != NO_PASSAGE;
	return has_left ? &w->passage[device->departed] : NULL;
}

void passage_note_none(struct part_work *w, uint32_t life, const struct life_input *at)
{
	struct passage *const both[] = { current(w, life), departed(w, life) };
	for (unsigned i = 0; i < 2; i++) {
		if (!both[i] || (i > 0 && both[i]->disk_count > 0))
			continue;
		both[i]->none_at = at;
		both[i]->is_known = true;
	}
}

void passage_add_late(struct part_work *w, uint32_t item, const struct life_input *at)
{
	const struct item *i = &w->shelf.item[item];
	struct passage *p = departed(w, i->home);
	if (!p)
		return;
	p->is_known |= p->disk_count == 0;
	p->none_at = NULL;
	struct passage_disk *d = follow_disk(w, w->device[i->home].departed, item, at);
	if (!d)
		return;
	d->is_released = true;
	if ((d->seen == at && data_is_left(i->state)) || has_left_unrecorded(p, i, at))
		note_exposure(d, p->left_at, p->handed_at);
}
