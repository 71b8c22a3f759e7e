/* trac record --help [ACTION | all] */
#ifndef TRAC_RECORD_HELP_H
#define TRAC_RECORD_HELP_H

#include "cli/terminal/verb.h"

int record_help(struct context *c, const char *topic, struct fault *f);

#endif
