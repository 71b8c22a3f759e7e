/* The lives of parts: applies the facts of events to the shelf, and records where each part was. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/event/keys.h"
#include "proto/history/part_work.h"

/* --- stays --- */

static const char *holder_of(const struct part_work *w, const struct track *t, int device)
{
	return device < 0 ? t->keeper : w->device[device].holder;
}

static struct stay *last_stay(const struct track *t)
{
	return t->part.stay_count ? &t->part.stay[t->part.stay_count - 1] : NULL;
}

static void end_stay(const struct part_work *w, struct track *t)
{
	struct stay *s = last_stay(t);
	if (s)
		strncpy(s->holder, holder_of(w, t, s->device), MEMBER_NAME_MAX);
}

/* Records that a part is in a device, or in stock if device is -1. */
static void place_part(struct part_work *w, struct track *t, int device,
		       const struct life_input *at)
{
	struct part_life *p = &t->part;
	struct stay *last = last_stay(t);
	if (last && last->device == device)
		return;
	ARRAY_MORE(p->stay, p->stay_count, t->stay_room);
	end_stay(w, t);
	if (p->stay_count)
		p->stay[p->stay_count - 1].to = at;
	p->stay[p->stay_count++] = (struct stay){ .device = device, .from = at };
}

static const struct life_line *cleaned_by(const struct item *i)
{
	return data_is_left(i->state) ? NULL : i->by;
}

static struct wipe_failure failure_of(const struct item *i)
{
	return (struct wipe_failure){ i->state == DATA_FAILED ? i->by : NULL, i->retry };
}

/* Copies the state of a medium from the shelf to its history. */
static void copy_state(struct part_work *w, uint32_t item)
{
	const struct item *i = &w->shelf.item[item];
	struct stay *s = last_stay(&w->track[item]);
	if (s) {
		s->data = i->state;
		s->by = cleaned_by(i);
		s->outdated = i->outdated;
	}
	passage_follow(w, item);
}

/* --- description --- */

static void describe_part(struct track *t, const struct item *i, const struct fact *f)
{
	struct part_life *p = &t->part;
	const Trac__Medium *m = f->medium;
	const Trac__Part *part = f->part;
	p->ident = i->ident;
	p->said = i->said;
	p->component = i->medium ? TRAC__COMPONENT__DISK : part->component;
	if (m && m->has_type && p->medium_type == TRAC__MEDIUM_TYPE__MEDIUM_UNSPECIFIED)
		p->medium_type = m->type;
	if (p->capacity_bytes == 0)
		p->capacity_bytes = m ? m->capacity_bytes : part ? part->capacity_bytes : 0;
	if (!p->model)
		p->model = m ? m->model : part ? part->model : NULL;
}

static void keep_part(struct track *t, const struct life_input *at)
{
	const Trac__Event *e = at->event;
	t->keeper = event_returns_disk(e) ? "" : at->author;
	t->recipient = event_disk_recipient(e);
}

static void follow_part(struct part_work *w, uint32_t item, uint32_t life, const struct fact *f,
			const struct life_input *at)
{
	struct track *t = &w->track[item];
	if (w->shelf.item[item].number == NO_ITEM) {
		if (f->kind == FACT_TAKEN)
			keep_part(t, at);
		return;
	}
	if (!t->first) {
		t->first = at;
		t->keeper = at->author;
	}
	describe_part(t, &w->shelf.item[item], f);
	if (f->kind == FACT_TAKEN && life != IN_STOCK)
		place_part(w, t, (int)life, at); /* even if never recorded */
	const uint32_t place = life == IN_STOCK ? w->shelf.item[item].home : life;
	const bool is_out = f->kind == FACT_CAME || (f->kind == FACT_TAKEN && life != IN_STOCK);
	place_part(w, t, is_out || place == IN_STOCK ? -1 : (int)place, at);
	keep_part(t, at);
	struct stay *s = last_stay(t);
	if (s && (f->kind == FACT_ERASED || f->kind == FACT_DESTROYED))
		s->erased = at;
	if (s && f->kind == FACT_CAME && data_is_left(w->shelf.item[item].state))
		s->erased = NULL;
}

/* Makes as many tracks as the shelf has room for. */
static void grow_tracks(struct part_work *w)
{
	if (w->track_room >= w->shelf.count)
		return;
	struct track *more = realloc(w->track, w->shelf.room * sizeof *more);
	for (uint32_t i = w->track_room; i < w->shelf.room; i++)
		more[i] = (struct track){ .alarm = NO_ALARM, .followers = NO_DISK };
	w->track = more;
	w->track_room = w->shelf.room;
}

