/*
 * Checks "erased" on all short histories: three steps with --short, and otherwise four.
 *
 * Each record is true, but has any amount of detail, and a change of disk may be typed late. A log
 * therefore stands for a set of physical worlds, in which a device came with up to three disks. A
 * disk that a person cites is the one that its earlier records describe. The first law holds in
 * all those worlds:
 *
 * 1. No device is certified while a disk that was recorded as removed has the donor's data. The
 *    exceptions are a second disk that no record shows before the device leaves and returns, and
 *    one that is first recorded as a spare.
 *
 * No rule can see a disk that nobody has recorded. The other laws therefore hold in the likely
 * worlds, which are those with the fewest surprises:
 *
 * 2. A claim is true, and none survives a failed wipe of a disk inside.
 * 3. If all work is finished, and every record has its number, the device is certified.
 * 4. Closing the entries that the product lists as open leads to both claims.
 * 5. trac reassess lists a wiped device whose certificate is withheld although it would be true.
 * 6. If a true claim is withheld, the advice restores it with at most one edit per record, and
 *    then one new record per open disk. One command suffices if any single edit would.
 *
 * Laws 5 and 6 cover up to three steps without citations, as old versions have recorded them. They
 * omit inventories of two disks without numbers, whose positions no answer can tell apart.
 */
/* cost: long short unsanitized */
#include <limits.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "tests/short.h"
#include "tests/unit/disk_claims.h"

#define DEPTH_MAX 4
#define SURPRISES_MAX 2
#define PRINTED_MAX 12
#define OP(name) (1u << OP_##name)
#define SWAPS (OP(WIPE) | OP(REMOVE) | OP(FIT_NEW) | OP(FIT_USED))

struct scenario {
	unsigned devices, operations, numbers, types;
	bool is_exempts, has_loose_work;
	uint8_t hour;
};

enum remedy { ONE_EDIT, ONE_RECORD, SEVERAL_EDITS, SEVERAL_COMMANDS, NO_REMEDY, REMEDIES };

struct search {
	const struct scenario *scenario;
	struct world_step log[WORLD_STEPS_MAX];
	unsigned depth, logs, certified, violations;
	unsigned repairs[REMEDIES];
};

static bool is_report(struct world_step step)
{
	return step.operation == OP_REPORT || step.operation == OP_BARE_REPORT;
}

static void report(struct search *s, unsigned count, const char *law)
{
	static const char *const names[] = { "wipe",      "fail",        "destroy", "remove",
					     "give back", "see",         "fit new", "fit used",
					     "report",    "bare report", "see two", "see none",
					     "lend",      "ship" };
	if (s->violations++ >= PRINTED_MAX)
		return;
	printf("%s:", law);
	for (const struct world_step *at = s->log; at < s->log + count; at++) {
		printf(" %s %c", names[at->operation], at->is_loose ? '-' : 'A' + at->device);
		printf(" (number %u, type %u, cites %u);", at->number, at->type, at->cites);
	}
	printf("\n");
}

static bool certifies_removed_data(const struct world *w, const struct disk_claims *c)
{
	for (const struct world_disk *d = w->disk; d < w->disk + w->count; d++) {
		if (d->is_told_removed && !d->is_excused && d->has_donor_data && !d->is_returned
		    && (c->is_certified[d->origin - 1] || c->is_donor_data_gone[d->origin - 1]))
			return true;
	}
	return false;
}

static bool has_false_claim(const struct world *w, const struct disk_claims *c)
{
	for (const struct world_disk *d = w->disk; d < w->disk + w->count; d++) {
		if (d->is_inside && d->has_data && c->holds_no_data[d->device])
			return true;
		if (d->has_donor_data && !d->is_returned
		    && (c->is_certified[d->origin - 1] || c->is_donor_data_gone[d->origin - 1]))
			return true;
	}
	return false;
}

