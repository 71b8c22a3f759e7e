/* Who gave a device, when, and what he announced. */
#include "proto/verdict/donor_match.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/device/here.h"
#include "proto/event/reflect.h"
#include "proto/verdict/verdict_judge.h"

static bool is_siren(const char *text)
{
	return strlen(text) == 9 && strspn(text, "0123456789") == 9;
}

bool donor_is(const char *said, const char *donor)
{
	char one[TEXT_MAX + 1], other[TEXT_MAX + 1];
	if (!said || !donor)
		return false;
	ident_scope(said, one);
	ident_scope(donor, other);
	if (is_siren(other) && strlen(one) == 14 && strncmp(one, other, 9) == 0)
		return true;
	return one[0] != '\0' && strcmp(one, other) == 0;
}

static bool is_announced_lot(const struct donor_match *m, const char *lot)
{
	for (unsigned i = 0; lot && i < m->lot_count; i++) {
		if (word_is(m->lot[i], lot))
			return true;
	}
	return false;
}

/* Compares lots in the form in which they are indexed. */
bool lot_is(const char *said, const char *lot)
{
	char one[TEXT_MAX + 1], other[TEXT_MAX + 1];
	if (!said || !lot)
		return false;
	ident_scope(said, one);
	ident_scope(lot, other);
	return one[0] != '\0' && strcmp(one, other) == 0;
}

static const char *retired_on(const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (e->body_case == TRAC__EVENT__BODY_RECEIVED)
		return e->received->retired_on;
	return e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED
		? e->donation_announced->retired_on : NULL;
}

/* True if a date "YYYY-MM-DD" is in this year; 0: any. */
static bool date_in_year(const char *date, unsigned want)
{
	return date && (!want || strtoul(date, NULL, 10) == want);
}

bool match_is_in_year(const struct life_line *line, unsigned want)
{
	unsigned year, month;
	line_month(line, &year, &month);
	return !want || year == want;
}

/* Whether the line announces devices of the choice. */
static bool is_promise(const struct donor_match *m, const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (e->body_case != TRAC__EVENT__BODY_DONATION_ANNOUNCED || !line_counts(line))
		return false;
	if (m->choice->lot)
		return lot_is(e->lot, m->choice->lot);
	if (!donor_is(e->donation_announced->donor, m->choice->donor))
		return false;
	return retired_on(line) ? date_in_year(retired_on(line), m->choice->year)
				: match_is_in_year(line, m->choice->year);
}

/* Collects the lots that the donor announced. If there are more than DONOR_LOTS_MAX, the bundle is
 * cut, and trac makes no proof from it. -1: no memory. */
static int take_announcement(struct donor_match *m, const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (e->body_case != TRAC__EVENT__BODY_DONATION_ANNOUNCED || !line_counts(line))
		return 0;
	if (e->lot && donor_is(e->donation_announced->donor, m->choice->donor)
	    && m->lot_count < DONOR_LOTS_MAX && !is_announced_lot(m, e->lot))
		m->lot[m->lot_count++] = e->lot;
	if (!is_promise(m, line))
		return 0;
	if (!ARRAY_MORE(m->promise, m->promise_count, m->promise_room))
		return -1;
	m->promise[m->promise_count++] = line->input;
	return 0;
}

static int promise_compare(const void *left, const void *right)
{
	const struct life_input *const *a = left, *const *b = right;
	return (*a > *b) - (*a < *b);
}

/* An announcement occurs in the life of each device that it lists: keeps it once. */
static void promises_sort(struct donor_match *m)
{
	unsigned kept = 0;
	if (m->promise_count)
		qsort(m->promise, m->promise_count, sizeof(struct life_input *), promise_compare);
	for (unsigned i = 0; i < m->promise_count; i++) {
		if (!kept || m->promise[kept - 1] != m->promise[i])
			m->promise[kept++] = m->promise[i];
	}
	m->promise_count = kept;
}

/* Whether an identifier of the device itself is one of these readings of a typed text. */
static bool is_read(const struct life *l, char value[][TEXT_MAX + 1], unsigned count)
{
	for (unsigned i = 0; i < l->ident_count; i++) {
		for (unsigned v = 0; v < count && !ident_is_of_part(l->ident[i].kind); v++) {
			if (!strcmp(l->ident[i].value, value[v]))
				return true;
		}
	}
	return false;
}

unsigned donor_list(const struct lives *lives, const char *typed, bool *listed)
{
	char value[IDENT_READINGS_MAX][TEXT_MAX + 1];
	const unsigned count = ident_readings(typed, value);
	unsigned found = 0;
	for (unsigned i = 0; i < lives->count; i++) {
		if (lives->life[i].is_shadowed || !is_read(&lives->life[i], value, count))
			continue;
		found++;
		if (listed)
			listed[i] = true;
	}
	return found;
}

static bool was_held_by(const struct life *l, const char *member)
{
	unsigned i = 0;
	while (i < l->line_count && strcmp(l->line[i].holder, member) != 0)
		i++;
	return i < l->line_count;
}

