/* Asks at a terminal before a command signs an event that does not fit its device. */
#ifndef TRAC_RECORD_RECORD_CONFIRM_H
#define TRAC_RECORD_RECORD_CONFIRM_H

#include "cli/record/typed_action.h"

/* Returns true if a person has typed the command, and its options allow a question. */
bool record_is_attended(const struct context *c, const struct arguments *a);
/* Shows the misfits that a dry run of the action has found, and asks whether to record it. Fails
 * with FAULT_REFUSED unless there is no misfit, or the answer is yes. */
int record_confirm(const struct typed_action *t, const struct batch_result *trial, struct fault *f);
/* If the only device of the action is unknown, prints the command that the user may have meant. */
void record_advise_unknown(const struct typed_action *t, const json_t *warnings, FILE *out);

#endif
