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
			  WIPE("S3Z9NB0K:ssd", "success"),
		  DATA_ERASED },
		/* A device came with one disk, unless the records prove otherwise. */
		{ CAME WIPE(":ssd", "failure") WIPE("S3Z9NB0K:ssd", "success"), DATA_ERASED },
		{ CAME WIPE(":ssd", "failure") WIPE("S3Z9NB0K:ssd", "failure")
			  WIPE("S3Z9NB0K:ssd", "success"),
		  DATA_ERASED },
		{ CAME WIPE("S3Z9NB0K:ssd", "failure") WIPE(":ssd", "success"), DATA_ERASED },
		{ CAME WIPE("S3Z9NB0K:ssd", "success") WIPE(":ssd", "failure")
			  WIPE("S3Z9NB0K:ssd", "success"),
		  DATA_ERASED },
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
		  DATA_TO_ERASE },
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

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_failure_stays),
		cmocka_unit_test(one_disk_is_one),
		cmocka_unit_test(other_disks_are_others),
		cmocka_unit_test(models_tell_disks_apart),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
