/* Selects the devices of a donor's proof, and computes their figures. */
#include "proto/verdict/donor.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/device/hand_over.h"
#include "proto/device/step.h"
#include "proto/event/commune.h"
#include "proto/event/event.h"
#include "proto/verdict/donor_match.h"
#include "proto/verdict/verdict_judge.h"

void line_month(const struct life_line *line, unsigned *year, unsigned *month)
{
	struct civil t;
	civil_from_ms(line->input->event->time_ms, event_zone(line->input->event), &t);
	*year = (unsigned)t.year;
	*month = (unsigned)t.month;
}

const Trac__Medium *erasure_medium(const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (!line_counts(line))
		return NULL;
	if (e->body_case == TRAC__EVENT__BODY_DATA_ERASED)
		return e->data_erased->medium;
	return e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED ? e->medium_destroyed->medium
								   : NULL;
}

/* Whether data may be left on a disk, or were when the device changed hands. */
static bool is_unproved(const struct donor_device *d)
{
	return d->outcome == OUTCOME_LEFT || d->outcome == OUTCOME_UNPROVED;
}

bool donor_counts(const struct donor_device *d)
{
	return d->oriented && d->truth[RULE_REUSE_TARGET] == TRUE_;
}

static bool lacks_year(const struct judged *j, const struct donor_device *d)
{
	struct origin o;
	if (!d->oriented || d->truth[RULE_REUSE_TARGET] != UNDETERMINED
	    || d->truth[RULE_PUBLIC_DONATION] != TRUE_
	    || reuse_covers_type(j->life->type) != TRUE_)
		return false;
	origin_find(j, &o);
	return !o.service_at;
}

static struct judged judged_device(const struct donor_year *p, const struct donor_device *d)
{
	const struct life *l = &p->lives->life[d->life];
	return (struct judged){
		.lives = p->lives, .parts = p->parts, .life = l, .cycle = d->cycle,
		.listed = d->announced != l ? d->announced : NULL,
	};
}

void donor_verdicts(const struct donor_year *p, const struct donor_device *d,
		    struct verdict out[RULE_COUNT])
{
	const struct judged j = judged_device(p, d);
	judge_all(&j, false, out);
}

/* Evaluates the rules. Called again once the device is paired with a row of the donor's list. */
static void judge_device(const struct donor_year *p, struct donor_device *d)
{
	const struct judged j = judged_device(p, d);
	struct verdict verdict[RULE_COUNT];
	judge_all(&j, true, verdict);
	for (unsigned r = 0; r < RULE_COUNT; r++)
		d->truth[r] = verdict[r].truth;
	d->lacks_year = lacks_year(&j, d);
	donor_judge_disks(p, d);
}

static void tally(struct donor_year *p, const struct donor_device *d)
{
	const struct life *l = &p->lives->life[d->life];
	const struct cycle *c = &l->cycle[d->cycle];
	const bool counts = donor_counts(d);
	p->reused += counts;
	p->lack_year += d->lacks_year;
	p->reused_unproved += counts && is_unproved(d);
	p->public_donor |= d->truth[RULE_REUSE_TARGET] != NOT_APPLICABLE
			   && d->truth[RULE_PUBLIC_DONATION] == TRUE_;
	p->distributed += c->distributed;
	p->refurbished += c->refurbished;
	p->by_state[d->fate]++;
	p->arrived += d->outcome != OUTCOME_ABSENT;
	p->with_disk += d->outcome > OUTCOME_NO_DISK;
	p->clean += d->outcome == OUTCOME_ERASED;
	p->earlier += d->is_earlier;
	p->used += d->is_reused;
	p->used_unproved += d->is_reused && is_unproved(d);
	for (unsigned i = 0; i < l->line_count; i++) {
		const Trac__Event *e = l->line[i].input->event;
		if (l->line[i].cycle != d->cycle || !erasure_medium(&l->line[i]))
			continue;
		bool destroyed = e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED;
		bool good = destroyed ? e->medium_destroyed->result == TRAC__OUTCOME__SUCCESS
				      : erasure_succeeded(e->data_erased);
		p->destroyed += destroyed && good;
		p->erased += !destroyed && good;
		p->failed += !good;
	}
}

/* Returns room for another device, or NULL. */
static struct donor_device *device_add(struct donor_year *p)
{
	unsigned count = p->count + p->absent;
	if (!ARRAY_MORE(p->device, count, p->room))
		return NULL;
	return &p->device[count];
}

static int by_name(const void *left, const void *right)
{
	const struct donor_device *a = left, *b = right;
	const int c = strcmp(a->name, b->name);
	if (c)
		return c;
	if (a->life != b->life)
		return a->life < b->life ? -1 : 1;
	return (a->cycle > b->cycle) - (a->cycle < b->cycle);
}

/* A device that was announced is absent until a workshop has it, even if it was collected or
 * reported missing. */
static bool is_absent(const struct donor_match *m, const struct life *l, unsigned cycle)
{
	return donor_fate(l, cycle) <= STATE_COLLECTED && match_announced(m, l, cycle);
}

