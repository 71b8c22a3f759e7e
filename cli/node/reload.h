/* Reports the result of a reload of the settings. */
#ifndef TRAC_NODE_RELOAD_H
#define TRAC_NODE_RELOAD_H

#include "cli/terminal/verb.h"

/* Names the changed settings that tracd reads only at its start, and explains how to restart it. */
void reload_print_late(const struct context *c, const char *names);

#endif
