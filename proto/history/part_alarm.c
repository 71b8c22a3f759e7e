/*
 * Alarms: data that left the custody of the member responsible for them.
 *
 * media.h decides whether a disk has data. Each change of custody of a device that is not erased
 * raises an alarm, also if an erasure is only in doubt, unless the device is handed back to the
 * user who had it. That includes loans, thefts and losses, because a member is responsible to the
 * donor for the data, not only for the device.
 *
 * Dismantling raises no alarm, because disks that were not removed leave later, with the waste. A
 * device whose disks are unknown raises an alarm if devices of its type normally have one.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/history/part_work.h"

/* Adds an alarm about a device, which names the item if that has an identifier. */
static void raise_alarm(struct part_work *w, struct alarm alarm, uint32_t item)
{
	if (w->alarm_count == ALARMS_MAX)
		return;
	ARRAY_MORE(w->alarm, w->alarm_count, w->alarm_room);
	bool named = item != NO_ITEM && w->shelf.item[item].ident.value[0] != '\0';
	uint32_t *chain = named ? &w->track[item].alarm : &w->device[alarm.device].alarm;
	if (named) {
		alarm.doubted = !data_is_left(w->shelf.item[item].state);
		alarm.is_weak = w->shelf.item[item].state == DATA_WEAK;
		alarm.medium = w->shelf.item[item].ident;
		alarm.said = w->shelf.item[item].said;
	}
	w->alarm[w->alarm_count] = (struct raised){ .alarm = alarm, .before = *chain };
	*chain = w->alarm_count++;
}

/* The kind of alarm for a change of custody with data left; 0: none. Loans, thefts and losses count
 * too, because others can then read the disk. */
static enum alarm_kind custody_alarm(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT)
		return e->transfer_sent->nature == TRAC__TRANSFER_NATURE__POSSESSION
			? ALARM_MOVED : ALARM_LEFT;
	if (e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
	    || e->body_case == TRAC__EVENT__BODY_WEEE_HANDED_OVER
	    || e->body_case == TRAC__EVENT__BODY_LOST)
		return ALARM_LEFT;
	return 0;
}

bool device_has_medium(Trac__DeviceType type)
{
	return type == TRAC__DEVICE_TYPE__DESKTOP || type == TRAC__DEVICE_TYPE__LAPTOP
	       || type == TRAC__DEVICE_TYPE__TABLET || type == TRAC__DEVICE_TYPE__SMARTPHONE
	       || type == TRAC__DEVICE_TYPE__SERVER || type == TRAC__DEVICE_TYPE__CONSOLE
	       || type == TRAC__DEVICE_TYPE__DEVICE_UNSPECIFIED;
}

/* Unknown media matter only in a type of device that has some. The type may be recorded late. */
static bool is_void(const struct part_work *w, const struct alarm *a)
{
	return a->unknown && !device_has_medium(w->lives->life[a->device].type);
}

void alarm_custody(struct part_work *w, uint32_t life, const struct life_line *line,
		   bool in_repair)
{
	const struct rack *r = &w->shelf.rack[life];
	struct alarm alarm = {
		.kind = custody_alarm(line->input->event), .device = (int)life, .at = line->input,
		.after_sales = in_repair && !line->handed_back,
	};
	/* it goes back to its user, or to another workshop for the repair */
	const bool keeps_user = line->handed_back || (in_repair && alarm.kind == ALARM_MOVED);
	bool unnamed = r->overflow;
	enum data_state worst = r->overflow ? DATA_TO_ERASE : DATA_NO_MEDIUM;
	if (!alarm.kind)
		return;
	for (uint32_t i = r->first; i != NO_ITEM; i = w->shelf.item[i].next) {
		const struct item *item = &w->shelf.item[i];
		/* users may have their own files back, but not a disk of somebody else */
		if (item_is_clean(item) || (keeps_user && !item->foreign))
			continue;
		if (item->ident.value[0] != '\0') {
			raise_alarm(w, alarm, i);
			continue;
		}
		unnamed = true;
		worst = data_worse(worst, disk_data(item->state, item->by));
	}
	alarm.doubted = worst == DATA_DOUBTED;
	alarm.is_weak = worst == DATA_WEAK;
	alarm.unknown = !unnamed && !keeps_user && !shelf_knows_media(&w->shelf, life);
	if (unnamed || alarm.unknown)
		raise_alarm(w, alarm, NO_ITEM);
}

void alarm_late(struct part_work *w, uint32_t item, const struct life_input *at)
{
	const uint32_t life = w->shelf.item[item].home;
	const struct device_track *d = &w->device[life];
	const struct alarm alarm = {
		.kind = custody_alarm(d->departure->event), .device = (int)life,
		.at = d->departure, .late = at,
	};
	const uint32_t open[] = { w->track[item].alarm, d->alarm };
	for (unsigned i = 0; i < 2; i++) {
		const struct alarm *a = open[i] == NO_ALARM ? NULL : &w->alarm[open[i]].alarm;
		if (a && a->at == alarm.at && !a->healed && !is_void(w, a))
			return;
	}
	if (alarm.kind)
		raise_alarm(w, alarm, item);
}

