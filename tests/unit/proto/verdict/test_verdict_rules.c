/* Tests of verdicts on erasure, donors, prices, age, fate and reuse: true, false and
 * undetermined, also at the limits. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/verdicts.h"

/* --- erasure required by the donor --- */

#define OF(sensitivity) "received origin=external donor_type=state sensitivity=" sensitivity "\n"
#define SSD(level, technique, verification) \
	SEEN ERASE("S3Z9NB0K:ssd", level, technique, verification, "success")
#define HDD(level, technique, verification) \
	SEEN_HDD ERASE("WDX11A22:hdd", level, technique, verification, "success")
#define SHRED "medium_destroyed medium=S3Z9NB0K:ssd method=shredding result=success\n"

static void test_donor_erasure(void **state)
{
	static const struct expected row[] = {
		{ OF("standard") SSD("clear", "overwrite", "full"), TRUE_, "standard", 2 },
		{ OF("standard") SSD("clear", "overwrite", "no_verification"), TRUE_, NULL, 0 },
		{ OF("personal_data") SSD("purge", "block_erase", "sampled"), TRUE_,
		  "personal data", 2 },
		{ OF("personal_data") SSD("clear", "block_erase", "full"), FALSE_,
		  "disk S3Z9NB0K had only a basic wipe, but a purge is required", 2 },
		/* overwriting flash is only "clear", whatever the event says */
		{ OF("personal_data") SSD("purge", "overwrite", "full"), FALSE_, "basic wipe", 0 },
		/* without verification it is not "purge" */
		{ OF("personal_data") SSD("purge", "block_erase", "no_verification"), FALSE_,
		  "basic wipe", 0 },
		{ OF("personal_data") HDD("clear", "overwrite", "full"), TRUE_, NULL, 0 },
		{ OF("personal_data") HDD("clear", "overwrite", "no_verification"), FALSE_,
		  "without the required verification", 0 },
		{ OF("personal_data") "identified device_type=laptop medium=DISK0001:other\n"
		  ERASE("DISK0001:other", "clear", "overwrite", "full", "success"), FALSE_,
		  "not recorded as a hard disk", 0 },
		{ OF("restricted") SSD("purge", "block_erase", "full"), FALSE_,
		  "must be destroyed", 0 },
		{ OF("classified") SEEN SHRED, TRUE_, "classified", 0 },
		{ OF("classified") SEEN "intake_refused reason=classified sent_back=yes\n", TRUE_,
		  "refused", 1 },
		{ OF("standard") SEEN, UNDETERMINED, "no erasure", 0 },
		{ OF("standard") SEEN OK TESTED GIVEN, FALSE_, "left without a recorded wipe", 0 },
		{ OF("standard") SEEN OK "weee_handed_over recipient=732829320 weight_grams=2100"
		  " waste_code=20.01.36\n", FALSE_, "left without a recorded wipe", 0 },
		{ OF("standard") BARE, TRUE_, "no storage medium", 1 },
		{ OF("standard") "identified device_type=laptop\n", UNDETERMINED,
		  "its disk is not recorded", 0 },
		{ CAME SSD("purge", "block_erase", "full"), UNDETERMINED, "sensitivity of its data is not",
		  0 },
		{ CAME SEEN SHRED, TRUE_, "any donor", 0 },
		/* announcements count, too; the strictest sensitivity decides */
		{ "donation_announced donor_type=state count=1 sensitivity=personal_data\n"
		  OF("standard") SSD("clear", "block_erase", "full"), FALSE_, NULL, 0 },
	};
	(void)state;
	EXPECT(RULE_DONOR_ERASURE, row);
}

