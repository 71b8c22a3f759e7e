/* The page /verify with the key of an authority in it. */
#include "daemon/pages/verify_page.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static void key_stands_in_the_page(void **state)
{
	static const char vkey[] = "fne.example/members+0a1b2c3d+Ab+/=";
	static const char meta[] =
		"<meta name=\"authority\" content=\"fne.example/members+0a1b2c3d+Ab+/=\">\n";
	static const char way[] = "href=\"./legal?lang=fr\"";
	struct buffer page;
	const struct page p = { .out = &page, .french = true, .site = "Hub", .root = "./", .lang = "" };

	(void)state;
	buffer_init(&page, 1024 * 1024);
	pages_verify_write(&p, vkey);
	assert_false(page.failed);
	assert_non_null(memmem(page.data, page.used, way, strlen(way)));
	assert_non_null(memmem(page.data, page.used, meta, strlen(meta)));
	assert_memory_equal(page.data + page.used - 8, "</html>\n", 8);
	buffer_clear(&page);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(key_stands_in_the_page),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
