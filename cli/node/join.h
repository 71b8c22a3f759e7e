/* trac join: join lines, by which nodes find each other, and joining with an invitation. */
#ifndef TRAC_NODE_JOIN_H
#define TRAC_NODE_JOIN_H

#include "cli/node/peers.h"
#include "proto/base/fault.h"

/* Adds a valid join line to the settings. Returns 1, 0 if they have it already, or -1. */
int join_add_peer(const char *home, const char *line, struct fault *f);

/* Writes this node's join line. Fails if the node has no address. */
int join_read_own_line(const char *home, char line[JOIN_MAX + 1], struct fault *f);

#endif
