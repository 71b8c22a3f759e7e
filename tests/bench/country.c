/* Gives the events of the generator workshops, places, days and parties. */
#include "tests/bench/country.h"

#include <stdio.h>
#include <string.h>

#include "proto/calendar/civil.h"
#include "proto/event/event.h"
#include "proto/ident/data.h"
#include "proto/redaction/recipient.h"

#define COMPANIES 202
#define DONORS_EACH 12

/* The event that is being made, and what it points to. */
struct making {
	const struct country *country;
	struct course course;
	char commune[COMMUNE_SIZE + 1], origin[COMMUNE_SIZE + 1], destination[COMMUNE_SIZE + 1];
	char donor[24];
	uint8_t kept[32];
	Trac__RefurbishedDeclared declared;
	Trac__WeeeHandedOver waste;
};

const char *workshop_department(unsigned workshop)
{
	return data_row(&data_regions, workshop % data_regions.count).cell[0];
}

/* --- fates --- */

static unsigned choose_workshop(uint64_t dice)
{
	const double at = (double)(dice >> 11) / 0x1p53;

	if (mix(dice) % 100 >= 97)
		return COMPANIES + (unsigned)(at * (WORKSHOPS - COMPANIES));
	return (unsigned)(at * at * COMPANIES);
}

void course_of(const struct country *c, uint64_t device, struct course *out)
{
	const uint64_t dice = mix(mix(device)), more = mix(dice + 1);

	out->dice = dice;
	out->workshop = choose_workshop(dice);
	out->type = (Trac__DeviceType)(TRAC__DEVICE_TYPE__DESKTOP + more % 4);
	out->reused = (more >> 8) % 100 < 63;
	out->solidarity = (more >> 16) % 100 < (out->workshop < COMPANIES ? 9 : 72);
	out->day[0] = c->first_day + (unsigned)((more >> 24) % c->days);
	for (unsigned step = 1; step < EVENTS_PER_DEVICE; step++)
		out->day[step] = out->day[step - 1] + 1 + (unsigned)(mix(more + step) % 6);
}

/* --- events --- */

/* A commune of the workshop's département, or in one of four cases of another one. */
static void choose_commune(uint64_t dice, unsigned workshop, char out[COMMUNE_SIZE + 1])
{
	const char *department = workshop_department(dice % 4 ? workshop : (unsigned)(dice >> 8));

	snprintf(out, COMMUNE_SIZE + 1, "%s%.*s", department,
		 COMMUNE_SIZE - (int)strlen(department), "001");
}

static void change_received(struct making *m, Trac__Received *b)
{
	const unsigned which = (unsigned)(m->course.dice >> 20) % DONORS_EACH;

	snprintf(m->donor, sizeof m->donor, "donor-%u-%u", m->course.workshop, which);
	choose_commune(m->course.dice >> 24, m->course.workshop, m->origin);
	b->donor = m->donor;
	b->donor_type = (Trac__DonorType)(1 + which % 8);
	b->origin_commune = m->origin;
	b->device_type = m->course.type;
}

void course_destination(const struct course *c, char out[4])
{
	char commune[COMMUNE_SIZE + 1];

	choose_commune(c->dice >> 32, c->workshop, commune);
	commune_department(commune, out);
}

Trac__Public course_public(const struct course *c)
{
	if (!c->solidarity)
		return TRAC__PUBLIC__EVERYONE;
	return (c->dice >> 40) % 2 ? TRAC__PUBLIC__LOW_INCOME : TRAC__PUBLIC__PRECARIOUS;
}

static void change_available(struct making *m, Trac__MadeAvailable *b)
{
	const uint64_t dice = m->course.dice;

	course_destination(&m->course, m->destination);
	b->department = m->destination;
	b->public_ = course_public(&m->course);
	if (m->course.solidarity)
		b->mode = (dice >> 44) % 3 ? TRAC__MODE__DONATION : TRAC__MODE__SOLIDARITY_SALE;
	else
		b->mode = TRAC__MODE__MARKET_SALE;
	b->has_prescriber_type = true;
	b->prescriber_type = (Trac__PrescriberType)(1 + (dice >> 48) % 3);
}

/* What cannot be reused is handed over as waste in the end. */
static void change_end(struct making *m, Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_GRADED && m->course.reused) {
		trac__refurbished_declared__init(&m->declared);
		e->body_case = TRAC__EVENT__BODY_REFURBISHED_DECLARED;
		e->refurbished_declared = &m->declared;
	} else if (e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE && m->course.reused) {
		change_available(m, e->made_available);
		if (m->country->keeps_households) {
			recipient_hide(e, STAYS_HOUSEHOLD);
			e->has_kept = true;
			e->kept = (ProtobufCBinaryData){ sizeof m->kept, m->kept };
		}
	} else if (e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE) {
		trac__weee_handed_over__init(&m->waste);
		m->waste.recipient = (char *)"501523153";
		e->body_case = TRAC__EVENT__BODY_WEEE_HANDED_OVER;
		e->weee_handed_over = &m->waste;
	}
}

static void change(void *ctx, uint64_t device, unsigned step, Trac__Event *e)
{
	struct making *m = ctx;

	course_of(m->country, device, &m->course);
	choose_commune(1, m->course.workshop, m->commune);
	e->commune = m->commune;
	/* at noon, no time zone of France has another date */
	e->time_ms = m->course.day[step] * DAY_MS + DAY_MS / 2;
	e->recorded_ms = e->time_ms + 60000;
	if (e->body_case == TRAC__EVENT__BODY_RECEIVED)
		change_received(m, e->received);
	if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED)
		e->identified->device_type = m->course.type;
	change_end(m, e);
}

unsigned country_event(const struct country *c, uint64_t seed, uint64_t number,
		       struct bench_event *out)
{
	struct making m = { .country = c };
	const struct event_change how = { change, &m };

	event_make_changed(seed, number, &how, out);
	return m.course.workshop;
}