static bool hides_failure(const struct search *s, unsigned count, const struct world *w,
			  const struct disk_claims *c)
{
	if (count == 0 || s->log[count - 1].operation != OP_FAIL || s->log[count - 1].is_loose)
		return false;
	/* A number means the removed disk, even if that disk was fitted again without it. */
	for (unsigned i = 0; i < count && s->log[count - 1].number; i++) {
		if (s->log[i].operation == OP_REMOVE)
			return false;
	}
	for (const struct world_disk *d = w->disk; d < w->disk + w->count; d++) {
		if (d->mentions >> 2 * (count - 1) & 1 && d->is_inside
		    && c->holds_no_data[d->device] && !s->log[count - 1].cites)
			return true;
	}
	return false;
}

/* A disk that no record of its device names, or whose removal is not recorded, is unfinished. */
static bool is_finished(const struct world *w)
{
	for (const struct world_disk *d = w->disk; d < w->disk + w->count; d++) {
		if ((d->has_data || d->has_failed) && !d->is_returned)
			return false;
		if (d->origin && !(d->named_in >> (d->origin - 1) & 1))
			return false;
	}
	return !w->has_leaked && !w->has_late_record;
}

static bool has_all_claims(const struct search *s, const struct disk_claims *c, bool was_lent)
{
	for (unsigned i = 0; i < s->scenario->devices; i++) {
		if (!c->holds_no_data[i] || !c->is_donor_data_gone[i]
		    || (!c->is_certified[i] && !was_lent))
			return false;
	}
	return true;
}

/* The user wipes the disk of an open entry, or else records what has become of it. */
static bool close_entry(struct search *s, unsigned count, struct world *w,
			const struct disk_claims *c, unsigned entry)
{
	static const enum operation remedies[] = { OP_WIPE, OP_DESTROY, OP_GIVE_BACK };
	static struct worlds next;
	next.count = 0;
	for (unsigned i = 0; i < 6 && next.count == 0; i++) {
		/* The holder of the device can report work at the other workshop, but must then
		 * cite the disk. */
		const bool is_elsewhere = i >= 3;
		struct world_step step = c->choice[entry];
		step.operation = remedies[i % 3];
		if (c->is_number_enough[entry] && !is_elsewhere)
			step.cites = 0;
		s->log[count] = step;
		step.workshop ^= is_elsewhere;
		world_advance(w, step, count, &next);
	}
	if (next.count > 0)
		*w = next.at[0];
	return next.count > 0;
}

/* The product asks for an inventory if a record has contradicted an empty device. */
static bool take_inventory(struct search *s, unsigned count, struct world *w,
			   const struct disk_claims *c)
{
	static struct worlds next;
	next.count = 0;
	for (unsigned i = 0; c->needs_inventory && i < 2 && next.count == 0; i++) {
		s->log[count] = (struct world_step){ .operation = i ? OP_SEE : OP_SEE_NONE,
						     .device = c->unsure_device };
		for (unsigned k = 0; k < count; k++)
			s->log[count].workshop ^= s->log[k].operation == OP_SHIP;
		world_advance(w, s->log[count], count, &next);
	}
	if (next.count > 0)
		*w = next.at[0];
	return next.count > 0;
}

static void follow_advice(struct search *s, unsigned count, struct world w, struct disk_claims c)
{
	bool was_lent = false;
	for (unsigned i = 0; i < count; i++)
		was_lent |= s->log[i].operation == OP_LEND;
	while (count < WORLD_STEPS_MAX) {
		unsigned open = 0;
		while (open < c.count && !c.is_open[open])
			open++;
		if (open == c.count ? !take_inventory(s, count, &w, &c)
				    : !close_entry(s, count, &w, &c, open))
			break;
		c = disk_claims_of(s->log, ++count, s->scenario->devices);
	}
	if (has_false_claim(&w, &c))
		report(s, count, "false claim after the advice");
	else if (!has_all_claims(s, &c, was_lent))
		report(s, count, "the advice does not help");
}

