/* The recovery sheet, and the first backup that makes it useful. */
#ifndef TRAC_NODE_RECOVERY_SHEET_H
#define TRAC_NODE_RECOVERY_SHEET_H

#include <jansson.h>

#include "cli/terminal/verb.h"

/* Prints the sheet of c->home. */
int recovery_sheet_print(const struct context *c, struct fault *f);
/* Adds the keys "recovery_code" and "recovery_code_id" to an object. */
int recovery_sheet_json(const char *home, json_t *object, struct fault *f);

/* In a terminal, asks for a directory and makes a backup there. `reason` is printed first. */
void recovery_offer_backup(struct context *c, const char *reason);
/* For a new node: prints the sheet, unless the command is quiet or prints JSON. With `asks`, a
 * person at a terminal is offered a first backup. */
int recovery_welcome(struct context *c, bool asks, struct fault *f);

#endif
