/* Finds the devices and disks that need attention. */
#include "proto/device/device.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/history/history.h"

static const char *const names[WATCH_KINDS] = {
	[WATCH_LIMBO] = "limbo",     [WATCH_ALARM] = "alarm", [WATCH_DISK] = "disk",
	[WATCH_DISPUTE] = "dispute", [WATCH_LARGE] = "large", [WATCH_SUSPECT] = "suspect",
};

const char *watch_name(enum watch_kind kind)
{
	return kind < WATCH_KINDS ? names[kind] : NULL;
}

enum watch_kind watch_by_name(const char *name)
{
	for (int kind = WATCH_LIMBO; kind < WATCH_KINDS; kind++) {
		if (strcmp(names[kind], name) == 0)
			return (enum watch_kind)kind;
	}
	return 0;
}

struct watchlist {
	struct watch *entry; /* NULL while the entries are only counted */
	unsigned count;
};

static void add(struct watchlist *list, struct watch entry)
{
	if (list->entry)
		list->entry[list->count] = entry;
	list->count++;
}

static void add_disputes(struct watchlist *list, int device, const struct life_line *line,
			 unsigned count)
{
	for (unsigned i = count; i-- > 0;) {
		if (line_is_in_dispute(&line[i]))
			add(list,
			    (struct watch){ WATCH_DISPUTE, device, line[i].input, line[i].keeper });
	}
}

static void add_devices(struct watchlist *list, const struct lives *all)
{
	for (unsigned i = 0; i < all->count; i++) {
		bool is_refused;
		const struct life *l = &all->life[i];
		const struct life_line *shipment = life_limbo(l, &is_refused);
		if (shipment)
			add(list, (struct watch){ WATCH_LIMBO, (int)i, shipment->input, NULL });
		add_disputes(list, (int)i, l->line, l->line_count);
	}
	add_disputes(list, -1, all->other, all->other_count);
}

static void add_disks(struct watchlist *list, const struct parts *all)
{
	for (unsigned i = 0; i < all->alarm_count; i++) {
		const struct alarm *a = &all->alarm[i];
		if (!a->healed)
			add(list, (struct watch){ WATCH_ALARM, a->device, a->at, NULL });
	}
	for (unsigned i = 0; i < all->count; i++) {
		const struct part_life *p = &all->part[i];
		const struct stay *last = p->stay_count ? &p->stay[p->stay_count - 1] : NULL;
		if (p->component == TRAC__COMPONENT__DISK && last && last->device < 0 && !last->to
		    && data_is_left(last->data) && *last->holder)
			add(list, (struct watch){ WATCH_DISK, -1, last->from, NULL });
	}
}

static int compare_entries(const void *left, const void *right)
{
	const struct watch *a = left, *b = right;
	int order = order_compare_dates(a->at, b->at);
	if (order == 0)
		order = (a->device > b->device) - (a->device < b->device);
	return order ? order : (a->kind > b->kind) - (a->kind < b->kind);
}

int lives_watch(const struct lives *l, const struct parts *p, struct watch **out)
{
	struct watchlist list = { 0 };
	add_devices(&list, l);
	add_disks(&list, p);
	*out = calloc((size_t)list.count + 1, sizeof **out);
	if (list.count == 0)
		return 0;
	list = (struct watchlist){ .entry = *out };
	add_devices(&list, l);
	add_disks(&list, p);
	/* The alarms that one event raises for several disks of a device become one entry. */
	return (int)array_sort_unique(list.entry, list.count, sizeof *list.entry, compare_entries);
}
