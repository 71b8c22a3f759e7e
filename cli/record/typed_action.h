/* An action on the command line, from its words to the sentences that repeat what it means. */
#ifndef TRAC_RECORD_TYPED_ACTION_H
#define TRAC_RECORD_TYPED_ACTION_H

#include "cli/core/actions/actions.h"
#include "cli/terminal/verb.h"

struct typed_action {
	struct context *context;
	const struct arguments *arguments;
	struct batch *batch;
	struct action action;
	struct lot_selection *lot; /* NULL unless the action is for a lot */
	struct selection selection;
	bool is_final; /* No further question may be asked. */
};

/* Looks up the devices of the statement, or those of the lot. */
int typed_action_select(struct typed_action *t, struct fault *f);
/* Makes a valid plan for the selected devices. At a terminal, it asks for what is missing.
 * Otherwise one error lists all problems. */
int typed_action_plan(struct typed_action *t, struct fault *f);
/* Records the plan, whole or not at all. */
int typed_action_record(struct typed_action *t, struct fault *f);
/* Appends what a planned event means, such as "laptop HP, received from a company". */
void typed_action_describe(const struct typed_action *t, const struct planned_event *one,
			   struct buffer *out);
/* Returns the main event of the first device, or NULL if there is no device. */
const struct planned_event *typed_action_find_main(const struct typed_action *t);
/* Returns the result of hand_over_fne_gaps(), or 0 for another kind of event. */
unsigned typed_action_fne_gaps(const struct typed_action *t, unsigned device);
/* Prints what the gaps of a device's main event cost. `reference` is NULL in a dry run. */
void typed_action_advise(const struct typed_action *t, unsigned device, const char *reference);
void typed_action_clear(struct typed_action *t);

#endif
