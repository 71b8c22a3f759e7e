/* Selects the devices and the loose disks of a donor, a lot, a list or a receipt. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/calendar/commune.h"
#include "proto/donation/internal.h"
#include "proto/event/event.h"
#include "proto/event/keys.h"

/* --- Years --- */

void line_month(const struct life_line *line, unsigned *year, unsigned *month)
{
	struct civil day;
	civil_from_ms(line->input->event->time_ms, event_zone(line->input->event), &day);
	*year = (unsigned)day.year;
	*month = (unsigned)day.month;
}

unsigned line_year(const struct life_line *line)
{
	unsigned year, month;
	line_month(line, &year, &month);
	return year;
}

static const char *find_retirement(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
		return e->donation_announced->retired_on;
	return e->body_case == TRAC__EVENT__BODY_RECEIVED ? e->received->retired_on : NULL;
}

unsigned line_donation_year(const struct life_line *line)
{
	const char *retired = find_retirement(line->input->event);
	return retired ? (unsigned)strtoul(retired, NULL, 10) : line_year(line);
}

/* A report that the device is missing also states where the device should have come from. */
static bool is_from_outside(const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (!line_counts(line) || line->is_reception)
		return false;
	if (e->body_case == TRAC__EVENT__BODY_RECEIVED)
		return e->received->origin != TRAC__ORIGIN__NETWORK;
	return e->body_case == TRAC__EVENT__BODY_COLLECTED;
}

bool device_is_given_in(const struct donation *p, const struct donor_device *d, unsigned year)
{
	const struct life *l = &p->lives->life[d->life];
	bool has_retirement = false, is_retired_then = false;
	bool has_arrival = false, has_arrived_then = false;
	if (d->announcement && d->state <= STATE_COLLECTED)
		return line_donation_year(d->announcement) == year;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (line->cycle != d->cycle || !line_counts(line))
			continue;
		if (find_retirement(line->input->event)) {
			has_retirement = true;
			is_retired_then |= line_donation_year(line) == year;
		}
		if (is_from_outside(line)) {
			has_arrival = true;
			has_arrived_then |= line_year(line) == year;
		}
	}
	if (has_retirement || has_arrival)
		return has_retirement ? is_retired_then : has_arrived_then;
	return d->announcement && line_donation_year(d->announcement) == year;
}

bool choice_has_year(const struct donor_choice *c)
{
	return c->year && !c->lot && !c->device_count && !c->receipt;
}

/* A year has the devices that were given in it, and the earlier ones that were reused in it. */
static void assign_year(const struct donation *p, struct donor_device *d)
{
	const struct life *l = &p->lives->life[d->life];
	const bool has_year = choice_has_year(&p->choice);
	const int reused_at = d->state > STATE_COLLECTED ? cycle_reused_at(l, d->cycle) : -1;
	if (reused_at >= 0 && (!has_year || line_year(&l->line[reused_at]) == p->choice.year))
		d->reuse = &l->line[reused_at];
	const bool is_given = !has_year || device_is_given_in(p, d, p->choice.year);
	d->is_earlier = !is_given && d->reuse;
	d->is_in_year = is_given || d->is_earlier;
}

/* --- A list --- */

/* Like donor_list(), among the devices that `holder` has had, unless that is NULL. */
static unsigned find_listed(const struct lives *lives, const char *typed, const char *holder,
			    bool *is_listed)
{
	char value[IDENT_READINGS_MAX][TEXT_MAX + 1];
	const unsigned readings = ident_readings(typed, value);
	unsigned found = 0;
	for (unsigned i = 0; i < lives->count; i++) {
		const struct life *l = &lives->life[i];
		bool is_named = false;
		for (unsigned k = 0; k < readings && !l->is_shadowed; k++)
			is_named |= life_bears(l, value[k]);
		if (!is_named || (holder && !life_was_held_by(l, holder)))
			continue;
		found++;
		if (is_listed)
			is_listed[i] = true;
	}
	return found;
}

