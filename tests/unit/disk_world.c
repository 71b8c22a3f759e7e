/* The physics of disks. This file knows nothing of the product. */
#include "tests/unit/disk_world.h"

#include <assert.h>

static struct world *add_world(struct worlds *out, const struct world *w)
{
	assert(out->count < WORLDS_MAX);
	out->at[out->count] = *w;
	return &out->at[out->count++];
}

static struct world_disk *add_disk(struct world *w, unsigned device)
{
	assert(w->count < WORLD_DISKS);
	w->disk[w->count] =
		(struct world_disk){ .device = device, .is_inside = true, .has_data = true };
	return &w->disk[w->count++];
}

void worlds_begin(struct worlds *out, unsigned devices, unsigned disks)
{
	struct world *w = add_world(out, &(struct world){ .surprises = disks ? disks - 1 : 1 });
	for (unsigned i = 0; i < disks + devices - 1; i++) {
		struct world_disk *d = add_disk(w, i >= disks);
		d->origin = 1 + d->device;
		d->has_donor_data = true;
	}
}

static bool is_in(const struct world_disk *d, unsigned device)
{
	return d->is_inside && d->device == device;
}

bool world_fits(const struct world *w, const struct world_disk *d, struct world_step s)
{
	for (const struct world_disk *other = w->disk; other < w->disk + w->count; other++) {
		if (s.number && other != d && other->number == s.number)
			return false;
	}
	if ((s.number && d->number && s.number != d->number)
	    || (s.type && d->type && s.type != d->type))
		return false;
	/* An answer is true: the disk is the one that its earlier records describe. */
	if (s.cites && (d->mentions & s.shown) != s.shown)
		return false;
	if (s.cites == CITES_ORIGINAL)
		return d->origin == 1 + s.device;
	return !s.cites || d->mentions >> (s.cites - 1) & 1;
}

static bool is_fitting(struct world_step s)
{
	return s.operation == OP_FIT_NEW || s.operation == OP_FIT_USED;
}

static void describe(struct world_disk *d, struct world_step s, unsigned citation)
{
	d->is_excused |= !d->mentions && (is_fitting(s) || s.device + 1 != d->origin)
			 && !s.is_loose;
	d->number |= s.number;
	d->type |= s.type;
	d->mentions |= UINT32_C(1) << citation;
	if (s.number && !s.is_loose)
		d->named_in |= 1 << s.device;
}

/* A record that identifies its disk may also repeat a removal or a destruction. A number alone does
 * not repeat a removal that had none. */
static bool can_happen(const struct world_disk *d, struct world_step s)
{
	const bool is_identified = s.cites || (s.number && d->named_in >> s.device & 1);
	const bool is_in_reach = d->is_inside || d->workshop == s.workshop || s.cites;
	const bool is_at_hand = is_in_reach && !d->is_destroyed && !d->is_returned;
	const bool is_own = d->device == s.device;
	const bool may_repeat = s.cites || (is_identified && !d->is_removed_unnamed);
	/* Work on a disk may be recorded under its former device until the next one names it. */
	const bool was_own = d->named_in == 1 << s.device && s.operation != OP_FAIL;
	if (d->is_fitting_due
	    && (s.is_loose || (s.operation >= OP_DESTROY && s.operation < OP_SEE)))
		return false;
	if (s.is_loose)
		return !d->is_destroyed;
	switch (s.operation) {
	case OP_SEE:
	case OP_REPORT:
		return is_in(d, s.device) && !d->is_destroyed;
	case OP_REMOVE:
		return is_own && (d->is_inside || d->is_removal_due || may_repeat)
		       && !d->is_returned && (d->is_inside || d->workshop == s.workshop);
	case OP_GIVE_BACK:
		return is_own && is_in_reach && (d->origin == 1 + s.device || is_identified)
		       && (!d->is_returned || is_identified);
	case OP_DESTROY:
		return (is_own || was_own || s.cites)
		       && (is_at_hand || s.cites || (d->is_destroyed && is_identified));
	default:
		return (is_own || was_own || s.cites) && is_at_hand
		       && (!d->is_retired || is_identified);
	}
}

static void work_on(struct world_disk *d, struct world_step s)
{
	if (s.operation == OP_WIPE || s.operation == OP_REPORT || s.operation == OP_BARE_REPORT
	    || s.operation == OP_DESTROY)
		d->has_data = d->has_donor_data = d->has_failed = false;
	if (s.operation == OP_REMOVE || s.operation == OP_GIVE_BACK) {
		d->is_inside = d->is_removal_due = false;
		d->is_removed_unnamed = !s.number && !s.cites;
		d->is_told_removed = true;
		d->workshop = s.workshop;
	}
	d->has_failed |= s.operation == OP_FAIL;
	d->is_destroyed |= s.operation == OP_DESTROY;
	d->is_returned |= s.operation == OP_GIVE_BACK;
}

/* The fitted disk is added to the others, or replaces one of them. */
static void fit(struct world w, unsigned disk, struct world_step s, unsigned index,
		struct worlds *out)
{
	struct world_disk *d = &w.disk[disk];
	if (!world_fits(&w, d, s))
		return;
	describe(d, s, 2 * index);
	w.has_late_record |= d->is_removal_due && d->device == s.device;
	d->device = s.device;
	d->is_inside = true;
	d->is_retired = d->is_removal_due = d->is_removed_unnamed = false;
	add_world(out, &w);
	for (unsigned i = 0; i < w.count; i++) {
		if (i == disk || !is_in(&w.disk[i], s.device))
			continue;
		struct world_disk *old = &add_world(out, &w)->disk[i];
		old->is_inside = false;
		old->is_removal_due = true;
		old->workshop = s.workshop;
	}
}

