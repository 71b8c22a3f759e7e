/* trac show with several numbers. */
#ifndef TRAC_COMMANDS_SHOW_MANY_H
#define TRAC_COMMANDS_SHOW_MANY_H

#include "cli/terminal/verb.h"

/* Prints one row for each operand, or for each line of standard input if the operand is "-". */
int show_many(struct context *c, const struct arguments *a, struct fault *f);

#define SHOW_MANY_JSON \
	"With several numbers: {\"complete\": bool, \"numbers\": [{\"number\", \"verdict\",\n" \
	" \"matches\": N, \"data\", \"state\", \"holder\", \"broken\": [rule], \"proved\": bool}]}\n" \
	"\"verdict\": not_found, ambiguous, alarm, rule_broken, below_level, or else as \"data\""

#endif