unsigned donor_list(const struct lives *lives, const char *typed, bool *is_listed)
{
	return find_listed(lives, typed, NULL, is_listed);
}

/* Two makers may use one serial number. The issuer then means the device that it has had. */
static void mark_listed(const struct donation *p, bool *is_listed)
{
	const struct donor_choice *c = &p->choice;
	for (unsigned i = 0; i < c->device_count; i++) {
		if (!find_listed(p->lives, c->device[i], c->issuer, is_listed))
			find_listed(p->lives, c->device[i], NULL, is_listed);
	}
}

/* A later donation to another workshop must not replace the cycle that the issuer certifies. */
static unsigned find_listed_cycle(const struct life *l, const char *issuer)
{
	for (unsigned i = l->line_count; issuer && i-- > 0;) {
		if (strcmp(l->line[i].holder, issuer) == 0)
			return l->line[i].cycle;
	}
	return l->cycle_count - 1;
}

/* --- A donor or a lot --- */

/* A failed wipe shows that a workshop has the device, even if nobody recorded its arrival. */
static enum life_state find_state(const struct life *l, unsigned cycle)
{
	const enum life_state state = l->cycle[cycle].fate;
	for (unsigned i = 0; state <= STATE_COLLECTED && i < l->line_count; i++) {
		const Trac__Event *e = l->line[i].input->event;
		if (l->line[i].cycle == cycle && line_counts(&l->line[i])
		    && e->body_case == TRAC__EVENT__BODY_DATA_ERASED
		    && !erasure_succeeded(e->data_erased))
			return STATE_IN_WORK;
	}
	return state;
}

bool choice_is_named(const struct donor_choice *c, const struct life_line *line)
{
	const char *donor = event_donor(line->input->event);
	const bool is_code = donor && !strncmp(donor, "p-", 2) && strspn(donor + 2, "0123456789");
	return is_same_donor(donor, c->donor)
	       && !(is_code && c->workshop && *c->workshop
		    && strcmp(c->workshop, line->input->author) != 0);
}

/* An arrival that names no donor can still name a lot that the donor announced. */
static bool is_of_donor(const struct donation *p, const struct life *l,
			const struct life_line *arrival)
{
	const struct device_origin o = life_origin(l, arrival->cycle);
	return o.donor ? choice_is_named(&p->choice, o.donor_line)
		       : lot_scope_is_announced(p->lots, arrival);
}

/* A device belongs to the lot in which it was announced or arrived, and to the lot under which the
 * stock lists it. A delivery note omits one that was only announced in the lot. */
static bool is_of_lot(const struct donation *p, const struct donor_device *d,
		      const struct life_line *arrival)
{
	const struct donor_choice *c = &p->choice;
	const struct life *l = &p->lives->life[d->life];
	if (!d->announcement || c->for_next)
		return lot_scope_has(p->lots, l, arrival);
	const char *donor = life_origin(l, d->cycle).donor;
	return !donor || !c->donor || c->uses_old_rules || is_same_donor(donor, c->donor);
}

static bool is_stocked_in_lot(const struct donation *p, const struct donor_device *d)
{
	const struct life *l = &p->lives->life[d->life];
	const struct life_input *last = p->choice.lot ? cycle_lot(l, d->cycle) : NULL;
	return last && d->state > STATE_COLLECTED
	       && last->event->body_case != TRAC__EVENT__BODY_DONATION_ANNOUNCED
	       && lot_scope_has(p->lots, l, life_line_of(l, last));
}

static bool is_chosen(const struct donation *p, const struct donor_device *d)
{
	const struct life *l = &p->lives->life[d->life];
	bool has_arrival = false;
	if ((d->announcement && d->state <= STATE_COLLECTED) || is_stocked_in_lot(p, d))
		return true;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (line->cycle != d->cycle || !is_from_outside(line))
			continue;
		has_arrival = true;
		if (p->choice.lot ? is_of_lot(p, d, line) : is_of_donor(p, l, line))
			return true;
	}
	/* A workshop has had the device without recording its arrival, for example to refuse it. */
	const bool has_failed_wipe = d->state != l->cycle[d->cycle].fate;
	return d->announcement && !has_arrival && (has_failed_wipe || !p->choice.uses_old_rules);
}

