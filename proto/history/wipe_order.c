/*
 * Orders the wipes that one node dated by its own clock. The clock may have been wrong, but the
 * order of the node's log cannot be. doc/spec/devices.md states the rule.
 */
#include <stdlib.h>
#include <string.h>

#include "proto/event/id.h"
#include "proto/history/passes.h"

struct dated {
	struct life_input *input;
	struct ident disk; /* Its value is empty in a list for one device. */
};

static bool is_self_dated(const struct entry *e)
{
	const Trac__Event *event = e->input->event;
	return e->counted && event->time_ms == event->recorded_ms
	       && event->time_ms >= EVENT_TIME_MIN_MS && event->time_ms < INT64_MAX / 2;
}

static bool is_wipe(const struct life_input *i)
{
	return i->event->body_case == TRAC__EVENT__BODY_DATA_ERASED;
}

/* An edit logs a copy of an old event, so the position of a copy says nothing about its time. */
static bool is_copy(const struct life_input *i)
{
	return i->event->id.len == EVENT_ID_SIZE && event_id_is_of_copy(i->event->id.data);
}

static int compare_scopes(const struct dated *a, const struct dated *b)
{
	const int c = strcmp(a->disk.value, b->disk.value);
	return c ? c : strcmp(a->input->author, b->input->author);
}

/* Sorts the last entry of each log first. */
static int compare_dated(const void *left, const void *right)
{
	const struct dated *a = left, *b = right;
	const int c = compare_scopes(a, b);
	return c ? c : order_compare_positions(b->input, a->input);
}

static bool has_inverted_wipes(const struct dated *d, size_t count)
{
	int64_t limit_ms = INT64_MAX;
	for (size_t i = 0; i < count; i++) {
		if (!is_wipe(d[i].input))
			continue;
		if (order_placed_ms(d[i].input) > limit_ms)
			return true;
		if (!is_copy(d[i].input))
			limit_ms = order_placed_ms(d[i].input);
	}
	return false;
}

/* Moves every event in front of the wipes that were logged after it. */
static void follow_log(const struct dated *d, size_t count)
{
	int64_t limit_ms = INT64_MAX;
	for (size_t i = 0; i < count; i++) {
		struct life_input *one = d[i].input;
		if (order_placed_ms(one) >= limit_ms) {
			one->shift_ms = 0;
			one->early_ms = one->event->time_ms - --limit_ms;
		} else if (is_wipe(one) && !is_copy(one)) {
			limit_ms = order_placed_ms(one);
		}
	}
}

static bool settle(struct dated *d, size_t count)
{
	bool has_moved = false;
	qsort(d, count, sizeof *d, compare_dated);
	for (size_t i = 0, end = 0; i < count; i = end) {
		while (end < count && compare_scopes(&d[i], &d[end]) == 0)
			end++;
		if (!has_inverted_wipes(d + i, end - i))
			continue;
		follow_log(d + i, end - i);
		has_moved = true;
	}
	return has_moved;
}

/* A disk may be wiped outside a device, or in two different ones. */
static bool settle_disks(const struct entry *e, unsigned count, struct dated *d)
{
	size_t used = 0;
	for (unsigned i = 0; i < count; i++) {
		if (!is_self_dated(&e[i]) || !is_wipe(e[i].input))
			continue;
		const Trac__Medium *m = e[i].input->event->data_erased->medium;
		if (!m || (!m->serial && !m->wwn))
			continue;
		Trac__Identifier id = TRAC__IDENTIFIER__INIT;
		id.kind = m->serial ? TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL
				    : TRAC__IDENTIFIER_KIND__WWN;
		id.value = m->serial ? m->serial : m->wwn;
		ident_normalise(&id, &d[used].disk);
		d[used].input = e[i].input;
		used += !d[used].disk.junk;
	}
	return settle(d, used);
}

int wipe_order_settle(const struct entry *e, unsigned count, const struct groups *g)
{
	unsigned wipes = 0;
	bool has_moved = false;
	for (unsigned i = 0; i < count; i++)
		wipes += is_wipe(e[i].input) && is_self_dated(&e[i]);
	if (wipes < 2)
		return 0;
	struct dated *d = calloc(count, sizeof *d);
	for (size_t i = 0; i < g->member_count;) {
		size_t used = 0;
		for (const size_t end = group_end(g, i); i < end; i++) {
			if (is_self_dated(&e[g->member[i].entry]))
				d[used++].input = e[g->member[i].entry].input;
		}
		has_moved |= settle(d, used);
	}
	has_moved |= settle_disks(e, count, d);
	free(d);
	return has_moved;
}
