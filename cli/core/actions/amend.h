/* Changes fields of a recorded event, by the names and values that trac record takes. */
#ifndef TRAC_ACTIONS_AMEND_H
#define TRAC_ACTIONS_AMEND_H

#include "cli/core/contacts/contacts.h"
#include "cli/core/output/fields.h"
#include "proto/event/event.h"

/* Appends the fields that can be changed: the date, the lot, the agreement, the operator and those
 * of the body. */
int amend_read_fields(const Trac__Event *e, struct fields *out, struct fault *f);
/* Returns a validated copy with the changes, which unpack_free() frees, or NULL. An empty value
 * removes a field. Names of people become codes only with `stores_names`. */
Trac__Event *amend_event(const Trac__Event *e, const struct fields *changes, struct people *book,
			 bool stores_names, struct fault *f);

#endif
