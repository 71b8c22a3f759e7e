/* Tests of addresses of folders on other machines. */
#include "store/home/remote.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

static void is(const char *text, const char *host, const char *port, const char *folder,
	       const char *again)
{
	struct remote r;
	char out[REMOTE_TEXT_MAX];
	assert_true(remote_parse(&r, text));
	assert_string_equal(r.host, host);
	assert_string_equal(r.port, port);
	assert_string_equal(r.folder, folder);
	remote_write(&r, "new", out);
	assert_string_equal(out, again);
}

static void addresses_are_read_as_people_write_them(void **state)
{
	(void)state;
	is("me@nas.example:saved/tracd", "me@nas.example", "", "saved/tracd",
	   "me@nas.example:saved/tracd/new");
	is("nas:/srv/our copies", "nas", "", "/srv/our copies", "nas:/srv/our copies/new");
	is("me@nas:", "me@nas", "", "", "me@nas:new");
	is("me@nas:~/saved", "me@nas", "", "saved", "me@nas:saved/new");
	is("me@[fd00::1]:x", "me@[fd00::1]", "", "x", "me@[fd00::1]:x/new");
	is("ssh://me@nas/srv/x", "me@nas", "", "/srv/x", "me@nas:/srv/x/new");
	is("ssh://me@nas:2222/srv/x", "me@nas", "2222", "/srv/x", "ssh://me@nas:2222/srv/x/new");
	is("ssh://me@[::1]:2222/~/x", "me@[::1]", "2222", "x", "ssh://me@[::1]:2222/~/x/new");
	is("ssh://nas:22", "nas", "22", "", "ssh://nas:22/~/new");
}

static void others_are_refused(void **state)
{
	static const char *const text[] = {
		"", "/media/usb", "saved", "me@nas", ":x", "@nas:x", "me@:x", "-oProxyCommand=x:y",
		"me@nas :x", "me@nas:a\"b", "me@nas:a\\", "me@[::1:x", "ssh://", "ssh:///x",
		"ssh://-x/y", "ssh://nas:0/x", "ssh://nas:65536/x", "ssh://nas:port/x",
		"ssh://nas:22x",
	};
	struct remote r;
	(void)state;
	for (size_t i = 0; i < sizeof text / sizeof *text; i++) {
		if (remote_parse(&r, text[i]))
			fail_msg("%s is taken for host %s, folder %s", text[i], r.host, r.folder);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(addresses_are_read_as_people_write_them),
		cmocka_unit_test(others_are_refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
