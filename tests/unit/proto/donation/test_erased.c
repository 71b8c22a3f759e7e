/*
 * The rule for "erased". Each story is checked in every place that reports it: the state of the
 * device, its alarms, the verdict that the indicators count, and the certificate of its donor.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "proto/donation/donation.h"
#include "proto/history/history.h"
#include "tests/unit/verdicts.h"

/* clang-format off */
#define AT(day, hour) " date=2024-01-" day "T" hour ":00:00+01:00"
#define ON(day) AT(day, "10")
#define SSD " medium=S3Z9NB0K:ssd"
#define HDD " medium=WDX11A22:hdd"
#define BOTH " medium=S3Z9NB0K:ssd,WDX11A22:hdd"
#define OTHER " serial=PF0S0002 maker=LENOVO"

#define ARRIVES(when) "received origin=external donor_type=company lot=L1" when "\n"
#define LISTS(disks, when) "identified device_type=laptop" disks when "\n"
#define RUN(disk, result, when) "data_erased level=clear technique=overwrite tool=nwipe" \
	" verification=full result=" result disk when "\n"
#define WIPES(disk, when) RUN(disk, "success", when)
#define FAILS(disk, when) RUN(disk, "failure", when)
#define LEAVES(when) "made_available " DONATED when "\n"
#define PASSES(to) "made_available mode=donation public=everyone department=31" \
	" recipient_type=" to ON("10") "\n"
#define RETURNS(reason, when) "returned reason=" reason when "\n"
#define HANDS_BACK(when) "made_available to_owner=yes " DONATED when "\n"
#define INSTALLS(what, when) "upgraded component=disk before_bytes=0 after_bytes=256GB" \
	what when "\n"
#define REPLACES(when) "upgraded component=disk before_bytes=128GB after_bytes=256GB" \
	" part=new" SSD when "\n"
#define REMOVES(disk, when) "medium_removed destination=to_destruction" disk when "\n"
#define SHREDS(disk, when) "medium_destroyed method=shredding result=success" disk when "\n"

#define CLEAN ARRIVES(ON("02")) LISTS(SSD, ON("03")) WIPES(SSD, ON("04"))
#define SOLD_CLEAN CLEAN LEAVES(ON("10"))
#define IN_REPAIR SOLD_CLEAN RETURNS("after_sales", ON("20"))

struct row {
	const char *story;
	enum data_state data; /* of the laptop, now */
	unsigned alarms;      /* that are open */
	bool counted;         /* the indicators count its first cycle as erased */
	bool certified;       /* the certificate of the donor counts it, and reports no trouble */
};

