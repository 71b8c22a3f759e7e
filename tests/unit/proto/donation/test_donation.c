/* Tests which devices belong to a donor or a lot, and how announcements and fates add up. */
#include "proto/donation/donation.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/stories.h"

#define TOWN "21310555400017"
#define FIRM "55208131766522"

static void record(struct story *s, const char *author, const char *kind, const char *serial,
		   const char *fields)
{
	char text[400];
	snprintf(text, sizeof text, "serial=%s maker=LENOVO %s", serial, fields);
	story_tell(s, author, kind, text);
}

static void receive(struct story *s, const char *author, const char *serial, const char *fields)
{
	char text[300];
	snprintf(text, sizeof text, "origin=external donor_type=company %s", fields);
	record(s, author, "received", serial, text);
}

static void announce(struct story *s, const char *author, const char *fields)
{
	char text[300];
	snprintf(text, sizeof text, "donor_type=company %s", fields);
	story_tell(s, author, "donation_announced", text);
}

/* Checks the names of the selected devices, and the sums that must always hold. */
static struct donor_summary expect(struct story *s, struct donor_choice choice, const char *names,
				   enum lot_clash clash)
{
	const struct parts *parts = story_parts(s);
	char found[400] = "";
	struct donation p;
	unsigned fates = 0;
	donor_collect(&s->lives, parts, &choice, &p);
	for (unsigned i = 0; i < p.count + p.absent; i++) {
		const size_t used = strlen(found);
		snprintf(found + used, sizeof found - used, "%s%s", i ? " " : "", p.device[i].name);
	}
	assert_string_equal(found, names);
	assert_int_equal(p.clash, clash);
	const struct donor_summary t = p.total;
	for (unsigned i = 0; i < DONOR_FATES; i++)
		fates += t.fate[i];
	assert_int_equal(fates, t.arrived + t.fate[DONOR_NOT_ARRIVED]);
	assert_int_equal(t.announced + t.extra, fates);
	assert_int_equal(t.used, t.fate[DONOR_WITH_USER] + t.fate[DONOR_WITH_ORGANISATION]
					 + t.fate[DONOR_READY]);
	donor_clear(&p);
	return t;
}

static void expect_lot(struct story *s, const char *workshop, const char *donor, const char *names,
		       enum lot_clash clash)
{
	expect(s, (struct donor_choice){ .lot = "L-7", .workshop = workshop, .donor = donor },
	       names, clash);
}

static void expect_year(struct story *s, unsigned year, const char *names, unsigned announced,
			unsigned arrived)
{
	const struct donor_choice choice = { .donor = TOWN, .year = year };
	const struct donor_summary total = expect(s, choice, names, CLASH_NONE);
	assert_int_equal(total.announced, announced);
	assert_int_equal(total.arrived, arrived);
}

static void a_lot_belongs_to_its_donor_and_its_workshop(void **state)
{
	struct story *s = story_begin();
	(void)state;
	announce(s, "azur", "lot=L-7 count=1 donor=" TOWN);
	receive(s, "azur", "PF0A0001", "lot=L-7");
	receive(s, "bdn", "PF0B0001", "lot=L-7 donor=" FIRM);
	receive(s, "cap", "PF0C0001", "lot=l-7");
	receive(s, "dax", "PF0D0001", "lot=L-7 donor=" TOWN);
	expect_lot(s, "azur", NULL, "PF0A0001 PF0D0001", CLASH_NONE);
	expect_lot(s, "bdn", NULL, "PF0B0001", CLASH_NONE);
	expect_lot(s, "cap", NULL, "PF0C0001", CLASH_NONE);
	expect_lot(s, "hub", NULL, "PF0A0001 PF0B0001 PF0C0001 PF0D0001", CLASH_WORKSHOPS);
	expect_lot(s, "hub", FIRM, "PF0B0001", CLASH_NONE);
	expect_lot(s, "bdn", TOWN, "PF0A0001 PF0D0001", CLASH_NONE);
	expect_year(s, 2024, "PF0A0001 PF0D0001", 1, 2);
	expect(s, (struct donor_choice){ .lot = "L-7", .donor = FIRM, .uses_old_rules = true },
	       "PF0A0001 PF0B0001 PF0C0001 PF0D0001", CLASH_NONE);

	/* Once the name has two donors, nothing shows who gave a device that names none. */
	receive(s, "azur", "PF0A0002", "lot=L-7 donor=" FIRM);
	expect_lot(s, "azur", NULL, "PF0A0001 PF0A0002", CLASH_DONORS);
	expect_lot(s, "azur", FIRM, "PF0A0002 PF0B0001", CLASH_NONE);
	expect_year(s, 2024, "PF0D0001", 1, 1);
	story_end(s);
}