/* --- The devices --- */

static void add_device(struct donation *p, const struct donor_device *d)
{
	ARRAY_MORE(p->device, p->count, p->room);
	p->device[p->count++] = *d;
}

static struct donor_device describe_cycle(const struct donation *p, unsigned life, unsigned cycle)
{
	const struct life *l = &p->lives->life[life];
	struct donor_device d = { .life = life, .cycle = cycle, .state = find_state(l, cycle) };
	d.listings = announcements_count(p, l, cycle, &d.announcement);
	return d;
}

static void add_cycles(struct donation *p, unsigned life)
{
	const struct life *l = &p->lives->life[life];
	bool has_last = false;
	for (unsigned cycle = 0; cycle < l->cycle_count; cycle++) {
		const struct donor_device d = describe_cycle(p, life, cycle);
		has_last = is_chosen(p, &d);
		if (has_last)
			add_device(p, &d);
		p->reassigned += !has_last && d.announcement
				 && (!choice_has_year(&p->choice)
				     || line_donation_year(d.announcement) == p->choice.year);
	}
	/* An announcement after the departure is a late list if the device was already the donor's.
	 * Otherwise the device is expected again. */
	struct donor_device next = { .life = life, .cycle = l->cycle_count - 1 };
	struct donor_device *d = has_last ? &p->device[p->count - 1] : &next;
	d->listings += announcements_count(p, l, l->cycle_count, &d->announcement);
	next.state = STATE_ANNOUNCED;
	if (next.announcement && !p->choice.uses_old_rules)
		add_device(p, &next);
}

static void add_listed(struct donation *p)
{
	bool *is_listed = calloc(p->lives->count + 1, sizeof *is_listed);
	mark_listed(p, is_listed);
	for (unsigned i = 0; i < p->lives->count; i++) {
		const struct life *l = &p->lives->life[i];
		if (!is_listed[i] || !l->cycle_count)
			continue;
		const unsigned cycle = find_listed_cycle(l, p->choice.issuer);
		const struct donor_device d = describe_cycle(p, i, cycle);
		add_device(p, &d);
	}
	free(is_listed);
}

static void add_devices(struct donation *p)
{
	if (p->choice.device_count) {
		add_listed(p);
		return;
	}
	for (unsigned i = 0; i < p->lives->count; i++)
		add_cycles(p, i);
}

static bool is_missing(const struct donor_device *d)
{
	return d->announcement && d->state <= STATE_COLLECTED;
}

static int compare_devices(const void *left, const void *right)
{
	const struct donor_device *a = left, *b = right;
	const int by_name = strcmp(a->name, b->name);
	if (is_missing(a) != is_missing(b))
		return is_missing(a) ? 1 : -1;
	if (by_name)
		return by_name;
	if (a->life != b->life)
		return a->life < b->life ? -1 : 1;
	return (a->cycle > b->cycle) - (a->cycle < b->cycle);
}

/* Until this runs, p->count includes the missing devices and those of other years. */
static void keep_year(struct donation *p)
{
	unsigned kept = 0;
	for (struct donor_device *d = p->device; d < p->device + p->count; d++) {
		assign_year(p, d);
		if (!d->is_in_year && !p->choice.keeps_other_years)
			continue;
		device_evaluate(p, d);
		p->absent += is_missing(d);
		p->repeats += d->is_in_year && d->listings ? d->listings - 1 : 0;
		p->device[kept++] = *d;
	}
	if (kept)
		qsort(p->device, kept, sizeof *p->device, compare_devices);
	p->count = kept - p->absent;
}