static const struct row every_disk[] = {
	{ CLEAN, DATA_ERASED, 0, true, true },
	{ SOLD_CLEAN, DATA_ERASED, 0, true, true },
	{ ARRIVES(ON("02")) LEAVES(ON("10")), DATA_UNKNOWN, 1, false, false },
	{ ARRIVES(ON("02")) LISTS(BOTH, ON("03")) WIPES(SSD, ON("04")) LEAVES(ON("10")),
	  DATA_TO_ERASE, 1, false, false },
	{ ARRIVES(ON("02")) LISTS(SSD, ON("03")) WIPES(HDD, ON("04")),
	  DATA_TO_ERASE, 0, false, false },
	/* a later inventory that omits a disk does not prove that the disk left */
	{ ARRIVES(ON("02")) LISTS(BOTH, ON("03")) WIPES(SSD, ON("04")) LISTS(SSD, ON("05")),
	  DATA_TO_ERASE, 0, false, false },
	/* Only a disk that is stated to be new needs no erasure, but none has the donor's data. */
	{ CLEAN INSTALLS(HDD " part=new", ON("05")), DATA_ERASED, 0, true, true },
	{ CLEAN INSTALLS(HDD, ON("05")), DATA_TO_ERASE, 0, false, true },
	{ CLEAN INSTALLS("", ON("05")), DATA_TO_ERASE, 0, false, true },
	{ CLEAN INSTALLS(" part=new", ON("05")), DATA_ERASED, 0, true, true },
	{ CLEAN "repaired operation=storage result=success part=used" ON("05") "\n",
	  DATA_TO_ERASE, 0, false, true },
	{ CLEAN "repaired operation=storage result=success" ON("05") "\n",
	  DATA_ERASED, 0, true, true },
	/* a replacement proves nothing about the disk that the device came with */
	{ ARRIVES(ON("02")) REPLACES(ON("03")) LEAVES(ON("10")), DATA_UNKNOWN, 1, false, false },
	{ ARRIVES(ON("02")) REMOVES(HDD, ON("03")) REPLACES(ON("04")) "-" SHREDS(HDD, ON("05"))
	  LEAVES(ON("10")), DATA_ERASED, 0, true, true },
	{ ARRIVES(ON("02")) LISTS(BOTH, ON("03")) LISTS(" no_medium=yes", ON("04"))
	  WIPES(SSD, ON("05")) LEAVES(ON("10")), DATA_UNKNOWN, 1, false, false },
	{ ARRIVES(ON("02")) SHREDS(" medium=:hdd", ON("04")) LISTS(HDD, AT("04", "15")),
	  DATA_TO_ERASE, 0, false, false },
	/* a spare disk keeps its erasure */
	{ "-" WIPES(HDD, ON("01")) CLEAN INSTALLS(HDD " part=used", ON("05")),
	  DATA_ERASED, 0, true, true },
};

static const struct row after_arrival[] = {
	{ WIPES(SSD, ON("01")) ARRIVES(ON("02")), DATA_TO_ERASE, 0, false, false },
	{ "-" WIPES(SSD, ON("01")) ARRIVES(ON("02")) LISTS(SSD, ON("03")),
	  DATA_TO_ERASE, 0, false, false },
	/* the reception of the same day may be recorded after the work */
	{ WIPES(SSD, AT("02", "09")) ARRIVES(AT("02", "12")), DATA_ERASED, 0, true, true },
	{ ARRIVES(ON("02")) WIPES(SSD, ON("03")) LISTS(SSD, ON("08")), DATA_ERASED, 0, true, true },
	/* a collection and its reception are one arrival */
	{ "collected donor_type=company count=1 waste_status=product origin_commune=31254" ON("01") "\n"
	  WIPES(SSD, ON("02")) ARRIVES(ON("03")), DATA_ERASED, 0, true, true },
	{ CLEAN "transfer_sent recipient=sicoval nature=ownership" ON("05") "\n"
	  "@sicoval received origin=network" ON("06") "\n@sicoval " LISTS(SSD, ON("07")),
	  DATA_ERASED, 0, true, true },
};

static const struct row bad_news[] = {
	{ CLEAN FAILS(SSD, ON("05")), DATA_FAILED, 0, false, false },
	{ CLEAN "-" FAILS(SSD, ON("05")), DATA_FAILED, 0, false, false },
	{ CLEAN FAILS(SSD, ON("05")) WIPES(SSD, ON("06")), DATA_ERASED, 0, true, true },
	{ CLEAN FAILS(SSD, ON("05")) WIPES(SSD, ON("05")), DATA_FAILED, 0, false, false },
	{ CLEAN WIPES(SSD, ON("05")) FAILS(SSD, ON("05")), DATA_FAILED, 0, false, false },
	{ CLEAN FAILS(SSD, ON("05")) SHREDS(SSD, ON("05")), DATA_DESTROYED, 0, true, true },
	{ CLEAN SHREDS(SSD, ON("05")) LISTS(SSD, ON("06")), DATA_TO_ERASE, 0, false, false },
	{ ARRIVES(ON("02")) WIPES(SSD ":500GB duration_seconds=3", ON("04")) LEAVES(ON("10")),
	  DATA_DOUBTED, 1, false, false },
	/* a date after the hand-over does not excuse it, unless the return is recorded */
	{ SOLD_CLEAN FAILS(SSD, ON("20")), DATA_FAILED, 1, false, false },
	{ SOLD_CLEAN "-" FAILS(SSD, ON("20")), DATA_FAILED, 1, false, false },
	{ SOLD_CLEAN FAILS(SSD, AT("10", "15")), DATA_FAILED, 1, false, false },
	{ SOLD_CLEAN LISTS(BOTH, ON("20")), DATA_TO_ERASE, 1, false, false },
	{ SOLD_CLEAN FAILS(SSD, ON("20")) WIPES(SSD, ON("21")), DATA_ERASED, 0, true, true },
	{ SOLD_CLEAN RETURNS("donated_back", ON("19")) FAILS(SSD, ON("20")),
	  DATA_FAILED, 0, true, true },
	{ SOLD_CLEAN FAILS(SSD, ON("20")) RETURNS("donated_back", AT("20", "12")),
	  DATA_FAILED, 0, true, true },
};