static void a_code_denotes_one_lot(void **state)
{
	struct story *s = story_begin();
	(void)state;
	announce(s, "bdn", "lot=L-7 count=1 donor=" TOWN);
	receive(s, "azur", "PF0A0001", "lot=L-7");
	expect_year(s, 2024, "", 1, 0);
	s->input[0].has_lot_code = s->input[1].has_lot_code = true;
	expect_year(s, 2024, "PF0A0001", 1, 1);
	expect_lot(s, "bdn", NULL, "PF0A0001", CLASH_NONE);
	story_end(s);
}

static void a_pallet_may_mix_donors(void **state)
{
	struct story *s = story_begin();
	(void)state;
	receive(s, "azur", "PF0A0001", "donor=" TOWN);
	receive(s, "azur", "PF0A0002", "donor=" FIRM);
	record(s, "azur", "stocked", "PF0A0001", "place=shop lot=L-7");
	record(s, "azur", "stocked", "PF0A0002", "place=shop lot=L-7");
	expect_lot(s, "azur", NULL, "PF0A0001 PF0A0002", CLASH_NONE);
	expect_lot(s, "azur", FIRM, "PF0A0002", CLASH_NONE);
	story_end(s);
}

static void an_announcement_follows_its_device(void **state)
{
	struct story *s = story_begin();
	(void)state;
	announce(s, "azur",
		 "announced=serial:PF0A0001:LENOVO,serial:PF0A0002:LENOVO count=3 "
		 "donor=" TOWN);
	expect_year(s, 2024, "PF0A0001 PF0A0002", 3, 0);
	record(s, "azur", "intake_refused", "PF0A0001", "reason=too_old sent_back=yes");
	expect_year(s, 2024, "PF0A0001 PF0A0002", 3, 1);
	receive(s, "azur", "PF0A0002", "date=2025-01-05T09:00:00+01:00");
	receive(s, "azur", "PF0X0003", "date=2025-01-05T09:00:00+01:00 donor=" TOWN);
	expect_year(s, 2024, "PF0A0001", 1, 1);
	expect_year(s, 2025, "PF0A0002 PF0X0003", 2, 2);
	story_end(s);
}

static void an_announcement_after_a_departure_is_for_the_next_donation(void **state)
{
	struct story *s = story_begin();
	(void)state;
	receive(s, "azur", "PF0A0001", "donor=" FIRM);
	record(s, "azur", "made_available", "PF0A0001", DONATED);
	announce(s, "azur", "announced=serial:PF0A0001:LENOVO count=1 lot=L-7 donor=" TOWN);
	expect_year(s, 2024, "PF0A0001", 1, 0);
	receive(s, "azur", "PF0A0001", "");
	expect_year(s, 2024, "PF0A0001", 1, 1);
	expect_lot(s, "azur", NULL, "PF0A0001", CLASH_NONE);

	/* The donor's own list may also be imported again, too late. */
	record(s, "azur", "made_available", "PF0A0001", DONATED);
	announce(s, "azur", "announced=serial:PF0A0001:LENOVO count=1 lot=L-7 donor=" TOWN);
	expect_year(s, 2024, "PF0A0001", 1, 1);
	story_end(s);
}

