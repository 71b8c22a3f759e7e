/* Lists the stages of a device, for the application and for the public page of its label. */
#include "proto/device/device.h"

#include <stdlib.h>

#define ARRIVALS \
	(EVENT_KIND(COLLECTED) | EVENT_KIND(RECEIVED) | EVENT_KIND(TRANSFER_RECEIVED) \
	 | EVENT_KIND(RETURNED))

static void add(struct milestones *p, enum milestone_kind kind, const struct life_input *at)
{
	p->milestone[p->count++] = (struct milestone){ .kind = kind, .at = at };
}

static const struct life_input *input_of(const struct life_line *line)
{
	return line ? line->input : NULL;
}

static const struct life_input *later(const struct life_input *a, const struct life_input *b)
{
	return !a || order_compare(b, a) > 0 ? b : a;
}

/* Returns the last event of these kinds that counts in the current cycle before `end`, or NULL. */
static const struct life_line *find_before(const struct life *l, unsigned end, uint64_t kinds)
{
	struct life past = *l;
	past.line_count = end;
	return life_find_last(&past, l->cycle_count - 1, kinds);
}

const struct life_input *life_last_wipe(const struct life *l)
{
	const struct life_input *last = NULL;
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++) {
		if (d->data == DATA_ERASED && d->by && d->place <= DISK_DISPLACED)
			last = later(last, d->by->input);
	}
	return last;
}

/* Returns the last wipe before a hand-over, or NULL unless the device left without data. */
static const struct life_input *find_past_wipe(const struct parts *all, const struct hand_over *h)
{
	const struct life_input *last = NULL;
	if (h->passage == NO_PASSAGE || !all->passage[h->passage].is_known)
		return NULL;
	for (uint32_t i = all->passage[h->passage].first_disk; i != NO_DISK;
	     i = all->disk[i].next) {
		const struct passage_disk *d = &all->disk[i];
		if (d->handed_at || (!d->gone && !data_is_gone(disk_data(d->data, d->by))))
			return NULL;
		if (!d->gone && d->data == DATA_ERASED && d->by)
			last = later(last, d->by->input);
	}
	return last;
}

static void add_past(struct milestones *p, enum milestone_kind kind, const struct life_input *at)
{
	if (at)
		p->milestone[p->count++] = (struct milestone){ kind, at, .is_past = true };
}

static enum milestone_kind arrival_kind(const struct life_line *arrival)
{
	return arrival && arrival->input->event->body_case == TRAC__EVENT__BODY_RETURNED
		       ? MILESTONE_RETURNED
		       : MILESTONE_RECEIVED;
}

/* Adds the last stay that ended with a hand-over before the arrival. */
static void add_past_stay(struct milestones *p, const struct life *l, const struct parts *parts,
			  const struct life_line *arrival)
{
	const struct hand_over *h = NULL;
	for (unsigned i = 0; i < l->hand_over_count; i++) {
		const struct life_line *line = &l->line[l->hand_over[i].line];
		if (line < arrival && line->cycle == arrival->cycle)
			h = &l->hand_over[i];
	}
	if (!h)
		return;
	const struct life_line *came = find_before(l, h->line, ARRIVALS);
	add_past(p, arrival_kind(came), input_of(came));
	add_past(p, MILESTONE_WIPED, find_past_wipe(parts, h));
	add_past(p, MILESTONE_TESTED, input_of(find_before(l, h->line, EVENT_KIND(TESTED))));
	add_past(p, MILESTONE_READY, h->declared_at < 0 ? NULL : l->line[h->declared_at].input);
	add_past(p, MILESTONE_HANDED_OVER, l->line[h->line].input);
}

static const struct life_input *find_passed_test(const struct life *l)
{
	return life_is_tested(l) && !life_defects(l)
		       ? life_find_last(l, l->cycle_count - 1, EVENT_KIND(TESTED))->input
		       : NULL;
}

static void add_repair(struct milestones *p, const struct life *l, const struct life_line *arrival)
{
	const struct life_line *repair = life_find_last(l, l->cycle_count - 1,
							EVENT_KIND(REPAIRED));
	const struct life_input *tested = find_passed_test(l);
	const bool is_repaired = repair && (!arrival || repair > arrival) && !life_defects(l)
				 && repair->input->event->repaired->result
					    != TRAC__OUTCOME__FAILURE;
	if (is_repaired || !tested)
		add(p, MILESTONE_REPAIRED, is_repaired ? repair->input : NULL);
	add(p, MILESTONE_TESTED, tested);
	add(p, MILESTONE_HANDED_BACK, p->has_left ? l->line[l->handed_back_at].input : NULL);
}

static void add_refurbishing(struct milestones *p, const struct life *l)
{
	const struct life_line *declared = life_find_last(l, l->cycle_count - 1,
							  EVENT_KIND(REFURBISHED_DECLARED));
	if (device_may_hold_data(l->data, l->type))
		add(p, MILESTONE_WIPED, NULL);
	else if (l->data == DATA_ERASED && life_last_wipe(l))
		add(p, MILESTONE_WIPED, life_last_wipe(l));
	add(p, MILESTONE_TESTED, find_passed_test(l));
	add(p, MILESTONE_READY, life_step(l) == STEP_READY ? input_of(declared) : NULL);
	add(p,
	    p->has_left && l->state != STATE_DISTRIBUTED ? MILESTONE_LEFT : MILESTONE_HANDED_OVER,
	    p->has_left ? life_since(l) : NULL);
}

static int compare_milestones(const void *first, const void *second)
{
	const struct milestone *a = first, *b = second;
	if (!a->at != !b->at)
		return a->at ? -1 : 1;
	const int order = a->at ? order_compare(a->at, b->at) : 0;
	return order ? order : (int)a->kind - (int)b->kind;
}

struct milestones life_milestones(const struct life *l, const struct parts *parts)
{
	struct milestones p = { .has_left = state_has_left(l->state) };
	const struct life_line *arrival = find_before(l, l->line_count, ARRIVALS);
	if (arrival)
		add_past_stay(&p, l, parts, arrival);
	add(&p, arrival_kind(arrival), input_of(arrival));
	if (p.has_left ? l->state == STATE_DISTRIBUTED && l->handed_back_at >= 0 : l->in_repair)
		add_repair(&p, l, arrival);
	else
		add_refurbishing(&p, l);
	qsort(p.milestone, p.count, sizeof *p.milestone, compare_milestones);
	return p;
}
