/* Starts the installed service for a new node, and gives the calling user access to it. */
#ifndef TRAC_NODE_SERVICE_H
#define TRAC_NODE_SERVICE_H

#include "cli/verb.h"

/*
 * Adds the user who ran sudo to the service's group, starts the service unless it runs, and prints
 * what was done. Returns 1 if the service runs, or -1 if it failed to start.
 *
 * Changes nothing unless root calls it for the installed home. Without systemd, it starts the node
 * only for a person at a terminal. In these cases it returns 0, and the caller prints
 * home_start_command().
 */
int service_start(const struct context *c, struct fault *f);

#endif