/* Sets only_donor and clash. */
static void compare_donors(struct donation *p)
{
	const char *first = NULL;
	bool is_mixed = lot_scope_is_mixed(p->lots), has_unknown = false;
	bool is_named_on_arrival = p->loose_count > 0 || p->unlisted > 0;
	for (unsigned i = 0; i < p->count + p->absent; i++) {
		const struct donor_device *d = &p->device[i];
		const struct life *l = &p->lives->life[d->life];
		struct device_origin o = life_origin(l, d->cycle);
		if (is_missing(d)) {
			o.donor = event_donor(d->announcement->input->event);
			o.lot = d->announcement->input->event->lot;
		}
		first = first ? first : o.donor;
		is_mixed |= o.donor && !donors_agree(o.donor, first);
		has_unknown |= !o.donor && !is_missing(d);
		is_named_on_arrival |= lot_is(o.lot, p->choice.lot);
	}
	p->only_donor = is_mixed || has_unknown ? NULL : first;
	/* A lot that the workshop has put together later, such as a pallet, may mix donors. */
	if (is_mixed && is_named_on_arrival && !p->choice.donor && !p->choice.uses_old_rules)
		p->clash = CLASH_DONORS;
	if (lot_scope_is_ambiguous(p->lots))
		p->clash = CLASH_WORKSHOPS;
}

/* --- Loose disks --- */

static const struct part_life *find_received_disk(const struct parts *parts,
						  const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (e->body_case != TRAC__EVENT__BODY_MEDIUM_RECEIVED || !line_counts(line))
		return NULL;
	const Trac__Medium *m = e->medium_received->medium;
	if (!m || (!m->serial && !m->wwn))
		return NULL;
	return parts_find(parts, m->serial ? m->serial : m->wwn);
}

static void add_disk(struct donation *p, const struct part_life *part, const struct life_line *line)
{
	struct donor_loose disk = { .part = part, .arrival = line, .data = DATA_TO_ERASE };
	disk.is_in_year = !choice_has_year(&p->choice) || line_year(line) == p->choice.year;
	if (!disk.is_in_year && !p->choice.keeps_other_years)
		return;
	for (unsigned i = 0; i < p->parts->disk_count; i++) {
		const struct passage_disk *d = &p->parts->disk[i];
		if (d->seen != line->input)
			continue;
		disk.by = d->by;
		disk.data = disk_data(d->data, d->by);
	}
	disk.clean = data_is_gone(disk.data);
	if (disk.data == DATA_FAILED || disk.data == DATA_DOUBTED)
		disk.trouble = disk.data == DATA_FAILED ? TROUBLE_FAILED : TROUBLE_DOUBT;
	else if (!disk.clean)
		disk.trouble = TROUBLE_WAITING;
	ARRAY_MORE(p->loose, p->loose_count, p->loose_room);
	p->loose[p->loose_count++] = disk;
}

static bool is_disk_chosen(const struct donation *p, const struct life_line *line)
{
	return p->choice.lot ? lot_scope_has(p->lots, NULL, line)
			     : choice_is_named(&p->choice, line);
}

static void add_disks(struct donation *p)
{
	bool *is_listed = calloc(p->parts->count + 1, sizeof *is_listed);
	for (unsigned i = 0; i < p->choice.device_count; i++) {
		const struct part_life *part = parts_find(p->parts, p->choice.device[i]);
		if (part)
			is_listed[part - p->parts->part] = true;
	}
	for (unsigned i = 0; i < p->lives->other_count; i++) {
		const struct life_line *line = &p->lives->other[i];
		const struct part_life *part = find_received_disk(p->parts, line);
		if (!part)
			continue;
		if (p->choice.device_count ? is_listed[part - p->parts->part]
					   : is_disk_chosen(p, line))
			add_disk(p, part, line);
	}
	free(is_listed);
}

/* --- A receipt --- */

