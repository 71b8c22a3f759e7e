/* Decides whether an action repeats a recorded one of its day, with the same values. */
#include <string.h>

#include "cli/core/fields/body.h"
#include "cli/core/recording/internal.h"
#include "proto/calendar/commune.h"
#include "proto/event/fact.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"

/* --- equal values --- */

/* A repeated command cannot name the same disk by default, because that disk has come out. */
static bool removes_unstated_disk(const Trac__Event *e)
{
	const Trac__Medium *m = event_medium(e);
	return e->body_case == TRAC__EVENT__BODY_MEDIUM_REMOVED && m && !m->serial && !m->wwn
	       && !medium_cites_entry(m);
}

/* The values that stay at the workshop are left out, because a history may not have them. So is
 * the placeholder of "another disk", which is new each time. */
static void read_values(const Trac__Event *e, enum stays hidden, bool ignores_disk,
			struct fields *out)
{
	struct recipient_draft draft;
	struct fault ignored; /* The event is valid. */
	if (recipient_is_told(e) || recipient_name(e))
		e = recipient_hidden(e, hidden, &draft);
	body_fields(e, out, &ignored);
	if (medium_is_other_disk(event_medium(e)))
		fields_set(out, "medium.wwn", WWN_OTHER_DISK, &ignored);
	if (event_medium(e) && event_medium(e)->type == TRAC__MEDIUM_TYPE__MEDIUM_OTHER)
		fields_drop(out, "medium.type"); /* It states no more than an absent type. */
	for (unsigned i = out->count; ignores_disk && i-- > 0;) {
		if (!strncmp(out->at[i].name, "medium.", strlen("medium.")))
			fields_drop_at(out, i);
	}
}

/* Two reports are two facts, even if they state the same. */
static bool has_same_files(const Trac__Event *a, const Trac__Event *b)
{
	json_t *first = attachments_json(a), *second = attachments_json(b);
	const bool is_same = json_equal(first, second);
	json_decref(first);
	json_decref(second);
	return is_same;
}

static bool has_same_values(const Trac__Event *earlier, const Trac__Event *later)
{
	struct fields a = { 0 }, b = { 0 };
	if (earlier->body_case != later->body_case || !has_same_files(earlier, later))
		return false;
	const enum stays hidden = recipient_stays(earlier) == STAYS_PRICE ? STAYS_PRICE
									  : STAYS_HOUSEHOLD;
	read_values(earlier, hidden, removes_unstated_disk(later), &a);
	read_values(later, hidden, removes_unstated_disk(later), &b);
	bool is_same = a.count == b.count;
	for (unsigned i = 0; is_same && i < a.count; i++)
		is_same = !strcmp(a.at[i].name, b.at[i].name)
			  && !strcmp(a.at[i].value, b.at[i].value);
	fields_clear(&a);
	fields_clear(&b);
	return is_same;
}

/* --- a repeated action --- */

struct lines {
	const struct life_line *line;
	unsigned count;
};

static bool is_same_day(const Trac__Event *a, const Trac__Event *b)
{
	const int64_t minute_ms = 60000, day_ms = minute_ms * 24 * 60;
	return (a->time_ms + event_zone(a) * minute_ms) / day_ms
	       == (b->time_ms + event_zone(b) * minute_ms) / day_ms;
}

static bool was_recorded_before(const struct life_input *a, const struct life_input *b)
{
	return a->epoch != b->epoch ? a->epoch < b->epoch : a->index < b->index;
}

/* Shelving is never a mistake to repeat. A grade or an edit may accompany any action. The log does
 * not connect a training with its device. */
static bool is_passed_over(const Trac__Event *e, const Trac__Event *main)
{
	if (e->body_case == TRAC__EVENT__BODY_GRADED)
		return main->body_case != TRAC__EVENT__BODY_GRADED;
	if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED)
		return e->identified->edit;
	return e->body_case == TRAC__EVENT__BODY_STOCKED
	       || e->body_case == TRAC__EVENT__BODY_CORRECTED || recipient_hides_device(e);
}

/* Returns the event of that day that the author of `main` recorded last before `end`, or NULL. */
static const struct life_input *find_previous(struct lines all, const struct life_input *main,
					      const struct life_input *end)
{
	const struct life_input *found = NULL;
	for (const struct life_line *line = all.line; line < all.line + all.count; line++) {
		const struct life_input *input = line->input;
		if (line_stands(line) && was_recorded_before(input, end)
		    && (!found || was_recorded_before(found, input))
		    && !strcmp(input->author, main->author)
		    && is_same_day(input->event, main->event)
		    && !is_passed_over(input->event, main->event))
			found = input;
	}
	return found;
}

/* One repair of several functions has an event for each. */
static bool is_other_repair(const Trac__Event *e, const Trac__Event *main)
{
	return e->body_case == TRAC__EVENT__BODY_REPAIRED && main->body_case == e->body_case
	       && e->repaired->operation != main->repaired->operation;
}

