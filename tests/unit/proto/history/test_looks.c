/* Disks without a serial: which other mention is of the same one, for the fold and the verdicts. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proto/history/looks.h"
#include "tests/unit/verdicts.h"

#define WIPE(medium, result) ERASE(medium, "clear", "overwrite", "full", result)
#define FOUND(media) "identified device_type=laptop medium=" media "\n"
#define FOUND_BY(fields) "identified device_type=laptop " fields "\n"
#define PUT(medium, part) "upgraded component=disk before_bytes=0 after_bytes=256GB part=" part \
	" medium=" medium "\n"
#define TAKEN(medium) "medium_removed medium=" medium " destination=to_stock\n"
#define BACK "returned reason=donated_back\n"

struct row {
	const char *story;
	enum data_state data;
};

/* Whether the rule on data says of the laptop that none are left. */
static enum truth erased_by_rule(struct story *s)
{
	struct cycle_truth t;
	const struct lives *l = story_lives(s);
	cycle_judge(l, &s->parts, 0, l->life[0].cycle_count - 1, NULL, &t);
	return t.erased;
}

static void expect(const struct row *row, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		struct story *s = story_begin();
		tale_tell(s, row[i].story);
		const enum data_state data = story_life(s)->data;
		const bool clean = data == DATA_ERASED || data == DATA_DESTROYED;
		if (data != row[i].data)
			fail_msg("story %zu:\n%s\nis %s", i, row[i].story, data_state_name(data));
		if ((erased_by_rule(s) == TRUE_) != clean)
			fail_msg("story %zu:\n%s\nis %s, and the rule disagrees", i, row[i].story,
				 data_state_name(data));
		tale_end(s);
	}
}
#define EXPECT_ROWS(rows) expect(rows, sizeof rows / sizeof *rows)

/* What the workshop wiped is not what failed before. */
static void a_failure_stays(void **state)
{
	static const struct row rows[] = {
		{ CAME WIPE(":ssd", "failure") WIPE("WDWX1234567:hdd", "success"), DATA_FAILED },
		{ CAME WIPE(":hdd", "failure") WIPE(":ssd", "success"), DATA_FAILED },
		{ CAME WIPE(":other:33MB", "partial") WIPE(":nvme:67MB", "success"), DATA_FAILED },
		{ CAME WIPE(":other:33MB", "partial") WIPE("NV000001:nvme:67MB", "success"),
		  DATA_FAILED },
		{ CAME WIPE(":ssd:128GB", "failure") WIPE(":ssd:512GB", "success"), DATA_FAILED },
		/* nothing contradicts, but nothing shows it either */
		{ CAME WIPE(":ssd", "failure") WIPE("S3Z9NB0K:ssd", "success"), DATA_FAILED },
		{ CAME WIPE(":ssd", "failure") WIPE("S3Z9NB0K:ssd", "failure")
		  WIPE("S3Z9NB0K:ssd", "success"), DATA_FAILED },
		{ CAME WIPE("S3Z9NB0K:ssd", "failure") WIPE(":ssd", "success"), DATA_FAILED },
		{ CAME WIPE("S3Z9NB0K:ssd", "success") WIPE(":ssd", "failure")
		  WIPE("S3Z9NB0K:ssd", "success"), DATA_FAILED },
		{ CAME WIPE(":ssd", "failure") PUT("NEW00001:ssd", "new"), DATA_FAILED },
		{ CAME WIPE(":ssd", "failure") FOUND("S3Z9NB0K:ssd,WDX11A22:hdd")
		  WIPE("WDX11A22:hdd", "success"), DATA_FAILED },
		/* a factory gives one serial to all its disks */
		{ CAME WIPE("0000:ssd", "failure") WIPE("0000:hdd", "success"), DATA_FAILED },
	};
	(void)state;
	EXPECT_ROWS(rows);
}

