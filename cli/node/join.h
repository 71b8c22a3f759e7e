/* trac join: join lines, by which nodes find each other, and joining with an invitation. */
#ifndef TRAC_NODE_JOIN_H
#define TRAC_NODE_JOIN_H

#include "proto/wire/fault.h"

/* Adds a valid join line to the settings. Returns 1, 0 if they have it already, or -1. */
int join_add_peer(const char *home, const char *line, struct fault *f);

#endif