/* The legal source is the one in force on that day. */
static void test_the_source_follows_the_day(void **state)
{
	struct verdict v[RULE_COUNT];
	struct story *s = story_begin();
	(void)state;
	tale_tell(s, OF("standard") SSD("clear", "overwrite", "full"));
	tale_judge(s, v);
	assert_string_equal(v[RULE_DONOR_ERASURE].source, "NIST SP 800-88r1");
	tale_end(s);
	s = story_begin();
	tale_tell(s, OF("standard") SEEN "data_erased date=2025-10-01T10:00:00+02:00"
	     " medium=S3Z9NB0K:ssd level=clear technique=overwrite tool=nwipe"
	     " verification=full result=success\n");
	tale_judge(s, v);
	assert_string_equal(v[RULE_DONOR_ERASURE].source, "NIST SP 800-88r2");
	tale_end(s);
}

static void test_erasure_plausible(void **state)
{
	static const struct expected row[] = {
		{ CAME SEEN OK WIPED, TRUE_, "erasures (1)", 1 },
		{ CAME SEEN OK, NOT_APPLICABLE, NULL, 0 },
		{ CAME SEEN OK ERASE("S3Z9NB0K:ssd", "purge", "block_erase", "no_verification",
				     "success"), TRUE_, "not verified: 1", 1 },
		/* a reported failure raises no doubt */
		{ CAME SEEN OK ERASE("S3Z9NB0K:ssd", "purge", "block_erase", "no_verification",
				     "failure"), NOT_APPLICABLE, NULL, 0 },
	};
	(void)state;
	EXPECT(RULE_ERASURE_PLAUSIBLE, row);
}

/* --- donations by public bodies --- */

#define CAME_IN_LOT "received origin=external donor_type=state lot=palette-7\n"

static void test_public_donation(void **state)
{
	static const struct expected row[] = {
		{ CAME_OF("state"), TRUE_, "state", 1 },
		{ CAME_OF("local_authority"), TRUE_, NULL, 1 },
		{ CAME_OF("school"), TRUE_, NULL, 1 },
		{ CAME_OF("social_body"), TRUE_, NULL, 1 },
		{ CAME_OF("hospital"), TRUE_, NULL, 1 },
		{ CAME_OF("company"), FALSE_, "company", 1 },
		{ CAME_OF("individual"), FALSE_, NULL, 1 },
		{ CAME_OF("recycling_centre"), FALSE_, NULL, 1 },
		{ CAME_OF("refurbisher"), UNDETERMINED, "refurbisher", 1 },
		{ "received origin=network\n", UNDETERMINED, "donor", 0 },
		{ "@sicoval donation_announced donor_type=state count=1\n" CAME, UNDETERMINED,
		  "events disagree", 2 },
		/* the donor stays the same after a transfer */
		{ CAME_OF("hospital") OK "transfer_sent recipient=sicoval nature=ownership\n"
		  "@sicoval received origin=network donor_type=refurbisher\n", TRUE_, NULL, 1 },
		/* each cycle has its own donor */
		{ CAME_OF("state") OK TESTED GIVEN "returned reason=donated_back\n", FALSE_,
		  "individual", 1 },
		{ CAME_OF("company") OK TESTED GIVEN "donation_announced donor_type=state count=1\n"
		  "received origin=external donor_type=hospital\n", TRUE_, NULL, 0 },
		{ CAME_OF("company") OK TESTED GIVEN "donation_announced donor_type=state count=1\n"
		  CAME, UNDETERMINED, "events disagree", 2 },
		/* other events of the lot count if they are by the member that received the
		 * device */
		{ "-donation_announced donor_type=state count=9 lot=palette-7\n"
		  "received origin=network lot=palette-7\n", UNDETERMINED, NULL, 0 },
		{ "-collected donor_type=state origin_commune=31254 count=9 waste_status=product"
		  " lot=palette-7\n"
		  "collected donor_type=hospital origin_commune=31254 count=1 waste_status=product"
		  " lot=palette-7\n", TRUE_, "hospital", 0 },
		{ "-collected donor_type=company origin_commune=31254 count=9 waste_status=product"
		  " lot=palette-7\n" CAME_IN_LOT, UNDETERMINED, "events disagree", 2 },
		/* or by anybody else of the same donor */
		{ "@sicoval -collected donor_type=company donor=21310555400017 origin_commune=31254"
		  " count=9 waste_status=product lot=palette-7\n"
		  "received origin=external donor_type=state donor=21310555400017 lot=palette-7\n",
		  UNDETERMINED, "events disagree", 2 },
		{ "@sicoval -collected donor_type=company donor=55208131766522 origin_commune=31254"
		  " count=9 waste_status=product lot=palette-7\n"
		  "received origin=external donor_type=state donor=21310555400017 lot=palette-7\n",
		  TRUE_, "state", 1 },
	};
	(void)state;
	EXPECT(RULE_PUBLIC_DONATION, row);
}