static const struct row comes_back[] = {
	{ SOLD_CLEAN LISTS(SSD, ON("20")), DATA_TO_ERASE, 0, true, true },
	{ SOLD_CLEAN LISTS(SSD, AT("10", "15")), DATA_ERASED, 0, true, true },
	{ SOLD_CLEAN LISTS(SSD, ON("20")) LEAVES(ON("21")), DATA_TO_ERASE, 1, false, true },
	{ SOLD_CLEAN LEAVES(ON("21")), DATA_TO_ERASE, 1, false, true },
	{ SOLD_CLEAN WIPES(SSD, ON("20")) LEAVES(ON("21")), DATA_ERASED, 0, true, true },
	{ SOLD_CLEAN RETURNS("delivery_error", ON("11")) LEAVES(ON("12")),
	  DATA_TO_ERASE, 1, false, true },
	{ CLEAN "made_available " LENT ON("10") "\n" LEAVES(ON("20")), DATA_ERASED, 0, true, true },
	{ CLEAN "made_available " LENT ON("10") "\nmade_available " LENT ON("20") "\n",
	  DATA_TO_ERASE, 1, false, true },
	{ SOLD_CLEAN "stocked place=shop" ON("20") "\n", DATA_TO_ERASE, 0, true, true },
	{ CLEAN PASSES("intermediary") "@sicoval " LISTS(SSD, ON("20")) "@sicoval " LEAVES(ON("21")),
	  DATA_TO_ERASE, 1, false, true },
	{ CLEAN PASSES("intermediary") LISTS(SSD, ON("20")), DATA_TO_ERASE, 0, true, true },
	{ CLEAN PASSES("public_body") "@sicoval received origin=external donor_type=state" ON("20")
	  "\n", DATA_TO_ERASE, 0, true, true },
	/* No shipment explains this arrival, so it is a dispute and leaves the record as it is. */
	{ CLEAN PASSES("public_body") "@sicoval received origin=network" ON("20") "\n",
	  DATA_ERASED, 0, true, true },
	/* its user may have put a disk into it */
	{ CLEAN SHREDS(SSD, ON("05")) LEAVES(ON("10")) RETURNS("donated_back", ON("20")),
	  DATA_UNKNOWN, 0, true, true },
};

