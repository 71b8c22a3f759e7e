/* Tests the facts behind the verdicts through verdict.h, and that readiness, the verdict and the
 * disks of a certificate agree about the required level of erasure. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "proto/verdict/verdict.h"
#include "tests/unit/verdicts.h"

#define OF(sensitivity) "received origin=external donor_type=state sensitivity=" sensitivity "\n"
#define PERSONAL OF("personal_data")
#define OVERWRITE(medium, verification) ERASE(medium, "clear", "overwrite", verification, "success")
#define CLEARED OVERWRITE("S3Z9NB0K:ssd", "full")
#define LOAN "made_available " LENT "\nreturned reason=loan_ended\n"
#define REMOVED "medium_removed medium=S3Z9NB0K:ssd destination=to_destruction\n"
#define PHONE(brand) "identified device_type=smartphone brand=" brand "\n"
#define RESET(level, technique) \
	"data_erased medium.type=flash level=" level " technique=" technique \
	" tool=settings verification=no_verification result=success\n"

static struct judged judge_last_cycle(struct story *s, const char *tale)
{
	tale_tell(s, tale);
	const struct lives *all = story_lives(s);
	assert_int_equal(all->count, 1);
	return (struct judged){ .lives = all,
				.parts = &s->parts,
				.life = all->life,
				.cycle = all->life->cycle_count - 1,
				.for_donor = true };
}

static bool has_short_disk(const struct judged *j)
{
	struct media_facts disks;
	struct origin origin;
	bool found = false;
	media_find(j, &disks);
	origin_find(j, &origin);
	for (unsigned i = 0; i < disks.count; i++)
		found |= medium_is_short(&disks.item[i], origin.sensitivity);
	return found;
}

static void all_agree_about_the_level(void **state)
{
	static const struct {
		const char *tale;
		enum erasure_method method;
		bool is_ready, is_certified;
	} row[] = {
		{ OF("standard") SEEN CLEARED DECLARED, METHOD_ANY, true, true },
		{ PERSONAL SEEN CLEARED DECLARED, METHOD_PURGE, false, false },
		{ PERSONAL SEEN CLEARED DECLARED WIPED, METHOD_PURGE, true, true },
		{ PERSONAL SEEN_HDD OVERWRITE("WDX11A22:hdd", "no_verification") DECLARED,
		  METHOD_VERIFIED_WIPE, false, false },
		{ PERSONAL SEEN_HDD OVERWRITE("WDX11A22:hdd", "sampled") DECLARED,
		  METHOD_VERIFIED_WIPE, true, true },
		/* The method is that of the disk that falls short. */
		{ PERSONAL WIPED OVERWRITE("WDX11A22:hdd", "no_verification") DECLARED,
		  METHOD_VERIFIED_WIPE, false, false },
		{ OF("restricted") SEEN WIPED DECLARED, METHOD_DESTRUCTION, false, false },
		{ PERSONAL PHONE("Samsung") RESET("clear", "factory_reset") DECLARED,
		  METHOD_ENCRYPTED_RESET, false, false },
		{ PERSONAL PHONE("Samsung") RESET("purge", "crypto_erase") DECLARED,
		  METHOD_ENCRYPTED_RESET, true, true },
		{ PERSONAL PHONE("Apple") RESET("clear", "factory_reset") DECLARED, METHOD_ANY,
		  true, true },
		/* A loan neither renews the requirement nor ends it. */
		{ PERSONAL SEEN WIPED LOAN CLEARED DECLARED, METHOD_ANY, true, true },
		{ PERSONAL SEEN CLEARED LOAN CLEARED DECLARED, METHOD_PURGE, false, false },
		/* The next donor's terms replace those of the first. */
		{ PERSONAL SEEN WIPED GIVEN OF("standard") CLEARED DECLARED, METHOD_ANY, true,
		  true },
		/* A removed disk no longer concerns the next user, but still concerns the donor. */
		{ PERSONAL SEEN CLEARED REMOVED DECLARED, METHOD_ANY, true, false },
	};
	(void)state;
	for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
		struct verdict verdict[RULE_COUNT];
		struct story *s = story_begin();
		const struct judged j = judge_last_cycle(s, row[i].tale);
		verdicts_judge(j.lives, j.parts, 0, j.cycle, verdict);
		if (device_erasure(j.lives, j.life).method != row[i].method
		    || life_is_ready(j.life) != row[i].is_ready
		    || has_short_disk(&j) == row[i].is_certified
		    || (verdict[RULE_DONOR_ERASURE].truth == TRUE_) != row[i].is_certified)
			fail_msg("row %zu: %s", i, verdict[RULE_DONOR_ERASURE].reason);
		tale_end(s);
	}
}