#define TYPE(type) "received origin=external donor_type=state device_type=" type "\n"

static void test_price_cap(void **state)
{
	static const struct expected row[] = {
		{ TYPE("laptop") SOLD("solidarity_sale", "180,00"), TRUE_, "180.00", 2 },
		{ TYPE("laptop") SOLD("solidarity_sale", "180,01"), FALSE_, "180.01", 2 },
		{ TYPE("desktop") SOLD("solidarity_sale", "150,00"), TRUE_, NULL, 0 },
		{ TYPE("desktop") SOLD("solidarity_sale", "150,01"), FALSE_, NULL, 0 },
		{ TYPE("tablet") SOLD("solidarity_sale", "100,01"), FALSE_, NULL, 0 },
		{ TYPE("smartphone") SOLD("solidarity_sale", "100,00"), TRUE_, NULL, 0 },
		{ TYPE("screen") SOLD("solidarity_sale", "30,01"), FALSE_, NULL, 0 },
		{ TYPE("printer") SOLD("solidarity_sale", "30,00"), TRUE_, NULL, 0 },
		/* it is unknown whether the printer also scans and copies */
		{ TYPE("printer") SOLD("solidarity_sale", "170,00"), UNDETERMINED, "multifunction", 0 },
		{ TYPE("printer") SOLD("solidarity_sale", "170,01"), FALSE_, NULL, 0 },
		{ TYPE("server") SOLD("solidarity_sale", "10,00"), UNDETERMINED, "no cap for", 0 },
		{ CAME_OF("state") SOLD("solidarity_sale", "10,00"), UNDETERMINED, "no cap for", 0 },
		{ TYPE("laptop") GIVEN, NOT_APPLICABLE, "not sold", 0 },
		{ TYPE("laptop") SOLD("market_sale", "450,00"), FALSE_, "450.00", 2 },
		{ TYPE("laptop") SOLD("market_sale", "180,00"), TRUE_, NULL, 0 },
		{ CAME SEEN SOLD("market_sale", "450,00"), NOT_APPLICABLE, "public body", 0 },
		{ CAME SEEN SOLD("solidarity_sale", "300,00"), NOT_APPLICABLE, "public body", 0 },
		{ "received origin=network device_type=laptop\n" SOLD("solidarity_sale", "300,00"),
		  UNDETERMINED, "over the cap", 0 },
		{ "received origin=network device_type=laptop\n" SOLD("solidarity_sale", "100,00"),
		  UNDETERMINED, NULL, 0 },
		/* a later cheaper sale does not correct the first one */
		{ TYPE("laptop") "made_available mode=solidarity_sale recipient_type=intermediary"
		  " public=association department=31 price_cents=200,00\n"
		  SOLD("solidarity_sale", "100,00"), FALSE_, "200.00", 0 },
		/* nor does a first sale within the cap say anything of a later one */
		{ TYPE("printer") "made_available mode=solidarity_sale recipient_type=intermediary"
		  " public=association department=31 price_cents=30,00\n"
		  SOLD("solidarity_sale", "170,00"), UNDETERMINED, "multifunction", 0 },
		/* the last day before the decree, and its first day */
		{ "received date=2022-11-01 origin=external donor_type=state device_type=laptop\n"
		  "made_available date=2022-11-09T23:59:59+01:00 mode=solidarity_sale"
		  " recipient_type=final_user public=low_income department=31 price_cents=200,00\n",
		  NOT_APPLICABLE, "in force", 0 },
		{ "received date=2022-11-01 origin=external donor_type=state device_type=laptop\n"
		  "made_available date=2022-11-10T00:00:00+01:00 mode=solidarity_sale"
		  " recipient_type=final_user public=low_income department=31 price_cents=200,00\n",
		  FALSE_, NULL, 0 },
	};
	(void)state;
	EXPECT(RULE_PRICE_CAP, row);
}

