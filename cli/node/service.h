/* Starts the installed service for a new node, and gives the calling user access to it. */
#ifndef TRAC_NODE_SERVICE_H
#define TRAC_NODE_SERVICE_H

#include "cli/verb.h"

/*
 * Adds the user who ran sudo to the service's group, starts the service unless it runs, and prints
 * what was done. Returns 1 if the service runs, or -1 if it failed to start.
 *
 * Returns 0 and changes nothing unless root calls it for the installed home under systemd. The
 * caller then prints home_start_command().
 */
int service_start(const struct context *c, struct fault *f);

#endif
