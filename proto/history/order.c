/*
 * The canonical order of entries: by event time, so that a life reads in the order in which it
 * happened, then by values that never change, so that every node with the same entries has the same
 * order.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "proto/event/keys.h"
#include "proto/history/keeper.h"

/* Clocks that differ by so much are no news: tracd refuses half an hour. */
#define EARLY_SUSPECT_MS 3600000
/* Most events of a device that are put in front of another one: each takes a look at all of its
 * events, and a device passes a few workshops. */
#define SETTLED_MAX 64

static int compare_numbers(int64_t a, int64_t b)
{
	return (a > b) - (a < b);
}

static int compare_ids(const Trac__Event *a, const Trac__Event *b)
{
	size_t a_size = a->has_id ? a->id.len : 0;
	size_t b_size = b->has_id ? b->id.len : 0;
	if (a_size != b_size)
		return a_size < b_size ? -1 : 1;
	return a_size ? memcmp(a->id.data, b->id.data, a_size) : 0;
}

/* A copy without a name stands where its event stood (proto/redaction/erases.h). */
static uint64_t place_of(const struct life_input *i)
{
	return i->event->has_erases ? i->event->erases : i->index;
}

int64_t order_placed_ms(const struct life_input *i)
{
	return i->event->time_ms + i->shift_ms - i->early_ms;
}

int order_compare_positions(const struct life_input *a, const struct life_input *b)
{
	int c = compare_numbers(a->epoch, b->epoch);
	if (c == 0)
		c = (place_of(a) > place_of(b)) - (place_of(a) < place_of(b));
	return c ? c : (a->index > b->index) - (a->index < b->index);
}

int order_compare_dates(const struct life_input *a, const struct life_input *b)
{
	int c = compare_numbers(a->event->time_ms, b->event->time_ms);
	if (c == 0)
		c = compare_numbers(a->event->recorded_ms, b->event->recorded_ms);
	/* The order of an author's log decides between events that only have a date and were
	 * recorded within the same millisecond. */
	if (c == 0)
		c = strcmp(a->author, b->author);
	if (c == 0)
		c = order_compare_positions(a, b);
	if (c == 0)
		c = compare_ids(a->event, b->event);
	return c;
}

int order_compare(const struct life_input *a, const struct life_input *b)
{
	const int c = compare_numbers(order_placed_ms(a), order_placed_ms(b));
	return c ? c : day_order_compare_ties(a, b);
}

static int compare_entries(const void *left, const void *right)
{
	return order_compare(((const struct entry *)left)->input,
			     ((const struct entry *)right)->input);
}

static bool clock_is_suspect(const Trac__Event *e)
{
	if (e->time_ms < EVENT_TIME_MIN_MS)
		return true;
	/* time_ms is positive here, so this cannot overflow */
	return e->has_recorded_ms && e->time_ms - EVENT_FUTURE_MAX_MS > e->recorded_ms;
}

static void entry_init(struct entry *e, struct life_input *input)
{
	e->input = input;
	e->kind = event_is_edit(input->event) ? NULL : kind_by_tag(input->event->body_case);
	e->target = e->shipment = NO_ENTRY;
	e->notes = NOTE_NONE;
	if (!input->valid)
		e->notes |= NOTE_INVALID;
	if (clock_is_suspect(input->event) || input->early_ms > EARLY_SUSPECT_MS)
		e->notes |= NOTE_CLOCK_SUSPECT;
}

static unsigned drop_same_position(struct entry *e, unsigned count)
{
	unsigned kept = 0;
	for (unsigned i = 0; i < count; i++) {
		if (kept == 0 || compare_entries(&e[kept - 1], &e[i]) != 0)
			e[kept++] = e[i];
	}
	return kept;
}

/* --- by event id --- */

struct by_id {
	const struct entry *entry;   /* borrowed, in canonical order */
	uint32_t at;
	/* A copy of an id of the right size, so that sorting rarely reads the events. */
	bool has_id;
	uint8_t id[EVENT_ID_SIZE];
};

/* Compares id and author, which are equal for repeated events. */
static int compare_origin(const struct by_id *a, const struct by_id *b)
{
	int c = a->has_id && b->has_id ? memcmp(a->id, b->id, EVENT_ID_SIZE)
		: compare_ids(a->entry->input->event, b->entry->input->event);
	return c ? c : strcmp(a->entry->input->author, b->entry->input->author);
}

static int compare_by_id(const void *left, const void *right)
{
	const struct by_id *a = left, *b = right;
	int c = compare_origin(a, b);
	return c ? c : order_compare_dates(a->entry->input, b->entry->input);
}

static bool has_good_id(const Trac__Event *e)
{
	return e->has_id && e->id.len == EVENT_ID_SIZE;
}

/* If an author has several entries with one event id, the first valid one counts. Members choose
 * ids freely, so the id of another member's event must not hide that event. */
