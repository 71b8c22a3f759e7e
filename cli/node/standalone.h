/*
 * Switches the home of a standalone workshop to a network, and back. Only the settings and
 * authority.vkey change here; tracd renames the log (daemon/replication/standalone.c). After a
 * kill, the home is either standalone or joining, and both functions can be called again.
 */
#ifndef TRAC_NODE_STANDALONE_H
#define TRAC_NODE_STANDALONE_H

#include "cli/core/node/standalone_state.h"
#include "cli/terminal/verb.h"

struct plan;

/* Shows what will leave the workshop, asks for confirmation unless yes, and switches the home to
 * the plan's network, name and peers. */
int standalone_join(struct context *c, const struct plan *p, bool yes, struct fault *f);

/* Makes a joining home standalone again, under its earlier name. */
int standalone_return(const char *home, struct fault *f);

/* After joining: in a terminal, asks for a directory and makes a backup there. */
void standalone_offer_backup(struct context *c);
/* Prints the command for that backup, unless it has been made. */
void standalone_advise_backup(const struct context *c);

#endif