static const struct row disks_that_leave[] = {
	{ ARRIVES(ON("02")) LISTS(SSD, ON("03")) REMOVES(SSD, ON("04")) LEAVES(ON("10")),
	  DATA_NO_MEDIUM, 0, true, false },
	{ ARRIVES(ON("02")) LISTS(SSD, ON("03")) REMOVES(SSD, ON("04")) LEAVES(ON("10"))
	  "-" SHREDS(SSD, ON("20")), DATA_NO_MEDIUM, 0, true, true },
	{ ARRIVES(ON("02")) REMOVES(" medium=:hdd", ON("04")) SHREDS(" medium=:hdd", ON("05")),
	  DATA_NO_MEDIUM, 0, true, false },
	{ ARRIVES(ON("02")) REMOVES(" medium=:hdd", ON("04"))
	  SHREDS(" medium.type=hdd medium.original=yes", ON("05")), DATA_DESTROYED, 0, true, true },
	/* A wipe without a number goes to no disk that leaves, unless the device has left first. */
	{ ARRIVES(ON("02")) LISTS(SSD, ON("03")) WIPES(" medium=:ssd", ON("04"))
	  REMOVES(SSD, ON("05")) LEAVES(ON("10")), DATA_NO_MEDIUM, 0, true, false },
	{ ARRIVES(ON("02")) LISTS(SSD, ON("03")) WIPES(" medium=:ssd", ON("04")) LEAVES(ON("10"))
	  "-" WIPES(SSD OTHER, ON("20")), DATA_UNKNOWN, 0, true, true },
	/* the disk is found in another device: nobody knows what took its place */
	{ ARRIVES(ON("02")) LISTS(SSD, ON("03")) "-" WIPES(SSD OTHER, ON("04")) LEAVES(ON("10")),
	  DATA_UNKNOWN, 1, false, false },
	{ ARRIVES(ON("02")) LISTS(BOTH, ON("03")) "-" WIPES(HDD OTHER, ON("04")) WIPES(SSD, ON("05")),
	  DATA_UNKNOWN, 0, false, false },
	{ ARRIVES(ON("02")) LISTS(BOTH, ON("03")) "-" WIPES(HDD OTHER, ON("04")) WIPES(SSD, ON("05"))
	  LISTS(SSD, ON("06")), DATA_ERASED, 0, true, true },
	{ CLEAN "dismantled part=ram" ON("05") "\n-" LISTS(SSD OTHER, ON("06")),
	  DATA_NO_MEDIUM, 0, true, true },
	{ CLEAN "-" INSTALLS(SSD OTHER " part=used", ON("06")), DATA_NO_MEDIUM, 0, true, true },
	/* a removed disk is erased later, under the serial number of the device */
	{ ARRIVES(ON("02")) REMOVES(HDD, ON("03")) REPLACES(ON("04")) LEAVES(ON("10"))
	  WIPES(HDD, ON("20")), DATA_ERASED, 0, true, true },
	/* what happens to a disk after its device has left does not concern the donor */
	{ SOLD_CLEAN "-" FAILS(SSD OTHER, ON("20")), DATA_UNKNOWN, 0, true, true },
};

static const struct row after_sales[] = {
	{ IN_REPAIR, DATA_TO_ERASE, 0, false, true },
	{ IN_REPAIR HANDS_BACK(ON("21")), DATA_TO_ERASE, 0, true, true },
	{ IN_REPAIR LISTS(BOTH, ON("21")) HANDS_BACK(ON("22")), DATA_TO_ERASE, 0, true, true },
	{ IN_REPAIR HANDS_BACK(ON("21")) RETURNS("after_sales", ON("22")) HANDS_BACK(ON("23")),
	  DATA_TO_ERASE, 0, true, true },
	{ SOLD_CLEAN HANDS_BACK(ON("21")), DATA_TO_ERASE, 0, true, true },
	{ SOLD_CLEAN LISTS(HDD, ON("20")) HANDS_BACK(ON("21")), DATA_TO_ERASE, 0, true, true },
	{ IN_REPAIR "transfer_sent recipient=sicoval nature=possession" ON("21") "\n",
	  DATA_TO_ERASE, 0, false, true },
	/* anybody else needs an erasure; the data are not those of the donor */
	{ IN_REPAIR FIXED("keyboard", "success" ON("21")) LEAVES(ON("22")),
	  DATA_TO_ERASE, 1, false, true },
	{ IN_REPAIR WIPES(SSD, ON("21")) LEAVES(ON("22")), DATA_ERASED, 0, true, true },
	/* the statement excuses only the files of that user */
	{ IN_REPAIR INSTALLS(HDD " part=used", ON("21")) HANDS_BACK(ON("22")),
	  DATA_TO_ERASE, 1, true, true },
	{ ARRIVES(ON("02")) LISTS(SSD, ON("03")) HANDS_BACK(ON("10")),
	  DATA_TO_ERASE, 1, false, false },
	{ ARRIVES(ON("02")) LISTS(SSD, ON("03")) RETURNS("after_sales", ON("04")) HANDS_BACK(ON("10")),
	  DATA_TO_ERASE, 1, false, false },
	{ SOLD_CLEAN RETURNS("loan_ended", ON("20")) HANDS_BACK(ON("21")),
	  DATA_TO_ERASE, 1, false, true },
};
/* clang-format on */