static void mark_repeated(struct entry *e, const struct by_id *ids, unsigned count)
{
	for (unsigned i = 0, end; i < count; i = end) {
		unsigned best = i;
		for (end = i + 1; end < count; end++) {
			if (compare_origin(&ids[i], &ids[end]))
				break;
			if (!ids[best].entry->input->valid && ids[end].entry->input->valid)
				best = end;
		}
		if (!has_good_id(ids[i].entry->input->event))
			continue;
		for (unsigned k = i; k < end; k++) {
			if (k != best)
				e[ids[k].at].notes |= NOTE_REPEATED;
		}
	}
}

/* Index of the first entry with this id by this author, or by anybody if author is NULL; count:
 * none. */
static unsigned find_id(const struct by_id *ids, unsigned count, const ProtobufCBinaryData *id,
			const char *author)
{
	unsigned low = 0, high = count;
	Trac__Event wanted = TRAC__EVENT__INIT;
	struct life_input input = { .event = &wanted, .author = author };
	const struct entry entry = { .input = &input };
	const struct by_id sought = { .entry = &entry };
	wanted.has_id = 1;
	wanted.id = *id;
	while (low < high) {
		unsigned middle = low + (high - low) / 2;
		int c = author ? compare_origin(&ids[middle], &sought)
			       : compare_ids(ids[middle].entry->input->event, &wanted);
		if (c < 0)
			low = middle + 1;
		else
			high = middle;
	}
	if (low == count || compare_ids(ids[low].entry->input->event, &wanted) != 0)
		return count;
	return author && strcmp(ids[low].entry->input->author, author) != 0 ? count : low;
}

/* --- corrections --- */

static bool is_correction(const struct entry *e)
{
	return e->kind && e->kind->tag == TRAC__EVENT__BODY_CORRECTED;
}

/* Sets the target: an entry with that id, preferably of the same author. */
static void find_target(struct entry *e, const struct by_id *ids, unsigned count)
{
	const Trac__Corrected *body = e->input->event->corrected;
	if (!body->has_target || body->target.len != EVENT_ID_SIZE)
		return;
	unsigned at = find_id(ids, count, &body->target, e->input->author);
	if (at == count)
		at = find_id(ids, count, &body->target, NULL);
	if (at < count)
		e->target = ids[at].at;
}

/* Sets the shipment: one with that id. Another event may have taken its id. */
static void find_shipment(struct entry *e, const struct by_id *ids, unsigned count)
{
	const Trac__TransferReceived *body = e->input->event->transfer_received;
	if (!body->has_shipment || body->shipment.len != EVENT_ID_SIZE)
		return;
	for (unsigned at = find_id(ids, count, &body->shipment, NULL); at < count; at++) {
		const Trac__Event *named = ids[at].entry->input->event;
		if (!named->has_id || named->id.len != EVENT_ID_SIZE
		    || memcmp(named->id.data, body->shipment.data, EVENT_ID_SIZE))
			return;
		if (named->body_case != TRAC__EVENT__BODY_TRANSFER_SENT)
			continue;
		e->shipment = ids[at].at;
		return;
	}
}

/* Applies a correction. Authors can only correct their own events. A correction counts unless a
 * later one corrects it. */
static void apply_correction(struct entry *all, unsigned at)
{
	struct entry *e = &all[at];
	if (!is_correction(e) || e->target == NO_ENTRY)
		return;
	struct entry *target = &all[e->target];
	if (strcmp(target->input->author, e->input->author) != 0) {
		e->notes |= NOTE_OUT_OF_ORDER;
		return;
	}
	if (e->notes & (NOTE_INVALID | NOTE_REPEATED | NOTE_CORRECTED))
		return;
	if (is_correction(target) && e->target >= at) {
		e->notes |= NOTE_OUT_OF_ORDER;
		return;
	}
	target->notes |= NOTE_CORRECTED;
}