/*
 * A failure, or a disk that nobody knew, may be recorded with a date after the device left. Unless
 * a return is recorded, that date proves nothing, and the device may have left with these data.
 */
static void charge_departure(struct part_work *w, uint32_t item, bool is_new,
			     const struct life_input *at)
{
	const struct item *i = &w->shelf.item[item];
	const bool has_failed = i->state == DATA_FAILED && i->by->input == at;
	if (i->home == IN_STOCK || !w->device[i->home].departure || !(is_new || has_failed))
		return;
	passage_add_late(w, item, at);
	if (!item_is_clean(i))
		alarm_late(w, item, at);
}

static void follow_item(struct part_work *w, uint32_t item, uint32_t life, const struct fact *f,
			struct life_line *line)
{
	const struct life_input *at = line->input;
	const struct item *i = &w->shelf.item[item];
	const uint32_t from = i->home;
	if (f->kind <= FACT_NEW)
		alarm_reuse(w, item, item, life, at);
	shelf_apply(&w->shelf, life, f, item, line);
	follow_part(w, item, life, f, at);
	if (!i->medium)
		return;
	w->track[item].part.wipe_count += i->by == line;
	passage_note(w, item, from, life, f, at);
	charge_departure(w, item, i->home != from && !i->foreign, at);
	copy_state(w, item);
}

/* Applies a failure to the copies of a disk that other members keep. */
static void fail_copies(struct part_work *w, uint32_t first, struct life_line *line)
{
	for (uint32_t at = first; at != NO_ITEM; at = w->shelf.item[at].copy) {
		if (w->shelf.item[at].by && w->shelf.item[at].by->input == line->input)
			continue;
		shelf_fail(&w->shelf, at, line);
		w->track[at].part.wipe_count++;
		charge_departure(w, at, false, line->input);
		copy_state(w, at);
	}
}

uint32_t parts_choose_item(struct part_work *w, uint32_t life, const struct fact *f,
			   struct life_line *line, uint32_t first)
{
	grow_tracks(w);
	const uint32_t item = parts_choose_copy(w, first, life, f, line);
	grow_tracks(w);
	/* Bad news counts from anyone, also while the shipment of a loose disk is not confirmed. */
	if (item != NO_ITEM && item != first && !w->track[item].first && f->kind <= FACT_NEW
	    && !parts_is_in_workshop(w, first))
		alarm_reuse(w, item, first, life, line->input);
	return item;
}

void parts_apply_to_item(struct part_work *w, uint32_t life, const struct fact *f,
			 struct life_line *line, uint32_t first, uint32_t item)
{
	if (item != NO_ITEM)
		follow_item(w, item, life, f, line);
	else
		shelf_apply(&w->shelf, life, f, item, line);
	if (f->kind == FACT_FAILED)
		fail_copies(w, first, line);
}

uint32_t parts_follow(struct part_work *w, uint32_t life, const struct fact *f,
		      struct life_line *line, uint32_t number, uint32_t entry_item)
{
	const bool is_unnamed = entry_item != NO_ITEM
				&& w->shelf.item[entry_item].number == NO_ITEM;
	uint32_t first = number;
	if (first == NO_ITEM && entry_item != NO_ITEM)
		first = is_unnamed ? entry_item : w->shelf.item[entry_item].number;
	const uint32_t item = parts_choose_item(w, life, f, line, first);
	if (item != NO_ITEM && number != NO_ITEM && is_unnamed) {
		shelf_adopt(&w->shelf, item, entry_item);
		passage_adopt(w, item, entry_item);
	}
	parts_apply_to_item(w, life, f, line, first, item);
	return item;
}

void parts_inherit(struct part_work *w, uint32_t life, uint32_t from, const struct life_input *at)
{
	struct rack *r = &w->shelf.rack[life];
	const struct rack *other = &w->shelf.rack[from];
	r->overflow = other->overflow;
	r->missing = other->missing;
	r->none = other->none;
	r->unseen = other->unseen;
	if (shelf_has_unseen_disk(&w->shelf, from) && other->sensitivity > r->sensitivity)
		r->sensitivity = other->sensitivity;
	for (uint32_t i = other->first; i != NO_ITEM; i = w->shelf.item[i].next) {
		const uint32_t copy = shelf_copy(&w->shelf, i, life);
		r->overflow |= copy == NO_ITEM;
		if (copy == NO_ITEM)
			continue;
		grow_tracks(w);
		if (!w->track[i].first)
			continue;
		struct track *t = &w->track[copy];
		t->part = w->track[i].part;
		t->part.stay = NULL;
		t->part.stay_count = 0;
		t->first = at;
		t->keeper = at->author;
		place_part(w, t, (int)life, at);
		copy_state(w, copy);
	}
	/* A user may have written to the disks of a device that had left. */
	if (other->away)
		parts_arrive(w, life, at, true);
}