/* The likely worlds have the lowest rank. */
static unsigned rank(const struct world *w)
{
	return w->is_outranked || !world_is_typed_up(w) ? UINT8_MAX : w->surprises;
}

static unsigned best_rank(const struct worlds *all)
{
	unsigned best = UINT8_MAX;
	for (unsigned i = 0; i < all->count; i++)
		best = rank(&all->at[i]) < best ? rank(&all->at[i]) : best;
	return best;
}

static void check_laws(struct search *s, unsigned count, const struct worlds *all,
		       const struct disk_claims *c)
{
	static unsigned turn;
	static unsigned likely[WORLDS_MAX];
	const unsigned fewest = best_rank(all);
	unsigned likely_count = 0;
	bool is_false = false, is_complete = !s->scenario->hour && !c->needs_inventory;
	for (unsigned i = 0; i < count; i++)
		is_complete &= s->log[i].number || s->log[i].operation > OP_SEE_TWO;
	for (const struct world *w = all->at; w < all->at + all->count; w++) {
		if (certifies_removed_data(w, c)) {
			report(s, count, "certified with data on a removed disk");
			return;
		}
		if (rank(w) > fewest)
			continue;
		is_false |= has_false_claim(w, c) || hides_failure(s, count, w, c);
		is_complete &= is_finished(w);
		likely[likely_count++] = w - all->at;
	}
	if (is_false) {
		report(s, count, "false claim");
	} else if (is_complete && !has_all_claims(s, c, false)) {
		report(s, count, "not certified");
	} else if (count == s->depth && likely_count > 0) {
		/* The longest logs are so many that each tries only one of its worlds. */
		follow_advice(s, count, all->at[likely[turn++ % likely_count]], *c);
	} else {
		for (unsigned i = 0; i < likely_count; i++)
			follow_advice(s, count, all->at[likely[i]], *c);
	}
}

/* --- repairing a device whose true claims are withheld --- */

struct repair {
	const struct worlds *all;
	const struct world *world; /* the true one */
	unsigned count, device;
	bool needs_no_data, needs_certificate;
};

static bool is_truly_erased(const struct world *w, unsigned device, bool is_for_donor)
{
	for (const struct world_disk *d = w->disk; d < w->disk + w->count; d++) {
		const bool is_claimed = is_for_donor ? d->origin == 1 + device
						     : d->is_inside && d->device == device;
		if (is_claimed && (d->has_data || d->has_failed) && !d->is_returned)
			return false;
	}
	return !w->has_leaked;
}

static bool has_claims_back(const struct repair *r, const struct disk_claims *c)
{
	return (!r->needs_no_data || c->holds_no_data[r->device])
	       && (!r->needs_certificate || c->is_certified[r->device]);
}

static bool is_true_edit(const struct world *w, struct disk_edit e)
{
	for (const struct world_disk *d = w->disk; d < w->disk + w->count; d++) {
		if (d->mentions >> 2 * e.index & 1 && world_fits(w, d, e.step))
			return true;
	}
	return false;
}

static bool is_repaired_by(struct search s, const struct repair *r, struct disk_edit e)
{
	if (!is_true_edit(r->world, e))
		return false;
	s.log[e.index] = e.step;
	const struct disk_claims c = disk_claims_of(s.log, r->count, s.scenario->devices);
	return has_claims_back(r, &c);
}

/* Tries every citation and number that an edit could add, whether or not the product offers it. */
static bool has_single_edit(const struct search *s, const struct repair *r)
{
	bool found = false;
	for (unsigned i = 0; i < r->count; i++) {
		const struct world_step old = s->log[i];
		struct disk_edit cited = { i, old }, numbered = cited;
		if ((old.operation > OP_GIVE_BACK && !is_report(old)) || old.is_loose)
			continue;
		for (unsigned k = 0; k <= 2 * i; k++) {
			cited.step.cites = k ? k : CITES_ORIGINAL;
			found |= is_repaired_by(*s, r, cited);
		}
		for (unsigned k = 0; !old.number && k < r->world->count; k++) {
			numbered.step.number = r->world->disk[k].number;
			found |= is_repaired_by(*s, r, numbered);
		}
	}
	return found;
}

