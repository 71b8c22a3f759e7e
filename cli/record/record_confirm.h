/* Records a typed action. If a rule refuses it, advises the user, or asks at a terminal. */
#ifndef TRAC_RECORD_RECORD_CONFIRM_H
#define TRAC_RECORD_RECORD_CONFIRM_H

#include "cli/record/typed_action.h"

/* Opens the batch of trac record with the options of the command. */
int record_open(struct batch *b, const struct context *c, const struct arguments *a,
		struct fault *f);
/* After a refusal, the details of the context have the commands that the user may have meant. */
int record_typed(struct typed_action *t, struct fault *f);

#endif
