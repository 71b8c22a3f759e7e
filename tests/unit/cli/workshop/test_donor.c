/* Tests of the devices of a donor: which ones, and what is told of them. */
#include "tests/unit/donors.h"

static unsigned devices(struct world *w, const char *donor, unsigned year, unsigned *reused)
{
	struct donation p;
	collect(w, donor, year, &p);
	unsigned count = p.count;
	if (reused)
		*reused = p.total.reused;
	donor_clear(&p);
	return count;
}

static void the_donor_and_the_year_choose(void **state)
{
	struct world w;
	unsigned reused;
	(void)state;
	start(&w);
	record(&w, "received", "serial=AAAA0001" FROM "in_service_on=2020 donor=" SIRET
	       " date=2024-12-31T23:30:00+01:00");
	record(&w, "received", "serial=AAAA0002" FROM "donor=" SIRET
	       " date=2025-01-01T00:30:00+01:00");
	/* retired in the year before it was received */
	record(&w, "received", "serial=AAAA0003" FROM "donor=" SIRET
	       " retired_on=2024-11-02 date=2025-02-01T00:30:00+01:00");
	record(&w, "received", "serial=AAAA0004" FROM "donor=other date=2025-02-01T09:00:00+01:00");
	record(&w, "received", "serial=AAAA0005" FROM "date=2025-02-01T09:00:00+01:00");
	look(&w);
	assert_int_equal(devices(&w, SIRET, 2024, NULL), 2);
	assert_int_equal(devices(&w, SIRET, 2025, NULL), 1);
	assert_int_equal(devices(&w, SIRET, 2023, NULL), 0);
	assert_int_equal(devices(&w, "213105554", 2025, NULL), 1);      /* its SIREN */
	assert_int_equal(devices(&w, "213105555", 2025, NULL), 0);
	assert_int_equal(devices(&w, "OTHER", 2025, NULL), 1);
	/* given to reuse in that year, whenever it was received */
	record(&w, "made_available", "serial=AAAA0001 maker=HP mode=donation "
	       "recipient_type=final_user public=low_income department=31 "
	       "date=2025-03-01T09:00:00+01:00");
	look(&w);
	assert_int_equal(devices(&w, SIRET, 2025, &reused), 2);
	assert_int_equal(reused, 1);
	assert_int_equal(devices(&w, SIRET, 2024, &reused), 2);
	assert_int_equal(reused, 0);
	stop(&w);
}

/* Devices received in a lot announced by the donor count as his. */
static void an_announced_lot_names_its_donor(void **state)
{
	struct world w;
	(void)state;
	start(&w);
	record(&w, "donation_announced", "donor_type=local_authority donor=" SIRET
	       " count=1 lot=L-1 date=2025-01-02T09:00:00+01:00");
	record(&w, "received", "serial=AAAA0001" FROM "lot=l-1 date=2025-01-03T09:00:00+01:00");
	record(&w, "received", "serial=AAAA0002" FROM "lot=L-2 date=2025-01-03T09:00:00+01:00");
	look(&w);
	assert_int_equal(devices(&w, SIRET, 2025, NULL), 1);
	stop(&w);
}

/* An erasure reported as a success does not count if hidden areas were left or verification
 * failed. */
static void only_what_succeeded_counts_as_erased(void **state)
{
	static const char *const end[] = {
		"", " hidden_areas=left", " verification_result=failure",
	};
	struct donation p;
	struct world w;
	(void)state;
	start(&w);
	record(&w, "received", "serial=AAAA0001" FROM "donor=" SIRET
	       " date=2025-01-03T09:00:00+01:00");
	for (unsigned i = 0; i < 3; i++) {
		char pairs[400];
		snprintf(pairs, sizeof pairs, "serial=AAAA0001 maker=HP medium.serial=DISK000%u "
			 "medium.type=hdd level=clear technique=overwrite tool=nwipe "
			 "verification=full result=success date=2025-01-04T09:00:00+01:00%s", i,
			 end[i]);
		record(&w, "data_erased", pairs);
	}
	look(&w);
	collect(&w, SIRET, 2025, &p);
	assert_int_equal(p.total.wipes, 1);
	struct donor_disks disks;
	unsigned failed = 0;
	donor_disks(&p, p.device, &disks);
	for (unsigned i = 0; i < disks.count; i++)
		failed += disks.item[i].data == DATA_FAILED;
	assert_int_equal(failed, 2);
	donor_clear(&p);
	stop(&w);
}