void parts_require(struct part_work *w, uint32_t item, uint32_t life)
{
	shelf_require(&w->shelf, item, w->shelf.rack[life].sensitivity);
	copy_state(w, item);
}

void parts_arrive(struct part_work *w, uint32_t life, const struct life_input *at, bool used)
{
	shelf_arrive(&w->shelf, life, at, used);
	grow_tracks(w);
	if (used)
		w->census.account[life].end = 0;
	for (uint32_t i = w->shelf.rack[life].first; i != NO_ITEM; i = w->shelf.item[i].next)
		copy_state(w, i);
}

/* --- the result --- */

static int compare_tracks(const void *left, const void *right)
{
	const struct track *a = left, *b = right;
	int c = order_compare(a->first, b->first);
	if (c == 0)
		c = (a->part.ident.kind > b->part.ident.kind)
		    - (a->part.ident.kind < b->part.ident.kind);
	return c ? c : strcmp(a->part.ident.value, b->part.ident.value);
}

static void list_unnamed(const struct part_work *w, struct parts *out)
{
	unsigned room = 0;
	for (uint32_t life = 0; life < w->shelf.rack_count; life++) {
		uint32_t at = w->shelf.rack[life].first;
		for (; at != NO_ITEM; at = w->shelf.item[at].next) {
			const struct item *i = &w->shelf.item[at];
			if (i->ident.value[0])
				continue;
			ARRAY_MORE(out->unnamed, out->unnamed_count, room);
			out->unnamed[out->unnamed_count++] = (struct unnamed){
				.device = life, .type = i->looks.type, .data = i->state,
				.capacity_bytes = i->looks.size, .by = cleaned_by(i),
				.outdated = i->outdated, .failure = failure_of(i),
			};
		}
	}
}

static void list_parts(struct part_work *w, struct parts *out)
{
	uint32_t kept = 0;
	for (uint32_t i = 0; i < w->track_room; i++) {
		if (!w->track[i].first)
			continue;
		end_stay(w, &w->track[i]);
		w->track[i].part.failure = failure_of(&w->shelf.item[i]);
		w->track[kept] = w->track[i];
		if (kept++ != i)
			w->track[i].part.stay = NULL;
	}
	out->part = calloc((size_t)kept + 1, sizeof *out->part);
	if (kept > 0)
		qsort(w->track, kept, sizeof *w->track, compare_tracks);
	for (uint32_t i = 0; i < kept; i++) {
		out->part[out->count++] = w->track[i].part;
		w->track[i].part.stay = NULL;
	}
}

void parts_begin(struct part_work *w, struct lives *l)
{
	*w = (struct part_work){ .lives = l };
	w->device = calloc((size_t)l->count + 1, sizeof *w->device);
	for (uint32_t i = 0; i < l->count; i++)
		w->device[i] = (struct device_track){
			.holder = "", .alarm = NO_ALARM, .passage = NO_PASSAGE };
	shelf_init(&w->shelf, l);
}

void parts_finish(struct part_work *w, struct parts *out)
{
	*out = (struct parts){
		.same = w->lives->same, .passage = w->passage, .disk = w->disk,
		.disk_count = w->disk_count,
	};
	w->passage = NULL;
	w->disk = NULL;
	alarms_finish(w, out);
	list_unnamed(w, out);
	list_parts(w, out);
}

void parts_work_clear(struct part_work *w)
{
	for (uint32_t i = 0; i < w->track_room; i++)
		free(w->track[i].part.stay);
	free(w->track);
	free(w->device);
	free(w->alarm);
	free(w->passage);
	free(w->disk);
	census_clear(&w->census, w->shelf.rack_count);
	shelf_clear(&w->shelf);
}

void parts_clear(struct parts *p)
{
	for (unsigned i = 0; i < p->count; i++)
		free(p->part[i].stay);
	free(p->passage);
	free(p->disk);
	free(p->unnamed);
	free(p->part);
	free(p->alarm);
	*p = (struct parts){ 0 };
}

const struct part_life *parts_find(const struct parts *p, const char *typed)
{
	char value[IDENT_READINGS_MAX][TEXT_MAX + 1];
	const unsigned readings = ident_readings(typed, value);
	for (unsigned i = 0; i < p->count; i++) {
		for (unsigned k = 0; k < readings; k++) {
			if (!strcmp(p->part[i].ident.value, part_serial(p->same, value[k])))
				return &p->part[i];
		}
	}
	return NULL;
}