/* Returns true if one new record about an open disk repairs the device. */
static bool has_single_record(struct search s, const struct repair *r, const struct disk_claims *c)
{
	for (unsigned i = 0; i < c->count; i++) {
		struct world w = *r->world;
		if (!c->is_open[i] || c->choice[i].device != r->device
		    || !close_entry(&s, r->count, &w, c, i))
			continue;
		const struct disk_claims after = disk_claims_of(s.log, r->count + 1,
								s.scenario->devices);
		if (has_claims_back(r, &after) && !has_false_claim(&w, &after))
			return true;
	}
	return false;
}

/* Makes each offered edit that is true, but edits no record twice. Returns the resulting claims. */
static struct disk_claims answer_questions(struct search *s, const struct repair *r)
{
	struct disk_edit offered[EDITS_MAX];
	for (unsigned edited = 0;;) {
		const struct disk_claims c = disk_claims_of(s->log, r->count, s->scenario->devices);
		const struct disk_edit *e = offered,
				       *end = e + disk_edits_of(s->log, r->device, offered);
		while (e < end && (edited >> e->index & 1 || !is_true_edit(r->world, *e)))
			e++;
		if (e == end || has_claims_back(r, &c))
			return c;
		edited |= 1u << e->index;
		s->log[e->index] = e->step;
	}
}

/* Answers the questions, and then adds at most one record for each disk that is still open. */
static enum remedy repair_in_steps(struct search s, const struct repair *r)
{
	struct world w = *r->world;
	struct disk_claims c = answer_questions(&s, r);
	unsigned count = r->count, limit = count;
	for (unsigned i = 0; i < c.count; i++)
		limit += c.is_open[i] && c.choice[i].device == r->device;
	while (!has_false_claim(&w, &c)) {
		if (has_claims_back(r, &c))
			return count == r->count ? SEVERAL_EDITS : SEVERAL_COMMANDS;
		unsigned open = 0;
		while (open < c.count && !(c.is_open[open] && c.choice[open].device == r->device))
			open++;
		if (count == limit || open == c.count || !close_entry(&s, count, &w, &c, open))
			break;
		c = disk_claims_of(s.log, ++count, s.scenario->devices);
	}
	return NO_REMEDY;
}

static void check_repair(struct search *s, const struct repair *r)
{
	struct disk_edit offered[EDITS_MAX];
	const struct disk_claims c = disk_claims_of(s->log, r->count, s->scenario->devices);
	const unsigned count = disk_edits_of(s->log, r->device, offered);
	bool has_edit = false;
	for (unsigned i = 0; i < count; i++)
		has_edit |= is_repaired_by(*s, r, offered[i]);
	enum remedy remedy = has_edit ? ONE_EDIT : repair_in_steps(*s, r);
	if (remedy == SEVERAL_COMMANDS && has_single_record(*s, r, &c))
		remedy = ONE_RECORD;
	s->repairs[remedy]++;
	if (remedy == NO_REMEDY)
		report(s, r->count, "the answers do not repair it");
	else if (remedy > ONE_RECORD && has_single_edit(s, r))
		report(s, r->count, "the edit that repairs it is not offered");
}

