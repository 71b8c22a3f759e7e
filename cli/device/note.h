/* trac note: notes on a device, which stay at the workshop; found by any of its identifiers. */
#ifndef TRAC_DEVICE_NOTE_H
#define TRAC_DEVICE_NOTE_H

#include <jansson.h>

#include "cli/device/view.h"
#include "cli/home/remarks.h"
#include "cli/output/lang.h"

/* Reads the notes of the devices that are asked for, the oldest first. remarks_clear() is due also
 * after a failure. */
int device_remarks_read(struct remarks *n, const char *home, const struct view *v, struct fault *f);
void device_remarks_print(const struct remarks *n, bool french, FILE *out);
/* [{"day", "text"}] */
json_t *device_remarks_json(const struct remarks *n);
/* The day of a note as people read it. */
const char *remark_day(const struct remark *one, bool french, char out[TIME_TEXT]);
/* Adds a note on the one device that is asked for. */
int device_remark_add(const char *home, const struct view *v, const char *text, struct fault *f);
/* Removes the note of that number, as device_remarks_print() counts them. */
int device_remark_remove(const char *home, const struct view *v, const char *number,
			 struct fault *f);

#endif
