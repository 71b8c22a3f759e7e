/* Shows disputes on the home page and on the page of a device. */
#ifndef TRAC_APP_DISPUTES_H
#define TRAC_APP_DISPUTES_H

#include "cli/core/provenance/provenance.h"
#include "cli/workshop/web/web.h"

/* Writes the disputes of this workshop as items of the list of priorities. */
int disputes_write_todo(struct visit *v, struct fault *f);
/* Writes a note for each dispute about a device. */
void disputes_write_notes(struct visit *v, const struct view *view, const struct life *l);
/* Handles the button that confirms a shipment. */
int disputes_confirm(struct visit *v, struct fault *f);

#endif