static int take_cycle(struct donor_year *p, const struct donor_match *m, unsigned at,
		      unsigned cycle)
{
	const struct life *l = &p->lives->life[at];
	const struct cycle *c = &l->cycle[cycle];
	const int reused_at = cycle_reused_at(l, cycle);
	const struct life_line *oriented = reused_at < 0 ? NULL : &l->line[reused_at];
	const bool any_year = m->choice->lot || m->choice->device_count;
	if (oriented && !any_year && !match_is_in_year(oriented, p->year))
		oriented = NULL;
	const enum life_state fate = donor_fate(l, cycle);
	const bool lacks_arrival = fate != c->fate && c->fate <= STATE_ANNOUNCED
				   && match_announced(m, l, cycle);
	if (is_absent(m, l, cycle)
	    || (!lacks_arrival && !match_cycle(m, l, cycle, oriented != NULL)))
		return 0;
	struct donor_device *d = device_add(p);
	if (!d)
		return -1;
	*d = (struct donor_device){
		.life = at, .cycle = cycle, .oriented = oriented, .fate = fate,
	};
	/* also what an association or a town hall got to pass on */
	d->is_reused = c->fate == STATE_DISTRIBUTED || c->distributed
		       || (cycle + 1 == l->cycle_count && life_is_ready(l));
	d->is_earlier = !any_year && !lacks_arrival && !match_cycle(m, l, cycle, false);
	judge_device(p, d);
	d->is_announced = match_is_announced(m, l);
	p->count++;
	return 0;
}

static int take_absent(struct donor_year *p, const struct donor_match *m, unsigned at,
		       unsigned cycle)
{
	const struct life *l = &p->lives->life[at];
	if (!is_absent(m, l, cycle))
		return 0;
	struct donor_device *d = device_add(p);
	if (!d)
		return -1;
	*d = (struct donor_device){
		.life = at, .cycle = cycle, .trouble = TROUBLE_ABSENT,
		.is_announced = true, .fate = l->cycle[cycle].fate,
	};
	p->absent++;
	return 0;
}

typedef int take_fn(struct donor_year *p, const struct donor_match *m, unsigned life,
		    unsigned cycle);

static int take_all(struct donor_year *p, const struct donor_match *m, take_fn *take)
{
	for (unsigned i = 0; i < p->lives->count; i++) {
		for (unsigned c = 0; c < p->lives->life[i].cycle_count; c++) {
			if (take(p, m, i, c) < 0)
				return -1;
		}
	}
	return 0;
}

/* Takes the disks that came by themselves. */
static int take_loose(struct donor_year *p, const struct donor_choice *choice)
{
	bool *listed = calloc(p->parts->count + 1, sizeof *listed);
	for (unsigned i = 0; listed && i < choice->device_count; i++) {
		const struct part_life *part = parts_find(p->parts, choice->device[i]);
		if (part)
			listed[part - p->parts->part] = true;
	}
	int rc = listed ? 0 : -1;
	for (unsigned i = 0; rc == 0 && i < p->lives->other_count; i++) {
		const struct life_line *line = &p->lives->other[i];
		const Trac__Event *e = line->input->event;
		if (e->body_case != TRAC__EVENT__BODY_MEDIUM_RECEIVED || !line_counts(line))
			continue;
		const Trac__Medium *m = e->medium_received->medium;
		const char *name = !m ? NULL : m->serial ? m->serial : m->wwn;
		const struct part_life *part = name ? parts_find(p->parts, name) : NULL;
		const bool is_meant = choice->device_count ? part && listed[part - p->parts->part]
			: choice->lot ? lot_is(e->lot, choice->lot)
			: donor_is(e->medium_received->donor, choice->donor)
			  && match_is_in_year(line, choice->year);
		if (!part || !is_meant)
			continue;
		struct donor_loose one = { .part = part, .came = line, .data = DATA_TO_ERASE };
		for (unsigned k = 0; k < p->parts->disk_count; k++) {
			const struct passage_disk *d = &p->parts->disk[k];
			if (d->seen != line->input)
				continue;
			one.by = d->by;
			one.data = !data_is_left(d->data) && d->by && d->by->doubts ? DATA_DOUBTED
										    : d->data;
		}
		if (!ARRAY_MORE(p->loose, p->loose_count, p->loose_room)) {
			rc = -1;
			break;
		}
		one.clean = one.data == DATA_ERASED || one.data == DATA_DESTROYED;
		p->loose[p->loose_count++] = one;
		p->loose_clean += one.clean;
	}
	free(listed);
	return rc;
}

int donor_collect(const struct lives *lives, const struct parts *parts,
		  const struct donor_choice *choice, struct donor_year *out)
{
	struct donor_match m;
	*out = (struct donor_year){ .lives = lives, .parts = parts, .year = choice->year,
				    .for_next = choice->for_next, .issuer = choice->issuer };
	snprintf(out->donor, sizeof out->donor, "%s", choice->donor ? choice->donor : "");
	int rc = match_begin(&m, choice, lives);
	if (rc == 0)
		rc = take_all(out, &m, take_cycle);
	if (rc == 0)
		rc = take_all(out, &m, take_absent);
	if (rc == 0)
		rc = announced_pair(out);
	if (rc == 0)
		match_promised(&m, out);
	for (unsigned i = 0; i < out->count + out->absent; i++) {
		struct donor_device *d = &out->device[i];
		const struct life *l = &lives->life[d->life];
		if (d->announced)
			judge_device(out, d);
		d->name = d->serial ? d->serial->value : l->ident_count ? l->ident[0].value : "";
	}
	for (unsigned i = 0; i < out->count; i++)
		tally(out, &out->device[i]);
	if (rc == 0)
		rc = take_loose(out, choice);
	match_end(&m);
	const unsigned known = out->arrived - out->earlier + out->absent + out->absent_more;
	out->extra = out->announced && known > out->announced ? known - out->announced : 0;
	out->only_donor = match_only_donor(out);
	if (out->count)
		qsort(out->device, out->count, sizeof *out->device, by_name);
	if (out->absent)
		qsort(out->device + out->count, out->absent, sizeof *out->device, by_name);
	return rc;
}

void donor_clear(struct donor_year *d)
{
	free(d->device);
	free(d->loose);
	*d = (struct donor_year){ 0 };
}
