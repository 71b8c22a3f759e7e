/* Tests of the pages that the law asks for: who answers for a site, and how accessible it is. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "daemon/pages/pages.h"
#include "proto/ident/data.h"

extern const struct data_table data_rgaa;

static struct buffer out;

static const char *written(const struct imprint *by, void write(const struct page *p))
{
	const struct page p = {
		.out = &out, .french = true, .site = "Hub", .root = "./", .lang = "", .imprint = by,
	};
	buffer_clear(&out);
	buffer_init(&out, PAGE_BYTES_MAX);
	write(&p);
	write_u8(&out, 0);
	assert_false(out.failed);
	return (const char *)out.data;
}

static int end(void **state)
{
	(void)state;
	buffer_clear(&out);
	return 0;
}

static void settings_say_who_answers(void **state)
{
	const struct imprint by = { .publisher = "A <b>", .director = "C & D", .contact = "e@f.example" };
	(void)state;
	const char *page = written(&by, page_legal);
	assert_non_null(strstr(page, "A &#60;b&#62;"));
	assert_non_null(strstr(page, "C &#38; D"));
	assert_non_null(strstr(page, "e@f.example"));
	assert_non_null(strstr(page, "non renseigné"));       /* the host */
}

/* The statement counts every criterion of the RGAA 4.1 once, and names those that are not met. */
static void the_statement_has_all_criteria(void **state)
{
	const struct imprint nobody = { .contact = "" };
	const char *page = written(&nobody, page_accessibility);
	(void)state;
	assert_int_equal(data_rgaa.count, 106);
	for (unsigned i = 0; i < data_rgaa.count; i++) {
		const struct data_row row = data_row(&data_rgaa, i);
		const bool failed = !strcmp(row.cell[1], "no");
		assert_true(failed || !strcmp(row.cell[1], "yes") || !strcmp(row.cell[1], "none"));
		if (failed)
			assert_non_null(strstr(page, row.cell[2]));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(settings_say_who_answers),
		cmocka_unit_test(the_statement_has_all_criteria),
	};
	return cmocka_run_group_tests(tests, NULL, end);
}