void alarm_reuse(struct part_work *w, uint32_t item, uint32_t known, uint32_t life,
		 const struct life_input *at)
{
	const struct track *t = &w->track[known];
	/* memory and batteries hold no data */
	if (life == IN_STOCK || !t->first || !w->shelf.item[item].medium
	    || !data_is_left(w->shelf.item[known].state) || strcmp(t->keeper, at->author) == 0)
		return;
	/* compare with the last device that it was in */
	for (unsigned i = t->part.stay_count; i-- > 0;) {
		int device = t->part.stay[i].device;
		if (device < 0)
			continue;
		const struct alarm alarm = { .kind = ALARM_REUSED, .device = (int)life, .at = at };
		if (device != (int)life)
			raise_alarm(w, alarm, item);
		return;
	}
}

static void heal(struct part_work *w, uint32_t *chain, bool unknown_only)
{
	for (uint32_t i = *chain; i != NO_ALARM; i = w->alarm[i].before) {
		if (!unknown_only || w->alarm[i].alarm.unknown)
			w->alarm[i].alarm.healed = true;
	}
	if (!unknown_only)
		*chain = NO_ALARM;
}

/* Returns true if the disk has data, and was in its device when the alarm was raised. */
static bool may_be_cause(const struct item *disk, const struct alarm *a)
{
	const struct census_entry *e = &disk->entry;
	return disk->medium && !item_is_clean(disk)
	       && !(e->is_fitted && e->opened && order_compare(e->opened, a->at) > 0);
}

static bool has_cause_inside(const struct shelf *s, uint32_t life, const struct alarm *a)
{
	for (uint32_t i = s->rack[life].first; i != NO_ITEM; i = s->item[i].next) {
		if (may_be_cause(&s->item[i], a))
			return true;
	}
	return false;
}

/* An alarm that names no disk follows a removed disk, if no other can have caused it. */
static void move_alarms(struct part_work *w, uint32_t life, uint32_t item)
{
	for (uint32_t *link = &w->device[life].alarm; *link != NO_ALARM;) {
		const uint32_t i = *link;
		const struct alarm *a = &w->alarm[i].alarm;
		if (!may_be_cause(&w->shelf.item[item], a)
		    || has_cause_inside(&w->shelf, life, a)) {
			link = &w->alarm[i].before;
			continue;
		}
		*link = w->alarm[i].before;
		w->alarm[i].before = w->track[item].alarm;
		w->track[item].alarm = i;
	}
}

void alarm_heal(struct part_work *w, uint32_t item, uint32_t life, const struct fact *f)
{
	if (item != NO_ITEM && (f->kind == FACT_ERASED || f->kind == FACT_DESTROYED)
	    && item_is_clean(&w->shelf.item[item]))
		heal(w, &w->track[item].alarm, false);
	if (life == IN_STOCK || w->device[life].alarm == NO_ALARM)
		return;
	enum data_state worst = shelf_worst(&w->shelf, life);
	if (f->kind == FACT_TAKEN && item != NO_ITEM
	    && f->event->body_case != TRAC__EVENT__BODY_IDENTIFIED)
		move_alarms(w, life, item);
	if (data_is_gone(worst) && worst != DATA_NO_MEDIUM)
		heal(w, &w->device[life].alarm, false);
	else if (f->kind == FACT_EMPTY)
		heal(w, &w->device[life].alarm, true);
}

static int compare_raised(const void *left, const void *right)
{
	const struct alarm *a = &((const struct raised *)left)->alarm;
	const struct alarm *b = &((const struct raised *)right)->alarm;
	int c = order_compare(a->at, b->at);
	if (c == 0)
		c = strcmp(a->medium.value, b->medium.value);
	if (c == 0)
		c = (a->device > b->device) - (a->device < b->device);
	return c ? c : (a->kind > b->kind) - (a->kind < b->kind);
}

void alarms_finish(struct part_work *w, struct parts *out)
{
	out->alarm = calloc((size_t)w->alarm_count + 1, sizeof *out->alarm);
	if (w->alarm_count > 0)
		qsort(w->alarm, w->alarm_count, sizeof *w->alarm, compare_raised);
	for (uint32_t i = 0; i < w->alarm_count; i++) {
		if (!is_void(w, &w->alarm[i].alarm))
			out->alarm[out->alarm_count++] = w->alarm[i].alarm;
	}
}

static const struct {
	const char *name, *label, *label_fr;
} names[] = {
	[ALARM_LEFT] = { "left", "left without a proved erasure", "parti sans effacement prouvé" },
	[ALARM_MOVED] = { "moved", "passed on without a proved erasure",
			  "passé à un autre atelier sans effacement prouvé" },
	[ALARM_REUSED] = { "reused", "reused without a proved erasure",
			   "monté dans un autre appareil sans effacement prouvé" },
};

const char *alarm_name(enum alarm_kind k)
{
	assert(k >= ALARM_LEFT && k <= ALARM_REUSED);
	return names[k].name;
}

const char *alarm_label(enum alarm_kind k, bool fr)
{
	assert(k >= ALARM_LEFT && k <= ALARM_REUSED);
	return fr ? names[k].label_fr : names[k].label;
}
