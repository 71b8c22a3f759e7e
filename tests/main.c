/*
 * Many tests in one program, which runs the one by whose name it was called: linking each of them
 * alone would take longer than running them. tests.mk writes TESTS, X(name, parameters, arguments)
 * for the main() of each.
 */
#include <stdio.h>
#include <string.h>

#include "tests/short.h"

bool is_short_run;

#define DECLARE(name, parameters, arguments) int name##_main parameters;
TESTS(DECLARE)

int main(int argc, char **argv)
{
	const char *slash = strrchr(argv[0], '/');
	const char *called = slash ? slash + 1 : argv[0];
	is_short_run = argc > 1 && !strcmp(argv[1], "--short");
	if (is_short_run) {
		argv[1] = argv[0];
		argv++;
		argc--;
	}
#define RUN(name, parameters, arguments) \
	if (!strcmp(called, #name)) \
		return name##_main arguments;
	TESTS(RUN)
	fprintf(stderr, "%s: no test has this name\n", called);
	return 64;
}
