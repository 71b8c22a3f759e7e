/* Counts the cycles of a device: collected, refurbished, distributed, in stock; and how often it
 * was handed over. */
#include <string.h>

#include "proto/device/step.h"
#include "proto/event/commune.h"
#include "proto/event/leaves.h"
#include "proto/event/recipient.h"
#include "proto/figure/counting.h"
#include "proto/verdict/verdict.h"

#define DAY_MS INT64_C(86400000)
/* Returns to after-sales are counted for as long. */
#define AFTER_SALES_MS (365 * DAY_MS)

/* The donor of a cycle's device, the place it came from and how it was acquired, each from the
 * first event that has it. */
struct source {
	const char *donor, *commune;
	int donor_type, acquired;
};

static void source_read(struct source *s, const Trac__Event *e)
{
	const char *donor = NULL, *commune = NULL;
	int type = 0, acquired = 0;
	if (e->body_case == TRAC__EVENT__BODY_COLLECTED) {
		donor = e->collected->donor;
		commune = e->collected->origin_commune;
		type = e->collected->donor_type;
		acquired = e->collected->acquired;
	} else if (e->body_case == TRAC__EVENT__BODY_RECEIVED) {
		donor = e->received->donor;
		commune = e->received->origin_commune;
		type = e->received->donor_type;
		acquired = e->received->acquired;
	}
	if (!s->donor && donor && *donor)
		s->donor = donor;
	if (!s->commune && commune && *commune)
		s->commune = commune;
	if (!s->donor_type)
		s->donor_type = type;
	if (!s->acquired)
		s->acquired = acquired;
}

/* Reads the lines up to the end of a cycle. Lines and cycles are in the same order, so each line is
 * read once. */
static struct source source_of(struct counting *w, unsigned cycle)
{
	struct source s = { .donor = NULL };
	for (; w->next < w->life->line_count; w->next++) {
		const struct life_line *line = &w->life->line[w->next];
		if (line->cycle > cycle)
			break;
		if (line_counts(line))
			source_read(&s, line->input->event);
	}
	return s;
}

/* Writes who gave the device, and where it came from. */
static void source_write(const struct source *s, struct contribution *to)
{
	to->donor_type = counting_word(&trac__donor_type__descriptor, s->donor_type);
	commune_department(s->commune, to->origin);
}

static void donor_write(const struct source *s, char out[PARTY_MAX + 1])
{
	const char *type = word_of(&trac__donor_type__descriptor, s->donor_type, false);
	counting_party(out, s->donor ? NULL : type, s->donor);
}

static enum fate fate_of(enum life_state s)
{
	switch (s) {
	case STATE_DISTRIBUTED:
		return FATE_DISTRIBUTED;
	case STATE_REFURBISHED:
	case STATE_STOCKED:
	case STATE_RESERVED:
		return FATE_STOCK;
	case STATE_DISMANTLED:
		return FATE_PARTS;
	case STATE_WEEE:
		return FATE_WEEE;
	case STATE_REFUSED:
		return FATE_REFUSED;
	case STATE_LOST:
		return FATE_LOST;
	case STATE_UNKNOWN:
	case STATE_ANNOUNCED:
	case STATE_COLLECTED:
	case STATE_RECEIVED:
	case STATE_IDENTIFIED:
	case STATE_AUDITED:
	case STATE_IN_WORK:
	case STATE_IN_TRANSFER:
	case STATE_RETURNED:
		return FATE_UNDERWAY;
	}
	return FATE_UNDERWAY;
}

/* Compares the départements of origin, workshop and destination. The workshop is where the device
 * was declared refurbished, else where it was distributed. */
static unsigned where_bits(const struct counting *w, const struct cycle *c,
			   const struct contribution *d)
{
	char shop[4];
	const int made = c->refurbished ? c->refurbished_at : c->distributed_at;
	commune_department(counting_at(w, made)->event->commune, shop);
	if (!*shop)
		return 0;
	return (*d->origin ? DIST_ORIGIN_KNOWN : 0) | (*d->destination ? DIST_GOAL_KNOWN : 0)
	       | (strcmp(shop, d->origin) ? 0 : DIST_COLLECTED_HERE)
	       | (strcmp(shop, d->destination) ? 0 : DIST_GIVEN_HERE);
}