/* Repairs the claims that are true in all likely worlds. */
static void check_repairs(struct search *s, unsigned count, const struct worlds *all,
			  const struct disk_claims *c, unsigned device)
{
	struct repair r = {
		all, NULL, count, device, .needs_no_data = true, .needs_certificate = true
	};
	const unsigned fewest = best_rank(all);
	for (const struct world *w = all->at; w < all->at + all->count; w++) {
		if (rank(w) > fewest)
			continue;
		r.needs_no_data &= is_truly_erased(w, device, false);
		r.needs_certificate &= is_truly_erased(w, device, true);
	}
	bool has_success = false;
	for (const struct world_step *at = s->log; at < s->log + count; at++) {
		has_success |= at->device == device && !at->is_loose
			       && (at->operation == OP_WIPE || at->operation == OP_DESTROY
				   || is_report(*at));
	}
	if (r.needs_certificate && has_success && !c->is_donor_data_gone[device]
	    && !c->is_listed[device])
		report(s, count, "trac reassess omits a withheld certificate");
	for (r.world = all->at; r.world < all->at + all->count && !has_claims_back(&r, c);
	     r.world++) {
		if (rank(r.world) == fewest)
			check_repair(s, &r);
	}
}

/* --- the enumeration --- */

static void explore(struct search *s, unsigned count, const struct worlds *all);

/* A disk that is first seen after a return is the user's, so a loan settles the number of disks.
 * A device is lent without a disk only if the records show that it has none. */
static unsigned rank_for_loan(const struct world *w)
{
	bool is_empty = true;
	for (unsigned i = 0; i < w->count; i++)
		is_empty &= !w->disk[i].is_inside || w->disk[i].is_destroyed;
	return 2 * rank(w) + is_empty;
}

static void try_step(struct search *s, unsigned count, const struct worlds *all,
		     struct world_step step)
{
	static struct worlds next[DEPTH_MAX], swapped;
	unsigned best = UINT_MAX;
	for (unsigned i = 0; step.operation == OP_LEND && i < all->count; i++)
		best = rank_for_loan(&all->at[i]) < best ? rank_for_loan(&all->at[i]) : best;
	next[count].count = swapped.count = 0;
	for (unsigned i = 0; i < all->count; i++) {
		struct world w = all->at[i];
		w.is_outranked |= rank_for_loan(&w) > best;
		if (w.surprises <= SURPRISES_MAX)
			world_advance(&w, step, count, &next[count]);
		if (w.surprises < SURPRISES_MAX)
			world_swap_unrecorded(&w, step, &swapped);
	}
	for (unsigned i = 0; i < swapped.count; i++)
		world_advance(&swapped.at[i], step, count, &next[count]);
	s->log[count] = step;
	/* The limit on surprises must not itself become evidence. */
	if (best_rank(&next[count]) < SURPRISES_MAX)
		explore(s, count + 1, &next[count]);
}

/* Tries a step with each amount of detail. Numbers are used in the order of their first mention. */
static void try_details(struct search *s, unsigned count, const struct worlds *all,
			const struct disk_claims *c, struct world_step bare)
{
	const struct scenario *k = s->scenario;
	unsigned used = 0;
	for (unsigned i = 0; i < all->at->count; i++)
		used += all->at->disk[i].number != 0;
	if (!is_report(bare))
		try_step(s, count, all, bare);
	if (bare.operation > OP_SEE_TWO)
		return;
	for (struct world_step step = bare; step.type++ < k->types;)
		try_step(s, count, all, step);
	for (struct world_step step = bare; step.number++ <= used && step.number <= k->numbers;) {
		step.is_loose = false;
		try_step(s, count, all, step);
		step.is_loose = true;
		if (k->has_loose_work && step.operation <= OP_DESTROY && step.device == 0)
			try_step(s, count, all, step);
	}
	for (unsigned i = 0; k->is_exempts && c->count > 1 && i < c->count; i++) {
		struct world_step step = c->choice[i];
		step.operation = bare.operation;
		if (step.device != bare.device || step.operation > OP_GIVE_BACK || step.number
		    || (step.operation == OP_REMOVE && step.workshop != bare.workshop))
			continue;
		try_step(s, count, all, step);
		for (step.number = 1; step.number <= k->numbers && step.number <= used + 1;
		     step.number++)
			try_step(s, count, all, step);
	}
}