static void one_disk_is_one(void **state)
{
	static const struct row rows[] = {
		{ CAME WIPE(":ssd", "success") FOUND("S3Z9NB0K:ssd"), DATA_ERASED },
		{ CAME WIPE(":ssd:250GB", "success") FOUND("S3Z9NB0K:nvme:256GB"), DATA_ERASED },
		{ CAME WIPE("S3Z9NB0K:ssd", "success") FOUND(":ssd"), DATA_ERASED },
		{ CAME PUT("USED0001:ssd", "used") WIPE(":ssd", "success"), DATA_ERASED },
		{ CAME WIPE(":ssd", "failure") WIPE(":ssd", "success"), DATA_ERASED },
		{ CAME FOUND("S3Z9NB0K:ssd") WIPE(":ssd", "failure") WIPE(":ssd", "success"),
		  DATA_ERASED },
		{ CAME FOUND(":ssd") WIPE(":ssd", "failure") WIPE("S3Z9NB0K:ssd", "success"),
		  DATA_ERASED },
		{ CAME WIPE(":ssd", "failure") FOUND("S3Z9NB0K:ssd")
		  WIPE("S3Z9NB0K:ssd", "success"), DATA_ERASED },
		{ CAME WIPE(":ssd", "success") BACK FOUND("S3Z9NB0K:ssd")
		  WIPE("S3Z9NB0K:ssd", "success"), DATA_ERASED },
		{ CAME WIPE(":ssd", "success") FOUND("S3Z9NB0K:ssd,WDX11A22:hdd")
		  WIPE("WDX11A22:hdd", "success"), DATA_ERASED },
		{ CAME WIPE(":ssd", "success") TAKEN(":ssd") PUT("NEW00001:ssd", "new"),
		  DATA_ERASED },
	};
	(void)state;
	EXPECT_ROWS(rows);
}

static void other_disks_are_others(void **state)
{
	static const struct row rows[] = {
		{ CAME WIPE(":hdd", "success") FOUND("S3Z9NB0K:ssd"), DATA_TO_ERASE },
		{ CAME FOUND("S3Z9NB0K:ssd") WIPE(":hdd", "success"), DATA_TO_ERASE },
		{ CAME WIPE(":ssd:128GB", "success") FOUND("S3Z9NB0K:ssd:512GB"), DATA_TO_ERASE },
		{ CAME WIPE(":ssd", "success") FOUND("S3Z9NB0K:ssd,S3Z9NB0L:ssd")
		  WIPE("S3Z9NB0K:ssd", "success"), DATA_TO_ERASE },
		{ CAME FOUND(":ssd,:hdd") WIPE("S3Z9NB0K:ssd", "success"), DATA_TO_ERASE },
		{ CAME FOUND(":ssd,:ssd") WIPE("S3Z9NB0K:ssd", "success"), DATA_TO_ERASE },
		{ CAME FOUND(":ssd,:ssd") WIPE(":ssd", "success"), DATA_TO_ERASE },
		{ CAME FOUND(":ssd,:ssd") WIPE(":ssd", "success") WIPE(":ssd", "success"),
		  DATA_ERASED },
		{ CAME FOUND("S3Z9NB0K:ssd,:ssd") WIPE("S3Z9NB0K:ssd", "success"), DATA_TO_ERASE },
		/* a disk that is put in was not there before */
		{ CAME WIPE(":ssd", "success") PUT("USED0001:ssd", "used"), DATA_TO_ERASE },
		{ CAME WIPE("S3Z9NB0K:ssd", "success") PUT(":ssd", "used"), DATA_TO_ERASE },
		{ CAME WIPE(":ssd", "success") TAKEN(":ssd") PUT(":ssd", "used"), DATA_TO_ERASE },
	};
	(void)state;
	EXPECT_ROWS(rows);
}

/* Part of a model, as people and tools shorten them, is the same model. */
static void models_tell_disks_apart(void **state)
{
#define MODEL(name) "medium.type=ssd medium.model=" name
#define MODEL_WIPE(name) "data_erased " MODEL(name) " level=clear technique=overwrite tool=nwipe " \
	"verification=full result="
	static const struct row rows[] = {
		{ CAME MODEL_WIPE("MZVLB256") "success\n"
		  FOUND_BY("medium.serial=S3Z9NB0K " MODEL("SAMSUNG-MZVLB256HAHQ")), DATA_ERASED },
		{ CAME MODEL_WIPE("MZVLB256") "success\n"
		  FOUND_BY("medium.serial=S3Z9NB0K " MODEL("CT500MX500")), DATA_TO_ERASE },
		{ CAME MODEL_WIPE("MZVLB256") "failure\n" MODEL_WIPE("CT500MX500") "success\n",
		  DATA_FAILED },
	};
	(void)state;
	EXPECT_ROWS(rows);
}

