/* An edit that has moved events limits what can be undone and restored around it. */
#ifndef TRAC_ACTIONS_EDIT_UNDO_H
#define TRAC_ACTIONS_EDIT_UNDO_H

#include "cli/core/actions/acts.h"

/* Refuses to undo this action if an event would then count under a wrong serial number. */
int edit_check_undo(const char *home, const struct act_done *one, struct fault *f);
/* Moves the notes and photos of an edit back, or forth again. `one` may be any action. */
int edit_follow_undo(const char *home, const struct act_done *one, bool is_undone, struct fault *f);

#endif