static struct row observe(struct story *s)
{
	const struct lives *l = story_lives(s);
	const struct donor_choice choice = { .lot = "L1" };
	struct donation proof;
	struct cycle_truth truth;
	unsigned at = 0;
	while (strcmp(l->life[at].ident[0].value, "PF0S0001") != 0)
		at++;
	struct row is = { .data = l->life[at].data };
	for (unsigned i = 0; i < s->parts.alarm_count; i++)
		is.alarms += !s->parts.alarm[i].healed;
	cycle_judge(l, &s->parts, at, 0, NULL, &truth);
	is.counted = truth.erased == TRUE_;
	donor_collect(l, &s->parts, &choice, &proof);
	assert_int_equal(proof.count, 1);
	is.certified = proof.total.clean == 1
		       && (proof.device->trouble & ~(TROUBLE_ON_WAY | TROUBLE_DISPUTED)) == 0;
	/* A certificate never counts a device if it has a warning about its data. */
	assert_int_equal(is.certified, proof.total.clean == 1);
	donor_clear(&proof);
	return is;
}

static void expect(const struct row *rows, size_t count)
{
	for (const struct row *r = rows; r < rows + count; r++) {
		struct story *s = story_begin();
		tale_tell(s, r->story);
		const struct row is = observe(s);
		if (is.data != r->data || is.alarms != r->alarms || is.counted != r->counted
		    || is.certified != r->certified)
			fail_msg("%sdata %s, alarms %u, counted %d, certified %d", r->story,
				 data_state_name(is.data), is.alarms, is.counted, is.certified);
		tale_end(s);
	}
}

#define TABLE_TEST(rows) \
	static void test_##rows(void **state) \
	{ \
		(void)state; \
		expect(rows, sizeof(rows) / sizeof *(rows)); \
	}

TABLE_TEST(every_disk)
TABLE_TEST(after_arrival)
TABLE_TEST(bad_news)
TABLE_TEST(comes_back)
TABLE_TEST(disks_that_leave)
TABLE_TEST(after_sales)

/* Even a test that fails during the repair does not change what the first hand-over counted. */
static void test_hand_back_restores_the_cycle(void **state)
{
	struct story *s = story_begin();
	(void)state;
	tale_tell(s, CLEAN "refurbished_declared warranty_months=6" ON("05") "\n" LEAVES(ON("10")));
	const struct cycle sold = *story_life(s)->cycle;
	assert_int_equal(story_life(s)->hand_over_count, 1);
	tale_tell(s, RETURNS("after_sales", ON("20")) RETEST("keyboard", "failure" ON("21")));
	assert_true(story_life(s)->in_repair);
	assert_false(story_life(s)->cycle->distributed);
	tale_tell(s, HANDS_BACK(ON("22")));
	const struct life *l = story_life(s);
	assert_false(l->in_repair);
	assert_int_equal(l->state, STATE_DISTRIBUTED);
	assert_int_equal(l->cycle_count, 1);
	assert_int_equal(l->hand_over_count, 1);
	assert_true(hand_over_is_fne(l, l->hand_over));
	assert_int_equal(l->cycle->distributed_at, sold.distributed_at);
	assert_int_equal(l->line[l->handed_back_at].notes, NOTE_NONE);
	tale_end(s);
}

