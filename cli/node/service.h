/* The last steps of trac init, trac join and trac restore. */
#ifndef TRAC_NODE_SERVICE_H
#define TRAC_NODE_SERVICE_H

#include "cli/terminal/verb.h"

/*
 * Makes a node that has an address listen on its port. If root calls it for the installed home, it
 * also adds the user who ran sudo to the service's group, starts the service if `starts` is true,
 * and prints what was done. Without systemd, it starts the node only for a person at a terminal.
 *
 * Returns 1 if the service runs, or -1. After 0, call service_print_start().
 */
int service_set_up(const struct context *c, bool starts, struct fault *f);
void service_print_start(const struct context *c);
/* For a node that already existed, warns of each given option that describes a new one. */
void service_warn_unused(const struct context *c, const struct arguments *a);

#endif
