/* Counts the cycles of a device: collected, refurbished, distributed, in stock; and how often it
 * was handed over. */
#include <string.h>

#include "proto/calendar/civil.h"
#include "proto/calendar/commune.h"
#include "proto/counting/internal.h"
#include "proto/device/device.h"
#include "proto/history/history.h"
#include "proto/redaction/leaves.h"
#include "proto/redaction/recipient.h"
#include "proto/verdict/verdict.h"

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
		if (line_counts(line) && !line->is_reception)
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

/* Writes where the device was declared refurbished, or else where it was distributed. */
static void find_workshop(const struct counting *w, const struct hand_over *h, char out[4])
{
	const int made = h->declared_at >= 0 ? h->declared_at : (int)h->line;
	commune_department(counting_at(w, made)->event->commune, out);
}

/* Compares the départements of origin, workshop and destination. */
static unsigned where_bits(const struct counting *w, const struct hand_over *h,
			   const struct contribution *d)
{
	char shop[4];
	find_workshop(w, h, shop);
	if (!*shop)
		return 0;
	const char *goal = hand_over_body(w->life, h)->department;
	const bool is_known = goal && (is_department(goal) || !strcmp(goal, DEPARTMENT_ABROAD));
	return (*d->origin ? DIST_ORIGIN_KNOWN : 0) | (is_known ? DIST_GOAL_KNOWN : 0)
	       | (strcmp(shop, d->origin) ? 0 : DIST_COLLECTED_HERE)
	       | (is_known && !strcmp(shop, goal) ? DIST_GIVEN_HERE : 0);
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
	else if (b->department && !strcmp(b->department, DEPARTMENT_ASSUMED))
		memcpy(to->destination, to->department, sizeof to->destination);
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

static void count_delay(const struct counting *w, const struct cycle *c,
			const struct life_input *input, const struct source *s)
{
	struct contribution d = counting_make(w, COUNT_DELAY, input);
	int64_t days = civil_day(input->event) - civil_day(counting_at(w, c->collected_at)->event);
	d.detail = (uint16_t)(days < 0 ? 0 : days > UINT16_MAX ? UINT16_MAX : days);
	source_write(s, &d);
	goal_write(input->event->made_available, &d);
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

static void judge(const struct counting *w, unsigned cycle, const struct hand_over *at,
		  struct cycle_truth *out)
{
	cycle_judge(w->lives, w->parts, (unsigned)(w->life - w->lives->life), cycle, at, out);
}

/* Returns true if the hand-over names a request that no earlier one of its cycle has met. */
static bool meets_request(const struct life *l, unsigned cycle, const struct hand_over *h)
{
	const char *need = hand_over_body(l, h)->need;
	const struct hand_over *other = NULL;
	while (need && (other = hand_over_next(l, cycle, other)) != h) {
		const Trac__MadeAvailable *b = hand_over_body(l, other);
		if (b->need && !strcmp(b->need, need)
		    && b->recipient_type != TRAC__RECIPIENT_TYPE__INTERMEDIARY)
			return false;
	}
	return need && *need;
}

/* Returns true if the hand-over has raised an alarm. A later erasure ends the alarm, but the device
 * has still left without one. */
static bool is_alarming(const struct counting *w, const struct hand_over *h,
			const struct cycle_truth *truth)
{
	const struct parts *p = w->parts;
	for (const struct alarm *a = p->alarm; a < p->alarm + p->alarm_count; a++) {
		if (a->at == counting_at(w, (int)h->line) && a->device == w->life - w->lives->life
		    && (!a->healed || truth->left_erased != TRUE_))
			return true;
	}
	return false;
}

/* Describes a hand-over with all its properties, as if it were the only one of its cycle. */
static struct contribution describe(const struct counting *w, const struct hand_over *h,
				    const struct source *s, const struct cycle_truth *truth)
{
	const Trac__MadeAvailable *b = hand_over_body(w->life, h);
	struct contribution d = counting_make(w, COUNT_DISTRIBUTED, counting_at(w, (int)h->line));
	char number[TEXT_MAX + 1];
	source_write(s, &d);
	goal_write(b, &d);
	unsigned bits = mode_bits(b) | where_bits(w, h, &d) | truth_bits(truth)
			| (hand_over_is_fne(w->life, h) ? DIST_FNE : 0);
	if (is_alarming(w, h, truth))
		bits |= DIST_DATA_LEFT;
	if (b->has_priority_district)
		bits |= DIST_PRIORITY_KNOWN | (b->priority_district ? DIST_PRIORITY : 0);
	if (!b->exchange && meets_request(w->life, w->life->line[h->line].cycle, h))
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
	return d;
}

/* A cycle counts once for each of these kinds of hand-over. No workshop knows their kinds at
 * another one, so it counts its own, and marks those that I03 may then have twice. */
#define ONCE (DIST_FNE | DIST_SALE | DIST_OVER_CAP)

/* What the hand-overs of a cycle have counted so far. */
struct counted {
	bool has_first, has_carbon;
	unsigned kinds;          /* These are bits of ONCE, and DIST_DATA_LEFT. */
	const char *author;      /* of the last hand-over */
	bool may_be_fne;         /* One of that author's last hand-overs may count in I03. */
	bool was_elsewhere;      /* So may one before those. */
};

static bool uses_device(const struct life *l, const struct hand_over *h)
{
	return hand_over_body(l, h)->recipient_type == TRAC__RECIPIENT_TYPE__FINAL_USER
	       && h->status != HAND_OVER_SUPERSEDED;
}

/* A loan that ends in the month in which it began has replaced no purchase. A later return must not
 * change a month that was reported. */
static bool is_short_loan(const struct life *l, const struct hand_over *h)
{
	const Trac__Event *back = h->returned ? h->returned->event : NULL;
	return back && back->returned->reason == TRAC__RETURN_REASON__LOAN_ENDED
	       && !mode_bits(hand_over_body(l, h))
	       && counting_month(back) == counting_month(l->line[h->line].input->event);
}

/* Returns true if I03t counts the hand-over. */
static bool is_first(const struct life *l, const struct hand_over *h, const struct counted *so_far)
{
	return uses_device(l, h) && !hand_over_body(l, h)->exchange && !so_far->has_first;
}

/* Returns true if I20 counts the hand-over. */
static bool earns_carbon(const struct life *l, const struct hand_over *h,
			 const struct counted *so_far)
{
	return uses_device(l, h) && !hand_over_body(l, h)->exchange && !so_far->has_carbon
	       && !is_short_loan(l, h);
}

static void note_counted(const struct life *l, const struct hand_over *h, unsigned kinds,
			 struct counted *so_far)
{
	/* After an exchange, the replacement holds the count, so this device can count again. */
	if (h->status == HAND_OVER_EXCHANGED) {
		*so_far = (struct counted){ 0 };
	} else if (uses_device(l, h)) {
		so_far->has_first = true;
		so_far->has_carbon |= !is_short_loan(l, h) || hand_over_body(l, h)->exchange;
		so_far->kinds |= kinds;
	}
}

void cycle_use_add(const struct life *l, unsigned cycle, struct cycle_use *total)
{
	struct counted so_far = { 0 };
	for (const struct hand_over *h = NULL; (h = hand_over_next(l, cycle, h));) {
		const unsigned month = counting_month(l->line[h->line].input->event);
		total->hand_overs += is_first(l, h, &so_far);
		if (earns_carbon(l, h, &so_far)) {
			const int64_t grams = carbon_factor(l->type, month, &total->carbon_source);
			total->carbon_grams += grams > 0 ? (uint64_t)grams : 0;
			++*(grams > 0 ? &total->with_factor : &total->without_factor);
		}
		if (hand_over_body(l, h)->recipient_type != TRAC__RECIPIENT_TYPE__INTERMEDIARY)
			note_counted(l, h, 0, &so_far);
	}
}

/* A total subtracts each private hand-over of I03t, and adds those that are incomplete. */
static bool is_incomplete(const struct life *l, const struct hand_over *h,
			  const struct contribution *d)
{
	if (d->at->event->has_kept)
		return d->counter == COUNT_DISTRIBUTED;
	return uses_device(l, h) && hand_over_fne_gaps(hand_over_body(l, h), l->type);
}

/* Returns true if the household, the mode and the type that the log lacks could put the hand-over
 * in I03. */
static bool is_countable(const struct life *l, const struct hand_over *h)
{
	const Trac__MadeAvailable *b = hand_over_body(l, h);
	return uses_device(l, h) && !b->exchange && h->declared_at >= 0
	       && (!l->type || is_fne_type(l->type)) && b->mode != TRAC__MODE__MARKET_SALE;
}

/* Returns the traits that hold only for a hand-over of I03t. */
static unsigned first_traits(const struct counting *w, const struct hand_over *h,
			    const struct contribution *d)
{
	char shop[4];
	find_workshop(w, h, shop);
	const unsigned where = where_bits(w, h, d);
	const bool is_collected_here = where & DIST_COLLECTED_HERE;
	const bool is_made_here = *shop && !strcmp(shop, d->department);
	return 1U << TRAIT_FIRST | (d->detail & DIST_ERASED ? 1U << TRAIT_ERASED : 0)
	       | (where & DIST_ORIGIN_KNOWN ? 1U << TRAIT_ORIGIN_KNOWN : 0)
	       | (is_collected_here ? 1U << TRAIT_COLLECTED_HERE : 0)
	       | (is_made_here ? 1U << TRAIT_MADE_HERE : 0)
	       | (is_collected_here && is_made_here ? 1U << TRAIT_ALL_HERE : 0)
	       | (is_fne_type(w->life->type) ? 0 : 1U << TRAIT_OTHER_TYPE);
}

static unsigned countable_traits(const struct cycle_truth *truth, const struct counted *so_far)
{
	return 1U << TRAIT_COUNTABLE
	       | (truth->left_erased == TRUE_ ? 1U << TRAIT_COUNTABLE_ERASED : 0)
	       | (truth->tested == TRUE_ ? 1U << TRAIT_COUNTABLE_TESTED : 0)
	       | (truth->refurbished == TRUE_ ? 1U << TRAIT_COUNTABLE_CONFIRMED : 0)
	       | (so_far->was_elsewhere ? 1U << TRAIT_REPEATED : 0);
}

/* Counts what the log shows of a private hand-over, which has counted as `d`. */
static void count_hidden(const struct counting *w, const struct hand_over *h, struct contribution d,
			 const struct cycle_truth *truth, const struct counted *so_far)
{
	const bool hides_price = recipient_stays(d.at->event) == STAYS_PRICE;
	const bool is_capped = hides_price && truth->public_donation == TRUE_;
	const unsigned traits = 1U << TRAIT_HIDDEN
			       | (d.counter == COUNT_DISTRIBUTED ? first_traits(w, h, &d) : 0)
			       | (is_countable(w->life, h) ? countable_traits(truth, so_far) : 0)
			       | (d.detail & DIST_DATA_LEFT ? 1U << TRAIT_DATA_LEFT : 0)
			       | (earns_carbon(w->life, h, so_far) ? 1U << TRAIT_CARBON : 0)
			       | (is_capped ? 1U << TRAIT_CAPPED : 0);
	d.counter = COUNT_HIDDEN;
	d.detail = (uint16_t)traits;
	d.amount = 0;
	counting_tell(w, &d);
	count_private(w, &w->life->line[h->line], traits);
}

static void count_repeated(const struct counting *w, struct contribution d)
{
	d.counter = COUNT_REPEATED;
	d.amount = d.detail = 0;
	counting_tell(w, &d);
}

static void count_hand_over(const struct counting *w, const struct hand_over *h,
			    const struct source *s, const struct cycle_truth *truth,
			    struct counted *so_far)
{
	const Trac__MadeAvailable *b = hand_over_body(w->life, h);
	const struct cycle *c = &w->life->cycle[w->life->line[h->line].cycle];
	const bool is_to_user = b->recipient_type == TRAC__RECIPIENT_TYPE__FINAL_USER;
	const bool has_carbon = earns_carbon(w->life, h, so_far);
	struct contribution d = describe(w, h, s, truth);
	const unsigned kinds = d.detail & ONCE;
	if (so_far->author && strcmp(so_far->author, d.at->author) != 0) {
		so_far->kinds &= ~(unsigned)ONCE;
		so_far->was_elsewhere |= so_far->may_be_fne;
	}
	so_far->author = d.at->author;
	if (is_first(w->life, h, so_far)) {
		if (!(d.detail & DIST_SOLIDARITY))
			d.detail = has_carbon ? d.detail & ~DIST_SHORT_LOAN
					      : d.detail | DIST_SHORT_LOAN;
		count_weight(w, d.at);
		if (c->collected)
			count_delay(w, c, d.at, s);
	} else {
		d.counter = COUNT_FURTHER;
		const bool is_new_use = uses_device(w->life, h) && !b->exchange;
		d.detail &= (uint16_t)~((is_new_use ? so_far->kinds : ONCE) | DIST_EARNS_CARBON);
		d.detail |= has_carbon ? DIST_EARNS_CARBON : 0;
		d.amount = d.detail & DIST_SALE ? d.amount : 0;
	}
	/* Data count also on a replacement, and on a device that was replaced. */
	if (!is_to_user || so_far->kinds & DIST_DATA_LEFT)
		d.detail &= (uint16_t)~DIST_DATA_LEFT;
	so_far->kinds |= d.detail & DIST_DATA_LEFT;
	if (!(d.detail & DIST_FNE))
		d.detail = (uint16_t)((d.detail & ~DIST_INCOMPLETE)
				      | (is_incomplete(w->life, h, &d) ? DIST_INCOMPLETE : 0));
	counting_tell(w, &d);
	if (is_to_user && d.at->event->has_kept)
		count_hidden(w, h, d, truth, so_far);
	if (d.detail & DIST_FNE && so_far->was_elsewhere)
		count_repeated(w, d);
	so_far->may_be_fne |= d.at->event->has_kept ? is_countable(w->life, h) : kinds & DIST_FNE;
	note_counted(w->life, h, kinds, so_far);
}

/* A ready device counts for the member that has it, since the day of its declaration. */
static void count_stock(const struct counting *w, const struct cycle *c)
{
	const struct life_input *since = counting_at(w, c->refurbished_at), *own = since;
	if (strcmp(since->author, w->life->holder) != 0)
		own = life_find_last_by(w->life, ANY_CYCLE, ANY_KIND, w->life->holder)->input;
	struct contribution d = counting_make(w, COUNT_STOCK, own);
	struct civil day;
	counting_civil(since->event, &day);
	d.month = counting_month(since->event);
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

/* Returns the cycle that another workshop has counted for the same donation, or NULL. */
static const struct cycle *find_rival_cycle(const struct life *l, const struct cycle *c)
{
	const struct life_line *arrival = c->collected ? &l->line[c->collected_at] : NULL;
	const struct life *rival =
		arrival && arrival->notes & NOTE_DISPUTED ? arrival->rival : NULL;
	if (!rival || rival == l || !rival->cycle_count)
		return NULL;
	return &rival->cycle[rival->cycle_count - 1];
}

void count_cycle(struct counting *w, unsigned number)
{
	const struct cycle *c = &w->life->cycle[number];
	const struct source s = source_of(w, number);
	const struct cycle *rival = find_rival_cycle(w->life, c);
	struct counted so_far = { 0 };
	struct cycle_truth truth;
	int made = -1;                 /* A declaration is judged as at the next hand-over. */
	for (const struct hand_over *h = NULL; (h = hand_over_next(w->life, number, h));) {
		judge(w, number, h, &truth);
		if (made < 0 && (int)h->line > c->counted_at)
			made = (int)made_bits(&truth);
		if (hand_over_body(w->life, h)->recipient_type
		    != TRAC__RECIPIENT_TYPE__INTERMEDIARY)
			count_hand_over(w, h, &s, &truth, &so_far);
	}
	if (c->counted_at >= 0 && made < 0) {
		judge(w, number, NULL, &truth);
		made = (int)made_bits(&truth);
	}
	if (c->collected && !(rival && rival->collected))
		count_source(w, COUNT_COLLECTED, c->collected_at,
			     fate_of(c->fate) | acquired_bits(&s), &s);
	if (c->counted_at >= 0 && !(rival && rival->counted_at >= 0))
		count_source(w, COUNT_REFURBISHED, c->counted_at, (unsigned)made, &s);
	else if (c->counted_at < 0 && c->lapse)
		count_source(w, COUNT_LAPSED, c->lapsed_at, c->lapse, &s);
	if (number + 1 == w->life->cycle_count && life_is_ready(w->life)
	    && !life_is_abandoned(w->life))
		count_stock(w, c);
}

/* --- hand-overs --- */

/* Whether the device left for good to whoever uses it. */
static bool is_permanent(const Trac__MadeAvailable *b)
{
	return b->recipient_type == TRAC__RECIPIENT_TYPE__FINAL_USER &&
	       b->mode != TRAC__MODE__LOAN && b->mode != TRAC__MODE__RENTAL;
}

void count_handovers(const struct counting *w)
{
	for (unsigned i = 0; i < w->life->hand_over_count; i++) {
		const struct hand_over *h = &w->life->hand_over[i];
		const Trac__Event *back = h->returned ? h->returned->event : NULL;
		if (h->status == HAND_OVER_ERROR || !is_permanent(hand_over_body(w->life, h)))
			continue;
		struct contribution c = counting_make(w, COUNT_HANDOVER,
						      counting_at(w, (int)h->line));
		c.detail = back && back->returned->reason == TRAC__RETURN_REASON__AFTER_SALES &&
			   back->time_ms - c.at->event->time_ms <= AFTER_SALES_MS;
		counting_tell(w, &c);
	}
}
