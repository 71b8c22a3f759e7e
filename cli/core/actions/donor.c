/* Determines the donor of an arrival. */
#include <stdio.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/lang.h"

/* Of two donors with as many devices, it is that of the last device, which was scanned first. */
static const struct form_known *find_most_announced(const struct selection *a)
{
	const struct form_known *best = NULL;
	unsigned most = 0;
	for (unsigned i = a->count; i-- > 0 && 2 * most <= a->count;) {
		const struct form_known *k = &a->device[i].known;
		unsigned count = 0;
		for (unsigned other = 0; *k->place.donor && other <= i; other++)
			count += strcmp(a->device[other].known.place.donor, k->place.donor) == 0;
		if (count > most) {
			best = k;
			most = count;
		}
	}
	return best;
}

/* Takes the donor of the announcements, unless the answers describe another one. */
static int adopt_announcer(const struct selection *a, struct donor *d, struct fault *f)
{
	const struct form_known *k = find_most_announced(a);
	struct donor announcer;
	if (!k)
		return 0;
	if (donor_find(a->context.home, k->place.donor, &announcer, f) < 0)
		return -1;
	if (!announcer.type)
		announcer.type = (int)k->place.donor_type;
	const bool is_same = donor_matches(a->context.home, d, k->place.donor);
	const bool is_other_type = d->type && d->type != announcer.type
				   && d->type != (int)k->place.donor_type;
	if (!is_same && (is_other_type || (*d->name && *announcer.name)))
		return 0;
	if (*d->name && !is_same)
		memcpy(announcer.name, d->name, sizeof announcer.name);
	*d = announcer;
	return 0;
}

int action_find_donor(const struct selection *a, const struct fields *answers, struct donor *out,
		      struct fault *f)
{
	const char *name = fields_text(answers, ANSWER_PERSON);
	const int type = word_value(&trac__donor_type__descriptor,
				    fields_text(answers, "donor_type"));
	*out = (struct donor){ 0 };
	if (who_is_private(answers))
		snprintf(out->name, sizeof out->name, "%s", name);
	else if (donor_find_both(a->context.home, name, fields_text(answers, "donor"), out, f)
		 < 0) {
		f->code = f->code == FAULT_USAGE ? FAULT_INPUT : f->code;
		return -1;
	}
	if (type > 0)
		out->type = type;
	return *out->number ? 0 : adopt_announcer(a, out, f);
}

bool action_has_other_donor(const struct selection *a, unsigned device, const struct donor *d,
			    struct buffer *why)
{
	const char *announcer = a->device[device].known.place.donor;
	struct donor other;
	struct fault ignored; /* the reason then has no name */
	if (!*announcer || donor_matches(a->context.home, d, announcer))
		return false;
	donor_find(a->context.home, announcer, &other, &ignored);
	write_format(why, _("this device was announced by another donor: %s"), donor_title(&other));
	return true;
}

static int propose(struct fields *answers, const char *field, const char *value, struct fault *f)
{
	if (!value || !*value || *fields_text(answers, field))
		return 0;
	return fields_set(answers, field, value, f);
}

int action_propose_donor(const struct donor *d, struct fields *answers, struct fault *f)
{
	const char *type = d->type ? word_of(&trac__donor_type__descriptor, d->type, false) : NULL;
	if (propose(answers, ANSWER_PERSON, d->name, f) < 0
	    || propose(answers, "donor_type", type, f) < 0)
		return -1;
	return propose(answers, "donor", d->number, f);
}

int action_propose_lot_donor(const char *home, const struct lot *lot, struct fields *answers,
			     struct fault *f)
{
	const Trac__DonationAnnounced *only = NULL;
	struct donor d;
	for (const struct lot_row *row = lot->row; row < lot->row + lot->count; row++) {
		if (row->match != LOT_MISSING || !row->announcement)
			continue;
		const Trac__DonationAnnounced *by = row->announcement->event->donation_announced;
		if (!by->donor || (only && strcmp(only->donor, by->donor) != 0))
			return 0;
		only = by;
	}
	if (!only || donor_find(home, only->donor, &d, f) < 0)
		return 0;
	d.type = d.type ? d.type : (int)only->donor_type;
	return action_propose_donor(&d, answers, f);
}

int action_complete_donor(const struct selection *a, struct fields *answers, struct donor *out,
			  struct fault *f)
{
	if (action_find_donor(a, answers, out, f) < 0)
		return -1;
	for (unsigned i = 0; a->count > 1 && i < a->count; i++) {
		const struct form *s = &a->device[i];
		if (*s->known.place.donor
		    && !donor_matches(a->context.home, out, s->known.place.donor))
			return fault_set(f, FAULT_INPUT,
					 "device %s was announced by another donor, so nothing was "
					 "recorded. Receive the devices of one donor at a time",
					 s->typed);
	}
	/* The user may have typed the donor's name into the field for its number. */
	if (*out->number)
		fields_drop(answers, "donor");
	return action_propose_donor(out, answers, f);
}

/* --- recording --- */

int donor_enter(struct entered_donor *d, const struct action *q, struct batch *b, struct fault *f)
{
	const struct selection *a = q->selection;
	const char *name = fields_text(&q->fields, ANSWER_PERSON);
	const struct people_row *known;
	if (!q->type->is_gift || !*name || b->options.is_dry_run)
		return 0;
	if (action_find_donor(a, &q->fields, &d->donor, f) < 0)
		return -1;
	d->key = d->donor.number;
	if (*d->key)
		return 0;
	if (people_get(&b->people, d->donor.name, &known, f) < 0 || batch_check_space(b, f) < 0)
		return -1;
	const char *code = people_code_any(&b->people, d->donor.name, f);
	if (!code)
		return -1;
	d->is_new = !known;
	snprintf(d->donor.code, sizeof d->donor.code, "%s", code);
	d->key = d->donor.code;
	for (unsigned i = 0; i < a->plan.count; i++) {
		struct fields *event = &a->plan.event[i].fields;
		if (!fields_value(event, "donor") && fields_value(event, "donor_type")
		    && fields_add(event, "donor", code, f) < 0)
			return -1;
	}
	return 0;
}

void donor_settle(const struct entered_donor *d, const struct selection *a, struct batch *b,
		  bool is_recorded)
{
	const char *home = a->context.home, *named = fields_value(&a->device->event, "donor");
	struct fault ignored; /* The arrival is recorded, or has a fault of its own. */
	if (!is_recorded && d->is_new && !b->result.unsure && !b->result.acknowledged)
		people_discard(&b->people, d->donor.code, &ignored);
	if (!is_recorded)
		return;
	donor_save(home, &d->donor, false, &ignored);
	/* The event has a short name, or the text by which the device was announced. */
	if (*d->donor.code && named)
		donor_add_alias(home, d->donor.code, named, &ignored);
}