static void what_went_wrong_is_told(void **state)
{
	struct donation p;
	struct world w;
	(void)state;
	start(&w);
	record(&w, "donation_announced", "donor_type=local_authority donor=" SIRET " lot=L-1 count=9"
	       " announced=serial:BBBB0001:HP date=2025-01-02T09:00:00+01:00");
	receive(&w, "AAAA0001", "DISK0001");      /* all is well */
	record(&w, "data_erased", ERASED("AAAA0001", "DISK0001", "success"));
	record(&w, "made_available", GIVEN("AAAA0001", "donation"));
	receive(&w, "AAAA0002", "DISK0002");      /* given with its data */
	record(&w, "made_available", GIVEN("AAAA0002", "donation"));
	receive(&w, "AAAA0003", "DISK0003");      /* lent with its data, erased when it came back */
	record(&w, "made_available", GIVEN("AAAA0003", "loan"));
	record(&w, "returned", "serial=AAAA0003 maker=HP reason=loan_ended"
	       " date=2025-03-04T09:00:00+01:00");
	record(&w, "data_erased", "serial=AAAA0003 maker=HP medium.serial=DISK0003 medium.type=hdd"
	       " level=clear technique=overwrite tool=nwipe verification=full result=success"
	       " date=2025-03-05T09:00:00+01:00");
	receive(&w, "AAAA0004", "DISK0004");
	record(&w, "data_erased", ERASED("AAAA0004", "DISK0004", "failure"));
	receive(&w, "AAAA0005", "DISK0005");      /* waits */
	receive(&w, "AAAA0006", "DISK0006");
	record(&w, "lost", "serial=AAAA0006 maker=HP nature=theft" TIMES);
	look(&w);
	collect(&w, SIRET, 2025, &p);
	assert_trouble(&p, TROUBLE_LEFT, "AAAA0002, AAAA0003, AAAA0006");
	assert_trouble(&p, TROUBLE_FAILED, "AAAA0004");
	assert_trouble(&p, TROUBLE_WAITING, "AAAA0005");
	assert_trouble(&p, TROUBLE_LOST, "AAAA0006");
	assert_trouble(&p, TROUBLE_ABSENT, "BBBB0001");
	assert_trouble(&p, TROUBLE_UNKNOWN, "");
	assert_int_equal(p.total.announced, 9);
	assert_int_equal(p.total.arrived, 6);
	assert_int_equal(p.unlisted, 2);
	assert_int_equal(trouble_count(&p, TROUBLE_ABSENT), 3);
	assert_int_equal(p.total.clean, 1);
	assert_int_equal(p.total.used, 2);
	assert_int_equal(p.total.used_unproved, 1);
	donor_clear(&p);
	stop(&w);
}

#define DAY(day) " date=2025-0" day "T09:00:00+01:00"
#define DISK_ALONE(disk, result, day) "medium.serial=" disk " medium.type=hdd level=clear" \
	" technique=overwrite tool=nwipe verification=full result=" result DAY(day)