#define VALUED(donor, value) "donation_announced count=1 donor_type=" donor \
	" unit_value_cents=" value "\n" CAME_OF(donor)

static void test_unit_value(void **state)
{
	static const struct expected row[] = {
		{ VALUED("state", "300,00"), TRUE_, "300.00 EUR, the limit is 300 EUR", 1 },
		{ VALUED("hospital", "300,01"), FALSE_, "300.01", 1 },
		{ VALUED("company", "900,00"), NOT_APPLICABLE, NULL, 0 },
		{ CAME_OF("state"), NOT_APPLICABLE, NULL, 0 },
	};
	(void)state;
	EXPECT(RULE_UNIT_VALUE, row);
}

/* --- older than ten years --- */

#define AGED(service, retired) "received origin=external donor_type=state in_service_on=" service \
	" retired_on=" retired "\n"

static void test_over_ten_years(void **state)
{
	static const struct expected row[] = {
		{ AGED("2014-01-01", "2024-01-01"), FALSE_, "retired on 2024-01-01", 1 },
		{ AGED("2014-01-01", "2024-01-02"), TRUE_, NULL, 1 },
		{ AGED("2013-12-31", "2024-01-01"), TRUE_, NULL, 1 },
		{ AGED("2014", "2024-01-01"), FALSE_, NULL, 0 },
		{ AGED("2014", "2024-01-02"), UNDETERMINED, NULL, 0 },
		{ AGED("2014", "2024-12-31"), UNDETERMINED, NULL, 0 },
		{ AGED("2014", "2025-01-01"), TRUE_, NULL, 0 },
		/* without a date of retirement, the date of reception counts */
		{ "received origin=external donor_type=state in_service_on=2013-06-01\n", TRUE_,
		  "came on 2024-01-01", 1 },
		/* the year of manufacture, if there is no better date */
		{ CAME "identified device_type=laptop year=2018\n", FALSE_, "2018", 2 },
		{ CAME "identified device_type=laptop year=2010\n", TRUE_, NULL, 0 },
		{ CAME, UNDETERMINED, NULL, 1 },
		{ AGED("2005-01-01", "2022-12-31"), NOT_APPLICABLE, "in force", 0 },
		{ AGED("2005-01-01", "2023-01-01"), TRUE_, NULL, 0 },
		{ "donation_announced donor_type=state count=1 in_service_on=2012-03-01"
		  " retired_on=2023-12-31\n" CAME_OF("state"), TRUE_, "2023-12-31", 1 },
	};
	(void)state;
	EXPECT(RULE_OVER_TEN_YEARS, row);
}

#define YOUNG AGED("2018-01-01", "2023-12-31")
#define REUSED(donor, type) "received origin=external in_service_on=2018 donor_type=" donor \
	" device_type=" type "\n" GIVEN

