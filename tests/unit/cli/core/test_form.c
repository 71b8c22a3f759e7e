/* A form takes all answers at once, and returns an event or the errors by field. */
#include "cli/core/forms/forms.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/events.h"

struct fixture {
	struct form form;
	struct fields always, errors;
};

/* Opens the form of a device that no event mentions. */
static void open_form(struct fixture *t, const char *kind, Trac__DeviceType type)
{
	struct form_known nothing = { .status.type = type };
	struct buffer notes;
	*t = (struct fixture){
		.form = { .member = "alpha", .commune = "31555", .always = &t->always }
	};
	buffer_init(&notes, FORM_TEXT_MAX);
	form_start(&t->form);
	assert_true(form_identify(&t->form, "PF0S0001", &notes));
	assert_true(form_take_known(&t->form, &nothing, &notes));
	assert_true(form_name_new(&t->form, &notes));
	assert_true(form_choose(&t->form, kind_by_name(kind), &notes));
	assert_int_equal(notes.used, 0);
	buffer_clear(&notes);
}

static void close_form(struct fixture *t)
{
	form_clear(&t->form);
	fields_clear(&t->errors);
}

/* `text` has answers such as "origin=network|device_type=tablet". */
static int fill(struct fixture *t, const char *text)
{
	const struct form_now now = { .ms = SAMPLE_NOW_MS + 250, .id = { 1 } };
	struct fields answers = { 0 };
	struct fault f;
	char copy[256];
	snprintf(copy, sizeof copy, "%s", text);
	for (char *rest = copy, *value; (value = strsep(&rest, "|")) != NULL;) {
		const char *name = strsep(&value, "=");
		if (value)
			assert_int_equal(fields_add(&answers, name, value, &f), 0);
	}
	fields_clear(&t->errors);
	const int rc = form_fill(&t->form, &answers, &now, &t->errors);
	fields_clear(&answers);
	return rc;
}

static void assert_has(const struct fields *l, const char *name, const char *words)
{
	const char *value = fields_value(l, name);
	if (!value || !strstr(value, words))
		fail_msg("%s is %s, without \"%s\"", name, value ? value : "absent", words);
}

static void each_refused_answer_has_its_error(void **state)
{
	struct fixture t;
	(void)state;
	open_form(&t, "received", 0);
	assert_int_equal(fill(&t, "maker=1|donor=|origin=external"), -1);
	assert_int_equal(t.errors.count, 3);
	assert_has(&t.errors, "maker", "is not a maker");
	assert_has(&t.errors, "donor_type", "What type of donor? an answer is needed here");
	assert_has(&t.errors, "device_type", "What is it? an answer is needed here");
	assert_int_equal(t.form.event.count, 0);

	assert_int_equal(fill(&t, "maker=Lenovo|donor_type=company|device_type=tablet|donor="), 0);
	assert_has(&t.form.event, "maker", "Lenovo");
	assert_has(&t.form.event, "origin", "external");
	assert_has(&t.form.event, "device_type", "tablet");
	assert_has(&t.form.event, "date", ".250+00:00");
	assert_int_equal(fill(&t, "donor_type=company|device_type=tablet"), 0);
	assert_null(fields_value(&t.form.event, "maker"));
	close_form(&t);
}

static void a_question_takes_several_answers_or_none(void **state)
{
	struct fixture t;
	(void)state;
	open_form(&t, "audited", 0);
	assert_int_equal(fill(&t, "defect=|defect=display|defect=battery"), 0);
	assert_has(&t.form.event, "defect", "display,battery");
	assert_int_equal(fill(&t, "defect="), 0);
	assert_null(fields_value(&t.form.event, "defect"));
	close_form(&t);
}

static void a_broken_device_does_not_pass_its_test_by_default(void **state)
{
	struct fixture t;
	(void)state;
	open_form(&t, "tested", TRAC__DEVICE_TYPE__LAPTOP);
	assert_int_equal(fill(&t, ""), 0);
	assert_null(strstr(fields_value(&t.form.event, "results"), "failure"));
	assert_int_equal(fill(&t, "failed=|failed=battery"), 0);
	assert_has(&t.form.event, "results", "battery:failure");
	t.form.known.status.broken = 1U << TRAC__FUNCTION__BATTERY;
	assert_int_equal(fill(&t, ""), -1);
	assert_has(&t.errors, "failed", "found broken and has not been repaired");
	close_form(&t);
}

static void a_wipe_proposes_nothing_that_claims_success(void **state)
{
	struct form_question q[FORM_QUESTIONS_MAX];
	struct fields proposed = { 0 };
	struct fixture t;
	struct fault f;
	(void)state;
	open_form(&t, "data_erased", 0);
	assert_true(form_may_be_disk(&t.form, t.form.kind));
	const unsigned count = form_questions(&t.form, &proposed, q);
	for (unsigned i = 0; i < count; i++) {
		if (*q[i].value)
			fields_add(&proposed, q[i].step.field, q[i].value, &f);
	}
	assert_has(&proposed, "medium.type", "other");
	assert_null(fields_value(&proposed, "technique"));
	assert_null(fields_value(&proposed, "result"));
	assert_int_equal(fill(&t, "technique=overwrite|verification=full"), -1);
	assert_has(&t.errors, "result", "Did the wipe succeed? an answer is needed");
	assert_int_equal(fill(&t, "technique=1|verification=3|result=1"), 0);
	fields_clear(&proposed);
	close_form(&t);
}

static void a_sale_needs_its_price(void **state)
{
	struct fixture t;
	(void)state;
	open_form(&t, "made_available", 0);
	assert_int_equal(fill(&t, "mode=solidarity_sale|public=everyone"), -1);
	assert_has(&t.errors, "price_cents", "Unit price in euros");
	assert_int_equal(fill(&t, "mode=solidarity_sale|public=everyone|price_cents=120"), 0);
	assert_has(&t.form.event, "price_cents", "120,00");
	assert_has(&t.form.event, "department", "31");
	close_form(&t);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_refused_answer_has_its_error),
		cmocka_unit_test(a_question_takes_several_answers_or_none),
		cmocka_unit_test(a_broken_device_does_not_pass_its_test_by_default),
		cmocka_unit_test(a_wipe_proposes_nothing_that_claims_success),
		cmocka_unit_test(a_sale_needs_its_price),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
