/*
 * The origin of a cycle: the donor, the sensitivity of the data, and the dates of service and
 * retirement. They come from the events of the cycle, or from events about the lot in which the
 * device arrived, if lot and author or donor are the same.
 */
#include <string.h>

#include "proto/event/law.h"
#include "proto/verdict/verdict_judge.h"

/* What one event of any kind says. */
struct told {
	bool has_type, has_sensitivity;
	Trac__DonorType type;
	Trac__Sensitivity sensitivity;
	const char *donor, *in_service, *retired;
	bool arrived;                  /* the device arrived with this event */
};

static struct told told_by(const Trac__Event *e)
{
	struct told t = { 0 };
	if (e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED) {
		const Trac__DonationAnnounced *b = e->donation_announced;
		t = (struct told){ b->has_donor_type, b->has_sensitivity, b->donor_type,
			b->sensitivity, b->donor, b->in_service_on, b->retired_on, false };
	} else if (e->body_case == TRAC__EVENT__BODY_COLLECTED) {
		const Trac__Collected *b = e->collected;
		t = (struct told){ .has_type = b->has_donor_type, .type = b->donor_type,
			.donor = b->donor, .arrived = true };
	} else if (e->body_case == TRAC__EVENT__BODY_RECEIVED) {
		const Trac__Received *b = e->received;
		/* within the network the giver is a workshop, not the donor */
		bool external = b->origin == TRAC__ORIGIN__EXTERNAL;
		t = (struct told){ b->has_donor_type && external, b->has_sensitivity,
			b->donor_type, b->sensitivity, b->donor, b->in_service_on,
			b->retired_on, external };
	} else if (e->body_case == TRAC__EVENT__BODY_RETURNED
		   && e->returned->reason == TRAC__RETURN_REASON__DONATED_BACK) {
		t = (struct told){ .has_type = true, .arrived = true,
			.type = TRAC__DONOR_TYPE__INDIVIDUAL };
	}
	return t;
}

bool donor_is_public(Trac__DonorType t)
{
	return t == TRAC__DONOR_TYPE__STATE || t == TRAC__DONOR_TYPE__LOCAL_AUTHORITY
	       || t == TRAC__DONOR_TYPE__SCHOOL || t == TRAC__DONOR_TYPE__SOCIAL_BODY
	       || t == TRAC__DONOR_TYPE__HOSPITAL;
}

/* The décret names screens and small IT equipment: categories 2 and 6 of R. 543-172 of the code de
 * l'environnement. A server can be large equipment, and events do not record its size. */
enum truth reuse_covers_type(Trac__DeviceType t)
{
	if (t == TRAC__DEVICE_TYPE__CONSOLE)
		return FALSE_;
	return t == TRAC__DEVICE_TYPE__SERVER || t == TRAC__DEVICE_TYPE__DEVICE_OTHER
		? UNDETERMINED : TRUE_;
}

/* Reads a date. A year alone, such as "2016", gives its first and last day. Foreign text that is no
 * date is ignored. */
static bool read_days(const char *text, int *first, int *last)
{
	struct civil c;
	if (!text)
		return false;
	if (strlen(text) == 4 && strspn(text, "0123456789") == 4) {
		int year = 0;
		for (int i = 0; i < 4; i++)
			year = year * 10 + (text[i] - '0');
		*first = year * 10000 + 101;
		*last = year * 10000 + 1231;
		return true;
	}
	if (civil_parse(text, 0, &c) < 0)
		return false;
	*first = *last = c.year * 10000 + c.month * 100 + c.day;
	return true;
}

static void take_type(struct origin *o, const struct told *t, const struct life_input *i)
{
	if (!t->has_type)
		return;
	if (o->type_at && donor_is_public(o->type) != donor_is_public(t->type)) {
		o->conflict = true;
		o->other_at = o->type_at;
	}
	o->type = t->type;
	o->type_at = i;
}

