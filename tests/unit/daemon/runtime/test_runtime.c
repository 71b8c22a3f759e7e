/* Tests of jobs, maintenance and alerts. */
#include "daemon/runtime/runtime.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "tests/unit/standalone.h"

static char trace[16];

static void note(void *letter)
{
	strcat(trace, letter);
}

static void stop(void *runtime)
{
	runtime_stop(runtime, 0);
}

static void jobs_run_once_and_idle_ones_last(void **state)
{
	(void)state;
	struct job idle, plain, cancelled, later;
	trace[0] = '\0';
	job_init(&idle, workshop.runtime, "idle", note, "i");
	job_init(&plain, workshop.runtime, "plain", note, "p");
	job_init(&cancelled, workshop.runtime, "cancelled", note, "c");
	job_init(&later, workshop.runtime, "later", note, "l");
	job_set_idle(&idle);
	job_schedule(&idle, 0);
	job_schedule(&plain, 0);
	job_schedule(&plain, 0);
	job_activate(&cancelled);
	job_cancel(&cancelled);
	job_schedule(&later, 0);
	job_schedule(&later, 3600000);
	workshop_run_due();
	assert_string_equal(trace, "pi");
	assert_false(job_is_scheduled(&plain));
	assert_true(job_is_scheduled(&later));
	job_cancel(&later);
	job_cancel(&(struct job){ 0 });
}

static void maintenance_keeps_its_order_and_ends_with_a_stop(void **state)
{
	(void)state;
	struct runtime *rt = runtime_create(runtime_settings(workshop.runtime), NULL,
					    &(struct fault){ 0 });
	trace[0] = '\0';
	runtime_set_maintenance(rt, MAINTAIN_REPORTS, note, "r");
	runtime_set_maintenance(rt, MAINTAIN_DISK_SPACE, note, "d");
	runtime_maintain(rt);
	runtime_set_maintenance(rt, MAINTAIN_HEALTH, stop, rt);
	runtime_maintain(rt);
	assert_string_equal(trace, "drd");
	runtime_destroy(rt);
}

static void an_error_overrides_a_reopening(void **state)
{
	(void)state;
	runtime_stop(workshop.runtime, fault_exit(FAULT_IO));
	runtime_stop(workshop.runtime, RUNTIME_REOPEN);
	assert_int_equal(runtime_run(workshop.runtime), fault_exit(FAULT_IO));
}

static void a_full_disk_keeps_its_alert_until_space_returns(void **state)
{
	(void)state;
	struct runtime *rt = workshop.runtime;
	struct fault full;
	fault_set(&full, FAULT_FULL, "the disk is full");
	runtime_set_disk_low(rt, true);
	alert_update(rt, TOPIC_COMMIT, &full);
	alert_update(rt, TOPIC_COMMIT, NULL);
	assert_string_equal(alerts_find_grave(runtime_alerts(rt)), full.text);
	runtime_set_disk_low(rt, false);
	assert_int_equal(runtime_alerts(rt)->count, 0);
}

static void a_reload_ends_incidents_but_not_conditions(void **state)
{
	(void)state;
	char late[SETTINGS_NAMES_MAX];
	alert_incident_text(workshop.runtime, "an incident");
	alert_raise_text(workshop.runtime, TOPIC_CLOCK, "a condition");
	assert_int_equal(runtime_reload(workshop.runtime, late, &(struct fault){ 0 }), 0);
	const struct alerts *a = runtime_alerts(workshop.runtime);
	assert_int_equal(a->count, 1);
	assert_string_equal(a->item[0].fault.text, "a condition");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		WORKSHOP_TEST(jobs_run_once_and_idle_ones_last),
		WORKSHOP_TEST(maintenance_keeps_its_order_and_ends_with_a_stop),
		WORKSHOP_TEST(an_error_overrides_a_reopening),
		WORKSHOP_TEST(a_full_disk_keeps_its_alert_until_space_returns),
		WORKSHOP_TEST(a_reload_ends_incidents_but_not_conditions),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
