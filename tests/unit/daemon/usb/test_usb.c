/* Tests of the segments of a USB drive. */
#include "daemon/usb/usb.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "tests/unit/standalone.h"

static void a_damaged_segment_is_foreign(void **state)
{
	(void)state;
	struct buffer segment = { .max = SEGMENT_BYTES_MAX }, body = { .max = SEGMENT_BODY_MAX };
	struct usb_imported got;
	assert_int_equal(usb_write_summary(workshop.usb, 0, (struct span){ 0 }, &segment,
					   &(struct fault){ 0 }),
			 0);
	usb_import(workshop.usb, (struct span){ segment.data, segment.used }, &body, &got);
	assert_false(got.foreign);
	assert_true(got.lacks.size > 0);
	segment.data[segment.used - 1] ^= 1;
	usb_import(workshop.usb, (struct span){ segment.data, segment.used }, &body, &got);
	assert_true(got.foreign);
	buffer_clear(&segment);
	buffer_clear(&body);
}

static void a_suspect_node_keeps_its_file(void **state)
{
	(void)state;
	assert_false(usb_must_keep_file(workshop.usb));
	ledger_suspect(workshop.ledger);
	assert_true(usb_must_keep_file(workshop.usb));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		WORKSHOP_TEST(a_damaged_segment_is_foreign),
		WORKSHOP_TEST(a_suspect_node_keeps_its_file),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
