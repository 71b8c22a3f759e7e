/* Determines the donor of an arrival. */
#include "cli/core/actions/act_donor.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/output/lang.h"

static const char *answer_of(const struct fields *answers, const char *field)
{
	const char *value = fields_value(answers, field);
	return value ? value : "";
}

/* Of two donors with as many devices, it is that of the last device, which was scanned first. */
static const struct form_known *find_most_announced(const struct act *a)
{
	const struct form_known *best = NULL;
	unsigned most = 0;
	for (unsigned i = a->count; i-- > 0 && 2 * most <= a->count;) {
		const struct form_known *k = &a->device[i].known;
		unsigned count = 0;
		for (unsigned other = 0; *k->donor && other <= i; other++)
			count += strcmp(a->device[other].known.donor, k->donor) == 0;
		if (count > most) {
			best = k;
			most = count;
		}
	}
	return best;
}

/* Takes the donor of the announcements, unless the answers describe another one. */
static int adopt_announcer(const struct act *a, struct donor *d, struct fault *f)
{
	const struct form_known *k = find_most_announced(a);
	struct donor announcer;
	if (!k)
		return 0;
	if (donor_find(a->by.home, k->donor, &announcer, f) < 0)
		return -1;
	if (!announcer.type)
		announcer.type = (int)k->donor_type;
	const bool is_same = donor_matches(a->by.home, d, k->donor);
	const bool is_other_type = d->type && d->type != announcer.type
				   && d->type != (int)k->donor_type;
	if (!is_same && (is_other_type || (*d->name && *announcer.name)))
		return 0;
	if (*d->name && !is_same)
		memcpy(announcer.name, d->name, sizeof announcer.name);
	*d = announcer;
	return 0;
}

int act_donor_find(const struct act *a, const struct fields *answers, struct donor *out,
		   struct fault *f)
{
	const char *name = answer_of(answers, ACT_PERSON);
	const int type = word_value(&trac__donor_type__descriptor,
				    answer_of(answers, "donor_type"));
	*out = (struct donor){ 0 };
	if (who_is_private(answers))
		snprintf(out->name, sizeof out->name, "%s", name);
	else if (donor_find_both(a->by.home, name, answer_of(answers, "donor"), out, f) < 0) {
		f->code = f->code == FAULT_USAGE ? FAULT_INPUT : f->code;
		return -1;
	}
	if (type > 0)
		out->type = type;
	return *out->number ? 0 : adopt_announcer(a, out, f);
}

bool act_donor_excludes(const struct act *a, unsigned device, const struct donor *d,
			struct buffer *why)
{
	const char *announcer = a->device[device].known.donor;
	struct donor other;
	struct fault ignored; /* the reason then has no name */
	if (!*announcer || donor_matches(a->by.home, d, announcer))
		return false;
	donor_find(a->by.home, announcer, &other, &ignored);
	write_format(why, _("this device was announced by another donor: %s"), donor_title(&other));
	return true;
}

static int propose(struct fields *answers, const char *field, const char *value, struct fault *f)
{
	if (!value || !*value || *answer_of(answers, field))
		return 0;
	return fields_set(answers, field, value, f);
}

int act_donor_answer(const struct donor *d, struct fields *answers, struct fault *f)
{
	const char *type = d->type ? word_of(&trac__donor_type__descriptor, d->type, false) : NULL;
	if (propose(answers, ACT_PERSON, d->name, f) < 0
	    || propose(answers, "donor_type", type, f) < 0)
		return -1;
	return propose(answers, "donor", d->number, f);
}

int act_donor_expect(const char *home, const struct lot *lot, struct fields *answers,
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
	return act_donor_answer(&d, answers, f);
}

int act_donor_complete(const struct act *a, struct fields *answers, struct donor *out,
		       struct fault *f)
{
	if (act_donor_find(a, answers, out, f) < 0)
		return -1;
	for (unsigned i = 0; a->count > 1 && i < a->count; i++) {
		const struct form *s = &a->device[i];
		if (*s->known.donor && !donor_matches(a->by.home, out, s->known.donor))
			return fault_set(f, FAULT_INPUT,
					 "device %s was announced by another donor, so nothing was "
					 "recorded. Receive the devices of one donor at a time",
					 s->typed);
	}
	/* The user may have typed the donor's name into the field for its number. */
	if (*out->number)
		fields_drop(answers, "donor");
	return act_donor_answer(out, answers, f);
}

int act_donor_record(struct act *a, const struct act_said *said, struct fields *answers,
		     struct fault *f)
{
	struct donor d = { 0 };
	struct fault ignored; /* the arrival is recorded, and its action has the name */
	if (act_is_gift(said->kind) && act_donor_complete(a, answers, &d, f) < 0)
		return -1;
	if (act_record(a, said, f) < 0)
		return -1;
	donor_save(a->by.home, &d, false, &ignored);
	return 0;
}