static void expect_fate(struct story *s, enum donor_fate fate)
{
	char *device[] = { "PF0S0001" };
	const struct donor_choice choice = { .device = device, .device_count = 1 };
	assert_int_equal(expect(s, choice, device[0], CLASH_NONE).fate[fate], 1);
}

static void a_device_has_one_fate(void **state)
{
	struct story *s = story_begin();
	(void)state;
	story_refurbish(s, "azur", LAPTOP);
	expect_fate(s, DONOR_READY);
	story_tell(s, "azur", "made_available", LAPTOP LENT);
	expect_fate(s, DONOR_WITH_USER);
	story_tell(s, "azur", "returned", LAPTOP "reason=loan_ended");
	expect_fate(s, DONOR_RETURNED);
	story_tell(s, "azur", "stocked", LAPTOP "place=shop");
	expect_fate(s, DONOR_IN_WORK);
	story_tell(s, "azur", "made_available",
		   LAPTOP "mode=donation recipient_type=intermediary public=association "
			  "department=31");
	expect_fate(s, DONOR_WITH_ORGANISATION);
	story_tell(s, "azur", "made_available", LAPTOP LENT);
	story_tell(s, "azur", "lost", LAPTOP "nature=theft");
	expect_fate(s, DONOR_LOST);
	story_end(s);
}

#define LOT "lot=DGFIP-06 "
#define CAME LOT "origin=external donor_type=state "

static void reconcile(struct story *s, const char *name, struct lot *out)
{
	const struct lot_choice choice = { .lot = name };
	const struct parts *parts = story_parts(s);
	lot_reconcile(&s->lives, parts, &choice, out);
}

static void expect_row(const struct lot *l, unsigned i, enum lot_match match, const char *announced,
		       const char *received)
{
	assert_in_range(i, 0, l->count - 1);
	assert_int_equal(l->row[i].match, match);
	assert_string_equal(l->row[i].announced.value, announced);
	assert_string_equal(l->row[i].received.value, received);
	assert_int_equal(l->row[i].announcement != NULL, *announced != '\0');
	assert_int_equal(l->row[i].reception != NULL, *received != '\0');
}

/* One device for each possible result; the order of the events does not matter. */
static void a_lot_is_reconciled(void **state)
{
	struct story *s = story_begin();
	struct lot l;
	(void)state;

	story_tell(s, "bdn", "donation_announced",
		   LOT
		   "donor_type=state donor=dgfip-06 count=6 "
		   "announced=serial:PF0ANN01:LENOVO,serial:PF0ANN02:LENOVO,serial:PF0ANN0O:LENOVO,"
		   "serial:PF0ANN04,serial:PF0ANN05:LENOVO");
	story_tell(s, "azur", "received", CAME "serial=PF0ANN01 maker=LENOVO");
	/* the donor typed the letter O, the workshop read a zero */
	story_tell(s, "azur", "received", CAME "serial=PF0ANN00 maker=LENOVO");
	/* announced without maker; received with a label and identified later */
	story_tell(s, "azur", "received", CAME "label=AZ-0004 scope=azur");
	story_tell(s, "azur", "identified",
		   "label=AZ-0004 scope=azur serial=PF0ANN04 maker=LENOVO "
		   "device_type=laptop");
	story_tell(s, "azur", "received", CAME "serial=PF0OTHER maker=LENOVO");
	story_tell(s, "azur", "received", CAME "serial=PF0ANN05 maker=LENOVO discrepancy=missing");
	/* still being collected, and not announced */
	story_tell(s, "azur", "collected",
		   LOT "serial=PF0VAN01 maker=LENOVO donor_type=state "
		       "count=1 origin_commune=06088 waste_status=product");
	/* The first was announced in this lot, whatever its reception states. */
	story_tell(s, "azur", "received",
		   "lot=OTHER serial=PF0ANN02 maker=LENOVO "
		   "origin=external donor_type=state");
	story_tell(s, "azur", "received",
		   "serial=PF0OTHR2 maker=LENOVO origin=external "
		   "donor_type=state");

	for (int turn = 0; turn < 2; turn++) {
		/* spelling and spaces of the lot name do not matter */
		reconcile(s, turn ? "dgfip-06 " : "DGFIP-06", &l);
		assert_int_equal(l.count, 6);
		expect_row(&l, 0, LOT_ARRIVED, "PF0ANN01", "PF0ANN01");
		expect_row(&l, 1, LOT_ARRIVED, "PF0ANN02", "PF0ANN02");
		expect_row(&l, 2, LOT_ARRIVED, "PF0ANN04", "PF0ANN04");
		expect_row(&l, 3, LOT_MISSING, "PF0ANN05", "");
		assert_true(l.row[3].is_given_up);
		expect_row(&l, 4, LOT_UNEXPECTED, "", "PF0OTHER");
		expect_row(&l, 5, LOT_MISMATCH, "PF0ANN0O", "PF0ANN00");
		assert_int_equal(l.promised, 6);
		assert_int_equal(l.number[LOT_ARRIVED], 3);
		assert_int_equal(l.number[LOT_MISSING], 1);
		assert_int_equal(l.number[LOT_UNEXPECTED], 1);
		assert_int_equal(l.number[LOT_MISMATCH], 1);
		lot_clear(&l);
		for (unsigned i = 0; i < s->count / 2; i++) {
			struct life_input t = s->input[i];
			s->input[i] = s->input[s->count - 1 - i];
			s->input[s->count - 1 - i] = t;
		}
	}
	reconcile(s, "NO SUCH LOT", &l);
	assert_int_equal(l.count, 0);
	lot_clear(&l);
	story_end(s);
}