/* Who wipes a disk need not say in which device it was. */
static void the_last_erasure_of_a_disk_decides(void **state)
{
	struct donation p;
	struct world w;
	(void)state;
	start(&w);
	receive(&w, "AAAA0001", "DISK0001");      /* it failed later */
	record(&w, "data_erased", ERASED("AAAA0001", "DISK0001", "success"));
	record(&w, "data_erased", DISK_ALONE("DISK0001", "failure", "1-05"));
	receive(&w, "AAAA0002", "DISK0002");      /* that was made good */
	record(&w, "data_erased", ERASED("AAAA0002", "DISK0002", "success"));
	record(&w, "data_erased", DISK_ALONE("DISK0002", "failure", "1-05"));
	record(&w, "data_erased", DISK_ALONE("DISK0002", "success", "1-06"));
	receive(&w, "AAAA0003", "DISK0003");      /* taken out, and found with data on it */
	record(&w, "data_erased", ERASED("AAAA0003", "DISK0003", "success"));
	record(&w, "medium_removed", "serial=AAAA0003 maker=HP medium.serial=DISK0003"
	       " medium.type=hdd destination=to_stock" DAY("1-05"));
	record(&w, "data_erased", DISK_ALONE("DISK0003", "failure", "1-06"));
	receive(&w, "AAAA0004", "DISK0004");      /* erased for the donor; a user filled it again */
	record(&w, "data_erased", ERASED("AAAA0004", "DISK0004", "success"));
	record(&w, "made_available", GIVEN("AAAA0004", "donation"));
	record(&w, "returned", "serial=AAAA0004 maker=HP reason=after_sales" DAY("4-01"));
	record(&w, "data_erased", DISK_ALONE("DISK0004", "failure", "4-02"));
	look(&w);
	collect(&w, SIRET, 2025, &p);
	assert_trouble(&p, TROUBLE_FAILED, "AAAA0001, AAAA0003");
	assert_int_equal(p.total.clean, 2);
	donor_clear(&p);
	stop(&w);
}

/* What a user leaves on a disk, after the donor's data were erased, is not the donor's matter; but
 * it is for who gets the device next. */
static void a_returned_device_was_erased_for_its_donor(void **state)
{
	struct donor_choice next = { .lot = "L-1", .donor = "lot L-1", .for_next = true };
	struct donation p;
	struct fault f;
	struct world w;
	(void)state;
	start(&w);
	receive(&w, "AAAA0001", "DISK0001");
	record(&w, "data_erased", ERASED("AAAA0001", "DISK0001", "success"));
	record(&w, "made_available", GIVEN("AAAA0001", "donation"));
	record(&w, "returned", "serial=AAAA0001 maker=HP reason=after_sales" DAY("4-01"));
	look(&w);
	collect(&w, SIRET, 2025, &p);
	assert_int_equal(p.total.clean, 1);
	assert_int_equal(p.device[0].trouble, 0);
	donor_clear(&p);
	assert_int_equal(proof_collect(&w.looked, &next, &p, &f), 0);
	assert_int_equal(p.total.clean, 0);
	donor_clear(&p);
	stop(&w);
}

/* Of a device of unknown type nobody can say that it holds no data. */
static void an_unknown_device_may_hold_data(void **state)
{
	struct donation p;
	struct world w;
	(void)state;
	start(&w);
	record(&w, "received", "serial=AAAA0001 maker=HP origin=external donor_type=local_authority"
	       " donor=" SIRET DAY("1-03"));
	look(&w);
	collect(&w, SIRET, 2025, &p);
	assert_int_equal(p.total.with_disk, 1);
	assert_int_equal(p.total.clean, 0);
	assert_trouble(&p, TROUBLE_WAITING, "AAAA0001");
	donor_clear(&p);
	stop(&w);
}