bool world_is_typed_up(const struct world *w)
{
	for (unsigned i = 0; i < w->count; i++) {
		if (w->disk[i].is_fitting_due)
			return false;
	}
	return true;
}

void world_swap_unrecorded(const struct world *w, struct world_step next, struct worlds *out)
{
	if (!world_is_typed_up(w))
		return;
	struct world added = *w;
	added.surprises++;
	add_disk(&added, next.device)->is_fitting_due = true;
	add_world(out, &added);
	for (unsigned i = 0; i < w->count; i++) {
		if (!is_in(&w->disk[i], next.device))
			continue;
		struct world_disk *old = &add_world(out, &added)->disk[i];
		old->is_inside = false;
		old->is_removal_due = true;
		old->workshop = next.workshop;
	}
}

/* The record is about a fitting that happened before earlier records. That is likely only if
 * they have its number. */
static void fit_late(const struct world *w, struct world_step s, unsigned index, struct worlds *out)
{
	for (unsigned i = 0; i < w->count; i++) {
		if (!w->disk[i].is_fitting_due || w->disk[i].device != s.device
		    || !world_fits(w, &w->disk[i], s))
			continue;
		struct world *typed = add_world(out, w);
		struct world_disk *d = &typed->disk[i];
		typed->is_outranked |= !s.number || !d->named_in;
		typed->has_late_record = true;
		describe(d, s, 2 * index);
		d->is_fitting_due = false;
	}
}

static void fit_any(const struct world *w, struct world_step s, unsigned index, struct worlds *out)
{
	struct world with_spare = *w;
	add_disk(&with_spare, s.device)->has_data = s.operation == OP_FIT_USED;
	fit(with_spare, w->count, s, index, out);
	for (unsigned i = 0; i < w->count && s.operation == OP_FIT_USED; i++) {
		const struct world_disk *d = &w->disk[i];
		if (!d->is_inside && !d->is_destroyed && !d->is_returned
		    && d->workshop == s.workshop)
			fit(*w, i, s, index, out);
	}
}

static void see_two(const struct world *w, struct world_step s, unsigned index, struct worlds *out)
{
	s.operation = OP_SEE;
	struct world_step second = s;
	second.number += s.number != 0;
	for (unsigned pair = 0; pair < (unsigned)w->count * w->count; pair++) {
		struct world next = *w;
		struct world_disk *a = &next.disk[pair / w->count],
				  *b = &next.disk[pair % w->count];
		if (a == b || !can_happen(a, s) || !can_happen(b, s) || !world_fits(&next, a, s)
		    || !world_fits(&next, b, second))
			continue;
		describe(a, s, 2 * index);
		describe(b, second, 2 * index + 1);
		add_world(out, &next);
	}
}

static void see_none(struct world w, struct world_step s, struct worlds *out)
{
	for (struct world_disk *d = w.disk; d < w.disk + w.count; d++) {
		if (is_in(d, s.device) && !d->is_destroyed)
			return;
		w.has_late_record |= d->is_removal_due;
		d->is_inside &= d->device != s.device;
	}
	add_world(out, &w);
}

/* The user of an empty device is expected to add a disk. Any other user may add one too. */
static void lend(struct world w, struct world_step s, unsigned index, struct worlds *out)
{
	bool has_disk = false;
	for (struct world_disk *d = w.disk; d < w.disk + w.count; d++) {
		d->is_excused |= !d->mentions || (w.is_outranked && d->is_inside);
		if (is_in(d, s.device) && !d->is_destroyed) {
			w.has_leaked |= d->has_data || d->has_failed;
			d->is_told_removed = false;
			d->mentions |= (uint32_t)!has_disk << 2 * index;
			has_disk = d->has_data = true;
		} else if (d->device == s.device) {
			w.has_leaked |= d->is_removal_due && (d->has_data || d->has_failed);
			d->is_removal_due &= !d->is_destroyed;
			d->is_retired = !d->has_data;
			d->is_inside = false;
		}
	}
	if (has_disk)
		add_world(out, &w);
	w.surprises += has_disk;
	add_disk(&w, s.device)->mentions = (uint32_t)!has_disk << 2 * index;
	add_world(out, &w);
}

/* A loose disk may be unrelated to the devices. */
static void work_on_stranger(struct world w, struct world_step s, unsigned index,
			     struct worlds *out)
{
	struct world_disk *stranger = add_disk(&w, WORLD_DEVICES);
	stranger->is_inside = false;
	if (!world_fits(&w, stranger, s))
		return;
	describe(stranger, s, 2 * index);
	work_on(stranger, s);
	add_world(out, &w);
}

void world_advance(const struct world *w, struct world_step s, unsigned index, struct worlds *out)
{
	if (!world_is_typed_up(w) && (is_fitting(s) || s.operation >= OP_LEND)) {
		if (is_fitting(s))
			fit_late(w, s, index, out);
	} else if (is_fitting(s)) {
		fit_any(w, s, index, out);
	} else if (s.operation == OP_SEE_TWO) {
		see_two(w, s, index, out);
	} else if (s.operation == OP_LEND) {
		lend(*w, s, index, out);
	} else if (s.operation == OP_SHIP) {
		add_world(out, w);
	} else if (s.operation == OP_SEE_NONE) {
		see_none(*w, s, out);
	} else {
		if (s.is_loose)
			work_on_stranger(*w, s, index, out);
		for (unsigned i = 0; i < w->count; i++) {
			if (!can_happen(&w->disk[i], s) || !world_fits(w, &w->disk[i], s))
				continue;
			struct world_disk *d = &add_world(out, w)->disk[i];
			describe(d, s, 2 * index);
			work_on(d, s);
		}
	}
}
