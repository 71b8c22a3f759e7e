/* Resolves event references of the form "member/index" to event ids of 32 hexadecimal digits.
 * tracd looks the event up, whoever its author is, and it is verified here. */
#ifndef TRAC_ACTIONS_REFS_H
#define TRAC_ACTIONS_REFS_H

#include "cli/home/client.h"
#include "cli/output/fields.h"

/* Replaces the references in the fields that cite events. own: the name of this member.
 * FAULT_ABSENT names the first reference that was not found. */
int refs_fields(struct client *c, const char *own, struct fields *l, struct fault *f);

#endif