static unsigned truth_bits(const struct cycle_truth *truth)
{
	return (truth->refurbished == TRUE_ ? DIST_CONFIRMED : 0)
	       | (truth->left_erased == TRUE_ ? DIST_ERASED : 0)
	       | (truth->tested == TRUE_ ? DIST_TESTED : 0)
	       | (truth->left_erased == FALSE_ ? DIST_DATA_LEFT : 0)
	       | (truth->price_cap == FALSE_ ? DIST_OVER_CAP : 0);
}

static unsigned made_bits(const struct cycle_truth *truth)
{
	return (truth->refurbished == TRUE_ ? MADE_CONFIRMED : 0)
	       | (truth->erased == TRUE_ ? MADE_ERASED : 0)
	       | (truth->tested == TRUE_ ? MADE_TESTED : 0);
}

static unsigned mode_bits(const Trac__MadeAvailable *b)
{
	if (b->mode == TRAC__MODE__DONATION)
		return DIST_SOLIDARITY;
	if (b->mode == TRAC__MODE__SOLIDARITY_SALE)
		return DIST_SOLIDARITY | DIST_SALE;
	return 0;
}

/* Writes for whom the device is, and where it went. Destinations are typed as départements; a
 * foreign log may hold anything. */
static void goal_write(const Trac__MadeAvailable *b, struct contribution *to)
{
	to->public = counting_word(&trac__public__descriptor, b->public_);
	if (b->department && is_department(b->department))
		memcpy(to->destination, b->department, strlen(b->department));
}

static unsigned acquired_bits(const struct source *s)
{
	return s->acquired == TRAC__ACQUISITION__GIFT ? FATE_GIVEN :
	       s->acquired == TRAC__ACQUISITION__PURCHASE ? FATE_BOUGHT : 0;
}

static int64_t civil_day(const Trac__Event *e)
{
	struct civil c;
	counting_civil(e, &c);
	c.hour = c.minute = c.second = c.ms = c.zone_minutes = 0;
	return civil_to_ms(&c) / DAY_MS;
}

static void count_delay(const struct counting *w, const struct cycle *c, const struct source *s)
{
	const struct life_input *input = counting_at(w, c->distributed_at);
	struct contribution d = counting_make(w, COUNT_DELAY, input);
	int64_t days = civil_day(input->event) - civil_day(counting_at(w, c->collected_at)->event);
	d.detail = (uint16_t)(days < 0 ? 0 : days > UINT16_MAX ? UINT16_MAX : days);
	source_write(s, &d);
	goal_write(input->event->made_available, &d);
	counting_tell(w, &d);
}

static void count_kept(const struct counting *w, const struct life_input *input)
{
	struct contribution d = counting_make(w, COUNT_COVERAGE, input);
	d.device_type = 0;
	agreement_key(NULL, d.agreement);
	d.detail = recipient_stays(input->event) == STAYS_PRICE ? COVERAGE_KEPT_PRICE :
		COVERAGE_KEPT;
	counting_tell(w, &d);
}

unsigned life_weighed(const struct life *l)
{
	for (unsigned i = l->line_count; i-- > 0;) {
		const Trac__Event *e = l->line[i].input->event;
		if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED && e->identified->weight_grams
		    && line_counts(&l->line[i]))
			return e->identified->weight_grams;
	}
	return 0;
}

static void count_weight(const struct counting *w, const struct life_input *input)
{
	const unsigned grams = life_weighed(w->life);
	if (!grams)
		return;
	struct contribution d = counting_make(w, COUNT_WEIGHED, input);
	d.amount = grams;
	counting_tell(w, &d);
}

