/* Finds shipments that did not arrive, and alarms. */
#include "proto/device/watch.h"

#include <stdlib.h>
#include <string.h>

#include "proto/device/fold.h"
#include "proto/device/here.h"

static const char *const names[WATCH_KINDS] = {
	[WATCH_LIMBO] = "limbo", [WATCH_ALARM] = "alarm", [WATCH_DISK] = "disk",
	[WATCH_DISPUTE] = "dispute", [WATCH_LARGE] = "large",
};

const char *watch_name(enum watch_kind k)
{
	return k < WATCH_KINDS ? names[k] : NULL;
}

enum watch_kind watch_by_name(const char *name)
{
	for (int k = 1; k < WATCH_KINDS; k++) {
		if (strcmp(names[k], name) == 0)
			return (enum watch_kind)k;
	}
	return 0;
}

const struct life_line *life_limbo(const struct life *l, bool *refused)
{
	*refused = false;
	if (l->state != STATE_IN_TRANSFER)
		return NULL;
	for (unsigned i = l->line_count; i-- > 0;) {
		const struct life_line *line = &l->line[i];
		const Trac__Event *e = line->input->event;
		if (!line_counts(line))
			continue;
		if (e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT)
			return line;
		if (e->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
			*refused |= e->transfer_received->refused
				    && e->transfer_received->discrepancy
					       != TRAC__DISCREPANCY__MISSING;
	}
	return NULL;
}

const struct stay *part_is_open(const struct part_life *p)
{
	const struct stay *last = p->stay_count ? &p->stay[p->stay_count - 1] : NULL;
	return last && last->device < 0 && !last->to && p->component == TRAC__COMPONENT__DISK
	       && data_is_left(last->data) ? last : NULL;
}

static int compare_watches(const void *left, const void *right)
{
	const struct watch *a = left, *b = right;
	int c = order_compare_dates(a->at, b->at);
	if (c == 0)
		c = (a->device > b->device) - (a->device < b->device);
	return c ? c : (a->kind > b->kind) - (a->kind < b->kind);
}

/* Stores the disputes of all lives in `out`, unless that is NULL, and returns their number. */
static unsigned find_disputes(const struct lives *l, struct watch *out)
{
	unsigned count = 0;
	for (unsigned i = 0; i <= l->count; i++) {
		const bool is_device = i < l->count;
		const struct life_line *line = is_device ? l->life[i].line : l->other;
		for (unsigned k = is_device ? l->life[i].line_count : l->other_count; k-- > 0;) {
			if (line_is_in_dispute(&line[k]) && out)
				out[count] = (struct watch){ WATCH_DISPUTE, is_device ? (int)i : -1,
							     line[k].input, line[k].keeper };
			count += line_is_in_dispute(&line[k]);
		}
	}
	return count;
}

int lives_watch(const struct lives *l, const struct parts *p, struct watch **out)
{
	unsigned count = find_disputes(l, NULL), kept = 0;
	struct watch *list = calloc((size_t)count + l->count + p->alarm_count + p->count + 1,
				    sizeof *list);
	*out = list;
	if (!list)
		return -1;
	if (count)
		find_disputes(l, list);
	for (unsigned i = 0; i < l->count; i++) {
		bool refused;
		const struct life_line *line = life_limbo(&l->life[i], &refused);
		if (line)
			list[count++] = (struct watch){ WATCH_LIMBO, (int)i, line->input, NULL };
	}
	for (unsigned i = 0; i < p->alarm_count; i++) {
		const struct alarm *a = &p->alarm[i];
		if (!a->healed)
			list[count++] = (struct watch){ WATCH_ALARM, a->device, a->at, NULL };
	}
	for (unsigned i = 0; i < p->count; i++) {
		const struct stay *last = part_is_open(&p->part[i]);
		if (last)
			list[count++] = (struct watch){ WATCH_DISK, -1, last->from, NULL };
	}
	qsort(list, count, sizeof *list, compare_watches);
	/* one watch for all disks of a device */
	for (unsigned i = 0; i < count; i++) {
		if (kept == 0 || compare_watches(&list[kept - 1], &list[i]) != 0)
			list[kept++] = list[i];
	}
	return (int)kept;
}