static void explore(struct search *s, unsigned count, const struct worlds *all)
{
	const struct scenario *k = s->scenario;
	const struct disk_claims claims = disk_claims_of(s->log, count, k->devices);
	const unsigned violations = s->violations;
	struct world_step step = { .hour = k->hour };
	s->logs++;
	s->certified += claims.is_certified[0];
	bool is_exempt = false;
	for (unsigned i = 0; i < count; i++)
		is_exempt |= s->log[i].cites
			     || (s->log[i].operation == OP_SEE_TWO && !s->log[i].number);
	for (unsigned i = 0; count < DEPTH_MAX && !is_exempt && i < k->devices; i++)
		check_repairs(s, count, all, &claims, i);
	check_laws(s, count, all, &claims);
	if (count == s->depth || s->violations > violations)
		return;
	for (unsigned i = 0; i < count; i++)
		step.workshop ^= s->log[i].operation == OP_SHIP;
	for (; step.operation < (uint8_t)OPERATIONS; step.operation++) {
		for (step.device = 0;
		     k->operations >> step.operation & 1 && step.device < k->devices; step.device++)
			try_details(s, count, all, &claims, step);
	}
}

static void check(const struct scenario *scenario)
{
	static struct worlds first;
	struct search s = { scenario, .depth = is_short_run ? DEPTH_MAX - 1 : DEPTH_MAX };
	first.count = 0;
	for (unsigned disks = 0; disks <= 1 + SURPRISES_MAX; disks++)
		worlds_begin(&first, scenario->devices, disks);
	explore(&s, 0, &first);
	printf("%u logs, %u certified, %u violations\n", s.logs, s.certified, s.violations);
	printf("repairs: %u by one edit, %u by one record, %u by several edits, %u by several commands\n",
	       s.repairs[ONE_EDIT], s.repairs[ONE_RECORD], s.repairs[SEVERAL_EDITS],
	       s.repairs[SEVERAL_COMMANDS]);
	assert_int_equal(s.violations, 0);
	assert_true(s.repairs[ONE_EDIT] > 0);
	assert_true(s.certified > 0);
}

static void test_numbers_and_types(void **state)
{
	(void)state;
	check(&(struct scenario){ 1, SWAPS | OP(FAIL) | OP(DESTROY) | OP(SEE) | OP(SEE_TWO),
				  .numbers = 3, .types = 2 });
}

static void test_citations_and_loose_disks(void **state)
{
	(void)state;
	check(&(struct scenario){
		1, SWAPS | OP(FAIL) | OP(DESTROY) | OP(GIVE_BACK) | OP(SEE_TWO) | OP(SEE_NONE),
		.numbers = 2, .is_exempts = true, .has_loose_work = true });
}

static void test_moves_between_devices(void **state)
{
	(void)state;
	check(&(struct scenario){ 2, SWAPS | OP(DESTROY) | OP(REPORT), .numbers = 2 });
}

static void test_returns_and_shipments(void **state)
{
	(void)state;
	check(&(struct scenario){
		1, SWAPS | OP(FAIL) | OP(DESTROY) | OP(SEE_TWO) | OP(LEND) | OP(SHIP), .numbers = 2,
		.is_exempts = true });
}

static void test_steps_on_one_day(void **state)
{
	(void)state;
	for (uint8_t hour = 9; hour <= 15; hour += 6)
		check(&(struct scenario){ 1, SWAPS | OP(DESTROY) | OP(REPORT) | OP(BARE_REPORT),
					  .numbers = 3, .hour = hour });
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_numbers_and_types),
		cmocka_unit_test(test_citations_and_loose_disks),
		cmocka_unit_test(test_moves_between_devices),
		cmocka_unit_test(test_returns_and_shipments),
		cmocka_unit_test(test_steps_on_one_day),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