/* Two makers may use one serial number. The issuer then means the device that it has had. */
static void list_own(const struct lives *l, const char *typed, const char *issuer, bool *listed)
{
	const unsigned count = donor_list(l, typed, NULL);
	bool *named = count > 1 && issuer ? calloc(l->count, sizeof *named) : NULL;
	bool has_own = false;
	if (named)
		donor_list(l, typed, named);
	for (unsigned i = 0; named && i < l->count; i++) {
		if (named[i] && was_held_by(&l->life[i], issuer))
			has_own = listed[i] = true;
	}
	free(named);
	if (!has_own)
		donor_list(l, typed, listed);
}

int match_begin(struct donor_match *m, const struct donor_choice *choice, const struct lives *l)
{
	*m = (struct donor_match){ .choice = choice, .lives = l };
	m->listed = calloc(l->count + 1, sizeof *m->listed);
	if (!m->listed)
		return -1;
	for (unsigned i = 0; i < choice->device_count; i++)
		list_own(l, choice->device[i], choice->issuer, m->listed);
	if (choice->device_count)
		return 0;
	int rc = 0;
	for (unsigned i = 0; i < l->other_count && rc == 0; i++)
		rc = take_announcement(m, &l->other[i]);
	for (unsigned i = 0; i < l->count; i++) {
		for (unsigned k = 0; k < l->life[i].line_count && rc == 0; k++)
			rc = take_announcement(m, &l->life[i].line[k]);
	}
	promises_sort(m);
	return rc;
}

void match_end(struct donor_match *m)
{
	free(m->listed);
	free(m->promise);
}

/* --- one device --- */

static bool is_arrival(const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	return line_counts(line)
	       && (e->body_case == TRAC__EVENT__BODY_COLLECTED
		   || (e->body_case == TRAC__EVENT__BODY_RECEIVED
		       && e->received->origin != TRAC__ORIGIN__NETWORK));
}

/* The only donor who announced the device for this cycle; NULL: none, or several did. */
static const char *announced_by(const struct life *l, unsigned cycle)
{
	const char *only = NULL;
	for (unsigned i = 0; i < l->line_count; i++) {
		const struct life_line *line = &l->line[i];
		const Trac__Event *e = line->input->event;
		const int ended = l->cycle[line->cycle].ended_at;
		/* who announces a device that has left will give it again */
		const bool is_next = ended >= 0 && (int)i > ended;
		if (line->cycle + is_next != cycle || !line_counts(line)
		    || e->body_case != TRAC__EVENT__BODY_DONATION_ANNOUNCED
		    || !e->donation_announced->donor)
			continue;
		if (only && !donor_is(e->donation_announced->donor, only))
			return NULL;
		only = e->donation_announced->donor;
	}
	return only;
}

/* True if the line of that life records that the device came from the donor. Who receives it need
 * not say again what was announced. */
static bool is_from(const struct donor_match *m, const struct life *l, const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (!is_arrival(line))
		return false;
	const char *donor = e->body_case == TRAC__EVENT__BODY_COLLECTED ? e->collected->donor
									: e->received->donor;
	donor = donor ? donor : announced_by(l, line->cycle);
	return donor ? donor_is(donor, m->choice->donor) : is_announced_lot(m, e->lot);
}

static bool match_year(const struct donor_match *m, const struct life *l, unsigned cycle,
		       bool oriented)
{
	bool from_donor = false, opened = false, retired = false, retired_said = false;
	for (unsigned i = 0; i < l->line_count; i++) {
		const struct life_line *line = &l->line[i];
		if (line->cycle != cycle || !line_counts(line))
			continue;
		if (is_from(m, l, line)) {
			opened |= match_is_in_year(line, m->choice->year);
			from_donor = true;
		}
		retired_said |= retired_on(line) != NULL;
		retired |= date_in_year(retired_on(line), m->choice->year);
	}
	return from_donor && (oriented || (retired_said ? retired : opened));
}

/* A device belongs to the lot in which it was announced or arrived, and to the lot under which the
 * stock lists it. */
static bool match_lot(const struct donor_match *m, const struct life *l, unsigned cycle)
{
	const struct life_input *last = life_lot(l);
	bool came = false, announced = false;
	for (unsigned i = 0; i < l->line_count; i++) {
		const struct life_line *line = &l->line[i];
		if (line->cycle != cycle)
			continue;
		const bool is_last = line->input == last && !is_promise(m, line)
				     && donor_fate(l, cycle) > STATE_COLLECTED;
		if ((is_arrival(line) || is_last)
		    && lot_is(line->input->event->lot, m->choice->lot))
			return true;
		came |= is_arrival(line);
		announced |= is_promise(m, line);
	}
	return came && announced && !m->choice->for_next;
}