/* The failed erasure of the laptop that may have been done again since; NULL: none. */
static const struct life_line *retried(const struct parts *p)
{
	for (unsigned i = 0; i < p->count; i++) {
		if (p->part[i].failure.retry)
			return p->part[i].failure.at;
	}
	for (unsigned i = 0; i < p->unnamed_count; i++) {
		if (p->unnamed[i].failure.retry)
			return p->unnamed[i].failure.at;
	}
	return NULL;
}

/* Only a person knows whether the disk that was erased is the one that failed before. */
static void a_retry_is_left_to_a_person(void **state)
{
	static const struct {
		const char *story;
		bool retried;
	} row[] = {
		{ CAME WIPE(":ssd", "failure") WIPE("S3Z9NB0K:ssd", "success"), true },
		{ CAME WIPE("S3Z9NB0K:ssd", "failure") WIPE(":ssd", "success"), true },
		{ CAME WIPE(":ssd", "failure"), false },
		{ CAME WIPE("S3Z9NB0K:ssd", "success") WIPE(":ssd", "failure"), false },
		{ CAME WIPE(":ssd", "failure") WIPE("S3Z9NB0K:ssd", "success")
		  WIPE(":ssd", "failure"), false },
		{ CAME WIPE(":ssd", "failure") WIPE("S3Z9NB0K:ssd", "success")
		  WIPE(":ssd", "success"), false },
		{ CAME WIPE("S3Z9NB0K:ssd", "failure") WIPE("S3Z9NB0L:ssd", "success"), false },
		{ CAME WIPE(":hdd", "failure") WIPE("S3Z9NB0K:ssd", "success"), false },
	};
	(void)state;
	for (unsigned i = 0; i < sizeof row / sizeof *row; i++) {
		struct story *s = story_begin();
		tale_tell(s, row[i].story);
		const struct life_line *failed = retried(story_parts(s));
		if ((failed != NULL) != row[i].retried)
			fail_msg("story %u:\n%s", i, row[i].story);
		if (failed) {
			story_correct(s, strdup("envoi"), (unsigned)(failed->input - s->input));
			assert_int_equal(story_life(s)->data, DATA_ERASED);
		}
		tale_end(s);
	}
}

/* An inventory that lists a second disk like it leaves open which one was erased. Data that are
 * left need no such proof, nor does a disk that an inventory found before. */
static void an_inventory_of_twins_settles_nothing(void **state)
{
	static const struct {
		enum data_state data;
		bool named, listed, settles;
	} row[] = {
		{ DATA_ERASED, true, false, false }, { DATA_ERASED, true, true, false },
		{ DATA_ERASED, false, false, false }, { DATA_ERASED, false, true, true },
		{ DATA_TO_ERASE, true, false, true }, { DATA_FAILED, true, true, true },
	};
	Trac__Medium twin[2];
	Trac__Medium *list[] = { &twin[0], &twin[1] };
	Trac__Identified seen = TRAC__IDENTIFIED__INIT;
	Trac__Event e = TRAC__EVENT__INIT;
	(void)state;
	trac__medium__init(&twin[0]);
	trac__medium__init(&twin[1]);
	seen.medium = list;
	seen.n_medium = 2;
	e.body_case = TRAC__EVENT__BODY_IDENTIFIED;
	e.identified = &seen;
	const struct fact f = { .kind = FACT_SEEN, .medium = &twin[0], .event = &e };
	for (unsigned i = 0; i < sizeof row / sizeof *row; i++) {
		const struct looks l = { .listed = row[i].listed };
		if (looks_settle(&l, row[i].data, &f, row[i].named) != row[i].settles)
			fail_msg("row %u", i);
	}
	seen.n_medium = 1;
	assert_true(looks_settle(&(struct looks){ .listed = false }, DATA_ERASED, &f, true));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_failure_stays),
		cmocka_unit_test(one_disk_is_one),
		cmocka_unit_test(other_disks_are_others),
		cmocka_unit_test(models_tell_disks_apart),
		cmocka_unit_test(a_retry_is_left_to_a_person),
		cmocka_unit_test(an_inventory_of_twins_settles_nothing),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
