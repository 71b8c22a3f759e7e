/*
 * The options that all questions share: the format, the output file and the period.
 *
 * A command does not declare or read these options. Its row in the table of commands and its own
 * options determine which of them it accepts, and grammar_apply() converts them to its own.
 */
#ifndef TRAC_TERMINAL_GRAMMAR_H
#define TRAC_TERMINAL_GRAMMAR_H

#include "cli/terminal/verb.h"

#define GRAMMAR_OPTIONS_MAX 7
#define GRAMMAR_FORMATS_SIZE 64

/* Lists the shared options that the command accepts in addition to its own. The list ends with a
 * NULL name. The help omits a row without a help text, and lists the formats for --format. */
void grammar_list_options(const struct verb *v, struct option_row out[GRAMMAR_OPTIONS_MAX + 1]);
/* Writes the values of --format, such as "text, json, csv". Returns `out`. */
const char *grammar_list_formats(const struct verb *v, char out[GRAMMAR_FORMATS_SIZE]);

/* Returns true if the word alone selects its option: a period, or a listed value. */
bool grammar_is_value(const struct verb *v, const char *word);
/* Converts the shared options in `a` to the command's own. Sets *redirect to the file that receives
 * the printed output, or to NULL. Operands are reordered, but argv keeps its meaning. */
int grammar_apply(struct context *c, const struct verb *v, struct arguments *a,
		  const char **redirect, struct fault *f);

#endif
