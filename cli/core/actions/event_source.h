/* What the action that recorded an event knows, and the event does not contain. */
#ifndef TRAC_ACTIONS_EVENT_SOURCE_H
#define TRAC_ACTIONS_EVENT_SOURCE_H

#include "cli/core/actions/act.h"

/* Unknown texts are "". */
struct event_source {
	char worker[TEXT_MAX + 1];
	char donor[TEXT_MAX + 1]; /* the name that was typed for an arrival */
	/* These members are set only if the action is an edit. */
	char edit[FORM_LINE_MAX + 1];       /* a sentence with its changes */
	char action[2 * EVENT_ID_SIZE + 1]; /* its id, if it concerns only this device */
};

void event_source_find(const struct act_by *by, const struct life_input *at,
		       struct event_source *out);

#endif