static void each_announced_device_counts_once(void **state)
{
	struct donation p;
	struct world w;
	(void)state;
	start(&w);
	for (unsigned i = 0; i < 2; i++)
		record(&w, "donation_announced", "donor_type=local_authority donor=" SIRET
		       " lot=L-1 count=2 announced=serial:AAAA0001:HP,serial:AAAA0002:HP" DAY("1-02"));
	receive(&w, "AAAA0001", "DISK0001");
	receive(&w, "AAAA0002", "DISK0002");
	look(&w);
	collect(&w, SIRET, 2025, &p);
	assert_int_equal(p.total.announced, 2);
	assert_int_equal(trouble_count(&p, TROUBLE_ABSENT), 0);
	assert_int_equal(p.total.extra, 0);
	donor_clear(&p);
	receive(&w, "AAAA0003", "DISK0003");
	look(&w);
	collect(&w, SIRET, 2025, &p);
	assert_int_equal(p.total.extra, 1);
	donor_clear(&p);
	stop(&w);
}

#define LISTED(serial, number) "donor_type=local_authority donor=" SIRET " count=1 serial=" \
	serial " maker=HP asset_tag=" number " scope=" SIRET DAY("1-02")

static void arrive(struct world *w, const char *serial, const char *more)
{
	char pairs[300];
	snprintf(pairs, sizeof pairs, "serial=%s" FROM "donor=" SIRET DAY("1-03") "%s", serial, more);
	record(w, "received", pairs);
}

/* The cells of the line that begins with this inventory number. */
static void assert_line(const struct donation *p, const char *number, const char *serial,
			const char *fate)
{
	struct proof_line line;
	unsigned lines = 0;
	for (unsigned i = 0; i < p->count + p->absent; i++) {
		proof_line(p, &p->device[i], false, &line);
		if (strcmp(line.cell[CELL_INVENTORY], number))
			continue;
		lines++;
		assert_string_equal(line.cell[CELL_SERIAL], serial);
		if (!strstr(line.cell[CELL_FATE], fate))
			fail_msg("%s: no \"%s\" in \"%s\"", number, fate, line.cell[CELL_FATE]);
	}
	assert_int_equal(lines, 1);
}

/* Another device that looks like it, and was announced itself, does not make it arrive. */
static void a_missing_device_is_not_its_neighbour(void **state)
{
	struct donation p;
	struct world w;
	(void)state;
	start(&w);
	record(&w, "donation_announced", LISTED("5CG9301B10", "LA-0001"));
	record(&w, "donation_announced", LISTED("5CG9301810", "LA-0002"));
	record(&w, "donation_announced", LISTED("5CG9444444", "LA-0003"));
	arrive(&w, "5CG9301B10", "");
	look(&w);
	collect(&w, SIRET, 2025, &p);
	assert_int_equal(p.total.announced, 3);
	assert_int_equal(p.total.arrived, 1);
	assert_trouble(&p, TROUBLE_ABSENT, "5CG9301810, 5CG9444444");
	assert_line(&p, "LA-0002", "5CG9301810", "NOT ARRIVED");
	donor_clear(&p);
	stop(&w);
}

/* One serial was mistyped beyond likeness, another one by a letter; a third looks like one whose
 * number says that it is another device. */
static void a_mistyped_serial_is_told_with_its_device(void **state)
{
	struct donation p;
	struct world w;
	(void)state;
	start(&w);
	record(&w, "donation_announced", LISTED("5CG84FWYEU", "INV-20173"));
	record(&w, "donation_announced", LISTED("5CG84FW0AO", "INV-20174"));
	record(&w, "donation_announced", LISTED("5CG84FW111", "INV-20175"));
	arrive(&w, "5CG8400001", " asset_tag=INV-20173 scope=" SIRET);
	arrive(&w, "5CG84FW0A0", "");
	arrive(&w, "5CG84FWI11", " asset_tag=INV-99999 scope=" SIRET);
	arrive(&w, "5CG8888888", " asset_tag=INV-20175 scope=alpha");     /* another inventory */
	look(&w);
	collect(&w, SIRET, 2025, &p);
	assert_int_equal(p.total.announced, 3);
	assert_int_equal(p.total.arrived, 4);
	assert_int_equal(p.total.extra, 2);
	assert_trouble(&p, TROUBLE_ABSENT, "5CG84FW111");
	assert_trouble(&p, TROUBLE_SERIAL, "5CG8400001 (announced as 5CG84FWYEU), "
		       "5CG84FW0A0 (announced as 5CG84FW0AO)");
	assert_line(&p, "INV-20173", "5CG8400001", "announced as 5CG84FWYEU");
	assert_line(&p, "INV-20174", "5CG84FW0A0", "announced as 5CG84FW0AO");
	donor_clear(&p);
	stop(&w);
}