static void add_cited(struct donation *p, const ProtobufCBinaryData *cited, unsigned number)
{
	unsigned life, first_life;
	const struct life_line *line = receipt_resolve(p, cited, &life, &first_life);
	const struct part_life *part = line ? find_received_disk(p->parts, line) : NULL;
	if (part) {
		add_disk(p, part, line);
		p->loose[p->loose_count - 1].receipt_line = number;
	}
	if (part || !line || life == p->lives->count || !p->lives->life[life].cycle_count)
		return;
	const struct life *l = &p->lives->life[life];
	const unsigned cycle = life_line_cycle(l, (unsigned)(line - l->line));
	struct donor_device d = { .life = life,
				  .cycle = l->cycle_count - 1,
				  .state = STATE_ANNOUNCED,
				  .announcement = line };
	/* A device that another donor has brought is still missing from this donor's list. */
	const char *donor = event_donor(line->input->event), *actual = life_origin(l, cycle).donor;
	const bool is_foreign = donor && actual && !donors_agree(donor, actual);
	if (is_foreign && line->input->event->body_case != TRAC__EVENT__BODY_DONATION_ANNOUNCED)
		return;
	if (cycle < l->cycle_count && !is_foreign)
		d = describe_cycle(p, life, cycle);
	d.receipt_line = number;
	/* A corrected serial number leaves its announcement behind, which the donor must learn. */
	const struct life *listed = &p->lives->life[first_life];
	if (!d.announcement && first_life < p->lives->count && listed->state == STATE_ANNOUNCED
	    && announcements_count(p, listed, 0, &d.announcement))
		serials_note_mismatch(&d, listed);
	/* Two lines denote one device once a user has merged them. */
	for (unsigned i = 0; i < p->count; i++) {
		if (p->device[i].life == life && p->device[i].cycle == d.cycle
		    && p->device[i].state == d.state)
			return;
	}
	add_device(p, &d);
}

static void add_receipt(struct donation *p)
{
	p->receipt = receipt_find_event(p->lives, p->choice.receipt);
	if (!p->receipt || !line_stands(p->receipt))
		return;
	const Trac__ReceiptIssued *r = p->receipt->input->event->receipt_issued;
	p->shortfall = receipt_read_shortfall(r);
	const unsigned lines = (unsigned)r->n_receipt_line - (p->shortfall > 0);
	for (unsigned i = 0; i < lines; i++)
		add_cited(p, &r->receipt_line[i], i + 1);
	serials_resolve(p);
	for (unsigned i = 0; i < p->count; i++)
		p->device[i].is_expected = p->device[i].announcement != NULL;
	p->withdrawn = lines - p->count - p->loose_count;
}

/* --- The result --- */

static void add_chosen(struct donation *p)
{
	if (p->choice.receipt) {
		add_receipt(p);
		return;
	}
	add_devices(p);
	serials_resolve(p);
	announcements_fill(p);
	add_disks(p);
}

void donor_collect(const struct lives *lives, const struct parts *parts,
		   const struct donor_choice *choice, struct donation *out)
{
	*out = (struct donation){ .lives = lives, .parts = parts, .choice = *choice };
	snprintf(out->donor, sizeof out->donor, "%s", choice->donor ? choice->donor : "");
	out->lots = lot_scope_create(choice, lives);
	out->choice.workshop = NULL;
	add_chosen(out);
	keep_year(out);
	compare_donors(out);
	totals_compute(out);
}

void donor_clear(struct donation *p)
{
	lot_scope_destroy(p->lots);
	free(p->device);
	free(p->loose);
	free(p->list);
	*p = (struct donation){ 0 };
}

void donor_mark_lives(const struct donation *p, bool *is_marked)
{
	for (unsigned i = 0; i < p->count + p->absent; i++) {
		is_marked[p->device[i].life] = true;
		if (p->device[i].listed_life)
			is_marked[p->device[i].listed_life - p->lives->life] = true;
	}
}

bool donor_has_event(const struct donation *p, const struct life_line *line)
{
	const char *donor = event_donor(line->input->event);
	if (lot_is(line->input->event->lot, p->choice.lot))
		return lot_scope_has(p->lots, NULL, line);
	return !donor || !p->choice.donor || is_same_donor(donor, p->choice.donor);
}
