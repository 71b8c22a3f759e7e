/* The encoder for exports must write the same bytes as jansson. */
#include "cli/core/output/json_line.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

static json_t *every_kind_of_value(void)
{
	char ascii[128];
	for (size_t i = 0; i < sizeof ascii; i++)
		ascii[i] = (char)i;
	json_t *many = json_array();
	for (int i = 0; i < 10000; i++)
		json_array_append_new(many, json_integer(i));
	return json_pack("{s:s%, s:s, s:[I,I,f,b,b,n], s:{}, s:[], s:[{s:[[]]}], s:o}", "z", ascii,
			 sizeof ascii, "a\"\n", "décret \u2028 \U0001F4BB", "values",
			 (json_int_t)INT64_MIN, (json_int_t)INT64_MAX, 0.1, 1, 0, "object", "array",
			 "nested", "", "many", many);
}

static void writes_what_jansson_writes(void **state)
{
	char *ours = NULL;
	size_t size = 0;
	(void)state;
	json_t *j = every_kind_of_value();
	char *expected = json_dumps(j, JSON_COMPACT);
	FILE *out = open_memstream(&ours, &size);
	json_scratch_begin();
	assert_int_equal(json_line_write(every_kind_of_value(), out), 0);
	json_scratch_end();
	assert_int_equal(json_line_write(NULL, out), -1);
	fclose(out);
	assert_string_equal(ours, expected);
	json_decref(j);
	free(expected);
	free(ours);
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(writes_what_jansson_writes) };
	return cmocka_run_group_tests(tests, NULL, NULL);
}
