/* Calls a command in the process of the connection, and parses its output. */
#include "cli/api/command.h"

#include <assert.h>
#include <stdlib.h>

void api_add_option(struct arguments *a, const char *name, const char *value)
{
	assert(a->given_count < GIVEN_MAX);
	a->given[a->given_count].name = name;
	a->given[a->given_count++].value = value;
}

json_t *api_run_command(const struct context *context, const struct verb *v,
			const struct arguments *a, struct fault *f)
{
	struct context c = *context;
	char *text = NULL;
	size_t size = 0;
	c.out = open_memstream(&text, &size);
	const int rc = c.out ? v->run(&c, a, f) : 0;
	json_t *document = c.out && fclose(c.out) == 0 && rc == 0 ? json_loadb(text, size, 0, NULL)
								  : NULL;
	free(text);
	if (!document && rc == 0)
		fault_set(f, FAULT_IO, "out of memory");
	return document;
}
