/* An action on several devices can be undone for one of them, from that device's history. */
#ifndef TRAC_ACTIONS_PARTLY_UNDONE_H
#define TRAC_ACTIONS_PARTLY_UNDONE_H

#include "cli/core/actions/acts.h"

/* Appends " (undone for 1 device)" to the sentence of such an action, and nothing to another. */
void partly_undone_say(const struct acts *all, const struct act_done *one, struct buffer *out);

#endif