/* Once a person has joined both serials, it is one device, which came under another one. */
static void a_joined_serial_stays_told(void **state)
{
	struct donation p;
	struct world w;
	(void)state;
	start(&w);
	record(&w, "donation_announced", LISTED("5CG84FWYEU", "INV-20173"));
	arrive(&w, "5CG8400001", "");
	record(&w, "identity_linked", "a.kind=serial a.value=5CG84FWYEU a.maker=HP b.kind=serial"
	       " b.value=5CG8400001 b.maker=HP direction=link" TIMES);
	look(&w);
	collect(&w, SIRET, 2025, &p);
	assert_int_equal(p.total.announced, 1);
	assert_int_equal(p.total.arrived, 1);
	assert_int_equal(p.total.extra, 0);
	assert_trouble(&p, TROUBLE_ABSENT, "");
	assert_trouble(&p, TROUBLE_SERIAL, "5CG8400001 (announced as 5CG84FWYEU)");
	assert_line(&p, "INV-20173", "5CG8400001", "announced as 5CG84FWYEU");
	donor_clear(&p);
	stop(&w);
}

/* Overwriting reaches no spare block of an SSD: with personal data that is too little. */
static void a_level_that_is_too_low_is_told(void **state)
{
	static const struct { const char *level, *said; } wipe[] = {
		{ "clear technique=overwrite", "AAAA0001" },
		{ "purge technique=block_erase", "" },
	};
	struct donation p;
	struct world w;
	char pairs[400];
	(void)state;
	start(&w);
	record(&w, "received", "serial=AAAA0001" FROM "sensitivity=personal_data donor=" SIRET TIMES);
	for (unsigned i = 0; i < 2; i++) {
		snprintf(pairs, sizeof pairs, "serial=AAAA0001 maker=HP medium.serial=DISK0001 medium.type=ssd"
			 " tool=nwipe verification=full result=success level=%s" TIMES, wipe[i].level);
		record(&w, "data_erased", pairs);
		look(&w);
		collect(&w, SIRET, 2025, &p);
		assert_trouble(&p, TROUBLE_LEVEL, wipe[i].said);
		assert_int_equal(p.total.clean, i);
		donor_clear(&p);
	}
	stop(&w);
}

/* Of two numbers beside one serial, a person has said that they are one device. */
static void each_inventory_number_is_told(void **state)
{
	struct donation p;
	struct world w;
	(void)state;
	start(&w);
	record(&w, "donation_announced", LISTED("5CG9301B10", "DUP-0001"));
	record(&w, "donation_announced", LISTED("5CG9301B10", "DUP-0002"));
	arrive(&w, "5CG9301B10", "");
	look(&w);
	collect(&w, SIRET, 2025, &p);
	assert_int_equal(p.total.announced, 1);
	assert_int_equal(p.total.arrived, 1);
	assert_line(&p, "DUP-0001, DUP-0002", "5CG9301B10", "in progress at the workshop");
	donor_clear(&p);
	stop(&w);
}

