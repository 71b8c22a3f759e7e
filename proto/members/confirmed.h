/* Who may confirm that an entry can be emptied (proto/redaction/erases.h). */
#ifndef TRAC_MEMBERS_CONFIRMED_H
#define TRAC_MEMBERS_CONFIRMED_H

#include "proto/members/registry.h"
#include "proto/note/gap.h"

/* Whether a hub or the authority has signed the gap, and not the author of that log itself. Later
 * changes of its key, and a revocation, take nothing back. */
bool gap_is_confirmed(const struct registry *r, const char *origin, const Trac__Gap *g);

#endif