/* A later donation to another workshop must not replace the cycle that the issuer certifies. */
static unsigned listed_cycle(const struct life *l, const char *issuer)
{
	for (unsigned i = l->line_count; issuer && i-- > 0;) {
		if (strcmp(l->line[i].holder, issuer) == 0)
			return l->line[i].cycle;
	}
	return l->cycle_count - 1;
}

bool match_cycle(const struct donor_match *m, const struct life *l, unsigned cycle, bool oriented)
{
	if (m->choice->device_count)
		return m->listed[l - m->lives->life] && cycle == listed_cycle(l, m->choice->issuer);
	return m->choice->lot ? match_lot(m, l, cycle) : match_year(m, l, cycle, oriented);
}

bool match_is_announced(const struct donor_match *m, const struct life *l)
{
	for (unsigned i = 0; i < l->line_count; i++) {
		if (is_promise(m, &l->line[i]))
			return true;
	}
	return false;
}

bool match_announced(const struct donor_match *m, const struct life *l, unsigned cycle)
{
	if (m->choice->device_count)
		return false;
	for (unsigned i = 0; i < l->line_count; i++) {
		if (l->line[i].cycle == cycle && is_promise(m, &l->line[i]))
			return true;
	}
	return false;
}

/* --- what was announced --- */

/* Whether the life is of a device that was announced or came in this lot. */
static bool is_of_lot(const struct life *l, const char *lot)
{
	for (unsigned i = 0; i < l->line_count; i++) {
		const struct life_line *line = &l->line[i];
		if (!lot_is(line->input->event->lot, lot) || !line_counts(line))
			continue;
		if (is_arrival(line)
		    || line->input->event->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
			return true;
	}
	return false;
}

static unsigned promised(const struct life_input *promise)
{
	const Trac__DonationAnnounced *b = promise->event->donation_announced;
	return b->count > b->n_announced ? b->count : (unsigned)b->n_announced;
}

/* How often the announcements of the choice, or of one lot, name a device that another one of them
 * has named already. */
static unsigned named_again(const struct donor_match *m, const char *lot)
{
	unsigned again = 0;
	for (unsigned i = 0; i < m->lives->count; i++) {
		const struct life *l = &m->lives->life[i];
		unsigned cycle = 0, named = 0;
		for (unsigned k = 0; k < l->line_count; k++) {
			if (!is_promise(m, &l->line[k])
			    || (lot && !lot_is(l->line[k].input->event->lot, lot)))
				continue;
			again += named++ && l->line[k].cycle == cycle;
			cycle = l->line[k].cycle;
		}
	}
	return again;
}

/* The devices announced in the lot of promise i and in no earlier one; 0 if an earlier one is of
 * the same lot, which has counted them. */
static unsigned promised_in_lot(const struct donor_match *m, unsigned i)
{
	const char *lot = m->promise[i]->event->lot;
	unsigned sum = 0;
	for (unsigned k = 0; lot && k < m->promise_count; k++) {
		if (!lot_is(m->promise[k]->event->lot, lot))
			continue;
		if (k < i)
			return 0;
		sum += promised(m->promise[k]);
	}
	return sum > 0 ? sum - named_again(m, lot) : 0;
}

/* How many devices with a name were announced in the lot, or came in it. */
static unsigned known_in_lot(const struct donor_year *p, const char *lot)
{
	unsigned known = 0;
	for (unsigned i = 0; i < p->lives->count; i++)
		known += is_of_lot(&p->lives->life[i], lot);
	for (unsigned i = 0; i < p->count; i++) {
		const struct donor_device *d = &p->device[i];
		const struct life *own = &p->lives->life[d->life];
		known -= d->announced && d->announced != own && is_of_lot(d->announced, lot)
			 && is_of_lot(own, lot);
	}
	return known;
}

void match_promised(const struct donor_match *m, struct donor_year *p)
{
	unsigned sum = 0;
	for (unsigned i = 0; i < m->promise_count; i++) {
		const unsigned in_lot = promised_in_lot(m, i);
		const unsigned known = in_lot ? known_in_lot(p, m->promise[i]->event->lot) : 0;
		sum += promised(m->promise[i]);
		p->absent_more += in_lot > known ? in_lot - known : 0;
	}
	p->again = named_again(m, NULL);
	p->announced = sum - p->again;
}

/* --- who gave them --- */

static const char *donor_said(const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	if (e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
		return e->donation_announced->donor;
	if (!is_arrival(line))
		return NULL;
	return e->body_case == TRAC__EVENT__BODY_COLLECTED ? e->collected->donor
							   : e->received->donor;
}

const char *match_only_donor(const struct donor_year *p)
{
	const char *all = NULL;
	for (unsigned i = 0; i < p->count; i++) {
		const struct life *l = &p->lives->life[p->device[i].life];
		const char *one = NULL;
		for (unsigned k = 0; k < l->line_count && !one; k++) {
			if (l->line[k].cycle == p->device[i].cycle && line_counts(&l->line[k]))
				one = donor_said(&l->line[k]);
		}
		if (!one || (all && !donor_is(one, all)))
			return NULL;
		all = one;
	}
	return all;
}