static void a_disk_given_back_is_not_erased(void **state)
{
	struct donation p;
	struct world w;
	(void)state;
	start(&w);
	receive(&w, "AAAA0001", "DISK0001");
	record(&w, "medium_removed", "serial=AAAA0001 maker=HP medium.serial=DISK0001 medium.type=hdd"
	       " destination=back_to_donor" DAY("3-02"));
	receive(&w, "AAAA0002", "DISK0002");
	record(&w, "transfer_sent", "serial=AAAA0002 maker=HP recipient=beta nature=possession"
	       DAY("3-02"));
	look(&w);
	collect(&w, SIRET, 2025, &p);
	assert_trouble(&p, TROUBLE_BACK, "AAAA0001");
	assert_trouble(&p, TROUBLE_ON_WAY, "AAAA0002");
	assert_int_equal(p.total.with_disk, 1);
	assert_int_equal(p.total.clean, 0);
	donor_clear(&p);
	stop(&w);
}

/* What an association got to pass on is reused; a device of another year is told as such. */
static void what_was_passed_on_is_reused(void **state)
{
	struct donation p;
	struct world w;
	(void)state;
	start(&w);
	receive(&w, "AAAA0001", "DISK0001");
	record(&w, "data_erased", ERASED("AAAA0001", "DISK0001", "success"));
	record(&w, "made_available", "serial=AAAA0001 maker=HP mode=donation public=association"
	       " recipient_type=intermediary department=31" DAY("3-03"));
	look(&w);
	collect(&w, SIRET, 2025, &p);
	assert_int_equal(p.total.used, 1);
	assert_int_equal(p.total.earlier, 0);
	donor_clear(&p);
	record(&w, "made_available", "serial=AAAA0001 maker=HP mode=donation public=low_income"
	       " recipient_type=final_user department=31 date=2026-02-01T09:00:00+01:00");
	look(&w);
	collect(&w, SIRET, 2026, &p);
	assert_int_equal(p.count, 1);
	assert_int_equal(p.total.earlier, 1);
	donor_clear(&p);
	stop(&w);
}

static void a_lot_and_a_list_choose(void **state)
{
	char *listed[] = { "SN: aaaa-0002" };
	struct donor_choice lot = { .donor = "lot l-1", .year = 2030, .lot = "l-1" };
	struct donor_choice list = { .donor = "1 devices", .year = 2030, .device = listed,
		.device_count = 1 };
	struct donation p;
	struct world w;
	struct fault f;
	(void)state;
	start(&w);
	receive(&w, "AAAA0001", "DISK0001");
	receive(&w, "AAAA0002", "DISK0002");
	record(&w, "received", "serial=AAAA0003" FROM "donor=" SIRET TIMES);
	look(&w);
	assert_int_equal(proof_collect(&w.looked, &lot, &p, &f), 0);
	assert_int_equal(p.count, 2);
	donor_clear(&p);
	assert_int_equal(proof_collect(&w.looked, &list, &p, &f), 0);
	assert_int_equal(p.count, 1);
	assert_string_equal(proof_name(&p, &p.device[0]), "AAAA0002");
	donor_clear(&p);
	stop(&w);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_donor_and_the_year_choose),
		cmocka_unit_test(an_announced_lot_names_its_donor),
		cmocka_unit_test(only_what_succeeded_counts_as_erased),
		cmocka_unit_test(what_went_wrong_is_told),
		cmocka_unit_test(the_last_erasure_of_a_disk_decides),
		cmocka_unit_test(a_returned_device_was_erased_for_its_donor),
		cmocka_unit_test(an_unknown_device_may_hold_data),
		cmocka_unit_test(each_announced_device_counts_once),
		cmocka_unit_test(a_missing_device_is_not_its_neighbour),
		cmocka_unit_test(a_mistyped_serial_is_told_with_its_device),
		cmocka_unit_test(a_joined_serial_stays_told),
		cmocka_unit_test(a_level_that_is_too_low_is_told),
		cmocka_unit_test(each_inventory_number_is_told),
		cmocka_unit_test(a_disk_given_back_is_not_erased),
		cmocka_unit_test(what_was_passed_on_is_reused),
		cmocka_unit_test(a_lot_and_a_list_choose),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
