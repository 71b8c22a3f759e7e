/* trac member request and member admit: how a node asks to be admitted, and who admits it. */
#ifndef TRAC_NODE_MEMBER_ADMIT_H
#define TRAC_NODE_MEMBER_ADMIT_H

#include <stdio.h>

#include "cli/terminal/verb.h"

/* Says who asks, and what a person does about it. */
void request_say(const char *name, const char *title, const char *vkey, FILE *out);

#endif