static void mark_entries(struct entry *e, unsigned count)
{
	struct by_id *ids = calloc(count, sizeof *ids);
	for (unsigned i = 0; i < count; i++) {
		const Trac__Event *event = e[i].input->event;
		ids[i] = (struct by_id){ .entry = &e[i], .at = i, .has_id = has_good_id(event) };
		if (ids[i].has_id)
			memcpy(ids[i].id, event->id.data, EVENT_ID_SIZE);
	}
	qsort(ids, count, sizeof *ids, compare_by_id);
	mark_repeated(e, ids, count);
	for (unsigned i = 0; i < count; i++) {
		if (is_correction(&e[i]))
			find_target(&e[i], ids, count);
		else if (e[i].input->event->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
			find_shipment(&e[i], ids, count);
	}
	free(ids);
	/* start with the last one, which decides whether an earlier correction still counts */
	for (unsigned i = count; i-- > 0;)
		apply_correction(e, i);
	for (unsigned i = 0; i < count; i++)
		e[i].counted = !(e[i].notes & (NOTE_INVALID | NOTE_REPEATED | NOTE_CORRECTED));
}

void order_entries(struct life_input *input, unsigned count, struct entry **out,
		   unsigned *out_count)
{
	*out = NULL;
	*out_count = 0;
	if (count == 0)
		return;
	struct entry *e = calloc(count, sizeof *e);
	for (unsigned i = 0; i < count; i++) {
		assert(input[i].event && input[i].author);
		input[i].has_unsure_order = false;
		input[i].original = NULL;
		input[i].early_ms = 0;
		input[i].shift_ms = day_order_presume(input[i].event);
		entry_init(&e[i], &input[i]);
	}
	qsort(e, count, sizeof *e, compare_entries);
	count = drop_same_position(e, count);
	mark_entries(e, count);
	*out = e;
	*out_count = count;
}

/* --- wrong clocks --- */

/* Returns the entry that the first of these members cites, or NULL. A shipment that was edited
 * stands for its current version, if that follows closely. */
static const struct entry *find_named(const struct entry *all, const struct group_member *m,
				      size_t count)
{
	const struct entry *e = &all[m->entry];
	if (e->shipment == NO_ENTRY)
		return e->target == NO_ENTRY ? NULL : &all[e->target];
	const struct entry *named = &all[e->shipment];
	for (size_t i = 1; !named->counted && i < count && i < SETTLED_MAX; i++) {
		const struct entry *other = &all[m[i].entry];
		if (other->counted && other->kind == named->kind
		    && !strcmp(other->input->author, named->input->author)
		    && entry_is_version_of(other, &named->input->event->id))
			return other;
	}
	return named;
}

/* The entry that this one names although it is dated later; NULL: none. Only who was to get a
 * device tells that it was sent before, and only an author that he corrected himself before. */
static const struct entry *named_too_late(const struct entry *named, const struct entry *e)
{
	if (!named || order_compare(named->input, e->input) <= 0)
		return NULL;
	if (is_correction(e))
		return is_correction(named) && !strcmp(named->input->author, e->input->author)
			? named : NULL;
	return e->counted && shipment_is_for(named->input, e->input->author) ? named : NULL;
}

/* Puts an entry in front of e, and with it what its author has dated before it. Returns whether any
 * has moved. */
static bool put_before(const struct entry *all, const struct group_member *m, size_t count,
		       const struct entry *named, const struct entry *e)
{
	const struct life_input late = *named->input;
	const int64_t end = order_placed_ms(e->input) - 1;
	bool moved = false;
	for (size_t i = 0; i < count; i++) {
		struct life_input *one = all[m[i].entry].input;
		if (order_placed_ms(one) <= end || strcmp(one->author, late.author)
		    || order_compare(one, &late) > 0)
			continue;
		one->shift_ms = 0;
		one->early_ms = one->event->time_ms - end;
		moved = true;
	}
	return moved;
}

static bool settle_device(const struct entry *all, const struct group_member *m, size_t count)
{
	unsigned moves = 0;
	bool more = true;
	while (more) {
		more = false;
		for (size_t i = 0; i < count && moves < SETTLED_MAX; i++) {
			const struct entry *e = &all[m[i].entry];
			const struct entry *named =
				named_too_late(find_named(all, m + i, count - i), e);
			if (named && put_before(all, m, count, named, e)) {
				moves++;
				more = true;
			}
		}
	}
	return moves > 0;
}

static int sort_again(struct entry *e, unsigned count)
{
	qsort(e, count, sizeof *e, compare_entries);
	for (unsigned i = 0; i < count; i++)
		entry_init(&e[i], e[i].input);
	mark_entries(e, count);
	return 1;
}

int order_settle(struct entry *e, unsigned count, const struct groups *g)
{
	bool moved = false;
	for (size_t i = 0, end; i < g->member_count; i = end) {
		end = group_end(g, i);
		const int shifted = day_order_settle(e, g->member + i, end - i);
		if (shifted < 0)
			return -1;
		moved |= settle_device(e, g->member + i, end - i) || shifted;
	}
	const int wipes = wipe_order_settle(e, count, g);
	if (wipes < 0)
		return -1;
	return moved || wipes ? sort_again(e, count) : 0;
}

int order_settle_shipments(struct entry *e, unsigned count, const struct groups *g)
{
	bool moved = false;
	for (size_t i = 0, end; i < g->member_count; i = end) {
		const struct group_member *m = g->member + i;
		const struct entry *arrival;
		end = group_end(g, i);
		const struct entry *shipment = keeper_find_late_shipment(e, m, end - i, &arrival);
		moved |= shipment && put_before(e, m, end - i, shipment, arrival);
	}
	return moved ? sort_again(e, count) : 0;
}
