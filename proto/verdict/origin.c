/*
 * The origin of a cycle: the donor, the sensitivity of the data, and the dates of service and
 * retirement. They come from the events of the cycle, or from events about the lot in which the
 * device arrived, if lot and author or donor are the same.
 */
#include <string.h>

#include "proto/event/law.h"
#include "proto/verdict/internal.h"

/* What one event of any kind says. */
struct told {
	bool has_type;
	Trac__DonorType type;
	const char *in_service, *retired;
	bool arrived;                  /* the device arrived with this event */
};

static struct told told_by(const Trac__Event *e)
{
	struct told t = { 0 };
	if (e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED) {
		const Trac__DonationAnnounced *b = e->donation_announced;
		t = (struct told){ b->has_donor_type, b->donor_type, b->in_service_on,
			b->retired_on, false };
	} else if (e->body_case == TRAC__EVENT__BODY_COLLECTED) {
		const Trac__Collected *b = e->collected;
		t = (struct told){ .has_type = b->has_donor_type, .type = b->donor_type,
			.arrived = true };
	} else if (e->body_case == TRAC__EVENT__BODY_RECEIVED) {
		const Trac__Received *b = e->received;
		/* within the network the giver is a workshop, not the donor */
		bool external = b->origin == TRAC__ORIGIN__EXTERNAL;
		t = (struct told){ b->has_donor_type && external, b->donor_type, b->in_service_on,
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

static void origin_take(struct origin *o, const struct life_input *i, bool is_reception)
{
	struct told t = told_by(i->event);
	int first, last;
	if (!is_reception)
		take_type(o, &t, i);
	if (i->event->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED
	    && i->event->donation_announced->has_unit_value_cents) {
		o->value_cents = i->event->donation_announced->unit_value_cents;
		o->value_at = i;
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

const struct life_input *origin_find_arrival(const struct judged *j)
{
	for (unsigned i = line_next(j, 0); i < j->life->line_count; i = line_next(j, i + 1)) {
		if (told_by(j->life->line[i].input->event).arrived
		    && !j->life->line[i].is_reception)
			return j->life->line[i].input;
	}
	return NULL;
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
		origin_take(o, j->life->line[i].input, j->life->line[i].is_reception);
}

static void take_sensitivity(const struct judged *j, struct origin *o)
{
	const struct sensitivity s = device_sensitivity(j->lives, j->life, j->cycle);
	if (s.value > o->sensitivity) {
		o->sensitivity = s.value;
		o->sensitivity_at = s.at;
	}
}

void origin_find(const struct judged *j, struct origin *out)
{
	const struct life_input *at;
	*out = (struct origin){ 0 };
	for (unsigned n = 0; (at = device_next_lot_event(j->lives, j->life, j->cycle, &n));)
		origin_take(out, at, false);
	const struct judged listed = {
		.lives = j->lives, .life = j->listed,
		.cycle = j->listed ? j->listed->cycle_count - 1 : 0,
	};
	if (listed.life) {
		take_cycle(&listed, out);
		take_sensitivity(&listed, out);
	}
	take_cycle(j, out);
	take_sensitivity(j, out);
	if (!out->service_at)
		take_year(j, out);
	if (!out->service_at && listed.life)
		take_year(&listed, out);
	if (!out->retired_at && (at = origin_find_arrival(j))) {
		out->retired = event_day(at->event);
		out->retired_at = at;
	}
}
