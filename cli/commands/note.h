/* trac note: notes on a device, which stay at the workshop; found by any of its identifiers. */
#ifndef TRAC_COMMANDS_NOTE_H
#define TRAC_COMMANDS_NOTE_H

#include <jansson.h>

#include "cli/core/inventory/inventory.h"
#include "cli/core/output/lang.h"
#include "cli/core/provenance/provenance.h"

void device_remarks_print(const struct remarks *n, bool french, FILE *out);
/* [{"day", "text"}] */
json_t *device_remarks_json(const struct remarks *n);
/* The day of a note as people read it. */
const char *remark_day(const struct remark *one, bool french, char out[TIME_TEXT]);

#endif
