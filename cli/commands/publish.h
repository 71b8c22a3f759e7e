/* The options --publish and --population of trac indicators, which only trac-all has. */
#ifndef TRAC_COMMANDS_PUBLISH_H
#define TRAC_COMMANDS_PUBLISH_H

#include "cli/terminal/verb.h"

int indicators_publish(struct context *c, const struct arguments *a, struct fault *f);
int indicators_fragile(struct context *c, const struct arguments *a, struct fault *f);

#endif