static void origin_take(struct origin *o, const struct life_input *i)
{
	struct told t = told_by(i->event);
	int first, last;
	take_type(o, &t, i);
	if (i->event->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED
	    && i->event->donation_announced->has_unit_value_cents) {
		o->value_cents = i->event->donation_announced->unit_value_cents;
		o->value_at = i;
	}
	if (t.has_sensitivity && t.sensitivity > o->sensitivity) {
		o->sensitivity = t.sensitivity;
		o->sensitivity_at = i;
	}
	if (read_days(t.in_service, &first, &last)) {
		o->service_first = first;
		o->service_last = last;
		o->service_at = i;
	}
	if (read_days(t.retired, &first, &last) && first == last) {
		o->retired = first;
		o->retired_said = true;
		o->retired_at = i;
	}
}

/* Largest number of arrivals. A device arrives at most twice in a cycle, by collection and
 * reception. */
#define ARRIVALS_MAX 4

struct arrivals {
	unsigned count;
	const struct life_input *at[ARRIVALS_MAX];
};

static void find_arrivals(const struct judged *j, struct arrivals *a)
{
	a->count = 0;
	for (unsigned i = line_next(j, 0); i < j->life->line_count; i = line_next(j, i + 1)) {
		const struct life_input *input = j->life->line[i].input;
		if (a->count < ARRIVALS_MAX && told_by(input->event).arrived)
			a->at[a->count++] = input;
	}
}

/* True if the event is about the lot in which the device arrived, and has the author of that
 * arrival or the same donor. */
static bool is_of_lot(const struct arrivals *a, const struct life_input *lot)
{
	const char *donor = told_by(lot->event).donor;
	for (unsigned i = 0; i < a->count; i++) {
		const struct life_input *own = a->at[i];
		const char *own_donor = told_by(own->event).donor;
		if (!own->event->lot || strcmp(own->event->lot, lot->event->lot) != 0)
			continue;
		if (strcmp(own->author, lot->author) == 0)
			return true;
		if (donor && own_donor && strcmp(donor, own_donor) == 0)
			return true;
	}
	return false;
}

static void take_lots(const struct judged *j, const struct arrivals *a, struct origin *o)
{
	for (unsigned i = 0; i < j->lives->other_count; i++) {
		const struct life_line *line = &j->lives->other[i];
		const Trac__Event *e = line->input->event;
		if (e->body_case != TRAC__EVENT__BODY_DONATION_ANNOUNCED
		    && e->body_case != TRAC__EVENT__BODY_COLLECTED)
			continue;
		if (line_counts(line) && e->lot && is_of_lot(a, line->input))
			origin_take(o, line->input);
	}
}

/* Uses the year on the label if the date of service is unknown. */
static void take_year(const struct judged *j, struct origin *o)
{
	for (unsigned i = line_next(j, 0); i < j->life->line_count; i = line_next(j, i + 1)) {
		const Trac__Event *e = j->life->line[i].input->event;
		if (e->body_case != TRAC__EVENT__BODY_IDENTIFIED || !e->identified->has_year)
			continue;
		if (e->identified->year < 1900 || e->identified->year > 9999)
			continue;
		int year = (int)e->identified->year;
		o->service_first = year * 10000 + 101;
		o->service_last = year * 10000 + 1231;
		o->service_at = j->life->line[i].input;
	}
}

static void take_cycle(const struct judged *j, struct origin *o)
{
	for (unsigned i = line_next(j, 0); i < j->life->line_count; i = line_next(j, i + 1))
		origin_take(o, j->life->line[i].input);
}

void origin_find(const struct judged *j, struct origin *out)
{
	struct arrivals a;
	*out = (struct origin){ 0 };
	find_arrivals(j, &a);
	take_lots(j, &a, out);
	const struct judged listed = {
		.life = j->listed, .cycle = j->listed ? j->listed->cycle_count - 1 : 0,
	};
	if (listed.life)
		take_cycle(&listed, out);
	take_cycle(j, out);
	if (!out->service_at)
		take_year(j, out);
	if (!out->service_at && listed.life)
		take_year(&listed, out);
	if (!out->retired_at && a.count) {
		out->retired = event_day(a.at[0]->event);
		out->retired_at = a.at[0];
	}
}