/* The table of "Levels" in doc/erasure.md, for every type of medium and every sensitivity. */
static void each_medium_needs_the_level_of_its_sensitivity(void **state)
{
	static const char *const sensitivity[] = { "standard", "personal_data", "restricted",
						   "classified" };
	static const struct {
		const char *type;
		enum erasure_method for_personal_data;
	} medium[] = {
		{ "hdd", METHOD_VERIFIED_WIPE }, { "ssd", METHOD_PURGE },
		{ "nvme", METHOD_PURGE },        { "emmc", METHOD_PURGE },
		{ "flash", METHOD_PURGE },       { "other", METHOD_PURGE },
	};
	const size_t media = sizeof medium / sizeof *medium;
	(void)state;
	assert_int_equal(media + 1, trac__medium_type__descriptor.n_values);
	assert_int_equal(sizeof sensitivity / sizeof *sensitivity + 1,
			 trac__sensitivity__descriptor.n_values);
	for (size_t i = 0; i < 4 * media; i++) {
		const enum erasure_method method[] = { METHOD_ANY, medium[i / 4].for_personal_data,
						       METHOD_DESTRUCTION, METHOD_DESTRUCTION };
		char tale[512];
		snprintf(tale, sizeof tale,
			 OF("%s") "identified device_type=laptop\n" OVERWRITE("S3Z9NB0K:%s",
									      "no_verification")
				 DECLARED,
			 sensitivity[i % 4], medium[i / 4].type);
		struct story *s = story_begin();
		const struct judged j = judge_last_cycle(s, tale);
		if (device_erasure(j.lives, j.life).method != method[i % 4]
		    || life_is_ready(j.life) != (i % 4 == 0))
			fail_msg("%s with %s", medium[i / 4].type, sensitivity[i % 4]);
		tale_end(s);
	}
}

static void a_lot_states_the_sensitivity_of_its_own_devices(void **state)
{
	struct origin origin;
	struct story *s = story_begin();
	const struct judged j = judge_last_cycle(
		s,
		"-donation_announced donor_type=state count=9 lot=L-1 sensitivity=personal_data\n"
		"@other -donation_announced donor_type=company count=9 lot=L-1 "
		"sensitivity=classified\n"
		"received origin=external donor_type=state lot=L-1\n");
	(void)state;
	origin_find(&j, &origin);
	assert_int_equal(origin.sensitivity, TRAC__SENSITIVITY__PERSONAL_DATA);
	assert_false(origin.conflict);
	tale_end(s);
}

static void a_late_failure_loses_the_erasure(void **state)
{
	struct story *s = story_begin();
	struct judged j = judge_last_cycle(s, CAME SEEN WIPED);
	(void)state;
	assert_int_equal(cycle_lost_erasure(j.lives, j.parts, 0, 0), LOST_NOTHING);
	j = judge_last_cycle(s, ERASE("S3Z9NB0K:ssd", "clear", "overwrite", "full", "failure"));
	assert_int_equal(cycle_lost_erasure(j.lives, j.parts, 0, 0), LOST_FAILED);
	tale_end(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(all_agree_about_the_level),
		cmocka_unit_test(each_medium_needs_the_level_of_its_sensitivity),
		cmocka_unit_test(a_lot_states_the_sensitivity_of_its_own_devices),
		cmocka_unit_test(a_late_failure_loses_the_erasure),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