static void test_reuse_target(void **state)
{
	static const struct expected row[] = {
		{ YOUNG OK DECLARED, TRUE_, "2024, for a target of 35 %", 2 },
		{ YOUNG OK GIVEN, TRUE_, NULL, 2 },
		{ YOUNG OK, UNDETERMINED, "neither", 1 },
		{ YOUNG OK "weee_handed_over recipient=732829320 weight_grams=2100"
		  " waste_code=20.01.36\n", FALSE_, "not reused", 0 },
		{ YOUNG OK DECLARED "weee_handed_over recipient=732829320 weight_grams=2100"
		  " waste_code=20.01.36\n", FALSE_, "not reused", 0 },
		{ AGED("2010-01-01", "2023-12-31") OK GIVEN, FALSE_, "left out", 0 },
		{ "received origin=external donor_type=state in_service_on=2018"
		  " sensitivity=classified\n" OK GIVEN, FALSE_, "left out", 0 },
		{ CAME_OF("state") OK GIVEN, UNDETERMINED, "age", 0 },
		{ CAME OK GIVEN, NOT_APPLICABLE, "not a public body", 0 },
		{ REUSED("local_authority", "screen"), TRUE_, NULL, 0 },
		{ REUSED("hospital", "laptop"), NOT_APPLICABLE, "only the State", 0 },
		{ REUSED("school", "laptop"), NOT_APPLICABLE, "only the State", 0 },
		{ REUSED("social_body", "laptop"), NOT_APPLICABLE, "only the State", 0 },
		{ REUSED("state", "console"), FALSE_, "left out", 0 },
		{ REUSED("state", "server"), UNDETERMINED, "small IT equipment", 0 },
		{ "received origin=network in_service_on=2018 retired_on=2023-12-31\n" OK GIVEN,
		  UNDETERMINED, "donor", 0 },
		/* the year of the reuse, in its own time zone, decides the target */
		{ YOUNG OK "made_available date=2024-12-31T23:59:59+01:00 " DONATED "\n", TRUE_,
		  "2024, for a target of 35 %", 0 },
		{ YOUNG OK "made_available date=2025-01-01T00:00:00+01:00 " DONATED "\n", TRUE_,
		  "2025, for a target of 50 %", 0 },
	};
	(void)state;
	EXPECT(RULE_REUSE_TARGET, row);
}

/* --- final fate --- */

static void test_final_fate(void **state)
{
	static const struct expected row[] = {
		{ GOOD DECLARED GIVEN, TRUE_, "made available", 1 },
		{ GOOD DECLARED "stocked place=shop\n", TRUE_, "in stock", 1 },
		{ GOOD DECLARED "made_available " LENT "\n", TRUE_, NULL, 1 },
		{ CAME OK "weee_handed_over recipient=732829320 weight_grams=2100"
		  " waste_code=20.01.36\n", TRUE_, "waste", 1 },
		{ CAME OK "dismantled part=ram\n", TRUE_, "dismantled", 1 },
		{ CAME "intake_refused reason=too_old\n", TRUE_, "refused", 1 },
		{ CAME "lost nature=theft\n", TRUE_, "lost", 1 },
		{ CAME OK, UNDETERMINED, "on its way: audited", 1 },
		{ CAME OK "transfer_sent recipient=sicoval nature=possession\n", UNDETERMINED,
		  "in transfer", 1 },
		{ "donation_announced donor_type=state count=1\n", UNDETERMINED, "announced", 1 },
		{ CAME OK "weee_handed_over recipient=732829320 weight_grams=2100"
		  " waste_code=20.01.36\n" TESTED, FALSE_, "seen again", 2 },
		/* a disk may be erased after its device was dismantled */
		{ CAME SEEN OK "dismantled part=disk\n" WIPED, TRUE_, NULL, 0 },
	};
	(void)state;
	EXPECT(RULE_FINAL_FATE, row);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_donor_erasure),
		cmocka_unit_test(test_the_source_follows_the_day),
		cmocka_unit_test(test_erasure_plausible),
		cmocka_unit_test(test_public_donation),
		cmocka_unit_test(test_price_cap),
		cmocka_unit_test(test_unit_value),
		cmocka_unit_test(test_over_ten_years),
		cmocka_unit_test(test_reuse_target),
		cmocka_unit_test(test_final_fate),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
