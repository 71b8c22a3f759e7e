/* Runs a command of trac for a route, so that the API has no rules of its own. */
#ifndef TRAC_API_COMMAND_H
#define TRAC_API_COMMAND_H

#include <jansson.h>

#include "cli/terminal/verb.h"

/* Adds an option, whose name and value are borrowed. The value of a switch is "". */
void api_add_option(struct arguments *a, const char *name, const char *value);
/* Returns what the command prints with --json, or NULL with a fault. */
json_t *api_run_command(const struct context *context, const struct verb *v,
			const struct arguments *a, struct fault *f);

#endif