/* A failure that has only a date may have come after any success of that day. */
static void test_failure_without_a_time(void **state)
{
	struct story *s = story_begin();
	(void)state;
	tale_tell(s, ARRIVES(ON("02")) WIPES(SSD, AT("04", "15")) FAILS(SSD, " date=2024-01-04"));
	((Trac__Event *)s->input[2].event)->recorded_ms = s->input[1].event->recorded_ms + 1;
	assert_int_equal(story_life(s)->data, DATA_FAILED);
	((Trac__Event *)s->input[2].event)->recorded_ms = s->input[1].event->recorded_ms - 1;
	assert_int_equal(story_life(s)->data, DATA_FAILED);
	tale_end(s);
}

static void test_wipe_without_details(void **state)
{
	struct story *s = story_begin();
	(void)state;
	tale_tell(s, ARRIVES(ON("02")) FAILS(" medium=:other", ON("03")) WIPES(SSD, ON("04")));
	Trac__DataErased *wipe = s->input[2].event->data_erased;
	trac__data_erased__init(wipe);
	wipe->result = TRAC__OUTCOME__SUCCESS;
	wipe->level = TRAC__ERASURE_LEVEL__PURGE;
	assert_true(observe(s).certified);
	assert_true(event_is_unverified(s->input[2].event));
	wipe->verification = TRAC__VERIFICATION_TYPE__FULL;
	const struct life *l = story_life(s);
	assert_non_null(erasure_medium(&l->line[2]));
	assert_int_equal(s->parts.disk->wipes.level, WIPE_CLEAR);
	tale_end(s);
}

/* Every passage with data follows its disk, so their number must be limited. */
static void test_endless_returns(void **state)
{
	struct story *s = story_begin();
	(void)state;
	tale_tell(s, CAME SEEN);
	for (unsigned i = 0; i < 300; i++)
		tale_tell(s, "returned reason=loan_ended\n");
	const struct parts *p = story_parts(s);
	unsigned following = 0;
	for (unsigned i = 0; i < p->disk_count; i++)
		following += p->disk[i].is_following;
	assert_in_range(following, 1, 20);
	tale_tell(s, WIPED);
	assert_int_equal(story_life(s)->data, DATA_ERASED);
	tale_end(s);
}

/* Earlier versions did not ask whether a disk is new. What workshops declared then still counts. */
static void test_unstated_origin_keeps_a_declaration(void **state)
{
	static const char *const story[] = {
		CLEAN INSTALLS(HDD, ON("05")) "refurbished_declared" ON("06") "\n",
		CLEAN INSTALLS(HDD " part=used", ON("05")) "refurbished_declared" ON("06") "\n",
	};
	(void)state;
	for (unsigned used = 0; used < 2; used++) {
		struct story *s = story_begin();
		tale_tell(s, story[used]);
		assert_int_equal(story_life(s)->data, DATA_TO_ERASE);
		assert_int_equal(story_life(s)->cycle->refurbished, !used);
		tale_end(s);
	}
}

/* The workshop sold the device before it kept records. */
static void test_repair_of_an_unknown_device(void **state)
{
	struct story *s = story_begin();
	(void)state;
	tale_tell(s, RETURNS("after_sales", ON("20")) LISTS(SSD, ON("21")) HANDS_BACK(ON("22")));
	assert_int_equal(story_life(s)->state, STATE_DISTRIBUTED);
	assert_false(story_life(s)->cycle->distributed);
	assert_int_equal(s->parts.alarm_count, 0);
	tale_end(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_every_disk),
		cmocka_unit_test(test_after_arrival),
		cmocka_unit_test(test_bad_news),
		cmocka_unit_test(test_comes_back),
		cmocka_unit_test(test_disks_that_leave),
		cmocka_unit_test(test_after_sales),
		cmocka_unit_test(test_hand_back_restores_the_cycle),
		cmocka_unit_test(test_unstated_origin_keeps_a_declaration),
		cmocka_unit_test(test_failure_without_a_time),
		cmocka_unit_test(test_wipe_without_details),
		cmocka_unit_test(test_endless_returns),
		cmocka_unit_test(test_repair_of_an_unknown_device),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