/* Repeated and corrected announcements, and a device that arrives after being reported missing. */
static void corrections_and_repetitions_count_once(void **state)
{
	struct story *s = story_begin();
	struct lot l;
	(void)state;

	unsigned wrong = story_tell(s, "bdn", "donation_announced",
				    LOT "donor_type=state count=9 "
					"announced=serial:PF0WRONG:LENOVO");
	story_correct(s, "bdn", wrong);
	story_tell(s, "bdn", "donation_announced",
		   LOT "donor_type=state count=2 "
		       "announced=serial:PF0ANN01:LENOVO,serial:PF0ANN02:LENOVO");
	story_tell(s, "bdn", "donation_announced",
		   LOT "donor_type=state count=1 "
		       "announced=serial:PF0ANN01:LENOVO");
	story_tell(s, "azur", "received", CAME "serial=PF0ANN01 maker=LENOVO discrepancy=missing");
	story_tell(s, "azur", "received", CAME "serial=PF0ANN01 maker=LENOVO");
	story_tell(s, "azur", "received", CAME "serial=PF0ANN01 maker=LENOVO");
	unsigned slip = story_tell(s, "azur", "received", CAME "serial=PF0ANN02 maker=LENOVO");
	story_correct(s, "azur", slip);
	reconcile(s, "DGFIP-06", &l);
	assert_int_equal(l.count, 2);
	assert_int_equal(l.promised, 2);
	expect_row(&l, 0, LOT_ARRIVED, "PF0ANN01", "PF0ANN01");
	assert_ptr_equal(l.row[0].reception, &s->input[5]);
	expect_row(&l, 1, LOT_MISSING, "PF0ANN02", "");
	lot_clear(&l);
	story_end(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_lot_belongs_to_its_donor_and_its_workshop),
		cmocka_unit_test(a_code_denotes_one_lot),
		cmocka_unit_test(a_pallet_may_mix_donors),
		cmocka_unit_test(an_announcement_follows_its_device),
		cmocka_unit_test(an_announcement_after_a_departure_is_for_the_next_donation),
		cmocka_unit_test(a_device_has_one_fate),
		cmocka_unit_test(a_lot_is_reconciled),
		cmocka_unit_test(corrections_and_repetitions_count_once),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