static void count_distribution(const struct counting *w, const struct cycle *c,
			       const struct source *s, const struct cycle_truth *truth)
{
	const struct life_input *input = counting_at(w, c->distributed_at);
	const Trac__MadeAvailable *b = input->event->made_available;
	struct contribution d = counting_make(w, COUNT_DISTRIBUTED, input);
	char number[TEXT_MAX + 1];
	source_write(s, &d);
	goal_write(b, &d);
	unsigned bits = mode_bits(b) | where_bits(w, c, &d) | truth_bits(truth)
			| (c->fne ? DIST_FNE : 0);
	if (b->has_priority_district)
		bits |= DIST_PRIORITY_KNOWN | (b->priority_district ? DIST_PRIORITY : 0);
	if (b->need && *b->need)
		bits |= DIST_NEED;
	if (b->has_commitment)
		bits |= DIST_COMMITTED;
	d.detail = (uint16_t)bits;
	if (bits & DIST_SALE)
		d.amount = b->price_cents;
	const bool numbered = b->prescriber && strlen(b->prescriber) <= TEXT_MAX
			      && leaves_structure(b->prescriber, number);
	counting_party(d.party, word_of(&trac__prescriber_type__descriptor, b->prescriber_type,
				     false), numbered ? number : b->prescriber);
	counting_tell(w, &d);
	count_weight(w, input);
	if (c->collected)
		count_delay(w, c, s);
	if (input->event->has_kept)
		count_kept(w, input);
}

/* A device in stock is ready since it was declared refurbished. */
static void count_stock(const struct counting *w, const struct cycle *c)
{
	const struct life_input *since = counting_at(w, c->refurbished_at);
	struct contribution d = counting_make(w, COUNT_STOCK, since);
	struct civil day;
	counting_civil(since->event, &day);
	d.detail = (uint16_t)day.day;
	counting_tell(w, &d);
}

/* What the event at this line contributes, with the donor and origin of its cycle. */
static void count_source(const struct counting *w, enum counter counter, int line,
			 unsigned detail, const struct source *s)
{
	struct contribution d = counting_make(w, counter, counting_at(w, line));
	d.detail = (uint16_t)detail;
	donor_write(s, d.party);
	source_write(s, &d);
	counting_tell(w, &d);
}

void count_cycle(struct counting *w, unsigned number)
{
	const struct cycle *c = &w->life->cycle[number];
	const struct source s = source_of(w, number);
	struct cycle_truth truth;
	if (c->refurbished || c->distributed)
		cycle_judge(w->lives, w->parts, (unsigned)(w->life - w->lives->life), number,
			    &truth);
	if (c->collected)
		count_source(w, COUNT_COLLECTED, c->collected_at,
			     fate_of(c->fate) | acquired_bits(&s), &s);
	if (c->refurbished)
		count_source(w, COUNT_REFURBISHED, c->refurbished_at,
			     made_bits(&truth), &s);
	if (c->lapse)
		count_source(w, COUNT_LAPSED, c->lapsed_at, c->lapse, &s);
	if (c->distributed)
		count_distribution(w, c, &s, &truth);
	if (c->collected && number + 1 == w->life->cycle_count && life_is_ready(w->life))
		count_stock(w, c);
}

/* --- hand-overs --- */

static const Trac__Event *next_return(const struct life *l, unsigned from)
{
	for (unsigned i = from; i < l->line_count; i++) {
		const Trac__Event *e = l->line[i].input->event;
		if (line_counts(&l->line[i]) && e->body_case == TRAC__EVENT__BODY_RETURNED)
			return e;
	}
	return NULL;
}

/* Whether the device left for good to whoever uses it. */
static bool is_handover(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE &&
	       e->made_available->recipient_type == TRAC__RECIPIENT_TYPE__FINAL_USER &&
	       e->made_available->mode != TRAC__MODE__LOAN &&
	       e->made_available->mode != TRAC__MODE__RENTAL;
}

void count_handovers(const struct counting *w)
{
	for (unsigned i = 0; i < w->life->line_count; i++) {
		const struct life_line *line = &w->life->line[i];
		const Trac__Event *given = line->input->event;
		if (!line_counts(line) || line->handed_back || !is_handover(given))
			continue;
		const Trac__Event *back = next_return(w->life, i + 1);
		const Trac__ReturnReason why = back ? back->returned->reason : 0;
		if (why == TRAC__RETURN_REASON__DELIVERY_ERROR)
			continue;
		struct contribution c = counting_make(w, COUNT_HANDOVER, line->input);
		c.detail = why == TRAC__RETURN_REASON__AFTER_SALES &&
			   back->time_ms - given->time_ms <= AFTER_SALES_MS;
		counting_tell(w, &c);
	}
}