/* The action begins with that many `details`, which directly precede `main` in its log. */
static bool is_repeated(struct lines all, const struct life_input *main, unsigned details)
{
	const struct life_input *previous = find_previous(all, main, main), *removal = NULL;
	if (previous && previous->epoch == main->epoch
	    && main->index - previous->index <= details) {
		removal = previous;
		previous = find_previous(all, main, previous);
	}
	while (previous && is_other_repair(previous->event, main->event))
		previous = find_previous(all, main, previous);
	if (!previous || !has_same_values(previous->event, main->event))
		return false;
	if (!removal)
		return true;
	previous = find_previous(all, main, previous);
	return previous && has_same_values(previous->event, removal->event);
}

/* Returns true if a waiting event is a detail of the same action as the next one. */
static bool precedes_main(const struct batch *b, unsigned position)
{
	const struct queued_event *one = &b->queue->event[position], *next = one + 1;
	const unsigned tag = one->event->body_case;
	const bool is_detail = tag == TRAC__EVENT__BODY_MEDIUM_REMOVED
			       || tag == TRAC__EVENT__BODY_IDENTIFIED
			       || tag == TRAC__EVENT__BODY_GRADED;
	if (position + 1 >= b->count || !next->context.continues || !is_detail
	    || one->kind == next->kind)
		return false;
	const char *device = event_lookup_key(one->event), *other = event_lookup_key(next->event);
	return device && other && !strcmp(device, other);
}

bool repetition_find(const struct batch *b, unsigned position, const struct lives *all,
		     const struct life *l, const struct life_input *input)
{
	/* The events of a loose disk belong to no device. */
	const struct lines lines = l ? (struct lines){ l->line, l->line_count }
				     : (struct lines){ all->other, all->other_count };
	unsigned details = 0;
	if (precedes_main(b, position))
		return false;
	while (details < position && precedes_main(b, position - details - 1))
		details++;
	return is_repeated(lines, input, details);
}

/* --- a line that is sent again --- */

static bool is_same_text(const char *a, const char *b)
{
	return a && b ? !strcmp(a, b) : a == b;
}

/* Returns 1 if a recorded hand-over has the same recipient, public and price, 0 if not, or -1. */
static int has_same_recipient(const struct batch *b, const struct life_input *recorded,
			      const Trac__Event *e, struct fault *f)
{
	Trac__Event *whole;
	if (hand_over_read_whole(b, recorded, &whole, f) < 0)
		return -1;
	const Trac__MadeAvailable *first = whole->made_available, *second = e->made_available;
	const bool is_same = is_same_text(recipient_name(whole), recipient_name(e))
			     && first->mode == second->mode && first->public_ == second->public_
			     && first->price_cents == second->price_cents;
	unpack_free(whole);
	return is_same;
}

/* A line with an id of its own states that it is another event. */
int repetition_find_twin(struct batch *b, unsigned position, const struct life *l, struct fault *f)
{
	const struct queued_event *one = &b->queue->event[position];
	const Trac__Event *e = one->event;
	char id[2 * EVENT_ID_SIZE + 1];
	for (unsigned i = 0; !one->context.given && !one->found->has_twin && i < l->line_count;
	     i++) {
		const struct life_input *input = l->line[i].input;
		if (input->index >= b->queue->size_before || strcmp(input->author, b->member) != 0
		    || input->epoch != b->epoch || !line_stands(&l->line[i])
		    || input->event->id.len != EVENT_ID_SIZE)
			continue;
		hex_write(id, input->event->id.data, EVENT_ID_SIZE);
		if (json_object_get(b->queue->replayed, id)) {
			one->found->is_replayed = true;
			continue;
		}
		if (!is_same_day(input->event, e) || !is_same_text(input->event->lot, e->lot)
		    || !has_same_values(input->event, e))
			continue;
		const int is_twin = e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
					    ? has_same_recipient(b, input, e, f)
					    : 1;
		if (is_twin < 0)
			return -1;
		one->found->has_twin = is_twin;
		one->found->is_replayed |= input->event->time_ms == e->time_ms
					   && !event_has_only_day(e);
		memcpy(one->found->twin, input->event->id.data, EVENT_ID_SIZE);
	}
	return 0;
}

void repetition_adopt_twin(struct batch *b, unsigned position)
{
	struct batch_queue *q = b->queue;
	const struct queued_event *one = &q->event[position];
	char id[2 * EVENT_ID_SIZE + 1];
	event_set_hide(&q->events, q->id[position], q->first_unsent + position);
	memcpy(q->id[position], one->found->twin, EVENT_ID_SIZE);
	memcpy(one->event->id.data, one->found->twin, EVENT_ID_SIZE);
	one->found->is_retry = true;
	hex_write(id, one->found->twin, EVENT_ID_SIZE);
	json_object_set_new(q->replayed, id, json_true());
}
